// @ts-check
// @served-as ticket-deeds.js
// Box office actions on a booking's admission ticket: print it, resend it or replace its code.

import { referenceOf } from "./booking-actions.js";
import { typeCounts } from "../prices/fares.js";
import { linkField, pageOf as openingPageUrl } from "../shell/links.js";
import { button, facts as definitionList, html } from "../widgets/markup.js";
import { ask as confirmDialog, choose as showDialog, reasonField } from "../widgets/dialogs.js";
import {
  moment as formatDateTime,
  placeNames,
  say as localize,
  sums as formatTotals,
  titled as localizedTitle,
} from "../localization/localization.js";
import { draw as svgElement } from "../../seats/element.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("./booking-actions.js").Booking} Booking
 */

/** The width of the blank margin that a scanner needs around a QR code, in modules (the code's squares). */
const QUIET_ZONE_MODULES = 4;

/** @param {Shell} shell @param {Booking} booking */
export async function showTicket(shell, booking) {
  const [{ code, qr, qr_size: size }, types] = await Promise.all([
    shell.command("POST", `/bookings/${booking.booking}/code`, {}),
    shell.ticketTypes(booking),
  ]);
  const showing = shell.showings.find((candidate) => candidate.showing === booking.showing);
  const side = size + 2 * QUIET_ZONE_MODULES;
  const ticket = html(
    "div",
    { class: "ticket" },
    svgElement(
      "svg",
      {
        viewBox: `${-QUIET_ZONE_MODULES} ${-QUIET_ZONE_MODULES} ${side} ${side}`,
        role: "img",
        "aria-label": localize("QR code", "QR 코드"),
      },
      svgElement("path", { d: qr }),
    ),
    definitionList([
      [localize("Reference", "예매 번호"), html("b", {}, referenceOf(booking))],
      [localize("Showing", "회차"), showing && localizedTitle(showing)],
      [localize("Begins", "시작"), showing && formatDateTime(showing.starts_at, showing.time_zone)],
      [localize("Venue", "장소"), showing?.venue],
      [localize("Seats", "좌석"), placeNames(booking.places)],
      [localize("Ticket type", "권종"), typeCounts(types, booking.places)],
      [localize("Price", "금액"), formatTotals([booking.amount])],
    ]),
  );
  const link = linkField(
    localize("Whoever has this link has the ticket", "이 링크를 가진 사람은 누구나 입장할 수 있습니다"),
    `${openingPageUrl(shell.opening)}#ticket=${code}`,
  );
  link
    .querySelector(".acts")
    ?.prepend(button(localize("Print", "인쇄"), () => print(), { class: "main", name: "print" }));
  await showDialog({ title: localizedTitle(shell.status), fields: [ticket, link], no: localize("Close", "닫기") });
}

/** @param {Shell} shell @param {Booking} booking */
export async function replaceCode(shell, booking) {
  const [name, reason] = [referenceOf(booking), reasonField()];
  const isConfirmed = await confirmDialog({
    title: localize(`Replace the code of ${name}?`, `${name} 예매의 코드를 재발급할까요?`),
    lines: [
      localize(
        "The booking gets a new reference and QR code. The seats stay.",
        "예매 번호와 QR 코드가 새로 발급됩니다. 좌석은 그대로입니다.",
      ),
      localize(
        "Doors refuse the old ones; an offline door does once it has updated its list.",
        "이전 코드로는 입장할 수 없습니다. 오프라인 출입문은 명단을 갱신한 뒤부터 거절합니다.",
      ),
      booking.check_ins.length > 0 &&
        localize(
          "It is already checked in. If that was somebody else, undo the check-in at a door.",
          "이미 입장한 기록이 있습니다. 다른 사람이었다면 입장 확인 화면에서 입장을 취소하세요.",
        ),
    ],
    fields: [reason.label],
    danger: true,
    no: localize("Keep the code", "그대로 두기"),
    yes: localize("Replace the code", "코드 재발급"),
  });
  const replaced =
    isConfirmed && (await shell.send("", "DELETE", `/bookings/${booking.booking}/code`, undefined, reason.input.value));
  if (!replaced) return;
  shell.tell(
    localize(
      `The new reference is ${replaced.reference}. Give the customer the new ticket.`,
      `새 예매 번호: ${replaced.reference}. 새 티켓을 전달하세요.`,
    ),
  );
  await shell.go("find", { q: replaced.reference });
}
