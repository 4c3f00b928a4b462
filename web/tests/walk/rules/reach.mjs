// @ts-check
// A fan who has a place, a turn or a hold can see it and reach it, from the start page too.

import { describePurchase, namesPurchase } from "../names.mjs";
import { liveHolds } from "../world.mjs";

/** @import { Moment } from "../catch-up.mjs" */

/** How the start page may tell her of each state. @type {Record<string, RegExp>} */
const ON_START_PAGE = {
  waiting: /You are in line|Your number|ahead of you|Waiting for/,
  away: /You are in line|Your number|ahead of you|Waiting for|Your place/,
  admitted: /It is your turn/,
  inside: /It is your turn|Choose your seats|choosing seats|[Hh]eld for you/,
};

/** @param {Moment} moment */
function* checkStartPage({ view, truth }) {
  const [{ state }] = truth.places;
  const texts = [...view.lines, ...view.controls.map(({ text }) => text)];
  const says = (/** @type {RegExp} */ pattern) => texts.some((text) => pattern.test(text));

  if (!says(ON_START_PAGE[state])) yield `the start page does not show her place, which is: ${state}`;
  for (const hold of liveHolds(truth)) {
    if (view.cards.some((card) => namesPurchase(card, hold, truth))) continue;
    yield `the start page does not show her hold of ${describePurchase(hold, truth)}`;
  }
  if (!view.controls.some(({ href }) => /^\/openings\/\w+$|join=false/.test(href))) {
    yield "the start page has no link back to her place";
  }
  if (view.controls.some(({ text }) => text === "Get in line"))
    yield 'the start page says "Get in line" to a fan in line';
}

/** @param {Moment} moment */
function* checkWaitingRoom({ view, truth }) {
  const [{ state, number }] = truth.places;
  const offers = (/** @type {RegExp} */ pattern) => view.controls.some((it) => it.isEnabled && pattern.test(it.text));

  if (
    ["waiting", "away"].includes(state) &&
    !view.lines.some((line) => /Your number|You (keep|have) your/.test(line))
  ) {
    yield `the page does not show her place, number ${number}`;
  }
  if (state === "admitted" && !offers(/^(Enter now|Go in)/)) yield "it is her turn, but nothing lets her in";

  for (const hold of liveHolds(truth)) {
    const isShown = view.lines.some((line) => /held/i.test(line) && hold.seats.every((seat) => line.includes(seat)));
    if (!isShown && !offers(/^My seats/)) yield `nothing leads to her hold of ${describePurchase(hold, truth)}`;
  }
}

/** @param {Moment} moment */
export function* checkReach(moment) {
  const { view, truth } = moment;
  // `checkWayForward` requires the page to say that the event is cancelled.
  if (truth.showings.every(({ cancelled }) => cancelled)) return;

  for (const booking of truth.bookings.filter(({ state }) => state === "booked")) {
    const isShown = view.cards.some((card) => card.includes(String(booking.reference)));
    const isOffered = view.controls.some(({ text }) => text === "My seats");
    if (!isShown && !isOffered) yield `nothing leads to her ticket for ${describePurchase(booking, truth)}`;
  }

  if (truth.places.length > 1) yield `she has ${truth.places.length} places, and a page shows only one`;
  if (truth.places.length > 0) yield* view.path === "/" ? checkStartPage(moment) : checkWaitingRoom(moment);
}
