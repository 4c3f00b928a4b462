// @ts-check
// Imports and copies showings in a published opening.

import { ApiError, errorMessage } from "../shell/api-client.js";
import { html } from "../widgets/markup.js";
import { formatDateTime, number } from "../localization/localization.js";
import { PublishedHalls } from "./published-halls.js";
import { rememberBands } from "../prices/remembered-bands.js";
import { messages } from "./messages/schedule.messages.js";
import { units } from "../localization/messages/units.messages.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("./schedule-preview.js").ScheduleLine} ScheduleLine
 * @typedef {{method: string, path: string, body: unknown}} Request
 */

const MAX_CONCURRENT_REQUESTS = 6;
/** The fields sent for a new showing. A copy does not inherit `external_id`, which identifies one performance. */
const NEW_SHOWING_FIELDS = [
  "title",
  "titles",
  "starts_at",
  "ends_at",
  "time_zone",
  "plan",
  "venue",
  "region",
  "prices",
];

/** @param {ScheduleLine} line @returns {Request} */
function showingRequest({ change, showing, fields = [] }) {
  /** @type {Record<string, unknown>} */
  const values = { cancelled: false, ...showing };
  const path = `/showings/${showing.showing}`;
  if (change === "removed") return { method: "PATCH", path, body: { cancelled: true } };
  // A removed field is sent as `{}`, which clears it. Only `titles` and `prices` can be removed.
  if (change === "changed")
    return { method: "PATCH", path, body: Object.fromEntries(fields.map((name) => [name, values[name] ?? {}])) };
  return { method: "PUT", path, body: Object.fromEntries(NEW_SHOWING_FIELDS.map((name) => [name, values[name]])) };
}

/** Sends groups of requests (`stages`) in order, and stops at the first failure. Returns whether all succeeded.
 * @param {Shell} shell @param {string} opening Stays the same if the user selects another one meanwhile
 * @param {Request[][]} stages */
async function sendAll(shell, opening, stages) {
  const query = shell.reason.trim() && `?${new URLSearchParams({ reason: shell.reason.trim() })}`;
  const total = number(stages.flat().length);
  let sent = 0;
  const send = async (/** @type {Request} */ { method, path, body }) => {
    const { as_of: asOf } = await shell.desk.command(method, `/v1/openings/${opening}${path}${query}`, body);
    shell.saw(opening, asOf);
    sent += 1;
  };
  for (const requests of stages) {
    while (requests.length > 0) {
      shell.tell(messages.savingProgress(number(sent), total));
      // Send the last request alone, so that its `as_of` is the newest. Later reads wait for that log position.
      const count = Math.max(1, Math.min(MAX_CONCURRENT_REQUESTS, requests.length - 1));
      const results = await Promise.allSettled(requests.splice(0, count).map(send));
      const error = results.find((result) => result.status === "rejected")?.reason;
      if (!error) continue;
      if (!(error instanceof ApiError)) throw error;
      shell.tell(messages.partlySaved(number(sent), total, errorMessage(error)), true);
      return false;
    }
  }
  shell.reason = "";
  return true;
}

/** @param {Shell} shell @returns {import("./schedule-preview.js").ScheduleTarget} */
export function publishedTarget(shell) {
  const { opening } = shell;
  const halls = new PublishedHalls(shell);
  const zone = shell.zone ?? new Intl.DateTimeFormat().resolvedOptions().timeZone;
  /** @returns {Promise<import("../shell/shell.js").Showing[]>} */
  const showings = async () => (await shell.fresh("/showings")).showings;
  return {
    zone,
    isDraft: false,
    showings,
    hallOf: ({ venue, hall, plan }) => JSON.stringify([venue ?? "", hall ?? plan]),
    async describe() {
      const [current, sales] = await Promise.all([showings(), shell.fresh("/sales")]);
      /** @type {[string, number][]} */
      const taken = sales.showings.map((/** @type {any} */ { showing, booked, held }) => [showing, booked + held]);
      const sold = Object.fromEntries(taken.filter(([, seats]) => seats > 0));
      const bookings = Object.fromEntries(sales.showings.map((/** @type {any} */ it) => [it.showing, it.bookings]));
      return {
        programme: { halls: await halls.describe(current), showings: current, sold, bookings },
        zone: current.some((showing) => showing.time_zone) ? undefined : zone,
      };
    },
    remedies: ({ lines, newHalls, faults }, checkAgain) => [
      halls.newHallForms(newHalls, checkAgain),
      halls.bandsEditor(
        lines.map(({ showing }) => showing),
        faults.some(({ cause }) => cause === "unpriced-band" || cause === "unpriced-hall"),
        checkAgain,
      ),
    ],
    reset: () => halls.added.clear(),
    notes(changes) {
      const { closes_at: closesAt } = shell.status;
      const outlastsSale = changes.some(({ showing }) => Date.parse(showing.starts_at) > Date.parse(closesAt));
      return outlastsSale && html("p", {}, messages.saleEndsEarlier(formatDateTime(closesAt, zone)));
    },
    async apply(lines) {
      const [removed, changed, added] = ["removed", "changed", "new"].map((kind) =>
        lines.filter(({ change }) => change === kind),
      );
      const plans = [...halls.added]
        .filter(([id]) => added.some(({ showing }) => showing.plan === id))
        .map(([id, { plan }]) => ({ method: "PUT", path: `/plans/${id}`, body: plan }));
      await rememberBands(opening, halls.bands());
      // Cancel first, to leave a visitor the least time to book a showing that was just found unsold.
      const stages = [removed.map(showingRequest), plans, changed.map(showingRequest), added.map(showingRequest)];
      if (await sendAll(shell, opening, stages))
        shell.tell(messages.saved(units.showings(removed.length + changed.length + added.length)));
      void shell.refresh();
    },
  };
}
