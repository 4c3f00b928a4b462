// The waiting room's page: keeps what is known, shows it, sends what the
// visitor does.

import { Attention } from "./attention.js";
import { showConfirmation, showPending } from "./confirmation.js";
import { DeadlineNotice } from "./deadline-notice.js";
import { DirectEntry } from "./direct-entry.js";
import { guardAgainstDoubleTaps } from "./double-tap.js";
import { DrawCheck } from "./draw-check.js";
import { EntryLink } from "./entry-link.js";
import { Gate } from "./gate.js";
import { HallView } from "./hall-view.js";
import { LastVisit } from "./last-visit.js";
import { Membership } from "./membership.js";
import { keepFocusInSight, renderAccess, renderAction, renderFacts, renderOnSaleLink, renderPoster, speak } from "./page-parts.js";
import { ProgrammeLoader } from "./programme-loader.js";
import { ReceiptKeeper } from "./receipt.js";
import { Refusal } from "./refusal.js";
import { Removal } from "./removal.js";
import { REFUSED, scene } from "./scene.js";
import { EmptySeatWindow, SeatWindowLoader } from "./seat-window-loader.js";
import { keepsPlace, troubleNotice } from "./trouble.js";
import { VenueLoader } from "./venue-loader.js";
import { Visit } from "./visit.js";
import { WakeLock, isNearFront } from "./wake-lock.js";
import { takesJoins } from "../seats/allowance.js";
import { Auditorium } from "../seats/auditorium.js";
import { Changes } from "../seats/changes.js";
import { say as setText } from "../seats/element.js";
import { showNotice } from "../seats/notice.js";
import { WheelchairSetting } from "../seats/wheelchair.js";
import { SeatPreferences } from "../seats/wishes.js";
import { languageMenu } from "../shared/language.js";
import { signOut } from "../shared/member.js";
import { organiserUrl, redirectWithPass, ticketCode } from "../shared/onward.js";
import { applyBranding } from "../shared/organiser.js";
import { Problem, stored } from "../shared/session.js";
import { called } from "../shared/words.js";

/** For so long a number that was just drawn stands alone. */
const DRAWN_MS = 15_000;
/** Where one may still wish for seats. */
const WISHES = ["before", "lobby", "drawing", "estimated", "drawn", "open", "waiting", "queued", "paused", "turn"];

const opening = decodeURIComponent(location.pathname.split("/")[2] ?? "");
const gate = Gate.of(opening);
document.getElementById("late").remove();
const membership = await Membership.start(opening);
const { session } = membership;
const entryLink = new EntryLink(session);
const lastVisit = new LastVisit(session);
const wakeLock = new WakeLock();
const directEntry = new DirectEntry();
const deadlineNotice = new DeadlineNotice();
const attention = new Attention();
const markChange = guardAgainstDoubleTaps();
const visit = new Visit(session, { onStatus, onStoredStatus, onTicket, onHeartbeat: render, onViewHealth, onTrouble: trouble, onRejoin: beginAnew });
const { place, heartbeat, feed } = visit;
const refusal = new Refusal(session, () => doing(join));
const removal = new Removal(session, render);
const drawCheck = new DrawCheck(session, sayDraw);
const receipts = new ReceiptKeeper(session);
const auditorium = new Auditorium(session, feed, {
  onHall: () => { seatWindow.onShowing(); render(); }, onShowings: () => { seatWindow.review(); render(); }, onSeats, onTrouble: seatTrouble,
  offersChoice: () => programme.needsChoice,
});
const changes = new Changes(session, auditorium);
const programme = new ProgrammeLoader(auditorium, render, () => entersOnPick && acts.join(false));
const hallView = new HallView(auditorium, changes, programme);
const wishes = new SeatPreferences(session, render);
const wheelchair = new WheelchairSetting(session, auditorium, { onChange: () => seatWindow.onWheelchair(), onFind: (space) => seatWindow.showSpace(space) });
let seatWindow = new EmptySeatWindow({ session, auditorium, programme, wheelchair, onChange: render });
const seatWindowLoader = new SeatWindowLoader(session, createSeatWindow, render);
const venueLoader = new VenueLoader({ visit, auditorium, programme, onChange: render, onCall });
const model = { get status() { return visit.status; }, missing: false, busy: false, isDrawn: false, isEntering: false, onward: gate !== null || organiserUrl("continue") !== null };
const offers = { canSignIn: organiserUrl("sign-in") !== null, hasWaitlistPage: organiserUrl("waitlist") !== null };
const $ = (id) => document.getElementById(id);

