// @ts-check
// The example shop neither loses nor invents money while it and usher are killed. SEED=n repeats a run's choices, though
// not its timing.

import assert from "node:assert/strict";
import { createHash, createHmac, randomInt, randomUUID } from "node:crypto";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { Database } from "../../../examples/shop/database.mjs";
import { KEY, MERCHANT_KEY, eventually, inHours, newCredentials, startUsher, tempDir } from "../support/index.mjs";
import { Relay, WEBHOOK_SECRET, receiverAt, startShop } from "./shop-fixtures.mjs";

/** @typedef {import("./shop-fixtures.mjs").Call} Call */
/** @typedef {(bound: number) => number} Random */
/** @typedef {{victim: "shop" | "usher" | "key", route: RegExp, when?: "before" | "after"}} Fault */

const SEED = process.env.SEED ?? String(randomInt(2 ** 32));
/** Amounts whose discounts need rounding, and a free ticket type. @type {Record<string, number>} */
const PRICES = { adult: 1_995, youth: 1_247, infant: 0 };

const directory = tempDir();
const relays = { usher: new Relay(), shop: new Relay() };
const starts = {
  usher: () => startUsher({
    USHER_DATA__DIR: join(directory, "usher"), USHER_AUTH__MERCHANT_KEY: MERCHANT_KEY,
    USHER_WEBHOOKS__RECEIVERS: receiverAt(relays.shop.base),
  }),
  shop: () => startShop(directory, relays.usher.base),
};
/** @type {{usher?: import("./shop-fixtures.mjs").Running, shop?: import("./shop-fixtures.mjs").Running}} */
const running = {};
let restarts = Promise.resolve();

/** @param {"shop" | "usher"} name */
const restart = (name) => (restarts = restarts.then(async () => {
  relays[name].target = null;
  await running[name]?.stop("SIGKILL");
  relays[name].target = (running[name] = await starts[name]()).base;
}));

before(async () => {
  await Promise.all([relays.usher.listen(), relays.shop.listen()]);
  await restart("usher");
  await restart("shop");
});
after(async () => {
  Object.values(relays).forEach((relay) => relay.close());
  await restarts.catch(() => {});
  await Promise.all(Object.values(running).map((server) => server.stop("SIGKILL")));
});

/** A stream of its own for each name, so that concurrent customers do not disturb each other's choices.
 * @param {string} name
 * @returns {Random} */
function randomFor(name) {
  let drawn = 0;
  return (bound) => createHash("sha256").update(`${SEED}/${name}/${drawn++}`).digest().readUInt32BE() % bound;
}

/**
 * Repeats a request that an outage interrupted, as a client would.
 * @param {string} method
 * @param {string} url
 * @param {unknown} [body] A string is sent as it is.
 * @param {Record<string, string>} [more] Headers.
 * @returns {Promise<{status: number, json: any}>}
 */
function send(method, url, body, more = {}) {
  const headers = { "content-type": "application/json", "idempotency-key": randomUUID(), ...more };
  return eventually(async () => {
    const response = await fetch(url, { method, headers, body: typeof body === "string" ? body : JSON.stringify(body) });
    const json = await response.json();
    assert.notEqual(response.status, 503, url);
    return { status: response.status, json };
  });
}

/** @param {Parameters<typeof send>} request */
async function succeed(...request) {
  const { status, json } = await send(...request);
  assert.ok(status < 300, `${request[0]} ${request[1]}: ${status} ${JSON.stringify(json)}`);
  return json;
}

/** @type {(method: string, path: string, body?: unknown, key?: string) => Promise<any>} */
const usher = (method, path, body, key = KEY) => succeed(method, `${relays.usher.base}/v1/openings/${path}`, body, { authorization: `Bearer ${key}` });
/** @type {(path: string, body: unknown) => Promise<any>} */
const shop = (path, body) => succeed("POST", relays.shop.base + path, body);
/** @type {(opening: string) => Promise<any[]>} */
const ordersOf = async (opening) => (await succeed("GET", `${relays.shop.base}/orders`)).filter((/** @type {any} */ order) => order.opening === opening);
const sum = (/** @type {number[]} */ amounts) => amounts.reduce((total, amount) => total + amount, 0);

/** Each customer has a showing of their own, in a hall of four seats.
 * @param {string} opening
 * @param {string[]} showings */
