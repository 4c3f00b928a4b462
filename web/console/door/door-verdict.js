// @ts-check
// The door screen's texts for each check-in result, and the dialogs with which staff correct a scan.

import { checkedInSeats } from "./arrivals.js";
import { seatsOf } from "./check-ins.js";
import { expectedPlaces, paymentStaysNote } from "./door-payment.js";
import { typeCounts } from "../prices/fares.js";
import { isAtOtherVenue } from "./entrance-window.js";
import { ApiError, errorMessage } from "../shell/api-client.js";
import { button, html } from "../widgets/markup.js";
import { confirmDialog } from "../widgets/dialogs.js";
import {
  formatTime,
  formatDateTime,
  localizedTitle,
  money,
  placeNames,
  showingName,
  formatShortTime,
} from "../localization/localization.js";
import { ratingText } from "../../shared/age-rating.js";
import { showingPlace, shownHall, shownVenue } from "../../shared/showing-name.js";
import { groupBy } from "../widgets/group-by.js";
import { messages as planMessages } from "../plans/messages/plans.messages.js";
import { messages as showingMessages } from "../showings/messages/showings.messages.js";
import { messages } from "./messages/door.messages.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("../shell/shell.js").Showing} Showing
 * @typedef {import("./check-ins.js").Verdict} Verdict
 * @typedef {import("./check-ins.js").DoorBooking} DoorBooking
 * @typedef {import("../prices/fares.js").TicketType} TicketType
 */

/** The most seats named in a check-in result. More would push the rest of the result off a phone's screen. */
const MAX_NAMED_SEATS = 8;

/** A showing's label. The time comes first, because phones truncate the end.
 * @param {Shell["showings"][number]} showing */
export const showingLabel = (showing) =>
  `${formatDateTime(showing.starts_at, showing.time_zone)}, ${showingName(showing)}`;

/** Staff check ages, because usher does not. @param {Showing | null | undefined} showing */
export function ratingNote(showing) {
  const text = showing && ratingText(showingMessages, [showing]);
  return text && html("p", { class: "rating" }, text);
}

/** The seats that one check-in covers. @param {Pick<Verdict, "guest" | "entry">} verdict */
export const checkInPlaces = ({ guest, entry }) =>
  guest?.places.filter(({ seat }) => !entry || checkedInSeats([entry], [seat]).length > 0) ?? [];

/** @param {DoorBooking["places"]} places */
export const shortPlaceNames = (places) =>
  placeNames(places.slice(0, MAX_NAMED_SEATS)) + (places.length > MAX_NAMED_SEATS ? " …" : "");

/** The text "1 of 4 in", for a group whose members arrive separately. @param {DoorBooking} guest */
function partyArrivalText(guest) {
  const [arrived, total] = [checkedInSeats(guest.entries, seatsOf(guest)).length, guest.places.length];
  return arrived < total || guest.entries.length > 1 ? messages.partlyCheckedIn(arrived, total) : "";
}

/** Venues reuse hall names and start times, so another venue is named first.
 * @param {Showing} booked @param {string} venue The door's venue */
function placeAndTime(booked, venue) {
  const place = isAtOtherVenue(booked, venue) ? showingPlace(booked) : shownHall(booked);
  return [place, formatShortTime(booked.starts_at, booked.time_zone)].filter(Boolean).join(", ");
}

/** Where and when a guest with a ticket for another showing should go.
 * @param {Showing} booked @param {string} venue The door's venue @param {string} headline */
function directions(booked, venue, headline) {
  const isOtherVenue = isAtOtherVenue(booked, venue);
  return [
    isOtherVenue ? messages.wrongVenue : headline,
    placeAndTime(booked, venue),
    isOtherVenue
      ? messages.ticketIsForVenue(shownVenue(booked), showingLabel({ ...booked, venue: null }))
      : messages.ticketIsFor(showingLabel(booked)),
  ];
}

/** The texts for a check-in result: `[headline, large text, explanation]`.
 * @param {Shell} shell @param {Verdict} verdict @param {string} [venue] The door's venue */
