// @ts-check
// The form that changes prices and ticket types for one showing, for all showings in its hall, or from a first day on.

import { amountInput, amountTexts, parsePrice, parsePrices, invalidAmountMessage } from "../prices/amounts.js";
import { selectInput, currencies } from "../widgets/draft-fields.js";
import { currencyOf, withOverrides, typeTitle } from "../prices/fares.js";
import { field, html } from "../widgets/markup.js";
import { BandChoice, bandChangeTexts, bandChanges, usedBands } from "../prices/band-changes.js";
import { hasSameAmounts } from "../prices/price-texts.js";
import {
  isSameRoom,
  offerToOtherOpenings,
  planPriceChanges,
  rememberChangedBands,
  standardChange,
} from "../prices/standard-prices.js";
import { dayAt, dayOf, zoneOf } from "../programme/day-layout.js";
import { formatDay } from "../schedule/programme-days.js";
import { plannedShowings, sendRequests } from "../schedule/planned-requests.js";
import { standardChangeText } from "../schedule/sale-summary.js";
import { hallFinder, placeName, standardOn, statedHalls } from "../schedule/stated-halls.js";
import { confirmDialog } from "../widgets/dialogs.js";
import { money } from "../localization/localization.js";
import { ticketTypesOf, ticketTypesError, editableTypes, typesEditor } from "../prices/ticket-types.js";
import { messages } from "./messages/showings.messages.js";
import { messages as priceMessages } from "../prices/messages/prices.messages.js";
import { units } from "../localization/messages/units.messages.js";

/**
 * @typedef {import("../shell/shell.js").Showing} Showing
 * @typedef {import("../prices/standard-prices.js").PriceChange} PriceChange
 */

/** @param {Record<string, import("../localization/localization.js").Price>} [prices] */
const formatPrices = (prices = {}) =>
  Object.entries(prices)
    .map(([category, price]) => `${category} ${money(price)}`)
    .join(", ");

/** @param {PriceChange} change @param {string} from */
const asStandardChange = ({ hall, prices }, from) => ({ ...hall, from, before: standardOn(hall, from), after: prices });

/** @param {PriceChange[]} changes @param {string} from @param {number} showingCount */
function confirmStandards(changes, from, showingCount) {
  const next = changes.flatMap(({ hall }) => hall.standard.later?.find((later) => later.from > from)?.from ?? []);
  return confirmDialog({
    title: priceMessages.standardTitle(formatDay(from)),
    lines: [
      ...new Set(changes.map((it) => `${placeName(it.hall)}: ${standardChangeText(asStandardChange(it, from))}`)),
      ...new Set(changes.flatMap(({ bands = [] }) => bandChangeTexts(bands))),
      priceMessages.standardReprices(units.showings(showingCount)),
      next.length > 0 ? priceMessages.standardLastsUntil(formatDay(next[0])) : priceMessages.standardChanges,
    ],
    no: messages.goBack,
    yes: messages.savePrices,
  });
}

/**
 * @param {import("../shell/shell.js").Shell} shell @param {Showing} showing @param {import("../prices/fares.js").PriceList} plan
 * @param {import("../prices/ticket-types.js").EditableTicketType[]} types Edited in place
 * @param {import("../schedule/stated-halls.js").StatedHall} [ownHall] Undefined if it could not be read
 * @returns {import("./change-kinds.js").ChangeKind}
 */
