// @ts-check
// The dashboard's hall tiles: one per showing, with its seat map and the number of free seats.

import { drawOverview } from "../hall/hall-drawing.js";
import { LiveSeats, categoryTitle } from "../hall/live-seats.js";
import { isOver } from "../hall/seats-left.js";
import { html, redraw } from "../widgets/markup.js";
import { formatDateTime, number, showingName } from "../localization/localization.js";
import { hasManyVenues } from "../shell/venue-showings.js";
import { listedShowings } from "../showings/showing-search.js";
import { messages } from "./messages/dashboard.messages.js";

/** @typedef {import("../shell/shell.js").Shell} Shell */

/** With at least this many halls, the tiles are drawn smaller. */
const COMPACT_FROM_HALLS = 7;
/** The most showings that get a seat map, since each map costs a request per change. The rest show only seat counts. */
const MAX_DRAWN_HALLS = 42;
const FALLBACK_REFRESH_MS = 10_000;

/** @param {Shell} shell @param {import("../shell/shell.js").Showing} showing @param {boolean} isDrawn */
function createHallTile(shell, showing, isDrawn) {
  const [seatsLeft, categories] = [html("p"), html("table")];
  const link = html(
    "a",
    { href: shell.link("hall", { showing: showing.showing, wall: shell.asked.get("wall") }) },
    showingName(showing),
  );
  const item = html(
    "li",
    { "data-showing": showing.showing },
    html("h3", {}, link),
    html(
      "header",
      {},
      html("div", {}, html("small", {}, formatDateTime(showing.starts_at, showing.time_zone)), seatsLeft),
      categories,
    ),
  );
  const seats = new LiveSeats(shell, showing.showing, FALLBACK_REFRESH_MS);
  /** @type {ReturnType<typeof drawOverview> | null} */
  let drawing = null;

  async function refresh() {
    const { sales } = seats;
    if (showing.cancelled) return redraw(seatsLeft, messages.cancelled);
    if (!sales) return;
    const hasEnded = isOver(shell, showing);
    redraw(seatsLeft, hasEnded ? messages.over : [html("b", {}, number(sales.free)), messages.seatsLeftSuffix]);
    if (!isDrawn) return;

    const [hall, hasChanged] = await Promise.all([shell.hall(showing.plan), seats.read()]);
    redraw(
      categories,
      !hasEnded &&
        hall.used.length > 1 &&
        hall.used.map((categoryIndex) =>
          html(
            "tr",
            {},
            html("th", { scope: "row" }, categoryTitle(hall, categoryIndex)),
            html(
              "td",
              {},
              number(
                sales.categories.find(({ category }) => category === hall.categories[categoryIndex].name)?.free ?? 0,
              ),
            ),
          ),
        ),
    );
    if (drawing) return hasChanged ? drawing.show(seats.look) : undefined;
    drawing = drawOverview(hall, seats.look);
    item.style.setProperty("--units", String(drawing.width));
    item.append(drawing.svg);
  }
  return { item, refresh };
}

/** @param {Shell} shell */
export function hallTiles(shell) {
  const list = html("ul", { class: "halls" });
  /** @type {ReturnType<typeof createHallTile>[]} */
  let tiles = [];
  let renderedShowings = "";
  async function refresh() {
    const listed = listedShowings(shell);
    const showings = hasManyVenues(shell) && !shell.search ? shell.venue.preferred(listed) : listed;
    if (renderedShowings !== JSON.stringify(showings)) {
      renderedShowings = JSON.stringify(showings);
      tiles = showings.map((showing, index) => createHallTile(shell, showing, index < MAX_DRAWN_HALLS));
      list.classList.toggle("many", tiles.length >= COMPACT_FROM_HALLS);
      list.replaceChildren(...tiles.map(({ item }) => item));
    }
    await Promise.all(tiles.map((hallTile) => hallTile.refresh()));
  }
  return { area: list, refresh };
}
