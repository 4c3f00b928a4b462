// @ts-check
// Prices and saves a showing that staff add by hand, in a hall that its opening may not have yet.

import { blocksFromOtherOpenings, layoutSource } from "./hall-uses.js";
import { isSameName } from "../hall/same-hall.js";
import { slug, uniqueId } from "../new-opening/draft.js";
import { priceListOf, withOverrides } from "../prices/fares.js";
import { isOverlap, timesOf } from "../schedule/occupancy.js";
import { sendRequests } from "../schedule/planned-requests.js";
import { checkShowings } from "../schedule/programme-checks.js";
import { PublishedHalls } from "../schedule/published-halls.js";
import { acceptsWarnings, noteElements } from "../schedule/schedule-warnings.js";
import { blockedSeats } from "../schedule/stated-halls.js";
import { acceptsDuplicates } from "../showings/external-ids.js";
import { formatDateTime, localizedTitle } from "../localization/localization.js";
import { wallClock } from "../localization/venue-time.js";
import { zoneOf } from "./day-layout.js";
import { uuid } from "../../shared/digest.js";
import { messages } from "./messages/venue-day.messages.js";

/**
 * @import { Price, PriceList, Prices } from "../prices/fares.js"
 * @import { Block } from "../schedule/stated-halls.js"
 * @import { OpeningClient } from "../shell/opening-client.js"
 * @import { Shell, Showing } from "../shell/shell.js"
 *
 * @typedef {object} ChosenHall A hall as a new showing would get it
 * @property {OpeningClient} opening The one that sells the showing
 * @property {import("../schedule/stated-halls.js").StatedHall} stated From the opening that gives the layout
 * @property {boolean} isNew Whether the selling opening lacks the hall
 * @property {import("../plans/plan-files.js").Plan} plan
 * @property {PriceList} standard
 * @property {Block[]} blocks Those from the venue's other openings
 *
 * @typedef {Omit<Showing, "showing" | "plan" | "hall" | "prices">} ShowingDetails
 */

/** @param {import("./hall-uses.js").VenueHall} hall @param {OpeningClient} opening @param {number} time
 * @returns {Promise<ChosenHall>} */
export async function chooseHall(hall, opening, time) {
  const source = layoutSource(hall, opening, time);
  const { client, stated } = source;
  const { seating, details } = await client.read(`/plans/${stated.plan}`);
  return {
    opening,
    stated,
    isNew: client !== opening,
    plan: { seating, details },
    standard: withOverrides(priceListOf({ seating, details }), stated.standard.prices),
    blocks: blocksFromOtherOpenings(hall, opening, source, seating),
  };
}

/** The names of a hall's price categories. The empty name stands for seats without one. @param {ChosenHall} hall */
export const categoriesOf = ({ standard }) => [...new Set(standard.categories.values())].sort();

/** The price that another showing suggests for a category. One price for all its seats suits any category.
 * @param {PriceList} model @param {string} category @returns {Price | undefined} */
export function suggestedPrice({ category_prices: prices }, category) {
  if (Object.hasOwn(prices, category)) return prices[category];

  const all = Object.values(prices);
  return all.every(({ amount }) => amount === all[0].amount) ? all[0] : undefined;
}

/** Prices for a hall, with those of another showing's ticket types that fit its categories.
 * @param {ChosenHall} hall @param {PriceList} model @param {Map<string, Price>} byCategory @returns {Required<Prices>} */
export function pricesLike(hall, model, byCategory) {
  const categories = categoriesOf(hall).filter(Boolean);
  const uncategorised = [...hall.standard.categories].filter(([, category]) => !category);
  /** @param {[string, Price | undefined][]} entries */
  const priced = (entries) => Object.fromEntries(entries.flatMap(([name, price]) => (price ? [[name, price]] : [])));

  const [first, ...reduced] = model.ticket_types;
  const fitting = reduced.flatMap((type) => {
    const entries = Object.entries(type.category_prices ?? {}).filter(([name]) => categories.includes(name));
    return entries.length > 0 ? { ...type, category_prices: priced(entries) } : [];
  });
  // An empty list would leave the plan's reduced prices in force.
  const onlyDefault = hall.isNew ? [] : hall.standard.ticket_types.slice(0, 1);

  return {
    category_prices: priced(categories.map((name) => [name, byCategory.get(name)])),
    seat_prices: priced(uncategorised.map(([seat]) => [seat, byCategory.get("")])),
    ticket_types: first ? [first, ...fitting] : onlyDefault,
  };
}

