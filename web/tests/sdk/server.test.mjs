// @ts-check
// Tests the server SDK against a real usher. The shop's tests cover payments under faults.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { text } from "node:stream/consumers";
import { after, test } from "node:test";
// Import the shop's installed copy, because client/generate reinstalls the root's dependencies while tests run.
import { createClient } from "../../../examples/shop/node_modules/usher-client/client.js";
import {
  createMerchant,
  createPassVerifier,
  createWebhookVerifier,
} from "../../../examples/shop/node_modules/usher-client/server.js";
import { WEBHOOK_SECRET, webhookReceiversSetting } from "../shop/shop-fixtures.mjs";
import { MERCHANT_KEY, freePort, joinAndHold, krw, listen, twoHalls, waitUntil } from "../support/index.mjs";
import { startService } from "./sdk-fixtures.mjs";

/** @type {{body: string, headers: import("node:http").IncomingHttpHeaders}[]} */
const deliveries = [];
const receiver = await listen(async (request, response) => {
  deliveries.push({ body: await text(request), headers: request.headers });
  response.end();
});
after(receiver.close);
const service = await startService({ USHER_WEBHOOKS__RECEIVERS: webhookReceiversSetting(receiver.base) });
const baseUrl = service.base;
const merchant = createMerchant({ baseUrl, key: MERCHANT_KEY });

const newOpening = () => service.schedule({ opensInS: 0, policy: { payment: "merchant" }, halls: twoHalls() });

/** @param {string} opening @param {string[]} seats */
async function visitorWithHold(opening, seats) {
  const { ticket, hold, send } = await joinAndHold(service, opening, seats);
  return { ticket, hold, send, pass: (await send("PUT", `tickets/${ticket}/entry`)).pass };
}

/** @template T @param {AsyncIterable<T>} rows */
async function collect(rows) {
  const all = [];
  for await (const row of rows) all.push(row);
  return all;
}

test("a shop books a paid hold, cancels it, lists the refunds across pages and marks one as paid", async () => {
  const opening = await newOpening();
  const { hold, pass } = await visitorWithHold(opening, ["G7", "G8", "G9"]);
  assert.equal((await merchant.startPayment({ opening, hold, payment: randomUUID() }, pass)).paying, true);
  await merchant.extendHold({ opening, hold, extension: randomUUID() });
  const ids = { opening, booking: randomUUID() };
  await merchant.confirm(ids, { hold, payment_reference: "pi_1" });
  assert.ok((await merchant.doorCode(ids)).qr);
  await assert.rejects(merchant.cancelForVisitor({ ...ids, seat: "G9" }), { kind: "merchant-cancels" });
  await merchant.cancelSeat({ ...ids, seat: "G9" });
  const { as_of } = await merchant.cancelBooking(ids);

  const refunds = await collect(merchant.refunds(opening, { state: "due", limit: 1, after: as_of }));
  assert.deepEqual(new Set(refunds.map(({ amount }) => amount)), new Set([krw(27_000), krw(54_000)]));
  const paid = await merchant.markRefundPaid({ opening, refund: refunds[0].refund });
  assert.equal((await collect(merchant.refunds(opening, { state: "due", after: paid.as_of }))).length, 1);
  const rows = [...(await collect(merchant.holds(opening))), ...(await collect(merchant.bookings(opening)))];
  assert.deepEqual(
    rows.map(({ state }) => state),
    ["booked", "cancelled"],
  );
});

test("reading a list from its previous `asOf` returns only the rows that have changed", async () => {
  const opening = await newOpening();
  const [first, second] = [await visitorWithHold(opening, ["G7"]), await visitorWithHold(opening, ["G9"])];
  const { as_of } = await merchant.extendHold({ opening, hold: first.hold, extension: randomUUID() });
  const all = merchant.holds(opening, { changed_after: "start", limit: 1, after: as_of });
  await all.next();
  assert.equal(all.asOf, null);
  assert.equal((await collect(all)).length, 1);

  const released = await second.send("DELETE", `holds/${second.hold}`);
  const changes = await collect(merchant.holds(opening, { changed_after: String(all.asOf), after: released.as_of }));
  assert.deepEqual(
    changes.map(({ hold, state }) => [hold, state]),
    [[second.hold, "released"]],
  );
});

