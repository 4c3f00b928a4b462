// @ts-check
// The visitor's bookings as admission tickets.

import { calendar } from "./calendar.js";
import { button, draw, element, fill } from "./element.js";
import { Purchase, rows, warnings } from "./purchase.js";
import { ticketFile } from "./ticket-file.js";
import { called } from "../shared/words.js";

/** @typedef {import("./held-panel.js").Context} Context */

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
 */
export function showTickets(context, booked, isCancelled) {
  const { tag, status, auditorium, changesOf } = context;
  const area = /** @type {HTMLElement} */ (document.getElementById("bookings"));
  area.hidden = booked.length === 0;
  const known = booked.map((kept) => [
    kept.booking.booking, kept.booking.reference, isCancelled(kept), kept.places, kept.code?.code, changesOf(kept),
    Boolean(auditorium.knownHall(kept.showing)), auditorium.showingOf(kept.showing), mayCancel(context, kept),
  ]);
  fill(area, [tag, called(tag, status), known], () => booked.map((kept) => stub(context, kept, isCancelled(kept))));
}

/**
 * @param {Context} context
 * @param {any} kept
 * @param {boolean} isCancelled
 */
function stub(context, kept, isCancelled) {
  const { words, tag, status, auditorium, checkout, changesOf } = context;
  const { booking: { booking: id }, code } = kept;
  const purchase = new Purchase(context, kept, auditorium);
  const reference = kept.booking.reference ?? id.slice(0, 8).toUpperCase();
  const frame = (/** @type {string} */ title, /** @type {(Node | null)[]} */ ...parts) => element(
    "section", { class: "stub", "aria-labelledby": `booking-${id}` },
    element("h2", { id: `booking-${id}`, tabIndex: -1, textContent: title }), ...warnings(changesOf(kept)), ...parts,
  );
  const named = element("p", { class: "reference" }, element("span", { class: "unseen", textContent: `${words.reference} ` }), element("span", { textContent: reference }));
  if (isCancelled) {
    const refund = purchase.showing?.cancelled ? words.refundDue : words.cancelMoney;
    return frame(words.cancelled, status.rules.payment === "merchant" ? element("p", { textContent: refund }) : null, named, rows(purchase.whereAndWhen));
  }
  /** @type {[string, string][]} */
  const facts = [[words.seats, purchase.names], ...purchase.whereAndWhen, ...purchase.prices];
  if (purchase.sum) facts.push([words.total, purchase.sum]);
  const { showing } = purchase;
  const title = called(tag, status);
  return frame(
    words.bookedTitle, code ? doorCode(words, code) : null, named, code ? element("p", { class: "soft", textContent: words.door }) : null, rows(facts),
    element(
      "p", { class: "links" },
      code ? download("ticket.html", words.save, "text/html", ticketFile({ words, tag, title, reference, facts, picture: doorCode(words, code) })) : null,
      code?.code ? button(`send-${id}`, words.send, () => checkout.send(kept), { class: "link" }) : null,
      showing ? download("booking.ics", words.calendar, "text/calendar", calendar({
        id, title, where: [called(tag, showing), showing.venue, showing.region].filter(Boolean).join(", "),
        note: [[words.reference, reference], ...facts].map((fact) => fact.join(": ")).join("\n"),
        startsAt: Date.parse(showing.starts_at), endsAt: showing.ends_at ? Date.parse(showing.ends_at) : null, now: Date.now(),
      })) : null,
      mayCancel(context, kept) ? button(`cancel-${id}`, words.cancelBooking, () => checkout.cancel(kept), { class: "link" }) : null,
    ),
  );
}

/**
 * @param {string} file
 * @param {string} text
 * @param {string} type
 * @param {string} content
 */
const download = (file, text, type, content) => element("a", { download: file, href: `data:${type};charset=utf-8,${encodeURIComponent(content)}`, textContent: text });
