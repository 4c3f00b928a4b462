// The console in a real browser: signing in, the sale's commands, the line, and keys.

import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { after, before, test } from "node:test";
import {
  assertAccessibleFullPage as looksWhole, confirmDialog as agree, goToScreen as goTo, joinAndBook as books,
  joinQueue as joins, openConsole as signedIn, pollOpening as known, signIn, waitForText as says,
} from "./support/index.mjs";
import { DESKTOP, KEY, PHONE, Service, done, launch, open, visitor } from "./service.mjs";

let service;
let browser;
before(async () => {
  browser = await launch();
  service = await Service.start();
});
after(async () => {
  await browser.close();
  await service.stop();
});

/** A round of drand's quicknet, long out: who names it opened long ago. */
const ROUND = { round: 1_000, signature: "b44679b9a59af2ec876b1a6b1ad52ea9b1615fc3982b19576350f93447cb1125e342b73a8dd2bacbe47e4b6b63ed5e39" };
const BEACON = { source: "drand-quicknet", round: ROUND.round, round_at: "2023-08-23T15:59:24Z" };

const state = (page, name) => page.waitForSelector(`body[data-state=${name}]`);
const line = (page, name, mood) => page.waitForSelector(`#call[data-call=${name}][data-mood=${mood}]`);
/** Waits until the newest act is this one. */
const act = (page, text) => says(page, "#acts li:first-child", text);
const unfold = (page, inside) => page.click(`details:has(${inside}) > summary`);
const submit = (page, form) => page.click(`#${form} > button`);
const focused = (page, name) => page.evaluate((name) => document.activeElement.getAttribute(name), name);

test("an operator signs in, pauses, changes only the rules that were typed, and reads who did it and why", async () => {
  const opening = await service.schedule({ opensInS: 1, policy: { capacity: 5, admissions_per_minute: 60, stay_for_s: 100 } });
  const context = await visitor(browser, DESKTOP);
  const page = await open(context, `${service.base}/console`);
  await looksWhole(page, "console-sign-in");
  await signIn(page, "a-key-that-nobody-knows-a-key-that-nobody-knows");
  await says(page, "#trouble", "This key is not valid");
  await signIn(page, KEY);
  await state(page, "open");
  await goTo(page, "rules");
  await page.fill("#reason", "a fire alarm");
  await page.click("[data-does=pause]");
  await line(page, "paused", "note");
  await page.fill("[name=capacity]", "7");
  await service.operate("PATCH", `${opening}/policy`, { admissions_per_minute: 600 });
  await submit(page, "policy");
  await says(page, "#rules h2", "of 7");
  const { rate } = await known(service, opening);
  assert.deepEqual([rate.capacity, rate.limit_per_minute], [7, 600], "a colleague's newer rule stays");
  await page.waitForFunction(() => document.querySelector("[name=admissions_per_minute]").value === "600");
  await page.click("#call button");
  await act(page, "resumed admissions");
  assert.deepEqual(await page.locator("#acts li > span").allTextContents(), [
    "resumed admissions", "changed the rules: Capacity → 7", "changed the rules: Admissions per minute → 600",
    "paused admissions: a fire alarm", "published the opening",
  ].map((deed) => `operator ${deed}`));

  await unfold(page, "[name=join]");
  const offered = await page.locator("#policy input").evaluateAll((inputs) => inputs.map(({ name }) => name));
  assert.deepEqual([...offered, "phases"].sort(), Object.keys((await known(service, opening, "/policy")).policy).sort(), "every rule can be changed");
  await page.check("[name=no_single_seat]");
  await page.check("#policy [name=payment]");
  await page.fill("[name=admissions_per_minute]", "");
  await page.fill("[name=hold_for_s]", "1.5");
  await submit(page, "policy");
  await act(page, /: Admissions per minute → not set, Time to pay → 1.5 min, No single-seat gaps → on, Online payment → on$/);
  await submit(page, "policy");
  await says(page, "#answer", "Nothing was changed.");
  await looksWhole(page, "console-rules");
  const kept = await page.evaluate(() =>
    JSON.stringify([{ ...localStorage }, { ...sessionStorage }, document.cookie, location.href, document.documentElement.outerHTML]));
  assert.ok(!kept.includes(KEY), "the key is kept nowhere");
  await done(context);
});

