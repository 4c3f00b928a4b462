// @ts-check
// The new-opening wizard's "Prices" step. Prices are typed per category, ticket type and band, or imported from a
// table. Halls that share their prices have one editor.

import { amountInput, parsePrice, invalidAmountMessage } from "../prices/amounts.js";
import { bandsEditor } from "./draft-bands.js";
import { uncertainPricesText } from "./draft-checks.js";
import { placeOf } from "./draft-names.js";
import { applyPriceTable } from "./draft-price-table.js";
import { seatsOf } from "./draft.js";
import { base64, selectInput, currencies, fileInput } from "../widgets/draft-fields.js";
import { ignoredText } from "../plans/file-errors.js";
import { programmeHalls } from "./hall-prices.js";
import { overridesEnteredPrices, showingsByStandard } from "./later-prices.js";
import { setStandard } from "./origin-changes.js";
import { priceTemplateButton } from "../schedule/templates.js";
import { groupBy } from "../widgets/group-by.js";
import { lazyDetails, shortList } from "../widgets/long-lists.js";
import { button, field, html, table } from "../widgets/markup.js";
import { money, number, formatTotals } from "../localization/localization.js";
import { copySheet, sharePrices, sheetOf } from "../prices/price-sheets.js";
import { allAmounts } from "../prices/price-texts.js";
import { formatDay } from "../schedule/programme-days.js";
import { pendingTableFeedback } from "../prices/price-table.js";
import { ticketTypesError, typesEditor } from "../prices/ticket-types.js";
import { messages } from "./messages/new-opening.messages.js";
import { units } from "../localization/messages/units.messages.js";

/** @typedef {import("./draft.js").StepContext} StepContext */
/** @typedef {import("./draft.js").DraftHall} DraftHall */
/** @typedef {import("../prices/price-sheets.js").PriceSheet} PriceSheet */

/** With more price sheets than this, each is collapsed. */
const MAX_EXPANDED_SHEETS = 3;

/** @param {DraftHall[]} halls */
const categoriesOf = (halls) => [...new Set(halls.flatMap((hall) => seatsOf(hall)).map(({ category }) => category))];
/** @param {import("./draft.js").Draft} draft */
const hallsWithSeats = ({ halls }) => halls.filter(({ plan, faults }) => plan && faults.length === 0);

/** Imports a price table. If the table has any error, none of it is applied.
 * @param {StepContext} context @param {DraftHall[]} halls @param {import("./draft.js").Upload} upload */
async function importPriceTable(context, halls, upload) {
  const { pending, ignored } = await applyPriceTable(context, halls, upload);
  // The table may have given the halls separate sheets.
  for (const sheet of new Set(halls.map(sheetOf)))
    Object.assign(sheet, { table: pending, ignoredPrices: ignored?.lines, ignoredPriceColumns: ignored?.columns });
  context.again();
}

/** @param {StepContext} context @param {DraftHall[]} halls */
function priceTableErrors(context, halls) {
  const sheet = sheetOf(halls[0]);
  const file = sheet.table;
  const ignored = ignoredText({ lines: sheet.ignoredPrices ?? [], columns: sheet.ignoredPriceColumns });
  if (!file) return ignored && html("small", {}, messages.ignoredParts(ignored));
  // A missing currency gives the same error on every line, so show it once.
  const faults = file.faults[0]?.cause === "no-currency" ? file.faults.slice(0, 1) : file.faults;
  return html(
    "div",
    { role: "alert" },
    pendingTableFeedback({ ...file, faults }, (upload) => importPriceTable(context, halls, upload)),
    button(messages.discardTable, () => {
      sheet.table = undefined;
      context.again();
    }),
  );
}

