// @ts-check
// A chain's programme in Seoul's time zone, for the start page and the timetable.

import { oneSmallHall, waitUntil } from "../support/index.mjs";

/** @type {Record<string, string>} */
const REGIONS = { Gangnam: "Seoul", Hongdae: "Seoul", Jeju: "Islands" };

/** The date `days` from now. @param {number} days */
export const dateIn = (days) => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10);

/** @param {string} venue @param {string} title @param {number} days @param {number} hour */
export const showingOf = (venue, title, days, hour) => ({
  showing: `${venue.toLowerCase().replaceAll(" ", "-")}-${days}-${hour}`,
  title,
  venue,
  region: REGIONS[venue] ?? "Gyeonggi",
  plan: "small",
  time_zone: "Asia/Seoul",
  starts_at: `${dateIn(days)}T${hour}:00:00+09:00`,
  ends_at: `${dateIn(days)}T${hour + 1}:50:00+09:00`,
});

/** Schedules an opening that is on sale by default, and waits until the lists have it.
 * @param {any} service @param {string} title @param {object[]} showings @param {object} [options]
 * @returns {Promise<string>} */
export async function publish(service, title, showings, options = {}) {
  const halls = { ...oneSmallHall(), showings };
  const opening = await service.schedule({ opensInS: 0, title, policy: { rejoin: true }, halls, ...options });

  const read = async (/** @type {string} */ path) => (await fetch(`${service.base}/v1/${path}`)).json();
  const state = "opensInS" in options ? "scheduled" : "open";
  let status = await read(`openings/${opening}`);
  await waitUntil(`the opening is ${state}`, async () => (status = await read(`openings/${opening}`)).state === state);
  await read(`onsales?after=${status.as_of}`);
  return opening;
}