let tag = "en";
/** All that the page says, by its parts. */
let said = null;
let words = null;
/** What did not work the last time, and what hinders the act under way. */
let lastProblem = null;
let hindrance = null;
let drawVerdict = null;
let shownPurchase = null;
/** Whether the visitor saw their seat wish when they joined. One from an earlier visit must not hold seats unasked. */
let holdsWishAtOnce = false;
let isEntryPending = false;
let needsHall = true;
let entersOnPick = false;

// --- what is known -----------------------------------------------------------

async function createSeatWindow() {
  const [{ SeatWindow }, programmeView] = await Promise.all([import("../seats/seats.js"), programme.load()]);
  seatWindow = new SeatWindow({ visit, auditorium, programme: programmeView, wheelchair, onTrouble: trouble, onChange: render, sure, linkedShowing: entryLink.showing });
}

function onTicket() {
  lastVisit.follow(place, Date.now());
  if (!place.ticket) return render();
  // Who saw the draw sees their number first.
  if (place.ticket.number && ["lobby", "drawing", "estimated"].includes(document.body.dataset.scene)) {
    model.isDrawn = true;
    setTimeout(() => acts.look(), DRAWN_MS);
  }
  if (model.status) checkDraw();
  receipts.follow(place.ticket);
  render();
}

function onStoredStatus(stored) {
  followHall(stored);
  render();
}

/** Whether the server would take a new queue ticket from this visitor, whose last one has ended. */
function mayRejoin() {
  const state = place.isOver ? place.ticket.state : !place.ticket && seatWindow.hasFound && "done";
  return !state || !model.status || seatWindow.allowance.mayRejoin(model.status.rules, state);
}

const hasOnlyBrowsed = () => lastVisit.isOld(place.ticket, Date.now()) && !model.onward && !removal.isLoading && !removal.reason && !removal.isAbandoned && seatWindow.isEmpty;

/** A regular whose showings are all over, or who booked nothing, is received like a new visitor. */
const isReturning = () => place.isOver && (seatWindow.hasOnlyPastTickets || hasOnlyBrowsed()) && mayRejoin();

// Who chooses seats elsewhere needs no hall here, and whose visit is over none that changes.
function followHall(status) {
  needsHall = !place.isOver || isReturning();
  if (!model.onward) auditorium.follow(status, needsHall);
}

function onViewHealth() {
  if (!place.views.isDown) seatWindow.review();
  render();
}

/** A place that is used up has no number to check. */
function checkDraw() {
  if (place.isOver) drawCheck.forget();
  else drawCheck.follow(model.status, place.ticket, place.draw);
}

function onStatus(status) {
  model.missing = false;
  if (!place.ticket) lastVisit.follow(place, Date.now());
  refusal.follow(status);
  checkDraw();
  followHall(status);
  render();
}

function onCall(seats) {
  seatWindowLoader.load().then(() => seatWindow.best.adopt(seats));
}

function onSeats(seats) {
  hallView.changed(seats);
  seatWindow.onSeats(seats);
  render();
}

function trouble(problem) {
  if (problem?.status === 404 && !model.status) model.missing = true;
  lastProblem = problem;
  render();
}

/** Failed seat requests are expected while the status marks seats as stale, which has its own notice. */
function seatTrouble(problem) {
  if (model.status?.seats_stale) render();
  else trouble(problem);
}

function renderTrouble({ name, light }) {
  const notice = troubleNotice({
    hasPlace: keepsPlace(place, session.now()), hindrance, lastProblem, heartbeat: heartbeat.outcome, areViewsDown: place.views.isDown,
    areSeatsStale: Boolean(model.status?.seats_stale) && !model.onward, isTicketDelayed: seatWindow.isTicketDelayed, scene: name,
    isOtherMember: !gate && membership.isOtherMember,
    isSignInRefused: membership.isRefused && !place.isLive && !refusal.kind && seatWindow.booked.length === 0,
  });
  document.body.dataset.screen = ["offline", "noConnection", "interrupted"].includes(notice) ? "still" : light;
  const show = model.busy || seatWindow.checkout.busy ? showNotice : setText;
  show($("trouble"), words[notice]);
}

// --- what the visitor does ---------------------------------------------------

