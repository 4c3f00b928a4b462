// @ts-check
// Notices a lasting block that some future showings of the open hall lack, and offers to finish it either way. It judges
// from the server's data alone, so it also finds a run that was interrupted on another device.

import { ignoreApiError } from "../shell/api-client.js";
import { Poll } from "../shell/polling.js";
import { hallFinder, statedHalls } from "../schedule/stated-halls.js";
import { salesOfShowings } from "../showings/share-sold.js";
import { blockInFutureShowings, futureShowings, putOnSaleInFutureShowings, runs } from "./future-blocks.js";
import { sameSeat } from "./same-hall.js";
import { seatNames } from "./seat-actions.js";
import { groupBy } from "../widgets/group-by.js";
import { actionList, button, html, redraw } from "../widgets/markup.js";
import { formatDateTime } from "../localization/localization.js";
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

/** @param {Target[]} targets */
const byOpening = (targets) => [...groupBy(targets, ({ client }) => client)];

/** The showings that most likely lack a block: those with fewer blocked seats than others. The emptiest come first,
 * because a sold seat cannot be blocked anyway.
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
    .slice(0, MAX_CHECKED_SHOWINGS)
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

/** A showing in which the seat is on sale by mistake, if there is one. A release in just one showing is an exception that
 * staff have made, as it is for the server.
 * @param {Seat} seat @param {Target[]} suspects */
async function showingWithoutBlock(seat, suspects) {
  const released = [];
  for (const { client, showing } of suspects) {
    const own = sameSeat((await client.hall(showing.plan)).seats, seat);
    if (!own) continue;

    const { state, history } = await client.fresh(`/showings/${showing.showing}/seats/${encodeURIComponent(own.id)}`);
    if (state !== "free") continue;
    if (!history.some((/** @type {{event: string}} */ { event }) => event === "SeatsUnblocked")) return showing;
    released.push(showing);
  }
  return released.length > 1 ? released[0] : undefined;
}

/** @param {Shell} shell @param {string} showing */
async function findUnfinished(shell, showing) {
  const targets = await futureShowings({ shell, showing }, { reload: false });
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

    const examples = await Promise.all(sample.map((seat) => showingWithoutBlock(seat, suspects)));
    const example = examples.find(Boolean);
    const isAll = examples.every(Boolean);
    if (example) unfinished.push({ seats: isAll ? seats : sample.filter((_, at) => examples[at]), reason, example });
  }
  return unfinished;
}

/** @param {Shell} shell @param {string} showing The id of the open one */
export function unfinishedBlocksNotice(shell, showing) {
  const area = html("div", { id: "unfinished-blocks" });
  const poll = new Poll(shell.activity, INTERVALS);
  let checkedMark = "";

  /** @param {Awaited<ReturnType<typeof findUnfinished>>[number]} unfinished */
  function notice({ seats, reason, example }) {
    const selection = { shell, showing, seats };
    const start = formatDateTime(example.starts_at, example.time_zone);
    return html(
      "div",
      {},
      html("p", {}, html("b", { class: "alarm" }, messages.unfinished(seatNames(seats), reason, start))),
      html("p", { class: "soft" }, messages.unfinishedAdvice),
      actionList([
        button(messages.finishBlocking, () => blockInFutureShowings(selection, reason), { name: "finish-block" }),
        button(messages.finishFreeing, () => putOnSaleInFutureShowings(selection, reason), { name: "finish-free" }),
      ]),
    );
  }

  async function check() {
    const mark = checkedMark;
    const found = await findUnfinished(shell, showing);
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
