// @ts-check
// How did it go?

import { curve } from "../widgets/chart.js";
import { allBookings } from "../door/door-list.js";
import { extractPanel } from "./extract.js";
import { small } from "../hall/hall-drawing.js";
import { button, html, redraw, table } from "../widgets/markup.js";
import { counted, moment, number, say, sums, titled, when } from "../localization/localization.js";
import { listed, searchField } from "../showings/showing-search.js";
import { byVenue } from "./venue-groups.js";
import { draw } from "../../seats/element.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {{venue: string, rows: any[], listed: any[]}[]} Venues `venue` is empty if no showing has one. Only `listed` rows get their own lines.
 */

const MINUTE_MS = 60_000;

/** @param {string} reason */
const refusal = (reason) => ({
  "seats-taken": say("The seat was taken a moment before", "방금 팔린 좌석"),
  "place-rule": say("Against a rule about places", "좌석 규칙에 어긋남"),
  "no-such-choice": say("No such seats together", "조건에 맞는 좌석 없음"),
  "too-many-seats": say("More seats than one may have", "1인당 좌석 수 초과"),
  "hold-over": say("The time to pay was over", "결제 시간 초과"),
  "no-more-extensions": say("No more time to pay", "더 이상 연장 불가"),
  "too-late-to-hold": say("The time to choose was over", "좌석 선택 시간 초과"),
  "not-your-turn": say("It was not their turn", "아직 차례가 아님"),
  "not-inside": say("They were not inside", "입장하지 않은 상태"),
  gone: say("Their turn was over", "차례가 끝남"),
  "sale-over": say("The showing was not sold any more", "판매가 끝난 회차"),
  "wrong-state": say("The sale was not open", "판매 중이 아님"),
  "claim-needed": say("Not a member", "회원이 아님"),
  "already-served": say("They had their turn before", "이미 참여함"),
  "too-many-tickets": say("The line was full", "대기열이 가득 참"),
  "already-in": say("Already in, at the door", "이미 입장한 티켓"),
  "other-showing": say("At the door of another showing", "다른 회차의 티켓"),
})[reason] ?? reason;

/** @param {[name: string, value: number | null, note?: string][]} rows */
function bars(rows) {
  const most = Math.max(1, ...rows.map(([, value]) => value ?? 0));
  const bar = (/** @type {number} */ value) => draw("svg", { "aria-hidden": "true" }, draw("rect", { width: `${100 * value / most}%`, height: "100%" }));
  return html("table", { class: "bars" }, rows.map(([name, value, note]) => html("tr", {},
    html("th", { scope: "row" }, name), html("td", { class: "n" }, value === null ? "?" : number(value)),
    html("td", { class: "bar" }, bar(value ?? 0), html("small", {}, note)))));
}

/** @param {any} report */
function funnel({ funnel: { joined, admitted, entered, held, booked }, total }) {
  const lost = (/** @type {number} */ count, /** @type {string} */ en, /** @type {string} */ ko) => (count > 0 ? number(count) + say(` ${en}`, `명은 ${ko}`) : "");
  const isKnown = total.no_shows !== null;
  const empty = counted(total.no_shows ?? 0, "booked seat", "석");
  return bars([
    [say("Came", "온 사람"), joined, lost(joined - admitted, "never had their turn", "차례가 오지 않음")],
    [say("Were let in", "입장 차례"), admitted, lost(admitted - entered, "missed their turn", "차례를 놓침")],
    [say("Came in", "입장"), entered, lost(entered - held, "chose no seat", "좌석을 고르지 않음")],
    [say("Held seats", "좌석 선택"), held, lost(held - booked, "did not book", "예매하지 않음")],
    [say("Bought", "예매"), booked, counted(total.sold, "seat", "석")],
    [say("At the door", "관람"), isKnown ? total.checked_in : null,
      isKnown ? say(`${empty} stayed empty`, `예매 후 미입장 ${empty}`) : say("known when the doors check tickets", "입장 확인 후 집계")],
  ]);
}

