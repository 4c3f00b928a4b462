// @ts-check
// The till: the money taken and paid out on each business day, in all the openings that the key may see.

import { methodChoices } from "../bookings/payment-method.js";
import { formatButtons } from "../widgets/download-buttons.js";
import { formatDay } from "../schedule/programme-days.js";
import { ignoreApiError } from "../shell/api-client.js";
import { queryString } from "../shell/opening-client.js";
import { selectInput } from "../widgets/draft-fields.js";
import { venueKey } from "../hall/same-hall.js";
import { groupBy } from "../widgets/group-by.js";
import { field, html, redraw, saveFile, table } from "../widgets/markup.js";
import { shownVenue } from "../../shared/showing-name.js";
import { amountLines } from "./ticket-table.js";
import { TillCoverage } from "./till-coverage.js";
import { tillDays } from "./till-days.js";
import { messages } from "./messages/report.messages.js";

/** A phone shows the heading in the cell.
 * @param {string} heading @param {Parameters<typeof amountLines>[0]} amounts @param {string} [method] */
const figureCell = (heading, amounts, method) =>
  html("td", { class: "n", "data-heading": heading, "data-method": method }, html("div", {}, amountLines(amounts)));

/** @param {ReturnType<typeof tillDays>} days @param {string} title @param {string} dayAttribute
 * @param {string} place Only the money at the venue has methods */
function tillTable(days, title, dayAttribute, place) {
  if (days.length === 0) return html("p", { class: "soft" }, messages.tillEmpty);

  /** @type {[import("./till-days.js").MethodPart, string][]} */
  const parts = place === "venue" ? [...methodChoices(), ["not_stated", messages.notStated]] : [];
  const headings = [messages.taken, messages.paidOut, messages.balance];
  const drawn = table(
    title,
    [
      messages.day,
      ...parts.map(([part, text]) => html("th", { scope: "col", class: "n", "data-method": part }, text)),
      ...headings.map((text) => html("th", { scope: "col", class: "n" }, text)),
    ],
    days.map(({ day, taken, paidOut, balance, balanceOf }) => [
      html("th", { scope: "row" }, formatDay(day)),
      ...parts.map(([part, text]) => figureCell(text, balanceOf(part), part)),
      ...[taken, paidOut, balance].map((amounts, at) => figureCell(headings[at], amounts)),
    ]),
    "rows takings",
  );
  days.forEach(({ day }, index) => drawn.querySelectorAll("tbody tr")[index].setAttribute(dayAttribute, day));
  return drawn;
}

