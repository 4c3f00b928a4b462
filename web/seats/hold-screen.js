// @ts-check
// What the page's header says about a hold.

import { purchaseMessages } from "./purchase-messages.js";
import { clock, localMoment, sentences } from "../shared/words.js";

/** Whether a hold's deadline has passed. Only the server knows whether it has ended, because an outage extends it.
 * @param {{expiresAt: string}} hold @param {number} now */
export const isOverdue = ({ expiresAt }, now) => Date.parse(expiresAt) <= now;

/**
 * @param {{words: any, tag: string}} language
 * @param {{expiresAt: string, payBy?: string | null, wasPaying?: boolean}} hold
 * @param {{now: number, isShowingCancelled?: boolean, paysInShop?: boolean, isBeingPaid?: boolean, mayBePaid?: boolean}} state
 */
export function holdScreen({ words, tag }, hold, { now, isShowingCancelled, paysInShop, isBeingPaid, mayBePaid }) {
  const messages = purchaseMessages[tag];
  if (isShowingCancelled) {
    const label = hold.wasPaying ? messages.refundDue : "";
    return { light: "still", headline: words.showingCancelled, figure: null, label };
  }

  if (isOverdue(hold, now)) {
    const label = sentences([messages.overdueNote, (mayBePaid || hold.payBy) && words.payingLate]);
    return { light: "still", headline: messages.overdue, figure: null, label };
  }

  if (hold.payBy) {
    const label = words.payBy(localMoment(tag, Date.parse(hold.payBy)));
    return { light: "calm", headline: words.heldScreen, figure: null, label, text: words.payByText };
  }

  const figure = clock(Date.parse(hold.expiresAt) - now);
  if (isBeingPaid) return { light: "calm", headline: words.payingScreen, figure, label: words.payingNote };

  const label = mayBePaid ? words.payingNote : paysInShop ? words.toPay : words.toBook;
  return { headline: words.heldScreen, figure, label };
}
