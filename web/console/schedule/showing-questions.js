// @ts-check
// Asks whether an import may change a showing that has booked or held seats, that staff have changed by hand, or that
// would lose its film's details.

import { proposedDifferences } from "./differences.js";
import { button, html } from "../widgets/markup.js";
import { formatDateTime, number, showingName } from "../localization/localization.js";
import { messages } from "./messages/schedule.messages.js";

/**
 * @typedef {import("./schedule-preview.js").ScheduleLine} ScheduleLine
 * @typedef {import("../plans/file-errors.js").Answers} Answers
 * @typedef {"keep_showings" | "change_showings"} Decision
 * @typedef {(showings: string[], decision: Decision) => unknown} Decide
 */

/** @type {Decision[]} */
const DECISIONS = ["keep_showings", "change_showings"];

/** Replaces the answers about some showings. @param {Answers} answers @param {string[]} showings @param {Decision} decision
 * @returns {Answers} */
export function withDecision(answers, showings, decision) {
  const lists = DECISIONS.map((name) => {
    const others = [...(answers[name] ?? [])].filter((id) => !showings.includes(id));
    return [name, name === decision ? [...others, ...showings] : others];
  });
  return { ...answers, ...Object.fromEntries(lists) };
}

/** @param {ScheduleLine} line */
export const salesText = ({ sales }) => sales && messages.sales(number(sales.bookings), number(sales.seats));

const FILM_DETAILS = /** @type {const} */ (["film_code", "age_rating", "distributor"]);

/** @param {ScheduleLine} line */
const losesFilmDetails = ({ before, proposed }) => FILM_DETAILS.some((field) => before?.[field] && !proposed?.[field]);

/** @param {ScheduleLine} line @param {Answers} answers @param {string} defaultZone @param {Decide} decide */
function question(line, answers, defaultZone, decide) {
  const before = /** @type {ScheduleLine["showing"]} */ (line.before);
  const [id, zone] = [before.showing, before.time_zone ?? defaultZone];
  const isAboutFilm = losesFilmDetails(line);
  const unsoldLabels = isAboutFilm ? messages.filmDecisions : messages.staffDecisions;
  const labels = line.sales ? messages.decisions : unsoldLabels;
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
        onchange: () => decide([id], value),
      }),
      labels[value],
    );

  return html(
    "fieldset",
    { class: "step booked-showing", "data-showing": id },
    html("legend", {}, `${formatDateTime(before.starts_at, zone)} · ${showingName(before)}`),
    html(
      "ul",
      {},
      proposedDifferences(line, zone).map((text) => html("li", {}, html("b", {}, text))),
      (line.sales || isAboutFilm) && line.isStaffChanged && html("li", {}, messages.alsoStaffChanged),
      line.sales && isAboutFilm && html("li", {}, messages.filmHint),
      line.sales && html("li", {}, salesText(line)),
    ),
    html("div", { class: "ticks-inline" }, DECISIONS.map(choice)),
  );
}

/** @param {ScheduleLine[]} lines @param {Answers} answers @param {string} defaultZone @param {Decide} decide */
export function showingQuestions(lines, answers, defaultZone, decide) {
  const isAnswered = (/** @type {ScheduleLine} */ { showing }) =>
    DECISIONS.some((decision) => answers[decision]?.includes(showing.showing));
  const asked = lines.filter((line) => line.before && line.proposed && (line.isOpenQuestion || isAnswered(line)));
  const booked = asked.filter(({ sales }) => sales);
  const retitled = asked.filter((line) => !line.sales && losesFilmDetails(line));
  const edited = asked.filter((line) => !line.sales && !losesFilmDetails(line));

  const questions = (/** @type {ScheduleLine[]} */ some) =>
    some.map((line) => question(line, answers, defaultZone, decide));
  /** @param {ScheduleLine[]} some @param {string} title @param {string} hint @param {string} name */
  const section = (some, title, hint, name) => {
    const ids = some.map(({ showing }) => showing.showing);
    const forAll = DECISIONS.map((decision) =>
      button(messages.allStaffDecisions[decision], () => decide(ids, decision), { name: `${name}-${decision}` }),
    );
    return [
      html("h3", {}, title),
      html("p", {}, hint),
      some.length > 1 && html("p", { class: "acts offer" }, forAll),
      ...questions(some),
    ];
  };
  return [
    booked.length > 0 && [html("h3", {}, messages.bookedTitle), ...questions(booked)],
    retitled.length > 0 && section(retitled, messages.filmTitle, messages.filmHint, "all-films"),
    edited.length > 0 && section(edited, messages.staffChangedTitle, messages.staffChangedHint, "all"),
  ];
}
