// @ts-check
// How the example shop's settlement copes with a provider that behaves like Stripe and Toss Payments. It runs in this
// process against a real usher, so that a test can break single calls to the provider, and decide when time passes.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { after, test } from "node:test";
import { Database } from "../../../examples/shop/database.mjs";
import { createMerchant } from "../../../examples/shop/node_modules/usher-client/server.js";
import { Orders } from "../../../examples/shop/orders.mjs";
import { Provider, ProviderError } from "../../../examples/shop/provider.mjs";
import { Settlement } from "../../../examples/shop/settlement.mjs";
import { MERCHANT_KEY, Service, joinAndHold, tempDir, twoHalls } from "../support/index.mjs";

/** @typedef {import("../../../examples/shop/orders.mjs").Order} Order */

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
const PRICE = { amount: 27_000, currency: "KRW" };
const TOTAL = 2 * PRICE.amount;

const service = await Service.start();
after(() => service.stop());
const usher = createMerchant({ baseUrl: service.base, key: MERCHANT_KEY });

/** @param {string} opening @param {string[]} seats @returns {Promise<string>} */
const holdAsVisitor = async (opening, seats) => (await joinAndHold(service, opening, seats)).hold;

/** @type {typeof holdAsVisitor} */
const holdAsStaff = async (opening, seats) =>
  (await service.operate("PUT", `${opening}/holds/${randomUUID()}`, { showing: "evening", seats })).hold;

