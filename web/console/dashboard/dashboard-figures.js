// @ts-check
// The dashboard's detail section: all counts, queue flow, view lag, and sales by showing and category.

import { STALE_AFTER_MS } from "../monitoring/alarms.js";
import { isOver } from "../hall/seats-left.js";
import { axisMaximum, drawLineChart } from "../widgets/chart.js";
import { definitionList, html, table } from "../widgets/markup.js";
import {
  formatTime,
  formatDateTime,
  number,
  formatTimeWithSeconds,
  showingName,
  formatTotals,
} from "../localization/localization.js";
import { revenueOf } from "../report/revenue.js";
import { draw as svgElement } from "../../seats/element.js";
import { messages } from "./messages/dashboard.messages.js";
import { units } from "../localization/messages/units.messages.js";

/** @typedef {import("../shell/shell.js").Shell} Shell */

/** @param {[string, number | undefined][]} rows */
const countList = (rows) => definitionList(rows.map(([term, count]) => [term, count !== undefined && number(count)]));

/** @param {string} id @param {string} title @param {import("../widgets/markup.js").Content[]} content */
const titledPanel = (id, title, ...content) => html("div", { id }, html("h3", {}, title), ...content);

/** @param {Shell} shell */
function flowChart({
  watch: {
    flow: { points, estimateErrorS: error },
  },
  zone,
}) {
  if (points.length === 0) return [];
  const [first, last] = [points[0], points[points.length - 1]];
  const label = messages.flowSummary(last.in, last.out);
  const chart = svgElement("svg", { role: "img", "aria-label": label });
  const series = (/** @type {"in" | "out"} */ name) =>
    points.map((point) => [(point.at - first.at) / 1_000, point[name]]);
  drawLineChart(
    chart,
    axisMaximum(Math.max(...points.flatMap((point) => [point.in, point.out]))),
    (last.at - first.at) / 1_000,
    series("in"),
    series("out"),
  );
  const since = formatTime(first.at, zone);
  return [
    chart,
    html(
      "p",
      { class: "soft" },
      messages.flowLegend(since),
      error !== null && messages.waitEstimateError(Math.round(error)),
    ),
  ];
}

/** Lists each view's lag behind the log, or when the view last reported. @param {Shell} shell */
function viewLagList(shell) {
  /** @type {Record<string, string>} */
  const names = {
    queue: messages.queueView,
    booking: messages.bookingView,
    history: messages.historyView,
    analytics: messages.analyticsView,
    "seat-events": messages.seatAnalyticsView,
    outcomes: messages.outcomeAnalyticsView,
    directory: messages.directoryView,
    till: messages.tillView,
    demand: messages.demandView,
    webhooks: messages.webhookView,
  };
  const lag = (
    /** @type {import("../shell/shell.js").Schemas["ViewDocument"]} */ { behind, deferred, seen_at: seenAt },
  ) => {
    if (seenAt === null) return messages.viewNeverSeen;
    if (shell.now() - Date.parse(seenAt) > STALE_AFTER_MS)
      return messages.viewSilentSince(formatTimeWithSeconds(seenAt, shell.zone));
    if (deferred) return messages.viewDeferred;
    return behind ? `${units.records(behind)} ${messages.behind}` : messages.upToDate;
  };
  return definitionList(Object.entries(shell.watch.views).map(([name, view]) => [names[name] ?? name, lag(view)]));
}

/** @param {Shell} shell */
function salesTable(shell) {
  const { showings, watch: monitor } = shell;
  const headers = [
    messages.showing,
    messages.category,
    messages.available,
    messages.held,
    messages.sold,
    messages.revenue,
    messages.boxOfficeSales,
  ];
  const categoriesByShowing = new Map(monitor.sales?.showings.map(({ showing, categories }) => [showing, categories]));
  return table(
    messages.sales,
    headers,
    showings.flatMap((showing) =>
      (categoriesByShowing.get(showing.showing) ?? []).map((categorySales) => [
        `${showingName(showing)}, ${formatDateTime(showing.starts_at, showing.time_zone)}`,
        categorySales.category,
        isOver(shell, showing) ? messages.over : number(categorySales.free),
        number(categorySales.held),
        number(categorySales.booked),
        formatTotals(revenueOf(categorySales)),
        [number(categorySales.house_booked), formatTotals(categorySales.house_value)].filter(Boolean).join(" · "),
      ]),
    ),
  );
}

/** @param {Shell} shell */
export function detailedFigures(shell) {
  const {
    status,
    watch: { flowing: flowDocument },
  } = shell;
  return [
    titledPanel(
      "counts",
      messages.now,
      countList([
        [messages.inLobby, status.lobby],
        [messages.waiting, status.waiting],
        [messages.away, status.away],
        [messages.admittedNow, status.admitted],
        [messages.inside, status.inside],
      ]),
    ),
    titledPanel(
      "totals",
      messages.totals,
      countList([
        [messages.joined, flowDocument?.joined],
        [messages.admitted, flowDocument?.admitted],
        [messages.entered, flowDocument?.entered],
        [messages.missedTurn, flowDocument?.missed],
        [messages.booked, status.done],
        [messages.left, status.left],
        [messages.endedWithoutBooking, status.spent],
      ]),
    ),
    !shell.isVenueOnly() && titledPanel("flow", messages.flowTitle, flowChart(shell)),
    titledPanel("views", messages.viewLagTitle, viewLagList(shell)),
    shell.showings.length > 0 && titledPanel("sales", messages.salesTitle, salesTable(shell)),
  ];
}
