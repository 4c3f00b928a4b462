// @ts-check
// The English messages of the booking and ticket actions.

export const en = {
  /** @param {number} count @param {number} total */
  someOfSeats: (count, total) => `${count} of ${total}: `,
  notCheckedIn: "not checked in",
  /** @param {string} deadline */
  awaitingPayment: (deadline) => `awaiting payment until ${deadline}`,
  noRefundDue: "Nothing was paid, so no refund is due.",
  /** @param {string} amount */
  refundDueAtVenue: (amount) => `A refund of ${amount} becomes due. It was paid at the venue.`,
  /** @param {string} amount */
  refundDue: (amount) => `A refund of ${amount} becomes due.`,
  /** @param {string} seats */
  alreadyCheckedIn: (seats) => `Already checked in: ${seats}. Somebody may be sitting there.`,
  /** @param {string} seats */
  seatsWillBeBlocked: (seats) => `${seats} will be blocked instead of going back on sale.`,
  /** @param {string} seats */
  seatsReturnAfterDelay: (seats) => `${seats} will go back on sale after a random delay.`,
  /** @param {string} seats */
  seatsReturnNow: (seats) => `${seats} will go back on sale immediately.`,
  irreversible: "This can't be undone.",
  blockReason: "Reason to block the seats too (optional)",
  /** @param {string} reference */
  cancelSeatTitle: (reference) => `Cancel one seat of ${reference}?`,
  seat: "Seat",
  keepSeat: "Keep seat",
  cancelSeat: "Cancel seat",
  /** @param {string} seat */
  seatCancelled: (seat) => `${seat} was cancelled.`,
  /** @param {string} seats */
  releaseTitle: (seats) => `Release ${seats}?`,
  releaseUnpaid: "The buyer has not paid yet. The seats go back on sale immediately.",
  releaseAfterDelay: "If the showing is sold out, they return after a random delay instead.",
  latePaymentRefund: "If the payment still arrives, a refund becomes due.",
  keepHold: "Keep hold",
  releaseSeats: "Release seats",
  seatsReleased: "Seats released.",
  /** @param {string} reference */
  cancelBookingTitle: (reference) => `Cancel booking ${reference}?`,
  keepBooking: "Keep booking",
  cancelBooking: "Cancel booking",
  /** @param {string} reference */
  bookingCancelled: (reference) => `Booking ${reference} was cancelled.`,
  /** @param {string} amount */
  refundTitle: (amount) => `Refund ${amount || "the payment"}?`,
  recordFirst: "Record it first, and hand the money over once the console confirms. This does not transfer money.",
  /** @param {string} method */
  wasPaidBy: (method) => `Method of payment: ${method}.`,
  refundFromTill: "It was paid at the venue, so it counts as paid out of today's till.",
  refundOnline: "It was paid online, so the shop or kiosk repays it. Take it over only if they cannot.",
  refundFailedNote: "The online refund has failed, so only staff can repay it. It counts as paid out of today's till.",
  /** @param {string} amount */
  repayFailed: (amount) => `Online refund failed: repay ${amount || "it"}…`,
  /** @param {string} amount */
  takeOver: (amount) => `Take over ${amount || "the refund"}…`,
  /** @param {string} amount */
  takeOverTitle: (amount) => `Repay ${amount || "the payment"} in the shop's place?`,
  takeOverNote:
    "It then counts as paid out of today's till, and the shop is told not to pay it. If the shop has sent the money without recording it yet, the guest is paid twice.",
  /** @param {string} time */
  refundedByOtherTill: (time) => `Do not pay this out: another till has already refunded it (${time}).`,
  /** @param {string} time */
  refundedByShop: (time) => `Do not pay this out: the shop has already refunded it (${time}).`,
  /** @param {string} time */
  alreadyRefunded: (time) => `This was already marked as refunded with this key (${time}). Do not pay it out twice.`,
  /** @param {string} reference */
  alreadyCancelled: (reference) => `Booking ${reference} was already cancelled.`,
  bookingChanged: "Nothing was cancelled, because the booking's payment or seats have changed. Check it and try again.",
  notYet: "Not yet",
  thePayment: "the payment",
  /** @param {string} amount */
  refundUnconfirmed: (amount) =>
    `The refund of ${amount} is not confirmed yet, and the console keeps checking. Keep this page open, and do not hand the money over yet.`,
  /** @param {string} amount @param {string | null} [reference] */
  markedRefunded: (amount, reference) =>
    `Marked as refunded. Now give back ${amount}${reference ? ` for ${reference}` : ""}.`,
  /** @param {string} amount */
  giveBackTitle: (amount) => `Cancelled. Refund ${amount}?`,
  refundLater: "If you give it back later, record it then in Find or under Lists, Refunds.",
  refundedBy: "Record it as refunded by",
  cash: "Cash",
  card: "Card",
  otherMethod: "Other",

  /** @param {string} amount */
  amountDue: (amount) => `${amount} due at the venue`,
  /** @param {string} amount */
  neverCollected: (amount) => `${amount} never collected`,
  /** @param {string} time */
  paidAtVenue: (time) => `paid at the venue, ${time}`,
  atVenue: "at the venue",
  atBoxOffice: "box office",
  /** @param {string} method */
  differenceBy: (method) => `${method} (the exchange's difference)`,
  noPayment: "no payment",
  recordPaymentButton: "Record payment…",
  /** @param {string} amount @param {string} reference */
  recordPaymentTitle: (amount, reference) => `Has ${amount} been paid for ${reference}?`,
  recordPaymentNote: "This does not charge anything. It records the money that you collected.",
  paidBy: "Record it as paid by",
  /** @param {string} amount @param {string} reference */
  paymentUnconfirmed: (amount, reference) =>
    `The payment of ${amount} for ${reference} is not confirmed yet, and the console keeps checking. Keep this page open, and do not collect the money again.`,
  /** @param {string} amount @param {string} reference */
  paymentRecorded: (amount, reference) => `Recorded the payment of ${amount} for ${reference}.`,

  payment: "Payment",
  qrCode: "QR code",
  reference: "Reference",
  showing: "Showing",
  starts: "Starts",
  seats: "Seats",
  ticketType: "Ticket type",
  price: "Price",
  ticketLink: "Anyone with this link can use the ticket",
  print: "Print",
  close: "Close",
  /** @param {string} reference */
  replaceCodeTitle: (reference) => `Reissue the ticket for ${reference}?`,
  replaceCodeEffect: "The booking gets a new reference and QR code, and keeps its seats.",
  replaceCodeAtDoors: "The old ticket stops working. An offline door refuses it once its list has been updated.",
  replaceCodeCheckedIn:
    "This ticket is already checked in. If somebody else used it, undo the check-in on the Door screen.",
  keepCode: "Keep current ticket",
  replaceCode: "Reissue ticket",
  /** @param {string} reference */
  codeReplaced: (reference) => `The new reference is ${reference}. Give the customer the new ticket.`,
};
