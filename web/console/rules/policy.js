// @ts-check
// Handles dependencies between policy rules, so that the console sends only policies that the API accepts.

import { allRules, offValue } from "./rule-meanings.js";
import { messages } from "./messages/rules.messages.js";

/** @typedef {Record<string, any>} Policy */

const [MAX_GROUPS, MAX_GROUP_LENGTH] = [32, 64];

/** The rules that have no effect because a rule that they depend on is off. @param {Policy} policy */
const inactiveRules = (policy) => allRules().filter(({ needs }) => needs && !needs(policy));

/** A copy of the policy with its inactive rules turned off. @param {Policy} policy @returns {Policy} */
export const withoutInactiveRules = (policy) => ({
  ...policy,
  ...Object.fromEntries(inactiveRules(policy).map((rule) => [rule.name, offValue(rule)])),
});

/** The PATCH body for the edited rules. It also resets dependent rules that the edits make inactive.
 * @param {Policy} current @param {Policy} edits */
export function policyPatch(current, edits) {
  const entries = Object.entries(withoutInactiveRules({ ...current, ...edits }));
  return Object.fromEntries(entries.filter(([name, value]) => JSON.stringify(value) !== JSON.stringify(current[name])));
}

/** Disables the inputs of inactive rules. They keep their values, which apply again once the required rule is on.
 * @param {Element} fields @param {Policy} policy */
export function disableInactive(fields, policy) {
  const inactive = inactiveRules(policy).map(({ name }) => name);
  for (const input of fields.querySelectorAll("input")) input.disabled = inactive.includes(input.name);
}

/** @param {string[]} groups */
export const groupsError = (groups) =>
  (groups.length > MAX_GROUPS || groups.some((group) => group.length > MAX_GROUP_LENGTH)) &&
  messages.tooManyGroups(MAX_GROUPS, MAX_GROUP_LENGTH);

/** The errors for which the API would reject a policy, given that its inactive rules are already reset.
 * @param {Policy} policy */
export const policyErrors = ({ max_per_source: inLobby, max_per_source_after_draw: afterDraw, groups }) =>
  [afterDraw !== null && afterDraw < inLobby && messages.limitAfterDrawTooLow(inLobby), groupsError(groups)].filter(
    (text) => text !== false,
  );
