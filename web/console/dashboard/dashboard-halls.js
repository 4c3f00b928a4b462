// @ts-check
// @served-as tonight-halls.js
// The evening's halls side by side, each with what is left in it.

import { small } from "../hall/hall-drawing.js";
import { LiveSeats, categoryOf } from "../hall/live-seats.js";
import { html, redraw } from "../widgets/markup.js";
import { moment, number, say, showingName } from "../localization/localization.js";
import { listed } from "../showings/showing-search.js";

/** @typedef {import("../shell/shell.js").Shell} Shell */

/** From so many on, halls shrink. */
const MANY = 7;
/** A drawing is a request at each change: a chain's further showings have their figures alone. */
const DRAWN = 42;
/** Seats can change while all figures stay, as by a move. */
const SURE_MS = 10_000;

/** @param {Shell} shell @param {import("../shell/shell.js").Showing} showing @param {boolean} isDrawn */
function tile(shell, showing, isDrawn) {
  const [left, categories] = [html("p"), html("table")];
  const link = html("a", { href: shell.link("hall", { showing: showing.showing, wall: shell.asked.get("wall") }) }, showingName(showing));
  const item = html("li", { "data-showing": showing.showing }, html("h3", {}, link),
    html("header", {}, html("div", {}, html("small", {}, moment(showing.starts_at, showing.time_zone)), left), categories));
  const seats = new LiveSeats(shell, showing.showing);
  /** @type {ReturnType<typeof small> | null} */
  let drawing = null;
  let last = { figures: "", at: 0 };

  async function refresh() {
    const sales = shell.watch.sales?.showings.find((one) => one.showing === showing.showing);
    if (showing.cancelled) return redraw(left, say("Cancelled", "취소됨"));
    if (!sales) return;
    redraw(left, html("b", {}, number(sales.free)), say(" left", "석 남음"));
    if (!isDrawn || (JSON.stringify(sales) === last.figures && Date.now() - last.at < SURE_MS)) return;
    const [hall] = await Promise.all([shell.hall(showing.plan), seats.read()]);
    last = { figures: JSON.stringify(sales), at: Date.now() };
    redraw(categories, hall.used.length > 1 && hall.used.map((at) => html("tr", {}, html("th", { scope: "row" }, categoryOf(hall, at)),
      html("td", {}, number(sales.categories.find(({ category }) => category === hall.categories[at].name)?.free ?? 0)))));
    if (drawing) return drawing.show(seats.look);
    drawing = small(hall, seats.look);
    item.style.setProperty("--units", String(drawing.width));
    item.append(drawing.svg);
  }
  return { item, refresh };
}

/** @param {Shell} shell */
export function halls(shell) {
  const list = html("ul", { class: "halls" });
  /** @type {ReturnType<typeof tile>[]} */
  let tiles = [];
  let shown = "";
  async function refresh() {
    const showings = listed(shell);
    if (shown !== JSON.stringify(showings)) {
      shown = JSON.stringify(showings);
      tiles = showings.map((showing, at) => tile(shell, showing, at < DRAWN));
      list.classList.toggle("many", tiles.length >= MANY);
      list.replaceChildren(...tiles.map(({ item }) => item));
    }
    await Promise.all(tiles.map((one) => one.refresh()));
  }
  return { list, refresh };
}
