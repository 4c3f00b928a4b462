// The waiting room's page in a real browser.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { DESKTOP, PATIENCE_MS, PHONE, Service, accessibilityFaults, done, launch, looksWell, open, scene, visitor, withoutLongTimers } from "./service.mjs";
import { waitUntil } from "./support/wait.mjs";

let service;
let browser;
before(async () => {
  [service, browser] = [await Service.start(), await launch()];
});
after(async () => {
  await browser.close();
  await service.stop();
});

const at = (opening) => `${service.base}/openings/${opening}`;
const join = (page) => page.click("#main-action");

test("from the lobby to the seat window, on a phone in Korean and on a desktop in English", async () => {
  const opening = await service.schedule({ opensInS: 600, policy: { capacity: 1 } });
  const visitors = { phone: await visitor(browser, PHONE), desktop: await visitor(browser, DESKTOP) };
  const pages = {};
  for (const [name, context] of Object.entries(visitors)) {
    pages[name] = await open(context, at(opening));
    await scene(pages[name], "before");
    await looksWell(pages[name], `before-${name}`);
    await join(pages[name]);
    await scene(pages[name], "lobby");
    await looksWell(pages[name], `lobby-${name}`);
  }
  assert.equal(await pages.phone.textContent("#headline"), "대기실에 입장했습니다");
  assert.equal(await pages.desktop.textContent("#headline"), "You are in the lobby");
  await service.openNow(opening);
  // The draw says who is first.
  const first = await Promise.any(Object.keys(pages).map(async (name) => {
    await scene(pages[name], "turn");
    return name;
  }));
  const second = first === "phone" ? "desktop" : "phone";
  await scene(pages[second], "waiting");
  for (const name of [first, second]) {
    await pages[name].waitForFunction(() => /checked the draw|추첨을 확인했습니다/.test(document.getElementById("draw-check").textContent));
    await looksWell(pages[name], `${name === first ? "turn" : "waiting"}-${name}`);
  }
  assert.equal(await pages[second].textContent("#figure"), "0");
  await join(pages[first]);
  await scene(pages[first], "inside");
  await looksWell(pages[first], `inside-${first}`);
  // Who leaves makes room at once.
  await pages[first].click("#main-action");
  await pages[first].click("#confirm-go");
  await scene(pages[first], "left");
  await looksWell(pages[first], `left-${first}`);
  await scene(pages[second], "turn");
  await done(...Object.values(visitors));
});

test("ten tabs of one browser all live, by one event stream, and another takes it over when its tab closes", async () => {
  const opening = await service.schedule({ opensInS: 600 });
  const context = await visitor(browser, DESKTOP);
  // No page gets as far as its next poll, so news can only come by the stream.
  // Nor does a tab that needs over 2 s to load the showings open a second stream, without seats, in the meantime.
  await withoutLongTimers(context, 2_000);
  let streams = 0;
  context.on("request", (request) => { streams += request.url().includes("/updates?") ? 1 : 0; });
  const tabs = [];
  for (let i = 0; i < 10; i += 1) {
    const tab = await open(context, at(opening));
    await scene(tab, "before");
    tabs.push(tab);
  }
  // A tab subscribes after it shows its scene, and misses the events before that. Each subscriber requests the stream's lock.
  await waitUntil("every tab has subscribed to the stream", async () => {
    const { held, pending } = await tabs[0].evaluate(() => navigator.locks.query());
    return streams > 0 && [...held, ...pending].filter(({ name }) => name.includes("/updates?")).length === tabs.length;
  });
  assert.equal(streams, 1);
  const news = async (message, pages) => {
    await service.operate("PUT", `${opening}/message`, { message });
    await Promise.all(pages.map((page) => page.waitForFunction((text) => document.getElementById("message").textContent === text, message)));
  };
  await news("Doors at eight", tabs);
  await tabs[0].close();
  const again = Date.now() + PATIENCE_MS;
  while (streams < 2 && Date.now() < again) await tabs[1].waitForTimeout(50);
  assert.equal(streams, 2);
  await news("Doors at nine", tabs.slice(1));
  await done(context);
});

