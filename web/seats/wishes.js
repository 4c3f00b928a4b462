// @ts-check
// The visitor's seat preference and party size. They are chosen while waiting, so that one tap holds seats when the
// visitor is admitted.

import { element, fill as renderIfChanged, say as setText } from "./element.js";
import { sample } from "./seat-figure.js";
import { categoryName } from "./seat-names.js";
import { money } from "../shared/money.js";
import { number } from "../shared/words.js";

/** The largest party size offered, even if the policy allows more seats. */
const MAX_PARTY_SIZE = 6;
const ANY_CATEGORY = "*";

/** @typedef {{seats: string, count: number}} StoredPreference */

export class SeatPreferences {
  /**
   * @param {import("../shared/session.js").Session} session
   * @param {() => void} onWish
   */
  constructor(session, onWish) {
    Object.assign(this, { session, onWish });
    this.session = session;
    const form = /** @type {HTMLFormElement} */ (document.getElementById("wishes"));
    form.addEventListener("submit", (event) => event.preventDefault());
    form.addEventListener("change", () => {
      const chosen = new FormData(form);
      session.remember("wish", { seats: chosen.get("wish") ?? "", count: Number(chosen.get("people") ?? 2) });
      onWish();
    });
    this.form = form;
  }

  /** @returns {StoredPreference} */
  get #storedPreference() {
    return this.session.recall("wish") ?? { seats: "", count: 2 };
  }

  /**
   * The seat count and category to hold on admission; null if the visitor prefers to choose on the map.
   * @param {{categories: {name: string}[]} | null} hall
   * @returns {{count: number, category: string | null} | null}
   */
  of(hall) {
    const { seats, count } = this.#storedPreference;
    if (seats === ANY_CATEGORY) return { count, category: null };
    return hall?.categories.some(({ name }) => name !== "" && name === seats) ? { count, category: seats } : null;
  }

  /**
   * @param {{words: any, tag: string, hall: any, left: number[], most: number}} state
   */
  render({ words, tag, hall, left: seatsLeft, most: maxSeats }) {
    const { seats, count } = this.#storedPreference;
    const preferred = this.of(hall) ? seats : "";
    const namedCategories = hall.used.filter(
      (/** @type {number} */ categoryIndex) => hall.categories[categoryIndex].name,
    );
    setText(document.getElementById("wish-title"), words.wishTitle);
    setText(document.getElementById("wish-text"), words.wishText);
    const radioOption = (
      /** @type {string} */ value,
      /** @type {any} */ mark,
      /** @type {string} */ name,
      /** @type {string} */ price,
      /** @type {string} */ availability,
    ) =>
      element(
        "label",
        {},
        element("input", { type: "radio", name: "wish", value }),
        mark,
        element("span", {}, name, price ? element("small", { textContent: price }) : null),
        element("b", { textContent: availability }),
      );
    const availability = (/** @type {number} */ categoryIndex) =>
      seatsLeft[categoryIndex] > 0 ? words.left(number(tag, seatsLeft[categoryIndex])) : words.soldOut;
    renderIfChanged(document.getElementById("wish-seats"), [tag, hall.name, hall.categories, seatsLeft], () => [
      element("legend", { class: "unseen", textContent: words.wishTitle }),
      radioOption("", null, words.wishNone, "", ""),
      radioOption(ANY_CATEGORY, null, words.wishBest, "", ""),
      ...namedCategories.map((/** @type {number} */ categoryIndex) => {
        const { name, price, tone } = hall.categories[categoryIndex];
        return radioOption(
          name,
          sample("free", { tone }),
          categoryName(words, hall, categoryIndex),
          price ? money(tag, price) : "",
          availability(categoryIndex),
        );
      }),
    ]);
    const people = document.getElementById("wish-people");
    if (people) people.hidden = preferred === "" || maxSeats < 2;
    renderIfChanged(people, [tag, maxSeats], () => [
      element("legend", { textContent: words.wishPeople }),
      ...Array.from({ length: Math.min(maxSeats, MAX_PARTY_SIZE) }, (_, i) =>
        element(
          "label",
          {},
          element("input", { type: "radio", name: "people", value: String(i + 1) }),
          element("span", { textContent: String(i + 1) }),
        ),
      ),
    ]);
    // Check the radio buttons in place. Rendering them again would take the focus away from the visitor.
    const chosen = { wish: preferred, people: String(Math.min(count, maxSeats)) };
    for (const [name, value] of Object.entries(chosen)) {
      const input = [
        .../** @type {NodeListOf<HTMLInputElement>} */ (this.form.querySelectorAll(`[name=${name}]`)),
      ].find((candidate) => candidate.value === value);
      if (input) input.checked = true;
    }
  }
}
