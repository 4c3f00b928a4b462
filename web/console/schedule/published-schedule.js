// @ts-check
// Imports and copies showings in a published opening.

import { sendRequests } from "./planned-requests.js";
import { offerToOtherOpenings } from "../prices/standard-prices.js";
import { extendSale, extensionButton } from "./sale-end.js";
import { isChange } from "./schedule-preview.js";
import { unpublishedBlocks } from "./stated-halls.js";
import { PublishedHalls } from "./published-halls.js";
import { rememberBands } from "../prices/remembered-bands.js";
import { messages } from "./messages/schedule.messages.js";
import { units } from "../localization/messages/units.messages.js";

/** @typedef {import("../shell/shell.js").Shell} Shell */

/** The errors and warnings that staff resolve with another price table, or by typing a band's prices. */
const PRICE_CAUSES = ["unpriced-band", "unpriced-hall", "incomplete-table", "band-for-other-standard"];
const BAND_WARNINGS = ["outdated-band", "outdated-table", "mistyped-band", "mixed-standards"];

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
    priced: (described) =>
      described.map((hall) => ({
        ...hall,
        isDraft: false,
        inherited: halls.tablePrices(hall)?.inherited,
        later: hall.stated?.standard.later,
        blocks: hall.stated?.blocks ?? unpublishedBlocks(halls.added.get(hall.plan)?.plan),
      })),
    async describe(isOneOff) {
      if (isOneOff !== undefined) await halls.setTablePurpose(isOneOff);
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
          rehearsal: selected.status.rehearsal,
        },
        zone: current.some((showing) => showing.time_zone) ? undefined : zone,
      };
    },
    remedies: ({ lines, newHalls, faults, warnings }, checkAgain) => [
      halls.newHallForms(newHalls, checkAgain),
      halls.bandsEditor(
        lines.map(({ showing }) => showing),
        faults.some(({ cause }) => PRICE_CAUSES.includes(cause)) ||
          warnings.some(({ kind }) => BAND_WARNINGS.includes(kind)),
        checkAgain,
      ),
    ],
    reset: () => halls.added.clear(),
    extension: (later, checkAgain) =>
      selected.status.state !== "closed" &&
      extensionButton(later, selected.status.rules, (end) => extendSale(shell, selected, end).then(checkAgain)),
    async apply({ lines, requests, isOneOff, standardChanges = [] }) {
      if (!isOneOff) await rememberBands(opening, halls.bandsToRemember(standardChanges));
      const complete = requests.map((request) =>
        request.plan ? { ...request, body: halls.added.get(request.plan)?.plan } : request,
      );
      const { length: count } = lines.filter(isChange);
      const done = count > 0 ? messages.saved(units.showings(count)) : messages.hallsSaved;
      if (!(await sendRequests(shell, opening, complete, done))) return false;

      halls.forgetTable();
      await offerToOtherOpenings(shell, selected, standardChanges);
      return true;
    },
  };
}
