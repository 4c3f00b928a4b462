// @ts-check
// Checks that the example shop's payments, bookings and refunds balance while the shop and usher are repeatedly killed.
// SEED=n repeats a run's random choices, but not its timing.

import assert from "node:assert/strict";
import { createHash, createHmac, randomInt, randomUUID } from "node:crypto";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { Database } from "../../../examples/shop/database.mjs";
import {
  MERCHANT_KEY,
  OPERATOR_KEY,
  SLOW_TRIAL,
  eventually,
  inHours,
  newCredentials,
  startUsher,
  tempDir,
} from "../support/index.mjs";
import { Relay, WEBHOOK_SECRET, webhookReceiversSetting, startShop } from "./shop-fixtures.mjs";

/** @typedef {import("./shop-fixtures.mjs").Call} Call */
/** @typedef {(upperBound: number) => number} Random */
/** @typedef {{target: "shop" | "usher" | "key", route: RegExp, when?: "before" | "after"}} Fault */

const SEED = process.env.SEED ?? String(randomInt(2 ** 32));
/** Prices by ticket type, chosen so that discounts need rounding and one type is free.
 * @type {Record<string, number>} */
const PRICES = { adult: 1_995, youth: 1_247, infant: 0 };

const dataDir = tempDir();
const relays = { usher: new Relay(), shop: new Relay() };
const processLaunchers = {
  usher: () =>
    startUsher({
      USHER_DATA__DIR: join(dataDir, "usher"),
      USHER_AUTH__MERCHANT_KEY: MERCHANT_KEY,
      USHER_WEBHOOKS__RECEIVERS: webhookReceiversSetting(relays.shop.base),
    }),
  shop: () => startShop(dataDir, relays.usher.base),
};
/** @type {{usher?: import("./shop-fixtures.mjs").Running, shop?: import("./shop-fixtures.mjs").Running}} */
const runningProcesses = {};
let restartQueue = Promise.resolve();

/** @param {"shop" | "usher"} name */
const restart = (name) =>
  (restartQueue = restartQueue.then(async () => {
    relays[name].target = null;
    await runningProcesses[name]?.stop("SIGKILL");
    relays[name].target = (runningProcesses[name] = await processLaunchers[name]()).base;
  }));

before(async () => {
  await Promise.all([relays.usher.listen(), relays.shop.listen()]);
  await restart("usher");
  await restart("shop");
});
after(async () => {
  Object.values(relays).forEach((relay) => relay.close());
  await restartQueue.catch(() => {});
  await Promise.all(Object.values(runningProcesses).map((server) => server.stop("SIGKILL")));
});

/**
 * Returns a separate seeded random generator per name, so that concurrent customers do not affect each other's choices.
 * @param {string} name
 * @returns {Random}
 */
function seededRandomFor(name) {
  let counter = 0;
  return (upperBound) =>
    createHash("sha256").update(`${SEED}/${name}/${counter++}`).digest().readUInt32BE() % upperBound;
}

/**
 * Sends a request, and retries it with the same idempotency key after a connection error or 503.
 * @param {string} method
 * @param {string} url
 * @param {unknown} [body] A string is sent verbatim, and anything else as JSON.
 * @param {Record<string, string>} [extraHeaders]
 * @returns {Promise<{status: number, json: any}>}
 */
function send(method, url, body, extraHeaders = {}) {
  const headers = { "content-type": "application/json", "idempotency-key": randomUUID(), ...extraHeaders };
  return eventually(async () => {
    const response = await fetch(url, {
      method,
      headers,
      body: typeof body === "string" ? body : JSON.stringify(body),
    });
    const json = await response.json();
    assert.notEqual(response.status, 503, url);
    return { status: response.status, json };
  });
}

/** @param {Parameters<typeof send>} request */
async function sendExpectingSuccess(...request) {
  const { status, json } = await send(...request);
  assert.ok(status < 300, `${request[0]} ${request[1]}: ${status} ${JSON.stringify(json)}`);
  return json;
}

/** @type {(method: string, path: string, body?: unknown, key?: string) => Promise<any>} */
const callUsher = (method, path, body, key = OPERATOR_KEY) =>
  sendExpectingSuccess(method, `${relays.usher.base}/v1/openings/${path}`, body, { authorization: `Bearer ${key}` });
/** @type {(path: string, body: unknown) => Promise<any>} */
const callShop = (path, body) => sendExpectingSuccess("POST", relays.shop.base + path, body);
/** @type {(opening: string) => Promise<any[]>} */
const ordersOf = async (opening) =>
  (await sendExpectingSuccess("GET", `${relays.shop.base}/orders`)).filter(
    (/** @type {any} */ order) => order.opening === opening,
  );
