// @ts-check
// Lets the page catch up with the server after a step, and applies the rules.

import { setTimeout as sleep } from "node:timers/promises";
import { TIMEOUT_MS } from "../support/index.mjs";
import { describeFailure } from "./failure.mjs";
import { checkButton } from "./rules/button.mjs";
import { checkWayForward } from "./rules/forward.mjs";
import { checkPromises } from "./rules/promises.mjs";
import { checkReach } from "./rules/reach.mjs";
import { checkStatements } from "./rules/statements.mjs";

/**
 * @import { Phone } from "./phone.mjs"
 * @import { Control, View } from "./reading.mjs"
 * @import { Truth, World } from "./world.mjs"
 * @typedef {{view: View, truth: Truth}} Moment
 * @typedef {{before?: Moment, control?: Control}} Step The moment before a step, and what she tapped in it.
 * @typedef {Moment & Step} Evidence
 */

/** A page gets one round of polls after each of these waits. The server's caches, and its scan for visitors who have
 * returned, run on the real clock. */
const REAL_WAITS_MS = [0, 1_200, 4_500, Number(process.env.WALK_PATIENCE_S) * 1_000 || TIMEOUT_MS];
const RECHECK_MS = 200;
/** A page that answers each change with another never catches up. */
const MAX_CHANGES = 10;
const SELECTED = new RegExp(process.env.WALK_RULES ?? "");

/** Each rule yields its violations. @type {Record<string, (evidence: Evidence) => Iterable<string>>} */
const RULES = {
  button: checkButton,
  statements: checkStatements,
  promises: checkPromises,
  reach: checkReach,
  forward: checkWayForward,
};

/** @param {World} world @param {Phone} phone @param {Step} step */
async function look(world, phone, step) {
  await phone.idle();
  const moment = { truth: await world.truth(), view: await phone.read() };

  const errors = phone.context.faults.map((message) => `script error: ${message}`);
  const broken = Object.entries(RULES).flatMap(([rule, check]) =>
    [...check({ ...moment, ...step })].map((message) => `${rule}: ${message}`),
  );
  return { ...moment, violations: [...errors, ...broken].filter((violation) => SELECTED.test(violation)) };
}

/**
 * Waits until the page has polled since the server's last change, and obeys the rules. Throws if it does not.
 * @param {World} world @param {Phone} phone @param {Step} step @returns {Promise<Moment>}
 */
export async function catchUp(world, phone, step) {
  let seen = await look(world, phone, step);
  let polledAsOf = step.before?.truth.asOf;
  let changes = 0;
  let rounds = 0;

  while (seen.truth.asOf !== polledAsOf || seen.violations.length > 0) {
    if (seen.truth.asOf !== polledAsOf) {
      changes += 1;
      rounds = 0;
    }
    if (changes > MAX_CHANGES) throw new Error(describeFailure(world, seen, ["the page keeps sending commands"]));
    if (rounds === REAL_WAITS_MS.length) throw new Error(describeFailure(world, seen, seen.violations));

    const deadline = Date.now() + REAL_WAITS_MS[rounds];
    polledAsOf = seen.truth.asOf;
    while (Date.now() < deadline && seen.truth.asOf === polledAsOf && seen.violations.length > 0) {
      await sleep(RECHECK_MS);
      seen = await look(world, phone, step);
    }

    await phone.letPollsRun();
    rounds += 1;
    seen = await look(world, phone, step);
  }
  return seen;
}
