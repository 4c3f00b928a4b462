// @ts-check
// A day's times, in a card for each film or for each cinema.

import { openingPath, opensText } from "./opening-list.js";
import { startMessages } from "./start-messages.js";
import { element } from "../seats/element.js";
import { zoneNote, zoneOf } from "../seats/showings.js";
import { ratingText } from "../shared/age-rating.js";
import { versionKey } from "../shared/film-identity.js";
import { filmTitle } from "../shared/film-title.js";
import { shownHall, shownVenue } from "../shared/showing-name.js";
import { called as titleInLanguage, number, timeOfDay } from "../shared/words.js";
import { chooserMessages } from "../venues/chooser-messages.js";
import { nameKey } from "../venues/venue-name.js";

/**
 * @typedef {import("../shared/timetable.js").ListedShowing} Showing
 * @typedef {import("../shared/timetable.js").SellingOpening} SellingOpening
 *
 * @typedef {object} Context
 * @property {import("./start-messages.js").Language} language
 * @property {import("../shared/timetable.js").Day} day
 * @property {string} [lead] The opening whose countdown is at the top of the page.
 * @property {string} [filmTitle] Set if all showings are of this film.
 * @property {(showing: Showing) => string} [ownTitle] A showing's title, if its film's card has another.
 */

const FEW_SEATS = 10;

/** @param {Showing[]} showings @param {(showing: Showing) => string} keyOf */
function groups(showings, keyOf) {
  /** @type {Map<string, Showing[]>} */
  const byKey = new Map();
  for (const showing of showings) byKey.set(keyOf(showing), [...(byKey.get(keyOf(showing)) ?? []), showing]);
  return [...byKey];
}

/** @param {Showing} showing */
const zoned = (showing) => ({ ...showing, plan: "" });

/** The date at a showing's venue, such as `2035-03-02`. @param {number} ms @param {Showing} [showing] */
export const dateAt = (ms, showing) =>
  new Date(ms).toLocaleDateString("sv", { timeZone: showing && zoneOf(zoned(showing)) });

/** @param {Context} context @param {Showing} showing */
const openingOf = ({ day }, showing) =>
  /** @type {SellingOpening} */ (day.openings.find(({ opening }) => opening === showing.opening));

/** @param {Context} context @param {Showing} showing */
const opensLater = (context, showing) =>
  showing.opening !== context.lead && openingOf(context, showing).state === "scheduled";

/** @param {Context} context @param {Showing} showing @returns {{text: string, kind: string}} */
function availability(context, showing) {
  const { tag, messages } = context.language;
  const { states } = messages.list;

  if (openingOf(context, showing).state === "draining") return { text: states.draining, kind: "gone" };
  if (showing.seats_left === 0) return { text: states.soldOut, kind: "gone" };
  if (showing.available === 0) return { text: states.wheelchairOnly, kind: "spaces" };
  if (opensLater(context, showing)) return { text: states.scheduled, kind: "later" };

  const text = chooserMessages[tag].seatsLeft(number(tag, showing.available));
  return { text, kind: showing.available < FEW_SEATS ? "few" : "" };
}

