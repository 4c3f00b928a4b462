// @ts-check
// The visitor's holds: ticket types, prices, the time that is left, and the way to pay.

import { total } from "./choice.js";
import { button, element, fill, say } from "./element.js";
import { Purchase, rows, typeMenu, warnings } from "./purchase.js";
import { onward } from "../shared/onward.js";
import { clock, localMoment } from "../shared/words.js";

/**
 * @typedef {object} Context
 * @property {any} words
 * @property {string} tag
 * @property {any} status
 * @property {number} now
 * @property {import("./auditorium.js").Auditorium} auditorium
 * @property {import("./checkout.js").Checkout} checkout
 * @property {(kept: any) => string[]} changesOf
 */

/**
 * @param {Context} context
 * @param {any[]} holds
 * @param {(kept: any) => boolean} isBeingPaid
 */
export function showHeld(context, holds, isBeingPaid) {
  const { tag, status, now, auditorium, checkout, changesOf } = context;
  const area = /** @type {HTMLElement} */ (document.getElementById("held"));
  const known = holds.map((kept) => [
    kept.hold, kept.places, kept.expiresAt, kept.payBy, kept.paying, isBeingPaid(kept), changesOf(kept),
    auditorium.showingOf(kept.showing), Boolean(auditorium.knownHall(kept.showing)),
  ]);
  fill(area, [tag, known, checkout.busy, status.rules.payment, checkout.holds.extensionsLeft], () => holds.map((kept) => section(context, kept, isBeingPaid(kept))));
  for (const time of area.querySelectorAll("[data-until]")) say(time, clock(Date.parse(time.getAttribute("data-until") ?? "") - now));
}

/**
 * @param {Context} context
 * @param {any} kept
 * @param {boolean} isBeingPaid
 */
function section(context, kept, isBeingPaid) {
  const { words, tag, status, auditorium, checkout, changesOf } = context;
  const { hold, payBy, expiresAt } = kept;
  const purchase = new Purchase(context, kept, auditorium);
  const isOn = !purchase.showing?.cancelled;
  const confirm = () => button(`confirm-${hold}`, checkout.busy ? words.confirming : words.confirm, () => checkout.confirm(kept), { class: "main", "aria-disabled": String(checkout.busy) });
  return element(
    "section", { class: "held", "aria-labelledby": `held-${hold}`, "data-hold": hold },
    element("h2", { id: `held-${hold}`, tabIndex: -1 }, `${words.heldTitle}: ${purchase.names}`),
    ...warnings(changesOf(kept)),
    rows([
      ...prices(context, kept, purchase), ...purchase.whereAndWhen,
      payBy ? [words.payByLabel, localMoment(tag, Date.parse(payBy))] : [words.heldLeft, "", { class: "countdown", "data-until": expiresAt }],
    ]),
    element(
      "p", { class: "links" },
      isOn && !payBy && checkout.holds.extensionsLeft > 0 ? button(`extend-${hold}`, words.extend, () => checkout.extend(kept), { class: "link" }) : null,
      button(`release-${hold}`, words.release, () => checkout.release(kept), { class: "link" }),
    ),
    isOn ? element(
      "div", { class: "bar" },
      purchase.sum ? element("p", { class: "picked" }, element("span", { textContent: words.total }), element("b", { textContent: purchase.sum })) : null,
      ...(status.rules.payment === "merchant" || payBy ? payment(context, kept, isBeingPaid) : [confirm()]),
    ) : null,
  );
}

/**
 * Ticket types can be changed until a payment begins.
 * @param {Context} context
 * @param {any} kept
 * @param {Purchase} purchase
 * @returns {[string, string | Node][]}
 */
function prices(context, kept, { seats, fares, prices: lines }) {
  if (kept.paying || kept.payBy || !seats.every(({ place }) => place.ticket_type)) return lines;
  return seats.map((seat, nth) => {
    const { category, ticket_type: type } = seat.place;
    // The held type keeps its price, even if it costs more by now or is no longer sold.
    const held = { type, price: seat.price };
    const offers = fares.offers(seat.id, category).map((offer) => (offer.type === type ? held : offer));
    if (!offers.includes(held)) offers.push(held);
    if (offers.length < 2) return lines[nth];
    return [lines[nth][0], typeMenu(context, { seat, fares, offers, type }, (chosen) => context.checkout.changeType(kept, seat.id, chosen))];
  });
}

/**
 * Where the merchant confirms, the page waits for it. It sends people on to the merchant's site, or where it knows
 * none hands over what that needs.
 * @param {Context} context
 * @param {any} kept
 * @param {boolean} isBeingPaid
 */
function payment({ words, tag, checkout }, kept, isBeingPaid) {
  const waiting = element("p", { class: "waiting", textContent: words.payWaiting });
  if (kept.payBy) return [waiting];
  // Evaluated again once the payment has begun, when the prices can no longer change.
  const address = () => {
    const [sum, ...others] = total(kept.places);
    const price = sum && others.length === 0 ? { total: sum.amount, currency: sum.currency } : {};
    return onward("payment", { opening: checkout.holds.opening, showing: kept.showing, hold: kept.hold, payment: kept.paymentId, language: tag, ...price });
  };
  if (address()) {
    return [
      isBeingPaid ? element("p", { class: "soft", textContent: words.payingLate }) : null,
      element("a", {
        id: `pay-${kept.hold}`, class: isBeingPaid ? "link" : "main", href: address(), textContent: isBeingPaid ? words.payAgain : words.pay,
        "aria-disabled": String(checkout.busy),
        onclick: (/** @type {Event} */ event) => { event.preventDefault(); checkout.pay(kept, address); },
      }),
    ];
  }
  return [
    waiting,
    element("p", { class: "soft", textContent: words.payText }),
    element(
      "details", {},
      element("summary", { textContent: words.shop }),
      element("p", { class: "soft", textContent: words.shopText }),
      element("p", { class: "soft" }, `${words.shopHold} `, element("code", { textContent: kept.hold })),
      button(`copy-${kept.hold}`, words.copy, () => checkout.copy(kept)),
    ),
  ];
}
