// @ts-check
// Imports a schedule file into a draft or a published opening. The server parses the file and compares it with the
// existing showings.

import { showingQuestions, withDecision } from "./showing-questions.js";
import { base64 } from "../widgets/draft-fields.js";
import { ignoredText } from "../plans/file-errors.js";
import { encodingNotice, sendWithEncodingHints } from "../plans/table-encoding.js";
import { importWarnings } from "./import-warnings.js";
import { filmDetails, readKnownFilms } from "./known-films.js";
import { shortList } from "../widgets/long-lists.js";
import { button, field, html } from "../widgets/markup.js";
import { localizedTitle } from "../localization/localization.js";
import { savesShowings } from "./planned-requests.js";
import { sendCheck } from "./programme-checks.js";
import { acceptsWarnings, warningElements } from "./schedule-warnings.js";
import { scheduleErrorList } from "./schedule-errors.js";
import { choiceCheckbox, saleSummary } from "./sale-summary.js";
import { PURPOSES, purposeQuestion } from "../prices/table-purpose.js";
import { hallFinder } from "./stated-halls.js";
import { isImported, schedulePreview } from "./schedule-preview.js";
import { showingPlace } from "../../shared/showing-name.js";
import { scheduleTemplateButton } from "./templates.js";
import { messages as fileMessages } from "../plans/messages/plans.messages.js";
import { messages } from "./messages/schedule.messages.js";
import { units } from "../localization/messages/units.messages.js";

/**
 * @typedef {import("./schedule-preview.js").ScheduleLine} ScheduleLine
 * @typedef {import("./schedule-preview.js").ScheduleTarget} ScheduleTarget
 * @typedef {import("../plans/file-errors.js").Upload} ScheduleUpload
 *
 * @typedef {object} ScheduleCheck
 * @property {ScheduleLine[]} lines The file's showings, and the opening's that it omits
 * @property {import("./schedule-preview.js").NewHall[]} newHalls
 * @property {{lines: number[], columns: string[]}} ignored
 * @property {import("../plans/table-encoding.js").LegacyEncoding} [encoding] Set if the file is not Unicode
 * @property {import("../plans/file-errors.js").FileError[]} faults
 * @property {import("./schedule-warnings.js").Warning[]} warnings
 * @property {import("../prices/table-purpose.js").TableDifference[]} tableDifferences
 * @property {import("./programme-checks.js").PlannedRequest[]} requests
 * @property {import("./sale-summary.js").StandardChange[]} standardChanges
 * @property {boolean} isOneOff Whether the price table applies only to this file
 * @property {ScheduleLine["showing"][]} showings The opening's showings, followed by the file's
 */

/** The server's size limit for a schedule file. It is checked here too, so that a larger file is never uploaded. */
const MAX_FILE_MB = 5;
/** The errors that may mean that the file is laid out in a way that usher cannot read. */
const LAYOUT_CAUSES = [
  "not-a-schedule",
  "unsupported-layout",
  "missing-schedule-column",
  "heading-between-rows",
  "date-between-rows",
  "bad-date",
  "bad-time",
];

/** The questions that are asked about one showing, beside the preview. */
const SHOWING_CAUSES = ["sold-showing", "staff-changed", "lost-film-details"];

/** @param {import("../plans/file-errors.js").Answers} [answers] */
const purposeOf = (answers) => PURPOSES.find((purpose) => answers?.[purpose]);

/** @param {ScheduleUpload} upload @param {import("../prices/table-purpose.js").Purpose} [purpose]
 * @returns {ScheduleUpload} */
function withPurpose(upload, purpose) {
  const others = Object.entries(upload.answers ?? {}).filter(([name]) => name !== purposeOf(upload.answers));
  return { ...upload, answers: Object.fromEntries(purpose ? [...others, [purpose, "true"]] : others) };
}

/** @param {import("../shell/shell.js").Shell} shell @param {ScheduleTarget} target @param {ScheduleUpload} upload
 * @returns {Promise<ScheduleCheck>} */
