// @ts-check
// The English messages of the hall screen.

export const en = {
  hall: "Hall",
  front: "Front",

  selectSection: "Select a section to see its seats.",

  seatsLeftSuffix: " left",
  cancelled: "cancelled",
  over: "over",
  showings: "Showings",
  editShowing: "Change prices, postpone, cancel…",
  availableByCategory: "Available by category",
  legend: "Legend",
  seatSearch: "Seat numbers",
  select: "Select",
  multiSelect: "Select several (or hold Shift)",
  unknownSeats: "Unknown or ambiguous seats:",
  wheelchairSpace: "Wheelchair space",
  noShowings: "This opening has no showings yet.",

  available: "Available",
  held: "Held",
  sold: "Sold",
  houseSeat: "House seat",
  blocked: "Blocked",
  /** @param {number} position */
  numberedCategory: (position) => `Category ${position}`,

  seatsHeld: "Held:",
  holdExtended: "Hold extended.",
  seatsReleased: "Seats released.",
  /** @param {string} seats */
  blockTitle: (seats) => `Take ${seats} off sale?`,
  reason: "Reason",
  cancel: "Cancel",
  blockSeats: "Block seats",
  seatsBlocked: "Blocked:",
  seatsOnSale: "On sale:",

  moveBooking: "Move booking",
  seats: "Seats",
  listPrice: "List price",
  currentSeats: "Current",
  newSeats: "New",
  /** @param {string} reference @param {string} seats */
  bookingMoved: (reference, seats) => `${reference} was moved to ${seats}.`,
  /** @param {string} seats */
  moveInstructions: (seats) =>
    `Select ${seats} at the same price on the seat map, including any that the customer keeps.`,
  moveBlockReason: "Reason to block an old seat, such as damage (optional)",
  seatsToBlock: "Seats to block",
  chooseSeatsToBlock: "Choose the seats to block, or remove the reason.",
  cancelMove: "Cancel move",
  moveNote: "The reference and the amount paid stay the same. The shop is notified.",

  returnedSeat: "Returned, on sale again soon",
  movedHere: "A booking was moved here",
  movedAway: "Booking moved to another seat",
  bookingCancelled: "Booking cancelled",
  exchange: "Exchange",
  holderRemoved: "Visitor removed from the queue",
  holdExpired: "Hold expired",
  putOnSaleEvent: "Put on sale",
  released: "Released",
  visitor: "a visitor",
  booking: "Booking",
  ticketType: "Ticket type",
  price: "Price",
  checkIn: "Check-in",
  returnedSeatNote:
    "This seat was returned during the sale. It goes back on sale after a random delay, so that a reseller cannot pass it to a partner.",
  heldBy: "Held by",
  staff: "staff",
  payment: "Payment",
  heldUntil: "Until",
  onSaleFrom: "On sale from",
  printTicket: "Print or resend ticket…",
  moveSeats: "Move to other seats…",
  cancelSeat: "Cancel one seat…",
  cancelBooking: "Cancel booking…",
  releaseUnpaid: "Release seats…",
  sellSeats: "Sell seats…",
  extendHold: "Extend hold",
  releaseSeats: "Release seats",
  holdSeats: "Hold seats",
  putOnSale: "Put on sale",
  blockWithReason: "Block seats…",
  selectSeatHint: "Select a seat to see its details.",
  actions: "Actions",
  history: "History",

  /** @param {string} seat */
  amountPaidFor: (seat) => `Paid for ${seat}`,
  /** @param {string} seat */
  ticketTypeOf: (seat) => `Ticket type of ${seat}`,
  total: "Total: ",
  seat: "Seat",
  /** @param {string} currency */
  amountPaid: (currency) => `Paid (${currency})`,
  complimentary: "Complimentary",
  /** @param {string} seats */
  bookTitle: (seats) => `Book ${seats}?`,
  bookNote: "This does not charge the customer. Revenue and refunds use these amounts.",
  receiptNote: "Receipt number or note (optional)",
  book: "Book",
  bookPaidBy: "Book, paid by",
  /** @param {string} reference */
  booked: (reference) => `Booked. Reference: ${reference}.`,
  /** @param {string} reference */
  alreadyBooked: (reference) => `Already booked at another till, as ${reference}. Do not collect the money again.`,
  /** @param {string} seats */
  saleUnconfirmed: (seats) =>
    `The sale of ${seats} is not confirmed yet, and the console keeps checking. Do not collect the money again. If the seats still show as held, select them and sell them once more.`,
  /** @param {string} seats @param {string} reference */
  bookedAfterAll: (seats, reference) => `The sale of ${seats} was recorded. Reference: ${reference}.`,
  /** @param {string} seats */
  saleNotRecorded: (seats) => `The sale of ${seats} was not recorded. Sell the seats again, or give the money back.`,
  paidTwice:
    "Already booked at another till. Your payment is listed under Refunds: mark it as refunded, and give it back.",
  holdChanged: "Nothing was booked, because the hold was changed or released meanwhile. Check the seats again.",

  blockFuture: "Block in all future showings…",
  freeFuture: "Put on sale in all future showings…",
  /** @param {string} seats */
  blockFutureTitle: (seats) => `Take ${seats} off sale in all future showings?`,
  blockFutureNote:
    "The seats go out of service in these openings, also for showings that are added later. Bookings and holds stay as they are, and are listed afterwards.",
  /** @param {string} seats */
  freeFutureTitle: (seats) => `Put ${seats} on sale in all future showings?`,
  /** @param {string} reason */
  freeFutureNote: (reason) => `Only blocks with the reason “${reason}” are lifted.`,
  repeatForRest: "Repeat the action to finish it.",
  /** @param {string} showings */
  notBlockedIn: (showings) => `Not blocked in ${showings}`,
  /** @param {string} seats */
  takenSeats: (seats) => `Sold or held: ${seats}. Move the guests. The seats are blocked as soon as they are free.`,
  /** @param {string} seats */
  missingSeats: (seats) => `Not in this showing’s seating plan: ${seats}.`,
  close: "Close",
  /** @param {string} opening @param {string} cause */
  failedIn: (opening, cause) => `Not saved in ${opening}: ${cause}`,
  /** @param {string} seats */
  inServiceNow: (seats) => `Back on sale in this hall: ${seats}.`,
  /** @param {string} seats @param {string} reason */
  outOfServiceNote: (seats, reason) => `Out of service in this hall: ${seats} (${reason})`,
  /** @param {string} seats */
  guestsUnchecked: (seats) =>
    `Blocked ${seats}, but the bookings can't be read right now. Search Find for the seats, and move any guests.`,
  /** @param {string} seats */
  leftToOtherShowing: (seats) =>
    `This showing shares its hall, and its seating plan leaves ${seats} to the other showing. It cannot put them on sale.`,
  alsoBlockFuture: "Block it in all future showings too",
  saleEnded: "sale ended",
  /** @param {string} seats @param {string} showings */
  blockedIn: (seats, showings) => `Blocked ${seats} in ${showings}.`,
};
