// @ts-check
// The example shop continues from the `data/` of 0.9.0's example.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { after, test } from "node:test";
import { Database } from "../../../examples/shop/database.mjs";
import { Service, eventually, joinAndBook, joinAndHold, pollOpening, tempDir, twoHalls } from "../support/index.mjs";
import { startShop } from "./shop-fixtures.mjs";

const ORDERS_TABLES = [
  `orders (reference TEXT PRIMARY KEY, opening TEXT NOT NULL, hold TEXT NOT NULL, payment TEXT NOT NULL,
     booking TEXT NOT NULL UNIQUE, state TEXT NOT NULL, details TEXT NOT NULL, charge TEXT UNIQUE, problem TEXT,
     UNIQUE (opening, hold, payment))`,
  "refunds (refund TEXT PRIMARY KEY, reference TEXT NOT NULL REFERENCES orders, state TEXT NOT NULL, amount INTEGER)",
];
const PROVIDER_TABLES = [
  `charges (id TEXT PRIMARY KEY, key TEXT NOT NULL UNIQUE, amount INTEGER NOT NULL, currency TEXT NOT NULL,
     card TEXT NOT NULL, outcome TEXT NOT NULL, settles_at INTEGER NOT NULL, callbacks INTEGER NOT NULL)`,
  "refunds (key TEXT PRIMARY KEY, charge TEXT NOT NULL REFERENCES charges, amount INTEGER NOT NULL)",
];
const PRICE = { amount: 27_000, currency: "KRW" };

const service = await Service.start();
after(() => service.stop());

/** @param {string} file @param {string[]} tables */
function createDatabase(file, tables) {
  const database = new Database(file, []);
  for (const table of tables) database.run(`CREATE TABLE ${table}`);
  return database;
}

test("charges and a refund that 0.9.0's shop left unfinished are finished, and none is repeated", async (t) => {
  const directory = tempDir();
  const orders = createDatabase(join(directory, "orders.db"), ORDERS_TABLES);
  const provider = createDatabase(join(directory, "provider.db"), PROVIDER_TABLES);
  const opening = await service.schedule({ opensInS: 0, policy: { payment: "merchant" }, halls: twoHalls() });
  /** Stores an order that the provider has charged. Its reference is its seat.
   * @param {string} seat @param {string} state @param {{hold: string, booking?: string}} ids */
  const storeOrder = (seat, state, { hold, booking = randomUUID() }) => {
    const details = JSON.stringify({ items: [], paid: { [seat]: PRICE }, card: "good" });
    const row = [
      seat,
      opening,
      hold,
      randomUUID(),
      booking,
      state,
      details,
      state === "charging" ? null : `ch_${seat}`,
    ];
    orders.run("INSERT INTO orders VALUES (?, ?, ?, ?, ?, ?, ?, ?, NULL)", ...row);
    provider.run(
      "INSERT INTO charges VALUES (?, ?, ?, 'KRW', 'good', 'succeeded', 0, 0)",
      `ch_${seat}`,
      seat,
      PRICE.amount,
    );
  };

  storeOrder("G6", "charging", await joinAndHold(service, opening, ["G6"]));
  storeOrder("G7", "pending", await joinAndHold(service, opening, ["G7"]));
  const { booking } = await joinAndBook(service, opening, ["G8"], { payment: "ch_G8" });
  storeOrder("G8", "booked", { hold: randomUUID(), booking });
  const { as_of } = await service.operate("DELETE", `${opening}/bookings/${booking}`);
  const [{ refund }] = (await pollOpening(service, opening, `/refunds?after=${as_of}`)).refunds;
  orders.run("INSERT INTO refunds VALUES (?, 'G8', 'due', NULL)", refund);
  provider.run("INSERT INTO refunds VALUES (?, 'ch_G8', ?)", refund, PRICE.amount);

  const shop = await startShop(directory, service.base);
  t.after(() => shop.stop("SIGKILL"));
  await eventually(async () => {
    const listed = await (await fetch(`${shop.base}/orders`)).json();
    assert.deepEqual(
      listed.map((/** @type {any} */ { state }) => state),
      ["booked", "booked", "paid back"],
    );
  });
  assert.equal(provider.all("SELECT id FROM charges").length, 3);
  assert.equal(provider.all("SELECT key FROM refunds").length, 1);
});
