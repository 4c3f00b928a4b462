// @ts-check
// What a change of a hall's standard prices does to the showings that are in a price band.

import { bandFieldset } from "./band-editor.js";
import { bandKey } from "./band-names.js";
import { currencyOf, withOverrides } from "./fares.js";
import { bandError, bandNamed, priceListFor, setBand } from "./price-sheets.js";
import { changedAmounts } from "./price-texts.js";
import { editableTypes } from "./ticket-types.js";
import { isSameVenue } from "../hall/same-hall.js";
import { dayOf } from "../programme/day-layout.js";
import { selectInput } from "../widgets/draft-fields.js";
import { groupBy } from "../widgets/group-by.js";
import { shortList } from "../widgets/long-lists.js";
import { html } from "../widgets/markup.js";
import { messages } from "./messages/prices.messages.js";

/**
 * @import { Price, PriceList, Prices } from "./fares.js"
 * @import { StatedHall } from "../schedule/stated-halls.js"
 * @import { Showing } from "../shell/shell.js"
 *
 * @typedef {{name: string, before: Required<Prices>[]}} UsedBand A band, with each price list that its showings have
 * @typedef {UsedBand & {after: Required<Prices>}} BandChange
 * @typedef {Map<string, Required<Prices>>} TypedBands By `bandKey`
 */

/** The bands of a hall's upcoming showings, from the day `from` until its next stated standard.
 * @param {StatedHall} hall @param {PriceList} plan @param {Showing[]} showings @param {string} from @param {number} now
 * @returns {UsedBand[]} */
export function usedBands(hall, plan, showings, from, now) {
  const until = hall.standard.later?.find((later) => later.from > from)?.from;
  const banded = showings.flatMap((showing) => {
    const { price_basis: basis } = showing;
    if (!basis || typeof basis !== "object" || showing.cancelled || Date.parse(showing.starts_at) <= now) return [];
    if (showing.plan !== hall.plan || !isSameVenue(showing.venue, hall.venue)) return [];

    const day = dayOf(showing);
    const { category_prices, ticket_types } = withOverrides(plan, showing.prices);
    const prices = { category_prices, ticket_types, seat_prices: {} };
    return day >= from && !(until && day >= until) ? { name: basis.band, prices } : [];
  });

  return [...groupBy(banded, ({ name }) => bandKey(name)).values()].map((ofBand) => ({
    name: ofBand[0].name,
    before: [...groupBy(ofBand, ({ prices }) => JSON.stringify(prices)).values()].map(([{ prices }]) => prices),
  }));
}

/** Moves each of a band's amounts by as much as the standard moves for the same category and ticket type.
 * @param {Required<Prices>} band @param {Prices} before @param {Prices} after @returns {Required<Prices>} */
function shifted(band, before, after) {
  /** @param {Record<string, Price>} amounts @param {(prices: Prices) => Record<string, Price> | undefined} partOf */
  const shift = (amounts, partOf) =>
    Object.fromEntries(
      Object.entries(amounts).map(([category, price]) => {
        const [old, next] = [before, after].map((prices) => partOf(prices)?.[category]);
        return [category, old && next ? { ...price, amount: price.amount + next.amount - old.amount } : price];
      }),
    );

  return {
    ...band,
    category_prices: shift(band.category_prices, (prices) => prices.category_prices),
    ticket_types: band.ticket_types.map((type) => ({
      ...type,
      category_prices: shift(
        type.category_prices ?? {},
        (prices) => prices.ticket_types?.find(({ name }) => name === type.name)?.category_prices,
      ),
    })),
  };
}

/** A band that has no typed prices moves by the same amounts as the standard.
 * @param {UsedBand[]} bands @param {{before: Prices, after: Prices}} standard @param {TypedBands} typed
 * @returns {BandChange[]} */
export const bandChanges = (bands, { before, after }, typed) =>
  bands.map((band) => ({ ...band, after: typed.get(bandKey(band.name)) ?? shifted(band.before[0], before, after) }));

/** One text for each price list that changes. @param {BandChange[]} changes */
export const bandChangeTexts = (changes) =>
  changes.flatMap(({ name, before, after }) =>
    before.flatMap((prices) => {
      const amounts = shortList(changedAmounts(prices, after));
      return amounts ? messages.bandChange(name, amounts) : [];
    }),
  );

/** Asks whether the bands stay, move with the standard, or get typed prices. Nothing is preselected. */
export class BandChoice {
  #menu = selectInput("band-change", [["", messages.chooseBandChange], ...Object.entries(messages.bandChoices)], "");
  #label = html("span");
  #editors = html("div", { class: "step" });
  /** The prices as typed, by `bandKey`. @type {Map<string, import("./price-sheets.js").PriceSheet>} */
  #sheets = new Map();
  /** @type {BandChange[]} */
  #shifted = [];
  #categories;
  element = html(
    "div",
    { class: "step wide", hidden: true },
    html("label", {}, this.#label, " ", this.#menu),
    this.#editors,
  );

  /** @param {string[]} categories */
  constructor(categories) {
    this.#categories = categories;
  }

  /** @param {UsedBand[]} bands @param {{before: Prices, after: Prices}} standard */
  update(bands, standard) {
    this.#shifted = bandChanges(bands, standard, new Map());
    this.element.hidden = bands.length === 0;
    this.#label.textContent = messages.bandsQuestion(shortList(bands.map(({ name }) => name)));

    const edited = this.#menu.value === "typed" ? this.#shifted : [];
    const names = JSON.stringify(edited.map(({ name }) => name));
    if (this.#editors.dataset.bands === names) return;

    this.#editors.dataset.bands = names;
    this.#editors.replaceChildren(
      ...edited.map((band) => {
        const sheet = this.#sheetOf(band);
        return bandFieldset(sheet, bandNamed(sheet, band.name), this.#categories);
      }),
    );
  }

  /** @param {BandChange} band */
  #sheetOf({ name, after }) {
    let sheet = this.#sheets.get(bandKey(name));
    if (!sheet) {
      sheet = { currency: currencyOf(after), amounts: new Map(), types: editableTypes(after.ticket_types) };
      setBand(sheet, name, after, {});
      this.#sheets.set(bandKey(name), sheet);
    }
    return sheet;
  }

  /** Null if the bands keep their prices. @returns {TypedBands | null} */
  get typed() {
    if (this.#shifted.length === 0 || !["shift", "typed"].includes(this.#menu.value)) return null;

    const edited = this.#menu.value === "typed" ? this.#shifted : [];
    return new Map(
      edited.map((band) => {
        const sheet = this.#sheetOf(band);
        return [bandKey(band.name), priceListFor(sheet, bandNamed(sheet, band.name), this.#categories, new Set())];
      }),
    );
  }

  /** What keeps the change from being saved, or false. */
  get error() {
    if (this.#shifted.length === 0 || this.#menu.value === "keep") return false;
    if (!this.#menu.value) return messages.bandChangeMissing;

    const errors = this.#shifted.map((band) => {
      if (this.#menu.value === "typed") {
        const sheet = this.#sheetOf(band);
        return bandError(sheet, bandNamed(sheet, band.name), this.#categories);
      }
      const lists = [band.after, ...band.after.ticket_types].flatMap((it) => Object.values(it.category_prices ?? {}));
      const isAmbiguous = band.before.length > 1;
      return (isAmbiguous || lists.some(({ amount }) => amount < 0)) && messages.bandNeedsTyping(band.name);
    });
    return errors.find(Boolean) ?? false;
  }
}
