// @ts-check
// Every statement about seats left, her turn, her holds and her tickets is true.

import { namedSeats, namedShowing, namedVenue, namesPurchase, seatList } from "../names.mjs";
import { VENUES, liveHolds, seatsLeft } from "../world.mjs";
import { statesOfHeadline } from "./headlines.mjs";

/**
 * @import { Control } from "../reading.mjs"
 * @import { Moment } from "../catch-up.mjs"
 * @import { Purchase, Truth } from "../world.mjs"
 */

/** A countdown can be drawn between a jump of the page's clock and the response that corrects it. */
const COUNTDOWN_ERROR_MINUTES = 10;
const VENUE = `(${VENUES.join("|")})`;
const pattern = (/** @type {string} */ source) => new RegExp(source.replace("VENUE", VENUE));
const stateOf = (/** @type {Truth} */ { places }) => places[0]?.state;
const isExchanged = (/** @type {Purchase} */ booking) => Boolean(booking.exchanged_for);
const isCancelled = (/** @type {Purchase} */ booking) => booking.state === "cancelled" && !isExchanged(booking);
const isOnSale = (/** @type {Truth} */ { showings }, /** @type {string} */ venue) =>
  showings.some((showing) => showing.venue === venue && !showing.cancelled);

/** @param {Truth} truth @param {string} [region] */
const venuesWithSeats = ({ showings }, region) =>
  new Set(showings.filter((it) => it.left > 0 && (!region || it.region === region)).map(({ venue }) => venue)).size;

/** Each sentence that can appear in a line, and when it is true.
 * @type {[RegExp, (moment: Moment, ...parts: string[]) => unknown][]} */
const SENTENCES = [
  [pattern("VENUE has seats"), ({ truth }, venue) => seatsLeft(truth, venue) > 0],
  [pattern("VENUE is sold out"), ({ truth }, venue) => seatsLeft(truth, venue) === 0],
  [pattern("All showings at VENUE are cancelled"), ({ truth }, venue) => !isOnSale(truth, venue)],
  [pattern("Seats left at VENUE (\\d+)"), ({ truth }, venue, count) => seatsLeft(truth, venue) === Number(count)],
  [/Seats left:? (\d+)/, ({ truth }, count) => seatsLeft(truth) === Number(count)],
  [/(\d+) cinemas? (?:elsewhere )?ha(?:s|ve) seats/, ({ truth }, count) => venuesWithSeats(truth) === Number(count)],
  [/(\d+) other cinemas? in (\w+) ha/, ({ truth }, count, region) => venuesWithSeats(truth, region) === Number(count)],
  [/^(\d+) left$/, ({ truth, view }, count) => namedShowing(view.header, truth)?.left === Number(count)],
  [/^Sold out$/, ({ truth, view }) => (namedShowing(view.header, truth)?.left ?? seatsLeft(truth)) === 0],
  [/^Sold out ·|^The seats have just gone/, ({ truth }) => seatsLeft(truth) === 0],
  [/^On sale( ·|$)/, ({ truth }) => seatsLeft(truth) > 0],
  [/Nobody has paid yet for (\d+)/, ({ truth }, count) => truth.status.seats.held === Number(count)],
  [/A seat comes back only if somebody cancels/, ({ truth }) => truth.status.seats.held === 0],
  [/^This showing is cancelled\. Please/, ({ truth, view }) => namedShowing(view.header, truth)?.cancelled],
  [/^This showing is sold out/, ({ truth, view }) => namedShowing(view.header, truth)?.left === 0],
  [/^There are not so many free seats side by side/, (moment) => !hasSeatsTogether(moment)],
  [/^This event is cancelled/, ({ truth }) => truth.showings.every(({ cancelled }) => cancelled)],
  [/(\d+) in line/, ({ truth }, count) => truth.status.waiting === Number(count)],
  [/Nobody is waiting/, ({ truth }) => truth.status.waiting === 0],
  [/Your number:? (\d+)/, ({ truth }, number) => truth.places[0]?.number === Number(number)],
  [/^Called so far (\d+)/, ({ truth }, number) => truth.status.serving_number === Number(number)],
  [/^It is your turn/, ({ truth }) => ["admitted", "inside"].includes(stateOf(truth))],
  [/(Your place is kept|You keep your number|You are in line)/, ({ truth }) => stateOf(truth)],
  [/^Your number is kept/, ({ truth }) => stateOf(truth) === "away"],
  [pattern("^Waiting for VENUE"), ({ truth: { wait } }, venue) => wait?.venue === venue && !wait.call],
  [/^You can close this page/, ({ truth }) => truth.wait],
  [/^waiting ahead of you/, ({ truth, view }) => view.header.includes(` ${waitingAhead(truth)} waiting ahead`)],
  [/^Seats you want (\d+)/, ({ truth: { wait } }, count) => wait?.seats === Number(count) && !wait.wheelchair],
  [/^Seats you want, .* (\d+)/, ({ truth: { wait } }, count) => wait?.seats === Number(count) && wait.wheelchair],
  [
    pattern("^(A|\\d+) seats? at VENUE (?:is|are) set aside for you"),
    ({ truth: { wait } }, count, venue) => wait?.venue === venue && wait.call?.seats === (Number(count) || 1),
  ],
  [
    /set aside for people .*: (\d+)/,
    ({ truth, view }, count) => namedShowing(view.header, truth)?.setAside === Number(count),
  ],
  [
    /^The last seats are set aside/,
    ({ truth }) => seatsLeft(truth) === 0 && truth.othersWaits.some(({ call }) => call),
  ],
  [pattern("Seats at VENUE are set aside for you"), ({ truth: { wait } }, venue) => wait?.call && wait.venue === venue],
  [/Your call was withdrawn/, ({ truth }) => truth.wait?.wasWithdrawn],
  [/you can (choose to )?wait for it/, ({ truth }) => truth.status.rules.decline && !truth.wait],
  [/Calls go on after the pause/, ({ truth }) => truth.status.state === "paused"],
  // No call's five minutes pass in a walk.
  [/You missed your call/, () => false],
  [/You are not waiting for/, ({ truth }) => !truth.wait],
  [/^You are no longer in line/, ({ truth }) => !stateOf(truth)],
  [/^You have booked as many seats as/, ({ truth }) => seatsOwned(truth) >= truth.status.rules.max_seats],
  [/[Ss]eats are held for you/, ({ truth }) => liveHolds(truth).length > 0],
  [/^Your booking is complete/, ({ truth }) => truth.bookings.some(({ state }) => state === "booked")],
  [/^Your booking .*was cancelled/, ({ truth }) => truth.bookings.some(isCancelled)],
  [/Your booking .*was exchanged/, ({ truth }) => truth.bookings.some(isExchanged)],
  [/^Your hold on (.*) was released/, ({ truth }, seats) => hasEndedHold(truth, namedSeats(seats))],
  [
    /^Your time to book (.*) is over, and the hold has ended/,
    ({ truth }, seats) => hasEndedHold(truth, namedSeats(seats)),
  ],
  [/There is nothing to pay/, ({ truth }) => truth.bookings.some((booking) => !booking.paid_at)],
  [/You paid at the venue/, ({ truth }) => truth.bookings.some((booking) => booking.paid_at)],
  [/Your booking stays valid/, ({ truth }) => truth.bookings.some(({ state }) => state === "booked")],
  // The walk has no shop.
  [/^Your payment arrived after the deadline/, () => false],
  [/No connection|The service is (interrupted|busy)|This could not be done/, () => false],
];

