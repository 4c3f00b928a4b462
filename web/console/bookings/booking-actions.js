// @ts-check
// @served-as booking-deeds.js
// Box office actions on a booking, shared by all screens that show one.

import { seatsIn as checkedInSeats } from "../door/arrivals.js";
import { choice as selectInput } from "../widgets/draft-fields.js";
import { loggedField } from "../widgets/logged-field.js";
import { field, html, redraw } from "../widgets/markup.js";
import { ask as confirmDialog, reasonField } from "../widgets/dialogs.js";
import {
  moment as formatDateTime,
  placeNames,
  say as localize,
  sums as formatTotals,
  when as formatShortTime,
} from "../localization/localization.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("../shell/shell.js").Schemas["ListedBooking"]} Booking
 * @typedef {import("../shell/shell.js").Schemas["ListedHold"]} Hold
 */

/** The placeholder queue ticket on holds and bookings that staff make. */
export const STAFF_TICKET = "0".repeat(64);

/** @param {Booking} booking */
export const referenceOf = ({ reference, booking }) => reference ?? booking;

/** Describes when and at which door a booking's guests checked in.
 * @param {Booking} booking @param {string | undefined} zone */
export function checkInSummary({ check_ins: entries, seats }, zone) {
  const { length } = checkedInSeats(entries, seats);
  const partialPrefix =
    length > 0 && length < seats.length
      ? localize(`${length} of ${seats.length}: `, `${seats.length}명 중 ${length}명: `)
      : "";
  return (
    partialPrefix + entries.map(({ at, door }) => `${formatShortTime(at, zone)}, ${door}`).join("; ") ||
    localize("not in yet", "아직")
  );
}

/** @param {string} payBy @param {string | undefined} zone */
export const awaitingPaymentText = (payBy, zone) =>
  localize(`awaiting payment until ${formatDateTime(payBy, zone)}`, `입금 대기, ${formatDateTime(payBy, zone)}까지`);

/** @param {Shell} shell @param {Booking} booking @param {Booking["places"]} places */
function refundSentence({ status }, { ticket }, places) {
  const amount = formatTotals(places.map(({ price }) => price));
  if (places.every(({ price }) => price?.amount === 0))
    return localize("Nothing was paid, so no refund is due.", "결제 금액이 없어 환불은 없습니다.");
  if (!amount) return "";
  // The bookings list does not say whether the shop confirmed a booking, so a refund may or may not be due.
  return ticket !== STAFF_TICKET && status.rules.payment === "none"
    ? localize(
        `If it was paid for online, a refund of ${amount} becomes due.`,
        `온라인으로 결제한 예매라면 환불 대상이 됩니다: ${amount}.`,
      )
    : localize(`A refund of ${amount} becomes due.`, `환불 대상이 됩니다: ${amount}.`);
}

/** @param {Shell} shell */
const withholdsReturnedSeats = ({ watch: monitor, status }) =>
  Boolean(monitor.policy?.return_within_s) && status.state !== "closed";

/**
 * Lists the consequences of cancelling the given seats (`places`) of a booking.
 * @param {Shell} shell @param {Booking} booking @param {Booking["places"]} places @param {boolean} willBlock
 */
function cancellationConsequences(shell, booking, places, willBlock) {
  const [seats, checkedInNames] = [
    placeNames(places),
    placeNames(places.filter(({ seat }) => checkedInSeats(booking.check_ins, [seat]).length > 0)),
  ];
  return [
    checkedInNames &&
      html(
        "b",
        { class: "alarm" },
        localize(
          `Already checked in: ${checkedInNames}. Somebody may be sitting there.`,
          `이미 입장한 좌석입니다: ${checkedInNames}. 관객이 앉아 있을 수 있습니다.`,
        ),
      ),
    willBlock
      ? localize(`${seats} will be blocked, and not go on sale.`, `${seats} 좌석은 풀리지 않고 판매 중지됩니다.`)
      : withholdsReturnedSeats(shell)
        ? localize(
            `${seats} will go on sale again after a random delay.`,
            `${seats} 좌석은 무작위 시간이 지난 뒤 다시 풀립니다.`,
          )
        : localize(`${seats} will be free again at once.`, `${seats} 좌석이 바로 다시 풀립니다.`),
    refundSentence(shell, booking, places),
    localize("This can't be undone.", "되돌릴 수 없습니다."),
  ];
}

/** Builds the cancellation dialog's fields, with a list of consequences that updates as they change.
 * @param {Shell} shell @param {Booking} booking @param {() => Booking["places"]} places */
function cancellationForm(shell, booking, places) {
  const [reason, consequenceList] = [reasonField(), html("ul", { "aria-live": "polite" })];
  const blockReasonInput = html("input", { name: "block", maxlength: 200, autocomplete: "off", oninput: show });
  function show() {
    redraw(
      consequenceList,
      cancellationConsequences(shell, booking, places(), blockReasonInput.value.trim() !== "").map(
        (line) => line && html("li", {}, line),
      ),
    );
  }
  /** @param {string} successMessage @param {string} path */
  function send(successMessage, path) {
    const blockReason = blockReasonInput.value.trim();
    return shell.send(
      successMessage,
      "DELETE",
      blockReason ? `${path}?block=${encodeURIComponent(blockReason)}` : path,
      undefined,
      reason.input.value,
    );
  }
  show();
  return {
    show,
    send,
    fields: [
      consequenceList,
      loggedField(
        localize("To block the seats too, say why (optional)", "좌석도 판매 중지하려면 그 사유 (선택)"),
        blockReasonInput,
        "wide",
      ),
      reason.label,
    ],
  };
}

