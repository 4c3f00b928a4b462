// @ts-check
// What happened to this visitor, and what do I tell them?

import { HOUSE, arrivalOf, awaitedUntil, cancelBooking, cancelSeat, markPaidBack, referenceOf, releaseUnpaid } from "../bookings/booking-actions.js";
import { without } from "../shell/api-client.js";
import { cameraOf } from "../door/door-camera.js";
import { typeCounts } from "../prices/fares.js";
import { MOST, search, withoutCode } from "./find-search.js";
import { acts, button, facts, form, html, redraw, story as timeline } from "../widgets/markup.js";
import { removeTicket } from "../sources/removals.js";
import { language, moment, number, placeNames, say, showingName, sums } from "../localization/localization.js";
import { replaceCode, showTicket } from "../bookings/ticket-actions.js";
import en from "../../languages/en.js";
import ko from "../../languages/ko.js";
import { story } from "../../waiting-room/story.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("./find-search.js").Match} Match
 * @typedef {{refund: string, state: string, reason: string, amount: import("../localization/localization.js").Price | null, paid_at: string | null}} Refund
 * @typedef {{booking?: import("../bookings/booking-actions.js").Booking, refunds: Refund[], unpaid: import("../bookings/booking-actions.js").Hold[], types: string,
 *   history: import("../../waiting-room/story.js").History | null, isLive: boolean}} Case
 */

const LIVE = ["lobby", "waiting", "away", "admitted", "inside"];

/** @param {Shell} shell @param {Match} match @returns {Promise<Case>} */
async function caseOf(shell, { ticket, booking, payment, reference }) {
  // All guests of the house have the one ticket.
  const isGuest = ticket === HOUSE;
  const [{ bookings }, { refunds }, { holds }, history, queued] = await Promise.all([
    shell.fresh("/bookings", { ticket, payment_reference: payment, reference }),
    shell.fresh("/refunds", { ticket, payment_reference: isGuest ? payment : null }),
    isGuest ? { holds: [] } : shell.fresh("/holds", { ticket, state: "live" }),
    isGuest ? null : shell.fresh(`/tickets/${ticket}/history`).catch(without),
    isGuest ? null : shell.fresh(`/tickets/${ticket}`).catch(without),
  ]);
  const isMeant = (/** @type {{booking: string, state: string}} */ row) => (booking ? row.booking === booking : row.state === "booked");
  const meant = bookings.find(isMeant);
  return {
    booking: meant, refunds: isGuest ? refunds.filter(isMeant) : refunds, history, isLive: LIVE.includes(queued?.state),
    unpaid: holds.filter((/** @type {Case["unpaid"][number]} */ hold) => hold.pay_by),
    types: meant ? typeCounts(await shell.ticketTypes(meant), meant.places) : "",
  };
}

/** @param {Shell} shell @param {Refund} refund */
function ofRefund({ zone }, { reason, amount, paid_at: paid }) {
  const why = {
    cancelled: say("Seats were cancelled.", "좌석이 취소되었습니다."),
    "seats-taken": say("The payment came late, and the seats were gone.", "결제가 늦게 도착했고 좌석은 이미 팔렸습니다."),
    "too-late": say("The payment came too late.", "결제가 너무 늦게 도착했습니다."),
    "hold-released": say("The seats were released before the payment came.", "결제가 도착하기 전에 좌석이 해제되었습니다."),
    "already-booked": say("It was paid twice.", "두 번 결제되었습니다."),
    "other-seats": say("The payment was for other seats.", "다른 좌석에 대한 결제였습니다."),
    "too-many-seats": say("It was more seats than one person may have.", "1인 최대 좌석 수를 넘었습니다."),
  }[reason] ?? "";
  const sum = sums([amount]) || say("The money", "결제 금액");
  return `${why} ${paid
    ? say(`${sum} was refunded (${moment(paid, zone)}).`, `${sum} 환불이 완료되었습니다 (${moment(paid, zone)}).`)
    : say(`${sum} will be refunded.`, `${sum} 환불 예정입니다.`)}`;
}