test("an opening is given its round, a hall, a showing and other times; closing on many people needs their number", async () => {
  const opening = await service.schedule({ opens_at: "2023-08-23T15:58:24Z", beacon: BEACON, plans: {}, showings: [] });
  const closes = Date.parse((await known(service, opening)).closes_at);
  const context = await visitor(browser, DESKTOP);
  const page = await signedIn(context, service, { screen: "rules", opening });
  await state(page, "drawing");
  for (const form of ["#beacon", "#plan"]) await unfold(page, form);
  await says(page, "#beacon", "round 1000 of drand-quicknet");
  await page.fill("[name=round]", "{");
  await submit(page, "beacon");
  await says(page, "#answer", "This is not valid JSON");
  await page.fill("[name=round]", JSON.stringify(ROUND));
  await submit(page, "beacon");
  await state(page, "open");
  await page.waitForSelector("#beacon", { state: "hidden" });

  const annex = { name: "Annex", zones: [{ rows: [{ row_number: "A", seats: [{ seat_guid: "A1" }, { seat_guid: "A2" }] }] }] };
  await page.fill("#plan [name=plan]", "annex");
  await page.setInputFiles("[name=seating]", { name: "annex.json", mimeType: "text/plain", buffer: Buffer.from(JSON.stringify(annex)) });
  await submit(page, "plan");
  await act(page, "added a seating plan: annex");
  await goTo(page, "programme");
  await page.click("[name=add-showing]");
  for (const [name, value] of Object.entries({ title: "The late one", date: "2031-05-01", start: "22:00", venue: "Lumen", external_id: "L-22" })) {
    await page.fill(`#add-showing [name=${name}]`, value);
  }
  await page.selectOption("#add-showing [name=hall]", "Annex");
  let refusals = 1;
  await page.route("**/showings", (route) => (route.request().method() === "PATCH" && refusals-- > 0
    ? route.fulfill({ status: 404, json: { type: "urn:usher:problem:unknown-plan" } }) : route.fallback()));
  await page.click("#add-showing [name=add]");
  await agree(page);
  await page.waitForSelector("#answer.refused");
  // What was refused is still said when the page has looked again.
  await page.waitForResponse(/\/flow\b/);
  await page.waitForResponse(/\/flow\b/);
  assert.match(await page.textContent("#answer"), /plan/i);
  await page.click("#add-showing [name=add]");
  await agree(page);
  await says(page, ".day-chart", "The late one");
  await goTo(page, "rules");
  await unfold(page, "#times");
  await act(page, "added a showing: The late one · Lumen · Annex");
  await known(service, opening, "", ({ seats, showings }) => seats.free === 2 && showings[0].venue === "Lumen" && showings[0].external_id === "L-22");

  await page.fill("#times [name=title]", "By hand, <b>later</b>");
  await page.fill("[name=poster]", "https://example.com/poster.jpg");
  await page.fill("[name=drains_at]", await page.inputValue("[name=closes_at]"));
  // An empty line would close as soon as it is drained.
  await Promise.all([joins(service, opening), joins(service, opening)]);
  await submit(page, "times");
  await says(page, "#name", "By hand, <b>later</b>");
  const changed = await known(service, opening);
  assert.equal(changed.poster, "https://example.com/poster.jpg");
  assert.equal(Date.parse(changed.drains_at), Math.floor(closes / 1_000) * 1_000);
  assert.equal(Date.parse(changed.closes_at), closes, "what was not typed is as exact as before");
  await looksWhole(page, "console-forms");

  await page.click("[data-does=close]");
  await page.click("dialog [value=drain]");
  await says(page, "dialog", "Close the queue?");
  await agree(page);
  await state(page, "draining");
  await page.click("[data-does=close]");
  await says(page, "dialog", "turn away 2 people");
  await page.fill("[data-sure]", "3");
  assert.ok(await page.isDisabled("dialog [value=yes]"));
  await agree(page);
  await state(page, "closed");
  await goTo(page, "tonight");
  await says(page, "[data-figure=line]", /^0$/);
  const { closed_at: closedAt, showings } = await known(service, opening);
  const clock = { timeZone: showings[0].time_zone ?? undefined, hour: "2-digit", minute: "2-digit", hourCycle: "h23" };
  await says(page, ".timeline", `${new Date(closedAt).toLocaleTimeString("en", clock)} closed`);
  await done(context);
});

