// @ts-check
// The English messages of the activity log.

export const en = {
  /** @param {string} tickets @param {string} source */
  ticketsOfSource: (tickets, source) => `${tickets} of source ${source}`,
  queueTicket: "queue ticket",
  gateBypass: "queue bypassed",
  gateQueue: "queue enforced",
  gateRollover: "replacing an older opening",
  sourceExempt: "is exempt",
  sourceBlocked: "is blocked",
  sourceLimited: "has the standard limit",
  title: "Activity log",
  /** @param {string} opens @param {string} ends */
  salePeriod: (opens, ends) => `on sale from ${opens} to ${ends}`,
  /** @param {string} time */
  queueCloses: (time) => `queue closes ${time}`,
  /** @param {string} count */
  moreSeats: (count) => `and ${count} more`,
  /** @param {string} booking @param {string} other */
  exchangedFor: (booking, other) => `${booking} exchanged for ${other}`,
  /** @param {string} booking @param {string} other */
  exchangedFrom: (booking, other) => `${booking} exchanged from ${other}`,
  showingCancelled: "cancelled",
  otherAction: "made a change",
  /** The description of each staff action, keyed by event type. @type {Record<string, string | undefined>} */
  actions: {
    OpeningScheduled: "published the opening",
    OpeningRescheduled: "changed the title or times",
    OpeningOpened: "opened the sale",
    OpeningPaused: "paused admissions",
    OpeningResumed: "resumed admissions",
    OpeningDrained: "closed the queue",
    OpeningClosed: "ended the sale",
    DrawHeld: "submitted the draw's beacon value",
    PolicyChanged: "changed the rules",
    MessageChanged: "changed the announcement",
    GateChanged: "changed the site gate",
    VisitorsAdmitted: "admitted visitors manually",
    TicketsRemoved: "removed from the queue",
    SourceRuled: "changed a source's rule",
    PlanAdded: "added a seating plan",
    ShowingAdded: "added a showing",
    ShowingChanged: "changed a showing",
    ShowingsChanged: "added or changed showings",
    HallFactsStated: "changed a hall or venue",
    HallChanged: "replaced a seating plan",
    SeatsBlocked: "blocked seats",
    SeatsUnblocked: "put seats on sale",
    HouseSeatsReleased: "put house seats on sale",
    SeatsHeld: "held seats",
    HoldSwapped: "changed a hold",
    HoldExtended: "extended a hold",
    HoldReleased: "released seats",
    BookingConfirmed: "booked",
    BookingMoved: "moved a booking",
    BookingCancelled: "cancelled a booking",
    BookingExchanged: "exchanged a booking",
    ExchangeStarted: "started an exchange",
    ExchangeUndone: "undid an exchange",
    PaymentStarted: "started a payment",
    PaymentEnded: "ended a payment",
    CheckInUndone: "undid a check-in",
    CodeReplaced: "reissued a ticket",
    RefundPaid: "marked a refund as paid",
    BookingPaid: "recorded a payment at the venue",
  },
  standardPricesSet: "set the standard prices",
  saleEnded: "sale ended",
  /** @param {string} hall @param {string} seats */
  outOfService: (hall, seats) => `${hall}: ${seats} out of service`,
  /** @param {string} hall @param {string} seats */
  inService: (hall, seats) => `${hall}: ${seats} back in service`,
  /** @param {string} hall @param {string} day */
  pricesFrom: (hall, day) => `standard prices of ${hall} from ${day}`,
};
