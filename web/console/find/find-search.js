// @ts-check
// Searches by booking reference, queue ticket, payment reference or seat. A query can match more than one of these, so
// each is tried. The server searches all current openings, and seats are searched at this device's venue.

import { STAFF_TICKET, referenceOf } from "../bookings/booking-actions.js";
import { ApiError, ignoreApiError } from "../shell/api-client.js";
import { queryString } from "../shell/opening-client.js";
import { extractCode, readCode } from "../door/door-code.js";
import { problemKind } from "../localization/problems.js";
import { formatDateTime, placeNames, showingName, formatShortTime } from "../localization/localization.js";
import { groupBy } from "../widgets/group-by.js";
import { findSeatsByName } from "../hall/seat-search.js";
import { hasManyShowings, matchingShowings } from "../showings/showing-search.js";
import { messages } from "./messages/find.messages.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("../shell/opening-client.js").OpeningClient} OpeningClient
 * @typedef {import("../bookings/booking-actions.js").Booking} Booking
 * @typedef {{name: string, how: string, namesSeats?: boolean, ticket: string, channel?: string | null, booking?: string, payment?: string, reference?: string | null, formerReference?: string | null}} Match
 *   A search result. `name` is its title and `how` its subtitle. With `namesSeats`, that lists a booking's seats.
 * @typedef {{client: OpeningClient, named: {title: string, titles?: Record<string, string>}, byId: Match[], others: Match[]}} OpeningMatches
 */

export const MAX_MATCHES = 20;
const MAX_SEARCHED_SHOWINGS = 42;

/** Treats a malformed or unknown id as no match, and rethrows all other errors. @param {unknown} error */
function nullIfNotFound(error) {
  if (error instanceof ApiError && [400, 404, 422].includes(error.status)) return null;
  throw error;
}

/** @param {OpeningClient} client @param {string} list @param {import("../shell/shell.js").QueryParams} filter @returns {Promise<any[]>} */
const fetchListRows = async (client, list, filter) =>
  (await client.fresh(`/${list}`, { limit: MAX_MATCHES, ...filter }).catch(nullIfNotFound))?.[list] ?? [];

/** Converts a booking or refund row to a search result.
 * @param {Booking | import("../shell/shell.js").Schemas["ListedRefund"]} row @returns {Match} */
const toSearchResult = (
  { reference, ticket, channel, booking, places, payment_reference: payment },
  description = "",
) => ({
  name: reference ?? payment,
  how: description || placeNames(places),
  namesSeats: !description,
  ticket,
  channel,
  booking,
  payment,
  reference,
});

/** @param {OpeningClient} client @param {string} text @param {string} [description] */
async function searchByBooking(client, text, description) {
  const found = await client.fresh(`/bookings/${encodeURIComponent(text)}`).catch(nullIfNotFound);
  if (!found?.booking) return [];
  // Look the booking up in the bookings list too, because only that list includes its queue ticket.
  const rows = await fetchListRows(
    client,
    "bookings",
    found.reference ? { reference: found.reference } : { payment_reference: found.payment_reference, limit: null },
  );
  return rows.filter((row) => referenceOf(row) === referenceOf(found)).map((row) => toSearchResult(row, description));
}

/** @param {OpeningClient} client @param {string} text */
async function searchByPayment(client, text) {
  const rows = await Promise.all(
    ["bookings", "refunds"].map((list) => fetchListRows(client, list, { payment_reference: text })),
  );
  return rows.flat().map((row) => toSearchResult(row));
}

/** @param {string} text A queue ticket as staff typed it @returns {Match} */
function visitorMatch(text) {
  const ticket = text.replace(/\s/g, "").toLowerCase();
  return { name: messages.visitor, how: ticket.slice(0, 12), ticket };
}

/** @param {OpeningClient} client @param {string} text @returns {Promise<Match[]>} */
async function searchByTicket(client, text) {
  const { ticket } = visitorMatch(text);
  const history =
    /^[0-9a-f]{64}$/.test(ticket) &&
    ticket !== STAFF_TICKET &&
    !client.isVenueOnly &&
    (await client.fresh(`/tickets/${ticket}/history`).catch(nullIfNotFound));
  return history ? [visitorMatch(text)] : [];
}

/** Search results for a seat's current booking and its former holders.
 * @param {OpeningClient} client @param {import("../shell/shell.js").Showing} showing
 * @param {import("../hall/hall-drawing.js").Seat} seat */
async function matchesForSeat(client, showing, seat) {
  /** @type {import("../hall/seat-details.js").SeatDetails} */
  const { booking, history } = await client.fresh(`/showings/${showing.showing}/seats/${encodeURIComponent(seat.id)}`);
  const seatDescription = `${seat.label}, ${showingName(showing)}, ${formatDateTime(showing.starts_at, showing.time_zone)}`;
  const formerHolders = [...history]
    .reverse()
    .flatMap(({ ticket, channel, at }) =>
      ticket && !channel && ticket !== STAFF_TICKET && ticket !== booking?.ticket
        ? [{ name: messages.holderAt(formatShortTime(at, client.zone)), how: seatDescription, ticket }]
        : [],
    );

  // A sale of staff or of a channel has no visitor to lead to.
  const formerSales = history.flatMap(({ booking: id, ticket, channel }) =>
    id && id !== booking?.booking && (channel || ticket === STAFF_TICKET) ? [id] : [],
  );
  const latestSales = [...new Set(formerSales.reverse())].slice(0, MAX_MATCHES);
  const sales = await Promise.all(latestSales.map((id) => searchByBooking(client, id, seatDescription)));

  return [...(booking ? [toSearchResult(booking, seatDescription)] : []), ...sales.flat(), ...formerHolders];
}

