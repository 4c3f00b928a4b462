// @ts-check
// What goes with a showing's new title. A corrected title keeps the film's details, and another film has its own.

import { runningTimeMs } from "../schedule/occupancy.js";
import { confirmDialog, showDialog } from "../widgets/dialogs.js";
import { editedValues, readInput, timeField } from "../widgets/edits.js";
import { field, html } from "../widgets/markup.js";
import { filmKeys, isSameFilm, isSameTitle } from "../../shared/film-identity.js";
import { messages } from "./messages/showings.messages.js";
import { units } from "../localization/messages/units.messages.js";

/** @import { ChangeImpact } from "./change-kinds.js" */
/** @import { Shell, Showing } from "../shell/shell.js" */

/** The details as a PATCH states them, where null removes one. @param {Partial<Showing>} [showing] */
export const filmDetails = ({ film_code = null, age_rating = null, distributor = null } = {}) => ({
  film_code,
  age_rating,
  distributor,
});

export const filmFields = () => [
  field(
    messages.filmCodeField,
    html("input", { name: "film_code", maxlength: 200, autocapitalize: "none", spellcheck: "false" }),
  ),
  field(messages.ageRatingField, html("input", { name: "age_rating", maxlength: 200 })),
  field(messages.distributorField, html("input", { name: "distributor", maxlength: 200 })),
];

/** What the opening's other showings say about the film that staff have typed. Undefined if none is of that film.
 * @param {Showing[]} others @param {{title: string, film_code?: string | null}} typed */
function knownFilm(others, typed) {
  const filmOf = filmKeys(others);
  const ofFilm = others.filter((it) => filmOf(it) === filmOf(typed));
  if (ofFilm.length === 0) return undefined;

  // Another version has other translations, and may have another rating.
  const withTitle = ofFilm.filter((it) => isSameTitle(it, typed));
  const first = (/** @type {keyof ReturnType<typeof filmDetails>} */ name) =>
    [...withTitle, ...ofFilm].find((it) => it[name])?.[name];
  return {
    title: typed.title,
    titles: withTitle.find(({ titles }) => titles)?.titles,
    film_code: first("film_code"),
    age_rating: first("age_rating"),
    distributor: first("distributor"),
    lengthMs: ofFilm.map(({ title }) => runningTimeMs(title, ofFilm)).find(Boolean),
  };
}

/** Whether the showing has something that would be lost if its new title were of another film.
 * @param {Showing} showing @param {ReturnType<typeof knownFilm>} known */
const hasOwnDetails = (showing, known) =>
  Boolean(showing.ends_at && !known?.lengthMs) ||
  /** @type {const} */ (["film_code", "age_rating", "distributor", "titles"]).some(
    (name) => showing[name] && !known?.[name],
  );

/** @param {number} bookings */
const bookingLines = (bookings) =>
  bookings > 0 ? [messages.bookingsKept(units.bookings(bookings)), messages.noAutomaticRefunds] : [];

/** Only staff can tell a corrected spelling from another film. Returns "same", "yes" for another film, or "no".
 * @param {string} title @param {number} bookings @param {Node[]} fields */
const askWhichFilm = (title, bookings, fields) =>
  showDialog({
    title: messages.otherFilmTitle(title),
    lines: [messages.otherFilmEffect, ...bookingLines(bookings)],
    fields,
    no: messages.goBack,
    instead: { same: messages.sameFilm },
    yes: messages.otherFilm,
  });

/** @param {string} title @param {number} bookings */
const acceptsReplacement = async (title, bookings) =>
  bookings === 0 ||
  confirmDialog({
    title: messages.replaceFilmTitle(title),
    lines: bookingLines(bookings),
    danger: true,
    no: messages.goBack,
    yes: messages.replaceFilm,
  });

/** Completes a PATCH that changes the title. What staff have typed always stays. Null if they go back.
 * @param {Shell} shell @param {ChangeImpact} impact @param {Record<string, any>} patch */
export async function withFilm(shell, { showing, form, bookings }, patch) {
  const typed = { title: patch.title, film_code: patch.film_code };
  const others = shell.showings.filter((it) => it.showing !== showing.showing);
  const known = knownFilm(others, typed);
  const corrected = { ...filmDetails(showing), ...patch };
  if (isSameTitle(typed, showing)) return corrected;

  const editedTitles = Object.entries(editedValues(form)).flatMap(([name, text]) =>
    name.startsWith("titles.") ? [[name.slice("titles.".length), text]] : [],
  );
  const titles = { ...known?.titles, ...Object.fromEntries(editedTitles) };
  if (known && isSameFilm(known, showing)) return { ...corrected, titles: { ...showing.titles, ...titles } };

  const end = timeField(messages.otherFilmEnds, "ends_at", showing.time_zone, false);
  const haveOtherCodes = Boolean(known?.film_code && showing.film_code);
  if (!haveOtherCodes && hasOwnDetails(showing, known)) {
    const answer = await askWhichFilm(patch.title, bookings, known?.lengthMs ? [] : [end]);
    if (answer !== "yes") return answer === "same" ? corrected : null;
  } else if (known && !(await acceptsReplacement(patch.title, bookings))) return null;

  const endsAt = known?.lengthMs
    ? new Date(Date.parse(showing.starts_at) + known.lengthMs).toISOString()
    : readInput(/** @type {HTMLInputElement} */ (end.querySelector("input")));
  return { ...filmDetails(known), ...patch, titles, ends_at: endsAt };
}