/** A line for each category, as a stadium has more of them than a page has columns. @param {any} report @param {Venues} venues @param {(id: string) => string} name */
function revenue({ total }, venues, name) {
  const figures = (/** @type {number} */ seats, /** @type {any[]} */ prices) => [number(seats), sums(prices)].map((text) => html("td", { class: "n" }, text));
  const rows = venues.flatMap(({ venue, rows: showings, listed: some }) => {
    const lines = some.flatMap(({ showing, categories }) =>
      categories.map((/** @type {any} */ one, /** @type {number} */ at) => [at === 0 && name(showing), one.category, ...figures(one.sold, one.revenue)]));
    const all = showings.flatMap(({ categories }) => categories);
    const subtotal = figures(all.reduce((sum, { sold }) => sum + sold, 0), all.flatMap((one) => one.revenue));
    return venue ? [[html("th", { scope: "row", colspan: 2, class: "venue" }, venue), ...subtotal], ...lines] : lines;
  });
  if (total.house_booked > 0) rows.push([say("Booked by staff", "직원이 예매"), "", ...figures(total.house_booked, total.house_value)]);
  rows.push([say("All", "합계"), "", ...figures(total.booked, [...total.revenue, ...total.house_value])]);
  const heads = [say("Seats", "좌석"), say("Amount", "금액")].map((text) => html("th", { scope: "col", class: "n" }, text));
  return table(say("Revenue", "매출"), [say("Showing", "회차"), say("Category", "등급"), ...heads], rows);
}

/** @param {Record<string, number>} figures */
const onSale = ({ free, held, booked }) => free + held + booked;

/** @param {any} report @param {Venues} venues @param {(id: string) => string} name @param {Shell} shell */
function shares({ sell_through: told }, venues, name, { zone }) {
  const minutes = /** @type {any[]} */ (told).map((row) => ({ ...row, at: Date.parse(row.minute) })).sort((a, b) => a.at - b.at);
  if (minutes.length === 0) return html("p", {}, say("Nothing is sold yet.", "아직 판매된 좌석이 없습니다."));
  const [from, to] = [minutes[0].at, minutes.at(-1).at + MINUTE_MS];
  const x = (/** @type {number} */ at) => (at - from) / MINUTE_MS;
  const line = (/** @type {any} */ showing) => {
    const own = minutes.filter((row) => row.showing === showing.showing).map(({ at, sold }) => ({ at, share: Math.min(100, 100 * sold / onSale(showing)) }));
    const last = own.at(-1)?.share ?? 0;
    const drawing = draw("svg", { "aria-hidden": "true" });
    // Flat through the minutes in which nothing was sold.
    curve(drawing, 100, x(to), [[0, 0], ...own.flatMap(({ at, share }, i) => [[x(at), own[i - 1]?.share ?? 0], [x(at) + 1, share]]), [x(to), last]]);
    const [half, all] = [50, 100].map((least) => own.find(({ share }) => share >= least)).map((row) => row && when(row.at, zone));
    const notes = [`${Math.floor(last)} %`, half && say(`half at ${half}`, `절반 ${half}`), all && say(`all at ${all}`, `매진 ${all}`)];
    return html("li", {}, html("b", {}, name(showing.showing)), html("small", {}, notes.filter(Boolean).join(", ")), drawing);
  };
  const lines = venues.flatMap(({ venue, listed: rows }) => [venue && rows.some(onSale) && html("li", {}, html("h4", {}, venue)), ...rows.filter(onSale).map(line)]);
  return html("ul", { class: "shares" }, lines, html("li", {}, [from, to].map((at) => html("small", {}, when(at, zone)))));
}

