// @ts-check
// The third step of an exchange: holds the new seats, shows the one amount that changes hands, and asks for the method.
// The URL has the ids of the hold and the new booking, so a request that is repeated after a reload counts once.

import { oldSummary, onlineNotice, replaceStep, stepParams, ticketSummary } from "./exchange-frame.js";
import { isRefusal, requestExchange } from "./exchange-request.js";
import { carriedTicketTypes } from "./seat-choice.js";
import { askedSeats, freshIds, isBookedShowing } from "./seat-step.js";
import {
  askedSettlement,
  creditOf,
  differenceOf,
  reversalText,
  settlementParams,
  settlementText,
} from "./settlement.js";
import { methodChoices } from "../bookings/payment-method.js";
import { fareForm } from "../hall/fare-form.js";
import { currencyOf, withOverrides } from "../prices/fares.js";
import { ApiError, errorMessage, ignoreApiError } from "../shell/api-client.js";
import { isUnanswered } from "../shell/late-outcome.js";
import { otherVenueWarning } from "../showings/showing-label.js";
import { button, form, html, redraw } from "../widgets/markup.js";
import { messages } from "./messages/exchange.messages.js";

/**
 * @import { Located } from "./exchange-bookings.js"
 * @import { Method } from "../bookings/payment-method.js"
 * @import { PriceList } from "../prices/fares.js"
 * @import { Settlement } from "./settlement.js"
 * @import { Schemas, Shell, Showing } from "../shell/shell.js"
 */

/** @param {{ticket_type?: string | null}[]} places */
const typesOf = (places) => JSON.stringify(places.map(({ ticket_type: type }) => type ?? "").sort());

/** Holds the seats in the URL that the guest does not have yet. After a reload, that returns the hold's current state.
 * @param {Shell} shell @param {Located} old @param {string} showing @param {string} hold @param {PriceList} prices
 * @returns {Promise<{kept: Located["booking"]["places"], held: Schemas["HoldDocument"] | null}>} */
async function holdSeats(shell, old, showing, hold, prices) {
  const { places } = old.booking;
  const asked = askedSeats(shell);
  const kept = isBookedShowing(shell, old, showing) ? places.filter(({ seat }) => asked.includes(seat)) : [];
  const seats = asked.filter((id) => !kept.some(({ seat }) => seat === id));
  if (seats.length === 0) return { kept, held: null };

  const given = places.filter((place) => !kept.includes(place));
  const body = { showing, seats, ticket_types: carriedTicketTypes(given, seats, prices) };
  return { kept, held: await shell.selected.command("PUT", `/holds/${hold}`, body) };
}

/** The buttons that state the method and record the exchange. An even exchange moves no money, so it has only one.
 * @param {boolean} isEven @param {boolean} disabled @param {(method?: Method) => unknown} record */
const methodButtons = (isEven, disabled, record) =>
  isEven
    ? button(messages.exchangeEven, () => record(), { class: "main", name: "method", value: "even", disabled })
    : [
        html("p", {}, messages.methodQuestion),
        methodChoices().map(([value, text]) =>
          button(text, () => record(value), { class: "main", name: "method", value, disabled }),
        ),
      ];

/** Shows the step that follows from a failed request.
 * @param {Shell} shell @param {Located} old @param {Settlement} settlement @param {ApiError} error */
function showFailure(shell, old, settlement, error) {
  if (!isRefusal(error)) {
    // The next step says that the exchange is unconfirmed, and the shell reports an outage for as long as it lasts.
    if (!isUnanswered(error)) shell.tell(errorMessage(error), true);
    return void shell.mount();
  }

  if (error.document.exchanged_for ?? error.document.unfinished_exchange)
    return replaceStep(shell, old, { undone: 1, ...settlementParams(settlement) });

  shell.tell([messages.notExchanged, errorMessage(error), reversalText(settlement)].join(" "), true);
  return replaceStep(shell, old, { showing: shell.asked.get("showing") });
}

/** @param {HTMLElement} section @param {Shell} shell @param {Located} old @param {Showing} target
 * @param {{hold: string, booking: string}} ids */