async function doing(act) {
  if (model.busy) return;
  model.busy = true;
  render();
  try {
    await act();
  } catch (problem) {
    if (!(problem instanceof Problem)) throw problem;
    if (problem.kind in REFUSED) refusal.note(problem);
    else await visit.refreshAfter(problem);
  } finally {
    model.busy = false;
    hindered(null);
  }
}

/** Stays told until the act is done or given up, whatever else works. */
function hindered(problem) {
  hindrance = problem;
  trouble(problem);
}

async function beginAnew() {
  await session.beginAnew();
  seatWindow.startOver();
  programme.startOver();
  place.forget();
  drawCheck.forget();
}

const join = () => visit.join(hindered, () => refusal.settle());

/** The gate enters by its own rules. */
const joinByTap = () => visit.join(hindered, () => {
  refusal.settle();
  session.forget("renewal");
  if (!gate) directEntry.expect(Date.now());
});

async function takeNewPlace() {
  await beginAnew();
  holdsWishAtOnce = false;
  await joinByTap();
}

/** Enters without a second tap, once the join has finished. */
async function enterDirectly() {
  await (holdsWishAtOnce ? acts.enterAndHold() : acts.enter());
  model.isEntering = false;
  render();
  if (document.activeElement === document.body) $("headline").focus();
}

/** In, and on to the organiser's site if the seats are chosen there. */
async function enter() {
  const pass = await visit.enter(hindered, auditorium.ownVenue);
  const address = organiserUrl("continue", { opening, language: tag });
  if (gate && pass) gate.enter(pass);
  else if (address && pass) redirectWithPass(address, pass);
}

const mostWished = () => Math.max(seatWindow.room, 1);

function currentWish() {
  const wish = model.onward || !auditorium.showing || auditorium.isOff || programme.isOpen || programme.isPending || wheelchair.lacksSpace || auditorium.isSoldOut ? null : wishes.of(auditorium.hall);
  const count = Math.min(wish?.count, mostWished());
  return !wish || (auditorium.hall && auditorium.free < count) ? null : { ...wish, count };
}

/** A gate joins without a tap, and issues no tickets. */
const needsRenewal = () => !gate && membership.withoutClaim() === "renew";

const acts = {
  join: (hasSeenWish = !$("wishes").hidden) => {
    if (needsRenewal()) return membership.requestClaim(tag, render, { holdsWish: hasSeenWish });
    membership.stopLeaving();
    holdsWishAtOnce = hasSeenWish;
    return doing(joinByTap);
  },
  defer: () => {
    refusal.defer();
    refusal.follow(model.status);
    render();
  },
  signIn: () => membership.requestClaim(tag, render),
  signOut,
  waitlist: () => doing(async () => {
    await place.joinWaitlist(hindered);
    acts.leaveContact();
  }),
  leaveContact: () => location.assign(organiserUrl("waitlist", { opening, ticket: session.ticket, language: tag })),
  look: () => {
    model.isDrawn = false;
    render();
  },
  notify: async () => {
    await attention.askToNotify();
    render();
  },
  turnOver: () => seatWindow.turnOver(),
  again: () => {
    if (needsRenewal()) return membership.requestClaim(tag, render, { holdsWish: false });
    membership.stopLeaving();
    return doing(takeNewPlace);
  },
  enter: () => doing(enter),
  enterAndHold: async () => {
    const wish = currentWish();
    await doing(enter);
    if (wish) await seatWindowLoader.load();
    if (wish && place.ticket.state === "inside") await seatWindow.takeBest(wish);
  },
  onward: () => doing(enter),
  askGate: () => gate.askAgain(),
  decline: async () => {
    const isNothingLeft = model.status.sold_out && !model.status.only_wheelchair_spaces;
    if (isNothingLeft || await sure(words.declineSure, words.seatsTakenText, said.seats.stay, words.decline)) doing(() => visit.decline(hindered));
  },
  waitForVenue: () => venueLoader.room.askToWait(said, { maxSeats: mostWished(), asked: seatWindow.best?.asked }, (start) => doing(() => start(hindered))),
  stopWaiting: async () => await (venueLoader.room?.confirmStop(sure) ?? true) && doing(() => visit.stopWaiting(hindered)),
  declineCall: async () => await venueLoader.room.confirmDecline(sure) && doing(() => visit.decline(hindered)),
  leaveWindow,
  endVisit,
};

/** Asks before something that cannot be taken back. */
const sure = (title, text, stay, go = words.go) => showConfirmation({ title, text, stay, go });

session.onDelete = (response) => showPending(response, words.pending);