export function priceChange(shell, showing, plan, types, ownHall) {
  const opening = shell.selected;
  const currentPrices = withOverrides(plan, showing.prices);
  const amounts = amountTexts(currentPrices.category_prices);
  const categories = [...new Set(plan.categories.values())].filter(Boolean);
  const showingsInHall = () =>
    shell.showings.filter(
      (other) => other.plan === showing.plan && (!other.cancelled || other.showing === showing.showing),
    );
  const currencySelect = selectInput("currency", currencies(""), "");
  const currency = () => currencyOf(currentPrices) || currencySelect.value;
  const [applyToHall, fromNowOn, resetCheckbox] = ["everywhere", "from-now-on", "reset"].map((name) =>
    html("input", { type: "checkbox", name }),
  );
  const today = dayAt(shell.now(), zoneOf(showing));
  const ownDay = dayOf(showing) > today ? dayOf(showing) : today;
  const ownStandard = ownHall ? standardOn(ownHall, ownDay) : {};
  const hasStandard = showing.price_basis
    ? showing.price_basis === "standard"
    : hasSameAmounts({ ...currentPrices, seat_prices: {} }, { ...ownStandard, seat_prices: {} });
  const firstDay = html("input", {
    type: "date",
    name: "first-day",
    disabled: true,
    min: today,
    max: "9999-12-31",
    value: ownDay,
  });
  const bandChoice = new BandChoice(categories);
  const firstDayField = field(priceMessages.firstDay, firstDay);
  firstDayField.hidden = true;
  const showings = () => (applyToHall.checked ? showingsInHall() : [showing]);
  const hallCount = units.showings(showingsInHall().length);
  const editor = html("div", { class: "fields" });
  const showEditor = () =>
    editor.replaceChildren(
      currencyOf(currentPrices) ? "" : field(messages.currency, currencySelect),
      ...categories.map((category) =>
        field(
          `${category} ${currencyOf(currentPrices) && `(${currencyOf(currentPrices)})`}`,
          amountInput(amounts, category, { "data-category": category }),
        ),
      ),
      typesEditor(types, categories, plan.ticket_types.length > 0),
    );
  showEditor();

  /** A new standard starts from the old one, and not from this showing's band. What staff have typed stays. */
  function proposePrices() {
    const standard = withOverrides(plan, ownStandard);
    if (hasStandard || !ownHall || !currencyOf(standard)) return;

    const [shown, wanted] = fromNowOn.checked ? [currentPrices, standard] : [standard, currentPrices];
    const entered = withOverrides(plan, enteredPrices(showing));
    if (!hasSameAmounts({ ...entered, seat_prices: {} }, { ...shown, seat_prices: {} })) return;

    amounts.clear();
    for (const [category, text] of amountTexts(wanted.category_prices)) amounts.set(category, text);
    types.splice(0, types.length, ...editableTypes(wanted.ticket_types));
    showEditor();
  }

  // A new standard goes by each showing's basis, so it cannot be combined with a choice of showings.
  for (const checkbox of [applyToHall, fromNowOn, resetCheckbox])
    checkbox.addEventListener("input", () => {
      const excluded = checkbox === fromNowOn ? [applyToHall, resetCheckbox] : [fromNowOn];
      if (checkbox.checked) for (const other of excluded) other.checked = false;
      if (fromNowOn.checked === firstDayField.hidden) proposePrices();
      editor.hidden = resetCheckbox.checked;
      firstDayField.hidden = !fromNowOn.checked;
      firstDay.disabled = firstDayField.hidden;
    });

  /** Shows the bands that the first day concerns, and returns what happens to them. */
  function updateBands() {
    const from = firstDay.value;
    const bands =
      fromNowOn.checked && ownHall && from ? usedBands(ownHall, plan, shell.showings, from, shell.now()) : [];
    const standard = {
      before: ownHall ? standardOn(ownHall, from) : {},
      after: withOverrides(plan, pricesFor(showing)),
    };
    bandChoice.update(bands, standard);

    const { typed } = bandChoice;
    return typed ? bandChanges(bands, standard, typed) : [];
  }

  function validationError() {
    if (resetCheckbox.checked) return false;
    if (!currency()) return messages.chooseCurrency;
    const invalid = [...amounts].find(
      ([category, text]) => (text.trim() || category in plan.category_prices) && !parsePrice(text, currency()),
    );
    if (invalid) return `${invalid[0]}: ${invalidAmountMessage()}`;
    if (fromNowOn.checked && firstDay.value < today) return priceMessages.firstDayInvalid;
    return ticketTypesError(types, currency()) || bandChoice.error;
  }

  /** A showing's price overrides. They include only what differs from the plan, so that the other prices follow if the
   * plan is replaced later.
   * @param {Showing} target @returns {import("../prices/fares.js").Prices} */
  function enteredPrices(target) {
    const differing = Object.entries(parsePrices(amounts, currency())).filter(
      ([category, { amount }]) => amount !== plan.category_prices[category]?.amount,
    );
    const [edited, planned] = [types, editableTypes(plan.ticket_types)].map((list) => ticketTypesOf(list, currency()));
    return {
      category_prices: Object.fromEntries(differing),
      seat_prices: target.prices?.seat_prices,
      ticket_types: JSON.stringify(edited) === JSON.stringify(planned) ? [] : edited,
    };
  }

  /** @param {Showing} target */
  const pricesFor = (target) => (resetCheckbox.checked ? ownStandard : enteredPrices(target));

  /** Returns a change for each hall with a chosen showing. @returns {Promise<PriceChange[]>} */
  async function showingChanges() {
    const halls = await statedHalls(opening);
    const hallOf = hallFinder(halls);
    const { category_prices, ticket_types } = withOverrides(plan, pricesFor(showing));
    const prices = { category_prices, ticket_types, seat_prices: plan.seat_prices };
    const isReset = resetCheckbox.checked;

    return halls.flatMap((hall) => {
      const ids = showings().flatMap((target) => (hallOf(target) === hall ? target.showing : []));
      if (ids.length === 0) return [];
      return { hall, prices, showings: ids, price_basis: isReset ? "standard" : "own", resets_seat_prices: isReset };
    });
  }

  /** A new standard also covers the hall's other layouts that have the same prices.
   * @param {string} from @returns {Promise<PriceChange[]>} */
  async function standardChanges(from) {
    const halls = await statedHalls(opening);
    const own = hallFinder(halls)(showing);
    const layouts = halls.filter(
      (hall) => own && isSameRoom(hall, own) && hasSameAmounts(standardOn(hall, from), standardOn(own, from)),
    );
    const { category_prices, ticket_types } = withOverrides(plan, pricesFor(showing));

    return Promise.all(
      layouts.map(async (hall) => {
        const prices = { category_prices, ticket_types, seat_prices: standardOn(hall, from).seat_prices };
        // A showing that has started is no longer upcoming, but may still be on sale.
        const showings = hall === own && hasStandard && dayOf(showing) === from ? [showing.showing] : [];
        return { ...(await standardChange(opening, hall, prices, from, bandChoice.typed)), showings };
      }),
    );
  }

  /** @param {string} reason */
  async function save(reason) {
    updateBands();
    const problem = validationError();
    if (problem) return shell.tell(problem, true);

    const from = fromNowOn.checked ? firstDay.value : null;
    const { typed } = bandChoice;
    const changes = await (from ? standardChanges(from) : showingChanges());
    const requests = await planPriceChanges(shell, opening, changes);
    const standards = from ? changes.map((change) => asStandardChange(change, from)) : [];
    if (requests.length === 0) {
      // Saving a rise again is the way to reach the openings that it left behind.
      if (!(await offerToOtherOpenings(shell, opening, standards, typed))) shell.tell(messages.nothingChanged, true);
      return;
    }

    const { length: count } = plannedShowings(requests).change;
    if (from && !(await confirmStandards(changes, from, count))) return;

    const done = count > 1 ? messages.showingsUpdated(count) : messages.showingUpdated;
    if (!(await sendRequests(shell, opening.opening, requests, done, reason)) || !from) return;

    await rememberChangedBands(opening.opening, changes);
    await offerToOtherOpenings(shell, opening, standards, typed);
  }

  /** Says so if a new standard leaves the showing on the screen as it is. */
  function ownShowingText() {
    if (dayOf(showing) < firstDay.value) return priceMessages.beforeFirstDay;
    return !hasStandard && priceMessages.notAtStandard;
  }

  return {
    name: [messages.pricesKind, messages.pricesKindHint],
    fields: [
      editor,
      html(
        "div",
        { class: "wide" },
        showingsInHall().length > 1 && html("label", { class: "tick" }, applyToHall, messages.applyToHall(hallCount)),
        html("label", { class: "tick" }, resetCheckbox, messages.restoreStandard),
        html("label", { class: "tick" }, fromNowOn, priceMessages.fromFirstDay),
      ),
      firstDayField,
      bandChoice.element,
    ],
    deed: messages.savePrices,
    follows() {
      const changedBands = updateBands();
      if (validationError()) return [validationError()];
      const {
        category_prices: standard,
        seat_prices: seatPrices,
        ticket_types: newTypes,
      } = withOverrides(plan, pricesFor(showing));
      const [count, seatPriceCount] = [units.showings(showings().length), Object.keys(seatPrices).length];
      const priceSignature = (/** @type {Showing} */ { prices }) =>
        JSON.stringify([prices?.category_prices ?? {}, prices?.ticket_types ?? []]);
      const differing = showings().filter((target) => priceSignature(target) !== priceSignature(showing)).length;
      return [
        fromNowOn.checked ? priceMessages.standardEffect(formatDay(firstDay.value)) : messages.pricesEffect(count),
        `${newTypes[0] ? typeTitle(newTypes, newTypes[0].name) : messages.newPrices}: ${formatPrices(standard) || messages.none}`,
        ...newTypes
          .slice(1)
          .map(({ name, category_prices: prices }) => `${typeTitle(newTypes, name)}: ${formatPrices(prices)}`),
        ...bandChangeTexts(changedBands),
        fromNowOn.checked && ownShowingText(),
        differing > 0 && messages.otherPricesReplaced(differing),
        seatPriceCount > 0 && messages.seatPricesKept(seatPriceCount),
        fromNowOn.checked ? priceMessages.standardChanges : messages.standardKept,
        messages.existingPricesKept,
      ];
    },
    save,
  };
}
