// @ts-check
// @served-as tonight-figures.js
// For who looks closer: every count, the flow, the views, and sales by showing and category.

import { OLD_MS } from "../monitoring/alarms.js";
import { ceiling, curve } from "../widgets/chart.js";
import { facts, html, table } from "../widgets/markup.js";
import { clock, counted, moment, number, say, second, showingName, sums } from "../localization/localization.js";
import { draw } from "../../seats/element.js";

/** @typedef {import("../shell/shell.js").Shell} Shell */

/** @param {[string, number | undefined][]} rows */
const counts = (rows) => facts(rows.map(([term, count]) => [term, count !== undefined && number(count)]));

/** @param {string} id @param {string} title @param {import("../widgets/markup.js").Content[]} content */
const part = (id, title, ...content) => html("div", { id }, html("h3", {}, title), ...content);

/** @param {Shell} shell */
function flow({ watch: { flow: { points, estimateErrorS: error } }, zone }) {
  if (points.length === 0) return [];
  const [first, last] = [points[0], points[points.length - 1]];
  const label = say(`In the last minute ${last.in} joined and ${last.out} were admitted.`,
    `최근 1분 동안 ${last.in}명이 줄을 서고 ${last.out}명이 입장 차례가 되었습니다.`);
  const chart = draw("svg", { role: "img", "aria-label": label });
  const line = (/** @type {"in" | "out"} */ name) => points.map((point) => [(point.at - first.at) / 1_000, point[name]]);
  curve(chart, ceiling(Math.max(...points.flatMap((point) => [point.in, point.out]))),
    (last.at - first.at) / 1_000, line("in"), line("out"));
  const since = clock(first.at, zone);
  return [chart, html("p", { class: "soft" },
    say(`Since ${since}: who joined, and dotted who was admitted. `, `${since}부터. 실선은 줄을 선 사람, 점선은 입장 차례. `),
    error !== null && say(`Estimated waits are off by ${Math.round(error)} s (median).`,
      `예상 대기 시간의 오차는 ${Math.round(error)}초입니다 (중앙값).`))];
}

/** How far each view is behind the log, or since when nobody knows. @param {Shell} shell */
function views(shell) {
  /** @type {Record<string, string>} */
  const names = {
    queue: say("The line", "대기열"), booking: say("Seats and bookings", "좌석과 예매"), history: say("Tickets' history", "티켓 이력"),
    analytics: say("Analytics", "분석"), "seat-events": say("Analytics: seats", "분석: 좌석"),
    outcomes: say("Analytics: outcomes", "분석: 결과"), webhooks: say("Making webhooks", "웹훅 생성"),
  };
  const lag = (/** @type {import("../shell/shell.js").Schemas["ViewDocument"]} */ { behind, deferred, seen_at: seen }) => {
    if (seen === null) return say("never heard of", "확인된 적 없음");
    if (shell.now() - Date.parse(seen) > OLD_MS) return say(`not heard of since ${second(seen, shell.zone)}`,
      `${second(seen, shell.zone)} 이후 응답 없음`);
    if (deferred) return say("paused during the rush; catches up afterwards", "접속 폭주로 일시 중지, 이후 자동 반영");
    return behind ? `${counted(behind, "record", "건")} ${say("behind", "지연")}` : say("up to date", "최신");
  };
  return facts(Object.entries(shell.watch.views).map(([name, view]) => [names[name] ?? name, lag(view)]));
}

/** @param {Shell} shell */
function sales({ showings, watch }) {
  const heads = say(["Showing", "Category", "Free", "Held", "Sold", "Revenue", "Booked by staff"],
    ["회차", "등급", "잔여", "선택 중", "판매", "매출", "직원 예매"]);
  const sold = new Map(watch.sales?.showings.map(({ showing, categories }) => [showing, categories]));
  return table(say("Sales", "판매"), heads, showings.flatMap((showing) => (sold.get(showing.showing) ?? []).map((one) => [
    `${showingName(showing)}, ${moment(showing.starts_at, showing.time_zone)}`, one.category, number(one.free), number(one.held),
    number(one.sold), sums(one.revenue), [number(one.house_booked), sums(one.house_value)].filter(Boolean).join(" · "),
  ])));
}

/** @param {Shell} shell */
export function figures(shell) {
  const { status, watch: { flowing } } = shell;
  return [
    part("counts", say("Now", "현재"), counts([
      [say("In the lobby", "대기실"), status.lobby], [say("Waiting", "대기"), status.waiting], [say("Away", "자리 비움"), status.away],
      [say("May enter", "입장 가능"), status.admitted], [say("Inside", "입장 중"), status.inside],
    ])),
    part("totals", say("Since it was published", "누적"), counts([
      [say("Joined", "대기열 진입"), flowing?.joined], [say("Admissions", "입장 차례"), flowing?.admitted],
      [say("Entered", "입장"), flowing?.entered], [say("Missed their turn", "차례 놓침"), flowing?.missed],
      [say("Booked and done", "예매 완료"), status.done], [say("Left", "이탈"), status.left],
      [say("Out without a booking", "예매 없이 종료"), status.spent],
    ])),
    part("flow", say("Flow a minute", "분당 흐름"), flow(shell)),
    part("views", say("How far the views are", "조회 화면의 지연"), views(shell)),
    shell.showings.length > 0 && part("sales", say("By showing and category", "회차별·등급별 판매"), sales(shell)),
  ];
}
