// @ts-check
// What an operator changes in an opening that is published: rules, times, halls and showings.

import { relayUrl } from "./beacon.js";
import { whoDidWhat } from "../keys/action-log.js";
import { changes, patchOf, read, show, timeField, titleFields, titlesOf, venueFields } from "../widgets/edits.js";
import { acceptsDuplicates } from "../showings/external-ids.js";
import { loggedField } from "../widgets/logged-field.js";
import { field, form, html, redraw } from "../widgets/markup.js";
import { phasesForm, phasesTitle } from "./phases-editor.js";
import { planFiles } from "../plans/plan-files.js";
import { disableInactive, policyFaults, policyPatch } from "./policy.js";
import { allRules } from "./rule-meanings.js";
import { admit } from "../shell/sale-actions.js";
import { number, say } from "../localization/localization.js";

/** @typedef {import("../shell/shell.js").Shell} Shell */

/** Rules that are changed while an opening runs; the others are folded away. */
const OFTEN_CHANGED = ["capacity", "admissions_per_minute"];
const ID = { required: true, pattern: "[a-z0-9][a-z0-9\\-]{0,63}", spellcheck: "false", autocapitalize: "none" };

/** @param {string} title @param {Node} content */
const folded = (title, content) => html("details", {}, html("summary", {}, title), content);

/** @param {Shell} shell @param {string} path @param {object} patch */
function sendPatch(shell, path, patch) {
  if (Object.keys(patch).length === 0) return shell.tell(say("Nothing was changed.", "변경된 내용이 없습니다."), true);
  return shell.send(say("It is changed.", "변경했습니다."), "PATCH", path, patch);
}

/** The service has the bounds: a rule that was set in seconds may be a part of a minute.
 * @param {import("./rule-meanings.js").Rule} rule */
function ruleLine({ name, usual, says, means, range, unit, values, isList }) {
  const kind = range ? { type: "number", step: unit ? "any" : 1, required: usual !== null }
    : isList ? { "data-list": true, autocapitalize: "none" } : { type: "checkbox" };
  const input = html("input", { name, ...kind, "data-unit": unit, "data-values": values?.join(" ") });
  return html("li", {}, html("label", {}, input, " ", html("span", {}, says)), html("small", {}, means));
}

/** @param {Shell} shell @param {() => import("./policy.js").Policy} current */
function policyForm(shell, current) {
  const rules = allRules();
  const send = (/** @type {HTMLFormElement} */ typed) => {
    const patch = policyPatch(current(), changes(typed));
    const [fault] = policyFaults({ ...current(), ...patch });
    return fault ? shell.tell(fault, true) : sendPatch(shell, "/policy", patch);
  };
  const list = (/** @type {boolean} */ often) =>
    html("ul", { class: "rules" }, rules.filter(({ name }) => OFTEN_CHANGED.includes(name) === often).map(ruleLine));
  return form({ id: "policy" }, send, list(true), folded(say("All rules", "모든 규칙"), list(false)),
    html("button", { class: "main" }, say("Change the rules", "규칙 변경")));
}

/** @param {Shell} shell */
function admitForm(shell) {
  const count = html("input", { name: "count", type: "number", min: 1, max: 4_096, value: 10, required: true });
  return form({ id: "admit", class: "fields" }, () => admit(shell, read(count)),
    field(say("People, right now", "지금 바로 입장할 인원"), count), html("button", {}, say("Let them in", "입장시키기")));
}

/** @param {Shell} shell */
const timesForm = (shell) => form({ id: "times", class: "fields" }, (typed) => sendPatch(shell, "", patchOf(typed, shell.status)), titleFields(shell.status),
  field(say("The poster's address (optional)", "포스터 이미지 주소 (선택)"), html("input", { name: "poster", type: "url", placeholder: "https://" }), "wide"),
  timeField(say("Tickets open", "티켓 오픈"), "opens_at", shell.zone),
  timeField(say("The line closes, if earlier", "대기열 마감, 비우면 종료 때"), "drains_at", shell.zone, false),
  timeField(say("The sale ends", "판매 종료"), "closes_at", shell.zone), html("button", {}, say("Change", "변경")));

