// @ts-check
// Stands in for the programme, and loads its part once there are showings to choose from.

/** @import { ProgrammeView } from "../seats/programme-view.js" */

export class ProgrammeLoader {
  #auditorium;
  #onChange;
  #onPick;
  /** @type {ProgrammeView | undefined} */
  #view;
  /** @type {Promise<ProgrammeView> | undefined} */
  #loaded;

  /** @param {import("../seats/auditorium.js").Auditorium} auditorium @param {() => void} onChange
   * @param {() => void} onPick */
  constructor(auditorium, onChange, onPick) {
    this.#auditorium = auditorium;
    this.#onChange = onChange;
    this.#onPick = onPick;
  }

  /** Whether it is not known yet if the page shows the programme or a hall. */
  get isPending() {
    return !this.#view && this.#auditorium.showings.length > 1;
  }

  get needsChoice() {
    return this.#view?.needsChoice ?? this.isPending;
  }

  get isOpen() {
    return this.#view?.isOpen ?? false;
  }

  startOver() {
    this.#view?.startOver();
  }

  /** @param {import("../seats/programme-view.js").Page} page */
  render(page) {
    // The part also says that a showing is sold out, even the only one.
    if (this.isPending || (page.view === "map" && this.#auditorium.isSoldOut)) void this.load();
    this.#view?.render(page);
  }

  load() {
    this.#loaded ??= import("../seats/programme-view.js").then(({ ProgrammeView }) => {
      this.#view = new ProgrammeView(this.#auditorium, this.#onChange, this.#onPick);
      this.#auditorium.selectShowing();
      this.#onChange();
      return this.#view;
    });
    return this.#loaded;
  }
}
