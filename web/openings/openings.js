// @ts-check
// The start page: the tickets saved on this device, and the openings that are on sale or coming up.

import { storedTickets } from "./stored-tickets.js";
import { element, say as setText } from "../seats/element.js";
import { beginning as formatStart } from "../seats/showings.js";
import { hasEnded } from "../seats/ticket-order.js";
import { current as fetchCurrentOpenings } from "../shared/listing.js";
import { languageMenu } from "../shared/language.js";
import { followMember, takeSignOut } from "../shared/member.js";
import { applyBranding, organiser } from "../shared/organiser.js";
import { within as timeoutSignal } from "../shared/session.js";
import { filmTitle, showingName, showingPlace } from "../shared/showing-name.js";
import { called as titleInLanguage, localMoment as formatLocalDateTime } from "../shared/words.js";

/** @typedef {import("../shared/listing.js").Listed} Listed */

const TIMEOUT_MS = 15_000;
const $ = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));
const openingPath = (/** @type {string} */ opening) => `/openings/${encodeURIComponent(opening)}`;

let languageTag = "en";
/** @type {typeof import("../languages/en.js").default} */
let messages;
/** @type {Listed[] | "loading" | "failed"} */
let openings = "loading";

/** @param {Listed & {only_wheelchair_spaces?: boolean}} opening @returns {keyof typeof messages.list.states} */
function displayedState({ state, cancelled, ended, sold_out: isSoldOut, only_wheelchair_spaces: hasWheelchairSpaces }) {
  if (cancelled) return "cancelled";
  if (ended) return "ended";
  if (state === "scheduled" || state === "draining") return state;
  if (isSoldOut) return hasWheelchairSpaces ? "wheelchairOnly" : "soldOut";
  return state === "paused" ? state : "open";
}

const isOver = (/** @type {Listed} */ { cancelled, ended }) => Boolean(cancelled || ended);

/** @param {Listed} opening */
function openingRow(opening) {
  const [words, state] = [messages.list, displayedState(opening)];
  const formatTime = (/** @type {string} */ time) => formatLocalDateTime(languageTag, Date.parse(time));
  const timeText =
    state === "scheduled" ? words.opens(formatTime(opening.opens_at)) : words.closes(formatTime(opening.closes_at));
  const isPresale = opening.rules?.presale && (state === "scheduled" || state === "open");
  const stateText = isPresale ? `${words.states[state]} · ${words.presale}` : words.states[state];
  // If the poster fails to load, remove it to reveal the default artwork.
  const poster = opening.poster
    ? element("img", {
        alt: "",
        loading: "lazy",
        src: opening.poster,
        onerror: (/** @type {any} */ { target }) => target.remove(),
      })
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
        element("b", { textContent: titleInLanguage(languageTag, opening) }),
        element("span", { class: "state", "data-state": state, textContent: stateText }),
        isOver(opening) ? null : element("span", { class: "soft", textContent: timeText }),
      ),
    ),
  );
}

/** @param {import("../seats/saved-tickets.js").SavedTicket} ticket */
function ticketRow(ticket) {
  const { opening, link, showing, seats, reference, payment, isCancelled } = ticket;
  const film = ticket.film ?? filmTitle(languageTag, showing, ticket);
  const details = [
    showing && formatStart(languageTag, showing),
    showing &&
      (film === titleInLanguage(languageTag, showing) ? showingPlace(showing) : showingName(languageTag, showing)),
    [seats, reference].filter(Boolean).join(" · "),
    ticket.used,
    payment?.isDue && hasEnded(showing, Date.now()) ? null : payment?.text,
  ];
  return element(
    "li",
    {},
    element(
      "a",
      { href: `${openingPath(opening)}${link ? `#ticket=${link}` : ""}` },
      element(
        "span",
        { class: "lines" },
        element("b", { textContent: film }),
        isCancelled ? element("span", { class: "state", textContent: messages.seats.cancelled }) : null,
        ...details.filter(Boolean).map((text) => element("span", { textContent: text })),
      ),
    ),
  );
}

function renderStartPage() {
  const words = messages.list;
  document.title = [words.title, organiser].filter(Boolean).join(" · ");
  const tickets = storedTickets(Date.now());
  $("mine").hidden = tickets.length === 0;
  $("list-title").classList.toggle("unseen", tickets.length === 0);
  $("tickets").replaceChildren(...tickets.map(ticketRow));
  const texts = {
    title: words.title,
    "mine-title": words.mine,
    "mine-note": words.mineNote,
    "list-title": words.current,
    retry: openings === "failed" ? words.retry : null,
  };
  for (const [id, text] of Object.entries(texts)) setText($(id), text);
  const listed = Array.isArray(openings) ? openings : [];
  setText(
    $("none"),
    openings === "loading"
      ? messages.page.loading
      : openings === "failed"
        ? words.failed
        : listed.length === 0
          ? words.none
          : null,
  );
  $("list").replaceChildren(...listed.map(openingRow));
}

async function loadOpenings() {
  openings = "loading";
  renderStartPage();
  try {
    const found = await fetchCurrentOpenings(async (url) => {
      const response = await fetch(url, { credentials: "omit", signal: timeoutSignal(TIMEOUT_MS) });
      if (!response.ok) throw new Error(`${url}: ${response.status}`);
      return response.json();
    });
    openings = found.sort(
      (a, b) => Number(isOver(a)) - Number(isOver(b)) || Date.parse(a.opens_at) - Date.parse(b.opens_at),
    );
  } catch {
    openings = "failed";
  }
  renderStartPage();
}

takeSignOut();
addEventListener("hashchange", takeSignOut);
applyBranding();
await languageMenu((newTag, newMessages) => {
  [languageTag, messages] = [newTag, newMessages];
  renderStartPage();
});
followMember(renderStartPage);
$("retry").addEventListener("click", loadOpenings);
// Reload the list when the back button restores this page from the browser's cache, since it may predate a booking.
addEventListener("pageshow", ({ persisted }) => persisted && loadOpenings());
await loadOpenings();
