// @ts-check
// Decides when the page loads the seat window's part, and stands in for the seat window until then.

import { isWindowFull } from "./direct-entry.js";
import { Allowance } from "../seats/allowance.js";
import { say as setText } from "../seats/element.js";
import { ticketCode } from "../shared/onward.js";
import { pollIn } from "../shared/session.js";
import { StoredList } from "../shared/stored-list.js";

/** @import { Session } from "../shared/session.js" */

/** The lists in which a device keeps its holds and tickets, each with the field that identifies an item. */
const PURCHASE_LISTS = { holds: "hold", codes: "id", tickets: "id" };
const $ = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** Whether the device or the address has a hold, a payment or a ticket to tell of. @param {Session} session */
function hasPurchases(session) {
  const isStored = Object.entries(PURCHASE_LISTS).some(
    ([name, field]) => new StoredList(session, name, (/** @type {any} */ item) => item[field]).items.length > 0,
  );
  const isRemembered = ["lost", "held", "slow-payment"].some((name) => session.recall(name));
  return isStored || isRemembered || Boolean(ticketCode()) || location.hash.includes("payment=");
}

export class SeatWindowLoader {
  #session;
  #create;
  #isReady = false;
  /** @type {Promise<void> | undefined} */
  #loaded;
  #isScheduled = false;

  /** @param {Session} session @param {() => Promise<void>} create Imports the seat window and puts it into the page.
   * @param {() => void} onReady */
  constructor(session, create, onReady) {
    this.#session = session;
    this.#create = () =>
      create().then(() => {
        this.#isReady = true;
        onReady();
      });
  }

  load() {
    return (this.#loaded ??= this.#create());
  }

  /** Loads the seat window if there are purchases. Returns whether the page must wait, because it cannot show them yet. */
  loadForPurchases() {
    const mustWait = !this.#isReady && hasPurchases(this.#session);
    if (mustWait) void this.load();
    return mustWait;
  }

  /** Loads the seat window ahead of the visitor's turn.
   * @param {{scene: string, status: any, hasPlace: boolean, isNear: boolean}} page `isNear`: the turn can come soon. */
  loadForTurn({ scene, status, hasPlace, isNear }) {
    const hasNoQueue = scene === "open" && status.waiting === 0 && !isWindowFull(status);
    // Without storage, a page that outlasts its release could not reload.
    if (isNear || hasNoQueue || ["entering", "inside"].includes(scene) || !this.#session.isSaved) void this.load();
    if (!hasPlace || this.#isScheduled) return;

    // The interval grows with the crowd, whose joins come first.
    this.#isScheduled = true;
    setTimeout(() => this.load(), pollIn(status.poll_after_ms));
  }
}

/** Responds as `SeatWindow` does for a visitor who has no purchases and is not choosing seats. */
export class EmptySeatWindow {
  /** @type {never[]} */
  booked = [];
  view = { name: "" };
  #page;
  /** @type {any} */
  #status;

  /**
   * @param {object} page
   * @param {Session} page.session
   * @param {import("../seats/auditorium.js").Auditorium} page.auditorium
   * @param {import("./programme-loader.js").ProgrammeLoader} page.programme
   * @param {import("../seats/wheelchair.js").WheelchairSetting} page.wheelchair
   * @param {() => void} page.onChange
   */
  constructor(page) {
    /** @type {any} */
    const holds = { all: [], live: [], member: { own: [] } };
    this.#page = page;
    this.allowance = new Allowance(page.session, holds, page.auditorium);
    // The page finds the member's codes on the device when it renders, and loads the seat window for them.
    this.checkout = { holds, findMemberTickets: page.onChange };
    this.onWheelchair = page.onChange;
  }

  get isEmpty() {
    return !hasPurchases(this.#page.session);
  }

  get room() {
    return this.#status?.rules.max_seats ?? 0;
  }

  /** @param {string} scene @param {any} status @param {string} _tag @param {any} words */
  render(scene, status, _tag, words) {
    const { programme, wheelchair } = this.#page;
    this.#status = status;
    wheelchair.render(words);

    const viewInside = programme.isOpen || programme.isPending ? "programme" : "map";
    this.view = { name: scene === "inside" ? viewInside : "" };
    $("seat-window").hidden = this.view.name !== "map";
    $("seat-window").classList.add("no-map");
    setText($("map-loading"), words.loading);
  }

  filmIn() {}
  onSeats() {}
  onShowing() {}
  renderSaved() {}
  review() {}
  showSpace() {}
  startOver() {}
  tick() {}
}
