// @ts-check
// The requests that make, finish and undo an exchange. The server decides, and repeating one changes nothing.

import { problemKind } from "../localization/problems.js";
import { ApiError } from "../shell/api-client.js";
import { queryString } from "../shell/opening-client.js";

/**
 * @import { Located } from "./exchange-bookings.js"
 * @import { Shell } from "../shell/shell.js"
 * @typedef {{opening: string, booking: string}} NewBooking
 */

/** @param {Shell} shell @param {Located} old @param {NewBooking} target @param {"PUT" | "DELETE"} verb
 * @param {object} [body] @param {string | null} [method] */
async function send(shell, { client, booking }, target, verb, body, method) {
  const path = `/bookings/${booking.booking}/exchanges/${target.booking}${queryString({ method })}`;
  try {
    const { as_of: asOf } = await client.command(verb, path, body, shell.reason);
    shell.reason = "";
    shell.saw(target.opening, asOf);
  } catch (error) {
    // The next screen must show the state that caused the refusal.
    if (error instanceof ApiError && error.document.as_of) client.saw(error.document.as_of);
    throw error;
  }
}

/** @param {Shell} shell @param {Located} old @param {NewBooking} target @param {object} order
 * @param {string | null} [method] */
export const requestExchange = (shell, old, target, order, method) =>
  send(shell, old, target, "PUT", { opening: target.opening, ...order }, method);

/** @param {Shell} shell @param {Located} old @param {NewBooking} target */
export const requestFinish = (shell, old, target) => send(shell, old, target, "PUT", {});

/** @param {Shell} shell @param {Located} old @param {NewBooking} target */
export const requestUndo = (shell, old, target) => send(shell, old, target, "DELETE");

/** Whether an error proves that the exchange has not happened. A reused id means that an earlier attempt did.
 * @param {ApiError} error */
export const isRefusal = ({ status, document }) =>
  [404, 409, 422].includes(status) && problemKind(document) !== "id-reused";