const sum = (/** @type {number[]} */ amounts) => amounts.reduce((total, amount) => total + amount, 0);

/** Schedules an opening with one four-seat showing per customer.
 * @param {string} opening
 * @param {string[]} showings */
function scheduleOpening(opening, showings) {
  const categoryPrices = (/** @type {string} */ type) => ({ All: { amount: PRICES[type], currency: "EUR" } });
  const seats = ["A1", "A2", "A3", "A4"].map((seat) => ({ seat_guid: seat, category: "All" }));
  const types = [
    { name: "adult" },
    ...["youth", "infant"].map((name) => ({ name, category_prices: categoryPrices(name) })),
  ];
  return callUsher("PUT", opening, {
    title: opening,
    opens_at: inHours(0),
    closes_at: inHours(9),
    policy: {
      payment: "merchant",
      enter_within_s: 3_600,
      stay_for_s: 3_600,
      hold_for_s: 3_600,
      cancel_until_s: 0,
      max_payment_s: 86_400,
    },
    plans: { hall: { name: opening, categories: [{ name: "All" }], zones: [{ rows: [{ row_number: "A", seats }] }] } },
    details: { hall: { category_prices: categoryPrices("adult"), ticket_types: types } },
    showings: showings.map((showing, nth) => ({
      showing,
      title: showing,
      starts_at: inHours(24 + 3 * nth),
      plan: "hall",
    })),
  });
}

class Customer {
  hold = randomUUID();
  pass = "";

  /**
   * @param {string} opening
   * @param {string} showing
   * @param {string[]} [types] The ticket type of each seat. The default is an adult and up to three random types.
   */
  constructor(opening, showing, types) {
    const random = (this.random = seededRandomFor(`${opening}/${showing}`));
    const { secret, ticket } = newCredentials();
    this.secret = secret;
    this.ticket = ticket;
    this.opening = opening;
    this.showing = showing;
    this.types = types ?? ["adult", ...Array.from({ length: 1 + random(3) }, () => Object.keys(PRICES)[random(3)])];
    this.seats = this.types.map((_, index) => `A${index + 1}`);
    this.discount = random(2) ? "FAN10" : "";
    this.amounts = this.types.map((type) => PRICES[type] - (this.discount ? Math.round(PRICES[type] / 10) : 0));
    this.total = sum(this.amounts);
  }

  async holdSeats() {
    const { opening, showing, seats, secret } = this;
    await callUsher("PUT", `${opening}/tickets/${this.ticket}`, {}, secret);
    this.pass = (await eventually(() => callUsher("PUT", `${opening}/tickets/${this.ticket}/entry`, {}, secret))).pass;
    const types = Object.fromEntries(seats.map((seat, index) => [seat, this.types[index]]));
    await callUsher("PUT", `${opening}/holds/${this.hold}`, { showing, seats, ticket_types: types }, secret);
    return this;
  }

  /** @returns {Promise<string>} the reference of a new order */
  async checkout() {
    return (
      await callShop("/checkout", { opening: this.opening, hold: this.hold, payment: randomUUID(), pass: this.pass })
    ).reference;
  }

  /** Submits the payment twice concurrently, like a double click, and returns the order's reference.
   * @param {string} [card]
   * @param {string} [existingReference] The order to pay. By default, a new order is created. */
  async pay(card = ["good", "twice", "timeout", "refund-refused"][this.random(4)], existingReference) {
    const body = { reference: existingReference ?? (await this.checkout()), card, discount: this.discount };
    await Promise.all([callShop("/pay", body), callShop("/pay", body)]);
    return body.reference;
  }

  /** Pays on the provider's page, returns to the shop, and returns the order's reference. @param {string} card */
  async payAtProvider(card) {
    const reference = await this.checkout();
    const { pay_at } = await callShop("/pay", { reference, card: "hosted", discount: this.discount });
    const session = new URL(pay_at, relays.shop.base).searchParams.get("session");
    const { search } = new URL((await callShop("/hosted", { session, card })).next);
    await eventually(() => fetch(`${relays.shop.base}/return${search}`, { redirect: "manual" }));
    return reference;
  }

  /** @param {string} reference
   * @param {string} state */
  waitForOrderState(reference, state) {
    return eventually(async () => {
      const order = (await ordersOf(this.opening)).find((candidate) => candidate.reference === reference);
      assert.equal(order.state, state, JSON.stringify(order));
      return order;
    });
  }

