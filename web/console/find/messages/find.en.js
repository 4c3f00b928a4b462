// @ts-check
// The English messages of the search screen.

export const en = {
  visitor: "Visitor",
  /** @param {string} time */
  holderAt: (time) => `Visitor at ${time}`,

  refundCancelled: "Seats were cancelled.",
  refundShowingCancelled: "The showing was cancelled.",
  refundSeatsTaken: "The payment arrived late, and the seats had been sold.",
  refundTooLate: "The payment arrived too late.",
  refundHoldReleased: "The seats were released before the payment arrived.",
  refundPaidTwice: "The booking was paid twice.",
  refundOtherSeats: "The payment was for other seats.",
  refundOverLimit: "The booking exceeded the seat limit per person.",
  thePayment: "The payment",
  /** @param {string} amount @param {string} details */
  refunded: (amount, details) => `${amount} was refunded (${details}).`,
  /** @param {string} amount */
  willBeRefunded: (amount) => `${amount} will be refunded.`,
  /** @param {string} reason */
  removedFromQueue: (reason) => `Removed from the queue by an operator: ${reason}`,
  nothingBooked: "Nothing is booked.",
  /** @param {string} reference */
  bookingCancelled: (reference) => `${reference} was cancelled.`,
  /** @param {string} reference @param {string} other */
  bookingExchanged: (reference, other) => `${reference} was exchanged for ${other}.`,
  /** @param {string} reference @param {string} seats */
  bookingBeingExchanged: (reference, seats) => `${reference} is being exchanged: ${seats}.`,
  /** @param {string} reference */
  reissued: (reference) =>
    `The ticket ${reference} was reissued, and no longer admits. Give the new reference only to the booking's owner.`,
  /** @param {string} reference */
  showingCancelled: (reference) => `${reference} was cancelled. Its showing will not take place.`,
  /** @param {string} seats @param {string} showing @param {string} reference */
  seatsAdvice: (seats, showing, reference) =>
    `Your seats are ${seats}, for ${showing}. At the door, show your ticket or give the reference ${reference}.`,
  /** @param {string} reference @param {string} seats */
  bookingConfirmed: (reference, seats) => `${reference} is booked: ${seats}.`,
  /** @param {string} reference @param {string} seats @param {string} amount */
  bookingUnpaid: (reference, seats, amount) => `${reference} is booked: ${seats}. ${amount} is due.`,
  /** @param {string} amount */
  payAdvice: (amount) => `Please pay ${amount} at the venue.`,
  /** @param {string} amount */
  markRefunded: (amount) => `Refund ${amount}…`,
  /** @param {string} seats */
  releaseSeats: (seats) => `Release ${seats}…`,
  viewOrMoveSeats: "View or move seats",
  viewSeats: "View seats",
  printTicket: "Print or resend ticket…",
  replaceCode: "Reissue ticket…",
  cancelSeat: "Cancel one seat…",
  cancelBooking: "Cancel booking…",
  removeFromQueue: "Remove from queue…",
  /** @param {string} channel */
  soldByChannel: (channel) => `Sold through the sales channel ${channel}.`,
  soldByStaff: "Booked by staff.",
  historyIntro: "The visitor’s page shows this history:",
  historyUnavailable: "The visitor’s history could not be loaded.",
  historyAtHeadOffice: "The head office can see this visitor’s history in the queue.",
  customerAdvice: "What to tell the customer",
  actions: "Actions",
  showing: "Showing",
  payment: "Payment",
  oldBooking: "Old booking",
  difference: "Difference",
  newBooking: "New booking",
  ticketType: "Ticket type",
  price: "Price",
  checkIn: "Check-in",
  queueNumber: "Queue number",
  joinedWaitlist: "Joined the waitlist",
  queueTicket: "Queue ticket",
  noPersonalData: "Names, phone numbers and email addresses are stored by the shop, not here.",
  searchLabel: "Reference, scanned code, queue ticket, payment or seat",
  search: "Find",
  noResults: "No results in this or any current opening.",
  /** @param {number} count */
  moreElsewhere: (count) => `${count} more in other openings.`,
  incomplete: "Some openings could not be searched. Try again.",
  /** @param {number} count */
  tooManyResults: (count) => `Showing the first ${count}. To narrow a seat search, type the showing before the seat.`,
  /** @param {number} count */
  resultCount: (count) => `${count} found.`,
  onlyOwnVenue: "Your key does not find other venues’ bookings.",
  seatsOnlyAtVenue: "To search for a seat, first choose its venue at the top.",
};