/** A shop with one order for G7 and G8. */
class Shop {
  #directory = tempDir();
  #skippedMs = 0;
  #log;
  #reference = "";
  #reads = 0;
  orders = new Orders(join(this.#directory, "orders.db"));
  provider = new Provider(join(this.#directory, "provider.db"));
  settlement = new Settlement(this.orders, usher, this.provider);

  /** @param {import("node:test").TestContext} t */
  constructor(t) {
    const now = Date.now;
    Date.now = () => now() + this.#skippedMs;
    t.after(() => void (Date.now = now));
    this.#log = t.mock.method(console, "error", () => {});
  }

  get order() {
    return /** @type {Order} */ (this.orders.get(this.#reference));
  }

  get alerts() {
    return this.#log.mock.calls.map((call) => String(call.arguments[0])).filter((line) => line.startsWith("ALERT"));
  }

  /** What the provider's own books say. */
  get money() {
    const [{ charged, refunded }] = new Database(join(this.#directory, "provider.db"), []).all(
      `SELECT (SELECT total(amount) FROM charges WHERE outcome = 'succeeded') AS charged,
              (SELECT total(amount) FROM refunds WHERE status <> 'failed') AS refunded`,
    );
    return { charged, refunded };
  }

  /** @param {string} card @param {typeof holdAsVisitor} [holdSeats] */
  async pay(card, holdSeats = holdAsVisitor) {
    const opening = await service.schedule({ opensInS: 0, policy: { payment: "merchant" }, halls: twoHalls() });
    const hold = await holdSeats(opening, ["G7", "G8"]);
    const payment = randomUUID();
    await service.operate("PUT", `${opening}/holds/${hold}/payments/${payment}`, {}, MERCHANT_KEY);

    const order = this.orders.create({ opening, hold, payment, items: [], paid: { G7: PRICE, G8: PRICE } });
    this.#reference = order.reference;
    this.orders.update(order, { state: "charging", card, returnUrl: "http://shop.example/return?order=1" });
    await this.settlement.advance(order);
    return this;
  }

  /** Cancels the booking or one seat, and records the refund without paying it. @param {string} [seat] */
  async cancel(seat) {
    const { as_of } = await (seat ? usher.cancelSeat({ ...this.order, seat }) : usher.cancelBooking(this.order));
    await this.recordRefunds(as_of);
  }

  /** @param {string} after */
  async recordRefunds(after) {
    for await (const due of usher.refunds(this.order.opening, { after }))
      this.settlement.recordRefund(this.order.opening, due);
  }

  /** Staff repay the whole booking in cash. */
  async takeOver() {
    const { opening, booking } = this.order;
    const { as_of } = await service.operate(
      "PUT",
      `${opening}/refunds/${booking}.0/payment?take_over=true&method=cash`,
    );
    await usher.refunds(opening, { after: as_of }).next();
  }

  /** Lets time pass, and runs the shop's retry timer once. @param {number} ms */
  async retryAfter(ms) {
    this.#skippedMs += ms;
    await this.settlement.retry();
  }

  get refundStates() {
    return this.orders.refundsOf(this.order).map(({ state }) => state);
  }

  /** Reads the refunds' states from usher, after everything that the shop has sent. */
  async statesInUsher() {
    const { opening } = this.order;
    // Any accepted command gives an `as_of` that is later than the shop's last one.
    const { as_of } = await service.operate("PATCH", `${opening}/policy`, { hold_for_s: 301 + this.#reads++ });
    const states = [];
    for await (const { state } of usher.refunds(opening, { after: as_of })) states.push(state);
    return states;
  }
}

/** A provider call that fails before it has any effect. @param {number} status */
const failWith = (status) => () => Promise.reject(new ProviderError(status, "not now"));

test("the simulated provider repeats a key's first response, also an error, until the key lapses", async (t) => {
  const shop = await new Shop(t).pay("refund-refused");
  const refund = () => shop.provider.refund("key", String(shop.order.charge), 1_000, "label");
  await assert.rejects(refund, /the bank is closed/);
  await assert.rejects(refund, /the bank is closed/);

  await shop.retryAfter(DAY_MS);
  await refund();
  await refund();
  assert.equal(shop.money.refunded, 1_000);

  await shop.retryAfter(DAY_MS);
  await refund();
  assert.equal(shop.money.refunded, 2_000);
});

test("a refund that the provider refuses once is paid at the next attempt", async (t) => {
  const shop = await new Shop(t).pay("refund-refused");
  await shop.cancel();
  await shop.retryAfter(0);
  assert.match(String(shop.order.problem), /the bank is closed/);

  await shop.retryAfter(2_000);
  assert.equal(shop.money.refunded, TOTAL);
  assert.deepEqual(await shop.statesInUsher(), ["paid"]);
  assert.equal(shop.order.problem, null);
  assert.deepEqual(shop.alerts, []);
});

test("a refund whose response was lost is not paid again after its key has lapsed", async (t) => {
  const shop = await new Shop(t).pay("timeout");
  await shop.retryAfter(0);
  await shop.retryAfter(0);
  await shop.cancel("G7");
  await shop.retryAfter(0);
  assert.deepEqual(shop.refundStates, ["due"]);

  await shop.retryAfter(16 * DAY_MS);
  assert.equal(shop.money.refunded, PRICE.amount);
  assert.deepEqual(await shop.statesInUsher(), ["paid"]);
});

test("two refunds of the same amount are both paid", async (t) => {
  const shop = await new Shop(t).pay("good");
  for (const seat of ["G7", "G8"]) {
    await shop.cancel(seat);
    await shop.retryAfter(0);
  }
  assert.equal(shop.money.refunded, TOTAL);
});

test("a refund keeps its key while its result is unknown, and staff are alerted", async (t) => {
  const shop = await new Shop(t).pay("good");
  await shop.cancel();
  const errors = [500, 409, 429, 401];
  const refund = t.mock.method(shop.provider, "refund", () => failWith(errors[refund.mock.callCount()])());
  for (const _ of errors) await shop.retryAfter(2 * MINUTE_MS);

  assert.equal(refund.mock.callCount(), errors.length);
  assert.equal(new Set(refund.mock.calls.map((call) => call.arguments[0])).size, 1);
  assert.equal(shop.alerts.length, 1);
});

test("a refund that is always refused is retried with growing pauses, and goes to staff after a day", async (t) => {
  const shop = await new Shop(t).pay("good");
  await shop.cancel();
  const refund = t.mock.method(shop.provider, "refund", failWith(403));
  for (let round = 0; round < 30; round++) await shop.retryAfter(2_000);
  assert.ok(refund.mock.callCount() < 10, `${refund.mock.callCount()} attempts in a minute`);

  for (let round = 0; round < 104; round++) await shop.retryAfter(15 * MINUTE_MS);
  assert.equal(refund.mock.callCount(), 100);
  assert.match(String(shop.alerts.at(-1)), /given up refund .* of ₩54,000: 100 attempts have failed/);
  assert.deepEqual(await shop.statesInUsher(), ["due"]);
  assert.deepEqual(shop.orders.unfinished(), []);
});

test("a pending refund is marked as paid only once it has succeeded", async (t) => {
  const shop = await new Shop(t).pay("good");
  await shop.cancel();
  const refundsOf = shop.provider.refundsOf.bind(shop.provider);
  const pending = t.mock.method(shop.provider, "refundsOf", async (/** @type {string} */ charge) => {
    const list = await refundsOf(charge);
    return { ...list, refunds: list.refunds.map((refund) => Object.assign(refund, { status: "pending" })) };
  });
  await shop.retryAfter(0);
  assert.deepEqual(await shop.statesInUsher(), ["due"]);

  pending.mock.restore();
  await shop.retryAfter(15 * MINUTE_MS);
  assert.deepEqual(await shop.statesInUsher(), ["paid"]);
  assert.equal(shop.money.refunded, TOTAL);
});

test("a refund that fails weeks after it succeeded goes to staff, even without a callback", async (t) => {
  const shop = await new Shop(t).pay("refund-fails");
  await shop.cancel();
  await shop.retryAfter(0);
  await shop.retryAfter(29 * DAY_MS);
  assert.deepEqual(shop.refundStates, ["marked"]);

  shop.provider.failRefunds();
  await shop.retryAfter(DAY_MS);
  await shop.settlement.advance(shop.order);
  assert.equal(shop.alerts.length, 1);
  assert.match(shop.alerts[0], /it has failed at the provider.* Take the refund over/);
  assert.equal(shop.money.refunded, 0);
  assert.deepEqual(await shop.statesInUsher(), ["due"]);

  const ids = { opening: shop.order.opening, refund: `${shop.order.booking}.0` };
  await assert.rejects(usher.markRefundPaid(ids), { kind: "repaid-elsewhere" });
  await shop.takeOver();
  await assert.rejects(usher.markRefundFailed(ids), { kind: "already-repaid" });
  assert.deepEqual(await shop.statesInUsher(), ["paid"]);
});

test("staff are not asked to repay a failed refund that they have already taken over", async (t) => {
  const shop = await new Shop(t).pay("refund-fails");
  await shop.cancel();
  t.mock.method(usher, "markRefundPaid", () => Promise.reject(new Error("no response")));
  await shop.retryAfter(0);
  await shop.takeOver();

  const failing = t.mock.method(shop.provider, "refundsOf", async () => ({
    refunds: [{ label: `${shop.order.booking}.0`, status: "failed", amount: TOTAL }],
  }));
  await shop.retryAfter(2_000);

  assert.ok(failing.mock.callCount() > 0);
  assert.deepEqual(shop.refundStates, ["manual"]);
  assert.deepEqual(shop.alerts, []);
});

test("a refund that has not failed within 35 days is no longer watched", async (t) => {
  const shop = await new Shop(t).pay("good");
  await shop.cancel();
  await shop.retryAfter(0);
  await shop.retryAfter(36 * DAY_MS);
  const lookUp = t.mock.method(shop.provider, "refundsOf");
  await shop.retryAfter(2 * DAY_MS);
  assert.equal(lookUp.mock.callCount(), 0);
});

test("one seat of a payment that can only be refunded whole goes to staff, and stays due", async (t) => {
  const shop = await new Shop(t).pay("whole-only");
  await shop.cancel("G7");
  await shop.retryAfter(0);
  assert.deepEqual(shop.orders.unfinished(), []);
  assert.match(shop.alerts.join(), /of ₩27,000: the provider can only refund the whole payment.* Take the refund over/);
  assert.deepEqual(await shop.statesInUsher(), ["due"]);
  assert.equal(shop.money.refunded, 0);
});

test("a payment that can only be refunded whole is refunded when its booking is cancelled", async (t) => {
  const shop = await new Shop(t).pay("whole-only");
  await shop.cancel();
  await shop.retryAfter(0);
  assert.equal(shop.money.refunded, TOTAL);
});

test("a seat that staff may have refunded in the provider's dashboard is not refunded again", async (t) => {
  const shop = await new Shop(t).pay("good");
  await shop.cancel("G7");
  await shop.provider.refund("dashboard", String(shop.order.charge), PRICE.amount, "");
  await shop.retryAfter(0);
  assert.equal(shop.money.refunded, PRICE.amount);
  assert.match(shop.alerts.join(), /a refund that the shop did not make/);
});

test("a refund that staff take over between two attempts is not sent again", async (t) => {
  const shop = await new Shop(t).pay("refund-refused");
  await shop.cancel();
  await shop.retryAfter(0);

  await shop.takeOver();
  await shop.retryAfter(2_000);

  assert.equal(shop.money.refunded, 0);
  assert.deepEqual(shop.refundStates, ["manual"]);
  assert.deepEqual(shop.alerts, []);
});

test("if staff take over a refund whose last attempt has an unknown result, they are alerted", async (t) => {
  const shop = await new Shop(t).pay("good");
  await shop.cancel();
  const refund = t.mock.method(shop.provider, "refund", failWith(500));
  await shop.retryAfter(0);

  await shop.takeOver();
  await shop.retryAfter(2_000);

  assert.equal(refund.mock.callCount(), 1);
  assert.match(shop.alerts.join(), /the provider may still pay it\. Do not repay it again/);
  assert.deepEqual(shop.orders.unfinished(), []);
});

test("if staff take a refund over while the provider pays it, they get one alert and the shop stops", async (t) => {
  const shop = await new Shop(t).pay("good");
  await shop.cancel();
  const refund = shop.provider.refund.bind(shop.provider);
  t.mock.method(shop.provider, "refund", async (/** @type {Parameters<typeof refund>} */ ...request) => {
    await shop.takeOver();
    await refund(...request);
  });

  await shop.retryAfter(0);
  await shop.settlement.advance(shop.order);

  assert.equal(shop.alerts.length, 1);
  assert.match(shop.alerts[0], /already-repaid\. Do not repay it again/);
  assert.equal(shop.money.refunded, TOTAL);
  assert.deepEqual(shop.orders.unfinished(), []);
});

test("the refund of a box office hold is left to staff, even if the shop confirmed it", async (t) => {
  const shop = await new Shop(t).pay("good", holdAsStaff);
  await shop.cancel();

  await shop.retryAfter(0);

  assert.equal(shop.money.refunded, 0);
  assert.deepEqual(shop.refundStates, ["manual"]);
  assert.deepEqual(await shop.statesInUsher(), ["due"]);
});

test("after an exchange, the shop refunds its own booking, and not the box office's new one", async (t) => {
  const shop = await new Shop(t).pay("good");
  const { opening, booking, charge } = shop.order;
  const replacement = randomUUID();
  const exchange = { keep: ["G7"], payment_reference: charge };
  await service.operate("PUT", `${opening}/bookings/${booking}/exchanges/${replacement}`, exchange);
  const { as_of } = await service.operate("DELETE", `${opening}/bookings/${replacement}`);

  await shop.recordRefunds(as_of);
  await shop.retryAfter(0);

  assert.equal(shop.money.refunded, TOTAL);
  assert.deepEqual((await shop.statesInUsher()).toSorted(), ["due", "paid"]);
  assert.deepEqual(shop.alerts, []);
});

test("a charge whose response was lost is booked after its key has lapsed, without a second request", async (t) => {
  const shop = await new Shop(t).pay("timeout");
  assert.equal(shop.order.state, "confirming");
  const confirm = t.mock.method(shop.provider, "confirm");

  await shop.retryAfter(16 * DAY_MS);
  assert.equal(shop.order.state, "booked");
  assert.equal(confirm.mock.callCount(), 0);
  assert.equal(shop.money.charged, TOTAL);
});

for (const call of /** @type {const} */ (["start", "confirm"])) {
  test(`if the provider refuses to ${call} a payment, the order ends at once and nothing is charged`, async (t) => {
    const shop = new Shop(t);
    t.mock.method(shop.provider, call, failWith(403));
    await shop.pay("good");
    assert.equal(shop.order.state, "declined");
    assert.equal(shop.money.charged, 0);
  });
}

test("a confirmation with an unknown result alerts staff, and ends only when the provider expires it", async (t) => {
  const shop = new Shop(t);
  t.mock.method(shop.provider, "confirm", failWith(500));
  await shop.pay("good");
  await shop.retryAfter(6 * MINUTE_MS);
  assert.equal(shop.order.state, "confirming");
  assert.equal(shop.alerts.length, 1);

  await shop.retryAfter(30 * MINUTE_MS);
  assert.equal(shop.order.state, "declined");
});

test("a payment page that the buyer has closed is expired when the hold ends", async (t) => {
  const shop = await new Shop(t).pay("hosted");
  await shop.settlement.reconcile();
  assert.equal(shop.order.state, "paying");

  await service.operate("PATCH", `${shop.order.opening}/showings/evening`, { cancelled: true });
  await shop.settlement.reconcile();
  assert.equal(shop.order.state, "declined");
  assert.equal((await shop.provider.status(shop.order))?.status, "failed");
});

test("a payment that succeeds while the shop is closing it is booked", async (t) => {
  const shop = await new Shop(t).pay("hosted");
  const next = new URL(String(shop.provider.submitPage(String(shop.order.session), "good")));
  const expire = shop.provider.expire.bind(shop.provider);
  t.mock.method(shop.provider, "expire", async (/** @type {Order} */ order) => {
    await shop.provider.confirm({ ...order, paymentKey: String(next.searchParams.get("paymentKey")) }, TOTAL);
    return expire(order);
  });
  shop.orders.update(shop.order, { state: "closing" });

  await shop.retryAfter(0);
  await shop.retryAfter(2_000);
  assert.equal(shop.order.state, "booked");
});
