// @ts-check
// The editor for later phases, in a draft and in a published opening.

import { choice, timeField } from "../widgets/draft-fields.js";
import { read } from "../widgets/edits.js";
import { button, field, form, html, redraw } from "../widgets/markup.js";
import { MAX_PHASES, MAX_SEATS, phaseFaults, phaseName, phasesOf, typedPhases } from "./phases.js";
import { say } from "../localization/localization.js";

/**
 * @typedef {import("./phases.js").TypedPhase} TypedPhase
 * @typedef {import("../widgets/draft-fields.js").Editing & {again: () => void}} Editing
 */

export const phasesTitle = () => say("Presale and later phases", "선예매와 다음 단계");

/** @param {Editing} work @param {TypedPhase[]} phases @param {number} at @param {boolean} hasSeats */
function phaseFields(work, phases, at, hasSeats) {
  const phase = phases[at];
  const editing = (/** @type {"groups" | "maxSeats"} */ key) => (/** @type {{target: HTMLInputElement}} */ { target }) => {
    phase[key] = target.type === "number" && target.value !== "" ? target.valueAsNumber : read(target);
    work.changed();
  };
  const groups = html("input", {
    name: "phase-groups", "data-list": true, value: phase.groups.join(", "), disabled: phase.join !== "claim", autocapitalize: "none", oninput: editing("groups"),
  });
  const join = choice("phase-join", [["anyone", say("Anyone", "누구나")], ["claim", say("Only members", "회원만")]], phase.join, (value) => {
    [phase.join, groups.disabled] = [value, value !== "claim"];
    work.changed();
  });
  const seats = html("input", {
    name: "phase-seats", type: "number", min: 1, max: MAX_SEATS, value: phase.maxSeats, placeholder: say("same", "그대로"), oninput: editing("maxSeats"),
  });
  return html("fieldset", { class: "fields" }, html("legend", {}, phaseName(at)),
    timeField(work, `${say("Starts", "시작")} (${work.draft.zone})`, "phase-starts", phase.starts),
    field(say("Who may join", "참여 대상"), join), field(say("Groups (optional)", "그룹 (선택)"), groups),
    hasSeats && field(say("Seat limit", "1인 최대 좌석"), seats),
    button(say("Remove", "삭제"), () => { phases.splice(at, 1); work.again(); }, { name: "remove-phase" }));
}

/** @param {Editing} work @param {TypedPhase[]} phases @param {boolean} hasSeats */
export function phasesEditor(work, phases, hasSeats) {
  function add() {
    phases.push({ starts: { local: "" }, join: "anyone", groups: [], maxSeats: null });
    work.again();
    /** @type {HTMLElement | null} */ (document.querySelector(".phases fieldset:last-of-type input"))?.focus();
  }
  return html("div", { class: "phases" },
    html("p", { class: "soft" },
      say("The rules above apply until the next phase changes who may join. One draw per opening is enough: later phases are first come, first served.",
        "다음 단계가 시작되어 참여 대상이 바뀔 때까지 위의 규칙이 적용됩니다. 추첨은 오픈마다 한 번이면 충분하고, 다음 단계는 선착순입니다."),
      hasSeats && say(" A person's seat limit counts all phases together.", " 1인 최대 좌석 수는 모든 단계를 합쳐서 셉니다.")),
    phases.map((_, at) => phaseFields(work, phases, at, hasSeats)),
    html("p", { class: "acts" }, button(say("Add a phase", "단계 추가"), add, { name: "add-phase", disabled: phases.length >= MAX_PHASES })));
}

/** The editor of a published opening. @param {import("../shell/shell.js").Shell} shell */
export function phasesForm(shell) {
  const zone = shell.zone ?? new Intl.DateTimeFormat().resolvedOptions().timeZone;
  const editor = html("div");
  /** @type {TypedPhase[]} */
  let phases = [];
  /** @type {(() => void)[]} */
  let followers = [];
  let [stored, isEdited] = ["", false];

  /** @type {Editing} */
  const work = {
    draft: { zone }, shell,
    changed() { isEdited = true; followers.forEach((follow) => follow()); },
    again() { isEdited = true; draw(); },
    live(make) {
      const place = html("div", {}, make());
      followers.push(() => redraw(place, make()));
      return place;
    },
  };

  function draw() {
    followers = [];
    editor.replaceChildren(phasesEditor(work, phases, shell.showings.length > 0));
  }

  async function save() {
    const [fault] = phaseFaults(phases, zone, shell.now(), Date.parse(shell.status.closes_at));
    if (fault) return shell.tell(fault, true);
    if (!isEdited) return shell.tell(say("Nothing was changed.", "변경된 내용이 없습니다."), true);
    isEdited = false;
    if (!await shell.send(say("The phases are saved.", "단계를 저장했습니다."), "PATCH", "/policy", { phases: phasesOf(phases, zone) })) isEdited = true;
  }

  return {
    node: form({ id: "phases" }, save, editor, html("button", { class: "main" }, say("Save the phases", "단계 저장"))),
    /** Phases are sent whole, so an old list would undo a colleague's change. @param {import("./phases.js").Phase[]} current */
    show(current) {
      if (JSON.stringify(current) === stored) return;
      if (isEdited) shell.tell(say("The phases changed in the meantime, so the form was reloaded.", "그사이 단계가 바뀌어 양식을 다시 불러왔습니다."), true);
      [stored, phases, isEdited] = [JSON.stringify(current), typedPhases(current, zone), false];
      draw();
    },
  };
}
