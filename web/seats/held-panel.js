// @ts-check
// The panel that shows the visitor's holds: ticket types, prices, the remaining time and the payment button.

import { total } from "./choice.js";
import { button, element, fill as renderIfChanged, say as setText } from "./element.js";
import { isOverdue } from "./hold-screen.js";
import { Purchase, definitionList, typeMenu, warnings } from "./purchase.js";
import { purchaseMessages } from "./purchase-messages.js";
import { beginning as formatStart } from "./showings.js";
import { organiserUrl } from "../shared/onward.js";
import { showingName } from "../shared/showing-name.js";
import { clock as formatDuration, localMoment as formatLocalDateTime } from "../shared/words.js";

/** With more ticket type menus than this, the booking bar is too tall to stick to the bottom of a phone's screen. */
const MAX_STICKY_MENUS = 4;

/**
 * @typedef {object} Context
 * @property {any} words The translated messages
 * @property {string} tag The language tag
 * @property {any} status
 * @property {number} now
 * @property {import("./auditorium.js").Auditorium} auditorium
 * @property {import("./checkout.js").Checkout} checkout
 * @property {(holdRecord: any) => string[]} changesOf
 * @property {(holdRecord: any) => any[]} lastPlaces
 * @property {(holdRecord: any) => boolean} isPast
 * @property {typeof import("./ticket-keeping.js").keepingControls} [keepingControls] Loaded with the first ticket.
 */

/**
 * Only the hold that the page's header names can be booked or paid. The others are listed above it.
 * @param {Context} context
 * @param {any[]} holds
 * @param {{current: any, isBeingPaid: (holdRecord: any) => boolean, onShow: (holdRecord: any) => void}} options
 *   `current` is undefined while the visitor chooses seats.
 */
export function showHeld(context, holds, { current, isBeingPaid, onShow }) {
  const { tag, status, now, auditorium, checkout, changesOf } = context;
  const area = /** @type {HTMLElement} */ (document.getElementById("held"));
  const others = holds.filter((holdRecord) => holdRecord !== current);
  document.body.classList.toggle("has-other-holds", others.length > 0);

  const renderKey = holds.map((holdRecord) => [
    holdRecord.hold,
    holdRecord === current,
    holdRecord.places,
    holdRecord.expiresAt,
    isOverdue(holdRecord, now),
    holdRecord.payBy,
    holdRecord.paying,
    isBeingPaid(holdRecord),
    changesOf(holdRecord),
    auditorium.showingOf(holdRecord.showing),
    Boolean(auditorium.knownHall(holdRecord.showing)),
  ]);
  renderIfChanged(area, [tag, renderKey, checkout.busy, status.rules.payment, checkout.holds.extensionsLeft], () => [
    ...others.map((holdRecord) => otherHoldSection(context, holdRecord, onShow)),
    ...(current ? [holdSection(context, current, isBeingPaid(current))] : []),
  ]);
  for (const time of area.querySelectorAll("[data-until]"))
    setText(time, formatDuration(Date.parse(time.getAttribute("data-until") ?? "") - now));
}

/**
 * @param {Context} context
 * @param {any} holdRecord
 * @param {(holdRecord: any) => void} onShow
 */
function otherHoldSection(context, holdRecord, onShow) {
  const { words, tag, now, auditorium, checkout } = context;
  const { hold, payBy, expiresAt } = holdRecord;
  const { names, showing } = new Purchase(context, holdRecord, auditorium);
  const link = (/** @type {string} */ name, /** @type {string} */ text, /** @type {() => void} */ onClick) =>
    button(`${name}-${hold}`, text, onClick, { class: "link", "aria-describedby": `other-hold-${hold}` });

  return element(
    "section",
    { class: "other-hold", "data-hold": hold },
    element(
      "p",
      { id: `other-hold-${hold}` },
      element(
        "b",
        {},
        isOverdue(holdRecord, now) ? `${purchaseMessages[tag].overdue}: ${names}` : words.stillHeld(names),
      ),
      element("br"),
      showing ? `${formatStart(tag, showing)} · ${showingName(tag, showing)}` : "",
    ),
    element(
      "p",
      { class: "links" },
      link("show", words.showHold, () => onShow(holdRecord)),
      link("release", words.release, () => checkout.release(holdRecord)),
      payBy ? null : element("b", { "data-until": expiresAt }),
    ),
  );
}

/**
 * @param {Context} context
 * @param {any} holdRecord
 * @param {boolean} isBeingPaid
 */
