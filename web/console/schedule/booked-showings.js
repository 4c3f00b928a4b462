// @ts-check
// Asks, for each showing with booked or held seats, whether an import may change its film or its start.

import { differences } from "./differences.js";
import { html } from "../widgets/markup.js";
import { formatDateTime, number, showingName } from "../localization/localization.js";
import { messages } from "./messages/schedule.messages.js";

/**
 * @typedef {import("./schedule-preview.js").ScheduleLine} ScheduleLine
 * @typedef {import("../plans/file-errors.js").Answers} Answers
 * @typedef {"keep_showings" | "change_showings"} Decision
 * @typedef {(showing: string, decision: Decision) => unknown} Decide
 */

/** @type {Decision[]} */
const DECISIONS = ["keep_showings", "change_showings"];

/** Replaces the answer about one showing. @param {Answers} answers @param {string} showing @param {Decision} decision
 * @returns {Answers} */
export function withDecision(answers, showing, decision) {
  const lists = DECISIONS.map((name) => {
    const others = [...(answers[name] ?? [])].filter((id) => id !== showing);
    return [name, name === decision ? [...others, showing] : others];
  });
  return { ...answers, ...Object.fromEntries(lists) };
}

/** @param {ScheduleLine} line */
export const salesText = ({ sales }) => sales && messages.sales(number(sales.bookings), number(sales.seats));

/** @param {ScheduleLine[]} lines @param {Answers} answers @param {string} defaultZone @param {Decide} decide */
export function bookedShowings(lines, answers, defaultZone, decide) {
  const questions = lines.flatMap((line) => {
    const { before, proposed } = line;
    if (!before || !proposed) return [];
    const [id, zone] = [before.showing, before.time_zone ?? defaultZone];
    const choice = (/** @type {Decision} */ value) =>
      html(
        "label",
        {},
        html("input", {
          type: "radio",
          id: `${value}-${id}`,
          name: `decision-${id}`,
          value,
          checked: answers[value]?.includes(id),
          onchange: () => decide(id, value),
        }),
        messages.decisions[value],
      );
    return html(
      "fieldset",
      { class: "step booked-showing", "data-showing": id },
      html("legend", {}, `${formatDateTime(before.starts_at, zone)} · ${showingName(before)}`),
      html(
        "ul",
        {},
        differences(before, proposed, zone).map((text) => html("li", {}, html("b", {}, text))),
        html("li", {}, salesText(line)),
      ),
      html("div", { class: "ticks-inline" }, DECISIONS.map(choice)),
    );
  });
  return questions.length > 0 && [html("h3", {}, messages.bookedTitle), ...questions];
}
