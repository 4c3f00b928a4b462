// @ts-check
// The top of the start page: the leading onsale with its countdown or state, and a row for each of the others.

import { cinemaLights, figureLights } from "./lights.js";
import { displayedState, openingPath, opensText, stateText } from "./opening-list.js";
import { startMessages } from "./start-messages.js";
import { element, fill as renderIfChanged, say as setText } from "../seats/element.js";
import { period as formatPeriod } from "../seats/showings.js";
import { ratingText } from "../shared/age-rating.js";
import { called as titleInLanguage, countdown, number, sentences, time as formatTime } from "../shared/words.js";
import { nameKey } from "../venues/venue-name.js";

/**
 * @typedef {import("../shared/timetable.js").Onsale} Onsale
 * @typedef {import("./start-messages.js").Language} Language
 *
 * @typedef {object} Context
 * @property {number} now
 * @property {string[]} venues The names of all cinemas.
 * @property {string[]} places The openings in which the visitor has a place.
 * @property {(opening: string) => "waiting" | "called" | undefined} waitIn The visitor's wait for a cinema.
 * @property {string} home The visitor's cinema; empty if there is none.
 * @property {import("../shared/timetable.js").ListedShowing} [onlyShowing] Set if nothing else is on sale.
 *
 * @typedef {object} Display
 * @property {string} label
 * @property {string} [figure] What the lights show, for phones and screen readers.
 * @property {string} [detail]
 * @property {string} [note]
 * @property {string | boolean[]} [lights]
 */

/** With fewer cinemas, the lights count people or seats instead. */
const MIN_CINEMA_LIGHTS = 20;

/** @param {Language} language @param {Onsale} onsale @param {Context} context */
function summaryOf({ tag, messages }, { programme }, { onlyShowing }) {
  if (onlyShowing) {
    const period = formatPeriod(tag, { ...onlyShowing, plan: "" });
    return [period, ratingText(messages.seats, [onlyShowing])].filter(Boolean).join(" · ");
  }
  if (!programme) return null;

  const words = startMessages[tag];
  const format = new Intl.DateTimeFormat(tag, { timeZone: "UTC", month: "short", day: "numeric" });
  const days = [...new Set([programme.first_day, programme.last_day])].map((day) => format.format(new Date(day)));
  return [
    days.join(" – "),
    programme.films > 1 && words.films(number(tag, programme.films)),
    programme.venues > 1 && words.cinemas(number(tag, programme.venues)),
  ]
    .filter(Boolean)
    .join(" · ");
}

/** @param {Language} language @param {any} status @param {number} now @returns {Display} */
function countdownDisplay({ tag, messages }, status, now) {
  const opensAt = Date.parse(status.opens_at);
  if (opensAt <= now) return { label: messages.page.drawingTitle };

  const { figure, text } = countdown(tag, opensAt - now);
  const isToday = new Date(opensAt).toDateString() === new Date(now).toDateString();
  const lobby = status.lobby > 0 && messages.page.lobbyCount(number(tag, status.lobby));

  return {
    label: [status.rules.presale && messages.list.presale, messages.page.opensIn].filter(Boolean).join(" · "),
    figure: text || figure,
    detail: (isToday ? `${startMessages[tag].today}, ` : "") + formatTime(tag, opensAt, now),
    note: sentences([lobby, startMessages[tag].lobbyNote]),
    // The lights have no letters for a unit.
    lights: text ? undefined : figure,
  };
}

/** @param {{seats: {free: number, set_aside?: number}}} status */
const seatsOnOffer = ({ seats }) => Math.max(seats.free - (seats.set_aside ?? 0), 0);

/** @param {Language} language @param {Onsale} onsale @param {Context} context @returns {Display} */
function displayOf(language, { status, programme, sold_out_venues: soldOut }, { now, venues, home, waitIn }) {
  const { tag } = language;
  const words = startMessages[tag];
  const state = displayedState(status);
  if (state === "scheduled") return countdownDisplay(language, status, now);

  const line = status.waiting > 0 && words.inLine(number(tag, status.waiting));
  const label = [stateText(language, status), line].filter(Boolean).join(" · ");
  if (!programme || !["open", "paused"].includes(state)) return { label };

  const soldOutKeys = new Set(soldOut?.map(nameKey));
  const withSeats = words.withSeats(number(tag, programme.venues - soldOutKeys.size));
  const wait = waitIn(status.opening);
  const isSoldOut = soldOutKeys.has(nameKey(home)) && wait !== "called";
  const atHome = isSoldOut ? [words.soldOutAt(home), status.rules.decline && !wait && words.mayWait] : [];
  const news = [...atHome, withSeats].filter(Boolean).join(" ");
  if (programme.venues >= MIN_CINEMA_LIGHTS) {
    // Each cinema keeps its light, as far as the sale covers the whole chain.
    const byVenue = venues.map((venue) => !soldOutKeys.has(nameKey(venue)));
    const byCount = Array.from({ length: programme.venues }, (_, index) => index >= soldOutKeys.size);
    const lights = venues.length === programme.venues ? byVenue : byCount;
    return { label, detail: news, note: words.lightsNote, lights };
  }

  const seats = `${words.seatsLeft}: ${number(tag, seatsOnOffer(status))}`;
  return {
    label,
    detail: soldOutKeys.size > 0 ? news : line ? "" : seats,
    lights: String(status.waiting || seatsOnOffer(status)),
  };
}

