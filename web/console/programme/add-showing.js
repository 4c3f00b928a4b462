// @ts-check
// The form that adds a showing at a venue. It offers the venue's films, halls and openings, and asks for no ids.

import { openingName } from "./day-chart.js";
import { dayOf, timestampOn, zoneOf } from "./day-layout.js";
import { choiceNamed, filmChoices, modelInTimetable } from "./film-choices.js";
import { addShowing, chooseHall } from "./new-showing.js";
import { hasSpecialPrices, readVenueHalls, shownName } from "./hall-uses.js";
import { ShowingPriceFields, differsFromStandard } from "./showing-prices.js";
import { withOverrides } from "../prices/fares.js";
import { allAmounts } from "../prices/price-texts.js";
import { filmDetails, readKnownFilms } from "../schedule/known-films.js";
import { runningTimeMs } from "../schedule/occupancy.js";
import { addDays } from "../schedule/programme-days.js";
import { blockText } from "../schedule/stated-halls.js";
import { ApiError, errorMessage } from "../shell/api-client.js";
import { externalIdLabel } from "../showings/external-ids.js";
import { resolveVenue } from "../showings/place-names.js";
import { confirmDialog } from "../widgets/dialogs.js";
import { selectInput } from "../widgets/draft-fields.js";
import { readInput, venueFields } from "../widgets/edits.js";
import { shortList } from "../widgets/long-lists.js";
import { button, field, form, html, redraw } from "../widgets/markup.js";
import { formatDateTime, formatTime } from "../localization/localization.js";
import { messages } from "./messages/venue-day.messages.js";
import { messages as showingMessages } from "../showings/messages/showings.messages.js";
import { messages as widgetMessages } from "../widgets/messages/widgets.messages.js";

