// @ts-check
// Describes each policy rule for the console's forms: its label, explanation and valid range.

import { messages } from "./messages/rule-meanings.messages.js";

/**
 * @typedef {object} Rule
 * @property {string} name The field's name in the policy
 * @property {boolean} [isOptional] Whether a number may be left empty, which turns the rule off
 * @property {string} says The label, which continues the sentence that the input starts
 * @property {string} means The explanation below the input
 * @property {number[]} [range] For a number: the minimum and maximum, in the input's unit
 * @property {number} [unit] Seconds per unit of the input
 * @property {string[]} [values] For a checkbox that maps to strings: the values for off and on
 * @property {boolean} [isList] Whether the value is a list of names, typed with commas
 * @property {(policy: Record<string, any>) => boolean} [needs] Whether the rule that this one depends on is on
 * @property {boolean} [ofQueue] Whether the rule also applies to an opening without seats
 */

const [MINUTE_S, HOUR_S] = [60, 3_600];
const admitsOnlyWhileSeatsLast = (/** @type {Record<string, any>} */ policy) => policy.only_while_seats_last;

/** The basic rules, which every venue needs to consider. @returns {Rule[]} */
export const mainRules = () => [
  { name: "capacity", range: [1, 1_000_000], ofQueue: true, says: messages.capacity, means: messages.capacityHelp },
  { name: "max_seats", range: [1, 100], says: messages.maxSeats, means: messages.maxSeatsHelp },
  { name: "hold_for_s", range: [1, 1_440], unit: MINUTE_S, says: messages.holdTime, means: messages.holdTimeHelp },
  {
    name: "enter_within_s",
    range: [1, 60],
    unit: MINUTE_S,
    ofQueue: true,
    says: messages.entryTime,
    means: messages.entryTimeHelp,
  },
  { name: "payment", values: ["none", "merchant"], says: messages.payment, means: messages.paymentHelp },
  {
    name: "join",
    values: ["anyone", "claim"],
    ofQueue: true,
    says: messages.membersOnly,
    means: messages.membersOnlyHelp,
  },
  {
    name: "groups",
    isList: true,
    needs: ({ join }) => join === "claim",
    ofQueue: true,
    says: messages.groups,
    means: messages.groupsHelp,
  },
  { name: "no_single_seat", says: messages.noSingleSeat, means: messages.noSingleSeatHelp },
  {
    name: "wheelchair_until_s",
    isOptional: true,
    range: [0, 8_760],
    unit: HOUR_S,
    says: messages.wheelchairRelease,
    means: messages.wheelchairReleaseHelp,
  },
];

/** The rules that protect against bots and resellers. @returns {Rule[]} */
export const protectiveRules = () => [
  {
    name: "max_per_source",
    isOptional: true,
    range: [1, 2_000_000],
    ofQueue: true,
    says: messages.addressLimit,
    means: messages.addressLimitHelp,
  },
  {
    name: "max_per_source_after_draw",
    isOptional: true,
    range: [1, 2_000_000],
    needs: ({ max_per_source: limit }) => limit !== null,
    ofQueue: true,
    says: messages.addressLimitAfterDraw,
    means: messages.addressLimitAfterDrawHelp,
  },
  { name: "only_while_seats_last", says: messages.whileSeatsLast, means: messages.whileSeatsLastHelp },
  {
    name: "return_within_s",
    isOptional: true,
    range: [1, 1_440],
    unit: MINUTE_S,
    needs: admitsOnlyWhileSeatsLast,
    says: messages.returnDelay,
    means: messages.returnDelayHelp,
  },
  {
    name: "waitlist_enter_within_s",
    isOptional: true,
    range: [1, 1_440],
    unit: MINUTE_S,
    needs: admitsOnlyWhileSeatsLast,
    says: messages.waitlistEntryTime,
    means: messages.waitlistEntryTimeHelp,
  },
  { name: "rejoin", ofQueue: true, says: messages.rejoin, means: messages.rejoinHelp },
];

/** @returns {Rule[]} */
export const furtherRules = () => [
  {
    name: "admissions_per_minute",
    isOptional: true,
    range: [1, 1_000_000],
    ofQueue: true,
    says: messages.admissionRate,
    means: messages.admissionRateHelp,
  },
  {
    name: "stay_for_s",
    range: [1, 1_440],
    unit: MINUTE_S,
    ofQueue: true,
    says: messages.visitTime,
    means: messages.visitTimeHelp,
  },
  { name: "max_extensions", range: [0, 10], says: messages.extensions, means: messages.extensionsHelp },
  {
    name: "late_payment_grace_s",
    range: [0, 10_080],
    unit: MINUTE_S,
    says: messages.latePayment,
    means: messages.latePaymentHelp,
  },
  {
    name: "max_payment_s",
    isOptional: true,
    range: [1, 336],
    unit: HOUR_S,
    says: messages.slowPayment,
    means: messages.slowPaymentHelp,
  },
  {
    name: "away_after_s",
    range: [1, 1_440],
    unit: MINUTE_S,
    ofQueue: true,
    says: messages.awayTime,
    means: messages.awayTimeHelp,
  },
  { name: "misses", range: [0, 100], ofQueue: true, says: messages.missedTurns, means: messages.missedTurnsHelp },
  {
    name: "max_tickets",
    range: [1, 15_000_000],
    ofQueue: true,
    says: messages.queueLimit,
    means: messages.queueLimitHelp,
  },
  {
    name: "sold_until_s",
    range: [-43_200, 525_600],
    unit: MINUTE_S,
    says: messages.salesCutoff,
    means: messages.salesCutoffHelp,
  },
  {
    name: "cancel_until_s",
    isOptional: true,
    range: [0, 8_760],
    unit: HOUR_S,
    says: messages.cancellationCutoff,
    means: messages.cancellationCutoffHelp,
  },
  { name: "companion_with_wheelchair", says: messages.companionSeats, means: messages.companionSeatsHelp },
  { name: "books_again", says: messages.repeatBookings, means: messages.repeatBookingsHelp },
  { name: "booking_names_seats", says: messages.paymentNamesSeats, means: messages.paymentNamesSeatsHelp },
];

export const allRules = () => [...mainRules(), ...protectiveRules(), ...furtherRules()];

/** The value with which a rule is off. The server may omit such a rule from a policy. @param {Rule} rule */
export function offValue({ range, values, isList }) {
  if (isList) return [];
  return range ? null : (values?.[0] ?? false);
}
