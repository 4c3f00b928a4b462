// @ts-check
// Detects showings with the same external id, which would sell the same physical seats twice.

import { ignoreApiError } from "../shell/api-client.js";
import { confirmDialog } from "../widgets/dialogs.js";
import { formatDateTime, showingName, localizedTitle } from "../localization/localization.js";
import { messages } from "./messages/showings.messages.js";

/**
 * @typedef {{showing: string, title: string, starts_at: string, time_zone?: string | null, external_id?: string | null, cancelled?: boolean}} Showing
 * @typedef {{opening: string, title: string, showings: Showing[]}} Opening
 */

export const externalIdLabel = () => messages.externalId;

/** Fetches all openings with their showings. Closed ones are included, because their bookings stay valid.
 * @param {import("../shell/api-client.js").ApiClient} api @returns {Promise<Opening[]>} */
async function allOpenings(api) {
  const all = [];
  let cursor = "";
  do {
    const { openings, next } = await api.read(
      `/v1/openings?limit=100${cursor && `&cursor=${encodeURIComponent(cursor)}`}`,
    );
    all.push(...openings);
    cursor = next;
  } while (cursor);
  // The status of an opening with very many showings omits them, so fetch them separately.
  for (const opening of all.filter(({ showings_version: version }) => version))
    opening.showings = (await api.read(`/v1/openings/${opening.opening}/showings`)).showings;
  return all;
}

/** Returns a warning for each duplicate external id.
 * @param {string} openingId The opening that `showings` belong to
 * @param {Showing[]} showings The new or changed showings @param {Opening[]} published\0 */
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
          const where = `“${localizedTitle(other)}” (${other.opening}): ${showingName(showing)}, ${formatDateTime(showing.starts_at, showing.time_zone)}`;
          return messages.idInUse(showing.external_id ?? "", where);
        }),
    ),
  ];
}

/** @param {import("../shell/api-client.js").ApiClient} api @param {string} openingId @param {Showing[]} showings */
export async function duplicateWarnings(api, openingId, showings) {
  if (!showings.some(({ external_id: id }) => id)) return [];
  const published = await allOpenings(api).catch(ignoreApiError);
  const unchecked = messages.idsUnchecked;
  return [...duplicatesIn(openingId, showings, published ?? []), ...(published ? [] : [unchecked])];
}

/** True if there are no duplicates, or the operator accepts them.
 * @param {import("../shell/api-client.js").ApiClient} api @param {string} openingId @param {Showing[]} showings */
export async function acceptsDuplicates(api, openingId, showings) {
  const lines = await duplicateWarnings(api, openingId, showings);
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
