// @ts-check
// The step "rules": the policy and its later phases.

import { appliesTo } from "./draft.js";
import { read } from "../widgets/edits.js";
import { html } from "../widgets/markup.js";
import { phasesEditor, phasesTitle } from "../rules/phases-editor.js";
import { disableInactive } from "../rules/policy.js";
import { furtherRules, mainRules, protectiveRules } from "../rules/rule-meanings.js";
import { say } from "../localization/localization.js";

/** @typedef {import("./draft.js").Work} Work */
/** @typedef {import("../rules/rule-meanings.js").Rule} Rule */

/** @param {Work} work @param {Rule} rule */
function line({ draft: { policy }, changed }, { name, says, means, range, unit = 1, values, isList }) {
  const control = html("input", range ? { name, type: "number", min: range[0], max: range[1], value: policy[name] === null ? "" : policy[name] / unit }
    : isList ? { name, "data-list": true, value: policy[name].join(", "), autocapitalize: "none" }
      : { name, type: "checkbox", "data-values": values?.join(" "), checked: policy[name] === (values?.[1] ?? true) });
  control.addEventListener("input", () => {
    policy[name] = range && control.value !== "" ? control.valueAsNumber * unit : read(control);
    changed();
  });
  return html("li", {}, html("label", {}, control, html("span", {}, says)), html("small", {}, means));
}

/** @param {Work} work */
export function rulesStep(work) {
  const { draft } = work;
  const list = (/** @type {Rule[]} */ rules) => html("ul", { class: "rules" }, rules.filter(appliesTo(draft)).map((rule) => line(work, rule)));
  const follow = () => disableInactive(rules, draft.policy);
  /** @type {HTMLElement} */
  const rules = html("div", { class: "step", oninput: follow }, list(mainRules()),
    html("details", {}, html("summary", {}, say("Scripts, resellers and returned seats", "매크로, 암표, 취소표")), list(protectiveRules())),
    html("details", {}, html("summary", {}, say("More rules", "그 밖의 규칙")), list(furtherRules())));
  follow();
  return [html("h2", {}, say("Who may buy, and how?", "누가, 어떻게 살 수 있나요?")), rules,
    html("h3", {}, phasesTitle()), phasesEditor(work, draft.phases, !draft.isRoomOnly)];
}
