// @ts-check
// Changes the prices of a published opening's halls, and offers a new standard to the other openings.

import { ApiError } from "../shell/api-client.js";
import { hallKey, isSameVenue } from "../hall/same-hall.js";
import { hasSameAmounts } from "./price-texts.js";
import { sendRequests } from "../schedule/planned-requests.js";
import { checkProgramme } from "../schedule/programme-checks.js";
import { PublishedHalls } from "../schedule/published-halls.js";
import { standardChangeText } from "../schedule/sale-summary.js";
import { placeName, statedHalls } from "../schedule/stated-halls.js";
import { confirmDialog, infoDialog } from "../widgets/dialogs.js";
import { groupBy } from "../widgets/group-by.js";
import { shortList } from "../widgets/long-lists.js";
import { html } from "../widgets/markup.js";
import { localizedTitle } from "../localization/localization.js";
import { messages } from "./messages/prices.messages.js";

/**
 * @import { Shell } from "../shell/shell.js"
 * @import { OpeningClient } from "../shell/opening-client.js"
 * @import { StandardChange } from "../schedule/sale-summary.js"
 * @import { StatedHall } from "../schedule/stated-halls.js"
 */
/** @typedef {{hall: StatedHall, prices: import("./fares.js").Prices, showings?: string[], from_now_on: boolean, resets_seat_prices?: boolean}} PriceChange */

/** @param {{name: string, venue?: string}} one @param {{name: string, venue?: string}} other */
export const isSameRoom = (one, other) =>
  isSameVenue(one.venue, other.venue) && hallKey(one.name) === hallKey(other.name);

/** @param {Shell} shell @param {OpeningClient} opening @param {PriceChange[]} changes
 * @returns {Promise<import("../schedule/programme-checks.js").PlannedRequest[]>} */
export async function planPriceChanges(shell, opening, changes) {
  const { showings } = await opening.fresh("/showings");
  const halls = await new PublishedHalls(shell, opening).describe(
    showings,
    changes.map(({ hall }) => hall),
  );
  const priceChanges = changes.map(({ hall: { plan, venue }, ...change }) => ({ plan, venue, ...change }));
  return (await checkProgramme(shell, { programme: { halls, showings }, price_changes: priceChanges })).requests;
}

/** Finds the halls of `changes` that have other standard prices in another opening.
 * @param {Shell} shell @param {OpeningClient} own @param {StandardChange[]} changes */
async function findElsewhere(shell, own, changes) {
  const openings = [];
  for (const venue of new Set(changes.map((change) => change.venue ?? "")))
    openings.push(...(await shell.list.current(venue, { reload: true })));

  const found = [];
  for (const opening of new Set(openings)) {
    if (opening.opening === own.opening || opening.status.state === "closed") continue;
    if (!shell.may("manage", opening.opening)) continue;

    for (const hall of await statedHalls(opening)) {
      const change = changes.find((candidate) => isSameRoom(candidate, hall));
      if (!change || hasSameAmounts(hall.standard.prices, change.after)) continue;
      found.push({
        opening,
        hall,
        prices: change.after,
        text: standardChangeText({ ...change, before: hall.standard.prices }),
      });
    }
  }
  return found;
}

/** @param {Shell} shell @param {OpeningClient} own @param {StandardChange[]} changes */
export async function offerToOtherOpenings(shell, own, changes) {
  // What staff try out in a rehearsal must not change a real sale.
  if (changes.length === 0 || own.status.rehearsal) return;
  const found = await findElsewhere(shell, own, changes).catch(async (error) => {
    if (!(error instanceof ApiError)) throw error;
    await infoDialog(messages.otherOpeningsUnread, []);
    return [];
  });
  if (found.length === 0) return;

  const choices = [...groupBy(found, ({ opening, text }) => `${opening.opening} ${text}`).values()].map((halls) => {
    const [{ opening, text }] = halls;
    const checkbox = html("input", { type: "checkbox", name: "other-opening", value: opening.opening });
    const names = shortList(halls.map(({ hall }) => placeName(hall)));
    const label = `${localizedTitle(opening.status)} (${opening.opening}), ${names}: ${text}`;
    return { halls, checkbox, field: html("label", { class: "tick" }, checkbox, label) };
  });
  const isConfirmed = await confirmDialog({
    title: messages.otherOpeningsTitle,
    lines: [messages.otherOpeningsHint],
    fields: choices.map(({ field }) => field),
    no: messages.leaveOtherOpenings,
    yes: messages.changeOtherOpenings,
  });

  const chosen = choices.flatMap(({ halls, checkbox }) => (isConfirmed && checkbox.checked ? halls : []));
  for (const [opening, halls] of groupBy(chosen, (it) => it.opening)) {
    const requests = await planPriceChanges(
      shell,
      opening,
      halls.map(({ hall, prices }) => ({ hall, prices, from_now_on: true })),
    );
    if (!(await sendRequests(shell, opening.opening, requests, messages.otherOpeningChanged(opening.opening)))) return;
  }
}
