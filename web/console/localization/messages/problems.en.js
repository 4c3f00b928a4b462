// @ts-check
// The English messages for the API's errors.

const OUTDATED = "The request was not understood. Check what you entered, or reload the page.";
const BUSY = "The service is busy. Try again shortly.";
const UNCONFIRMED =
  "The server did not respond in time. If you made a change, check whether it took effect before you repeat it.";
const UNAVAILABLE = "Part of the service is unavailable. Try again, and tell your administrator if it continues.";
const CATCHING_UP = "The data is still being updated. Try again shortly.";
const BAD_BEACON = "This is not the beacon value that the draw needs. Copy the whole round from drand again.";
const BAD_TITLE = "The title is empty or too long, or contains characters that are not allowed.";
const BAD_PLAN = "The seating plan is not valid. Check its name, and that every seat is listed once.";
const BAD_PRICES = "The prices are not valid. Use one currency, and only categories and seats that the hall has.";
const BAD_SEATS = "These seats cannot be used for this. Select them again.";
const BAD_TICKET = "This is not a booking reference or a ticket for this opening.";

export const en = {
  exchanged: "This booking was exchanged for another. Find it to see the new one.",
  otherVenue: "That is at another venue, which this key is not for.",
  noResponse: "The server cannot be reached. Check this device's connection and try again.",
  membersNotSetUp: "Selling to members only needs member sign-in, which your administrator has not set up.",
  addressLimitNotSetUp:
    "This server cannot limit queue tickets per address. Leave the limit empty, or ask your administrator.",
  beaconFixesTimes:
    "The beacon fixes the time of the draw. Tickets must open before it, and the sale must end after it.",
  openingFull:
    "This would exceed the halls, showings or seats that one opening can have. Put the rest in another opening.",
  movePricesDiffer: "The new seats have different prices. Exchange the booking instead.",
  moveToCancelledSeat: "That seat was cancelled from this booking. Make a new booking for it.",
  cancelledShowingPlan: "Put the showing back on sale before you change its hall.",
  /** @param {string} name A category or a seat */
  priceMissing: (name) => `“${name}” has no price. Give it one in the showing’s prices, or 0 if it is free.`,
  /** @param {number} status */
  unexpected: (status) =>
    `The request failed (error ${status}). Try again, and tell your administrator if it continues.`,
  /** @param {string} max */
  textTooLong: (max) => `The text is too long. Use at most ${max} characters.`,
  /** @param {string} max */
  tooManySeats: (max) => `That is too many seats. The limit is ${max}.`,
  /** @param {string} rule */
  invalidRule: (rule) => `The rule “${rule}” has a value that is not allowed.`,
  /** @param {string} rule @param {string} min @param {string} max */
  ruleRange: (rule, min, max) => `The rule “${rule}” must be from ${min} to ${max}.`,
  /** @param {number} position @param {string} message */
  inShowing: (position, message) => `Showing ${position}: ${message}`,
  /** The messages for validation errors, keyed by the name of the rejected field. */
  fields: {
    title: BAD_TITLE,
    titles: BAD_TITLE,
    poster: "The poster must be an image URL that starts with https://.",
    opens_at: "The opening time is not valid. Check its date.",
    closes_at: "The sale must end in the future, and after tickets open.",
    drains_at: "The queue must close during the sale.",
    starts_at: "The start time is not valid. Check its date.",
    ends_at: "A showing must end after it starts.",
    time_zone: "This time zone is not known. Choose another.",
    showing: "Each showing needs its own short name, using a to z, 0 to 9 and hyphens.",
    venue: "The venue's name is empty or too long.",
    region: "The city or region is empty or too long.",
    external_id: "The ID in your own system is empty or too long.",
    plan: BAD_PLAN,
    plans: BAD_PLAN,
    seating: BAD_PLAN,
    details:
      "The prices or seat types do not fit the seating plan. Use one currency, and only its categories and seats.",
    prices: BAD_PRICES,
    names: "A name needs a letter or a digit, and at most 200 characters.",
    standard_prices: BAD_PRICES,
    out_of_service: "The seats could not be blocked. Check the seats and the reason.",
    sale_ended: "This showing’s sale has ended for good. Add a new showing instead.",
    ticket_types: "This ticket type is not sold for that seat. Choose another.",
    paid: "Enter an amount for every seat, in the showing's currency.",
    seats: BAD_SEATS,
    free: BAD_SEATS,
    block: "The seats could not be blocked. Check the seats and the reason.",
    reason: "Enter a short reason.",
    message: "The announcement is empty or too long.",
    reference: BAD_TICKET,
    code: BAD_TICKET,
    door: "The door's name is too long.",
    name: "A key's name may contain only a to z, 0 to 9 and hyphens.",
    round: BAD_BEACON,
    signature: BAD_BEACON,
    randomness: BAD_BEACON,
    beacon: "The beacon's draw must take place during the sale. Check the sale period.",
    opening: "This draft cannot be load tested. Check its halls, showings and rules.",
    format: "This list cannot be saved for Excel. Download it as CSV.",
  },
  /** The message for each problem type, in the order of crates/http/src/problem/catalog.rs. */
  types: {
    malformed: OUTDATED,
    invalid: "One of the values is not valid. Check the form and try again.",
    "too-large": "This is too large to send. Add fewer halls or showings at a time.",
    "unsupported-media-type": OUTDATED,
    "method-not-allowed": OUTDATED,
    "not-found": "Not found. Check what you entered, or reload the page.",
    unauthorized: "This key is not valid, or has been revoked.",
    forbidden: "This key does not have permission to do that.",
    "pass-refused": "The visitor's pass has expired or is not valid.",
    "id-reused": "This name is already used for something else. Choose another.",
    "id-in-use": "This conflicts with another visitor's request. Try again.",
    internal: "Something went wrong on the server. Try again, and tell your administrator if it continues.",
    "unknown-opening": "This opening does not exist. Choose one from the title menu.",
    "unknown-plan": "This opening has no such seating plan. Check its name, or add it first.",
    "unknown-showing": "This showing does not exist, or has been cancelled.",
    archived: "This opening is archived and can no longer be changed.",
    "wrong-state": "This is not possible at this stage of the sale.",
    "lobby-closed": "The draw has begun, so the opening time is fixed. Pause admissions instead.",
    "no-beacon": "This opening's draw does not use a randomness beacon.",
    "hall-in-use":
      "Either another showing uses the hall at that time, or sales have started and the new plan must keep every seat with its name and price.",
    "out-of-service": "This seat is out of service in the whole hall, so one showing cannot put it on sale.",
    "nothing-to-admit": "Nobody can be admitted now: the capacity is reached, or nobody is waiting.",
    "unknown-source": "No queue ticket came from this source.",
    "wrong-seed": "The draw cannot take place. Ask your administrator to restore the draw key.",
    "not-due": BUSY,
    "key-needed": BUSY,
    "unknown-ticket": "This queue ticket does not exist.",
    "too-many-joins": "Too many people are joining at once. Try again shortly.",
    full: "The queue is full.",
    "source-limit": "This address has reached its limit of queue tickets.",
    "source-blocked": "This address is blocked.",
    "claim-needed": "Only signed-in members may join.",
    "claim-refused": "The membership could not be verified.",
    "not-in-group": "This phase is for other member groups.",
    "subjects-destroyed": "This opening's member data has been erased, so members can no longer join.",
    "inside-elsewhere": "This member has already entered on another device.",
    "already-served": "This member has already had their turn.",
    "too-many-tickets": "This member has joined too many times.",
    "not-your-turn": "The visitor has not been admitted yet.",
    "not-inside": "The visitor has not entered, or the visit has ended.",
    gone: "This queue ticket is no longer active.",
    "no-waitlist": "The waitlist is not available.",
    "cannot-decline": "The visitor cannot return to the waitlist.",
    "sales-paused": "Sales are paused after a restore. Only staff can take seats.",
    "visitors-first": "Visitors in the queue come first. Try again later.",
    "queue-first": "This site can be reached only through the waiting room.",
    "unknown-seats": "These seats are not in this hall.",
    "seats-taken": "Some seats are no longer available.",
    "place-rule": "A seating rule does not allow these seats.",
    "no-such-choice": "No available seats match the request.",
    "too-many-seats": "This exceeds the seat limit per person.",
    "too-many-choices": "The seats were changed too often.",
    "too-late-to-hold": "The time to choose seats has expired.",
    "sale-over": "This showing is no longer on sale.",
    "unknown-hold": "This hold does not exist. Select the seats again.",
    "hold-over": "The hold has expired or was released. Select the seats again.",
    "hold-booked": "These seats have already been booked. Change or cancel the booking instead.",
    "no-more-extensions": "The hold cannot be extended again.",
    "payment-under-way": "A payment for these seats is in progress. Wait until it ends.",
    "visitor-releases": "Only the visitor can release this hold. Otherwise it expires by itself.",
    "merchant-confirms": "Only the shop can confirm this booking.",
    "merchant-cancels": "Only the shop or the box office can cancel this booking.",
    "refund-due": "The seats could not be booked. Refund any payment that was taken.",
    "unknown-booking": "Booking not found. Check the reference.",
    "unknown-refund": "Refund not found. Reload the list.",
    "booking-cancelled": "This booking was cancelled.",
    "exchange-unfinished": "This booking has an unfinished exchange. Find the booking, and finish or undo that first.",
    "exchange-undone": "The new seats are no longer held, or the old ticket has been used.",
    "other-difference": "The old booking or the new seats have changed, so the amount is now different.",
    "repaid-elsewhere": "This was paid online, so the shop repays it. Do not pay it out of the till.",
    "already-repaid": "Somebody else has already paid this refund. Do not pay it out.",
    "code-replaced": "This ticket was reissued. Ask the customer for the new one.",
    "other-showing": "This booking is for another showing.",
    "wrong-time": "This ticket is for another time.",
    "payment-due": "The amount due has changed, so the payment was not recorded. Check the new amount.",
    "nothing-due": "This booking is already paid. Do not collect the money again.",
    "already-in": "This booking is already checked in.",
    "unknown-check-in": "Check-in not found.",
    "name-taken": "A key has or had this name. Choose another.",
    "too-many-keys": "There are too many keys. Revoke unused ones, or ask your administrator.",
    "own-key": "A key cannot revoke itself. Sign in with another operator key.",
    "keys-not-kept": "This server cannot store keys. Ask your administrator to add the key.",
    "extract-running": "Another extract is being downloaded. Try again when it has finished.",
    "rehearsal-running": "Another load test is running. Try again when it has finished.",
    starting: "The service is starting. Try again shortly.",
    "timed-out": UNCONFIRMED,
    "too-many-connections": BUSY,
    overloaded: BUSY,
    "outcome-unknown": UNCONFIRMED,
    "owner-changed": UNCONFIRMED,
    "owner-unreachable": UNCONFIRMED,
    "older-instances": "This is unavailable while the servers are being upgraded. Try again afterwards.",
    "halls-unchecked": "The other showings in this hall can't be checked right now, so nothing was saved. Try again.",
    "log-endangered": "Changes cannot be stored safely. Tell your administrator immediately.",
    "claims-unavailable": UNAVAILABLE,
    "keys-unavailable": "Keys cannot be checked or changed at the moment. Try again shortly.",
    "queue-unavailable": UNAVAILABLE,
    "view-behind": CATCHING_UP,
    "view-unavailable": UNAVAILABLE,
    "view-filling": CATCHING_UP,
    "too-many-listeners": BUSY,
    "outbox-unavailable": UNAVAILABLE,
    "extract-unavailable": "The extract could not be made. Try again shortly.",
    "rehearsal-unavailable": "This server cannot run a load test. Ask your administrator.",
  },
  /** @param {string} showings */
  hallTaken: (showings) => `The hall is in use: ${showings}. Choose another time or hall, or move the other showing.`,
  /** @param {string} showings */
  hallMayBeTaken: (showings) =>
    `This may overlap another showing: ${showings}. The earlier of the two has no end time. Enter it under Reschedule.`,
  /** @param {string} count */
  moreOverlaps: (count) => `and ${count} more`,
  /** @param {string} name */
  placeNameTaken: (name) => `Another venue or hall is called “${name}”. Choose another name, or rename that one first.`,
  /** @param {string} name @param {string} id */
  renamedPlace: (name, id) => `“${name}” is the new name of “${id}”. Enter that first name here.`,
  /** @param {string} seat */
  seatRepaired: (seat) =>
    `This draft has ${seat} out of service, but it has been repaired since. Choose its hall from an opening again.`,
  /** @param {string} seat */
  sharedSeatOnSale: (seat) =>
    `The seating plan blocks ${seat}, but this showing sells it. Block it before you share the hall.`,
};
