// @ts-check
// The form that adds a showing at a venue. It offers the venue's films, halls and openings, and asks for no ids.

import { openingName } from "./day-chart.js";
import { hallName, timestampOn, zoneOf } from "./day-layout.js";
import { addShowing, categoriesOf, chooseHall, pricesLike, suggestedPrice } from "./new-showing.js";
import { hasSpecialPrices, readVenueHalls, shownName } from "./hall-uses.js";
import { amountText, invalidAmountMessage, parsePrice } from "../prices/amounts.js";
import { currencyOf, withOverrides } from "../prices/fares.js";
import { allAmounts } from "../prices/price-texts.js";
import { runningTimeMs } from "../schedule/occupancy.js";
import { addDays } from "../schedule/programme-days.js";
import { blockText } from "../schedule/stated-halls.js";
import { ApiError, errorMessage } from "../shell/api-client.js";
import { externalIdLabel } from "../showings/external-ids.js";
import { resolveVenue } from "../showings/place-names.js";
import { confirmDialog } from "../widgets/dialogs.js";
import { selectInput } from "../widgets/draft-fields.js";
import { readInput, venueFields } from "../widgets/edits.js";
import { groupBy } from "../widgets/group-by.js";
import { button, field, form, html, redraw } from "../widgets/markup.js";
import { formatDateTime, formatTime, localizedTitle } from "../localization/localization.js";
import { messages } from "./messages/venue-day.messages.js";
import { messages as showingMessages } from "../showings/messages/showings.messages.js";
import { messages as widgetMessages } from "../widgets/messages/widgets.messages.js";

/**
 * @import { ChosenHall } from "./new-showing.js"
 * @import { VenueDay } from "./venue-day.js"
 * @import { VenueHall } from "./hall-uses.js"
 * @import { PriceList } from "../prices/fares.js"
 * @import { Shell } from "../shell/shell.js"
 * @import { VenueShowing } from "../shell/venue-showings.js"
 * @typedef {Record<string, string>} FormValues By control name
 */

/** The value of the film menu's last option. No showing has an empty title. */
const OTHER_FILM = "";
/** Stands in for the start until staff have entered one. */
const TYPICAL_START = "19:00";

/** @param {HTMLFormElement} element @returns {FormValues} */
export const valuesOf = (element) =>
  Object.fromEntries(
    [...element.querySelectorAll("select, input:not([type=checkbox])")]
      .map((control) => /** @type {HTMLInputElement} */ (control))
      .map(({ name, value }) => [name, value]),
  );

/** A start in the past is usually a slip, such as 10:00 for 22:00. @param {string} start @param {string} [zone] */
const acceptsPastStart = (start, zone) =>
  confirmDialog({
    title: messages.pastTitle,
    lines: [messages.pastStart(formatDateTime(start, zone))],
    no: messages.cancel,
    yes: messages.add,
  });

class AddShowingForm {
  #title = html("input", { name: "title", required: true, maxlength: 200, autocomplete: "off" });
  #titleField = field(messages.title, this.#title);
  #day = html("input", { name: "date", type: "date", required: true, min: "2000-01-01", max: "9999-12-31" });
  #start = html("input", { name: "start", type: "time", required: true, oninput: () => this.#suggestEnd() });
  #startLabel = html("span");
  #end = html("input", { name: "end", type: "time" });
  /** The film for which the end was last suggested. */
  #filmOfEnd = OTHER_FILM;
  #sharesHall = html("input", { type: "checkbox", name: "shares_hall" });
  #sharingField = html("label", { class: "tick" }, this.#sharesHall, showingMessages.sharesHall);
  #priceMenu = selectInput("prices", [], "", () => this.#showPrices());
  #amountArea = html("div", { class: "amounts" });
  #priceText = html("p", { class: "soft price-text" });
  #blockArea = html("div", { class: "kept-blocks" });
  /** Null while it is being read.
   * @type {{hall: ChosenHall, modelPrices: PriceList | null, hasSpecialPrices: boolean} | null} */
  #choice = null;
  /** Settles when `#choice` matches the menus. @type {Promise<void>} */
  #loading = Promise.resolve();
  #shell;
  #venueDay;
  #halls;
  #film;
  #hall;
  #opening;
  #close;

  /** @param {Shell} shell @param {VenueDay} venueDay @param {VenueHall[]} halls
   * @param {import("../shell/opening-client.js").OpeningClient[]} openings @param {() => void} close */
  constructor(shell, venueDay, halls, openings, close) {
    this.#shell = shell;
    this.#venueDay = venueDay;
    this.#halls = halls;
    this.#close = close;

    const films = [...groupBy(this.#candidates, ({ title }) => title)].map(([title, [showing]]) => [
      title,
      localizedTitle(showing),
    ]);
    films.sort(([, a], [, b]) => a.localeCompare(b));
    this.#day.value = venueDay.day;
    const ofOpening = this.#candidates.filter(({ opening }) => opening === shell.opening);
    const usual = this.#nearest(ofOpening.length > 0 || shell.isOpeningChosen ? ofOpening : this.#candidates);
    this.#film = selectInput("film", [...films, [OTHER_FILM, messages.otherFilm]], usual?.title ?? OTHER_FILM, () =>
      this.#followFilm(),
    );

