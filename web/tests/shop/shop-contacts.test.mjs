// @ts-check
// The example shop keeps the contacts of fans who wait.

import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { Waitlist } from "../../../examples/shop/waitlist.mjs";
import { tempDir } from "../support/index.mjs";

test("a member who has moved her place to another device is told of her call, and nobody else is", async () => {
  const waitlist = new Waitlist(join(tempDir("contacts"), "waitlist.db"));
  waitlist.add({ opening: "lights", ticket: "phone", number: 7, email: "mina@example.com" });
  waitlist.add({ opening: "lights", ticket: "neighbour", number: 8, email: "jun@example.com" });
  waitlist.add({ opening: "opera", ticket: "stranger", number: 7, email: "sora@example.com" });

  const call = { opening: "lights", ticket: "laptop", number: 7, enter_by: "2026-03-01T11:05:00Z" };
  /** @type {string[]} */
  const told = [];
  waitlist.follow(call);
  await waitlist.notifyOfCall(call, async (email) => void told.push(email));

  assert.deepEqual(told, ["mina@example.com"]);
});
