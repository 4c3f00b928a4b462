// @ts-check
// Display data shared by holds and admission tickets: seats, the ticket types and prices from the server, venue and
// time.

import { total } from "./choice.js";
import { element } from "./element.js";
import { Fares } from "./fares.js";
import { categoryName, seatList, seatOfPlace } from "./seat-names.js";
import { period as formatPeriod } from "./showings.js";
import { money } from "../shared/money.js";
import { showingNameParts, shownVenue } from "../shared/showing-name.js";
import { ticketTypeTitle } from "../shared/ticket-type-title.js";
import { number } from "../shared/words.js";

/**
 * @typedef {import("./fares.js").Money} Money
 * @typedef {{words: any, tag: string}} Language `words` holds the translated messages and `tag` the language tag.
 * @typedef {{seat: string, zone: string, row: string, number: string, row_label: string | null, seat_label: string | null,
 *   category: string, price?: Money | null, ticket_type?: string}} Place
 */

/**
 * The formatted total price of `seats`; null if none has a price.
 * @param {string} tag
 * @param {{price?: Money | null}[]} seats
 */
export const cost = (tag, seats) =>
  total(seats)
    .map((sum) => money(tag, sum))
    .join(" + ") || null;

/**
 * The menu of a seat's ticket types.
 * @param {Language} language
 * @param {{seat: {id: string, label: string}, fares: Fares, offers: import("./fares.js").Fare[], type: string}} choice
 * @param {(type: string) => void} onType
 */
export const typeMenu = ({ words, tag }, { seat, fares, offers, type }, onType) =>
  element(
    "select",
    {
      name: `type-${seat.id}`,
      class: "type",
      "aria-label": words.ticketType(seat.label),
      onchange: (/** @type {any} */ { target }) => onType(target.value),
    },
    ...offers.map((offer) =>
      element("option", {
        value: offer.type,
        selected: offer.type === type,
        textContent: [ticketTypeTitle(tag, fares.types, offer.type), offer.price && money(tag, offer.price)]
          .filter(Boolean)
          .join(" "),
      }),
    ),
  );

/** @param {[string, string | Node, object?][]} facts */
export const definitionList = (facts, className = "rows") =>
  element(
    "dl",
    { class: className },
    ...facts.map(([term, value, attributes = {}]) =>
      element("div", {}, element("dt", { textContent: term }), element("dd", attributes, value)),
    ),
  );

/** @param {string[]} texts */
export const warnings = (texts) => texts.map((text) => element("p", { class: "warning changed", textContent: text }));

export class Purchase {
  /**
   * @param {Language} language
   * @param {{showing: string, places: Place[]}} holdOrBooking
   * @param {import("./auditorium.js").Auditorium} auditorium
   */
  constructor({ words, tag }, { showing, places }, auditorium) {
    this.words = words;
    this.tag = tag;
    this.hall = auditorium.knownHall(showing);
    /** @type {import("./showings.js").Showing | undefined} */
    this.showing = auditorium.namedShowing(showing);
    this.fares = new Fares(this.hall?.fares.plan ?? {}, this.showing?.prices);
    this.seats = places.map((place) => ({
      ...(this.hall?.byId.get(place.seat) ?? seatOfPlace(place)),
      place,
      price: place.price ?? null,
    }));
    this.names = seatList(tag, this.seats);
    this.sum = cost(tag, this.seats);
  }

  /** The wheelchair spaces, companion seats and restricted views: the seats, and what they are.
   * @returns {[string, string][]} */
  get kinds() {
    return Object.entries(this.words.kinds).flatMap(([kind, name]) => {
      const seats = this.seats.filter((seat) => seat.kind === kind);
      return seats.length > 0 ? [[seatList(this.tag, seats), name]] : [];
    });
  }

  /** The same for somebody who may not have asked for such seats, and has yet to book them. */
  get kindNotes() {
    const hasSpace = this.seats.some(({ kind }) => kind === "wheelchair");
    return [...this.kinds.map((row) => `${row.join(": ")}.`), hasSpace && this.words.noChair].filter(Boolean);
  }

  /** @returns {[string, string][]} */
  get whereAndWhen() {
    const { words, tag, showing } = this;
    if (!showing) return [];
    const { title, hall } = showingNameParts(tag, showing);
    const facts = [
      [words.where, title],
      [words.ageRating, showing.age_rating],
      [words.venue, [shownVenue(showing), showing.region].filter(Boolean).join(", ")],
      [words.hall, hall],
      [words.when, formatPeriod(tag, showing)],
    ];
    return /** @type {[string, string][]} */ (facts.filter(([, value]) => value));
  }

  /**
   * The price rows: one per seat if there are ticket types, otherwise one per price, such as "Prime, 2 × 27,000".
   * @returns {[string, string][]}
   */
  get prices() {
    const { words, tag, hall, seats, fares } = this;
    if (seats.some(({ place }) => place.ticket_type)) {
      return seats.map((seat) => {
        const {
          place: { ticket_type: type },
          price,
        } = seat;
        return [
          seatList(tag, [seat]),
          [type && ticketTypeTitle(tag, fares.types, type), price && money(tag, price)].filter(Boolean).join(" "),
        ];
      });
    }
    const seatsByPrice = new Map();
    for (const seat of seats.filter(({ price }) => price)) {
      const key = [seat.place.category, seat.price.amount, seat.price.currency].join();
      seatsByPrice.set(key, [...(seatsByPrice.get(key) ?? []), seat]);
    }
    return [...seatsByPrice.values()].map((group) => {
      const [{ category, price }] = group;
      const countAndPrice = `${number(tag, group.length)} × ${money(tag, price)}`;
      return [
        [category !== undefined && categoryName(words, hall, category), countAndPrice].filter(Boolean).join(", "),
        cost(tag, group) ?? "",
      ];
    });
  }
}
