// @ts-check
// The box office's sale dialog, in which staff enter each seat's ticket type, the amount paid and its method.

import { amountText, parsePrice, invalidAmountMessage } from "../prices/amounts.js";
import { askForMethod } from "../bookings/payment-method.js";
import { queryString } from "../shell/opening-client.js";
import { selectInput } from "../widgets/draft-fields.js";
import { currencyOf, faresOf, typeTitle } from "../prices/fares.js";
import { loggedField } from "../widgets/logged-field.js";
import { button, html, redraw, table } from "../widgets/markup.js";
import { confirmDialog } from "../widgets/dialogs.js";
import { formatTotals } from "../localization/localization.js";
import { problemKind } from "../localization/problems.js";
import { ApiError } from "../shell/api-client.js";
import { idsOf, seatNames } from "./seat-actions.js";
import { uuid } from "../../shared/digest.js";
import { showingSubject } from "../showings/showing-label.js";
import { messages } from "./messages/hall.messages.js";

/**
 * @param {import("../prices/fares.js").PriceList} prices
 * @param {import("./hall-drawing.js").Seat} seat
 * @param {import("../localization/localization.js").Place} [heldPlace]
 *   A held seat keeps the fare that it was held at, even if the showing's prices have changed
 */
function seatSaleRow(prices, seat, heldPlace) {
  const [current, currency] = [faresOf(prices, seat.id), currencyOf(prices)];
  const initialFare = heldPlace ? { type: heldPlace.ticket_type ?? null, price: heldPlace.price ?? null } : current[0];
  const fares = [initialFare, ...current.filter(({ type }) => type !== initialFare.type)];
  const paid = html("input", {
    name: "paid",
    size: 7,
    inputmode: "decimal",
    autocomplete: "off",
    required: true,
    value: amountText(initialFare.price),
    "aria-label": messages.amountPaidFor(seat.label),
  });
  const titles = fares.map(({ type }, index) => [String(index), type ? typeTitle(prices.ticket_types, type) : "–"]);
  const typeSelect = selectInput("type", titles, "0");
  const fare = () => fares[typeSelect.selectedIndex];
  typeSelect.setAttribute("aria-label", messages.ticketTypeOf(seat.label));
  let isWaived = false;
  const waive = () => {
    [paid.value, isWaived] = ["0", true];
  };
  paid.addEventListener("input", () => {
    isWaived = false;
  });
  typeSelect.addEventListener("input", () => {
    if (!isWaived) paid.value = amountText(fare().price);
  });
  return { seat, chosen: typeSelect, paid, fare, waive, price: () => parsePrice(paid.value, currency) };
}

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

/** Books a hold, and tells staff whether this till or another one did so.
 * @param {import("../shell/shell.js").Shell} shell @param {object} body
 * @param {import("../bookings/payment-method.js").Method} [method] */
async function confirmHold(shell, body, method) {
  const id = uuid();
  const path = `/bookings/${id}${queryString({ method })}`;
  try {
    const { booking, reference } = await shell.command("PUT", path, body, shell.reason);
    shell.reason = "";
    // With the same payment reference, the server returns the other till's booking.
    if (booking === id) shell.tell(messages.booked(reference));
    else shell.tell(messages.alreadyBooked(reference), true);
  } catch (error) {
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
  const [currency, hasTypes] = [currencyOf(prices), prices.ticket_types.length > 0];
  const lines = seats.map((seat) =>
    seatSaleRow(
      prices,
      seat,
      staffHold?.places.find((place) => place.seat === seat.id),
    ),
  );
  const [payment, total] = [
    html("input", { name: "payment", maxlength: 100, autocomplete: "off" }),
    html("b", { role: "status" }),
  ];

  function updateTotal() {
    for (const { paid, price } of lines) paid.setCustomValidity(price() ? "" : invalidAmountMessage());
    redraw(
      total,
      messages.total,
      lines.every(({ price }) => price()) ? formatTotals(lines.map(({ price }) => price())) : "?",
    );
  }

  function waive() {
    for (const line of lines) line.waive();
    updateTotal();
  }

  updateTotal();
  const columns = (/** @type {import("../widgets/markup.js").Child[]} */ ...[seat, type, paid]) => [
    seat,
    ...(hasTypes ? [type] : []),
    ...(currency ? [paid] : []),
  ];
  const fares = html(
    "div",
    { class: "sale", oninput: updateTotal },
    table(
      messages.seats,
      columns(messages.seat, messages.ticketType, messages.amountPaid(currency)),
      lines.map((line) => columns(line.seat.label, line.chosen, line.paid)),
    ),
    currency && html("p", { class: "acts" }, total, button(messages.complimentary, waive, { name: "complimentary" })),
  );
  const dialog = {
    title: messages.bookTitle(seatNames(seats)),
    subject: showingSubject(shell, showing),
    lines: currency ? [messages.bookNote] : [],
    fields: [...(currency || hasTypes ? [fares] : []), loggedField(messages.receiptNote, payment, "wide")],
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
  const changed = lines.filter((line) => line.chosen.selectedIndex > 0).map(({ seat, fare }) => [seat.id, fare().type]);
  const holdRequest = { seats: idsOf(seats), ticket_types: Object.fromEntries(changed) };
  if (!staffHold) await shell.command("PUT", `/holds/${hold}`, { showing, ...holdRequest });
  else if (changed.length > 0) await shell.command("PATCH", `/holds/${hold}`, holdRequest);
  const paid = currency ? Object.fromEntries(lines.map(({ seat, price }) => [seat.id, price()])) : undefined;
  await confirmHold(
    shell,
    { hold, payment_reference: payment.value.trim() || shell.me.name, paid },
    method ?? undefined,
  );
}
