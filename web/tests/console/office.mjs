// What staff do before and after a sale, in the tests: files in, files out, and the door.

import { readFileSync } from "node:fs";
import { read, utils } from "@e965/xlsx";

/** As Notepad saves "Unicode". */
export const utf16 = (text) => Buffer.from(`\ufeff${text}`, "utf16le");

/** Drops a file on an element, as from a file manager. */
export async function drop(page, selector, name, content) {
  const dataTransfer = await page.evaluateHandle(([name, bytes]) => {
    const dragged = new DataTransfer();
    dragged.items.add(new File([new Uint8Array(bytes)], name));
    return dragged;
  }, [name, [...Buffer.from(content)]]);
  await page.dispatchEvent(selector, "drop", { dataTransfer });
}

export async function toStep(page, step) {
  await page.click(`.steps [href$="step=${step}"]`);
  await page.waitForSelector(`[data-step=${step}]`);
}

export async function toList(page, list) {
  await page.click(`.tabs [href$="list=${list}"]`);
  await page.waitForSelector(`.tabs [href$="list=${list}"][aria-current]`);
}

/** The list on the screen, saved and opened as a spreadsheet: an object for each row. */
export async function spreadsheet(page, format = "csv") {
  const [download] = await Promise.all([page.waitForEvent("download"), page.click(`[name=${format}]`)]);
  const [sheet] = Object.values(read(readFileSync(await download.path())).Sheets);
  const formula = Object.values(sheet).find((cell) => cell.f);
  if (formula) throw new Error(`a spreadsheet would work out ${formula.f}`);
  return utils.sheet_to_json(sheet);
}

/** Types a reference or a code at the door, and gives the verdict. */
export async function atDoor(page, text) {
  await page.fill("#reference", text);
  await page.press("#reference", "Enter");
  return page.getAttribute(".result:not([data-result=checking])", "data-result");
}
