// @ts-check
// Detects showings with the same external id, which would sell the same physical seats twice.

import { ignoreApiError } from "../shell/api-client.js";
import { showingsWithExternalIds } from "../schedule/timetable.js";
import { confirmDialog } from "../widgets/dialogs.js";
import { formatDateTime, showingName } from "../localization/localization.js";
import { messages } from "./messages/showings.messages.js";

/**
 * @typedef {{showing: string, title: string, starts_at: string, time_zone?: string | null, external_id?: string | null, cancelled?: boolean}} Showing
 * @typedef {{opening: string, showings: Showing[]}} Opening
 */

export const externalIdLabel = () => messages.externalId;

/** Returns a warning for each duplicate external id.
 * @param {string} openingId The opening that `showings` belong to
 * @param {Showing[]} showings The new or changed showings @param {Opening[]} published */
export function duplicatesIn(openingId, showings, published) {
  const [ids, repeated, replaced] = [new Set(), new Set(), new Set(showings.map(({ showing }) => showing))];
  for (const id of showings.flatMap(({ external_id: external }) => external ?? []))
    (ids.has(id) ? repeated : ids).add(id);
  const isReplaced = (/** @type {string} */ opening, /** @type {string} */ id) =>
    opening === openingId && replaced.has(id);
  return [
    ...[...repeated].map((id) => messages.duplicateId(id)),
    ...published.flatMap((other) =>
      other.showings
        .filter(
          ({ showing, external_id: id, cancelled }) =>
            id && ids.has(id) && !cancelled && !isReplaced(other.opening, showing),
        )
        .map((showing) => {
          const where = `“${other.opening}”: ${showingName(showing)}, ${formatDateTime(showing.starts_at, showing.time_zone)}`;
          return messages.idInUse(showing.external_id ?? "", where);
        }),
    ),
  ];
}

/** @param {import("../shell/shell.js").Shell} shell @param {string} openingId @param {Showing[]} showings */
export async function duplicateWarnings(shell, openingId, showings) {
  const ids = showings.flatMap(({ external_id: id }) => id || []);
  const published = await showingsWithExternalIds(shell, ids).catch(ignoreApiError);
  const unchecked = messages.idsUnchecked;
  return [...duplicatesIn(openingId, showings, published ?? []), ...(published ? [] : [unchecked])];
}

/** True if there are no duplicates, or the operator accepts them.
 * @param {import("../shell/shell.js").Shell} shell @param {string} openingId @param {Showing[]} showings */
export async function acceptsDuplicates(shell, openingId, showings) {
  const lines = await duplicateWarnings(shell, openingId, showings);
  return (
    lines.length === 0 ||
    confirmDialog({
      title: messages.duplicateTitle,
      danger: true,
      lines: [...lines, messages.duplicateRisk],
      no: messages.goBack,
      yes: messages.continueAnyway,
    })
  );
}