    const hallNames = halls.map((hall) => [hall.name, shownName(hall)]);
    this.#hall = selectInput("hall", halls.length > 1 ? [["", messages.chooseHall], ...hallNames] : hallNames, "", () =>
      this.#load(),
    );
    this.#hall.required = true;

    const openingNames = openings.map(({ opening }) => [opening, openingName(shell, opening)]);
    this.#opening = selectInput("opening", openingNames, shell.opening, () => this.#load());
    this.#day.addEventListener("change", () => this.#day.validity.valid && this.#followFilm());
    this.element = this.#build(openings.length > 1);
  }

  /** The showings that a new one can be modelled on. */
  get #candidates() {
    return this.#venueDay.showings.here.filter((showing) => !showing.cancelled && this.#shell.reaches(showing));
  }

  get #zone() {
    return this.#choice?.hall.stated.time_zone ?? this.#venueDay.zone;
  }

  /** The timestamp of a time on the chosen business day. @param {string} time */
  #at(time, day = this.#day.value) {
    return day ? timestampOn(day, time, zoneOf({ time_zone: this.#zone })) : undefined;
  }

  get #approximateStart() {
    return this.#at(this.#start.value || TYPICAL_START) ?? this.#shell.now();
  }

  /** @param {VenueShowing[]} showings @returns {VenueShowing | undefined} */
  #nearest(showings) {
    const time = this.#at(TYPICAL_START) ?? this.#shell.now();
    const distance = (/** @type {VenueShowing} */ showing) => Math.abs(Date.parse(showing.starts_at) - time);
    const isSelected = (/** @type {VenueShowing} */ showing) => Number(showing.opening === this.#shell.opening);
    return [...showings].sort((a, b) => distance(a) - distance(b) || isSelected(b) - isSelected(a))[0];
  }

  /** The film's showing that gives its translations, its length and its prices. */
  get #model() {
    const ofFilm = this.#candidates.filter(({ title }) => title === this.#film.value);
    return this.#nearest(ofFilm.filter(({ opening }) => opening === this.#opening.value)) ?? this.#nearest(ofFilm);
  }

  /** @param {boolean} hasSeveralOpenings */
  #build(hasSeveralOpenings) {
    const openingField = field(messages.opening, this.#opening);
    openingField.hidden = !hasSeveralOpenings && this.#opening.value === this.#shell.opening;
    // An opening's first showing is where its venue gets its name.
    const isUnnamed = !this.#venueDay.venue && this.#shell.showings.length === 0;
    const externalId = html("input", { name: "external_id", maxlength: 200, autocapitalize: "none" });

    return form(
      { id: "add-showing", class: "step" },
      (element) => this.#submit(element),
      html("h2", {}, messages.addTitle),
      html(
        "div",
        { class: "fields" },
        field(messages.film, this.#film),
        this.#titleField,
        field(messages.hall, this.#hall),
        field(messages.day, this.#day),
        html("label", {}, this.#startLabel, " ", this.#start),
        field(messages.end, this.#end),
        openingField,
        field(messages.prices, this.#priceMenu),
        this.#amountArea,
        isUnnamed ? venueFields() : field(externalIdLabel(), externalId),
      ),
      this.#priceText,
      this.#blockArea,
      this.#sharingField,
      html(
        "p",
        { class: "acts" },
        html("button", { class: "main", name: "add" }, messages.add),
        button(messages.cancel, this.#close, { name: "cancel" }),
      ),
    );
  }

  /** Fills in the form. @param {FormValues} [values] What staff had entered before they changed the language */
  async start(values) {
    await this.#followFilm();
    if (!values) return;

    // Each pass creates the controls that depend on those of the pass before.
    for (const update of [() => this.#load(), () => this.#showPrices(), () => this.#showPriceText()]) {
      for (const [name, value] of Object.entries(values)) {
        if (this.element.elements.namedItem(name)) this.element[name].value = value;
      }
      await update();
    }
    this.#filmOfEnd = this.#film.value;
  }

  /** Proposes the opening that sells the film around that day, or for another film the venue's nearest showing. */
  #followFilm() {
    const offered = [...this.#opening.options].map(({ value }) => value);
    const onSale = this.#candidates.filter(({ opening }) => offered.includes(opening));
    const ofFilm = onSale.filter(({ title }) => title === this.#film.value);
    const isChosen = this.#shell.isOpeningChosen && offered.includes(this.#shell.opening);

    const proposed = this.#nearest(ofFilm) ?? (isChosen ? this.#shell : this.#nearest(onSale));
    if (proposed) this.#opening.value = proposed.opening;
    this.#suggestEnd();
    return this.#load();
  }

  /** Undefined if no showing of the film has an end. */
  get #runningTimeMs() {
    const title = this.#film.value || this.#title.value.trim();
    return runningTimeMs(title, [...(this.#model ? [this.#model] : []), ...this.#candidates]);
  }

  #suggestEnd() {
    if (this.#filmOfEnd !== this.#film.value) this.#end.value = "";
    this.#filmOfEnd = this.#film.value;

    const start = this.#start.value && this.#at(this.#start.value);
    const lengthMs = this.#runningTimeMs;
    if (start && lengthMs) this.#end.value = formatTime(start + lengthMs, this.#zone);
  }

  /** Reads the chosen hall, and the prices of the film's other showing. */
  #load() {
    const { list } = this.#shell;
    const hall = this.#halls.find(({ name }) => name === this.#hall.value);
    const model = this.#model;
    this.#title.disabled = this.#film.value !== OTHER_FILM;
    this.#titleField.hidden = this.#title.disabled;
    this.#choice = null;
    this.#showChoice();
    if (!hall) return (this.#loading = Promise.resolve());

    const loading = Promise.all([
      chooseHall(hall, list.client(this.#opening.value), this.#approximateStart),
      model && list.client(model.opening).plan(model.plan),
    ]).then(([chosen, modelPlan]) => {
      if (this.#loading !== loading) return;
      this.#choice = {
        hall: chosen,
        modelPrices: modelPlan ? withOverrides(modelPlan.prices, model?.prices) : null,
        hasSpecialPrices: Boolean(model && modelPlan && hasSpecialPrices(this.#halls, model, modelPlan.prices)),
      };
      this.#showChoice();
      // The prices and blocked seats may have pushed the buttons out of view.
      if (matchMedia("(min-width: 48rem)").matches) this.element.scrollIntoView({ block: "nearest" });
    });
    return (this.#loading = loading);
  }

  #showChoice() {
    const { hall, modelPrices } = this.#choice ?? {};
    const model = this.#model;
    redraw(this.#startLabel, messages.start(zoneOf({ time_zone: this.#zone })));

    // In a hall that is new to the opening, the standard prices are those of another sale.
    const canCopy = hall && model && modelPrices && (hall.isNew || currencyOf(modelPrices));
    const copyText = canCopy && messages.pricesAs(formatDateTime(model.starts_at, model.time_zone), hallName(model));
    // Only staff know whether a second opera costs as much as the first, or whether that was a weekend's price.
    this.#priceMenu.required = Boolean(copyText) && !hall?.isNew && this.#choice?.hasSpecialPrices === true;
    this.#priceMenu.replaceChildren(
      this.#priceMenu.required ? html("option", { value: "" }, messages.choosePrices) : "",
      html("option", { value: "standard" }, messages.standardPrices),
      copyText ? html("option", { value: "model", selected: hall.isNew }, copyText) : "",
    );
    this.#showPrices();

    const checkboxes = (hall?.blocks ?? []).map((block) =>
      html(
        "label",
        { class: "tick" },
        html("input", { type: "checkbox", name: "keep-blocked", checked: true }),
        messages.keepBlocked(blockText(block)),
      ),
    );
    this.#blockArea.replaceChildren(...checkboxes);
    // A plan that blocks nothing leaves no seats for another showing.
    this.#sharingField.hidden = Object.keys(hall?.plan.details.blocked ?? {}).length === 0;
  }

  /** Asks for an amount for each of the hall's categories, because the other showing's hall may have different ones. */
  #showPrices() {
    const { hall, modelPrices } = this.#choice ?? {};
    const currency = modelPrices && this.#priceMenu.value === "model" && currencyOf(modelPrices);
    const fields = (hall && currency ? categoriesOf(hall) : []).map((category) => {
      const input = html("input", {
        name: `amount-${category}`,
        required: true,
        size: 7,
        inputmode: "decimal",
        autocomplete: "off",
        value: modelPrices && amountText(suggestedPrice(modelPrices, category)),
        oninput: () => this.#showPriceText(),
      });
      return field(`${category || messages.otherSeats} (${currency})`, input);
    });
    this.#amountArea.replaceChildren(...fields);
    this.#showPriceText();
  }

  /** The prices that replace the standard ones, or null. An invalid amount also keeps the form from being sent. */
  #enteredPrices() {
    const { hall, modelPrices } = this.#choice ?? {};
    if (!hall || !modelPrices || this.#priceMenu.value !== "model") return null;

    const byCategory = new Map();
    for (const input of this.#amountArea.querySelectorAll("input")) {
      const price = parsePrice(input.value, currencyOf(modelPrices));
      input.setCustomValidity(price ? "" : invalidAmountMessage());
      byCategory.set(input.name.replace("amount-", ""), price);
    }
    return pricesLike(hall, modelPrices, byCategory);
  }

  #showPriceText() {
    const hall = this.#choice?.hall;
    if (!hall || !this.#priceMenu.value) return redraw(this.#priceText);

    const entered = this.#enteredPrices();
    const planPrices = { ...hall.standard, seat_prices: hall.plan.details.seat_prices ?? {} };
    const prices = entered && !hall.isNew ? withOverrides(planPrices, entered) : (entered ?? hall.standard);
    redraw(this.#priceText, allAmounts(prices).join(" · ") || messages.noPrices);
  }

  /** Returns null, and says why, if daylight saving skips one of the times. */
  #enteredTimes() {
    const start = this.#at(this.#start.value);
    let end = this.#end.value ? this.#at(this.#end.value) : null;
    if (start && end && end <= start) end = this.#at(this.#end.value, addDays(this.#day.value, 1));
    if (start === undefined || end === undefined) {
      this.#shell.tell(widgetMessages.timeSkipped, true);
      return null;
    }
    return { starts_at: new Date(start).toISOString(), ends_at: end === null ? null : new Date(end).toISOString() };
  }

  /** @param {HTMLFormElement} element */
  async #submit(element) {
    await this.#loading.catch(() => this.#load());
    if (!this.#end.value) this.#suggestEnd();

    const hall = this.#choice?.hall;
    const times = hall && element.reportValidity() && this.#enteredTimes();
    if (!hall || !times) return;

    const isPast = Date.parse(times.starts_at) < this.#shell.now();
    if (isPast && !(await acceptsPastStart(times.starts_at, this.#zone))) return;

    const typed = (/** @type {string} */ name) => (element[name] ? readInput(element[name]) : null);
    const neighbours = this.#venueDay.showings.here;
    const details = {
      title: this.#model?.title ?? this.#title.value.trim(),
      titles: this.#model?.titles,
      ...times,
      time_zone: this.#zone,
      // A showing at another venue than its hall's would get other standard prices and blocked seats.
      venue:
        resolveVenue(this.#shell, typed("venue")).venue ??
        hall.stated.venue ??
        (hall.isNew || hall.stated.is_spare ? this.#venueDay.venue || null : null),
      region: typed("region") ?? hall.stated.region ?? neighbours.find(({ region }) => region)?.region,
      external_id: typed("external_id"),
      shares_hall: !this.#sharingField.hidden && this.#sharesHall.checked,
    };
    const checkboxes = [...this.#blockArea.querySelectorAll("input")];
    const blocks = hall.blocks.filter((_, index) => checkboxes[index].checked);
    if (!(await addShowing(this.#shell, hall, details, this.#enteredPrices(), blocks))) return;

    await hall.opening.refresh();
    if (!element.isConnected) return;
    this.#close();
    await this.#venueDay.show(this.#day.value);
  }
}

/** The openings that can sell a new showing at the venue.
 * @param {Shell} shell @param {VenueDay} venueDay @param {VenueHall[]} halls */
function openingsOnSale(shell, { showings }, halls) {
  const atVenue = new Set(halls.flatMap(({ uses }) => uses.flatMap((it) => (it.stated.is_spare ? [] : it.client))));
  // An opening without showings, or a national onsale, can also come to a venue that it does not have yet.
  if (new Set(shell.showings.map(({ venue }) => venue)).size !== 1) atVenue.add(shell.selected);
  return showings.openings.filter(
    (client) => atVenue.has(client) && client.status.state !== "closed" && shell.may("manage", client.opening),
  );
}

/** Reads the venue's halls, and returns the form or the reason why there is none.
 * @param {Shell} shell @param {VenueDay} venueDay @param {() => void} close @param {FormValues} [values] */
export async function addShowingForm(shell, venueDay, close, values) {
  const refusal = (/** @type {string} */ text) => html("p", { class: "alarm", role: "alert" }, text);

  await venueDay.reload();
  if (venueDay.showings.isIncomplete) return refusal(messages.hallsUnavailable);

  try {
    const halls = await readVenueHalls(venueDay.showings);
    if (halls.length === 0) return refusal(messages.noHalls);

    const openings = openingsOnSale(shell, venueDay, halls);
    if (openings.length === 0) return refusal(messages.noOpeningOnSale);

    const showingForm = new AddShowingForm(shell, venueDay, halls, openings, close);
    await showingForm.start(values);
    return showingForm.element;
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    return refusal(`${messages.hallsUnavailable} ${errorMessage(error)}`);
  }
}
