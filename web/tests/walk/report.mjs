// @ts-check
// Describes a failed walk.

import { describePurchase } from "./names.mjs";

/**
 * @param {{seed: number, steps: string[], world: import("./world.mjs").World}} walk
 * @param {import("./walk.mjs").Moment & {violations: import("./walk.mjs").Violation[]}} failure
 */
export function report({ seed, steps, world }, { view, truth, violations }) {
  const purchases = (/** @type {import("./world.mjs").Purchase[]} */ list) =>
    list.map((purchase) => `${describePurchase(purchase, truth)} (${purchase.state})`).join(", ");
  const showings = truth.showings.map(
    ({ time, venue, left, cancelled }) => `${time} at ${venue}: ${cancelled ? "cancelled" : left}`,
  );
  const { waiting, admitted, inside } = truth.status;

  return [
    ...violations.map(({ rule, message }) => `${rule}: ${message}`),
    `Replay: WALK_SEEDS=${seed} node --test web/tests/walk/walk.test.mjs`,
    ...steps.map((step, index) => `  ${index + 1}. ${step}`),
    `The page at ${view.path} says: ${[...view.lines, view.dialog].filter(Boolean).join(" | ")}`,
    `Its controls: ${view.controls.map(({ text }) => text).join(" | ")}`,
    `Her place: ${truth.places.map(({ state, number }) => `${state}, number ${number}`).join("; ")}`,
    `Her holds: ${purchases(truth.holds)}`,
    `Her bookings: ${purchases(truth.bookings)}`,
    `Seats left: ${showings.join(", ")}`,
    `The sale: ${JSON.stringify({ waiting, admitted, inside, ...world.policy })}`,
  ].join("\n");
}
