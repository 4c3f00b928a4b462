// @ts-check
// The calls that a shop's server makes: payments, bookings, refunds and lists. Each is idempotent.

import { createClient } from "./client.js";
import { UsherError } from "./errors.js";
import { fetchWithRetries } from "./retries.js";

const HOLD = "/v1/openings/{opening}/holds/{hold}";
const PAYMENT = "/v1/openings/{opening}/holds/{hold}/payments/{payment}";
const BOOKING = "/v1/openings/{opening}/bookings/{booking}";
const REFUND_PAYMENT = "/v1/openings/{opening}/refunds/{refund}/payment";
const NO_PASS = {
  type: "urn:usher:problem:unauthorized",
  detail: "The visitor's pass is missing or malformed. The page gets it from `seats.startPayment`.",
};

/**
 * @template T
 * @param {Promise<{data?: T, error?: unknown, response: Response}>} call
 */
async function unwrap(call) {
  const { data, error, response } = await call.catch((cause) => {
    throw new UsherError(0, undefined, { cause });
  });
  // The string check narrows the type: list routes can also return CSV, so their response types include `string`.
  if (!response.ok || !data || typeof data === "string") throw new UsherError(response.status, error);
  return /** @type {Exclude<T, string>} */ (data);
}

/** @type {typeof import("./server.js").createMerchant} */
export function createMerchant({ baseUrl, key, attempts, timeoutMs = 15_000 }) {
  if (!URL.canParse(baseUrl)) throw new TypeError("`baseUrl` must be usher's URL, such as https://tickets.example.");
  if (!key) throw new TypeError("`key` is missing. Create one with `usher key merchant`.");
  /** @param {string} credential */
  const clientFor = (credential) =>
    createClient({ baseUrl, credential, fetch: (request) => fetchWithRetries(request, { attempts, timeoutMs }) });
  const api = clientFor(key);

  /** @param {"bookings" | "holds" | "refunds"} list */
  const paginate =
    (list) =>
    (/** @type {string} */ opening, /** @type {{cursor?: string}} */ filter = {}) => {
      async function* readPages() {
        let { cursor } = filter;
        let page;
        do {
          const params = { path: { opening }, query: { ...filter, cursor } };
          page = /** @type {any} */ (await unwrap(api.GET(`/v1/openings/{opening}/${list}`, { params })));
          yield* page[list];
          cursor = page.next;
        } while (cursor);
        // Set `asOf` only after the last page. A caller that resumed from it earlier would skip the unread rows.
        rows.asOf = page.as_of;
      }
      /** @type {import("./server.js").Rows<any>} */
      const rows = Object.assign(readPages(), { asOf: null });
      return rows;
    };

  return {
    api,
    async startPayment(path, pass) {
      // The pass is untrusted input. If it is malformed, fail with 401, as usher does for an invalid pass.
      if (typeof pass !== "string" || !/^[\w.-]+$/.test(pass)) throw new UsherError(401, NO_PASS);
      return unwrap(clientFor(pass).PUT(PAYMENT, { params: { path }, body: {} }));
    },
    async startSlowPayment(path, payBy) {
      // Without `pay_by`, usher would start an ordinary payment, and the hold would expire within minutes.
      const deadline = payBy instanceof Date ? payBy.toJSON() : payBy;
      if (typeof deadline !== "string") throw new TypeError("`payBy` must be a valid `Date` or an RFC 3339 time.");
      return unwrap(api.PUT(PAYMENT, { params: { path }, body: { pay_by: deadline } }));
    },
    endPayment: (path) => unwrap(api.DELETE(PAYMENT, { params: { path } })),
    extendHold: (path) => unwrap(api.PUT(`${HOLD}/extensions/{extension}`, { params: { path }, body: {} })),
    releaseHold: (path) => unwrap(api.DELETE(HOLD, { params: { path } })),
    confirm: (path, body) => unwrap(api.PUT(BOOKING, { params: { path }, body })),
    cancelBooking: (path) => unwrap(api.DELETE(BOOKING, { params: { path } })),
    cancelSeat: (path) => unwrap(api.DELETE(`${BOOKING}/seats/{seat}`, { params: { path } })),
    cancelForVisitor: ({ seat, ...path }) =>
      unwrap(api.POST(`${BOOKING}/visitor-cancellation`, { params: { path }, body: { seat } })),
    doorCode: (path) => unwrap(api.POST(`${BOOKING}/code`, { params: { path }, body: {} })),
    markRefundPaid: (path) => unwrap(api.PUT(REFUND_PAYMENT, { params: { path } })),
    markRefundFailed: (path) => unwrap(api.DELETE(REFUND_PAYMENT, { params: { path } })),
    queueTicket: (path) => unwrap(api.GET("/v1/openings/{opening}/tickets/{ticket}", { params: { path } })),
    bookings: paginate("bookings"),
    holds: paginate("holds"),
    refunds: paginate("refunds"),
  };
}
