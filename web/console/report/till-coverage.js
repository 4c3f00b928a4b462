// @ts-check
// Says which money the till's totals leave out, so that nobody takes a part for the whole.

import { ignoreApiError } from "../shell/api-client.js";
import { queryString } from "../shell/opening-client.js";
import { localizedTitle } from "../localization/localization.js";
import { shortList } from "../widgets/long-lists.js";
import { html } from "../widgets/markup.js";
import { messages } from "./messages/report.messages.js";

/** @import { Shell, Status } from "../shell/shell.js" */

const MAX_LISTED_OPENINGS = 100;

export class TillCoverage {
  /** By venue, the current openings there that the key does not cover. @type {Map<string, Status[]>} */
  #uncovered = new Map();
  #shell;
  #nameOf;

  /** @param {Shell} shell @param {(venue: string) => string} nameOf Gives the name of the venue with an id */
  constructor(shell, nameOf) {
    this.#shell = shell;
    this.#nameOf = nameOf;
  }

  get #isLimited() {
    return this.#shell.me.prefixes.length > 0;
  }

  /** A key for one cinema has no venue to choose. @param {string} chosen Empty for all venues */
  #venueOf(chosen) {
    const { all } = this.#shell.venue;
    return chosen || (all?.length === 1 ? all[0].venue : "");
  }

  /** Finds the venue's openings that the key does not cover, once. Without a venue, a chain has too many to name.
   * @param {string} chosen */
  async load(chosen) {
    const venue = this.#venueOf(chosen);
    if (!this.#isLimited || !venue || this.#uncovered.has(venue)) return;

    const query = queryString({ venue, current: true, compact: true, limit: MAX_LISTED_OPENINGS });
    /** @type {{openings: Status[]} | null} */
    const page = await this.#shell.desk.read(`/v1/openings${query}`).catch(ignoreApiError);
    // After a failure, the notice still says that other openings are left out, only without their names.
    this.#uncovered.set(venue, page?.openings.filter(({ opening }) => !this.#shell.covers(opening)) ?? []);
  }

  #keyLimitText() {
    const { rights } = this.#shell;
    const quoted = (/** @type {string[]} */ prefixes) => prefixes.map((prefix) => `“${prefix}”`).join(", ");
    if (!rights.hasVenueEntries) return messages.tillPrefixes(quoted(rights.prefixes));

    const parts = [
      messages.tillVenuesInOpenings(
        rights.venues.map((venue) => this.#nameOf(venue)).join(", "),
        quoted(rights.prefixes),
      ),
      ...rights.filters("").map(({ prefixes }) => messages.tillNoVenueInOpenings(quoted(prefixes))),
    ];
    return messages.tillEntries(parts.join("; "));
  }

  /** @param {string} venue Empty for all venues */
  title(venue) {
    if (this.#isLimited) return messages.tillOfSomeOpenings;
    return venue ? messages.tillOfVenue(this.#nameOf(venue)) : messages.till;
  }

  /** @param {string} venue Empty for all venues
   * @param {string} place The chosen place of payment @param {boolean} hasMoneyElsewhere In the other place */
  notices(venue, place, hasMoneyElsewhere) {
    const uncovered = this.#uncovered.get(this.#venueOf(venue)) ?? [];
    const names = shortList(uncovered.map((status) => `${localizedTitle(status)} (${status.opening})`));
    const otherPlace = place === "venue" ? messages.tillWithoutOnline : messages.tillWithoutVenue;

    return [
      names && html("p", { class: "alarm" }, messages.tillLeavesOut(names)),
      this.#isLimited && html("p", {}, this.#keyLimitText()),
      venue && html("p", {}, messages.tillWithoutOtherVenues(this.#nameOf(venue))),
      hasMoneyElsewhere && html("p", {}, otherPlace),
    ];
  }
}
