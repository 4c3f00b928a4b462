// @ts-check
// Sells seats as visitors buy them: join, enter, hold two seats, and book.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { Agent, request } from "node:http";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { MERCHANT_KEY, newCredentials, seededRandom } from "../../web/tests/support/index.mjs";
import { CONCERT, ROWS, SEATS_PER_ROW, SHOWINGS_PER_VENUE, range, venueName } from "./installation.mjs";

/**
 * @import { Installation } from "./installation.mjs"
 * @typedef {{opening: string, showing: string, seats: string[]}} Wish
 * @typedef {{ticket: string, secret: string, booking: string, reference: string, seats: string[]}} Purchase
 */

const BUYERS = 128;
const MAX_ATTEMPTS = 100;
const agent = new Agent({ keepAlive: true });

/** Uses `node:http`, because `fetch` costs more CPU time than usher does.
 * @param {string} method @param {string} url @param {string} key @param {object} [body]
 * @returns {Promise<{status: number, body: string}>} */
export const send = (method, url, key, body) =>
  new Promise((resolve, reject) => {
    const headers = { "content-type": "application/json", ...(key && { authorization: `Bearer ${key}` }) };
    const sent = request(url, { method, agent, headers }, (response) => {
      text(response).then((all) => resolve({ status: response.statusCode ?? 0, body: all }), reject);
    });
    sent.on("error", reject).end(body && JSON.stringify(body));
  });

/** Retries as a page does: after an overload, and until the visitor is admitted.
 * @param {string} url @param {string} key @param {object} [body] */
async function put(url, key, body) {
  for (let attempt = 1; ; attempt++) {
    const response = await send("PUT", url, key, body);
    if (response.status < 300) return response.body;

    const isTemporary = [429, 503].includes(response.status) || url.endsWith("/entry");
    assert.ok(isTemporary && attempt < MAX_ATTEMPTS, `${url}: ${response.body}`);
    await sleep(20 * attempt);
  }
}

/** @param {Installation} chain @param {Wish} wish @returns {Promise<Purchase>} */
export async function buy({ service }, { opening, showing, seats }) {
  const base = `${service.commands[0]}/v1/openings/${opening}`;
  const { ticket, secret } = newCredentials();
  const hold = randomUUID();
  const booking = randomUUID();

  await put(`${base}/tickets/${ticket}`, "", {});
  await put(`${base}/tickets/${ticket}/entry`, secret);
  await put(`${base}/holds/${hold}`, secret, { showing, seats });
  const booked = await put(`${base}/bookings/${booking}`, MERCHANT_KEY, { hold, payment_reference: `pay-${booking}` });
  return { ticket, secret, booking, seats, reference: JSON.parse(booked).reference };
}

/** Returns each showing's last purchase. @param {Installation} chain @param {Wish[]} wishes */
export async function buyAll(chain, wishes) {
  /** @type {Map<string, Purchase>} */
  const purchases = new Map();
  const remaining = wishes.values();

  await Promise.all(
    range(BUYERS).map(async () => {
      for (const wish of remaining) purchases.set(wish.showing, await buy(chain, wish));
    }),
  );
  return purchases;
}

/** Every pair of neighbouring seats in a hall. */
export const seatPairs = () =>
  ROWS.flatMap((row) => range(SEATS_PER_ROW / 2).map((pair) => [1, 2].map((nth) => `${row}${2 * pair + nth}`)));

/** Every pair of seats of the concert at these venues, in random order. @param {number[]} venues */
export function concertWishes(venues) {
  const random = seededRandom(1);
  const showings = venues.flatMap((venue) => range(SHOWINGS_PER_VENUE).map((slot) => `${venueName(venue)}-${slot}`));

  return showings
    .flatMap((showing) =>
      seatPairs().map((seats) => ({ opening: CONCERT, showing, seats, order: random.below(2 ** 32) })),
    )
    .sort((a, b) => a.order - b.order);
}
