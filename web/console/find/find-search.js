// @ts-check
// Whom somebody means by a reference, a ticket, a payment or a seat. A text can be more
// than one of these, so each is tried.

import { HOUSE, referenceOf } from "../bookings/booking-actions.js";
import { Refused } from "../shell/api-client.js";
import { codeIn, readCode } from "../door/door-code.js";
import { kindOf } from "../localization/problems.js";
import { moment, placeNames, say, showingName, when } from "../localization/localization.js";
import { seatsCalled } from "../hall/seat-search.js";
import { hasMany, listed as listedShowings } from "../showings/showing-search.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("../bookings/booking-actions.js").Booking} Booking
 * @typedef {{name: string, how: string, ticket: string, booking?: string, payment?: string, reference?: string | null}} Match
 */

export const MOST = 20;

/** What cannot be such a thing finds nothing; a service that fails is another matter. @param {unknown} fault */
function nothing(fault) {
  if (fault instanceof Refused && [400, 404, 422].includes(fault.status)) return null;
  throw fault;
}

/** @param {Shell} shell @param {string} list @param {import("../shell/shell.js").Asked} filter @returns {Promise<any[]>} */
const listed = async (shell, list, filter) => (await shell.fresh(`/${list}`, { limit: MOST, ...filter }).catch(nothing))?.[list] ?? [];

/** A booking, or the refund of one. @param {Booking} row @returns {Match} */
const matchOf = ({ reference, ticket, booking, places, payment_reference: payment }, how = placeNames(places)) =>
  ({ name: reference ?? payment, how, ticket, booking, payment, reference });

/** @param {Shell} shell @param {string} text */
async function byBooking(shell, text) {
  const found = await shell.fresh(`/bookings/${encodeURIComponent(text)}`).catch(nothing);
  if (!found?.booking) return [];
  // Only the list says whose it is.
  const rows = await listed(shell, "bookings", found.reference ? { reference: found.reference }
    : { payment_reference: found.payment_reference, limit: null });
  return rows.filter((row) => referenceOf(row) === referenceOf(found)).map((row) => matchOf(row));
}

/** @param {Shell} shell @param {string} text */
async function byPayment(shell, text) {
  const rows = await Promise.all(["bookings", "refunds"].map((list) => listed(shell, list, { payment_reference: text })));
  return rows.flat().map((row) => matchOf(row));
}

/** @param {Shell} shell @param {string} text @returns {Promise<Match[]>} */
async function byTicket(shell, text) {
  const ticket = text.replace(/\s/g, "").toLowerCase();
  const history = /^[0-9a-f]{64}$/.test(ticket) && ticket !== HOUSE && await shell.fresh(`/tickets/${ticket}/history`).catch(nothing);
  return history ? [{ name: say("A visitor", "방문자"), how: ticket.slice(0, 12), ticket }] : [];
}

/** Who has a seat, and who had it.
 * @param {Shell} shell @param {import("../shell/shell.js").Showing} showing @param {import("../hall/hall-drawing.js").Seat} seat */
async function ofSeat(shell, showing, seat) {
  /** @type {import("../hall/seat-panel.js").Told} */
  const { booking, history } = await shell.fresh(`/showings/${showing.showing}/seats/${encodeURIComponent(seat.id)}`);
  const where = `${seat.label}, ${showingName(showing)}, ${moment(showing.starts_at, showing.time_zone)}`;
  const earlier = history.toReversed().flatMap(({ ticket, at }) => (ticket && ticket !== HOUSE && ticket !== booking?.ticket
    ? [{ name: say(`Who had it at ${when(at, shell.zone)}`, `${when(at, shell.zone)}의 방문자`), how: where, ticket }] : []));
  return [...(booking ? [matchOf(booking, where)] : []), ...earlier];
}

/** "G7" in every showing, "Hongdae G7" in those whose title or venue has the words before the seat.
 * Each showing costs requests, so of thousands only the next ones that match are searched.
 * @param {Shell} shell @param {string} text */
async function bySeat(shell, text) {
  const words = text.split(/[\s,]+/);
  const found = [];
  const before = words.map((_, at) => words.slice(0, at).join(" ")).reverse();
  const candidates = hasMany(shell) ? before.map((some) => listedShowings(shell, null, some)).find(({ length }) => length > 0) ?? [] : shell.showings;
  for (const showing of candidates) {
    if (found.length >= MOST) break;
    const title = [showing.showing, showing.title, showing.venue, ...Object.values(showing.titles ?? {})].join(" ").toLowerCase();
    const hall = await shell.hall(showing.plan);
    const seats = words.flatMap((_, at) => (words.slice(0, at).every((word) => title.includes(word.toLowerCase()))
      ? seatsCalled(hall, words.slice(at).join(" ")) : []));
    for (const seat of new Set(seats)) {
      if (found.length < MOST) found.push(...await ofSeat(shell, showing, seat));
    }
  }
  return found;
}

/** The reference in a scanned code or a ticket's link; any other text as it is. The code itself stays out of the address.
 * Throws for a code that is forged or was replaced. @param {Shell} shell @param {string} text */
export async function withoutCode(shell, text) {
  const code = codeIn(text);
  const coded = await readCode(code, []);
  if (!coded) return text;
  await shell.command("POST", "/codes", { code }).catch((fault) => {
    if (!(fault instanceof Refused && kindOf(fault.document) === "booking-cancelled")) throw fault;
  });
  return coded.reference;
}

/** @param {Shell} shell @param {string} text @returns {Promise<Match[]>} */
export async function search(shell, text) {
  const [bookings, visitors, payments] = await Promise.all([byBooking, byTicket, byPayment].map((by) => by(shell, text)));
  // Seats need every plan, and no reference or ticket is one.
  const certain = [...bookings, ...visitors];
  /** @type {Match[]} */
  const all = [...certain, ...payments, ...(certain.length > 0 ? [] : await bySeat(shell, text))];
  const idOf = (/** @type {Match} */ { booking, ticket }) => booking ?? ticket;
  return all.filter((match, at) => all.findIndex((other) => idOf(other) === idOf(match)) === at).slice(0, MOST);
}
