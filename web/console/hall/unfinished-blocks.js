// @ts-check
// Notices a change to all future showings of the open hall that was interrupted, on this device or another, and offers to
// finish it either way.

import { ignoreApiError } from "../shell/api-client.js";
import { Poll } from "../shell/polling.js";
import { hallFinder, statedHalls } from "../schedule/stated-halls.js";
import { salesOfShowings } from "../showings/share-sold.js";
import { blockInFutureShowings, futureShowings, putOnSaleInFutureShowings, runs } from "./future-blocks.js";
import {
  readSeat,
  rememberRun,
  rememberedRun,
  rememberedRuns,
  showingLeftOnSale,
  showsUnfinishedBlocking,
  showsUnfinishedRelease,
} from "./run-evidence.js";
import { seatNames } from "./seat-actions.js";
import { groupBy } from "../widgets/group-by.js";
import { actionList, button, html, redraw } from "../widgets/markup.js";
import { showingLabel } from "../showings/showing-label.js";
import { messages } from "./messages/future-blocks.messages.js";

/**
 * @import { Seat } from "./hall-drawing.js"
 * @import { Target } from "./future-blocks.js"
 * @import { Shell } from "../shell/shell.js"
 * @typedef {{seat: Seat, reason: string}} BlockedSeat
 */

const INTERVALS = { busyMs: 120_000, idleMs: 300_000 };
/** Each seat costs a request in each showing, so a check looks at only this many of both. */
const MAX_CHECKED_SHOWINGS = 3;
const MAX_CHECKED_SEATS = 10;
/** Once a run is known to be unfinished, this many showings are searched for the next one that sells the seat. */
const MAX_EXAMPLE_SHOWINGS = 20;

/** @param {Target[]} targets */
const byOpening = (targets) => [...groupBy(targets, ({ client }) => client)];

/** The showings that may lack a block: those with fewer blocked seats than others. The emptiest come first, because a
 * sold seat cannot be blocked anyway.
 * @param {Target[]} targets */
async function suspectShowings(targets) {
  const reads = byOpening(targets).map(async ([client, own]) => {
    const ids = own.map(({ showing }) => showing.showing);
    const sales = await salesOfShowings(client, ids);
    return sales.map(({ showing, blocked, booked }) => ({ target: own[ids.indexOf(showing)], blocked, booked }));
  });
  const counts = (await Promise.all(reads)).flat();
  const mostBlocked = Math.max(...counts.map(({ blocked }) => blocked));

  return counts
    .filter(({ blocked }) => blocked < mostBlocked)
    .sort((a, b) => a.blocked - b.blocked || a.booked - b.booked)
    .map(({ target }) => target);
}

/** The seats that stay blocked in the hall's later weeks, those that staff have blocked first.
 * @param {Target[]} targets @returns {Promise<BlockedSeat[]>} */
async function lastingSeats(targets) {
  const reads = byOpening(targets).map(async ([client, own]) => {
    const stated = hallFinder(await statedHalls(client))(own[own.length - 1].showing);
    const blocks = stated?.blocks.filter(({ scope }) => scope === "lasting" || scope === "layout") ?? [];
    if (!stated || blocks.length === 0) return [];

    const hall = await client.hall(stated.plan);
    return blocks.flatMap(({ seats, reason, scope }) =>
      hall.seatsOf(seats.map(({ seat }) => seat)).map((/** @type {Seat} */ seat) => ({ seat, reason, scope })),
    );
  });
  const found = (await Promise.all(reads)).flat();
  found.sort((a, b) => Number(b.scope === "lasting") - Number(a.scope === "lasting"));

  return [...groupBy(found, ({ seat }) => seat.label).values()].map(([first]) => first);
}

/** Whether an interrupted run has left the seat blocked in some showings and on sale in others.
 * @param {BlockedSeat} blocked @param {Target[]} targets @param {Target[]} suspects */
async function isLeftByRun({ seat, reason }, targets, suspects) {
  // Staff have dismissed its notice, or `findOwnUnfinished` reports it.
  if (rememberedRun(targets[0].showing, seat, reason)) return false;

  const read = await Promise.all(suspects.slice(0, MAX_CHECKED_SHOWINGS).map((target) => readSeat(target, seat)));
  const free = read.flatMap((details) => (details?.state === "free" ? [details] : []));
  if (free.length === 0) return false;

  return (await showsUnfinishedBlocking(targets, seat, free)) || showsUnfinishedRelease(targets, seat);
}

/** The next showing that sells the seat, because a guest could be sitting there first.
 * @param {Seat} seat @param {Target[]} targets Soonest first @param {Target[]} suspects */
