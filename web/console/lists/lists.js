// @ts-check
// The lists screen: filtered, paginated lists of bookings, refunds, holds and visitors, with downloads.

import { doorList, doorListLinks } from "../door/door-list.js";
import { typeCounts } from "../prices/fares.js";
import { revenueOf } from "../report/revenue.js";
import { readDueRefundsFirst } from "./due-refunds-first.js";
import { listDefinitions, showingChoices } from "./list-columns.js";
import { mapInBatches } from "../widgets/batches.js";
import { downloadButtons } from "../widgets/download-buttons.js";
import { button, field, form, html, redraw, table } from "../widgets/markup.js";
import { formatDateTime, number, showingName, formatTotals } from "../localization/localization.js";
import { listedShowings, listedShowingsParam, searchField } from "../showings/showing-search.js";
import { polled } from "../shell/polling.js";
import { messages } from "./messages/lists.messages.js";
import { units } from "../localization/messages/units.messages.js";

/** @typedef {import("../shell/shell.js").Shell} Shell */
/** @typedef {import("./list-columns.js").List} List */

const PAGE_SIZE = 50;

/** The headline above a list, with its count and totals.
 * @param {Shell} shell @param {string} name @param {number} total @param {boolean} isUnfiltered */
async function listHeadline(shell, name, total, isUnfiltered) {
  if (isUnfiltered && name === "refunds") {
    const { total: due, refunds, next } = await shell.fresh("/refunds", { state: "due" });
    if (due === 0) return messages.noRefundsDue;
    const amounts = refunds.map((/** @type {any} */ { amount }) => amount);
    const sum = next === null && amounts.every(Boolean) ? `, ${formatTotals(amounts)}` : "";
    return messages.refundsDue(units.refunds(due), sum);
  }
  if (isUnfiltered && name === "bookings") {
    const { total: sales } = await shell.fresh("/sales", listedShowingsParam(shell));
    const { total: unpaid } = await shell.fresh("/bookings", { unpaid: true, limit: 1 });
    const parts = [
      messages.listTotals.bookings(units.bookings(sales.bookings)),
      units.seats(sales.booked),
      formatTotals(revenueOf(sales)),
      unpaid > 0 && messages.unpaidBookings(units.bookings(unpaid)),
    ];
    return parts.filter(Boolean).join(", ");
  }
  const list = /** @type {keyof typeof messages.listTotals} */ (name);
  return messages.listTotals[list](units[list](total));
}

/** @param {List} list @param {any[]} rows */
const listTable = ({ columns }, rows) =>
  html(
    "table",
    { class: "rows" },
    html(
      "thead",
      {},
      html(
        "tr",
        {},
        columns.map(([head, , className]) => html("th", { scope: "col", class: className }, head)),
      ),
    ),
    html(
      "tbody",
      {},
      rows.map((row) =>
        html(
          "tr",
          {},
          columns.map(([, cell, className]) => html("td", { class: className }, cell(row))),
        ),
      ),
    ),
  );

