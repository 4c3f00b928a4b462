// @ts-check
// Operator and visitor requests to the HTTP API.

import { createHash, randomBytes, randomUUID } from "node:crypto";
import { once } from "node:events";
import { request } from "node:http";
import { json } from "node:stream/consumers";
import { KEY as OPERATOR_KEY, MERCHANT_KEY } from "../service.mjs";
import { waitUntil } from "./wait.mjs";

/** @typedef {import("../service.mjs").Service} Service */
/** @typedef {{showing?: string, types?: Record<string, string>}} HoldOptions */

/**
 * Reads an opening's resource as an operator until it exists and satisfies `predicate`, and returns its JSON.
 * @param {Service} service @param {string} opening @param {(body: any) => unknown} [predicate]
 */
export async function pollOpening(service, opening, path = "", predicate = () => true) {
  // The views can have a new opening before they have its showings.
  const asOf = path === "/showings" && service.scheduledAsOf.get(opening);
  const url = `${service.base}/v1/openings/${opening}${path}${asOf ? `?after=${asOf}` : ""}`;
  const headers = { authorization: `Bearer ${OPERATOR_KEY}` };
  /** @type {any} */
  let body;
  await waitUntil(
    () => `${url} is as expected; it is ${JSON.stringify(body)}`,
    async () => {
      const response = await fetch(url, { headers });
      body = await response.json();
      return response.ok && predicate(body);
    },
    50,
  );
  return body;
}

/** @type {(service: Service, opening: string, path: string, state: string) => Promise<any>} */
export const waitForState = (service, opening, path, state) =>
  pollOpening(service, opening, path, (body) => body.state === state);

/** Reads a path under /v1/openings/ once, without credentials. @param {Service} service @param {string} path */
export const getJson = async (service, path) => (await fetch(`${service.base}/v1/openings/${path}`)).json();

/** @param {Service} service @param {string} name @param {string} role @param {string[]} [prefixes] */
export async function createApiKey(service, name, role, prefixes) {
  const headers = { authorization: `Bearer ${OPERATOR_KEY}`, "content-type": "application/json" };
  const body = JSON.stringify({ name, role, prefixes });
  return (await (await fetch(`${service.base}/v1/keys`, { method: "POST", headers, body })).json()).key;
}

/** Checks guests in at a showing's door, whatever the time and even if they have not paid. Returns the check-in's path.
 * @param {Service} service @param {string} opening @param {object} arrival `showing` defaults to "evening"
 * @param {string} [key] */
export async function admitGuests(service, opening, arrival, key) {
  const path = `${opening}/check-ins/${randomUUID()}`;
  await service.operate("PUT", `${path}?unpaid=admit`, { showing: "evening", ...arrival }, key);
  return path;
}

/** A new visitor's secret, and the queue ticket that is derived from it. */
export function newCredentials() {
  const bytes = randomBytes(32);
  return { secret: bytes.toString("base64url"), ticket: createHash("sha256").update(bytes).digest("hex") };
}

/** An API client for a new visitor who has not joined yet. @param {Service} service @param {string} opening */
export function visitorClient(service, opening) {
  const { secret, ticket } = newCredentials();
  /** @type {(method: string, path: string, body?: object) => Promise<any>} */
  const send = (method, path, body) => service.operate(method, `${opening}/${path}`, body, secret);
  return { secret, ticket, send };
}

/** Joins as a new visitor, and returns their API client and the log position of the join (`asOf`).
 * @param {Service} service @param {string} opening @param {object} [body] */
export async function joinQueue(service, opening, body) {
  const client = visitorClient(service, opening);
  return { ...client, asOf: (await client.send("PUT", `tickets/${client.ticket}`, body)).as_of };
}

/**
 * Joins from `address`, sent as X-Forwarded-For, which usher trusts from a loopback peer. The result's `outcome` is
 * "joined" or the problem type. Uses node:http because `fetch` costs several times as much per request.
 * @param {Service} service @param {string} opening @param {string} address @param {string} [claim]
 */
export async function joinFrom(service, opening, address, claim) {
  const client = visitorClient(service, opening);
  const headers = { "x-forwarded-for": address, "content-type": "application/json" };
  const url = `${service.base}/v1/openings/${opening}/tickets/${client.ticket}`;
  const [response] = await once(request(url, { method: "PUT", headers }).end(JSON.stringify({ claim })), "response");
  const body = /** @type {any} */ (await json(response));
  return { ...client, body, outcome: response.statusCode === 201 ? "joined" : body.type.split(":").at(-1) };
}

/** Waits for the visitor's admission, enters the seat window, and creates a hold. Returns the hold's id.
 * @param {Service} service @param {string} opening @param {ReturnType<typeof visitorClient>} client
 * @param {object} body */
export async function enterAndHold(service, opening, { ticket, send }, body) {
  await waitForState(service, opening, `/tickets/${ticket}`, "admitted");
  await send("PUT", `tickets/${ticket}/entry`);
  const hold = randomUUID();
  await send("PUT", `holds/${hold}`, body);
  return hold;
}

/** @param {Service} service @param {string} opening @param {string[]} seats @param {HoldOptions} [options] */
export async function joinAndHold(service, opening, seats, { showing = "evening", types } = {}) {
  const client = await joinQueue(service, opening);
  return { ...client, hold: await enterAndHold(service, opening, client, { showing, seats, ticket_types: types }) };
}

/** Books `seats` for a new visitor. With a `payment` reference the merchant confirms the hold, otherwise the visitor.
 * @param {Service} service @param {string} opening @param {string[]} seats
 * @param {HoldOptions & {payment?: string}} [options] */
export async function joinAndBook(service, opening, seats, { payment, ...options } = {}) {
  const { ticket, secret, send, hold } = await joinAndHold(service, opening, seats, options);
  const [path, body] = [`${opening}/bookings/${randomUUID()}`, { hold, payment_reference: payment ?? "none" }];
  return { ticket, send, ...(await service.operate("PUT", path, body, payment ? MERCHANT_KEY : secret)) };
}
