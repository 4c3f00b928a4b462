import type { UsherError } from "./errors.js";
import type { components } from "./schema.js";

export { UsherError } from "./errors.js";

type Schemas = components["schemas"];
export type Status = Schemas["StatusDocument"];
export type Showing = Schemas["ShowingDocument"];
/** The amount is in minor units, such as cents. */
export type Price = Schemas["Price"];
/** A held or booked seat, with its ticket type and price. */
export type Place = Schemas["Place"];

/** A store that works with React's `useSyncExternalStore` and as a Svelte store. Its methods can be called unbound. */
export interface Store<State> {
  /** Calls `listener` at once and after each change, and returns a function that unsubscribes. */
  subscribe(listener: (state: State) => void): () => void;
  /** Returns the current state, which is the same object until the state changes. Do not modify it. */
  getSnapshot(): State;
  /** Returns the state before anything has loaded, for React's server-side rendering and hydration. */
  getServerSnapshot(): State;
}

export interface Activity {
  /** Whether a command is in flight. Disable the buttons meanwhile. */
  isBusy: boolean;
  /** The last command's error, which its promise also rejects with. It is cleared when the next command starts on
   * either store, and when it no longer applies: the phase, the selected showing or the holds have changed, the sale has
   * opened, or usher responds again after a temporary failure. */
  error: UsherError | null;
}

export interface QueueOptions {
  /** usher's URL, such as `https://tickets.example`. The page's origin must be in `http.allowed_origins`. */
  baseUrl: string;
  opening: string;
  /** How long a command is retried while usher is unavailable. The default is two minutes. */
  retryForMs?: number;
  /** Gets a fresh entry claim from your site. `join()` calls it if it has none, and a member is signed in or the opening
   * needs one. If that gives no valid claim, `join()` continues without, and the booking is on this device only. If the
   * opening needs none, it waits for at most five seconds. */
  getClaim?: () => Promise<string | null | undefined> | string | null | undefined;
}

/** `outside` means that the visitor has no queue ticket. The values after it are the queue ticket's states. */
export type Phase =
  "loading" | "outside" | "lobby" | "waiting" | "away" | "admitted" | "inside" | "done" | "left" | "spent";

export interface QueueState extends Activity {
  phase: Phase;
  /** The opening's title, state, times, rules and message. */
  status: Status | null;
  /** The `memberId` of whoever is signed in, or null for a guest. */
  member: string | null;
  /** The visitor's public queue ticket. */
  ticket: string | null;
  /** The rank in the queue; null before the draw. */
  number: number | null;
  /** An estimate of `number`. It is set just after a large lobby's draw, until the SDK has fetched the exact one. */
  estimatedNumber: number | null;
  /** How many present visitors are ahead. */
  ahead: number | null;
  eta: Schemas["Eta"] | null;
  /** The deadline to enter when admitted, and to leave when inside. Compare it with `queue.now()`. */
  deadline: string | null;
  isWaitlisted: boolean;
  /** Whether the visitor has declined the free seats and waits for others. */
  hasDeclined: boolean;
  /** What the visitor is waiting for after `waitForVenue`, while the phase is `away`. */
  awaitedVenue: AwaitedVenue | null;
  /** The seats that are set aside for a visitor who has waited for a venue, until their first hold. It can be null for
   * a moment after the phase has become `admitted`. */
  call: { showing: string; seats: number } | null;
  /** Whether a member's place was taken without their claim, so that its booking will be on this device only. */
  isDeviceOnly: boolean;
  /** Whether the phase is `left` because the member took their place to another device. */
  hasMoved: boolean;
  /** While admitted or away, how many turns the visitor has missed; null until usher has said so. Once it reaches
   * `status.rules.misses`, missing another turn loses the place. */
  missedTurns: number | null;
  /** False if the browser blocks storage, so that a reload loses the place. */
  isSaved: boolean;
  /** Why the state may be out of date, such as `no-response`. The SDK retries, and clears this once it succeeds. */
  connectionError: UsherError | null;
}