export class TillPanel {
  /** Null if the till could not be read. @type {import("./till-days.js").TillLine[] | null} */
  #lines = null;
  /** Null if the drawers could not be read. @type {(import("./till-days.js").TillLine & {key: string})[] | null} */
  #keyLines = [];
  #key;
  #drawer = html("div", { id: "drawer" });
  #venue;
  /** By `venueKey`. @type {Map<string, import("../../shared/showing-name.js").Located>} */
  #venues = new Map();
  #venueField = html("span");
  #table = html("div");
  #title = html("h3");
  #notices = html("div", { id: "till-coverage" });
  #coverage;
  #isCashier;
  #place = selectInput(
    "till-place",
    [
      ["venue", messages.atVenue],
      ["online", messages.online],
    ],
    "venue",
    () => this.#draw(),
  );
  #lastDay = html("input", { type: "date", name: "till-to", max: "2199-12-31", onchange: () => this.refresh() });
  #shell;
  #after;

  /** @param {import("../shell/shell.js").Shell} shell @param {string} after The report's position in the log
   * @param {boolean} isCashier Whether the panel begins with the signed-in key's drawer, even while that is empty */
  constructor(shell, after, isCashier) {
    this.#coverage = new TillCoverage(shell, (venue) => this.#nameOf(venue));
    this.#isCashier = isCashier;
    this.#shell = shell;
    this.#after = after;
    this.#venue = shell.venue.name;
    this.#key = shell.me.name;
    this.element = html(
      "section",
      { id: "till" },
      isCashier ? html("h2", {}, messages.drawer) : this.#title,
      html(
        "p",
        { class: "filters" },
        field(messages.payments, this.#place),
        field(messages.tillUpTo, this.#lastDay),
        !isCashier && this.#venueField,
      ),
      this.#drawer,
      // The venue limits only the till, so it does not belong under the drawer's heading.
      isCashier && [this.#title, html("p", { class: "filters" }, this.#venueField)],
      this.#notices,
      this.#table,
      html("small", {}, messages.tillNote),
      html(
        "p",
        { class: "acts" },
        formatButtons(shell, (format, params) => this.#download(format, params)),
      ),
    );
  }

  /** An exchange or a refund may have been in another opening than the selected one. */
  get #position() {
    return [this.#after, this.#shell.list.after].filter(Boolean).join("_");
  }

  /** A cashier's file has a row for each key. @param {string} format @param {Record<string, string>} params */
  async #download(format, params) {
    const by = this.#isCashier ? "key" : "";
    const query = queryString({ to: this.#lastDay.value, venue: this.#venue, by, after: this.#position, ...params });
    saveFile(await this.#shell.desk.file(`/v1/till${query}`), `${by ? "till-by-key" : "till"}.${format}`);
  }

  async refresh() {
    const to = this.#lastDay.value;
    const venue = this.#venue;
    const query = queryString({ to, venue, after: this.#position });

    const reading = this.#shell.desk.read(`/v1/till${query}`).catch(ignoreApiError);
    const [response] = await Promise.all([reading, this.#coverage.load(venue)]);
    if (to !== this.#lastDay.value || venue !== this.#venue) return;

    this.#lines = response?.till ?? null;
    this.#keyLines = response?.by_key ?? null;
    for (const named of [...(this.#lines ?? []), ...(this.#shell.venue.all ?? [])])
      this.#venues.set(venueKey(named.venue), named);
    this.#draw();
  }

  #draw() {
    const title = this.#coverage.title(this.#venue);
    redraw(this.#title, title);
    if (!this.#lines) {
      redraw(this.#drawer);
      redraw(this.#notices);
      return redraw(this.#table, html("p", { class: "alarm" }, messages.tillUnavailable));
    }

    const place = this.#place.value;
    const otherDays = tillDays(this.#lines, place === "venue" ? "online" : "venue", this.#venue);
    redraw(this.#venueField, this.#venueChoice());
    redraw(this.#drawer, this.#drawerContent());
    redraw(this.#notices, this.#coverage.notices(this.#venue, place, otherDays.length > 0));
    redraw(this.#table, tillTable(tillDays(this.#lines, place, this.#venue), title, "data-day", place));
  }

  /** One key's money, for whichever venue it was. With one key at one venue, that would repeat the till, so only a
   * cashier gets it then. */
  #drawerContent() {
    if (!this.#keyLines) return html("p", { class: "alarm" }, messages.drawerUnavailable);

    const place = this.#place.value;
    const byKey = groupBy(
      this.#keyLines.filter((line) => line.payment_place === place),
      ({ key }) => key,
    );
    const { me } = this.#shell;
    // A cashier who has taken nothing must not be shown a colleague's drawer instead.
    const keys = [...new Set([...byKey.keys(), ...(this.#isCashier ? [me.name] : [])])].sort();
    if (!this.#isCashier && keys.length < (this.#venues.size > 1 ? 1 : 2)) return [];

    const key = [this.#key, me.name].find((name) => keys.includes(name)) ?? keys[0];
    const select = selectInput(
      "till-key",
      keys.map((name) => [name, name]),
      key,
      (name) => {
        this.#key = name;
        this.#draw();
      },
    );
    return [
      !this.#isCashier && html("h4", {}, messages.drawer),
      html("p", { class: "filters" }, field(messages.drawerKey, select)),
      tillTable(tillDays(byKey.get(key) ?? [], place, ""), `${messages.drawer}: ${key}`, "data-key-day", place),
      key === me.name || me.prefixes.length === 0
        ? html("small", {}, messages.drawerNote)
        : html("p", { class: "alarm" }, messages.drawerIncomplete),
      !this.#isCashier && html("h4", {}, messages.allKeys),
    ];
  }

  /** @param {string} venue */
  #nameOf(venue) {
    return shownVenue(this.#venues.get(venueKey(venue)) ?? { venue });
  }

  #venueChoice() {
    if (this.#venues.size < 2 && !this.#venue) return "";

    const ids = new Set(["", this.#venue, ...[...this.#venues.values()].map(({ venue }) => venue ?? "")]);
    /** @type {[string, string][]} */
    const choices = [...ids]
      .map((id) => ({ id, name: this.#nameOf(id) }))
      .sort((a, b) => a.name.localeCompare(b.name))
      .map(({ id, name }) => [id, name || messages.allVenues]);
    const select = selectInput("till-venue", choices, this.#venue, (venue) => {
      this.#venue = venue;
      return this.refresh();
    });
    return field(messages.venue, select);
  }
}
