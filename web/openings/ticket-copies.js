// @ts-check
// Copies a member's tickets from other devices to this one. Only a visit with a claim loads this script.

import { seatList, seatOfPlace } from "../seats/seat-names.js";
import { Problem } from "../shared/session.js";
import { fetchMemberCodes, listOf } from "../shared/sign-in.js";

/** The member's list only leaves out a ticket that has ended. Its code tells why.
 * @param {import("../shared/session.js").Session} session @param {string} code */
async function isExchanged(session, code) {
  try {
    await session.send("POST", `${session.base}/codes`, { mine: false, body: { code }, isRead: true });
    return false;
  } catch (problem) {
    if (!(problem instanceof Problem)) throw problem;
    return Boolean(problem.document.exchanged_for);
  }
}

/** Saves enough of each ticket to list it and to open the door. The opening's page adds the rest.
 * @param {import("../shared/session.js").Session} session @param {import("../shared/listing.js").Listed} listed
 * @param {string} claim @param {import("./member-lookup.js").Language} language */
export async function saveTickets(session, { opening, title, titles }, claim, { tag, words }) {
  const tickets = await fetchMemberCodes(session, claim);
  if (!tickets) return;

  const copies = listOf(session, "tickets");
  for (const { id, code, isLink } of listOf(session, "codes").items) {
    const copy = copies.get(id);
    if (copy && !copy.isCancelled && !isLink && !tickets.some(({ booking }) => booking === id))
      copies.put({ ...copy, isCancelled: true, isExchanged: await isExchanged(session, code), code: null });
  }

  const changed = tickets.filter(({ booking, code }) => copies.get(booking)?.code?.code !== code);
  if (changed.length === 0) return;

  const { showings } = await session.showings();
  for (const { booking: id, reference, showing, places, code, qr, qr_size: size } of changed) {
    const seats = seatList(tag, places.map(seatOfPlace));
    const details = showings.find((/** @type {any} */ each) => each.showing === showing);
    /** @type {[string, string][]} */
    const facts = [[words.seats, seats]];
    if (details?.age_rating) facts.push([words.ageRating, details.age_rating]);
    copies.put({
      id,
      reference,
      opening,
      title,
      titles,
      seats,
      showing: details,
      isCancelled: false,
      changes: [],
      facts,
      code: { code, qr, size },
      savedAt: session.now(),
    });
  }
}
