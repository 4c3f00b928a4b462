// @ts-check
// The find screen: looks up a visitor's bookings and history, and suggests what staff should tell them.

import {
  STAFF_TICKET,
  checkInSummary,
  awaitingPaymentText,
  cancelBooking,
  cancelSeat,
  referenceOf,
  releaseUnpaid,
} from "../bookings/booking-actions.js";
import { methodLabel } from "../bookings/payment-method.js";
import { refundButton } from "../bookings/refunds.js";
import {
  exchangeAnnotator,
  exchangeLink,
  exchangedForLink,
  exchangedFromLink,
  otherBookingName,
} from "../exchange/exchange-link.js";
import { unfinishedExchangePanel } from "../exchange/unfinished-exchange.js";
import { ignoreApiError } from "../shell/api-client.js";
import { cameraPanel } from "../door/door-camera.js";
import { typeCounts } from "../prices/fares.js";
import { MAX_MATCHES, search, searchParams } from "./find-search.js";
import { actionList, button, definitionList, form, html, redraw, timelineList } from "../widgets/markup.js";
import { groupBy } from "../widgets/group-by.js";
import { removeTicket } from "../sources/removals.js";
import {
  language,
  formatDateTime,
  localizedTitle,
  money,
  number,
  placeNames,
  formatTotals,
} from "../localization/localization.js";
import { replaceCode, showTicket } from "../bookings/ticket-actions.js";
import { paymentText, recordPayment, recordPaymentLabel } from "../bookings/venue-payment.js";
import en from "../../languages/en.js";
import ko from "../../languages/ko.js";
import { describeHistory } from "../../waiting-room/story.js";
import { otherVenueWarning, showingLabel, showingLabelOf } from "../showings/showing-label.js";
import { polled } from "../shell/polling.js";
import { messages } from "./messages/find.messages.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("./find-search.js").Match} Match
 * @typedef {import("../shell/shell.js").Schemas["ListedRefund"]} Refund
 * @typedef {{booking?: import("../bookings/booking-actions.js").Booking & import("../exchange/exchange-link.js").Exchanged, refunds: Refund[], unpaid: import("../bookings/booking-actions.js").Hold[], types: string,
 *   history: import("../../waiting-room/story.js").History | null, isLive: boolean}} VisitorRecord
 */

const ACTIVE_TICKET_STATES = ["lobby", "waiting", "away", "admitted", "inside"];

/** @param {Shell} shell @param {Match} match @param {ReturnType<typeof exchangeAnnotator>} withExchange
 * @returns {Promise<VisitorRecord>} */
async function loadVisitorRecord(shell, { ticket, channel, booking, payment, reference }, withExchange) {
  // All bookings of staff or of one sales channel share a placeholder queue ticket, so it identifies no visitor.
  const isDirectSale = ticket === STAFF_TICKET || Boolean(channel);
  const readsQueue = !isDirectSale && !shell.isVenueOnly();
  const [{ bookings }, { refunds }, { holds }, history, queueTicket] = await Promise.all([
    shell.fresh("/bookings", { ticket, payment_reference: payment, reference }),
    shell.fresh("/refunds", { ticket, payment_reference: isDirectSale ? payment : null }),
    isDirectSale ? { holds: [] } : shell.fresh("/holds", { ticket, state: "live" }),
    readsQueue ? shell.fresh(`/tickets/${ticket}/history`).catch(ignoreApiError) : null,
    readsQueue ? shell.fresh(`/tickets/${ticket}`).catch(ignoreApiError) : null,
  ]);
  const isMatchingBooking = (/** @type {{booking: string, state: string}} */ row) =>
    booking ? row.booking === booking : row.state === "booked";
  const isExchanged = (/** @type {{exchanged_for?: object}} */ row) => !booking && row.exchanged_for;
  const matchingBooking = bookings.find(isMatchingBooking) ?? bookings.find(isExchanged);
  return {
    booking: matchingBooking && (await withExchange(matchingBooking)),
    refunds: isDirectSale ? refunds.filter(isMatchingBooking) : refunds,
    history,
    isLive: ACTIVE_TICKET_STATES.includes(queueTicket?.state),
    unpaid: holds.filter((/** @type {VisitorRecord["unpaid"][number]} */ hold) => hold.pay_by),
    types: matchingBooking ? typeCounts(await shell.ticketTypes(matchingBooking), matchingBooking.places) : "",
  };
}

/** @param {Shell} shell @param {Refund} refund @param {boolean} isCauseKnown */
function refundText({ zone }, { reason, cause = reason, amount, paid_at: paidAt, method }, isCauseKnown) {
  const sum = formatTotals([amount]) || messages.thePayment;
  const details = [paidAt && formatDateTime(paidAt, zone), methodLabel(method)].filter(Boolean).join(", ");
  const stateText = paidAt ? messages.refunded(sum, details) : messages.willBeRefunded(sum);
  if (isCauseKnown) return stateText;

  const reasonText =
    {
      cancelled: messages.refundCancelled,
      "showing-cancelled": messages.refundShowingCancelled,
      "seats-taken": messages.refundSeatsTaken,
      "too-late": messages.refundTooLate,
      "hold-released": messages.refundHoldReleased,
      "already-booked": messages.refundPaidTwice,
      "other-seats": messages.refundOtherSeats,
      "too-many-seats": messages.refundOverLimit,
    }[cause] ?? "";
  return `${reasonText} ${stateText}`;
}

