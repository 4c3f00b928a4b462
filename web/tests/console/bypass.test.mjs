// @ts-check
// Tests how the console shows and switches the gate's bypass.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sitesSetting } from "../gate/gate-fixtures.mjs";
import {
  DESKTOP,
  Service,
  assertAccessibleFullPage,
  closeContexts,
  confirmDialog,
  createApiKey,
  launchBrowser,
  newContext,
  openConsole,
  waitForText,
} from "../support/index.mjs";

test("staff see that a bypass leaves a site unprotected, and an operator switches it", async (t) => {
  const site = { name: "shop", url: "https://shop.example", opening: "shop", on_failure: "closed" };
  const settings = { USHER_GATE__ROOM_URL: "https://queue.example", USHER_GATE__SITES: sitesSetting([site]) };
  const [service, browser] = [await Service.start(settings), await launchBrowser()];
  t.after(async () => {
    await browser.close();
    await service.stop();
  });
  const times = { opens_at: new Date().toISOString(), closes_at: "2099-01-01T00:00:00Z" };
  for (const opening of ["shop", "shop--17", "shopping"]) {
    await service.operate("PUT", opening, { title: "Lumen Cinemas", ...times, policy: {} });
  }
  const letsEverybodyThrough = async () => (await fetch(`${service.base}/gate/shop/auth-request`)).ok;
  const context = await newContext(browser, DESKTOP);

  const operator = await openConsole(context, service, { opening: "shop" });
  await waitForText(operator, "#call", "Running normally.");
  await operator.click("#dock [name=bypass]");
  await waitForText(operator, "dialog[open]", "Let everybody through to shop.example?");
  await confirmDialog(operator);
  await waitForText(operator, "#call[data-mood=act]", "shop.example is unprotected");
  assert.equal(await letsEverybodyThrough(), true);
  await assertAccessibleFullPage(operator, "bypass", { width: 390 });

  const reader = await openConsole(context, service, { opening: "shop" }, await createApiKey(service, "r", "reader"));
  await waitForText(reader, "#call", "shop.example is unprotected");
  assert.equal(await reader.locator("#call button, #dock button").count(), 0);

  const otherSale = await openConsole(context, service, { opening: "shopping" });
  await waitForText(otherSale, "#call", "Running normally.");
  assert.equal(await otherSale.locator("[name=bypass]").count(), 0);

  const headers = { authorization: `Bearer ${await createApiKey(service, "gala", "reader", ["gala"])}` };
  const vitals = await (await fetch(`${service.base}/v1/vitals`, { headers })).json();
  assert.deepEqual(vitals.gate_sites, [], "a key for other openings must not see the site");

  // After a rollover, staff watch the successor, whose id the bypass routes do not take.
  const successor = await openConsole(context, service, { opening: "shop--17" });
  await successor.click("#call button:has-text('Protect the site')");
  await waitForText(successor, "#call", "Running normally.");
  assert.equal(await letsEverybodyThrough(), false);
  await closeContexts(context);
});
