// Code as it was written for released versions of the SDK. It is only compiled, by `web/tests/run --lint`.
// Do not adapt it to a change: a new member of a released type must be optional.

import type {
  Booking,
  Hold,
  Queue,
  QueueOptions,
  QueueState,
  Seat,
  Seats,
  SeatsState,
} from "../../../client/browser.js";
import { createQueue, createSeats } from "../../../client/browser.js";
import type { Merchant } from "../../../client/server.js";

// 0.5.0

const options: QueueOptions = { baseUrl: "https://tickets.example", opening: "concert" };
const queue: Queue = createQueue(options);
const seats: Seats = createSeats(queue);

export const withClaim: Queue = { ...queue, join: (given) => queue.join({ claim: given?.claim ?? "claim" }) };
export const hold: Hold = { id: "", showing: "", places: [], expiresAt: "", isPaying: false, payBy: null, changes: [] };
export const seat: Seat = {
  id: "",
  label: "",
  zone: "",
  row: "",
  number: "",
  x: 0,
  y: 0,
  category: "",
  kind: null,
  state: "free",
  isMine: false,
  price: null,
  fares: [],
  canHold: true,
  obstacle: null,
};
export const seatsState: SeatsState = {
  showings: [],
  showing: null,
  hall: null,
  seats: [],
  seatsAllowed: 0,
  canJoin: false,
  holds: [],
  lostHold: null,
  bookings: [],
  isLoadingHolds: false,
  isBusy: false,
  error: null,
};

// 0.6.0, whose programs use its new members without checking that they exist.

export const usedSeats = (booking: Booking): string[] => booking.usedSeats.map((id) => id.toLowerCase());
export const signIn = (given: Queue, claim: string): Promise<void> => given.signIn({ claim });

export const booking: Booking = {
  id: "",
  reference: null,
  state: "booked",
  showing: "",
  showingDetails: null,
  places: [],
  usedSeats: [],
  isFromOtherDevice: false,
  code: null,
  isPast: false,
  changes: [],
  isSavedCopy: false,
};
export const queueState: QueueState = {
  phase: "outside",
  status: null,
  ticket: null,
  number: null,
  estimatedNumber: null,
  ahead: null,
  eta: null,
  deadline: null,
  isWaitlisted: false,
  hasDeclined: false,
  hasMoved: false,
  missedTurns: null,
  isSaved: true,
  connectionError: null,
  isBusy: false,
  error: null,
};

type StoreMethods = "subscribe" | "getSnapshot" | "getServerSnapshot";
type QueueMethods = "signIn" | "signOut" | "join" | "enter" | "decline" | "joinWaitlist" | "leave" | "now" | "close";
type SeatsMethods =
  "select" | "hold" | "swap" | "extend" | "release" | "startPayment" | "confirm" | "cancel" | "addTicket";
type MerchantMembers =
  | "api"
  | "startPayment"
  | "startSlowPayment"
  | "endPayment"
  | "extendHold"
  | "releaseHold"
  | "confirm"
  | "cancelBooking"
  | "cancelSeat"
  | "cancelForVisitor"
  | "doorCode"
  | "markRefundPaid"
  | "queueTicket"
  | "bookings"
  | "holds"
  | "refunds";

export const queueWrapper: Queue = queue as Pick<Queue, StoreMethods | QueueMethods>;
export const seatsWrapper: Seats = seats as Pick<Seats, StoreMethods | SeatsMethods>;
export const wrapMerchant = (merchant: Pick<Merchant, MerchantMembers>): Merchant => merchant;

// 0.8.0

export const enterOnClick: (event: MouseEvent) => unknown = createQueue(options).enter;
