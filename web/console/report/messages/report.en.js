// @ts-check
// The English messages of the report screen.

export const en = {
  extractLoading: "Preparing the extract. A large log takes a few minutes.",
  /** @param {string} file */
  extractSaved: (file) => `Saved as ${file}.`,
  extractTitle: "Audit extract",
  extractNote:
    "This opening's log, without private keys or other openings. Anyone can check it with usher audit. It includes payment references and the reasons that staff typed, so give it only to people who may see those.",
  downloadExtract: "Download extract",
  validReferencesTitle: "Download before the last showing has ended?",
  validReferencesRisk: "The extract has every booking reference. Whoever reads it can get in instead of a guest.",
  validReferencesAdvice: "For somebody outside your organisation, download it after the last showing.",
  downloadLater: "Not now",
  downloadAnyway: "Download anyway",

  refusedSeatsTaken: "Seat just taken",
  refusedSeatRule: "Against a seating rule",
  refusedNoSeatsTogether: "No matching seats together",
  refusedOverLimit: "Over the seat limit",
  refusedHoldExpired: "Hold expired",
  refusedNoExtensions: "No extensions left",
  refusedVisitExpired: "Time to choose seats expired",
  refusedNotAdmitted: "Not admitted yet",
  refusedNotEntered: "Not entered yet",
  refusedTurnExpired: "Turn expired",
  refusedSalesEnded: "Sales for the showing had ended",
  refusedSaleNotOpen: "Sale not open",
  refusedNotMember: "Not a member",
  refusedAlreadyServed: "Already had a turn",
  refusedQueueFull: "Queue full",
  refusedAlreadyCheckedIn: "Already checked in",
  refusedWrongShowing: "Ticket for another showing",
  refusedUnpaid: "Asked to pay before check-in",
  refusedAlreadyPaid: "Already paid",
  /** @param {string} count @param {string} reason */
  dropOff: (count, reason) => `${count} ${reason}`,
  joined: "Joined",
  admitted: "Admitted",
  entered: "Entered",
  heldSeats: "Held seats",
  booked: "Booked",
  attended: "Attended",
  /** @param {string} seats */
  noShows: (seats) => `No-shows: ${seats}`,
  attendanceUnknown: "available after check-in",
  byFilm: "Sales by film",
  byShowing: "Sales by showing",
  /** @param {string} film */
  byDay: (film) => `By day: ${film}`,
  /** @param {string} film */
  byTicketType: (film) => `By ticket type: ${film}`,
  allShowings: "All showings",
  allFilms: "All films",
  /** @param {string} count @param {string} total */
  topFilms: (count, total) => `The ${count} best-selling of ${total} films. The total and the downloads include all.`,
  figuresNote:
    "Revenue is what was paid online, collected at the venue or is still due. Box office sales count as collected, and kiosks as paid online. Tickets and Revenue leave out cancelled tickets, and those that were still unpaid when the showing ended.",
  dayNote: "A showing that starts before 05:00 at the venue counts towards the day before.",
  film: "Film",
  /** @param {string} code */
  filmCode: (code) => `Code ${code}`,
  day: "Day",
  ticketType: "Ticket type",
  noTicketType: "No ticket type",
  tickets: "Tickets",
  boxOffice: "Box office",
  revenue: "Revenue",
  paidOnline: "Paid online",
  collected: "Collected",
  stillDue: "Still due",
  neverCollected: "Never collected",
  till: "Till, for all openings",
  tillOfSomeOpenings: "Till, only for your key’s openings",
  /** @param {string} venue */
  tillOfVenue: (venue) => `Till, only for ${venue}`,
  /** @param {string} openings */
  tillLeavesOut: (openings) =>
    `These totals leave out ${openings}. For all of the money, sign in with a key that covers those too, such as the head office’s.`,
  /** @param {string} prefixes */
  tillPrefixes: (prefixes) => `Your key covers only the openings whose short name starts with ${prefixes}.`,
  /** @param {string} parts */
  tillEntries: (parts) => `Your key covers only: ${parts}.`,
  /** @param {string} venues @param {string} prefixes Empty for all openings */
  tillVenuesInOpenings: (venues, prefixes) =>
    `the showings at ${venues}${prefixes && ` in the openings that start with ${prefixes}`}`,
  /** @param {string} prefixes Empty for all openings */
  tillNoVenueInOpenings: (prefixes) =>
    `the showings without a venue${prefixes && ` in the openings that start with ${prefixes}`}`,
  /** @param {string} venue */
  tillWithoutOtherVenues: (venue) =>
    `Only showings at ${venue} count, and not those at other venues or without a venue.`,
  tillWithoutOnline: "Money also moved online or at kiosks. To see it, change “Payments”.",
  tillWithoutVenue: "Money also moved at the venue. To see it, change “Payments”.",
  tillNote:
    "A day runs from 05:00 to 05:00. A refund counts when it is marked as refunded, and an exchange counts only its difference. An offline door's payments are added to their day once it reconnects. Rehearsals are left out.",
  tillUpTo: "Two weeks up to",
  tillEmpty: "Nothing was taken or paid out in these two weeks.",
  tillUnavailable: "The till can't be read right now. It will appear here as soon as it can.",
  payments: "Payments",
  atVenue: "At the venue",
  online: "Online and kiosks",
  venue: "Venue",
  allVenues: "All venues",
  taken: "Taken",
  paidOut: "Paid out",
  balance: "Balance",
  notStated: "Not stated",
  venueOnlyNote: "These are only your venue's showings. The head office has the whole report.",
  cancelled: "Cancelled",
  nothingSoldInListed: "The listed showings have no bookings.",
  total: "Total",
  showing: "Showing",
  nothingSold: "Nothing has been sold yet.",
  /** @param {string} time */
  halfSoldAt: (time) => `half sold at ${time}`,
  /** @param {string} time */
  soldOutAt: (time) => `sold out at ${time}`,
  firstSoldTitle: "Seats in order of sale",
  firstSoldLegend: "; darker seats sold earlier",
  otherVenues: "Other venues",
  /** @param {string} sold */
  soldOutHeading: (sold) => `Sold out: ${sold} seats`,
  /** @param {string} sold @param {string} total */
  soldHeading: (sold, total) => `${sold} of ${total} seats sold`,
  /** @param {string} opensAt @param {string} takings */
  saleSummary: (opensAt, takings) => `, on sale from ${opensAt}. ${takings}. `,
  /** @param {string} paid @param {string} due @param {string} time */
  refundSummary: (paid, due, time) => `Refunds: ${paid} paid, ${due} due. As of ${time}.`,
  print: "Print",
  funnelTitle: "Sales funnel",
  paceTitle: "Sales over time",
  refusalsTitle: "Refused requests",
  noRefusals: "None so far. Updated once a minute.",
  /** @param {string} bookings */
  bookingCount: (bookings) => bookings,
  neverAdmitted: "not admitted",
  missedTurn: "missed their turn",
  choseNoSeat: "chose no seat",
  didNotBook: "did not book",
  drawer: "Drawer",
  allKeys: "All keys, by the showing's venue",
  drawerKey: "Key",
  drawerNote:
    "What this key took and paid out, also for other venues' showings. Count the drawer against Cash, and the card slips against Card: each is less its refunds.",
  drawerUnavailable: "The drawers can't be read right now. The totals below are for all keys.",
  drawerIncomplete:
    "This leaves out the openings that your key does not cover. A key for all openings shows the whole drawer.",
};
