// @ts-check
// The form that copies a day or a week of a draft's or a published opening's showings.

import { MAX_SHOWINGS, copyShowings, localStart, showingsToCopy } from "./copy-showings.js";
import { selectInput } from "../widgets/draft-fields.js";
import { field, form, html } from "../widgets/markup.js";
import { addDays } from "./programme-days.js";
import { businessDay } from "../../shared/venue-calendar.js";
import { number } from "../localization/localization.js";
import { plannedShowings } from "./planned-requests.js";
import { checkShowings } from "./programme-checks.js";
import { acceptsWarnings, overlapElements, warningElements } from "./schedule-warnings.js";
import { saleSummary } from "./sale-summary.js";
import { hallFinder } from "./stated-halls.js";
import { isChange, schedulePreview } from "./schedule-preview.js";
import { messages } from "./messages/schedule.messages.js";

const WEEK_DAYS = 7;
const MAX_COPIES = 60;

/** What must not change between the preview and the copy.
 * @param {{added: unknown, warnings: unknown, requests: unknown}} planned */
const fingerprint = ({ added, warnings, requests }) => JSON.stringify([added, warnings, requests]);

/** @param {import("../shell/shell.js").Shell} shell @param {import("./schedule-preview.js").ScheduleTarget} target
 * @param {import("./schedule-preview.js").ScheduledShowing[]} known The showings from which the dates are proposed */
export function scheduleCopy(shell, target, known) {
  const result = html("div", { class: "schedule-result" });
  const discard = () => result.replaceChildren();
  const [from, to] = ["copy-from", "copy-to"].map((name) =>
    html("input", { name, type: "date", required: true, min: "2000-01-01", max: "2999-12-31" }),
  );
  const copies = html("input", { name: "copies", type: "number", required: true, min: 1, max: MAX_COPIES, value: 1 });
  const days = known
    .flatMap((showing) => (showing.cancelled ? [] : businessDay(localStart(showing, target.zone))))
    .sort();
  const spans = [
    ["1", messages.oneDay],
    [String(WEEK_DAYS), messages.oneWeek],
  ];
  const span = selectInput("copy-days", spans, "1", proposeDates);

  /** Fills in the form's dates so that it repeats the programme's last day or week. */
  function proposeDates() {
    if (days.length === 0) return;
    const earliest = addDays(days[days.length - 1], 1 - Number(span.value));
    from.value = days.find((day) => day >= earliest) ?? earliest;
    to.value = addDays(from.value, Number(span.value));
  }

  /** Returns the checked copies, or an error message if there is nothing to copy or there would be too many
   * showings. */
  async function plan() {
    const request = { from: from.value, days: Number(span.value), to: to.value, copies: copies.valueAsNumber };
    const { programme } = await target.describe();
    const { showings } = programme;
    const count = showingsToCopy(showings, request, target.zone).length * request.copies;
    if (count === 0) return messages.nothingToCopy;
    const tooMany = messages.tooManyShowings(number(MAX_SHOWINGS));
    if (count > MAX_SHOWINGS) return tooMany;
    const lines = copyShowings(showings, request, { zone: target.zone, now: shell.now(), hallOf: target.hallOf });
    const newLines = () => lines.filter(({ change }) => change === "new");
    const added = () => newLines().map(({ showing }) => showing);
    if (showings.length + newLines().length > MAX_SHOWINGS) return tooMany;

    let check = await checkShowings(shell, target.opening, programme, added());
    const { overlaps } = check;
    if (overlaps.length > 0) {
      const refused = new Set(overlaps.map(({ showing }) => showing));
      for (const line of newLines()) if (refused.has(line.showing.showing)) line.change = "overlap";
      check = await checkShowings(shell, target.opening, programme, added());
    }

    // Preview the prices that the server has planned, which follow a change of the hall's prices.
    const { warnings, requests } = check;
    const prices = new Map(plannedShowings(requests).add.map((it) => [it.showing, it.prices]));
    const hallOf = hallFinder(target.priced(programme.halls));
    for (const line of newLines()) {
      line.showing.prices = prices.get(line.showing.showing);
      line.hall = hallOf(line.showing);
    }
    return { lines, added: added(), overlaps, warnings, requests };
  }

  /** @param {Awaited<ReturnType<typeof plan>>} planned */
  function show(planned) {
    if (typeof planned === "string")
      return result.replaceChildren(html("p", { class: "fault", role: "alert" }, planned));
    const apply = async () => {
      const current = await plan();
      if (typeof current === "string" || fingerprint(current) !== fingerprint(planned)) {
        shell.tell(messages.previewOutdated, true);
        return show(current);
      }
      if (!target.isDraft && !(await acceptsWarnings(current.warnings, current.added, planned.warnings))) return;
      if (await target.apply(current)) discard();
    };
    const warnings = warningElements(
      planned.warnings,
      planned.added,
      ({ kind }, later) => kind === "after-sale-end" && target.extension(later, async () => show(await plan())),
    );
    result.replaceChildren(
      schedulePreview(target, planned.lines, {
        summary: saleSummary(planned.lines.filter(isChange)),
        warnings,
        notes: overlapElements(planned.overlaps),
        confirm: messages.addShowings,
        apply,
        discard,
      }),
    );
  }

  proposeDates();
  return html(
    "div",
    { class: "step schedule-copy" },
    form(
      { class: "fields", oninput: discard },
      async () => show(await plan()),
      field(messages.copyWhat, span),
      field(messages.copyFrom, from),
      field(messages.copyTo, to),
      field(messages.copies, copies),
      html("button", { name: "preview-copy" }, messages.preview),
    ),
    html("small", {}, messages.copyHint),
    result,
  );
}
