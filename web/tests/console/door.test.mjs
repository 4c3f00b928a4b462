// The door, with a camera and without a network, and the lists of the morning after.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { connect, createServer } from "node:net";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import {
  DESKTOP, PHONE, agree, atDoor, books, done, hallsWithTypes, keyOf, known, looksWell, says, signedIn, spreadsheet,
  startBrowserAndService, tempDir, toList, visitor, waitForState,
} from "../support/index.mjs";

const film = join(tempDir(), "camera.y4m");
const { service, browser } = await startBrowserAndService(
  { USHER_PAGES__QR_READER: fileURLToPath(new URL("../node_modules/qr", import.meta.url)) },
  ["--use-fake-device-for-media-stream", `--use-file-for-fake-video-capture=${film}`]);
const doorKey = await keyOf(service, "north", "door");

/** Holds a ticket before Chromium's camera: grey on grey, and not straight. */
function hold({ qr, qr_size: size }) {
  const dark = new Set([...qr.matchAll(/M(\d+) (\d+)\.5h(\d+)/g)].flatMap(([, x, y, length]) => Array.from({ length }, (_, i) => `${Number(x) + i} ${y}`)));
  const [width, height, module, angle] = [1280, 720, 7, 0.2];
  const frame = Buffer.alloc(width * height * 1.5, 128);
  for (let at = 0; at < width * height; at++) {
    const [x, y] = [at % width - width / 2, Math.floor(at / width) - height / 2];
    const along = (a, b) => Math.floor((a * Math.cos(angle) + b * Math.sin(angle)) / module + size / 2);
    frame[at] = dark.has(`${along(x, y)} ${along(y, -x)}`) ? 60 : 190;
  }
  writeFileSync(film, Buffer.concat([Buffer.from(`YUV4MPEG2 W${width} H${height} F5:1 Ip A1:1 C420jpeg\nFRAME\n`), frame]));
}

/** A way to usher that can be cut: a browser's own "offline" does not reach its workers. */
async function cable(t) {
  const way = { isCut: false };
  const server = createServer((near) => {
    const far = connect(new URL(service.base).port, "127.0.0.1");
    for (const [from, to] of [[near, far], [far, near]]) {
      from.on("data", (data) => (way.isCut ? from.destroy() : to.write(data))).on("error", () => {}).on("close", () => to.destroy());
    }
  });
  await new Promise((listens) => server.listen(0, "127.0.0.1", listens));
  t.after(() => void server.close());
  return Object.assign(way, { base: `http://127.0.0.1:${server.address().port}` });
}

async function onSale() {
  const opening = await service.schedule({ opensInS: 0, halls: hallsWithTypes() });
  await waitForState(service, opening, "", "open");
  return opening;
}

/** A booking with its ticket's code. */
async function guest(opening, seats, how) {
  const booked = await books(service, opening, seats, how);
  return { ...booked, ...await booked.asks("POST", `bookings/${booked.booking}/code`) };
}

/** Corrects the last scan: only these seats have come. */
async function only(page, ...seats) {
  await page.click("[name=some]");
  for (const seat of seats) await page.check(`[name=here][value=${seat}]`);
  await agree(page);
}

test("the packages ship the QR code decoder that these tests use", () => {
  const pinned = (lock) => JSON.parse(readFileSync(new URL(lock, import.meta.url), "utf8")).packages["node_modules/qr"].integrity;
  assert.equal(pinned("../../../packaging/package-lock.json"), pinned("../package-lock.json"));
});

