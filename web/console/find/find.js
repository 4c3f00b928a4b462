// @ts-check
// The find screen: looks up a visitor's bookings and history, and suggests what staff should tell them.

import {
  HOUSE as STAFF_TICKET,
  arrivalOf as checkInSummary,
  awaitedUntil as awaitingPaymentText,
  cancelBooking,
  cancelSeat,
  markPaidBack as markRefunded,
  referenceOf,
  releaseUnpaid,
} from "../bookings/booking-actions.js";
import { without as ignoreApiError } from "../shell/api-client.js";
import { cameraOf as cameraPanel } from "../door/door-camera.js";
import { typeCounts } from "../prices/fares.js";
import { MOST as MAX_MATCHES, search, withoutCode as resolveScannedCode } from "./find-search.js";
import {
  acts as actionList,
  button,
  facts as definitionList,
  form,
  html,
  redraw,
  story as timelineList,
} from "../widgets/markup.js";
import { removeTicket } from "../sources/removals.js";
import {
  language,
  moment as formatDateTime,
  number,
  placeNames,
  say as localize,
  showingName,
  sums as formatTotals,
} from "../localization/localization.js";
import { replaceCode, showTicket } from "../bookings/ticket-actions.js";
import en from "../../languages/en.js";
import ko from "../../languages/ko.js";
import { story as describeHistory } from "../../waiting-room/story.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("./find-search.js").Match} Match
 * @typedef {{refund: string, state: string, reason: string, cause?: string, amount: import("../localization/localization.js").Price | null, paid_at: string | null}} Refund
 * @typedef {{booking?: import("../bookings/booking-actions.js").Booking, refunds: Refund[], unpaid: import("../bookings/booking-actions.js").Hold[], types: string,
 *   history: import("../../waiting-room/story.js").History | null, isLive: boolean}} VisitorRecord
 */

const ACTIVE_TICKET_STATES = ["lobby", "waiting", "away", "admitted", "inside"];

/** @param {Shell} shell @param {Match} match @returns {Promise<VisitorRecord>} */
async function loadVisitorRecord(shell, { ticket, channel, booking, payment, reference }) {
  // All bookings of staff or of one sales channel share a placeholder queue ticket, so it identifies no visitor.
  const isDirectSale = ticket === STAFF_TICKET || Boolean(channel);
  const [{ bookings }, { refunds }, { holds }, history, queueTicket] = await Promise.all([
    shell.fresh("/bookings", { ticket, payment_reference: payment, reference }),
    shell.fresh("/refunds", { ticket, payment_reference: isDirectSale ? payment : null }),
    isDirectSale ? { holds: [] } : shell.fresh("/holds", { ticket, state: "live" }),
    isDirectSale ? null : shell.fresh(`/tickets/${ticket}/history`).catch(ignoreApiError),
    isDirectSale ? null : shell.fresh(`/tickets/${ticket}`).catch(ignoreApiError),
  ]);
  const isMatchingBooking = (/** @type {{booking: string, state: string}} */ row) =>
    booking ? row.booking === booking : row.state === "booked";
  const matchingBooking = bookings.find(isMatchingBooking);
  return {
    booking: matchingBooking,
    refunds: isDirectSale ? refunds.filter(isMatchingBooking) : refunds,
    history,
    isLive: ACTIVE_TICKET_STATES.includes(queueTicket?.state),
    unpaid: holds.filter((/** @type {VisitorRecord["unpaid"][number]} */ hold) => hold.pay_by),
    types: matchingBooking ? typeCounts(await shell.ticketTypes(matchingBooking), matchingBooking.places) : "",
  };
}

/** @param {Shell} shell @param {Refund} refund */
function refundText({ zone }, { reason, cause = reason, amount, paid_at: paidAt }) {
  const reasonText =
    {
      cancelled: localize("Seats were cancelled.", "좌석이 취소되었습니다."),
      "showing-cancelled": localize("The showing was cancelled.", "회차가 취소되었습니다."),
      "seats-taken": localize(
        "The payment came late, and the seats were gone.",
        "결제가 늦게 도착했고 좌석은 이미 팔렸습니다.",
      ),
      "too-late": localize("The payment came too late.", "결제가 너무 늦게 도착했습니다."),
      "hold-released": localize(
        "The seats were released before the payment came.",
        "결제가 도착하기 전에 좌석이 해제되었습니다.",
      ),
      "already-booked": localize("It was paid twice.", "두 번 결제되었습니다."),
      "other-seats": localize("The payment was for other seats.", "다른 좌석에 대한 결제였습니다."),
      "too-many-seats": localize("It was more seats than one person may have.", "1인 최대 좌석 수를 넘었습니다."),
    }[cause] ?? "";
  const sum = formatTotals([amount]) || localize("The money", "결제 금액");
  return `${reasonText} ${
    paidAt
      ? localize(
          `${sum} was refunded (${formatDateTime(paidAt, zone)}).`,
          `${sum} 환불이 완료되었습니다 (${formatDateTime(paidAt, zone)}).`,
        )
      : localize(`${sum} will be refunded.`, `${sum} 환불 예정입니다.`)
  }`;
}

