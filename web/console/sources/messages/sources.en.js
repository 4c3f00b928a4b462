// @ts-check
// The English messages of the sources screen.

export const en = {
  removalEffect: "They lose their position, and their holds are released. This can't be undone.",
  removalKeeps: "Bookings stay, and nobody else's number changes.",
  removalReasonNote:
    "Removed visitors and auditors can see the reason, and it stays in the log. Do not enter names or addresses.",
  requiredReason: "Reason (required)",
  cancel: "Cancel",
  remove: "Remove from queue",
  removeVisitorTitle: "Remove this visitor from the queue?",
  ticketRemoved: "Queue ticket removed.",
  /** @param {string} tickets @param {string} source */
  removeSourceTitle: (tickets, source) => `Remove ${tickets} of source ${source}?`,
  /** @param {string} source */
  removeSignedInTitle: (source) => `Remove the signed-in visitors of source ${source}?`,
  alsoBlock: "Block further anonymous joins from this source",
  /** @param {string} count */
  includeSignedIn: (count) => `Include its signed-in visitors (${count})`,
  ticketsRemoved: "Queue tickets removed.",

  exemptEffect: "Any number of visitors can join from it. Use this for a school or a mobile carrier.",
  blockEffect: "Only signed-in visitors can still join from it. Its queue tickets stay.",
  limitEffect: "The limit per address applies to it again.",
  saved: "Changes saved.",
  exempt: "Exempt",
  block: "Block",
  endExemption: "End exemption",
  unblock: "Unblock",
  removeTickets: "Remove tickets",
  isExempt: "exempt",
  isBlocked: "blocked",
  largestSources: "Largest sources",
  actions: "Actions",
  proxyWarning:
    "Nearly all queue tickets share one source. If that is your proxy or CDN, ask your administrator to have it forward visitors' addresses and to add it to the trusted proxies. Until then, exempt it, or visitors over the limit are refused.",
  saleOver: "The sale is over, so nobody is in the queue.",
  notRecorded: "Sources are not recorded in this opening.",
  howToRecord:
    "To record and limit later joins, an operator sets “queue tickets at most from one address” in Rules, under “All rules”.",
  openRules: "Open Rules",
  loadFailed: "The sources could not be loaded.",
  loading: "Loading…",
  /** @param {string} tickets */
  title: (tickets) => `The largest sources of ${tickets}`,
  noSources: "No queue ticket has a recorded source.",
  explanation:
    "A source is one internet address (or IPv6 network), shown anonymised. The limit counts only anonymous visitors. Your administrator can exempt whole networks. Updated every 10 seconds.",
  source: "Source",
  anonymous: "Anonymous",
  signedIn: "Signed in",
  share: "Share",
  heldSeats: "Held seats",
  removed: "Removed",
};
