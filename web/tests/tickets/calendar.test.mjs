// @ts-check

import assert from "node:assert/strict";
import { test } from "node:test";
import { calendar } from "../../seats/calendar.js";

test("no kind of line break in a title starts a new property", () => {
  const entry = calendar({ id: "1", title: "a\rb\nc\r\nd", where: "", note: "", startsAt: 0, endsAt: null, now: 0 });
  assert.ok(entry.split("\r\n").includes(String.raw`SUMMARY:a\nb\nc\nd`), entry);
});

test("a later entry replaces an earlier one, whichever way the showing has moved, and also once it is cancelled", () => {
  const [now, day] = [Date.UTC(2036, 2), 86_400_000];
  const booking = { id: "1", title: "Lights", where: "", note: "", startsAt: now + 9 * day, endsAt: null };
  const changes = [
    {},
    { startsAt: now + 20 * day },
    { startsAt: now + day },
    { title: "Moons" },
    { isCancelled: true },
  ];
  const entries = changes.map((change, index) => calendar({ ...booking, ...change, now: now + index * 1_000 }));

  const [first, ...later] = entries.map((entry) => Number(/^SEQUENCE:(\d+)/m.exec(entry)?.[1]));
  assert.ok(
    later.every((sequence, index) => sequence > (later[index - 1] ?? first) && sequence < 2 ** 31),
    `expected rising 32-bit sequence numbers, got ${first},${later}`,
  );
  assert.deepEqual(
    entries.map((entry) => entry.includes("STATUS:CANCELLED")),
    [false, false, false, false, true],
  );
});
