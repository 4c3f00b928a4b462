// @ts-check
// Turns a visitor's history into sentences that explain their current state.

import { seatList } from "../seats/seat-names.js";
import { number } from "../shared/words.js";

/**
 * The formatted values that an event's message can use.
 * @typedef {{number: string | null, of: string, state: string, until: string, seats: string, reference: string, reason: string,
 *   venue: string, count: string, outcome: string}} EventFacts
 *
 * One language's history messages: the `story` object of a file in `languages/`. Events without a message are skipped.
 * @typedef {object} HistoryMessages
 * @property {string} why
 * @property {string} title
 * @property {string} close
 * @property {string} loading
 * @property {string} unavailable
 * @property {(serving: string, own: string) => string} notYet
 * @property {{checked: string, unchecked: string, broken: string}} receipt
 * @property {string} noReceipt
 * @property {string} save
 * @property {Record<string, ((facts: EventFacts) => string | null) | undefined>} events
 */

/**
 * One event in the response of `GET .../history`.
 * @typedef {object} HistoryEvent
 * @property {string} at
 * @property {string} event
 * @property {string} record
 * @property {string} [state]
 * @property {number} [number]
 * @property {string} [until]
 * @property {{showing: string, seats: string[]}[]} [seats]
 * @property {string} [reference]
 * @property {string} [reason]
 * @property {object} [exchanged_for]
 * @property {{venue: string, seats: number}} [waits_for]
 * @property {{seats: number}} [call]
 * @property {string} [outcome]
 */

/**
 * @typedef {object} History
 * @property {number | null} number
 * @property {number | null} drawn
 * @property {number} serving_number
 * @property {HistoryEvent[]} events
 */

/**
 * Describes a history. `told` has a sentence and a time for each event; `end` has a closing sentence if the visitor is
 * still waiting.
 * @param {History} history
 * @param {string} language
 * @param {HistoryMessages} words
 * @param {string} [timeZone] Defaults to this device's time zone, whose name is then shown.
 * @param {(showing: string, seats: string[]) => string} [seatNames] Formats seats for display. Defaults to their ids.
 * @returns {{told: {at: string, says: string, record: string}[], end: string | null}}
 */
export function describeHistory(history, language, words, timeZone, seatNames = (_, seats) => seats.join(", ")) {
  const time = new Intl.DateTimeFormat(
    language,
    timeZone
      ? { timeStyle: "medium", timeZone }
      : { hour: "numeric", minute: "2-digit", second: "2-digit", timeZoneName: "short" },
  );
  const day = new Intl.DateTimeFormat(language, { dateStyle: "medium", timeZone });
  // Include the date if the deadline is on another day: a bank transfer's deadline can be days away.
  const deadline = (/** @type {number} */ until, /** @type {number} */ at) =>
    `${day.format(until) === day.format(at) ? "" : `${day.format(until)} `}${time.format(until)}`;
  const formatNumber = (/** @type {number | undefined} */ value) => number(language, value ?? 0);
  const sentences = history.events.flatMap((entry) => {
    // An exchange across openings ends the old booking with `BookingCancelled`.
    const text = words.events[entry.exchanged_for ? "BookingExchanged" : entry.event]?.({
      number: entry.number === undefined ? null : formatNumber(entry.number),
      of: formatNumber(history.drawn ?? 0),
      state: entry.state ?? "",
      until: entry.until ? deadline(Date.parse(entry.until), Date.parse(entry.at)) : "",
      seats: (entry.seats ?? []).map(({ showing, seats }) => seatNames(showing, seats)).join(", "),
      reference: entry.reference ?? "",
      reason: entry.reason ?? "",
      venue: entry.waits_for?.venue ?? "",
      count: formatNumber((entry.waits_for ?? entry.call)?.seats),
      outcome: entry.outcome ?? "",
    });
    // Skip events that this page's version does not know, or that are irrelevant to this visitor.
    return text ? [{ at: time.format(Date.parse(entry.at)), says: text, record: entry.record }] : [];
  });
  const last = history.events.findLast(({ event }) => event in WAIT_STATE_AFTER_EVENT)?.event ?? "";
  const isWaiting =
    history.number !== null && WAIT_STATE_AFTER_EVENT[last] === "waits" && history.number > history.serving_number;
  const end = isWaiting ? words.notYet(formatNumber(history.serving_number), formatNumber(history.number ?? 0)) : null;
  return { told: sentences, end };
}

