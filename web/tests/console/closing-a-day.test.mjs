// @ts-check
// A cinema corrects its programme from a file, and closes a day. The console, the manual's queries of the tables and of
// the public events, and the audit report must give the same takings.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { randomUUID } from "node:crypto";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import {
  DESKTOP,
  NEXT_YEAR,
  SLOW_TRIAL,
  applySchedule,
  assertAccessibleFullPage,
  closeContexts,
  createApiKey,
  csvFile,
  goToScreen,
  hallsWithTicketTypes,
  joinAndBook,
  newContext,
  openConsole,
  pollOpening,
  runUsher,
  scanAtDoor,
  startBrowserAndService,
  waitForState,
  waitForText,
} from "../support/index.mjs";

const { service, browser } = await startBrowserAndService();
const ROOT = fileURLToPath(new URL("../../..", import.meta.url));
const PARTS = ["revenue", "paid_online", "collected", "due", "never_collected"];

/** Runs a command of usher on the opening's log, and returns its output. @param {string} opening @param {string[]} args */
async function readLog(opening, ...args) {
  const { code, stdout, stderr } = await runUsher([...args, "--log", service.dir, "--opening", opening]);
  assert.equal(code, 0, stderr);
  return stdout;
}

/** Returns the query that follows `marker` in a page of the manual. @param {string} page @param {string} marker */
async function documentedQuery(page, marker) {
  const text = await readFile(join(ROOT, "docs", page), "utf8");
  return text.split(marker)[1].split(";")[0];
}

/** Runs `query` in DuckDB, and sums each part over its rows. @param {string} query */
async function sumInDuckDb(query) {
  const script = "import duckdb, json, sys; print(json.dumps(duckdb.sql(sys.argv[1]).fetchall()[0]))";
  const sums = `SELECT ${PARTS.map((part) => `sum(${part})`).join(", ")} FROM (${query})`;
  const { stdout } = await promisify(execFile)(join(ROOT, "tests/events/python"), ["-c", script, sums]);
  return JSON.parse(stdout);
}

/** @param {string} opening */
async function takingsInSql(opening) {
  const folder = join(service.dir, "tables");
  await readLog(opening, "export", "--format", "csv", "--out", folder);
  const query = await documentedQuery("audit/analytics.md", "and how was it paid?\n");
  return sumInDuckDb(
    query.replace("analytics.booked_seats_v3", `'${folder}/booked_seats_v3.csv'`).replace("premiere", opening),
  );
}

/** @param {string} opening */
async function takingsInEvents(opening) {
  const file = join(service.dir, "events.jsonl");
  await writeFile(file, await readLog(opening, "events"));
  return sumInDuckDb((await documentedQuery("integrate/events.md", "```sql\n")).replace("events.jsonl", file));
}

/** @param {string} opening */
async function takingsInAudit(opening) {
  const { takings } = JSON.parse(await readLog(opening, "audit", "report", "--json", "-"));
  return PARTS.map((part) => takings[part].amounts.KRW);
}

/** Reads the report's total row, whose amounts follow the number of tickets. @param {import("playwright-core").Page} page */
async function takingsInConsole(page) {
  const cells = await page.locator("#report .films tbody tr:last-child td").allTextContents();
  return cells.slice(1, 1 + PARTS.length).map((text) => Number(/₩([\d,]+)/.exec(text)?.[1].replaceAll(",", "")));
}

test(
  "after a correction and a showing's end, the console, SQL, the public events and the audit report agree on the takings",
  SLOW_TRIAL,
  async () => {
    // Adults pay ₩27,000 and youths ₩20,000, in the rows C to I of the evening showing.
    const halls = hallsWithTicketTypes();
    const evening = { ...halls.showings[0], time_zone: "Asia/Seoul" };
    const later = { ...evening, showing: "later", title: "Night Ferry", starts_at: `${NEXT_YEAR}-06-14T10:00:00Z` };
    const opening = await service.schedule({ opensInS: 0, halls: { ...halls, showings: [evening, later] } });
    await waitForState(service, opening, "", "open");
    const [online, atDoor, noShow] = await Promise.all([
      joinAndBook(service, opening, ["C1", "C2"], { payment: "card-1" }),
      joinAndBook(service, opening, ["D1", "D2"], { types: { D2: "Youth" } }),
      joinAndBook(service, opening, ["E1", "E2", "E3"]),
      joinAndBook(service, opening, ["C1"], { showing: "later", types: { C1: "Youth" } }),
    ]);
    const hold = randomUUID();
    await service.operate("PUT", `${opening}/holds/${hold}`, { showing: "evening", seats: ["F1"] });
    await service.operate("PUT", `${opening}/bookings/${randomUUID()}`, { hold, payment_reference: "cash" });
    await service.operate("DELETE", `${opening}/bookings/${online.booking}/seats/C2`);
    await service.operate("DELETE", `${opening}/bookings/${noShow.booking}/seats/E3`);

    const [doorContext, context] = [await newContext(browser, DESKTOP), await newContext(browser, DESKTOP)];
    const page = await openConsole(context, service, { opening, screen: "programme" });
    const delayed = [
      ["Date", "Hall", "Film", "Start"],
      [`${NEXT_YEAR}-06-14`, "large", "Night Ferry", "19:20"],
    ];
    await page.setInputFiles("[name=schedule]", csvFile("week.csv", delayed));
    await page.check("[data-showing=later] [value=change_showings]");
    await applySchedule(page);
    await pollOpening(service, opening, "/showings/later", ({ starts_at: at }) => at.includes("T10:20"));

    const doorKey = await createApiKey(service, "north", "door");
    const door = await openConsole(doorContext, service, { opening, screen: "door", showing: "evening" }, doorKey);
    assert.equal(await scanAtDoor(door, atDoor.reference), "unpaid");
    await door.click(".result [name=pay]");
    await waitForText(door, ".result", "₩47,000 paid");

    const hoursAgo = (/** @type {number} */ hours) => new Date(Date.now() - hours * 3_600_000).toISOString();
    await service.operate("PATCH", `${opening}/showings/evening`, { starts_at: hoursAgo(3), ends_at: hoursAgo(1) });
    const closed = await service.operate("POST", `${opening}/close`);
    await pollOpening(service, opening, `/report?after=${closed.as_of}`);

    const expected = [121_000, 27_000, 47_000 + 27_000, 20_000, 54_000];
    await goToScreen(page, "report");
    await waitForText(page, "#till tbody", "₩");
    assert.deepEqual(await takingsInConsole(page), expected, "console");
    assert.deepEqual(await takingsInSql(opening), expected, "SQL");
    assert.deepEqual(await takingsInEvents(opening), expected, "public events");
    assert.deepEqual(await takingsInAudit(opening), expected, "audit report");
    await assertAccessibleFullPage(page, "report-closed-day");

    await goToScreen(page, "lists");
    await waitForText(page, "#lists h2", "₩121,000");
    await waitForText(page, "#lists tbody", "₩54,000 never collected");
    await waitForText(page, "#lists tbody", "₩20,000 due at the venue");
    await closeContexts(doorContext, context);
  },
);
