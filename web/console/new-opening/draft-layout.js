// @ts-check
// The form of a hall that is made from rows and seats per row.

import { choice } from "../widgets/draft-fields.js";
import { MOST_ROWS, MOST_SEATS, planOf } from "../plans/hall-layout.js";
import { kindNames } from "../plans/hall-preview.js";
import { button, field, html } from "../widgets/markup.js";
import { say } from "../localization/localization.js";

/** @typedef {import("./draft.js").DraftHall} DraftHall */
/** @typedef {import("../plans/hall-layout.js").Layout} Layout */

const MOST_CATEGORIES = 12;

/**
 * Makes the hall's plan again. A layout with a problem leaves the last good plan in the preview.
 * Prices follow a category that is renamed, and go with categories and seats that are removed.
 * @param {Pick<DraftHall, "plan" | "amounts" | "seatAmounts" | "types">} hall @param {Layout} layout
 */
export function rebuild(hall, layout) {
  const { plan } = planOf(layout);
  if (!plan) return;
  const names = plan.seating.categories.map(({ name }) => name);
  const renamed = (/** @type {Map<string, string>} */ amounts) => new Map(layout.categories.flatMap(({ priced = "" }, at) => {
    const amount = amounts.get(priced);
    return amount === undefined ? [] : [[names[at], amount]];
  }));
  for (const owner of [hall, ...hall.types]) owner.amounts = renamed(owner.amounts);
  layout.categories.forEach((category, at) => { category.priced = names[at]; });
  const ids = new Set(plan.seating.zones[0].rows.flatMap(({ seats }) => seats.map((seat) => seat.seat_guid)));
  hall.seatAmounts = new Map([...hall.seatAmounts].filter(([id]) => ids.has(id)));
  hall.plan = plan;
}

/** @param {import("./draft.js").Work} work @param {DraftHall} hall @param {Layout} layout */
export function layoutForm(work, hall, layout) {
  const after = (/** @type {() => unknown} */ change, show = work.again) => { change(); rebuild(hall, layout); show(); };
  /** @param {string} label @param {Record<string, any>} owner @param {string} key @param {import("../widgets/markup.js").Attributes} [attributes] */
  const text = (label, owner, key, attributes) => field(label, html("input", {
    name: key, value: owner[key], size: 12, maxlength: 500, autocomplete: "off", ...attributes,
    oninput: ({ target }) => after(() => { owner[key] = target.value; }, work.changed),
  }));
  const example = (/** @type {string} */ lettered, /** @type {string} */ numbered) => say("e.g. ", "예: ") + (layout.naming === "numbers" ? numbered : lettered);
  const namings = [["letters", "A, B, C"], ["without-i-o", say("A, B, C without I and O", "A, B, C (I, O 제외)")], ["numbers", "1, 2, 3"]];
  const seats = { placeholder: example("A1, A3-4", "1:1, 1:3-4") };
  const [wheelchair, ...otherKinds] = kindNames().map(([kind, name]) => text(name, layout.kinds, kind, seats));
  const category = (/** @type {Layout["categories"][number]} */ one, /** @type {number} */ at) => html("div", { class: "fields", "data-category": at },
    text(at === 0 ? say("Category of all other seats", "기본 등급") : say("Category", "등급"), one, "name", { name: "category", maxlength: 60 }),
    at > 0 && [text(say("Its rows or seats", "해당 열 또는 좌석"), one, "seats", { name: "category-seats", placeholder: example("A-C, D3-8", "1-3, 4:3-8") }),
      button(say("Remove", "삭제"), () => after(() => layout.categories.splice(at, 1)))]);
  return html("div", { class: "layout" },
    html("div", { class: "fields" }, text(say("The hall’s name", "상영관 이름"), layout, "name", { name: "hall-name", maxlength: 100 }),
      text(say("Rows", "열 수"), layout, "rows", { type: "number", min: 1, max: MOST_ROWS }),
      text(say("Seats per row", "한 열의 좌석 수"), layout, "seats", { name: "per-row", type: "number", min: 1, max: MOST_SEATS }),
      field(say("Row names", "열 이름"), choice("naming", namings, layout.naming, (naming) => after(() => Object.assign(layout, { naming }))))),
    html("div", { class: "fields" },
      text(say("Aisles after seats", "세로 통로 (이 번호 다음)"), layout, "aisles", { placeholder: example("3, 9", "3, 9") }),
      text(say("Aisles behind rows", "가로 통로 (이 열 뒤)"), layout, "crossAisles", { placeholder: example("E", "5") }),
      text(say("Gaps without a seat", "좌석이 없는 자리"), layout, "gaps", seats), wheelchair),
    layout.categories.map(category),
    html("p", {}, button(say("Add a category", "등급 추가"), () => after(() => layout.categories.push({ name: "", seats: "" })),
      { name: "add-category", disabled: layout.categories.length >= MOST_CATEGORIES })),
    html("details", { open: layout.skipsGaps || kindNames().slice(1).some(([kind]) => layout.kinds[kind]) },
      html("summary", {}, say("Numbering and other special seats", "좌석 번호와 그 밖의 특별 좌석")),
      html("div", { class: "fields" }, otherKinds),
      html("label", { class: "tick" },
        html("input", { type: "checkbox", name: "skips-gaps", checked: layout.skipsGaps, onchange: ({ target }) => after(() => { layout.skipsGaps = target.checked; }, work.changed) }),
        say("Number the seats without counting gaps", "좌석이 없는 자리는 세지 않고 번호 매기기"))),
    html("div", { class: "fault", role: "status" }, work.live(() => planOf(layout).problem)));
}
