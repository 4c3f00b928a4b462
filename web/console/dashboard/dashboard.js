// @ts-check
// The dashboard screen: the sale's progress and the service's health.

import { STALE_AFTER_MS, viewAgeMs, activeAlarm, isReceiverFailing, roomTaken } from "../monitoring/alarms.js";
import { axisMaximum, drawLineChart, scaleSeries } from "../widgets/chart.js";
import { isSameVenue } from "../hall/same-hall.js";
import { seatsLeft } from "../hall/seats-left.js";
import { definitionList, html, redraw } from "../widgets/markup.js";
import { number, formatTotals, formatShortTime } from "../localization/localization.js";
import { revenueOf } from "../report/revenue.js";
import { overlapNotice } from "../schedule/overlap-notice.js";
import { saleEndNotices } from "../schedule/sale-end.js";
import { hasManyVenues } from "../shell/venue-showings.js";
import { searchField } from "../showings/showing-search.js";
import { detailedFigures } from "./dashboard-figures.js";
import { hallTiles } from "./dashboard-halls.js";
import { venueShares } from "./dashboard-venues.js";
import { waitingFansArea } from "./dashboard-waiting.js";
import { draw as svgElement } from "../../seats/element.js";
import { messages } from "./messages/dashboard.messages.js";

/** @typedef {import("../shell/shell.js").Shell} Shell */
/** @typedef {NonNullable<Shell["watch"]["sales"]>["total"]} Total */

const formatRounded = (/** @type {number} */ value) =>
  number(value < 10 ? Math.round(value * 10) / 10 : Math.round(value));
const alarmText = (/** @type {boolean} */ isRed, /** @type {string} */ text) =>
  html("span", { class: isRed && "alarm" }, text);

/** The sales pipeline from the queue to revenue, with the rates between its stages.
 * @param {Shell} shell @param {Total} total */
function salesPipeline(shell, total) {
  const { free, held, booked, bookings } = total;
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
  const outOf = (/** @type {number} */ limit) => `${messages.outOf} ${number(limit)}`;
  const [admittedPerMinute, seatsPerBooking, soldPerMinute] = [
    monitor.flow.points.at(-1)?.out ?? 0,
    booked / bookings,
    monitor.pace.perMinute,
  ].map(formatRounded);
  const capacityText = outOf(status.rate.capacity);
  const queue = [
    stage("line", messages.inQueue, number(status.lobby + status.waiting)),
    rateItem(
      !shell.isVenueOnly() && messages.peoplePerMinute(admittedPerMinute),
      alarm === "stuck" || alarm === "proxy",
    ),
    stage(
      "inside",
      messages.inside,
      number(roomTaken(status)),
      shell.may("manage") ? html("a", { href: shell.link("rules") }, capacityText) : capacityText,
    ),
  ];
  if (shell.showings.length === 0) return queue;
  return [
    ...queue,
    rateItem(bookings > 0 && messages.seatsPerBooking(seatsPerBooking)),
    stage("held", messages.held, number(held)),
    rateItem(monitor.pace.perMinute > 0 && messages.seatsPerMinute(soldPerMinute)),
    stage("booked", messages.sold, number(booked), outOf(free + held + booked)),
    rateItem(false),
    stage("revenue", messages.revenue, formatTotals(revenueOf(total)) || "0"),
  ];
}