/** The hall, by the quarter of its bookings in which each seat went. @param {Shell} shell @param {Shell["showings"][number]} showing */
async function wentFirst(shell, showing) {
  const bookings = await allBookings(shell.desk, shell.opening, { showing: showing.showing, state: "booked" });
  bookings.sort((a, b) => (Date.parse(a.booked_at) || 0) - (Date.parse(b.booked_at) || 0));
  const looks = new Map(bookings.flatMap(({ seats }, at) => seats.map((/** @type {string} */ seat) => [seat, `quarter-${Math.floor(4 * at / bookings.length)}`])));
  return html("figure", { class: "first" },
    html("figcaption", {}, html("h3", {}, say("Which seats went first", "먼저 팔린 자리")),
      html("span", { class: "soft" }, titled(showing), say("; the stronger, the earlier", ", 진할수록 먼저"))),
    small(await shell.hall(showing.plan), ({ id }) => looks.get(id) ?? "house").svg);
}

/** @param {HTMLElement} section @param {Shell} shell */
export async function mount(section, shell) {
  const report = await shell.fresh("/report");
  const { total, refunds, refusals } = report;
  const showings = new Map(shell.showings.map((one) => [one.showing, one]));
  const name = (/** @type {string} */ id) => {
    const showing = showings.get(id);
    return showing ? `${titled(showing)}, ${moment(showing.starts_at, showing.time_zone)}` : id;
  };
  const venues = byVenue(report.showings, shell.showings, document.documentElement.lang)
    .map(({ venue, rows }, _, { length }) => ({ venue: venue || (length > 1 ? say("Other venues", "기타 장소") : ""), rows }));
  const [money, through] = [html("div"), html("div")];
  const show = () => {
    const ids = new Set(listed(shell).map(({ showing }) => showing));
    const narrowed = venues.map((one) => ({ ...one, listed: one.rows.filter(({ showing }) => ids.has(showing)) }));
    redraw(money, revenue(report, narrowed, name));
    redraw(through, shares(report, narrowed, name, shell));
  };
  show();
  const fullest = showings.get(/** @type {any[]} */ (report.showings).toSorted((a, b) => b.booked - a.booked)[0]?.showing);
  const [sold, all, bookings] = [number(total.booked), number(onSale(total)), counted(total.bookings, "booking", "건")];
  const [opens, now] = [shell.status.opens_at, shell.now()].map((at) => moment(at, shell.zone));
  const took = [say(bookings, `예매 ${bookings}`), sums([...total.revenue, ...total.house_value])].filter(Boolean).join(", ");
  const part = (/** @type {string} */ look, /** @type {string} */ title, /** @type {(Node | string)[]} */ ...content) => html("div", { class: look }, html("h3", {}, title), content);
  section.append(
    html("header", {},
      html("h2", {}, total.booked > 0 && sold === all ? say(`Sold out: ${sold} seats`, `${sold}석 매진`) : say(`${sold} of ${all} seats sold`, `${all}석 중 ${sold}석 판매`)),
      html("p", {}, titled(shell.status), say(`, on sale from ${opens}. ${took}. `, `, ${opens} 오픈. ${took}. `),
        say(`Refunds: ${refunds.paid} paid, ${refunds.due} due. As of ${now}.`, `환불 완료 ${refunds.paid}건, 환불 대상 ${refunds.due}건. ${now} 기준.`)),
      html("p", { class: "acts" }, button(say("Print", "인쇄"), () => print()))),
    fullest ? await wentFirst(shell, fullest) : "",
    part("funnel", say("Who came, and who bought", "온 사람과 산 사람"), funnel(report)),
    part("money", say("Revenue", "매출"), searchField(shell, show), money),
    part("through", say("How fast it sold", "얼마나 빨리 팔렸나"), through),
    part("refusals", say("What people were refused", "무엇이 안 됐나"), refusals.length > 0
      ? bars(refusals.map((/** @type {any} */ { reason, count }) => [refusal(reason), count]))
      : html("p", { class: "soft" }, say("Nothing so far. It is counted once a minute.", "아직 없습니다. 1분마다 집계합니다."))),
    shell.may("manage") ? extractPanel(shell) : "",
  );
}
