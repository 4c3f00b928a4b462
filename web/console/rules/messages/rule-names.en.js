// @ts-check
// The English short names of the policy rules and their values, for errors and the activity log.

export const en = {
  on: "on",
  off: "off",
  notSet: "not set",
  otherRule: "Another rule",
  /** @param {string} count */
  minutes: (count) => `${count} min`,
  /** @param {string} count */
  hours: (count) => `${count} h`,
  /** The short name of each rule, keyed by its field name in the policy. */
  names: {
    capacity: "Capacity",
    max_seats: "Seat limit per person",
    hold_for_s: "Time to pay",
    enter_within_s: "Time to enter",
    payment: "Online payment",
    join: "Members only",
    groups: "Member groups",
    no_single_seat: "No single-seat gaps",
    wheelchair_until_s: "General sale of wheelchair spaces",
    max_per_source: "Queue tickets per address",
    max_per_source_after_draw: "Queue tickets per address after the draw",
    only_while_seats_last: "Admit only while seats last",
    return_within_s: "Delay for returned seats",
    waitlist_enter_within_s: "Time to enter from the waitlist",
    rejoin: "Members may join again",
    admissions_per_minute: "Admissions per minute",
    stay_for_s: "Time to choose seats",
    max_extensions: "Extensions of the time to pay",
    late_payment_grace_s: "Grace for late payments",
    max_payment_s: "Time for slow payments",
    away_after_s: "Time until a visitor counts as away",
    misses: "Missed turns allowed",
    max_tickets: "Queue size limit",
    sold_until_s: "Sales cut-off",
    cancel_until_s: "Self-service cancellation cut-off",
    companion_with_wheelchair: "Companion seats only with wheelchair spaces",
    books_again: "Several bookings per visit",
    booking_names_seats: "Payments list their seats",
    phases: "Sales phases",
  },
};
