// @ts-check
// Changes the prices of a published opening's halls, and offers a new standard to the other openings.

import { ApiError } from "../shell/api-client.js";
import { hallKey, isSameVenue } from "../hall/same-hall.js";
import { bandChangeTexts, bandChanges, usedBands } from "./band-changes.js";
import { hasSameAmounts } from "./price-texts.js";
import { rememberBands } from "./remembered-bands.js";
import { dayAt, dayOf, zoneOf } from "../programme/day-layout.js";
import { sendRequests } from "../schedule/planned-requests.js";
import { checkProgramme } from "../schedule/programme-checks.js";
import { PublishedHalls } from "../schedule/published-halls.js";
import { standardChangeText } from "../schedule/sale-summary.js";
import { placeName, standardOn, statedHalls } from "../schedule/stated-halls.js";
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
 * @import { BandChange, TypedBands } from "./band-changes.js"
 * @import { Prices } from "./fares.js"
 * @import { StatedHall } from "../schedule/stated-halls.js"
 */
/**
 * @typedef {object} PriceChange
 * @property {StatedHall} hall
 * @property {Prices} prices
 * @property {string[]} [showings]
 * @property {"own" | "standard"} [price_basis] That of `showings`, unless the standard changes
 * @property {boolean} [resets_seat_prices]
 * @property {boolean} [from_now_on] Whether `prices` become the standard
 * @property {string} [from] The first business day of the new standard
 * @property {BandChange[]} [bands]
 */

/** @param {{name: string, venue?: string}} one @param {{name: string, venue?: string}} other */
export const isSameRoom = (one, other) =>
  isSameVenue(one.venue, other.venue) && hallKey(one.name) === hallKey(other.name);

/** @param {BandChange[]} bands */
const newBandPrices = (bands) => Object.fromEntries(bands.map(({ name, after }) => [name, after]));

/** Describes a hall's new standard prices, and what they do to its bands.
 * @param {OpeningClient} opening @param {StatedHall} hall @param {Prices} prices @param {string} from
 * @param {TypedBands | null} typed Null if the bands keep their prices */
export async function standardChange(opening, hall, prices, from, typed) {
  const standard = { before: standardOn(hall, from), after: prices };
  const plan = typed && (await opening.plan(hall.plan)).prices;
  const bands = plan && bandChanges(usedBands(hall, plan, opening.showings, from, opening.now()), standard, typed);
  return { hall, prices, from, from_now_on: true, bands: bands ?? undefined };
}

/** Stores changed bands with their new standard, so that the next import and the next opening do not use the old ones.
 * @param {string} opening @param {PriceChange[]} changes */
export const rememberChangedBands = (opening, changes) =>
  rememberBands(
    opening,
    Object.fromEntries(
      changes.flatMap(({ hall, prices, bands }) =>
        bands?.length ? [[hall.plan, { ...newBandPrices(bands), "": prices }]] : [],
      ),
    ),
  );

/** @param {Shell} shell @param {OpeningClient} opening @param {PriceChange[]} changes
 * @returns {Promise<import("../schedule/programme-checks.js").PlannedRequest[]>} */
export async function planPriceChanges(shell, opening, changes) {
  const { showings } = await opening.fresh("/showings");
  const halls = await new PublishedHalls(shell, opening).describe(
    showings,
    changes.map(({ hall }) => hall),
  );
  const priceChanges = changes.map(({ hall: { plan, venue }, bands, ...change }) => ({
    plan,
    venue,
    bands: bands && newBandPrices(bands),
    ...change,
  }));
  return (await checkProgramme(shell, { programme: { halls, showings }, price_changes: priceChanges })).requests;
}

/** Finds the halls of `changes` that have other standard prices in another opening.
 * @param {Shell} shell @param {OpeningClient} own @param {StandardChange[]} changes
 * @param {TypedBands | null} typed */
async function findElsewhere(shell, own, changes, typed) {
  const openings = [];
  for (const venue of new Set(changes.map((change) => change.venue ?? "")))
    openings.push(...(await shell.list.current(venue, { reload: true })));

  const found = [];
  for (const opening of new Set(openings)) {
    if (opening.opening === own.opening || opening.status.state === "closed") continue;
    if (!shell.may("manage", opening.opening)) continue;

    for (const hall of await statedHalls(opening)) {
      const change = changes.find((candidate) => isSameRoom(candidate, hall));
      if (!change) continue;

      const today = dayAt(shell.now(), zoneOf(hall));
      const { from = today, after } = change;
      const before = standardOn(hall, from);
      const endsEarlier = from > today && opening.showings.every((showing) => dayOf(showing) < from);
      if (endsEarlier || hasSameAmounts(before, after)) continue;

      const priceChange = await standardChange(opening, hall, after, from, typed);
      const texts = [standardChangeText({ ...change, before }), ...bandChangeTexts(priceChange.bands ?? [])];
      found.push({ opening, hall, priceChange, text: texts.join(" · ") });
    }
  }
  return found;
}

/** Returns whether there was anything to offer.
 * @param {Shell} shell @param {OpeningClient} own @param {StandardChange[]} changes
 * @param {TypedBands | null} [typed] Set if the bands change too */
export async function offerToOtherOpenings(shell, own, changes, typed = null) {
  // What staff try out in a rehearsal must not change a real sale. A new opening may have no status yet.
  if (changes.length === 0 || own.status?.rehearsal) return false;
  const found = await findElsewhere(shell, own, changes, typed).catch(async (error) => {
    if (!(error instanceof ApiError)) throw error;
    await infoDialog(messages.otherOpeningsUnread, []);
    return [];
  });
  if (found.length === 0) return false;

  const choices = [...groupBy(found, ({ opening, text }) => `${opening.opening} ${text}`).values()].map((halls) => {
    const [{ opening, text }] = halls;
    const checkbox = html("input", { type: "checkbox", name: "other-opening", value: opening.opening });
    const names = shortList(halls.map(({ hall }) => placeName(hall)));
    const label = `${localizedTitle(opening.status)} (${opening.opening}), ${names}: ${text}`;
    return { halls, checkbox, field: html("label", { class: "tick" }, checkbox, label) };
  });
  const requireOne = () =>
    choices[0].checkbox.setCustomValidity(choices.some(({ checkbox }) => checkbox.checked) ? "" : messages.tickOpening);
  for (const { checkbox } of choices) checkbox.addEventListener("input", requireOne);
  requireOne();

  const isConfirmed = await confirmDialog({
    title: messages.otherOpeningsTitle,
    lines: [messages.otherOpeningsHint],
    fields: choices.map(({ field }) => field),
    no: messages.leaveOtherOpenings,
    yes: messages.changeOtherOpenings,
  });

  const chosen = choices.flatMap(({ halls, checkbox }) => (isConfirmed && checkbox.checked ? halls : []));
  for (const [opening, halls] of groupBy(chosen, (it) => it.opening)) {
    const priceChanges = halls.map(({ priceChange }) => priceChange);
    const requests = await planPriceChanges(shell, opening, priceChanges);
    if (!(await sendRequests(shell, opening.opening, requests, messages.otherOpeningChanged(opening.opening)))) break;
    await rememberChangedBands(opening.opening, priceChanges);
  }
  return true;
}
