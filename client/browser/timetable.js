// @ts-check
// The public timetable, from which a frontend leads a visitor to a showing.

import { Problem, Session } from "../../web/shared/session.js";
import { Timetable } from "../../web/shared/timetable.js";
import { UsherError } from "../errors.js";

/** @type {typeof import("../browser.js").createTimetable} */
export function createTimetable({ baseUrl }) {
  const session = new Session("");
  const origin = baseUrl.replace(/\/+$/, "");
  const read = (/** @type {string} */ path) =>
    session.read(origin + path).catch((problem) => {
      throw problem instanceof Problem ? new UsherError(problem.status, problem.document) : problem;
    });

  const timetable = new Timetable(read);
  return {
    onsales: async () => (await timetable.onsales()).onsales,
    venues: () => timetable.venues(),
    films: () => timetable.films(),
    showings: (query) => /** @type {Promise<any>} */ (timetable.showings(query)),
  };
}