test("who chooses seats on the organiser's site is sent there with the pass, and can go again", async () => {
  const site = service.base.replace("127.0.0.1", "localhost");
  const other = await Service.start({ USHER_PAGES__CONTINUE_URL: `${site}/web/shared/icon.svg?opening={opening}` });
  const opening = await other.schedule({ opensInS: 1 });
  const context = await visitor(browser, DESKTOP);
  const page = await open(context, `${other.base}/openings/${opening}`);
  await scene(page, "open");
  await join(page);
  await page.waitForURL(/icon\.svg/);
  const arrived = new URL(page.url());
  assert.equal(arrived.searchParams.get("opening"), opening);
  assert.equal(JSON.parse(atob(arrived.hash.split(".")[1].replaceAll("-", "+").replaceAll("_", "/"))).aud, opening);
  await page.goto(`${other.base}/openings/${opening}`);
  await scene(page, "inside");
  assert.equal(await page.textContent("#main-action"), "Go on to the site");
  await looksWell(page, "inside-elsewhere");
  await done(context);
  await other.stop();
});

test("who asks why reads what happened, and keeps a receipt that this device has checked", async () => {
  const opening = await service.schedule({ opensInS: 1, policy: { capacity: 1 } });
  const [ahead, context] = [await visitor(browser, DESKTOP), await visitor(browser, PHONE)];
  const first = await open(ahead, at(opening));
  await scene(first, "open");
  await join(first);
  await scene(first, "inside");
  // A receipt is asked for at some moment of the next minute.
  await context.addInitScript(() => { Math.random = () => 0.001; });
  const page = await open(context, at(opening));
  await scene(page, "open");
  assert.equal(await page.isVisible("#why"), false);
  await join(page);
  await scene(page, "waiting");
  await page.waitForFunction((key) => localStorage.getItem(key), `usher:${opening}:receipt`);
  await page.click("#why");
  await page.waitForSelector("#story li");
  assert.match(await page.textContent("#story li"), /2번으로 대기열에 들어왔습니다/);
  assert.match(await page.textContent("#story-end"), /아직 호출되지 않았습니다.*내 번호는 2번/);
  assert.match(await page.textContent("#receipt"), /서명이 올바릅니다/);
  const [saved] = await Promise.all([page.waitForEvent("download"), page.click("#receipt-save")]);
  assert.equal(saved.suggestedFilename(), "receipt.txt");
  await looksWell(page, "why-phone");
  await page.click("#story-close");
  await done(ahead, context);
});

test("a lost network is told and changes nothing", async () => {
  const opening = await service.schedule({ opensInS: 1, policy: { capacity: 1 } });
  const [ahead, context] = [await visitor(browser, DESKTOP), await visitor(browser, DESKTOP)];
  const first = await open(ahead, at(opening));
  await scene(first, "open");
  await join(first);
  await scene(first, "inside");
  const page = await open(context, at(opening));
  await scene(page, "open");
  await join(page);
  await scene(page, "waiting");
  await context.setOffline(true);
  await page.waitForSelector("#trouble:not([hidden])");
  assert.match(await page.textContent("#trouble"), /Your place is kept/);
  assert.equal(await page.getAttribute("body", "data-scene"), "waiting");
  await context.setOffline(false);
  await page.waitForSelector("#trouble", { state: "hidden" });
  await first.click("#main-action");
  await first.click("#confirm-go");
  await scene(page, "turn");
  await done(ahead, context);
});

test("who misses the turn with the page closed is back in the old place with the page open", async () => {
  const opening = await service.schedule({ opensInS: 600, policy: { capacity: 1, enter_within_s: 5, misses: 3 } });
  const context = await visitor(browser, DESKTOP);
  let page = await open(context, at(opening));
  await join(page);
  await scene(page, "lobby");
  await page.close();
  await service.openNow(opening);
  const away = async () => (await (await fetch(`${service.base}/v1/openings/${opening}`)).json()).away;
  for (const give = Date.now() + PATIENCE_MS; await away() === 0;) {
    assert.ok(Date.now() < give, "the admission never ran out");
    await new Promise((done) => setTimeout(done, 200));
  }
  // Only the missed turn is short.
  await service.operate("PATCH", `${opening}/policy`, { enter_within_s: 600 });
  page = await open(context, at(opening));
  await scene(page, "turn");
  await done(context);
});

test("who was away is told that the place was kept", async () => {
  const opening = await service.schedule({ opensInS: 1, policy: { capacity: 1, away_after_s: 10 } });
  const [ahead, context] = [await visitor(browser, DESKTOP), await visitor(browser, PHONE)];
  const first = await open(ahead, at(opening));
  await scene(first, "open");
  await join(first);
  await scene(first, "inside");
  const page = await open(context, at(opening));
  await scene(page, "open");
  // The service hears nothing of this page any more.
  await page.route("**/presence", (route) => route.abort());
  await join(page);
  await scene(page, "away");
  await looksWell(page, "away-phone");
  await page.unroute("**/presence");
  await scene(page, "waiting");
  await done(ahead, context);
});