/** Why an operator removed the queue ticket, if one did. @param {Case["history"]} history */
function removalOf(history) {
  const removal = /** @type {{reason?: string} | undefined} */ (history?.events.find(({ event }) => event === "TicketsRemoved"));
  return removal && say(`Removed from the queue by an operator: ${removal.reason}`, `운영자가 대기열에서 제외했습니다: ${removal.reason}`);
}

/** The answer in a sentence, and what to tell them. @param {Shell} shell @param {Case} found @param {string | undefined} lastly */
function verdict(shell, { booking, refunds, unpaid, history }, lastly) {
  const removal = removalOf(history);
  const notes = [
    ...(removal ? [removal] : []),
    ...unpaid.map(({ places, pay_by: payBy }) => `${placeNames(places)}: ${awaitedUntil(payBy ?? "", shell.zone)}.`),
    ...refunds.map((refund) => ofRefund(shell, refund)),
  ];
  const showing = shell.showings.find((one) => one.showing === booking?.showing);
  if (booking?.state !== "booked" || !showing) {
    return { says: notes[0] ?? say("Nothing is booked.", "예매한 좌석이 없습니다."), tell: notes.join(" ") || lastly };
  }
  const [name, seats] = [referenceOf(booking), placeNames(booking.places)];
  const where = `${showingName(showing)}, ${moment(showing.starts_at, showing.time_zone)}`;
  const tell = say(`Your seats are ${seats}, for ${where}. At the door, show your ticket or say ${name}.`,
    `${where}, ${seats} 좌석입니다. 입구에서 티켓이나 예매 번호(${name})를 보여 주세요.`);
  return { says: say(`${name} is booked: ${seats}.`, `${name} 예매가 확인됩니다: ${seats}.`), tell: [tell, ...notes].join(" ") };
}

/** @param {Shell} shell @param {Case} found */
function deeds(shell, { booking, refunds, unpaid }) {
  const sells = shell.may("sell");
  const pending = !sells ? [] : [
    ...refunds.filter(({ state }) => state === "due").map(({ refund, amount }) => button(
      say(`Mark ${sums([amount])} as refunded…`, `${sums([amount])} 환불 완료로 표시…`),
      () => markPaidBack(shell, refund, sums([amount])), { name: "refund", "data-for": refund })),
    ...unpaid.map((hold) => button(say(`Release ${placeNames(hold.places)}…`, `${placeNames(hold.places)} 선점 해제…`),
      () => releaseUnpaid(shell, hold), { name: "release", "data-for": hold.hold })),
  ];
  if (booking?.state !== "booked") return pending;
  const href = shell.link("hall", { showing: booking.showing, seat: booking.seats[0] });
  /** What looks the same is not drawn again, so a button says for what it is.
   * @param {string} name @param {string} text @param {(shell: Shell, of: NonNullable<Case["booking"]>) => unknown} act */
  const deed = (name, text, act) => sells && button(text, () => act(shell, booking), { name, "data-for": JSON.stringify(booking) });
  return [
    html("a", { class: "button", href }, sells ? say("See or move the seats", "좌석 보기, 옮기기") : say("See the seats", "좌석 보기")),
    deed("ticket", say("Print or resend the ticket…", "티켓 인쇄, 재전송…"), showTicket),
    deed("replace", say("Replace a leaked code…", "유출된 코드 재발급…"), replaceCode),
    booking.seats.length > 1 && deed("cancel-seat", say("Cancel one seat…", "좌석 하나만 취소…"), cancelSeat),
    deed("cancel", say("Cancel the booking…", "예매 취소…"), cancelBooking),
    ...pending,
  ];
}

