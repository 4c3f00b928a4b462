// @ts-check
// The English messages of the showing search and editor.

export const en = {
  shopNotNotified: "The shop is not notified, because no webhook receiver is set up.",
  /** @param {string} bookings */
  bookingsKept: (bookings) => `${bookings} will stay, with the same seats.`,
  goBack: "Go back",
  /** @param {number} count */
  confirmBookings: (count) => `To confirm, type the number of bookings affected: ${count}`,
  hallName: "Hall name",
  saveDetails: "Save details",
  detailsEffect: "Tickets and pages show the new details of this showing.",
  newStart: "New time",
  ends: "Ends (optional)",
  rescheduleButton: "Reschedule…",
  theNewTime: "the new time",
  /** @param {string} time */
  rescheduleEffect: (time) => `Tickets and pages show ${time}, and the remaining seats stay on sale.`,
  timeInPast: "That time is in the past.",
  endMovesWithStart: "Unless you change it, the end moves with the start.",
  rescheduleNotifiesShop: "The shop is notified and contacts the buyers.",
  noAutomaticRefunds: "Nothing is refunded automatically. Cancel the bookings of customers who cannot attend.",
  reschedule: "Reschedule showing",
  cancelShowingButton: "Cancel showing…",
  /** @param {string} people */
  guestsCheckedIn: (people) => `Already checked in: ${people}. Their bookings are cancelled too.`,
  salesStop: "Sales for this showing stop.",
  /** @param {string} seats */
  holdsReleased: (seats) => `Holds on ${seats} are released.`,
  /** @param {string} bookings */
  bookingsCancelled: (bookings) => `${bookings} will be cancelled. This can't be undone.`,
  recordRefunds: "Record refunds",
  unpaidNotRefunded: "Bookings that are still unpaid get no refund.",
  /** @param {string} amount */
  refundsDue: (amount) => `Refunds of up to ${amount} become due.`,
  cancelNotifiesShop: "The shop is notified of each booking.",
  cancelShowing: "Cancel showing",
  reopen: "Put back on sale",
  reopenEffect: "The showing goes back on sale. Cancelled bookings stay cancelled.",
  replacePlanButton: "Replace plan…",
  replacePlanEffect: "Visitors see the new seating plan.",
  replacePlanLimit:
    "Once any seat is sold or held, the new plan must keep every existing seat with its name and price.",
  replacePlanKeeps: "Prices and seat types that the files do not mention stay as they are.",
  /** @param {string} newSeats @param {string} oldSeats */
  replacePlanTitle: (newSeats, oldSeats) => `${newSeats} instead of ${oldSeats}?`,
  newSeatsLegend: "Darker seats are new.",
  replacePlan: "Replace plan",
  planKind: "Replace the seating plan",
  planKindHint: "after sales start, seats can only be added",
  detailsKind: "Edit details",
  detailsKindHint: "film, venue, ID or a shared hall; bookings stay",
  cancelKind: "Cancel the showing",
  cancelKindHint: "and all its bookings",
  rescheduleKind: "Reschedule",
  rescheduleKindHint: "postpone or correct the time; bookings stay",
  reopenKind: "Put back on sale",
  reopenKindHint: "without the cancelled bookings",

  currency: "Currency",
  chooseCurrency: "Choose the currency.",
  /** @param {string} showings */
  applyToHall: (showings) => `Apply to all ${showings} in this hall`,
  restoreStandard: "Restore the hall’s standard prices",
  savePrices: "Save prices",
  /** @param {string} showings */
  pricesEffect: (showings) => `New holds in ${showings} get these prices immediately.`,
  newPrices: "New prices",
  none: "none",
  /** @param {number} count */
  otherPricesReplaced: (count) =>
    `Other showings whose different prices are replaced, including prices that you did not edit: ${count}.`,
  /** @param {number} count */
  seatPricesKept: (count) => `Individually priced seats that keep their price: ${count}.`,
  existingPricesKept: "Existing holds and bookings keep their prices.",
  pricesKind: "Change prices",
  pricesKindHint: "and ticket types; bookings keep their prices",

  unknownShowing: "Showing not found.",
  changeKind: "Type of change",
  reloaded: "Someone else changed this showing, so the form was reloaded.",
  cancelledSuffix: ": cancelled",
  nothingChanged: "Nothing was changed.",
  /** @param {number} count */
  showingsUpdated: (count) => `${count} showings updated.`,
  showingUpdated: "Showing updated.",
  effectsTitle: "What will happen",
  toProgramme: "See the day’s programme",
  backToHall: "Back to the hall",

  externalId: "ID in your own system (optional)",
  /** @param {string} id */
  duplicateId: (id) => `Several of these showings have the ID ${id}.`,
  /** @param {string} id @param {string} where */
  idInUse: (id, where) => `The ID ${id} is already used in ${where}.`,
  idsUnchecked: "The other openings could not be checked for the same showing IDs.",
  duplicateTitle: "Sell the same showing twice?",
  duplicateRisk: "Each has its own seats, so two people could buy the same seat.",
  continueAnyway: "Continue anyway",

  /** @param {string} shown @param {string} total */
  matchCount: (shown, total) => `${shown} of ${total} showings`,
  noMatches: "No matching showings",
  searchPlaceholder: "Film, venue, hall, day or time",
  searchLabel: "Find a showing",

  standardKept: "The hall’s standard prices, which new showings get, stay as they are.",
  /** @param {string} venue @param {string} own */
  otherVenue: (venue, own) => `Another venue: this showing is at ${venue}, and you are at ${own}.`,

  otherOpeningsUnavailable: "The showings of other openings can't be read right now.",
  needsOtherKey: "needs another key",
  sharesHall: "Shares its hall: another showing may sell the seats that this one’s seating plan blocks",
  /** @param {string} title */
  otherFilmTitle: (title) => `Is “${title}” another film?`,
  otherFilmEnds: "Its end, if you know it",
  otherFilmEffect: "Another film does not keep this one’s end, code, age rating, distributor and translated titles.",
  sameFilm: "Same film",
  otherFilm: "Another film",
  /** @param {string} title */
  replaceFilmTitle: (title) => `Show “${title}” instead?`,
  replaceFilm: "Replace the film",
  filmCodeField: "Film code (optional)",
  ageRatingField: "Age rating (optional)",
  distributorField: "Distributor (optional)",
  ageRating: "Age rating",
  /** @param {string} venue */
  newVenueTitle: (venue) => `Move this showing to a new venue, “${venue}”?`,
  newVenueRisk:
    "A new venue has halls of its own, so this hall could be sold again at the same time. To correct a name, choose “Rename the venue or hall”.",
  moveToNewVenue: "Move the showing",
  renameKind: "Rename the venue or hall",
  renameKindHint: "in all its showings and openings",
  venueName: "Venue name",
  renameButton: "Rename…",
  rename: "Rename",
  renameTitle: "Rename it in these openings?",
  renameEffect: "Tickets, pages and reports show the new name, and later openings get it too.",
  renameKeeps: "Keys, links, bookings, prices and blocked seats stay as they are.",
  renameOnlyCovered:
    "Openings that your key cannot manage keep the old name for now. Ask the head office to repeat this there.",
  renamed: "Renamed.",
  endSaleKind: "End the sale for good",
  endSaleKindHint: "also at the box office; bookings stay",
  /** @param {string} showings */
  endAllUpcoming: (showings) => `All upcoming showings of this opening (${showings})`,
  endSaleButton: "End the sale…",
  endSale: "End the sale",
  endSaleTitle: "End the sale for good?",
  /** @param {string} showings */
  endSaleEffect: (showings) =>
    `Nobody can hold, buy or change seats in ${showings} any more, not even staff. This can't be undone.`,
  endSaleKeeps: "Bookings stay valid. Another opening can then sell the seats that are not booked or held.",
  /** @param {string} count */
  confirmShowings: (count) => `To confirm, type the number of showings: ${count}`,
  saleEnded: "The sale has ended.",
  saleEndedSuffix: ": sale ended",
};
