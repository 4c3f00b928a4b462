// @ts-check
// A shop that sells seats through usher: its settings, routes and timers. usher's docs/integrate/shop.md explains the
// procedure.

import { createHash, randomUUID } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { UsherError, VerificationError, createMerchant, createWebhookVerifier } from "usher-client/server";
import { HttpError, parseFields, serve } from "./http.mjs";
import { Orders } from "./orders.mjs";
import { replyToReturn } from "./payment-return.mjs";
import { DISCOUNTS, discountedAmounts, formatMoney, totalOf } from "./prices.mjs";
import { CARDS, Provider } from "./provider.mjs";
import { REPORTING_MARGIN_MS, Settlement, currentHold, transferDeadlineMs } from "./settlement.mjs";
import { Waitlist } from "./waitlist.mjs";

/** @typedef {import("./http.mjs").Incoming} Incoming */

const {
  USHER = "http://127.0.0.1:8080",
  RETURN_URL = `${USHER}/openings/{opening}`,
  // The shop's public address. By default, the one that it listens on.
  SHOP_URL,
  MERCHANT_KEY,
  WEBHOOK_SECRET,
  PORT = "3000",
  DATA_DIR = "data",
  RETRY_MS = "2000",
} = process.env;
const retryIntervalMs = Number(RETRY_MS);
if (!MERCHANT_KEY || !WEBHOOK_SECRET || !(retryIntervalMs > 0)) {
  console.error("Set MERCHANT_KEY and WEBHOOK_SECRET. RETRY_MS, if set, must be a positive number.");
  process.exit(2);
}
/**
 * The time allowed for a bank transfer. This time plus `REPORTING_MARGIN_MS` must not exceed the policy's
 * `max_payment_s`.
 */
const BANK_TRANSFER_MS = 3_600_000;
/** Each tab in which the buyer opens the payment page has its own pass. */
const MAX_PASSES_PER_ORDER = 8;
/** How long a returning buyer waits for the provider and usher, before getting a page that reloads itself. */
const RETURN_WAIT_MS = 3_000;
const UUID_PATTERN = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;
const OPENING_ID_PATTERN = /^[a-z0-9][a-z0-9-]{0,63}$/;
const JWT_PATTERN = /^[\w-]+\.[\w-]+\.[\w-]+$/;
const TICKET_ID_PATTERN = /^[0-9a-f]{64}$/;
const EMAIL_PATTERN = /^[^\s@\p{C}]{1,64}@[^\s@\p{C}]{1,189}$/u;
const PROVIDER_ID_PATTERN = /^[!-~]{1,255}$/;
/** `hosted` leads to the provider's page. A test card stands for a card that the buyer has saved at the provider. */
const PAYMENT_METHODS = ["hosted", "transfer", ...CARDS];
const DISCOUNT_CODES = [...DISCOUNTS.keys()];

const orders = new Orders(join(DATA_DIR, "orders.db"));
const provider = new Provider(join(DATA_DIR, "provider.db"));
const waitlist = new Waitlist(join(DATA_DIR, "waitlist.db"));
// Turn off the SDK's retries: the shop has its own, which continue after a restart.
const usher = createMerchant({ baseUrl: USHER, key: MERCHANT_KEY, attempts: 1 });
const settlement = new Settlement(orders, usher, provider);
const verifyWebhook = createWebhookVerifier({ secret: WEBHOOK_SECRET });
const paymentPage = readFileSync(new URL("shop.html", import.meta.url));
const providerPage = readFileSync(new URL("provider.html", import.meta.url));
const waitlistPage = readFileSync(new URL("waitlist.html", import.meta.url));

/** The page on which the visitor queues and chooses seats. @param {string} opening */
const returnUrl = (opening) => RETURN_URL.replaceAll("{opening}", opening);

/** Where a buyer returns from the provider. Never give a provider the ticket's link. @param {string} reference */
const orderUrl = (reference) => `${SHOP_URL ?? baseUrl}/return?order=${reference}`;

/** @param {string} reference */
function requireOrder(reference) {
  const order = orders.get(reference);
  if (!order) throw new HttpError(404, "There is no such order");
  return order;
}

/**
 * @param {import("./orders.mjs").Order} order
 * @param {string} discount
 */
function quote(order, discount) {
  const sum = formatMoney(totalOf(order.state === "open" ? discountedAmounts(order.items, discount) : order.paid));
  return { ...publicOrderView(order), sum, names: order.items.map(({ name }) => name) };
}

/**
 * Locks the hold's seats and quotes their price. Seats and prices come from usher, never from the browser.
 * @param {Incoming} request
 */
