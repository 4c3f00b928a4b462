// @ts-check
// The calls that the shop makes to usher. Each is idempotent.

import { createClient } from "usher-client";

/** @typedef {import("./orders.mjs").Order} Order */

const TIMEOUT_MS = 15_000;
const PAYMENT_PATH = "/v1/openings/{opening}/holds/{hold}/payments/{payment}";

/** An error response of usher, or of a proxy in front of it. */
export class UsherError extends Error {
  /**
   * @param {number} status
   * @param {any} body
   */
  constructor(status, body) {
    super(`usher: ${status} ${body?.detail ?? body?.title ?? ""}`.trim());
    this.status = status;
    /** The last segment of the error response's `type` URI, such as `refund-due`. @type {string | undefined} */
    this.kind = body?.type?.split(/[/:#]/).at(-1);
    /** @type {{title?: string, refund?: string}} */
    this.problem = this.kind ? body : {};
  }
}

/**
 * @template T
 * @param {Promise<{data?: T, error?: unknown, response: Response}>} call
 */
async function unwrapResponse(call) {
  const { data, error, response } = await call;
  if (!response.ok || !data) throw new UsherError(response.status, error);
  return data;
}

export class Usher {
  #baseUrl;
  #merchantClient;

  /**
   * @param {string} baseUrl
   * @param {string} merchantKey
   */
  constructor(baseUrl, merchantKey) {
    this.#baseUrl = baseUrl;
    // Disables the client's built-in retries. The shop retries by itself, which also works across restarts.
    const fetchWithoutRetry = (/** @type {Request} */ request) =>
      fetch(request, { signal: AbortSignal.timeout(TIMEOUT_MS) });
    this.#merchantClient = createClient({ baseUrl, credential: merchantKey, fetch: fetchWithoutRetry });
  }

  /**
   * Starts a payment with the visitor's pass as the credential, which proves that the hold is theirs. The merchant key
   * would be accepted for any hold.
   * @param {Pick<Order, "opening" | "hold" | "payment">} path
   * @param {string} pass
   */
  startPayment(path, pass) {
    const visitorClient = createClient({ baseUrl: this.#baseUrl, credential: pass });
    return unwrapResponse(
      visitorClient.PUT(PAYMENT_PATH, { params: { path }, body: {}, signal: AbortSignal.timeout(TIMEOUT_MS) }),
    );
  }

  /**
   * @param {Order} order
   * @param {NonNullable<Order["slow"]>} slow
   */
  startSlowPayment({ opening, hold }, { payment, pay_by }) {
    return unwrapResponse(
      this.#merchantClient.PUT(PAYMENT_PATH, { params: { path: { opening, hold, payment } }, body: { pay_by } }),
    );
  }

  /**
   * @param {Order} order
   * @param {string} payment
   */
  endPayment({ opening, hold }, payment) {
    return unwrapResponse(this.#merchantClient.DELETE(PAYMENT_PATH, { params: { path: { opening, hold, payment } } }));
  }

  /** @param {{opening: string, ticket: string}} path */
  ticket(path) {
    return unwrapResponse(this.#merchantClient.GET("/v1/openings/{opening}/tickets/{ticket}", { params: { path } }));
  }

  /** @param {Order} order */
  book({ opening, booking, hold, charge, reference, paid }) {
    const body = { hold, payment_reference: charge ?? reference, paid };
    return unwrapResponse(
      this.#merchantClient.PUT("/v1/openings/{opening}/bookings/{booking}", {
        params: { path: { opening, booking } },
        body,
      }),
    );
  }

  /**
   * @param {string} opening
   * @param {{state: "due"} | {payment_reference: string}} filter
   */
  async *refunds(opening, filter) {
    /** @type {string | undefined} */
    let cursor;
    do {
      const query = { ...filter, cursor };
      const page = await unwrapResponse(
        this.#merchantClient.GET("/v1/openings/{opening}/refunds", { params: { path: { opening }, query } }),
      );
      // The response type includes string because this route can also return CSV.
      if (typeof page === "string") throw new Error("usher: the list is not JSON");
      yield* page.refunds;
      cursor = page.next ?? undefined;
    } while (cursor);
  }

  /**
   * @param {string} opening
   * @param {string} refund
   */
  markRefundPaid(opening, refund) {
    return unwrapResponse(
      this.#merchantClient.PUT("/v1/openings/{opening}/refunds/{refund}/payment", {
        params: { path: { opening, refund } },
      }),
    );
  }
}
