// @ts-check
// Blocks a broken seat in all future showings of its hall, in every current opening, and puts it on sale again. Each
// showing takes a request, so a run can be interrupted. The order of the requests keeps the block for later weeks then.

import { ApiError, errorMessage } from "../shell/api-client.js";
import { rememberRun } from "./run-evidence.js";
import { isSameHall, sameSeat } from "./same-hall.js";
import { idsOf, seatNames } from "./seat-actions.js";
import { isOver } from "./seats-left.js";
import { uncoveredOpeningsWarning } from "./uncovered-openings.js";
import { mapInBatches } from "../widgets/batches.js";
import { confirmDialog, showDialog } from "../widgets/dialogs.js";
import { groupBy } from "../widgets/group-by.js";
import { loggedField } from "../widgets/logged-field.js";
import { html } from "../widgets/markup.js";
import { localizedTitle } from "../localization/localization.js";
import { problemKind } from "../localization/problems.js";
import { otherVenueWarning, showingLabel } from "../showings/showing-label.js";
import { showingPlace } from "../../shared/showing-name.js";
import { messages } from "./messages/hall.messages.js";
import { messages as runMessages } from "./messages/future-blocks.messages.js";
import { units } from "../localization/messages/units.messages.js";

/**
 * @import { Seat } from "./hall-drawing.js"
 * @import { Shell, Showing } from "../shell/shell.js"
 */
/** @typedef {{client: import("../shell/opening-client.js").OpeningClient, showing: Showing}} Target */
/** @typedef {Omit<import("./seat-actions.js").SeatSelection, "prices">} SeatSelection */

/** The server takes a block for a broken seat's, and not a group's, once it is in this many of a hall's last showings. */
const LASTING_FROM_SHOWINGS = 2;

/** How many runs are under way in this tab, and how many have ended. */
export const runs = { active: 0, ended: 0 };

/** The showings in the selection's hall that are neither over nor cancelled, soonest first.
 * @param {Pick<SeatSelection, "shell" | "showing">} selection @returns {Promise<Target[]>} */
export async function futureShowings({ shell, showing: id }, { reload = true } = {}) {
  const { selected } = shell;
  const origin = selected.showings.find(({ showing }) => showing === id);
  // What staff try out in a rehearsal must not change a real sale.
  const others = selected.status.rehearsal ? [] : await shell.list.current(origin?.venue ?? "", { reload });
  return [...new Set([selected, ...others])]
    .flatMap((client) => client.showings.map((showing) => ({ client, showing })))
    .filter(
      ({ client, showing }) => origin && isSameHall(showing, origin) && !showing.cancelled && !isOver(client, showing),
    )
    .sort((a, b) => Date.parse(a.showing.starts_at) - Date.parse(b.showing.starts_at));
}

/** @param {SeatSelection} selection @param {"block" | "free"} action */
function coverageWarning({ shell, showing: id }, action) {
  const origin = shell.showings.find(({ showing }) => showing === id);
  return origin && !shell.status.rehearsal ? uncoveredOpeningsWarning(shell, origin, action) : "";
}

/** Asks for confirmation, and returns the showings to change: none if staff decline. `warning` is about the openings
 * that the key cannot change.
 * @param {SeatSelection} selection @param {"block" | "free"} action
 * @param {{title: string, yes: string, note: string, fields?: Node[]}} dialog */
async function confirmShowings(selection, action, { note, ...dialog }) {
  const [targets, warning] = await Promise.all([futureShowings(selection), coverageWarning(selection, action)]);
  if (targets.length === 0) {
    selection.shell.tell(warning || messages.noFutureShowings, true);
    return { targets, warning };
  }

  const counts = [...groupBy(targets, ({ client }) => client)].map(
    ([{ status, opening }, { length }]) => `${localizedTitle(status)} (${opening}): ${units.showings(length)}`,
  );
  const subject = [showingPlace(targets[0].showing), otherVenueWarning(selection.shell, selection.showing)];
  const lines = [...counts, warning && html("span", { class: "alarm", "data-warning": "uncovered" }, warning), note];
  const isConfirmed = await confirmDialog({ ...dialog, subject, lines, no: messages.cancel });
  return { targets: isConfirmed ? targets : [], warning };
}

/** Repeats the dialog's warning, because the job is not done while other openings lack the change.
 * @param {Shell} shell @param {string} result @param {string} warning */
const tellResult = (shell, result, warning) => shell.tell(`${result} ${warning}`.trim(), warning !== "");

/** Changes the showings, soonest first, and stops after a failure. Returns whether it reached the end.
 * @param {Shell} shell @param {Target[]} targets @param {(target: Target, planSeats: Seat[]) => Promise<void>} change
 * @param {Iterable<Target>} [leading] Those to change before all others, one at a time */
async function changeEach(shell, targets, change, leading = []) {
  const remaining = new Set(targets);
  /** @type {ApiError[]} */
  const failures = [];
  const progress = () => messages.showingsDone(targets.length - remaining.size, targets.length);

  /** @param {Target} target */
  async function changeOne(target) {
    if (failures.length > 0) return;
    try {
      await change(target, (await target.client.hall(target.showing.plan)).seats);
      remaining.delete(target);
      shell.tell(`${progress()} ${runMessages.keepOpen}`);
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      failures.push(error);
    }
  }

  shell.tell(`${progress()} ${runMessages.keepOpen}`);
  await asRun(async () => {
    for (const target of leading) await changeOne(target);
    await mapInBatches([...remaining], changeOne);
  });
  void shell.refresh();

  if (failures.length > 0) shell.tell(`${errorMessage(failures[0])} ${progress()} ${messages.repeatForRest}`, true);
  return failures.length === 0;
}

