// What the page checks of a draw, in a real browser.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { DESKTOP, PHONE, Service, done, launch, looksWell, open, scene, speak, visitor } from "./service.mjs";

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
const says = (page, text) => page.waitForFunction((text) => document.getElementById("draw-check").textContent.includes(text), text);

/** Changes what the page is answered of the draw. */
const answering = (page, path, change) => page.route(path, async (route) => {
  const response = await route.fetch();
  await route.fulfill({ response, json: change(await response.json()) });
});

for (const promise of ["seed_commitment", "cohort_root"]) {
  test(`a draw whose ${promise} is another than the page saw before does not check out`, async () => {
    const opening = await service.schedule({ opensInS: 600 });
    const context = await visitor(browser, DESKTOP);
    const page = await context.newPage();
    const drawn = `**/v1/openings/${opening}/draw`;
    await answering(page, drawn, (draw) => ({ ...draw, [promise]: "ab".repeat(32) }));
    await page.goto(at(opening));
    await page.click("#main-action");
    await scene(page, "lobby");
    await page.waitForFunction((key) => localStorage.getItem(key), `usher:${opening}:draw`);
    await page.unroute(drawn);
    await service.openNow(opening);
    await scene(page, "turn");
    await says(page, "does not check out");
    await looksWell(page, `draw-broken-${promise}-desktop`);
    await done(context);
  });
}

test("an instance that is a moment behind another breaks no draw", async () => {
  const opening = await service.schedule({ opensInS: 600 });
  const context = await visitor(browser, DESKTOP);
  const page = await context.newPage();
  let behind = 2;
  await answering(page, /\/proof/, (proof) => (behind-- > 0 ? { ...proof, order: null } : proof));
  await page.goto(at(opening));
  await page.click("#main-action");
  await scene(page, "lobby");
  await service.openNow(opening);
  await scene(page, "turn");
  await says(page, "This device checked the draw");
  assert.ok(behind < 0);
  await done(context);
});

test("a draw without a beacon claims no proof against the organiser", async () => {
  const opening = await service.schedule({ opensInS: 600 });
  const context = await visitor(browser, PHONE);
  const page = await open(context, at(opening));
  await page.click("#main-action");
  await scene(page, "lobby");
  await service.openNow(opening);
  await scene(page, "turn");
  await says(page, "주최 측이 순서를 미리 알 수 없었다는 증명은 아닙니다");
  await speak(page, "en");
  await says(page, "is no proof against the organiser");
  await looksWell(page, "draw-alone-phone");
  await done(context);
});

test("while the beacon's round is awaited the page says so, and keeps who takes part", async () => {
  const opensInS = 600;
  const round = Math.ceil((Date.now() / 1_000 + opensInS + 600 - 1_692_803_367) / 3) + 1;
  const beacon = { source: "drand-quicknet", round, round_at: new Date((1_692_803_367 + 3 * (round - 1)) * 1_000).toISOString() };
  const opening = await service.schedule({ opensInS, beacon });
  const context = await visitor(browser, PHONE);
  const page = await open(context, at(opening));
  await page.click("#main-action");
  await scene(page, "lobby");
  await service.openNow(opening);
  await scene(page, "drawing");
  await looksWell(page, "drawing-phone");
  const kept = await page.waitForFunction((key) => JSON.parse(localStorage.getItem(key))?.cohort, `usher:${opening}:draw`);
  const published = await (await fetch(`${service.base}/v1/openings/${opening}/draw`)).json();
  assert.equal(await kept.jsonValue(), published.cohort_root);
  await done(context);
});
