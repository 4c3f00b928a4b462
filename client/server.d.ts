import type { Client } from "openapi-fetch";
import type { components, operations, paths, webhooks } from "./schema.js";

export { UsherError, VerificationError } from "./errors.js";

type Schemas = components["schemas"];
/** The path parameters of a route: `opening` and the given names. */
type Ids<Name extends string> = Record<"opening" | Name, string>;
type Filter<List extends keyof operations> = Omit<
  NonNullable<operations[List]["parameters"]["query"]>,
  "format" | "decimal"
>;

/** The rows of a list, across its pages. */
export interface Rows<Row> extends AsyncGenerator<Row, void> {
  /** The last page's `as_of`, once all rows have been read. Send it as the next `changed_after`. */
  asOf: string | null;
}

export interface MerchantOptions {
  /** usher's URL, such as `https://tickets.example`. */
  baseUrl: string;
  /** A merchant key. Never send it to a browser. */
  key: string;
  /** The maximum number of attempts for a request that fails with a network error, 429 or 503. The default is 5. */
  attempts?: number;
  /** The time limit of each attempt. The default is 15,000. */
  timeoutMs?: number;
}

/** The API calls of a shop's server. Each rejects with an `UsherError` on failure. Store new ids before you send them,
 * so that a retry can reuse them and has no second effect. */
export interface Merchant {
  /** The typed client with the same key, for all other routes. */
  readonly api: Client<paths>;
  /** Starts a payment, which locks the hold's seats. The visitor's `pass` proves that the hold is theirs. Charge the
   * visitor only if the response's `paying` is true. */
  startPayment(ids: Ids<"hold" | "payment">, pass: string): Promise<Schemas["HoldAnswer"]>;
  /** Keeps the hold until `payBy`, even after the visit ends. Use a new payment id, not that of `startPayment`. */
  startSlowPayment(ids: Ids<"hold" | "payment">, payBy: Date | string): Promise<Schemas["HoldAnswer"]>;
  /** Reports that a payment has failed for good. */
  endPayment(ids: Ids<"hold" | "payment">): Promise<Schemas["HoldAnswer"]>;
  extendHold(ids: Ids<"hold" | "extension">): Promise<Schemas["HoldAnswer"]>;
  /** Releases a hold that waits for a slow payment. */
  releaseHold(ids: Ids<"hold">): Promise<Schemas["HoldAnswer"]>;
  /** Books a paid hold. State in `paid` what you charged for each seat: without it or `seats`, a hold whose price a swap
   * has raised is not booked. Refund the payment only if this fails with the kind `refund-due`. */
  confirm(ids: Ids<"booking">, payment: Schemas["BookingBody"]): Promise<Schemas["BookingAnswer"]>;
  cancelBooking(ids: Ids<"booking">): Promise<Schemas["BookingAnswer"]>;
  cancelSeat(ids: Ids<"booking" | "seat">): Promise<Schemas["BookingAnswer"]>;
  /** Cancels a booking, or one `seat`, only if its visitor could: within `cancel_until_s`, and before check-in. */
  cancelForVisitor(ids: Ids<"booking"> & { seat?: string }): Promise<Schemas["BookingAnswer"]>;
  /** The booking's admission code, as text and as a QR code. */
  doorCode(ids: Ids<"booking">): Promise<Schemas["CodeAnswer"]>;
  /** Reports a refund that you have paid. The kinds `already-repaid` and `repaid-elsewhere` are final: staff have
   * repaid it or will, so alert them. */
  markRefundPaid(ids: Ids<"refund">): Promise<Schemas["PaidBackAnswer"]>;
  /** Reports that your refund has failed for good, also after `markRefundPaid`. It is then due, and only staff can repay
   * it. The kind `already-repaid` means that somebody else has. */
  markRefundFailed(ids: Ids<"refund">): Promise<Schemas["RefundFailedAnswer"]>;
  queueTicket(ids: Ids<"ticket">): Promise<Schemas["TicketDocument"]>;
  /** Iterates over all pages, requesting each when it is reached. `limit` is the size of a page. */
  bookings(opening: string, filter?: Filter<"bookings">): Rows<Schemas["ListedBooking"]>;
  holds(opening: string, filter?: Filter<"holds">): Rows<Schemas["ListedHold"]>;
  refunds(opening: string, filter?: Filter<"refunds">): Rows<Schemas["ListedRefund"]>;
}

export function createMerchant(options: MerchantOptions): Merchant;

type WebhookBody<Type extends keyof webhooks> = NonNullable<webhooks[Type]["post"]["requestBody"]>["content"];

/** Checking `type` narrows `data`. Ignore types that you do not know: later releases add some. */
export type WebhookEvent = {
  [Type in keyof webhooks]: WebhookBody<Type>[keyof WebhookBody<Type>] & { type: Type };
}[keyof webhooks];

/** Creates a function that checks a webhook's signature and age, and returns its event or throws a `VerificationError`.
 * Pass it the raw request body, not the parsed JSON. */
export function createWebhookVerifier(options: {
  secret: string;
}): (
  body: string | Uint8Array | ArrayBuffer,
  headers: Headers | Record<string, string | string[] | undefined>,
) => WebhookEvent;

export interface Pass {
  opening: string;
  /** The visitor's public queue ticket, which is constant throughout the visit. */
  ticket: string;
  maxSeats: number;
  expiresAt: Date;
}

/** Creates a function that checks that a pass admits its bearer to `opening`, or fails with a `VerificationError`. It
 * caches usher's public keys, so create it once. `issuer` is the setting `pass.issuer`. */
export function createPassVerifier(options: {
  baseUrl: string;
  issuer?: string;
}): (pass: string, opening: string) => Promise<Pass>;