export interface Queue extends Store<QueueState> {
  /** Signs the claim's member in on this browser, without using one of their visits. With `claims.member_tickets`, also
   * loads their bookings from other devices. The next `join` sends the claim, unless it is given another. */
  signIn(options: { claim: string }): Promise<void>;
  /** The same as the module's `signOut`. */
  signOut(): void;
  /** Joins the queue. An entry claim signs its member in first. After a finished visit, takes a new place. */
  join(options?: { claim?: string }): Promise<void>;
  /** Enters the seat window once admitted, and resolves to a pass. Call it again to renew the pass. */
  enter(): Promise<string>;
  /** Like `enter()`, and states the venue that the visitor has come for, for the organiser's figures. It does not limit
   * the seats that they may hold. Without a `venue`, the SDK states the one that the visitor has waited for, if any. */
  enter(request: { venue?: string | null }): Promise<string>;
  /** Gives the turn back and keeps the number, if `status.rules.decline` allows it. After a `call`, the visitor goes on
   * waiting for the venue. */
  decline(): Promise<void>;
  /** Gives the turn back, and waits for seats at one venue. usher keeps the wait, so the page may be closed. If
   * `awaitedVenue` is null afterwards, the visitor has only declined. */
  waitForVenue(request: VenueRequest): Promise<void>;
  /** Stops waiting for the venue. The visitor then gets a turn in the order of their number. */
  resume(): Promise<void>;
  joinWaitlist(): Promise<void>;
  /** Gives up the place in the queue, or ends the visit and releases its holds. */
  leave(): Promise<void>;
  /** The server's time, in milliseconds since 1970. */
  now(): number;
  /** Permanently stops this store and its seats store. The visitor's place stays stored for the next `createQueue`.
   * Later commands fail with `queue-closed`, so do not call this in the cleanup of an effect that can run again. */
  close(): void;
}

export interface VenueRequest {
  /** The `venue` of a showing, and not its `venue_name`. */
  venue: string;
  /** The size of the party. The default is 1. */
  seats?: number;
  /** Whether one of the seats must be a wheelchair space. */
  wheelchair?: boolean;
  /** @deprecated Ignored. The visitor is not called for showings that have room for the party when the wait begins. */
  hall?: string | null;
}

export interface AwaitedVenue {
  /** An id. A showing there has the name to display, as `venue_name ?? venue`. */
  venue: string;
  seats: number;
  wheelchair: boolean;
  /** How many visitors with lower numbers wait for this venue. */
  ahead: number;
  /** @deprecated Always null. */
  hall: string | null;
}

/** Creates a visitor's queue store. It sends no request before the first subscription or command. Without a DOM, a
 * subscription that ends at once, as in a server-side render, starts nothing either. */
export function createQueue(options: QueueOptions): Queue;

/** Hides the member's places, holds and bookings in all openings and tabs of this origin, until they sign in again. */
export function signOut(): void;

/** A hash of the claim's issuer and subject, to compare with the queue's `member`. It does not verify the claim. */
export function memberId(claim: string): string;

export interface Seat {
  id: string;
  /** The name to display, such as `G7`. It includes the zone if two seats would otherwise share a label. */
  label: string;
  zone: string;
  row: string;
  number: string;
  /** `x` and `y` are the seat's centre, in the plan's units. */
  x: number;
  y: number;
  category: string;
  kind: "wheelchair" | "companion" | "restricted_view" | null;
  /** House seats that are not on sale are `blocked`. */
  state: "free" | "held" | "booked" | "blocked";
  /** Whether the seat is in one of this visitor's holds or bookings. */
  isMine: boolean;
  /** The price of the default ticket type in this showing. */
  price: Price | null;
  /** The ticket types that are sold for this seat, the default first. Empty if the showing has none. */
  fares: { type: string; price: Price | null }[];
  /** Whether this visitor may hold the seat now. A rule such as `no_single_seat` can still refuse the whole
   * selection. */
  canHold: boolean;
  /** Why `canHold` is false. With `seat-limit`, the seat can still be swapped into a hold. With `wheelchair`, it can be
   * held by a request with `wheelchair: true`. With `set-aside`, all free seats are set aside for other visitors. */
  obstacle: "taken" | "blocked" | "sale-over" | "not-inside" | "seat-limit" | "wheelchair" | "set-aside" | null;
}