  /** @param {string} [card]
   * @returns {Promise<string>} the booking's path */
  async buy(card) {
    return `${this.opening}/bookings/${(await this.waitForOrderState(await this.pay(card), "booked")).booking}`;
  }

  leave() {
    return callUsher("DELETE", `${this.opening}/tickets/${this.ticket}`, undefined, this.secret);
  }

  cancelShowing() {
    return callUsher("PATCH", `${this.opening}/showings/${this.showing}`, { cancelled: true });
  }
}

/** Customer scenarios. Each returns the amount charged, and the part of it that remains booked at the end.
 * @type {Record<string, (customer: Customer) => Promise<[number, number]>>} */
const SCENARIOS = {
  async "cancels-seats"(customer) {
    const booking = await customer.buy("timeout");
    const count = 1 + customer.random(customer.seats.length);
    for (const seat of customer.seats.slice(0, count))
      await callUsher("DELETE", `${booking}/seats/${seat}`, undefined, customer.secret);
    return [customer.total, sum(customer.amounts.slice(count))];
  },
  async "loses-a-seat-then-the-showing"(customer) {
    await callUsher("DELETE", `${await customer.buy()}/seats/A2`);
    await customer.cancelShowing();
    return [customer.total, 0];
  },
  async "cancels-at-the-provider-first"(customer) {
    await customer.waitForOrderState(await customer.payAtProvider("cancel"), "declined");
    await customer.waitForOrderState(await customer.payAtProvider("timeout"), "booked");
    return [customer.total, customer.total];
  },
  async "is-declined-first"(customer) {
    await customer.waitForOrderState(await customer.pay("declined"), "declined");
    await customer.buy();
    return [customer.total, customer.total];
  },
  async "pays-in-two-tabs"(customer) {
    for (const reference of [await customer.checkout(), await customer.checkout()])
      await customer.pay(undefined, reference);
    return [2 * customer.total, customer.total];
  },
  async "transfers-after-leaving"(customer) {
    const reference = await customer.pay("transfer");
    await customer.leave();
    await callShop("/bank", { reference, transfer: "arrives" });
    return [customer.total, customer.total];
  },
  async "transfers-for-a-cancelled-showing"(customer) {
    const reference = await customer.pay("transfer");
    await customer.cancelShowing();
    await callShop("/bank", { reference, transfer: "arrives" });
    return [customer.total, 0];
  },
  async "never-transfers"(customer) {
    const reference = await customer.pay("transfer");
    await customer.leave();
    await callShop("/bank", { reference, transfer: "fails" });
    await eventually(async () =>
      assert.equal((await callUsher("GET", `${customer.opening}/holds/${customer.hold}`)).state, "expired"),
    );
    return [0, 0];
  },
};

const [BOOK_ROUTE, START_PAYMENT_ROUTE, END_PAYMENT_ROUTE, LIST_REFUNDS_ROUTE, MARK_REFUND_ROUTE] = [
  /^PUT .*\/bookings\//,
  /^PUT .*\/payments\//,
  /^DELETE .*\/payments\//,
  /refunds\?payment_ref/,
  /^PUT .*\/refunds\//,
];
/** The faults to inject into the shop's calls to usher. The scenarios make each of these calls at least three times.
 * @type {Fault[]} */
const FAULTS = [
  ...[BOOK_ROUTE, MARK_REFUND_ROUTE].map((route) => /** @type {Fault} */ ({ target: "shop", when: "before", route })),
  ...[BOOK_ROUTE, START_PAYMENT_ROUTE, END_PAYMENT_ROUTE, MARK_REFUND_ROUTE].map(
    (route) => /** @type {Fault} */ ({ target: "shop", when: "after", route }),
  ),
  ...[BOOK_ROUTE, START_PAYMENT_ROUTE, MARK_REFUND_ROUTE].map(
    (route) => /** @type {Fault} */ ({ target: "usher", when: "after", route }),
  ),
  ...[BOOK_ROUTE, LIST_REFUNDS_ROUTE, MARK_REFUND_ROUTE].map(
    (route) => /** @type {Fault} */ ({ target: "key", route }),
  ),
];

/**
 * Injects each fault into one of the shop's first three matching calls to usher. If the fault kills a process, the shop
 * never receives that call's response.
 * @param {Fault[]} faults
 * @param {Random} random
 * @returns the faults that have not been injected yet
 */
