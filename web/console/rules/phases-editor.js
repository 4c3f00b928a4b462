// @ts-check
// The editor for later phases, in a draft and in a published opening.

import { selectInput, timeField } from "../widgets/draft-fields.js";
import { readInput } from "../widgets/edits.js";
import { button, field, form, html, redraw } from "../widgets/markup.js";
import { MAX_PHASES, MAX_SEATS, phaseErrors, phaseName, phasesOf, editablePhases } from "./phases.js";
import { messages } from "./messages/rules.messages.js";

/**
 * @typedef {import("./phases.js").EditablePhase} EditablePhase
 * @typedef {import("../widgets/draft-fields.js").FieldContext & {again: () => void}} PhaseEditorContext
 */

export const phasesTitle = () => messages.phasesTitle;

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
      ["anyone", messages.anyone],
      ["claim", messages.membersOnly],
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
    placeholder: messages.unchanged,
    oninput: inputHandler("maxSeats"),
  });
  return html(
    "fieldset",
    { class: "fields" },
    html("legend", {}, phaseName(index)),
    timeField(context, `${messages.phaseStarts} (${context.draft.zone})`, "phase-starts", phase.starts),
    field(messages.whoMayJoin, joinSelect),
    field(messages.groups, groups),
    hasSeats && field(messages.seatLimit, seats),
    button(
      messages.remove,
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
    html("p", { class: "soft" }, messages.phasesNote, hasSeats && messages.phasesSeatLimitNote),
    phases.map((_, index) => phaseFields(context, phases, index, hasSeats)),
    html(
      "p",
      { class: "acts" },
      button(messages.addPhase, add, { name: "add-phase", disabled: phases.length >= MAX_PHASES }),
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
    if (!isEdited) return shell.tell(messages.nothingChanged, true);
    isEdited = false;
    if (!(await shell.send(messages.phasesSaved, "PATCH", "/policy", { phases: phasesOf(phases, zone) })))
      isEdited = true;
  }

  return {
    node: form({ id: "phases" }, save, editor, html("button", { class: "main" }, messages.savePhases)),
    /** Reloads the form if the server's phases changed. They are saved as a whole, so a stale list would overwrite a
     * colleague's change.
     * @param {import("./phases.js").Phase[]} current */
    show(current) {
      if (JSON.stringify(current) === savedJson) return;
      if (isEdited) shell.tell(messages.phasesReloaded, true);
      [savedJson, phases, isEdited] = [JSON.stringify(current), editablePhases(current, zone), false];
      renderEditor();
    },
  };
}
