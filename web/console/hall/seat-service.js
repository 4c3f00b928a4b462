// @ts-check
// Takes a broken seat out of service in its hall, and puts it back. The server then blocks or frees it in each showing.

import { inHallOf, openingLabel, openingsAtVenue, stateInEach, stateInOthersFirst } from "./hall-facts.js";
import { isSameHall, sameSeat } from "./same-hall.js";
import { idsOf, seatNames } from "./seat-actions.js";
import { isOver } from "./seats-left.js";
import { uncoveredOpeningsWarning } from "./uncovered-openings.js";
import { hallFinder, isKept, seatFact, statedHalls } from "../schedule/stated-halls.js";
import { ApiError, errorMessage, ignoreApiError } from "../shell/api-client.js";
import { salesOfShowings } from "../showings/share-sold.js";
import { otherVenueWarning, showingLabel } from "../showings/showing-label.js";
import { mapInBatches } from "../widgets/batches.js";
import { confirmDialog, showDialog } from "../widgets/dialogs.js";
import { loggedField } from "../widgets/logged-field.js";
import { html } from "../widgets/markup.js";
import { problemKind } from "../localization/problems.js";
import { showingPlace } from "../../shared/showing-name.js";
import { messages } from "./messages/hall.messages.js";
import { units } from "../localization/messages/units.messages.js";

/**
 * @import { Seat } from "./hall-drawing.js"
 * @import { Block } from "../schedule/stated-halls.js"
 * @import { Shell, Showing } from "../shell/shell.js"
 * @typedef {Omit<import("./seat-actions.js").SeatSelection, "prices">} SeatSelection
 * @typedef {Awaited<ReturnType<typeof findSeats>>[number]} SeatsInOpening
 */

/** @param {Shell} shell @param {string} id */
const showingOf = (shell, id) => /** @type {Showing} */ (shell.showings.find(({ showing }) => showing === id));

/** The blocks that apply to every showing in the hall of the showing `id`. @param {Shell} shell @param {string} id */
export async function hallBlocks(shell, id) {
  const hall = hallFinder(await statedHalls(shell.selected))(showingOf(shell, id));
  return hall?.blocks.filter(isKept) ?? [];
}

/** The blocks that have one of `seats`. @param {Block[]} blocks @param {Seat[]} seats */
export const blocksOn = (blocks, seats) =>
  blocks.filter((block) => block.seats.some(({ seat }) => seats.some(({ id }) => id === seat)));

/** Finds the selected seats in each plan of their hall, in each opening. @param {SeatSelection} selection */
async function findSeats({ shell, showing, seats }) {
  const origin = showingOf(shell, showing);

  return mapInBatches(inHallOf(await openingsAtVenue(shell, origin), origin), async ({ client, halls }) => ({
    client,
    halls: await mapInBatches(halls, async (hall) => {
      /** @type {Seat[]} */
      const planSeats = (await client.hall(hall.plan)).seats;
      const found = seats.map((seat) => sameSeat(planSeats, seat));
      return {
        ...hall,
        seats: found.flatMap((seat) => seat ?? []),
        missing: seats.filter((_, index) => !found[index]),
      };
    }),
  }));
}

/** Asks for confirmation. Returns null if staff decline. `warning` is about the openings that the key cannot change.
 * @param {SeatSelection} selection @param {"block" | "free"} action
 * @param {{title: string, yes: string, note: string, fields?: Node[]}} dialog */
async function confirmOpenings(selection, action, { note, ...dialog }) {
  const { shell, showing } = selection;
  const origin = showingOf(shell, showing);
  const [openings, warning] = await Promise.all([
    findSeats(selection),
    uncoveredOpeningsWarning(shell, origin, action),
  ]);

  const lines = [
    ...openings.map((it) => `${openingLabel(it.client)}: ${units.showings(futureShowings(it, origin).length)}`),
    warning && html("span", { class: "alarm", "data-warning": "uncovered" }, warning),
    note,
  ];
  const subject = [showingPlace(origin), otherVenueWarning(shell, showing)];
  return (await confirmDialog({ ...dialog, subject, lines, no: messages.cancel })) ? { openings, warning } : null;
}

/** @param {SeatsInOpening} opening @param {Showing} origin */
const futureShowings = ({ client }, origin) =>
  client.showings.filter((it) => isSameHall(it, origin) && !it.cancelled && !isOver(client, it));

/** Repeats the dialog's warning, because the job is not done while other openings lack the change.
 * @param {Shell} shell @param {string} result @param {string} warning */
const tellResult = (shell, result, warning) => shell.tell(`${result} ${warning}`.trim(), warning !== "");

/** Lists the future showings in which somebody has one of the seats, or whose plan lacks one.
 * @param {Shell} shell @param {SeatsInOpening} opening @param {Showing} origin */
async function exceptionsIn(shell, opening, origin) {
  const { client, halls } = opening;
  const showings = futureShowings(opening, origin);
  const sales = await salesOfShowings(
    client,
    showings.map(({ showing }) => showing),
  );
  const withGuests = new Set(sales.flatMap(({ showing, booked, held }) => (booked + held > 0 ? showing : [])));

  const lines = await mapInBatches(showings, async (showing) => {
    const { seats = [], missing = [] } = halls.find(({ plan }) => plan === showing.plan) ?? {};
    /** @type {{seat: string, state: string}[]} */
    const states = withGuests.has(showing.showing)
      ? (await client.fresh(`/showings/${showing.showing}/seats`)).seats
      : [];
    const takenIds = new Set(states.flatMap(({ seat, state }) => (["held", "booked"].includes(state) ? seat : [])));
    const taken = seats.filter(({ id }) => takenIds.has(id));
    if (taken.length + missing.length === 0) return [];

    const href = shell.link("hall", { opening: client.opening, showing: showing.showing, seat: taken[0]?.id });
    return html(
      "span",
      {},
      html("a", { href }, showingLabel(showing)),
      html("br"),
      taken.length > 0 && messages.takenSeats(seatNames(taken)),
      missing.length > 0 && ` ${messages.missingSeats(seatNames(missing))}`,
    );
  });
  return lines.flat();
}

