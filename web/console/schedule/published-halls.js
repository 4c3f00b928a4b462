// @ts-check
// Describes a published opening's halls for a schedule import, and asks staff for any halls and band prices that the
// schedule file uses but the opening does not have yet.

import { amountTexts, parsePrices } from "../prices/amounts.js";
import { bandFieldset } from "../prices/band-editor.js";
import { base64, selectInput, currencies, fileInput } from "../widgets/draft-fields.js";
import { currencyOf, withOverrides, priceListOf } from "../prices/fares.js";
import { resolveVenue } from "../showings/place-names.js";
import { groupBy } from "../widgets/group-by.js";
import { shortList } from "../widgets/long-lists.js";
import { button, field, form, html } from "../widgets/markup.js";
import { planFileFields } from "../plans/plan-files.js";
import { bandError, bandNamed, priceListFor, setBand } from "../prices/price-sheets.js";
import { pendingTableFeedback, readPriceTable } from "../prices/price-table.js";
import { recallBands } from "../prices/remembered-bands.js";
import { editableTypes } from "../prices/ticket-types.js";
import { hasSameAmounts } from "../prices/price-texts.js";
import { hallFinder, statedHalls } from "./stated-halls.js";
import { showingPlace } from "../../shared/showing-name.js";
import { priceTemplateButton } from "./templates.js";
import { uuid } from "../../shared/digest.js";
import { messages } from "./messages/schedule.messages.js";

/**
 * @typedef {import("../prices/price-sheets.js").PriceSheet} PriceSheet
 * @typedef {import("../prices/fares.js").Prices} Prices
 * @typedef {import("../plans/plan-files.js").Plan} Plan
 * @typedef {import("./schedule-preview.js").NewHall} NewHall
 * @typedef {import("./schedule-preview.js").ScheduledShowing} ScheduledShowing
 * @typedef {{name: string, prices: import("../prices/fares.js").PriceList, categories: string[], sheet: PriceSheet}} LoadedPlan
 * @typedef {import("./stated-halls.js").StatedHall} StatedHall
 */

const MAX_SHOWN_NEW_HALLS = 10;

export class PublishedHalls {
  /** The plans that the import will add, by name. @type {Map<string, {plan: Plan, venue?: string}>} */
  added = new Map();
  /** @type {Map<string, LoadedPlan>} */
  #plans = new Map();
  /** Halls with the same prices share a sheet, so that a band is entered once for all of them.
   * @type {Map<string, PriceSheet>} */
  #sheets = new Map();
  /** @type {Record<string, Record<string, Prices>>} */
  #remembered = {};
  /** Each plan's standard prices according to a price table. @type {Map<string, Prices>} */
  #standard = new Map();
  /** The part of each plan's standard prices that the price table omits. @type {Map<string, Prices>} */
  inherited = new Map();
  /** @type {import("./schedule-preview.js").ProgrammeHall[]} */
  #described = [];
  /** @type {ReturnType<typeof hallFinder<StatedHall>>} */
  #findStated = hallFinder([]);
  /** @type {ScheduledShowing[]} */
  #showings = [];
  /** The remembered bands that staff have not confirmed since. @type {Set<import("../prices/price-sheets.js").Band>} */
  #unconfirmed = new Set();
  #shell;
  #opening;

  /** @param {import("../shell/shell.js").Shell} shell */
  constructor(shell, opening = shell.selected) {
    this.#shell = shell;
    this.#opening = opening;
  }