function injectFaults(faults, random) {
  const pendingFaults = new Set(faults.map((fault) => ({ ...fault, skip: random(3) })));
  relays.usher.handle = async (call) => {
    const isShop = call.headers.authorization === `Bearer ${MERCHANT_KEY}`;
    const fault =
      isShop &&
      [...pendingFaults].find(
        (candidate) => candidate.route.test(`${call.method} ${call.path}`) && candidate.skip-- === 0,
      );
    if (!fault) return relays.usher.forward(call);
    pendingFaults.delete(fault);
    if (fault.target === "key")
      return relays.usher.forward({
        ...call,
        headers: { ...call.headers, authorization: `Bearer not-${MERCHANT_KEY}` },
      });
    if (fault.when === "after") await relays.usher.forward(call).catch(() => {});
    await restart(fault.target);
    throw new Error("killed");
  };
  return pendingFaults;
}

/** Records usher's webhooks.
 * @param {boolean} dropWebhooks Whether to acknowledge webhooks without delivering them to the shop. */
function recordWebhooks(dropWebhooks) {
  /** @type {Call[]} */
  const webhooks = [];
  relays.shop.handle = async (call) => {
    if (call.path !== "/usher" || call.headers["x-repeated"]) return relays.shop.forward(call);
    webhooks.push(call);
    return dropWebhooks ? { status: 204 } : relays.shop.forward(call);
  };
  return webhooks;
}

/** Delivers a webhook again with a new timestamp and signature, as usher does for a retry. @param {Call} webhook */
function redeliverWebhook({ headers, body }) {
  const [id, timestamp] = [String(headers["webhook-id"]), String(Math.floor(Date.now() / 1_000))];
  const signature = createHmac("sha256", Buffer.from(WEBHOOK_SECRET.slice(6), "base64"))
    .update(`${id}.${timestamp}.${body}`)
    .digest("base64");
  const signedHeaders = {
    "webhook-id": id,
    "webhook-timestamp": timestamp,
    "webhook-signature": `v1,${signature}`,
    "x-repeated": "yes",
  };
  return sendExpectingSuccess("POST", `${relays.shop.base}/usher`, body.toString(), signedHeaders);
}

/** @type {Database | undefined} */
let providerDatabase;
/** Reads the charged and refunded totals from the payment provider's database, independently of the shop's records. */
function providerTotals() {
  providerDatabase ??= new Database(join(dataDir, "provider.db"), []);
  const [{ taken, refunded }] =
    providerDatabase.all(`SELECT (SELECT total(amount) FROM charges WHERE outcome = 'succeeded') AS taken,
    (SELECT total(amount) FROM refunds) AS refunded`);
  return { taken, refunded };
}

/**
 * Waits until usher's bookings and refunds add up to the amount charged, every refund is paid, and every order is in a
 * final state.
 * @param {string} opening
 * @param {number} charged
 * @param {number} booked
 * @returns {Promise<Set<string>>} the ids of the refunds
 */
const waitUntilSettled = (opening, charged, booked) =>
  eventually(async () => {
    const totalOf = (/** @type {any[]} */ rows) => sum(rows.map((row) => row.amount.amount));
    assert.equal(
      totalOf((await callUsher("GET", `${opening}/bookings?state=booked`)).bookings),
      booked,
      "usher's bookings must add up to the booked total",
    );
    const orders = await ordersOf(opening);
    const isFinal = (/** @type {any} */ order) =>
      ["booked", "declined", "paid back"].includes(order.state) && !order.problem;
    assert.deepEqual(
      orders.filter((order) => !isFinal(order)),
      [],
    );
    const { refunds } = await callUsher("GET", `${opening}/refunds`);
    assert.deepEqual(
      refunds.filter((/** @type {any} */ refund) => refund.state !== "paid"),
      [],
    );
    assert.deepEqual(
      orders.flatMap((order) => order.refunds).filter(({ state }) => state === "due" || state === "sent"),
      [],
    );
    assert.equal(totalOf(refunds), charged - booked, "refunds must equal charged minus booked");
    return new Set(refunds.map((/** @type {any} */ { refund }) => refund));
  });

