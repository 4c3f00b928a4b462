// @ts-check
// The table in which staff choose each seat's ticket type and correct its amount, in a sale or an exchange.

import { amountText, parsePrice, invalidAmountMessage } from "../prices/amounts.js";
import { selectInput } from "../widgets/draft-fields.js";
import { currencyOf, faresOf, typeTitle } from "../prices/fares.js";
import { button, html, redraw, table } from "../widgets/markup.js";
import { formatTotals } from "../localization/localization.js";
import { messages } from "./messages/hall.messages.js";

/**
 * @import { Place, Price } from "../localization/localization.js"
 * @import { PriceList } from "../prices/fares.js"
 * @import { Seat } from "./hall-drawing.js"
 */

/**
 * @param {PriceList} prices @param {Seat} seat @param {URLSearchParams} entered
 * @param {Place} [heldPlace] A held seat keeps the fare that it was held at, even if the showing's prices have changed
 */
function fareRow(prices, seat, entered, heldPlace) {
  const [current, currency] = [faresOf(prices, seat.id), currencyOf(prices)];
  const initialFare = heldPlace ? { type: heldPlace.ticket_type ?? null, price: heldPlace.price ?? null } : current[0];
  const fares = [initialFare, ...current.filter(({ type }) => type !== initialFare.type)];
  const [enteredType, enteredAmount] = entered.getAll(seat.id);

  const paid = html("input", {
    name: "paid",
    size: 7,
    inputmode: "decimal",
    autocomplete: "off",
    required: true,
    value: enteredAmount ?? amountText(initialFare.price),
    "aria-label": messages.amountPaidFor(seat.label),
  });
  const titles = fares.map(({ type }, index) => [String(index), type ? typeTitle(prices.ticket_types, type) : "–"]);
  const selectedIndex = fares.findIndex(({ type }) => type === enteredType);
  const typeSelect = selectInput("type", titles, String(Math.max(selectedIndex, 0)));
  const fare = () => fares[typeSelect.selectedIndex];
  typeSelect.setAttribute("aria-label", messages.ticketTypeOf(seat.label));

  let isWaived = false;
  const waive = () => {
    [paid.value, isWaived] = ["0", true];
  };
  paid.addEventListener("input", () => {
    isWaived = false;
  });
  typeSelect.addEventListener("input", () => {
    if (!isWaived) paid.value = amountText(fare().price);
  });
  return { seat, typeSelect, paid, fare, waive, price: () => parsePrice(paid.value, currency) };
}

/**
 * @param {PriceList} prices @param {Seat[]} seats
 * @param {object} options
 * @param {Place[]} [options.places] The seats that have a fare already
 * @param {(currency: string) => string} options.amountHeading
 * @param {string | null} [options.entered] What an earlier form's `entered` returned
 * @param {() => void} [options.onChange]
 */
export function fareForm(prices, seats, { places = [], amountHeading, entered, onChange }) {
  const [currency, hasTypes] = [currencyOf(prices), prices.ticket_types.length > 0];
  const placeOf = (/** @type {Seat} */ { id }) => places.find(({ seat }) => seat === id);
  const rows = seats.map((seat) => fareRow(prices, seat, new URLSearchParams(entered ?? ""), placeOf(seat)));
  const isValid = () => !currency || rows.every(({ price }) => price());
  const total = html("b", { role: "status" });

  function showTotal() {
    for (const { paid, price } of rows) paid.setCustomValidity(price() ? "" : invalidAmountMessage());
    redraw(total, messages.total, isValid() ? formatTotals(rows.map(({ price }) => price())) : "?");
  }

  function update() {
    showTotal();
    onChange?.();
  }

  function waive() {
    for (const row of rows) row.waive();
    update();
  }

  const columns = (/** @type {import("../widgets/markup.js").Child[]} */ ...[seat, type, paid]) => [
    seat,
    ...(hasTypes ? [type] : []),
    ...(currency ? [paid] : []),
  ];
  const element = html(
    "div",
    { class: "sale", oninput: update },
    table(
      messages.seats,
      columns(messages.seat, messages.ticketType, amountHeading(currency)),
      rows.map((row) => columns(row.seat.label, row.typeSelect, row.paid)),
    ),
    currency && html("p", { class: "acts" }, total, button(messages.complimentary, waive, { name: "complimentary" })),
  );
  showTotal();

  return {
    /** Null if there is nothing to choose. */
    element: currency || hasTypes ? element : null,
    isValid,
    changedTypes: () =>
      Object.fromEntries(
        rows.filter((row) => row.typeSelect.selectedIndex > 0).map(({ seat, fare }) => [seat.id, fare().type]),
      ),
    /** The valid amounts by seat, or nothing in a hall without prices. @returns {Record<string, Price> | undefined} */
    paid: () =>
      currency
        ? Object.fromEntries(rows.map(({ seat, price }) => [seat.id, price()]).filter(([, price]) => price))
        : undefined,
    entered: () =>
      String(
        new URLSearchParams(
          rows.flatMap(({ seat, fare, paid }) => [
            [seat.id, fare().type ?? ""],
            [seat.id, paid.value],
          ]),
        ),
      ),
  };
}
