// @ts-check
// The new-opening wizard's "Check" step: rehearses the draft with simulated visitors, and shows whether every rule
// held.

import { ApiError } from "../shell/api-client.js";
import { requestBody } from "./draft.js";
import { field, form, html, redraw, table } from "../widgets/markup.js";
import { number } from "../localization/localization.js";
import { messages } from "./messages/load-test.messages.js";

/** @typedef {import("./draft.js").StepContext} StepContext */

/** @param {string} rule */
const ruleLabel = (rule) =>
  ({
    order: messages.checkOrder,
    capacity: messages.checkCapacity,
    entry: messages.checkEntry,
    seats: messages.checkSeats,
    shares: messages.checkSeatLimit,
    durable: messages.checkDurable,
    once: messages.checkOnce,
    kept: messages.checkKept,
  })[rule];

/** @param {any} report */
export function verdictText(report) {
  if (!report) return messages.notRun;
  if (report.verdict.held === null) return messages.inconclusive;
  return report.verdict.held ? messages.allPassed : messages.someFailed;
}

/** Yields each JSON line of a streaming response as it arrives. @param {Response} response */
async function* readJsonLines({ body }) {
  const reader = /** @type {ReadableStream} */ (body).pipeThrough(new TextDecoderStream()).getReader();
  for (let rest = ""; ;) {
    const { value, done } = await reader.read().catch(() => {
      throw new ApiError(0);
    });
    const lines = (rest + (value ?? "\n")).split("\n");
    rest = lines.pop() ?? "";
    yield* lines.filter((line) => line.trim()).map((line) => JSON.parse(line));
    if (done) return;
  }
}

/** @param {StepContext} context @param {{visitors: number, seconds: number}} size @param {HTMLElement} progressArea */
async function rehearse({ draft, shell, again: rerender, left: leaveSignal }, size, progressArea) {
  redraw(progressArea, messages.starting);
  try {
    for await (const { progress, failed, report } of readJsonLines(
      await shell.desk.stream("/v1/rehearsals", { opening: requestBody(draft), ...size }, leaveSignal),
    )) {
      if (failed) return shell.tell(messages.couldNotRun(failed), true);
      if (report) {
        draft.rehearsal = report;
        return rerender();
      }
      const { visitors, through, waiting, inside } = progress;
      redraw(
        progressArea,
        html("progress", { max: visitors, value: through, "aria-label": messages.progressLabel }),
        messages.progress(waiting, inside, through),
      );
    }
    throw new ApiError(0);
  } catch (error) {
    if (!leaveSignal.aborted) throw error;
  } finally {
    redraw(progressArea);
  }
}

/** @param {any} report */
function verdictTable({ verdict: { held, source, rules, totals } }) {
  if (held === null) return html("p", { class: "fault" }, messages.noVerdict(source));
  const rows = rules.map((/** @type {any} */ { rule, says: description, broken, examples }) => [
    ruleLabel(rule) ?? description,
    broken ? html("span", { class: "alarm" }, messages.failed(examples.join("; "))) : messages.passed,
  ]);
  const [joined, entered, booked] = [totals.joined, totals.entered, totals.booked].map(number);
  return [
    html("p", {}, messages.summary(joined, entered, booked)),
    table(messages.result, [messages.check, messages.result], rows),
  ];
}

/** @param {StepContext} context */
export function rehearsalStep(context) {
  if (context.draft.isRoomOnly) return html("h2", {}, messages.needsSeats);
  const report = context.draft.rehearsal;
  const visitors = html("input", {
    name: "visitors",
    type: "number",
    required: true,
    min: 1,
    max: 5_000,
    value: report?.rehearsed.visitors ?? 200,
  });
  const seconds = html("input", { name: "seconds", type: "number", required: true, min: 5, max: 600, value: 60 });
  const progressArea = html("p");
  return [
    html(
      "h2",
      { "data-held": report && String(report.verdict.held) },
      report ? messages.resultPrefix + verdictText(report) : messages.title,
    ),
    html("p", { class: "soft" }, messages.explanation),
    report && verdictTable(report),
    form(
      { class: "fields" },
      () => rehearse(context, { visitors: visitors.valueAsNumber, seconds: seconds.valueAsNumber }, progressArea),
      field(messages.visitors, visitors),
      field(messages.timeLimit, seconds),
      html("button", { name: "rehearse" }, report ? messages.runAgain : messages.run),
    ),
    progressArea,
  ];
}
