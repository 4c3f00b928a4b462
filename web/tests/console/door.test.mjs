// Tests the console's door screen for check-in, with a camera and offline, and its booking lists.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { connect, createServer } from "node:net";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import {
  DESKTOP,
  PHONE,
  admitGuests,
  assertAccessible,
  closeContexts,
  confirmDialog,
  createApiKey,
  downloadList,
  goToList,
  hallsWithTicketTypes,
  joinAndBook,
  newContext,
  openConsole,
  pollOpening,
  scanAtDoor,
  startBrowserAndService,
  tempDir,
  waitForState,
  waitForText,
} from "../support/index.mjs";

const videoFile = join(tempDir(), "camera.y4m");
const { service, browser } = await startBrowserAndService(
  { USHER_PAGES__QR_READER: fileURLToPath(new URL("../node_modules/qr", import.meta.url)) },
  [
    "--use-fake-ui-for-media-stream",
    "--use-fake-device-for-media-stream",
    `--use-file-for-fake-video-capture=${videoFile}`,
  ],
);
const doorKey = await createApiKey(service, "north", "door");

/** Writes a ticket's QR code, rotated and with low contrast, to the video file of Chromium's fake camera. */
function writeCameraFrame({ qr, qr_size: size }) {
  const darkModules = new Set(
    [...qr.matchAll(/M(\d+) (\d+)\.5h(\d+)/g)].flatMap(([, x, y, length]) =>
      Array.from({ length }, (_, i) => `${Number(x) + i} ${y}`),
    ),
  );
  const [width, height, modulePx, angle] = [1280, 720, 7, 0.2];
  const frame = Buffer.alloc(width * height * 1.5, 128);
  for (let pixel = 0; pixel < width * height; pixel++) {
    const [x, y] = [(pixel % width) - width / 2, Math.floor(pixel / width) - height / 2];
    const toModuleIndex = (a, b) => Math.floor((a * Math.cos(angle) + b * Math.sin(angle)) / modulePx + size / 2);
    frame[pixel] = darkModules.has(`${toModuleIndex(x, y)} ${toModuleIndex(y, -x)}`) ? 60 : 190;
  }
  writeFileSync(
    videoFile,
    Buffer.concat([Buffer.from(`YUV4MPEG2 W${width} H${height} F5:1 Ip A1:1 C420jpeg\nFRAME\n`), frame]),
  );
}

/**
 * Starts a TCP proxy to usher that can simulate an outage. The browser's offline mode does not affect service workers.
 */