async function checkSchedule(shell, target, { bytes, answers }) {
  const isOneOff = Boolean(answers?.one_off_prices);
  const [{ programme, zone }, known] = await Promise.all([target.describe(isOneOff), readKnownFilms(shell)]);
  const films = known.map((film) => ({ title: film.title, titles: film.titles, ...filmDetails(film) }));
  const { encoding, ...others } = answers ?? {};
  const options = { time_zone: zone, ...others, remove_omitted: Boolean(answers?.remove_omitted) };
  const request = { schedule: bytes, encoding, options, programme: { ...programme, films } };
  /** @type {any} */
  const check = await sendWithEncodingHints((hints) =>
    sendCheck(shell, target.opening, "/v1/schedule-checks", { ...request, ...hints }),
  );

  const hallNames = new Map([...programme.halls, ...check.new_halls].map(({ plan, name }) => [plan, name]));
  /** @type {(change: ScheduleLine["change"], showings: ScheduleLine["showing"][]) => ScheduleLine[]} */
  const linesOf = (change, showings) => showings.map((showing) => ({ change, showing }));
  const lines = [...check.showings, ...linesOf("removed", check.removed), ...linesOf("kept", check.not_in_file)];
  const current = new Map(programme.showings.map((showing) => [showing.showing, showing]));
  const hallOf = hallFinder(target.priced(programme.halls));
  /** @type {import("./sale-summary.js").StandardChange[]} */
  const differences = check.table_differences ?? [];
  // The preview names the table as the source of a hall's prices only where they are used.
  if (answers?.bands_only)
    for (const hall of differences.flatMap((it) => hallOf(it) ?? []))
      hall.bands = Object.fromEntries(Object.entries(hall.bands ?? {}).filter(([band]) => band));
  const [sold, bookings] = [programme.sold, programme.bookings].map((counts) => new Map(Object.entries(counts ?? {})));
  const askedAbout = (/** @type {string[]} */ causes) =>
    new Set(
      /** @type {ScheduleCheck["faults"]} */ (check.faults)
        .filter(({ cause }) => causes.includes(cause))
        .flatMap(({ candidates = [] }) => candidates.map(({ value }) => value)),
    );
  const [undecided, staffChanged] = [SHOWING_CAUSES, ["staff-changed"]].map(askedAbout);
  for (const line of lines) {
    const { showing: id } = line.showing;
    for (const showing of [line.showing, ...(line.proposed ? [line.proposed] : [])]) {
      const { venue_name, hall_name } = hallOf(showing) ?? {};
      Object.assign(showing, { hall: hallNames.get(showing.plan), venue_name, hall_name });
    }
    const before = current.get(id);
    Object.assign(line, {
      before,
      hall: hallOf(line.showing),
      beforeHall: before && hallOf(before),
      proposedHall: line.proposed && hallOf(line.proposed),
      isOpenQuestion: undecided.has(id),
      isStaffChanged: staffChanged.has(id),
    });
    if (sold.has(id)) line.sales = { bookings: bookings.get(id) ?? 0, seats: sold.get(id) };
  }
  for (const { cause, values } of check.faults) {
    const other = cause.startsWith("overlap-with") && programme.showings.find(({ title }) => title === values[0]);
    if (other) values[0] = localizedTitle(other);
  }
  // The server infers no zone from several, or from a bare offset. Offer those in use, and for an offset this device's.
  const inUse = programme.showings.flatMap(({ time_zone: known }) => known ?? []);
  const hasOffset = inUse.some((known) => known.startsWith("Etc/GMT"));
  const zones = [...new Set(hasOffset ? [new Intl.DateTimeFormat().resolvedOptions().timeZone, ...inUse] : inUse)];
  for (const fault of check.faults)
    if (fault.cause === "no-time-zone")
      fault.candidates = zones.map((value) => ({ field: "time_zone", value, label: value }));
  /** @param {import("./sale-summary.js").StandardChange} difference */
  function withPlace({ plan, venue, before, after }) {
    const hall = hallOf({ plan, venue });
    const place = showingPlace({ ...hall, venue, hall: hallNames.get(plan) }) || plan;
    return { place, before, after, inherited: hall?.inherited };
  }

  return {
    lines,
    newHalls: check.new_halls,
    ignored: { lines: check.ignored_lines, columns: check.ignored_columns },
    encoding: check.schedule_encoding,
    faults: check.faults,
    warnings: check.warnings.map((/** @type {{differences?: typeof differences}} */ warning) => ({
      ...warning,
      differences: warning.differences?.map(withPlace),
    })),
    tableDifferences: differences.map(withPlace),
    requests: check.requests,
    isOneOff,
    standardChanges: check.standard_changes.map((/** @type {{plan: string}} */ change) => ({
      ...hallOf(change),
      ...change,
      name: hallNames.get(change.plan),
    })),
    showings: [...programme.showings, ...lines.map(({ showing }) => showing)],
  };
}

