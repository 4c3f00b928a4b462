// @ts-check
// The step "prices": typed by category and ticket type, or read from a table.

import { amountInput, priceOf, unclearAmount } from "../prices/amounts.js";
import { detailsOf, nameOf, seatsOf, typedPrices } from "./draft.js";
import { base64, choice, currencies, files } from "../widgets/draft-fields.js";
import { faultList, ignoredText } from "../plans/file-errors.js";
import { button, field, html, table } from "../widgets/markup.js";
import { counted, money, number, say, sums } from "../localization/localization.js";
import { typeFault, typesEditor } from "../prices/ticket-types.js";

/** @typedef {import("./draft.js").Work} Work */
/** @typedef {import("./draft.js").DraftHall} DraftHall */

/** A table counts whole or not at all.
 * @param {Work} work @param {DraftHall} hall @param {import("./draft.js").Upload} upload
 */
async function readTable({ shell, again }, hall, upload) {
  // Half-typed ticket types would be refused as a fault of the plan.
  const details = detailsOf(typeFault(hall.types, hall.currency) ? { ...hall, types: [] } : hall);
  const sent = await base64(new Blob([JSON.stringify({ seating: hall.plan?.seating, details })]));
  const asked = { plan: sent, prices: upload.bytes, currency: hall.currency || undefined, ...upload.answers };
  const { plan, faults, ignored_lines: ignored } = await shell.desk.command("POST", "/v1/plan-checks", asked);
  hall.table = faults.length > 0 ? { ...upload, faults } : undefined;
  hall.ignoredPrices = hall.table ? [] : ignored;
  if (!hall.table) {
    const read = typedPrices(plan.details, hall.currency);
    Object.assign(hall, read, read.types.length === 0 && { types: hall.types });
  }
  again();
}

/** @param {Work} work @param {DraftHall} hall */
function tableFaults(work, hall) {
  const file = hall.table;
  const ignored = ignoredText({ lines: hall.ignoredPrices ?? [] });
  if (!file) return ignored && html("small", {}, say(`Ignored as a title, total or footnote: ${ignored}`, `제목, 합계, 주석으로 보고 읽지 않은 부분: ${ignored}`));
  // Every line would say the same.
  const faults = file.faults[0].cause === "no-currency" ? file.faults.slice(0, 1) : file.faults;
  return html("div", { role: "alert" },
    faultList(file, faults, (answers) => readTable(work, hall, { ...file, answers })),
    button(say("Go on without this table", "이 표 없이 계속"), () => { hall.table = undefined; work.again(); }));
}

/** @param {Work} work @param {DraftHall} hall @param {string} category */
function line({ live }, hall, category) {
  const name = category || say("No category", "등급 없음");
  const seats = () => seatsOf(hall).filter((seat) => seat.category === category);
  const understood = () => {
    const text = hall.amounts.get(category)?.trim() ?? "";
    const price = priceOf(text, hall.currency);
    if (price || !text) return price && money(price);
    return html("span", { class: "fault" }, hall.currency ? unclearAmount() : say("In which currency?", "통화를 고르세요"));
  };
  const typed = amountInput(hall.amounts, category, { "aria-label": name });
  return [name, typed, live(understood), number(seats().length), live(() => sums(seats().map(({ amount }) => priceOf(amount, hall.currency))))];
}

/** @param {Work} work @param {DraftHall} hall */
function ownPrices({ again }, { seatAmounts, currency }) {
  if (seatAmounts.size === 0) return null;
  const count = counted(seatAmounts.size, "seat", "석");
  return html("details", {}, html("summary", {}, say(`With a price of their own: ${count}`, `가격을 따로 정한 좌석 ${count}`)),
    html("p", {}, [...seatAmounts].map(([seat, text]) => `${seat}: ${sums([priceOf(text, currency)]) || "?"}`).join("; ")),
    button(say("Give them their category’s", "등급 가격으로 되돌리기"), () => { seatAmounts.clear(); again(); }));
}

/** @param {Work} work @param {DraftHall} hall */
function pricesOf(work, hall) {
  const { picker, dropping } = files(work, "prices", async (file) => readTable(work, hall, { name: file.name, bytes: await base64(file) }));
  const choose = (/** @type {string} */ currency) => {
    hall.currency = currency;
    return hall.table ? readTable(work, hall, hall.table) : work.changed();
  };
  const heads = [say("Category", "등급"), say("Price", "가격"), say("Understood as", "이해한 값"), say("Seats", "좌석"), say("If all are sold", "모두 팔리면")];
  const categories = new Set(seatsOf(hall).map(({ category }) => category));
  return html("div", { class: "step", "data-hall": hall.id, ...dropping }, html("h3", {}, nameOf(hall)),
    html("div", { class: "fields dropzone" }, field(say("Currency", "통화"), choice("currency", currencies(hall.currency), hall.currency, choose)),
      field(say("Type prices below, or drop a table (CSV or xlsx: category or seat, amount)", "아래에 입력하거나 가격표를 넣으세요 (CSV, xlsx: 등급 또는 좌석, 금액)"), picker)),
    tableFaults(work, hall),
    html("div", { class: "step", oninput: work.changed },
      table(nameOf(hall), heads, [...categories].map((category) => line(work, hall, category))), typesEditor(hall.types, [...categories].filter(Boolean))),
    work.live(() => html("p", { class: "fault" }, typeFault(hall.types, hall.currency))), work.live(() => ownPrices(work, hall)));
}

/** @param {Work} work */
export function pricesStep(work) {
  if (work.draft.isRoomOnly) return html("h2", {}, say("A waiting room needs no prices", "대기실에는 가격이 필요 없습니다"));
  const halls = work.draft.halls.filter(({ faults }) => faults.length === 0);
  const title = halls.length > 0 ? say("What does a seat cost?", "좌석 가격은 얼마인가요?") : say("Prices need a hall first", "먼저 상영관이 필요합니다");
  return [html("h2", {}, title), halls.map((hall) => pricesOf(work, hall))];
}