/** @param {StepContext} context @param {DraftHall[]} halls @param {string} category */
function categoryRow({ live }, halls, category) {
  const [sheet, name] = [sheetOf(halls[0]), category || messages.noCategory];
  const seats = halls.flatMap((hall) =>
    seatsOf(hall).flatMap((seat) => (seat.category === category ? [{ hall, id: seat.id }] : [])),
  );
  const parsedPrice = () => {
    const text = sheet.amounts.get(category)?.trim() ?? "";
    const price = parsePrice(text, sheet.currency);
    if (price || !text) return price && money(price);
    return html("span", { class: "fault" }, sheet.currency ? invalidAmountMessage() : messages.chooseCurrency);
  };
  const total = () => {
    const standard = parsePrice(sheet.amounts.get(category) ?? "", sheet.currency);
    const own = seats.map(({ hall, id }) => hall.seatAmounts.get(id));
    return formatTotals(own.map((text) => (text === undefined ? standard : parsePrice(text, sheet.currency))));
  };
  const priceInput = amountInput(sheet.amounts, category, { "aria-label": name });
  return [name, priceInput, live(parsedPrice), number(seats.length), live(total)];
}

/** @param {StepContext} context @param {DraftHall[]} halls */
function seatPriceOverrides({ again: rerender }, halls) {
  const { currency } = sheetOf(halls[0]);
  const lines = halls.flatMap((hall) =>
    [...hall.seatAmounts].map(
      ([seat, text]) =>
        `${halls.length > 1 ? `${placeOf(hall)} ` : ""}${seat}: ${formatTotals([parsePrice(text, currency)]) || "?"}`,
    ),
  );
  if (lines.length === 0) return null;
  return html(
    "details",
    {},
    html("summary", {}, messages.individuallyPriced(units.seats(lines.length))),
    html("p", {}, lines.join("; ")),
    button(messages.resetSeatPrices, () => {
      for (const { seatAmounts } of halls) seatAmounts.clear();
      rerender();
    }),
  );
}

/** The controls that choose which halls share the prices of `halls`. A deselected hall keeps a copy of the prices.
 * @param {StepContext} context @param {DraftHall[]} halls */
function sharingControls({ draft, again: rerender }, halls) {
  const all = hallsWithSeats(draft);
  if (all.length === 1) return null;
  const share = (/** @type {DraftHall[]} */ others) => {
    // A hall keeps its per-seat prices unless sharing changes its currency, which would make those amounts wrong.
    for (const hall of others) if (sheetOf(hall).currency !== sheetOf(halls[0]).currency) hall.seatAmounts.clear();
    sharePrices(halls[0], others);
    rerender();
  };
  const checkbox = (/** @type {DraftHall} */ hall) =>
    html("input", {
      type: "checkbox",
      name: "shares-prices",
      value: hall.id,
      checked: halls.includes(hall),
      disabled: halls.length === 1 && hall === halls[0],
      onchange({ target }) {
        if (target.checked) return share([hall]);
        hall.shared = copySheet(sheetOf(hall));
        rerender();
      },
    });
  const [first] = halls;
  first.sharing ??= {};
  return [
    lazyDetails({ class: "sharing" }, first.sharing, messages.hallsWithPrices(units.halls(halls.length)), () =>
      html(
        "div",
        { class: "ticks-inline" },
        all.map((hall) => html("label", {}, checkbox(hall), placeOf(hall))),
      ),
    ),
    halls.length < all.length &&
      html(
        "p",
        {},
        button(messages.shareWithAll(units.halls(all.length)), () => share(all), { name: "share-prices" }),
      ),
  ];
}

/** @param {StepContext} context @param {DraftHall[]} halls */
function uncertainPricesNote({ again: rerender }, halls) {
  const text = uncertainPricesText(halls);
  const confirm = () => {
    for (const hall of halls) hall.priceDoubt = undefined;
    rerender();
  };
  return (
    text && [
      html("p", { class: "fault" }, text),
      html("p", {}, button(messages.confirmPrices, confirm, { name: "confirm-prices" })),
    ]
  );
}

/** The changes of the standard prices that the earlier opening has announced, and which showings they reach.
 * @param {StepContext} context @param {DraftHall[]} halls */
