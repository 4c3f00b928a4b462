// @ts-check
// Reads the published showings of all openings that new showings could collide with.

import { LONG_FILM_MS } from "./occupancy.js";
import { venueKey } from "../hall/same-hall.js";
import { queryString } from "../shell/opening-client.js";
import { groupBy } from "../widgets/group-by.js";

/**
 * @import { QueryParams, Schemas, Shell } from "../shell/shell.js"
 * @typedef {{venue?: string | null, hall: string, starts_at: string, ends_at?: string | null}} Placed
 */

const MAX_CONCURRENT_READS = 6;
/** Firewalls refuse a query of more than 2,048 bytes. */
const MAX_ID_LIST_BYTES = 1_500;

/** @param {Shell} shell @param {QueryParams[]} queries @returns {Promise<Schemas["TimetableOpening"][]>} */
async function readTimetable({ desk, list }, queries) {
  const read = (/** @type {QueryParams} */ query) =>
    desk.read(`/v1/showings${queryString({ ...query, after: list.after })}`);

  const responses = [];
  for (let at = 0; at < queries.length; at += MAX_CONCURRENT_READS)
    responses.push(...(await Promise.all(queries.slice(at, at + MAX_CONCURRENT_READS).map(read))));
  return responses.flatMap(({ openings }) => openings);
}

/** @param {Placed[]} showings All at one venue */
function queryAround(showings) {
  const [{ venue, hall }] = showings;
  const times = showings.flatMap((it) => [it.starts_at, it.ends_at ?? it.starts_at]).map(Date.parse);
  return {
    venue,
    hall: showings.every((it) => it.hall === hall) ? hall : null,
    from: new Date(Math.min(...times) - LONG_FILM_MS).toISOString(),
    to: new Date(Math.max(...times) + LONG_FILM_MS).toISOString(),
  };
}

/** @param {Shell} shell @param {Placed[]} showings */
export const showingsAround = (shell, showings) =>
  readTimetable(shell, [...groupBy(showings, ({ venue }) => venueKey(venue)).values()].map(queryAround));

/** @param {Shell} shell @param {string[]} ids */
export function showingsWithExternalIds(shell, ids) {
  let bytes = 0;
  const lists = groupBy([...new Set(ids)], (id) => {
    bytes += encodeURIComponent(`${id}\n`).length;
    return Math.floor(bytes / MAX_ID_LIST_BYTES);
  });

  const from = new Date(0).toISOString();
  return readTimetable(
    shell,
    [...lists.values()].map((list) => ({ external_id: list.join("\n"), from })),
  );
}
