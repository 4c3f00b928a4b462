// @ts-check
// Where visitors would like to sit, and how many they are: chosen while they wait, so
// that one tap holds their seats when their turn comes.

import { element, fill, say } from "./element.js";
import { categoryName } from "./seat-names.js";
import { money } from "../shared/money.js";
import { number } from "../shared/words.js";

/** No more are offered, however many seats one may have. */
const MOST = 6;
const ANY = "*";

/** @typedef {{seats: string, count: number}} Kept */

export class Wishes {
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

  /** @returns {Kept} */
  get #kept() { return this.session.recall("wish") ?? { seats: "", count: 2 }; }

  /**
   * What is to be held when the turn comes; null where the visitor chooses then.
   * @param {{categories: {name: string}[]} | null} hall
   * @returns {{count: number, category: string | null} | null}
   */
  of(hall) {
    const { seats, count } = this.#kept;
    if (seats === ANY) return { count, category: null };
    return hall?.categories.some(({ name }) => name !== "" && name === seats) ? { count, category: seats } : null;
  }

  /**
   * @param {{words: any, tag: string, hall: any, left: number[], most: number}} shown
   */
  render({ words, tag, hall, left, most }) {
    const { seats, count } = this.#kept;
    const wished = this.of(hall) ? seats : "";
    const named = hall.used.filter((/** @type {number} */ at) => hall.categories[at].name);
    say(document.getElementById("wish-title"), words.wishTitle);
    say(document.getElementById("wish-text"), words.wishText);
    const choice = (/** @type {string} */ value, /** @type {any} */ mark, /** @type {string} */ name, /** @type {string} */ price, /** @type {string} */ free) => element(
      "label", {}, element("input", { type: "radio", name: "wish", value }),
      mark, element("span", {}, name, price ? element("small", { textContent: price }) : null), element("b", { textContent: free }),
    );
    const free = (/** @type {number} */ at) => (left[at] > 0 ? words.left(number(tag, left[at])) : words.soldOut);
    fill(document.getElementById("wish-seats"), [tag, hall.name, hall.categories, left], () => [
      element("legend", { class: "unseen", textContent: words.wishTitle }),
      choice("", null, words.wishNone, "", ""),
      choice(ANY, null, words.wishBest, "", ""),
      ...named.map((/** @type {number} */ at) => {
        const { name, price, tone } = hall.categories[at];
        return choice(name, element("i", { class: `mark tone-${tone}` }), categoryName(words, hall, at), price ? money(tag, price) : "", free(at));
      }),
    ]);
    const people = document.getElementById("wish-people");
    if (people) people.hidden = wished === "" || most < 2;
    fill(people, [tag, most], () => [
      element("legend", { textContent: words.wishPeople }),
      ...Array.from({ length: Math.min(most, MOST) }, (_, i) => element(
        "label", {}, element("input", { type: "radio", name: "people", value: String(i + 1) }), element("span", { textContent: String(i + 1) }),
      )),
    ]);
    // Not made anew for it: whoever chooses keeps what they point at.
    const chosen = { wish: wished, people: String(Math.min(count, most)) };
    for (const [name, value] of Object.entries(chosen)) {
      const input = [.../** @type {NodeListOf<HTMLInputElement>} */ (this.form.querySelectorAll(`[name=${name}]`))].find((one) => one.value === value);
      if (input) input.checked = true;
    }
  }
}