export function verdictTexts(shell, verdict, venue = "") {
  const { outcome, guest, entry, booked, register, error } = verdict;
  const places = checkInPlaces(verdict);
  const redirect = (/** @type {string} */ headline) => (booked ? directions(booked, venue, headline) : [headline]);
  const [count, names] = [guest?.count ?? places.length, shortPlaceNames(places)];
  const toBoxOffice = messages.sendToBoxOffice;
  const party = guest && `${shortPlaceNames(expectedPlaces(guest))} (${guest.reference})`.trim();
  switch (outcome) {
    case "unpaid":
      return guest?.due
        ? [messages.paymentDue, money(guest.due), party]
        : [messages.checkPayment, "", `${party}. ${messages.checkPaymentAdvice}`];
    case "paid":
      return [messages.paymentRecorded, verdict.paid && money(verdict.paid), party];
    case "already-paid":
      return [messages.alreadyPaid, "", `${party}. ${messages.alreadyPaidAdvice}`];
    case "admitted":
      return [messages.admit(count), names, guest && guest.reference + partyArrivalText(guest)];
    case "undone":
      return [messages.checkInUndone, "", messages.canScanAgain(names)];
    case "already":
      return [
        messages.alreadyCheckedIn,
        entry && formatShortTime(entry.at, register?.details?.time_zone ?? shell.zone),
        messages.alreadyCheckedInAdvice(entry?.door ?? "", names),
      ];
    case "elsewhere":
      return redirect(messages.wrongShowing);
    case "other-venue":
      return redirect(messages.checkVenue);
    case "unnamed-venue":
      return [messages.wrongVenue, "", messages.unnamedVenueAdvice];
    case "early":
      return redirect(messages.tooEarly);
    case "late":
      return redirect(messages.tooLate);
    case "ambiguous":
      return [messages.whichShowing, "", messages.whichShowingAdvice];
    case "other-event":
      return [messages.otherEvent, "", `${messages.otherEventAdvice} ${toBoxOffice}`];
    case "cancelled":
      return [messages.bookingCancelled, "", toBoxOffice];
    case "exchanged":
      return booked
        ? [
            messages.exchanged,
            placeAndTime(booked, venue),
            `${messages.exchangedFor(showingLabel(booked))} ${messages.askForNewTicket}`,
          ]
        : [messages.exchanged, "", messages.askForNewTicket];
    case "being-exchanged":
      return [messages.exchangeUnfinished, "", toBoxOffice];
    case "failed":
      return [messages.notRecorded, "", error instanceof ApiError ? errorMessage(error) : messages.deviceFailed];
    case "replaced":
      return [messages.codeReplaced, "", `${messages.askForNewTicket} ${toBoxOffice}`];
    case "unknown":
      return [messages.unknownBooking, "", messages.unknownBookingAdvice];
    case "unlisted":
      return [messages.notOnList, "", messages.notOnListAdvice];
    default:
      return [messages.invalidCode, "", messages.invalidCodeAdvice];
  }
}

/** Names the hall to which a shared entrance sends the guest. @param {Verdict} verdict */
export function destination({ outcome, register }) {
  const showing = register?.details;
  if (!showing || ["exchanged", "being-exchanged"].includes(outcome)) return null;
  const film = `${formatShortTime(showing.starts_at, showing.time_zone)}, ${localizedTitle(showing)}`;
  return html("p", { class: "destination" }, html("strong", {}, shownHall(showing) || showing.plan), " ", film);
}

/** The buttons with which staff decide on a ticket that a shared entrance did not admit by itself.
 * @param {Verdict} verdict @param {(decide: () => Promise<Verdict>) => unknown} run Shows the result of an action */
export function decisionButtons({ outcome, choices }, run) {
  const buttons = choices?.map(({ booked, register: { client }, admit }) => {
    const text =
      outcome === "ambiguous" ? `${showingLabel(booked)} (${localizedTitle(client.status)})` : messages.admitAnyway;
    return button(text, () => run(admit), { name: "admit-anyway", value: client.opening });
  });
  return buttons && html("p", { class: "acts" }, buttons);
}

/** Asks which members of a party have arrived. Returns their seats, or an empty list to leave the check-in as it is.
 * @param {DoorBooking["places"]} places @param {TicketType[]} types */
export async function askWhoIsHere(places, types) {
  const boxes = places.map(({ seat }) => html("input", { type: "checkbox", name: "here", value: seat }));
  const validate = () => boxes[0].setCustomValidity(boxes.some(({ checked }) => checked) ? "" : messages.chooseSeat);
  validate();
  const isConfirmed = await confirmDialog({
    title: messages.partialTitle,
    lines: [messages.partialNote],
    fields: [
      html(
        "div",
        { class: "party", oninput: validate },
        places.map((place, index) =>
          html(
            "label",
            { class: "tick" },
            boxes[index],
            html("b", {}, placeNames([place])),
            typeCounts(types, [place]),
          ),
        ),
      ),
    ],
    no: messages.checkInAll,
    yes: messages.checkInSelected,
  });
  const seats = boxes.filter(({ checked }) => checked).map(({ value }) => value);
  return isConfirmed && seats.length < places.length ? seats : [];
}

/** @param {Shell} shell @param {DoorBooking} guest @param {import("./arrivals.js").CheckIn} entry */
export const askToUndo = (shell, guest, entry) =>
  confirmDialog({
    title: messages.undoTitle(shortPlaceNames(checkInPlaces({ guest, entry }))),
    lines: [`${formatTime(entry.at, shell.zone)}, ${entry.door}`, messages.undoEffect, paymentStaysNote(guest)],
    danger: true,
    no: messages.keepCheckIn,
    yes: messages.undoCheckIn,
  });

/** Names the wheelchair spaces and other special seats among `places`, so that staff can show the way.
 * @param {import("./check-ins.js").Verdict} verdict @param {ReturnType<typeof checkInPlaces>} places */
export function specialSeats({ register }, places) {
  const names = planMessages.meanings;
  const byKind = [...groupBy(places, ({ seat }) => register?.list.kinds.get(seat))];
  return byKind.flatMap(([kind, ofKind]) => (kind ? `${names[kind]}: ${placeNames(ofKind)}` : [])).join(" · ");
}