/** Whether the showing has as many free seats side by side as the button asks for. @param {Moment} moment */
function hasSeatsTogether({ view, truth }) {
  const button = view.controls.find(({ text }) => text.startsWith("Best "));
  const count = Number(/\d/.exec(button?.text ?? "") ?? 1);
  const { free = [] } = namedShowing(view.header, truth) ?? {};
  const startsRun = (/** @type {string} */ [row, number]) =>
    Array.from({ length: count }, (_, index) => `${row}${Number(number) + index}`).every((seat) => free.includes(seat));
  return Boolean(button) && free.some(startsRun);
}

const waitingAhead = (/** @type {Truth} */ { wait, othersWaits }) =>
  othersWaits.filter(({ venue, number, call }) => venue === wait?.venue && number < wait.number && !call).length;

const seatsOwned = (/** @type {Truth} */ { bookings }) =>
  bookings.filter(({ state }) => state === "booked").flatMap(({ seats }) => seats).length;

/** @param {Truth} truth @param {string} seats */
const hasEndedHold = ({ holds }, seats) =>
  holds.some((hold) => ["released", "expired"].includes(hold.state) && seatList(hold.seats) === seats);

/** @param {Moment} moment */
function* checkLines(moment) {
  for (const line of moment.view.lines) {
    for (const [sentence, isTrue] of SENTENCES) {
      const match = sentence.exec(line);
      if (match && !isTrue(moment, ...match.slice(1))) yield `the page says "${line}"`;
    }
  }
}

/** @param {Moment} moment */
function* checkHeader({ view, truth }) {
  const { headline, header } = view;
  if (view.path === "/") return;

  const states = statesOfHeadline(headline);
  const state = stateOf(truth) ?? "none";
  if (!states) yield `the headline "${headline}" is missing from headlines.mjs`;
  else if (!states.includes(state)) yield `the headline is "${headline}", but her place is: ${state}`;

  const [, ahead] = /People ahead of you:? (\d+)/.exec([header, ...view.lines].join(" | ")) ?? [];
  if (ahead && state === "waiting" && Number(ahead) !== truth.places[0].ahead) {
    yield `the page says that ${ahead} are ahead of her, but ${truth.places[0].ahead} are`;
  }

  const showing = namedShowing(header, truth);
  if (showing && ![showing.title, showing.venue, showing.hall].every((name) => header.includes(name))) {
    yield `the header mixes up showings: "${header}"`;
  }
}

