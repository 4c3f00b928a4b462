// @ts-check
// The hall screen: shows who has each seat, and offers the box office's actions on it.

import { withOverrides } from "../prices/fares.js";
import { seatPath } from "./hall-drawing.js";
import { HallPlan } from "./hall-plan.js";
import { LiveSeats, categoryTitle, seatStateLabels } from "./live-seats.js";
import { button, field, form, html, redraw } from "../widgets/markup.js";
import { number, formatTotals } from "../localization/localization.js";
import { startMove } from "./seat-move.js";
import { seatDetailsReader } from "./seat-details.js";
import { seatPanel } from "./seat-panel.js";
import { parseSeatList } from "./seat-search.js";
import { hallBlocks } from "./seat-service.js";
import { isOver } from "./seats-left.js";
import { ShowingList } from "./showing-list.js";
import { showingsAcrossOpenings } from "../shell/venue-showings.js";
import { ignoreApiError } from "../shell/api-client.js";
import { nextShowing } from "../shell/next-showing.js";
import { Poll } from "../shell/polling.js";
import { listedShowings } from "../showings/showing-search.js";
import { draw as svgElement } from "../../seats/element.js";
import { showingLabel } from "../showings/showing-label.js";
import { messages } from "./messages/hall.messages.js";

/**
 * @typedef {import("./hall-drawing.js").Seat} Seat
 * @typedef {import("../shell/shell.js").Shell} Shell
 */

const FALLBACK_REFRESH_MS = 2_000;
const IDLE_SEAT_DETAILS_MS = 60_000;
const BLOCKS_INTERVALS = { busyMs: 30_000, idleMs: 120_000 };

/** @param {string} seatClass @param {string} name @param {number} count @param {string} [kind] */
const legendItem = (seatClass, name, count, kind) =>
  html(
    "li",
    { "data-count": kind ?? seatClass },
    svgElement(
      "svg",
      { viewBox: "0 0 25 25", "aria-hidden": "true" },
      svgElement("path", { class: seatClass, d: seatPath(0, 0, seatClass, kind) }),
    ),
    html("span", {}, name),
    " ",
    html("b", {}, number(count)),
  );

class HallScreen {
  /** @type {Seat[]} */
  #selectedSeats = [];
  /** The server's details of the most recently selected seat. @type {import("./seat-details.js").SeatDetails | null} */
  #seatDetails = null;
  #latestRequestNumber = 0;
  #seatDetailsPoll;
  #readSeatDetails;
  #shownSales = "";
  /** The blocks of the whole hall. @type {import("../schedule/stated-halls.js").Block[]} */
  #blocks = [];
  #blocksPoll;
  #blocksMark = "";
  /** @type {ReturnType<typeof startMove> | null} */
  #pendingMove = null;
  /** The index of the category to highlight, or null for all. @type {number | null} */
  #categoryFilter = null;
  #showingList;
  #heading = html("h2", { class: "open-showing" });
  #categoryList = html("ul", { class: "categories" });
  #legend = html("ul", { class: "legend" });
  #seatPanel = html("div", { id: "seat" });
  #multiSelectCheckbox = html("input", { type: "checkbox", name: "several" });

  /** @param {Shell} shell @param {import("../shell/shell.js").Showing} showing @param {Awaited<ReturnType<Shell["plan"]>>} loaded @param {LiveSeats} liveSeats
   * @param {ShowingList} showingList */
  constructor(shell, { showing, plan, prices: showingPrices }, { hall, prices }, liveSeats, showingList) {
    this.#showingList = showingList;
    this.shell = shell;
    this.showing = showing;
    this.planName = plan;
    this.hall = hall;
    this.planPrices = prices;
    this.ownPrices = showingPrices;
    this.prices = withOverrides(prices, showingPrices);
    this.live = liveSeats;
    this.#readSeatDetails = seatDetailsReader(shell);
    this.#seatDetailsPoll = new Poll(shell.activity, { idleMs: IDLE_SEAT_DETAILS_MS });
    this.#blocksPoll = new Poll(shell.activity, BLOCKS_INTERVALS);
    this.plan = new HallPlan(hall, {
      look: liveSeats.look,
      marks: (seat) => this.#highlightOf(seat),
      pick: (seat, extendsSelection) => this.#handleSeatPick(seat, extendsSelection),
    });
  }