/** What must not change between the preview and the import. It omits the counts of bookings, because sales go on. A
 * showing's first booking still shows, as it changes what happens to that showing.
 * @param {ScheduleCheck} check */
const fingerprint = ({ lines, newHalls, faults, warnings, tableDifferences, standardChanges, requests }) =>
  JSON.stringify([
    newHalls,
    faults,
    warnings,
    tableDifferences,
    standardChanges,
    requests.filter(({ path }) => path === "/halls"),
    lines.map(({ change, showing, before, proposed }) => [change, showing, before, proposed]),
  ]);

/** @param {ScheduleTarget} target @param {ScheduleLine[]} lines @param {import("./sale-summary.js").Choice} choice */
function removalCheckbox({ isDraft }, lines, choice) {
  if (!choice.isOn && !lines.some(({ change, sales }) => change === "kept" && !sales)) return null;
  return choiceCheckbox("remove-omitted", isDraft ? messages.removeOmitted : messages.cancelOmitted, choice);
}

/** @param {ScheduleLine[]} lines @param {import("./sale-summary.js").Choice} choice */
function restoringCheckbox(lines, choice) {
  if (!choice.isOn && !lines.some(({ change, isOpenQuestion }) => change === "edited" && !isOpenQuestion)) return null;
  return choiceCheckbox("overwrite-staff-changes", messages.overwriteStaffChanges, choice);
}

/** What an import that changes no showing still has to save. An answer to keep a showing must be saved too, or the
 * next import would ask again. @param {ScheduleTarget} target @param {ScheduleCheck} check */
function otherSaving({ isDraft }, { lines, requests }) {
  if (requests.some((request) => !savesShowings(request))) return messages.saveHalls;

  const hasNewMark = (/** @type {ScheduleLine} */ { change, showing, before }) =>
    change === "edited" && showing.import_mark !== before?.import_mark;
  return (isDraft ? lines.some(hasNewMark) : requests.length > 0) && messages.rememberFile;
}

