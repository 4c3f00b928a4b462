// @ts-check
// The English messages of the status banner, the footer and their actions.

export const en = {
  lobbyMark: "lobby",
  /** @param {string} opensAt */
  opensMark: (opensAt) => `${opensAt} opens`,
  /** @param {string} closesAt */
  closesMark: (closesAt) => `${closesAt} closes`,
  /** @param {string} time Empty if it is not known */
  closedMark: (time) => `${time} closed`.trim(),
  /** @param {string} time */
  soldOutMark: (time) => `sold out at about ${time}`,
  announce: "Announce…",
  announcementShown: "currently posted",
  announceHint: "to the queue",
  close: "End sale…",
  closeHint: "permanently",
  resume: "Resume",
  resumeHint: "admissions",
  pause: "Pause",
  pauseHint: "admissions",
  bypass: "Bypass…",
  bypassHint: "the queue",
  protect: "Protect",
  protectHint: "the site",

  loadTestNotice: "This is a load test: all visitors are simulated.",
  /** @param {string} title */
  liveSaleNotice: (title) => `This is the live sale of “${title}”.`,
  admissionsPaused: "Admissions paused.",
  admissionsResumed: "Admissions resumed.",
  /** @param {string} sites */
  bypassTitle: (sites) => `Let everybody through to ${sites}?`,
  bypassEffect:
    "Everybody in the queue gets in at once. Nothing limits the number of visitors until you protect the site again.",
  keepQueue: "Keep the queue",
  startBypass: "Let everybody through",
  endBypass: "Protect the site",
  bypassEnded: "The site is protected again.",
  /** @param {string} people */
  admitted: (people) => `${people} admitted.`,
  /** @param {string} people */
  announceTitle: (people) => `Announcement to ${people} in the queue`,
  announceNote: "It appears immediately. You can change or remove it at any time.",
  soldOutPreset: "Sold out",
  pausePreset: "Short pause",
  announcementLabel: "Announcement",
  cancel: "Cancel",
  removeAnnouncement: "Remove announcement",
  postAnnouncement: "Post announcement",
  announcementPosted: "Announcement posted.",
  announcementRemoved: "Announcement removed.",
  closeQueueTitle: "Close the queue?",
  closeQueueEffect: "Nobody else can join. The sale ends once everyone in the queue has had their turn.",
  irreversible: "This can't be undone.",
  keepQueueOpen: "Keep queue open",
  closeQueue: "Close queue",
  queueClosed: "Queue closed.",
  /** @param {string} people */
  endSaleWithQueueTitle: (people) => `End the sale and turn away ${people}?`,
  endSaleTitle: "End the sale?",
  /** @param {string} seats */
  endSaleUnsold: (seats) => `Only the box office can still sell the remaining ${seats}.`,
  /** @param {string} seats */
  endSaleHeld: (seats) => `Visitors inside can still pay for the ${seats} that they hold.`,
  endSaleIrreversible: "This can't be undone. To stop temporarily, pause instead.",
  keepSelling: "Keep selling",
  pauseInstead: "Pause instead",
  closeQueueInstead: "Only close the queue…",
  /** @param {number} count */
  confirmTurnedAway: (count) => `To confirm, type the number of people turned away: ${count}`,
  endSale: "End sale",
  saleEnded: "The sale has ended.",
  soldOutAnnouncement: "All seats are sold. If seats are returned, visitors are admitted in queue order.",
  pauseAnnouncement: "Admissions are paused briefly. Everyone keeps their place in the queue.",

  /** @param {string} time @param {string} people */
  scheduled: (time, people) => `Tickets open ${time}; ${people} in the lobby.`,
  drawing: "The order is being drawn.",
  /** @param {string} people */
  draining: (people) => `The queue is closed, with ${people} still in it.`,
  /** @param {string} present @param {string} away */
  drainingWithAway: (present, away) =>
    `The queue is closed, with ${present} present. The sale also stays open for ${away} away or waiting for a venue.`,
  waitingRoomClosed: "The waiting room is closed.",
  /** @param {string} seats */
  saleOver: (seats) => `The sale is over, with ${seats} sold.`,
  /** @param {string} people */
  inQueue: (people) => `${people} in the queue.`,
  soldOut: "Sold out.",
  /** @param {string} seats */
  seatsLeft: (seats) => `${seats} left.`,
  /** @param {string} seats */
  setAside: (seats) => `Set aside for called fans: ${seats}.`,
  /** @param {string} seats @param {string} time */
  sellOutForecast: (seats, time) => `${seats} left; at this pace, sold out at about ${time}.`,
  loading: "Loading…",
  /** @param {string} who @param {string} since */
  pausedBy: (who, since) => `Paused by ${who} since ${since}.`,
  paused: "Paused.",
  pausedDetail: "Visitors inside can still book.",
  degraded: "Part of the service is not responding.",
  unpayable: "Fans cannot pay on usher's pages.",
  unpayableDetail: "Ask your administrator to set up a payment page, or turn off online payment in Rules.",
  healthy: "Running normally.",
  /** @param {string} address */
  proxyCause: (address) => `All visitors seem to come from ${address}, and share its limit.`,
  proxyRemedy:
    "If that is your proxy, ask your administrator to have it forward visitors' addresses, and to add it to usher's trusted proxies.",
  noAddressesCause: "Visitors can still join, but one address can take any number of queue tickets.",
  noAddressesRemedy: "Ask your administrator to have the proxy forward visitors' addresses.",
  clockRemedy:
    "Turn on automatic time on this device, and ask your administrator to check the servers' time synchronisation (NTP).",
  networkRemedy: "First check this device's network connection.",
  laggingCause: "The service that updates these figures (the projector) is down or slow.",
  healthRemedy: "Ask your administrator to look at each server's readiness check, which names the failing part.",
  heldUpCause:
    "Visitors who were called take up room until their time to enter is over. The waitlist has much more time.",
  heldUpRemedy: "To keep the queue moving meanwhile, raise Capacity in Rules.",
  howToFix: "How to fix it",
  /** @param {number} count */
  admitNow: (count) => `Admit ${count} now`,
  announceSoldOut: "Post announcement…",
  resumeAdmissions: "Resume admissions",
  resumeSalesButton: "Resume sales…",
  resumeSalesTitle: "Resume sales in all openings?",
  resumeSalesBookings: "Bookings made after the backup are lost, and their seats go on sale. Book them again first.",
  resumeSalesKeys: "Keys that were revoked after the backup may work again. Revoke them under Keys first.",
  stayPaused: "Stay paused",
  resumeSales: "Resume sales",
  salesResumed: "Sales resumed.",
  viewSources: "View sources",
  viewWebhooks: "View webhooks",
  bannerLabel: "Current status",
};