/** What tells a showing from its neighbours. @param {Context} context @param {Showing} showing */
function remarks({ language: { tag }, day, filmTitle: film, ownTitle }, showing) {
  const title = titleInLanguage(tag, showing);
  const format = film && nameKey(title) !== nameKey(film) && /[([（]([^([（]+)[)\]）]\s*$/.exec(title)?.[1];
  const hall = showing.several_halls && shownHall(showing);
  const isFormatInHall = format && hall && nameKey(hall).includes(nameKey(format));

  // A showing after midnight is listed under the evening before, so it names its own date.
  const date = dateAt(Date.parse(showing.starts_at), showing);
  const ownDate = new Date(date).toLocaleDateString(tag, { timeZone: "UTC", month: "short", day: "numeric" });
  return [date !== day.day && ownDate, ownTitle?.(showing), !isFormatInHall && format, hall]
    .filter(Boolean)
    .join(" · ");
}

/** @param {Context} context @param {Showing} showing */
function timeLink(context, showing) {
  const { text, kind } = availability(context, showing);
  const remark = remarks(context, showing);
  const time = timeOfDay(context.language.tag, Date.parse(showing.starts_at), zoneOf(zoned(showing)));

  // A showing without seats takes nobody into the queue, but its sale may have a waitlist.
  const href = `${openingPath(showing.opening)}?showing=${showing.showing}${kind === "gone" ? "&join=false" : ""}`;
  return element(
    "a",
    { id: `time-${showing.opening}-${showing.showing}`, class: kind, href },
    element("b", {}, time),
    " ",
    element("small", {}, text),
    " ",
    remark ? element("span", {}, remark) : null,
  );
}

/** @param {Context} context @param {string} label @param {Showing[]} row */
function times(context, label, row) {
  const links = row.map((showing) => timeLink(context, showing));
  return element("div", { class: "times", role: "group", "aria-label": label }, ...links);
}

/** @param {Context} context @param {string} heading @param {Showing[]} showings @param {string} note @param {Node} body */
function card(context, heading, showings, note, body) {
  const { tag, messages } = context.language;
  const later = showings.find((showing) => opensLater(context, showing));
  const openings = showings.map((showing) => openingOf(context, showing));

  const notes = [
    note,
    zoneNote(tag, zoned(showings[0])),
    openings.some(({ presale }) => presale) && messages.list.presale,
    openings.some(({ state }) => state === "paused") && messages.list.states.paused,
    later && opensText(context.language, openingOf(context, later).opens_at),
  ];
  // The cards of one film's cinemas have its rating above them.
  const rating = context.filmTitle ? "" : ratingText(messages.seats, showings);
  const header = element(
    "header",
    {},
    element("h3", {}, heading),
    " ",
    rating ? element("p", { class: "rating" }, rating, " ") : null,
    element("small", {}, notes.filter(Boolean).join(" · ")),
  );
  return element("article", {}, header, body);
}

/** @param {string} tag @param {Showing} showing */
function lengthOf(tag, { starts_at: startsAt, ends_at: endsAt }) {
  const minutes = endsAt ? Math.round((Date.parse(endsAt) - Date.parse(startsAt)) / 60_000) : 0;
  const inUnit = (/** @type {number} */ value, /** @type {string} */ unit) =>
    value > 0 && new Intl.NumberFormat(tag, { style: "unit", unit, unitDisplay: "short" }).format(value);

  return [inUnit(Math.floor(minutes / 60), "hour"), inUnit(minutes % 60, "minute")].filter(Boolean).join(" ");
}

/** A card for each version of a film, those with the most showings first.
 * @param {Context} context @param {string[]} venues If there are several, each gets a column. */
export function filmCards(context, venues) {
  const { tag } = context.language;
  const { showings } = context.day;
  const byOpening = new Map(groups(showings, ({ opening }) => opening));
  const titleOf = (/** @type {string} */ language, /** @type {Showing} */ showing) =>
    filmTitle(language, showing, openingOf(context, showing), byOpening.get(showing.opening));

  const films = groups(showings, (showing) => versionKey(showing.film, titleOf("", showing))).map(([, all]) => all);
  films.sort((a, b) => b.length - a.length);
  return films.map((ofFilm) => {
    // Some of a film's showings may lack the translation.
    const named = ofFilm.find((showing) => titleOf(tag, showing) !== titleOf("", showing)) ?? ofFilm[0];
    const title = titleOf(tag, named);
    const ownTitle = (/** @type {Showing} */ showing) =>
      nameKey(titleOf("", showing)) === nameKey(titleOf("", named)) ? "" : titleOf(tag, showing);
    const timesOf = (/** @type {string} */ label, /** @type {Showing[]} */ row) =>
      times({ ...context, ownTitle }, label, row);
    const column = (/** @type {[string, Showing[]]} */ [key, row]) => {
      const name = shownVenue(row[0]);
      const side = venues.findIndex((venue) => nameKey(venue) === key);
      return element("div", { "data-side": side }, element("p", {}, name), timesOf(`${title} ${name}`, row));
    };

    const body =
      venues.length > 1
        ? element("div", { class: "pair" }, ...groups(ofFilm, ({ venue }) => nameKey(venue)).map(column))
        : timesOf(title, ofFilm);
    return card(context, title, ofFilm, lengthOf(tag, ofFilm[0]), body);
  });
}

/** A card for each cinema, the visitor's first. @param {Context} context @param {string} home */
export function cinemaCards(context, home) {
  const isHome = (/** @type {string} */ key) => key !== "" && key === nameKey(home);
  const cinemas = groups(context.day.showings, ({ venue }) => nameKey(venue));

  return cinemas
    .sort(([a], [b]) => Number(isHome(b)) - Number(isHome(a)))
    .map(([key, row]) => {
      const name = shownVenue(row[0]) || (context.filmTitle ?? "");
      const note = isHome(key) ? startMessages[context.language.tag].yourCinema : "";
      return card(context, name, row, note, times(context, name, row));
    });
}