/** A sentence with the operator's reason, if the queue ticket was removed. @param {VisitorRecord["history"]} history */
function removalText(history) {
  const removal = /** @type {{reason?: string} | undefined} */ (
    history?.events.find(({ event }) => event === "TicketsRemoved")
  );
  return removal && messages.removedFromQueue(removal.reason ?? "");
}

/** Returns a one-sentence summary for staff (`says`), and the text to read to the visitor (`tell`).
 * @param {Shell} shell @param {VisitorRecord} record @param {string | undefined} fallbackAdvice */
function summarizeVisitor(shell, { booking, refunds, unpaid, history }, fallbackAdvice) {
  const removal = removalText(history);
  const cancelledId = booking?.state === "cancelled" && booking.booking;
  const notes = [
    ...(removal ? [removal] : []),
    ...unpaid.map(
      ({ places, pay_by: payBy }) => `${placeNames(places)}: ${awaitingPaymentText(payBy ?? "", shell.zone)}.`,
    ),
    ...refunds.map((refund) => refundText(shell, refund, refund.booking === cancelledId)),
  ];
  const showing = shell.showings.find((candidate) => candidate.showing === booking?.showing);
  if (booking?.state === "cancelled") {
    const describe = showing?.cancelled ? messages.showingCancelled : messages.bookingCancelled;
    const cancellation = booking.exchanged_for
      ? messages.bookingExchanged(referenceOf(booking), otherBookingName(booking.exchanged_for))
      : describe(referenceOf(booking));
    return { says: [cancellation, ...notes.slice(0, 1)].join(" "), tell: [cancellation, ...notes].join(" ") };
  }
  if (!booking || !showing) {
    return { says: notes[0] ?? messages.nothingBooked, tell: notes.join(" ") || fallbackAdvice };
  }
  const [name, seats] = [referenceOf(booking), placeNames(booking.places)];
  if (booking.unfinished_exchange) return { says: messages.bookingBeingExchanged(name, seats), tell: undefined };

  const seatsAdvice = messages.seatsAdvice(seats, showingLabel(showing), name);
  if (booking.due) notes.unshift(messages.payAdvice(money(booking.due)));
  const says = booking.due
    ? messages.bookingUnpaid(name, seats, money(booking.due))
    : messages.bookingConfirmed(name, seats);
  return { says, tell: [seatsAdvice, ...notes].join(" ") };
}

/** @param {Shell} shell @param {VisitorRecord} record */
function actionButtons(shell, { booking, refunds, unpaid }) {
  const maySell = shell.may("sell");
  const pending = !maySell
    ? []
    : [
        ...refunds
          .filter(({ state }) => state === "due")
          .map((row) =>
            refundButton(shell, row, messages.markRefunded(formatTotals([row.amount])), {
              name: "refund",
              "data-for": row.refund,
            }),
          ),
        ...unpaid.map((hold) =>
          button(messages.releaseSeats(placeNames(hold.places)), () => releaseUnpaid(shell, hold), {
            name: "release",
            "data-for": hold.hold,
          }),
        ),
      ];
  if (booking?.state !== "booked" || booking.unfinished_exchange) return pending;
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
    booking.due && actionButton("pay", recordPaymentLabel(), recordPayment),
    html("a", { class: "button", href }, maySell ? messages.viewOrMoveSeats : messages.viewSeats),
    actionButton("ticket", messages.printTicket, showTicket),
    maySell && exchangeLink(shell, booking),
    actionButton("replace", messages.replaceCode, replaceCode),
    booking.seats.length > 1 && actionButton("cancel-seat", messages.cancelSeat, cancelSeat),
    actionButton("cancel", messages.cancelBooking, cancelBooking),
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
      button(messages.removeFromQueue, () => removeTicket(shell, match.ticket), {
        name: "remove",
        "data-for": match.ticket,
      }),
  ].filter(Boolean);
  const waitlisted = history?.events.findLast(({ event }) => event === "VisitorWaitlisted");
  const seller = match.channel
    ? messages.soldByChannel(match.channel)
    : match.ticket === STAFF_TICKET && messages.soldByStaff;
  const withoutHistory = shell.isVenueOnly() ? messages.historyAtHeadOffice : messages.historyUnavailable;
  const source = seller || (history ? messages.historyIntro : withoutHistory);
  return {
    answer: [
      html("h2", {}, summary),
      match.formerReference && html("p", { class: "alarm" }, messages.reissued(match.formerReference)),
      booking && unfinishedExchangePanel(shell, booking),
      booking && otherVenueWarning(shell, booking.showing),
      html("p", { class: "soft" }, source),
      timelineList(steps.map((step) => [step.at, step.says])),
    ],
    advice: [
      advice && [html("h3", {}, messages.customerAdvice), html("blockquote", {}, advice)],
      actions.length > 0 && [html("h3", {}, messages.actions), actionList(actions)],
      definitionList([
        [messages.showing, booking && showingLabelOf(shell, booking.showing)],
        [messages.payment, booking ? paymentText(booking, shell) : match.payment],
        [messages.oldBooking, booking && exchangedFromLink(shell, booking)],
        [messages.difference, booking?.exchanged_from && formatTotals([booking.exchanged_from.difference])],
        [messages.newBooking, booking && exchangedForLink(shell, booking)],
        [messages.ticketType, record.types],
        [messages.price, formatTotals([booking?.amount])],
        [messages.checkIn, booking && checkInSummary(booking, shell.zone)],
        [messages.queueNumber, history?.number && number(history.number)],
        [messages.joinedWaitlist, waitlisted && formatDateTime(waitlisted.at, shell.zone)],
        [messages.queueTicket, !seller && html("code", {}, match.ticket)],
      ]),
      html("p", { class: "soft" }, messages.noPersonalData),
    ],
  };
}

