// @ts-check
// The till: the money taken and paid out on each business day, in all the openings that the key may see.

import { formatDay } from "../schedule/programme-days.js";
import { ignoreApiError } from "../shell/api-client.js";
import { queryString } from "../shell/opening-client.js";
import { selectInput } from "../widgets/draft-fields.js";
import { field, html, redraw, table } from "../widgets/markup.js";
import { amountLines } from "./ticket-table.js";
import { tillDays } from "./till-days.js";
import { messages } from "./messages/report.messages.js";

/** @param {ReturnType<typeof tillDays>} days */
function tillTable(days) {
  if (days.length === 0) return html("p", { class: "soft" }, messages.tillEmpty);
  const headings = [messages.taken, messages.paidOut, messages.balance];
  const drawn = table(
    messages.till,
    [messages.day, ...headings.map((text) => html("th", { scope: "col", class: "n" }, text))],
    days.map(({ day, taken, paidOut, balance }) => [
      html("th", { scope: "row" }, formatDay(day)),
      ...[taken, paidOut, balance].map((amounts) => html("td", { class: "n" }, amountLines(amounts))),
    ]),
    "rows takings",
  );
  days.forEach(({ day }, index) => drawn.querySelectorAll("tbody tr")[index].setAttribute("data-day", day));
  return drawn;
}

export class TillPanel {
  /** Null if the till could not be read. @type {import("./till-days.js").TillLine[] | null} */
  #lines = null;
  #venue = "";
  #venueField = html("span");
  #table = html("div");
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

  /** @param {import("../shell/shell.js").Shell} shell @param {string} after The report's position in the log */
  constructor(shell, after) {
    this.#shell = shell;
    this.#after = after;
    this.element = html(
      "section",
      { id: "till" },
      html("h3", {}, messages.till),
      html(
        "p",
        { class: "filters" },
        field(messages.payments, this.#place),
        field(messages.tillUpTo, this.#lastDay),
        this.#venueField,
      ),
      this.#table,
      html("small", {}, messages.tillNote),
    );
  }

  async refresh() {
    const to = this.#lastDay.value;
    const url = `/v1/till${queryString({ to, after: this.#after })}`;
    const response = await this.#shell.desk.read(url).catch(ignoreApiError);
    if (to !== this.#lastDay.value) return;
    this.#lines = response?.till ?? null;
    this.#draw();
  }

  #draw() {
    if (!this.#lines) return redraw(this.#table, html("p", { class: "alarm" }, messages.tillUnavailable));
    redraw(this.#venueField, this.#venueChoice(new Set(this.#lines.map(({ venue }) => venue ?? ""))));
    redraw(this.#table, tillTable(tillDays(this.#lines, this.#place.value, this.#venue)));
  }

  /** Each venue of a chain has its own drawer. @param {Set<string>} venues */
  #venueChoice(venues) {
    if (venues.size < 2 && !this.#venue) return "";
    /** @type {[string, string][]} */
    const choices = [...new Set(["", this.#venue, ...venues])].sort().map((name) => [name, name || messages.allVenues]);
    const select = selectInput("till-venue", choices, this.#venue, (venue) => {
      this.#venue = venue;
      this.#draw();
    });
    return field(messages.venue, select);
  }
}