test("who joined, was admitted, entered and stayed away is counted, and drawn from before the page was opened", async () => {
  const opening = await service.schedule({ opensInS: 1, policy: { capacity: 4 } });
  const context = await visitor(browser, DESKTOP);
  const page = await signedIn(context, service, { screen: "rules", opening });
  await page.fill("[name=count]", "2");
  await books(service, opening, ["G7"]);
  await service.operate("POST", `${opening}/pause`);
  await service.operate("PATCH", `${opening}/policy`, { enter_within_s: 5 });
  await Promise.all(Array.from({ length: 3 }, () => joins(service, opening)));
  await submit(page, "admit");
  await act(page, "admitted visitors manually: 2");
  await goTo(page, "tonight");
  await page.click("#figures summary");
  // Seen when its ten seconds are over.
  await page.waitForSelector('#flow svg[aria-label*="4 joined and 3 were admitted"]');
  assert.ok((await page.getAttribute("#flow .curve", "d")).split("L").length > 20);
  await says(page, "#totals", "Joined4Admitted3Entered1Missed their turn2Booked1");
  await says(page, "#views", /Seats and bookingsup to date.*Queueup to date/);
  await looksWhole(page, "console-figures");

  await context.route(/\/views$/, async (route) => {
    const answer = await (await route.fetch()).json();
    answer.views.queue.seen_at = new Date(Date.parse(answer.server_time) - 60_000).toISOString();
    answer.views.booking.behind = 1_234;
    await route.fulfill({ json: answer });
  });
  // A projector that is not heard of any more is said so, and no lag of 0.
  await says(page, "#views", /Seats and bookings1,234 records behind.*Queuenot responding since /);
  await line(page, "lagging", "act");
  await context.unrouteAll({ behavior: "wait" });
  await done(context);
});

test("the keyboard reaches everything, closed openings come a page at a time, and a rehearsal says that it is one", async () => {
  const closed = [await service.schedule(), await service.schedule()];
  for (const opening of closed) await service.operate("POST", `${opening}/close`);
  const [real, played] = [await service.schedule(), await service.schedule({ opensInS: 1, title: "A rehearsal", rehearsal: true })];
  for (const opening of closed) await known(service, opening, "", (status) => status.state === "closed");
  await known(service, played, "", (status) => status.state === "open");
  const context = await visitor(browser, DESKTOP);
  // One on each page: the test needs no hundred.
  await context.route(/[?&]closed=true/, (route) => route.continue({ url: route.request().url().replace("limit=100", "limit=1") }));
  // A screen without controls: axe would count what the open list covers as too small.
  const page = await signedIn(context, service, { screen: "webhooks", opening: real });
  assert.ok(await page.isHidden("#played"));
  await page.press("#opening-menu summary", "Enter");
  const listed = () => page.locator("[data-opening]").evaluateAll((links) => links.map((link) => link.dataset.opening));
  const before = await listed();
  assert.ok(!closed.some((opening) => before.includes(opening)), before.join(", "));
  await page.focus("#closed");
  for (let count = before.length; await page.isVisible("#closed"); count++) {
    assert.equal(await focused(page, "id"), "closed", "the list keeps the focus when it changes");
    await page.keyboard.press("Enter");
    await page.locator("[data-opening]").nth(count).waitFor();
  }
  await looksWhole(page, "console-openings");
  for (const [opening, then] of [...closed.map((one) => [one, "closed"]), [played, "open"]]) {
    await page.press(`[data-opening="${opening}"]`, "Enter");
    await state(page, then);
    await page.keyboard.press("Enter");
  }
  await page.keyboard.press("Escape");
  await page.press("[data-screen=rules]", "Enter");
  await act(page, "published");
  assert.ok(await page.isVisible("#played"));

  const reached = new Set();
  for (let step = 0; step < 80 && !reached.has("close"); step++) {
    await page.keyboard.press("Tab");
    reached.add(await page.evaluate(() => document.activeElement.name || document.activeElement.textContent));
  }
  const wanted = ["Keys", "capacity", "All rules", "count", "Title, poster and times", "Add a seating plan", "pause", "message", "close"];
  assert.deepEqual(wanted.filter((name) => !reached.has(name)), [], [...reached].join(", "));
  await page.keyboard.press("Space");
  await says(page, "dialog", "This is a load test");
  await page.keyboard.press("Enter");
  await page.waitForSelector("dialog", { state: "detached" });
  assert.equal(await focused(page, "name"), "close", "No comes first, and leads back");
  assert.equal((await known(service, played)).state, "open");
  await done(context);
});