/** @param {import("../shell/shell.js").Shell} shell @param {ScheduleTarget} target */
export function scheduleImport(shell, target) {
  const result = html("div", { class: "step schedule-result", tabindex: -1 });
  let latestRequest = 0;
  /** Has every answer so far, including those whose preview has not arrived yet. @type {ScheduleUpload} */
  let latestUpload;
  /** The differences that staff saw when they said what the price table is for.
   * @type {ScheduleCheck["tableDifferences"]} */
  let answeredDifferences = [];

  function discard() {
    latestRequest += 1;
    result.replaceChildren();
  }

  /** @param {ScheduleCheck} previewed */
  async function apply(previewed) {
    const upload = latestUpload;
    const current = await checkSchedule(shell, target, upload);
    if (fingerprint(current) !== fingerprint(previewed)) {
      shell.tell(messages.previewOutdated, true);
      return preview(upload);
    }
    if (!target.isDraft && !(await acceptsWarnings(current.warnings, current.showings, previewed.warnings))) return;
    if (await target.apply(current)) discard();
  }

  /** @param {ScheduleUpload} upload @param {ScheduleCheck} check */
  function show(upload, check) {
    const [{ lines, newHalls, ignored, faults }, { answers = {} }] = [check, upload];
    const errors = faults.filter(({ cause }) => cause !== "which-purpose" && !SHOWING_CAUSES.includes(cause));
    const { length: undecidedCount } = lines.filter(({ isOpenQuestion }) => isOpenQuestion);
    const answer = (/** @type {import("../plans/file-errors.js").Answers} */ all) =>
      preview({ ...upload, answers: all });
    /** @type {import("./showing-questions.js").Decide} */
    const decide = (ids, decision) => answer(withDecision(latestUpload.answers ?? {}, ids, decision));
    /** @type {(option: string, value: string) => import("./sale-summary.js").Choice} */
    const choice = (option, value) => ({
      isOn: Boolean(answers[option]),
      set: (isOn) => answer({ ...latestUpload.answers, [option]: isOn ? value : undefined }),
    });
    /** @type {import("./schedule-warnings.js").Remedy} */
    const remedy = ({ kind }, showings) =>
      kind === "after-sale-end" && target.extension(showings, () => preview(latestUpload));
    const purpose = purposeOf(answers);
    const differences = purpose && check.tableDifferences.length === 0 ? answeredDifferences : check.tableDifferences;
    const needsPurpose = differences.length > 0 && !purpose;
    const choosePurpose = (/** @type {import("../prices/table-purpose.js").Purpose} */ chosen) => {
      if (!check.isOneOff) answeredDifferences = check.tableDifferences;
      return preview(withPurpose(latestUpload, chosen));
    };
    const isRefused = errors.some(({ candidates, cause }) => !candidates && LAYOUT_CAUSES.includes(cause));
    const content = html(
      "div",
      {},
      encodingNotice([[upload.name, check.encoding]], answers, answer),
      showingQuestions(lines, answers, target.zone, decide),
      errors.length > 0 && html("div", { role: "alert" }, scheduleErrorList(upload, errors, answer)),
      isRefused && html("p", {}, messages.tryTemplate),
      removalCheckbox(target, lines, choice("remove_omitted", "true")),
      restoringCheckbox(lines, choice("staff_changes", "overwrite")),
      target.remedies?.(check, ({ hasNewTable } = {}) =>
        preview(hasNewTable ? withPurpose(latestUpload) : latestUpload),
      ),
      differences.length > 0 &&
        purposeQuestion(differences, { chosen: purpose, choose: choosePurpose, hints: messages.purposeHints }),
      errors.length === 0 && [
        schedulePreview(target, lines, {
          summary: saleSummary(needsPurpose ? [] : lines.filter(isImported), {
            changes: needsPurpose ? [] : check.standardChanges,
          }),
          otherSaving: otherSaving(target, check),
          facts: [
            [messages.newHalls, shortList(newHalls.map(({ name, venue }) => showingPlace({ venue, hall: name })))],
            [messages.ignored, ignoredText(ignored)],
          ],
          warnings: warningElements(check.warnings, check.showings, remedy),
          notes: importWarnings(lines, target.zone),
          confirm: messages.importShowings,
          apply: () => apply(check),
          discard,
          reinstate: (id) => decide([id], "change_showings"),
          undecided:
            undecidedCount > 0
              ? messages.undecided(units.showings(undecidedCount))
              : needsPurpose && messages.purposeMissing,
        }),
        Object.keys(answers).length > 0 &&
          html(
            "p",
            {},
            button(fileMessages.chooseAgain, () => answer({}), { name: "choose-again" }),
          ),
      ],
    );
    const focused = result.contains(document.activeElement) ? document.activeElement : null;
    result.replaceChildren(...content.childNodes);
    if (focused) (document.getElementById(focused.id) ?? result).focus({ preventScroll: true });
  }

  /** @param {ScheduleUpload} upload @returns {Promise<void>} */
  async function preview(upload) {
    const request = ++latestRequest;
    latestUpload = upload;
    const check = await checkSchedule(shell, target, upload);
    if (request !== latestRequest) return;

    // An answer is about the amounts that staff saw. A file with errors may have no differences to compare yet, and an
    // event's table is read without the hall's prices, which changes its differences.
    const isComparable = !check.isOneOff && (check.faults.length === 0 || check.tableDifferences.length > 0);
    const isAnswerOutdated =
      isComparable && JSON.stringify(check.tableDifferences) !== JSON.stringify(answeredDifferences);
    if (purposeOf(upload.answers) && isAnswerOutdated) await preview(withPurpose(upload));
    else show(upload, check);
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
      scheduleTemplateButton(shell, target),
      html("small", {}, messages.columnsHint),
    ),
    result,
  );
}
