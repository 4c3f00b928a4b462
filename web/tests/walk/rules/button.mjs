// @ts-check
// A button acts on the showing and the seats that the page names, and does what it says.

import { describePurchase, namedSeats, namedShowing, namedVenue, namesPurchase, seatList } from "../names.mjs";
import { liveHolds, seatsLeft } from "../world.mjs";

/**
 * @import { Evidence, Moment } from "../catch-up.mjs"
 * @import { Purchase } from "../world.mjs"
 * @typedef {Moment & {tapped: Moment & {control: import("../reading.mjs").Control}}} Tap
 */

const HOLDS = /^(Best |Hold |Go in and hold|Take them)/;
const REFUSES_HOLD =
  /not so many free seats|single empty seat|Someone was faster|You may have|no others can be held|too few seats would remain/;

/** The holds or bookings in `after` that are not in `before`. @param {Purchase[]} before @param {Purchase[]} after */
const added = (before, after) =>
  after.filter((it) => !before.some((old) => (old.hold ?? old.booking) === (it.hold ?? it.booking)));

/** @param {Tap} tap */
function* checkBooking({ tapped, truth, view: now }) {
  const { control, view } = tapped;
  const booked = added(tapped.truth.bookings, truth.bookings);
  const isAsked = control.text.startsWith("Book now");
  if (booked.length !== Number(isAsked)) yield `"${control.text}" made ${booked.length} bookings`;

  for (const booking of booked) {
    if (namesPurchase(view.header, booking, truth)) continue;
    yield `"${control.text}" booked ${describePurchase(booking, truth)} under the header "${view.header}"`;
  }
  if (isAsked && now.controls.some(({ text }) => text.startsWith("Book now")))
    yield `"${control.text}" led to another "Book now"`;
}

/** @param {Tap} tap */
function* checkHold({ tapped, truth, view }) {
  const { control } = tapped;
  const held = added(tapped.truth.holds, truth.holds);
  const isAsked = HOLDS.test(control.text);
  if (isAsked && held.length === 0 && !view.lines.some((line) => REFUSES_HOLD.test(line))) {
    yield `"${control.text}" held nothing, and the page does not say why`;
  }

  const showing = namedShowing(control.text, truth) ?? namedShowing(tapped.view.header, truth);
  const chosen = namedSeats(tapped.view.controls.map(({ text }) => /^Remove .*/.exec(text)).join(" "));
  const count = /^(Best seat|Hold this|Go in and hold a)/.test(control.text) ? 1 : Number(/\d/.exec(control.text));
  // A fan who has said where she would like to sit gets those seats as soon as she is let in.
  const hasWish = tapped.view.lines.some((line) => line.includes("one tap holds your seats"));

  for (const hold of held) {
    const isAsNamed =
      hold.showing === showing?.showing &&
      (isAsked ? !count || hold.seats.length === count : hasWish) &&
      (!control.text.startsWith("Hold ") || seatList(hold.seats) === chosen);
    if (!isAsNamed) yield `"${control.text}" held ${describePurchase(hold, truth)} under "${tapped.view.header}"`;
  }
}

/** @param {Tap} tap */
function* checkRelease({ tapped, truth }) {
  const { control, view } = tapped;
  const ended = truth.holds.filter(({ state }) => ["released", "expired"].includes(state));
  const lost = liveHolds(tapped.truth).filter(({ hold }) => ended.some((it) => it.hold === hold));
  const isAsked = control.text.startsWith("Release");
  if (isAsked && lost.length === 0) yield `"${control.text}" released nothing`;

  for (const hold of lost) {
    const text = control.card || view.lines.join(" ");
    const showing = namedShowing(control.card, truth) ?? namedShowing(view.header, truth);
    const isNamed = control.card
      ? showing?.showing === hold.showing && namedSeats(text) === seatList(hold.seats)
      : hold.seats.every((seat) => text.includes(seat));
    const isWarned = /Your seats become free|only held become free/.test(view.dialog);
    if (!(isAsked && isNamed) && !isWarned) yield `"${control.text}" released ${describePurchase(hold, truth)}`;
  }
}

/** @param {Tap} tap */
function* checkPlace({ tapped, truth, view }) {
  const { text } = tapped.control;
  const [place] = truth.places;
  const isOnStartPage = tapped.view.path === "/";

  if (/^(Get in line|Wait for seats that)/.test(text) && !place) yield `"${text}" gave her no place`;
  if (/^(Enter now|Go in)/.test(text) && !isOnStartPage && place?.state !== "inside")
    yield `"${text}" did not let her in`;
  if (tapped.truth.places.length > 0 && !place && !/^(Leave|Book now)/.test(text)) yield `"${text}" ended her place`;

  const awaited = text.startsWith("Wait for") && tapped.view.dialog && namedVenue(text);
  // She keeps her turn if seats have come back while she read the question.
  if (awaited && truth.wait?.venue !== awaited && seatsLeft(truth, awaited) === 0)
    yield `"${text}" led to "${view.headline}"`;
  const stops = text === "Stop waiting" && Boolean(tapped.view.dialog);
  if (stops && truth.wait) yield `"${text}" did not end her wait`;
  const keepsWait = !stops && /^(Stop waiting|Keep waiting|Go on waiting|Give up these seats)$/.test(text);
  if (keepsWait && !truth.wait) yield `"${text}" ended her wait`;
}

/** @param {Tap} tap */
function* checkTime({ tapped, truth, view }) {
  const { text, card } = tapped.control;
  const offersSeats = /\d+ left/.test(text) || /has seats|[Hh]eld for you/.test(card);
  const wanted =
    offersSeats && !/^(Release|Book now)/.test(text) && (namedShowing(text, truth) ?? namedShowing(card, truth));
  const shown = namedShowing(view.header, truth);
  // A fan who does not get in line again is shown her ticket.
  if (wanted && shown && shown !== wanted && truth.places.length > 0) yield `"${text}" led to "${view.header}"`;
}

/** @param {Evidence} evidence */
export function* checkButton({ before, control, ...now }) {
  if (!before || !control) return;

  const tapped = { ...before, control };
  for (const check of [checkBooking, checkHold, checkRelease, checkPlace, checkTime]) yield* check({ ...now, tapped });
}
