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
import { fileErrorText } from "../plans/file-errors.js";
import { planFileFields } from "../plans/plan-files.js";
import { bandError, bandNamed, copySheet, priceListFor, setBand } from "../prices/price-sheets.js";
import { emptySheet, pendingTableFeedback, readPriceTable } from "../prices/price-table.js";
import { recallBands } from "../prices/remembered-bands.js";
import { acceptsUnusedRows, readForHalls } from "../prices/table-readings.js";
import { ApiError } from "../shell/api-client.js";
import { venueKey } from "../hall/same-hall.js";
import { editableTypes } from "../prices/ticket-types.js";
import { hasSameAmounts, isSameStandard } from "../prices/price-texts.js";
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
 * @typedef {import("./stated-halls.js").Place} Place
 * @typedef {import("./schedule-preview.js").ProgrammeHall} ProgrammeHall
 * @typedef {import("../plans/file-errors.js").Upload} Upload
 * @typedef {{standard: Prices, inherited: Prices, group?: import("../prices/price-table.js").PriceGroup, sheet: PriceSheet}} TablePrices
 *   What a price table says about a hall. `sheet` has its bands
 */

const MAX_SHOWN_NEW_HALLS = 10;

/** One plan can be in use at several venues. @param {Place} place */
const placeKey = ({ plan, venue }) => JSON.stringify([plan, venueKey(venue)]);

