// @ts-check
// Prices and saves a showing that staff add by hand, in a hall that its opening may not have yet.

import { blocksFromOtherOpenings, layoutSource } from "./hall-uses.js";
import { slug, uniqueId } from "../new-opening/draft.js";
import { priceListOf, withOverrides } from "../prices/fares.js";
import { plannedShowings, savesShowings, sendRequests } from "../schedule/planned-requests.js";
import { checkShowings } from "../schedule/programme-checks.js";
import { PublishedHalls } from "../schedule/published-halls.js";
import { acceptsWarnings } from "../schedule/schedule-warnings.js";
import { blockedSeats, inScope, outOfServiceFacts, standardOn } from "../schedule/stated-halls.js";
import { acceptsDuplicates } from "../showings/external-ids.js";
import { overlapText } from "../localization/overlap-text.js";
import { wallClock } from "../localization/venue-time.js";
import { openingName } from "./day-chart.js";
import { dayAt, zoneOf } from "./day-layout.js";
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
 * @property {PriceList} standard That of the showing's day
 * @property {Block[]} blocks Those from the venue's other openings
 *
 * @typedef {Omit<Showing, "showing" | "plan" | "hall" | "prices">} ShowingDetails
 * @typedef {{prices: Prices, price_basis: import("../prices/fares.js").PriceBasis}} ShowingPrices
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
    standard: withOverrides(priceListOf({ seating, details }), standardOn(stated, dayAt(time, zoneOf(stated)))),
    blocks: blocksFromOtherOpenings(hall, opening, source, seating),
  };
}

/** The names of a hall's price categories. The empty name stands for seats without one. @param {ChosenHall} hall */
export const categoriesOf = ({ standard }) => [...new Set(standard.categories.values())].sort();

/** The price that another showing suggests for a category. One price for all its seats suits any category.
 * @param {Required<Prices>} model @param {string} category @returns {Price | undefined} */
export function suggestedPrice({ category_prices: prices }, category) {
  if (Object.hasOwn(prices, category)) return prices[category];

  const all = Object.values(prices);
  return all.every(({ amount }) => amount === all[0].amount) ? all[0] : undefined;
}

/** Prices for a hall, with those of another showing's ticket types that fit its categories.
 * @param {ChosenHall} hall @param {Required<Prices>} model @param {Map<string, Price>} byCategory @returns {Required<Prices>} */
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

/** The hall's plan for an opening that lacks it.
 * @param {ChosenHall} hall @param {Prices | null} prices @param {Block[]} blocks */
function copiedPlan({ plan, stated, standard }, prices, blocks) {
  const { category_prices, seat_prices, ticket_types } = prices ?? standard;
  // The times at which seats go on sale belong to the other opening's sale.
  const details = { ...plan.details, category_prices, seat_prices, ticket_types, opens_at: {} };
  return {
    seating: { ...plan.seating, name: stated.name },
    details: { ...details, blocked: blockedSeats(inScope(blocks, "layout")) },
  };
}

/** An id such as `hall-2-0316-1900`. @param {string} plan @param {ShowingDetails} details @param {Showing[]} taken */
function showingId(plan, details, taken) {
  const [, month, day, hour, minute] = wallClock(Date.parse(details.starts_at), zoneOf(details)).split(/[-T:]/);
  return uniqueId(
    `${slug(plan)}-${month}${day}-${hour}${minute}`,
    taken.map(({ showing }) => showing),
  );
}

/** The requests that keep `blocks` off sale. Seats go out of service before the showing exists, so it never sells them.
 * @param {ChosenHall} hall @param {ShowingDetails & {showing: string, plan: string}} showing @param {Block[]} blocks
 * @param {number} stage That of the request that adds the showing
 * @returns {import("../schedule/programme-checks.js").PlannedRequest[]} */
function blockingRequests({ isNew, stated }, showing, blocks, stage) {
  const { plan, venue, region, time_zone } = showing;
  const places = isNew || stated.is_spare ? [{ plan, venue, region, time_zone }] : [];
  const facts = outOfServiceFacts(showing, blocks);
  const outOfService = { stage: stage - 1, method: "PATCH", path: "/halls", body: { places, out_of_service: facts } };

  // The server hides a plan's label from fans once staff have given exactly that text as a reason.
  const inShowing = (isNew ? [] : inScope(blocks, "layout")).map(({ seats, reason }) => ({
    stage: stage + 1,
    method: "PATCH",
    path: `/showings/${showing.showing}/seats`,
    body: { block: seats.map(({ seat }) => seat), reason: messages.blockedInOtherPlan(reason) },
  }));
  return facts.length > 0 ? [outOfService, ...inShowing] : inShowing;
}

/**
 * Adds the showing, unless its hall is in use or staff go back because of a warning. Returns whether it was added.
 * @param {Shell} shell @param {ChosenHall} hall @param {ShowingDetails} details
 * @param {ShowingPrices | null} entered Null for the hall's standard prices
 * @param {Block[]} blocks Those of `hall.blocks` that stay off sale
 */
export async function addShowing(shell, hall, details, entered, blocks) {
  const { opening: client, stated, isNew } = hall;
  // A hall that is new to the opening gets the entered prices as its standard.
  const own = isNew ? null : entered;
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
  const { closes_at, rehearsal } = client.status;
  const programme = { halls: [...described, ...others], showings, closes_at, rehearsal };

  // The empty band asks for the hall's standard prices. A named one keeps the amounts that the form has shown.
  const band = typeof own?.price_basis === "object" ? own.price_basis.band : undefined;
  const checked = { ...showing, ...own, band: own ? band : "" };
  const { warnings, overlaps, requests } = await checkShowings(shell, client.opening, programme, [checked]);
  if (overlaps.length > 0) {
    shell.tell(overlapText(overlaps), true);
    return false;
  }
  if (!(await acceptsWarnings(warnings, [showing]))) return false;

  const [planned] = plannedShowings(requests).add;
  const add = [
    { ...showing, ends_at: planned.ends_at, ...(own ?? { prices: planned.prices, price_basis: "standard" }) },
  ];
  const completed = requests.flatMap((request) => {
    if (request.plan) return { ...request, body: copiedPlan(hall, entered?.prices ?? null, blocks) };
    if (!savesShowings(request)) return request;
    return [{ ...request, body: { add } }, ...blockingRequests(hall, showing, blocks, request.stage)];
  });
  const done = messages.showingAdded(openingName(shell, client.opening));
  return sendRequests(shell, client.opening, completed, done);
}
