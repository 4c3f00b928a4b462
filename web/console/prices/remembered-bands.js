// @ts-check
// Stores an opening's price bands in this browser, so that the next schedule import needs no price table. The server
// stores only each showing's prices. Storage errors are ignored, because the console then asks for the bands again.

import { putStored, listStored } from "../shell/storage.js";

/** @typedef {Record<string, Record<string, import("./fares.js").Prices>>} BandsByPlan */

const keyOf = (/** @type {string} */ opening) => `bands/${opening}/`;

/** @param {string} opening @returns {Promise<BandsByPlan>} */
export const recallBands = async (opening) => (await listStored(keyOf(opening)).catch(() => []))[0] ?? {};

/** Replaces the bands of the given plans. @param {string} opening @param {BandsByPlan} bands */
export const rememberBands = async (opening, bands) =>
  putStored(keyOf(opening), { ...(await recallBands(opening)), ...bands }).catch(() => null);
