// @ts-check
// Tells the visitor what staff have done to their holds and bookings: on the ticket, above the page and to screen
// readers.

import { changeNotices } from "./change-notices.js";
import { button, element, fill as renderIfChanged, say as setText } from "./element.js";
import { showNotice } from "./notice.js";
import { Purchase } from "./purchase.js";
import { purchaseMessages } from "./purchase-messages.js";
import { beginning as formatStart } from "./showings.js";
import { called as titleInLanguage } from "../shared/words.js";

/** @typedef {any} HoldRecord An element of `Holds.all` or `Holds.found`. */

const $ = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** @param {string} tag @param {any} showing */
const filmAndTime = (tag, showing) => `${titleInLanguage(tag, showing)} · ${formatStart(tag, showing)}`;

/** Names a hold's seats in a notice. Another showing's hold may have seats of the same names, so then the showing follows.
 * @param {any} page The seat window's controller. @param {HoldRecord} record */
export function seatsInNotice(page, record) {
  const { auditorium, checkout, tag } = page;
  const { names } = new Purchase(page, record, auditorium);
  const showing = auditorium.showingOf(record.showing);
  const hasOthers = checkout.holds.live.some((/** @type {HoldRecord} */ hold) => hold.showing !== record.showing);

  return showing && hasOthers ? `${names} (${filmAndTime(tag, showing)})` : names;
}

export class PurchaseNews {
  #page;
  /** What screen readers were last told. */
  announced = "";

  /** @param {any} page The seat window's controller. */
  constructor(page) {
    this.#page = page;
  }

  /** What staff have done to a hold or a booking, in sentences. @type {(record: HoldRecord) => string[]} */
  changesOf = (record) => {
    const { words, auditorium, changes } = this.#page;
    const showing = auditorium.showingOf(record.showing);
    if (!showing) return [];
    if (showing.cancelled) return [words.showingCancelled];
    if (record.wasCalledOff && record.booking?.state === "cancelled") return [words.showingReinstated];
    return changeNotices(this.#page, changes.of(record), showing);
  };

  /** @param {HoldRecord[]} holds The holds that are displayed. */
  render(holds) {
    this.#renderLostHold();
    this.#renderCancellations();
    this.#announce([...holds, ...this.#page.wallet.current]);
  }

  #renderLostHold() {
    const { words, tag, auditorium, scene, checkout } = this.#page;
    const { lost } = checkout.holds;
    if (!lost) return setText($("hold-lost"), null);
    // In the seat window, the hall itself reports a cancelled showing.
    const isCancelled = scene !== "inside" && auditorium.showingOf(lost.showing)?.cancelled;
    const { seatsTaken, notBooked, refundDue } = purchaseMessages[tag];
    const isTaken = lost.refund === "seats-taken" && !auditorium.showingOf(lost.showing)?.cancelled;
    const outcome = lost.refund
      ? [isTaken ? seatsTaken : notBooked, refundDue]
      : [words.holdLost(seatsInNotice(this.#page, lost)), lost.wasPaying && words.payingLate];
    const sentences = [isCancelled && words.showingCancelled, ...outcome];
    showNotice($("hold-lost"), sentences.filter(Boolean).join(" "));
  }

  /** A cancelled ticket is listed below the valid ones, and a phone hides all tickets behind the seat map. */
  #renderCancellations() {
    const { words, tag, scene, wallet, auditorium, allCancelled } = this.#page;
    const isInHeadline = scene === "done" && allCancelled;
    /** @type {HoldRecord[]} */
    const records = isInHeadline ? [] : wallet.cancelledByOthers;
    /** @param {(showings: string) => string} message @param {boolean} isExchanged */
    const sentence = (message, isExchanged) => {
      const names = records
        .filter(({ booking }) => Boolean(booking.exchanged_for) === isExchanged)
        .map(({ showing: id, booking }) => {
          const showing = auditorium.showingOf(id);
          return showing ? filmAndTime(tag, showing) : booking.reference;
        });
      return names.length > 0 ? [message([...new Set(names)].join("; "))] : [];
    };
    const text = [...sentence(words.bookingCancelled, false), ...sentence(words.bookingExchanged, true)].join(" ");
    const dismiss = () => {
      for (const record of wallet.cancelledByOthers) wallet.dismiss(record);
      this.#page.update();
      $("headline").focus();
    };
    const area = $("cancellations");
    area.hidden = records.length === 0;
    const isNew = renderIfChanged(area, [tag, text], () =>
      area.hidden
        ? []
        : [element("p", { textContent: text }), button("dismiss", words.dismiss, dismiss, { class: "link" })],
    );
    if (isNew && !area.hidden) area.scrollIntoView({ block: "nearest" });
  }

  /** @param {HoldRecord[]} purchases */
  #announce(purchases) {
    const { words, wallet } = this.#page;
    const sentences = purchases.flatMap((record) => [
      ...this.changesOf(record),
      ...(record.booking && wallet.isCancelled(record)
        ? [record.booking.exchanged_for ? words.exchanged : words.cancelled]
        : []),
    ]);
    const news = [...new Set(sentences)].join(" ");
    if (news && news !== this.announced) this.#page.say(news);
    this.announced = news;
  }
}
