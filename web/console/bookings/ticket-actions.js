// @ts-check
// @served-as ticket-deeds.js
// A booking's admission ticket at the box office: printed, sent again, or replaced.

import { referenceOf } from "./booking-actions.js";
import { typeCounts } from "../prices/fares.js";
import { linkField, pageOf } from "../shell/links.js";
import { button, facts, html } from "../widgets/markup.js";
import { ask, choose, reasonField } from "../widgets/dialogs.js";
import { moment, placeNames, say, sums, titled } from "../localization/localization.js";
import { draw } from "../../seats/element.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("./booking-actions.js").Booking} Booking
 */

/** The blank modules that a scanner needs around a QR code. */
const QUIET = 4;

/** @param {Shell} shell @param {Booking} booking */
export async function showTicket(shell, booking) {
  const [{ code, qr, qr_size: size }, types] = await Promise.all([
    shell.command("POST", `/bookings/${booking.booking}/code`, {}), shell.ticketTypes(booking),
  ]);
  const showing = shell.showings.find((one) => one.showing === booking.showing);
  const side = size + 2 * QUIET;
  const ticket = html("div", { class: "ticket" },
    draw("svg", { viewBox: `${-QUIET} ${-QUIET} ${side} ${side}`, role: "img", "aria-label": say("QR code", "QR 코드") }, draw("path", { d: qr })),
    facts([
      [say("Reference", "예매 번호"), html("b", {}, referenceOf(booking))],
      [say("Showing", "회차"), showing && titled(showing)],
      [say("Begins", "시작"), showing && moment(showing.starts_at, showing.time_zone)],
      [say("Venue", "장소"), showing?.venue],
      [say("Seats", "좌석"), placeNames(booking.places)],
      [say("Ticket type", "권종"), typeCounts(types, booking.places)],
      [say("Price", "금액"), sums([booking.amount])],
    ]));
  const link = linkField(say("Whoever has this link has the ticket", "이 링크를 가진 사람은 누구나 입장할 수 있습니다"), `${pageOf(shell.opening)}#ticket=${code}`);
  link.querySelector(".acts")?.prepend(button(say("Print", "인쇄"), () => print(), { class: "main", name: "print" }));
  await choose({ title: titled(shell.status), fields: [ticket, link], no: say("Close", "닫기") });
}

/** @param {Shell} shell @param {Booking} booking */
export async function replaceCode(shell, booking) {
  const [name, reason] = [referenceOf(booking), reasonField()];
  const isSure = await ask({
    title: say(`Replace the code of ${name}?`, `${name} 예매의 코드를 재발급할까요?`),
    lines: [
      say("The booking gets a new reference and QR code. The seats stay.", "예매 번호와 QR 코드가 새로 발급됩니다. 좌석은 그대로입니다."),
      say("Doors refuse the old ones; an offline door does once it has updated its list.", "이전 코드로는 입장할 수 없습니다. 오프라인 출입문은 명단을 갱신한 뒤부터 거절합니다."),
      booking.check_ins.length > 0 && say("It is already checked in. If that was somebody else, undo the check-in at a door.",
        "이미 입장한 기록이 있습니다. 다른 사람이었다면 입장 확인 화면에서 입장을 취소하세요."),
    ],
    fields: [reason.label], danger: true, no: say("Keep the code", "그대로 두기"), yes: say("Replace the code", "코드 재발급"),
  });
  const replaced = isSure && await shell.send("", "DELETE", `/bookings/${booking.booking}/code`, undefined, reason.input.value);
  if (!replaced) return;
  shell.tell(say(`The new reference is ${replaced.reference}. Give the customer the new ticket.`, `새 예매 번호: ${replaced.reference}. 새 티켓을 전달하세요.`));
  await shell.go("find", { q: replaced.reference });
}