/** Searches by seat. "G7" searches all showings, and "Hall 2 G7" only those that match "Hall 2". Each showing needs its
 * own requests, so in an opening with many showings, only the next few that match are searched.
 * @param {Shell} shell @param {OpeningClient} client @param {string} text */
async function searchBySeat(shell, client, text) {
  const words = text.split(/[\s,]+/);
  // Try every way of splitting the words into a showing's name followed by a seat's name.
  const readings = words.map((_, index) => {
    const showingText = words.slice(0, index).join(" ");
    return {
      seatText: words.slice(index).join(" "),
      showings: shell.venue.preferred(matchingShowings(client, showingText)),
    };
  });
  const narrowest = readings.findLast(({ showings }) => showings.length > 0)?.showings ?? [];
  const searched = hasManyShowings(client)
    ? narrowest.slice(0, MAX_SEARCHED_SHOWINGS)
    : new Set(readings.flatMap(({ showings }) => showings));
  const found = [];
  for (const showing of searched) {
    if (found.length >= MAX_MATCHES) break;
    const hall = await client.hall(showing.plan);
    const seats = readings.flatMap(({ showings, seatText }) =>
      showings.includes(showing) ? findSeatsByName(hall, seatText) : [],
    );
    for (const seat of new Set(seats)) {
      if (found.length < MAX_MATCHES) found.push(...(await matchesForSeat(client, showing, seat)));
    }
  }
  return found;
}

/** The URL parameters of a search. A scanned code or ticket link becomes its opening and booking reference, so that the
 * code never appears in the URL. Throws if the code is forged.
 * @param {Shell} shell @param {string} text */
export async function searchParams(shell, text) {
  const code = extractCode(text);
  const claims = await readCode(code, []);
  if (!claims) return { q: text };
  if (!shell.covers(claims.opening)) throw new ApiError(403, { type: "forbidden" });
  await shell.list
    .client(claims.opening)
    .command("POST", "/codes", { code })
    .catch((error) => {
      const isGenuine =
        error instanceof ApiError && ["booking-cancelled", "code-replaced"].includes(problemKind(error.document));
      if (!isGenuine) throw error;
    });
  return { q: claims.reference, opening: claims.opening };
}

/** Joins the openings' matches. If there are too many, each opening keeps its first ones.
 * @param {OpeningMatches[]} found */
function mergeMatches(found) {
  const all = [...groupBy(found, ({ client }) => client)].flatMap(([client, parts]) => {
    const matches = parts.flatMap(({ byId, others }) => [...byId, ...others]);
    const distinct = groupBy(matches, ({ booking, ticket }) => booking ?? ticket).values();
    return [...distinct].map(([match], rank) => ({ ...match, rank, client, named: parts[0].named }));
  });

  const kept = [...all].sort((a, b) => a.rank - b.rank).slice(0, MAX_MATCHES);
  return all.filter((match) => kept.includes(match));
}

/** @param {OpeningClient} client @param {string} text @returns {Promise<OpeningMatches>} */
async function searchOneOpening(client, text) {
  const [bookings, visitors, payments] = await Promise.all(
    [searchByBooking, searchByTicket, searchByPayment].map((finder) => finder(client, text)),
  );
  return { client, named: client.status, byId: [...bookings, ...visitors], others: payments };
}

/** @param {Shell} shell @param {OpeningClient} origin @param {string} text @returns {Promise<OpeningMatches[]>} */
async function searchAllOpenings({ desk, list, venue }, origin, text) {
  const query = queryString({ q: text, opening: origin.opening, venue: venue.name, after: list.after });
  /** @type {import("../shell/shell.js").Schemas["SearchDocument"]} */
  const { openings } = await desk.read(`/v1/search${query}`);

  return openings.map((it) => ({
    client: list.client(it.opening),
    named: it,
    byId: it.booking
      ? [{ ...toSearchResult(it.booking), formerReference: it.former_reference }]
      : it.has_visitor
        ? [visitorMatch(text)]
        : [],
    others: [...it.paid_bookings, ...it.refunds].map((row) => toSearchResult(row)),
  }));
}

/** Searches `origin` and all current openings. `isComplete` is false if one of them could not be searched.
 * @param {Shell} shell @param {OpeningClient} origin Its matches come first @param {string} text */
export async function search(shell, origin, text) {
  if (!origin.isLoaded) await origin.refresh();

  let isComplete = true;
  const skip = (/** @type {unknown} */ error) => {
    isComplete = false;
    return ignoreApiError(error);
  };

  // A search in a rehearsal must not lead staff to a real booking.
  const inAll = origin.status.rehearsal ? null : await searchAllOpenings(shell, origin, text).catch(skip);
  const found = inAll ?? [await searchOneOpening(origin, text)];

  // A seat search loads every plan, so skip it if the text matched a booking reference or a queue ticket.
  if (found.every(({ byId }) => byId.length === 0)) {
    const nearby = inAll?.length === 0 ? await shell.list.nearby().catch(skip) : null;
    const searches = [...new Set([origin, ...(nearby ?? [])])].map(async (client) => {
      const seats = searchBySeat(shell, client, text);
      const others = client === origin ? await seats : await seats.catch(skip);
      return { client, named: client.status, byId: [], others: others ?? [] };
    });
    found.push(...(await Promise.all(searches)));
  }
  return { matches: mergeMatches(found), isComplete };
}
