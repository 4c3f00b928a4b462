// @ts-check
// Whose seat is this, and what may I do with it?

import { overridden } from "../prices/fares.js";
import { outline } from "./hall-drawing.js";
import { HallPlan } from "./hall-plan.js";
import { LiveSeats, categoryOf, looks } from "./live-seats.js";
import { button, field, form, html, redraw } from "../widgets/markup.js";
import { moment, number, say, showingName, sums } from "../localization/localization.js";
import { moving } from "./seat-move.js";
import { seatPanel } from "./seat-panel.js";
import { seatsListed } from "./seat-search.js";
import { listed, searchField } from "../showings/showing-search.js";
import { draw } from "../../seats/element.js";

/**
 * @typedef {import("./hall-drawing.js").Seat} Seat
 * @typedef {import("../shell/shell.js").Shell} Shell
 */

/** @param {Shell} shell @param {string} current */
function showings(shell, current) {
  const left = new Map(shell.watch.sales?.showings.map(({ showing, free }) => [showing, number(free) + say(" left", "석")]));
  return listed(shell, current).map((one) => html("li", {},
    html("a", { href: shell.link("hall", { showing: one.showing }), "aria-current": one.showing === current },
      html("b", {}, showingName(one)), html("small", {}, moment(one.starts_at, one.time_zone)),
      html("span", {}, one.cancelled ? say("cancelled", "취소됨") : left.get(one.showing)))));
}

/** @param {string} look @param {string} name @param {number} count @param {string} [kind] */
const sign = (look, name, count, kind) => html("li", { "data-count": kind ?? look },
  draw("svg", { viewBox: "0 0 25 25", "aria-hidden": "true" }, draw("path", { class: look, d: outline(0, 0, look, kind) })),
  html("span", {}, name), " ", html("b", {}, number(count)));

class HallScreen {
  /** @type {Seat[]} */
  #seats = [];
  /** What the service tells of the seat that was chosen last. @type {import("./seat-panel.js").Told | null} */
  #told = null;
  #asked = 0;
  /** @type {ReturnType<typeof moving> | null} */
  #move = null;
  /** The category that is looked at. @type {number | null} */
  #only = null;
  #list = html("ul", { "data-showings": true });
  #categories = html("ul", { class: "categories" });
  #legend = html("ul", { class: "legend" });
  #panel = html("div", { id: "seat" });
  #several = html("input", { type: "checkbox", name: "several" });

