// @ts-check
// The editor for later phases, in a draft and in a published opening.

import { choice as selectInput, timeField } from "../widgets/draft-fields.js";
import { read as readInput } from "../widgets/edits.js";
import { button, field, form, html, redraw } from "../widgets/markup.js";
import {
  MAX_PHASES,
  MAX_SEATS,
  phaseFaults as phaseErrors,
  phaseName,
  phasesOf,
  typedPhases as editablePhases,
} from "./phases.js";
import { say as localize } from "../localization/localization.js";

/**
 * @typedef {import("./phases.js").EditablePhase} EditablePhase
 * @typedef {import("../widgets/draft-fields.js").FieldContext & {again: () => void}} PhaseEditorContext
 */

export const phasesTitle = () => localize("Presale and later phases", "선예매와 다음 단계");

/** @param {PhaseEditorContext} context @param {EditablePhase[]} phases @param {number} index @param {boolean} hasSeats */
function phaseFields(context, phases, index, hasSeats) {
  const phase = phases[index];
  const inputHandler =
    (/** @type {"groups" | "maxSeats"} */ key) =>
    (/** @type {{target: HTMLInputElement}} */ { target }) => {
      phase[key] = target.type === "number" && target.value !== "" ? target.valueAsNumber : readInput(target);
      context.changed();
    };
  const groups = html("input", {
    name: "phase-groups",
    "data-list": true,
    value: phase.groups.join(", "),
    disabled: phase.join !== "claim",
    autocapitalize: "none",
    oninput: inputHandler("groups"),
  });
  const joinSelect = selectInput(
    "phase-join",
    [
      ["anyone", localize("Anyone", "누구나")],
      ["claim", localize("Only members", "회원만")],
    ],
    phase.join,
    (value) => {
      [phase.join, groups.disabled] = [value, value !== "claim"];
      context.changed();
    },
  );
  const seats = html("input", {
    name: "phase-seats",
    type: "number",
    min: 1,
    max: MAX_SEATS,
    value: phase.maxSeats,
    placeholder: localize("same", "그대로"),
    oninput: inputHandler("maxSeats"),
  });
  return html(
    "fieldset",
    { class: "fields" },
    html("legend", {}, phaseName(index)),
    timeField(context, `${localize("Starts", "시작")} (${context.draft.zone})`, "phase-starts", phase.starts),
    field(localize("Who may join", "참여 대상"), joinSelect),
    field(localize("Groups (optional)", "그룹 (선택)"), groups),
    hasSeats && field(localize("Seat limit", "1인 최대 좌석"), seats),
    button(
      localize("Remove", "삭제"),
      () => {
        phases.splice(index, 1);
        context.again();
      },
      { name: "remove-phase" },
    ),
  );
}

/** @param {PhaseEditorContext} context @param {EditablePhase[]} phases @param {boolean} hasSeats */
export function phasesEditor(context, phases, hasSeats) {
  function add() {
    phases.push({ starts: { local: "" }, join: "anyone", groups: [], maxSeats: null });
    context.again();
    /** @type {HTMLElement | null} */ (document.querySelector(".phases fieldset:last-of-type input"))?.focus();
  }
  return html(
    "div",
    { class: "phases" },
    html(
      "p",
      { class: "soft" },
      localize(
        "The rules above apply until the next phase changes who may join. One draw per opening is enough: later phases are first come, first served.",
        "다음 단계가 시작되어 참여 대상이 바뀔 때까지 위의 규칙이 적용됩니다. 추첨은 오픈마다 한 번이면 충분하고, 다음 단계는 선착순입니다.",
      ),
      hasSeats &&
        localize(
          " A person's seat limit counts all phases together.",
          " 1인 최대 좌석 수는 모든 단계를 합쳐서 셉니다.",
        ),
    ),
    phases.map((_, index) => phaseFields(context, phases, index, hasSeats)),
    html(
      "p",
      { class: "acts" },
      button(localize("Add a phase", "단계 추가"), add, { name: "add-phase", disabled: phases.length >= MAX_PHASES }),
    ),
  );
}

/** The phases form of a published opening. @param {import("../shell/shell.js").Shell} shell */
export function phasesForm(shell) {
  const zone = shell.zone ?? new Intl.DateTimeFormat().resolvedOptions().timeZone;
  const editor = html("div");
  /** @type {EditablePhase[]} */
  let phases = [];
  /** @type {(() => void)[]} */
  let liveUpdaters = [];
  let [savedJson, isEdited] = ["", false];

  /** @type {PhaseEditorContext} */
  const context = {
    draft: { zone },
    shell,
    changed() {
      isEdited = true;
      liveUpdaters.forEach((update) => update());
    },
    again() {
      isEdited = true;
      renderEditor();
    },
    live(render) {
      const container = html("div", {}, render());
      liveUpdaters.push(() => redraw(container, render()));
      return container;
    },
  };

  function renderEditor() {
    liveUpdaters = [];
    editor.replaceChildren(phasesEditor(context, phases, shell.showings.length > 0));
  }

  async function save() {
    const [error] = phaseErrors(phases, zone, shell.now(), Date.parse(shell.status.closes_at));
    if (error) return shell.tell(error, true);
    if (!isEdited) return shell.tell(localize("Nothing was changed.", "변경된 내용이 없습니다."), true);
    isEdited = false;
    if (
      !(await shell.send(localize("The phases are saved.", "단계를 저장했습니다."), "PATCH", "/policy", {
        phases: phasesOf(phases, zone),
      }))
    )
      isEdited = true;
  }

  return {
    node: form(
      { id: "phases" },
      save,
      editor,
      html("button", { class: "main" }, localize("Save the phases", "단계 저장")),
    ),
    /** Reloads the form if the server's phases changed. They are saved as a whole, so a stale list would overwrite a
     * colleague's change.
     * @param {import("./phases.js").Phase[]} current */
    show(current) {
      if (JSON.stringify(current) === savedJson) return;
      if (isEdited)
        shell.tell(
          localize(
            "The phases changed in the meantime, so the form was reloaded.",
            "그사이 단계가 바뀌어 양식을 다시 불러왔습니다.",
          ),
          true,
        );
      [savedJson, phases, isEdited] = [JSON.stringify(current), editablePhases(current, zone), false];
      renderEditor();
    },
  };
}
