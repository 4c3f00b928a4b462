// @ts-check
// A sale at the box office: each seat's ticket type, and what was paid for it.

import { amountOf, priceOf, unclearAmount } from "../prices/amounts.js";
import { choice } from "../widgets/draft-fields.js";
import { currencyOf, faresOf, typeTitle } from "../prices/fares.js";
import { loggedField } from "../widgets/logged-field.js";
import { button, html, redraw, table } from "../widgets/markup.js";
import { ask } from "../widgets/dialogs.js";
import { say, sums } from "../localization/localization.js";
import { idsOf, namesOf } from "./seat-actions.js";
import { uuid } from "../../shared/digest.js";

/**
 * @param {import("../prices/fares.js").PriceList} prices
 * @param {import("./hall-drawing.js").Seat} seat
 * @param {import("../localization/localization.js").Place} [held] A hold keeps its fare, whatever the showing's is now
 */
function lineOf(prices, seat, held) {
  const [current, currency] = [faresOf(prices, seat.id), currencyOf(prices)];
  const first = held ? { type: held.ticket_type ?? null, price: held.price ?? null } : current[0];
  const fares = [first, ...current.filter(({ type }) => type !== first.type)];
  const paid = html("input", {
    name: "paid", size: 7, inputmode: "decimal", autocomplete: "off", required: true, value: amountOf(first.price),
    "aria-label": say(`Paid for ${seat.label}`, `${seat.label} 결제 금액`),
  });
  const titles = fares.map(({ type }, at) => [String(at), type ? typeTitle(prices.ticket_types, type) : "–"]);
  const chosen = choice("type", titles, "0");
  const fare = () => fares[chosen.selectedIndex];
  chosen.setAttribute("aria-label", say(`Ticket type of ${seat.label}`, `${seat.label} 권종`));
  let isWaived = false;
  const waive = () => { [paid.value, isWaived] = ["0", true]; };
  paid.addEventListener("input", () => { isWaived = false; });
  chosen.addEventListener("input", () => { if (!isWaived) paid.value = amountOf(fare().price); });
  return { seat, chosen, paid, fare, waive, price: () => priceOf(paid.value, currency) };
}

/** @param {import("./seat-actions.js").Chosen} chosen @param {import("../bookings/booking-actions.js").Hold} [held] The house's hold of these seats */
export async function book({ shell, showing, seats, prices }, held) {
  const [currency, hasTypes] = [currencyOf(prices), prices.ticket_types.length > 0];
  const lines = seats.map((seat) => lineOf(prices, seat, held?.places.find((place) => place.seat === seat.id)));
  const [payment, total] = [html("input", { name: "payment", maxlength: 100, autocomplete: "off" }), html("b", { role: "status" })];

  function add() {
    for (const { paid, price } of lines) paid.setCustomValidity(price() ? "" : unclearAmount());
    redraw(total, say("Total: ", "합계: "), lines.every(({ price }) => price()) ? sums(lines.map(({ price }) => price())) : "?");
  }

  function waive() {
    for (const line of lines) line.waive();
    add();
  }

  add();
  const columns = (/** @type {import("../widgets/markup.js").Child[]} */ ...[seat, type, paid]) => [seat, ...(hasTypes ? [type] : []), ...(currency ? [paid] : [])];
  const fares = html("div", { class: "sale", oninput: add },
    table(say("Seats", "좌석"), columns(say("Seat", "좌석"), say("Ticket type", "권종"), say(`Paid (${currency})`, `결제 금액 (${currency})`)),
      lines.map((line) => columns(line.seat.label, line.chosen, line.paid))),
    currency && html("p", { class: "acts" }, total, button(say("Complimentary", "무료 초대"), waive, { name: "complimentary" })));
  const isSure = await ask({
    title: say(`Book ${namesOf(seats)}?`, `${namesOf(seats)} 좌석을 예매할까요?`),
    lines: currency ? [say("No money moves here. Revenue and refunds use these amounts.", "여기서는 결제되지 않습니다. 매출과 환불은 이 금액을 따릅니다.")] : [],
    fields: [...(currency || hasTypes ? [fares] : []), loggedField(say("Receipt or note to find it by (optional)",
      "영수증 번호나 메모 (선택)"), payment, "wide")],
    no: say("Don't", "그만두기"), yes: say("Book", "예매하기"),
  });
  if (!isSure) return;

  const hold = held?.hold ?? uuid();
  const changed = lines.filter((line) => line.chosen.selectedIndex > 0).map(({ seat, fare }) => [seat.id, fare().type]);
  const wanted = { seats: idsOf(seats), ticket_types: Object.fromEntries(changed) };
  if (!held) await shell.command("PUT", `/holds/${hold}`, { showing, ...wanted });
  else if (changed.length > 0) await shell.command("PATCH", `/holds/${hold}`, wanted);
  const paid = currency ? Object.fromEntries(lines.map(({ seat, price }) => [seat.id, price()])) : undefined;
  const booked = await shell.send("", "PUT", `/bookings/${uuid()}`, { hold, payment_reference: payment.value.trim() || shell.me.name, paid });
  if (booked) shell.tell(say(`Booked, with the reference ${booked.reference}.`, `예매했습니다. 예매 번호: ${booked.reference}`));
}
