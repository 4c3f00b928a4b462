// @ts-check
// Imports a schedule file into a draft or a published opening. The server parses the file and compares it with the
// existing showings.

import { base64 } from "../widgets/draft-fields.js";
import { ignoredText } from "../plans/file-errors.js";
import { shortList } from "../widgets/long-lists.js";
import { field, html } from "../widgets/markup.js";
import { scheduleErrorList } from "./schedule-errors.js";
import { schedulePreview } from "./schedule-preview.js";
import { showingPlace } from "../../shared/showing-name.js";
import { messages } from "./messages/schedule.messages.js";

/**
 * @typedef {import("./schedule-preview.js").ScheduleLine} ScheduleLine
 * @typedef {import("./schedule-preview.js").ScheduleTarget} ScheduleTarget
 * @typedef {import("../plans/file-errors.js").Upload & {removesOmitted?: boolean}} ScheduleUpload
 *
 * @typedef {object} ScheduleCheck
 * @property {ScheduleLine[]} lines The file's showings, and the opening's that it omits
 * @property {import("./schedule-preview.js").NewHall[]} newHalls
 * @property {{lines: number[], columns: string[]}} ignored
 * @property {import("../plans/file-errors.js").FileError[]} faults
 */

/** The server's size limit for a schedule file. It is checked here too, so that a larger file is never uploaded. */
const MAX_FILE_MB = 5;

/** @param {import("../shell/shell.js").Shell} shell @param {ScheduleTarget} target @param {ScheduleUpload} upload
 * @returns {Promise<ScheduleCheck>} */
async function checkSchedule(shell, target, { bytes, answers, removesOmitted }) {
  const { programme, zone } = await target.describe();
  const options = { time_zone: zone, remove_omitted: removesOmitted, ...answers };
  const check = await shell.desk.command("POST", "/v1/schedule-checks", { schedule: bytes, options, programme });
  const hallNames = new Map([...programme.halls, ...check.new_halls].map(({ plan, name }) => [plan, name]));
  /** @type {(change: ScheduleLine["change"], showings: ScheduleLine["showing"][]) => ScheduleLine[]} */
  const linesOf = (change, showings) => showings.map((showing) => ({ change, showing }));
  const lines = [...check.showings, ...linesOf("removed", check.removed), ...linesOf("kept", check.not_in_file)];
  for (const { showing } of lines) showing.hall = hallNames.get(showing.plan);
  const current = new Map(programme.showings.map((showing) => [showing.showing, showing]));
  for (const line of lines) if (line.change === "changed") line.before = current.get(line.showing.showing);
  const zones = [...new Set(programme.showings.flatMap(({ time_zone: known }) => known ?? []))];
  // If the opening has several time zones, the server cannot infer a new hall's zone, so offer the zones in use.
  for (const fault of check.faults)
    if (fault.cause === "no-time-zone")
      fault.candidates = zones.map((value) => ({ field: "time_zone", value, label: value }));
  return {
    lines,
    newHalls: check.new_halls,
    ignored: { lines: check.ignored_lines, columns: check.ignored_columns },
    faults: check.faults,
  };
}

/** @param {ScheduleUpload} upload @param {ScheduleCheck} check @param {(upload: ScheduleUpload) => unknown} checkAgain */
function removalCheckbox(upload, { lines, faults }, checkAgain) {
  const omitsShowings =
    lines.some(({ change }) => change === "kept") || faults.some(({ cause }) => cause === "overlap-with-existing");
  if (!omitsShowings && !upload.removesOmitted) return null;
  const checkbox = html("input", {
    type: "checkbox",
    name: "remove-omitted",
    checked: upload.removesOmitted,
    onchange: ({ target }) => checkAgain({ ...upload, removesOmitted: target.checked }),
  });
  return html("label", { class: "tick" }, checkbox, " ", messages.removeOmitted);
}

/** @param {import("../shell/shell.js").Shell} shell @param {ScheduleTarget} target */
export function scheduleImport(shell, target) {
  const result = html("div", { class: "step schedule-result", tabindex: -1 });
  let latestRequest = 0;

  function discard() {
    latestRequest += 1;
    result.replaceChildren();
  }

  /** @param {ScheduleUpload} upload @param {ScheduleCheck} previewed */
  async function apply(upload, previewed) {
    const current = await checkSchedule(shell, target, upload);
    if (JSON.stringify(current) !== JSON.stringify(previewed)) {
      shell.tell(messages.previewOutdated, true);
      return show(upload, current);
    }
    await target.apply(current.lines, current.newHalls);
    discard();
  }

  /** @param {ScheduleUpload} upload @param {ScheduleCheck} check */
  function show(upload, check) {
    const { lines, newHalls, ignored, faults } = check;
    const errors = () => scheduleErrorList(upload, faults, (answers) => preview({ ...upload, answers }));
    const content = html(
      "div",
      {},
      faults.length > 0 && html("div", { role: "alert" }, errors()),
      target.remedies?.(check, () => preview(upload)),
      target.isDraft && removalCheckbox(upload, check, preview),
      faults.length === 0 &&
        schedulePreview(target, lines, {
          facts: [
            [messages.newHalls, shortList(newHalls.map(({ name, venue }) => showingPlace({ venue, hall: name })))],
            [messages.ignored, ignoredText(ignored)],
          ],
          confirm: messages.importShowings,
          apply: () => apply(upload, check),
          discard,
        }),
    );
    const hadFocus = result.contains(document.activeElement);
    result.replaceChildren(...content.childNodes);
    if (hadFocus) result.focus({ preventScroll: true });
  }

  /** @param {ScheduleUpload} upload */
  async function preview(upload) {
    const request = ++latestRequest;
    const check = await checkSchedule(shell, target, upload);
    if (request === latestRequest) show(upload, check);
  }

  /** @param {File | undefined} file */
  async function read(file) {
    if (!file) return;
    discard();
    target.reset?.();
    if (file.size > MAX_FILE_MB * 2 ** 20) return shell.tell(messages.fileTooLarge(file.name, MAX_FILE_MB), true);
    shell.tell("");
    const progress = html("p", { role: "status" }, messages.reading(file.name));
    result.append(progress);
    try {
      await preview({ name: file.name, bytes: await base64(file) });
    } finally {
      progress.remove();
    }
  }

  const picker = html("input", {
    type: "file",
    name: "schedule",
    // Reset the input, so that the user can select the same file again after correcting it.
    onchange: ({ target: input }) =>
      read(input.files[0]).finally(() => {
        input.value = "";
      }),
  });
  const ondrop = (/** @type {DragEvent} */ event) => {
    event.preventDefault();
    // Keep the event from the wizard's own drop handler, which would import the schedule as a hall's layout.
    event.stopPropagation();
    return read(event.dataTransfer?.files[0]);
  };
  return html(
    "div",
    { class: "step schedule-import", ondrop, ondragover: (event) => event.preventDefault() },
    html(
      "div",
      { class: "fields dropzone" },
      field(messages.scheduleFile, picker),
      html("small", {}, messages.columnsHint),
    ),
    result,
  );
}
