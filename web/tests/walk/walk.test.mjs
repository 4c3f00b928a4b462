// @ts-check
// A fan walks through the pages at random while a sale goes on, and every page must agree with the server.
//
// WALK_SEEDS=7 or WALK_SEEDS=1-50  runs these seeds
// WALK_RULES='^button'             counts only the violations that match this pattern
// WALK_PATIENCE_S=5                gives up sooner on a page that is wrong
// WALK_TRACE=1                     prints each step, and the page's text after it

import assert from "node:assert/strict";
import { after, describe, it } from "node:test";
import { launchBrowser, seeds } from "../support/index.mjs";
import { walk } from "./walk.mjs";

/** @param {string} range */
function seedsIn(range) {
  assert.match(range, /^[1-9]\d*(-\d+)?$/, "WALK_SEEDS must be a seed, or a range such as 1-50");
  const [first, last = first] = range.split("-").map(Number);
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
}

const browser = await launchBrowser();
after(() => browser.close());

// A walk spends half of its time waiting for frames and for the server's timers.
describe("the pages tell a wandering fan the truth, and do what they say", { concurrency: 3 }, () => {
  for (const seed of process.env.WALK_SEEDS?.split(",").flatMap(seedsIn) ?? seeds(6, 200)) {
    it(`seed ${seed}`, () => walk(browser, seed));
  }
});
