// @ts-check
// The rules screen, on which an operator changes a published opening's policy, times, halls and showings.

import { relayUrl } from "./beacon.js";
import { whoDidWhat as actionLog } from "../keys/action-log.js";
import {
  changes as editedValues,
  patchOf,
  read as readInput,
  show as syncForm,
  timeField,
  titleFields,
  titlesOf as titleValues,
  venueFields,
} from "../widgets/edits.js";
import { acceptsDuplicates } from "../showings/external-ids.js";
import { loggedField } from "../widgets/logged-field.js";
import { field, form, html, redraw } from "../widgets/markup.js";
import { phasesForm, phasesTitle } from "./phases-editor.js";
import { planFiles as planFileFields } from "../plans/plan-files.js";
import { disableInactive, policyFaults as policyErrors, policyPatch } from "./policy.js";
import { allRules } from "./rule-meanings.js";
import { admit } from "../shell/sale-actions.js";
import { number, say as localize } from "../localization/localization.js";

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
  if (Object.keys(patch).length === 0)
    return shell.tell(localize("Nothing was changed.", "변경된 내용이 없습니다."), true);
  return shell.send(localize("It is changed.", "변경했습니다."), "PATCH", path, patch);
}

/**
 * The input for one policy rule. It has no bounds, because the server validates the value. It allows fractions, because
 * a duration stored in seconds may not be a whole number of minutes.
 * @param {import("./rule-meanings.js").Rule} rule
 */
function ruleField({ name, usual: defaultValue, says: label, means: explanation, range, unit, values, isList }) {
  const kind = range
    ? { type: "number", step: unit ? "any" : 1, required: defaultValue !== null }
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
    collapsibleSection(localize("All rules", "모든 규칙"), list(false)),
    html("button", { class: "main" }, localize("Change the rules", "규칙 변경")),
  );
}

/** @param {Shell} shell */
function admitForm(shell) {
  const count = html("input", { name: "count", type: "number", min: 1, max: 4_096, value: 10, required: true });
  return form(
    { id: "admit", class: "fields" },
    () => admit(shell, readInput(count)),
    field(localize("People, right now", "지금 바로 입장할 인원"), count),
    html("button", {}, localize("Let them in", "입장시키기")),
  );
}

/** @param {Shell} shell */
const timesForm = (shell) =>
  form(
    { id: "times", class: "fields" },
    (submittedForm) => sendPatch(shell, "", patchOf(submittedForm, shell.status)),
    titleFields(shell.status),
    field(
      localize("The poster's address (optional)", "포스터 이미지 주소 (선택)"),
      html("input", { name: "poster", type: "url", placeholder: "https://" }),
      "wide",
    ),
    timeField(localize("Tickets open", "티켓 오픈"), "opens_at", shell.zone),
    timeField(localize("The line closes, if earlier", "대기열 마감, 비우면 종료 때"), "drains_at", shell.zone, false),
    timeField(localize("The sale ends", "판매 종료"), "closes_at", shell.zone),
    html("button", {}, localize("Change", "변경")),
  );

/** @param {Shell} shell @param {HTMLInputElement} plan */
function showingForm(shell, plan) {
  const [id, title] = [
    html("input", { name: "showing", ...ID_INPUT_ATTRIBUTES }),
    html("input", { name: "title", required: true, maxlength: 200 }),
  ];
  const add = async (/** @type {HTMLFormElement} */ submittedForm) => {
    const details = Object.fromEntries(
      ["starts_at", "ends_at", "venue", "region", "external_id"].map((name) => [name, readInput(submittedForm[name])]),
    );
    const body = { title: title.value, ...details, time_zone: shell.zone, plan: plan.value };
    if (
      !(await acceptsDuplicates(shell.desk, shell.opening, [
        { ...body, showing: id.value, starts_at: details.starts_at },
      ]))
    )
      return;
    if (
      await shell.send(localize("The showing is added.", "회차를 추가했습니다."), "PUT", `/showings/${id.value}`, body)
    )
      submittedForm.reset();
  };
  return form(
    { id: "showing", class: "fields" },
    add,
    field(localize("Title", "제목"), title, "wide"),
    field(localize("Short name, e.g. hall-1-late", "짧은 이름 (예: hall-1-late)"), id),
    timeField(localize("Begins", "시작"), "starts_at", shell.zone),
    timeField(localize("Ends, if known", "종료, 선택"), "ends_at", shell.zone, false),
    venueFields(),
    field(localize("Its hall's plan", "좌석 배치도 이름"), plan),
    html(
      "datalist",
      { id: "plans" },
      [...new Set(shell.showings.map((showing) => showing.plan))].map((value) => html("option", { value })),
    ),
    html("button", {}, localize("Add", "추가")),
  );
}

