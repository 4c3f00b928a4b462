// @ts-check
// Imports and copies showings in a published opening.

import { ApiError, errorMessage } from "../shell/api-client.js";
import { number } from "../localization/localization.js";
import { problemKind } from "../localization/problems.js";
import { explainOlderInstance } from "./programme-checks.js";
import { extendSale, extensionButton } from "./sale-end.js";
import { isChange } from "./schedule-preview.js";
import { groupBy } from "../widgets/group-by.js";
import { PublishedHalls } from "./published-halls.js";
import { rememberBands } from "../prices/remembered-bands.js";
import { messages } from "./messages/schedule.messages.js";
import { units } from "../localization/messages/units.messages.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("./programme-checks.js").PlannedRequest} Request
 */

const MAX_CONCURRENT_REQUESTS = 6;

/** Sends groups of requests (`stages`) in order, and stops at the first failure. Returns whether all succeeded.
 * @param {Shell} shell @param {string} opening Stays the same if the user selects another one meanwhile
 * @param {Request[][]} stages */
async function sendAll(shell, opening, stages) {
  const query = shell.reason.trim() && `?${new URLSearchParams({ reason: shell.reason.trim() })}`;
  const total = number(stages.flat().length);
  let sent = 0;
  const send = async (/** @type {Request} */ { method, path, body }) => {
    const { as_of: asOf } = await shell.desk
      .command(method, `/v1/openings/${opening}${path}${query}`, body)
      .catch(explainOlderInstance);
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
      const cause = problemKind(error.document) === "seats-taken" ? messages.justSold : errorMessage(error);
      shell.tell(messages.partlySaved(number(sent), total, cause), true);
      return false;
    }
  }
  shell.reason = "";
  return true;
}

/** @param {Shell} shell @returns {import("./schedule-preview.js").ScheduleTarget} */
export function publishedTarget(shell) {
  const { opening, selected } = shell;
  const halls = new PublishedHalls(shell);
  const zone = shell.zone ?? new Intl.DateTimeFormat().resolvedOptions().timeZone;
  /** @returns {Promise<import("../shell/shell.js").Showing[]>} */
  const showings = async () => (await selected.fresh("/showings")).showings;
  return {
    opening,
    zone,
    isDraft: false,
    hallOf: ({ venue, hall, plan }) => JSON.stringify([venue ?? "", hall ?? plan]),
    async describe() {
      const [current, sales] = await Promise.all([showings(), selected.fresh("/sales")]);
      /** @type {[string, number][]} */
      const taken = sales.showings.map((/** @type {any} */ { showing, booked, held }) => [showing, booked + held]);
      const sold = Object.fromEntries(taken.filter(([, seats]) => seats > 0));
      const bookings = Object.fromEntries(sales.showings.map((/** @type {any} */ it) => [it.showing, it.bookings]));
      return {
        programme: {
          halls: await halls.describe(current),
          showings: current,
          sold,
          bookings,
          closes_at: selected.status.closes_at,
        },
        zone: current.some((showing) => showing.time_zone) ? undefined : zone,
      };
    },
    remedies: ({ lines, newHalls, faults, warnings }, checkAgain) => [
      halls.newHallForms(newHalls, checkAgain),
      halls.bandsEditor(
        lines.map(({ showing }) => showing),
        faults.some(({ cause }) => cause === "unpriced-band" || cause === "unpriced-hall") ||
          warnings.some(({ kind }) => kind === "outdated-band"),
        checkAgain,
      ),
    ],
    reset: () => halls.added.clear(),
    extension: (later, checkAgain) =>
      selected.status.state !== "closed" &&
      extensionButton(later, selected.status.rules, (end) => extendSale(shell, selected, end).then(checkAgain)),
    async apply({ lines, requests }) {
      await rememberBands(opening, halls.bandsToRemember());
      const complete = requests.map((request) =>
        request.plan ? { ...request, body: halls.added.get(request.plan)?.plan } : request,
      );
      if (await sendAll(shell, opening, [...groupBy(complete, ({ stage }) => stage).values()]))
        shell.tell(messages.saved(units.showings(lines.filter(isChange).length)));
      void shell.refresh();
    },
  };
}