/** @param {number} total @param {number} inFirstOpening */
function resultText(total, inFirstOpening) {
  if (total === 0) return messages.noResults;
  if (total === MAX_MATCHES) return messages.tooManyResults(MAX_MATCHES);
  const found = messages.resultCount(inFirstOpening);
  return total > inFirstOpening ? `${found} ${messages.moreElsewhere(total - inFirstOpening)}` : found;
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
    result.replaceChildren();
    await shell.go("find", await searchParams(shell, text.trim()));
  };
  section.append(
    form(
      { class: "search", role: "search" },
      () => find(searchInput.value),
      html("label", { for: "wanted" }, messages.searchLabel),
      searchInput,
      html("button", { class: "main" }, messages.search),
      result,
    ),
  );
  searchInput.select();
  if (!query) {
    const camera = cameraPanel(find);
    section.append(camera.node);
    return { leave: camera.stop };
  }
  // The URL keeps the opening in which the search began, so that the matches keep their order when another is selected.
  const from = shell.asked.get("from") ?? shell.opening;
  const { matches, isComplete } = await search(shell, shell.list.client(from), query);
  const linkTo = (/** @type {(typeof matches)[number]} */ target) =>
    shell.link("find", { opening: target.client.opening, from, q: query, match: matches.indexOf(target) });
  const byOpening = [...groupBy(matches, ({ client }) => client)];
  if (isComplete || matches.length > 0) result.textContent = resultText(matches.length, byOpening[0]?.[1].length);
  if (isComplete && matches.length === 0 && (shell.list.isPartial || (shell.venue.hasSeveral && shell.venue.name)))
    result.append(" ", messages.seatsOnlyAtVenue);
  if (matches.length === 0 && shell.rights.hasVenueEntries) result.append(" ", messages.onlyOwnVenue);
  if (!isComplete) result.append(" ", html("b", { class: "alarm" }, messages.incomplete));
  const match = matches[Number(shell.asked.get("match"))] ?? matches[0];
  if (!match || !section.isConnected) return;
  if (match.client !== shell.selected) {
    // Select the match's opening, to which the actions and links on this screen apply.
    history.replaceState(null, "", linkTo(match));
    return void shell.mount();
  }
  const namesOpenings = matches.some(({ client }) => client.opening !== from);
  const [summary, adviceArea] = [html("article", { class: "answer" }), html("div", { class: "say" })];
  const item = (/** @type {typeof match} */ candidate) =>
    html(
      "li",
      {},
      html(
        "a",
        { href: linkTo(candidate), "aria-current": candidate === match },
        html("b", {}, candidate.name),
        " ",
        html("span", {}, candidate.how),
      ),
    );
  const lists = byOpening.map(([{ opening }, found], index) => [
    namesOpenings && html("p", { class: "soft" }, `${localizedTitle(found[0].named)} (${opening})`),
    html("ol", { class: index === 0 && "matches" }, found.map(item)),
  ]);
  section.append(html("div", { class: "results" }, lists), summary, adviceArea);
  const withExchange = exchangeAnnotator(shell);
  return {
    refresh: polled(shell, async () => {
      const record = await loadVisitorRecord(shell, match, withExchange);
      const rendered = renderVisitorRecord(shell, match, record);
      // The booking may have been moved since the search.
      const subtitle = section.querySelector(".results [aria-current] span");
      if (subtitle && match.namesSeats && record.booking?.places.length)
        subtitle.textContent = placeNames(record.booking.places);
      redraw(summary, rendered.answer);
      redraw(adviceArea, rendered.advice);
    }),
  };
}
