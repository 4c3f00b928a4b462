// @ts-check
// Helpers that determine which of a booking's seats are checked in.

/** @typedef {{check_in?: string | null, at: string, door: string, seats: string[]}} CheckIn
 *   Empty `seats` means that the whole booking checked in. */

/** @param {CheckIn[]} entries @param {string} seat */
export const checkInsFor = (entries, seat) => entries.filter(({ seats }) => seats.length === 0 || seats.includes(seat));

/** @param {CheckIn[]} entries @param {string[]} seats */
export const checkedInSeats = (entries, seats) => seats.filter((seat) => checkInsFor(entries, seat).length > 0);

/** Whether any seat was checked in twice. Several check-ins alone are normal for a party that arrives separately.
 * @param {CheckIn[]} entries @param {string[]} seats */
export const hasDuplicateCheckIn = (entries, seats) =>
  entries.length > 1 && seats.some((seat) => checkInsFor(entries, seat).length > 1);
