// @ts-check
// The sort order of seats on a printed guest list.

/** @typedef {{zone: string, row: string, number: string, seat: string}} Position */

const { compare } = new Intl.Collator("en", { numeric: true });

/** The length of an alphabetic name, so that rows sort like spreadsheet columns: A, B, Z, AA. @param {string} name */
const letterCount = (name) => (/^[a-z]{1,3}$/i.test(name) ? name.length : 0);
/** @param {string} a @param {string} b */
const byName = (a, b) => letterCount(a) - letterCount(b) || compare(a, b);

/** @param {Position} a @param {Position} b */
export const byPosition = (a, b) =>
  byName(a.zone, b.zone) || byName(a.row, b.row) || byName(a.number, b.number) || compare(a.seat, b.seat);