  /** @param {Shell} shell @param {import("../shell/shell.js").Showing} showing @param {Awaited<ReturnType<Shell["plan"]>>} loaded @param {LiveSeats} live */
  constructor(shell, { showing, plan, prices: own }, { hall, prices }, live) {
    this.shell = shell;
    this.showing = showing;
    this.planName = plan;
    this.hall = hall;
    this.planPrices = prices;
    this.ownPrices = own;
    this.prices = overridden(prices, own);
    this.live = live;
    this.plan = new HallPlan(hall, { look: live.look, marks: (seat) => this.#marks(seat), pick: (seat, adds) => this.#pick(seat, adds) });
  }

  /** @param {HTMLElement} section */
  fill(section) {
    const { shell, showing, hall } = this;
    const typed = html("input", { name: "seats", required: true, size: 11, placeholder: hall.seats[0].label, autocomplete: "off", spellcheck: "false" });
    section.append(
      html("div", { class: "showings" }, html("h2", {}, say("Showings", "회차")), searchField(shell), this.#list,
        shell.may("manage") && html("p", {},
          html("a", { href: shell.link("change", { showing }) }, say("Change prices, postpone, cancel…", "가격·회차 변경, 연기, 취소…"))),
        html("h2", {}, say("Left by category", "등급별 잔여석")), this.#categories,
        html("h2", {}, say("What a seat shows", "좌석 표시")), this.#legend),
      this.plan.figure,
      html("div", { class: "seat" }, this.#panel, form({ id: "named", class: "fields" }, () => this.#type(typed.value),
        field(say("Seats by name", "좌석 이름으로"), typed), html("button", {}, say("Choose", "선택")),
        html("label", { class: "tick" }, this.#several, say("Choose several (or hold Shift)", "여러 좌석 선택 (또는 Shift)")))));
    this.#seats = hall.seatsOf([shell.asked.get("seat")]);
    this.plan.reveal(this.#seats[0] ?? hall.seats[0]);
    this.#count();
  }

  async refresh() {
    const { shell, showing } = this;
    const now = shell.showings.find((one) => one.showing === showing);
    if (now?.plan !== this.planName) return void shell.mount();
    if (now.prices !== this.ownPrices) {
      [this.ownPrices, this.prices] = [now.prices, overridden(this.planPrices, now.prices)];
      this.#count();
    }
    redraw(this.#list, showings(shell, showing));
    if (await this.live.read()) {
      this.plan.show();
      this.#count();
    }
    await this.#ask();
  }

  /** @param {Seat} seat @returns {string} */
  #marks(seat) {
    if (this.#move) return this.#move.marks(seat);
    if (this.#seats.includes(seat)) return "open";
    if ((this.#told?.booking ?? this.#told?.hold)?.seats.includes(seat.id)) return "with";
    return this.#only === null || this.#only === seat.category ? "" : "faint";
  }

  /** @param {Seat} seat @param {boolean} adds */
  async #pick(seat, adds) {
    if (this.#move) {
      this.#move.pick(seat);
      return this.#show();
    }
    if (!adds && !this.#several.checked) return this.#choose([seat]);
    await this.#choose(this.#seats.includes(seat) ? this.#seats.filter((other) => other !== seat) : [...this.#seats, seat]);
  }

  /** @param {string} text */
  async #type(text) {
    const { seats, unclear } = seatsListed(this.hall, text);
    if (unclear.length > 0 || seats.length === 0) {
      return this.shell.tell(`${say("No seat, or more than one, is called:", "없거나 여러 개인 좌석입니다:")} ${unclear.join(", ")}`, true);
    }
    this.shell.tell("");
    for (const seat of seats) this.#move?.pick(seat);
    this.plan.reveal(seats[0]);
    if (!this.#move) await this.#choose(seats);
  }

  /** @param {Seat[]} seats */
  #choose(seats) {
    [this.#seats, this.#told, this.#move] = [seats, null, null];
    this.#show();
    return this.#ask();
  }

  async #ask() {
    const [seat, turn] = [this.#seats.at(-1), ++this.#asked];
    const told = seat ? await this.shell.fresh(`/showings/${this.showing}/seats/${encodeURIComponent(seat.id)}`) : null;
    if (turn !== this.#asked) return;
    this.#told = told;
    this.#show();
  }

  #show() {
    const { shell, showing, hall, prices, live: { look } } = this;
    const move = (/** @type {import("../bookings/booking-actions.js").Booking} */ booking) => {
      const from = hall.seatsOf(booking.seats);
      this.#move = moving(shell, { booking, from, look, list: prices }, (seats) => this.#choose(seats.slice(0, 1)));
      this.#panel.replaceChildren(this.#move.panel);
      this.plan.reveal(from[0])?.focus();
    };
    this.plan.mark();
    if (!this.#move) redraw(this.#panel, seatPanel({ shell, showing, hall, prices, look, move, seats: this.#seats, told: this.#told }));
  }

  #count() {
    const { hall, live } = this;
    /** @type {Record<string, number>} */
    const counts = {};
    const free = hall.categories.map(() => 0);
    for (const seat of hall.seats) {
      const look = live.look(seat);
      counts[look] = (counts[look] ?? 0) + 1;
      if (look === "free") free[seat.category] += 1;
    }
    const round = hall.seats.filter(({ kind }) => kind === "wheelchair").length;
    redraw(this.#legend, Object.entries(looks()).map(([look, name]) => sign(look, name, counts[look] ?? 0)),
      round > 0 && sign("free", say("Wheelchair place", "휠체어석"), round, "wheelchair"));
    redraw(this.#categories, hall.used.map((at) => html("li", {},
      button([categoryOf(hall, at), html("small", {}, sums([this.prices.category_prices[hall.categories[at].name]])), html("b", {}, number(free[at]))], () => {
        this.#only = this.#only === at ? null : at;
        this.#count();
        this.#show();
      }, { name: `category-${at}`, "aria-pressed": String(this.#only === at) }))));
  }
}

/** @type {import("../screens.js").Mount} */
export async function mount(section, shell) {
  const showing = shell.showings.find((one) => one.showing === shell.asked.get("showing")) ?? listed(shell)[0] ?? shell.showings[0];
  if (!showing) return section.append(html("h2", {}, say("This opening has no showing yet.", "아직 회차가 없습니다.")));
  const live = new LiveSeats(shell, showing.showing);
  const [plan] = await Promise.all([shell.plan(showing.plan), live.read()]);
  const screen = new HallScreen(shell, showing, plan, live);
  screen.fill(section);
  return screen;
}
