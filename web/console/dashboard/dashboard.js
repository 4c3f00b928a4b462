// @ts-check
// @served-as tonight.js
// The dashboard screen: the sale's progress and the service's health.

import {
  OLD_MS as STALE_AFTER_MS,
  ageOf as viewAgeMs,
  alarmOf as activeAlarm,
  isSilent as isReceiverFailing,
} from "../monitoring/alarms.js";
import { ceiling as axisMaximum, curve as drawLineChart, fitted as scaleSeries } from "../widgets/chart.js";
import { facts as definitionList, html, redraw } from "../widgets/markup.js";
import {
  number,
  say as localize,
  sums as formatTotals,
  when as formatShortTime,
} from "../localization/localization.js";
import { searchField } from "../showings/showing-search.js";
import { figures as detailedFigures } from "./dashboard-figures.js";
import { halls as hallTiles } from "./dashboard-halls.js";
import { draw as svgElement } from "../../seats/element.js";

/** @typedef {import("../shell/shell.js").Shell} Shell */
/** @typedef {NonNullable<Shell["watch"]["sales"]>["total"]} Total */

const formatRounded = (/** @type {number} */ value) =>
  number(value < 10 ? Math.round(value * 10) / 10 : Math.round(value));
const alarmText = (/** @type {boolean} */ isRed, /** @type {string} */ text) =>
  html("span", { class: isRed && "alarm" }, text);

/** The sales pipeline from the queue to revenue, with the rates between its stages.
 * @param {Shell} shell @param {Total} total */
function salesPipeline(shell, { free, held, booked, bookings, revenue, house_booked: byStaff }) {
  const { status, watch: monitor } = shell;
  const alarm = activeAlarm(shell)?.name;
  /** @param {string} name @param {string} term @param {string} value @param {import("../widgets/markup.js").Child} [detail] */
  const stage = (name, term, value, detail) =>
    html(
      "li",
      {},
      html("span", {}, term),
      " ",
      html("b", { "data-figure": name, class: name === "line" && alarm === "sold-out" && "alarm" }, value),
      " ",
      html("small", {}, detail),
    );
  const rateItem = (/** @type {string | false} */ text, isRed = false) =>
    html("li", { class: isRed ? "flow alarm" : "flow" }, html("small", {}, text));
  const outOf = (/** @type {number} */ total) => `${localize("of", "/")} ${number(total)}`;
  const [admittedPerMinute, seatsPerBooking, soldPerMinute] = [
    monitor.flow.points.at(-1)?.out ?? 0,
    booked / bookings,
    monitor.pace.perMinute,
  ].map(formatRounded);
  const capacityText = outOf(status.rate.capacity);
  const queue = [
    stage("line", localize("In line", "대기"), number(status.lobby + status.waiting)),
    rateItem(
      localize(`${admittedPerMinute} a minute`, `분당 ${admittedPerMinute}명`),
      alarm === "stuck" || alarm === "proxy",
    ),
    stage(
      "inside",
      localize("Inside", "입장 중"),
      number(status.admitted + status.inside),
      shell.may("manage") ? html("a", { href: shell.link("rules") }, capacityText) : capacityText,
    ),
  ];
  if (shell.showings.length === 0) return queue;
  return [
    ...queue,
    rateItem(bookings > 0 && localize(`${seatsPerBooking} a booking`, `건당 ${seatsPerBooking}석`)),
    stage("held", localize("Held", "선택·결제 중"), number(held)),
    rateItem(monitor.pace.perMinute > 0 && localize(`${soldPerMinute} a minute`, `분당 ${soldPerMinute}석`)),
    stage("booked", localize("Sold", "판매"), number(booked), outOf(free + held + booked)),
    rateItem(false),
    stage(
      "revenue",
      byStaff > 0
        ? localize("Revenue, without staff's bookings", "매출 (직원 예매 제외)")
        : localize("Revenue", "매출"),
      formatTotals(revenue) || "0",
    ),
  ];
}

/** @param {Shell} shell */
function webhookSummary(shell) {
  const { receivers } = shell.watch;
  if (!receivers) return localize("not known", "알 수 없음");
  if (receivers.length === 0) return null;
  const sum = (/** @type {"waiting" | "dead_count"} */ name) =>
    receivers.reduce((total, receiver) => total + receiver[name], 0);
  const [waiting, dead] = [sum("waiting"), sum("dead_count")];
  if (waiting + dead === 0) return localize("all delivered", "모두 전달됨");
  return alarmText(
    dead > 0 || receivers.some((receiver) => isReceiverFailing(receiver, shell.now())),
    localize(
      `${number(waiting)} waiting, ${number(dead)} refused`,
      `대기 ${number(waiting)}건, 거절 ${number(dead)}건`,
    ),
  );
}

