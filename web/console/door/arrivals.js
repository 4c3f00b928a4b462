// @ts-check
// Which of a booking's seats are checked in.

/** @typedef {{check_in?: string | null, at: string, door: string, seats: string[]}} Entry A check-in; without seats, of the whole booking */

/** @param {Entry[]} entries @param {string} seat */
export const entriesFor = (entries, seat) => entries.filter(({ seats }) => seats.length === 0 || seats.includes(seat));

/** @param {Entry[]} entries @param {string[]} seats */
export const seatsIn = (entries, seats) => seats.filter((seat) => entriesFor(entries, seat).length > 0);

/** A party that arrives separately has several check-ins, but only one for each seat. @param {Entry[]} entries @param {string[]} seats */
export const cameTwice = (entries, seats) => entries.length > 1 && seats.some((seat) => entriesFor(entries, seat).length > 1);
