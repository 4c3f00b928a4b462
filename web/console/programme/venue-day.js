// @ts-check
// The programme screen's view of one venue's day, across the venue's openings.

import { dayChart } from "./day-chart.js";
import { dayAt, dayOf, hallRows, periodAround, zoneOf } from "./day-layout.js";
import { overlapNotice } from "../schedule/overlap-notice.js";
import { addDays, formatDay } from "../schedule/programme-days.js";
import { ignoreApiError } from "../shell/api-client.js";
import { nextShowing } from "../shell/next-showing.js";
import { VenueShowings, showingKey } from "../shell/venue-showings.js";
import { resolveVenue } from "../showings/place-names.js";
import { salesOfShowings, seatsOnSale, sumSeats } from "../showings/share-sold.js";
import { groupBy } from "../widgets/group-by.js";
import { button, html, redraw } from "../widgets/markup.js";
import { number } from "../localization/localization.js";
import { messages } from "./messages/venue-day.messages.js";
import { messages as showingMessages } from "../showings/messages/showings.messages.js";
import { units } from "../localization/messages/units.messages.js";

/** @import { Shell } from "../shell/shell.js" */

const INTERVALS = { busyMs: 6_000, idleMs: 60_000 };

/** Also refuses the partial years that a date input reports while one is typed. @param {string | null} text */
const isDay = (text) => /^[2-9]\d{3}-\d\d-\d\d$/.test(text ?? "") && !Number.isNaN(Date.parse(text ?? ""));

