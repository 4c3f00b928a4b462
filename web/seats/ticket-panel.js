// @ts-check
// Shows the visitor's bookings as admission tickets.

import { calendar } from "./calendar.js";
import { button, draw as svgElement, element, fill as renderIfChanged } from "./element.js";
import { Purchase, definitionList, warnings } from "./purchase.js";
import { ticketFile } from "./ticket-file.js";
import { inTicketOrder } from "./ticket-order.js";
import { money } from "../shared/money.js";
import { showingName, showingPlace } from "../shared/showing-name.js";
import { called as titleInLanguage, number } from "../shared/words.js";

/**
 * @typedef {import("./held-panel.js").Context} Context
 *
 * @typedef {object} Ticket Everything that a ticket shows, as data that can be saved.
 * @property {string} id
 * @property {string} reference
 * @property {string} [link] The code from the shared link, if the ticket reached this device through one.
 * @property {import("./showings.js").Showing} [showing]
 * @property {string} seats
 * @property {boolean} isCancelled
 * @property {boolean} [isPast]
 * @property {string[]} changes
 * @property {[string, string][]} facts
 * @property {{text: string, isDue: boolean}} [payment] What is to be paid at the venue, or that it was paid there.
 * @property {string} [refund]
 * @property {{code?: string, qr: string, size: number} | null} [code]
 */

/**
 * The QR code that is scanned at the door, with the blank margin that scanners need.
 * @param {any} words
 * @param {{qr: string, size: number}} code
 */
const doorQrCode = (words, { qr, size }) =>
  svgElement(
    "svg",
    { class: "code", viewBox: `-4 -4 ${size + 8} ${size + 8}`, role: "img", "aria-label": words.code },
    svgElement("path", { d: qr }),
  );

/**
 * @param {Context} context
 * @param {any} holdRecord
 */
function mayCancel({ status: { rules }, now, auditorium }, holdRecord) {
  const startsAt = Date.parse(auditorium.showingOf(holdRecord.showing)?.starts_at ?? "");
  const isUsed = holdRecord.booking.check_ins?.length > 0;
  return (
    !holdRecord.isFound && !isUsed && rules.cancel_until_s !== null && now < startsAt - rules.cancel_until_s * 1_000
  );
}

/**
 * @param {Context} context
 * @param {any[]} bookings
 * @param {(holdRecord: any) => boolean} isCancelled
 * @returns {Ticket[]} The tickets that are displayed.
 */
export function showTickets(context, bookings, isCancelled) {
  const { words, tag, status, auditorium, changesOf, isPast } = context;
  const booked = inTicketOrder(bookings, (holdRecord) => ({
    showing: auditorium.showingOf(holdRecord.showing),
    isCancelled: isCancelled(holdRecord),
    isPast: isPast(holdRecord),
  }));
  const area = /** @type {HTMLElement & {tickets: Ticket[]}} */ (document.getElementById("bookings"));
  area.hidden = booked.length === 0;
  const renderKey = booked.map((holdRecord) => [
    holdRecord.booking.booking,
    holdRecord.booking.reference,
    holdRecord.booking.due,
    holdRecord.paidAt,
    isCancelled(holdRecord),
    isPast(holdRecord),
    holdRecord.places,
    holdRecord.code?.code,
    changesOf(holdRecord),
    Boolean(auditorium.knownHall(holdRecord.showing)),
    auditorium.showingOf(holdRecord.showing),
    mayCancel(context, holdRecord),
  ]);
  renderIfChanged(area, [tag, titleInLanguage(tag, status), renderKey], () => {
    area.tickets = booked.map((holdRecord) => renderTicket(context, holdRecord, isCancelled(holdRecord)));
    return ticketList(context, area, area.tickets, (ticket, index) => {
      const hasActions = !ticket.isCancelled && !ticket.isPast;
      return ticketCard(words, ticket, hasActions ? ticketActions(context, booked[index], ticket) : null);
    });
  });
  return area.tickets;
}

/**
 * The cards of `tickets`, with the past ones folded away below the others.
 * @template {Ticket} Item
 * @param {{words: any, tag: string}} language
 * @param {HTMLElement} area Where the list is shown. If the past tickets are unfolded there, they stay so.
 * @param {Item[]} tickets
 * @param {(ticket: Item, index: number) => HTMLElement} cardOf
 */
export function ticketList({ words, tag }, area, tickets, cardOf) {
  const cards = tickets.map(cardOf);
  const past = cards.filter((_, index) => tickets[index].isPast);
  if (past.length === 0) return cards;
  const fold = element(
    "details",
    { class: "past", open: Boolean(area.querySelector(".past[open]")) },
    element("summary", { textContent: words.pastTickets(number(tag, past.length)) }),
    element("div", { class: "purchases" }, ...past),
  );
  return [...cards.filter((card) => !past.includes(card)), fold];
}