/** @param {SeatSelection} selection @param {string} [knownReason] Why the seat is blocked in the selected showing */
export async function takeOutOfService(selection, knownReason) {
  const { shell, showing, seats } = selection;
  const origin = showingOf(shell, showing);
  const reason = html("input", {
    name: "reason",
    required: true,
    maxlength: 200,
    autocomplete: "off",
    value: knownReason,
  });
  const confirmed = await confirmOpenings(selection, "block", {
    title: messages.blockFutureTitle(seatNames(seats)),
    note: messages.blockFutureNote,
    fields: [loggedField(messages.reason, reason, "wide")],
    yes: messages.blockSeats,
  });
  if (!confirmed) return;

  const isComplete = await stateInEach(shell, confirmed.openings, async ({ client, halls }) => {
    const facts = halls.flatMap((hall) => seatFact(hall, idsOf(hall.seats), { reason: reason.value }));
    if (facts.length > 0) await client.command("PATCH", "/halls", { out_of_service: facts });
  });
  void shell.refresh();
  if (!isComplete) return;

  const { openings, warning } = confirmed;
  const found = await mapInBatches(openings, (it) => exceptionsIn(shell, it, origin)).catch(ignoreApiError);
  if (!found) return tellResult(shell, messages.guestsUnchecked(seatNames(seats)), warning);

  const lines = found.flat();
  const blockedCount = openings.flatMap((it) => futureShowings(it, origin)).length - lines.length;
  tellResult(shell, messages.blockedIn(seatNames(seats), units.showings(blockedCount)), warning);
  if (lines.length > 0)
    await showDialog({ title: messages.notBlockedIn(units.showings(lines.length)), lines, no: messages.close });
}

/** Ends the blocks that have one of `reasons`, whether the seat is out of service or its plan blocks it.
 * @param {SeatsInOpening} opening @param {string[]} reasons */
async function endBlocks({ client, halls }, reasons) {
  const inferred = [];
  const repaired = [];
  for (const hall of halls) {
    // The public plan may hide a label, so the reasons must come from the hall's blocks.
    const ending = hall.blocks.filter(({ reason }) => reasons.includes(reason));
    const lasting = ending.filter(({ scope }) => scope === "lasting");
    const idsIn = (/** @type {Block[]} */ blocks) =>
      idsOf(hall.seats.filter((seat) => blocksOn(blocks, [seat]).length > 0));
    const inPlan = idsIn(ending.filter(({ scope }) => scope === "layout"));
    const others = idsIn(lasting).filter((id) => !inPlan.includes(id));

    for (const block of lasting.filter((it) => it.is_inferred))
      inferred.push(...seatFact(hall, idsIn([block]), { reason: block.reason }));
    repaired.push(...seatFact(hall, inPlan, { unblock_plan: true }), ...seatFact(hall, others));
  }

  // The server puts back only what has been stated, and an earlier release's log has no statements.
  if (inferred.length > 0) await client.command("PATCH", "/halls", { out_of_service: inferred });
  if (repaired.length > 0) await client.command("PATCH", "/halls", { in_service: repaired });
}

/** Seats that are blocked for another reason, such as a concert's sound desk, stay off sale.
 * @param {SeatSelection} selection @param {Block[]} blocks The hall's blocks of these seats
 * @param {string} [cause] Why the dialog appears, if staff asked for something else */
export async function putBackInService(selection, blocks, cause = "") {
  const { shell, seats } = selection;
  const reasons = [...new Set(blocks.map(({ reason }) => reason))];
  const confirmed = await confirmOpenings(selection, "free", {
    title: messages.freeFutureTitle(seatNames(seats)),
    note: `${cause} ${messages.freeFutureNote(reasons.join("”, “"))}`.trim(),
    yes: messages.putOnSale,
  });
  if (!confirmed) return;

  if (await stateInOthersFirst(shell, confirmed.openings, (opening) => endBlocks(opening, reasons)))
    tellResult(shell, messages.inServiceNow(seatNames(seats)), confirmed.warning);
  void shell.refresh();
}

/** Frees seats in one showing. If one is out of service, offers to put it back for the whole hall instead.
 * @param {SeatSelection} selection */
export async function putOnSale(selection) {
  const { shell, showing, seats } = selection;
  shell.tell("");
  try {
    await shell.command("PATCH", `/showings/${showing}/seats`, { free: idsOf(seats) });
    shell.tell(`${messages.seatsOnSale} ${seatNames(seats)}`);
  } catch (error) {
    if (!(error instanceof ApiError) || problemKind(error.document) !== "out-of-service") throw error;

    const lasting = (await hallBlocks(shell, showing)).filter(({ scope }) => scope === "lasting");
    const unusable = seats.filter((seat) => blocksOn(lasting, [seat]).length > 0);
    if (unusable.length === 0) throw error;

    await putBackInService({ ...selection, seats: unusable }, blocksOn(lasting, unusable), errorMessage(error));
  } finally {
    void shell.refresh();
  }
}
