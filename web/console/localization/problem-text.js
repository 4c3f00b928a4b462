// @ts-check
// Turns the API's problem documents into messages for staff. The API's own `title` and `detail` are never shown,
// because they are in English and use the internal names of fields and settings.

import { lookUp } from "./catalogue.js";
import { placeNames } from "./localization.js";
import { overlapText } from "./overlap-text.js";
import { isOtherVenue, problemKind } from "./problems.js";
import { allRules } from "../rules/rule-meanings.js";
import { ruleName, ruleValue } from "../rules/rule-text.js";
import { messages } from "./messages/problems.messages.js";

/** @typedef {Record<string, any>} Problem */

/** Messages for the errors that can be recognised only by a problem's `detail` text. If the API rewords that text, the
 * console falls back to the field's general message.
 * @type {[RegExp, (...values: string[]) => string][]} */
const CAUSES = [
  [/^no claim issuer/, () => messages.membersNotSetUp],
  [/needs `postgres.url`/, () => messages.addressLimitNotSetUp],
  [/the beacon round is published$/, () => messages.beaconFixesTimes],
  [/^the opening would have/, () => messages.openingFull],
  [/^their prices differ/, () => messages.movePricesDiffer],
  [/was cancelled from this booking/, () => messages.moveToCancelledSeat],
  [/^the hall of a cancelled showing/, () => messages.cancelledShowingPlan],
  [/^the (?:category|seat) `(.*)` has no price/, (name) => messages.priceMissing(name)],
  [/^another venue or hall is called `(.*)`/, (name) => messages.placeNameTaken(name)],
  [/^`(.*)` is the new name of `(.*)`/, (name, id) => messages.renamedPlace(name, id)],
  [/^the plan blocks `(.*)`, but/, (seat) => messages.sharedSeatOnSale(seat)],
  [/^staff have put seats back in service: `(.*?)`/, (seat) => messages.seatRepaired(seat)],
  [/^longer than (\d+) characters/, (limit) => messages.textTooLong(limit)],
  [/^expected at most (\d+) seats/, (limit) => messages.tooManySeats(limit)],
];

/** @param {string} name The field's name in the policy @param {string} detail */
function invalidRuleText(name, detail) {
  const rule = allRules().find((candidate) => candidate.name === name);
  // If `detail` starts with "requires", the value is not out of range: the rule needs another rule to be set.
  if (!rule?.range || detail.startsWith("requires")) return messages.invalidRule(ruleName(name));
  const [min, max] = rule.range.map((limit) => ruleValue(rule, limit * (rule.unit ?? 1)));
  return messages.ruleRange(ruleName(name), min, max);
}

/** @param {string} path The rejected field, such as `showings[3].ends_at` @param {string} detail @returns {string} */
function invalidFieldText(path, detail) {
  const [, index, pathInShowing] = /^showings\[(\d+)\]\.(.+)/.exec(path) ?? [];
  if (index) return messages.inShowing(Number(index) + 1, invalidFieldText(pathInShowing, detail));
  for (const [pattern, text] of CAUSES) {
    const match = pattern.exec(detail);
    if (match) return text(...match.slice(1));
  }
  const [field, member] = path.replace(/^(halls|(add|change)\[\d+\])\./, "").split(/[.[]/);
  if (field === "policy" && member) return invalidRuleText(member, detail);
  return lookUp(messages.fields, field) ?? messages.types.invalid;
}

/** Names the seats that a problem lists. Uses their ids if the problem has no seat labels. @param {Problem} problem */
function refusedSeatNames({ seat, seats = seat ? [seat] : [], places = [] }) {
  /** @type {string[]} */
  const ids = seats.map((/** @type {string | {seat: string}} */ entry) =>
    typeof entry === "string" ? entry : entry.seat,
  );
  return placeNames(places.filter((/** @type {{seat: string}} */ place) => ids.includes(place.seat))) || ids.join(", ");
}

/** @param {number} status The HTTP status, or 0 if no response arrived @param {Problem} problem */
export function problemText(status, problem) {
  if (status === 0) return messages.noResponse;
  const kind = problemKind(problem);
  // A problem document without a type was created by the console, and is already translated.
  if (!kind && problem.detail) return problem.detail;
  // Strip the field's path, which may prefix the detail.
  if (kind === "invalid") return invalidFieldText(problem.field ?? "", problem.detail?.replace(/^`[^`]*`: /, "") ?? "");
  if (isOtherVenue(problem)) return messages.otherVenue;
  if (problem.overlaps?.length > 0) return overlapText(problem.overlaps);
  if (problem.exchanged_for) return messages.exchanged;
  const text = lookUp(messages.types, kind) ?? messages.unexpected(status);
  const seats = refusedSeatNames(problem);
  return seats ? `${text} (${seats})` : text;
}
