// @ts-check
// @served-as booking-deeds.js
// What the box office does to a booking, on whichever screen it was found.

import { seatsIn } from "../door/arrivals.js";
import { choice } from "../widgets/draft-fields.js";
import { loggedField } from "../widgets/logged-field.js";
import { field, html, redraw } from "../widgets/markup.js";
import { ask, reasonField } from "../widgets/dialogs.js";
import { moment, placeNames, say, sums, when } from "../localization/localization.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("../shell/shell.js").Schemas["ListedBooking"]} Booking
 * @typedef {import("../shell/shell.js").Schemas["ListedHold"]} Hold
 */

/** The ticket of whatever staff hold or book. */
export const HOUSE = "0".repeat(64);

/** @param {Booking} booking */
export const referenceOf = ({ reference, booking }) => reference ?? booking;

/** When and where its guests came in. @param {Booking} booking @param {string | undefined} zone */
export function arrivalOf({ check_ins: entries, seats }, zone) {
  const { length } = seatsIn(entries, seats);
  const part = length > 0 && length < seats.length ? say(`${length} of ${seats.length}: `, `${seats.length}명 중 ${length}명: `) : "";
  return part + entries.map(({ at, door }) => `${when(at, zone)}, ${door}`).join("; ") || say("not in yet", "아직");
}

/** @param {string} payBy @param {string | undefined} zone */
export const awaitedUntil = (payBy, zone) => say(`awaiting payment until ${moment(payBy, zone)}`, `입금 대기, ${moment(payBy, zone)}까지`);

/** @param {Shell} shell @param {Booking} booking @param {Booking["places"]} places */
function refundLine({ status }, { ticket }, places) {
  const amount = sums(places.map(({ price }) => price));
  if (places.every(({ price }) => price?.amount === 0)) return say("Nothing was paid, so no refund is due.", "결제 금액이 없어 환불은 없습니다.");
  if (!amount) return "";
  // The lists do not say who confirmed a booking.
  return ticket !== HOUSE && status.rules.payment === "none"
    ? say(`If it was paid for online, a refund of ${amount} becomes due.`, `온라인으로 결제한 예매라면 환불 대상이 됩니다: ${amount}.`)
    : say(`A refund of ${amount} becomes due.`, `환불 대상이 됩니다: ${amount}.`);
}

/** @param {Shell} shell */
const delaysReturns = ({ watch, status }) => Boolean(watch.policy?.return_within_s) && status.state !== "closed";

/** What follows if these seats are cancelled. @param {Shell} shell @param {Booking} booking @param {Booking["places"]} places @param {boolean} blocks */
function consequences(shell, booking, places, blocks) {
  const [seats, used] = [placeNames(places), placeNames(places.filter(({ seat }) => seatsIn(booking.check_ins, [seat]).length > 0))];
  return [
    used && html("b", { class: "alarm" }, say(`Already checked in: ${used}. Somebody may be sitting there.`, `이미 입장한 좌석입니다: ${used}. 관객이 앉아 있을 수 있습니다.`)),
    blocks ? say(`${seats} will be blocked, and not go on sale.`, `${seats} 좌석은 풀리지 않고 판매 중지됩니다.`)
      : delaysReturns(shell) ? say(`${seats} will go on sale again after a random delay.`, `${seats} 좌석은 무작위 시간이 지난 뒤 다시 풀립니다.`)
        : say(`${seats} will be free again at once.`, `${seats} 좌석이 바로 다시 풀립니다.`),
    refundLine(shell, booking, places),
    say("This can't be undone.", "되돌릴 수 없습니다."),
  ];
}

/** The fields of a cancellation, with its consequences kept up to date.
 * @param {Shell} shell @param {Booking} booking @param {() => Booking["places"]} places */
