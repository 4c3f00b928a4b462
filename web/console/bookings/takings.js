// @ts-check
// Which part of the takings a booking's price is in. tests/rules/cases.json checks this against its Rust and SQL versions.

/** The placeholder queue ticket on holds and bookings that staff make. */
export const STAFF_TICKET = "0".repeat(64);

/** @param {{ticket: string, due?: object | null, paid_at?: string | null}} booking @param {boolean} hasShowingEnded */
export function takingsPart({ ticket, due, paid_at: paidAt }, hasShowingEnded) {
  if (due) return hasShowingEnded ? "never_collected" : "due";
  return paidAt || ticket === STAFF_TICKET ? "collected" : "paid_online";
}