export async function mountPaymentStep(section, shell, old, target, ids) {
  const { selected } = shell;
  const { showing } = target;
  const { hall, prices: planPrices } = await selected.plan(target.plan);
  const prices = withOverrides(planPrices, target.prices);
  const credit = creditOf(old.booking);
  if (credit.some(({ currency }) => currency !== currencyOf(prices))) {
    shell.tell(messages.otherCurrency, true);
    return replaceStep(shell, old, { opening: old.client.opening });
  }

  const holding = await holdSeats(shell, old, showing, ids.hold, prices).catch((error) => {
    if (!(error instanceof ApiError && isRefusal(error))) throw error;
    shell.tell(errorMessage(error), true);
  });
  const held = holding?.held;
  const unconfirmed = shell.asked.has("sent") && settlementText(askedSettlement(shell) ?? {});
  /** Releasing the hold would undo an exchange that the server may have begun. */
  let mayHaveBegun = shell.asked.has("sent");

  /** A change of language mounts the same step again, and keeps the hold. */
  function leave() {
    if (mayHaveBegun || held?.state !== "live" || new URLSearchParams(location.search).get("hold") === ids.hold) return;
    // If this fails, the hold expires by itself.
    void selected.command("DELETE", `/holds/${ids.hold}`).catch(ignoreApiError);
  }

  if (!section.isConnected) return { leave };
  if (!holding || (held?.state === "booked" && held.booking !== ids.booking))
    return replaceStep(shell, old, { showing });
  if (held && !["live", "booked"].includes(held.state))
    return replaceStep(shell, old, { ...Object.fromEntries(shell.asked), ...freshIds() });

  const places = [...holding.kept, ...(held?.places ?? [])];
  const amount = html("h2", { class: "amount", "aria-live": "polite" });
  const choices = html("div", { class: "choices", role: "group", "aria-label": messages.methodQuestion });
  const fares = fareForm(prices, hall.seatsOf(askedSeats(shell)), {
    places,
    amountHeading: messages.newPrice,
    entered: shell.asked.get("fares"),
    onChange() {
      shell.replaceParams({ fares: fares.entered() });
      show();
    },
  });
  // The second half of a double tap can land anywhere on this step, so no single tap may record the exchange.
  const agreed = html("input", { type: "checkbox", name: "agreed", onchange: show });
  const agreement = html("label", { class: "tick" }, agreed, messages.guestAgrees);
  const controls = html("fieldset", {}, fares.element, agreement, choices);
  const paymentForm = form({}, () => {}, controls);
  const difference = () => differenceOf(Object.values(fares.paid() ?? {}), credit);

  function show() {
    redraw(amount, fares.isValid() ? settlementText({ difference: difference() }) : "?");
    redraw(choices, methodButtons(fares.isValid() && !difference()?.amount, !agreed.checked, record));
  }

  /** @param {Method} [method] */
  async function record(method) {
    if (!paymentForm.reportValidity()) return;

    const settlement = { difference: difference(), method };
    const order = {
      hold: held ? ids.hold : undefined,
      keep: holding?.kept.map(({ seat }) => seat),
      ticket_types: fares.changedTypes(),
      paid: fares.paid(),
      difference: settlement.difference,
      payment_reference: shell.me.name,
    };
    shell.tell("");
    shell.replaceParams({ sent: 1, ...settlementParams(settlement) });
    controls.disabled = true;
    mayHaveBegun = true;

    try {
      await requestExchange(shell, old, { opening: selected.opening, booking: ids.booking }, order, method);
      if (section.isConnected) void shell.mount();
    } catch (error) {
      if (!(error instanceof ApiError && section.isConnected)) throw error;
      mayHaveBegun = !isRefusal(error);
      showFailure(shell, old, settlement, error);
    }
  }

  const wasFree = old.booking.amount?.amount === 0;
  const notes = [
    !wasFree && old.booking.due && messages.wasUnpaid,
    typesOf(places) !== typesOf(old.booking.places) && html("b", {}, messages.typesDiffer),
    messages.leavesMemberTickets,
    messages.listedInAudit,
  ];
  const back = shell.link("exchange", stepParams(old, { showing }));

  show();
  section.append(
    html(
      "div",
      { "data-step": "payment" },
      unconfirmed && html("p", { class: "alarm" }, messages.unconfirmed(unconfirmed)),
      onlineNotice(old),
      amount,
      wasFree && places.some(({ price }) => price?.amount) && html("p", { class: "online" }, messages.wasFree),
      otherVenueWarning(shell, showing),
      await oldSummary(old),
      await ticketSummary(messages.newSeats, selected, { showing, places: fares.element ? [] : places }),
      paymentForm,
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
