// @ts-check

import assert from "node:assert/strict";
import { test } from "node:test";
import { calendar } from "../../seats/calendar.js";

test("no kind of line break in a title starts a new property", () => {
  const entry = calendar({ id: "1", title: "a\rb\nc\r\nd", where: "", note: "", startsAt: 0, endsAt: null, now: 0 });
  assert.ok(entry.split("\r\n").includes(String.raw`SUMMARY:a\nb\nc\nd`), entry);
});
