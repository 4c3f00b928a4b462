// @ts-check
// The English messages of the exchange screen.

export const en = {
  exchangeButton: "Exchange…",
  noBooking: "Find the booking first, and choose “Exchange”.",
  /** @param {string} reference */
  isCancelled: (reference) => `${reference} is cancelled, so it can't be exchanged.`,
  /** @param {string} reference */
  isCheckedIn: (reference) => `${reference} is checked in, so it can't be exchanged.`,
  /** @param {string} checkIns */
  checkedInNote: (checkIns) => `Check-in: ${checkIns}. If that was a mistake, undo it on the Door screen first.`,
  showBooking: "Show the booking",

  chooseShowing: "Which showing would the guest like?",
  /** @param {string} reference */
  oldBooking: (reference) => `Old booking ${reference}`,
  /** @param {string} amount Empty if only the shop knows it */
  shopRefunds: (amount) =>
    `The old ticket was paid online or at a kiosk, so the shop refunds ${amount || "it"}. The guest pays the whole new price here. Do not pay that refund out of the till.`,
  venue: "Venue",
  bookedShowing: "booked now",
  noShowings: "This film has no upcoming showings here.",
  keepBooking: "Keep the booking",

  /** @param {string} seats */
  chooseSeats: (seats) => `Choose ${seats}`,
  /** @param {number} chosen @param {number} count */
  chosenSeats: (chosen, count) => `${chosen} of ${count} chosen`,
  /** @param {string} seats */
  takeSeats: (seats) => `Take ${seats}`,
  cannotKeepSeat:
    "The guest can't keep a seat of the old booking. To change only some seats at the same price, move the booking instead.",
  otherShowing: "Choose another showing",

  /** @param {string} amount */
  collect: (amount) => `Collect ${amount}`,
  /** @param {string} amount */
  giveBack: (amount) => `Give back ${amount}`,
  even: "Nothing to collect or give back",
  newSeats: "New seats, held for the guest",
  methodQuestion: "Record the exchange, settled by",
  exchangeEven: "Exchange",
  wasUnpaid: "The old booking is unpaid, so the guest pays the whole new price now.",
  wasFree:
    "The old ticket was free, so there is nothing to set against the new price. If the new ticket is to be free too, sell it in Hall with the amount 0, and cancel the old one.",
  typesDiffer: "The ticket types differ from the old booking's, because these seats are sold with other types.",
  leavesMemberTickets:
    "The new booking belongs to the box office, and does not appear among a member's tickets. Give the guest the new ticket.",
  listedInAudit: "If visitors are waiting in the queue, the audit report lists it as a staff booking.",
  otherSeats: "Choose other seats",
  /** @param {string} reference @param {string} opening */
  saleReason: (reference, opening) => `Exchange: replaces ${reference} in ${opening}`,
  /** @param {string} reference @param {string} opening */
  cancellationReason: (reference, opening) => `Exchange: replaced by ${reference} in ${opening}`,
  /** @param {string} reference @param {string} opening */
  withdrawalReason: (reference, opening) => `Exchange: undone, because ${reference} in ${opening} was exchanged twice`,

  failures: {
    "exchanged-elsewhere": "This exchange does not count, because another till has exchanged the same booking.",
    "other-cancelled": "Nothing was cancelled, because no other valid new booking could be found.",
    "old-changed":
      "Nothing was exchanged, because the old booking has changed meanwhile. If money has changed hands, reverse that.",
    "seats-lost":
      "Nothing was exchanged, because the new seats were no longer held. If money has changed hands, reverse that. The old ticket is still valid.",
    "new-cancelled":
      "The new booking was cancelled meanwhile, so the old one was left as it is. See the new booking's refund under Lists.",
  },
  /** @param {string} reference */
  reminder: (reference) => `The exchange of ${reference} is not finished. The guest may have two valid tickets.`,
  finishFromReminder: "Finish it…",
  /** @param {string} reference */
  interrupted: (reference) => `The exchange of ${reference} is not finished`,
  interruptedNote:
    "The guest may have two valid tickets. Finishing does only what is still missing, and nothing twice.",
  begunElsewhere:
    "The new seats are already sold. The till that sold them settles the amount, so do not settle it a second time. Finishing only completes the records.",
  /** @param {string} key */
  begunWithOtherKey: (key) =>
    `It was begun with the key “${key}”. Finish it with that key, or its money is split between two drawers.`,
  agreed: "Amount:",
  finish: "Finish the exchange",
  dismissButton: "Leave it unfinished…",
  dismissTitle: "Leave the exchange unfinished?",
  dismissNote: "This only ends the reminder. Check both bookings and their refunds in Find.",
  keepReminder: "Keep the reminder",
  dismiss: "Leave it unfinished",
  /** @param {string} reference */
  usedMeanwhile: (reference) => `${reference} was checked in before the exchange was finished`,
  usedMeanwhileNote: "It was not cancelled, so the guest has two bookings. Cancel the new one.",
  onlyReverse: "Then reverse only what the guest settled:",
  /** @param {string} reversal */
  onlyDifference: (reversal) =>
    `This booking comes from an unfinished exchange, so its price is not refunded. Only the difference is reversed: ${reversal}.`,
  finishFirst: "This booking comes from an unfinished exchange. Finish that before you refund a seat.",
  /** @param {string} reference @param {string} old */
  reversalNote: (reference, old) =>
    `The new booking ${reference} was cancelled before it replaced ${old}. The guest settled only the difference, so reverse only that, by the same method.`,
  recordReversal: "Record the reversal",

  finishButton: "Finish the exchange…",
  partOfExchange: "Part of an exchange: do not pay out",
  refundWasCredited: "This refund belongs to an unfinished exchange, and is not paid out.",
  refundOfExchangeTitle: "This refund belongs to an exchange",
  refundOfExchange: "Do not pay it out. The exchange is not finished, and shows what the guest pays or gets back.",
  exchangeUnchecked:
    "Other openings can't be searched right now. If this booking was being exchanged, do not pay its refund out.",

  /** @param {string} reference */
  undone: (reference) => `Another till has exchanged ${reference}`,
  undoneNote: "Only that exchange counts. This one leaves no booking, and no money in the records.",
  toReverse: "If money changed hands for the second exchange, reverse it once:",
  showOther: "Show the exchange that counts",
  /** @param {string} reference */
  exchangedTwice: (reference) => `Two tills sold a new booking for ${reference}`,
  /** @param {string} kept @param {string} surplus */
  keepOnly: (kept, surplus) => `The guest keeps ${kept}. Undo ${surplus}, or the drawer will not balance.`,
  surplusSoldHere: "The second booking is this till's. Undoing cancels it and records its refund.",
  surplusSoldElsewhere: "Undo it at the till that sold it, if you can. Undoing cancels it and records its refund.",
  /** @param {string} reference */
  secondBooking: (reference) => `Second booking ${reference}`,
  /** @param {string} reference */
  undoSurplus: (reference) => `Undo ${reference}`,

  /** @param {string} reference */
  newCancelled: (reference) => `The new booking ${reference} has been cancelled since.`,
  /** @param {string} old @param {string} reference */
  done: (old, reference) => `${old} was exchanged for ${reference}`,
  /** @param {string} reference */
  newBooking: (reference) => `New booking ${reference}`,
  /** @param {string} balance */
  correction: (balance) => `The old booking's payment changed meanwhile. In addition, by the same method: ${balance}.`,
  /** @param {string} amount */
  refundedElsewhere: (amount) =>
    `Another till had already recorded the old booking's refund. If it only finished this exchange, nothing is left to do. If it paid the guest ${amount}, collect that again.`,
  recorded: "Recorded:",
  printTicket: "Print or send the new ticket…",
  showNewBooking: "Show the new booking",
};
