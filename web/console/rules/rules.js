// @ts-check
// The rules screen, on which an operator changes a published opening's policy, times and halls.

import { roomTaken } from "../monitoring/alarms.js";
import { relayUrl } from "./beacon.js";
import { actionLog } from "../keys/action-log.js";
import { editedValues, patchOf, readInput, syncForm, timeField, titleFields, titleValues } from "../widgets/edits.js";
import { unsentInput } from "../widgets/unsent-input.js";
import { loggedField } from "../widgets/logged-field.js";
import { field, form, html, redraw } from "../widgets/markup.js";
import { phasesForm, phasesTitle } from "./phases-editor.js";
import { planFileFields } from "../plans/plan-files.js";
import { disableInactive, policyErrors, policyPatch } from "./policy.js";
import { allRules } from "./rule-meanings.js";
import { confirmedTimes } from "./sale-times.js";
import { admit } from "../shell/sale-actions.js";
import { number } from "../localization/localization.js";
import { messages } from "./messages/rules.messages.js";

/** @typedef {import("../shell/shell.js").Shell} Shell */

/** The rules that operators typically change during a sale. The others are in a collapsed section. */
const OFTEN_CHANGED_RULES = ["capacity", "admissions_per_minute"];
const ID_INPUT_ATTRIBUTES = {
  required: true,
  pattern: "[a-z0-9][a-z0-9\\-]{0,63}",
  spellcheck: "false",
  autocapitalize: "none",
};

/** @param {string} title @param {Node} content */
const collapsibleSection = (title, content) => html("details", {}, html("summary", {}, title), content);

/** @param {Shell} shell @param {string} path @param {object} patch */
function sendPatch(shell, path, patch) {
  if (Object.keys(patch).length === 0) return shell.tell(messages.nothingChanged, true);
  return shell.send(messages.saved, "PATCH", path, patch);
}

/**
 * The input for one policy rule. It has no bounds, because the server validates the value. It allows fractions, because
 * a duration stored in seconds may not be a whole number of minutes.
 * @param {import("./rule-meanings.js").Rule} rule
 */
function ruleField({ name, isOptional, says: label, means: explanation, range, unit, values, isList }) {
  const kind = range
    ? { type: "number", step: unit ? "any" : 1, required: !isOptional }
    : isList
      ? { "data-list": true, autocapitalize: "none" }
      : { type: "checkbox" };
  const input = html("input", { name, ...kind, "data-unit": unit, "data-values": values?.join(" ") });
  return html("li", {}, html("label", {}, input, " ", html("span", {}, label)), html("small", {}, explanation));
}

/** @param {Shell} shell @param {() => import("./policy.js").Policy} current */
function policyForm(shell, current) {
  const rules = allRules();
  const send = (/** @type {HTMLFormElement} */ submittedForm) => {
    const patch = policyPatch(current(), editedValues(submittedForm));
    const [error] = policyErrors({ ...current(), ...patch });
    return error ? shell.tell(error, true) : sendPatch(shell, "/policy", patch);
  };
  const list = (/** @type {boolean} */ isOftenChanged) =>
    html(
      "ul",
      { class: "rules" },
      rules.filter(({ name }) => OFTEN_CHANGED_RULES.includes(name) === isOftenChanged).map(ruleField),
    );
  return form(
    { id: "policy" },
    send,
    list(true),
    collapsibleSection(messages.allRules, list(false)),
    html("button", { class: "main" }, messages.saveRules),
  );
}

/** @param {Shell} shell */
function admitForm(shell) {
  const count = html("input", { name: "count", type: "number", min: 1, max: 4_096, value: 10, required: true });
  return form(
    { id: "admit", class: "fields" },
    () => admit(shell, readInput(count)),
    field(messages.admitCount, count),
    html("button", {}, messages.admitVisitors),
  );
}