/** @param {Shell} shell @param {HTMLInputElement} plan */
function showingForm(shell, plan) {
  const [id, title] = [html("input", { name: "showing", ...ID }), html("input", { name: "title", required: true, maxlength: 200 })];
  const add = async (/** @type {HTMLFormElement} */ typed) => {
    const details = Object.fromEntries(["starts_at", "ends_at", "venue", "region", "external_id"].map((name) => [name, read(typed[name])]));
    const body = { title: title.value, ...details, time_zone: shell.zone, plan: plan.value };
    if (!await acceptsDuplicates(shell.desk, shell.opening, [{ ...body, showing: id.value, starts_at: details.starts_at }])) return;
    if (await shell.send(say("The showing is added.", "회차를 추가했습니다."), "PUT", `/showings/${id.value}`, body)) typed.reset();
  };
  return form({ id: "showing", class: "fields" }, add,
    field(say("Title", "제목"), title, "wide"), field(say("Short name, e.g. hall-1-late", "짧은 이름 (예: hall-1-late)"), id),
    timeField(say("Begins", "시작"), "starts_at", shell.zone), timeField(say("Ends, if known", "종료, 선택"), "ends_at", shell.zone, false),
    venueFields(), field(say("Its hall's plan", "좌석 배치도 이름"), plan),
    html("datalist", { id: "plans" },
      [...new Set(shell.showings.map((showing) => showing.plan))].map((value) => html("option", { value }))),
    html("button", {}, say("Add", "추가")));
}

/** @param {Shell} shell @param {HTMLInputElement} used The plan of the next showing */
function planForm(shell, used) {
  const [name, files] = [html("input", { name: "plan", ...ID }), planFiles(shell)];
  const add = async (/** @type {HTMLFormElement} */ typed) => {
    if (!await shell.send(say("The plan is added.", "배치도를 추가했습니다."), "PUT", `/plans/${name.value}`, await files.read())) return;
    used.value = name.value;
    typed.reset();
  };
  return form({ id: "plan", class: "fields" }, add,
    field(say("Short name, e.g. hall-1", "짧은 이름 (예: hall-1)"), name), files.fields, html("button", {}, say("Add", "추가")));
}

/** For a usher that cannot fetch its round itself. @param {Shell} shell @param {{source: string, round: number}} beacon */
function beaconForm(shell, { source, round }) {
  const pasted = html("textarea", { name: "round", rows: 4, required: true, spellcheck: "false" });
  const bring = () => {
    try {
      return shell.send(say("The round is brought.", "난수를 전달했습니다."), "PUT", "/beacon", JSON.parse(pasted.value));
    } catch (fault) {
      return shell.tell(`${say("This is no JSON:", "올바른 JSON이 아닙니다:")} ${fault}`, true);
    }
  };
  return form({ id: "beacon", class: "fields" }, bring,
    html("p", {}, say(`The draw waits for round ${round} of ${source}, and for no other.`,
      `추첨은 ${source}의 ${round}번 라운드만 사용합니다.`), " ",
      html("a", { href: relayUrl(round), target: "_blank", rel: "noreferrer" }, say("Get it from drand", "drand에서 가져오기"))),
    field(say("The round as drand's relays answer it", "drand 릴레이가 응답한 라운드"), pasted, "wide"),
    html("button", {}, say("Bring", "전달")));
}

/** @type {import("../screens.js").Mount} */
export async function mount(section, shell) {
  const [{ beacon }, { policy: first }] = await Promise.all([shell.fresh("/draw"), shell.fresh("/policy")]);
  const current = () => shell.watch.policy ?? first;
  const [title, policy, phases, times] = [html("h2"), policyForm(shell, current), phasesForm(shell), timesForm(shell)];
  const acts = html("div", { id: "acts" });
  const followPolicy = () => disableInactive(policy, { ...current(), ...changes(policy) });
  policy.addEventListener("input", followPolicy);
  const plan = html("input", { name: "plan", list: "plans", ...ID });
  const reason = html("input", { id: "reason", maxlength: 300, oninput: ({ target }) => { shell.reason = target.value; } });
  const round = beacon && folded(say("Bring the draw's round", "추첨 난수 전달"), beaconForm(shell, beacon));
  section.append(
    html("div", {}, title, policy, admitForm(shell), folded(phasesTitle(), phases.node),
      folded(say("Title, poster and times", "제목, 포스터, 시간"), times),
      folded(say("Add a hall's plan", "좌석 배치도 추가"), planForm(shell, plan)),
      folded(say("Add a showing", "회차 추가"), showingForm(shell, plan)), round),
    html("div", {}, loggedField(say("Reason for your next action (optional)", "다음 조치의 사유 (선택)"),
      reason, "wide"), acts));
  return {
    refresh() {
      const { status } = shell;
      const [taken, capacity] = [status.admitted + status.inside, status.rate.capacity].map(number);
      redraw(title, say(`${taken} of ${capacity} places inside are taken`, `정원 ${capacity}명 중 ${taken}명이 입장 중입니다`));
      show(policy, current());
      followPolicy();
      phases.show(current().phases);
      show(times, { poster: null, ...status, ...titlesOf(status) });
      if (reason.value !== shell.reason) reason.value = shell.reason;
      if (round) round.hidden = !["scheduled", "drawing"].includes(status.state);
      redraw(acts, whoDidWhat(shell));
    },
    leave() { shell.reason = ""; },
  };
}
