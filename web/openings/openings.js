// @ts-check
// The start page: the tickets saved on this device, and the openings that are on sale or coming up at the
// visitor's cinema, or across cinemas until one is chosen.

import { MemberLookup } from "./member-lookup.js";
import { storedTickets } from "./stored-tickets.js";
import { VenueChoice } from "./venue-choice.js";
import { button, element, say as setText } from "../seats/element.js";
import { beginning as formatStart } from "../seats/showings.js";
import { hasEnded } from "../seats/ticket-order.js";
import { current as fetchCurrentOpenings, page as fetchPage } from "../shared/listing.js";
import { languageMenu } from "../shared/language.js";
import { currentSignIns, followMember, signOut, takeSignOut } from "../shared/member.js";
import { applyBranding, organiser } from "../shared/organiser.js";
import { Session } from "../shared/session.js";
import { filmTitle, showingName, showingPlace } from "../shared/showing-name.js";
import { isMemberHidden, isOtherMember, takeClaim } from "../shared/tab-claim.js";
import { called as titleInLanguage, localMoment as formatLocalDateTime, sentences } from "../shared/words.js";

/** @typedef {import("../shared/listing.js").Listed} Listed */

/** Sales can close before the showings, so a member's tickets are also sought in this many closed openings. */
const CLOSED_OPENINGS_SEARCHED = 5;
const MAX_OPENINGS_BEFORE_CHOICE = 20;
const $ = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));
const openingPath = (/** @type {string} */ opening) => `/openings/${encodeURIComponent(opening)}`;

let languageTag = "en";
/** @type {typeof import("../languages/en.js").default} */
let messages;
/** @type {Listed[] | "loading" | "failed"} */
let openings = "loading";
/** Numbers the requests for the list, so that a slow response cannot replace that for another cinema. */
let latestLoad = 0;
/** Set once the page has been given a claim. @type {MemberLookup | undefined} */
let lookup;

const api = new Session("");
const choice = new VenueChoice(loadOpenings);
const signInNotice = element("p", { id: "sign-in-notice", class: "message", role: "status", hidden: true });
const signOutButton = button("sign-out", "", signOut, { class: "link", hidden: true });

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

function signInText() {
  const { loading, signInFailed, otherMember } = messages.page;
  if (lookup?.state === "checking") return loading;

  return sentences([lookup?.state === "failed" && signInFailed, isOtherMember() && otherMember]) || null;
}

function renderStartPage() {
  const words = messages.list;
  document.title = [words.title, organiser].filter(Boolean).join(" · ");
  const tickets = lookup?.state === "checking" || isMemberHidden() ? [] : storedTickets(Date.now());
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
  setText(signInNotice, signInText());
  setText(signOutButton, currentSignIns()?.id ? messages.page.signOut : null);
  choice.render(languageTag);

  const listed = Array.isArray(openings) ? openings : [];
  setText(
    $("none"),
    openings === "loading"
      ? messages.page.loading
      : openings === "failed"
        ? words.failed
        : listed.length === 0 && !choice.needsChoice
          ? words.none
          : null,
  );
  $("list").replaceChildren(...listed.map(openingRow));
}

/** Reads a list of openings, at the chosen cinema if there is one. @param {string} url */
const readAtVenue = (url) => api.read(choice.venue ? `${url}&venue=${encodeURIComponent(choice.venue)}` : url);

async function fetchAcrossVenues() {
  const query = { closed: false, limit: MAX_OPENINGS_BEFORE_CHOICE };
  const found = await fetchPage((url) => api.read(`${url}&across_venues=true`), query).catch((problem) => {
    if (problem.status === 0) throw problem;
    // The filter needs Postgres, and releases before 0.8.0 refuse it.
    return fetchPage((url) => api.read(url), query);
  });
  return found.openings;
}

function fetchAtVenue() {
  return fetchCurrentOpenings(readAtVenue).catch((problem) => {
    if (!choice.venue || problem.status === 0) throw problem;
    // The whole list needs neither Postgres nor an instance of this release.
    return fetchCurrentOpenings((url) => api.read(url));
  });
}

async function fetchOpenings() {
  const found = await (choice.needsChoice ? fetchAcrossVenues() : fetchAtVenue());
  return found.sort((a, b) => Number(isOver(a)) - Number(isOver(b)) || Date.parse(a.opens_at) - Date.parse(b.opens_at));
}

async function findMemberTickets() {
  if (!lookup || openings === "loading") return;

  const listed = Array.isArray(openings) ? openings : [];
  // Until a cinema is chosen, any opening can check the claim.
  const query = choice.needsChoice ? { closed: false, limit: 2 } : { closed: true, limit: CLOSED_OPENINGS_SEARCHED };
  const more = await fetchPage(readAtVenue, query).catch(() => ({ openings: [] }));
  await lookup?.search([...listed, ...more.openings], { tag: languageTag, words: messages.seats }, renderStartPage);
}

async function loadOpenings() {
  const load = ++latestLoad;
  openings = "loading";
  renderStartPage();

  const found = await fetchOpenings().catch(() => null);
  if (load !== latestLoad) return;
  openings = found ?? "failed";
  renderStartPage();

  await findMemberTickets();
}

async function loadVenuesAndOpenings() {
  // Without the cinemas, the page lists all openings.
  const { venues } = await api.read("/v1/venues?closed=false").catch(() => ({ venues: [] }));
  choice.offer(venues);
  await loadOpenings();
}

/** Signs in or out as the page's address says. */
function followAddress() {
  takeSignOut();
  const record = takeClaim();
  if (!record) return;

  lookup = new MemberLookup(record);
  if (messages) renderStartPage();
  void findMemberTickets();
}

followAddress();
addEventListener("hashchange", followAddress);
followMember(() => {
  if (messages) renderStartPage();
});

applyBranding();
$("title").after(signInNotice);
$("title").parentElement?.append(signOutButton);
await languageMenu((newTag, newMessages) => {
  languageTag = newTag;
  messages = newMessages;
  renderStartPage();
});

$("retry").addEventListener("click", loadVenuesAndOpenings);
// Reload the list when the back button restores this page from the browser's cache, since it may predate a booking.
addEventListener("pageshow", ({ persisted }) => {
  if (!persisted) return;

  followAddress();
  void loadVenuesAndOpenings();
});
await loadVenuesAndOpenings();
