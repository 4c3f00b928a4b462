// @ts-check
// The report screen: the visitor funnel, revenue, sell-through and refusals of an opening.

import { curve as drawLineChart } from "../widgets/chart.js";
import { allBookings } from "../door/door-list.js";
import { extractPanel } from "./extract.js";
import { small as drawOverview } from "../hall/hall-drawing.js";
import { button, html, redraw, table } from "../widgets/markup.js";
import {
  counted as formatCount,
  moment as formatDateTime,
  number,
  say as localize,
  sums as formatTotals,
  titled as localizedTitle,
  when as formatShortTime,
} from "../localization/localization.js";
import { listed as listedShowings, searchField } from "../showings/showing-search.js";
import { byVenue as groupByVenue } from "./venue-groups.js";
import { draw as svgElement } from "../../seats/element.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {{venue: string, rows: any[], listed: any[]}[]} Venues
 *   Report rows by venue. `venue` is empty if no showing has one. Only the `listed` rows are shown individually.
 */

const MINUTE_MS = 60_000;

/** @param {string} reason */
const refusalLabel = (reason) =>
  ({
    "seats-taken": localize("The seat was taken a moment before", "방금 팔린 좌석"),
    "place-rule": localize("Against a rule about places", "좌석 규칙에 어긋남"),
    "no-such-choice": localize("No such seats together", "조건에 맞는 좌석 없음"),
    "too-many-seats": localize("More seats than one may have", "1인당 좌석 수 초과"),
    "hold-over": localize("The time to pay was over", "결제 시간 초과"),
    "no-more-extensions": localize("No more time to pay", "더 이상 연장 불가"),
    "too-late-to-hold": localize("The time to choose was over", "좌석 선택 시간 초과"),
    "not-your-turn": localize("It was not their turn", "아직 차례가 아님"),
    "not-inside": localize("They were not inside", "입장하지 않은 상태"),
    gone: localize("Their turn was over", "차례가 끝남"),
    "sale-over": localize("The showing was not sold any more", "판매가 끝난 회차"),
    "wrong-state": localize("The sale was not open", "판매 중이 아님"),
    "claim-needed": localize("Not a member", "회원이 아님"),
    "already-served": localize("They had their turn before", "이미 참여함"),
    "too-many-tickets": localize("The line was full", "대기열이 가득 참"),
    "already-in": localize("Already in, at the door", "이미 입장한 티켓"),
    "other-showing": localize("At the door of another showing", "다른 회차의 티켓"),
  })[reason] ?? reason;

/** @param {[name: string, value: number | null, note?: string][]} rows */
function barChart(rows) {
  const maxValue = Math.max(1, ...rows.map(([, value]) => value ?? 0));
  const bar = (/** @type {number} */ value) =>
    svgElement(
      "svg",
      { "aria-hidden": "true" },
      svgElement("rect", { width: `${(100 * value) / maxValue}%`, height: "100%" }),
    );
  return html(
    "table",
    { class: "bars" },
    rows.map(([name, value, note]) =>
      html(
        "tr",
        {},
        html("th", { scope: "row" }, name),
        html("td", { class: "n" }, value === null ? "?" : number(value)),
        html("td", { class: "bar" }, bar(value ?? 0), html("small", {}, note)),
      ),
    ),
  );
}

/** @param {any} report */
function visitorFunnel({ funnel: { joined, admitted, entered, held, booked }, total }) {
  const dropOffNote = (/** @type {number} */ count, /** @type {string} */ en, /** @type {string} */ ko) =>
    count > 0 ? number(count) + localize(` ${en}`, `명은 ${ko}`) : "";
  const isKnown = total.no_shows !== null;
  const noShowSeats = formatCount(total.no_shows ?? 0, "booked seat", "석");
  return barChart([
    [localize("Came", "온 사람"), joined, dropOffNote(joined - admitted, "never had their turn", "차례가 오지 않음")],
    [
      localize("Were let in", "입장 차례"),
      admitted,
      dropOffNote(admitted - entered, "missed their turn", "차례를 놓침"),
    ],
    [localize("Came in", "입장"), entered, dropOffNote(entered - held, "chose no seat", "좌석을 고르지 않음")],
    [localize("Held seats", "좌석 선택"), held, dropOffNote(held - booked, "did not book", "예매하지 않음")],
    [localize("Bought", "예매"), booked, formatCount(total.sold, "seat", "석")],
    [
      localize("At the door", "관람"),
      isKnown ? total.checked_in : null,
      isKnown
        ? localize(`${noShowSeats} stayed empty`, `예매 후 미입장 ${noShowSeats}`)
        : localize("known when the doors check tickets", "입장 확인 후 집계"),
    ],
  ]);
}