async function leave() {
  if (!await sure(words.leaveSure, words.leaveText, words.stay)) return;
  doing(async () => place.told(await session.leave(hindered)));
}

async function leaveWindow() {
  const { seats } = said;
  const [title, text] = seatWindow.holding ? seatWindow.checkout.leaveQuestion : [words.leaveWindowSure, seatWindow.awaitsPayment ? seats.payByText : words.leaveWindowText];
  if (await sure(title, text, seats.stay)) endVisit();
}

function endVisit() {
  doing(async () => place.told(await session.leaveWindow(hindered)));
}

/** Few visitors open their history, so the crowd does not download its script. */
async function openStory() {
  const { HistoryDialog } = await import("./story.js");
  if ($("story").open) return;

  const dialog = new HistoryDialog(session, receipts, auditorium);
  dialog.render(tag, gate ? { ...said.story, events: { ...said.story.events, ...said.gate.events } } : said.story);
  await dialog.open();
}

function sayDraw(key) {
  drawVerdict = key;
  // Nearly everyone at a gate arrives long after the draw, and never heard of it.
  say("draw-check", gate && key === "drawLate" ? null : key && words?.[key]);
  $("draw-check").classList.toggle("failed", key === "drawBroken");
}

// --- what is shown -----------------------------------------------------------

function say(id, text) {
  setText($(id), text);
}