/**
 * @import { ChosenHall } from "./new-showing.js"
 * @import { VenueDay } from "./venue-day.js"
 * @import { VenueHall } from "./hall-uses.js"
 * @import { PriceModel } from "./film-choices.js"
 * @import { Shell } from "../shell/shell.js"
 * @import { VenueShowing } from "../shell/venue-showings.js"
 * @typedef {Record<string, string>} FormValues By control name
 * @typedef {{keepsLayout?: boolean}} LoadOptions
 *   A typed title takes effect when the mouse goes down on a button. If that button then moved, the click would be lost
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
  #title = html("input", {
    name: "title",
    required: true,
    maxlength: 200,
    autocomplete: "off",
    onchange: () => this.#changeFilm({ keepsLayout: true }),
  });
  #titleField = field(messages.title, this.#title);
  #day = html("input", { name: "date", type: "date", required: true, min: "2000-01-01", max: "9999-12-31" });
  #start = html("input", { name: "start", type: "time", required: true, oninput: () => this.#suggestEnd() });
  #startLabel = html("span");
  #end = html("input", { name: "end", type: "time" });
  /** The film for which the end was last suggested. */
  #filmOfEnd = OTHER_FILM;
  #sharesHall = html("input", { type: "checkbox", name: "shares_hall" });
  #sharingField = html("label", { class: "tick" }, this.#sharesHall, showingMessages.sharesHall);
  #prices = new ShowingPriceFields();
  #otherSale = html("div", { class: "other-sale", role: "status" });
  #blockArea = html("div", { class: "kept-blocks" });
  /** Null while it is being read. @type {ChosenHall | null} */
  #chosenHall = null;
  /** A showing from the public timetable, if the venue has none of the film. It gives the length, and the details of
   * a typed title with a format, such as "Dune (3D)".
   * @type {VenueShowing | undefined} */
  #timetableFilm;
  /** Settles when `#chosenHall` and the prices match the menus. @type {Promise<void>} */
  #loading = Promise.resolve();
  #shell;
  #venueDay;
  #halls;
  #films;
  #film;
  #hall;
  #opening;
  #close;

  /** @param {Shell} shell @param {VenueDay} venueDay @param {VenueHall[]} halls
   * @param {import("../shell/opening-client.js").OpeningClient[]} openings
   * @param {Awaited<ReturnType<typeof readKnownFilms>>} knownFilms @param {() => void} close */
  constructor(shell, venueDay, halls, openings, knownFilms, close) {
    this.#shell = shell;
    this.#venueDay = venueDay;
    this.#halls = halls;
    this.#close = close;

    this.#films = filmChoices(this.#candidates, knownFilms);
    this.#day.value = venueDay.day;
    const ofOpening = this.#candidates.filter(({ opening }) => opening === shell.opening);
    const usual = this.#nearest(ofOpening.length > 0 || shell.isOpeningChosen ? ofOpening : this.#candidates);
    const isUsual = (/** @type {VenueShowing} */ it) => it === usual;
    const proposed = this.#films.find(({ showings }) => showings.some(isUsual))?.value ?? OTHER_FILM;
    const options = (/** @type {boolean} */ isHere) =>
      this.#films
        .filter(({ showings }) => showings.length > 0 === isHere)
        .map(({ value, label }) => html("option", { value, selected: value === proposed }, label));
    this.#film = html(
      "select",
      { name: "film", onchange: () => this.#changeFilm() },
      options(true),
      options(false).length > 0 && html("optgroup", { label: messages.filmsElsewhere }, options(false)),
      html("option", { value: OTHER_FILM, selected: proposed === OTHER_FILM }, messages.otherFilm),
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
    return this.#chosenHall?.stated.time_zone ?? this.#venueDay.zone;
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

  /** The film in the menu, or the known one whose title staff have typed. */
  get #chosenFilm() {
    if (this.#film.value === OTHER_FILM) return choiceNamed(this.#films, this.#title.value);
    return this.#films.find(({ value }) => value === this.#film.value);
  }

  /** The film's showing at the venue that gives its translations, its length and its prices. */
  get #model() {
    const ofFilm = this.#chosenFilm?.showings ?? [];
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
        this.#prices.fields,
        isUnnamed ? venueFields() : field(externalIdLabel(), externalId),
      ),
      this.#otherSale,
      this.#prices.summary,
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

    for (const [name, value] of Object.entries(values)) {
      if (this.element.elements.namedItem(name)) this.element[name].value = value;
    }
    this.#filmOfEnd = this.#film.value;
    this.#prices.restore(values);
    await this.#load();
  }

  /** @param {LoadOptions} [options] */
  #changeFilm(options) {
    this.#prices.reset();
    this.#timetableFilm = undefined;
    return this.#followFilm(options);
  }

  /** Proposes the opening that sells the film around that day, or for another film the venue's nearest showing. An
   * opening whose sale ends before that day comes last.
   * @param {LoadOptions} [options] */
  #followFilm(options) {
    const offered = [...this.#opening.options].map(({ value }) => value);
    const onSale = this.#candidates.filter(({ opening }) => offered.includes(opening));
    const ofFilm = (this.#chosenFilm?.showings ?? []).filter(({ opening }) => offered.includes(opening));
    const isChosen = this.#shell.isOpeningChosen && offered.includes(this.#shell.opening);

    const lasts = (/** @type {{opening: string}} */ { opening }) =>
      Date.parse(this.#shell.list.client(opening).status.closes_at) > this.#approximateStart;
    const sellsDay = (/** @type {VenueShowing} */ it) => lasts(it) || dayOf(it) === this.#day.value;

    const proposed =
      this.#nearest(ofFilm.filter(sellsDay)) ??
      (isChosen && (ofFilm.length === 0 || lasts(this.#shell)) ? this.#shell : undefined) ??
      this.#nearest(onSale.filter(sellsDay)) ??
      this.#nearest(ofFilm) ??
      this.#nearest(onSale);
    if (proposed) this.#opening.value = proposed.opening;
    this.#suggestEnd();
    return this.#load(options);
  }

  /** Undefined if no showing of the film has an end. */
  get #runningTimeMs() {
    const model = this.#model ?? this.#timetableFilm;
    const showings = this.#chosenFilm?.showings ?? [];
    return model && runningTimeMs(model.title, [model, ...showings]);
  }

  #suggestEnd() {
    if (this.#filmOfEnd !== this.#film.value) this.#end.value = "";
    this.#filmOfEnd = this.#film.value;

    const start = this.#start.value && this.#at(this.#start.value);
    const lengthMs = this.#runningTimeMs;
    if (start && lengthMs) this.#end.value = formatTime(start + lengthMs, this.#zone);
  }

  /** @returns {Promise<PriceModel | undefined>} */
  async #readPriceModel() {
    const shell = this.#shell;
    const showing = this.#model;
    if (showing) {
      const { prices } = await shell.list.client(showing.opening).plan(showing.plan);
      return { showing, prices: withOverrides(prices, showing.prices) };
    }

    const film = this.#chosenFilm?.film.film ?? this.#title.value.trim();
    return film ? modelInTimetable(shell, film, this.#venueDay.venue) : undefined;
  }

  /** Whether only staff know if the new showing costs as much as the model. A second opera may, but a weekend's price
   * would not apply on a Monday. @param {ChosenHall} hall @param {PriceModel} model */
  async #isPriceOpen(hall, model) {
    const { opening, plan, price_basis: basis } = model.showing;
    if (opening !== hall.opening.opening) return differsFromStandard(hall, model);
    if (hall.isNew) return false;
    if (basis) return basis !== "standard";
    return hasSpecialPrices(this.#halls, model.showing, (await hall.opening.plan(plan)).prices);
  }

  /** Reads the chosen hall, and the prices of the film's other showing. @param {LoadOptions} [options] */
  #load({ keepsLayout = false } = {}) {
    const hall = this.#halls.find(({ name }) => name === this.#hall.value);
    this.#title.disabled = this.#film.value !== OTHER_FILM;
    this.#titleField.hidden = this.#title.disabled;
    this.#chosenHall = null;
    if (!keepsLayout) {
      this.#prices.clear();
      this.#otherSale.replaceChildren();
      this.#showHall();
    }
    if (!hall) return (this.#loading = Promise.resolve());

    const loading = Promise.all([
      chooseHall(hall, this.#shell.list.client(this.#opening.value), this.#approximateStart),
      this.#prices.chosenModel ?? this.#readPriceModel(),
    ]).then(async ([chosen, model]) => {
      const isPriceOpen = model !== undefined && (await this.#isPriceOpen(chosen, model));
      if (this.#loading !== loading) return;

      this.#chosenHall = chosen;
      this.#timetableFilm = model?.isOnlyFilm ? model.showing : undefined;
      if (!this.#end.value) this.#suggestEnd();
      this.#prices.show(chosen, model, isPriceOpen);
      this.#otherSale.replaceChildren();
      if (model && isPriceOpen) this.#showOtherSale(chosen, model);
      this.#showHall();
      // The prices and blocked seats may have pushed the buttons out of view.
      if (!keepsLayout && matchMedia("(min-width: 48rem)").matches) this.element.scrollIntoView({ block: "nearest" });
    });
    return (this.#loading = loading);
  }

  /** Says what the film costs in another opening, and that the new showing will not be part of that sale.
   * @param {ChosenHall} hall @param {PriceModel} model */
  #showOtherSale({ opening: { opening }, standard }, { showing, prices, openingTitle }) {
    const amounts = (/** @type {PriceModel["prices"]} */ list) => shortList(allAmounts(list));
    if (showing.opening === opening || !amounts(prices)) return;

    const other = openingTitle ? `${openingTitle} (${showing.opening})` : openingName(this.#shell, showing.opening);
    this.#otherSale.replaceChildren(
      html("p", {}, html("b", {}, messages.otherSalePrices(other, amounts(prices), amounts(standard) || "–"))),
      html("p", {}, messages.willBeSoldIn(openingName(this.#shell, opening))),
    );
  }

  #showHall() {
    const hall = this.#chosenHall;
    redraw(this.#startLabel, messages.start(zoneOf({ time_zone: this.#zone })));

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

    const hall = this.#chosenHall;
    const times = hall && element.reportValidity() && this.#enteredTimes();
    if (!hall || !times) return;

    const isPast = Date.parse(times.starts_at) < this.#shell.now();
    if (isPast && !(await acceptsPastStart(times.starts_at, this.#zone))) return;

    const typed = (/** @type {string} */ name) => (element[name] ? readInput(element[name]) : null);
    const neighbours = this.#venueDay.showings.here;
    const known = this.#chosenFilm?.film;
    const details = {
      title: known?.title ?? this.#title.value.trim(),
      titles: this.#model?.titles ?? known?.titles,
      ...filmDetails(known ?? this.#timetableFilm ?? {}),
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
    if (!(await addShowing(this.#shell, hall, details, this.#prices.entered(), blocks))) return;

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
    const [halls, films] = await Promise.all([readVenueHalls(venueDay.showings), readKnownFilms(shell)]);
    if (halls.length === 0) return refusal(messages.noHalls);

    const openings = openingsOnSale(shell, venueDay, halls);
    if (openings.length === 0) return refusal(messages.noOpeningOnSale);

    const showingForm = new AddShowingForm(shell, venueDay, halls, openings, films, close);
    await showingForm.start(values);
    return showingForm.element;
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    return refusal(`${messages.hallsUnavailable} ${errorMessage(error)}`);
  }
}
