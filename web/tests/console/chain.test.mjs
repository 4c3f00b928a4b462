// Tests a chain of three venues that was set up with the manual's commands.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { randomUUID } from "node:crypto";
import { cpSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import {
  BINARY,
  DESKTOP,
  OPERATOR_KEY,
  PHONE,
  assertAccessible,
  assertAccessibleFullPage,
  closeContexts,
  confirmDialog,
  createApiKey,
  goToScreen,
  inHours,
  newContext,
  openConsole,
  pollOpening,
  scanAtDoor,
  startBrowserAndService,
  submitField,
  tempDir,
  waitForText,
} from "../support/index.mjs";

const VENUES = { seoul: "Seoul", busan: "Busan", jeju: "Jeju" };
const DOCS = new URL("../../../docs/", import.meta.url);
const [FIRST_WEEK, LATER_WEEK, NATIONAL, , , CREATE_KEYS, LIST_OVERLAPS] = [
  ...readFileSync(new URL("run/chain.md", DOCS), "utf8").matchAll(/```sh\n(.*?)```/gs),
].map(([, commands]) => commands);

const { service, browser } = await startBrowserAndService();
const dir = tempDir();
cpSync(new URL("samples", DOCS), dir, { recursive: true });
cpSync(join(dir, "hall.csv"), join(dir, "halls/Hall 1.csv"));
cpSync(join(dir, "prices.csv"), join(dir, "concert-prices.csv"));
symlinkSync(resolve(BINARY), join(dir, "usher"));

async function run(commands, key, variables) {
  const env = { PATH: `${dir}:${process.env.PATH}`, URL: service.base, USHER_AUTH__OPERATOR_KEY: key, ...variables };
  return (await promisify(execFile)("sh", ["-ec", commands], { cwd: dir, env })).stdout;
}

const inSeoulTime = (hours) => inHours(hours + 9).slice(0, 16);

/** Writes the night as cinemas do, such as 25:10, which the import need not ask about. */
function dateAndTimes(hours) {
  const [date, hour, minute] = inSeoulTime(hours - 6).split(/[T:]/);
  return [date, `${String(Number(hour) + 6).padStart(2, "0")}:${minute}`, inSeoulTime(hours + 2).slice(11)];
}

/** Each showing lasts two hours, and is given as `[film, venue, hours from now]`. */
async function publish(command, key, showings) {
  const rows = showings.map(([film, venue, hours]) => [film, venue, "Korea", "Hall 1", ...dateAndTimes(hours)]);
  writeFileSync(join(dir, command.match(/\w+\.csv/)[0]), ["Film,Venue,Region,Hall,Date,Start,End", ...rows].join("\n"));
  await run(command.replace(/--opens-at \S+/, `--opens-at ${inHours(0)} --closes-at ${inHours(400)}`), key);
}

async function showingAt(opening, venue) {
  return (await pollOpening(service, opening, "/showings")).showings.find((it) => it.venue === VENUES[venue]);
}

/** Sells a seat for 14,000 won at the venue's own box office. */
async function sell(opening, venue, nth) {
  const send = (method, path, body) => service.operate(method, `${opening}/${path}`, body, keys[`${venue}-box-office`]);
  const { showing } = await showingAt(opening, venue);
  const { seats } = await pollOpening(service, opening, `/showings/${showing}/seats`);
  const { hold } = await send("PUT", `holds/${randomUUID()}`, { showing, seats: [seats[nth].seat] });
  const { booking, reference } = await send("PUT", `bookings/${randomUUID()}`, { hold, payment_reference: "cash" });

  await pollOpening(service, opening, `/bookings/${booking}`);
  return { reference, code: (await send("POST", `bookings/${booking}/code`)).code };
}

async function chooseVenue(page, venue) {
  await page.selectOption("#own-venue", VENUES[venue]);
  await page.waitForSelector("#device-venue select");
  await page.waitForURL(/opening=/);
}

const keys = {};
for (const [venue, name] of Object.entries(VENUES)) {
  const created = (await run(CREATE_KEYS, OPERATOR_KEY, { VENUE: venue, VENUE_NAME: name })).trim().split("\n");
  for (const it of created.map((line) => JSON.parse(line))) keys[it.name] = it.key;

  const manager = keys[`${venue}-operator`];
  await publish(FIRST_WEEK, manager, [
    ["Paper Moons", name, 5],
    ["Winter Train", name, 9],
  ]);
  await publish(LATER_WEEK, manager, [["Paper Moons", name, 170]]);
}

// The concert is the next showing everywhere, and starts first in Seoul.
const concert = Object.values(VENUES).map((name, at) => ["Northern Lights", name, 0.5 + at / 10]);
await publish(NATIONAL, OPERATOR_KEY, concert);
const concertTickets = {};
for (const venue of Object.keys(VENUES)) concertTickets[venue] = await sell("national-lights", venue, 0);

test("a venue's region is stated once, for its later weeks and the concert too", async () => {
  for (const opening of ["jeju-w1", "jeju-w2", "national-lights"])
    assert.equal((await showingAt(opening, "jeju")).region, "Korea", opening);
});

test("each door remembers its venue, admits only its own tickets, and asks for no other venue's weeks", async () => {
  // This key covers the whole chain, so only the device's venue limits what it loads.
  const anyDoor = await createApiKey(service, "any-door", "door");
  for (const [venue, other] of [
    ["seoul", "busan"],
    ["busan", "jeju"],
    ["jeju", "seoul"],
  ]) {
    const context = await newContext(browser, { ...PHONE, locale: "en-US" });
    const first = await openConsole(context, service, {}, anyDoor);
    await waitForText(first, "#venue-question", "Which venue");
    assert.equal(await first.locator("#reference").count(), 0);
    if (venue === "jeju") await assertAccessible(first, "chain-door-question");
    await chooseVenue(first, venue);
    await first.waitForURL(new RegExp(`showing=${(await showingAt("national-lights", venue)).showing}$`));
    await first.waitForSelector("#reference");
    assert.equal(await scanAtDoor(first, concertTickets[other].code), "elsewhere");
    assert.equal(await scanAtDoor(first, concertTickets[venue].code), "admitted");
    await first.close();

    const urls = [];
    context.on("request", (request) => urls.push(request.url()));
    const entrance = await openConsole(context, service, { entrance: 1 }, anyDoor);
    assert.equal(await scanAtDoor(entrance, concertTickets[other].reference), "other-venue");
    assert.equal(await scanAtDoor(entrance, concertTickets[venue].reference), "already");
    assert.deepEqual(
      new Set(urls.flatMap((url) => /openings\/([\w-]+)/.exec(url)?.[1] ?? [])),
      new Set(["national-lights", `${venue}-w1`, `${venue}-w2`]),
    );
    if (venue === "jeju") await assertAccessible(entrance, "chain-entrance");
    await closeContexts(context);
  }
});

test("the manual's keys start a door at its venue, and let a manager change only her own seats of the concert", async () => {
  const context = await newContext(browser, { ...PHONE, locale: "en-US" });
  const door = await openConsole(context, service, {}, keys["jeju-door"]);
  assert.equal(await scanAtDoor(door, concertTickets.seoul.code), "elsewhere");
  await waitForText(door, ".result", "This ticket is for Seoul");
  await closeContexts(context);

  const block = async (venue) => {
    const { showing } = await showingAt("national-lights", venue);
    const { seats } = await pollOpening(service, "national-lights", `/showings/${showing}/seats`);
    const body = { block: [seats.at(-1).seat], reason: "broken" };
    return service.operate("PATCH", `national-lights/showings/${showing}/seats`, body, keys["jeju-operator"]);
  };
  await block("jeju");
  await assert.rejects(block("seoul"), /other-venue/);
});

test("each drawer equals its till after a key for all venues was warned at Jeju and refunded a Seoul booking", async () => {
  keys["jeju-box-office"] = await createApiKey(service, "jeju-relief", "box-office", ["jeju-", "national-"]);
  await sell("national-lights", "jeju", 2);
  const { reference } = await sell("national-lights", "seoul", 2);
  for (const nth of [0, 2, 3]) await sell("jeju-w2", "jeju", nth);

  for (const [venue, drawer] of [
    ["jeju", 42_000],
    ["seoul", 28_000],
    ["busan", 14_000],
  ]) {
    const context = await newContext(browser, DESKTOP);
    const page = await openConsole(context, service, { screen: "hall" }, keys[`${venue}-box-office`]);
    if (venue === "jeju") await chooseVenue(page, venue);
    await waitForText(page, ".open-showing", VENUES[venue]);

    if (venue === "jeju") {
      await goToScreen(page, "find");
      await submitField(page, "#wanted", reference);
      await page.click("[name=cancel]");
      for (const [action, answer] of [
        ["cancel", "[value=yes]"],
        ["refund", "[name=cash]"],
      ]) {
        await waitForText(page, `dialog[open]:has(${answer}) .other-venue`, "at Seoul, and you are at Jeju");
        await assertAccessible(page, `chain-other-venue-${action}`);
        await page.click(`dialog[open] ${answer}`);
      }
      await waitForText(page, "#answer", "refunded");
    }

    await goToScreen(page, "report");
    if (venue === "jeju") assert.equal(await page.inputValue("[name=till-venue]"), "Jeju");
    assert.equal(await page.inputValue("[name=till-key]"), venue === "jeju" ? "jeju-relief" : `${venue}-box-office`);
    // The test may run across the end of a business day.
    const balances = await page.locator("#drawer tbody td:last-child").allTextContents();
    assert.equal(
      balances.reduce((sum, text) => sum + Number(text.replace(/[^\d-]/g, "")), 0),
      drawer,
      venue,
    );
    if (venue === "jeju") await assertAccessibleFullPage(page, "chain-report");
    await closeContexts(context);
  }
});

test("after a search has led to another venue's week, Hall returns to the device's", async () => {
  const { reference } = await sell("seoul-w2", "seoul", 0);
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "find", venue: "Jeju" });
  await submitField(page, "#wanted", reference);
  await waitForText(page, ".answer .other-venue", "at Seoul");
  await goToScreen(page, "hall");
  await waitForText(page, ".open-showing", "Jeju");

  await goToScreen(page, "keys");
  await page.fill("[name=key-search]", "Busan door");
  await waitForText(page, "#keys h2", "1 of 1");
  await waitForText(page, "#keys tbody", "busan-door");
  await assertAccessibleFullPage(page, "chain-keys");
  await closeContexts(context);
});

