// @ts-check
// The English messages of the alarms and the webhooks screen.

export const en = {
  /** @param {string} time */
  noData: (time) => `No data since ${time}.`,
  noDataDetail: "The figures shown are out of date.",
  cutOff: "Waiting visitors have fallen silent.",
  cutOffDetail: "They have left, or cannot reach the server. Turns and holds are kept for up to 10 minutes.",
  absence: "Most visitors in a queue have fallen silent.",
  absenceDetail: "Their turns keep expiring. If they cannot reach the server, pause the sale.",
  clockStep: "A server's clock has jumped.",
  clockStepDetail: "Sales keep the old time for up to 5 minutes.",
  logAhead: "Some records are dated in the future.",
  logAheadDetail: "A server's clock is or was wrong. Admissions may stop.",
  allRefused: "All visitors are being refused.",
  allRefusedDetail: "The proxy hides their addresses.",
  noAddresses: "The limit per address is not working.",
  noAddressesDetail: "The proxy does not pass on visitors' addresses.",
  stalled: "Nobody has been admitted for 2 minutes.",
  /** @param {string} people @param {string} room */
  stalledDetail: (people, room) =>
    `${people} in the queue, room for ${room}. After a sudden speed-up, admissions can take up to 9 minutes while waiting pages reconnect.`,
  heldUp: "The queue is held up.",
  /** @param {string} called @param {string} waiting */
  heldUpDetail: (called, waiting) =>
    `The seat window is full: ${called} called but not in yet, and ${waiting} in the queue.`,
  /** @param {string} seconds */
  serverClock: (seconds) => `A server's clock is ${seconds} seconds off.`,
  serverClockDetail: "Turns and holds may end too early.",
  /** @param {string} receiver @param {string} since */
  receiverDown: (receiver, since) => `“${receiver}” has not accepted webhooks since ${since}.`,
  /** @param {string} pending */
  receiverDownDetail: (pending) => `${pending} waiting to be delivered.`,
  /** @param {string} receiver @param {string} rejected */
  webhooksRejected: (receiver, rejected) => `“${receiver}” rejected ${rejected}.`,
  webhooksRejectedDetail: "Rejected messages are not retried automatically.",
  /** @param {string} seconds */
  lagging: (seconds) => `These figures are ${seconds} seconds old.`,
  laggingDetail: "Visitors' pages are delayed too.",
  /** @param {string} count @param {string} total */
  concentrated: (count, total) => `One address has ${count} of ${total} queue tickets.`,
  concentratedProxy: "It may be a proxy that usher does not trust.",
  concentratedBot: "It may be a bot or a shared network.",
  /** @param {string} people */
  soldOut: (people) => `Sold out, with ${people} still in the queue.`,
  soldOutDetail: "Post an announcement so that they can stop waiting.",
  /** @param {string} sites */
  bypassed: (sites) => `The queue is bypassed: ${sites} is unprotected.`,
  bypassedDetail: "Everybody gets in without waiting.",
  waitingForViews: "Waiting for usher’s figures to catch up. The receiver is not at fault.",
  salesPaused: "Sales are paused after a restore.",
  salesPausedDetail: "Fans keep their places. Doors and the box office work, but a free seat may have been sold.",
  /** @param {string} time */
  stillPaused: (time) => `Still paused, since ${time}.`,
  /** @param {string} people */
  stillPausedDetail: (people) => `${people} in the queue.`,
  /** @param {string} seconds */
  deviceClock: (seconds) => `The server's clock and this device's are ${seconds} seconds apart.`,
  deviceClockDetail: "One of them is wrong.",

  noReceivers: "No webhook receivers are set up",
  rejected: "rejected",
  pending: "pending",
  allDelivered: "All webhooks were delivered",
  allDeliveredHere: "This opening’s webhooks were delivered",
  rejectedElsewhere: "Other openings have rejected messages",
  deliveredExceptRejected: "All delivered, except those below.",
  upToDate: "Up to date.",
  delivering: "Delivering.",
  /** @param {string} since @param {string} attempts */
  retryingSince: (since, attempts) => `A message has been waiting since ${since}, after ${attempts}. `,
  contactReceiver: "Contact the receiver’s administrator. ",
  retriesAutomatically: "It is retried automatically. ",
  /** @param {string} receiver */
  rejectedTitle: (receiver) => `Rejected by “${receiver}”`,
  resending: "Resending the messages.",
  resendAdvice: "Have the receiver fix the cause, then resend. ",
  /** @param {number} count */
  firstListed: (count) => `The first ${count} are listed.`,
  /** @param {string} rejected */
  resend: (rejected) => `Resend ${rejected}`,
  statusUnavailable: "The delivery status could not be loaded",
  receivers: "Receivers",
  receiver: "Receiver",
  status: "Status",
  pendingColumn: "Pending",
  rejectedColumn: "Rejected",
  time: "Time",
  event: "Event",
  response: "Response",
  /** @param {string} cause In English */
  noResponse: (cause) => `No response: ${cause}`,
  heldBack: "Held back: it is newer than the restored backup",
  attempts: "Attempts",
};
