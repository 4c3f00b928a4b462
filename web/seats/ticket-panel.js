// @ts-check
// Shows the visitor's bookings as admission tickets.

import { button, draw as svgElement, element, fill as renderIfChanged } from "./element.js";
import { Purchase, definitionList, warnings } from "./purchase.js";
import { purchaseMessages } from "./purchase-messages.js";
import { cancellationMoney } from "./refunds.js";
import { seatList } from "./seat-names.js";
import { beginning as formatStart } from "./showings.js";
import { inTicketOrder, usedSeats } from "./ticket-order.js";
import { money } from "../shared/money.js";
import { filmTitle } from "../shared/film-title.js";
import { showingName } from "../shared/showing-name.js";
import { called as titleInLanguage, number } from "../shared/words.js";

/**
 * @typedef {import("./held-panel.js").Context} Context
 *
 * @typedef {object} Ticket Everything that a ticket shows, as data that can be saved.
 * @property {string} id
 * @property {string} reference
 * @property {string} film
 * @property {string} [used] Says that the ticket, or some of its seats, was used at the door.
 * @property {string} [link] The code from the shared link, if the ticket reached this device through one.
 * @property {import("./showings.js").Showing} [showing]
 * @property {string} seats
 * @property {boolean} isCancelled
 * @property {boolean} [isExchanged] Whether it ended by an exchange. `isCancelled` is then set too.
 * @property {string} [newTicket] Says which showing it was exchanged for.
 * @property {boolean} [isPast]
 * @property {string[]} changes
 * @property {[string, string][]} facts
 * @property {{text: string, isDue: boolean}} [payment] What is to be paid at the venue, or that it was paid there.
 * @property {string} [refund]
 * @property {{code?: string, qr: string, size: number} | null} [code]
 */

/**
 * The QR code that is scanned at the door, with the blank margin that scanners need. Its white is part of the
 * drawing, because printers and dark modes drop backgrounds.
 * @param {any} words
 * @param {{qr: string, size: number}} code
 */
