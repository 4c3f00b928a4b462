// @ts-check
// There is always a way forward, or the page says why not.

import { namedShowing } from "../names.mjs";
import { seatsLeft } from "../world.mjs";

/** @import { Moment } from "../catch-up.mjs" */

const IS_BUSY =
  /^(One moment…|Opening the door…|The hall is being drawn…|Getting you in line…|Holding…|Booking…|The time for these seats is up)/;
const NOTHING_TO_BUY = /Sold out|seats have just gone|cancelled|Cancelled|Nothing is on sale|have ended|Sales ended/;
const AT_LIMIT = /as many seats as one person may|You may have|no others can be held/;

/** The controls that take a fan in each state closer to a ticket. @type {Record<string, RegExp>} */
const WAYS_FORWARD = {
  startPage: /\d+ left|^(Get in line|Choose seats|See details|Back to your)|Yongsan|Gangnam|Jeju/,
  none: /^(Get in line|Choose seats|Wait for seats)/,
  admitted: /^(Enter now|Go in)/,
  inside:
    /^(Best |Hold |Book now|My seats|Choose more seats|Take |Go to these)|, free$|\d:\d\d [AP]M|Yongsan|Gangnam|Jeju/,
};

/** A fan who waits although the seat window has room and seats are free must be told what she waits for.
 * @param {Moment} moment */
function* checkWait({ view, truth }) {
  const { admitted, called = 0, inside, rate } = truth.status;
  const room = Math.min(rate.capacity, Math.max(seatsLeft(truth), 1));
  const isHeldUpByOthers = admitted - called + inside >= room;
  const explains = view.lines.some((line) =>
    /seats? (has |have )?comes? back|seats are set aside for|^Waiting for [A-Z]/.test(line),
  );
  if (!isHeldUpByOthers && !explains) yield "she waits with nobody in her way, and the page does not say for what";
}

/** @param {Moment} moment */
function* checkSoldOutShowing({ view, truth }) {
  const showing = view.headline === "Choose your seats" && namedShowing(view.header, truth);
  if (!showing || showing.left > 0 || seatsLeft(truth, showing.venue) === 0) return;

  const offersTime = view.controls.some(({ text }) => namedShowing(text, truth)?.left);
  if (!offersTime)
    yield `${showing.time} has no seats, and the page offers none of the times at ${showing.venue} that have`;
}

/** @param {Moment} moment */
export function* checkWayForward(moment) {
  const { view, truth } = moment;
  const texts = [...view.lines, ...view.controls.map(({ text }) => text)];
  const says = (/** @type {RegExp} */ pattern) => texts.some((text) => pattern.test(text));
  const enabled = view.controls.filter(({ isEnabled }) => isEnabled);
  const state = view.path === "/" ? "startPage" : (truth.places[0]?.state ?? "none");

  for (const text of texts) if (IS_BUSY.test(text)) yield `the page stays at "${text}"`;
  if (view.dialog && enabled.every(({ isBehindDialog }) => isBehindDialog)) yield "nothing closes the dialog";
  if (seatsLeft(truth) === 0 && says(NOTHING_TO_BUY)) return;
  if (["waiting", "away"].includes(state)) return yield* checkWait(moment);

  yield* checkSoldOutShowing(moment);

  // A fan who has her ticket and may take no more seats has arrived.
  const hasArrived = state === "inside" && says(/Show this at the door/);
  const hasWay = enabled.some(({ text }) => WAYS_FORWARD[state].test(text));
  if (!hasWay && !hasArrived && !says(AT_LIMIT)) yield "no control leads to seats, and the page does not say why";
}
