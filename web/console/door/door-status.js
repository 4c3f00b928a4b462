// @ts-check
// What the door screen shows besides a scan's result: arrivals, the connection, and conflicts from offline work.

import { hasDuplicateCheckIn, checkedInSeats } from "./arrivals.js";
import { seatsOf } from "./check-ins.js";
import { uploadRefusalText } from "./door-payment.js";
import { checkInPlaces, shortPlaceNames, verdictTexts } from "./door-verdict.js";
import { button, html, timelineList } from "../widgets/markup.js";
import { formatShortTime, formatTime, formatTimeWithSeconds, money } from "../localization/localization.js";
import { messages } from "./messages/door.messages.js";

/**
 * @import { CheckInRegister, DoorBooking } from "./check-ins.js"
 * @import { DoorRegisters } from "./door-registers.js"
 * @import { Shell } from "../shell/shell.js"
 */

const MAX_LATEST_ARRIVALS = 8;

/** How many guests have arrived, and how many have a seat. @param {DoorBooking[]} guests */
export function arrivalCounts(guests) {
  const counts = { arrived: 0, expected: 0 };
  for (const guest of guests.filter(({ cancelled }) => !cancelled)) {
    const { places, entries, count = places.length } = guest;
    // A large booking's code lists only its first seats. The others arrive with them.
    const unlisted = entries.length > 0 ? count - places.length : 0;
    counts.arrived += checkedInSeats(entries, seatsOf(guest)).length + unlisted;
    counts.expected += count;
  }
  return counts;
}

/** @param {Shell} shell @param {DoorBooking[]} guests */
export const latestArrivals = (shell, guests) =>
  timelineList(
    guests
      .flatMap((guest) => guest.entries.map((entry) => ({ guest, entry })))
      .sort((a, b) => Date.parse(b.entry.at) - Date.parse(a.entry.at))
      .slice(0, MAX_LATEST_ARRIVALS)
      .map((arrival) => [
        formatTimeWithSeconds(arrival.entry.at, shell.zone),
        `${arrival.guest.reference} ${shortPlaceNames(checkInPlaces(arrival))}, ${arrival.entry.door}`,
      ]),
  );

/** @param {Shell} shell @param {DoorRegisters} registers @param {import("./door.js").DoorMode} mode */
export function networkStatusText(shell, { connection, records, areListsStale }, { admitting, stored }) {
  const isSaved = (/** @type {CheckInRegister} */ { list }) => list.listedAt > 0;
  const checkIns = records.flatMap((it) => it.checkIns.unsent).length;
  const payments = records.flatMap((it) => it.payments.unsent).length;
  const saved = stored.filter(isSaved).length;
  const sentences = [];
  if (connection.offlineSince) {
    sentences.push(messages.offlineSince(formatTime(connection.offlineSince, shell.zone), checkIns));
    if (!admitting.every(isSaved)) sentences.push(messages.listMissing);
  } else if (areListsStale) sentences.push(messages.listStale);
  else if (saved > 0)
    sentences.push(stored.length > 1 ? messages.listsSaved(saved, stored.length) : messages.listSaved);
  if (payments > 0) sentences.push(messages.paymentsToSync(payments));
  return sentences.join(" ");
}

/** Lists the problems found after the offline records were uploaded: duplicate entries, invalid tickets and
 * refused payments.
 * @param {Shell} shell @param {DoorRegisters} registers @param {() => void} onChange */
export function offlineConflicts(shell, { all, records }, onChange) {
  const duplicates = all
    .flatMap(({ guests }) => guests)
    .filter((guest) => hasDuplicateCheckIn(guest.entries, seatsOf(guest)))
    .map(({ reference, places, entries }) =>
      html(
        "li",
        {},
        html("b", {}, reference),
        ` ${shortPlaceNames(places)}: `,
        entries.map(({ at, door }) => `${formatTime(at, shell.zone)} ${door}`).join(", "),
      ),
    );
  /** @param {{id: string, reference: string, at: string}} record @param {string} text
   * @param {{forget: (record: {id: string}) => void}} store */
  const resolvable = (record, text, store) =>
    html(
      "li",
      {},
      html("b", {}, record.reference),
      ` ${formatShortTime(record.at, shell.zone)}${text} `,
      button(messages.markResolved, () => {
        store.forget(record);
        onChange();
      }),
    );
  /** The response to an upload does not tell an exchange from a cancellation.
   * @param {import("./offline-records.js").OfflineCheckIn} record */
  const outcomeOf = ({ reference, refused = "invalid" }) =>
    all.some(({ list }) => list.find(reference)?.exchangedFor) ? "exchanged" : refused;
  const refused = records.flatMap(({ checkIns }) =>
    checkIns.refused.map((record) =>
      resolvable(record, `: ${verdictTexts(shell, { outcome: outcomeOf(record) })[0]}`, checkIns),
    ),
  );
  const unrecorded = records.flatMap(({ payments }) =>
    payments.refused.map((payment) =>
      resolvable(payment, `, ${money(payment.amount)}: ${uploadRefusalText(payment.refused ?? "")}`, payments),
    ),
  );
  const group = (/** @type {string} */ name, /** @type {string} */ title, /** @type {Element[]} */ items) =>
    items.length > 0 && html("div", { class: name }, html("h3", { class: "alarm" }, title), html("ul", {}, items));
  return [
    group("twice", messages.checkedInTwice, duplicates),
    group("unjust", messages.admittedWithoutBooking, refused),
    group("unrecorded", messages.paymentsNotRecorded, unrecorded),
  ];
}