test("a ticket before the camera lets its guests in once, whichever door", async () => {
  const opening = await onSale();
  const [pair, late] = await Promise.all([guest(opening, ["G7", "G8"], { types: { G8: "Youth" } }), guest(opening, ["A1"], { showing: "late" })]);
  hold(pair);
  const contexts = [await visitor(browser, { ...PHONE, permissions: ["camera"] }), await visitor(browser, DESKTOP)];
  const [phone, desk] = await Promise.all(contexts.map((context) => signedIn(context, service, { screen: "door", opening }, doorKey)));
  await phone.fill("[name=door]", "2번 문");
  await phone.click("[name=camera]");
  await says(phone, "[data-result=admitted]", /2명 입장.*G7, G8성인, 청소년/);
  await looksWell(phone, "door-admitted");
  await says(desk, ".in", "2 of 2 are in");
  assert.equal(await phone.getAttribute(".result", "data-result"), "admitted", "a ticket that stays in sight is no second guest");
  await phone.close();

  assert.equal(await atDoor(desk, late.code), "elsewhere");
  await says(desk, ".result", "Lumen Hongdae, hall 2");
  assert.equal(await atDoor(desk, "https://menu.example/"), "invalid");
  assert.equal(await atDoor(desk, pair.reference.toLowerCase().replace("-", " ")), "already");
  await says(desk, ".result", "2번 문");
  await looksWell(desk, "door-already");
  await desk.click("[name=undo]");
  await agree(desk);
  await says(desk, ".in", "0 of 2 are in");
  assert.equal(await atDoor(desk, pair.code), "admitted");
  await only(desk, "G8");
  await says(desk, ".result", /^Let 1 in.*G8Youth.*1 of 2 in/);
  await known(service, opening, "/bookings?showing=evening", ({ bookings }) => bookings[0].check_ins[0]?.seats.join() === "G8");
  await desk.click("[href$='by=seat']");
  await says(desk, ".ticks", `☐G7${pair.reference}Adult☑G8${pair.reference}Youth`);
  await done(...contexts);
});

test("without a network a door goes on alone, over a reload, and later shows who came in twice", async (t) => {
  const [opening, way] = await Promise.all([onSale(), cable(t)]);
  const [unheard, twice, cancelled, cancelledLater] = await Promise.all(["C1", "C2", "C3", "C4"].map((seat) => guest(opening, [seat])));
  await service.operate("DELETE", `${opening}/bookings/${cancelled.booking}`);
  const context = await visitor(browser, { ...PHONE, locale: "en-US" });
  const page = await signedIn(context, way, { screen: "door", opening }, doorKey);
  await says(page, ".in", "0 of 3 are in");
  await page.waitForSelector(".fragile", { state: "detached" });

  // The network goes between a check-in and its answer.
  await page.route("**/check-ins/*", async (route) => {
    await route.fetch();
    way.isCut = true;
    await route.abort();
  }, { times: 1 });
  assert.equal(await atDoor(page, unheard.reference), "admitted");
  way.isCut = true;
  await service.operate("PUT", `${opening}/check-ins/${randomUUID()}`, { reference: twice.reference, door: "south" });
  await service.operate("DELETE", `${opening}/bookings/${cancelledLater.booking}`);
  const newcomer = await guest(opening, ["C5"]);

  await page.reload();
  await says(page, ".net", /No network since.*later: 1/);
  const forged = newcomer.code.replace(/[^.]+$/, twice.code.split(".")[2]);
  for (const [shown, verdict] of [
    [unheard.code, "already"], [twice.reference, "admitted"], [cancelled.code, "cancelled"], [cancelledLater.code, "admitted"],
    [newcomer.reference, "unlisted"], [forged, "invalid"], [newcomer.code, "admitted"], [newcomer.code, "already"],
  ]) assert.equal(await atDoor(page, shown), verdict, shown);

  way.isCut = false;
  await page.waitForSelector(".net[data-alone=false]");
  await says(page, ".in", "3 of 3 are in");
  assert.deepEqual(await page.locator(".twice b").allTextContents(), [twice.reference]);
  await says(page, ".twice", /south.*north/);
  await says(page, ".unjust", new RegExp(`${cancelledLater.reference}.*Cancelled`));
  await known(service, opening, `/bookings/${cancelledLater.booking}`, ({ check_ins: entries }) => entries.length === 1);
  await looksWell(page, "door-back");
  await done(context);
});