/** Counts `work` among the `runs`, and makes the browser ask before it leaves the page meanwhile.
 * @param {() => Promise<void>} work */
async function asRun(work) {
  const askBeforeLeaving = (/** @type {Event} */ event) => event.preventDefault();
  addEventListener("beforeunload", askBeforeLeaving);
  runs.active += 1;

  try {
    await work();
  } finally {
    removeEventListener("beforeunload", askBeforeLeaving);
    runs.active -= 1;
    runs.ended += 1;
  }
}

/** Goes back from each opening's last showing until the block is a lasting one there.
 * @param {Target[]} targets Soonest first
 * @param {(target: Target) => boolean} isBlocked Whether a showing that has had its turn got the block */
function* lastShowings(targets, isBlocked) {
  for (const latestFirst of groupBy([...targets].reverse(), ({ client }) => client).values()) {
    let blocked = 0;
    for (const target of latestFirst) {
      yield target;
      if (isBlocked(target)) blocked += 1;
      if (blocked === LASTING_FROM_SHOWINGS) break;
    }
  }
}

/** Blocks those of `seats` that are not held or sold, and returns the others.
 * @param {Target["client"]} client @param {string} path That of the showing's seats
 * @param {string[]} seats @param {string} reason @returns {Promise<string[]>} */
export async function blockUnlessTaken(client, path, seats, reason) {
  if (seats.length === 0) return [];
  try {
    await client.command("PATCH", path, { block: seats, reason });
    return [];
  } catch (error) {
    if (!(error instanceof ApiError) || problemKind(error.document) !== "seats-taken") throw error;
    /** @type {{seat: string}[]} */
    const conflicts = error.document.seats;
    const taken = seats.filter((id) => conflicts.some(({ seat }) => seat === id));
    if (taken.length === 0) throw error;
    const others = seats.filter((seat) => !taken.includes(seat));
    return [...taken, ...(await blockUnlessTaken(client, path, others, reason))];
  }
}

/** @param {SeatSelection} selection @param {string} [knownReason] Why the seat is blocked in the selected showing */
export async function blockInFutureShowings(selection, knownReason) {
  const { shell, seats } = selection;
  const reason = html("input", {
    name: "reason",
    required: true,
    maxlength: 200,
    autocomplete: "off",
    value: knownReason,
  });
  const { targets, warning } = await confirmShowings(selection, "block", {
    title: messages.blockFutureTitle(seatNames(seats)),
    note: messages.blockFutureNote,
    fields: [loggedField(messages.reason, reason, "wide")],
    yes: messages.blockSeats,
  });
  if (targets.length === 0) return;

  /** @type {Map<Target, Node>} */
  const exceptions = new Map();
  /** @param {Target} target @param {Seat[]} planSeats */
  const block = async (target, planSeats) => {
    const { client, showing } = target;
    const missing = seats.filter((seat) => !sameSeat(planSeats, seat));
    const found = seats.flatMap((seat) => sameSeat(planSeats, seat) ?? []);
    const takenIds = await blockUnlessTaken(client, `/showings/${showing.showing}/seats`, idsOf(found), reason.value);
    const taken = found.filter(({ id }) => takenIds.includes(id));
    if (taken.length + missing.length === 0) return;
    const href = shell.link("hall", { opening: client.opening, showing: showing.showing, seat: taken[0]?.id });
    exceptions.set(
      target,
      html(
        "span",
        {},
        html("a", { href }, showingLabel(showing)),
        html("br"),
        taken.length > 0 && messages.takenSeats(seatNames(taken)),
        missing.length > 0 && ` ${messages.missingSeats(seatNames(missing))}`,
      ),
    );
  };
  const leading = lastShowings(targets, (target) => !exceptions.has(target));
  rememberRun(targets[0].showing, seats, reason.value, { action: "block", at: shell.now() });
  if (!(await changeEach(shell, targets, block, leading))) return;

  rememberRun(targets[0].showing, seats, reason.value, undefined);
  tellResult(shell, messages.blockedIn(seatNames(seats), units.showings(targets.length - exceptions.size)), warning);
  if (exceptions.size === 0) return;
  await showDialog({
    title: messages.notBlockedIn(units.showings(exceptions.size)),
    lines: targets.flatMap((target) => exceptions.get(target) ?? []),
    no: messages.close,
  });
}

/** Lifts only the blocks that have this reason, so that seats which are kept for another purpose stay off sale.
 * @param {SeatSelection} selection @param {string} reason */
export async function putOnSaleInFutureShowings(selection, reason) {
  const { shell, seats } = selection;
  const { targets, warning } = await confirmShowings(selection, "free", {
    title: messages.freeFutureTitle(seatNames(seats)),
    note: messages.freeFutureNote(reason),
    yes: messages.putOnSale,
  });
  if (targets.length === 0) return;

  let changed = 0;
  rememberRun(targets[0].showing, seats, reason, { action: "free", at: shell.now() });
  const isComplete = await changeEach(shell, targets, async ({ client, showing }, planSeats) => {
    const path = `/showings/${showing.showing}/seats`;
    const free = [];
    for (const { id } of seats.flatMap((seat) => sameSeat(planSeats, seat) ?? [])) {
      if ((await client.fresh(`${path}/${encodeURIComponent(id)}`)).reason === reason) free.push(id);
    }
    if (free.length === 0) return;
    await client.command("PATCH", path, { free });
    changed += 1;
  });
  if (!isComplete) return;

  rememberRun(targets[0].showing, seats, reason, undefined);
  tellResult(shell, messages.onSaleIn(seatNames(seats), units.showings(changed)), warning);
}