function render() {
  if (seatWindowLoader.loadForPurchases() || !words) return;
  const { served, estimatedNumber } = place;
  const { status } = model;
  if (status && !model.onward) membership.findTickets(status, () => seatWindow.checkout.findMemberTickets(), render);
  if (place.ticket && !seatWindow.isLoading) removal.follow(place.ticket);
  const ticket = isReturning() ? null : place.ticket;
  if (status && needsHall !== (!place.isOver || !ticket)) followHall(status);
  if (directEntry.isDue({ ticket, status, isVisible: document.visibilityState === "visible", now: Date.now() })) model.isEntering = isEntryPending = true;
  const { holdDeadline } = seatWindow;
  if (!model.onward) holdDeadline?.follow(place.ticket, seatWindow.checkout.holds.live.length);
  const venues = model.onward ? null : venueLoader.follow();
  const isDeviceOnly = !model.onward && status && membership.continuesWithoutClaim(status.rules);
  // A member who has not come to buy may be at the door with what they booked as a guest.
  const showsGuestsTicket = session.guest && !session.hasClaim && !place.isLive && seatWindow.booked.length > 0;
  // Who only looks at a ticket that was sent here has no place.
  const known = { ticket: ticket ?? ((seatWindow.hasFound || showsGuestsTicket) && !refusal.kind ? { state: "done" } : null), served, missed: visit.missedTurns.count, estimatedNumber, hasRisen: place.hasRisen, hasClaim: session.hasClaim, isLive: place.isLive, areViewsDown: place.views.isDown };
  const access = {
    ...offers, isDeviceOnly, renewsClaim: needsRenewal(), refused: refusal.kind, mayDefer: refusal.mayDefer, isDeferred: refusal.isDeferred, wasSignedIn: session.wasSignedIn,
    removedFor: removal.reason, isWaitlisted: place.isWaitlisted, isWaitlistRefused: place.isWaitlistRefused, hasDeclined: place.hasDeclined, mayRejoin: mayRejoin(), isReturning: ticket !== place.ticket,
    isWaitingForVenue: place.isWaitingForVenue, abandonedText: removal.isAbandoned && said.story.events.TicketsAbandoned(), holdBy: holdDeadline?.at, isTooLate: holdDeadline?.isOver,
  };
  const { allCancelled: cancelled, awaitsPayment, hadSlowPayment, hasHolds, hasHeldSeats, hasOnlyPastTickets, isAsking, savedTicket } = seatWindow;
  const hasNoShowings = Boolean(status) && !status.seats_unknown && auditorium.showings.length === 0 && Object.values(status.seats).every((count) => count === 0);
  const isFinding = membership.isLoading || (seatWindow.checkout.isFinding && !model.onward && !status?.seats_unknown && !hasNoShowings);
  const found = { isFinding, hasFound: seatWindow.hasFound, film: seatWindow.filmIn(tag) };
  const isLoading = seatWindow.isLoading || removal.isLoading;
  const kept = { cancelled, exchanged: seatWindow.isAllExchanged, awaitsPayment, hadSlowPayment, isLoading, hasHolds, hasHeldSeats, hasOnlyPastTickets, isAsking, savedTicket, booked: seatWindow.booked.length > 0, wish: currentWish(), isSaved: session.isSaved };
  const showings = {
    isCalledOff: auditorium.isAllCancelled,
    hasCancelledShowing: auditorium.showings.some((showing) => showing.cancelled),
    hasOtherShowings: auditorium.showings.length > 1,
    hasNoShowings,
    isWide: venues?.isWide,
    hasVenue: Boolean(venues?.venue),
    hasProgramme: programme.isOpen,
    isHallEmpty: ticket?.state === "inside" && (programme.isOpen || auditorium.isEmpty),
    isShowingGone: !programme.needsChoice && (auditorium.isOff || auditorium.isSoldOut),
  };
  const shown = scene({ ...model, ...known, ...access, ...kept, ...found, ...showings }, words, tag, session.now());
  if (!gate) membership.offerSignOut(shown, words);
  if (!model.onward && place.isLive && membership.hasGuestsPlace) shown.access = ["", words.guestsPlace];
  venues?.render(shown, tag, words);
  if (document.body.dataset.scene !== shown.name) {
    markChange();
    // The visitor may be far down in the programme or a ticket.
    if (shown.call || shown.light === "still") scrollTo(0, 0);
  }
  entersOnPick = shown.entersOnPick;
  const isNear = isNearFront(shown.name, place, status, session.now());
  wakeLock.set(isNear);
  if (status && !model.onward) seatWindowLoader.loadForTurn({ scene: shown.name, status, hasPlace: place.isLive, isNear });
  document.body.dataset.scene = shown.name;
  if (status && !model.onward) seatWindow.render(hasNoShowings ? "" : shown.name, status, tag, said.seats);
  seatWindow.renderSaved(tag, said.seats);
  const { name: view, ...more } = seatWindow.view;
  Object.assign(shown, more);
  document.body.dataset.view = view;
  // After a booking, another hold's button can appear in the same spot.
  if (shownPurchase && shownPurchase !== seatWindow.own) markChange();
  shownPurchase = seatWindow.own;
  const isAtTicket = shown.name === "done" || (view === "mine" && !seatWindow.showsHold) || (shown.name === "loading" && savedTicket);
  document.body.classList.toggle("at-ticket", Boolean(isAtTicket && (kept.booked || savedTicket)));
  const inLights = hallView.render({ shown, view, own: seatWindow.own, status, tag, words: said.seats });
  entryLink.render(auditorium, { view, tag, words: said.seats });
  const title = called(tag, status ?? savedTicket ?? { title: opening });
  say("title", title);
  $("title").classList.toggle("repeated", title === shown.headline);
  renderPoster(status?.poster);
  say("message", status?.message);
  $("message").parentElement.hidden = !status?.message;
  say("headline", shown.headline);
  renderAccess(shown.access);
  say("figure", shown.figure);
  // What the hall shows is said to screen readers alone.
  $("figure").classList.toggle("unseen", inLights);
  $("figure").classList.toggle("long", (shown.figure ?? "").length > 4);
  say("figure-label", shown.label ?? (inLights ? null : [shown.unit, shown.aside].filter(Boolean).join(" · ")));
  say("explanation", shown.text);
  renderTrouble(shown);
  renderFacts(shown.facts);
  const asks = shown.name === "lobby" && attention.mayAskToNotify ? { does: "notify", text: words.notify } : null;
  renderAction($("main-action"), shown.action ?? asks, model.busy);
  renderAction($("second-action"), shown.second, model.busy);
  const isSaleOver = !gate && status && !shown.waits && shown.name !== "inside" && (!takesJoins(status) || showings.isCalledOff);
  const ownShowing = auditorium.showingOf(seatWindow.own?.showing ?? session.recall("picked"));
  const venueNames = (ownShowing ? [ownShowing] : auditorium.showings).map(({ venue }) => venue);
  // A visitor who leaves the page while they have a place can miss their turn.
  const mayBrowse = isSaleOver || (status && !model.onward && !place.isLive);
  renderOnSaleLink(mayBrowse ? words.onSale : null, { venues: venueNames, isSaleOver, isMain: !shown.action && !isAtTicket });
  $("bar").hidden = !shown.action && !asks && !shown.second && !isSaleOver;
  const offersSignIn = offers.canSignIn && !place.isLive && !kept.booked && ![shown.action?.does, shown.second?.does].includes("signIn");
  if (status && !gate) membership.render(words, offersSignIn ? acts.signIn : null);
  renderWishes(shown.hasOwnShowing ? "" : shown.name);
  $("attention").hidden = !shown.waits;
  const locked = ["sold-out", "paused", "drawn", "estimated"].includes(shown.name) ? `${words.waitingText} ` : "";
  say("reload-note", shown.waits && !shown.mayClose ? locked + (session.isSaved ? words.reload : words.notSaved) : null);
  $("why").hidden = !ticket;
  $("notify").hidden = !attention.mayAskToNotify || Boolean(asks);
  attention.title(`${shown.tab ?? shown.headline} · ${title}`);
  if (shown.call) attention.call(words.turnTab, title);
  else attention.calm();
  // A finished visit is known before its booking, which may turn out to be cancelled.
  if (shown.name !== "done" || !isAsking) speak(shown, tag);
  deadlineNotice.render({ shown, ticket, holds: seatWindow.checkout.holds.live, mayBePaid: seatWindow.mayBePaid, words: said.seats, now: session.now() });
  if (model.busy) return;
  const isSettled = shown.name !== "loading" && !(shown.name === "done" && isAsking);
  if (isSettled && membership.pendingJoin) return continueJoin(shown);
  // A visitor must see a warning before they join.
  if (isSettled && entryLink.isDue(auditorium, status) && !shown.access) return acts[joinOffer(shown)]?.(false);
  if (!isEntryPending) return void acts[gate?.next(shown.name, status?.state)]?.();
  isEntryPending = false;
  enterDirectly();
}