test(
  `charges equal bookings plus refunds despite crashes and duplicate messages (SEED=${SEED})`,
  SLOW_TRIAL,
  async () => {
    const random = seededRandomFor("faults");
    const faults = FAULTS.map((fault) => ({ fault, rank: random(2 ** 32) }))
      .toSorted((a, b) => a.rank - b.rank)
      .map(({ fault }) => fault);
    const [initialTotals, lossyRound] = [providerTotals(), random(3)];
    let [charged, booked] = [0, 0];
    for (const round of [0, 1, 2]) {
      const opening = `round-${round}`;
      await scheduleOpening(opening, Object.keys(SCENARIOS));
      const webhooks = recordWebhooks(round === lossyRound);
      const pendingFaults = injectFaults(faults.slice(4 * round, 4 * round + 4), random);
      const results = await Promise.all(
        Object.entries(SCENARIOS).map(async ([name, scenario]) =>
          scenario(await new Customer(opening, name).holdSeats()),
        ),
      );
      const [roundCharged, roundBooked] = [0, 1].map((column) => sum(results.map((result) => result[column])));
      const refunds = await waitUntilSettled(opening, roundCharged, roundBooked);
      assert.deepEqual([...pendingFaults], [], "every planned fault must have been injected");

      const dataOf = (/** @type {Call} */ { body }) => JSON.parse(String(body)).data;
      // Filter by opening, because webhooks for an earlier test round's opening may be retried after a process is killed.
      const announcedRefunds = () =>
        webhooks
          .map(dataOf)
          .filter((data) => data.opening === opening && data.refund)
          .map((data) => data.refund);
      await eventually(async () => assert.deepEqual(new Set(announcedRefunds()), refunds));
      await Promise.all(
        webhooks
          .filter((webhook) => dataOf(webhook).refund)
          .toReversed()
          .map(redeliverWebhook),
      );
      for (const { reference } of await ordersOf(opening)) await callShop("/provider", { reference });
      await waitUntilSettled(opening, roundCharged, roundBooked);

      [charged, booked] = [charged + roundCharged, booked + roundBooked];
      const { taken, refunded } = providerTotals();
      assert.equal(taken - initialTotals.taken, charged, "no buyer may be charged twice");
      assert.equal(
        taken - initialTotals.taken,
        booked + refunded - initialTotals.refunded,
        "taken = booked + refunded",
      );
    }
  },
);

test("invalid requests, a free order and a refund that staff took over cause no charge or refund", async () => {
  const opening = "no-money";
  recordWebhooks(false);
  await scheduleOpening(opening, ["free", "manual"]);
  const freeCustomer = await new Customer(opening, "free", ["infant"]).holdSeats();
  const manualRefundCustomer = await new Customer(opening, "manual").holdSeats();
  const booking = await manualRefundCustomer.buy();
  const initialTotals = providerTotals();

  const validCheckout = { opening, hold: freeCustomer.hold, payment: randomUUID(), pass: freeCustomer.pass };
  const { reference } = await callShop("/checkout", validCheckout);
  await callUsher("PATCH", `${opening}/policy`, { max_payment_s: 60 });
  /** @type {[string, unknown, number][]} */
  const badRequests = [
    ["/checkout", { ...validCheckout, pass: undefined }, 422],
    ["/checkout", { ...validCheckout, pass: "not.a.pass" }, 401],
    ["/checkout", { ...validCheckout, payment: randomUUID(), hold: manualRefundCustomer.hold }, 404],
    ["/checkout", { ...validCheckout, payment: "../../../refunds" }, 422],
    ["/checkout", { ...validCheckout, opening: [opening] }, 422],
    ["/checkout", "{", 400],
    ["/checkout", " ".repeat(2 ** 20 + 1), 413],
    ["/pay", null, 422],
    ["/pay", { reference: randomUUID(), card: "good" }, 404],
    ["/pay", { reference, card: "good", discount: "FREE" }, 422],
    ["/pay", { reference, card: "transfer" }, 409],
    ["/usher", { type: "refund.due", data: {} }, 401],
  ];
  for (const [path, body, status] of badRequests)
    assert.equal((await send("POST", relays.shop.base + path, body)).status, status, `${path} ${status}`);
  await callShop("/provider", { reference: "unknown" });
  await freeCustomer.waitForOrderState(await freeCustomer.pay("good", reference), "booked");

  relays.shop.target = null;
  await runningProcesses.shop?.stop("SIGKILL");
  const { as_of: cancelledAsOf } = await callUsher("DELETE", booking);
  const [{ refund }] = (await callUsher("GET", `${opening}/refunds?after=${cancelledAsOf}`)).refunds;
  const { as_of: markedAsOf } = await callUsher("PUT", `${opening}/refunds/${refund}/payment?take_over=true`);
  await callUsher("GET", `${opening}/refunds?after=${markedAsOf}`);
  await restart("shop");
  await eventually(async () =>
    assert.deepEqual(
      (await ordersOf(opening)).flatMap((order) => order.refunds),
      [{ refund, state: "manual", amount: manualRefundCustomer.total, checkAtMs: null }],
    ),
  );
  assert.deepEqual(providerTotals(), initialTotals);
});