async function checkout(request) {
  const { pass, discount, ...ids } = parseFields(request, {
    opening: OPENING_ID_PATTERN,
    hold: UUID_PATTERN,
    payment: UUID_PATTERN,
    pass: JWT_PATTERN,
    discount: DISCOUNT_CODES,
  });
  // A pass expires within a minute. Once usher has accepted it, it identifies the buyer for this order.
  const passHash = createHash("sha256").update(pass).digest("base64url");
  const earlier = orders.findByPayment(ids);
  const ownOrder = earlier?.passes?.includes(passHash) ? earlier : undefined;
  if (ownOrder && ownOrder.state !== "open") return quote(ownOrder, discount);
  const hold = await (ownOrder ? currentHold(usher, ownOrder) : usher.startPayment(ids, pass)).catch((error) => {
    throw error instanceof UsherError && !error.isRetryable
      ? new HttpError(error.status, error.problem.title ?? "Refused")
      : error;
  });
  if (hold.state !== "live" || !hold.paying) throw new HttpError(409, "This payment is over");
  const items = hold.places.map(({ seat, zone, row, number, row_label, seat_label, ticket_type, price }) => {
    if (!price) throw new HttpError(409, "A seat has no price");
    const name = [zone, row_label ?? (row && `row ${row}`), seat_label ?? `seat ${number || seat}`, ticket_type]
      .filter(Boolean)
      .join(", ");
    return { seat, name, price };
  });
  const order = orders.create({ ...ids, items, paid: discountedAmounts(items, "") });
  const passes = [...(order.passes ?? []), passHash].slice(-MAX_PASSES_PER_ORDER);
  if (!ownOrder) orders.update(order, { state: order.state, passes });
  return { ...quote(order, discount), expires_at: hold.expires_at };
}

/**
 * Stores the final amounts and starts the charge. A repeated request for the same order changes nothing.
 * @param {Incoming} request
 */
async function pay(request) {
  const { reference, card, discount } = parseFields(request, {
    reference: UUID_PATTERN,
    card: PAYMENT_METHODS,
    discount: DISCOUNT_CODES,
  });
  const order = requireOrder(reference);
  if (order.state === "open") {
    // A bank transfer needs a new payment id, because the order's first payment was started without a deadline.
    const payBy = new Date(Date.now() + BANK_TRANSFER_MS + REPORTING_MARGIN_MS).toISOString();
    const slow = card === "transfer" ? { payment: randomUUID(), pay_by: payBy } : undefined;
    orders.update(order, {
      state: slow ? "reserving" : "charging",
      card,
      slow,
      returnUrl: orderUrl(reference),
      paid: discountedAmounts(order.items, discount),
    });
  }
  await settlement.advance(order);
  const updated = requireOrder(reference);
  if (updated.state === "open") throw new HttpError(409, "These seats cannot be kept for a bank transfer");
  // Make the visitor retry, so that they do not leave the page before the bank transfer's details are available.
  if (updated.slow && ["reserving", "charging", "confirming"].includes(updated.state))
    throw new HttpError(503, "Try again in a moment");
  return publicOrderView(updated);
}

/**
 * Returns the order fields that the visitor may see.
 * @param {import("./orders.mjs").Order} order
 */
function publicOrderView({ reference, state, slow, paymentUrl }) {
  return {
    reference,
    state,
    back: orderUrl(reference),
    pay_at: state === "paying" ? paymentUrl : null,
    transfer_by: slow && state === "pending" ? new Date(transferDeadlineMs(slow)) : null,
  };
}

/**
 * Handles a buyer's return from the payment. The result is fetched from the provider, never read from the URL.
 * @param {Incoming} request
 */
async function handleReturn({ query }) {
  const order = requireOrder(query.get("order") ?? "");
  const paymentKey = query.get("paymentKey") ?? "";
  // A buyer who brings nothing to confirm has either paid already or given up.
  if (order.state === "paying")
    orders.update(
      order,
      PROVIDER_ID_PATTERN.test(paymentKey) ? { state: "confirming", paymentKey } : { state: "closing" },
    );

  await Promise.race([settlement.advance(order), sleep(RETURN_WAIT_MS)]);
  return replyToReturn(requireOrder(order.reference), returnUrl(order.opening), usher);
}

/**
 * Handles the provider's callback about a payment or a refund. Only the order's id is read from it, and the rest is
 * fetched from the provider, so a forged or repeated callback has no effect.
 * @param {Incoming} request
 */
function handleProviderCallback(request) {
  const order = orders.get(parseFields(request, { reference: PROVIDER_ID_PATTERN }).reference);
  if (order) void settlement.advance(order);
}