test("sold out with a line is red until people are told, on a phone in Korean and in the dark", async () => {
  const opening = await service.schedule({ opensInS: 1, policy: { only_while_seats_last: true } });
  await service.operate("PUT", `${opening}/message`, { message: "Welcome!" });
  const context = await visitor(browser, { ...PHONE, colorScheme: "dark" });
  const page = await signedIn(context, service, { opening });
  await line(page, "calm", "calm");
  await books(service, opening, ["G6", "G7", "G8"]);
  await joins(service, opening);
  await says(page, "#call[data-mood=act]", "매진되었는데 1명이 아직 기다립니다.");
  await looksWhole(page, "console-sold-out-phone");
  await page.click("#call button");
  await page.getByRole("button", { name: "매진", exact: true }).click();
  await agree(page);
  await line(page, "calm", "calm");
  assert.match((await known(service, opening)).message, /All seats are sold/);
  await page.click("[data-does=message]");
  await page.click("dialog [value=remove]");
  await line(page, "sold-out", "act");

  await page.click("[data-does=close]");
  await looksWhole(page, "console-question-phone");
  await page.keyboard.press("Escape");
  await goTo(page, "rules");
  for (const inside of ["[name=join]", "#times", "#plan"]) await unfold(page, inside);
  await looksWhole(page, "console-rules-phone");
  assert.equal((await known(service, opening)).state, "open");
  await done(context);
});

test("a webhook that was refused turns the line red, says why, and is sent again", async (t) => {
  const answers = [422, 200];
  const shop = createServer((_, answer) => answer.writeHead(answers.shift() ?? 200).end()).listen(0, "127.0.0.1");
  await once(shop, "listening");
  const [url, secret] = [`http://127.0.0.1:${shop.address().port}`, `whsec_${btoa("a secret of the shop, long enough")}`];
  const telling = await Service.start({
    USHER_WEBHOOKS__RECEIVERS: `[{name = "shop", url = "${url}", secrets = ["${secret}"], types = ["booking.confirmed"]}]`,
    USHER_WEBHOOKS__REFUSALS: "1",
  });
  t.after(() => telling.stop().then(() => shop.close()));
  const [opening, quiet] = [await telling.schedule({ opensInS: 1 }), await telling.schedule({ opensInS: 1 })];
  await books(telling, opening, ["G7"]);
  await known(telling, opening, "/webhooks", ({ receivers }) => receivers[0].dead_count === 1);
  const context = await visitor(browser, DESKTOP);
  const page = await signedIn(context, telling, { screen: "webhooks", opening: quiet });
  await says(page, ".elsewhere", `(${opening}): 1 message`);
  await looksWhole(page, "console-webhooks-elsewhere");
  await page.click(".elsewhere a");
  await says(page, "#call[data-mood=act]", "“shop” rejected 1 message.");
  await goTo(page, "tonight");
  await says(page, "#tonight .alarm", "0 pending, 1 rejected");
  await page.click("#call a");
  await says(page, ".dead tbody", /booking\.confirmed.*422/);
  await looksWhole(page, "console-webhooks");
  await looksWhole(page, "console-webhooks-phone", PHONE.viewport);
  await page.click("[name=redrive]");
  await says(page, "#webhooks h2", "All webhooks were delivered");
  await line(page, "calm", "calm");
  assert.deepEqual(answers, []);
  await done(context);
});

test("a key sees only what it may do, acts under its name, and is withdrawn while it is in use", async () => {
  const opening = await service.schedule({ opensInS: 1 });
  await known(service, opening);
  const context = await visitor(browser, DESKTOP);
  const page = await signedIn(context, service, { screen: "keys", opening });
  const staff = {};
  for (const role of ["box-office", "reader", "door"]) {
    await page.fill(".make [name=name]", `${role}-1`);
    await page.selectOption(".make [name=role]", role);
    await page.click(".make button");
    const key = await page.inputValue("#made-key");
    await page.click("dialog button");
    await page.waitForSelector("dialog", { state: "detached" });
    staff[role] = await signedIn(context, service, { screen: "hall", opening, seat: "G7" }, key);
    assert.ok(!(await page.content()).includes(key), "a key is shown once");
    assert.equal(await staff[role].locator("[data-does], [data-screen=rules], [href*=new-opening], [href*=change]").count(), 0, role);
  }
  assert.deepEqual([await staff.door.locator("#door").count(), await staff.door.locator("#screens a").count()], [1, 0]);
  await says(staff.reader, "#seat", "Available");
  assert.equal(await staff.reader.locator("#seat button").count(), 0);
  await staff["box-office"].click("#seat [name=hold]");
  await says(staff["box-office"], "#seat", "Held (box-office-1)");
  await page.click(".who [name=box-office-1]");
  await agree(page);
  await says(staff["box-office"], "#trouble", "This key is not valid");
  await says(page, ".who tr", /box-office-1.*held seats.*revoked/);
  await looksWhole(page, "console-keys");
  await looksWhole(page, "console-keys-phone", PHONE.viewport);
  await done(context);
});
