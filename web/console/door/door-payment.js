// @ts-check
// Paying at the door: the payment note and the payment buttons of a check-in result.

import { checkedInSeats } from "./arrivals.js";
import { methodChoices } from "../bookings/payment-method.js";
import { button, html } from "../widgets/markup.js";
import { money } from "../localization/localization.js";
import { lookUp } from "../localization/catalogue.js";
import { problemText } from "../localization/problem-text.js";
import { messages } from "./messages/door.messages.js";

/**
 * @typedef {import("./check-ins.js").Verdict} Verdict
 * @typedef {import("./check-ins.js").DoorBooking} DoorBooking
 * @typedef {import("../bookings/payment-method.js").Method} Method
 */

/** The seats of a booking that are not checked in yet. @param {DoorBooking} guest */
export const expectedPlaces = ({ places, entries }) =>
  places.filter(({ seat }) => checkedInSeats(entries, [seat]).length === 0);

/** The note that undoing a check-in returns no money, if the booking was paid for. @param {DoorBooking} guest */
export const paymentStaysNote = ({ due, places }) =>
  !due && places.some(({ price }) => price?.amount) && messages.paymentStays;

/** Why the server refused a payment, and what to do with the money. @param {string} type The problem's type */
export const uploadRefusalText = (type) =>
  lookUp(messages.paymentRefusals, type) ?? `${problemText(409, { type })} ${messages.settleAtBoxOffice}`;

/** The same while the guest is still at the door, and so can pay a changed amount. @param {string} type */
const refusalText = (type) => (type === "payment-due" ? messages.amountChanged : uploadRefusalText(type));

/** The check-in result's note about a payment that was just recorded or refused, stays after an undo, or is still due.
 * @param {Verdict} verdict @param {boolean} isOffline */
export function paymentNote({ outcome, guest, paid, unrecorded, refusal = "" }, isOffline) {
  if (paid) return outcome === "paid" ? "" : messages.paymentTaken(money(paid));
  if (unrecorded)
    return outcome !== "already-paid" && `${messages.paymentNotRecorded(money(unrecorded))} ${refusalText(refusal)}`;
  if (outcome === "undone" && guest) return paymentStaysNote(guest);
  if (!guest?.due) return "";
  if (outcome === "unpaid") return isOffline && messages.mayHavePaidMeanwhile;
  return ["admitted", "already"].includes(outcome) && messages.stillDue(money(guest.due));
}

/**
 * The buttons that record a payment or admit without one. Returns null if the result needs neither.
 * @param {Verdict} verdict
 * @param {() => string} doorName
 * @param {(decide: () => Promise<Verdict>) => unknown} run Shows the result of an action
 */
export function paymentButtons({ outcome, guest, register }, doorName, run) {
  if (!guest || !register) return null;
  const count = guest.count ?? expectedPlaces(guest).length;
  const admit = () => register.check({ reference: guest.reference }, doorName());
  const payAndAdmit = async (/** @type {Method} */ method) => {
    const payment = await register.pay(guest, method);
    return payment.paid ? { ...(await admit()), paid: payment.paid } : payment;
  };
  /** @param {string} name @param {string} text @param {() => Promise<Verdict>} decide */
  const action = (name, text, decide, isMain = false) =>
    button(text, () => run(decide), { name, class: isMain && "main" });
  const row = (/** @type {(HTMLElement | undefined)[]} */ ...buttons) => html("p", { class: "acts" }, buttons);
  /** @param {string} caption @param {(method: Method) => Promise<Verdict>} pay */
  const methods = (caption, pay) =>
    html(
      "div",
      { class: "choices", role: "group", "aria-label": caption },
      html("p", {}, caption),
      methodChoices().map(([value, text]) =>
        button(text, () => run(() => pay(value)), { name: "pay", value, class: "main" }),
      ),
    );

  if (outcome === "unpaid")
    return [
      guest.due && methods(messages.payAndAdmit(count), payAndAdmit),
      row(action("admit-unpaid", guest.due ? messages.admitUnpaid : messages.admit(count), admit)),
    ];
  if (outcome === "already-paid") return count > 0 ? row(action("admit", messages.admit(count), admit, true)) : null;
  // Door staff have access to no other screen, so a guest who was admitted unpaid must be able to pay here later.
  if (outcome === "already" && guest.due)
    return methods(messages.recordPayment, (method) => register.pay(guest, method));
  return null;
}
