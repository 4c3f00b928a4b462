// @ts-check
// The console in a real browser: scripts, returned seats, phases, and a waiting room without seats.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP, PHONE, agree, books, done, goTo, holds, joinFrom, keyOf, known, looksWhole, says, signedIn,
  startBrowserAndService, submitField, toStep, visitor,
} from "../support/index.mjs";

const { service, browser } = await startBrowserAndService();

const YEAR = new Date().getFullYear() + 1;

/** Sends `count` joins from one address, and returns the queue tickets of those that were accepted.
 * @param {string} opening @param {string} address */
async function joinManyFrom(opening, address, count = 1) {
  const results = await Promise.all(Array.from({ length: count }, () => joinFrom(service, opening, address)));
  return results.filter(({ outcome }) => outcome === "joined").map(({ ticket }) => ticket);
}

test("an operator sees a script among the sources, exempts it, takes that back, and removes it and one visitor", async () => {
  const opening = await service.schedule({ opensInS: 3_000, policy: { max_per_source: 10, away_after_s: 86_400 } });
  const script = await joinManyFrom(opening, "203.0.113.9", 12);
  const [fan] = await joinManyFrom(opening, "198.51.100.1", 3);
  assert.equal(script.length, 10);
  await known(service, opening, "", (/** @type {any} */ { lobby }) => lobby === 13);
  const context = await visitor(browser, DESKTOP);
  const page = await signedIn(context, service, { opening });
  await says(page, "#call[data-mood=act]", "One address has 10 of 13 queue tickets.");
  await page.click("#call a");
  await says(page, "#sources tbody tr", /10077%/);
  await looksWhole(page, "console-sources");
  await page.click("[name^=exempt-]");
  await agree(page);
  await page.waitForSelector("#call[data-call=calm]");
  assert.equal((await joinManyFrom(opening, "203.0.113.9")).length, 1);
  await page.click("[name^=limited-]");
  await agree(page);

  await page.click("tr:has([name^=exempt-]):has(.alarm) [name^=remove-]");
  await agree(page);
  await page.fill("dialog[open] [name=reason]", "a script & <b>");
  await page.check("dialog [name=block]");
  await looksWhole(page, "console-removal-phone", PHONE.viewport);
  await agree(page);
  await says(page, "#sources tbody tr", /blocked000%011/);
  assert.deepEqual(await joinManyFrom(opening, "203.0.113.9"), []);
  await page.click("[data-language=ko]");
  await says(page, "#sources tbody", "차단됨");
  await looksWhole(page, "console-sources-phone", PHONE.viewport);
  await page.click("[data-language=en]");

  await goTo(page, "find");
  await submitField(page, "#wanted", fan);
  await page.click("#find [name=remove]");
  await page.fill("dialog [name=reason]", "resale");
  await agree(page);
  await says(page, ".answer h2", "Removed from the queue by an operator: resale");
  assert.equal(await page.locator("#find [name=remove]").count(), 0);
  await goTo(page, "rules");
  await says(page, "#acts", /queue ticket \w{12}…: resale.*11 queue tickets of source \w+: a script & <b>.*is blocked.*has the usual limit.*is exempt/);

  const reader = await signedIn(context, service, { screen: "sources", opening }, await keyOf(service, "auditor", "reader"));
  await says(reader, "#sources tbody", "blocked");
  assert.equal(await reader.locator("#sources button").count(), 0);
  await done(context);
});

