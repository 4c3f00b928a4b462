// @ts-check
// The box office's sale dialog, in which staff enter each seat's ticket type and the amount paid.

import {
  amountOf as amountText,
  priceOf as parsePrice,
  unclearAmount as invalidAmountMessage,
} from "../prices/amounts.js";
import { choice as selectInput } from "../widgets/draft-fields.js";
import { currencyOf, faresOf, typeTitle } from "../prices/fares.js";
import { loggedField } from "../widgets/logged-field.js";
import { button, html, redraw, table } from "../widgets/markup.js";
import { ask as confirmDialog } from "../widgets/dialogs.js";
import { say as localize, sums as formatTotals } from "../localization/localization.js";
import { idsOf, namesOf as seatNames } from "./seat-actions.js";
import { uuid } from "../../shared/digest.js";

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
    "aria-label": localize(`Paid for ${seat.label}`, `${seat.label} 결제 금액`),
  });
  const titles = fares.map(({ type }, index) => [String(index), type ? typeTitle(prices.ticket_types, type) : "–"]);
  const typeSelect = selectInput("type", titles, "0");
  const fare = () => fares[typeSelect.selectedIndex];
  typeSelect.setAttribute("aria-label", localize(`Ticket type of ${seat.label}`, `${seat.label} 권종`));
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
      localize("Total: ", "합계: "),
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
      localize("Seats", "좌석"),
      columns(
        localize("Seat", "좌석"),
        localize("Ticket type", "권종"),
        localize(`Paid (${currency})`, `결제 금액 (${currency})`),
      ),
      lines.map((line) => columns(line.seat.label, line.chosen, line.paid)),
    ),
    currency &&
      html(
        "p",
        { class: "acts" },
        total,
        button(localize("Complimentary", "무료 초대"), waive, { name: "complimentary" }),
      ),
  );
  const isConfirmed = await confirmDialog({
    title: localize(`Book ${seatNames(seats)}?`, `${seatNames(seats)} 좌석을 예매할까요?`),
    lines: currency
      ? [
          localize(
            "No money moves here. Revenue and refunds use these amounts.",
            "여기서는 결제되지 않습니다. 매출과 환불은 이 금액을 따릅니다.",
          ),
        ]
      : [],
    fields: [
      ...(currency || hasTypes ? [fares] : []),
      loggedField(localize("Receipt or note to find it by (optional)", "영수증 번호나 메모 (선택)"), payment, "wide"),
    ],
    no: localize("Don't", "그만두기"),
    yes: localize("Book", "예매하기"),
  });
  if (!isConfirmed) return;

  const hold = staffHold?.hold ?? uuid();
  const changed = lines.filter((line) => line.chosen.selectedIndex > 0).map(({ seat, fare }) => [seat.id, fare().type]);
  const holdRequest = { seats: idsOf(seats), ticket_types: Object.fromEntries(changed) };
  if (!staffHold) await shell.command("PUT", `/holds/${hold}`, { showing, ...holdRequest });
  else if (changed.length > 0) await shell.command("PATCH", `/holds/${hold}`, holdRequest);
  const paid = currency ? Object.fromEntries(lines.map(({ seat, price }) => [seat.id, price()])) : undefined;
  const booked = await shell.send("", "PUT", `/bookings/${uuid()}`, {
    hold,
    payment_reference: payment.value.trim() || shell.me.name,
    paid,
  });
  if (booked)
    shell.tell(
      localize(`Booked, with the reference ${booked.reference}.`, `예매했습니다. 예매 번호: ${booked.reference}`),
    );
}

/** @deprecated Use `bookSeats`. */
export const book = bookSeats;
