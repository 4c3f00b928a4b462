// @ts-check
// The English messages of the dashboard.

export const en = {
  venueOnly: "All venues share the queue. Seats and revenue are your venue’s only.",
  /** @param {string} joined @param {string} admitted */
  flowSummary: (joined, admitted) => `In the last minute ${joined} joined and ${admitted} were admitted.`,
  /** @param {string} since */
  flowLegend: (since) => `Since ${since}. Solid line: joined. Dotted line: admitted. `,
  /** @param {number} seconds */
  waitEstimateError: (seconds) => `Estimated waits are off by ${seconds} s (median).`,
  queueView: "Queue",
  bookingView: "Seats and bookings",
  historyView: "Queue ticket history",
  analyticsView: "Analytics",
  seatAnalyticsView: "Analytics: seats",
  tillView: "Till",
  demandView: "Demand by venue",
  outcomeAnalyticsView: "Analytics: outcomes",
  webhookView: "Webhooks",
  viewNeverSeen: "no status yet",
  /** @param {string} time */
  viewSilentSince: (time) => `not responding since ${time}`,
  viewDeferred: "paused during peak traffic; catches up afterwards",
  behind: "behind",
  upToDate: "up to date",
  sales: "Sales",
  now: "Now",
  inLobby: "In the lobby",
  waiting: "Waiting",
  away: "Away",
  admittedNow: "Admitted, not yet entered",
  inside: "Inside",
  totals: "Totals",
  joined: "Joined",
  admitted: "Admitted",
  entered: "Entered",
  missedTurn: "Missed their turn",
  booked: "Booked",
  left: "Left the queue",
  endedWithoutBooking: "Ended without booking",
  flowTitle: "Flow per minute",
  viewLagTitle: "Data freshness",
  salesTitle: "By showing and category",
  showing: "Showing",
  category: "Category",
  available: "Available",
  boxOfficeSales: "Of which box office",

  cancelled: "Cancelled",
  over: "over",
  seatsLeftSuffix: " left",

  outOf: "of",
  inQueue: "In queue",
  /** @param {string} time */
  queueCloses: (time) => `The queue closes: ${time}. The sale then ends once everyone in it has had their turn.`,
  /** @param {string} count */
  peoplePerMinute: (count) => `${count} per minute`,
  /** @param {string} count */
  seatsPerBooking: (count) => `${count} per booking`,
  held: "Held",
  /** @param {string} count */
  seatsPerMinute: (count) => `${count} per minute`,
  sold: "Sold",
  revenue: "Revenue",
  unknown: "unknown",
  allDelivered: "all delivered",
  /** @param {string} pending @param {string} rejected */
  deliveryBacklog: (pending, rejected) => `${pending} pending, ${rejected} rejected`,
  requests: "Requests",
  /** @param {string} rate */
  requestsPerSecond: (rate) => `${rate} per second`,
  responseTime: "Response time",
  /** @param {string} milliseconds */
  responsePercentile: (milliseconds) => `99% within ${milliseconds} ms`,
  errors: "Errors",
  /** @param {string} errors */
  errorsPerMinute: (errors) => `${errors} per minute`,
  none: "none",
  dataAge: "Data",
  /** @param {number} seconds */
  secondsOld: (seconds) => `${seconds} s old`,
  webhooks: "Webhooks",
  allFigures: "All figures",
  title: "Dashboard",
  /** @param {string} since */
  queueChart: (since) => `People in the queue, since ${since}`,
  /** @param {string} since */
  salesChart: (since) => `Seats sold, since ${since}`,
  directoryView: "Venues and search",

  /** @param {string} soldOut @param {string} all */
  venuesSoldOut: (soldOut, all) => `Sold out: ${soldOut} of ${all} venues`,
  venuesUnavailable: "The venues’ sales can't be read right now.",
  regionsTitle: "Regions, fullest first",
  venuesTitle: "Venues, fullest first",
  /** @param {string} region */
  venuesIn: (region) => `Venues: ${region}`,
  venueHint: "Choose one to see its day or add a showing.",
  region: "Region",
  noRegion: "No region",
  venue: "Venue",
  soldOut: "Sold out",
  /** @param {string} soldOut @param {string} all */
  soldOutOf: (soldOut, all) => `${soldOut} of ${all}`,
  seatsLeft: "Seats left",

  waitingTitle: "Fans who asked to wait",
  waitingHint: "They are called in order when their venue has seats for them.",
  waitingOverHint: "They were still waiting when the sale ended.",
  /** @param {string} count */
  setAside: (count) => `(${count} set aside)`,
  askedToWait: "Fans",
  seatsWanted: "Seats wanted",
  addShowing: "Add a showing",
  /** @param {string} count */
  othersWaiting: (count) => `For a venue that is not stated or no longer listed: ${count}`,
  waitingUnavailable: "The fans who asked to wait can't be counted right now.",
};
