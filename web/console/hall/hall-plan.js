// @ts-check
// The console's interactive seat map, operated by pointer or arrow keys. A large hall is shown as an overview, plus a
// detailed map of the area that the user clicked.

import { hasSeveralCategories, toneClass } from "./category-marks.js";
import { MAX_DETAILED_SEATS, drawCategorySample, drawDetailed, drawOverview } from "./hall-drawing.js";
import { categoryTitle, seatStateLabels } from "./live-seats.js";
import { formatTotals } from "../localization/localization.js";
import { html } from "../widgets/markup.js";
import { messages } from "./messages/hall.messages.js";
import { nearest } from "../../seats/hall.js";

/** @typedef {import("./hall-drawing.js").Seat} Seat */

/** How far a large hall's detailed map extends from its centre: in seats horizontally, and in rows vertically. */
const [DETAIL_RADIUS_SEATS, DETAIL_RADIUS_ROWS] = [11, 5];

/** @param {import("../../seats/hall.js").Hall} hall @param {import("../prices/fares.js").PriceList} [prices] */
const categoryKey = (hall, prices) =>
  html(
    "ul",
    { class: "category-key" },
    hall.used.map((category) =>
      html(
        "li",
        {},
        drawCategorySample(hall, category),
        categoryTitle(hall, category),
        prices && html("small", {}, formatTotals([prices.category_prices[hall.categories[category].name]])),
      ),
    ),
  );

export class HallPlan {
  figure = html("figure", { class: "plan" });
  #detailContainer = html("div", { class: "near" });
  /** @type {ReturnType<typeof drawDetailed> | null} */
  #detailedMap = null;
  /** @type {ReturnType<typeof drawOverview> | null} */
  #overviewMap = null;
  /** The seat that has the keyboard focus. @type {Seat} */
  #focusedSeat;
  #hall;
  #screen;

  /**
   * @param {import("../../seats/hall.js").Hall} hall
   * @param {{look: (seat: Seat) => string, marks: (seat: Seat) => string, pick: (seat: Seat, adds: boolean) => unknown,
   *   prices?: import("../prices/fares.js").PriceList}} screen With `prices`, the key to the categories has them
   */
  constructor(hall, screen) {
    this.#hall = hall;
    this.#screen = screen;
    this.#focusedSeat = hall.seats[0];
    if (hall.seats.length > MAX_DETAILED_SEATS) {
      const overview = (this.#overviewMap = drawOverview(hall, screen.look));
      overview.svg.addEventListener("click", (event) => this.reveal(nearest(hall.seats, overview.pointedAt(event))));
      this.figure.append(html("figcaption", { class: "soft" }, messages.selectSection), overview.svg);
    }
    this.figure.append(
      html("div", {}, hasSeveralCategories(hall) && categoryKey(hall, screen.prices), this.#detailContainer),
    );
    this.#detailContainer.addEventListener("click", (event) => {
      const seat = this.#seatFromEvent(event);
      if (seat) screen.pick((this.#focusedSeat = seat), event.shiftKey);
    });
    this.#detailContainer.addEventListener("keydown", (event) => this.#handleKey(event));
  }

  /** @param {Event} event @returns {Seat | undefined} */
  #seatFromEvent({ target }) {
    return this.#hall.byId.get(/** @type {Element} */ (target).closest("[data-seat]")?.getAttribute("data-seat"));
  }

  /** @param {KeyboardEvent} event */
  #handleKey(event) {
    const seat = this.#seatFromEvent(event);
    const isSelectKey = event.key === "Enter" || event.key === " ";
    const next = seat && (isSelectKey ? seat : this.#hall.step(seat, event.key));
    if (!next) return;
    event.preventDefault();
    if (isSelectKey) this.#screen.pick(next, event.shiftKey);
    else this.reveal(next)?.focus();
  }

  /** Scrolls a seat into view, redrawing the detailed map around it if necessary. @param {Seat} seat */
  reveal(seat) {
    this.#focusedSeat = seat;
    if (!this.#detailedMap?.groups.has(seat)) this.#drawDetailAround(seat);
    this.mark();
    const group = this.#detailedMap?.groups.get(seat);
    group?.scrollIntoView({ block: "nearest", inline: "nearest" });
    return group;
  }

  /** @param {Seat} seat */
  #drawDetailAround(seat) {
    const { seats, pitch = 1 } = this.#hall;
    const isNear = (/** @type {Seat} */ { x, y }) =>
      Math.abs(x - seat.x) <= DETAIL_RADIUS_SEATS * pitch && Math.abs(y - seat.y) <= DETAIL_RADIUS_ROWS * pitch;
    this.#detailedMap = drawDetailed(
      this.#hall,
      this.#screen.look,
      this.#overviewMap ? seats.filter(isNear).slice(0, MAX_DETAILED_SEATS) : seats,
      true,
    );
    this.#detailContainer.replaceChildren(this.#detailedMap.svg);
    this.show();
  }

  /** Redraws the seats after their states have changed. */
  show() {
    const [{ look: stateOf }, names, detail] = [this.#screen, seatStateLabels(), this.#detailedMap];
    this.#overviewMap?.show(
      (seat) => `${stateOf(seat)} ${toneClass(this.#hall, seat.category)}${detail?.groups.has(seat) ? " within" : ""}`,
    );
    detail?.show(stateOf);
    detail?.groups.forEach((group, seat) => {
      group.setAttribute("role", "button");
      group.setAttribute(
        "aria-label",
        `${seat.label}, ${categoryTitle(this.#hall, seat.category)}, ${names[stateOf(seat)]}`,
      );
    });
  }

  /** Updates the highlights and the tab stop after the selection has changed. */
  mark() {
    this.#detailedMap?.groups.forEach((group, seat) => {
      const marks = this.#screen.marks(seat);
      const attributes = {
        class: marks,
        tabindex: seat === this.#focusedSeat ? "0" : "-1",
        "aria-pressed": String(marks === "open" || marks === "to"),
      };
      for (const [name, value] of Object.entries(attributes)) {
        if (group.getAttribute(name) !== value) group.setAttribute(name, value);
      }
    });
  }
}
