// @ts-check
// The English messages of the door screen.

export const en = {
  startCamera: "Turn on camera",
  cameraHint: "Point the camera at the ticket’s QR code",
  noCamera: "No camera was found, or the browser has blocked it.",
  cameraNeedsHttps: "Browsers allow the camera only over https.",
  noQrReader:
    "This browser cannot scan QR codes. Type the reference, or ask your administrator to install the QR reader.",

  bySeat: "by seat",
  byReference: "by reference",
  seats: "Seats",
  reference: "Reference",
  /** @param {string} bookings @param {string} time */
  listSummary: (bookings, time) => `${bookings}, as of ${time}`,
  print: "Print",
  checkedInColumn: "In",
  dueColumn: "Due for the booking",
  ticketType: "Ticket type",

  /** @param {number} arrived @param {number} total */
  partlyCheckedIn: (arrived, total) => `, ${arrived} of ${total} checked in`,
  sendToBoxOffice: "Send them to the box office.",
  /** @param {number} count */
  admit: (count) => `Admit ${count}`,
  checkInUndone: "Check-in undone",
  /** @param {string} seats */
  canScanAgain: (seats) => `${seats} can be scanned again.`,
  alreadyCheckedIn: "Already checked in",
  /** @param {string} door @param {string} seats */
  alreadyCheckedInAdvice: (door, seats) => `${seats || "They"} checked in at “${door}”. Did they only step out?`,
  wrongShowing: "Wrong showing",
  wrongVenue: "Wrong venue",
  /** @param {string} showing */
  ticketIsFor: (showing) => `This ticket is for ${showing}.`,
  /** @param {string} venue @param {string} showing */
  ticketIsForVenue: (venue, showing) => `This ticket is for ${venue}: ${showing}.`,
  unnamedVenueAdvice: "This ticket is for another venue. Scan its QR code to see which.",
  bookingCancelled: "Cancelled",
  exchanged: "Exchanged",
  /** @param {string} showing */
  exchangedFor: (showing) => `The new ticket is for ${showing}.`,
  exchangeUnfinished: "Exchange not finished",
  notRecorded: "Not recorded",
  deviceFailed: "Something went wrong on this device. Try again, or use another one.",
  codeReplaced: "Ticket reissued",
  askForNewTicket: "Ask for the new ticket.",
  unknownBooking: "Booking not found",
  unknownBookingAdvice: "Check whether the ticket is for another event.",
  notOnList: "Not on this list",
  notOnListAdvice:
    "The reference is mistyped, for another showing or just booked. Scan the ticket’s QR code, or ask the box office.",
  invalidCode: "Not valid",
  invalidCodeAdvice: "The reference is mistyped, or the code is not a ticket for this event.",
  chooseSeat: "Choose at least one seat.",
  partialTitle: "Who is checking in?",
  partialNote: "The others can come later with the same ticket.",
  checkInAll: "Check in all",
  checkInSelected: "Check in selected",
  /** @param {string} seats */
  undoTitle: (seats) => `Undo the check-in of ${seats}?`,
  undoEffect: "The ticket can then be used for these seats again.",
  paymentStays: "The payment stays. To give the money back, cancel the booking at the box office.",
  keepCheckIn: "Keep check-in",
  undoCheckIn: "Undo check-in",

  paymentDue: "Payment due",
  /** @param {number} count */
  payAndAdmit: (count) => `To admit ${count}, tap how they paid`,
  admitUnpaid: "Admit unpaid",
  recordPayment: "Record payment",
  paymentRecorded: "Payment recorded",
  /** @param {string} amount */
  paymentTaken: (amount) => `${amount} paid.`,
  /** @param {string} amount */
  paymentNotRecorded: (amount) => `The payment of ${amount} was not recorded.`,
  /** @param {string} amount */
  stillDue: (amount) => `${amount} is still due.`,
  alreadyPaid: "Already paid",
  alreadyPaidAdvice: "Someone else has recorded this payment. Do not collect it again.",
  mayHavePaidMeanwhile: "Offline: if the ticket says “Paid”, do not collect it again.",
  checkPayment: "Check payment",
  checkPaymentAdvice:
    "This booking is newer than the offline list. If the ticket shows an amount to pay, send them to the box office.",
  /** @param {number} count */
  paymentsToSync: (count) => `Payments waiting to sync: ${count}.`,
  paymentsNotRecorded: "Collected offline, but not recorded",
  paymentRefusals: /** @type {Record<string, string>} */ ({
    "nothing-due": "It was also paid elsewhere. Give the money back.",
    "booking-cancelled": "The booking was cancelled or exchanged. Give the money back.",
    "exchange-unfinished": "The booking is being exchanged. Give the money back.",
    "payment-due": "The amount due had changed. Settle it at the box office.",
  }),
  settleAtBoxOffice: "Settle it at the box office.",
  amountChanged: "The amount due has changed. Collect the new amount instead.",

  sharedEntrance: "Shared entrance for all halls",
  oneShowing: "Check in one showing only",
  allHalls: "All halls",
  venue: "Venue",
  /** @param {string} until */
  admissionWindow: (until) => `Admits running showings, and those that start by ${until}.`,
  tooEarly: "Too early",
  tooLate: "Too late",
  checkVenue: "Check the venue",
  admitAnyway: "Admit anyway",
  whichShowing: "Which showing?",
  whichShowingAdvice: "Several bookings have this reference. Scan the QR code, or choose the showing on the ticket.",
  otherEvent: "Another event",
  otherEventAdvice: "This door cannot check in this ticket.",

  listSaved: "The guest list is saved on this device.",
  /** @param {number} saved @param {number} total */
  listsSaved: (saved, total) => `Guest lists saved on this device: ${saved} of ${total}.`,
  listStale: "The guest list and counts are not updating. Tickets are still checked online.",
  listMissing: "A showing’s guest list is missing on this device. Use a printed one.",
  /** @param {string} since @param {number} unsent */
  offlineSince: (since, unsent) => `Offline since ${since}. Keep scanning. Check-ins waiting to sync: ${unsent}.`,
  markResolved: "Mark as resolved",
  checkedInTwice: "Checked in twice",
  admittedWithoutBooking: "Admitted without a valid booking",
  backToDoor: "Back to the door",
  noShowings: "No showings to check in",
  ready: "Ready",
  /** @param {string} total */
  checkedInOf: (total) => ` of ${total} checked in`,
  undoCheckInButton: "Undo check-in…",
  partialCheckIn: "Check in only some…",
  undo: "Undo",
  showing: "Showing",
  nextShowings: "Now and next",
  earlierShowings: "Earlier",
  doNotReload: "Do not reload this page while offline.",
  doorName: "Door name",
  printableList: "Print guest list:",
  title: "Door",
  referenceLabel: "No QR code? Type the reference",
  checkIn: "Check in",
  legend: "Dark: checked in. Green: just now. Light: not yet.",
  venueFirst: "Choose a venue above to start checking in.",
};
