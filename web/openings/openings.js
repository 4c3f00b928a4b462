// @ts-check
// The start page: the visitor's places and tickets on this device, the onsales, and a day's times by cinema or by film.

import { MemberLookup } from "./member-lookup.js";
import { fetchOpenings, readerAt } from "./opening-list.js";
import { PlaceLoader } from "./place-loader.js";
import { ShowtimesView } from "./showtimes-view.js";
import { Showtimes } from "./showtimes.js";
import { loadStartMessages } from "./start-messages.js";
import { StartView } from "./start-view.js";
import { storedTickets } from "./stored-tickets.js";
import { VenueChoice } from "./venue-choice.js";
import { page as fetchPage } from "../shared/listing.js";
import { languageMenu } from "../shared/language.js";
import { currentSignIns, followMember, takeSignOut } from "../shared/member.js";
import { applyBranding } from "../shared/organiser.js";
import { Problem, Session, pause, pollIn } from "../shared/session.js";
import { isMemberHidden, isOtherMember, takeClaim } from "../shared/tab-claim.js";
import { Timetable } from "../shared/timetable.js";
import { sentences } from "../shared/words.js";

/** Sales can close before the showings, so a member's tickets are also sought in this many closed openings. */
const CLOSED_OPENINGS_SEARCHED = 5;
const MIN_ONSALES_POLL_MS = 10_000;
const TIMES_POLL_MS = 60_000;

/** @type {import("./start-messages.js").Language | undefined} */
let language;
/** @type {import("./start-view.js").Listing} */
const listing = { state: "loading", onsales: { onsales: [], total: 0 }, plainList: null };
/** Numbers the loads, so that a slow response cannot replace that for another choice. */
let latestLoad = 0;
/** Set once the page has been given a claim. @type {MemberLookup | undefined} */
let lookup;

const api = new Session("");
const timetable = new Timetable((path) => api.read(path));
const choice = new VenueChoice(() => {
  showtimes.choose({});
  void loadChoice().then(findMemberTickets);
});
const showtimes = new Showtimes(timetable, choice);
const places = new PlaceLoader(render);
const view = new StartView(showtimes, new ShowtimesView(showtimes, choice, loadChoice), choice, places);

/** @param {unknown} error @returns {Problem} */
function asProblem(error) {
  if (error instanceof Problem) return error;
  throw error;
}

function render() {
  if (!language) return;
  const { loading, signInFailed, otherMember } = language.messages.page;
  const isChecking = lookup?.state === "checking";

  const trouble = sentences([lookup?.state === "failed" && signInFailed, isOtherMember() && otherMember]);
  const isHidden = isChecking || isMemberHidden();
  const tickets = isHidden ? [] : storedTickets(Date.now());
  places.render(language, isHidden, choice.venues);
  view.renderOwn(language, tickets, {
    notice: isChecking ? loading : trouble,
    isSignedIn: Boolean(currentSignIns()?.id),
  });
  view.render(language, listing, api.now());
}

/** Loads the times for the visitor's choices, or the plain list if usher has no timetable to give. */
async function loadChoice() {
  const load = ++latestLoad;
  render();

  let problem = listing.plainList ? undefined : await showtimes.load().catch(asProblem);
  if (listing.plainList || (problem && problem.status !== 0)) {
    const found = await fetchOpenings(api, choice).catch(asProblem);
    problem = found instanceof Problem ? found : undefined;
    if (load === latestLoad) listing.plainList = found instanceof Problem ? [] : found;
  }
  if (load !== latestLoad) return;

  listing.state = problem ? "failed" : "ready";
  render();
}

const onsaleStatuses = () => listing.onsales.onsales.map(({ status }) => status);

async function loadPage() {
  latestLoad += 1;
  listing.state = "loading";
  showtimes.forgetFilms();
  render();

  const [venues, onsales] = await Promise.all([
    timetable.venues().catch(asProblem),
    timetable.onsales().catch(asProblem),
  ]);
  const isWanted = !new URLSearchParams(location.search).has("list");
  const hasTimetable = isWanted && !(venues instanceof Problem) && !(onsales instanceof Problem);
  listing.onsales = hasTimetable ? onsales : { onsales: [], total: 0 };
  listing.plainList = hasTimetable ? null : [];
  // Without the cinemas, the page lists all openings.
  choice.offer(venues instanceof Problem || !isWanted ? [] : venues);

  await loadChoice();
  await findMemberTickets();
}

async function findMemberTickets() {
  if (!lookup || !language || listing.state === "loading") return;
  const { venue, needsChoice } = choice;

  const listed =
    listing.plainList ?? (needsChoice ? onsaleStatuses() : await fetchOpenings(api, choice).catch(() => []));
  // Until a cinema is chosen, any opening can check the claim.
  const query = needsChoice ? { closed: false, limit: 2 } : { closed: true, limit: CLOSED_OPENINGS_SEARCHED };
  const more = await fetchPage(readerAt(api, venue), query).catch(() => ({ openings: [] }));
  await lookup.search([...listed, ...more.openings], { tag: language.tag, words: language.messages.seats }, render);
}

/** Signs in or out as the page's address says. */
function followAddress() {
  takeSignOut();
  const record = takeClaim();
  if (!record) return;

  lookup = new MemberLookup(record);
  render();
  void findMemberTickets();
}

/** Runs `read` unless nobody sees its result. After a failure, the page keeps what it has. @param {() => Promise<void>} read */
async function refresh(read) {
  if (document.hidden || listing.state !== "ready" || listing.plainList) return;

  await read().catch(asProblem);
  render();
}

const refreshTimes = () =>
  refresh(async () => {
    showtimes.forgetFilms();
    if (!showtimes.isLoading) await showtimes.load();
  });

/** What the times must agree with. */
const salesSummary = () =>
  JSON.stringify(
    listing.onsales.onsales.map(({ status, sold_out_venues: venues }) => [
      status.state,
      status.sold_out,
      status.showings_version,
      venues,
    ]),
  );

async function refreshOnsales() {
  const before = salesSummary();
  await refresh(async () => void (listing.onsales = await timetable.onsales()));
  if (salesSummary() !== before) await refreshTimes();
}

/** @param {() => number} intervalMs @param {() => Promise<void>} task */
async function poll(intervalMs, task) {
  for (;;) {
    await pause(pollIn(intervalMs()));
    await task();
  }
}

followAddress();
addEventListener("hashchange", followAddress);
followMember(render);
// Another tab may have joined, entered or booked.
addEventListener("storage", render);

applyBranding();
await new Promise((onFirstRender) =>
  languageMenu(async (tag, messages) => {
    await loadStartMessages(tag);
    if (tag !== document.documentElement.lang) return;

    language = { tag, messages };
    render();
    onFirstRender(null);
  }),
);

document.getElementById("retry")?.addEventListener("click", loadPage);
// Reload when the back button restores this page from the browser's cache, since it may predate a booking.
addEventListener("pageshow", ({ persisted }) => {
  if (!persisted) return;

  followAddress();
  void loadPage();
});
document.addEventListener("visibilitychange", () => {
  render();
  void refreshOnsales();
  void refreshTimes();
});

setInterval(() => language && view.renderTop(language, listing, api.now()), 1_000);
void poll(() => Math.max(MIN_ONSALES_POLL_MS, onsaleStatuses()[0]?.poll_after_ms ?? 0), refreshOnsales);
void poll(() => TIMES_POLL_MS, refreshTimes);
await loadPage();
