// @ts-check
// Puts the changes that changes.js detects into sentences.

import { seatList, seatOfPlace } from "./seat-names.js";
import { period as formatPeriod } from "./showings.js";
import { called as titleInLanguage } from "../shared/words.js";

/**
 * @param {{words: any, tag: string}} language
 * @param {import("./changes.js").Change[]} changes
 * @param {import("./showings.js").Showing} showing The showing as it is now.
 * @returns {string[]}
 */
export const changeNotices = ({ words, tag }, changes, showing) =>
  changes.map(({ kind, previous }) => {
    switch (kind) {
      case "film": {
        // If staff have changed the title but not its translation, only the original shows the difference.
        const title = titleInLanguage(tag, previous);
        return words.filmChanged(title === titleInLanguage(tag, showing) ? previous.title : title);
      }
      case "time":
        return words.timeChanged(formatPeriod(tag, { ...showing, ends_at: undefined, ...previous }));
      case "venue":
        return words.venueChanged(previous);
      case "hall":
        return words.hallChanged(previous);
      case "seats":
        return words.seatsMoved(seatList(tag, /** @type {any[]} */ (previous).map(seatOfPlace)));
      case "reference":
        return words.newCode;
    }
  });