/** @param {Moment} moment */
function* checkHoldHeader({ view: { headline, header }, truth }) {
  if (headline !== "These seats are held for you") return;

  const hold = liveHolds(truth).find((each) => namesPurchase(header, each, truth));
  if (!hold) {
    yield `the header names none of her holds: "${header}"`;
    return;
  }

  const [, hours = 0, minutes] = /for you (?:(\d+):)?(\d+):\d\d /.exec(header) ?? [];
  const leftMinutes = (Date.parse(hold.expires_at ?? "") - Date.now()) / 60_000;
  const isRight = Math.abs(Number(hours) * 60 + Number(minutes) - leftMinutes) < COUNTDOWN_ERROR_MINUTES;
  if (!isRight) yield `her hold has ${Math.floor(leftMinutes)} minutes left: "${header}"`;
}

/** The number of seats that a time's, a cinema's or a price's control is about.
 * @param {Control} control @param {Moment} moment */
function seatsBehind({ text, kind }, { view, truth }) {
  const venue = namedVenue(text);
  const showing = namedShowing(kind === "option" ? view.header : text, truth);
  return showing?.left ?? (venue && seatsLeft(truth, venue));
}

/** @param {Control} seat @param {Moment} moment */
function isTrueOfSeat({ text }, { view, truth }) {
  const [, row, number, state] = /row (\w), seat (\d).*, ([^,]+)$/.exec(text) ?? [];
  const showing = namedShowing(view.header, truth);
  const id = `${row}${number}`;
  const isHers = liveHolds(truth).some((hold) => hold.showing === showing?.showing && hold.seats.includes(id));
  return showing?.free.includes(id) === /^(free|chosen by you)$/.test(state) && isHers === (state === "held for you");
}

/** @param {Control} control @param {Moment} moment */
function isTrueOfControl(control, moment) {
  const { text, kind, card, isOnScreen } = control;
  const { view, truth } = moment;
  if (kind === "seat") return isTrueOfSeat(control, moment);
  if (card.includes("This time has seats")) return Boolean(namedShowing(text, truth)?.left);
  if (text === "Choose seats") return seatsLeft(truth) > 0;
  if (/^\d+:\d\d [AP]M/.test(text) && namedShowing(text, truth)?.cancelled) return false;
  if (/^Take .* instead/.test(text)) {
    return namedSeats(text)
      .split(" ")
      .every((seat) => namedShowing(view.header, truth)?.free.includes(seat));
  }
  const [, wished] = /^Go in and hold (\d)/.exec(text) ?? [];
  if (wished) return (namedShowing(view.header, truth)?.left ?? 0) >= Number(wished);
  if (/^(Best |Hold |Go in and hold)/.test(text)) return Boolean(namedShowing(view.header, truth)?.left);

  const [, region, venues] = /^(Seoul|Islands) (?:(\d+) with seats|Sold out)/.exec(text) ?? [];
  if (region) return venuesWithSeats(truth, region) === Number(venues ?? 0);

  // The programme reloads only the counts on the screen.
  const [count, left = 0] = /(\d+) left|Sold out/.exec(text) ?? [];
  if (!count || (!isOnScreen && view.path !== "/")) return true;
  return seatsBehind(control, moment) === Number(left);
}

/** @param {string} card @param {Moment} moment */
function isTrueOfCard(card, { view, truth }) {
  // The header names the showing of the first card.
  const showing = (namedShowing(card, truth) ?? namedShowing(view.header, truth))?.showing;
  const isAsNamed = (/** @type {Purchase} */ purchase) =>
    purchase.showing === showing && seatList(purchase.seats) === namedSeats(card);
  if (/[Hh]eld for you/.test(card)) return liveHolds(truth).some(isAsNamed);

  const booking = truth.bookings.find(({ reference }) => reference && card.includes(reference));
  if (!booking) return !/Show this at the door|This booking was (cancelled|exchanged)/.test(card);
  if (card.includes("This booking was cancelled")) return isCancelled(booking);
  if (card.includes("This booking was exchanged")) return isExchanged(booking);
  // The start page reads no bookings. It lists the copies on the device, and says so.
  const isSavedCopy = view.lines.includes("Open a ticket to see whether anything has changed.");
  if (isSavedCopy) return truth.holds.some((hold) => hold.state === "booked" && isAsNamed(hold));
  return booking.state === "booked" && isAsNamed(booking);
}

/** The start page has everybody's counts, without the seats of her own call. @param {Truth} truth @returns {Truth} */
function withoutHerCall(truth) {
  const { showing, seats = 0 } = truth.wait?.call ?? {};
  const showings = truth.showings.map((it) => (it.showing === showing ? { ...it, left: it.left - seats } : it));
  return { ...truth, showings };
}

/** @param {Moment} moment */
export function* checkStatements({ view, truth }) {
  const moment = { view, truth: view.path === "/" ? withoutHerCall(truth) : truth };
  const { controls, cards } = moment.view;

  yield* checkHeader(moment);
  yield* checkHoldHeader(moment);
  yield* checkLines(moment);
  for (const control of controls) if (!isTrueOfControl(control, moment)) yield `the page offers "${control.text}"`;
  for (const card of cards) if (!isTrueOfCard(card, moment)) yield `the page shows "${card}"`;
}
