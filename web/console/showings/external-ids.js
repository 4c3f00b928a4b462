// @ts-check
// Showings with the same external id, which would sell the same real seats twice.

import { without as ignoreApiError } from "../shell/api-client.js";
import { ask as confirmDialog } from "../widgets/dialogs.js";
import { moment as formatDateTime, say as localize, titled as localizedTitle } from "../localization/localization.js";

/**
 * @typedef {{showing: string, title: string, starts_at: string, time_zone?: string | null, external_id?: string | null, cancelled?: boolean}} Showing
 * @typedef {{opening: string, title: string, showings: Showing[]}} Opening
 */

export const externalIdLabel = () => localize("Id in your own system (optional)", "자체 시스템의 회차 ID (선택)");

/** Closed ones too, because their bookings stay valid. @param {import("../shell/api-client.js").ApiClient} api @returns {Promise<Opening[]>} */
async function allOpenings(api) {
  const all = [];
  let cursor = "";
  do {
    const { openings, next } = await api.read(`/v1/openings?limit=100${cursor && `&cursor=${encodeURIComponent(cursor)}`}`);
    all.push(...openings);
    cursor = next;
  } while (cursor);
  // A status with very many showings does not list them.
  for (const opening of all.filter(({ showings_version: version }) => version)) opening.showings = (await api.read(`/v1/openings/${opening.opening}/showings`)).showings;
  return all;
}

/** A warning for each duplicate. @param {string} openingId The opening of `showings` @param {Showing[]} showings New or changed @param {Opening[]} published */
export function duplicatesIn(openingId, showings, published) {
  const [ids, repeated, replaced] = [new Set(), new Set(), new Set(showings.map(({ showing }) => showing))];
  for (const id of showings.flatMap(({ external_id: external }) => external ?? [])) (ids.has(id) ? repeated : ids).add(id);
  const isReplaced = (/** @type {string} */ opening, /** @type {string} */ id) => opening === openingId && replaced.has(id);
  return [
    ...[...repeated].map((id) => localize(`Several of these showings have the id ${id}.`, `여러 회차가 같은 ID를 씁니다: ${id}.`)),
    ...published.flatMap((other) => other.showings
      .filter(({ showing, external_id: id, cancelled }) => id && ids.has(id) && !cancelled && !isReplaced(other.opening, showing))
      .map((showing) => {
        const where = `“${localizedTitle(other)}” (${other.opening}): ${localizedTitle(showing)}, ${formatDateTime(showing.starts_at, showing.time_zone)}`;
        return localize(`The id ${showing.external_id} is already used in ${where}.`, `이미 쓰이는 회차 ID입니다(${showing.external_id}). ${where}.`);
      })),
  ];
}

/** @param {import("../shell/api-client.js").ApiClient} api @param {string} openingId @param {Showing[]} showings */
export async function duplicateWarnings(api, openingId, showings) {
  if (!showings.some(({ external_id: id }) => id)) return [];
  const published = await allOpenings(api).catch(ignoreApiError);
  const unchecked = localize("The other openings could not be checked for the same showing ids.", "다른 오픈에 같은 회차 ID가 있는지 확인하지 못했습니다.");
  return [...duplicatesIn(openingId, showings, published ?? []), ...(published ? [] : [unchecked])];
}

/** True if there are no duplicates, or the operator accepts them.
 * @param {import("../shell/api-client.js").ApiClient} api @param {string} openingId @param {Showing[]} showings */
export async function acceptsDuplicates(api, openingId, showings) {
  const lines = await duplicateWarnings(api, openingId, showings);
  return lines.length === 0 || confirmDialog({
    title: localize("Sell the same showing twice?", "같은 회차를 중복 판매할까요?"), danger: true,
    lines: [...lines, localize("Each has its own seats, so two people could buy the same seat.", "좌석을 따로 관리하므로 한 좌석이 두 사람에게 팔릴 수 있습니다.")],
    no: localize("Go back", "돌아가기"), yes: localize("Continue anyway", "그래도 계속"),
  });
}