async function startTcpProxy(t) {
  const proxy = { isOffline: false };
  const server = createServer((clientSocket) => {
    const upstreamSocket = connect(new URL(service.base).port, "127.0.0.1");
    for (const [from, to] of [
      [clientSocket, upstreamSocket],
      [upstreamSocket, clientSocket],
    ]) {
      from
        .on("data", (data) => (proxy.isOffline ? from.destroy() : to.write(data)))
        .on("error", () => {})
        .on("close", () => to.destroy());
    }
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  t.after(() => void server.close());
  return Object.assign(proxy, { base: `http://127.0.0.1:${server.address().port}` });
}

async function openSale(payment = "merchant") {
  const opening = await service.schedule({ opensInS: 0, policy: { payment }, halls: hallsWithTicketTypes() });
  await waitForState(service, opening, "", "open");
  return opening;
}

/** Books and pays for seats, and returns the booking with its admission code. */
async function bookWithCode(opening, seats, options) {
  const booked = await joinAndBook(service, opening, seats, { payment: randomUUID(), ...options });
  return { ...booked, ...(await booked.send("POST", `bookings/${booked.booking}/code`)) };
}

/** Corrects the last scan so that only the given seats are checked in. */
async function limitCheckInToSeats(page, ...seats) {
  await page.click("[name=some]");
  for (const seat of seats) await page.check(`[name=here][value=${seat}]`);
  await confirmDialog(page);
}

test("the release packages pin the same QR code decoder as these tests", () => {
  const lockedIntegrity = (lockfile) =>
    JSON.parse(readFileSync(new URL(lockfile, import.meta.url), "utf8")).packages["node_modules/qr"].integrity;
  assert.equal(lockedIntegrity("../../../packaging/package-lock.json"), lockedIntegrity("../package-lock.json"));
});

test("a ticket scanned by camera is admitted once, and another door reports it as already used", async () => {
  const opening = await openSale();
  const [twoSeatBooking, lateShowingBooking] = await Promise.all([
    bookWithCode(opening, ["G7", "G8"], { types: { G8: "Youth" } }),
    bookWithCode(opening, ["A1"], { showing: "late" }),
  ]);
  writeCameraFrame(twoSeatBooking);
  const contexts = [
    await newContext(browser, { ...PHONE, permissions: ["camera"] }),
    await newContext(browser, DESKTOP),
  ];
  const [phone, desktop] = await Promise.all(
    contexts.map((context) => openConsole(context, service, { screen: "door", opening }, doorKey)),
  );
  await phone.fill("[name=door]", "2번 문");
  await phone.click("[name=camera]");
  await waitForText(phone, "[data-result=admitted]", /2명 입장.*G7, G8성인, 청소년/);
  await assertAccessible(phone, "door-admitted");
  await waitForText(desktop, ".in", "2 of 2 checked in");
  assert.equal(
    await phone.getAttribute(".result", "data-result"),
    "admitted",
    "a ticket that stays in front of the camera must not be scanned twice",
  );
  await phone.close();

  assert.equal(await scanAtDoor(desktop, lateShowingBooking.code), "elsewhere");
  await waitForText(desktop, ".result", "Lumen Hongdae, hall 2");
  assert.equal(await scanAtDoor(desktop, "https://menu.example/"), "invalid");
  assert.equal(await scanAtDoor(desktop, twoSeatBooking.reference.toLowerCase().replace("-", " ")), "already");
  await waitForText(desktop, ".result", "2번 문");
  await assertAccessible(desktop, "door-already");
  await desktop.click("[name=undo]");
  await confirmDialog(desktop);
  await waitForText(desktop, ".in", "0 of 2 checked in");
  assert.equal(await scanAtDoor(desktop, twoSeatBooking.code), "admitted");
  await limitCheckInToSeats(desktop, "G8");
  await waitForText(desktop, ".result", /^Admit 1.*G8Youth.*1 of 2 checked in/);
  await pollOpening(
    service,
    opening,
    "/bookings?showing=evening",
    ({ bookings }) => bookings[0].check_ins[0]?.seats.join() === "G8",
  );
  await desktop.click("[href$='by=seat']");
  await waitForText(desktop, ".ticks", `☐G7${twoSeatBooking.reference}Adult☑G8${twoSeatBooking.reference}Youth`);
  await closeContexts(...contexts);
});

test("an offline door keeps checking in across a reload, and reports duplicates after reconnecting", async (t) => {
  const [opening, proxy] = await Promise.all([openSale(), startTcpProxy(t)]);
  const [responseLost, checkedInTwice, cancelled, cancelledLater] = await Promise.all(
    ["C1", "C2", "C3", "C4"].map((seat) => bookWithCode(opening, [seat])),
  );
  await service.operate("DELETE", `${opening}/bookings/${cancelled.booking}`);
  const context = await newContext(browser, { ...PHONE, locale: "en-US" });
  const page = await openConsole(context, proxy, { screen: "door", opening }, doorKey);
  await waitForText(page, ".in", "0 of 3 checked in");
  await page.waitForSelector(".fragile", { state: "detached" });

  // Cuts the network after usher receives a check-in but before the response arrives.
  await page.route(
    "**/check-ins/*",
    async (route) => {
      await route.fetch();
      proxy.isOffline = true;
      await route.abort();
    },
    { times: 1 },
  );
  assert.equal(await scanAtDoor(page, responseLost.reference), "admitted");
  proxy.isOffline = true;
  await admitGuests(service, opening, { reference: checkedInTwice.reference, door: "south" });
  await service.operate("DELETE", `${opening}/bookings/${cancelledLater.booking}`);
  const unlistedBooking = await bookWithCode(opening, ["C5"]);

  await page.reload();
  await waitForText(page, ".net", /Offline since.*waiting to sync: 1/);
  const forgedCode = unlistedBooking.code.replace(/[^.]+$/, checkedInTwice.code.split(".")[2]);
  for (const [scanned, expected] of [
    [responseLost.code, "already"],
    [checkedInTwice.reference, "admitted"],
    [cancelled.code, "cancelled"],
    [cancelledLater.code, "admitted"],
    [unlistedBooking.reference, "unlisted"],
    [forgedCode, "invalid"],
    [unlistedBooking.code, "admitted"],
    [unlistedBooking.code, "already"],
  ])
    assert.equal(await scanAtDoor(page, scanned), expected, scanned);

  proxy.isOffline = false;
  await page.waitForSelector(".net[data-alone=false]");
  await waitForText(page, ".in", "3 of 3 checked in");
  assert.deepEqual(await page.locator(".twice b").allTextContents(), [checkedInTwice.reference]);
  await waitForText(page, ".twice", /south.*north/);
  await waitForText(page, ".unjust", new RegExp(`${cancelledLater.reference}.*Cancelled`));
  await pollOpening(
    service,
    opening,
    `/bookings/${cancelledLater.booking}`,
    ({ check_ins: entries }) => entries.length === 1,
  );
  await assertAccessible(page, "door-back");
  await closeContexts(context);
});

test("an offline door checks in part of a group, undoes a scan, and refuses a replaced code", async (t) => {
  const [opening, proxy] = await Promise.all([openSale(), startTcpProxy(t)]);
  const [partyBooking, leakedBooking, scannedByMistake] = await Promise.all([
    bookWithCode(opening, ["D1", "D2", "D3"], { types: { D2: "Youth" } }),
    bookWithCode(opening, ["E1"]),
    bookWithCode(opening, ["F1"]),
  ]);
  const { reference } = await service.operate("DELETE", `${opening}/bookings/${leakedBooking.booking}/code`);
  await pollOpening(service, opening, `/bookings?reference=${reference}`, ({ total }) => total === 1);
  const context = await newContext(browser, { ...PHONE, locale: "en-US" });
  const page = await openConsole(context, proxy, { screen: "door", opening }, doorKey);
  await waitForText(page, ".in", "0 of 5 checked in");
  assert.equal(await scanAtDoor(page, leakedBooking.code), "replaced");
  assert.equal(await scanAtDoor(page, scannedByMistake.code), "admitted");

  proxy.isOffline = true;
  await page.click("[name=undo]");
  await waitForText(page, ".result", "Check-in undone");
  // This booking is missing from the door's cached list, and has too many seats for its code to list them all.
  const [hold, seats] = [
    randomUUID(),
    [..."BCGHIJK"].flatMap((row) => Array.from({ length: 18 }, (_, i) => `${row}${i + 1}`)),
  ];
  await service.operate("PUT", `${opening}/holds/${hold}`, { showing: "evening", seats });
  const groupBooking = await service.operate("PUT", `${opening}/bookings/${randomUUID()}`, {
    hold,
    payment_reference: "school",
  });
  assert.equal(
    await scanAtDoor(page, (await service.operate("POST", `${opening}/bookings/${groupBooking.booking}/code`)).code),
    "admitted",
  );
  await waitForText(page, ".result", "Admit 126");
  for (const scanned of [leakedBooking.code, leakedBooking.reference])
    assert.equal(await scanAtDoor(page, scanned), "replaced");
  assert.equal(await scanAtDoor(page, partyBooking.code), "admitted");
  await limitCheckInToSeats(page, "D2");
  await waitForText(page, ".result", /^Admit 1.*D2Youth.*1 of 3 checked in/);
  assert.equal(await scanAtDoor(page, partyBooking.code), "admitted");
  await waitForText(page, ".result", /^Admit 2.*D1, D3Adult × 2.*3 of 3 checked in/);
  assert.equal(await scanAtDoor(page, partyBooking.code), "already");
  await waitForText(page, ".in", "129 of 131 checked in");

  proxy.isOffline = false;
  await page.waitForSelector(".net[data-alone=false]");
  await waitForText(page, ".in", "129 of 131 checked in");
  assert.equal(await page.locator(".twice, .unjust").count(), 0);
  await pollOpening(
    service,
    opening,
    `/bookings/${partyBooking.booking}`,
    ({ check_ins: checkIns }) => checkIns.length === 2,
  );
  const { bookings } = await pollOpening(service, opening, "/bookings");
  const checkedInSeats = ({ booking }) =>
    bookings.find((candidate) => candidate.booking === booking).check_ins.map((entry) => entry.seats);
  assert.deepEqual([partyBooking, scannedByMistake, groupBooking].map(checkedInSeats), [
    [["D2"], ["D1", "D3"]],
    [],
    [[]],
  ]);
  await closeContexts(context);
});

test("an offline door refuses a code whose booking reference now belongs to another booking", async (t) => {
  const [opening, proxy] = await Promise.all([openSale(), startTcpProxy(t)]);
  const lost = await bookWithCode(opening, ["D1"]);
  await pollOpening(service, opening, "/bookings", ({ total }) => total === 1);
  const context = await newContext(browser, { ...PHONE, locale: "en-US" });
  await context.route("**/bookings?*", async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: (await response.text()).replaceAll(lost.booking, randomUUID()) });
  });
  const page = await openConsole(context, proxy, { screen: "door", opening }, doorKey);
  await waitForText(page, ".in", "0 of 1 checked in");
  await context.unrouteAll({ behavior: "wait" });
  await context.setOffline(true);
  assert.equal(await scanAtDoor(page, lost.code), "unknown");
  assert.equal(await scanAtDoor(page, lost.reference), "admitted");
  await closeContexts(context);
});