function schedule(opening, showings) {
  const priced = (/** @type {string} */ type) => ({ All: { amount: PRICES[type], currency: "EUR" } });
  const seats = ["A1", "A2", "A3", "A4"].map((seat) => ({ seat_guid: seat, category: "All" }));
  const types = [{ name: "adult" }, ...["youth", "infant"].map((name) => ({ name, category_prices: priced(name) }))];
  return usher("PUT", opening, {
    title: opening, opens_at: inHours(0), closes_at: inHours(9),
    policy: { payment: "merchant", enter_within_s: 3_600, stay_for_s: 3_600, hold_for_s: 3_600, cancel_until_s: 0, max_payment_s: 86_400 },
    plans: { hall: { name: "Hall", categories: [{ name: "All" }], zones: [{ rows: [{ row_number: "A", seats }] }] } },
    details: { hall: { category_prices: priced("adult"), ticket_types: types } },
    showings: showings.map((showing) => ({ showing, title: showing, starts_at: inHours(24), plan: "hall" })),
  });
}

class Customer {
  hold = randomUUID();
  pass = "";

  /**
   * @param {string} opening
   * @param {string} showing
   * @param {string[]} [types] By default, an adult and up to three others.
   */
  constructor(opening, showing, types) {
    const random = this.random = randomFor(`${opening}/${showing}`);
    const { secret, ticket } = newCredentials();
    this.secret = secret;
    this.ticket = ticket;
    this.opening = opening;
    this.showing = showing;
    this.types = types ?? ["adult", ...Array.from({ length: 1 + random(3) }, () => Object.keys(PRICES)[random(3)])];
    this.seats = this.types.map((_, at) => `A${at + 1}`);
    this.discount = random(2) ? "FAN10" : "";
    this.amounts = this.types.map((type) => PRICES[type] - (this.discount ? Math.round(PRICES[type] / 10) : 0));
    this.total = sum(this.amounts);
  }

  async holdSeats() {
    const { opening, showing, seats, secret } = this;
    await usher("PUT", `${opening}/tickets/${this.ticket}`, {}, secret);
    this.pass = (await eventually(() => usher("PUT", `${opening}/tickets/${this.ticket}/entry`, {}, secret))).pass;
    const types = Object.fromEntries(seats.map((seat, at) => [seat, this.types[at]]));
    await usher("PUT", `${opening}/holds/${this.hold}`, { showing, seats, ticket_types: types }, secret);
    return this;
  }

  /** @returns {Promise<string>} the reference of a new order */
  async checkout() {
    return (await shop("/checkout", { opening: this.opening, hold: this.hold, payment: randomUUID(), pass: this.pass })).reference;
  }

  /** Clicks twice.
   * @param {string} [card]
   * @param {string} [earlier] An order's reference. */
  async pay(card = ["good", "twice", "timeout"][this.random(3)], earlier) {
    const body = { reference: earlier ?? await this.checkout(), card, discount: this.discount };
    await Promise.all([shop("/pay", body), shop("/pay", body)]);
    return body.reference;
  }

  /** @param {string} reference
   * @param {string} state */
  reaches(reference, state) {
    return eventually(async () => {
      const order = (await ordersOf(this.opening)).find((each) => each.reference === reference);
      assert.equal(order.state, state, JSON.stringify(order));
      return order;
    });
  }

  /** @param {string} [card]
   * @returns {Promise<string>} the booking's path */
  async buy(card) {
    return `${this.opening}/bookings/${(await this.reaches(await this.pay(card), "booked")).booking}`;
  }

  leave() {
    return usher("DELETE", `${this.opening}/tickets/${this.ticket}`, undefined, this.secret);
  }

  cancelShowing() {
    return usher("PATCH", `${this.opening}/showings/${this.showing}`, { cancelled: true });
  }
}

/** Each returns what the customer is charged, and how much of that ends up booked.
 * @type {Record<string, (customer: Customer) => Promise<[number, number]>>} */
const STORIES = {
  async "cancels-seats"(customer) {
    const booking = await customer.buy("timeout");
    const count = 1 + customer.random(customer.seats.length);
    for (const seat of customer.seats.slice(0, count)) await usher("DELETE", `${booking}/seats/${seat}`, undefined, customer.secret);
    return [customer.total, sum(customer.amounts.slice(count))];
  },
  async "loses-a-seat-then-the-showing"(customer) {
    await usher("DELETE", `${await customer.buy()}/seats/A2`);
    await customer.cancelShowing();
    return [customer.total, 0];
  },
  async "is-declined-first"(customer) {
    await customer.reaches(await customer.pay("declined"), "declined");
    await customer.buy();
    return [customer.total, customer.total];
  },
  async "pays-in-two-tabs"(customer) {
    for (const reference of [await customer.checkout(), await customer.checkout()]) await customer.pay(undefined, reference);
    return [2 * customer.total, customer.total];
  },
  async "transfers-after-leaving"(customer) {
    const reference = await customer.pay("transfer");
    await customer.leave();
    await shop("/bank", { reference, transfer: "arrives" });
    return [customer.total, customer.total];
  },
  async "transfers-for-a-cancelled-showing"(customer) {
    const reference = await customer.pay("transfer");
    await customer.cancelShowing();
    await shop("/bank", { reference, transfer: "arrives" });
    return [customer.total, 0];
  },
  async "never-transfers"(customer) {
    const reference = await customer.pay("transfer");
    await customer.leave();
    await shop("/bank", { reference, transfer: "fails" });
    await eventually(async () => assert.equal((await usher("GET", `${customer.opening}/holds/${customer.hold}`)).state, "expired"));
    return [0, 0];
  },
};