function holdSection(context, holdRecord, isBeingPaid) {
  const { words, tag, status, now, auditorium, checkout, changesOf } = context;
  const { hold, payBy, expiresAt } = holdRecord;
  const purchase = new Purchase(context, holdRecord, auditorium);
  const title = isOverdue(holdRecord, now) ? words.seats : words.heldTitle;
  const isShowingActive = !purchase.showing?.cancelled;
  const prices = priceRows(context, holdRecord, purchase);
  // The ticket type menus are in the same bar as the booking button, so that nobody books without seeing them.
  const hasMenus = isShowingActive && prices.some(([, value]) => typeof value !== "string");
  const isMerchants = status.rules.payment === "merchant" || Boolean(payBy);
  const paysAtVenue = total(purchase.seats).some(({ amount }) => amount > 0);
  const confirm = () =>
    button(`confirm-${hold}`, checkout.busy ? words.confirming : words.confirm, () => checkout.confirm(holdRecord), {
      class: "main",
      "aria-disabled": String(checkout.busy),
    });
  return element(
    "section",
    { class: "held", "aria-labelledby": `held-${hold}`, "data-hold": hold },
    element("h2", { id: `held-${hold}`, tabIndex: -1 }, `${title}: ${purchase.names}`),
    ...warnings([...changesOf(holdRecord), purchase.kindNotes.join(" ")].filter(Boolean)),
    hasMenus || prices.length === 0 ? null : definitionList(prices),
    definitionList(
      [
        ...purchase.whereAndWhen,
        payBy
          ? [purchaseMessages[tag].payByLabel, formatLocalDateTime(tag, Date.parse(payBy))]
          : [words.heldLeft, "", { class: "countdown", "data-until": expiresAt }],
      ],
      "rows in-header",
    ),
    element(
      "p",
      { class: "links" },
      isShowingActive && !payBy && checkout.holds.extensionsLeft > 0
        ? button(`extend-${hold}`, words.extend, () => checkout.extend(holdRecord), { class: "link" })
        : null,
      button(`release-${hold}`, words.release, () => checkout.release(holdRecord), { class: "link" }),
    ),
    isShowingActive
      ? element(
          "div",
          { class: hasMenus && prices.length > MAX_STICKY_MENUS ? "bar tall" : "bar" },
          hasMenus ? definitionList(prices) : null,
          purchase.sum
            ? element(
                "p",
                { class: "picked" },
                element("span", { textContent: isMerchants || !paysAtVenue ? words.total : words.payAtVenue }),
                element("b", { textContent: purchase.sum }),
              )
            : null,
          ...(isMerchants ? paymentControls(context, holdRecord, isBeingPaid) : [confirm()]),
        )
      : null,
  );
}

/**
 * A hold's price rows. They include a ticket type menu until a payment begins.
 * @param {Context} context
 * @param {any} holdRecord
 * @param {Purchase} purchase
 * @returns {[string, string | Node][]}
 */
function priceRows(context, holdRecord, { seats, fares, prices: lines }) {
  if (holdRecord.paying || holdRecord.payBy || !seats.every(({ place }) => place.ticket_type)) return lines;
  return seats.map((seat, index) => {
    const { category, ticket_type: type } = seat.place;
    // The held ticket type keeps its price, even if that has since changed or the type is no longer sold.
    const held = { type, price: seat.price };
    const offers = fares.offers(seat.id, category).map((offer) => (offer.type === type ? held : offer));
    if (!offers.includes(held)) offers.push(held);
    if (offers.length < 2) return lines[index];
    return [
      lines[index][0],
      typeMenu(context, { seat, fares, offers, type }, (chosen) =>
        context.checkout.changeType(holdRecord, seat.id, chosen),
      ),
    ];
  });
}

/**
 * The payment controls for a hold that the merchant confirms: a link to the merchant's site or, if no URL is
 * configured, a button that copies the data that the merchant needs.
 * @param {Context} context
 * @param {any} holdRecord
 * @param {boolean} isBeingPaid
 */
function paymentControls({ words, tag, checkout }, holdRecord, isBeingPaid) {
  const waiting = element("p", { class: "waiting", textContent: purchaseMessages[tag].payWaiting });
  if (holdRecord.payBy) return [waiting];
  // The payment URL is a function, because it is built again once the payment has started and the prices are final.
  const paymentUrl = () => {
    const [sum, ...others] = total(holdRecord.places);
    const price = sum && others.length === 0 ? { total: sum.amount, currency: sum.currency } : {};
    return organiserUrl("payment", {
      opening: checkout.holds.opening,
      showing: holdRecord.showing,
      hold: holdRecord.hold,
      payment: holdRecord.paymentId,
      language: tag,
      ...price,
    });
  };
  if (paymentUrl()) {
    return [
      isBeingPaid ? element("p", { class: "soft", textContent: words.payingLate }) : null,
      element("a", {
        id: `pay-${holdRecord.hold}`,
        class: isBeingPaid ? "link" : "main",
        href: paymentUrl(),
        textContent: isBeingPaid ? purchaseMessages[tag].payAgain : words.pay,
        "aria-disabled": String(checkout.busy),
        onclick: (/** @type {Event} */ event) => {
          event.preventDefault();
          checkout.pay(holdRecord, paymentUrl);
        },
      }),
    ];
  }
  return [
    waiting,
    element("p", { class: "soft", textContent: purchaseMessages[tag].payText }),
    element(
      "details",
      {},
      element("summary", { textContent: purchaseMessages[tag].shop }),
      element("p", { class: "soft", textContent: purchaseMessages[tag].shopText }),
      element(
        "p",
        { class: "soft" },
        `${purchaseMessages[tag].shopHold} `,
        element("code", { textContent: holdRecord.hold }),
      ),
      button(`copy-${holdRecord.hold}`, purchaseMessages[tag].copy, () => checkout.copy(holdRecord)),
    ),
  ];
}