test("the booking list is paginated, exports with its filter applied, and prints in sorted order", async () => {
  const opening = await openSale("none");
  const seats = ["C", "D", "E"].flatMap((row) => Array.from({ length: 17 }, (_, i) => `${row}${i + 1}`));
  const booked = await Promise.all(seats.map((seat) => joinAndBook(service, opening, [seat])));
  const cancelled = await joinAndBook(service, opening, ["A1"], { showing: "late", payment: "<i>paid</i>" });
  await service.operate("DELETE", `${opening}/bookings/${cancelled.booking}`);
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "lists", opening });
  const column = (n) => page.locator(`#lists td:nth-child(${n})`).allTextContents();
  const references = booked.map(({ reference }) => reference).sort();

  await waitForText(page, ".pages", "1 to 50 of 52");
  await waitForText(page, "#lists h2", "51 bookings, 51 seats, ₩1,377,000");
  const firstPage = await column(1);
  await page.click("[name=next]");
  await waitForText(page, ".pages", "51 to 52 of 52");
  assert.deepEqual([...firstPage, ...(await column(1))].sort(), [...references, cancelled.reference].sort());
  assert.equal((await downloadList(page)).length, 52);
  await page.selectOption("#lists [name=state]", "cancelled");
  await waitForText(page, ".pages", "1 to 1 of 1");
  await waitForText(page, "#lists tbody", "<i>paid</i>cancelled");
  for (const format of ["csv", "xlsx"])
    assert.deepEqual(
      (await downloadList(page, format)).map(({ reference }) => reference),
      [cancelled.reference],
    );
  const problem = {
    type: "urn:usher:problem:invalid",
    title: "Invalid field value",
    field: "format",
    detail: "this build has no xlsx",
  };
  await page.route(/format=xlsx/, (route) => route.fulfill({ status: 422, json: problem }));
  await page.click("[name=xlsx]");
  await waitForText(page, "#answer.refused", "Download it as CSV");

  await goToList(page, "doors");
  await page.click("[href$='showing=evening&by=seat']");
  await waitForText(page, ".ticks tbody tr", "₩27,000");
  assert.deepEqual(await column(2), seats);
  await page.click("[href$='by=reference']");
  await waitForText(page, ".ticks th:nth-child(2)", "Reference");
  assert.deepEqual(await column(2), references);
  await assertAccessible(page, "door-list");
  await page.emulateMedia({ media: "print" });
  assert.deepEqual(
    await Promise.all([".ticks", "#lists h2", ".tabs", "[name=print]"].map((selector) => page.isVisible(selector))),
    [true, true, false, false],
  );
  await closeContexts(context);
});