/** @param {HTMLElement} section @param {HTMLElement} heading @param {Shell} shell @param {string} name @param {List} list */
function mountList(section, heading, shell, name, list) {
  /** @param {Record<string, string>} choices */
  const optionsOf = (choices) =>
    Object.entries({ "": messages.all, ...choices }).map(([value, text]) => html("option", { value }, text));
  const controls = list.filters.map(({ name: filter, choices }) => {
    const control = choices
      ? html("select", { name: filter }, optionsOf(choices))
      : html("input", { name: filter, type: "search", size: 10 });
    return Object.assign(/** @type {HTMLInputElement} */ (control), { value: shell.asked.get(filter) ?? "" });
  });
  const byShowing = controls.find((control) => control.name === "showing");
  const search =
    byShowing &&
    searchField(shell, () => {
      const { value } = byShowing;
      byShowing.replaceChildren(...optionsOf(showingChoices(shell, value)));
      byShowing.value = value;
    });
  const currentFilters = () =>
    Object.fromEntries(controls.map((control) => [control.name, control.value.trim()]).filter(([, value]) => value));
  const rows = html("div", { class: "scroll", tabindex: 0, role: "region", "aria-label": list.title });
  const pagination = html("p", { class: "pages" });
  /** `cursors` holds the cursor of each page after the first, up to the current one. */
  let view = { filters: currentFilters(), cursors: /** @type {string[]} */ ([]) };
  let total = 0;

  async function refresh() {
    const requestedView = view;
    const { filters, cursors } = requestedView;
    const cursor = cursors.at(-1);
    /** @type {any} */
    const page =
      name === "refunds" && !filters.state
        ? await readDueRefundsFirst(shell, filters, PAGE_SIZE, cursor)
        : await shell.fresh(`/${name}`, { ...filters, order: list.order, limit: PAGE_SIZE, cursor });
    const headline = await listHeadline(shell, name, page.total ?? total, Object.keys(filters).length === 0);
    const annotated = list.annotate ? await mapInBatches(page[name], list.annotate) : page[name];
    const rowsWithTypes = await Promise.all(
      annotated.map(async (/** @type {any} */ row) => ({
        ...row,
        types: row.places && typeCounts(await shell.ticketTypes(row), row.places),
      })),
    );
    if (requestedView !== view) return;
    total = page.total ?? total;
    const [from, to, totalText] = [
      cursors.length * PAGE_SIZE + 1,
      cursors.length * PAGE_SIZE + page[name].length,
      total,
    ].map((n) => number(n));
    const goToPage = (/** @type {string[]} */ nextCursors) => () => {
      view = { filters: view.filters, cursors: nextCursors };
      return refresh();
    };
    redraw(heading, headline);
    redraw(rows, listTable(list, rowsWithTypes));
    redraw(
      pagination,
      page[name].length === 0 ? messages.empty : messages.pageRange(from, to, totalText),
      cursors.length > 0 && button(messages.previousPage, goToPage(cursors.slice(0, -1)), { name: "previous" }),
      page.next !== null &&
        button(messages.nextPage, goToPage([...cursors, page.next]), { name: "next", value: page.next }),
    );
  }

  function applyFilters() {
    view = { filters: currentFilters(), cursors: [] };
    history.replaceState(history.state, "", shell.link("lists", { list: name, ...view.filters }));
    // Clear the old rows, so that they are not mistaken for the result if the server rejects the filter.
    redraw(rows);
    redraw(pagination);
    return refresh();
  }

  section.append(
    search ?? "",
    form(
      { class: "filters", onchange: applyFilters },
      () => {},
      list.filters.map(({ label }, i) => field(label, controls[i])),
      html(
        "p",
        { class: "export acts" },
        downloadButtons(shell, `/${name}`, () => view.filters, name),
      ),
    ),
    rows,
    pagination,
  );
  return { refresh: polled(shell, refresh) };
}

/** @param {HTMLElement} section @param {HTMLElement} heading @param {Shell} shell */
async function mountDoorLists(section, heading, shell) {
  const showing = shell.showings.find((candidate) => candidate.showing === shell.asked.get("showing"));
  if (showing) {
    redraw(heading, `${showingName(showing)}, ${formatDateTime(showing.starts_at, showing.time_zone)}`);
    return section.append(...(await doorList(shell, showing, shell.asked.get("by") !== "reference")));
  }
  redraw(heading, messages.doorListsTitle);
  const rows = () =>
    listedShowings(shell)
      .filter(({ cancelled }) => !cancelled)
      .map((showing) => [
        showingName(showing),
        formatDateTime(showing.starts_at, showing.time_zone),
        html("span", { class: "acts" }, doorListLinks(shell, showing.showing)),
      ]);
  const container = html("div");
  const show = () =>
    redraw(container, table(messages.doorLists, [messages.showing, messages.starts, messages.print], rows()));
  section.append(searchField(shell, show), container);
  show();
}

/** @param {HTMLElement} section @param {Shell} shell */
export function mount(section, shell) {
  const lists = listDefinitions(shell);
  // The queue belongs to no venue.
  const tabs = Object.entries({ ...lists, doors: { title: messages.doorLists } }).filter(
    ([list]) => list !== "visitors" || !shell.isVenueOnly(),
  );
  const [name, { title }] = tabs.find(([list]) => list === shell.asked.get("list")) ?? tabs[0];
  const heading = html("h2", {}, title);
  section.append(
    heading,
    html(
      "ul",
      { class: "tabs" },
      tabs.map(([list, tab]) =>
        html(
          "li",
          {},
          html("a", { href: shell.link("lists", { list }), "aria-current": list === name && "page" }, tab.title),
        ),
      ),
    ),
  );
  return name === "doors"
    ? mountDoorLists(section, heading, shell)
    : mountList(section, heading, shell, name, lists[name]);
}
