// @ts-check
// What the example shop promises a buyer: time to pay, a true deadline, and the way back to the ticket.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { after, test } from "node:test";
import { Orders } from "../../../examples/shop/orders.mjs";
import { Service, eventually, inSeconds, newCredentials, pollOpening, tempDir, twoHalls } from "../support/index.mjs";
import { Relay, startShop } from "./shop-fixtures.mjs";

const service = await Service.start();
after(() => service.stop());
const dataDir = tempDir();
const usherRelay = new Relay();
usherRelay.target = service.base;
await usherRelay.listen();
after(() => usherRelay.close());
const shop = await startShop(dataDir, usherRelay.base);
after(() => shop.stop("SIGKILL"));

/** @param {string} path @param {object} body */
async function post(path, body) {
  const response = await fetch(shop.base + path, { method: "POST", body: JSON.stringify(body) });
  return { status: response.status, ...(await response.json()) };
}

/** @param {string} url */
const redirectOf = async (url) => (await fetch(url, { redirect: "manual" })).headers.get("location");

/** Holds a seat in a new opening whose showing ends in `endsInS`, and opens the shop's payment page. */
async function checkOut(endsInS = 86_400) {
  const halls = twoHalls();
  const showing = { ...halls.showings[0], starts_at: inSeconds(endsInS - 60), ends_at: inSeconds(endsInS) };
  const policy = { payment: "merchant", max_payment_s: 3_900 };
  const opening = await service.schedule({ opensInS: 0, policy, halls: { ...halls, showings: [showing] } });
  const { secret, ticket } = newCredentials();
  const asVisitor = (/** @type {string} */ path, body = {}) =>
    service.operate("PUT", `${opening}/${path}`, body, secret);
  await asVisitor(`tickets/${ticket}`);
  const { pass } = await eventually(() => asVisitor(`tickets/${ticket}/entry`));
  const request = { opening, hold: randomUUID(), payment: randomUUID(), pass };
  const readHold = () => asVisitor(`holds/${request.hold}`, { showing: showing.showing, seats: ["G7"] });
  await readHold();
  const { reference, back } = await post("/checkout", request);
  const pay = (/** @type {string} */ card) => post("/pay", { reference, card });
  return { request, reference, back, pay, readHold };
}

/** Sends an order to the provider's page, and returns a function that submits that page.
 * @param {Awaited<ReturnType<typeof checkOut>>} checkout */
async function openProviderPage({ pay }) {
  const url = new URL((await pay("hosted")).pay_at, shop.base);
  assert.match(await (await fetch(url)).text(), /Simulated payment provider/);
  return async (/** @type {string} */ card) =>
    (await post("/hosted", { session: url.searchParams.get("session"), card })).next;
}

/** @param {string} reference */
const readOrder = async (reference) =>
  (await (await fetch(`${shop.base}/orders`)).json()).find((/** @type {any} */ order) => order.reference === reference);

test("a buyer pays on the provider's page, and the booking has the payment's id, not the page's", async () => {
  const checkout = await checkOut();
  const next = await (await openProviderPage(checkout))("good");
  assert.equal((await readOrder(checkout.reference)).charge, null);

  assert.match(String(await redirectOf(next)), /#ticket=eyJ/);
  const { opening } = checkout.request;
  const stored = await eventually(
    async () => (await pollOpening(service, opening, "/bookings")).bookings[0].payment_reference,
  );
  assert.equal(stored, new URL(next).searchParams.get("paymentKey"));
});

test("a buyer who cancels on the provider's page gets the seats back at once, and cannot be charged later", async () => {
  const checkout = await checkOut();
  const submit = await openProviderPage(checkout);
  const authorisedInOtherTab = await submit("good");

  assert.match(String(await redirectOf(await submit("cancel"))), /#payment=cancelled$/);
  assert.ok(!(await checkout.readHold()).paying, "the seats must be unlocked");
  assert.match(String(await redirectOf(authorisedInOtherTab)), /#payment=cancelled$/);
});

test("a return with another order's payment key, or an unknown one, books nothing", async () => {
  const paid = await checkOut();
  await paid.pay("good");
  for (const paymentKey of [(await readOrder(paid.reference)).charge, "ch_unknown"]) {
    const unpaid = await checkOut();
    await openProviderPage(unpaid);
    assert.match(String(await redirectOf(`${unpaid.back}&paymentKey=${paymentKey}`)), /#payment=(failed|declined)$/);
  }
  assert.match(String(await redirectOf(paid.back)), /#ticket=eyJ/);
});

test("when the provider reports that a refund has failed, staff are alerted and the order is not paid back", async () => {
  const { request, reference, pay } = await checkOut();
  await pay("refund-fails");
  await service.operate("DELETE", `${request.opening}/bookings/${(await readOrder(reference)).booking}`);

  await shop.waitUntil("staff are alerted", () => /ALERT .* it has failed/.test(shop.stderr));
  await eventually(async () => assert.equal((await readOrder(reference)).refunded, 0));
});

test("a bank transfer's deadline is before the one that usher granted", async () => {
  const { pay, readHold } = await checkOut(1_800);
  const { transfer_by: promised } = await pay("transfer");
  assert.equal(Date.parse((await readHold()).pay_by) - Date.parse(promised), 300_000);
});

test("a bank transfer is refused if the showing ends too soon, and the buyer can still pay by card", async () => {
  const { pay, readHold } = await checkOut(280);
  assert.equal((await pay("transfer")).status, 409);
  assert.equal((await readHold()).pay_by, undefined);
  assert.equal((await pay("good")).state, "booked");
});

test("the return address gives no ticket for an unpaid, declined or unknown order, whatever the URL says", async () => {
  const { request, back, pay } = await checkOut();
  const page = `${usherRelay.base}/openings/${request.opening}`;
  assert.equal(await redirectOf(`${back}&status=paid`), `${page}#payment=cancelled`);
  await pay("declined");
  assert.equal(await redirectOf(`${back}&status=paid`), `${page}#payment=declined`);
  assert.equal((await fetch(`${shop.base}/return?order=${request.payment}`)).status, 404);
});

test("the return address leads to the ticket for an hour after the booking", async () => {
  const { reference, back, pay } = await checkOut();
  await pay("good");
  assert.match(String(await redirectOf(back)), /#ticket=eyJ/);
  const orders = new Orders(join(dataDir, "orders.db"));
  const order = orders.get(reference);
  assert.ok(order);
  orders.update(order, { state: "booked", bookedAtMs: Date.now() - 3_601_000 });
  assert.match(await (await fetch(back)).text(), /no longer shows the ticket/);
});

test("a buyer whose pass usher no longer accepts can reload their own order, but start no other", async () => {
  const { request, reference, pay } = await checkOut();
  // Damaging the pass on its way makes usher refuse it at once, as it otherwise would after a minute.
  usherRelay.handle = (call) => {
    const authorization = call.headers.authorization?.replace(request.pass, request.pass.slice(0, -4));
    return usherRelay.forward({ ...call, headers: { ...call.headers, authorization } });
  };
  assert.equal((await post("/checkout", { ...request, payment: randomUUID() })).status, 401);
  assert.equal((await post("/checkout", { ...request, pass: "some.other.pass" })).status, 401);
  const discounted = await post("/checkout", { ...request, discount: "FAN10" });
  assert.equal(discounted.reference, reference);
  assert.match(discounted.sum, /24,300/);
  await pay("good");
  assert.equal((await post("/checkout", request)).state, "booked");
});