test("a film that is imported or moved onto the concert is refused, also with a key that does not cover the concert", async () => {
  const manager = await createApiKey(service, "jeju-weeks", "operator", ["jeju-"]);
  await assert.rejects(
    publish(LATER_WEEK.replace("w2", "w3"), manager, [["Extra", "Jeju", 1]]),
    /overlaps.*national-lights/,
  );

  const { showing } = await showingAt("jeju-w1", "jeju");
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "change", opening: "jeju-w1", showing }, manager);
  assert.equal(await page.locator("#own-venue").count(), 0, "a key for one cinema has nothing to choose");
  await page.check("[value=postpone]");
  for (const [hours, refusal] of [
    [8, /in use: Jeju · .*\(jeju-w1\)/],
    [1, /in use: Jeju · [^(]*–\d\d:\d\d\. Choose/],
  ]) {
    await page.fill("[name=starts_at]", inSeoulTime(hours));
    await page.click("[name=change]");
    await confirmDialog(page);
    await waitForText(page, "#answer.refused", refusal);
  }

  assert.equal(JSON.parse(await run(LIST_OVERLAPS, OPERATOR_KEY)).total, 0);
  await closeContexts(context);
});

test("every tab and the opening's whole title are visible beside the choice of venue, from a tablet to a wide screen", async () => {
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "find", venue: "Jeju" });
  await page.waitForSelector("#device-venue select");
  const title = "Lumen Gangnam Station, week of 11 March";
  await service.operate("PATCH", new URL(page.url()).searchParams.get("opening") ?? "", { title });
  await waitForText(page, "#name", title);

  for (const width of [800, 1024, 1280, 1440, 1920]) {
    await page.setViewportSize({ width, height: 800 });
    assert.equal(await page.$eval("#screens", (tabs) => tabs.scrollWidth - tabs.clientWidth), 0, `${width} px`);
    const isCut = await page.$eval(
      "#name",
      (it) => it.scrollWidth > it.clientWidth || it.scrollHeight > it.clientHeight,
    );
    assert.equal(isCut, false, `the title is cut at ${width} px`);
  }
  await closeContexts(context);
});
