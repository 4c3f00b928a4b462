// @ts-check
// The hall screen's list of the venue's showings, in all its openings and beginning with today.

import { ignoreApiError } from "../shell/api-client.js";
import { showingKey } from "../shell/venue-showings.js";
import { salesOfShowings } from "../showings/share-sold.js";
import { nextShowings, searchSlot } from "../showings/showing-search.js";
import { groupBy } from "../widgets/group-by.js";
import { html, redraw } from "../widgets/markup.js";
import { formatDateTime, number, showingName } from "../localization/localization.js";
import { messages } from "./messages/hall.messages.js";
import { messages as showingMessages } from "../showings/messages/showings.messages.js";

/**
 * @import { Shell } from "../shell/shell.js"
 * @import { VenueShowing, VenueShowings } from "../shell/venue-showings.js"
 */

/** Each opening's seat counts cost a request, so only the first ones in the list get them. */
const MAX_OTHER_COUNTED_OPENINGS = 2;

/** Scrolls the list to centre its current link. `scrollIntoView` would scroll the page too.
 * @param {HTMLElement} list */
function centreCurrentLink(list) {
  const frame = list.getBoundingClientRect();
  const link = list.querySelector("[aria-current]")?.getBoundingClientRect();
  if (!link) return;
  list.scrollBy(link.x - frame.x - (frame.width - link.width) / 2, link.y - frame.y - (frame.height - link.height) / 2);
}

export class ShowingList {
  #list = html("ul", { "data-showings": true });
  #notice = html("p", { class: "soft", role: "status" });
  /** The free seats of other openings' showings, by `showingKey`. @type {Map<string, number>} */
  #freeSeats = new Map();
  #hasReadOthers = false;
  #shell;
  #showings;
  #openKey;
  #search;

  /** @param {Shell} shell @param {VenueShowings} showings @param {string} showing The id of the open one */
  constructor(shell, showings, showing) {
    this.#shell = shell;
    this.#showings = showings;
    this.#openKey = showingKey({ opening: shell.opening, showing });
    this.#search = searchSlot(shell, () => showings.all);
    this.content = [this.#search.slot, this.#list, this.#notice];
  }

  /** The seat map does not wait for the other openings. */
  refresh() {
    const isFirstRender = this.#list.childElementCount === 0;
    this.#render();
    if (isFirstRender) centreCurrentLink(this.#list);
    void this.#showings.poll.run(() => this.#readOthers());
  }

  get #listed() {
    return nextShowings(this.#shell, this.#showings.all, (showing) => showingKey(showing) === this.#openKey);
  }

  async #readOthers() {
    await this.#showings.read();
    this.#render();
    if (!this.#hasReadOthers) centreCurrentLink(this.#list);
    this.#hasReadOthers = true;

    const shell = this.#shell;
    const others = this.#listed.filter((showing) => showing.opening !== shell.opening && shell.reaches(showing));
    const counted = [...groupBy(others, ({ opening }) => opening)].slice(0, MAX_OTHER_COUNTED_OPENINGS);
    const reads = counted.map(async ([opening, showings]) => {
      const ids = showings.map(({ showing }) => showing);
      const sales = (await salesOfShowings(shell.list.client(opening), ids).catch(ignoreApiError)) ?? [];
      return sales.map(({ showing, free }) => /** @type {const} */ ([showingKey({ opening, showing }), free]));
    });
    this.#freeSeats = new Map((await Promise.all(reads)).flat());
    this.#render();
  }

  #render() {
    this.#search.refresh();
    redraw(
      this.#list,
      this.#listed.map((showing) => this.#item(showing)),
    );
    redraw(this.#notice, this.#showings.isIncomplete && showingMessages.otherOpeningsUnavailable);
  }

  /** @param {VenueShowing} listed */
  #item(listed) {
    const { opening, showing } = listed;
    const href = this.#shell.reaches(listed) && this.#shell.link("hall", { opening, showing });
    return html(
      "li",
      {},
      html(
        "a",
        { href, "aria-current": showingKey(listed) === this.#openKey },
        html("b", {}, showingName(listed)),
        html("small", {}, formatDateTime(listed.starts_at, listed.time_zone)),
        html("span", {}, this.#stateText(listed)),
      ),
    );
  }

  /** @param {VenueShowing} listed */
  #stateText(listed) {
    const shell = this.#shell;
    if (listed.cancelled) return messages.cancelled;
    if (listed.sale_ended) return messages.saleEnded;
    if (this.#showings.isOver(listed)) return messages.over;
    if (!shell.reaches(listed)) return showingMessages.needsOtherKey;

    const free =
      listed.opening === shell.opening
        ? shell.watch.sales?.showings.find(({ showing }) => showing === listed.showing)?.free
        : this.#freeSeats.get(showingKey(listed));
    return free !== undefined && number(free) + messages.seatsLeftSuffix;
  }
}