/**
 * @param {Context} context
 * @param {any} holdRecord
 * @param {boolean} isCancelled
 * @returns {Ticket}
 */
function renderTicket(context, holdRecord, isCancelled) {
  const { words, status, auditorium, changesOf } = context;
  const { booking: id, reference } = holdRecord.booking;
  const { showing, names, whereAndWhen, prices, sum } = new Purchase(context, holdRecord, auditorium);
  const ticket = {
    id,
    reference: reference ?? id.slice(0, 8).toUpperCase(),
    link: holdRecord.link,
    showing,
    seats: names,
    isCancelled,
    isPast: context.isPast(holdRecord),
    changes: changesOf(holdRecord),
  };
  if (isCancelled) {
    const refund = showing?.cancelled ? words.refundDue : words.cancelMoney;
    const isPaid = status.rules.payment === "merchant" || holdRecord.paidAt;
    return { ...ticket, facts: whereAndWhen, refund: isPaid ? refund : undefined };
  }
  /** @type {[string, string][]} */
  const facts = [[words.seats, names], ...whereAndWhen, ...prices];
  if (sum) facts.push([words.total, sum]);
  return { ...ticket, facts, payment: paymentAtVenue(context, holdRecord), code: holdRecord.code };
}

/**
 * @param {Context} context
 * @param {any} holdRecord
 * @returns {Ticket["payment"]}
 */
function paymentAtVenue({ words, tag }, { booking: { due }, paidAt }) {
  if (due) return { text: words.due(money(tag, due)), isDue: true };
  return paidAt ? { text: words.paid, isDue: false } : undefined;
}

/**
 * @param {any} words
 * @param {Ticket} ticket
 * @param {Node | null} [footer]
 * @returns {HTMLElement}
 */
export const ticketCard = (
  words,
  { id, reference, isCancelled, isPast, changes, payment, refund, code, facts },
  footer = null,
) =>
  element(
    "section",
    { class: "stub", "aria-labelledby": `booking-${id} reference-${id}` },
    element("h2", {
      id: `booking-${id}`,
      tabIndex: -1,
      textContent: isCancelled ? words.cancelled : words.bookedTitle,
    }),
    payment && !(isPast && payment.isDue)
      ? element("p", { class: payment.isDue ? "payment due" : "payment", textContent: payment.text })
      : null,
    code ? doorQrCode(words, code) : null,
    // Warnings go below the QR code, so that they cannot push it off a phone's screen.
    ...warnings(changes),
    refund ? element("p", { textContent: refund }) : null,
    element(
      "p",
      { class: "reference" },
      element("span", { class: "unseen", textContent: `${words.reference} ` }),
      element("span", { id: `reference-${id}`, textContent: reference }),
    ),
    code && !isPast ? element("p", { class: "soft", textContent: words.door }) : null,
    definitionList(facts),
    footer,
  );

/**
 * @param {Context} context
 * @param {any} holdRecord
 * @param {Ticket} ticket
 */
function ticketActions(context, holdRecord, { id, reference, showing, code, payment, facts }) {
  const { words, tag, status, checkout } = context;
  const title = titleInLanguage(tag, status);
  return element(
    "p",
    { class: "links" },
    code
      ? downloadLink(
          "ticket.html",
          words.save,
          "text/html",
          ticketFile({ words, tag, title, reference, payment: payment?.text, facts, picture: doorQrCode(words, code) }),
        )
      : null,
    code?.code ? button(`send-${id}`, words.send, () => checkout.send(holdRecord), { class: "link" }) : null,
    showing
      ? downloadLink(
          "booking.ics",
          words.calendar,
          "text/calendar",
          calendar({
            id,
            // A showing title that contains the hall's name is probably a label such as "Hall 1, 19:00" and not the
            // event's name, so use the opening's title instead.
            title: showing.hall && showing.title.includes(showing.hall) ? title : showingName(tag, showing),
            where: [showingPlace(showing), showing.region].filter(Boolean).join(", "),
            note: [[title], [words.reference, reference], ...facts, ...(payment ? [[payment.text]] : [])]
              .map((fact) => fact.join(": "))
              .join("\n"),
            startsAt: Date.parse(showing.starts_at),
            endsAt: showing.ends_at ? Date.parse(showing.ends_at) : null,
            now: Date.now(),
          }),
        )
      : null,
    mayCancel(context, holdRecord)
      ? button(`cancel-${id}`, words.cancelBooking, () => checkout.cancel(holdRecord), { class: "link" })
      : null,
  );
}

/**
 * @param {string} file
 * @param {string} text
 * @param {string} type
 * @param {string} content
 */
const downloadLink = (file, text, type, content) =>
  element("a", {
    download: file,
    href: `data:${type};charset=utf-8,${encodeURIComponent(content)}`,
    textContent: text,
  });
