// @ts-check
// A booking on its way to other seats. Until the button is pressed, the old ones stay its own.

import { referenceOf } from "../bookings/booking-actions.js";
import { faresOf } from "../prices/fares.js";
import { loggedField } from "../widgets/logged-field.js";
import { acts, button, form, html, redraw } from "../widgets/markup.js";
import { counted, say } from "../localization/localization.js";
import { idsOf, namesOf, totalOf } from "./seat-actions.js";

/** @typedef {import("./hall-drawing.js").Seat} Seat */

/**
 * @param {import("../shell/shell.js").Shell} shell
 * @param {{booking: import("../bookings/booking-actions.js").Booking, from: Seat[], look: (seat: Seat) => string, list: import("../prices/fares.js").PriceList}} what
 * @param {(seats: Seat[]) => unknown} ended Gets the seats that the booking has then
 */
export function moving(shell, { booking, from, look, list }, ended) {
  /** @param {Seat[]} seats */
  const pricesOf = (seats) => seats.map(({ id }) => faresOf(list, id)[0].price).map((price) => `${price?.amount} ${price?.currency}`).sort().join();
  /** @type {Seat[]} */
  let to = [];
  const count = counted(from.length, "seat", "석");
  const prices = new Set(from.map((seat) => pricesOf([seat])));
  const [swap, broken] = [html("table", { class: "swap" }), html("input", { name: "block", maxlength: 200, autocomplete: "off" })];
  const agree = html("button", { class: "main" }, say("Move the booking", "예매 옮기기"));
  const fits = (/** @type {Seat} */ seat) => from.includes(seat) || (["free", "house"].includes(look(seat)) && prices.has(pricesOf([seat])));

  function show() {
    const row = (/** @type {string} */ name, /** @type {Seat[]} */ seats) =>
      html("tr", {}, html("th", { scope: "row" }, name), html("td", {}, namesOf(seats)), html("td", {}, totalOf(list, seats)));
    const heads = html("tr", {}, html("td", {}), [say("Seats", "좌석"), say("List price", "정가")].map((text) => html("th", { scope: "col" }, text)));
    redraw(swap, heads, row(say("Now", "지금"), from), row(say("Then", "변경"), to));
    agree.disabled = pricesOf(to) !== pricesOf(from) || to.every((seat) => from.includes(seat));
  }

  async function send() {
    const done = say(`${referenceOf(booking)} now has ${namesOf(to)}.`, `${referenceOf(booking)} 예매를 옮겼습니다: ${namesOf(to)}`);
    const body = { seats: idsOf(to), block: broken.value.trim() || undefined };
    if (await shell.send(done, "PATCH", `/bookings/${booking.booking}`, body)) await ended(to);
  }

  show();
  return {
    panel: form({ id: "move" }, send,
      html("header", {}, html("h2", { class: "long" }, referenceOf(booking))),
      html("p", {}, say(`Choose ${count} of the same price on the plan, those that they keep too.`,
        `배치도에서 같은 가격의 ${count}을 고르세요. 그대로 둘 좌석도 고릅니다.`)),
      swap,
      loggedField(say("Broken? Say how, and what they leave is blocked", "파손이면 사유를 쓰세요. 비는 좌석은 판매 중지됩니다"), broken, "wide"),
      acts([agree, button(say("Leave them where they are", "그대로 두기"), () => ended(from))]),
      html("p", { class: "soft" },
        say("The reference and the amount paid stay the same, and the shop is told.", "예매 번호와 결제 금액은 그대로이고, 예매 사이트에 알립니다."))),
    marks: (/** @type {Seat} */ seat) => (to.includes(seat) ? "to" : from.includes(seat) ? "from" : fits(seat) ? "" : "faint"),
    /** @param {Seat} seat */
    pick(seat) {
      if (to.includes(seat)) to = to.filter((other) => other !== seat);
      else if (fits(seat)) to = [...to, seat].slice(-from.length);
      show();
    },
  };
}