  /** @param {string} id @param {string} name @param {LoadedPlan["prices"]} prices
   * @param {string} [model] The plan that this one is a copy of, and whose bands it shares */
  #register(id, name, prices, model = "") {
    const categories = [...new Set(prices.categories.values())].sort();
    const standard = this.#standard.get(model);
    if (standard) this.#standard.set(id, standard);
    const bands = Object.entries(this.#remembered[id] ?? {}).filter(([band]) => band);
    const signature = JSON.stringify([categories, prices.category_prices, prices.ticket_types, bands]);
    let sheet = this.#plans.get(model)?.sheet ?? this.#sheets.get(signature);
    if (!sheet) {
      const [amounts, types] = [amountTexts(prices.category_prices), editableTypes(prices.ticket_types)];
      sheet = { currency: currencyOf(prices), amounts, types };
      for (const [band, overrides] of bands) setBand(sheet, band, withOverrides(prices, overrides), prices);
      for (const band of sheet.bands ?? []) this.#unconfirmed.add(band);
      this.#sheets.set(signature, sheet);
    }
    this.#plans.set(id, { name, prices, categories, sheet });
  }

  /** Returns each plan's band prices, omitting bands with a missing or invalid price. The empty name has a price
   * table's standard prices. */
  bands() {
    const bandsOf = (/** @type {LoadedPlan} */ { sheet, categories, prices: { categories: seats } }) =>
      (sheet.bands ?? []).flatMap((band) => {
        // Seats without a category need per-seat prices, from either one amount typed for all of them or a price table.
        const uncategorised = [...seats].flatMap(([seat, category]) => (category ? [] : seat));
        const required = categories.filter(
          (category) => category || uncategorised.some((seat) => !band.seatAmounts?.has(seat)),
        );
        if (bandError(sheet, band, required)) return [];
        const prices = priceListFor(sheet, band, categories, new Set(seats.keys()));
        const typed = parsePrices(
          uncategorised.map((seat) => [seat, band.amounts.get("") ?? ""]),
          sheet.currency,
        );
        return [[band.name, { ...prices, seat_prices: { ...prices.seat_prices, ...typed } }]];
      });
    const standardOf = (/** @type {string} */ id) => (this.#standard.has(id) ? [["", this.#standard.get(id)]] : []);
    return Object.fromEntries(
      [...this.#plans].map(([id, plan]) => [id, Object.fromEntries([...standardOf(id), ...bandsOf(plan)])]),
    );
  }

  /** Returns each plan's bands, and under the empty name the standard prices that they belong to. A band that was
   * saved under other standard prices is forgotten, unless staff have confirmed it.
   * @param {import("./sale-summary.js").StandardChange[]} changes */
  bandsToRemember(changes) {
    return Object.fromEntries(
      Object.entries(this.bands()).map(([id, bands]) => {
        const { sheet, prices } = /** @type {LoadedPlan} */ (this.#plans.get(id));
        const standard = changes.find(({ plan }) => plan === id)?.after ?? this.#standardOf(id);
        const isOutdated = !hasSameAmounts(standard, this.#remembered[id]?.[""] ?? prices);
        for (const band of sheet.bands ?? []) if (isOutdated && this.#unconfirmed.has(band)) delete bands[band.name];
        return [id, { ...bands, "": standard }];
      }),
    );
  }

  /** Call this after an import, because its price table must not apply to the next file. */
  forgetTable() {
    for (const collection of [this.#standard, this.inherited, this.#plans, this.#sheets, this.#unconfirmed, this.added])
      collection.clear();
  }

  /** @param {string} id @returns {Required<Prices>} */
  #standardOf(id) {
    const { prices } = /** @type {LoadedPlan} */ (this.#plans.get(id));
    const { category_prices, seat_prices, ticket_types } = withOverrides(
      prices,
      this.#findStated({ plan: id })?.standard.prices,
    );
    return { category_prices, seat_prices, ticket_types };
  }

  /** Builds the `halls` field of a `POST /v1/schedule-checks` request.
   * @param {ScheduledShowing[]} showings @param {StatedHall[]} [only] The halls to describe, instead of all */
  async describe(showings, only) {
    const listed = only ?? (await statedHalls(this.#opening));
    this.#findStated = hallFinder(listed);
    this.#remembered = await recallBands(this.#opening.opening);
    this.#showings = showings;

    const unloaded = [...new Set(listed.map(({ plan }) => plan))].filter((id) => !this.#plans.has(id));
    const loaded = await Promise.all(unloaded.map((id) => this.#opening.plan(id)));
    loaded.forEach(({ hall, prices }, index) => this.#register(unloaded[index], hall.name, prices));

    const added = [...this.added].map(([plan, { venue }]) => ({ plan, venue }));
    const places = [...listed.filter(({ plan }) => !this.added.has(plan)), ...added];
    const bands = this.bands();
    this.#described = places.map(({ plan, venue }) => {
      const { name, categories, prices: list, sheet } = /** @type {LoadedPlan} */ (this.#plans.get(plan));
      const { categories: seats, ...prices } = list;
      const unpriced = [...seats]
        .filter(([seat, of]) => !Object.hasOwn(prices.seat_prices, seat) && !Object.hasOwn(prices.category_prices, of))
        .map(([, category]) => category);
      const stated = this.#findStated({ plan, venue });
      const details = {
        venue_name: stated?.venue_name,
        hall_name: stated?.hall_name,
        categories,
        unpriced: [...new Set(unpriced)],
        prices,
        bands: bands[plan],
        remembered_bands: sheet.bands?.filter((band) => this.#unconfirmed.has(band)).map((band) => band.name),
        remembered_standard: this.#remembered[plan]?.[""],
        is_new: this.added.has(plan),
        stated,
      };
      return { plan, name, venue, ...details };
    });
    return this.#described;
  }

  /** Asks for the layout and prices of each hall that the opening lacks.
   * @param {NewHall[]} newHalls @param {() => unknown} checkAgain */
  newHallForms(newHalls, checkAgain) {
    const existing = new Map(
      this.#shell.showings.map((showing) => [showing.plan, showingPlace(showing) || showing.plan]),
    );
    return newHalls.slice(0, MAX_SHOWN_NEW_HALLS).map(({ plan: preferred, name, venue: typed }) => {
      const { venue, venue_name } = resolveVenue(this.#shell, typed);
      const add = (/** @type {Plan} */ { seating, details }, model = "") => {
        // Add a random suffix: an unused plan may already have the preferred id.
        const [id, plan] = [`${preferred}-${uuid().slice(0, 4)}`, { seating: { ...seating, name }, details }];
        this.added.set(id, { plan, venue });
        this.#register(id, name, priceListOf(plan), model);
        return checkAgain();
      };
      const copy = async (/** @type {string} */ id) => {
        if (!id) return;
        const { seating, details } = await this.#opening.read(`/plans/${id}`);
        await add({ seating, details: { ...details, ...this.#standardOf(id) } }, id);
      };
      const files = planFileFields(this.#shell);
      return html(
        "fieldset",
        { class: "step new-hall" },
        html("legend", {}, messages.addHall(showingPlace({ venue, venue_name, hall: name }))),
        html(
          "div",
          { class: "fields" },
          field(messages.sameHallAs, selectInput("same-as", [[""], ...existing], "", copy)),
        ),
        form(
          { class: "fields" },
          async () => add(await files.read()),
          files.fields,
          html("button", {}, messages.useHallFiles),
        ),
      );
    });
  }

  /** @param {import("../plans/file-errors.js").Upload} upload @param {string[]} ids The plans to price
   * @returns {Promise<import("../prices/price-table.js").PendingTable | undefined>} Undefined if the table was applied */
  async #importBands(upload, ids) {
    const all = [...this.#plans.values()].flatMap(({ categories }) => categories);
    const updates = [];
    const bySheet = groupBy(ids, (plan) => this.#plans.get(plan)?.sheet);
    const groups = [...bySheet.values()].flatMap((plans) => [
      ...groupBy(plans, (plan) => JSON.stringify(this.#standardOf(plan))).values(),
    ]);
    for (const plans of groups) {
      const [id] = plans;
      const { sheet } = /** @type {LoadedPlan} */ (this.#plans.get(id));
      // What the table omits keeps its standard price, and does not fall back to the plan's.
      const list = this.#standardOf(id);
      const base = {
        currency: sheet.currency || currencyOf(list),
        amounts: amountTexts(list.category_prices),
        types: editableTypes(list.ticket_types),
      };
      const { seating } = this.added.get(id)?.plan ?? (await this.#shell.read(`/plans/${id}`));
      const { desk, zone } = this.#shell;
      const { pending, standard, inherited, bands } = await readPriceTable(desk, upload, base, seating, all, zone);
      if (pending) return pending;
      updates.push({ sheet, plans, standard, inherited, bands });
    }
    for (const { sheet, plans, standard, inherited, bands } of updates) {
      const { category_prices, seat_prices, ticket_types } = standard;
      for (const id of plans) {
        this.#standard.set(id, { category_prices, seat_prices, ticket_types });
        this.inherited.set(id, inherited);
      }
      for (const [name, prices] of Object.entries(bands)) {
        setBand(sheet, name, prices, standard);
        this.#unconfirmed.delete(bandNamed(sheet, name));
      }
    }
    return undefined;
  }

  /** The form for a price table, and for the prices of each band that the imported showings use.
   * @param {ScheduledShowing[]} showings @param {boolean} isIncomplete @param {() => unknown} checkAgain */
  bandsEditor(showings, isIncomplete, checkAgain) {
    const inKnownHalls = showings.filter(({ plan }) => this.#plans.has(plan));
    if (inKnownHalls.length === 0) return null;
    const planOf = (/** @type {{plan: string}} */ { plan }) => /** @type {LoadedPlan} */ (this.#plans.get(plan));
    const errorArea = html("div", { class: "file-faults", role: "alert" });
    const importTable = async (/** @type {import("../plans/file-errors.js").Upload} */ upload) => {
      const pending = await this.#importBands(upload, [...new Set(inKnownHalls.map(({ plan }) => plan))]);
      if (pending) errorArea.replaceChildren(...pendingTableFeedback(pending, importTable));
      else await checkAgain();
    };
    const { picker } = fileInput({ shell: this.#shell }, "band-prices", async (file) =>
      importTable({ name: file.name, bytes: await base64(file) }),
    );
    const sheets = [...groupBy(inKnownHalls, (showing) => planOf(showing).sheet)].map(([sheet, ofSheet]) => {
      const setCurrency = (/** @type {string} */ currency) => Object.assign(sheet, { currency });
      const bands = new Set(ofSheet.flatMap(({ band }) => (band ? bandNamed(sheet, band) : [])));
      const halls = () => this.#described.filter((hall) => planOf(hall).sheet === sheet);
      return [
        html("p", {}, html("b", {}, shortList([...new Set(ofSheet.map(showingPlace))]))),
        !currencyOf(planOf(ofSheet[0]).prices) &&
          field(
            messages.currency,
            selectInput("band-currency", currencies(sheet.currency), sheet.currency, setCurrency),
          ),
        ...[...bands].map((band) => bandFieldset(sheet, band, planOf(ofSheet[0]).categories)),
        html("p", {}, priceTemplateButton(this.#shell, halls, this.#showings)),
      ];
    });
    const confirmBands = () => {
      for (const showing of inKnownHalls)
        if (showing.band) this.#unconfirmed.delete(bandNamed(planOf(showing).sheet, showing.band));
      return checkAgain();
    };
    return html(
      "details",
      { class: "band-prices", open: isIncomplete },
      html("summary", {}, messages.bandPrices),
      html(
        "div",
        { class: "step" },
        html("div", { class: "fields" }, field(messages.bandTable, picker), errorArea),
        sheets,
        html("p", {}, button(messages.useBandPrices, confirmBands, { name: "use-bands" })),
      ),
    );
  }
}
