// @ts-check
// @served-as tonight.js
// Is all well, and how far are we?

import { OLD_MS, ageOf, alarmOf, isSilent } from "../monitoring/alarms.js";
import { ceiling, curve, fitted } from "../widgets/chart.js";
import { facts, html, redraw } from "../widgets/markup.js";
import { number, say, sums, when } from "../localization/localization.js";
import { searchField } from "../showings/showing-search.js";
import { figures } from "./dashboard-figures.js";
import { halls } from "./dashboard-halls.js";
import { draw } from "../../seats/element.js";

/** @typedef {import("../shell/shell.js").Shell} Shell */
/** @typedef {NonNullable<Shell["watch"]["sales"]>["total"]} Total */

const rough = (/** @type {number} */ value) => number(value < 10 ? Math.round(value * 10) / 10 : Math.round(value));
const red = (/** @type {boolean} */ isRed, /** @type {string} */ text) => html("span", { class: isRed && "alarm" }, text);

/** From the line to the money, with what flows between. @param {Shell} shell @param {Total} total */
function chain(shell, { free, held, booked, bookings, revenue, house_booked: byStaff }) {
  const { status, watch } = shell;
  const alarm = alarmOf(shell)?.name;
  /** @param {string} name @param {string} term @param {string} value @param {import("../widgets/markup.js").Child} [of] */
  const link = (name, term, value, of) => html("li", {}, html("span", {}, term), " ",
    html("b", { "data-figure": name, class: name === "line" && alarm === "sold-out" && "alarm" }, value), " ", html("small", {}, of));
  const flow = (/** @type {string | false} */ text, isRed = false) => html("li", { class: isRed ? "flow alarm" : "flow" }, html("small", {}, text));
  const of = (/** @type {number} */ all) => `${say("of", "/")} ${number(all)}`;
  const [letIn, each, pace] = [watch.flow.points.at(-1)?.out ?? 0, booked / bookings, watch.pace.perMinute].map(rough);
  const places = of(status.rate.capacity);
  const queue = [
    link("line", say("In line", "대기"), number(status.lobby + status.waiting)),
    flow(say(`${letIn} a minute`, `분당 ${letIn}명`), alarm === "stuck" || alarm === "proxy"),
    link("inside", say("Inside", "입장 중"), number(status.admitted + status.inside),
      shell.may("manage") ? html("a", { href: shell.link("rules") }, places) : places),
  ];
  if (shell.showings.length === 0) return queue;
  return [
    ...queue,
    flow(bookings > 0 && say(`${each} a booking`, `건당 ${each}석`)),
    link("held", say("Held", "선택·결제 중"), number(held)),
    flow(watch.pace.perMinute > 0 && say(`${pace} a minute`, `분당 ${pace}석`)),
    link("booked", say("Sold", "판매"), number(booked), of(free + held + booked)),
    flow(false),
    link("revenue", byStaff > 0 ? say("Revenue, without staff's bookings", "매출 (직원 예매 제외)")
      : say("Revenue", "매출"), sums(revenue) || "0"),
  ];
}

/** @param {Shell} shell */
function told(shell) {
  const { receivers } = shell.watch;
  if (!receivers) return say("not known", "알 수 없음");
  if (receivers.length === 0) return null;
  const sum = (/** @type {"waiting" | "dead_count"} */ name) => receivers.reduce((all, receiver) => all + receiver[name], 0);
  const [waiting, dead] = [sum("waiting"), sum("dead_count")];
  if (waiting + dead === 0) return say("all delivered", "모두 전달됨");
  return red(dead > 0 || receivers.some((receiver) => isSilent(receiver, shell.now())),
    say(`${number(waiting)} waiting, ${number(dead)} refused`, `대기 ${number(waiting)}건, 거절 ${number(dead)}건`));
}

/** @param {Shell} shell */
function health(shell) {
  const { instances } = shell.watch;
  const sum = (/** @type {"requests_per_s" | "errors_per_s"} */ name) => instances.reduce((all, one) => all + one[name], 0);
  const [rate, errors] = [rough(sum("requests_per_s")), Math.ceil(60 * sum("errors_per_s"))];
  const slowest = Math.max(0, ...instances.map(({ p99_ms: ms }) => ms ?? 0));
  const age = Math.round(ageOf(shell.watch) / 1_000);
  const unknown = instances.length === 0 && say("not known", "알 수 없음");
  return facts([
    [say("Requests", "요청"), unknown || say(`${rate} a second`, `초당 ${rate}건`)],
    [say("Answers", "응답"), slowest > 0 ? say(`99 of 100 in ${rough(slowest)} ms`, `99%는 ${rough(slowest)} ms 이내`) : "–"],
    [say("Errors", "오류"), unknown || (errors > 0 ? say(`${number(errors)} a minute`, `분당 ${number(errors)}건`) : say("none", "없음"))],
    [say("Figures", "화면"), age > 2 ? red(age * 1_000 > OLD_MS, say(`${age} s old`, `${age}초 전`)) : say("up to date", "최신")],
    [say("Webhooks", "웹훅"), told(shell)],
  ]);
}

/** @param {Shell} shell @param {Total} total */
function charts(shell, { free, held, booked }) {
  const { status, watch: { line, sold, pace: { goneAt } } } = shell;
  const [now, all] = [shell.now(), free + held + booked];
  const soFar = [[sold[0]?.[0] ?? Math.min(Date.parse(status.opens_at), now), 0], ...sold.filter(([at]) => at < now), [now, booked]];
  const [lineSince, soldSince] = [line[0]?.[0] ?? now, soFar[0][0]].map((at) => when(at, shell.zone));
  const names = say([`People in line, since ${lineSince}`, `Seats sold, since ${soldSince}`], [`대기 인원, ${lineSince}부터`, `판매 좌석, ${soldSince}부터`]);
  const [waiting, selling] = names.map((name) => draw("svg", { role: "img", "aria-label": name }));
  curve(waiting, ceiling(Math.max(0, ...line.map(([, count]) => count))), 100, fitted(line).past);
  const { past, ahead } = fitted(soFar, goneAt ? [goneAt, all] : null);
  curve(selling, Math.max(all, ...sold.map(([, count]) => count)), 100, past, ahead);
  const count = shell.showings.length > 0 ? 2 : 1;
  return [html("ul", {}, names.slice(0, count).map((name) => html("li", {}, name))), html("div", {}, [waiting, selling].slice(0, count)), health(shell)];
}

/** @type {import("../screens.js").Mount} */
export function mount(section, shell) {
  const [links, drawn, curves, all] = [html("ol", { class: "chain" }), halls(shell), html("div", { class: "charts" }), html("div")];
  const closer = html("details", { id: "figures", ontoggle: show }, html("summary", {}, say("All figures", "모든 수치")), all);
  section.append(html("h2", { class: "unseen" }, say("Tonight", "현황")), links, html("div", {}, searchField(shell), drawn.list), curves, closer);
  function show() {
    const total = shell.watch.sales?.total;
    if (total) redraw(links, chain(shell, total));
    if (total) redraw(curves, charts(shell, total));
    if (closer.open) redraw(all, figures(shell));
  }
  return {
    refresh() {
      show();
      return drawn.refresh();
    },
  };
}
