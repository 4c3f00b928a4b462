// @ts-check
// The new-opening wizard's "Rules" step: the policy and its later phases.

import { appliesTo, setPayment } from "./draft.js";
import { readInput } from "../widgets/edits.js";
import { html } from "../widgets/markup.js";
import { phasesEditor, phasesTitle } from "../rules/phases-editor.js";
import { disableInactive } from "../rules/policy.js";
import { furtherRules, mainRules, protectiveRules } from "../rules/rule-meanings.js";
import { messages } from "./messages/new-opening.messages.js";

/** @typedef {import("./draft.js").StepContext} StepContext */
/** @typedef {import("../rules/rule-meanings.js").Rule} Rule */

/** @param {StepContext} context @param {Rule} rule */
function ruleItem(
  { draft, defaults, changed },
  { name, says: label, means: explanation, range, unit = 1, values, isList },
) {
  const { policy } = draft;
  const control = html(
    "input",
    range
      ? { name, type: "number", min: range[0], max: range[1], value: policy[name] === null ? "" : policy[name] / unit }
      : isList
        ? { name, "data-list": true, value: policy[name].join(", "), autocapitalize: "none" }
        : { name, type: "checkbox", "data-values": values?.join(" "), checked: policy[name] === (values?.[1] ?? true) },
  );
  control.addEventListener("input", () => {
    if (name === "max_seats") draft.hasDefaultSeatLimit = false;
    if (name === "payment") {
      setPayment(draft, readInput(control), defaults);
      const cutoff = control.closest(".step")?.querySelector("[name=cancel_until_s]");
      if (cutoff instanceof HTMLInputElement && !policy.cancel_until_s)
        cutoff.value = String(policy.cancel_until_s ?? "");
    } else policy[name] = range && control.value !== "" ? control.valueAsNumber * unit : readInput(control);
    changed();
  });
  return html("li", {}, html("label", {}, control, html("span", {}, label)), html("small", {}, explanation));
}

/** @param {StepContext} context */
export function rulesStep(context) {
  const { draft } = context;
  const list = (/** @type {Rule[]} */ rules) =>
    html(
      "ul",
      { class: "rules" },
      rules.filter(appliesTo(draft)).map((rule) => ruleItem(context, rule)),
    );
  const updateDisabled = () => disableInactive(rules, draft.policy);
  /** @type {HTMLElement} */
  const rules = html(
    "div",
    { class: "step", oninput: updateDisabled },
    list(mainRules()),
    html("details", {}, html("summary", {}, messages.protectiveRules), list(protectiveRules())),
    html("details", {}, html("summary", {}, messages.moreRules), list(furtherRules())),
  );
  updateDisabled();
  return [
    html("h2", {}, messages.rulesTitle),
    rules,
    html("h3", {}, phasesTitle()),
    phasesEditor(context, draft.phases, !draft.isRoomOnly),
  ];
}