/** @param {Incoming} request */
async function addContact(request) {
  const { email, ...visitor } = parseFields(request, {
    opening: OPENING_ID_PATTERN,
    ticket: TICKET_ID_PATTERN,
    email: EMAIL_PATTERN,
  });
  const { state, number } = await usher.queueTicket(visitor).catch((error) => {
    throw error instanceof UsherError && error.status === 404
      ? new HttpError(404, "There is no such queue ticket")
      : error;
  });
  // If the visitor is no longer waiting, no address is stored: usher's page shows their current state.
  if (state === "waiting" && !waitlist.add({ ...visitor, number: number ?? null, email }))
    throw new HttpError(409, "This queue ticket has too many addresses");
  return { back: returnUrl(visitor.opening) };
}

/**
 * Notifies an admitted visitor. Replace `console.log` with your mail service. The link contains no credentials, so it
 * works only in the browser that joined the queue.
 * @param {{opening: string, ticket: string, number: number, enter_by: string, venue?: string | null, venue_name?: string | null,
 *   seats?: number | null}} admitted It has a `venue` and `seats` if the visitor has waited for a cinema.
 */
function notifyAdmitted(admitted) {
  const { opening, enter_by: enterBy, venue, venue_name: venueName, seats } = admitted;
  const news = venue
    ? `${seats === 1 ? "A seat is" : `${seats} seats are`} set aside for you at ${venueName ?? venue}.`
    : "It is your turn.";
  const send = async (/** @type {string} */ email) => {
    console.log(
      `mail to ${email}: ${news} Open ${returnUrl(opening)} in the browser that you last queued with, by ${enterBy}.`,
    );
  };

  waitlist.follow(admitted);
  return venue ? waitlist.notifyOfCall(admitted, send) : waitlist.notify(admitted, send);
}

/**
 * Handles usher's webhooks. A refund is stored before responding and paid afterwards, because a slow response would
 * delay the opening's next webhook.
 * @param {Incoming} request
 */
async function handleUsherWebhook({ text, headers }) {
  let event;
  try {
    event = verifyWebhook(text, headers);
  } catch (error) {
    throw error instanceof VerificationError ? new HttpError(401, "Invalid signature") : error;
  }
  if (event.type === "visitor.admitted") return notifyAdmitted(event.data);
  if (event.type !== "refund.due" && event.type !== "booking.cancelled") return;
  const { opening, booking, refund } = event.data;
  const order = refund && settlement.recordRefund(opening, { booking, refund });
  if (order) void settlement.advance(order);
}

/** These routes have no authentication. Remove them, or put your staff login in front. */
const demoRoutes = {
  "GET /orders": () =>
    orders.all().map((order) => {
      const [total, refunds] = [totalOf(order.paid), orders.refundsOf(order)];
      const refunded = refunds
        .filter(({ state }) => state === "marked" || state === "manual")
        .reduce((sum, { amount }) => sum + (amount ?? 0), 0);
      const state = refunded > 0 && refunded === total.amount ? "paid back" : order.state;
      return Object.assign(order, total, { state, seats: Object.keys(order.paid), refunded, refunds });
    }),
  "GET /hosted": () => providerPage,
  "POST /hosted": (/** @type {Incoming} */ request) => {
    const { session, card } = parseFields(request, { session: PROVIDER_ID_PATTERN, card: [...CARDS, "cancel"] });
    const next = provider.submitPage(session, card);
    if (!next) throw new HttpError(404, "There is no such payment");
    return { next };
  },
  "POST /bank": (/** @type {Incoming} */ request) => {
    const { reference, transfer } = parseFields(request, { reference: UUID_PATTERN, transfer: ["arrives", "fails"] });
    const { charge } = requireOrder(reference);
    if (!charge) throw new HttpError(409, "No transfer is expected");
    provider.settleTransfer(charge, transfer === "arrives");
  },
};

/**
 * @param {number} intervalMs
 * @param {() => Promise<void>} task
 */
async function runPeriodically(intervalMs, task) {
  for (;;) {
    await task().catch(console.error);
    await sleep(intervalMs);
  }
}

const server = serve({
  "GET /pay": () => paymentPage,
  "POST /checkout": checkout,
  "POST /pay": pay,
  "GET /return": handleReturn,
  "GET /waitlist": () => waitlistPage,
  "POST /waitlist": addContact,
  "POST /provider": handleProviderCallback,
  "POST /usher": handleUsherWebhook,
  ...demoRoutes,
});
await once(server.listen(Number(PORT), "127.0.0.1"), "listening");
/** @type {string} */
const baseUrl = `http://127.0.0.1:${/** @type {import("node:net").AddressInfo} */ (server.address()).port}`;
console.log(`the shop is open at ${baseUrl}`);
void runPeriodically(retryIntervalMs, () => settlement.retry());
void runPeriodically(retryIntervalMs * 15, () => settlement.reconcile());
void runPeriodically(3_600_000, async () => waitlist.deleteExpired());
void runPeriodically(1_000, async () => provider.failRefunds());
void runPeriodically(250, () => provider.sendCallbacks(`${baseUrl}/provider`));
