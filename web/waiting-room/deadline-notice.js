// @ts-check
// Warns in the last minute of a turn, a visit or a hold (WCAG 2.2.1), and repeats the page's button that helps.

import { button, element, fill as renderIfChanged, say as setText } from "../seats/element.js";
import { clock } from "../shared/words.js";

const WARNING_MS = 60_000;

/** @typedef {{at: string, advice?: string, control: HTMLElement | null}} Deadline */
/** @typedef {{shown: any, ticket: any, holds: any[], mayBePaid: (hold: any) => boolean, words: any, now: number}} State */

const find = (/** @type {string} */ selector) => /** @type {HTMLElement | null} */ (document.querySelector(selector));

/**
 * The deadlines at which the visitor would lose something, those of holds first.
 * @param {State} state
 * @returns {Deadline[]}
 */
function deadlinesOf({ shown: { name, figure, label, action, deadline }, ticket, holds, mayBePaid, words }) {
  if (name === "turn" && figure) return [{ at: ticket.enter_by, advice: label, control: find("#main-action") }];
  if (name !== "inside") return [];
  if (action.does === "onward") return [{ at: ticket.leave_by, control: find("#main-action") }];

  const ofHolds = holds.map((record) => ({
    at: record.expiresAt,
    advice: mayBePaid(record) ? words.payingNote : words.toKeep,
    control: find(`[name="extend-${record.hold}"]`) ?? find(`[data-hold="${record.hold}"] :is(.main, [name^=show-])`),
  }));
  if (document.body.dataset.view === "mine") return ofHolds;

  const control = find("#choosing:not([hidden]) > :not([hidden]) > .main");
  return [...ofHolds, { at: deadline, advice: words.toHold, control }];
}

export class DeadlineNotice {
  /** The clock is outside the alert, which would otherwise be announced every second. */
  #clock = element("b");
  #alert = element("p", { role: "alert" });
  #button = button("in-time", "", null);
  #area = element("aside", { id: "deadline", hidden: true }, this.#clock, this.#alert, this.#button);

  constructor() {
    document.body.prepend(this.#area);
  }

  /** Call it after the rest of the page is rendered.
   * @param {State} state */
  render(state) {
    const { words, now } = state;
    const leftMs = (/** @type {Deadline} */ { at }) => Date.parse(at) - now;
    const due = deadlinesOf(state).find((each) => leftMs(each) > 0 && leftMs(each) < WARNING_MS);
    const label = due?.control?.textContent;
    // Pressing Enter once too often must not book, after it has asked for more time.
    if (document.activeElement === this.#button && label !== this.#button.textContent) find("#headline")?.focus();

    this.#area.hidden = !due;
    setText(this.#clock, due && clock(leftMs(due)));
    setText(this.#button, label);
    this.#button.onclick = (/** @type {MouseEvent} */ { detail }) => detail < 2 && due?.control?.click();

    const isNew = renderIfChanged(this.#alert, [due?.at, due?.advice, words.timeShort], () =>
      due ? [words.timeShort, " ", element("span", {}, due.advice ?? "")] : [],
    );
    // Nothing behind a modal dialog is announced.
    if (isNew && due) /** @type {HTMLDialogElement} */ (find("#story")).close();
    document.body.style.setProperty("--notice", `${due ? this.#area.offsetHeight : 0}px`);
  }
}
