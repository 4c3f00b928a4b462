// @ts-check
// Tests what fans and staff see while sales are paused after a restore.

import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import {
  DESKTOP,
  assertAccessible,
  closeContexts,
  confirmDialog,
  createApiKey,
  joinAndEnter,
  newContext,
  openConsole,
  openPage,
  runUsher,
  startBrowserAndService,
  waitForScene,
  waitForText,
} from "../support/index.mjs";

const { service, browser } = await startBrowserAndService();

async function restore() {
  await service.killRole("serve");
  const backup = join(service.dir, "backup.usher");
  for (const [from, to] of [
    [service.dir, backup],
    [backup, service.dir],
  ]) {
    const { code, stderr } = await runUsher(["log", "copy", "--from", from, "--to", to]);
    assert.equal(code, 0, stderr);
  }
  await service.restartRole("serve");
}

test("fans are told to wait after a restore, and go on when an operator resumes sales in the console", async () => {
  const opening = await service.schedule({ opensInS: 0 });
  const url = `${service.base}/openings/${opening}`;
  const [first, second] = [await newContext(browser, DESKTOP), await newContext(browser, DESKTOP)];
  const choosing = await openPage(first, url);
  await joinAndEnter(choosing);
  await restore();

  await waitForText(choosing, "#headline", "Sales are paused");
  await choosing.click("[data-seat=G7]");
  await choosing.click("#choosing .main:visible");
  await waitForText(choosing, "#seat-notice", "Nothing was held");
  await assertAccessible(choosing, "sales-paused");

  const waiting = await openPage(second, url);
  await waiting.click("[data-does=join]");
  await waitForScene(waiting, "paused");
  // A fan who has only just joined would enter without being called.
  await waiting.reload();
  await waitForScene(waiting, "paused");

  const counter = await openConsole(second, service, { opening }, await createApiKey(service, "counter", "box-office"));
  await waitForText(counter, "#call", "Sales are paused after a restore.");
  assert.equal(await counter.locator("#call button").count(), 0);

  const operator = await openConsole(first, service, { opening });
  await operator.click("#call button:has-text('Resume sales')");
  await confirmDialog(operator);
  await waitForText(operator, "#call", "Running normally.");

  await waitForScene(waiting, "turn");
  await choosing.click("#choosing .main:visible");
  await choosing.waitForSelector("#held [name^=confirm]");
  await closeContexts(first, second);
});
