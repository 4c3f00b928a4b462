// @ts-check
// Checks that concern a draft's programme as a whole: overlapping showings, and probable mistakes.

import { placeOf, showingLabel, showingTimes } from "./draft-names.js";
import { bandsAcrossChanges } from "./later-prices.js";
import { groupBy } from "../widgets/group-by.js";
import { isCutShort } from "../schedule/occupancy.js";
import { doubtText } from "../schedule/schedule-warnings.js";
import { shortList } from "../widgets/long-lists.js";
import { messages } from "./messages/new-opening.messages.js";

/** @typedef {import("./draft.js").Draft} Draft */

/**
 * Returns the first two showings that overlap in one hall, if any. A showing may start exactly when another ends.
 * @param {Draft} draft
 * @param {typeof isCutShort} collide
 */
function firstOverlap(draft, collide) {
  const timesOf = showingTimes(draft);
  const slots = draft.showings
    .map((showing) => {
      const { start, end } = timesOf(showing);
      return { showing, start, end: end || undefined };
    })
    .filter(({ start }) => !Number.isNaN(start))
    .sort((a, b) => a.start - b.start);
  for (const inHall of groupBy(slots, ({ showing }) => showing.hall).values()) {
    const at = inHall.findIndex((slot, index) => index > 0 && collide(inHall[index - 1], slot));
    if (at > 0) return [inHall[at - 1], inHall[at]];
  }
  return null;
}

/** @param {Draft} draft @param {typeof isCutShort} collide @param {(first: string, second: string) => string} message */
export function overlapText(draft, collide, message) {
  const pair = firstOverlap(draft, collide);
  return pair !== null && message(showingLabel(draft, pair[0].showing), showingLabel(draft, pair[1].showing));
}

/** @param {Draft} draft */
export const isForMembers = ({ policy, phases }) => [policy, ...phases].some(({ join }) => join === "claim");

/** @param {Draft["halls"]} halls */
export function uncertainPricesText(halls) {
  const texts = [...groupBy(halls, ({ priceDoubt }) => priceDoubt && doubtText(priceDoubt))].flatMap(
    ([doubt, uncertain]) =>
      doubt ? `${messages.warnUncertainPrices(shortList(uncertain.map(placeOf)))} ${doubt}` : [],
  );
  return texts.length > 0 && texts.join(" ");
}

/** Returns warnings about probable mistakes. They do not prevent publishing, but the draft is not labelled "Ready".
 * @param {Draft} draft A valid draft @param {boolean} [hasIssuer] */
export function doubts(draft, hasIssuer) {
  return [
    uncertainPricesText(draft.halls),
    ...bandsAcrossChanges(draft),
    overlapText(draft, isCutShort, messages.warnMayOverlap),
    hasIssuer === undefined && isForMembers(draft) && messages.warnIssuerUnknown,
  ].filter((text) => text !== false);
}
