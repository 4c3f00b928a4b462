// @ts-check
// Whether the party includes a wheelchair user: one setting behind the checkboxes in the queue, beside the best seats
// and beside a choice. While it is on, the page leads to the free spaces, or says that there are none.

import { button, element, say as setText } from "./element.js";

/** @typedef {{kind: string | null}} Seat */

const $ = (/** @type {string} */ id) => /** @type {HTMLInputElement} */ (document.getElementById(id));

/** @param {Seat} seat */
export const isSpace = ({ kind }) => kind === "wheelchair";

export class WheelchairSetting {
  // During a rolling release, the HTML can be that of a release without these elements.
  #wishBox = element("input", { type: "checkbox", id: "wish-wheelchair" });
  #wishLabel = element("span");
  #notes = ["wishes", "choosing"].map((id) =>
    $(id).appendChild(element("p", { class: "warning", role: "status", hidden: true })),
  );
  #boxes = [this.#wishBox, $("best-wheelchair"), $("wheelchair")];
  #finder;
  #shownCount = 0;

  /**
   * @param {import("../shared/session.js").Session} session
   * @param {any} auditorium
   * @param {{onChange: () => void, onFind: (space: Seat) => void}} listeners
   */
  constructor(session, auditorium, { onChange, onFind }) {
    this.session = session;
    this.auditorium = auditorium;
    this.#finder = button("find-space", "", () => onFind(this.spaces[this.#shownCount++ % this.spaces.length]), {
      class: "link",
    });
    $("choosing").append(this.#finder);
    this.#notes[0].before(element("label", { class: "wheelchair" }, this.#wishBox, this.#wishLabel));

    for (const box of this.#boxes) {
      box.addEventListener("change", () => {
        session.remember("wheelchair", box.checked);
        onChange();
      });
    }
  }

  get isOn() {
    return this.session.recall("wheelchair") === true;
  }

  /** The selected showing's free spaces. @returns {Seat[]} */
  get spaces() {
    return this.auditorium.hall?.seats.filter(isSpace).filter(this.auditorium.isFree) ?? [];
  }

  get lacksSpace() {
    return this.isOn && Boolean(this.auditorium.hall) && this.spaces.length === 0;
  }

  /** A hall that has not loaded may have spaces too. */
  get #isOffered() {
    return this.auditorium.hall?.kinds.includes("wheelchair") ?? true;
  }

  /** What the setting adds to the request for a hold. */
  get request() {
    return this.isOn && this.#isOffered ? { wheelchair: true } : {};
  }

  /** @param {any} words */
  render(words) {
    for (const box of this.#boxes) box.checked = this.isOn;
    this.#wishBox.parentElement.hidden = !this.#isOffered && !this.isOn;
    setText(this.#wishLabel, words.wheelchair);
    setText(this.#finder, this.isOn && this.spaces.length > 0 ? words.findSpace : null);
    for (const note of this.#notes) setText(note, this.lacksSpace ? words.noSpace : null);
  }
}
