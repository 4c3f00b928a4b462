// @ts-check
// @served-as tonight-figures.js
// The dashboard's detail section: all counts, queue flow, view lag, and sales by showing and category.

import { OLD_MS as STALE_AFTER_MS } from "../monitoring/alarms.js";
import { ceiling as axisMaximum, curve as drawLineChart } from "../widgets/chart.js";
import { facts as definitionList, html, table } from "../widgets/markup.js";
import {
  clock as formatTime,
  counted as formatCount,
  moment as formatDateTime,
  number,
  say as localize,
  second as formatTimeWithSeconds,
  showingName,
  sums as formatTotals,
} from "../localization/localization.js";
import { draw as svgElement } from "../../seats/element.js";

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
  const label = localize(
    `In the last minute ${last.in} joined and ${last.out} were admitted.`,
    `최근 1분 동안 ${last.in}명이 줄을 서고 ${last.out}명이 입장 차례가 되었습니다.`,
  );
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
      localize(
        `Since ${since}: who joined, and dotted who was admitted. `,
        `${since}부터. 실선은 줄을 선 사람, 점선은 입장 차례. `,
      ),
      error !== null &&
        localize(
          `Estimated waits are off by ${Math.round(error)} s (median).`,
          `예상 대기 시간의 오차는 ${Math.round(error)}초입니다 (중앙값).`,
        ),
    ),
  ];
}

/** Lists each view's lag behind the log, or when the view last reported. @param {Shell} shell */
function viewLagList(shell) {
  /** @type {Record<string, string>} */
  const names = {
    queue: localize("The line", "대기열"),
    booking: localize("Seats and bookings", "좌석과 예매"),
    history: localize("Tickets' history", "티켓 이력"),
    analytics: localize("Analytics", "분석"),
    "seat-events": localize("Analytics: seats", "분석: 좌석"),
    outcomes: localize("Analytics: outcomes", "분석: 결과"),
    webhooks: localize("Making webhooks", "웹훅 생성"),
  };
  const lag = (
    /** @type {import("../shell/shell.js").Schemas["ViewDocument"]} */ { behind, deferred, seen_at: seenAt },
  ) => {
    if (seenAt === null) return localize("never heard of", "확인된 적 없음");
    if (shell.now() - Date.parse(seenAt) > STALE_AFTER_MS)
      return localize(
        `not heard of since ${formatTimeWithSeconds(seenAt, shell.zone)}`,
        `${formatTimeWithSeconds(seenAt, shell.zone)} 이후 응답 없음`,
      );
    if (deferred)
      return localize("paused during the rush; catches up afterwards", "접속 폭주로 일시 중지, 이후 자동 반영");
    return behind
      ? `${formatCount(behind, "record", "건")} ${localize("behind", "지연")}`
      : localize("up to date", "최신");
  };
  return definitionList(Object.entries(shell.watch.views).map(([name, view]) => [names[name] ?? name, lag(view)]));
}

/** @param {Shell} shell */
function salesTable({ showings, watch: monitor }) {
  const headers = localize(
    ["Showing", "Category", "Free", "Held", "Sold", "Revenue", "Booked by staff"],
    ["회차", "등급", "잔여", "선택 중", "판매", "매출", "직원 예매"],
  );
  const categoriesByShowing = new Map(monitor.sales?.showings.map(({ showing, categories }) => [showing, categories]));
  return table(
    localize("Sales", "판매"),
    headers,
    showings.flatMap((showing) =>
      (categoriesByShowing.get(showing.showing) ?? []).map((categorySales) => [
        `${showingName(showing)}, ${formatDateTime(showing.starts_at, showing.time_zone)}`,
        categorySales.category,
        number(categorySales.free),
        number(categorySales.held),
        number(categorySales.sold),
        formatTotals(categorySales.revenue),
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
      localize("Now", "현재"),
      countList([
        [localize("In the lobby", "대기실"), status.lobby],
        [localize("Waiting", "대기"), status.waiting],
        [localize("Away", "자리 비움"), status.away],
        [localize("May enter", "입장 가능"), status.admitted],
        [localize("Inside", "입장 중"), status.inside],
      ]),
    ),
    titledPanel(
      "totals",
      localize("Since it was published", "누적"),
      countList([
        [localize("Joined", "대기열 진입"), flowDocument?.joined],
        [localize("Admissions", "입장 차례"), flowDocument?.admitted],
        [localize("Entered", "입장"), flowDocument?.entered],
        [localize("Missed their turn", "차례 놓침"), flowDocument?.missed],
        [localize("Booked and done", "예매 완료"), status.done],
        [localize("Left", "이탈"), status.left],
        [localize("Out without a booking", "예매 없이 종료"), status.spent],
      ]),
    ),
    titledPanel("flow", localize("Flow a minute", "분당 흐름"), flowChart(shell)),
    titledPanel("views", localize("How far the views are", "조회 화면의 지연"), viewLagList(shell)),
    shell.showings.length > 0 &&
      titledPanel("sales", localize("By showing and category", "회차별·등급별 판매"), salesTable(shell)),
  ];
}

/** @deprecated Use `detailedFigures`. */
export const figures = detailedFigures;