const laterPricesNotes = ({ draft, again: rerender }, halls) =>
  halls.flatMap((hall) => {
    if (!hall.laterPrices?.length) return [];
    const showings = showingsByStandard(hall, draft.showings);
    const isUndecided = overridesEnteredPrices(hall, draft.showings);

    return hall.laterPrices.map((later) => {
      const { length: count } = showings.get(later.prices) ?? [];
      const coversAll = count > 0 && showings.size === 1;
      /** @type {(label: string, name: string, change: () => unknown) => HTMLElement} */
      const choice = (label, name, change) =>
        button(
          label,
          () => {
            change();
            rerender();
          },
          { name },
        );
      const remove = () => (hall.laterPrices = hall.laterPrices?.filter((other) => other !== later));
      const edit = () => {
        setStandard(hall, later.prices);
        hall.laterPrices = hall.laterPrices?.filter(({ from }) => from > later.from);
      };
      const keep = () => (hall.keepsLaterPrices = true);

      return html(
        "div",
        { "data-warning": "later-prices" },
        html(
          "p",
          { class: (coversAll || (isUndecided && count > 0)) && "fault" },
          messages.laterPrices(placeOf(hall), formatDay(later.from), shortList(allAmounts(later.prices))),
        ),
        count > 0 &&
          html("p", {}, coversAll ? messages.laterPricesForAll : messages.laterPricesFor(units.showings(count))),
        html(
          "p",
          { class: "acts offer" },
          coversAll && choice(messages.editLaterPrices, "edit-later-prices", edit),
          isUndecided &&
            count > 0 &&
            showings.has(undefined) &&
            choice(messages.keepLaterPrices, "keep-later-prices", keep),
          choice(messages.removeLaterPrices, "remove-later-prices", remove),
        ),
      );
    });
  });

/** @param {StepContext} context @param {DraftHall[]} halls Halls with one price sheet @param {string} title */
function sheetEditor(context, halls, title) {
  const [sheet, categories, ids] = [sheetOf(halls[0]), categoriesOf(halls), new Set(halls.map(({ id }) => id))];
  const { picker, dropping: dropAttributes } = fileInput(context, "prices", async (file) =>
    importPriceTable(context, halls, { name: file.name, bytes: await base64(file) }),
  );
  const setCurrency = (/** @type {string} */ currency) => {
    sheet.currency = currency;
    return sheet.table ? importPriceTable(context, halls, sheet.table) : context.changed();
  };
  const headers = [messages.category, messages.price, messages.parsedPrice, messages.seats, messages.potentialRevenue];
  const showings = context.draft.showings.filter(({ hall }) => ids.has(hall));
  const bands = html("div", { class: "step", oninput: context.changed });
  const showBands = () => bands.replaceChildren(...bandsEditor(context, sheet, categories, showings));
  const types = typesEditor(sheet.types, categories.filter(Boolean));
  types.addEventListener("input", showBands);
  showBands();
  return html(
    "div",
    { class: "step", "data-hall": halls[0].id, ...dropAttributes },
    html("h3", {}, title),
    uncertainPricesNote(context, halls),
    context.live(() => laterPricesNotes(context, halls)),
    sharingControls(context, halls),
    html(
      "div",
      { class: "fields dropzone" },
      field(messages.currency, selectInput("currency", currencies(sheet.currency), sheet.currency, setCurrency)),
      field(messages.uploadPrices, picker),
      priceTemplateButton(context.shell, () => programmeHalls(halls)),
    ),
    priceTableErrors(context, halls),
    html(
      "div",
      { class: "step", oninput: context.changed },
      table(
        title,
        headers,
        categories.map((category) => categoryRow(context, halls, category)),
      ),
      types,
    ),
    context.live(() => html("p", { class: "fault" }, ticketTypesError(sheet.types, sheet.currency))),
    context.live(() => seatPriceOverrides(context, halls)),
    bands,
  );
}

/** @param {StepContext} context */
export function pricesStep(context) {
  if (context.draft.isRoomOnly) return html("h2", {}, messages.noPricesNeeded);
  const groups = [...groupBy(hallsWithSeats(context.draft), sheetOf).values()];
  const editors = groups.map((halls, index) => {
    const title = shortList(halls.map(placeOf));
    const editor = () => sheetEditor(context, halls, title);
    if (groups.length <= MAX_EXPANDED_SHEETS) return editor();
    halls[0].pricing ??= { isOpen: index === 0 };
    return lazyDetails({ class: "entry" }, halls[0].pricing, title, editor);
  });
  return [html("h2", {}, groups.length > 0 ? messages.pricesTitle : messages.pricesNeedHall), editors];
}