/** The revenue table. Categories are rows, because a stadium has too many to fit as columns.
 * @param {any} report @param {Venues} venues @param {(id: string) => string} showingLabel */
function revenueTable({ total }, venues, showingLabel) {
  const cells = (/** @type {number} */ seats, /** @type {any[]} */ prices) =>
    [number(seats), formatTotals(prices)].map((text) => html("td", { class: "n" }, text));
  const rows = venues.flatMap(({ venue, rows: showings, listed: listedRows }) => {
    const lines = listedRows.flatMap(({ showing, categories }) =>
      categories.map((/** @type {any} */ category, /** @type {number} */ index) => [
        index === 0 && showingLabel(showing),
        category.category,
        ...cells(category.sold, category.revenue),
      ]),
    );
    const all = showings.flatMap(({ categories }) => categories);
    const subtotal = cells(
      all.reduce((sum, { sold }) => sum + sold, 0),
      all.flatMap((category) => category.revenue),
    );
    return venue ? [[html("th", { scope: "row", colspan: 2, class: "venue" }, venue), ...subtotal], ...lines] : lines;
  });
  if (total.house_booked > 0)
    rows.push([localize("Booked by staff", "직원이 예매"), "", ...cells(total.house_booked, total.house_value)]);
  rows.push([localize("All", "합계"), "", ...cells(total.booked, [...total.revenue, ...total.house_value])]);
  const headers = [localize("Seats", "좌석"), localize("Amount", "금액")].map((text) =>
    html("th", { scope: "col", class: "n" }, text),
  );
  return table(
    localize("Revenue", "매출"),
    [localize("Showing", "회차"), localize("Category", "등급"), ...headers],
    rows,
  );
}

/** @param {Record<string, number>} figures */
const sellableSeatCount = ({ free, held, booked }) => free + held + booked;

/** @param {any} report @param {Venues} venues @param {(id: string) => string} showingLabel @param {Shell} shell */
function sellThroughCharts({ sell_through: sellThrough }, venues, showingLabel, { zone }) {
  const minutes = /** @type {any[]} */ (sellThrough)
    .map((row) => ({ ...row, at: Date.parse(row.minute) }))
    .sort((a, b) => a.at - b.at);
  if (minutes.length === 0) return html("p", {}, localize("Nothing is sold yet.", "아직 판매된 좌석이 없습니다."));
  const [from, to] = [minutes[0].at, minutes.at(-1).at + MINUTE_MS];
  const x = (/** @type {number} */ at) => (at - from) / MINUTE_MS;
  const showingChart = (/** @type {any} */ showing) => {
    const points = minutes
      .filter((row) => row.showing === showing.showing)
      .map(({ at, sold }) => ({ at, share: Math.min(100, (100 * sold) / sellableSeatCount(showing)) }));
    const last = points.at(-1)?.share ?? 0;
    const drawing = svgElement("svg", { "aria-hidden": "true" });
    // Keep the line flat during minutes without sales.
    drawLineChart(drawing, 100, x(to), [
      [0, 0],
      ...points.flatMap(({ at, share }, i) => [
        [x(at), points[i - 1]?.share ?? 0],
        [x(at) + 1, share],
      ]),
      [x(to), last],
    ]);
    const [half, all] = [50, 100]
      .map((threshold) => points.find(({ share }) => share >= threshold))
      .map((row) => row && formatShortTime(row.at, zone));
    const notes = [
      `${Math.floor(last)} %`,
      half && localize(`half at ${half}`, `절반 ${half}`),
      all && localize(`all at ${all}`, `매진 ${all}`),
    ];
    return html(
      "li",
      {},
      html("b", {}, showingLabel(showing.showing)),
      html("small", {}, notes.filter(Boolean).join(", ")),
      drawing,
    );
  };
  const lines = venues.flatMap(({ venue, listed: rows }) => [
    venue && rows.some(sellableSeatCount) && html("li", {}, html("h4", {}, venue)),
    ...rows.filter(sellableSeatCount).map(showingChart),
  ]);
  return html(
    "ul",
    { class: "shares" },
    lines,
    html(
      "li",
      {},
      [from, to].map((at) => html("small", {}, formatShortTime(at, zone))),
    ),
  );
}

/** A seat map coloured by booking order, in quartiles.
 * @param {Shell} shell @param {Shell["showings"][number]} showing */