function cancellation(shell, booking, places) {
  const [reason, follows] = [reasonField(), html("ul", { "aria-live": "polite" })];
  const block = html("input", { name: "block", maxlength: 200, autocomplete: "off", oninput: show });
  function show() { redraw(follows, consequences(shell, booking, places(), block.value.trim() !== "").map((line) => line && html("li", {}, line))); }
  /** @param {string} done @param {string} path */
  function send(done, path) {
    const why = block.value.trim();
    return shell.send(done, "DELETE", why ? `${path}?block=${encodeURIComponent(why)}` : path, undefined, reason.input.value);
  }
  show();
  return { show, send, fields: [follows, loggedField(say("To block the seats too, say why (optional)", "좌석도 판매 중지하려면 그 사유 (선택)"), block, "wide"), reason.label] };
}

/** @param {Shell} shell @param {Booking} booking @param {string} [seat] Chosen at first */
export async function cancelSeat(shell, booking, seat = booking.seats[0]) {
  const name = referenceOf(booking);
  const chosen = choice("seat", booking.places.map((place) => [place.seat, placeNames([place])]), seat);
  const places = () => booking.places.filter((place) => place.seat === chosen.value);
  const { show, send, fields } = cancellation(shell, booking, places);
  chosen.addEventListener("change", show);
  const isSure = await ask({
    title: say(`Cancel one seat of ${name}?`, `${name} 예매에서 좌석 하나를 취소할까요?`),
    fields: [field(say("Seat", "좌석"), chosen), ...fields], danger: true, no: say("Keep the seat", "좌석 유지"), yes: say("Cancel the seat", "좌석 취소"),
  });
  const done = say(`${placeNames(places())} is cancelled.`, `${placeNames(places())} 좌석을 취소했습니다.`);
  if (isSure) await send(done, `/bookings/${booking.booking}/seats/${encodeURIComponent(chosen.value)}`);
}

/** Releases a hold that awaits a slow payment. @param {Shell} shell @param {Hold} hold */
export async function releaseUnpaid(shell, { hold, places }) {
  const [seats, reason] = [placeNames(places), reasonField()];
  const isSure = await ask({
    title: say(`Release ${seats}?`, `${seats} 선점을 해제할까요?`),
    lines: [
      say("The buyer has not paid yet. The seats will be free again at once.", "아직 입금되지 않았습니다. 좌석이 바로 다시 풀립니다."),
      delaysReturns(shell) && say("If the showing is sold out, they return after a random delay instead.", "매진된 회차라면 무작위 시간이 지난 뒤에 풀립니다."),
      say("If the payment still arrives, a refund becomes due.", "이후에 입금되면 환불 대상이 됩니다."),
    ],
    fields: [reason.label], danger: true, no: say("Keep waiting", "계속 기다리기"), yes: say("Release seats", "선점 해제"),
  });
  if (isSure) await shell.send(say("Seats released.", "선점을 해제했습니다."), "DELETE", `/holds/${hold}`, undefined, reason.input.value);
}

/** @param {Shell} shell @param {Booking} booking */
export async function cancelBooking(shell, booking) {
  const [name, { send, fields }] = [referenceOf(booking), cancellation(shell, booking, () => booking.places)];
  const isSure = await ask({
    title: say(`Cancel the booking ${name}?`, `${name} 예매를 취소할까요?`),
    fields, danger: true, no: say("Keep the booking", "예매 유지"), yes: say("Cancel it", "예매 취소"),
  });
  const done = say(`${name} is cancelled.`, `${name} 예매를 취소했습니다.`);
  return isSure ? send(done, `/bookings/${booking.booking}`) : null;
}

/** @param {Shell} shell @param {string} refund @param {string} amount Empty where only the shop knows it */
export async function markPaidBack(shell, refund, amount) {
  const isSure = await ask({
    title: say(`Has ${amount || "the payment"} been refunded?`, `${amount} 환불을 이미 마쳤나요?`),
    lines: [say(
      "This moves no money. It records the refund and tells the shop, so that nobody refunds it twice.",
      "여기서는 송금하지 않습니다. 이미 환불했다는 사실만 기록하고, 두 번 환불되지 않게 예매 사이트에 알립니다.")],
    no: say("Not yet", "아직 아니요"), yes: say("Yes, it was refunded", "네, 돌려드렸습니다"),
  });
  return isSure ? shell.send(say("Marked as refunded.", "환불 완료로 표시했습니다."), "PUT", `/refunds/${refund}/payment`) : null;
}
