// @ts-check
// Steps and assertions on the staff console.

import { readFileSync } from "node:fs";
import { read, utils } from "@e965/xlsx";
import { KEY as OPERATOR_KEY, looksWell as assertAccessible, open as openPage } from "../service.mjs";

/** @import { Page } from "playwright-core" */

const CONSOLE_TIMEOUT_MS = 60_000;

/** Fills a field and presses Enter. @param {Page} page @param {string} selector @param {string} text */
export async function submitField(page, selector, text) {
  await page.fill(selector, text);
  await page.press(selector, "Enter");
}

export const signIn = (/** @type {Page} */ page, /** @type {string} */ key) => submitField(page, "#key", key);

/** Opens the console with the given query parameters, signs in, and waits for the first screen.
 * @param {import("playwright-core").BrowserContext} context @param {{base: string}} service @returns {Promise<Page>} */
export async function openConsole(context, service, query = {}, key = OPERATOR_KEY) {
  const page = await openPage(context, `${service.base}/console?${new URLSearchParams(query)}`);
  page.setDefaultTimeout(CONSOLE_TIMEOUT_MS);
  await signIn(page, key);
  await page.waitForSelector("main > section > *", { state: "attached" });
  return page;
}

/** @param {Page} page @param {string} screen */
export async function goToScreen(page, screen) {
  if (screen === "new-opening") await page.click("#opening-menu summary");
  await page.click(screen === "new-opening" ? "#openings [href*=new-opening]" : `#screens [data-screen=${screen}]`);
  await page.waitForSelector(`#${screen} > *`, { state: "attached" });
}

/** Opens a step of the form for a new opening. @param {Page} page @param {string} step */
export async function goToStep(page, step) {
  await page.click(`.steps [href$="step=${step}"]`);
  await page.waitForSelector(`[data-step=${step}]`);
}

/** Opens a tab of the lists screen. @param {Page} page @param {string} list */
export async function goToList(page, list) {
  await page.click(`.tabs [href$="list=${list}"]`);
  await page.waitForSelector(`.tabs [href$="list=${list}"][aria-current]`);
}

/** Waits until an element that matches `selector` contains `text`. The element need not be visible.
 * @param {Page} page @param {string} selector @param {string | RegExp} text */
export async function waitForText(page, selector, text) {
  await page
    .locator(selector, { hasText: text })
    .first()
    .waitFor({ state: "attached" })
    .catch(async (cause) => {
      const actual = await page.locator(selector).or(page.locator(".notices")).allTextContents();
      throw new Error(`${selector} does not contain ${text}, but: ${actual.join(" | ")}`, { cause });
    });
}

/** Confirms the open dialog, after typing any number that it requires as a safeguard. @param {Page} page */
export async function confirmDialog(page) {
  await page.waitForSelector("dialog[open]");
  for (const field of await page.locator("dialog[open] [data-sure]").all()) {
    await field.fill((await field.getAttribute("data-sure")) ?? "");
  }
  await page.click("dialog[open] [value=yes]");
}

/**
 * Checks accessibility and page width in a viewport so tall that the top and bottom bars cover nothing. Otherwise the
 * result would depend on the length of the page's content.
 * @param {Page} page @param {string} name @param {{width: number}} [viewport]
 */
export async function assertAccessibleFullPage(page, name, viewport) {
  const original = /** @type {{width: number, height: number}} */ (page.viewportSize());
  await page.setViewportSize({ width: (viewport ?? original).width, height: 4_000 });
  await assertAccessible(page, name);
  await page.setViewportSize(original);
}

/** Encodes text as Notepad's "Unicode" format: UTF-16LE with a byte order mark. @param {string} text */
export const utf16 = (text) => Buffer.from(`\ufeff${text}`, "utf16le");

/** Drops a file on an element, as if dragged from a file manager.
 * @param {Page} page @param {string} selector @param {string} name @param {string | Buffer} content */
export async function dropFile(page, selector, name, content) {
  const dataTransfer = await page.evaluateHandle(
    ({ name, bytes }) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([new Uint8Array(bytes)], name));
      return transfer;
    },
    { name, bytes: [...Buffer.from(content)] },
  );
  await page.dispatchEvent(selector, "drop", { dataTransfer });
}

/** Downloads the displayed list and returns one object per row. Fails if a cell is a formula. @param {Page} page */
export async function downloadList(page, format = "csv", within = "main") {
  const [download] = await Promise.all([page.waitForEvent("download"), page.click(`${within} [name=${format}]`)]);
  const [sheet] = Object.values(read(readFileSync(await download.path())).Sheets);
  const formula = Object.values(sheet).find((cell) => cell.f);
  if (formula) throw new Error(`a spreadsheet would evaluate ${formula.f}`);
  return utils.sheet_to_json(sheet);
}

/** Enters a booking reference or ticket code on the door screen, and returns the check-in result.
 * @param {Page} page @param {string} text */
export async function scanAtDoor(page, text) {
  await submitField(page, "#reference", text);
  return page.getAttribute(".result:not([data-result=checking])", "data-result");
}

/** Publishes the draft, and closes the dialog with its link. @param {Page} page */
export async function publishDraft(page) {
  await goToStep(page, "publish");
  await page.click("[name=publish]");
  await page.click("dialog:has([name=link]) [value=no]");
}
