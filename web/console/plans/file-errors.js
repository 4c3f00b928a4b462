// @ts-check
// @served-as file-faults.js
// A file's faults, with controls for those that are questions.

import { causeOf } from "./file-causes.js";
import { button, html } from "../widgets/markup.js";
import { money, number, say } from "../localization/localization.js";

/**
 * @typedef {import("./file-causes.js").Fault} Fault
 * @typedef {NonNullable<Fault["candidates"]>[number]} Candidate
 * @typedef {Record<string, string | string[] | undefined>} Answers Fields of `POST /v1/plan-checks`
 * @typedef {{name: string, bytes: string, answers?: Answers}} Upload A file in base64, and what was answered about it
 */

const MOST_SHOWN = 20;

/** @param {Candidate} candidate */
function labelOf({ field, value, label }) {
  if (field === "plan_columns" && value.endsWith("=none")) return say("None of them", "없음");
  const korean = { major: "적힌 그대로 (50은 50원)", minor: "센트 (5000은 50유로)", hundreds: "백 단위 (270은 27,000)", thousands: "천 단위 (27은 27,000)", "ten-thousands": "만 단위 (2.7은 27,000)" };
  return field === "unit" ? say(label, korean[/** @type {keyof typeof korean} */ (value)]) : label;
}

/** Several columns of prices are ticket types. @param {Candidate[]} candidates @param {(columns: string[]) => unknown} choose */
function priceColumns(candidates, choose) {
  const ticked = () => boxes.filter(({ checked }) => checked).map(({ value }) => value);
  const use = button(say("Use these prices", "이 가격 쓰기"), () => choose(ticked()), { name: "use-columns", disabled: true });
  /** @type {HTMLInputElement[]} */
  const boxes = candidates.map(({ value }) => html("input", { type: "checkbox", value, onchange: () => { use.disabled = ticked().length === 0; } }));
  return [...boxes.map((box, at) => html("label", {}, box, " ", candidates[at].label)), use];
}

/** @param {Fault} fault @param {Answers} answers @param {(answers: Answers) => unknown} retry */
function controls({ candidates = [], readings = [] }, answers, retry) {
  const answer = (/** @type {Answers} */ more) => retry({ ...answers, ...more });
  if (candidates[0]?.field === "price_columns") return priceColumns(candidates, (columns) => answer({ price_columns: columns }));
  const choose = (/** @type {Candidate} */ { field, value }) =>
    answer({ [field]: field === "plan_columns" ? [...answers.plan_columns ?? [], value] : value });
  return [
    ...readings.map(({ decimal, price }) => button(money(price), () => answer({ decimal }), { value: decimal })),
    ...candidates.map((candidate) => button(labelOf(candidate), () => choose(candidate), { value: candidate.value })),
  ];
}

/** @param {string} name The file's @param {Fault} fault */
export const faultText = (name, fault) =>
  `${name}${fault.line ? say(`, line ${fault.line}`, ` ${fault.line}번째 줄`) : ""}: ${causeOf(fault)}${fault.path && fault.path !== "." ? ` (${fault.path})` : ""}`;

/** @param {Fault[]} faults */
export const isQuestion = (faults) => faults.some(({ candidates, readings }) => candidates ?? readings);

/**
 * @param {{name: string, answers?: Answers}} file
 * @param {Fault[]} faults
 * @param {(answers: Answers) => unknown} retry Checks the file again with these answers
 */
export function faultList({ name, answers = {} }, faults, retry) {
  const item = (/** @type {Fault} */ fault) => html("li", {}, faultText(name, fault),
    isQuestion([fault]) && html("p", { class: "acts answers" }, controls(fault, answers, retry)));
  const more = number(faults.length - MOST_SHOWN);
  return html("ul", { class: "fault" }, faults.slice(0, MOST_SHOWN).map(item),
    faults.length > MOST_SHOWN && html("li", {}, say(`and ${more} more`, `외 ${more}건`)),
    Object.keys(answers).length > 0 && html("li", { class: "answers" }, button(say("Choose again", "처음부터 다시 고르기"), () => retry({}), { name: "choose-again" })));
}

/** What was not used of a table. @param {{lines: number[], columns?: string[]}} [ignored] */
export function ignoredText({ lines, columns = [] } = { lines: [] }) {
  const some = (/** @type {(string | number)[]} */ all) => all.slice(0, MOST_SHOWN).join(", ") + (all.length > MOST_SHOWN ? ", …" : "");
  return [
    lines.length > 0 && say(`line${lines.length > 1 ? "s" : ""} ${some(lines)}`, `${some(lines)}번째 줄`),
    columns.length > 0 && say(`column${columns.length > 1 ? "s" : ""} ${some(columns)}`, `${some(columns)} 칸`),
  ].filter(Boolean).join("; ");
}
