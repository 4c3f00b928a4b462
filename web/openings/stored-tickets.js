// @ts-check
// Reads the admission tickets that any opening's page has saved on this device, except other members'.

import { hasEnded, inTicketOrder } from "../seats/ticket-order.js";
import { currentKey, guestKey } from "../shared/member.js";

/** @typedef {import("../seats/saved-tickets.js").SavedTicket} SavedTicket */

/** A ticket stays listed for this long after its showing. */
const LISTED_AFTER_END_MS = 86_400_000;

/** A key has one ticket or a list of them: see stored-list.js.
 * @param {string} key @returns {SavedTicket | SavedTicket[]} */
function readTickets(key) {
  try {
    return JSON.parse(localStorage.getItem(key) ?? "[]");
  } catch {
    return [];
  }
}

function ticketStorageKeys() {
  try {
    return Object.keys(localStorage).filter((key) => {
      const [, owner, opening] = key.match(/^(usher[^:]*:([^:]+)):tickets(:|$)/) ?? [];
      return opening && [currentKey(opening), guestKey(opening)].includes(owner);
    });
  } catch {
    // The browser blocks access to storage, so there are no saved tickets.
    return [];
  }
}

/**
 * The saved tickets, the next one first. A booking that was also saved from its link is listed once, in
 * its most recently saved version.
 * @param {number} now
 */
export function storedTickets(now) {
  const all = ticketStorageKeys()
    .flatMap(readTickets)
    .sort((a, b) => a.savedAt - b.savedAt);
  const listed = [...new Map(all.map((ticket) => [`${ticket.opening} ${ticket.reference}`, ticket])).values()].filter(
    ({ showing }) => showing && Date.parse(showing.ends_at ?? showing.starts_at) + LISTED_AFTER_END_MS > now,
  );
  return inTicketOrder(listed, (ticket) => ({ ...ticket, isPast: hasEnded(ticket.showing, now) }));
}
