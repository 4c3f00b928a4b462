// @ts-check
// The visitor's bookings as admission tickets.

import { calendar } from "./calendar.js";
import { button, draw, element, fill } from "./element.js";
import { Purchase, rows, warnings } from "./purchase.js";
import { ticketFile } from "./ticket-file.js";
import { called } from "../shared/words.js";

/**
 * @typedef {import("./held-panel.js").Context} Context
 *
 * @typedef {object} Ticket Everything that a ticket shows, as data that can be saved.
 * @property {string} id
 * @property {string} reference
 * @property {string} [link] The code in the link by which it came to this device.
 * @property {import("./showings.js").Showing} [showing]
 * @property {string} seats
 * @property {boolean} isCancelled
 * @property {string[]} changes
 * @property {[string, string][]} facts
 * @property {string} [refund]
 * @property {{code?: string, qr: string, size: number} | null} [code]
 */

/**
 * What is shown at the door, with the quiet zone that readers need.
 * @param {any} words
 * @param {{qr: string, size: number}} code
 */
const doorCode = (words, { qr, size }) => draw(
  "svg", { class: "code", viewBox: `-4 -4 ${size + 8} ${size + 8}`, role: "img", "aria-label": words.code }, draw("path", { d: qr }),
);

/**
 * @param {Context} context
 * @param {any} kept
 */
function mayCancel({ status: { rules }, now, auditorium }, kept) {
  const startsAt = Date.parse(auditorium.showingOf(kept.showing)?.starts_at ?? "");
  return !kept.isFound && rules.cancel_until_s !== null && now < startsAt - rules.cancel_until_s * 1_000;
}

/**
 * @param {Context} context
 * @param {any[]} booked
 * @param {(kept: any) => boolean} isCancelled
 * @returns {Ticket[]} What is shown.
 */
export function showTickets(context, booked, isCancelled) {
  const { words, tag, status, auditorium, changesOf } = context;
  const area = /** @type {HTMLElement & {tickets: Ticket[]}} */ (document.getElementById("bookings"));
  area.hidden = booked.length === 0;
  const known = booked.map((kept) => [
    kept.booking.booking, kept.booking.reference, isCancelled(kept), kept.places, kept.code?.code, changesOf(kept),
    Boolean(auditorium.knownHall(kept.showing)), auditorium.showingOf(kept.showing), mayCancel(context, kept),
  ]);
  fill(area, [tag, called(tag, status), known], () => {
    area.tickets = booked.map((kept) => ticketOf(context, kept, isCancelled(kept)));
    return area.tickets.map((ticket, nth) => stub(words, ticket, ticket.isCancelled ? null : actions(context, booked[nth], ticket)));
  });
  return area.tickets;
}

/**
 * @param {Context} context
 * @param {any} kept
 * @param {boolean} isCancelled
 * @returns {Ticket}
 */
function ticketOf(context, kept, isCancelled) {
  const { words, status, auditorium, changesOf } = context;
  const { booking: id, reference } = kept.booking;
  const { showing, names, whereAndWhen, prices, sum } = new Purchase(context, kept, auditorium);
  const ticket = { id, reference: reference ?? id.slice(0, 8).toUpperCase(), link: kept.link, showing, seats: names, isCancelled, changes: changesOf(kept) };
  if (isCancelled) {
    const refund = showing?.cancelled ? words.refundDue : words.cancelMoney;
    return { ...ticket, facts: whereAndWhen, refund: status.rules.payment === "merchant" ? refund : undefined };
  }
  /** @type {[string, string][]} */
  const facts = [[words.seats, names], ...whereAndWhen, ...prices];
  if (sum) facts.push([words.total, sum]);
  return { ...ticket, facts, code: kept.code };
}

/**
 * @param {any} words
 * @param {Ticket} ticket
 * @param {Node | null} [footer]
 * @returns {HTMLElement}
 */
export const stub = (words, { id, reference, isCancelled, changes, refund, code, facts }, footer = null) => element(
  "section", { class: "stub", "aria-labelledby": `booking-${id}` },
  element("h2", { id: `booking-${id}`, tabIndex: -1, textContent: isCancelled ? words.cancelled : words.bookedTitle }),
  ...warnings(changes),
  refund ? element("p", { textContent: refund }) : null,
  code ? doorCode(words, code) : null,
  element("p", { class: "reference" }, element("span", { class: "unseen", textContent: `${words.reference} ` }), element("span", { textContent: reference })),
  code ? element("p", { class: "soft", textContent: words.door }) : null,
  rows(facts),
  footer,
);

/**
 * @param {Context} context
 * @param {any} kept
 * @param {Ticket} ticket
 */
function actions(context, kept, { id, reference, showing, code, facts }) {
  const { words, tag, status, checkout } = context;
  const title = called(tag, status);
  return element(
    "p", { class: "links" },
    code ? download("ticket.html", words.save, "text/html", ticketFile({ words, tag, title, reference, facts, picture: doorCode(words, code) })) : null,
    code?.code ? button(`send-${id}`, words.send, () => checkout.send(kept), { class: "link" }) : null,
    showing ? download("booking.ics", words.calendar, "text/calendar", calendar({
      id, title, where: [called(tag, showing), showing.venue, showing.region].filter(Boolean).join(", "),
      note: [[words.reference, reference], ...facts].map((fact) => fact.join(": ")).join("\n"),
      startsAt: Date.parse(showing.starts_at), endsAt: showing.ends_at ? Date.parse(showing.ends_at) : null, now: Date.now(),
    })) : null,
    mayCancel(context, kept) ? button(`cancel-${id}`, words.cancelBooking, () => checkout.cancel(kept), { class: "link" }) : null,
  );
}

/**
 * @param {string} file
 * @param {string} text
 * @param {string} type
 * @param {string} content
 */
const download = (file, text, type, content) => element("a", { download: file, href: `data:${type};charset=utf-8,${encodeURIComponent(content)}`, textContent: text });
