// @ts-check
// The form that moves a booking to other seats. The booking keeps its old seats until the form is submitted.

import { referenceOf } from "../bookings/booking-actions.js";
import { faresOf } from "../prices/fares.js";
import { loggedField } from "../widgets/logged-field.js";
import { acts as actionList, button, form, html, redraw } from "../widgets/markup.js";
import { counted as formatCount, say as localize } from "../localization/localization.js";
import { idsOf, namesOf as seatNames, totalOf as totalPrice } from "./seat-actions.js";

/** @typedef {import("./hall-drawing.js").Seat} Seat */

/**
 * @param {import("../shell/shell.js").Shell} shell
 * @param {{booking: import("../bookings/booking-actions.js").Booking, from: Seat[], look: (seat: Seat) => string, list: import("../prices/fares.js").PriceList}} options
 * @param {(seats: Seat[]) => unknown} onEnd Called with the booking's seats after the move is completed or abandoned
 */
export function startMove(shell, { booking, from, look: stateOf, list: priceList }, onEnd) {
  /** @param {Seat[]} seats */
  const priceSignature = (seats) =>
    seats
      .map(({ id }) => faresOf(priceList, id)[0].price)
      .map((price) => `${price?.amount} ${price?.currency}`)
      .sort()
      .join();
  /** @type {Seat[]} */
  let targetSeats = [];
  const count = formatCount(from.length, "seat", "석");
  const prices = new Set(from.map((seat) => priceSignature([seat])));
  const [comparisonTable, blockReasonInput] = [
    html("table", { class: "swap" }),
    html("input", { name: "block", maxlength: 200, autocomplete: "off" }),
  ];
  const submitButton = html("button", { class: "main" }, localize("Move the booking", "예매 옮기기"));
  const isEligible = (/** @type {Seat} */ seat) =>
    from.includes(seat) || (["free", "house"].includes(stateOf(seat)) && prices.has(priceSignature([seat])));

  function show() {
    const row = (/** @type {string} */ name, /** @type {Seat[]} */ seats) =>
      html(
        "tr",
        {},
        html("th", { scope: "row" }, name),
        html("td", {}, seatNames(seats)),
        html("td", {}, totalPrice(priceList, seats)),
      );
    const headers = html(
      "tr",
      {},
      html("td", {}),
      [localize("Seats", "좌석"), localize("List price", "정가")].map((text) => html("th", { scope: "col" }, text)),
    );
    redraw(comparisonTable, headers, row(localize("Now", "지금"), from), row(localize("Then", "변경"), targetSeats));
    submitButton.disabled =
      priceSignature(targetSeats) !== priceSignature(from) || targetSeats.every((seat) => from.includes(seat));
  }

  async function send() {
    const successMessage = localize(
      `${referenceOf(booking)} now has ${seatNames(targetSeats)}.`,
      `${referenceOf(booking)} 예매를 옮겼습니다: ${seatNames(targetSeats)}`,
    );
    const body = { seats: idsOf(targetSeats), block: blockReasonInput.value.trim() || undefined };
    if (await shell.send(successMessage, "PATCH", `/bookings/${booking.booking}`, body)) await onEnd(targetSeats);
  }

  show();
  return {
    panel: form(
      { id: "move" },
      send,
      html("header", {}, html("h2", { class: "long" }, referenceOf(booking))),
      html(
        "p",
        {},
        localize(
          `Choose ${count} of the same price on the plan, those that they keep too.`,
          `배치도에서 같은 가격의 ${count}을 고르세요. 그대로 둘 좌석도 고릅니다.`,
        ),
      ),
      comparisonTable,
      loggedField(
        localize(
          "Broken? Say how, and what they leave is blocked",
          "파손이면 사유를 쓰세요. 비는 좌석은 판매 중지됩니다",
        ),
        blockReasonInput,
        "wide",
      ),
      actionList([submitButton, button(localize("Leave them where they are", "그대로 두기"), () => onEnd(from))]),
      html(
        "p",
        { class: "soft" },
        localize(
          "The reference and the amount paid stay the same, and the shop is told.",
          "예매 번호와 결제 금액은 그대로이고, 예매 사이트에 알립니다.",
        ),
      ),
    ),
    marks: (/** @type {Seat} */ seat) =>
      targetSeats.includes(seat) ? "to" : from.includes(seat) ? "from" : isEligible(seat) ? "" : "faint",
    /** @param {Seat} seat */
    pick(seat) {
      if (targetSeats.includes(seat)) targetSeats = targetSeats.filter((other) => other !== seat);
      else if (isEligible(seat)) targetSeats = [...targetSeats, seat].slice(-from.length);
      show();
    },
  };
}

/** @deprecated Use `startMove`. */
export const moving = startMove;
