// Tests that the audit report's first page fits on one printed sheet, and on a phone.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import {
  PHONE,
  assertAccessible,
  closeContexts,
  createApiKey,
  newContext,
  openPage,
  runUsher,
  startBrowserAndService,
  tempDir,
} from "../support/index.mjs";

const A4_CONTENT = { width: 680, height: 994 };

const { service, browser } = await startBrowserAndService();
const opening = await service.schedule({ opensInS: 600, title: "가나다라 ".repeat(30).trim() });
for (const nth of [1, 2, 3]) {
  const key = await createApiKey(service, `${"w".repeat(39)}${nth}`, "operator");
  await service.operate("PATCH", `${opening}/policy`, { capacity: nth }, key);
}

/** Returns texts of the report that only a rare log produces, with a long value for each variable. */
function messages(language, ids) {
  const file = readFileSync(new URL(`../../../crates/audit/messages/${language}/report.ftl`, import.meta.url), "utf8");
  const withoutPlurals = file.replaceAll(/\{ \$n ->.*?\*\[other\] /gs, "");
  const texts = ids.flatMap((id) => withoutPlurals.match(new RegExp(`(?<=^${id} = ).*`, "gm")));
  return texts.map((text) => text.replaceAll(/\{.*?\}/g, "1,000,000 1,000,000"));
}

/** Runs in the page. Gives every kind of action a row with many keys, and adds the texts. */
function fillFirstPage({ kinds, sentences, notices }) {
  const table = document.querySelector(".summary tbody");
  const crowded = table.querySelector("tr:has([href='#kind-pace'])");
  // With every kind present, a row has one line of keys.
  for (const line of crowded.querySelectorAll(".keys div + div")) line.remove();
  for (const cell of crowded.querySelectorAll(".n")) cell.textContent = "1,000,000";
  table.replaceChildren();
  for (const kind of kinds) {
    table.append(crowded.cloneNode(true));
    table.lastElementChild.querySelector("a").textContent = kind;
  }
  document.querySelector(".lead").append(sentences.join(" "));
  const notice = document.querySelector(".notice");
  notice.after(...notices.map((textContent) => Object.assign(notice.cloneNode(), { textContent })));
}

/** Runs in the page. Returns whether the last character of each long key name is visible. */
function areNameEndsVisible() {
  return [...document.querySelectorAll(".keys .long")].map((name) => {
    const end = document.createRange();
    end.selectNode(name.lastChild);
    return end.getBoundingClientRect().right <= name.getBoundingClientRect().right + 1;
  });
}

async function countSheets(page) {
  const pdf = await page.pdf({ preferCSSPageSize: true });
  return pdf.toString("latin1").match(/\/Type \/Page\b/g).length;
}

for (const language of ["en", "ko"]) {
  test(`the first page in "${language}" fits a phone, and one sheet even with every kind and notice`, async () => {
    const file = join(tempDir(), "report.html");
    const options = ["--opening", opening, "--lang", language, "--html", file];
    const { code, stderr } = await runUsher(["audit", "report", "--log", service.dir, ...options]);
    assert.equal(code, 0, stderr);
    const context = await newContext(browser, PHONE);
    const page = await openPage(context, pathToFileURL(file).href);
    await assertAccessible(page, `audit-report-${language}`);

    await page.emulateMedia({ media: "print" });
    await page.setViewportSize(A4_CONTENT);
    await page.$eval("main", (laterPages) => laterPages.remove());
    const sizePx = await page.$eval(".summary td", (cell) => parseFloat(getComputedStyle(cell).fontSize));
    assert.equal(Math.round(sizePx * 0.75), 11, "a page with room must print at 11 points");
    assert.equal(await countSheets(page), 1);

    await page.$eval("header", (header) => header.setAttribute("class", "compact"));
    assert.deepEqual(await page.evaluate(areNameEndsVisible), [true, true, true]);

    await page.evaluate(fillFirstPage, {
      kinds: messages(language, ["kind-[a-z-]+"]),
      sentences: messages(language, [
        "wrong-draw-delayed",
        "lead-sold",
        "lead-staff",
        "lead-sold-out",
        "lead-venues",
        "lead-still-waiting",
        "lead-not-closed",
      ]),
      notices: messages(language, ["notice-excluded", "notice-sources", "notice-legacy", "notice-quiet"]),
    });
    assert.equal(await countSheets(page), 1);
    await closeContexts(context);
  });
}

for (const [style, nameOf] of Object.entries({
  short: (nth) => `v${nth}`,
  wide: (nth) => `gwangmyeong-mw${nth}`,
  long: (nth) => `manager-gwangmyeon${nth}`,
})) {
  test(`the first page is one sheet with 190 keys that have ${style} names`, async () => {
    const national = await service.schedule({ opensInS: 600, title: "Northern Lights" });
    for (let nth = 100; nth < 290; nth++) {
      const key = await createApiKey(service, nameOf(nth), "operator");
      assert.ok(key, `the key ${nameOf(nth)} must be created`);
      await service.operate("PATCH", `${national}/policy`, { capacity: 1000 + nth }, key);
    }

    for (const language of ["en", "ko"]) {
      const file = join(tempDir(), "report.html");
      const options = ["--opening", national, "--lang", language, "--html", file];
      const { code, stderr } = await runUsher(["audit", "report", "--log", service.dir, ...options]);
      assert.equal(code, 0, stderr);

      const context = await newContext(browser, PHONE);
      const page = await openPage(context, pathToFileURL(file).href);
      await page.$eval("main", (laterPages) => laterPages.remove());
      assert.equal(await countSheets(page), 1, language);
      await closeContexts(context);
    }
  });
}