test("`startPayment` rejects a missing or malformed pass, and `startSlowPayment` an invalid deadline", async () => {
  const opening = await newOpening();
  const ids = { opening, hold: (await visitorWithHold(opening, ["G7"])).hold, payment: randomUUID() };
  /** @type {any} */
  const missing = undefined;
  for (const pass of [missing, "", "한\nx"])
    await assert.rejects(merchant.startPayment(ids, pass), { kind: "unauthorized", message: /pass is missing/ });
  for (const payBy of [missing, new Date("x")]) await assert.rejects(merchant.startSlowPayment(ids, payBy), /`payBy`/);
});

test("a shop can release a hold that waits for a slow payment", async () => {
  const opening = await newOpening();
  await service.operate("PATCH", `${opening}/policy`, { max_payment_s: 86_400 });
  const { hold } = await visitorWithHold(opening, ["G7"]);
  const payBy = new Date(Date.now() + 3_600_000).toISOString();
  assert.ok((await merchant.startSlowPayment({ opening, hold, payment: randomUUID() }, payBy)).pay_by);
  assert.equal((await merchant.releaseHold({ opening, hold })).state, "released");
});

test("a payment for a released hold fails with `refund-due` and the refund's id", async () => {
  const opening = await newOpening();
  const { hold, send } = await visitorWithHold(opening, ["G7"]);
  await send("DELETE", `holds/${hold}`);
  const booking = randomUUID();
  const error = await merchant.confirm({ opening, booking }, { hold, payment_reference: "pi_2" }).catch((e) => e);
  assert.deepEqual([error.name, error.kind, error.isRetryable], ["UsherError", "refund-due", false]);
  assert.ok(error.problem.refund.startsWith(booking));
});

test("a fan who swaps for dearer seats before checkout is booked at the amounts that the shop states", async () => {
  const opening = await newOpening();
  const { hold, pass } = await visitorWithHold(opening, ["G7"]);
  await service.operate("PATCH", `${opening}/holds/${hold}`, { seats: ["G7", "G8"] }, pass);

  const { places } = await merchant.startPayment({ opening, hold, payment: randomUUID() }, pass);
  const paid = Object.fromEntries(places.map(({ seat, price }) => [seat, price ?? krw(0)]));
  const booking = await merchant.confirm({ opening, booking: randomUUID() }, { hold, payment_reference: "pi_4", paid });

  assert.deepEqual(booking.seats, ["G7", "G8"]);
});

test("webhooks link the bookings of an exchange, and make only an online payment due as a refund", async () => {
  const [opening, other] = [await newOpening(), await newOpening()];
  const [online, kept, moved] = [randomUUID(), randomUUID(), randomUUID()];
  const { hold } = await visitorWithHold(opening, ["G7", "G8"]);
  await merchant.confirm({ opening, booking: online }, { hold, payment_reference: "pi_5" });

  await service.operate("PUT", `${opening}/bookings/${online}/exchanges/${kept}`, { keep: ["G7"] });
  const elsewhere = await service.operate("PUT", `${other}/holds/${randomUUID()}`, {
    showing: "evening",
    seats: ["G9"],
  });
  await service.operate("PUT", `${opening}/bookings/${kept}/exchanges/${moved}`, {
    opening: other,
    hold: elsewhere.hold,
  });
  await service.operate("PUT", `${opening}/refunds/${online}.0/payment?take_over=true`);

  const eventsOf = (/** @type {string} */ id) =>
    deliveries.map(({ body }) => JSON.parse(body)).filter(({ data }) => data.opening === id);
  await waitUntil("the webhooks arrive", () => eventsOf(opening).length >= 7 && eventsOf(other).length >= 2);
  const events = [...eventsOf(opening).slice(2), eventsOf(other)[1]];
  assert.equal(new Set(events.map(({ id }) => id)).size, events.length);
  assert.deepEqual(
    events.map(({ type, data }) => [type, (data.exchanged_for ?? data.exchanged_from)?.booking, data.amount]),
    [
      ["booking.cancelled", kept, krw(54_000)],
      ["seats.held", undefined, undefined],
      ["booking.confirmed", online, krw(27_000)],
      ["booking.cancelled", moved, null],
      ["refund.paid", undefined, undefined],
      ["booking.confirmed", kept, krw(27_000)],
    ],
  );

  const [refunded, , , credited, takenOver] = events.map(({ data }) => data);
  assert.deepEqual([refunded.refund, credited.refund, takenOver.taken_over], [`${online}.0`, null, true]);
  assert.deepEqual(credited.exchanged_for, {
    opening: other,
    booking: moved,
    showing: "evening",
    credit: krw(27_000),
    difference: krw(0),
  });
});

