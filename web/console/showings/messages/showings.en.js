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
  detailsEffect: "Tickets and pages show the new name.",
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
  detailsKindHint: "title, hall name, venue or ID; bookings stay",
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

  fromNowOn: "From now on: make these the hall’s standard prices",
  fromNowOnEffect: "These prices apply to this showing, and to the hall’s upcoming ones without prices of their own:",
  standardChanges: "Showings that are added later, and the next opening, get these prices too.",
  standardKept: "The hall’s standard prices, which new showings get, stay as they are.",
  standardTitle: "Change the standard prices?",
  /** @param {string} showings */
  standardReprices: (showings) => `This changes the prices of ${showings}.`,
  /** @param {string} venue @param {string} own */
  otherVenue: (venue, own) => `Another venue: this showing is at ${venue}, and you are at ${own}.`,

  otherOpeningsUnavailable: "The showings of other openings can't be read right now.",
  needsOtherKey: "needs another key",
};