/** A sentence with the operator's reason, if the queue ticket was removed. @param {VisitorRecord["history"]} history */
function removalText(history) {
  const removal = /** @type {{reason?: string} | undefined} */ (
    history?.events.find(({ event }) => event === "TicketsRemoved")
  );
  return (
    removal &&
    localize(
      `Removed from the queue by an operator: ${removal.reason}`,
      `운영자가 대기열에서 제외했습니다: ${removal.reason}`,
    )
  );
}

/** Returns a one-sentence summary for staff (`says`), and the text to read to the visitor (`tell`).
 * @param {Shell} shell @param {VisitorRecord} record @param {string | undefined} fallbackAdvice */
function summarizeVisitor(shell, { booking, refunds, unpaid, history }, fallbackAdvice) {
  const removal = removalText(history);
  const notes = [
    ...(removal ? [removal] : []),
    ...unpaid.map(
      ({ places, pay_by: payBy }) => `${placeNames(places)}: ${awaitingPaymentText(payBy ?? "", shell.zone)}.`,
    ),
    ...refunds.map((refund) => refundText(shell, refund)),
  ];
  const showing = shell.showings.find((candidate) => candidate.showing === booking?.showing);
  if (booking?.state !== "booked" || !showing) {
    return {
      says: notes[0] ?? localize("Nothing is booked.", "예매한 좌석이 없습니다."),
      tell: notes.join(" ") || fallbackAdvice,
    };
  }
  const [name, seats] = [referenceOf(booking), placeNames(booking.places)];
  const showingText = `${showingName(showing)}, ${formatDateTime(showing.starts_at, showing.time_zone)}`;
  const seatsAdvice = localize(
    `Your seats are ${seats}, for ${showingText}. At the door, show your ticket or say ${name}.`,
    `${showingText}, ${seats} 좌석입니다. 입구에서 티켓이나 예매 번호(${name})를 보여 주세요.`,
  );
  return {
    says: localize(`${name} is booked: ${seats}.`, `${name} 예매가 확인됩니다: ${seats}.`),
    tell: [seatsAdvice, ...notes].join(" "),
  };
}

/** @param {Shell} shell @param {VisitorRecord} record */
function actionButtons(shell, { booking, refunds, unpaid }) {
  const maySell = shell.may("sell");
  const pending = !maySell
    ? []
    : [
        ...refunds
          .filter(({ state }) => state === "due")
          .map(({ refund, amount }) =>
            button(
              localize(`Mark ${formatTotals([amount])} as refunded…`, `${formatTotals([amount])} 환불 완료로 표시…`),
              () => markRefunded(shell, refund, formatTotals([amount])),
              { name: "refund", "data-for": refund },
            ),
          ),
        ...unpaid.map((hold) =>
          button(
            localize(`Release ${placeNames(hold.places)}…`, `${placeNames(hold.places)} 선점 해제…`),
            () => releaseUnpaid(shell, hold),
            { name: "release", "data-for": hold.hold },
          ),
        ),
      ];
  if (booking?.state !== "booked") return pending;
  const href = shell.link("hall", { showing: booking.showing, seat: booking.seats[0] });
  /**
   * `redraw` keeps an element and its old listener if its markup is unchanged. Putting the booking into `data-for`
   * forces a new button when the booking changes.
   * @param {string} name @param {string} text
   * @param {(shell: Shell, of: NonNullable<VisitorRecord["booking"]>) => unknown} action
   */
  const actionButton = (name, text, action) =>
    maySell && button(text, () => action(shell, booking), { name, "data-for": JSON.stringify(booking) });
  return [
    html(
      "a",
      { class: "button", href },
      maySell ? localize("See or move the seats", "좌석 보기, 옮기기") : localize("See the seats", "좌석 보기"),
    ),
    actionButton("ticket", localize("Print or resend the ticket…", "티켓 인쇄, 재전송…"), showTicket),
    actionButton("replace", localize("Replace a leaked code…", "유출된 코드 재발급…"), replaceCode),
    booking.seats.length > 1 &&
      actionButton("cancel-seat", localize("Cancel one seat…", "좌석 하나만 취소…"), cancelSeat),
    actionButton("cancel", localize("Cancel the booking…", "예매 취소…"), cancelBooking),
    ...pending,
  ];
}