test("a server that is down, hangs or is not usher gives a typed error", async (t) => {
  const [hanging, proxy] = await Promise.all([
    listen(() => {}),
    listen((_, response) => response.writeHead(502).end("<h1>Bad Gateway</h1>")),
  ]);
  t.after(() => [hanging, proxy].forEach(({ close }) => close()));
  const call = (/** @type {string} */ url, timeoutMs = 60_000) =>
    createMerchant({ baseUrl: url, key: "k", attempts: 1, timeoutMs }).cancelBooking({ opening: "o", booking: "b" });
  await assert.rejects(call(`http://127.0.0.1:${await freePort()}`), { kind: "no-response", isRetryable: true });
  await assert.rejects(call(hanging.base, 50), { kind: "no-response" });
  await assert.rejects(call(proxy.base), { kind: "bad-response", status: 502, isRetryable: true });
});

test("an attempt that times out is retried with the same body", async (t) => {
  /** @type {string[]} */
  const bodies = [];
  const flaky = await listen(async (request, response) => {
    if (bodies.push(await text(request)) > 1) response.end("{}");
  });
  t.after(flaky.close);
  const payment = { hold: "h", payment_reference: "pi_3" };
  await createMerchant({ baseUrl: flaky.base, key: "k", timeoutMs: 1_000 }).confirm(
    { opening: "o", booking: "b" },
    payment,
  );
  assert.deepEqual(new Set(bodies), new Set([JSON.stringify(payment)]));
});

test("a webhook is accepted only unchanged, recent and with the right secret", async (t) => {
  const opening = await newOpening();
  await visitorWithHold(opening, ["G7"]);
  const { body, headers } = await waitUntil("the webhook arrives", () =>
    deliveries.find((each) => each.body.includes(opening)),
  );
  const verify = createWebhookVerifier({ secret: WEBHOOK_SECRET });
  const event = verify(Buffer.from(body), new Headers(/** @type {Record<string, string>} */ (headers)));
  assert.deepEqual(event.type === "seats.held" && event.data.seats, ["G7"]);

  const invalid = { name: "VerificationError", kind: "invalid-webhook" };
  assert.throws(() => verify(body.replace("G7", "G8"), headers), invalid);
  assert.throws(() => verify(body, {}), invalid);
  assert.throws(() => createWebhookVerifier({ secret: `whsec_${"A".repeat(32)}` })(body, headers), invalid);
  assert.throws(() => verify(JSON.parse(body), headers), /raw body/);
  t.mock.timers.enable({ apis: ["Date"], now: Date.now() + 600_000 });
  assert.throws(() => verify(body, headers), invalid);
});

test("a pass is accepted only unchanged, unexpired and for its own opening", async (t) => {
  const opening = await newOpening();
  const { ticket, pass } = await visitorWithHold(opening, ["G7"]);
  const verify = createPassVerifier({ baseUrl });
  const { expiresAt, ...claims } = await verify(pass, opening);
  assert.deepEqual(claims, { opening, ticket, maxSeats: 4 });

  const [header, payload, signature] = pass.split(".");
  const raised = Buffer.from(payload, "base64url").toString().replace('"max_seats":4', '"max_seats":9');
  const changed = [header, Buffer.from(raised).toString("base64url"), signature].join(".");
  for (const wrong of [changed, "", "text"]) await assert.rejects(verify(wrong, opening), { kind: "invalid-pass" });
  await assert.rejects(verify(pass, "another"), { kind: "invalid-pass" });
  await assert.rejects(verify(pass, ""), TypeError);
  const unreachable = createPassVerifier({ baseUrl: `http://127.0.0.1:${await freePort()}` });
  await assert.rejects(unreachable(pass, opening), { kind: "keys-unavailable" });
  t.mock.timers.enable({ apis: ["Date"], now: expiresAt.getTime() + 10_000 });
  await assert.rejects(verify(pass, opening), { kind: "expired-pass" });
});

test("the typed client sends its credential together with the caller's headers", async (t) => {
  const echo = await listen((request, response) => response.end(JSON.stringify(request.headers)));
  t.after(echo.close);
  for (const headers of [{ "x-request-id": "17" }, new Headers({ "x-request-id": "17" })]) {
    const { data } = await createClient({ baseUrl: echo.base, credential: "key", headers }).GET("/v1/console");
    const { authorization, "x-request-id": requestId } = /** @type {any} */ (data);
    assert.deepEqual([authorization, requestId], ["Bearer key", "17"]);
  }
});