/** @param {Shell} shell */
function serviceHealthList(shell) {
  const { instances } = shell.watch;
  const sum = (/** @type {"requests_per_s" | "errors_per_s"} */ name) =>
    instances.reduce((total, instance) => total + instance[name], 0);
  const [rate, errors] = [formatRounded(sum("requests_per_s")), Math.ceil(60 * sum("errors_per_s"))];
  const slowest = Math.max(0, ...instances.map(({ p99_ms: ms }) => ms ?? 0));
  const age = Math.round(viewAgeMs(shell.watch) / 1_000);
  const unknown = instances.length === 0 && localize("not known", "알 수 없음");
  return definitionList([
    [localize("Requests", "요청"), unknown || localize(`${rate} a second`, `초당 ${rate}건`)],
    [
      localize("Answers", "응답"),
      slowest > 0
        ? localize(`99 of 100 in ${formatRounded(slowest)} ms`, `99%는 ${formatRounded(slowest)} ms 이내`)
        : "–",
    ],
    [
      localize("Errors", "오류"),
      unknown ||
        (errors > 0 ? localize(`${number(errors)} a minute`, `분당 ${number(errors)}건`) : localize("none", "없음")),
    ],
    [
      localize("Figures", "화면"),
      age > 2
        ? alarmText(age * 1_000 > STALE_AFTER_MS, localize(`${age} s old`, `${age}초 전`))
        : localize("up to date", "최신"),
    ],
    [localize("Webhooks", "웹훅"), webhookSummary(shell)],
  ]);
}

/** @param {Shell} shell @param {Total} total */
function queueAndSalesCharts(shell, { free, held, booked }) {
  const {
    status,
    watch: {
      line: queueSeries,
      sold,
      pace: { goneAt: soldOutAt },
    },
  } = shell;
  const [now, totalSeats] = [shell.now(), free + held + booked];
  const soldSeries = [
    [sold[0]?.[0] ?? Math.min(Date.parse(status.opens_at), now), 0],
    ...sold.filter(([at]) => at < now),
    [now, booked],
  ];
  const [queueSince, soldSince] = [queueSeries[0]?.[0] ?? now, soldSeries[0][0]].map((at) =>
    formatShortTime(at, shell.zone),
  );
  const names = localize(
    [`People in line, since ${queueSince}`, `Seats sold, since ${soldSince}`],
    [`대기 인원, ${queueSince}부터`, `판매 좌석, ${soldSince}부터`],
  );
  const [queueChart, salesChart] = names.map((name) => svgElement("svg", { role: "img", "aria-label": name }));
  drawLineChart(
    queueChart,
    axisMaximum(Math.max(0, ...queueSeries.map(([, count]) => count))),
    100,
    scaleSeries(queueSeries).past,
  );
  const { past, ahead } = scaleSeries(soldSeries, soldOutAt ? [soldOutAt, totalSeats] : null);
  drawLineChart(salesChart, Math.max(totalSeats, ...sold.map(([, count]) => count)), 100, past, ahead);
  const count = shell.showings.length > 0 ? 2 : 1;
  return [
    html(
      "ul",
      {},
      names.slice(0, count).map((name) => html("li", {}, name)),
    ),
    html("div", {}, [queueChart, salesChart].slice(0, count)),
    serviceHealthList(shell),
  ];
}

/** @type {import("../screens.js").Mount} */
export function mount(section, shell) {
  const [pipeline, tiles, chartArea, figuresArea] = [
    html("ol", { class: "chain" }),
    hallTiles(shell),
    html("div", { class: "charts" }),
    html("div"),
  ];
  const figuresDetails = html(
    "details",
    { id: "figures", ontoggle: show },
    html("summary", {}, localize("All figures", "모든 수치")),
    figuresArea,
  );
  section.append(
    html("h2", { class: "unseen" }, localize("Tonight", "현황")),
    pipeline,
    html("div", {}, searchField(shell), tiles.list),
    chartArea,
    figuresDetails,
  );
  function show() {
    const total = shell.watch.sales?.total;
    if (total) redraw(pipeline, salesPipeline(shell, total));
    if (total) redraw(chartArea, queueAndSalesCharts(shell, total));
    if (figuresDetails.open) redraw(figuresArea, detailedFigures(shell));
  }
  return {
    refresh() {
      show();
      return tiles.refresh();
    },
  };
}