/** The hall's plan for an opening that lacks it. With its blocks in the plan, those seats are never on sale.
 * @param {ChosenHall} hall @param {Prices | null} prices @param {Block[]} blocks */
function copiedPlan({ plan, stated, standard }, prices, blocks) {
  const { category_prices, seat_prices, ticket_types } = prices ?? standard;
  // The times at which seats go on sale belong to the other opening's sale.
  const details = { ...plan.details, category_prices, seat_prices, ticket_types, opens_at: {} };
  return { seating: { ...plan.seating, name: stated.name }, details: { ...details, blocked: blockedSeats(blocks) } };
}

/** An id such as `hall-2-0316-1900`. @param {string} plan @param {ShowingDetails} details @param {Showing[]} taken */
function showingId(plan, details, taken) {
  const [, month, day, hour, minute] = wallClock(Date.parse(details.starts_at), zoneOf(details)).split(/[-T:]/);
  return uniqueId(
    `${slug(plan)}-${month}${day}-${hour}${minute}`,
    taken.map(({ showing }) => showing),
  );
}

/** Names the showings that use the hall at that time, because the server's warnings name only the new one.
 * @param {ChosenHall} hall @param {ShowingDetails} details @param {Showing[]} neighbours */
const clashLines = ({ stated }, details, neighbours) =>
  neighbours
    .filter((it) => !it.cancelled && isSameName(it.hall ?? it.plan, stated.name))
    .filter((it) => isOverlap(timesOf(it), timesOf(details)))
    .map((it) => messages.alreadyInHall(`${formatDateTime(it.starts_at, it.time_zone)} · ${localizedTitle(it)}`));

/**
 * Adds the showing, unless staff go back because of a warning. Returns whether it was added.
 * @param {Shell} shell @param {ChosenHall} hall @param {ShowingDetails} details
 * @param {Prices | null} prices Null for the hall's standard prices
 * @param {Block[]} blocks Those of `hall.blocks` that stay off sale
 * @param {Showing[]} neighbours The venue's showings in all openings
 */
export async function addShowing(shell, hall, details, prices, blocks, neighbours) {
  const { opening: client, stated, isNew } = hall;
  // An unused plan, such as that of a failed attempt, may already have the plain name.
  const plan = isNew ? `${slug(stated.plan).slice(0, 30)}-${uuid().slice(0, 8)}` : stated.plan;
  const { showings } = await client.fresh("/showings");
  const showing = { ...details, plan, showing: showingId(plan, details, showings) };
  if (!(await acceptsDuplicates(shell, client.opening, [showing]))) return false;

  // A hall's other plans are described too, so that the check finds overlaps with their showings.
  const names = new Map(showings.map((/** @type {Showing} */ it) => [it.plan, it.hall ?? ""]));
  const described = isNew
    ? [{ plan, name: stated.name, venue: details.venue ?? undefined, is_new: true }]
    : await new PublishedHalls(shell, client).describe(showings, [stated]);
  const others = [...names].filter(([id]) => id !== plan).map(([id, name]) => ({ plan: id, name }));
  const programme = { halls: [...described, ...others], showings, closes_at: client.status.closes_at };

  // The empty band asks for the hall's standard prices.
  const checked = { ...showing, ...(prices && !isNew ? { prices } : { band: "" }) };
  const { warnings, notes, requests } = await checkShowings(shell, client.opening, programme, [checked]);
  if (!(await acceptsWarnings(warnings, [showing], [], clashLines(hall, details, neighbours)))) return false;

  const path = `/showings/${showing.showing}`;
  const completed = requests.map((request) => {
    if (request.plan) return { ...request, body: copiedPlan(hall, prices, blocks) };
    if (request.path !== path) return request;
    return { ...request, body: { ...details, plan, prices: prices && !isNew ? prices : request.body.prices } };
  });
  const stage = Math.max(...requests.map((request) => request.stage)) + 1;
  /** @type {import("../schedule/programme-checks.js").PlannedRequest[]} */
  const blocking = (isNew ? [] : blocks).map(({ seats, reason }) => ({
    stage,
    method: "PATCH",
    path: `${path}/seats`,
    purpose: "seats",
    body: { block: seats.map(({ seat }) => seat), reason },
  }));

  const done = [messages.showingAdded, ...noteElements(notes).map((note) => note.textContent)].join(" ");
  return sendRequests(shell, client.opening, [...completed, ...blocking], done);
}
