// Tests that the console decodes an opening's JSON file as the command line does.

import assert from "node:assert/strict";
import { test } from "node:test";
import { readJsonText } from "../../console/new-opening/json-file.js";

const JSON_TEXT = '{"title":"북극광"}';

const inUtf16 = (/** @type {string} */ text) => [Buffer.from(text, "utf16le"), Buffer.from(text, "utf16le").swap16()];

test("JSON in UTF-8, or in UTF-16 with a byte order mark, is read", async () => {
  const marked = `\ufeff${JSON_TEXT}`;
  for (const bytes of [Buffer.from(JSON_TEXT), Buffer.from(marked), ...inUtf16(marked)]) {
    assert.equal(await readJsonText(new Blob([bytes])), JSON_TEXT);
  }
});

test("JSON in UTF-16 without a byte order mark is refused", async () => {
  for (const bytes of [JSON_TEXT, "{}"].flatMap(inUtf16)) assert.equal(await readJsonText(new Blob([bytes])), null);
});

test("JSON in CP949 is refused instead of being read with garbled titles", async () => {
  assert.equal(await readJsonText(new Blob([Buffer.from('{"title":"\xba\xcf"}', "latin1")])), null);
});
