// @ts-check
// The second step of an exchange: the seat map. It ends as soon as there are as many seats as in the old booking.

import { oldSummary, stepParams } from "./exchange-frame.js";
import { seatsTogether, suggestedSeats } from "./seat-choice.js";
import { HallPlan } from "../hall/hall-plan.js";
import { LiveSeats } from "../hall/live-seats.js";
import { sameSeat } from "../hall/same-hall.js";
import { idsOf, seatNames } from "../hall/seat-actions.js";
import { withOverrides } from "../prices/fares.js";
import { showingSubject } from "../showings/showing-label.js";
import { button, html, redraw } from "../widgets/markup.js";
import { uuid } from "../../shared/digest.js";
import { units } from "../localization/messages/units.messages.js";
import { messages } from "./messages/exchange.messages.js";

/**
 * @import { Located } from "./exchange-bookings.js"
 * @import { Seat } from "../hall/hall-drawing.js"
 * @import { Shell, Showing } from "../shell/shell.js"
 */

const FALLBACK_REFRESH_MS = 2_000;

/** The seats in the URL. Their ids may contain any character, so each is encoded. @param {Shell} shell */
export const askedSeats = ({ asked }) => new URLSearchParams(asked.get("seats") ?? "").getAll("id");

/** @param {string[]} ids */
const seatsParam = (ids) => String(new URLSearchParams(ids.map((id) => ["id", id])));

/** The URL parameters that name an attempt's hold and its new booking. */
export const freshIds = () => ({ hold: uuid(), new: uuid() });

/** Only there can the guest keep seats. @param {Shell} shell @param {Located} old @param {string} showing */
export const isBookedShowing = ({ selected }, { client, booking }, showing) =>
  selected === client && showing === booking.showing;

/** The old booking's seats in its own plan. @param {Located} old @returns {Promise<Seat[]>} */
async function bookedSeats({ client, booking }) {
  const showing = client.showings.find((candidate) => candidate.showing === booking.showing);
  return showing ? (await client.hall(showing.plan)).seatsOf(booking.seats) : [];
}

/** @param {HTMLElement} section @param {Shell} shell @param {Located} old @param {Showing} target */
export async function mountSeatStep(section, shell, old, target) {
  const { showing } = target;
  const count = old.booking.seats.length;
  const live = new LiveSeats(shell, showing, FALLBACK_REFRESH_MS);
  const [{ hall, prices }, oldSeats] = await Promise.all([shell.plan(target.plan), bookedSeats(old), live.read()]);

  const sameSeats = oldSeats.flatMap((seat) => sameSeat(hall.seats, seat) ?? []);
  const ownSeats = isBookedShowing(shell, old, showing) ? sameSeats : [];
  const isFree = (/** @type {Seat} */ seat) => ownSeats.includes(seat) || live.look(seat) === "free";
  const isSellable = (/** @type {Seat} */ seat) => isFree(seat) || live.look(seat) === "house";
  /** @type {Seat[]} */
  let chosen = hall
    .seatsOf(askedSeats(shell))
    .filter(isSellable)
    .slice(0, count - 1);

  /** @param {Seat[]} seats */
  function choose(seats) {
    const ids = seatsParam(idsOf(seats));
    if (seats.length === count) return shell.go("exchange", stepParams(old, { showing, seats: ids, ...freshIds() }));

    chosen = seats;
    shell.replaceParams({ seats: ids });
    return show();
  }

  const plan = new HallPlan(hall, {
    look: live.look,
    marks: (seat) => (chosen.includes(seat) ? "to" : ownSeats.includes(seat) ? "from" : ""),
    pick(seat) {
      if (chosen.includes(seat)) choose(chosen.filter((other) => other !== seat));
      else if (isSellable(seat)) choose([...chosen, seat]);
    },
    prices: withOverrides(prices, target.prices),
  });

  const progress = html("div", { class: "acts", role: "status" });
  function show() {
    const suggested =
      chosen.length > 0 ? seatsTogether(chosen, count, hall, isFree) : suggestedSeats(sameSeats, count, hall, isFree);
    const take = messages.takeSeats(seatNames(suggested));
    plan.mark();
    redraw(
      progress,
      html("p", {}, messages.chosenSeats(chosen.length, count), " ", html("b", {}, seatNames(chosen))),
      suggested.length === count &&
        button(take, () => choose(suggested), { class: "main", name: "take", value: idsOf(suggested).join() }),
    );
  }

  const back = shell.link("exchange", stepParams(old, { opening: old.client.opening }));
  section.append(
    html(
      "div",
      { "data-step": "seats" },
      html(
        "header",
        {},
        html("h2", {}, messages.chooseSeats(units.seats(count))),
        html("p", { class: "subject" }, showingSubject(shell, showing)),
        progress,
      ),
      plan.figure,
      html(
        "footer",
        {},
        await oldSummary(old),
        ownSeats.length > 0 && html("p", {}, messages.canKeepSeats),
        html("p", { class: "acts" }, html("a", { class: "button", href: back }, messages.otherShowing)),
      ),
    ),
  );
  plan.reveal(chosen[0] ?? sameSeats[0] ?? hall.seats[0]);
  show();

  return {
    async refresh() {
      if (!(await live.read())) return;

      chosen = chosen.filter(isSellable);
      plan.show();
      show();
    },
  };
}
