// @ts-check
// Recognises a venue, a hall and a seat in another opening, where their ids may differ.

/** @typedef {{venue?: string | null, hall?: string | null, plan: string}} Located */

/** @param {string | null | undefined} name */
const normalize = (name) => (name ?? "").normalize("NFKC").toLowerCase().replace(/\s+/g, " ").trim();

/** @param {string | null | undefined} a @param {string | null | undefined} b */
export const isSameName = (a, b) => normalize(a) === normalize(b);

/** Like the server, ignores case, spaces and punctuation. @param {string | null | undefined} name */
export const venueKey = (name) => normalize(name).replace(/[^\p{Alphabetic}\p{N}+]/gu, "");

/** @param {string | null | undefined} a @param {string | null | undefined} b */
export const isSameVenue = (a, b) => venueKey(a) === venueKey(b);

const HALL_WORD = /^(|hall|screen|auditorium|room|관|제관|상영관|스크린)$/;

/** Like the server, gives one key to `Hall 1`, `screen-01` and `1`, but not to `1-1` and `11`. @param {string} name */
export function hallKey(name) {
  const key = venueKey(name);
  const numbers = normalize(name).match(/\d+/g) ?? [];
  if (numbers.length > 1) return `${key} ${numbers.join(" ")}`;

  const [number] = numbers;
  return number && HALL_WORD.test(key.replace(number, "")) ? `hall${number.replace(/^0+/, "")}` : key;
}

/** @param {Located} a @param {Located} b */
export const isSameHall = (a, b) =>
  isSameVenue(a.venue, b.venue) && hallKey(a.hall ?? a.plan) === hallKey(b.hall ?? b.plan);

/** Finds a seat in another plan of its hall by its label, because plan editors generate new ids. Case only counts
 * where it tells seats apart.
 * @template {{id: string, label: string}} Seat @param {Seat[]} seats @param {Seat} wanted */
export function sameSeat(seats, wanted) {
  const identical = seats.filter(({ label }) => label === wanted.label);
  const lowercase = wanted.label.toLowerCase();
  const labelled = identical.length > 0 ? identical : seats.filter(({ label }) => label.toLowerCase() === lowercase);
  return labelled.length === 1 ? labelled[0] : labelled.find(({ id }) => id === wanted.id);
}