export interface Hall {
  /** The plan's name. After a rename, display the showing's `hall_name` instead. */
  name: string;
  /** The box around the seats' centres and the drawn areas. */
  bounds: { left: number; top: number; right: number; bottom: number };
  /** The side length of the square in which a seat can be drawn, in the plan's units. */
  seatSize: number;
  /** The side that the audience faces: `top`, `bottom`, `left`, `right` or `middle`. */
  front: string;
  categories: { name: string; color: string; price: Price | null }[];
  ticketTypes: { name: string; titles?: Record<string, string> }[];
  /** The stage and other shapes, in pretix's seating plan format, with absolute positions. */
  areas: Record<string, unknown>[];
}

/** Something that staff have changed, with the value that this device last saw before. A new name for the same
 * venue or hall is not a change. */
export type BookingChange =
  | { kind: "film"; previous: Pick<Showing, "title" | "titles"> }
  | { kind: "time"; previous: Pick<Showing, "starts_at" | "ends_at"> }
  | { kind: "venue" | "hall"; previous: string }
  | { kind: "seats"; previous: Place[] }
  /** The admission code was replaced too, and earlier copies of the ticket are void. */
  | { kind: "reference"; previous: string };

export interface Hold {
  id: string;
  showing: string;
  places: Place[];
  expiresAt: string;
  /** Whether a payment is under way, which locks the seats. */
  isPaying: boolean;
  /** The deadline of a slow payment, such as a bank transfer. */
  payBy: string | null;
  /** Changes to the showing since the seats were held. */
  changes: BookingChange[];
}

export interface Booking {
  id: string;
  /** The short booking reference that a guest can read out to staff, such as `K7M-4QXA`. */
  reference: string | null;
  state: "booked" | "cancelled";
  /** The booking for which the box office exchanged this one, whose `state` is then `cancelled`.
   * `showingDetails` has its film, time and hall, or is null if they could not be loaded. */
  exchangedFor: (Schemas["ExchangeLink"] & { showingDetails: Showing | null }) | null;
  showing: string;
  /** The film, time and hall, also while offline. Null only if this device has never loaded them. */
  showingDetails: Showing | null;
  places: Place[];
  /** The ids of the seats that have been checked in. */
  usedSeats: string[];
  /** Whether the booking was found by signing in, or by `addTicket`. `cancel` works only on the device that booked. */
  isFromOtherDevice: boolean;
  /** The admission code, and its QR code as an SVG path to stroke black on white in a square of `size` units. */
  code: { text: string; qr: string; size: number } | null;
  /** Whether the showing has ended. */
  isPast: boolean;
  /** The latest change of each kind. Show them on the ticket. */
  changes: BookingChange[];
  /** True if the booking comes from this device's storage, and usher has not confirmed it since the page loaded. */
  isSavedCopy: boolean;
}