/** Joins without a second tap when the member is back with a claim, if that is still on offer. */
function continueJoin(shown) {
  const { holdsWish } = membership.pendingJoin;
  membership.pendingJoin = undefined;
  if (session.hasClaim) acts[joinOffer(shown)]?.(holdsWish);
}

const joinOffer = ({ action, second }) => [action?.does, second?.does].find((does) => ["join", "again"].includes(does));

function renderWishes(name) {
  const { hall } = auditorium;
  $("wishes").hidden = !hall || model.onward || auditorium.isOff || !WISHES.includes(name) || programme.isOpen || programme.isPending;
  if (!$("wishes").hidden) wishes.render({ words: said.seats, tag, hall, left: auditorium.left, most: mostWished() });
}

function renderWords() {
  say("message-title", words.message);
  say("sound", attention.soundOn ? words.soundOn : words.soundOff);
  $("sound").setAttribute("aria-pressed", String(attention.soundOn));
  say("notify", words.notify);
  say("leave", words.leave);
  $("why").textContent = said.story.why;
  sayDraw(drawVerdict);
}

// --- start -------------------------------------------------------------------

async function start() {
  seatWindowLoader.loadForPurchases();
  applyBranding();
  keepFocusInSight();
  await languageMenu((chosen, all) => {
    [tag, said, words] = [chosen, all, gate ? { ...all.page, ...all.gate.page } : all.page];
    renderWords();
    render();
  });
  if (membership.hasFailed) refusal.note({ kind: "sign-in-failed" });
  await session.begin();
  for (const id of ["main-action", "second-action"]) {
    $(id).addEventListener("click", (event) => acts[event.currentTarget.dataset.does]?.());
  }
  $("leave").addEventListener("click", leave);
  $("why").addEventListener("click", openStory);
  $("sound").addEventListener("click", async () => {
    await attention.toggleSound();
    renderWords();
  });
  $("notify").addEventListener("click", () => acts.notify());
  document.addEventListener("visibilitychange", () => {
    if (document.visibilityState === "visible") seatWindow.review();
  });
  // A link of the organiser's to the page that is open already.
  addEventListener("hashchange", () => {
    if (ticketCode()) location.reload();
    if (!membership.followAddress()) return;
    refusal.clear();
    render();
  });
  // A page that Back restores has missed the storage events of the pages after it.
  addEventListener("pageshow", () => (session.isSaved && stored(session.key) !== session.secret ? location.reload() : render()));
  // The address may have changed while the page was starting.
  membership.followAddress();
  // Another tab may have begun a new place.
  addEventListener("storage", (event) => {
    if (event.key === session.key) location.reload();
  });
  await visit.start();
  setInterval(() => {
    seatWindow.tick();
    if (["admitted", "inside", "done"].includes(place.ticket?.state)) auditorium.ensureShowings();
    // Only what counts down changes by itself.
    if (["before", "lobby", "deferred", "turn", "inside"].includes(document.body.dataset.scene)) render();
  }, 1_000);
}

start();