/** @param {Shell} shell @param {Booking} booking @param {string} [seat] The preselected seat */
export async function cancelSeat(shell, booking, seat = booking.seats[0]) {
  const name = referenceOf(booking);
  const seatSelect = selectInput(
    "seat",
    booking.places.map((place) => [place.seat, placeNames([place])]),
    seat,
  );
  const places = () => booking.places.filter((place) => place.seat === seatSelect.value);
  const { show, send, fields } = cancellationForm(shell, booking, places);
  seatSelect.addEventListener("change", show);
  const isConfirmed = await confirmDialog({
    title: localize(`Cancel one seat of ${name}?`, `${name} 예매에서 좌석 하나를 취소할까요?`),
    fields: [field(localize("Seat", "좌석"), seatSelect), ...fields],
    danger: true,
    no: localize("Keep the seat", "좌석 유지"),
    yes: localize("Cancel the seat", "좌석 취소"),
  });
  const successMessage = localize(
    `${placeNames(places())} is cancelled.`,
    `${placeNames(places())} 좌석을 취소했습니다.`,
  );
  if (isConfirmed)
    await send(successMessage, `/bookings/${booking.booking}/seats/${encodeURIComponent(seatSelect.value)}`);
}

/** Asks for confirmation, then releases a hold that awaits a slow payment such as a bank transfer.
 * @param {Shell} shell @param {Hold} hold */
export async function releaseUnpaid(shell, { hold, places }) {
  const [seats, reason] = [placeNames(places), reasonField()];
  const isConfirmed = await confirmDialog({
    title: localize(`Release ${seats}?`, `${seats} 선점을 해제할까요?`),
    lines: [
      localize(
        "The buyer has not paid yet. The seats will be free again at once.",
        "아직 입금되지 않았습니다. 좌석이 바로 다시 풀립니다.",
      ),
      withholdsReturnedSeats(shell) &&
        localize(
          "If the showing is sold out, they return after a random delay instead.",
          "매진된 회차라면 무작위 시간이 지난 뒤에 풀립니다.",
        ),
      localize("If the payment still arrives, a refund becomes due.", "이후에 입금되면 환불 대상이 됩니다."),
    ],
    fields: [reason.label],
    danger: true,
    no: localize("Keep waiting", "계속 기다리기"),
    yes: localize("Release seats", "선점 해제"),
  });
  if (isConfirmed)
    await shell.send(
      localize("Seats released.", "선점을 해제했습니다."),
      "DELETE",
      `/holds/${hold}`,
      undefined,
      reason.input.value,
    );
}

/** @param {Shell} shell @param {Booking} booking */
export async function cancelBooking(shell, booking) {
  const [name, { send, fields }] = [referenceOf(booking), cancellationForm(shell, booking, () => booking.places)];
  const isConfirmed = await confirmDialog({
    title: localize(`Cancel the booking ${name}?`, `${name} 예매를 취소할까요?`),
    fields,
    danger: true,
    no: localize("Keep the booking", "예매 유지"),
    yes: localize("Cancel it", "예매 취소"),
  });
  const successMessage = localize(`${name} is cancelled.`, `${name} 예매를 취소했습니다.`);
  return isConfirmed ? send(successMessage, `/bookings/${booking.booking}`) : null;
}

/** @param {Shell} shell @param {string} refund
 * @param {string} amount The formatted amount; empty if only the shop knows it */
export async function markRefunded(shell, refund, amount) {
  const isConfirmed = await confirmDialog({
    title: localize(`Has ${amount || "the payment"} been refunded?`, `${amount} 환불을 이미 마쳤나요?`),
    lines: [
      localize(
        "This moves no money. It records the refund and tells the shop, so that nobody refunds it twice.",
        "여기서는 송금하지 않습니다. 이미 환불했다는 사실만 기록하고, 두 번 환불되지 않게 예매 사이트에 알립니다.",
      ),
    ],
    no: localize("Not yet", "아직 아니요"),
    yes: localize("Yes, it was refunded", "네, 돌려드렸습니다"),
  });
  return isConfirmed
    ? shell.send(localize("Marked as refunded.", "환불 완료로 표시했습니다."), "PUT", `/refunds/${refund}/payment`)
    : null;
}

/** @deprecated Use `STAFF_TICKET`. */
export const HOUSE = STAFF_TICKET;
/** @deprecated Use `checkInSummary`. */
export const arrivalOf = checkInSummary;
/** @deprecated Use `awaitingPaymentText`. */
export const awaitedUntil = awaitingPaymentText;
/** @deprecated Use `markRefunded`. */
export const markPaidBack = markRefunded;