test("the box office cancels and blocks in one step, sees a withheld seat, and sells it after the close", async () => {
  const policy = { only_while_seats_last: true, return_within_s: 86_400, enter_within_s: 3_600, stay_for_s: 86_400 };
  const opening = await service.schedule({ opensInS: 1, policy });
  await books(service, opening, ["G6", "G7"]);
  // A visit under way keeps the seat withheld, whatever the random delay is.
  await holds(service, opening, ["G8"]);
  const context = await visitor(browser, PHONE);
  const page = await signedIn(context, service, { screen: "hall", opening, seat: "G6" }, await keyOf(service, "desk", "box-office"));
  await page.click("#seat [name=cancel-seat]");
  await page.fill("dialog [name=block]", "등받이 & 팔걸이");
  await page.fill("dialog [name=reason]", "고객 요청");
  await says(page, "dialog", "판매 중지됩니다");
  await looksWhole(page, "console-cancel-block");
  await agree(page);
  await says(page, "#seat .facts", "사유등받이 & 팔걸이");

  await page.click("[data-seat=G7]");
  await page.click("#seat:has(h2:text-is('G7')) [name=cancel]");
  await says(page, "dialog", "무작위 시간이 지난 뒤");
  await agree(page);
  await says(page, "#seat header", "취소표, 판매 대기");
  assert.doesNotMatch(await page.textContent("#seat") ?? "", /returned/);
  await looksWhole(page, "console-withheld");

  await service.operate("POST", `${opening}/close`);
  await page.waitForSelector("body[data-state=closed]");
  await page.click("#seat [name=free]");
  await page.click("#seat [name=book]");
  await agree(page);
  await says(page, "#answer", "예매했습니다");
  await done(context);
});

test("a waiting room without seats is published with a presale, and its phases and dependent rules are changed", async () => {
  const context = await visitor(browser, { ...DESKTOP, timezoneId: "Asia/Seoul" });
  const page = await signedIn(context, service, { screen: "new-opening" });
  await page.fill("[name=en]", "Room");
  await toStep(page, "when");
  await page.selectOption("[name=zone]", "Europe/Berlin");
  await page.fill("[name=opens]", `${YEAR - 2}-01-01T10:00`);
  await page.fill("[name=closes]", `${YEAR}-12-01T18:00`);
  await toStep(page, "hall");
  await page.check("[name=room-only]");
  await toStep(page, "rules");
  assert.ok(await page.isDisabled("[name=groups]"));
  await page.check("[name=join]");
  await page.fill("[name=groups]", "fan club, staff,");
  await page.click("[name=add-phase]");
  await says(page, ".steps", "it needs a start time");
  await page.fill("[name=phase-starts]", `${YEAR}-07-01T10:00`);
  await looksWhole(page, "new-opening-phases");
  await toStep(page, "publish");
  await says(page, ".story", "10:00 Anyone may join.");
  await page.click("[name=publish]");
  await page.click("dialog:has([name=link]) [value=no]");
  await says(page, "#call", "All is well. 0 people in line.");
  assert.equal(await page.locator("[data-figure=booked]").count(), 0);
  await looksWhole(page, "console-room");

  /** @param {(policy: any) => boolean} fits */
  const policy = async (fits) => (await known(service, "room", "/policy", (/** @type {any} */ found) => fits(found.policy))).policy;
  const { groups, phases, max_per_source: limit } = await policy(() => true);
  assert.deepEqual([groups, limit, Date.parse(phases[0].starts_at)], [["fan club", "staff"], 10, Date.parse(`${YEAR}-07-01T08:00Z`)]);

  await goTo(page, "rules");
  for (const inside of ["[name=join]", "#phases"]) await page.click(`details:has(${inside}) > summary`);
  await page.click("[name=add-phase]");
  await page.fill("fieldset:last-of-type [name=phase-starts]", `${YEAR}-06-01T10:00`);
  await page.selectOption("fieldset:last-of-type [name=phase-join]", "claim");
  await page.fill("fieldset:last-of-type [name=phase-groups]", "card");
  await page.click("#phases > button");
  const changed = await policy((found) => found.phases.length === 2);
  assert.deepEqual([changed.phases[0].groups, changed.phases[1]], [["card"], phases[0]]);
  await says(page, "#acts", /phases \(.*10:00; .*17:00\)/);

  await page.uncheck("[name=join]");
  await page.fill("[name=max_per_source]", "200");
  await page.click("#policy > button");
  await says(page, "#answer", "must be at least 200");
  await page.fill("[name=max_per_source]", "");
  assert.ok(await page.isDisabled("[name=max_per_source_after_draw]"));
  await page.click("#policy > button");
  assert.deepEqual(await policy(({ join }) => join === "anyone"), { ...changed, join: "anyone", groups: [], max_per_source: null, max_per_source_after_draw: null });
  await looksWhole(page, "console-phases-phone", PHONE.viewport);
  await goTo(page, "sources");
  await says(page, "#sources", "Sources are not recorded");
  await done(context);
});
