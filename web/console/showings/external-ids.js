// @ts-check
// Showings with the same external id, which would sell the same real seats twice.

import { without } from "../shell/api-client.js";
import { ask } from "../widgets/dialogs.js";
import { moment, say, titled } from "../localization/localization.js";

/**
 * @typedef {{showing: string, title: string, starts_at: string, time_zone?: string | null, external_id?: string | null, cancelled?: boolean}} Showing
 * @typedef {{opening: string, title: string, showings: Showing[]}} Opening
 */

export const externalIdLabel = () => say("Id in your own system (optional)", "자체 시스템의 회차 ID (선택)");

/** Closed ones too, because their bookings stay valid. @param {import("../shell/api-client.js").Desk} desk @returns {Promise<Opening[]>} */
async function allOpenings(desk) {
  const all = [];
  let cursor = "";
  do {
    const { openings, next } = await desk.read(`/v1/openings?limit=100${cursor && `&cursor=${encodeURIComponent(cursor)}`}`);
    all.push(...openings);
    cursor = next;
  } while (cursor);
  // A status with very many showings does not list them.
  for (const one of all.filter(({ showings_version: version }) => version)) one.showings = (await desk.read(`/v1/openings/${one.opening}/showings`)).showings;
  return all;
}

/** A warning for each duplicate. @param {string} own The opening of `showings` @param {Showing[]} showings New or changed @param {Opening[]} published */
export function duplicatesIn(own, showings, published) {
  const [ids, repeated, replaced] = [new Set(), new Set(), new Set(showings.map(({ showing }) => showing))];
  for (const id of showings.flatMap(({ external_id: external }) => external ?? [])) (ids.has(id) ? repeated : ids).add(id);
  const isReplaced = (/** @type {string} */ opening, /** @type {string} */ id) => opening === own && replaced.has(id);
  return [
    ...[...repeated].map((id) => say(`Several of these showings have the id ${id}.`, `여러 회차가 같은 ID를 씁니다: ${id}.`)),
    ...published.flatMap((other) => other.showings
      .filter(({ showing, external_id: id, cancelled }) => id && ids.has(id) && !cancelled && !isReplaced(other.opening, showing))
      .map((showing) => {
        const where = `“${titled(other)}” (${other.opening}): ${titled(showing)}, ${moment(showing.starts_at, showing.time_zone)}`;
        return say(`The id ${showing.external_id} is already used in ${where}.`, `이미 쓰이는 회차 ID입니다(${showing.external_id}). ${where}.`);
      })),
  ];
}

/** @param {import("../shell/api-client.js").Desk} desk @param {string} own @param {Showing[]} showings */
export async function duplicateWarnings(desk, own, showings) {
  if (!showings.some(({ external_id: id }) => id)) return [];
  const published = await allOpenings(desk).catch(without);
  const unchecked = say("The other openings could not be checked for the same showing ids.", "다른 오픈에 같은 회차 ID가 있는지 확인하지 못했습니다.");
  return [...duplicatesIn(own, showings, published ?? []), ...(published ? [] : [unchecked])];
}

/** True if there are no duplicates, or the operator accepts them.
 * @param {import("../shell/api-client.js").Desk} desk @param {string} own @param {Showing[]} showings */
export async function acceptsDuplicates(desk, own, showings) {
  const lines = await duplicateWarnings(desk, own, showings);
  return lines.length === 0 || ask({
    title: say("Sell the same showing twice?", "같은 회차를 중복 판매할까요?"), danger: true,
    lines: [...lines, say("Each has its own seats, so two people could buy the same seat.", "좌석을 따로 관리하므로 한 좌석이 두 사람에게 팔릴 수 있습니다.")],
    no: say("Go back", "돌아가기"), yes: say("Continue anyway", "그래도 계속"),
  });
}