async function nextShowingOnSale(seat, targets, suspects) {
  const soonest = targets.filter((target) => suspects.includes(target)).slice(0, MAX_EXAMPLE_SHOWINGS);
  for (const target of new Set([...soonest, ...suspects.slice(0, MAX_CHECKED_SHOWINGS)])) {
    if ((await readSeat(target, seat))?.state === "free") return target.showing;
  }
  return undefined;
}

/** Checks the runs that this device began, and forgets those that are complete.
 * @param {Target[]} targets @param {Seat[]} hallSeats */
async function findOwnUnfinished(targets, hallSeats) {
  const [{ showing }] = targets;
  const remembered = rememberedRuns(showing, hallSeats);
  const byRun = groupBy(remembered, ({ reason, run }) => JSON.stringify([reason, run]));

  const unfinished = [];
  for (const ofRun of byRun.values()) {
    const [{ seat, reason, run }] = ofRun;
    const seats = ofRun.map((it) => it.seat);
    const examples = await Promise.all(ofRun.slice(0, MAX_CHECKED_SEATS).map((it) => showingLeftOnSale(targets, it)));
    const example = examples.find(Boolean);
    const isLatest = JSON.stringify(rememberedRun(showing, seat, reason)) === JSON.stringify(run);

    if (example) unfinished.push({ seats, reason, example });
    else if (isLatest && runs.active === 0) rememberRun(showing, seats, reason, undefined);
  }
  return unfinished;
}

/** Recognises the runs of other devices. @param {Target[]} targets */
async function findOthersUnfinished(targets) {
  const suspects = targets.length > 1 ? await suspectShowings(targets) : [];
  if (suspects.length === 0) return [];

  // Seats with one reason were usually blocked together, so a large block must not use up the limit by itself.
  const byReason = [...groupBy(await lastingSeats(targets), ({ reason }) => reason)];
  const unfinished = [];
  let checked = 0;
  for (const [reason, blocked] of byReason.sort(([, a], [, b]) => a.length - b.length)) {
    const seats = blocked.map(({ seat }) => seat);
    const sample = seats.slice(0, MAX_CHECKED_SEATS - checked);
    checked += sample.length;

    const verdicts = await Promise.all(sample.map((seat) => isLeftByRun({ seat, reason }, targets, suspects)));
    const left = sample.filter((_, at) => verdicts[at]);
    const example = left.length > 0 && (await nextShowingOnSale(left[0], targets, suspects));
    if (example) unfinished.push({ seats: left.length === sample.length ? seats : left, reason, example });
  }
  return unfinished;
}

/** @param {Shell} shell @param {string} showing @param {Seat[]} hallSeats */
async function findUnfinished(shell, showing, hallSeats) {
  const targets = await futureShowings({ shell, showing }, { reload: false });
  if (targets.length === 0) return [];

  return [...(await findOwnUnfinished(targets, hallSeats)), ...(await findOthersUnfinished(targets))];
}

/** @param {Shell} shell @param {string} showing The id of the open one @param {Seat[]} hallSeats Its seats */
export function unfinishedBlocksNotice(shell, showing, hallSeats) {
  const area = html("div", { id: "unfinished-blocks" });
  const poll = new Poll(shell.activity, INTERVALS);
  let checkedMark = "";

  /** @param {Awaited<ReturnType<typeof findUnfinished>>[number]} unfinished */
  function notice({ seats, reason, example }) {
    const selection = { shell, showing, seats };
    function dismiss() {
      rememberRun(example, seats, reason, "dismissed");
      checkedMark = "";
      return shell.refresh();
    }

    return html(
      "div",
      {},
      html(
        "p",
        {},
        html("b", { class: "alarm" }, messages.unfinished(seatNames(seats), reason, showingLabel(example))),
      ),
      html("p", { class: "soft" }, messages.unfinishedAdvice),
      actionList([
        button(messages.finishBlocking, () => blockInFutureShowings(selection, reason), { name: "finish-block" }),
        button(messages.finishFreeing, () => putOnSaleInFutureShowings(selection, reason), { name: "finish-free" }),
        button(messages.dismiss, dismiss, { name: "dismiss-unfinished" }),
      ]),
    );
  }

  async function check() {
    const mark = checkedMark;
    const found = await findUnfinished(shell, showing, hallSeats);
    if (mark === checkedMark) redraw(area, found.map(notice));
  }

  /** The seat map does not wait for the check. @param {number | undefined} blocked The open showing's count */
  function refresh(blocked) {
    if (!shell.may("sell")) return;

    const mark = JSON.stringify([runs, blocked]);
    if (mark !== checkedMark) {
      checkedMark = mark;
      area.replaceChildren();
      poll.hurry();
    }
    if (runs.active === 0) void poll.run(check).catch(ignoreApiError);
  }
  return { area, refresh };
}
