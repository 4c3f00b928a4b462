// @ts-check
// The first section of the start page: the visitor's places, turns and holds, each with the way back to its opening.

import { openingPath } from "./opening-list.js";
import { placeCards } from "./place-cards.js";
import { versionOf } from "./place-loader.js";
import { PlaceReader } from "./place-reader.js";
import { startMessages } from "./start-messages.js";
import { element, fill as renderIfChanged, say as setText } from "../seats/element.js";
import { currentKey } from "../shared/member.js";
import { called as titleInLanguage, clock } from "../shared/words.js";

/**
 * @typedef {import("./start-messages.js").Language} Language
 * @typedef {import("./place-cards.js").Card} Card
 */

const TICK_MS = 500;

/** One card's elements. They stay in place as it changes, so that no tap or focus is lost. */
class CardView {
  #title = element("p");
  #heading = element("h2");
  #timer = element("strong", { role: "timer" });
  #facts = element("p");
  #note = element("p");
  #link = element("a", { class: "main" });
  area = element(
    "li",
    {},
    this.#title,
    element("header", {}, element("div", { role: "status" }, this.#heading), this.#timer),
    this.#facts,
    this.#note,
    this.#link,
  );

  /** @param {Language} language @param {PlaceReader} reader @param {Card} card */
  render({ tag }, { session, status }, { kind, heading, facts, deadline, note, action, hold, href }) {
    Object.assign(this.area.dataset, { opening: session.opening, kind }, hold && { hold });
    setText(this.#title, status && titleInLanguage(tag, status));
    setText(this.#heading, heading);
    setText(this.#timer, deadline ? clock(deadline - session.now()) : null);
    setText(this.#facts, facts?.join("\n"));
    setText(this.#note, note);
    setText(this.#link, action ?? startMessages[tag].toPlace);
    this.#link.setAttribute("href", href ?? openingPath(session.opening));
  }
}

export class OwnPlaces {
  /** The visitor's wait for a cinema, by opening. @type {Map<string, Card["wait"]>} */
  waits = new Map();
  /** By storage key. @type {Map<string, PlaceReader>} */
  #readers = new Map();
  /** @type {Map<string, CardView>} */
  #views = new Map();
  /** @type {Language | undefined} */
  #language;
  /** @type {import("../venues/venue-chooser.js").Venue[]} */
  #venues = [];
  #list = element("ul", { id: "places", hidden: true });
  #onChange;

  /** @param {() => void} onChange */
  constructor(onChange) {
    this.#onChange = onChange;
    document.querySelector("main")?.prepend(this.#list);
    setInterval(() => document.hidden || this.#update(), TICK_MS);
  }

  /** @param {Language} language @param {import("./place-loader.js").StoredPlace[]} places @param {boolean} isHidden
   * @param {import("../venues/venue-chooser.js").Venue[]} venues */
  render(language, places, isHidden, venues) {
    this.#language = language;
    this.#venues = venues;

    // A place that has ended stays on this page, to say so, for as long as its owner uses the browser.
    const isNews = (/** @type {PlaceReader} */ { hasEnded, session, version }) =>
      hasEnded && !isHidden && session.key === currentKey(session.opening) && version === versionOf(session);
    const readers = new Map([...this.#readers].filter(([, reader]) => isNews(reader)));

    for (const place of places) {
      const known = this.#readers.get(place.session.key);
      readers.set(place.session.key, known?.version === place.version ? known : new PlaceReader(place, this.#onChange));
    }
    this.#readers = readers;
    this.#update();
  }

  #update() {
    const language = /** @type {Language} */ (this.#language);
    for (const reader of this.#readers.values()) {
      reader.discardIfOverdue();
      void reader.readIfDue();
    }

    const cards = [...this.#readers.values()]
      .flatMap((reader) => placeCards(language, reader, this.#venues).map((card) => ({ reader, card })))
      .sort((a, b) => (a.card.deadline ?? Number.MAX_VALUE) - (b.card.deadline ?? Number.MAX_VALUE));

    this.waits = new Map(cards.flatMap(({ reader, card }) => (card.wait ? [[reader.session.opening, card.wait]] : [])));

    const views = new Map();
    let needsAttention = false;
    for (const { reader, card } of cards) {
      const id = `${reader.session.key} ${card.hold ?? ""}`;
      const view = this.#views.get(id) ?? new CardView();
      needsAttention ||= this.#views.size === 0 || (card.kind === "turn" && view.area.dataset.kind !== "turn");
      view.render(language, reader, card);
      views.set(id, view);
    }

    this.#views = views;
    this.#list.hidden = views.size === 0;
    document.body.classList.toggle("has-places", views.size > 0);
    renderIfChanged(this.#list, [...views.keys()], () => [...views.values()].map(({ area }) => area));
    // The visitor may be far down in the times.
    if (needsAttention) scrollTo(0, 0);
  }
}
