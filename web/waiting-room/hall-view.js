// The hall drawing in the middle of the waiting room. It shows a countdown or the visitor's number in lit seats, seat
// availability during the wait, and finally the visitor's own seats.

import { changeNotices } from "../seats/change-notices.js";
import { say as setText } from "../seats/element.js";
import { LiveHall } from "../seats/live-hall.js";
import { seatList } from "../seats/seat-names.js";
import { beginning as formatStart, period as formatPeriod } from "../seats/showings.js";
import { showingName } from "../shared/showing-name.js";
import { countdown, number } from "../shared/words.js";

const $ = (id) => document.getElementById(id);
/** Scenes in which the hall is hidden, because seats are not relevant yet or any more. */
const SCENES_WITHOUT_HALL = [
  "loading",
  "missing",
  "moved",
  "called-off",
  "left",
  "spent",
  "draining",
  "inside-elsewhere",
  "claim-needed",
  "claim-refused",
  "sign-in-failed",
  "not-in-group",
  "source-limit",
  "source-blocked",
  "deferred",
  "removed",
  "venue-wait",
  "too-late",
];

const nameAndRating = (tag, words, showing) =>
  showingName(tag, showing) + (showing.age_rating ? ` · ${words.ageRating}: ${showing.age_rating}` : "");

export class HallView {
  constructor(auditorium, changes, programme) {
    Object.assign(this, { auditorium, changes, programme });
    this.lights = new LiveHall($("lights"));
  }

  /** Renders the hall. `view` is the seat window's current view, and `own` the hold or booking whose seats to
   * highlight, if any. Returns true if the hall itself displays the scene's number or countdown. */
  render({ shown: scene, view, own: ownPurchase, status, tag, words }) {
    const {
      auditorium,
      auditorium: { hall },
    } = this;
    const showsOwnSeats = view === "mine" || scene.name === "done";
    const ownHall = showsOwnSeats && ownPurchase ? auditorium.knownHall(ownPurchase.showing) : null;
    // After the close, free seats would look as if they were on sale.
    const hasUnsoldSeats = scene.name === "closed" && !auditorium.isOff;
    const isAboutSeats = !showsOwnSeats && !hasUnsoldSeats && !SCENES_WITHOUT_HALL.includes(scene.name);
    const showsProgramme = isAboutSeats && scene.name !== "closed" && this.programme.isOpen;
    const hasHall = Boolean(hall) && !this.programme.isPending;
    const isVisible = !showsProgramme && (view === "map" || Boolean(ownHall) || (isAboutSeats && hasHall));
    $("hall").hidden = !isVisible;
    $("hall").classList.toggle("own", Boolean(ownHall));
    const isOff = !showsOwnSeats && auditorium.isOff;
    for (const id of ["lights", "caption"]) $(id).toggleAttribute("hidden", view === "map" || isOff);
    const showsShowing = isVisible && !showsOwnSeats;
    document.body.classList.toggle("showing-sold-out", auditorium.isSoldOut);
    this.programme.render({ words, tag, status, isShown: showsProgramme, showsShowing, view });
    this.#renderShowing({ tag, words, hidden: !showsShowing });
    if (!isVisible || view === "map" || isOff) return false;
    if (ownHall) {
      const seats = ownHall.seatsOf(ownPurchase.seats);
      this.lights.own(ownHall, seats);
      this.#setCaption(this.#showingTitle(ownPurchase.showing, tag, words), seatList(tag, seats));
      return false;
    }
    if (scene.counts > 0) {
      const { figure, text } = countdown(tag, scene.counts);
      this.#setCaption([scene.unit, text].filter(Boolean).join(" "), scene.aside);
      if (this.lights.figure(hall, figure)) return true;
    } else if (scene.number && this.lights.gather(hall, String(scene.number))) {
      this.#setCaption(scene.unit, "");
      return true;
    } else {
      const none = auditorium.free > 0 ? words.kinds.wheelchair : words.soldOut;
      this.#setCaption("", auditorium.isSoldOut ? none : words.left(number(tag, auditorium.usable)));
    }
    this.lights.seats(hall, auditorium.stateOf);
    return false;
  }

  #showingTitle(showing, tag, words) {
    const details = this.auditorium.namedShowing(showing);
    return details ? `${formatStart(tag, details)} · ${nameAndRating(tag, words, details)}` : "";
  }

  #setCaption(text, aside) {
    setText($("hall-title"), text);
    setText($("hall-aside"), aside);
  }

  /** Renders the selected showing, and a notice if it was changed or cancelled. */
  #renderShowing({ tag, words, hidden }) {
    const {
      auditorium,
      auditorium: { showings },
    } = this;
    const details = hidden ? null : auditorium.namedShowing(auditorium.showing);
    $("showing").hidden = !details;
    if (!details) return void setText($("showing-notice"), null);
    const hasOthers = showings.some((other) => other.showing !== details.showing && !auditorium.isOver(other));
    $("showing").disabled = !hasOthers;
    setText($("showing-label"), hasOthers ? words.changeShowing : words.showing);
    $("showing-label").classList.toggle("unseen", !hasOthers || auditorium.isPicked);
    setText($("showing-when"), formatPeriod(tag, details));
    setText($("showing-where"), nameAndRating(tag, words, details));
    const notices = auditorium.isOff
      ? [details.cancelled ? words.showingCancelled : words.saleOver, hasOthers && words.chooseOther]
      : changeNotices({ words, tag }, this.changes.ofShowing(details), details);
    setText($("showing-notice"), notices.filter(Boolean).join(" "));
  }

  /** Redraws the seats whose state has changed. */
  changed(seats) {
    this.lights.changed(seats);
  }
}
