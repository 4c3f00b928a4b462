// @ts-check
// Gives a showing another plan, without losing its blocked seats.

import { findRenamedHall } from "./place-names.js";
import {
  blockedSeats,
  blocksIn,
  hallFinder,
  inScope,
  isKept,
  outOfServiceFacts,
  statedHalls,
  unpublishedBlocks,
} from "../schedule/stated-halls.js";
import { mapInBatches } from "../widgets/batches.js";
import { uuid } from "../../shared/digest.js";

/**
 * @import { Plan } from "../plans/plan-files.js"
 * @import { Block } from "../schedule/stated-halls.js"
 * @import { Shell, Showing } from "../shell/shell.js"
 */

/** @param {Shell} shell @param {Showing} showing */
const blocksOfHall = async (shell, showing) => hallFinder(await statedHalls(shell.selected))(showing)?.blocks ?? [];

/** Reads a showing's plan with the exact labels of its blocked seats, which the public document may hide.
 * @param {Shell} shell @param {Showing} showing */
export async function exactPlan(shell, showing) {
  const { seating, details } = await shell.read(`/plans/${showing.plan}`);
  const inPlan = (await blocksOfHall(shell, showing)).filter(({ scope }) => scope !== "lasting");
  return { seating, details: { ...details, blocked: { ...details.blocked, ...blockedSeats(inPlan) } } };
}

/** The seats that staff have blocked in this showing only. @param {Shell} shell @param {Showing} showing
 * @param {Block[]} ofHall */
async function ownBlocks(shell, showing, ofHall) {
  const path = `/showings/${showing.showing}/seats`;
  const plan = await shell.read(`/plans/${showing.plan}`);
  const explained = { ...plan.details?.opens_at, ...blockedSeats(ofHall) };
  /** @type {{seats: {seat: string, state: string}[]}} */
  const { seats } = await shell.fresh(path);

  const blocked = seats.filter(({ seat, state }) => state === "blocked" && !Object.hasOwn(explained, seat));
  const reasons = await mapInBatches(blocked, async ({ seat }) => {
    const { reason, history } = await shell.fresh(`${path}/${encodeURIComponent(seat)}`);
    // A timer's block of a returned seat ends by itself.
    return reason && history.at(-1)?.by ? [[seat, reason]] : [];
  });
  return unpublishedBlocks(plan, "layout", Object.fromEntries(reasons.flat()));
}

/** Finds a showing's blocked seats in its new plan. @param {Shell} shell @param {Showing} showing @param {Plan} plan */
export async function blocksInNewPlan(shell, showing, { seating }) {
  const ofHall = (await blocksOfHall(shell, showing)).filter(isKept);
  return blocksIn({ seating }, [...ofHall, ...(await ownBlocks(shell, showing, ofHall))]);
}

/** Uploads a plan under a new name, since plans are immutable, and returns the name. An unsold showing's seats are
 * reset to its new plan, so that gets the blocks, except those that the server places for seats out of service.
 * @param {Shell} shell @param {Showing} showing @param {Plan} plan @param {Block[]} blocks With the new plan's ids */
export async function addPlan(shell, showing, { seating, details }, blocks) {
  const ofHall = await blocksOfHall(shell, showing);
  const inferred = outOfServiceFacts(
    showing,
    ofHall.filter((block) => block.is_inferred),
  );
  if (inferred.length > 0) await shell.command("PATCH", "/halls", { out_of_service: inferred });

  const released = blockedSeats(blocksIn({ seating }, inScope(ofHall, "released")).matched);
  const inherited = Object.entries(details.blocked ?? {}).filter(([seat, reason]) => released[seat] !== reason);
  const blocked = { ...Object.fromEntries(inherited), ...blockedSeats(inScope(blocks, "layout")) };
  const later = Object.entries(details.opens_at ?? {}).filter(([seat]) => !Object.hasOwn(blocked, seat));

  const name = `${showing.showing.slice(0, 50)}-${uuid().slice(0, 8)}`;
  await shell.command("PUT", `/plans/${name}`, {
    seating: { ...seating, name: findRenamedHall(shell.showings, showing.venue, seating.name)?.hall ?? seating.name },
    details: { ...details, blocked, opens_at: Object.fromEntries(later) },
  });
  return name;
}