  /** @param {HTMLElement} section */
  fill(section) {
    const { shell, showing, hall } = this;
    const seatInput = html("input", {
      name: "seats",
      required: true,
      size: 11,
      placeholder: hall.seats[0].label,
      autocomplete: "off",
      spellcheck: "false",
    });
    // Do not prepend the heading: HTML requires a `figcaption` to be its figure's first or last child.
    this.plan.figure.lastElementChild?.before(this.#heading);
    section.append(
      html(
        "div",
        { class: "showings" },
        html("h2", {}, messages.showings),
        this.#showingList.content,
        shell.may("manage") &&
          html("p", {}, html("a", { href: shell.link("change", { showing }) }, messages.editShowing)),
        html("h2", {}, messages.availableByCategory),
        this.#categoryList,
        html("h2", {}, messages.legend),
        this.#legend,
      ),
      this.plan.figure,
      html(
        "div",
        { class: "seat" },
        this.#seatPanel,
        form(
          { id: "named", class: "fields" },
          () => this.#selectByName(seatInput.value),
          field(messages.seatSearch, seatInput),
          html("button", {}, messages.select),
          html("label", { class: "tick" }, this.#multiSelectCheckbox, messages.multiSelect),
        ),
      ),
    );
    this.#selectedSeats = hall.seatsOf([shell.asked.get("seat")]);
    this.plan.reveal(this.#selectedSeats[0] ?? hall.seats[0]);
    this.#renderCounts();
  }

  async refresh() {
    const { shell, showing } = this;
    const current = shell.showings.find((candidate) => candidate.showing === showing);
    if (current?.plan !== this.planName) return void shell.mount();
    if (current.prices !== this.ownPrices) {
      [this.ownPrices, this.prices] = [current.prices, withOverrides(this.planPrices, current.prices)];
      this.#renderCounts();
    }
    const state = current.cancelled ? messages.cancelled : current.sale_ended && messages.saleEnded;
    redraw(this.#heading, showingLabel(current), state && ` (${state})`);
    this.#showingList.refresh();
    if (await this.live.read()) {
      this.plan.show();
      this.#renderCounts();
    }

    // The figures also change with a check-in or a payment.
    const sales = JSON.stringify(this.live.sales);
    if (sales !== this.#shownSales) this.#seatDetailsPoll.hurry();
    this.#shownSales = sales;
    this.#refreshBlocks();
    await this.#seatDetailsPoll.run(() => this.#loadSeatDetails());
  }

  /** Only the seat panel needs the blocks, and a sale does not wait for them. */
  #refreshBlocks() {
    if (this.#selectedSeats.length === 0) return;

    const mark = JSON.stringify([this.live.sales?.blocked, this.shell.selected.after]);
    if (mark !== this.#blocksMark) this.#blocksPoll.hurry();
    this.#blocksMark = mark;

    const read = async () => {
      const blocks = await hallBlocks(this.shell, this.showing);
      if (mark !== this.#blocksMark) return;
      this.#blocks = blocks;
      this.#render();
    };
    void this.#blocksPoll.run(read).catch(ignoreApiError);
  }

  /** @param {Seat} seat @returns {string} */
  #highlightOf(seat) {
    if (this.#pendingMove) return this.#pendingMove.marks(seat);
    if (this.#selectedSeats.includes(seat)) return "open";
    if ((this.#seatDetails?.booking ?? this.#seatDetails?.hold)?.seats.includes(seat.id)) return "with";
    return this.#categoryFilter === null || this.#categoryFilter === seat.category ? "" : "faint";
  }

  /** @param {Seat} seat @param {boolean} extendsSelection */
  async #handleSeatPick(seat, extendsSelection) {
    if (this.#pendingMove) {
      this.#pendingMove.pick(seat);
      return this.#render();
    }
    if (!extendsSelection && !this.#multiSelectCheckbox.checked) return this.#selectSeats([seat]);
    await this.#selectSeats(
      this.#selectedSeats.includes(seat)
        ? this.#selectedSeats.filter((other) => other !== seat)
        : [...this.#selectedSeats, seat],
    );
  }

  /** @param {string} text */
  async #selectByName(text) {
    const { seats, unclear } = parseSeatList(this.hall, text);
    if (unclear.length > 0 || seats.length === 0) {
      return this.shell.tell(`${messages.unknownSeats} ${unclear.join(", ")}`, true);
    }
    this.shell.tell("");
    for (const seat of seats) this.#pendingMove?.pick(seat);
    this.plan.reveal(seats[0]);
    if (!this.#pendingMove) await this.#selectSeats(seats);
  }

  /** @param {Seat[]} seats */
  #selectSeats(seats) {
    [this.#selectedSeats, this.#seatDetails, this.#pendingMove] = [seats, null, null];
    this.#render();
    this.#refreshBlocks();
    return this.#loadSeatDetails();
  }

  async #loadSeatDetails() {
    const [seat, requestNumber] = [this.#selectedSeats.at(-1), ++this.#latestRequestNumber];
    const details = seat ? await this.#readSeatDetails(this.showing, seat.id) : null;
    if (requestNumber !== this.#latestRequestNumber) return;
    this.#seatDetails = details;
    this.#render();
  }

  #render() {
    const {
      shell,
      showing,
      hall,
      prices,
      live: { look: stateOf },
    } = this;
    const move = (/** @type {import("../bookings/booking-actions.js").Booking} */ booking) => {
      const from = hall.seatsOf(booking.seats);
      this.#pendingMove = startMove(shell, { booking, from, look: stateOf, list: prices }, (seats) =>
        this.#selectSeats(seats.slice(0, 1)),
      );
      this.#seatPanel.replaceChildren(this.#pendingMove.panel);
      this.plan.reveal(from[0])?.focus();
    };
    this.plan.mark();
    if (!this.#pendingMove)
      redraw(
        this.#seatPanel,
        seatPanel({
          shell,
          showing,
          hall,
          prices,
          look: stateOf,
          move,
          seats: this.#selectedSeats,
          told: this.#seatDetails,
          blocks: this.#blocks,
        }),
      );
  }

  #renderCounts() {
    const { hall, live } = this;
    /** @type {Record<string, number>} */
    const counts = {};
    const free = hall.categories.map(() => 0);
    for (const seat of hall.seats) {
      const seatClass = live.look(seat);
      counts[seatClass] = (counts[seatClass] ?? 0) + 1;
      if (seatClass === "free") free[seat.category] += 1;
    }
    const wheelchairCount = hall.seats.filter(({ kind }) => kind === "wheelchair").length;
    redraw(
      this.#legend,
      Object.entries(seatStateLabels()).map(([seatClass, name]) => legendItem(seatClass, name, counts[seatClass] ?? 0)),
      wheelchairCount > 0 && legendItem("free", messages.wheelchairSpace, wheelchairCount, "wheelchair"),
    );
    redraw(
      this.#categoryList,
      hall.used.map((categoryIndex) =>
        html(
          "li",
          {},
          button(
            [
              categoryTitle(hall, categoryIndex),
              html("small", {}, formatTotals([this.prices.category_prices[hall.categories[categoryIndex].name]])),
              html("b", {}, number(free[categoryIndex])),
            ],
            () => {
              this.#categoryFilter = this.#categoryFilter === categoryIndex ? null : categoryIndex;
              this.#renderCounts();
              this.#render();
            },
            { name: `category-${categoryIndex}`, "aria-pressed": String(this.#categoryFilter === categoryIndex) },
          ),
        ),
      ),
    );
  }
}

/** @type {import("../screens.js").Mount} */
export async function mount(section, shell) {
  const venueShowings = showingsAcrossOpenings(shell);
  if (await venueShowings.leavesForNextShowing(section)) return;

  const listed = shell.venue.preferred(listedShowings(shell));
  const remaining = listed.filter((candidate) => !isOver(shell, candidate));
  const showing =
    shell.showings.find((candidate) => candidate.showing === shell.asked.get("showing")) ??
    nextShowing(remaining, shell.now()) ??
    nextShowing(shell.search ? listed : shell.venue.preferred(shell.showings), shell.now()) ??
    shell.showings[0];
  if (!showing) return section.append(html("h2", {}, messages.noShowings));
  const liveSeats = new LiveSeats(shell, showing.showing, FALLBACK_REFRESH_MS);
  const [plan] = await Promise.all([shell.plan(showing.plan), liveSeats.read()]);
  const showingList = new ShowingList(shell, venueShowings, showing.showing);
  const screen = new HallScreen(shell, showing, plan, liveSeats, showingList);
  screen.fill(section);
  return screen;
}
