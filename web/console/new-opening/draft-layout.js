// @ts-check
// The form that defines a hall by its number of rows and seats per row.

import { selectInput } from "../widgets/draft-fields.js";
import { MOST_ROWS, MOST_SEATS, buildPlan } from "../plans/hall-layout.js";
import { kindNames } from "../plans/hall-preview.js";
import { button, field, html } from "../widgets/markup.js";
import { messages } from "./messages/new-opening.messages.js";

/** @typedef {import("./draft.js").DraftHall} DraftHall */
/** @typedef {import("../plans/hall-layout.js").Layout} Layout */

const MAX_CATEGORIES = 12;

/**
 * Rebuilds the hall's plan from its layout. If the layout is invalid, the preview keeps the last valid plan. A renamed
 * category keeps its prices; the prices of removed categories and seats are dropped.
 * @param {Pick<DraftHall, "plan" | "amounts" | "seatAmounts" | "types" | "outOfService" | "shown">} hall @param {Layout} layout
 */
export function rebuildPlan(hall, layout) {
  const { plan } = buildPlan(layout);
  if (!plan) return;
  const names = plan.seating.categories.map(({ name }) => name);
  const renamed = (/** @type {Map<string, string>} */ amounts) =>
    new Map(
      layout.categories.flatMap(({ priced = "" }, index) => {
        const amount = amounts.get(priced);
        return amount === undefined ? [] : [[names[index], amount]];
      }),
    );
  for (const owner of [hall, ...hall.types]) owner.amounts = renamed(owner.amounts);
  layout.categories.forEach((category, index) => {
    category.priced = names[index];
  });
  const ids = new Set(plan.seating.zones[0].rows.flatMap(({ seats }) => seats.map((seat) => seat.seat_guid)));
  hall.seatAmounts = new Map([...hall.seatAmounts].filter(([id]) => ids.has(id)));
  for (const id of Object.keys(hall.outOfService ?? {})) if (!ids.has(id)) delete hall.outOfService?.[id];
  if (hall.shown && hall.plan && hall.plan.seating.name !== plan.seating.name) hall.shown.hall_name = undefined;
  hall.plan = plan;
}

/** @param {import("./draft.js").StepContext} context @param {DraftHall} hall @param {Layout} layout */
export function layoutForm(context, hall, layout) {
  const applyChange = (/** @type {() => unknown} */ change, show = context.again) => {
    change();
    rebuildPlan(hall, layout);
    show();
  };
  /** @param {string} label @param {Record<string, any>} owner @param {string} key @param {import("../widgets/markup.js").Attributes} [attributes] */
  const textField = (label, owner, key, attributes) =>
    field(
      label,
      html("input", {
        name: key,
        value: owner[key],
        size: 12,
        maxlength: 500,
        autocomplete: "off",
        ...attributes,
        oninput: ({ target }) =>
          applyChange(() => {
            owner[key] = target.value;
          }, context.changed),
      }),
    );
  const example = (/** @type {string} */ lettered, /** @type {string} */ numbered) =>
    messages.examplePrefix + (layout.naming === "numbers" ? numbered : lettered);
  const namings = [
    ["letters", "A, B, C"],
    ["without-i-o", messages.lettersWithoutIO],
    ["numbers", "1, 2, 3"],
  ];
  const seats = { placeholder: example("A1, A3-4", "1:1, 1:3-4") };
  const [wheelchair, ...otherKinds] = kindNames().map(([kind, name]) => textField(name, layout.kinds, kind, seats));
  const categoryFields = (/** @type {Layout["categories"][number]} */ entry, /** @type {number} */ index) =>
    html(
      "div",
      { class: "fields", "data-category": index },
      textField(index === 0 ? messages.defaultCategory : messages.category, entry, "name", {
        name: "category",
        maxlength: 60,
      }),
      index > 0 && [
        textField(messages.categorySeats, entry, "seats", {
          name: "category-seats",
          placeholder: example("A-C, D3-8", "1-3, 4:3-8"),
        }),
        button(messages.remove, () => applyChange(() => layout.categories.splice(index, 1))),
      ],
    );
  return html(
    "div",
    { class: "layout" },
    html(
      "div",
      { class: "fields" },
      textField(messages.hallName, layout, "name", { name: "hall-name", maxlength: 100 }),
      textField(messages.rows, layout, "rows", { type: "number", min: 1, max: MOST_ROWS }),
      textField(messages.seatsPerRow, layout, "seats", { name: "per-row", type: "number", min: 1, max: MOST_SEATS }),
      field(
        messages.rowNames,
        selectInput("naming", namings, layout.naming, (naming) => applyChange(() => Object.assign(layout, { naming }))),
      ),
    ),
    html(
      "div",
      { class: "fields" },
      textField(messages.aislesAfterSeats, layout, "aisles", { placeholder: example("3, 9", "3, 9") }),
      textField(messages.aislesBehindRows, layout, "crossAisles", { placeholder: example("E", "5") }),
      textField(messages.gaps, layout, "gaps", seats),
      wheelchair,
    ),
    layout.categories.map(categoryFields),
    html(
      "p",
      {},
      button(messages.addCategory, () => applyChange(() => layout.categories.push({ name: "", seats: "" })), {
        name: "add-category",
        disabled: layout.categories.length >= MAX_CATEGORIES,
      }),
    ),
    html(
      "details",
      {
        open:
          layout.skipsGaps ||
          kindNames()
            .slice(1)
            .some(([kind]) => layout.kinds[kind]),
      },
      html("summary", {}, messages.numberingOptions),
      html("div", { class: "fields" }, otherKinds),
      html(
        "label",
        { class: "tick" },
        html("input", {
          type: "checkbox",
          name: "skips-gaps",
          checked: layout.skipsGaps,
          onchange: ({ target }) =>
            applyChange(() => {
              layout.skipsGaps = target.checked;
            }, context.changed),
        }),
        messages.skipGaps,
      ),
    ),
    html(
      "div",
      { class: "fault", role: "status" },
      context.live(() => buildPlan(layout).problem),
    ),
  );
}
