// @ts-check
// Describes what the page and the server said when a rule was broken.

import { describePurchase } from "./names.mjs";

/** @param {import("./world.mjs").World} world @param {import("./catch-up.mjs").Moment} moment
 * @param {string[]} violations */
export function describeFailure({ policy }, { view, truth }, violations) {
  const purchases = (/** @type {import("./world.mjs").Purchase[]} */ list) =>
    list.map((purchase) => `${describePurchase(purchase, truth)} (${purchase.state})`).join(", ");
  const showings = truth.showings.map(
    ({ time, venue, left, cancelled }) => `${time} at ${venue}: ${cancelled ? "cancelled" : left}`,
  );
  const { waiting, admitted, inside } = truth.status;

  return [
    ...violations,
    `The page at ${view.path} says: ${[...view.lines, view.dialog].filter(Boolean).join(" | ")}`,
    `Its controls: ${view.controls.map(({ text }) => text).join(" | ")}`,
    `Her place: ${truth.places.map(({ state, number }) => `${state}, number ${number}`).join("; ")}`,
    `Her holds: ${purchases(truth.holds)}`,
    `Her bookings: ${purchases(truth.bookings)}`,
    `Seats left: ${showings.join(", ")}`,
    `The sale: ${JSON.stringify({ waiting, admitted, inside, ...policy })}`,
  ].join("\n");
}
