// @ts-check
// The openings that a key may choose from: those that are on or to come, and the closed
// ones a page at a time, when somebody asks for them.

import { current, page } from "../../shared/listing.js";

/** @typedef {import("./shell.js").Status} Status */

const READ_EVERY_MS = 10_000;

export class OpeningsList {
  hasMore = true;
  #shell;
  /** @type {Map<string, Status>} */
  #known = new Map();
  /** @type {string | null} */
  #cursor = null;
  #due = 0;
  #reading = Promise.resolve();

  /** @param {import("./shell.js").Shell} shell */
  constructor(shell) {
    this.#shell = shell;
  }

  /** @returns {Status[]} */
  get all() {
    const { isLoaded, status, me: { prefixes } } = this.#shell;
    const known = isLoaded ? new Map(this.#known).set(status.opening, status) : this.#known;
    return [...known.values()].filter(({ opening }) => prefixes.length === 0 || prefixes.some((prefix) => opening.startsWith(prefix)));
  }

  #ask = (/** @type {string} */ url) => this.#shell.desk.read(`${url}&rehearsals=true`);

  /** @param {import("../../shared/listing.js").Listed[]} listed */
  #take(listed) {
    for (const one of listed) this.#known.set(one.opening, /** @type {Status} */ (one));
  }

  look() {
    if (Date.now() < this.#due) return this.#reading;
    this.#due = Date.now() + READ_EVERY_MS;
    this.#reading = current(this.#ask).then((listed) => {
      // What is not among them any more has closed.
      this.#known.forEach((one) => { one.state = "closed"; });
      this.#take(listed);
    });
    this.#reading.catch(() => { this.#due = 0; });
    return this.#reading;
  }

  /** The next page of those that are closed. */
  async more() {
    const { openings, next } = await page(this.#ask, { closed: true, cursor: this.#cursor });
    this.#take(openings);
    [this.#cursor, this.hasMore] = [next, Boolean(next)];
  }

  /** Where to begin: the real one that opens nearest to now. The morning after it is a closed one.
   * @returns {Promise<string>} */
  async first() {
    await this.look();
    if (this.all.length === 0 && this.hasMore) await this.more();
    const away = (/** @type {Status} */ { opens_at: opens }) => Math.abs(Date.parse(opens) - Date.now());
    return this.all.sort((a, b) => Number(a.rehearsal ?? false) - Number(b.rehearsal ?? false) || away(a) - away(b))[0]?.opening ?? "";
  }
}