/** Whether the visitor is still waiting after each kind of event. @type {Record<string, "waits" | "over">} */
const WAIT_STATE_AFTER_EVENT = {
  VisitorJoined: "waits",
  TicketMoved: "waits",
  DrawHeld: "waits",
  VisitorsReturned: "waits",
  VisitorsWentAway: "waits",
  VisitorWaitlisted: "waits",
  VisitorsRequeued: "waits",
  TicketsAbandoned: "over",
  VisitorsAdmitted: "over",
  VisitorEntered: "over",
  VisitsEnded: "over",
  VisitorLeft: "over",
  TicketsRemoved: "over",
  BookingConfirmed: "over",
  OpeningClosed: "over",
};

/** The dialog that shows the visitor's history. */
export class HistoryDialog {
  #language = "en";
  /** @type {HistoryMessages | null} */
  #messages = null;

  /**
   * @param {import("../shared/session.js").Session} session
   * @param {import("./receipt.js").ReceiptKeeper} receipts
   * @param {import("../seats/auditorium.js").Auditorium} auditorium
   */
  constructor(session, receipts, auditorium) {
    this.auditorium = auditorium;
    this.session = session;
    this.receipts = receipts;
    this.dialog = /** @type {HTMLDialogElement} */ (document.getElementById("story"));
  }

  /**
   * @param {string} language
   * @param {HistoryMessages} words
   */
  render(language, words) {
    [this.#language, this.#messages] = [language, words];
    for (const [id, text] of Object.entries({
      "story-title": words.title,
      "story-close": words.close,
      "receipt-save": words.save,
    })) {
      const element = document.getElementById(id);
      if (element) element.textContent = text;
    }
  }

  async open() {
    const words = this.#messages;
    const [list, end] = [this.dialog.querySelector("ol"), document.getElementById("story-end")];
    if (!words || !list || !end) return;
    list.replaceChildren();
    end.textContent = words.loading;
    this.#showReceipt(words);
    this.dialog.showModal();
    try {
      /** @type {History} */
      const history = await this.session.history();
      for (const { waits_for: wait } of history.events) if (wait) wait.venue = this.#venueName(wait.venue);
      const showings = new Set(history.events.flatMap(({ seats = [] }) => seats.map(({ showing }) => showing)));
      const halls = new Map(
        await Promise.all(
          [...showings].map(async (showing) => /** @type {const} */ ([showing, await this.auditorium.hallOf(showing)])),
        ),
      );
      const seatNames = (/** @type {string} */ showing, /** @type {string[]} */ seats) =>
        seatList(this.#language, halls.get(showing)?.seatsOf(seats) ?? []);
      const { told: sentences, end: closingText } = describeHistory(
        history,
        this.#language,
        words,
        undefined,
        seatNames,
      );
      list.replaceChildren(
        ...sentences.map(({ at, says: text, record }) => {
          const [item, time] = [document.createElement("li"), document.createElement("time")];
          time.textContent = at;
          item.title = record;
          item.append(time, ` ${text}`);
          return item;
        }),
      );
      end.textContent = closingText ?? "";
      // The newest entries explain the current state, and a phone has room for only a few.
      list.scrollTop = list.scrollHeight;
      // Phones hide the scroll bar, so a shadow shows that earlier entries are above.
      list.onscroll = () =>
        (list.style.boxShadow = list.scrollTop > 0 ? "inset 0 0.75rem 0.5rem -0.5rem var(--soft)" : "");
    } catch {
      end.textContent = words.unavailable;
    }
  }

  /** @param {string} id */
  #venueName(id) {
    return this.auditorium.showings.find(({ venue }) => venue === id)?.venue_name ?? id;
  }

  /**
   * Shows the receipt's verification status, and a link to download it.
   * @param {HistoryMessages} words
   */
  #showReceipt(words) {
    const stored = this.receipts.kept;
    const [statusElement, link] = [
      document.getElementById("receipt"),
      /** @type {HTMLAnchorElement | null} */ (document.getElementById("receipt-save")),
    ];
    if (!statusElement || !link) return;
    statusElement.textContent = stored ? words.receipt[stored.verdict] : words.noReceipt;
    link.hidden = !stored;
    if (stored) link.href = `data:text/plain;charset=utf-8,${encodeURIComponent(`${stored.receipt}\n`)}`;
  }
}
