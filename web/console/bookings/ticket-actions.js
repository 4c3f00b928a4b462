// @ts-check
// Box office actions on a booking's admission ticket: print it, resend it or replace its code.

import { referenceOf } from "./booking-actions.js";
import { venuePaymentText } from "./venue-payment.js";
import { typeCounts } from "../prices/fares.js";
import { linkField, openingPageUrl } from "../shell/links.js";
import { button, definitionList, html } from "../widgets/markup.js";
import { confirmDialog, showDialog, reasonField } from "../widgets/dialogs.js";
import { formatDateTime, placeNames, formatTotals, showingName, localizedTitle } from "../localization/localization.js";
import { namesFilms } from "../../shared/film-title.js";
import { draw as svgElement } from "../../seats/element.js";
import { showingSubject } from "../showings/showing-label.js";
import { messages as showingMessages } from "../showings/messages/showings.messages.js";
import { messages } from "./messages/bookings.messages.js";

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
        "aria-label": messages.qrCode,
      },
      // Printers and dark modes drop backgrounds.
      svgElement("rect", {
        x: -QUIET_ZONE_MODULES,
        y: -QUIET_ZONE_MODULES,
        width: side,
        height: side,
        fill: "#fff",
        stroke: "none",
      }),
      svgElement("path", { d: qr }),
    ),
    definitionList([
      [messages.reference, html("b", {}, referenceOf(booking))],
      [messages.showing, showing && showingName(showing)],
      [showingMessages.ageRating, showing?.age_rating],
      [messages.starts, showing && formatDateTime(showing.starts_at, showing.time_zone)],
      [messages.seats, placeNames(booking.places)],
      [messages.ticketType, typeCounts(types, booking.places)],
      [messages.price, formatTotals([booking.amount])],
      [messages.payment, venuePaymentText(booking, shell.zone)],
    ]),
  );
  const link = linkField(messages.ticketLink, `${openingPageUrl(shell.opening)}#ticket=${code}`);
  link.querySelector(".acts")?.prepend(button(messages.print, () => print(), { class: "main", name: "print" }));
  await showDialog({
    title: localizedTitle(showing && namesFilms(shell.showings) ? showing : shell.status),
    fields: [ticket, link],
    no: messages.close,
  });
}

/** @param {Shell} shell @param {Booking} booking */
export async function replaceCode(shell, booking) {
  const [name, reason] = [referenceOf(booking), reasonField()];
  const isConfirmed = await confirmDialog({
    title: messages.replaceCodeTitle(name),
    subject: showingSubject(shell, booking.showing),
    lines: [
      messages.replaceCodeEffect,
      messages.replaceCodeAtDoors,
      booking.check_ins.length > 0 && messages.replaceCodeCheckedIn,
    ],
    fields: [reason.label],
    danger: true,
    no: messages.keepCode,
    yes: messages.replaceCode,
  });
  const replaced =
    isConfirmed && (await shell.send("", "DELETE", `/bookings/${booking.booking}/code`, undefined, reason.input.value));
  if (!replaced) return;
  shell.tell(messages.codeReplaced(replaced.reference));
  await shell.go("find", { q: replaced.reference });
}
