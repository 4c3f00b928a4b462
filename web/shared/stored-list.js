// @ts-check
// A list in the device's storage that several tabs change at once. Browsers do not lock `localStorage`, so two tabs that
// rewrite one value at the same instant lose one of the changes. Each item therefore has its own key.
//
// The whole list is also kept under the plain name. It gives the order, and releases before 0.5.0 stored only that key.
//
// A member's list also has the items of the browser's guests. Those stay in the guests' storage when they change.

/** @template {object} Item */
export class StoredList {
  #session;
  #name;
  #idOf;
  /** @type {StoredList<Item> | undefined} */
  #guests;

  /**
   * @param {import("./session.js").Session} session
   * @param {string} name
   * @param {(item: Item) => string} idOf
   */
  constructor(session, name, idOf) {
    this.#session = session;
    this.#name = name;
    this.#idOf = idOf;
    this.#guests = session.guest && new StoredList(session.guest, name, idOf);
  }

  /** The items of all tabs, oldest first. @returns {Item[]} */
  get items() {
    const guests = this.#guests?.items.filter((item) => this.#isGuests(this.#idOf(item))) ?? [];
    return [...guests, ...this.#read().map(({ item }) => item)];
  }

  /** @param {string} id @returns {Item | undefined} */
  get(id) {
    return this.#session.recall(`${this.#name}:${id}`) ?? this.items.find((item) => this.#idOf(item) === id);
  }

  /** Adds an item, or replaces the one with its id. @param {Item} item @returns {void} */
  put(item) {
    if (this.#isGuests(this.#idOf(item))) return this.#guests?.put(item);

    const key = `${this.#name}:${this.#idOf(item)}`;
    if (JSON.stringify(this.#session.recall(key)) === JSON.stringify(item)) return;
    this.#session.remember(key, item);
    this.#writeList();
  }

  /** @param {string} id @returns {void} */
  delete(id) {
    if (this.#isGuests(id)) return this.#guests?.delete(id);

    this.#session.forget(`${this.#name}:${id}`);
    this.#writeList(id);
  }

  /** @param {string} id */
  #isGuests(id) {
    return this.#guests?.get(id) && !this.#session.recall(`${this.#name}:${id}`);
  }

  #read() {
    const session = this.#session;
    /** @type {Map<string, {item: Item, hasKey: boolean}>} */
    const found = new Map();
    const list = session.recall(this.#name);
    for (const { hasKey, ...listed } of Array.isArray(list) ? list.filter(Boolean) : []) {
      const item = session.recall(`${this.#name}:${this.#idOf(listed)}`);
      // An item that has lost its own key was deleted, even if a simultaneous write has left it in the list.
      if (item || !hasKey) found.set(this.#idOf(listed), { item: item ?? listed, hasKey: Boolean(item) });
    }
    for (const name of session.namesStartingWith(`${this.#name}:`)) {
      const item = found.has(name.slice(this.#name.length + 1)) ? null : session.recall(name);
      if (item) found.set(this.#idOf(item), { item, hasKey: true });
    }
    return [...found.values()];
  }

  /** @param {string} [deletedId] */
  #writeList(deletedId) {
    const kept = this.#read().filter(({ item }) => this.#idOf(item) !== deletedId);
    this.#session.remember(
      this.#name,
      kept.map(({ item, hasKey }) => ({ ...item, hasKey })),
    );
  }
}
