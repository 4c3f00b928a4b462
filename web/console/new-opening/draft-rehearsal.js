// @ts-check
// The new-opening wizard's "Check" step: rehearses the draft with simulated visitors, and shows whether every rule
// held.

import { Refused as ApiError } from "../shell/api-client.js";
import { bodyOf as requestBody } from "./draft.js";
import { field, form, html, redraw, table } from "../widgets/markup.js";
import { number, say as localize } from "../localization/localization.js";

/** @typedef {import("./draft.js").StepContext} StepContext */

/** @param {string} rule */
const ruleLabel = (rule) =>
  ({
    order: localize("Nobody was let in before somebody ahead", "아무도 앞지르지 않음"),
    capacity: localize("Never more inside than there are places", "정원을 넘지 않음"),
    entry: localize("Only who was called came in", "차례가 된 사람만 입장"),
    seats: localize("No seat was sold twice", "두 번 팔린 좌석 없음"),
    shares: localize("Nobody got more seats than one may have", "1인당 좌석 수를 넘지 않음"),
    durable: localize("Everything that was promised is in the record", "약속한 것은 모두 기록에 남음"),
    once: localize("What was sent twice counted once", "두 번 보낸 요청은 한 번만 처리"),
    kept: localize("Nobody lost a place or seats", "순서나 좌석을 잃은 사람 없음"),
  })[rule];

/** @param {any} report */
export function verdictText(report) {
  if (!report) return localize("not rehearsed yet", "리허설 전");
  if (report.verdict.held === null) return localize("it could not be judged", "판정하지 못함");
  return report.verdict.held
    ? localize("every rule held", "모든 규칙이 지켜짐")
    : localize("a rule was broken", "지켜지지 않은 규칙이 있음");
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
  redraw(progressArea, localize("It begins. Leaving this step stops it.", "시작합니다. 이 단계를 떠나면 중단됩니다."));
  try {
    for await (const { progress, failed, report } of readJsonLines(
      await shell.desk.stream("/v1/rehearsals", { opening: requestBody(draft), ...size }, leaveSignal),
    )) {
      if (failed) return shell.tell(localize("It could not be played: ", "리허설을 하지 못했습니다: ") + failed, true);
      if (report) {
        draft.rehearsal = report;
        return rerender();
      }
      const { visitors, through, waiting, inside } = progress;
      redraw(
        progressArea,
        html("progress", { max: visitors, value: through, "aria-label": localize("Rehearsal", "리허설") }),
        localize(
          ` ${waiting} wait, ${inside} are inside, ${through} are through`,
          ` 대기 ${waiting}명, 입장 중 ${inside}명, 완료 ${through}명`,
        ),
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
  if (held === null) return html("p", { class: "fault" }, source);
  const rows = rules.map((/** @type {any} */ { rule, says: description, broken, examples }) => [
    ruleLabel(rule) ?? description,
    broken
      ? html("span", { class: "alarm" }, localize("broken: ", "위반: "), examples.join("; "))
      : localize("held", "지켜짐"),
  ]);
  const [joined, entered, booked] = [totals.joined, totals.entered, totals.booked].map(number);
  return [
    html(
      "p",
      {},
      localize(
        `${joined} joined and ${entered} came in. Seats booked: ${booked}.`,
        `${joined}명이 줄을 서고 ${entered}명이 입장해 ${booked}석을 예매했습니다.`,
      ),
    ),
    table(localize("Verdict", "판정"), [localize("Rule", "규칙"), localize("Verdict", "판정")], rows),
  ];
}

/** @param {StepContext} context */
export function rehearsalStep(context) {
  if (context.draft.isRoomOnly)
    return html(
      "h2",
      {},
      localize("Only an opening with seats can be rehearsed here", "좌석이 있는 오픈만 여기서 리허설할 수 있습니다"),
    );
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
      report
        ? localize("Rehearsed: ", "리허설 결과: ") + verdictText(report)
        : localize("Will it hold?", "문제없이 진행될까요?"),
    ),
    html(
      "p",
      { class: "soft" },
      localize(
        "Played visitors buy seats in these halls, in quick motion. Nobody else sees it, and the shop is told nothing.",
        "모의 관객이 이 상영관의 좌석을 빠르게 예매해 봅니다. 밖에서는 보이지 않고, 예매 사이트에도 알리지 않습니다.",
      ),
    ),
    report && verdictTable(report),
    form(
      { class: "fields" },
      () => rehearse(context, { visitors: visitors.valueAsNumber, seconds: seconds.valueAsNumber }, progressArea),
      field(localize("Visitors", "모의 관객 수"), visitors),
      field(localize("Seconds at most", "최대 시간(초)"), seconds),
      html(
        "button",
        { name: "rehearse" },
        report ? localize("Rehearse again", "다시 리허설") : localize("Rehearse tonight", "리허설 시작"),
      ),
    ),
    progressArea,
  ];
}

/** @deprecated Use `verdictText`. */
export const verdictOf = verdictText;