const doorQrCode = (words, { qr, size }) =>
  svgElement(
    "svg",
    { class: "code", viewBox: `-4 -4 ${size + 8} ${size + 8}`, role: "img", "aria-label": words.code },
    svgElement("rect", { x: -4, y: -4, width: size + 8, height: size + 8, fill: "#fff" }),
    svgElement("path", { d: qr, stroke: "#000", "shape-rendering": "crispEdges" }),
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
 * @param {import("./wallet.js").Wallet} wallet
 * @returns {Ticket[]} The tickets that are displayed.
 */
export function showTickets(context, bookings, { isCancelled, isChosen }) {
  const { words, tag, status, auditorium, changesOf, isPast } = context;
  const booked = inTicketOrder(bookings, (holdRecord) => ({
    showing: auditorium.showingOf(holdRecord.showing),
    isCancelled: isCancelled(holdRecord),
    isPast: isPast(holdRecord),
    isChosen: isChosen(holdRecord),
  }));
  const area = /** @type {HTMLElement & {tickets: Ticket[]}} */ (document.getElementById("bookings"));
  area.hidden = booked.length === 0;
  const renderKey = booked.map((holdRecord) => [
    holdRecord.booking.booking,
    holdRecord.booking.reference,
    holdRecord.booking.due,
    holdRecord.booking.exchanged_for,
    holdRecord.booking.newShowing,
    holdRecord.paidAt,
    holdRecord.link,
    usedSeats(holdRecord),
    isCancelled(holdRecord),
    isPast(holdRecord),
    holdRecord.places,
    holdRecord.code?.code,
    changesOf(holdRecord),
    Boolean(auditorium.knownHall(holdRecord.showing)),
    auditorium.showingOf(holdRecord.showing),
    mayCancel(context, holdRecord),
  ]);
  renderIfChanged(area, [tag, titleInLanguage(tag, status), renderKey, Boolean(context.keepingControls)], () => {
    area.tickets = booked.map((holdRecord) => renderTicket(context, holdRecord, isCancelled(holdRecord)));
    return ticketList(context, area, area.tickets, (ticket, index) => {
      const isCancellable = !ticket.isCancelled && !ticket.isPast && mayCancel(context, booked[index]);
      const cancel = () => context.checkout.cancel(booked[index]);
      const footer = isCancellable
        ? button(`cancel-${ticket.id}`, words.cancelBooking, cancel, { class: "link" })
        : null;
      return ticketCard(context, ticket, footer);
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
  const { words, tag, status, auditorium, changesOf } = context;
  const { booking: id, reference, exchanged_for: exchange, newShowing } = holdRecord.booking;
  const { showing, seats, names, kinds, whereAndWhen, prices, sum } = new Purchase(context, holdRecord, auditorium);
  const ticket = {
    id,
    reference: reference ?? id.slice(0, 8).toUpperCase(),
    link: holdRecord.link,
    film: filmTitle(tag, showing, status, auditorium.showings),
    showing,
    seats: names,
    isCancelled,
    isPast: context.isPast(holdRecord),
    changes: changesOf(holdRecord),
  };
  if (exchange) {
    const named = newShowing && words.exchangedFor(`${showingName(tag, newShowing)} · ${formatStart(tag, newShowing)}`);
    const newTicket = [named, words.useNewTicket].filter(Boolean).join(" ");
    // What was paid at the venue went towards the new ticket, so only a shop has anything to pay back.
    const isRefunded = status.rules.payment === "merchant" && !exchange.credit;
    return {
      ...ticket,
      facts: whereAndWhen,
      isExchanged: true,
      newTicket,
      refund: isRefunded ? purchaseMessages[tag].cancelMoney : undefined,
    };
  }
  if (isCancelled) {
    const refund = cancellationMoney(tag, holdRecord, {
      places: context.lastPlaces(holdRecord),
      paysInShop: status.rules.payment === "merchant",
      isShowingCancelled: showing?.cancelled,
    });
    return { ...ticket, facts: whereAndWhen, refund };
  }
  /** @type {[string, string][]} */
  const facts = [[words.seats, names], ...kinds, ...whereAndWhen, ...prices];
  if (sum) facts.push([words.total, sum]);
  const usedIds = usedSeats(holdRecord);
  const inside = seats.filter(({ place }) => usedIds.includes(place.seat));
  const used = inside.length > 0 ? `${words.used}: ${seatList(tag, inside)}` : undefined;
  return { ...ticket, facts, used, payment: paymentAtVenue(context, holdRecord), code: holdRecord.code };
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
 * @param {Pick<Context, "words" | "tag" | "now" | "keepingControls">} context `now` is when the ticket was up to date.
 * @param {Ticket} ticket
 * @param {Node | null} [footer]
 * @param {string} [id] Makes the ids of the card's elements unique.
 * @returns {HTMLElement}
 */
export function ticketCard({ words, tag, now, keepingControls }, ticket, footer = null, id = ticket.id) {
  const { film, showing, reference, isCancelled, isPast, changes, payment, used, refund, code, facts } = ticket;
  const picture = () => (code ? doorQrCode(words, code) : null);
  return element(
    "section",
    { class: "stub", "aria-labelledby": `booking-${id} reference-${id}` },
    element("h2", {
      id: `booking-${id}`,
      class: isCancelled ? "" : "unseen",
      tabIndex: -1,
      textContent: isCancelled ? (ticket.isExchanged ? words.exchanged : words.cancelled) : words.bookedTitle,
    }),
    element(
      "h3",
      {},
      element("span", { textContent: film }),
      " ",
      element("small", { textContent: showing && formatStart(tag, showing) }),
    ),
    used ? element("p", { class: "used", textContent: used }) : null,
    payment && !(isPast && payment.isDue)
      ? element("p", { class: payment.isDue ? "payment due" : "payment", textContent: payment.text })
      : null,
    picture(),
    // Warnings go below the QR code, so that they cannot push it off a phone's screen.
    ...warnings(changes),
    refund ? element("p", { textContent: refund }) : null,
    element(
      "p",
      { class: ticket.newTicket ? "soft" : "reference" },
      element("span", { class: "unseen", textContent: `${words.reference} ` }),
      element(ticket.newTicket ? "s" : "span", { id: `reference-${id}`, textContent: reference }),
    ),
    ticket.newTicket ? element("p", { class: "warning", textContent: ticket.newTicket }) : null,
    code && !isPast && !used ? element("p", { class: "soft", textContent: words.door }) : null,
    isPast || !keepingControls ? null : keepingControls({ words, tag, now }, ticket, picture()),
    definitionList(facts),
    words.allTickets
      ? element("p", { class: "links" }, element("a", { href: "/", textContent: words.allTickets }))
      : null,
    footer,
  );
}