export interface SeatsState extends Activity {
  /** Includes those that cannot be booked, such as those that are `cancelled` or have `sale_ended`. */
  showings: Showing[];
  /** The selected showing; null once the visit is over. */
  showing: Showing | null;
  /** The selected showing's hall; null until it has loaded. */
  hall: Hall | null;
  /** An unchanged seat keeps its object identity, so memoised components rerender only the seats that changed. */
  seats: Seat[];
  /** How many of the selected showing's free seats are set aside for other visitors. Subtract it from the free `seats`:
   * a hold that leaves fewer gets `visitors-first`. */
  setAside: number;
  /** How many more seats the visitor may hold: in this visit, or in the next one once it is over. */
  seatsAllowed: number;
  /** Whether to offer `queue.join`. False while the visitor has a place, when the sale takes no more visitors, and for
   * a person with an entry claim who has had their turn or their seats. */
  canJoin: boolean;
  /** While inside, the last moment to start a hold. Count down to this while the visitor chooses: a hold postpones the
   * queue's `deadline`, but not this. */
  holdBy: string | null;
  /** The visitor's live holds. A hold leaves the list when it expires, is released or is booked. */
  holds: Hold[];
  /** The visitor's last hold, if it expired or was released other than by calling `release`. The next hold clears it.
   * If `wasPaying` is true, a late payment may still book its seats, and is refunded otherwise. */
  lostHold: { showing: string; places: Place[]; wasPaying?: boolean } | null;
  /** Upcoming bookings first, starting with the next one, then cancelled ones, then past ones. */
  bookings: Booking[];
  /** Whether a hold saved on this device is still being fetched. Until then, `holds` and `bookings` may lack it,
   * and `seatsAllowed` may be wrong. `queue.enter()` waits for the first attempt to fetch it. */
  isLoadingHolds: boolean;
}

/** What a shop's server needs for `merchant.startPayment`. */
export interface Payment {
  opening: string;
  hold: string;
  payment: string;
  /** The visitor's pass. Send it in a body, a header or a URL fragment, never in a query string. */
  pass: string;
}

export interface Seats extends Store<SeatsState> {
  /** Switches the seat map to one of `showings`. Before they have loaded, it makes the store start at that showing. If the
   * opening then lacks it, `showing` stays null, and `hold` fails with `unknown-showing`. */
  select(showing: string): void;
  /** Holds the request's `seats`, or the best available ones with `best`. `showing` defaults to the selected one. */
  hold(request: Partial<Schemas["HoldBody"]>): Promise<Hold>;
  /** Replaces a hold's seats or ticket types. If the swap is refused, the hold keeps its seats. */
  swap(hold: string, request: Schemas["SwapBody"]): Promise<Hold>;
  extend(hold: string): Promise<Hold>;
  release(hold: string): Promise<void>;
  /** Starts a payment at your shop, which locks the hold's seats, or continues the payment under way. Set `isRetry` to
   * start a new payment after one has failed. */
  startPayment(hold: string, options?: { isRetry?: boolean }): Promise<Payment>;
  /** Books a hold in an opening that takes no payment. */
  confirm(hold: string): Promise<Booking>;
  /** Cancels a booking, if `status.rules.cancel_until_s` allows it. */
  cancel(booking: string): Promise<Booking>;
  /** Adds the ticket with this admission code to `bookings`, as when a payment returns in another browser. */
  addTicket(code: string): Promise<void>;
}

/** Returns the store of the visitor's seats, holds and bookings. Each queue has only one seats store. */
export function createSeats(queue: Queue): Seats;

export type Film = Schemas["Film"];
export type Onsale = Schemas["Onsale"];
export type TimetableDay = Schemas["DayDocument"];

/** Names are compared without case, spaces and punctuation. */
export interface TimetableQuery {
  venue?: string;
  region?: string;
  /** A film's `film`, or its title, which selects every film that has it. */
  film?: string;
  /** One of `days`, such as `2026-03-02`. The default is the first. */
  day?: string | null;
  /** The previous page's `next`. Also pass that page's `day`. */
  cursor?: string | null;
}

/** What is on sale across all openings. It needs no key, and its methods reject with an `UsherError`. */
export interface Timetable {
  /** Up to 20 sales that span venues or name none, or else the only sale. */
  onsales(): Promise<Onsale[]>;
  /** Display `venue_name ?? venue`, and filter by `venue`. */
  venues(): Promise<{ venue: string; venue_name?: string; region: string | null }[]>;
  /** All films that are on, those with the most showings first. */
  films(): Promise<Film[]>;
  /** A page of one day's showings, each with its seats left and the opening that sells it. */
  showings(query?: TimetableQuery): Promise<TimetableDay>;
}

export function createTimetable(options: Pick<QueueOptions, "baseUrl">): Timetable;
