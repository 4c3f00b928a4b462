// @ts-check
// The box office's sale dialog, in which staff enter each seat's ticket type, the amount paid and its method.

import { askForMethod } from "../bookings/payment-method.js";
import { fareForm } from "./fare-form.js";
import { queryString } from "../shell/opening-client.js";
import { currencyOf } from "../prices/fares.js";
import { loggedField } from "../widgets/logged-field.js";
import { html } from "../widgets/markup.js";
import { confirmDialog } from "../widgets/dialogs.js";
import { problemKind } from "../localization/problems.js";
import { ApiError, isOutcomeUnknown } from "../shell/api-client.js";
import { keepChecking } from "../shell/late-outcome.js";
import { idsOf, seatNames } from "./seat-actions.js";
import { uuid } from "../../shared/digest.js";
import { showingSubject } from "../showings/showing-label.js";
import { messages } from "./messages/hall.messages.js";

/** Says what has happened to a hold since the dialog opened, or returns null if it is unchanged. The server cannot
 * refuse for this reason: it takes a second confirmation for a second payment, and makes a refund due.
 * @param {import("../shell/shell.js").Shell} shell @param {import("../bookings/booking-actions.js").Hold} shown */
async function changeToHold(shell, shown) {
  const current = await shell.fresh(`/holds/${shown.hold}`);
  if (current.state === "booked") {
    return messages.alreadyBooked((await shell.fresh(`/bookings/${current.booking}`)).reference);
  }
  const fares = (/** @type {Pick<typeof shown, "places">} */ { places }) =>
    places
      .map(({ seat, ticket_type: type, price }) => JSON.stringify([seat, type, price?.amount]))
      .sort()
      .join();
  return current.state === "released" || fares(current) !== fares(shown) ? messages.holdChanged : null;
}

/** Watches the hold of a sale that got no response, until it shows whether the sale was recorded. It only reads, because
 * staff may release the hold or sell it again meanwhile.
 * @param {import("../shell/shell.js").Shell} shell @param {import("../shell/opening-client.js").OpeningClient} client
 * @param {{hold: string, booking: string, seats: string}} sale */
async function reportLateOutcome(shell, client, { hold, booking, seats }) {
  const { state, reference } = await keepChecking(shell, messages.saleUnconfirmed(seats), async () => {
    const current = await client.fresh(`/holds/${hold}`);
    if (current.state === "live") return null;

    const own = current.booking === booking && (await client.read(`/bookings/${booking}`, { after: current.as_of }));
    return { state: current.state, reference: own?.reference };
  });

  if (reference) shell.tell(messages.bookedAfterAll(seats, reference));
  else if (state !== "booked") shell.tell(messages.saleNotRecorded(seats), true);
}

/** Books a hold, and tells staff whether this till or another one did so.
 * @param {import("../shell/shell.js").Shell} shell @param {{hold: string}} body @param {string} seats Their names
 * @param {import("../bookings/payment-method.js").Method} [method] */
async function confirmHold(shell, body, seats, method) {
  const { selected } = shell;
  const id = uuid();
  const path = `/bookings/${id}${queryString({ method })}`;
  try {
    const { booking, reference } = await shell.command("PUT", path, body, shell.reason);
    shell.reason = "";
    // With the same payment reference, the server returns the other till's booking.
    if (booking === id) shell.tell(messages.booked(reference));
    else shell.tell(messages.alreadyBooked(reference), true);
  } catch (error) {
    if (isOutcomeUnknown(error))
      return void reportLateOutcome(shell, selected, { hold: body.hold, booking: id, seats });

    const isRefundDue = error instanceof ApiError && problemKind(error.document) === "refund-due";
    if (!isRefundDue || error.document.reason !== "already-booked") throw error;
    shell.tell(messages.paidTwice, true);
  } finally {
    void shell.refresh();
  }
}

/** @param {import("./seat-actions.js").SeatSelection} selection
 * @param {import("../bookings/booking-actions.js").Hold} [staffHold] The existing staff hold on these seats */
export async function bookSeats({ shell, showing, seats, prices }, staffHold) {
  const currency = currencyOf(prices);
  const fares = fareForm(prices, seats, { places: staffHold?.places, amountHeading: messages.amountPaid });
  const payment = html("input", { name: "payment", maxlength: 100, autocomplete: "off" });

  const dialog = {
    title: messages.bookTitle(seatNames(seats)),
    subject: showingSubject(shell, showing),
    lines: currency ? [messages.bookNote] : [],
    fields: [...(fares.element ? [fares.element] : []), loggedField(messages.receiptNote, payment, "wide")],
    no: messages.cancel,
  };
  // Without prices, no money moves.
  const method = currency ? await askForMethod(dialog, messages.bookPaidBy) : undefined;
  const isConfirmed = currency ? method : await confirmDialog({ ...dialog, yes: messages.book });
  if (!isConfirmed) return;

  shell.tell("");
  const change = staffHold && (await changeToHold(shell, staffHold));
  if (change) return shell.tell(change, true);

  const hold = staffHold?.hold ?? uuid();
  const holdRequest = { seats: idsOf(seats), ticket_types: fares.changedTypes() };
  if (!staffHold) await shell.command("PUT", `/holds/${hold}`, { showing, ...holdRequest });
  else if (Object.keys(holdRequest.ticket_types).length > 0)
    await shell.command("PATCH", `/holds/${hold}`, holdRequest);

  const body = { hold, payment_reference: payment.value.trim() || shell.me.name, paid: fares.paid() };
  await confirmHold(shell, body, seatNames(seats), method ?? undefined);
}
