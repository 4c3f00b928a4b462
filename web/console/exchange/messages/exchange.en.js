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
  canKeepSeats: "The guest can keep the outlined seats. To change only a ticket type, choose the same seats again.",
  otherShowing: "Choose another showing",

  /** @param {string} amount */
  collect: (amount) => `Collect ${amount}`,
  /** @param {string} amount */
  giveBack: (amount) => `Give back ${amount}`,
  even: "Nothing to collect or give back",
  newSeats: "New seats",
  /** @param {string} currency */
  newPrice: (currency) => `Price (${currency})`,
  guestAgrees: "The guest agrees to the seats and the price",
  methodQuestion: "Record the exchange, settled by",
  exchangeEven: "Exchange",
  wasUnpaid: "The old booking is unpaid, so the guest pays the whole new price now.",
  wasFree:
    "The old ticket was free, so there is nothing to set against the new price. If the new ticket is to be free too, choose “Complimentary”.",
  typesDiffer: "The ticket types differ from the old booking's, because these seats are sold with other types.",
  leavesMemberTickets:
    "The new booking belongs to the box office, and does not appear among a member's tickets. Give the guest the new ticket.",
  listedInAudit: "If visitors are waiting in the queue, the audit report lists it as a staff booking.",
  otherSeats: "Choose other seats",
  otherCurrency:
    "That showing has no prices in the old booking's currency. Cancel the booking, and sell the new seats.",
  /** @param {string} settlement */
  unconfirmed: (settlement) =>
    `You chose “${settlement}”, but the exchange is not confirmed yet. Do not settle the amount again. Record it once more: the exchange counts only once.`,

  notExchanged: "Nothing was exchanged.",
  /** @param {string} reversal */
  toReverse: (reversal) => `If the money has changed hands, reverse it once: ${reversal}.`,
  reverseAnyMoney: "If money has changed hands at this till, reverse it.",
  /** @param {string} reference */
  otherTillWon: (reference) => `Another till was first to exchange ${reference}`,
  otherTillNote:
    "Only that exchange counts, so settle nothing for it here. This one leaves no booking, and no money in the records.",
  showOther: "Show the exchange that counts",

  /** @param {string} reference */
  interrupted: (reference) => `The exchange of ${reference} is not finished`,
  unfinished: "Unfinished exchange",
  /** @param {string} settlement @param {string} key */
  unfinishedMoney: (settlement, key) =>
    `“${settlement}” was confirmed with the key “${key}”. Do not settle it again. Finishing counts it in that key's drawer.`,
  needsOtherKey: "A box office key that covers both bookings can finish or undo it.",
  finish: "Finish the exchange",
  undoButton: "Undo the exchange…",
  /** @param {string} reference */
  undoTitle: (reference) => `Undo the exchange of ${reference}?`,
  undoNote:
    "The old ticket stays valid, and the new seats are released. If they are already booked, the exchange is finished instead.",
  undoBeforeMoney: "Do not reverse any money until the console says so.",
  notNow: "Not now",
  undo: "Undo the exchange",
  wasUndone: "The exchange was undone, and no drawer counts its money. The old ticket is valid.",
  undoneElsewhere: "The exchange has been undone meanwhile.",
  finishedInstead: "The new seats were already booked, so the exchange was finished instead. Do not reverse its money.",

  /** @param {string} old @param {string} name */
  done: (old, name) => `${old} was exchanged for ${name}`,
  recorded: "Recorded:",
  /** @param {string} settlement */
  settledAtStart: (settlement) => `“${settlement}” was confirmed when the exchange started. Do not settle it again.`,
  /** @param {string} old @param {string} name */
  alreadyExchanged: (old, name) => `${old} has already been exchanged for ${name}`,
  settleNothing: "Another till has exchanged it, unless you did so earlier. Do not collect or give back anything now.",
  /** @param {string} reference */
  newBooking: (reference) => `New booking ${reference}`,
  /** @param {string} reference */
  newEnded: (reference) => `The new booking ${reference} has been cancelled or exchanged since.`,
  printTicket: "Print or send the new ticket…",
  showNewBooking: "Show the new booking",
  /** @param {string} opening */
  bookingIn: (opening) => `a booking in ${opening}`,
  /** @param {string} name */
  exchangedFor: (name) => `Exchanged for ${name}`,
  /** @param {string} name */
  exchangedFrom: (name) => `Exchanged from ${name}`,
  /** @param {string} payment */
  credit: (payment) => `credit ${payment}`,
  /** @param {string} amount @param {string} payments */
  creditFrom: (amount, payments) => `credit ${amount}, paid as ${payments}`,
  /** @param {string} amount */
  givenBack: (amount) => `${amount} given back`,
  /** @param {string} earlier @param {string} later */
  oneThenOther: (earlier, later) => `${earlier}, then ${later}`,
};