/** @param {Shell} shell @param {Match} match @param {Case} found */
function pages(shell, match, found) {
  const { booking, history } = found;
  const words = /** @type {import("../../waiting-room/story.js").Words} */ (language() === "ko" ? ko.story : en.story);
  const { told = [], end = null } = history ? story(history, language(), words, shell.zone) : {};
  const { says, tell } = verdict(shell, found, end ?? told.at(-1)?.says);
  const mayRemove = found.isLive && shell.may("manage");
  const may = [...deeds(shell, found), mayRemove && button(say("Remove from the queue…", "대기열에서 제외…"),
    () => removeTicket(shell, match.ticket), { name: "remove", "data-for": match.ticket })].filter(Boolean);
  const waitlisted = history?.events.findLast(({ event }) => event === "VisitorWaitlisted");
  const source = match.ticket === HOUSE ? say("Staff booked this.", "직원이 예매했습니다.")
    : history ? say("As their own page tells it:", "방문자의 화면에는 이렇게 나옵니다.")
      : say("Their history cannot be read now.", "지금은 이력을 읽을 수 없습니다.");
  return {
    answer: [html("h2", {}, says), html("p", { class: "soft" }, source), timeline(told.map((step) => [step.at, step.says]))],
    advice: [
      tell && [html("h3", {}, say("Say this", "이렇게 안내하세요")), html("blockquote", {}, tell)],
      may.length > 0 && [html("h3", {}, say("You may", "할 수 있는 일")), acts(may)],
      facts([
        [say("Payment", "결제"), booking?.payment_reference ?? match.payment],
        [say("Ticket type", "권종"), found.types],
        [say("Price", "금액"), sums([booking?.amount])],
        [say("At the door", "입장"), booking && arrivalOf(booking, shell.zone)],
        [say("Number", "대기 번호"), history?.number && number(history.number)],
        [say("Joined the waitlist", "취소표 대기 신청"), waitlisted && moment(waitlisted.at, shell.zone)],
        [say("Queue ticket", "대기표"), match.ticket !== HOUSE && html("code", {}, match.ticket)],
      ]),
      html("p", { class: "soft" },
        say("No name, phone or mail address is kept here; the shop has them.", "이름, 전화번호, 메일 주소는 여기에 없습니다. 예매 사이트에 있습니다.")),
    ],
  };
}

/** @type {import("../screens.js").Mount} */
export async function mount(section, shell) {
  const q = shell.asked.get("q")?.trim() ?? "";
  const wanted = html("input", { id: "wanted", type: "search", value: q, required: true, maxlength: 3_200, autocomplete: "off", spellcheck: "false" });
  const result = html("p", { class: "soft", role: "status" });
  const find = async (/** @type {string} */ text) => {
    wanted.select();
    await shell.go("find", { q: await withoutCode(shell, text.trim()) });
  };
  section.append(form({ class: "search", role: "search" }, () => find(wanted.value),
    html("label", { for: "wanted" }, say("Reference, scanned code, queue ticket, payment or seat", "예매 번호, QR 코드, 대기표, 결제 번호 또는 좌석")),
    wanted, html("button", { class: "main" }, say("Find", "찾기")), result));
  wanted.select();
  if (!q) {
    const camera = cameraOf(find);
    section.append(camera.node);
    return { leave: camera.stop };
  }
  const matches = await search(shell, q);
  result.textContent = matches.length === 0 ? say("Nobody was found in this opening.", "이 티켓 오픈에서는 찾지 못했습니다.")
    : matches.length === MOST ? say(`The first ${MOST}. Before a seat, name the showing.`,
      `처음 ${MOST}건입니다. 좌석 앞에 회차 이름을 붙여 보세요.`)
      : say(`${matches.length} found.`, `${matches.length}건을 찾았습니다.`);
  const match = matches[Number(shell.asked.get("match"))] ?? matches[0];
  if (!match) return;
  const [answer, advice] = [html("article", { class: "answer" }), html("div", { class: "say" })];
  section.append(html("ol", { class: "matches" }, matches.map((one, at) => html("li", {},
    html("a", { href: shell.link("find", { q, match: at }), "aria-current": one === match },
      html("b", {}, one.name), " ", html("span", {}, one.how))))), answer, advice);
  return {
    async refresh() {
      const shown = pages(shell, match, await caseOf(shell, match));
      redraw(answer, shown.answer);
      redraw(advice, shown.advice);
    },
  };
}
