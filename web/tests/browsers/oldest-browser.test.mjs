// @ts-check
// The lint for the oldest browser builds its rules from MDN's data, so an update could empty them unnoticed.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Linter } from "eslint";
import config from "./eslint.config.mjs";

/** @param {string} text @param {string} file */
const isRefused = (text, file) => new Linter().verify(text, /** @type {Linter.Config[]} */ (config), file).length > 0;

test("scripts may not use what Safari gained after 15.4", () => {
  for (const script of [
    "seats.toSorted()",
    "AbortSignal.timeout(1)",
    "form.requestSubmit()",
    "form.inert = true",
    "Object.groupBy(seats, row)",
    "new OffscreenCanvas(1, 1)",
    "requestIdleCallback(draw)",
    "navigator.wakeLock.request()",
    "seats.values().map(label)",
    "/(?<=a)b/",
    "/a/v",
    "class Hall { static {} }",
  ])
    assert.ok(isRefused(script, "page.js"), script);
  assert.ok(!isRefused("structuredClone(Object.values(seats).map(label).at(-1))", "page.js"));
});

test("style sheets may use newer features only inside @supports", () => {
  const mixed = "color: color-mix(in srgb, red, blue)";
  for (const sheet of [`a { ${mixed} }`, "@media (width > 1px) { a { top: 0 } }", "a { .b { top: 0 } }"])
    assert.ok(isRefused(sheet, "page.css"), sheet);
  assert.ok(!isRefused(`@supports (${mixed}) { a:has(b) { ${mixed} } }`, "page.css"));
});