test("offline, a party arrives separately, a scan is undone, and a replaced code is refused", async (t) => {
  const [opening, way] = await Promise.all([onSale(), cable(t)]);
  const [party, leaked, mistaken] = await Promise.all([
    guest(opening, ["D1", "D2", "D3"], { types: { D2: "Youth" } }), guest(opening, ["E1"]), guest(opening, ["F1"]),
  ]);
  const { reference } = await service.operate("DELETE", `${opening}/bookings/${leaked.booking}/code`);
  await known(service, opening, `/bookings?reference=${reference}`, ({ total }) => total === 1);
  const context = await visitor(browser, { ...PHONE, locale: "en-US" });
  const page = await signedIn(context, way, { screen: "door", opening }, doorKey);
  await says(page, ".in", "0 of 5 are in");
  assert.equal(await atDoor(page, leaked.code), "replaced");
  assert.equal(await atDoor(page, mistaken.code), "admitted");

  way.isCut = true;
  await page.click("[name=undo]");
  await says(page, ".result", "Check-in undone");
  // Booked after the list was read, and too large for its code to name every seat.
  const [hold, seats] = [randomUUID(), [..."BCGHIJK"].flatMap((row) => Array.from({ length: 18 }, (_, i) => `${row}${i + 1}`))];
  await service.operate("PUT", `${opening}/holds/${hold}`, { showing: "evening", seats });
  const group = await service.operate("PUT", `${opening}/bookings/${randomUUID()}`, { hold, payment_reference: "school" });
  assert.equal(await atDoor(page, (await service.operate("POST", `${opening}/bookings/${group.booking}/code`)).code), "admitted");
  await says(page, ".result", "Let 126 in");
  for (const shown of [leaked.code, leaked.reference]) assert.equal(await atDoor(page, shown), "replaced");
  assert.equal(await atDoor(page, party.code), "admitted");
  await only(page, "D2");
  await says(page, ".result", /^Let 1 in.*D2Youth.*1 of 3 in/);
  assert.equal(await atDoor(page, party.code), "admitted");
  await says(page, ".result", /^Let 2 in.*D1, D3Adult × 2.*3 of 3 in/);
  assert.equal(await atDoor(page, party.code), "already");
  await says(page, ".in", "129 of 131 are in");

  way.isCut = false;
  await page.waitForSelector(".net[data-alone=false]");
  await says(page, ".in", "129 of 131 are in");
  assert.equal(await page.locator(".twice, .unjust").count(), 0);
  await known(service, opening, `/bookings/${party.booking}`, ({ check_ins: made }) => made.length === 2);
  const { bookings } = await known(service, opening, "/bookings");
  const entries = ({ booking }) => bookings.find((one) => one.booking === booking).check_ins.map((entry) => entry.seats);
  assert.deepEqual([party, mistaken, group].map(entries), [[["D2"], ["D1", "D3"]], [], [[]]]);
  await done(context);
});

test("a list comes in pages, is saved as it is filtered, and is printed for the door in order", async () => {
  const opening = await onSale();
  const seats = ["C", "D", "E"].flatMap((row) => Array.from({ length: 17 }, (_, i) => `${row}${i + 1}`));
  const booked = await Promise.all(seats.map((seat) => books(service, opening, [seat])));
  const gone = await books(service, opening, ["A1"], { showing: "late", payment: "<i>paid</i>" });
  await service.operate("DELETE", `${opening}/bookings/${gone.booking}`);
  const context = await visitor(browser, DESKTOP);
  const page = await signedIn(context, service, { screen: "lists", opening });
  const column = (n) => page.locator(`#lists td:nth-child(${n})`).allTextContents();
  const references = booked.map(({ reference }) => reference).sort();

  await says(page, ".pages", "1 to 50 of 52");
  await says(page, "#lists h2", "51 bookings, 51 seats, ₩1,377,000");
  const first = await column(1);
  await page.click("[name=next]");
  await says(page, ".pages", "51 to 52 of 52");
  assert.deepEqual([...first, ...await column(1)].sort(), [...references, gone.reference].sort());
  assert.equal((await spreadsheet(page)).length, 52);
  await page.selectOption("#lists [name=state]", "cancelled");
  await says(page, ".pages", "1 to 1 of 1");
  await says(page, "#lists tbody", "<i>paid</i>cancelled");
  for (const format of ["csv", "xlsx"]) assert.deepEqual((await spreadsheet(page, format)).map(({ reference }) => reference), [gone.reference]);
  const problem = { type: "urn:usher:problem:invalid", title: "Invalid field value", field: "format", detail: "this build has no xlsx" };
  await page.route(/format=xlsx/, (route) => route.fulfill({ status: 422, json: problem }));
  await page.click("[name=xlsx]");
  await says(page, "#answer.refused", problem.detail);

  await toList(page, "doors");
  await page.click("[href$='showing=evening&by=seat']");
  await page.waitForSelector(".ticks");
  assert.deepEqual(await column(2), seats);
  await page.click("[href$='by=reference']");
  await says(page, ".ticks th:nth-child(2)", "Reference");
  assert.deepEqual(await column(2), references);
  await looksWell(page, "door-list");
  await page.emulateMedia({ media: "print" });
  assert.deepEqual(await Promise.all([".ticks", "#lists h2", ".tabs", "[name=print]"].map((part) => page.isVisible(part))), [true, true, false, false]);
  await done(context);
});
