// @ts-check
// Copies of the visitor's tickets on this device, shown while the server cannot be reached and listed at `/`. This
// module is loaded only once there is a booking.

import { element, fill as renderIfChanged } from "./element.js";
import { keepingControls } from "./ticket-keeping.js";
import { hasEnded, inTicketOrder } from "./ticket-order.js";
import { ticketCard, ticketList } from "./ticket-panel.js";
import { bookingInAddress, ticketCode } from "../shared/onward.js";
import { filmTitle } from "../shared/film-title.js";
import { StoredList } from "../shared/stored-list.js";
import { localMoment as formatLocalDateTime } from "../shared/words.js";

/**
 * @typedef {import("./ticket-panel.js").Ticket} Ticket
 * @typedef {{title: string, titles?: Record<string, string>}} Titled
 * @typedef {Ticket & Titled & {opening: string, savedAt: number}} SavedTicket
 */

const WORKER_URL = "/web/seats/ticket-worker.js";

/** @template {Ticket} Item @param {Item} ticket */
const storageId = ({ id, link }) => link ?? id;

async function storePage() {
  try {
    const policy = Reflect.get(globalThis, "trustedTypes")?.createPolicy("ticket-worker", {
      createScriptURL: () => WORKER_URL,
    });
    const register = () =>
      navigator.serviceWorker.register(policy?.createScriptURL("") ?? WORKER_URL, { scope: "/openings/" });
    // The worker's script can be lost like any other response.
    await register().catch(register);
    (await navigator.serviceWorker.ready).active?.postMessage({ path: location.pathname });
  } catch {
    // Service workers are unavailable over plain HTTP or with site data blocked. The ticket can still be saved as a
    // file.
  }
}

export class SavedTickets {
  /** The page gets these from here, so that a crowd in the queue does not download them. */
  keepingControls = keepingControls;
  /** The tickets passed to the last `update`, as JSON. */
  #lastTicketsJson = "[]";
  #isPageStored = false;
  /** The saved copies to display for tickets that the server has not confirmed since this page loaded.
   * @type {SavedTicket[]} */
  shown;
  /** @type {StoredList<SavedTicket>} */
  #stored;

  /** @param {import("../shared/session.js").Session} session */
  constructor(session) {
    this.session = session;
    this.#stored = new StoredList(session, "tickets", storageId);
    // Show a ticket that came from a shared link only when the page is opened by that link, which is needed to verify
    // it.
    const copies = this.#stored.items
      .filter(({ link }) => !link || link === ticketCode())
      .map((copy) => ({
        ...copy,
        // Releases before 0.6.0 did not save the headline.
        film: copy.film ?? filmTitle(document.documentElement.lang, copy.showing, copy),
        isPast: copy.isPast || hasEnded(copy.showing, session.now()),
      }));
    // A booking can be saved both as this device's own and from its link.
    const latest = new Map(copies.sort((a, b) => a.savedAt - b.savedAt).map((copy) => [copy.reference, copy]));
    this.shown = inTicketOrder([...latest.values()], (copy) => ({
      ...copy,
      isChosen: Boolean(copy.link) || copy.id === bookingInAddress(),
    }));
  }

  /**
   * @param {Titled} status
   * @param {Ticket[]} tickets The tickets that the server currently reports.
   * @param {(ticket: Ticket) => boolean} isGone Whether this device has discarded the ticket.
   */
  update({ title, titles }, tickets, isGone) {
    const current = JSON.stringify(tickets);
    if (current === this.#lastTicketsJson && !this.shown.some(isGone)) return;
    this.#lastTicketsJson = current;
    const confirmed = new Set(tickets.flatMap((ticket) => [storageId(ticket), ticket.reference]));
    const { opening } = this.session;
    this.shown = this.shown.filter(
      (copy) => !isGone(copy) && !confirmed.has(storageId(copy)) && !confirmed.has(copy.reference),
    );
    for (const copy of this.#stored.items.filter(isGone)) this.#stored.delete(storageId(copy));
    for (const ticket of tickets) this.#stored.put({ ...ticket, opening, title, titles, savedAt: this.session.now() });
    if (this.#isPageStored || tickets.length === 0) return;
    this.#isPageStored = true;
    void storePage();
  }

  /** @param {{words: any, tag: string}} language */
  render({ words, tag }) {
    const area = /** @type {HTMLElement} */ (document.getElementById("saved"));
    area.hidden = this.shown.length === 0;
    renderIfChanged(area, [tag, this.shown.map(({ id }) => id)], () =>
      ticketList({ words, tag }, area, this.shown, (ticket) => {
        const copy = ticketCard(
          { words, tag, now: ticket.savedAt, keepingControls },
          ticket,
          null,
          `saved-${ticket.id}`,
        );
        (copy.querySelector(".code") ?? copy.firstElementChild)?.after(
          element("p", {
            class: "warning changed",
            role: "status",
            textContent: words.savedCopy(formatLocalDateTime(tag, ticket.savedAt)),
          }),
        );
        return copy;
      }),
    );
  }
}
