// @ts-check
// Searches by booking reference, queue ticket, payment reference or seat. A query can match more than one of these, so
// each is tried.

import { STAFF_TICKET, referenceOf } from "../bookings/booking-actions.js";
import { ApiError } from "../shell/api-client.js";
import { extractCode, readCode } from "../door/door-code.js";
import { problemKind } from "../localization/problems.js";
import { formatDateTime, placeNames, showingName, formatShortTime } from "../localization/localization.js";
import { findSeatsByName } from "../hall/seat-search.js";
import { listedShowings, matchingShowings } from "../showings/showing-search.js";
import { messages } from "./messages/find.messages.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("../bookings/booking-actions.js").Booking} Booking
 * @typedef {{name: string, how: string, ticket: string, channel?: string | null, booking?: string, payment?: string, reference?: string | null}} Match
 *   A search result. `name` is its title and `how` its subtitle.
 */

export const MAX_MATCHES = 20;

/** Treats a malformed or unknown id as no match, and rethrows all other errors. @param {unknown} error */
function nullIfNotFound(error) {
  if (error instanceof ApiError && [400, 404, 422].includes(error.status)) return null;
  throw error;
}

/** @param {Shell} shell @param {string} list @param {import("../shell/shell.js").QueryParams} filter @returns {Promise<any[]>} */
const fetchListRows = async (shell, list, filter) =>
  (await shell.fresh(`/${list}`, { limit: MAX_MATCHES, ...filter }).catch(nullIfNotFound))?.[list] ?? [];

/** Converts a booking or refund row to a search result. @param {Booking} row @returns {Match} */
const toSearchResult = (
  { reference, ticket, channel, booking, places, payment_reference: payment },
  description = placeNames(places),
) => ({ name: reference ?? payment, how: description, ticket, channel, booking, payment, reference });

/** @param {Shell} shell @param {string} text */
async function searchByBooking(shell, text) {
  const found = await shell.fresh(`/bookings/${encodeURIComponent(text)}`).catch(nullIfNotFound);
  if (!found?.booking) return [];
  // Look the booking up in the bookings list too, because only that list includes its queue ticket.
  const rows = await fetchListRows(
    shell,
    "bookings",
    found.reference ? { reference: found.reference } : { payment_reference: found.payment_reference, limit: null },
  );
  return rows.filter((row) => referenceOf(row) === referenceOf(found)).map((row) => toSearchResult(row));
}

/** @param {Shell} shell @param {string} text */
async function searchByPayment(shell, text) {
  const rows = await Promise.all(
    ["bookings", "refunds"].map((list) => fetchListRows(shell, list, { payment_reference: text })),
  );
  return rows.flat().map((row) => toSearchResult(row));
}

/** @param {Shell} shell @param {string} text @returns {Promise<Match[]>} */
async function searchByTicket(shell, text) {
  const ticket = text.replace(/\s/g, "").toLowerCase();
  const history =
    /^[0-9a-f]{64}$/.test(ticket) &&
    ticket !== STAFF_TICKET &&
    (await shell.fresh(`/tickets/${ticket}/history`).catch(nullIfNotFound));
  return history ? [{ name: messages.visitor, how: ticket.slice(0, 12), ticket }] : [];
}

/** Search results for a seat's current booking and its former holders.
 * @param {Shell} shell @param {import("../shell/shell.js").Showing} showing
 * @param {import("../hall/hall-drawing.js").Seat} seat */
async function matchesForSeat(shell, showing, seat) {
  /** @type {import("../hall/seat-panel.js").SeatDetails} */
  const { booking, history } = await shell.fresh(`/showings/${showing.showing}/seats/${encodeURIComponent(seat.id)}`);
  const seatDescription = `${seat.label}, ${showingName(showing)}, ${formatDateTime(showing.starts_at, showing.time_zone)}`;
  const formerHolders = history
    .toReversed()
    .flatMap(({ ticket, channel, at }) =>
      ticket && !channel && ticket !== STAFF_TICKET && ticket !== booking?.ticket
        ? [{ name: messages.holderAt(formatShortTime(at, shell.zone)), how: seatDescription, ticket }]
        : [],
    );
  return [...(booking ? [toSearchResult(booking, seatDescription)] : []), ...formerHolders];
}

/** Searches by seat. "G7" searches all showings, and "Hall 2 G7" only those that match "Hall 2". Each showing needs its
 * own requests, so in an opening with many showings, only the next few that match are searched.
 * @param {Shell} shell @param {string} text */
async function searchBySeat(shell, text) {
  const words = text.split(/[\s,]+/);
  // Try every way of splitting the words into a showing's name followed by a seat's name.
  const readings = words.map((_, index) => {
    const showingText = words.slice(0, index).join(" ");
    return { showingText, seatText: words.slice(index).join(" "), showings: matchingShowings(shell, showingText) };
  });
  const narrowest = readings.findLast(({ showings }) => showings.length > 0);
  const found = [];
  for (const showing of listedShowings(shell, null, narrowest?.showingText ?? "")) {
    if (found.length >= MAX_MATCHES) break;
    const hall = await shell.hall(showing.plan);
    const seats = readings.flatMap(({ showings, seatText }) =>
      showings.includes(showing) ? findSeatsByName(hall, seatText) : [],
    );
    for (const seat of new Set(seats)) {
      if (found.length < MAX_MATCHES) found.push(...(await matchesForSeat(shell, showing, seat)));
    }
  }
  return found;
}

/** Converts a scanned code or ticket link to its booking reference, so that the code never appears in the URL. Returns
 * other text unchanged. Throws if the code is forged or was replaced.
 * @param {Shell} shell @param {string} text */
export async function resolveScannedCode(shell, text) {
  const code = extractCode(text);
  const claims = await readCode(code, []);
  if (!claims) return text;
  await shell.command("POST", "/codes", { code }).catch((error) => {
    if (!(error instanceof ApiError && problemKind(error.document) === "booking-cancelled")) throw error;
  });
  return claims.reference;
}

/** @param {Shell} shell @param {string} text @returns {Promise<Match[]>} */
export async function search(shell, text) {
  const [bookings, visitors, payments] = await Promise.all(
    [searchByBooking, searchByTicket, searchByPayment].map((finder) => finder(shell, text)),
  );
  // A seat search loads every plan, so skip it if the text matched a booking reference or a queue ticket.
  const exactMatches = [...bookings, ...visitors];
  /** @type {Match[]} */
  const all = [...exactMatches, ...payments, ...(exactMatches.length > 0 ? [] : await searchBySeat(shell, text))];
  const idOf = (/** @type {Match} */ { booking, ticket }) => booking ?? ticket;
  return all
    .filter((match, index) => all.findIndex((other) => idOf(other) === idOf(match)) === index)
    .slice(0, MAX_MATCHES);
}
