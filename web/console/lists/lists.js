// @ts-check
// Which ones, how many, and how do I take them along?

import { doorList, doorListLinks } from "../door/door-list.js";
import { typeCounts } from "../prices/fares.js";
import { listsOf, showingChoices } from "./list-columns.js";
import { button, field, form, html, redraw, table } from "../widgets/markup.js";
import { counted, moment, number, say, showingName, sums } from "../localization/localization.js";
import { listed, onlyListed, searchField } from "../showings/showing-search.js";

/** @typedef {import("../shell/shell.js").Shell} Shell */
/** @typedef {import("./list-columns.js").List} List */

const PAGE = 50;

/** A spreadsheet reads 19,50 as a number only where the computer writes numbers so. @returns {Record<string, string>} */
const decimal = () => ((1.5).toLocaleString(navigator.language).includes(",") ? { decimal: "comma" } : {});

/** The sentence at the top. @param {Shell} shell @param {string} name @param {number} total @param {boolean} isWhole */
async function summary(shell, name, total, isWhole) {
  if (isWhole && name === "refunds") {
    const { total: due, refunds, next } = await shell.fresh("/refunds", { state: "due" });
    if (due === 0) return say("No refunds due", "환불할 결제가 없습니다");
    const amounts = refunds.map((/** @type {any} */ { amount }) => amount);
    const sum = next === null && amounts.every(Boolean) ? `, ${sums(amounts)}` : "";
    return say(`${counted(due, "refund", "")} due${sum}`, `환불 대상 ${number(due)}건${sum}`);
  }
  if (isWhole && name === "bookings") {
    const { bookings, booked, revenue, house_value: house } = (await shell.fresh("/sales", onlyListed(shell))).total;
    const parts = [say("", "예매 ") + counted(bookings, "booking", "건"), counted(booked, "seat", "석"), sums([...revenue, ...house])];
    return parts.filter(Boolean).join(", ");
  }
  return say("", `${listsOf(shell)[name].title} `) + counted(total, name.slice(0, -1), name === "visitors" ? "명" : "건");
}

/** @param {List} list @param {any[]} rows */
const tableOf = ({ columns }, rows) => html("table", { class: "rows" },
  html("thead", {}, html("tr", {}, columns.map(([head, , look]) => html("th", { scope: "col", class: look }, head)))),
  html("tbody", {}, rows.map((row) => html("tr", {}, columns.map(([, cell, look]) => html("td", { class: look }, cell(row)))))));