export class VenueDay {
  /** Empty until the openings have been read, unless the URL names it. */
  day = "";
  /** By `showingKey`. @type {Map<string, import("../monitoring/sale-monitor.js").ShowingSales>} */
  #sales = new Map();
  #areSalesUnavailable = false;
  #hasRead = false;
  #latestReadNumber = 0;
  #heading = html("h2");
  #summary = html("p", { class: "soft day-summary" });
  #chart = html("div", { class: "day-chart" });
  #dayInput = html("input", {
    type: "date",
    name: "day",
    "aria-label": messages.day,
    onchange: ({ target }) => isDay(target.value) && this.show(target.value),
  });
  #shell;
  #overlaps;

  /** @param {Shell} shell @param {string} venue */
  constructor(shell, venue) {
    this.#shell = shell;
    this.venue = venue;
    if (isDay(shell.asked.get("day"))) this.day = shell.asked.get("day") ?? "";
    this.showings = new VenueShowings(shell, venue, {
      period: () => periodAround(this.day || this.#today),
      intervals: INTERVALS,
    });
    this.#overlaps = overlapNotice(shell, venue, () => this.#render());
  }

  /** Undefined if none of the venue's showings has one. */
  get zone() {
    return this.showings.here.find(({ time_zone: zone }) => zone)?.time_zone ?? undefined;
  }

  get #today() {
    return dayAt(this.#shell.now(), zoneOf({ time_zone: this.zone }));
  }

  get #showingsOfDay() {
    return this.showings.here.filter((showing) => dayOf(showing) === this.day);
  }

  /** @param {import("../widgets/markup.js").Content} controls Go beside those for the day */
  content(controls) {
    /** @param {string} text @param {string} label @param {number} days */
    const step = (text, label, days) =>
      button(text, () => void this.show(addDays(this.day || this.#today, days)), {
        name: days > 0 ? "next-day" : "previous-day",
        "aria-label": label,
      });
    const days = html(
      "p",
      { class: "acts" },
      step("‹", messages.previousDay, -1),
      this.#dayInput,
      step("›", messages.nextDay, 1),
      button(messages.today, () => void this.show(this.#today), { name: "today" }),
    );
    return [
      this.#overlaps.area,
      html("header", { class: "day-header" }, html("div", {}, this.#heading, this.#summary), days, controls),
      html("div", { class: "scroll" }, this.#chart),
    ];
  }

  /** Changes the day without mounting the screen again, which would discard an import in progress. @param {string} day */
  show(day) {
    this.day = day;
    this.#shell.replaceParams({ day });
    this.#render();
    return this.reload();
  }

  /** Reads everything now, whether or not that is due. */
  reload() {
    this.#overlaps.hurry();
    this.showings.poll.hurry();
    return this.refresh();
  }

  async refresh() {
    this.#overlaps.refresh();
    await this.showings.poll.run(() => this.#read());
    this.#render();
  }

  /** Today, unless the venue's next showing is later. If staff have chosen an opening, only its showings count. */
  #firstDay() {
    const shell = this.#shell;
    const { here } = this.showings;
    const ofOpening = here.filter(({ opening }) => opening === shell.opening);
    const candidates = shell.isOpeningChosen && ofOpening.length > 0 ? ofOpening : here;

    const today = this.#today;
    const next = nextShowing(candidates, shell.now());
    return !next || candidates.some((showing) => dayOf(showing) === today) ? today : dayOf(next);
  }

  async #read() {
    const shell = this.#shell;
    const readNumber = ++this.#latestReadNumber;
    await this.showings.read();
    if (!this.day) {
      this.day = this.#firstDay();
      // The showings that the key does not cover were read for today.
      if (this.day !== this.#today) await this.showings.read();
    }
    this.#hasRead = true;
    this.#render();

    const covered = this.#showingsOfDay.filter((showing) => shell.reaches(showing));
    const reads = [...groupBy(covered, ({ opening }) => opening)].map(async ([opening, showings]) => {
      const ids = showings.map(({ showing }) => showing);
      const sales = await salesOfShowings(shell.list.client(opening), ids).catch(ignoreApiError);
      return sales?.map((it) => /** @type {const} */ ([showingKey({ opening, showing: it.showing }), it]));
    });
    const results = await Promise.all(reads);
    if (readNumber !== this.#latestReadNumber) return;

    this.#sales = new Map(results.flatMap((entries) => entries ?? []));
    this.#areSalesUnavailable = results.includes(undefined);
  }

  /** @param {import("../shell/venue-showings.js").VenueShowing[]} showings */
  #summaryText(showings) {
    const scheduled = showings.filter(({ cancelled }) => !cancelled);
    const sales = scheduled.flatMap((showing) => this.#sales.get(showingKey(showing)) ?? []);
    const seats = sumSeats(sales);
    const { isIncomplete } = this.showings;

    return [
      scheduled.length > 0 ? units.showings(scheduled.length) : !isIncomplete && messages.noShowings,
      this.#areSalesUnavailable
        ? messages.salesUnavailable
        : sales.length > 0 && messages.seatsSold(number(seats.booked), number(seatsOnSale(seats))),
      isIncomplete && showingMessages.otherOpeningsUnavailable,
    ]
      .filter(Boolean)
      .join(" · ");
  }

  #render() {
    if (!this.#hasRead) return;

    const showings = this.#showingsOfDay;
    redraw(
      this.#heading,
      [resolveVenue(this.#shell, this.venue).venue_name ?? this.venue, formatDay(this.day)].filter(Boolean).join(", "),
    );
    redraw(this.#summary, this.#summaryText(showings));
    if (document.activeElement !== this.#dayInput) this.#dayInput.value = this.day;
    if (showings.length === 0) return this.#chart.replaceChildren();

    /** @type {import("./day-chart.js").DayFigures} */
    const figures = {
      showing: (key) => this.showings.all.find((showing) => showingKey(showing) === key),
      sales: (key) => this.#sales.get(key),
      isOverlapping: this.#overlaps.includes,
    };
    const rows = hallRows(this.showings.here, showings);
    const { content, hourCount, hourWidth } = dayChart(this.#shell, rows, figures, zoneOf({ time_zone: this.zone }));
    this.#chart.style.setProperty("--hours", String(hourCount));
    this.#chart.style.setProperty("--hour-width", hourWidth);
    redraw(this.#chart, content);
  }
}
