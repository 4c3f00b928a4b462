// @ts-check
// Pages through the refunds that are due, and then through the paid ones, as one list.

/**
 * @import { QueryParams, Schemas, Shell } from "../shell/shell.js"
 * @typedef {{refunds: Schemas["ListedRefund"][], total: number | null, next: string | null}} RefundPage
 */

/** @param {RefundPage} page */
const newestFirst = ({ refunds }) =>
  [...refunds].sort((a, b) => Date.parse(b.due_at ?? "") - Date.parse(a.due_at ?? ""));

/** A cursor here is a state, followed by the server's cursor in that state's list.
 * @param {Shell} shell @param {QueryParams} filters @param {number} limit @param {string} [cursor]
 * @returns {Promise<RefundPage>} */
export async function readDueRefundsFirst(shell, filters, limit, cursor) {
  const [, state = "due", position] = /^(\w+):(.*)/.exec(cursor ?? "") ?? [];
  /** @type {(params: QueryParams) => Promise<RefundPage>} */
  const read = (params) => shell.fresh("/refunds", { ...filters, ...params });

  const first = await read({ state, limit, cursor: position });
  const next = first.next && `${state}:${first.next}`;
  if (state === "paid") return { refunds: newestFirst(first), total: null, next };

  // Even a full page needs the number of paid refunds.
  const room = next ? 0 : limit - first.refunds.length;
  const paid = await read({ state: "paid", limit: Math.max(room, 1) });
  const total = cursor ? null : (first.total ?? 0) + (paid.total ?? 0);
  if (room === 0) return { refunds: newestFirst(first), total, next: next ?? (paid.total ? "paid:" : null) };

  return { refunds: [first, paid].flatMap(newestFirst), total, next: paid.next && `paid:${paid.next}` };
}