async function saleOrderMap(shell, showing) {
  const bookings = await allBookings(shell.desk, shell.opening, { showing: showing.showing, state: "booked" });
  bookings.sort((a, b) => (Date.parse(a.booked_at) || 0) - (Date.parse(b.booked_at) || 0));
  const seatClasses = new Map(
    bookings.flatMap(({ seats }, index) =>
      seats.map((/** @type {string} */ seat) => [seat, `quarter-${Math.floor((4 * index) / bookings.length)}`]),
    ),
  );
  return html(
    "figure",
    { class: "first" },
    html(
      "figcaption",
      {},
      html("h3", {}, localize("Which seats went first", "먼저 팔린 자리")),
      html(
        "span",
        { class: "soft" },
        localizedTitle(showing),
        localize("; the stronger, the earlier", ", 진할수록 먼저"),
      ),
    ),
    drawOverview(await shell.hall(showing.plan), ({ id }) => seatClasses.get(id) ?? "house").svg,
  );
}

/** @param {HTMLElement} section @param {Shell} shell */
export async function mount(section, shell) {
  const report = await shell.fresh("/report");
  const { total, refunds, refusals } = report;
  const showings = new Map(shell.showings.map((showing) => [showing.showing, showing]));
  const showingLabel = (/** @type {string} */ id) => {
    const showing = showings.get(id);
    return showing ? `${localizedTitle(showing)}, ${formatDateTime(showing.starts_at, showing.time_zone)}` : id;
  };
  const venues = groupByVenue(report.showings, shell.showings, document.documentElement.lang).map(
    ({ venue, rows }, _, { length }) => ({
      venue: venue || (length > 1 ? localize("Other venues", "기타 장소") : ""),
      rows,
    }),
  );
  const [revenueArea, sellThroughArea] = [html("div"), html("div")];
  const show = () => {
    const ids = new Set(listedShowings(shell).map(({ showing }) => showing));
    const filteredVenues = venues.map((venue) => ({
      ...venue,
      listed: venue.rows.filter(({ showing }) => ids.has(showing)),
    }));
    redraw(revenueArea, revenueTable(report, filteredVenues, showingLabel));
    redraw(sellThroughArea, sellThroughCharts(report, filteredVenues, showingLabel, shell));
  };
  show();
  const fullest = showings.get(
    /** @type {any[]} */ (report.showings).toSorted((a, b) => b.booked - a.booked)[0]?.showing,
  );
  const [sold, all, bookings] = [
    number(total.booked),
    number(sellableSeatCount(total)),
    formatCount(total.bookings, "booking", "건"),
  ];
  const [opensAt, now] = [shell.status.opens_at, shell.now()].map((at) => formatDateTime(at, shell.zone));
  const takings = [localize(bookings, `예매 ${bookings}`), formatTotals([...total.revenue, ...total.house_value])]
    .filter(Boolean)
    .join(", ");
  const panel = (
    /** @type {string} */ className,
    /** @type {string} */ title,
    /** @type {(Node | string)[]} */ ...content
  ) => html("div", { class: className }, html("h3", {}, title), content);
  section.append(
    html(
      "header",
      {},
      html(
        "h2",
        {},
        total.booked > 0 && sold === all
          ? localize(`Sold out: ${sold} seats`, `${sold}석 매진`)
          : localize(`${sold} of ${all} seats sold`, `${all}석 중 ${sold}석 판매`),
      ),
      html(
        "p",
        {},
        localizedTitle(shell.status),
        localize(`, on sale from ${opensAt}. ${takings}. `, `, ${opensAt} 오픈. ${takings}. `),
        localize(
          `Refunds: ${refunds.paid} paid, ${refunds.due} due. As of ${now}.`,
          `환불 완료 ${refunds.paid}건, 환불 대상 ${refunds.due}건. ${now} 기준.`,
        ),
      ),
      html(
        "p",
        { class: "acts" },
        button(localize("Print", "인쇄"), () => print()),
      ),
    ),
    fullest ? await saleOrderMap(shell, fullest) : "",
    panel("funnel", localize("Who came, and who bought", "온 사람과 산 사람"), visitorFunnel(report)),
    panel("money", localize("Revenue", "매출"), searchField(shell, show), revenueArea),
    panel("through", localize("How fast it sold", "얼마나 빨리 팔렸나"), sellThroughArea),
    panel(
      "refusals",
      localize("What people were refused", "무엇이 안 됐나"),
      refusals.length > 0
        ? barChart(refusals.map((/** @type {any} */ { reason, count }) => [refusalLabel(reason), count]))
        : html(
            "p",
            { class: "soft" },
            localize("Nothing so far. It is counted once a minute.", "아직 없습니다. 1분마다 집계합니다."),
          ),
    ),
    shell.may("manage") ? extractPanel(shell) : "",
  );
}