/** @param {Shell} shell @param {Match} match @param {VisitorRecord} record */
function renderVisitorRecord(shell, match, record) {
  const { booking, history } = record;
  const words = /** @type {import("../../waiting-room/story.js").HistoryMessages} */ (
    language() === "ko" ? ko.story : en.story
  );
  const { told: steps = [], end = null } = history ? describeHistory(history, language(), words, shell.zone) : {};
  const { says: summary, tell: advice } = summarizeVisitor(shell, record, end ?? steps.at(-1)?.says);
  const mayRemove = record.isLive && shell.may("manage");
  const actions = [
    ...actionButtons(shell, record),
    mayRemove &&
      button(localize("Remove from the queue…", "대기열에서 제외…"), () => removeTicket(shell, match.ticket), {
        name: "remove",
        "data-for": match.ticket,
      }),
  ].filter(Boolean);
  const waitlisted = history?.events.findLast(({ event }) => event === "VisitorWaitlisted");
  const seller = match.channel
    ? localize(`The sales channel ${match.channel} sold this.`, `판매 창구 ${match.channel}에서 판매했습니다.`)
    : match.ticket === STAFF_TICKET && localize("Staff booked this.", "직원이 예매했습니다.");
  const source =
    seller ||
    (history
      ? localize("As their own page tells it:", "방문자의 화면에는 이렇게 나옵니다.")
      : localize("Their history cannot be read now.", "지금은 이력을 읽을 수 없습니다."));
  return {
    answer: [
      html("h2", {}, summary),
      html("p", { class: "soft" }, source),
      timelineList(steps.map((step) => [step.at, step.says])),
    ],
    advice: [
      advice && [html("h3", {}, localize("Say this", "이렇게 안내하세요")), html("blockquote", {}, advice)],
      actions.length > 0 && [html("h3", {}, localize("You may", "할 수 있는 일")), actionList(actions)],
      definitionList([
        [localize("Payment", "결제"), booking?.payment_reference ?? match.payment],
        [localize("Ticket type", "권종"), record.types],
        [localize("Price", "금액"), formatTotals([booking?.amount])],
        [localize("At the door", "입장"), booking && checkInSummary(booking, shell.zone)],
        [localize("Number", "대기 번호"), history?.number && number(history.number)],
        [localize("Joined the waitlist", "취소표 대기 신청"), waitlisted && formatDateTime(waitlisted.at, shell.zone)],
        [localize("Queue ticket", "대기표"), !seller && html("code", {}, match.ticket)],
      ]),
      html(
        "p",
        { class: "soft" },
        localize(
          "No name, phone or mail address is kept here; the shop has them.",
          "이름, 전화번호, 메일 주소는 여기에 없습니다. 예매 사이트에 있습니다.",
        ),
      ),
    ],
  };
}

/** @type {import("../screens.js").Mount} */
export async function mount(section, shell) {
  const query = shell.asked.get("q")?.trim() ?? "";
  const searchInput = html("input", {
    id: "wanted",
    type: "search",
    value: query,
    required: true,
    maxlength: 3_200,
    autocomplete: "off",
    spellcheck: "false",
  });
  const result = html("p", { class: "soft", role: "status" });
  const find = async (/** @type {string} */ text) => {
    searchInput.select();
    await shell.go("find", { q: await resolveScannedCode(shell, text.trim()) });
  };
  section.append(
    form(
      { class: "search", role: "search" },
      () => find(searchInput.value),
      html(
        "label",
        { for: "wanted" },
        localize(
          "Reference, scanned code, queue ticket, payment or seat",
          "예매 번호, QR 코드, 대기표, 결제 번호 또는 좌석",
        ),
      ),
      searchInput,
      html("button", { class: "main" }, localize("Find", "찾기")),
      result,
    ),
  );
  searchInput.select();
  if (!query) {
    const camera = cameraPanel(find);
    section.append(camera.node);
    return { leave: camera.stop };
  }
  const matches = await search(shell, query);
  result.textContent =
    matches.length === 0
      ? localize("Nobody was found in this opening.", "이 티켓 오픈에서는 찾지 못했습니다.")
      : matches.length === MAX_MATCHES
        ? localize(
            `The first ${MAX_MATCHES}. Before a seat, name the showing.`,
            `처음 ${MAX_MATCHES}건입니다. 좌석 앞에 회차 이름을 붙여 보세요.`,
          )
        : localize(`${matches.length} found.`, `${matches.length}건을 찾았습니다.`);
  const match = matches[Number(shell.asked.get("match"))] ?? matches[0];
  if (!match) return;
  const [summary, adviceArea] = [html("article", { class: "answer" }), html("div", { class: "say" })];
  section.append(
    html(
      "ol",
      { class: "matches" },
      matches.map((candidate, index) =>
        html(
          "li",
          {},
          html(
            "a",
            { href: shell.link("find", { q: query, match: index }), "aria-current": candidate === match },
            html("b", {}, candidate.name),
            " ",
            html("span", {}, candidate.how),
          ),
        ),
      ),
    ),
    summary,
    adviceArea,
  );
  return {
    async refresh() {
      const rendered = renderVisitorRecord(shell, match, await loadVisitorRecord(shell, match));
      redraw(summary, rendered.answer);
      redraw(adviceArea, rendered.advice);
    },
  };
}