/** A table's standard prices for the categories of one hall. @param {Prices} prices @param {string[]} categories */
function inCategories({ category_prices: amounts, ticket_types: types }, categories) {
  const sheet = {
    currency: Object.values(amounts ?? {})[0]?.currency ?? "",
    amounts: amountTexts(amounts),
    types: editableTypes(types),
  };
  return priceListFor(sheet, undefined, categories, new Set());
}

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
  /** The price table, the halls that it was read for, and whether it was read as an event's.
   * @type {{upload: Upload, halls: ProgrammeHall[], isOneOff: boolean} | null} */
  #table = null;
  /** By `placeKey`. @type {Map<string, TablePrices>} */
  #tablePrices = new Map();
  /** @type {ProgrammeHall[]} */
  #described = [];
  /** @type {ReturnType<typeof hallFinder<StatedHall>>} */
  #findStated = hallFinder([]);
  /** @type {ScheduledShowing[]} */
  #showings = [];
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
    const bands = Object.entries(this.#remembered[id] ?? {}).filter(([band]) => band);
    const signature = JSON.stringify([categories, prices.category_prices, prices.ticket_types, bands]);
    let sheet = this.#plans.get(model)?.sheet ?? this.#sheets.get(signature);
    if (!sheet) {
      const [amounts, types] = [amountTexts(prices.category_prices), editableTypes(prices.ticket_types)];
      sheet = { currency: currencyOf(prices), amounts, types };
      for (const [band, overrides] of bands) setBand(sheet, band, withOverrides(prices, overrides), prices);
      for (const band of sheet.bands ?? []) band.isRemembered = true;
      this.#sheets.set(signature, sheet);
    }
    this.#plans.set(id, { name, prices, categories, sheet });
  }

  /** @param {Place} place */
  #planOf({ plan }) {
    return /** @type {LoadedPlan} */ (this.#plans.get(plan));
  }

  /** @param {Place} place @returns {TablePrices | undefined} */
  tablePrices(place) {
    return this.#tablePrices.get(placeKey(place));
  }

  /** @param {Place} place */
  #sheetOf(place) {
    return this.tablePrices(place)?.sheet ?? this.#planOf(place).sheet;
  }

  /** Returns a hall's band prices, omitting bands with a missing or invalid price. The empty name has a price table's
   * standard prices. @param {Place} place @returns {Record<string, Prices>} */
  bandsOf(place) {
    const { categories, prices: list } = this.#planOf(place);
    const sheet = this.#sheetOf(place);
    const bands = (sheet.bands ?? []).flatMap((band) => {
      // Seats without a category need per-seat prices, from either one amount typed for all of them or a price table.
      const uncategorised = [...list.categories].flatMap(([seat, category]) => (category ? [] : seat));
      const required = categories.filter(
        (category) => category || uncategorised.some((seat) => !band.seatAmounts?.has(seat)),
      );
      if (bandError(sheet, band, required)) return [];
      const prices = priceListFor(sheet, band, categories, new Set(list.categories.keys()));
      const typed = parsePrices(
        uncategorised.map((seat) => [seat, band.amounts.get("") ?? ""]),
        sheet.currency,
      );
      return [[band.name, { ...prices, seat_prices: { ...prices.seat_prices, ...typed } }]];
    });

    const standard = this.tablePrices(place)?.standard;
    return Object.fromEntries(standard ? [["", standard], ...bands] : bands);
  }

  /** Returns a hall's bands, and under the empty name the standard prices that they belong to. A band that was saved
   * under other standard prices is forgotten, unless staff have confirmed it. Returns null if the price table was
   * written for another standard, because its bands must not reach the hall in a later import either.
   * @param {ProgrammeHall} hall @param {import("./sale-summary.js").StandardChange[]} changes */
  #bandsToRemember(hall, changes) {
    const { "": ofTable, ...bands } = this.bandsOf(hall);
    const { prices, categories } = this.#planOf(hall);
    const current = changes.find((change) => placeKey(change) === placeKey(hall))?.after ?? this.#standardOf(hall);
    const standards = [current, ...(hall.stated?.standard.later ?? []).map((later) => later.prices)];
    const earlier = this.#remembered[hall.plan]?.[""] ?? prices;

    const standard = ofTable
      ? standards.find((it) => isSameStandard({ ...it, seat_prices: {} }, inCategories(ofTable, categories)))
      : (standards.find((it) => hasSameAmounts(it, earlier)) ?? current);
    if (!standard) return null;

    for (const band of this.#sheetOf(hall).bands ?? [])
      if (band.isRemembered && !hasSameAmounts(standard, earlier)) delete bands[band.name];
    return { ...bands, "": standard };
  }

  /** Bands are stored by plan, so a plan whose venues have different ones gets none.
   * @param {import("./sale-summary.js").StandardChange[]} changes */
  bandsToRemember(changes) {
    return Object.fromEntries(
      [...groupBy(this.#described, ({ plan }) => plan)].flatMap(([plan, halls]) => {
        const [first, ...others] = halls.map((hall) => this.#bandsToRemember(hall, changes));
        if (others.some((other) => JSON.stringify(other) !== JSON.stringify(first))) return [[plan, {}]];
        return first ? [[plan, first]] : [];
      }),
    );
  }

  /** Call this after an import, because its price table must not apply to the next file. */
  forgetTable() {
    this.#table = null;
    for (const collection of [this.#tablePrices, this.#plans, this.#sheets, this.added]) collection.clear();
  }

  /** @param {Place} place @returns {Required<Prices>} */
  #standardOf(place) {
    const standard = this.#findStated(place)?.standard.prices;
    const { category_prices, seat_prices, ticket_types } = withOverrides(this.#planOf(place).prices, standard);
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
    this.#described = places.map(({ plan, venue }) => {
      const { name, categories, prices: list } = this.#planOf({ plan });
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
        seat_categories: Object.fromEntries(Object.keys(prices.seat_prices).map((seat) => [seat, seats.get(seat)])),
        bands: this.bandsOf({ plan, venue }),
        price_group: this.tablePrices({ plan, venue })?.group,
        remembered_bands: this.#sheetOf({ plan, venue }).bands?.flatMap((band) => (band.isRemembered ? band.name : [])),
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
      const add = async (/** @type {Plan} */ { seating, details }, model = "") => {
        // Add a random suffix: an unused plan may already have the preferred id.
        const [id, plan] = [`${preferred}-${uuid().slice(0, 4)}`, { seating: { ...seating, name }, details }];
        this.added.set(id, { plan, venue });
        this.#register(id, name, priceListOf(plan), model);
        // A hall that copies another's prices also gets the table, with the rows for its own name.
        if (this.#table?.halls.some((hall) => hall.plan === model))
          await this.#readAgain([...this.#table.halls, { plan: id, name, venue, venue_name }], this.#table.isOneOff);
        return checkAgain();
      };
      const copy = async (/** @type {string} */ id) => {
        if (!id) return;
        const { seating, details } = await this.#opening.read(`/plans/${id}`);
        await add({ seating, details: { ...details, ...this.#standardOf({ plan: id }) } }, id);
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

  /** @param {Upload} upload @param {ProgrammeHall[]} halls @param {boolean} isOneOff */
  #readTable(upload, halls, isOneOff) {
    const categories = [...this.#plans.values()].flatMap((plan) => plan.categories);
    const alike = [...groupBy(halls, (hall) => this.#planOf(hall).sheet).values()].flatMap((ofSheet) => [
      ...groupBy(ofSheet, (hall) => JSON.stringify(this.#standardOf(hall))).values(),
    ]);

    return readForHalls(
      alike,
      (hall) => hall,
      async (hall, names) => {
        // What a regular table omits keeps its standard price, and does not fall back to the plan's.
        const list = this.#standardOf(hall);
        const currency = this.#sheetOf(hall).currency || currencyOf(list);
        const base = isOneOff
          ? emptySheet(currency)
          : { currency, amounts: amountTexts(list.category_prices), types: editableTypes(list.ticket_types) };
        const { seating } = this.added.get(hall.plan)?.plan ?? (await this.#opening.read(`/plans/${hall.plan}`));
        return readPriceTable(this.#shell.desk, upload, base, seating, categories, this.#shell.zone, names);
      },
    );
  }

  /** Replaces the prices of any earlier table, so that none of its bands stays with a hall that now has its own rows.
   * @param {{halls: ProgrammeHall[], table: import("../prices/price-table.js").PriceTable}[]} readings
   * @param {boolean} keepsTyped Whether the bands that staff have typed since that table stay */
  #useReadings(readings, keepsTyped) {
    const prices = readings.flatMap(({ halls, table: { standard: read, inherited, bands, group } }) => {
      const sheet = copySheet(keepsTyped ? this.#sheetOf(halls[0]) : this.#planOf(halls[0]).sheet);
      for (const [name, ofBand] of Object.entries(bands)) {
        setBand(sheet, name, ofBand, read);
        bandNamed(sheet, name).isRemembered = false;
      }
      const { category_prices, seat_prices, ticket_types } = read;
      const standard = { category_prices, seat_prices, ticket_types };
      return halls.map((hall) => /** @type {const} */ ([placeKey(hall), { standard, inherited, group, sheet }]));
    });
    this.#tablePrices = new Map(prices);
  }

  /** @param {ProgrammeHall[]} halls @param {boolean} isOneOff */
  async #readAgain(halls, isOneOff) {
    if (!this.#table) return;
    const { upload } = this.#table;
    const { pending, readings } = await this.#readTable(upload, halls, isOneOff);
    if (this.#table?.upload !== upload) return;
    if (pending) throw new ApiError(422, { detail: fileErrorText(upload.name, pending.faults[0]) });

    this.#useReadings(readings, true);
    this.#table = { upload, halls, isOneOff };
  }

  /** An event's table inherits nothing from the halls, so it is read again when staff change what it is for.
   * @param {boolean} isOneOff */
  async setTablePurpose(isOneOff) {
    if (this.#table && this.#table.isOneOff !== isOneOff) await this.#readAgain(this.#table.halls, isOneOff);
  }

  /** The form for a price table, and for the prices of each band that the imported showings use.
   * @param {ScheduledShowing[]} showings @param {boolean} isIncomplete
   * @param {import("./schedule-preview.js").CheckAgain} checkAgain */
  bandsEditor(showings, isIncomplete, checkAgain) {
    const hallOf = hallFinder(this.#described);
    const rows = showings.flatMap((showing) => {
      const hall = hallOf(showing);
      return hall ? { hall, showing } : [];
    });
    if (rows.length === 0) return null;

    const errorArea = html("div", { class: "file-faults", role: "alert" });
    const importTable = async (/** @type {Upload} */ upload) => {
      const halls = [...new Set(rows.map(({ hall }) => hall))];
      const { pending, readings } = await this.#readTable(upload, halls, false);
      if (pending) return errorArea.replaceChildren(...pendingTableFeedback(pending, importTable));

      const isNew = (/** @type {ProgrammeHall} */ hall) =>
        this.added.has(hall.plan) || !currencyOf(this.#standardOf(hall));
      if (!(await acceptsUnusedRows(readings, (hall) => hall, isNew))) return;

      this.#useReadings(readings, false);
      this.#table = { upload, halls, isOneOff: false };
      await checkAgain({ hasNewTable: true });
    };
    const { picker } = fileInput({ shell: this.#shell }, "band-prices", async (file) =>
      importTable({ name: file.name, bytes: await base64(file) }),
    );

    const sheets = [...groupBy(rows, ({ hall }) => this.#sheetOf(hall))].map(([sheet, ofSheet]) => {
      const setCurrency = (/** @type {string} */ currency) => Object.assign(sheet, { currency });
      const bands = new Set(ofSheet.flatMap(({ showing: { band } }) => (band ? bandNamed(sheet, band) : [])));
      const halls = () => this.#described.filter((hall) => this.#sheetOf(hall) === sheet);
      const { prices, categories } = this.#planOf(ofSheet[0].hall);
      return [
        html("p", {}, html("b", {}, shortList([...new Set(ofSheet.map(({ showing }) => showingPlace(showing)))]))),
        !currencyOf(prices) &&
          field(
            messages.currency,
            selectInput("band-currency", currencies(sheet.currency), sheet.currency, setCurrency),
          ),
        ...[...bands].map((band) => bandFieldset(sheet, band, categories)),
        html("p", {}, priceTemplateButton(this.#shell, halls, this.#showings)),
      ];
    });
    const confirmBands = () => {
      for (const { hall, showing } of rows)
        if (showing.band) bandNamed(this.#sheetOf(hall), showing.band).isRemembered = false;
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