/** @param {HTMLElement} section @param {HTMLElement} heading @param {Shell} shell @param {string} name @param {List} list */
function mountList(section, heading, shell, name, list) {
  /** @param {Record<string, string>} choices */
  const optionsOf = (choices) => Object.entries({ "": say("all", "모두"), ...choices }).map(([value, text]) => html("option", { value }, text));
  const controls = list.filters.map(({ name: filter, choices }) => {
    const control = choices ? html("select", { name: filter }, optionsOf(choices)) : html("input", { name: filter, type: "search", size: 10 });
    return Object.assign(/** @type {HTMLInputElement} */ (control), { value: shell.asked.get(filter) ?? "" });
  });
  const byShowing = controls.find((control) => control.name === "showing");
  const search = byShowing && searchField(shell, () => {
    const { value } = byShowing;
    byShowing.replaceChildren(...optionsOf(showingChoices(shell, value)));
    byShowing.value = value;
  });
  const chosen = () => Object.fromEntries(controls.map((control) => [control.name, control.value.trim()]).filter(([, value]) => value));
  const rows = html("div", { class: "scroll", tabindex: 0, role: "region", "aria-label": list.title });
  const pages = html("p", { class: "pages" });
  /** `cursors` lead from the first page to this one. */
  let view = { filters: chosen(), cursors: /** @type {string[]} */ ([]) };
  let total = 0;

  async function refresh() {
    const asked = view;
    const { filters, cursors } = asked;
    const page = await shell.fresh(`/${name}`, { ...filters, limit: String(PAGE), ...(cursors.length > 0 && { cursor: cursors.at(-1) }) });
    const sentence = await summary(shell, name, page.total ?? total, Object.keys(filters).length === 0);
    const typed = await Promise.all(page[name].map(async (/** @type {any} */ row) =>
      ({ ...row, types: row.places && typeCounts(await shell.ticketTypes(row), row.places) })));
    if (asked !== view) return;
    total = page.total ?? total;
    const [from, to, all] = [cursors.length * PAGE + 1, cursors.length * PAGE + page[name].length, total].map((n) => number(n));
    const turn = (/** @type {string[]} */ further) => () => {
      view = { filters: view.filters, cursors: further };
      return refresh();
    };
    redraw(heading, sentence);
    redraw(rows, tableOf(list, typed));
    redraw(pages, page[name].length === 0 ? say("None.", "없습니다.") : say(`${from} to ${to} of ${all}`, `전체 ${all} 중 ${from}–${to}`),
      cursors.length > 0 && button(say("Previous page", "이전 페이지"), turn(cursors.slice(0, -1)), { name: "previous" }),
      page.next !== null && button(say("Next page", "다음 페이지"), turn([...cursors, page.next]), { name: "next", value: page.next }));
  }

  function narrow() {
    view = { filters: chosen(), cursors: [] };
    history.replaceState(history.state, "", shell.link("lists", { list: name, ...view.filters }));
    // If the filter is refused, the old rows are not taken for its result.
    redraw(rows);
    redraw(pages);
    return refresh();
  }

  /** @param {"xlsx" | "csv"} format @param {string} text */
  const saving = (format, text) => button(text, () => {
    shell.tell("");
    return shell.save(`/${name}`, { ...view.filters, format, ...(format === "csv" && decimal()) }, `${shell.opening}-${name}.${format}`);
  }, { name: format });
  section.append(search ?? "", form({ class: "filters", onchange: narrow }, () => {},
    list.filters.map(({ label }, i) => field(label, controls[i])),
    html("p", { class: "export acts" }, saving("xlsx", say("Download for Excel", "엑셀 파일 받기")), saving("csv", say("Download CSV", "CSV 받기")))), rows, pages);
  return { refresh };
}

/** @param {HTMLElement} section @param {HTMLElement} heading @param {Shell} shell */
async function mountDoors(section, heading, shell) {
  const showing = shell.showings.find((one) => one.showing === shell.asked.get("showing"));
  if (showing) {
    redraw(heading, `${showingName(showing)}, ${moment(showing.starts_at, showing.time_zone)}`);
    return section.append(...await doorList(shell, showing, shell.asked.get("by") !== "reference"));
  }
  redraw(heading, say("A list for the door of each showing", "회차별 입장 명단"));
  const rows = () => listed(shell).filter(({ cancelled }) => !cancelled)
    .map((one) => [showingName(one), moment(one.starts_at, one.time_zone), html("span", { class: "acts" }, doorListLinks(shell, one.showing))]);
  const place = html("div");
  const show = () => redraw(place, table(say("Door lists", "입장 명단"), [say("Showing", "회차"), say("Starts", "시작"), say("Print", "인쇄")], rows()));
  section.append(searchField(shell, show), place);
  show();
}

/** @param {HTMLElement} section @param {Shell} shell */
export function mount(section, shell) {
  const lists = listsOf(shell);
  const tabs = Object.entries({ ...lists, doors: { title: say("Door lists", "입장 명단") } });
  const [name, { title }] = tabs.find(([list]) => list === shell.asked.get("list")) ?? tabs[0];
  const heading = html("h2", {}, title);
  section.append(heading, html("ul", { class: "tabs" }, tabs.map(([list, tab]) =>
    html("li", {}, html("a", { href: shell.link("lists", { list }), "aria-current": list === name && "page" }, tab.title)))));
  return name === "doors" ? mountDoors(section, heading, shell) : mountList(section, heading, shell, name, lists[name]);
}
