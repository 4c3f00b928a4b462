// @ts-check
// Loads the script for a sale at several venues, so that other sales do not download it. The page works without it,
// because an older release does not serve it.

import { importWithRetry } from "../shared/lazy-import.js";

export class VenueLoader {
  /** @type {import("../venues/venue-room.js").VenueRoom | null} */
  room = null;
  #page;
  #isRequested = false;
  /** @type {unknown} */
  #checkedShowings;

  /** @param {import("../venues/venue-room.js").Page} page */
  constructor(page) {
    this.#page = page;
  }

  /** Call it before the page renders. Returns the room, once it has loaded. */
  follow() {
    const { showings } = this.#page.auditorium;
    if (!this.#isRequested && showings !== this.#checkedShowings) {
      this.#checkedShowings = showings;
      if (new Set(showings.map(({ venue }) => venue).filter(Boolean)).size > 1) void this.#load();
    }

    this.room?.follow();
    return this.room;
  }

  async #load() {
    this.#isRequested = true;
    const { VenueRoom } = await importWithRetry((attempt) =>
      attempt ? import(`../venues/venue-room.js?retry=${attempt}`) : import("../venues/venue-room.js"),
    );

    this.room = new VenueRoom(this.#page);
    this.#page.onChange();
  }
}
