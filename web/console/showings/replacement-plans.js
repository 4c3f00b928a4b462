// @ts-check
// Gives a showing another plan, without losing its hall's blocked seats and standard prices.

import { planPriceChanges } from "../prices/standard-prices.js";
import { sendRequests } from "../schedule/planned-requests.js";
import { blockedSeats, blocksIn, hallFinder, statedHalls } from "../schedule/stated-halls.js";
import { uuid } from "../../shared/digest.js";
import { messages } from "./messages/showings.messages.js";

/** @import { Plan } from "../plans/plan-files.js" */
/** @import { Shell, Showing } from "../shell/shell.js" */

/** Finds a showing's blocked seats in its new plan. @param {Shell} shell @param {Showing} showing @param {Plan} plan */
export async function blocksInNewPlan(shell, showing, { seating }) {
  const { blocks = [] } = hallFinder(await statedHalls(shell.selected))(showing) ?? {};
  const own = blocks.filter(({ scope, showing: only }) => scope !== "released" && (!only || only === showing.showing));
  return blocksIn({ seating }, own);
}

/** Uploads a plan under a new name, since plans are immutable, and returns the name. An unsold showing's seats are
 * reset to its new plan, so that gets the blocks.
 * @param {Shell} shell @param {Showing} showing @param {Plan} plan */
export async function addPlan(shell, showing, plan) {
  const { seating, details } = plan;
  const { matched } = await blocksInNewPlan(shell, showing, plan);
  const blocked = { ...details.blocked, ...blockedSeats(matched) };
  const later = Object.entries(details.opens_at ?? {}).filter(([seat]) => !Object.hasOwn(blocked, seat));

  const name = `${showing.showing.slice(0, 50)}-${uuid().slice(0, 8)}`;
  await shell.command("PUT", `/plans/${name}`, {
    seating,
    details: { ...details, blocked, opens_at: Object.fromEntries(later) },
  });
  return name;
}

/** Records the standard prices under a hall's new name, unless that hall has some already.
 * @param {Shell} shell @param {string} plan @param {import("../prices/fares.js").Prices} prices */
export async function keepStandard(shell, plan, prices) {
  const opening = shell.selected;
  const hall = hallFinder(await statedHalls(opening))({ plan });
  if (hall?.standard.source !== "plan") return;

  const requests = await planPriceChanges(shell, opening, [{ hall, prices, from_now_on: true }]);
  const records = requests.filter(({ purpose }) => purpose === "record");
  if (records.length > 0) await sendRequests(shell, opening.opening, records, messages.showingUpdated);
}
