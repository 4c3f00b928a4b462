// @ts-check
// Loads the script for a sale at several venues, so that other sales do not download it. The page sells without it.

export class VenueLoader {
  /** @type {import("../venues/venue-room.js").VenueRoom | null} */
  room = null;
  #page;
  #isRequested = false;
  /** @type {unknown} */
  #checkedShowings;

  /** @param {Omit<import("../venues/venue-room.js").Page, "programme"> & {programme: import("./programme-loader.js").ProgrammeLoader}} page */
  constructor(page) {
    this.#page = page;
  }

  /** Call it before the page renders. Returns the room, once it has loaded. */
  follow() {
    const { showings } = this.#page.auditorium;
    // A visitor can be waiting for a venue whose showings have all moved to the only other one.
    if (!this.#isRequested && showings.length > 0 && this.#page.visit.place.awaited) void this.#load();
    if (!this.#isRequested && showings !== this.#checkedShowings) {
      this.#checkedShowings = showings;
      if (new Set(showings.map(({ venue }) => venue).filter(Boolean)).size > 1) void this.#load();
    }

    this.room?.follow();
    return this.room;
  }

  async #load() {
    this.#isRequested = true;
    const [{ VenueRoom }, programme] = await Promise.all([
      import("../venues/venue-room.js"),
      this.#page.programme.load(),
    ]);

    this.room = new VenueRoom({ ...this.#page, programme });
    this.#page.onChange();
  }
}
