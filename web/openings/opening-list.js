// @ts-check
// The plain list of openings. It does not need the directory, so it stands in for the timetable.

import { element } from "../seats/element.js";
import { current as fetchCurrentOpenings, page as fetchPage } from "../shared/listing.js";
import { called as titleInLanguage, localMoment as formatLocalDateTime, timeOfDay } from "../shared/words.js";

/**
 * @typedef {import("../shared/listing.js").Listed} Listed
 * @typedef {import("./start-messages.js").Language} Language
 */

const MAX_OPENINGS_BEFORE_CHOICE = 20;

export const openingPath = (/** @type {string} */ opening) => `/openings/${encodeURIComponent(opening)}`;

/** @param {Listed & {only_wheelchair_spaces?: boolean}} opening @returns {keyof Language["messages"]["list"]["states"]} */
export function displayedState({ state, cancelled, ended, sold_out: isSoldOut, only_wheelchair_spaces: hasSpaces }) {
  if (cancelled) return "cancelled";
  if (ended) return "ended";
  if (state === "scheduled" || state === "draining") return state;
  if (isSoldOut) return hasSpaces ? "wheelchairOnly" : "soldOut";
  return state === "paused" ? state : "open";
}

/** @param {Language} language @param {Listed} opening */
export function stateText({ messages: { list: words } }, opening) {
  const state = displayedState(opening);
  const isPresale = opening.rules?.presale && (state === "scheduled" || state === "open");

  return isPresale ? `${words.states[state]} · ${words.presale}` : words.states[state];
}

/** When a sale opens, on this device's clock. @param {Language} language @param {string} opensAt */
export function opensText({ tag, messages }, opensAt) {
  const at = Date.parse(opensAt);
  const day = new Date(at).toLocaleDateString(tag, { weekday: "short", month: "short", day: "numeric" });

  return messages.list.opens(`${day} ${timeOfDay(tag, at)}`);
}

const isOver = (/** @type {Listed} */ { cancelled, ended }) => Boolean(cancelled || ended);

/** @param {Language} language @param {Listed} opening */
export function openingRow(language, opening) {
  const { tag, messages } = language;
  const state = displayedState(opening);
  const formatTime = (/** @type {string} */ time) => formatLocalDateTime(tag, Date.parse(time));
  const timeText =
    state === "scheduled"
      ? messages.list.opens(formatTime(opening.opens_at))
      : messages.list.closes(formatTime(opening.closes_at));

  // If the poster fails to load, remove it to reveal the default artwork.
  const poster = opening.poster
    ? element("img", { alt: "", loading: "lazy", src: opening.poster, onerror: () => poster?.remove() })
    : null;
  return element(
    "li",
    {},
    element(
      "a",
      { href: openingPath(opening.opening) },
      element("span", { class: "artwork" }, poster),
      element(
        "span",
        { class: "lines" },
        element("b", { textContent: titleInLanguage(tag, opening) }),
        element("span", { class: "state", "data-state": state, textContent: stateText(language, opening) }),
        isOver(opening) ? null : element("span", { class: "soft", textContent: timeText }),
      ),
    ),
  );
}

/** @param {import("../shared/session.js").Session} api @param {string} venue Empty for all. */
export const readerAt = (api, venue) => (/** @type {string} */ url) =>
  api.read(venue ? `${url}&venue=${encodeURIComponent(venue)}` : url);

/** The openings that have not closed, in the order of their sales.
 * @param {import("../shared/session.js").Session} api @param {{venue: string, needsChoice: boolean}} choice */
export async function fetchOpenings(api, { venue, needsChoice }) {
  const read = readerAt(api, venue);
  const firstPage = async () => (await fetchPage(read, { closed: false, limit: MAX_OPENINGS_BEFORE_CHOICE })).openings;

  const found = await (needsChoice ? firstPage() : fetchCurrentOpenings(read)).catch((problem) => {
    if (!venue || problem.status === 0) throw problem;
    // Only the filter needs the directory.
    return fetchCurrentOpenings(readerAt(api, ""));
  });

  return found.sort((a, b) => Number(isOver(a)) - Number(isOver(b)) || Date.parse(a.opens_at) - Date.parse(b.opens_at));
}
