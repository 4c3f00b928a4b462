// Tests that two tabs of the console in one browser do not overwrite each other's drafts and check-ins.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import {
  DESKTOP,
  OPERATOR_KEY,
  closeContexts,
  createApiKey,
  hallsWithTicketTypes,
  joinAndBook,
  newContext,
  openConsole,
  scanAtDoor,
  signIn,
  startBrowserAndService,
  waitForState,
  waitForText,
  waitUntil,
} from "../support/index.mjs";

const { service, browser } = await startBrowserAndService();

/** Stops a tab's refresh loop, as switching to another tab does. */
const hide = (page) => page.evaluate(() => Object.defineProperty(document, "visibilityState", { value: "hidden" }));
const revisions = (page) => page.evaluate(() => JSON.stringify(localStorage));

/** Fills a field of a draft, and waits until the draft is stored. */
async function edit(page, field, text) {
  const before = await revisions(page);
  await page.fill(`[name=${field}]`, text);
  await waitUntil("the draft is stored", async () => (await revisions(page)) !== before);
}

const waitForValue = (page, field, text) =>
  waitUntil(`${field} is ${text}`, async () => (await page.inputValue(`[name=${field}]`)) === text);

test("a draft that is open in two tabs keeps the changes from both", async () => {
  const context = await newContext(browser, DESKTOP);
  const query = { screen: "new-opening", draft: randomUUID() };
  const [first, second] = [await openConsole(context, service, query), await openConsole(context, service, query)];
  await edit(first, "en", "Night Ferry");
  await waitForValue(second, "en", "Night Ferry");

  await hide(first);
  await edit(second, "ko", "밤배");
  await waitUntil("both tabs see the revision", async () => (await revisions(first)) === (await revisions(second)));
  await first.evaluate(() => document.querySelector("[name=en]").dispatchEvent(new Event("input", { bubbles: true })));
  await waitForText(first, "#answer", "changed in another tab");

  await second.reload();
  await signIn(second, OPERATOR_KEY);
  await waitForValue(second, "ko", "밤배");
  assert.equal(await second.inputValue("[name=en]"), "Night Ferry");
  await closeContexts(context);
});

test("an offline door knows the check-ins of its other tab, and saving its own list keeps them", async () => {
  const opening = await service.schedule({
    opensInS: 0,
    policy: { payment: "merchant" },
    halls: hallsWithTicketTypes(),
  });
  await waitForState(service, opening, "", "open");
  const book = (seat) => joinAndBook(service, opening, [seat], { payment: randomUUID() });
  const [online, offline] = await Promise.all([book("C1"), book("C2")]);
  const [context, key] = [await newContext(browser, DESKTOP), await createApiKey(service, "north", "door")];
  const openDoor = async () => {
    const page = await openConsole(context, service, { screen: "door", opening, showing: "evening" }, key);
    await waitForText(page, ".in", "0 of 2");
    return page;
  };
  const [first, second] = [await openDoor(), await openDoor()];
  await second.waitForSelector(".fragile", { state: "detached" });
  await second.route("**/v1/**", (route) => route.abort());
  await second.waitForSelector(".net[data-alone=true]");

  assert.equal(await scanAtDoor(first, online.reference), "admitted");
  await first.close();
  assert.equal(await scanAtDoor(second, offline.reference), "admitted");
  await second.reload();
  await waitForText(second, ".in", "2 of 2");
  assert.equal(await scanAtDoor(second, online.reference), "already");
  await closeContexts(context);
});
