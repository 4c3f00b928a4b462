// @ts-check
// The start page's times, with the controls that choose a cinema or a film, and a day.

import { startMessages } from "./start-messages.js";
import { cinemaCards, dateAt, filmCards } from "./time-cards.js";
import { button, element, fill as renderIfChanged, say as setText } from "../seats/element.js";
import { ratingText } from "../shared/age-rating.js";
import { called as titleInLanguage } from "../shared/words.js";
import { chooserMessages } from "../venues/chooser-messages.js";

/**
 * @typedef {import("./start-messages.js").Language} Language
 * @typedef {import("./showtimes.js").Choices} Choices
 */

/** @param {HTMLSelectElement} menu @param {string} label @param {string[][]} options @param {string} value */
function renderMenu(menu, label, options, value) {
  menu.setAttribute("aria-label", label);
  renderIfChanged(menu, options, () => options.map(([id, text]) => new Option(text, id)));
  if (menu.value !== value) menu.value = value;
}

/** Films that share a title are told apart by their rating and distributor, or else by their code.
 * @param {string} tag @param {import("./showtimes.js").Film[]} films */
function filmOptions(tag, films) {
  const titles = films.map((film) => titleInLanguage(tag, film));

  return films.map(({ film, age_rating: rating, distributor, film_code: code }, index) => {
    const title = titles[index];
    const details = [rating, distributor ?? code].filter(Boolean).join(", ");
    return [film, details && titles.indexOf(title) !== titles.lastIndexOf(title) ? `${title} (${details})` : title];
  });
}

export class ShowtimesView {
  #showtimes;
  #choice;
  #choose;
  #byCinema = button("by-cinema", "", () => this.#choose({ film: null, region: null }));
  #byFilm = button("by-film", "", () => this.#showtimes.isByFilm || this.#choose({ film: "" }));
  #filmMenu = element("select", { id: "film", onchange: () => this.#choose({ film: this.#filmMenu.value }) });
  #regionMenu = element("select", { id: "region", onchange: () => this.#choose({ region: this.#regionMenu.value }) });
  #menus = element("div", { class: "picks" }, this.#filmMenu, this.#regionMenu);
  #rating = element("p", { id: "film-rating", class: "rating" });
  #hint = element("p", { class: "soft" });
  #days = element("div", { id: "days", class: "days", role: "group" });
  #cards = element("div", { id: "times" });
  #more;
  /** Belongs beside the heading. */
  switcher = element("div", { class: "by" }, this.#byCinema, this.#byFilm);
  area = element("div", { id: "showtimes" }, this.#hint, this.#menus, this.#rating, this.#days, this.#cards);

  /** @param {import("./showtimes.js").Showtimes} showtimes @param {import("./venue-choice.js").VenueChoice} choice
   * @param {() => void} onChange Must load the showtimes. */
  constructor(showtimes, choice, onChange) {
    this.#showtimes = showtimes;
    this.#choice = choice;
    this.#choose = (/** @type {Choices} */ changes) => {
      showtimes.choose(changes);
      onChange();
    };

    const showMore = () => {
      showtimes.askForMore();
      onChange();
    };
    this.#more = this.area.appendChild(button("more", "", showMore, { class: "link" }));
  }

  /** @param {Language} language @param {{now: number, lead?: string, mustQueue: boolean}} page */
  render(language, page) {
    const words = startMessages[language.tag];
    const { isByFilm, isLoading, result } = this.#showtimes;
    const { isOffered } = this.#choice;

    setText(this.#byCinema, words.byCinema);
    setText(this.#byFilm, words.byFilm);
    this.#byCinema.setAttribute("aria-pressed", String(!isByFilm));
    this.#byFilm.setAttribute("aria-pressed", String(isByFilm));
    const hasSeats = result?.showings.some(({ opening, available }) => opening === page.lead && available > 0);
    setText(this.#hint, !isOffered && page.mustQueue && hasSeats ? words.hint : null);
    setText(this.#more, result?.next ? language.messages.seats.showMore : null);

    this.#cards.setAttribute("aria-busy", String(isLoading));
    if (!isLoading) this.#renderMenus(language);
    this.#renderDays(language, page.now);
    this.#renderCards(language, page.lead);
  }

  get #film() {
    const { films, query } = this.#showtimes;
    return films.find(({ film }) => film === query.film);
  }

  /** @param {Language} language */
  #renderMenus({ tag, messages }) {
    const { films, isByFilm, query, result } = this.#showtimes;
    this.#menus.hidden = !isByFilm || films.length === 0;
    setText(this.#rating, query.film && ratingText(messages.seats, result?.showings ?? []));
    if (this.#menus.hidden) return;

    const titles = filmOptions(tag, films);
    if (!this.#film) titles.unshift(["", startMessages[tag].chooseFilm]);
    renderMenu(this.#filmMenu, startMessages[tag].film, titles, this.#film?.film ?? "");

    const regions = (this.#film?.regions ?? []).map((region) => [region, region]);
    this.#regionMenu.hidden = regions.length === 0;
    regions.push(["", messages.list.allRegions]);
    renderMenu(this.#regionMenu, chooserMessages[tag].region, regions, query.region ?? "");
  }

  /** @param {Language} language @param {number} now */
  #renderDays({ tag }, now) {
    const words = startMessages[tag];
    const { days = [], day: listed, showings = [] } = this.#showtimes.result ?? {};
    const today = dateAt(now, showings[0]);

    const dayButton = (/** @type {string} */ day) => {
      const format = (/** @type {Intl.DateTimeFormatOptions} */ parts) =>
        new Date(day).toLocaleDateString(tag, { timeZone: "UTC", ...parts });
      const choice = button("day", "", () => this.#choose({ day: day === days[0] ? null : day }), { value: day });
      const weekday = day === today ? words.today : format({ weekday: "short" });
      choice.append(element("small", {}, weekday), " ", element("b", {}, format({ month: "short", day: "numeric" })));
      return choice;
    };
    this.#days.hidden = days.length === 0;
    this.#days.setAttribute("aria-label", words.day);
    const isNew = renderIfChanged(this.#days, [tag, days, today], () => days.map(dayButton));

    for (const choice of this.#days.children) {
      choice.setAttribute("aria-pressed", String(choice.value === listed));
      if (isNew && choice.value === listed) this.#days.scrollLeft = choice.offsetLeft - choice.offsetWidth;
    }
  }

  /** @param {Language} language @param {string} [lead] */
  #renderCards(language, lead) {
    const { query, result: day } = this.#showtimes;
    const { venue: home, venues, isOffered } = this.#choice;
    const film = query.film && this.#film;

    renderIfChanged(this.#cards, [language.tag, day?.showings, day?.openings, query, home, lead], () => {
      if (!day) return [];
      const context = { language, day, lead };

      if (film) return cinemaCards({ ...context, filmTitle: titleInLanguage(language.tag, film) }, home);
      return filmCards(context, isOffered ? [] : venues.map(({ venue }) => venue));
    });
  }
}