/** @param {Shell} shell
 * @param {HTMLInputElement} showingPlanInput The showing form's plan input, which is set to the new plan's name */
function planForm(shell, showingPlanInput) {
  const [name, files] = [html("input", { name: "plan", ...ID_INPUT_ATTRIBUTES }), planFileFields(shell)];
  const add = async (/** @type {HTMLFormElement} */ submittedForm) => {
    if (
      !(await shell.send(
        localize("The plan is added.", "배치도를 추가했습니다."),
        "PUT",
        `/plans/${name.value}`,
        await files.read(),
      ))
    )
      return;
    showingPlanInput.value = name.value;
    submittedForm.reset();
  };
  return form(
    { id: "plan", class: "fields" },
    add,
    field(localize("Short name, e.g. hall-1", "짧은 이름 (예: hall-1)"), name),
    files.fields,
    html("button", {}, localize("Add", "추가")),
  );
}

/** A form for pasting the beacon round, for a server that cannot fetch it from drand.
 * @param {Shell} shell @param {{source: string, round: number}} beacon */
function beaconForm(shell, { source, round }) {
  const pasted = html("textarea", { name: "round", rows: 4, required: true, spellcheck: "false" });
  const submitRound = () => {
    try {
      return shell.send(
        localize("The round is brought.", "난수를 전달했습니다."),
        "PUT",
        "/beacon",
        JSON.parse(pasted.value),
      );
    } catch (error) {
      return shell.tell(`${localize("This is no JSON:", "올바른 JSON이 아닙니다:")} ${error}`, true);
    }
  };
  return form(
    { id: "beacon", class: "fields" },
    submitRound,
    html(
      "p",
      {},
      localize(
        `The draw waits for round ${round} of ${source}, and for no other.`,
        `추첨은 ${source}의 ${round}번 라운드만 사용합니다.`,
      ),
      " ",
      html(
        "a",
        { href: relayUrl(round), target: "_blank", rel: "noreferrer" },
        localize("Get it from drand", "drand에서 가져오기"),
      ),
    ),
    field(localize("The round as drand's relays answer it", "drand 릴레이가 응답한 라운드"), pasted, "wide"),
    html("button", {}, localize("Bring", "전달")),
  );
}

/** @type {import("../screens.js").Mount} */
export async function mount(section, shell) {
  const [{ beacon }, { policy: initialPolicy }] = await Promise.all([shell.fresh("/draw"), shell.fresh("/policy")]);
  const current = () => shell.watch.policy ?? initialPolicy;
  const [title, policy, phases, times] = [html("h2"), policyForm(shell, current), phasesForm(shell), timesForm(shell)];
  const actionLogArea = html("div", { id: "acts" });
  const updateDisabled = () => disableInactive(policy, { ...current(), ...editedValues(policy) });
  policy.addEventListener("input", updateDisabled);
  const plan = html("input", { name: "plan", list: "plans", ...ID_INPUT_ATTRIBUTES });
  const reason = html("input", {
    id: "reason",
    maxlength: 300,
    oninput: ({ target }) => {
      shell.reason = target.value;
    },
  });
  const beaconSection =
    beacon && collapsibleSection(localize("Bring the draw's round", "추첨 난수 전달"), beaconForm(shell, beacon));
  section.append(
    html(
      "div",
      {},
      title,
      policy,
      admitForm(shell),
      collapsibleSection(phasesTitle(), phases.node),
      collapsibleSection(localize("Title, poster and times", "제목, 포스터, 시간"), times),
      collapsibleSection(localize("Add a hall's plan", "좌석 배치도 추가"), planForm(shell, plan)),
      collapsibleSection(localize("Add a showing", "회차 추가"), showingForm(shell, plan)),
      beaconSection,
    ),
    html(
      "div",
      {},
      loggedField(localize("Reason for your next action (optional)", "다음 조치의 사유 (선택)"), reason, "wide"),
      actionLogArea,
    ),
  );
  return {
    refresh() {
      const { status } = shell;
      const [taken, capacity] = [status.admitted + status.inside, status.rate.capacity].map(number);
      redraw(
        title,
        localize(`${taken} of ${capacity} places inside are taken`, `정원 ${capacity}명 중 ${taken}명이 입장 중입니다`),
      );
      syncForm(policy, current());
      updateDisabled();
      phases.show(current().phases);
      syncForm(times, { poster: null, ...status, ...titleValues(status) });
      if (reason.value !== shell.reason) reason.value = shell.reason;
      if (beaconSection) beaconSection.hidden = !["scheduled", "drawing"].includes(status.state);
      redraw(actionLogArea, actionLog(shell));
    },
    leave() {
      shell.reason = "";
    },
  };
}
