// @ts-check
// The exchange screen: guides staff through a sale and then a cancellation. The step follows from the server's state and
// the URL, so a reload, the browser's Back and another till all arrive at the right one.

import { competingStep } from "./competing-step.js";
import { readBooking, readRefund } from "./exchange-bookings.js";
import { findLink, replaceStep } from "./exchange-frame.js";
import { competingSales, creditedSale, findSales } from "./exchange-sales.js";
import { interruptedStep, isRecording, replacedStep, undoneStep } from "./last-step.js";
import { mountPaymentStep } from "./payment-step.js";
import { reversalStep } from "./reversal-step.js";
import { askedSeats, mountSeatStep } from "./seat-step.js";
import { closeSettled, isSettled } from "./settled-exchanges.js";
import { mountShowingStep } from "./showing-step.js";
import { findUncreditedExchange, isUncredited } from "./uncredited-sales.js";
import { unfinishedExchangeOf } from "./unfinished-exchanges.js";
import { checkInSummary, isCheckedIn, referenceOf } from "../bookings/booking-actions.js";
import { polled } from "../shell/polling.js";
import { html } from "../widgets/markup.js";
import { messages } from "./messages/exchange.messages.js";

/**
 * @import { Located } from "./exchange-bookings.js"
 * @import { Sale } from "./exchange-sales.js"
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

/** Mounts the screen again when the sales change, because another till's sale can reach the search a moment after this
 * till has finished. @param {HTMLElement} section @param {Shell} shell @param {string} old @param {Sale[]} shown */
function followSales(section, shell, old, shown) {
  const stateOf = (/** @type {Sale[]} */ sales) =>
    JSON.stringify(sales.map(({ booking, refund }) => [booking.booking, booking.state, refund?.state]));

  return {
    refresh: polled(shell, async () => {
      const { sales, isComplete } = await findSales(shell, old);
      // While a button's commands run, the exchange changes by this till's own doing.
      const isIdle = section.isConnected && !isRecording();
      if (isIdle && isComplete && stateOf(sales) !== stateOf(shown)) void shell.mount();
    }),
  };
}

/** @type {import("../screens.js").Mount} */
export async function mount(section, shell) {
  const id = shell.asked.get("booking");
  if (!id) return section.append(html("h2", {}, messages.noBooking));

  const client = shell.list.client(shell.asked.get("from") ?? shell.opening);
  const [booking, { sales }] = await Promise.all([
    readBooking(client, id),
    findSales(shell, id),
    client.isLoaded || client.refresh(),
  ]);
  if (!section.isConnected) return;

  const old = { client, booking };
  if (shell.asked.has("undone")) return section.append(undoneStep(shell, old));

  const oldRefund = booking.state === "cancelled" ? await readRefund(client, id) : null;
  const competing = competingSales(sales);
  if (competing.length > 0) {
    section.append(await competingStep(shell, old, competing, oldRefund));
    return followSales(section, shell, id, sales);
  }

  const toReverse = sales.find(
    (sale) =>
      sale.booking.state !== "booked" && sale.dueRefunds.length > 0 && isUncredited(old, oldRefund, sales, sale),
  );
  if (toReverse) {
    section.append(await reversalStep(shell, old, toReverse, oldRefund));
    return followSales(section, shell, id, sales);
  }

  const unfinished = unfinishedExchangeOf(id);
  if (unfinished && !isSettled(unfinished, booking, oldRefund, sales))
    return section.append(await interruptedStep(shell, old, unfinished));
  if (unfinished) closeSettled(unfinished, oldRefund);
  if (unfinished && booking.state === "booked") shell.tell(messages.failures["new-cancelled"], true);
  if (!section.isConnected) return;

  // The new ticket is printed from the selected opening.
  const replacement = creditedSale(sales, oldRefund);
  if (replacement && replacement.client !== shell.selected)
    return replaceStep(shell, old, { opening: replacement.client.opening });
  if (replacement) {
    section.append(await replacedStep(shell, old, replacement, oldRefund));
    return followSales(section, shell, id, sales);
  }

  if (booking.state === "cancelled" || isCheckedIn(booking)) return section.append(refusal(shell, old));

  // Exchanging it again would credit a price that the guest has not paid in full, so the first exchange comes first.
  const earlier = await findUncreditedExchange(shell, booking);
  if (!section.isConnected) return;
  if (earlier) return replaceStep(shell, old, earlier.params);

  return mountChosenStep(section, shell, old);
}
