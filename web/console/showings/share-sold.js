// @ts-check
// The share of seats that are sold, and the sales figures of chosen showings.

import { groupBy } from "../widgets/group-by.js";
import { html } from "../widgets/markup.js";
import { language } from "../localization/localization.js";

/** @typedef {{free: number, held: number, booked: number}} SeatCounts */

/** The route takes 100 ids, and firewalls refuse a query of more than 2,048 bytes. */
const MAX_IDS_PER_REQUEST = 100;
const MAX_ID_LIST_BYTES = 1_500;

/** Blocked seats and house seats are not on sale, so they do not count. @param {SeatCounts} counts */
export const seatsOnSale = ({ free, held, booked }) => free + held + booked;

/** From 0 to 1. @param {SeatCounts} counts */
export const shareSold = (counts) => counts.booked / Math.max(seatsOnSale(counts), 1);

/** @param {SeatCounts[]} parts @returns {SeatCounts} */
export function sumSeats(parts) {
  const sum = (/** @type {keyof SeatCounts} */ name) => parts.reduce((total, part) => total + part[name], 0);
  return { free: sum("free"), held: sum("held"), booked: sum("booked") };
}

/** Rounds down, so that 100% means every seat. @param {SeatCounts} counts */
export function formatShare(counts) {
  const percent = Math.floor((100 * counts.booked) / Math.max(seatsOnSale(counts), 1));
  return (percent / 100).toLocaleString(language(), { style: "percent" });
}

/** A bar for use beside the share as text. @param {SeatCounts} counts */
export function shareBar(counts, isSoldOut = false) {
  const bar = html("i", { class: isSoldOut ? "share full" : "share" });
  bar.style.setProperty("--share", `${Math.round(100 * shareSold(counts))}%`);
  return bar;
}

/** @param {import("../shell/opening-client.js").OpeningClient} opening @param {string[]} ids
 * @returns {Promise<import("../monitoring/sale-monitor.js").ShowingSales[]>} */
export async function salesOfShowings(opening, ids) {
  let bytes = 0;
  const lists = groupBy(ids, (id) => {
    bytes += Math.max(encodeURIComponent(`${id},`).length, MAX_ID_LIST_BYTES / MAX_IDS_PER_REQUEST);
    return Math.floor(bytes / MAX_ID_LIST_BYTES);
  });

  const responses = await Promise.all(
    [...lists.values()].map((list) => opening.fresh("/sales", { only: list.join() })),
  );
  return responses.flatMap(({ showings }) => showings);
}