/** @param {Shell} shell */
function webhookSummary(shell) {
  const { receivers } = shell.watch;
  if (!receivers) return messages.unknown;
  if (receivers.length === 0) return null;
  const sum = (/** @type {"waiting" | "dead_count"} */ name) =>
    receivers.reduce((total, receiver) => total + receiver[name], 0);
  const [waiting, dead] = [sum("waiting"), sum("dead_count")];
  if (waiting + dead === 0) return messages.allDelivered;
  return alarmText(
    dead > 0 || receivers.some((receiver) => isReceiverFailing(receiver, shell.now())),
    messages.deliveryBacklog(number(waiting), number(dead)),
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
  const unknown = instances.length === 0 && messages.unknown;
  return definitionList([
    [messages.requests, unknown || messages.requestsPerSecond(rate)],
    [messages.responseTime, slowest > 0 ? messages.responsePercentile(formatRounded(slowest)) : "–"],
    [messages.errors, unknown || (errors > 0 ? messages.errorsPerMinute(number(errors)) : messages.none)],
    [messages.dataAge, age > 2 ? alarmText(age * 1_000 > STALE_AFTER_MS, messages.secondsOld(age)) : messages.upToDate],
    [messages.webhooks, webhookSummary(shell)],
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
  const names = [messages.queueChart(queueSince), messages.salesChart(soldSince)];
  const [queueChart, salesChart] = names.map((name) => svgElement("svg", { role: "img", "aria-label": name }));
  drawLineChart(
    queueChart,
    axisMaximum(Math.max(0, ...queueSeries.map(([, count]) => count))),
    100,
    scaleSeries(queueSeries).past,
  );
  const { past, ahead } = scaleSeries(soldSeries, soldOutAt ? [soldOutAt, booked + held + seatsLeft(shell)] : null);
  drawLineChart(salesChart, Math.max(totalSeats, ...sold.map(([, count]) => count)), 100, past, ahead);
  // A venue's key cannot read when the seats were sold.
  const count = shell.showings.length > 0 && !shell.isVenueOnly() ? 2 : 1;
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

/** The closing of the queue ends the sale too, possibly long before the end that the timeline shows.
 * @param {Shell} shell */
const queueClosingText = ({ status: { drains_at: drainsAt, state }, zone }) =>
  drainsAt && !["draining", "closed"].includes(state) && messages.queueCloses(formatShortTime(drainsAt, zone));

/** A device at a venue shows that venue's seat maps instead. @param {Shell} shell */
const showsVenues = (shell) =>
  hasManyVenues(shell) && !shell.showings.some(({ venue }) => shell.venue.name && isSameVenue(venue, shell.venue.name));

/** @type {import("../screens.js").Mount} */
export function mount(section, shell) {
  const pipeline = html("ol", { class: "chain" });
  const chartArea = html("div", { class: "charts" });
  const figuresArea = html("div");
  const queueClosing = html("p", { class: "queue-closing" });
  const isByVenue = showsVenues(shell);
  const seats = isByVenue ? venueShares(shell) : hallTiles(shell);
  const waiting = isByVenue ? null : waitingFansArea(shell);
  const figuresDetails = html(
    "details",
    { id: "figures", ontoggle: show },
    html("summary", {}, messages.allFigures),
    isByVenue && searchField(shell),
    figuresArea,
  );
  const overlaps = overlapNotice(shell);
  const saleEnds = saleEndNotices(shell);
  section.append(
    html("h2", { class: "unseen" }, messages.title),
    pipeline,
    html(
      "div",
      {},
      shell.isVenueOnly() && html("p", { class: "soft venue-only" }, messages.venueOnly),
      queueClosing,
      overlaps.area,
      saleEnds.area,
      waiting?.area,
      !isByVenue && searchField(shell),
      seats.area,
    ),
    chartArea,
    figuresDetails,
  );
  function show() {
    const total = shell.watch.sales?.total;
    if (total) redraw(pipeline, salesPipeline(shell, total));
    if (total) redraw(chartArea, queueAndSalesCharts(shell, total));
    redraw(queueClosing, queueClosingText(shell));
    if (figuresDetails.open) redraw(figuresArea, detailedFigures(shell));
  }
  return {
    refresh() {
      if (isByVenue !== showsVenues(shell)) return void shell.mount();

      show();
      overlaps.refresh();
      return Promise.all([seats.refresh(), waiting?.refresh(), saleEnds.refresh()]);
    },
  };
}
