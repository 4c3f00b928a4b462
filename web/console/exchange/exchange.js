// @ts-check
// The exchange screen. The step follows from the old booking's state and the URL, so a reload, the browser's Back and
// another till all arrive at the right one.

import { readBooking } from "./exchange-bookings.js";
import { findLink, replaceStep } from "./exchange-frame.js";
import { doneStep, interruptedStep, undoneStep } from "./last-step.js";
import { mountPaymentStep } from "./payment-step.js";
import { askedSeats, mountSeatStep } from "./seat-step.js";
import { mountShowingStep, takesExchanges } from "./showing-step.js";
import { reportUndoneElsewhere } from "./unfinished-exchange.js";
import { checkInSummary, isCheckedIn, referenceOf } from "../bookings/booking-actions.js";
import { polled } from "../shell/polling.js";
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
  const target = shell.showings.find((it) => it.showing === shell.asked.get("showing") && takesExchanges(it));
  if (!target) return mountShowingStep(section, shell, old);

  const [hold, booking] = [shell.asked.get("hold"), shell.asked.get("new")];
  return hold && booking && askedSeats(shell).length === old.booking.seats.length
    ? mountPaymentStep(section, shell, old, target, { hold, booking })
    : mountSeatStep(section, shell, old, target);
}

/** Mounts the screen again when the old booking's exchange changes, as it does when another till ends it, or when a
 * request arrives whose response was lost. @param {HTMLElement} section @param {Shell} shell @param {Located} old */
function followExchange(section, shell, old) {
  const { client, booking } = old;

  return polled(shell, async () => {
    const current = await client.fresh(`/bookings/${booking.booking}`);
    const isUnchanged =
      !current.exchanged_for && current.unfinished_exchange?.booking === booking.unfinished_exchange?.booking;
    if (isUnchanged || !section.isConnected) return;

    const undone = !current.exchanged_for && booking.unfinished_exchange;
    void (undone ? reportUndoneElsewhere(shell, old, undone) : shell.mount());
  });
}

/** @type {import("../screens.js").Mount} */
export async function mount(section, shell) {
  const id = shell.asked.get("booking");
  if (!id) return section.append(html("h2", {}, messages.noBooking));

  const client = shell.list.client(shell.asked.get("from") ?? shell.opening);
  const [booking] = await Promise.all([readBooking(client, id), client.isLoaded || client.refresh()]);
  if (!section.isConnected) return;

  const old = { client, booking };
  const { exchanged_for: finished, unfinished_exchange: unfinished } = booking;
  const [ownId, recordedId] = [shell.asked.get("new"), (finished ?? unfinished)?.booking];
  if (shell.asked.has("undone") || (ownId && recordedId && ownId !== recordedId))
    return section.append(undoneStep(shell, old));

  if (finished) {
    // The new ticket is printed from the selected opening.
    if (finished.opening !== shell.opening && shell.covers(finished.opening))
      return replaceStep(shell, old, { ...Object.fromEntries(shell.asked), opening: finished.opening });

    // An earlier attempt's error is no longer true.
    shell.tell("");
    return section.append(await doneStep(shell, old, finished));
  }

  const follow = followExchange(section, shell, old);
  if (unfinished) {
    section.append(await interruptedStep(shell, old));
    return { refresh: follow };
  }
  if (booking.state === "cancelled" || isCheckedIn(booking)) return section.append(refusal(shell, old));

  const step = await mountChosenStep(section, shell, old);
  return shell.asked.has("sent") ? { ...step, refresh: follow } : step;
}