/** @param {Shell} shell */
const timesForm = (shell) =>
  form(
    { id: "times", class: "fields" },
    async (submittedForm) => {
      const patch = await confirmedTimes(shell, patchOf(submittedForm, shell.status));
      if (patch) await sendPatch(shell, "", patch);
    },
    titleFields(shell.status),
    field(messages.poster, html("input", { name: "poster", type: "url", placeholder: "https://" }), "wide"),
    timeField(messages.saleOpens, "opens_at", shell.zone),
    timeField(messages.queueCloses, "drains_at", shell.zone, false),
    timeField(messages.saleEnds, "closes_at", shell.zone),
    html("button", {}, messages.saveChanges),
  );

/** @param {Shell} shell */
function planForm(shell) {
  const [name, files] = [html("input", { name: "plan", ...ID_INPUT_ATTRIBUTES }), planFileFields(shell)];
  const add = async (/** @type {HTMLFormElement} */ submittedForm) => {
    if (await shell.send(messages.planAdded, "PUT", `/plans/${name.value}`, await files.read())) submittedForm.reset();
  };
  return form(
    { id: "plan", class: "fields" },
    add,
    field(messages.planShortName, name),
    files.fields,
    html("button", {}, messages.add),
  );
}

/** A form for pasting the beacon round, for a server that cannot fetch it from drand.
 * @param {Shell} shell @param {{source: string, round: number}} beacon */
function beaconForm(shell, { source, round }) {
  const pasted = html("textarea", { name: "round", rows: 4, required: true, spellcheck: "false" });
  const submitRound = () => {
    try {
      return shell.send(messages.beaconSubmitted, "PUT", "/beacon", JSON.parse(pasted.value));
    } catch {
      return shell.tell(messages.invalidJson, true);
    }
  };
  return form(
    { id: "beacon", class: "fields" },
    submitRound,
    html(
      "p",
      {},
      messages.beaconRound(round, source),
      " ",
      html("a", { href: relayUrl(round), target: "_blank", rel: "noreferrer" }, messages.openDrand),
    ),
    field(messages.beaconValue, pasted, "wide"),
    html("button", {}, messages.submitBeacon),
  );
}

/** @type {import("../screens.js").Mount} */
export async function mount(section, shell) {
  const unsent = unsentInput(section);
  const [{ beacon }, { policy: initialPolicy }] = await Promise.all([shell.fresh("/draw"), shell.fresh("/policy")]);
  const current = () => shell.watch.policy ?? initialPolicy;
  const [title, policy, phases, times] = [html("h2"), policyForm(shell, current), phasesForm(shell), timesForm(shell)];
  const actionLogArea = html("div", { id: "acts" });
  const updateDisabled = () => disableInactive(policy, { ...current(), ...editedValues(policy) });
  policy.addEventListener("input", updateDisabled);
  const reason = html("input", {
    id: "reason",
    maxlength: 300,
    oninput: ({ target }) => {
      shell.reason = target.value;
    },
  });
  const beaconSection = beacon && collapsibleSection(messages.beaconTitle, beaconForm(shell, beacon));
  section.append(
    html(
      "div",
      {},
      title,
      policy,
      admitForm(shell),
      collapsibleSection(phasesTitle(), phases.node),
      collapsibleSection(messages.detailsTitle, times),
      collapsibleSection(messages.addPlanTitle, planForm(shell)),
      beaconSection,
    ),
    html("div", {}, loggedField(messages.nextActionReason, reason, "wide"), actionLogArea),
  );
  function refresh() {
    const { status } = shell;
    const [taken, capacity] = [roomTaken(status), status.rate.capacity].map(number);
    redraw(title, messages.occupancy(taken, capacity));
    syncForm(policy, current());
    updateDisabled();
    phases.show(current().phases);
    syncForm(times, { poster: null, ...status, ...titleValues(status) });
    if (reason.value !== shell.reason) reason.value = shell.reason;
    if (beaconSection) beaconSection.hidden = !["scheduled", "drawing"].includes(status.state);
    redraw(actionLogArea, actionLog(shell));
  }
  refresh();
  unsent.restore();
  return {
    refresh,
    leave() {
      unsent.keep();
      shell.reason = "";
    },
  };
}
