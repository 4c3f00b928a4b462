// @ts-check
// Tells an interrupted change to all future showings from blocks that staff placed on purpose. The log does not mark a
// run, so the device that began one remembers it. Other devices recognise its first requests in the seats' histories.

import { sameSeat, venueKey } from "./same-hall.js";
import { blockRuns } from "../shell/saved-settings.js";
import { groupBy } from "../widgets/group-by.js";

/**
 * @import { Seat } from "./hall-drawing.js"
 * @import { Target } from "./future-blocks.js"
 * @import { Schemas, Showing } from "../shell/shell.js"
 * @typedef {Schemas["StaffSeatDocument"]} SeatDetails
 * @typedef {{by: string | null, at: number} | undefined} Change A key's block or release, if there is one
 * @typedef {{action: "block" | "free", at: number}} Run `at` is when it began, by the server's clock
 * @typedef {Run | "dismissed"} RunState
 */

/** A run's consecutive requests are closer together than a person can change two showings. */
const MAX_REQUEST_GAP_MS = 3_000;
/** A run's first requests may be a few showings in, past sold seats and showings that were added later. */
const MAX_READ_SHOWINGS = 6;
const MAX_REMEMBERED_SEATS = 500;

/** @param {Showing} showing @param {Seat} seat @param {string} reason */
const runKey = ({ venue, hall, plan }, { label }, reason) =>
  JSON.stringify([venueKey(venue), venueKey(hall ?? plan), label, reason]);

/** What this device knows of a seat's block. @param {Showing} showing Any in the hall @param {Seat} seat
 * @param {string} reason @returns {RunState | undefined} */
export const rememberedRun = (showing, seat, reason) => blockRuns.read()?.[runKey(showing, seat, reason)];

/** The runs that this device began in a hall, and has not seen end.
 * @param {Showing} showing Any in the hall @param {Seat[]} seats The hall's
 * @returns {{seat: Seat, reason: string, run: Run}[]} */
export const rememberedRuns = (showing, seats) =>
  Object.entries(blockRuns.read() ?? {}).flatMap(([key, run]) => {
    const [, , label, reason] = JSON.parse(key);
    const seat = run.action && seats.find((it) => it.label === label);
    return seat && key === runKey(showing, seat, reason) ? [{ seat, reason, run }] : [];
  });

/** @param {Showing} showing Any in the hall @param {Seat[]} seats @param {string} reason
 * @param {RunState | undefined} state Undefined once the run has ended */
export function rememberRun(showing, seats, reason, state) {
  const changed = new Map(seats.map((seat) => [runKey(showing, seat, reason), state]));
  const others = Object.entries(blockRuns.read() ?? {}).filter(([key]) => !changed.has(key));
  blockRuns.keep(Object.fromEntries([...others, ...(state ? changed : [])].slice(-MAX_REMEMBERED_SEATS)));
}

/** Null if the showing's plan lacks the seat. @param {Target} target @param {Seat} seat
 * @returns {Promise<SeatDetails | null>} */
export async function readSeat({ client, showing }, seat) {
  const own = sameSeat((await client.hall(showing.plan)).seats, seat);
  return own ? client.fresh(`/showings/${showing.showing}/seats/${encodeURIComponent(own.id)}`) : null;
}

/** @param {SeatDetails} details @param {"SeatsBlocked" | "SeatsUnblocked"} event @returns {Change} */
function latestChange({ history }, event) {
  const step = history.findLast((it) => it.event === event && it.by);
  return step && { by: step.by, at: Date.parse(step.at) };
}

/** The seat in the first few `targets`, except where a run skips it because it is taken or missing.
 * @param {Target[]} targets @param {Seat} seat */
async function readChangeable(targets, seat) {
  const read = await Promise.all(targets.slice(0, MAX_READ_SHOWINGS).map((target) => readSeat(target, seat)));
  return read.flatMap((details) => (details && ["free", "blocked"].includes(details.state) ? [details] : []));
}

/** How long after `first` the same key made `second`. @param {Change} first @param {Change} second */
const gapMs = (first, second) => (first && second && first.by === second.by ? second.at - first.at : NaN);

/** @param {Change} change @param {number} at */
const isAfter = (change, at) => change !== undefined && change.at > at;

/** @param {Target[]} targets @param {Seat} seat @param {(details: SeatDetails) => boolean} isWanted */
async function firstShowingWhere(targets, seat, isWanted) {
  for (const target of targets) {
    const details = await readSeat(target, seat);
    if (details && isWanted(details)) return target.showing;
  }
  return undefined;
}

/** The next showing that sells the seat, if a remembered run is still half done. A showing that staff changed back after
 * the run began does not count as left out.
 * @param {Target[]} targets Soonest first @param {ReturnType<typeof rememberedRuns>[number]} remembered */
export async function showingLeftOnSale(targets, { seat, reason, run }) {
  /** @param {SeatDetails} details @param {Parameters<typeof latestChange>[1]} event */
  const isSinceRun = (details, event) => isAfter(latestChange(details, event), run.at);
  const isBlocked = (/** @type {SeatDetails} */ it) =>
    it.state === "blocked" && it.reason === reason && !(run.action === "free" && isSinceRun(it, "SeatsBlocked"));
  const isOnSale = (/** @type {SeatDetails} */ it) =>
    it.state === "free" && !(run.action === "block" && isSinceRun(it, "SeatsUnblocked"));

  // Either kind of run leaves the block in the last showings.
  const blockedIn = await firstShowingWhere([...targets].reverse(), seat, isBlocked);
  return blockedIn && firstShowingWhere(targets, seat, isOnSale);
}

/** Whether a blocking run has not reached one of the `free` seats. Such a run begins with an opening's last showing, and
 * goes on at once to the one before it.
 * @param {Target[]} targets Soonest first @param {Seat} seat @param {SeatDetails[]} free */
export async function showsUnfinishedBlocking(targets, seat, free) {
  for (const latestFirst of groupBy([...targets].reverse(), ({ client }) => client).values()) {
    const read = await readChangeable(latestFirst, seat);
    const blocks = read.map((it) => (it.state === "blocked" ? latestChange(it, "SeatsBlocked") : undefined));
    const start = blocks.find((block, at) => {
      const gap = gapMs(block, blocks[at + 1]);
      return gap > 0 && gap <= MAX_REQUEST_GAP_MS;
    });
    if (start && free.some((it) => !isAfter(latestChange(it, "SeatsUnblocked"), start.at))) return true;
  }
  return false;
}

/** Whether a releasing run has not reached the last showings. Such a run begins with the soonest ones, all at once.
 * @param {Target[]} targets Soonest first @param {Seat} seat */
export async function showsUnfinishedRelease(targets, seat) {
  const soonest = await readChangeable(targets, seat);
  const [first, second] = soonest.map((it) => (it.state === "free" ? latestChange(it, "SeatsUnblocked") : undefined));
  if (!first || !(Math.abs(gapMs(first, second)) <= MAX_REQUEST_GAP_MS)) return false;

  const last = await readChangeable([...targets].reverse(), seat);
  return last.some((it) => it.state === "blocked" && !isAfter(latestChange(it, "SeatsBlocked"), first.at));
}
