// @ts-check
// A page that says it watches a cinema notices the seats that come back there.

import { seatsLeft } from "../world.mjs";

/** @param {import("../catch-up.mjs").Evidence} evidence */
export function* checkPromises({ view, truth, before }) {
  if (before?.view.headline !== view.headline) return;

  const [, watched, hall] = /^Waiting for ([A-Z]\w+)(?: · (.+))?$/.exec(view.headline) ?? [];
  if (watched && seatsLeft(truth, watched, hall) > seatsLeft(before.truth, watched, hall)) {
    yield `seats have come back, but the page stays at "${view.headline}"`;
  }

  const [, venue] = /^The new seats at (\w+) are gone/.exec(view.headline) ?? [];
  if (venue && seatsLeft(before.truth, venue) === 0 && seatsLeft(truth, venue) > 0) {
    yield `seats have come back, but the page stays at "${view.headline}"`;
  }
}
