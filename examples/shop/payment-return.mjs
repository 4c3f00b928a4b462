// @ts-check
// Where a buyer goes after the payment. Payment apps often return in another browser, which knows nothing of the
// purchase, so the result depends only on the order.

import { readFileSync } from "node:fs";
import { UsherError } from "usher-client/server";
import { Reply } from "./http.mjs";

/** The provider knows the return address, so it leads to the ticket only for this long after the booking. */
const RETURN_VALID_MS = 3_600_000;
const TEMPLATE = readFileSync(new URL("payment-return.html", import.meta.url), "utf8");

const MESSAGES = {
  waiting: { title: "Waiting for your payment", text: "Your ticket appears here as soon as the payment has arrived." },
  paid: { title: "Your payment has arrived", text: "Your ticket appears here in a moment. Do not pay again." },
  unbooked: { title: "Your seats could not be booked", text: "We refund what you have paid." },
  cancelled: { title: "Your booking was cancelled", text: "We refund what you have paid." },
  elsewhere: {
    title: "Your order is paid",
    text: "This link no longer shows the ticket. Use the browser in which you chose your seats, or ask the box office.",
  },
};

const escapeHtml = (/** @type {string} */ text) => text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
const redirect = (/** @type {string} */ location) => new Reply(303, { location });

/**
 * @param {keyof typeof MESSAGES} name
 * @param {string} openingUrl
 */
function messagePage(name, openingUrl) {
  /** @type {Record<string, string>} */
  const values = { ...MESSAGES[name], openingUrl };
  const page = TEMPLATE.replace(/\{(\w+)\}/g, (_, key) => escapeHtml(values[key]));
  return new Reply(200, name === "waiting" || name === "paid" ? { refresh: "3" } : {}, Buffer.from(page));
}

/**
 * @param {import("./orders.mjs").Order} order
 * @param {string} openingUrl
 * @param {import("usher-client/server").Merchant} usher
 */
async function redirectToTicket(order, openingUrl, usher) {
  if (Date.now() > (order.bookedAtMs ?? 0) + RETURN_VALID_MS) return messagePage("elsewhere", openingUrl);
  try {
    const { code } = await usher.doorCode(order);
    return redirect(`${openingUrl}#ticket=${code}`);
  } catch (error) {
    if (!(error instanceof UsherError)) throw error;
    if (error.kind === "booking-cancelled") return messagePage("cancelled", openingUrl);
    console.error(`cannot get the door code of booking ${order.booking}: ${error}`);
    return messagePage(error.isRetryable ? "paid" : "elsewhere", openingUrl);
  }
}

/**
 * @param {import("./orders.mjs").Order} order An order that has just been checked against the provider.
 * @param {string} openingUrl The page on which the visitor queues and chooses seats.
 * @param {import("usher-client/server").Merchant} usher
 * @returns {Promise<Reply>}
 */
export async function replyToReturn(order, openingUrl, usher) {
  switch (order.state) {
    case "open":
      return redirect(`${openingUrl}#payment=cancelled`);
    case "ending":
    case "declined":
      return redirect(`${openingUrl}#payment=${order.result ?? (order.slow ? "failed" : "declined")}`);
    case "reserving":
    case "charging":
    case "paying":
    case "confirming":
    case "closing":
    case "pending":
      return messagePage("waiting", openingUrl);
    case "paid":
    case "unbooked":
      return messagePage(order.state, openingUrl);
    case "booked":
      return redirectToTicket(order, openingUrl, usher);
  }
}