test("everything can be done with the keyboard", async () => {
  const opening = await service.schedule({ opensInS: 600, policy: { capacity: 1 } });
  const context = await visitor(browser, DESKTOP);
  const page = await open(context, at(opening));
  await scene(page, "before");
  const press = async (id) => {
    for (let i = 0; i < 12; i++) {
      await page.keyboard.press("Tab");
      if (await page.evaluate((id) => document.activeElement?.id === id, id)) return page.keyboard.press("Enter");
    }
    assert.fail(`${id} cannot be reached`);
  };
  await press("main-action");
  await scene(page, "lobby");
  await service.openNow(opening);
  await scene(page, "turn");
  await press("leave");
  await page.waitForSelector("#confirm-leave[open]");
  assert.deepEqual(await accessibilityFaults(page), []);
  await page.keyboard.press("Escape");
  await page.waitForSelector("#confirm-leave", { state: "hidden" });
  await scene(page, "turn");
  await press("main-action");
  await scene(page, "inside");
  await done(context);
});

test("paused, draining, closed, full and missing openings say so", async () => {
  const context = await visitor(browser, DESKTOP);
  const ahead = await visitor(browser, DESKTOP);
  const opening = await service.schedule({ opensInS: 1, policy: { capacity: 1, max_tickets: 2 } });
  const first = await open(ahead, at(opening));
  await scene(first, "open");
  await join(first);
  await scene(first, "inside");
  const page = await open(context, at(opening));
  await scene(page, "open");
  await join(page);
  await scene(page, "waiting");
  await service.operate("PUT", `${opening}/message`, { message: "A short break." });
  await service.operate("POST", `${opening}/pause`);
  await scene(page, "paused");
  await page.waitForFunction(() => document.getElementById("message").textContent === "A short break.");
  await looksWell(page, "paused-desktop");
  const late = await visitor(browser, PHONE);
  const full = await open(late, at(opening));
  await scene(full, "open");
  await looksWell(full, "open-phone");
  await join(full);
  await scene(full, "full");
  await looksWell(full, "full-phone");
  await service.operate("POST", `${opening}/drain`);
  await full.reload();
  await scene(full, "draining");
  await looksWell(full, "draining-phone");
  await service.operate("POST", `${opening}/close`);
  await scene(page, "closed");
  await looksWell(page, "closed-desktop");
  const missing = await open(late, at("nowhere"));
  await scene(missing, "missing");
  await looksWell(missing, "missing-phone");
  await done(ahead, context, late);
});

test("an old answer that comes late undoes nothing", async () => {
  const context = await visitor(browser, PHONE);
  const opening = await service.schedule({ opensInS: 1 });
  const page = await context.newPage();
  let deliver;
  const late = new Promise((resolve) => (deliver = resolve));
  const isStatus = (url) => new URL(url).pathname === `/v1/openings/${opening}`;
  await page.route(isStatus, async (route) => {
    const old = await route.fetch();
    await late;
    await route.fulfill({ response: old });
  });
  await page.goto(at(opening));
  await scene(page, "open");
  await service.operate("POST", `${opening}/close`);
  await scene(page, "closed");
  const answer = page.waitForResponse((answer) => isStatus(answer.url()));
  deliver();
  await (await answer).finished();
  await page.evaluate(() => new Promise((shown) => requestAnimationFrame(() => setTimeout(shown))));
  assert.equal(await page.evaluate(() => document.body.dataset.scene), "closed");
  await done(context);
});

test("nobody else's script gets into the page", async () => {
  const context = await visitor(browser, DESKTOP);
  const page = await open(context, `${service.base}/`);
  const inline = page.evaluate(() => document.body.setAttribute("onclick", "document.title = 'taken'"));
  await assert.rejects(inline, /TrustedScript/);
  const refused = new Promise((done) => page.on("console", (line) => /Content Security Policy/.test(line.text()) && done(line.text())));
  await page.evaluate(() => {
    const image = document.createElement("img");
    image.src = "http://127.0.0.1:1/elsewhere.png";
    document.body.append(image);
  });
  assert.match(await refused, /img-src/);
  await done(context);
});
