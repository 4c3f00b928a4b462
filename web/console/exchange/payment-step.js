// @ts-check
// The third step of an exchange: holds the new seats, shows the one amount that changes hands, and asks for the method.

import { methodButtons, oldSummary, onlineNotice, replaceStep, stepParams, ticketSummary } from "./exchange-frame.js";
import { newExchange, record } from "./last-step.js";
import { carriedTicketTypes } from "./seat-choice.js";
import { askedSeats } from "./seat-step.js";
import { balanceOf, creditOf, pricesOf } from "./settlement.js";
import { balanceText } from "./settlement-text.js";
import { referenceOf } from "../bookings/booking-actions.js";
import { withOverrides } from "../prices/fares.js";
import { ApiError, errorMessage, ignoreApiError } from "../shell/api-client.js";
import { otherVenueWarning } from "../showings/showing-label.js";
import { html } from "../widgets/markup.js";
import { uuid } from "../../shared/digest.js";
import { messages } from "./messages/exchange.messages.js";

/**
 * @import { Located } from "./exchange-bookings.js"
 * @import { Schemas, Shell, Showing } from "../shell/shell.js"
 */

/** @param {{ticket_type?: string | null}[]} places */
const typesOf = (places) => JSON.stringify(places.map(({ ticket_type: type }) => type ?? "").sort());

/** Holds the seats in the URL. After a reload, that returns the hold's current state. Returns null if they are refused.
 * @param {Shell} shell @param {Located} old @param {Showing} target @param {string} hold
 * @returns {Promise<Schemas["HoldDocument"] | null>} */
async function holdSeats(shell, { client, booking }, target, hold) {
  const { selected } = shell;
  const seats = askedSeats(shell);
  const prices = withOverrides((await selected.plan(target.plan)).prices, target.prices);
  const body = { showing: target.showing, seats, ticket_types: carriedTicketTypes(booking.places, seats, prices) };

  try {
    return await selected.command(
      "PUT",
      `/holds/${hold}`,
      body,
      messages.saleReason(referenceOf(booking), client.opening),
    );
  } catch (error) {
    if (!(error instanceof ApiError && [409, 422].includes(error.status))) throw error;
    shell.tell(errorMessage(error), true);
    return null;
  }
}

/** @param {HTMLElement} section @param {Shell} shell @param {Located} old @param {Showing} target @param {string} hold */
export async function mountPaymentStep(section, shell, old, target, hold) {
  const { selected } = shell;
  const { showing } = target;
  const held = await holdSeats(shell, old, target, hold);
  let isRecording = false;

  /** A change of language mounts the same step again, and keeps the hold. */
  function leave() {
    if (isRecording || held?.state !== "live" || new URLSearchParams(location.search).get("hold") === hold) return;
    // If this fails, the hold expires by itself.
    void selected.command("DELETE", `/holds/${hold}`).catch(ignoreApiError);
  }

  if (!section.isConnected) return { leave };
  if (!held || held.state === "booked") return replaceStep(shell, old, { showing });
  if (held.state !== "live") return replaceStep(shell, old, { showing, seats: shell.asked.get("seats"), hold: uuid() });

  const settlement = { price: pricesOf(held.places), credit: creditOf(old.booking) };
  const sale = { opening: selected.opening, showing, hold, booking: uuid() };
  const wasFree = old.booking.amount?.amount === 0;
  const notes = [
    !wasFree && old.booking.due && messages.wasUnpaid,
    typesOf(held.places) !== typesOf(old.booking.places) && html("b", {}, messages.typesDiffer),
    messages.leavesMemberTickets,
    messages.listedInAudit,
  ];
  const back = shell.link("exchange", stepParams(old, { showing }));

  section.append(
    html(
      "div",
      { "data-step": "payment" },
      onlineNotice(old),
      html("h2", { class: "amount" }, balanceText(balanceOf(settlement))),
      wasFree && settlement.price.length > 0 && html("p", { class: "online" }, messages.wasFree),
      otherVenueWarning(shell, showing),
      await ticketSummary(messages.newSeats, selected, held),
      await oldSummary(old),
      methodButtons(settlement, (method) => {
        isRecording = true;
        return record(shell, old, newExchange(shell, old, { sale, settlement, method }));
      }),
      html(
        "ul",
        { class: "notes" },
        notes.map((note) => note && html("li", {}, note)),
      ),
      html("p", { class: "acts" }, html("a", { class: "button", href: back }, messages.otherSeats)),
    ),
  );
  return { leave };
}
