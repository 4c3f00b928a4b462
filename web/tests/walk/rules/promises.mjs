// @ts-check
// A fan who waits for a cinema is called for its new seats, and her page leads her to them.

import { namedShowing } from "../names.mjs";

/** @param {import("../catch-up.mjs").Evidence} evidence */
export function* checkPromises({ view, truth, before }) {
  const { wait, showings } = truth;
  if (!wait) return;

  if (!wait.call && !wait.wheelchair && before?.truth.wait) {
    const added = showings.slice(before.truth.showings.length);
    const fitting = added.find(({ venue, left }) => venue === wait.venue && left >= wait.seats);
    if (fitting) yield `the added ${fitting.time} has seats for her, but she is not called`;
  }
  if (view.path === "/") return;

  const says = (/** @type {RegExp} */ pattern) => view.lines.some((line) => pattern.test(line));
  if (!wait.call && view.headline !== `Waiting for ${wait.venue}`)
    yield `she waits, but the page says "${view.headline}"`;
  if (wait.wasWithdrawn && !says(/Your call was withdrawn/)) yield "the page does not say that her call was withdrawn";
  if (wait.call && !says(/set aside for you/)) yield "the page does not say that seats are set aside for her";

  const isNewCall = wait.call && before?.view.path === view.path && !before.truth.wait?.call;
  if (isNewCall && namedShowing(view.header, truth)?.showing !== wait.call?.showing) {
    yield `she is called, but the page shows "${view.header}"`;
  }
}
