// @ts-check
// The exchange screen: guides staff through a sale and then a cancellation. The step follows from the server's state and
// the URL, so a reload, the browser's Back and another till all arrive at the right one.

import { findReplacement, readBooking } from "./exchange-bookings.js";
import { findLink, replaceStep } from "./exchange-frame.js";
import { interruptedStep, replacedStep } from "./last-step.js";
import { mountPaymentStep } from "./payment-step.js";
import { askedSeats, mountSeatStep } from "./seat-step.js";
import { mountShowingStep } from "./showing-step.js";
import { unfinishedExchangeOf } from "./unfinished-exchanges.js";
import { checkInSummary, isCheckedIn, referenceOf } from "../bookings/booking-actions.js";
import { html } from "../widgets/markup.js";
import { messages } from "./messages/exchange.messages.js";

/**
 * @import { Located } from "./exchange-bookings.js"
 * @import { Shell } from "../shell/shell.js"
 */

/** @param {Shell} shell @param {Located} old */
function refusal(shell, old) {
  const { client, booking } = old;
  const reference = referenceOf(booking);
  const isCancelled = booking.state === "cancelled";

  return html(
    "div",
    { "data-step": "refused" },
    html("h2", {}, isCancelled ? messages.isCancelled(reference) : messages.isCheckedIn(reference)),
    !isCancelled && html("p", {}, messages.checkedInNote(checkInSummary(booking, client.zone))),
    html("p", { class: "acts" }, findLink(shell, old, messages.showBooking)),
  );
}

/** @param {HTMLElement} section @param {Shell} shell @param {Located} old */
function mountChosenStep(section, shell, old) {
  const target = shell.showings.find(({ showing, cancelled }) => showing === shell.asked.get("showing") && !cancelled);
  if (!target) return mountShowingStep(section, shell, old);

  const hold = shell.asked.get("hold");
  return hold && askedSeats(shell).length === old.booking.seats.length
    ? mountPaymentStep(section, shell, old, target, hold)
    : mountSeatStep(section, shell, old, target);
}

/** @type {import("../screens.js").Mount} */
export async function mount(section, shell) {
  const id = shell.asked.get("booking");
  if (!id) return section.append(html("h2", {}, messages.noBooking));

  const client = shell.list.client(shell.asked.get("from") ?? shell.opening);
  const [booking, replacement] = await Promise.all([
    readBooking(client, id),
    findReplacement(shell, id),
    client.isLoaded || client.refresh(),
  ]);
  if (!section.isConnected) return;

  const old = { client, booking };
  const unfinished = unfinishedExchangeOf(id);
  if (unfinished) return section.append(await interruptedStep(shell, old, unfinished));

  // The new ticket is printed from the selected opening.
  if (replacement && replacement.client !== shell.selected)
    return replaceStep(shell, old, { opening: replacement.client.opening });
  if (replacement) return section.append(await replacedStep(shell, old, replacement));

  if (booking.state === "cancelled" || isCheckedIn(booking)) return section.append(refusal(shell, old));
  return mountChosenStep(section, shell, old);
}
