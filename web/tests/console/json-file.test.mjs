// Tests that the console decodes an opening's JSON file as the command line does.

import assert from "node:assert/strict";
import { test } from "node:test";
import { readJsonText } from "../../console/new-opening/json-file.js";

const JSON_TEXT = '{"title":"북극광"}';

test("JSON in UTF-8 or UTF-16 is read, with or without a byte order mark", async () => {
  for (const text of [JSON_TEXT, `\ufeff${JSON_TEXT}`]) {
    for (const bytes of [Buffer.from(text), Buffer.from(text, "utf16le"), Buffer.from(text, "utf16le").swap16()]) {
      assert.equal(await readJsonText(new Blob([bytes])), JSON_TEXT);
    }
  }
});

test("JSON in CP949 is refused instead of being read with garbled titles", async () => {
  assert.equal(await readJsonText(new Blob([Buffer.from('{"title":"\xba\xcf"}', "latin1")])), null);
});