/** Whether a visitor who comes now has to wait for a turn. @param {any} status */
export function hasQueue(status) {
  const state = displayedState(status);
  return ["scheduled", "paused"].includes(state) || (state === "open" && status.waiting > 0);
}

/** The button says "Get in line" only where it does so. @param {Language} language @param {any} status
 * @param {Context} context */
function actionOf({ tag, messages }, status, { onlyShowing, places }) {
  const path = openingPath(status.opening);
  if (places.includes(status.opening)) return { href: path, text: startMessages[tag].toPlace };

  const state = displayedState(status);
  const details = { href: path, text: startMessages[tag].details };
  if (state !== "scheduled" && onlyShowing?.available === 0) return details;

  if (hasQueue(status)) return { href: `${path}?join=true`, text: messages.page.join };
  if (state !== "open" || seatsOnOffer(status) === 0) return details;
  return { href: onlyShowing ? `${path}?showing=${onlyShowing.showing}` : path, text: messages.page.chooseSeats };
}

/** @param {Language} language @param {Onsale} onsale */
function otherOnsale(language, { status }) {
  const isScheduled = displayedState(status) === "scheduled";
  const state = isScheduled ? opensText(language, status.opens_at) : stateText(language, status);

  return { href: openingPath(status.opening), title: titleInLanguage(language.tag, status), state };
}

export class OnsaleView {
  #title;
  #poster = element("img", { class: "sky-poster", alt: "", hidden: true, onerror: () => this.#showPoster(false) });
  #summary = element("p", { id: "onsale-summary", hidden: true });
  #label = element("b");
  #figure = element("strong", { role: "timer" });
  #detail = element("small");
  #lights = element("div", { class: "board" });
  #action = element("a", { id: "onsale-action", class: "main" });
  #note = element("small", { class: "note" });
  #lead = element(
    "li",
    { class: "lead" },
    element("p", { id: "onsale-state" }, this.#label, " ", this.#figure, " ", this.#detail),
    this.#lights,
    this.#action,
    this.#note,
  );
  #sky = element("div", { class: "screen sky" }, this.#poster);
  area = element("section", { class: "room" }, this.#sky);

  /** @param {HTMLElement} title */
  constructor(title) {
    this.#title = title;
    this.#sky.append(title, this.#summary);
  }

  /** Shows only a heading. That is no landmark, because the list below may have the same name.
   * @param {string} heading */
  renderHeading(heading) {
    this.area.removeAttribute("aria-labelledby");
    setText(this.#title, heading);
    setText(this.#summary, null);
    this.#renderPoster(undefined);
  }

  /** @param {HTMLElement} list @param {Language} language @param {{onsales: Onsale[], total: number}} found
   * @param {Context} context */
  render(list, language, { onsales: [lead, ...others], total }, context) {
    const { tag } = language;
    this.area.setAttribute("aria-labelledby", "title");
    setText(this.#title, titleInLanguage(tag, lead.status));
    setText(this.#summary, summaryOf(language, lead, context));
    this.#renderPoster(lead.status.poster);
    this.#renderDisplay(displayOf(language, lead, context));

    const { href, text } = actionOf(language, lead.status, context);
    this.#action.setAttribute("href", href);
    setText(this.#action, text);

    const rows = others.map((onsale) => otherOnsale(language, onsale));
    if (total > others.length + 1) rows.push({ href: "/?list=true", title: startMessages[tag].everything, state: "" });
    renderIfChanged(list, ["onsales", rows], () => [
      this.#lead,
      ...rows.map((row, index) =>
        element(
          "li",
          { class: "next" },
          element(
            "a",
            { id: `next-${index}`, href: row.href },
            element("b", {}, row.title),
            " ",
            element("small", {}, row.state),
          ),
        ),
      ),
    ]);
  }

  /** @param {Display} display */
  #renderDisplay({ label, figure, detail, note, lights }) {
    setText(this.#label, label);
    setText(this.#figure, figure);
    setText(this.#detail, detail);
    setText(this.#note, note);

    this.#lead.classList.toggle("counts-down", Boolean(figure));
    this.#lead.classList.toggle("has-lights", Boolean(lights));
    renderIfChanged(this.#lights, lights ?? null, () =>
      lights ? [typeof lights === "string" ? figureLights(lights) : cinemaLights(lights)] : [],
    );
  }

  /** @param {string | undefined} url */
  #renderPoster(url) {
    if (url === (this.#poster.getAttribute("src") ?? undefined)) return;

    if (url) this.#poster.src = url;
    else this.#poster.removeAttribute("src");
    this.#showPoster(Boolean(url));
  }

  /** @param {boolean} isShown */
  #showPoster(isShown) {
    this.#poster.hidden = !isShown;
    this.#sky.classList.toggle("has-poster", isShown);
  }
}