const [BOOK, RESERVE, END, LIST, MARK] = [/^PUT .*\/bookings\//, /^PUT .*\/payments\//, /^DELETE .*\/payments\//, /refunds\?payment_ref/, /^PUT .*\/refunds\//];
/** The stories make each of these calls at least three times. @type {Fault[]} */
const FAULTS = [
  ...[BOOK, MARK].map((route) => /** @type {Fault} */ ({ victim: "shop", when: "before", route })),
  ...[BOOK, RESERVE, END, MARK].map((route) => /** @type {Fault} */ ({ victim: "shop", when: "after", route })),
  ...[BOOK, RESERVE, MARK].map((route) => /** @type {Fault} */ ({ victim: "usher", when: "after", route })),
  ...[BOOK, LIST, MARK].map((route) => /** @type {Fault} */ ({ victim: "key", route })),
];

/**
 * Strikes each fault at one of the shop's first three such calls. The shop never sees the response to a call that kills.
 * @param {Fault[]} faults
 * @param {Random} random
 * @returns the faults that have not struck yet
 */
function inject(faults, random) {
  const armed = new Set(faults.map((fault) => ({ ...fault, skip: random(3) })));
  relays.usher.handle = async (call) => {
    const isShop = call.headers.authorization === `Bearer ${MERCHANT_KEY}`;
    const fault = isShop && [...armed].find((each) => each.route.test(`${call.method} ${call.path}`) && each.skip-- === 0);
    if (!fault) return relays.usher.forward(call);
    armed.delete(fault);
    if (fault.victim === "key") return relays.usher.forward({ ...call, headers: { ...call.headers, authorization: `Bearer not-${MERCHANT_KEY}` } });
    if (fault.when === "after") await relays.usher.forward(call).catch(() => {});
    await restart(fault.victim);
    throw new Error("killed");
  };
  return armed;
}

/** Records usher's webhooks.
 * @param {boolean} areLost Accepts them without telling the shop. */
function recordWebhooks(areLost) {
  /** @type {Call[]} */
  const webhooks = [];
  relays.shop.handle = async (call) => {
    if (call.path !== "/usher" || call.headers["x-repeated"]) return relays.shop.forward(call);
    webhooks.push(call);
    return areLost ? { status: 204 } : relays.shop.forward(call);
  };
  return webhooks;
}

/** Signs it again, as usher does for each attempt. @param {Call} webhook */
function repeat({ headers, body }) {
  const [id, timestamp] = [String(headers["webhook-id"]), String(Math.floor(Date.now() / 1_000))];
  const signature = createHmac("sha256", Buffer.from(WEBHOOK_SECRET.slice(6), "base64")).update(`${id}.${timestamp}.${body}`).digest("base64");
  const signed = { "webhook-id": id, "webhook-timestamp": timestamp, "webhook-signature": `v1,${signature}`, "x-repeated": "yes" };
  return succeed("POST", `${relays.shop.base}/usher`, body.toString(), signed);
}

/** @type {Database | undefined} */
let books;
/** Totals from the provider's own books, not from the shop's. */
function providerTotals() {
  books ??= new Database(join(directory, "provider.db"), "");
  const [{ taken, refunded }] = books.all(`SELECT (SELECT total(amount) FROM charges WHERE outcome = 'succeeded') AS taken,
    (SELECT total(amount) FROM refunds) AS refunded`);
  return { taken, refunded };
}

/**
 * Waits until usher's lists account for all that was charged, nothing is due, and the shop has no work left.
 * @param {string} opening
 * @param {number} charged
 * @param {number} booked
 * @returns {Promise<Set<string>>} the ids of the refunds
 */
const settled = (opening, charged, booked) => eventually(async () => {
  const totalOf = (/** @type {any[]} */ rows) => sum(rows.map((row) => row.amount.amount));
  assert.equal(totalOf((await usher("GET", `${opening}/bookings?state=booked`)).bookings), booked, "booked in usher");
  const orders = await ordersOf(opening);
  const isFinal = (/** @type {any} */ order) => ["booked", "declined", "paid back"].includes(order.state) && !order.problem;
  assert.deepEqual(orders.filter((order) => !isFinal(order)), []);
  const { refunds } = await usher("GET", `${opening}/refunds`);
  assert.deepEqual(refunds.filter((/** @type {any} */ refund) => refund.state !== "paid"), []);
  assert.deepEqual(orders.flatMap((order) => order.refunds).filter(({ state }) => state === "due" || state === "sent"), []);
  assert.equal(totalOf(refunds), charged - booked, "refunded in usher");
  return new Set(refunds.map((/** @type {any} */ { refund }) => refund));
});

test(`money taken equals money booked plus money refunded, despite kills and repeats (SEED=${SEED})`, async () => {
  const random = randomFor("faults");
  const faults = FAULTS.map((fault) => ({ fault, rank: random(2 ** 32) })).toSorted((a, b) => a.rank - b.rank).map(({ fault }) => fault);
  const [start, lossyRound] = [providerTotals(), random(3)];
  let [charged, booked] = [0, 0];
  for (const round of [0, 1, 2]) {
    const opening = `round-${round}`;
    await schedule(opening, Object.keys(STORIES));
    const webhooks = recordWebhooks(round === lossyRound);
    const armed = inject(faults.slice(4 * round, 4 * round + 4), random);
    const results = await Promise.all(Object.entries(STORIES).map(async ([name, story]) => story(await new Customer(opening, name).holdSeats())));
    const [paid, kept] = [0, 1].map((column) => sum(results.map((result) => result[column])));
    const refunds = await settled(opening, paid, kept);
    assert.deepEqual([...armed], [], "every fault has struck");

    const dataOf = (/** @type {Call} */ { body }) => JSON.parse(String(body)).data;
    // After a kill, retries of an earlier round's webhooks can still arrive.
    const announced = () => webhooks.map(dataOf).filter((data) => data.opening === opening && data.refund).map((data) => data.refund);
    await eventually(async () => assert.deepEqual(new Set(announced()), refunds));
    await Promise.all(webhooks.filter((webhook) => dataOf(webhook).refund).toReversed().map(repeat));
    for (const { charge } of await ordersOf(opening)) await shop("/provider", { charge });
    await settled(opening, paid, kept);

    [charged, booked] = [charged + paid, booked + kept];
    const { taken, refunded } = providerTotals();
    assert.equal(taken - start.taken, charged, "nobody was charged twice");
    assert.equal(taken - start.taken, booked + refunded - start.refunded, "taken = booked + refunded");
  }
});

test("bad input, a free order and a refund that staff have paid move no money", async () => {
  const opening = "no-money";
  recordWebhooks(false);
  await schedule(opening, ["free", "manual"]);
  const free = await new Customer(opening, "free", ["infant"]).holdSeats();
  const manual = await new Customer(opening, "manual").holdSeats();
  const booking = await manual.buy();
  const start = providerTotals();

  const valid = { opening, hold: free.hold, payment: randomUUID(), pass: free.pass };
  const { reference } = await shop("/checkout", valid);
  await usher("PATCH", `${opening}/policy`, { max_payment_s: 60 });
  /** @type {[string, unknown, number][]} */
  const refused = [
    ["/checkout", { ...valid, pass: undefined }, 422],
    ["/checkout", { ...valid, pass: "not.a.pass" }, 401],
    ["/checkout", { ...valid, payment: randomUUID(), hold: manual.hold }, 404],
    ["/checkout", { ...valid, payment: "../../../refunds" }, 422],
    ["/checkout", { ...valid, opening: [opening] }, 422],
    ["/checkout", "{", 400],
    ["/checkout", " ".repeat(2 ** 20 + 1), 413],
    ["/pay", null, 422],
    ["/pay", { reference: randomUUID(), card: "good" }, 404],
    ["/pay", { reference, card: "good", discount: "FREE" }, 422],
    ["/pay", { reference, card: "transfer" }, 409],
    ["/usher", { type: "refund.due", data: {} }, 401],
  ];
  for (const [path, body, status] of refused) assert.equal((await send("POST", relays.shop.base + path, body)).status, status, `${path} ${status}`);
  await shop("/provider", { charge: "ch_unknown" });
  await free.reaches(await free.pay("good", reference), "booked");

  relays.shop.target = null;
  await running.shop?.stop("SIGKILL");
  const { as_of: cancelled } = await usher("DELETE", booking);
  const [{ refund }] = (await usher("GET", `${opening}/refunds?after=${cancelled}`)).refunds;
  const { as_of: marked } = await usher("PUT", `${opening}/refunds/${refund}/payment`);
  await usher("GET", `${opening}/refunds?after=${marked}`);
  await restart("shop");
  await eventually(async () => assert.deepEqual((await ordersOf(opening)).flatMap((order) => order.refunds), [{ refund, state: "manual", amount: manual.total }]));
  assert.deepEqual(providerTotals(), start);
});
