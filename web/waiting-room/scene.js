// What a visitor sees, as a pure function of what is known: the opening's
// status, the own ticket, and whether a request is under way.

import { isWindowFull } from "./direct-entry.js";
import { hasOneTurn } from "./entry-link.js";
import { aheadNow } from "./place.js";
import { PHASE_REFUSALS } from "./refusal.js";
import { takesJoins } from "../seats/allowance.js";
import { called, clock, localMoment, number, span } from "../shared/words.js";

const OVER = { done: ["doneTitle", "doneText"], left: ["leftTitle", "leftText"], spent: ["spentTitle", "spentText"] };
/** Why somebody does not get in line, by the kind of the refusal. */
export const REFUSED = {
  full: ["fullTitle", "fullText"],
  "claim-needed": ["claimNeededTitle", "claimNeededText"],
  "claim-refused": ["claimRefusedTitle", "claimRefusedText"],
  "sign-in-failed": ["signInFailed", "claimNeededText"],
  "not-in-group": ["presaleTitle", "presaleText"],
  "source-limit": ["sourceLimitTitle", "sourceLimitText"],
  "source-blocked": ["sourceBlockedTitle", "sourceBlockedText"],
  "already-served": ["servedTitle", "servedText"],
  "inside-elsewhere": ["elsewhereTitle", "elsewhereText"],
  "too-many-tickets": ["manyTicketsTitle", "manyTicketsText"],
  "subjects-destroyed": ["closedTitle", "closedText"],
};
/** Refusals that a fresh claim can lift. */
const BY_CLAIM = ["claim-needed", "claim-refused", "sign-in-failed", "not-in-group", "source-limit", "source-blocked"];
/** What the screen's light tells from afar: a poster, wait, your move; else it stands still. */
const LIGHT = {
  before: "poster", lobby: "poster", drawing: "poster", estimated: "poster", drawn: "poster", done: "poster",
  loading: "calm", waiting: "calm", queued: "calm", away: "calm", paying: "calm", deferred: "calm", waitlisted: "calm", "venue-wait": "calm",
  open: "move", entering: "move", turn: "move", inside: "move",
};
/** A late bound that is more than this many times the expected wait says nothing. */
const WIDEST_RANGE = 10;
/** The server caps its estimates at a week. */
const LONGEST_ESTIMATE_MS = 6 * 86_400_000;
const BEFORE = ["scheduled"];

/** Nobody is admitted then, although the opening is not sold out. */
const isAllSetAside = ({ seats }) => seats?.set_aside >= seats?.free;

/** The name of the scene, for tests and styles. */
export function sceneName(model) {
  const { status, ticket, missing, refused, isDrawn, booked, cancelled, awaitsPayment, isLoading, isCalledOff, hasHolds, onward } = model;
  if (missing) return "missing";
  if (!status) return "loading";
  const isClosed = status.state === "closed" || status.ended;
  if (ticket) {
    if (ticket.moved_to && !model.hasFound) return "moved";
    if (ticket.state in OVER) {
      // A slow payment outlasts the visit, so its booking can belong to a queue ticket that is left or spent.
      if (awaitsPayment) return "paying";
      if (booked || cancelled || ticket.state === "done") return "done";
      return isLoading ? "loading" : isCalledOff ? "called-off" : model.removedFor ? "removed" : ticket.state;
    }
    if (isCalledOff) return "called-off";
    // After closing, holds can still be booked, but no new ones taken.
    if (ticket.state === "inside" && model.isTooLate && !hasHolds && !booked) return "too-late";
    if (ticket.state === "inside") return !isClosed || hasHolds || onward ? "inside" : booked ? "done" : "closed";
    if (isClosed) return "closed";
    if (ticket.state === "admitted") return model.isEntering ? "entering" : "turn";
    if (model.isWaitingForVenue) return "venue-wait";
    if (ticket.state === "away") return "away";
    if (model.areViewsDown && ticket.state === "waiting" && !ticket.position && !model.estimatedNumber) return "queued";
    if (BEFORE.includes(status.state)) return "lobby";
    if (!ticket.number) return model.estimatedNumber ? "estimated" : "drawing";
    // A join's response has the number but no position. After the draw, that visitor was never part of it.
    if (ticket.position === null || ticket.position === undefined) return isDrawn || status.state === "drawing" ? "drawing" : "loading";
    if (isDrawn) return "drawn";
    if (model.isWaitlisted) return "waitlisted";
    if (status.state === "paused" || status.sales_paused) return "paused";
    return status.sold_out || isAllSetAside(status) || model.hasDeclined ? "sold-out" : "waiting";
  }
  if (model.isLive || model.isFinding) return "loading";
  if (isCalledOff) return "called-off";
  if (isClosed) return "closed";
  if (refused) return refused;
  if (status.state === "draining") return "draining";
  // With a claim, the visitor need not wait for the draw to pass.
  if (model.isDeferred && !model.hasClaim) return "deferred";
  if (BEFORE.includes(status.state)) return "before";
  return status.sold_out || isAllSetAside(status) ? "sold-out" : "open";
}

/** "In about 3 minutes · 2 to 5 minutes", as far as it is known. */
function estimate(words, language, eta, closesAt, now) {
  if (!eta) return words.noEstimate;
  const [expectedMs, earlyMs, lateMs, closesMs] = [eta.expected, eta.early, eta.late, closesAt].map((time) => Math.max(Date.parse(time) - now, 0));
  if (expectedMs > closesMs) return words.closesFirst(localMoment(language, Date.parse(closesAt)));
  if (expectedMs > LONGEST_ESTIMATE_MS) return words.noEstimate;
  // After only a few admissions there is no late bound, and the server sends the closing time or its cap instead.
  const isBounded = lateMs < Math.min(closesMs, LONGEST_ESTIMATE_MS, WIDEST_RANGE * Math.max(expectedMs, 60_000));
  const [expected, early, late] = [expectedMs, earlyMs, lateMs].map((ms) => span(language, ms));
  return [words.inAbout(expected), early !== late && isBounded && words.between(early, late)].filter(Boolean).join(" · ");
}

/** How likely a seat is left, once the service can tell. It counts the seats of all showings together, which says
 * nothing about one that has none, or about one venue of several. */
function chance(words, known, { hasOtherShowings, isShowingGone, hasVenue }) {
  if (typeof known !== "number" || isShowingGone || hasVenue) return [];
  return [[hasOtherShowings ? words.chanceAny : words.chance, words.chances(Math.round(known * 10))]];
}

const signIn = ({ canSignIn }, words, text = words.signIn) => (canSignIn ? { does: "signIn", text } : null);

/** Warns a member who is about to join without a claim. */
const deviceOnly = ({ isDeviceOnly }, words) => (isDeviceOnly ? [words.deviceOnlyTitle, words.deviceOnly] : null);

/** Who may join, told before the visitor tries. One who could only be refused is offered to sign in instead. */
function admission(model, words, language, join) {
  const { status: { rules }, hasClaim } = model;
  if (model.isDeviceOnly) return { access: deviceOnly(model, words), action: join };
  const lacksClaim = rules.claim_needed && !hasClaim;
  const isMember = model.isReturning && model.wasSignedIn && !hasClaim;
  const next = rules.next_phase_at && words.presaleUntil(localMoment(language, Date.parse(rules.next_phase_at)));
  const access = rules.presale ? [words.presaleTitle, [words.presaleText, next].filter(Boolean).join(" ")] : lacksClaim ? [words.claimNeededTitle, words.claimNeededText] : null;
  return { access, action: ((lacksClaim || isMember) && signIn(model, words)) || join };
}

/** Why a join was refused, and the ways in that remain. */
function refusal(name, model, words, language, join) {
  const [headline, why] = REFUSED[name].map((key) => words[key]);
  const signs = BY_CLAIM.includes(name) ? signIn(model, words) : null;
  const phaseAt = PHASE_REFUSALS.includes(name) && model.status.rules.next_phase_at;
  const text = [
    why,
    signs && name.startsWith("source-") && words.sourceSignIn,
    model.mayDefer && words.deferOffer,
    phaseAt && words.nextPhase(localMoment(language, Date.parse(phaseAt))),
  ].filter(Boolean).join(" ");
  const waits = model.mayDefer ? { does: "defer", text: words.defer } : { ...join, text: model.busy ? words.joining : words.tryAgain };
  if (model.isDeviceOnly && name === "claim-refused") return { headline, access: deviceOnly(model, words), action: join };
  const mayContinue = name === "claim-refused" && !model.status.rules.claim_needed;
  const [action = null, second = null] = model.hasClaim ? [join] : [signs, name === "source-limit" && waits, mayContinue && join].filter(Boolean);
  return { headline, text, news: text, action, second };
}

/** What follows a queue ticket that has ended. */
function ending(name, model, words, language) {
  const { status, booked, cancelled, removedFor, wasSignedIn } = model;
  const needsClaim = wasSignedIn && !model.hasClaim && !model.isDeviceOnly;
  // The server never lets a removed person with a claim back in.
  const isOpen = takesJoins(status) && !model.isCalledOff && !(removedFor && wasSignedIn) && model.mayRejoin;
  const why = takesJoins(status) && !model.mayRejoin ? (status.rules.rejoin ? words.limitReached : words.servedText) : null;
  const again = isOpen ? (needsClaim && signIn(model, words, words.signInAgain)) || { does: "again", text: words.again } : null;
  const access = again && deviceOnly(model, words);
  const reason = removedFor && words.removedReason(removedFor);
  if (name === "removed") return { headline: words.removedTitle, text: reason, action: again };
  const removal = removedFor ? { text: words.removedBooked(removedFor), news: reason } : {};
  if (name === "done" && model.exchanged) return { light: "still", headline: words.exchangedTitle, access, action: again, ...removal };
  if (name === "done" && cancelled) {
    return { light: "still", headline: words.cancelledTitle, text: model.hasCancelledShowing ? null : words.cancelledText, access, action: again, ...removal };
  }
  if (name === "done" && booked) {
    const ticket = { headline: model.film ?? called(language, status), ...removal };
    if (!again) return { text: model.hasOtherShowings ? why : null, ...ticket };
    if (needsClaim && !model.canSignIn) return { ...ticket, text: words.bookMoreAtSite };
    if (model.renewsClaim) return { ...ticket, second: { does: "again", text: words.bookMore } };
    return { text: access?.join(". "), ...ticket, second: { ...again, text: needsClaim ? words.signInForMore : words.bookMore } };
  }
  const [headline, text] = OVER[name].map((key) => words[key]);
  if (name === "done") return { headline, text: (model.hasOnlyPastTickets && why) || text, access, second: model.isAsking ? null : again, ...removal };
  // This visitor left to pay, and did not give up.
  if (model.hadSlowPayment) return { headline: words.releasedTitle, text: again && words.leftText, access, action: again };
  return { headline, text: model.abandonedText || (why ?? text), access, action: again };
}

/** The headline and text for a visitor who waits because no seat suits them. */
function noSeats({ status, ticket }, words, said) {
  if (isAllSetAside(status)) return [words.soldOutTitle, words.soldOutSetAside];
  if (!status.sold_out) return [words.declinedTitle, words.seatsTakenText];
  if (status.only_wheelchair_spaces) return [words.wheelchairOnlyTitle, ticket ? words.seatsTakenText : words.wheelchairOnlyText];
  const { held } = status.seats;
  return [words.soldOutTitle, held > 0 ? words.soldOutHeld(said(held)) : words.soldOutAll];
}

/** Everything that the page shows. `now` is the server's time in milliseconds. */
export function scene(model, words, language, now) {
  const { status, ticket, busy, hasClaim, hasRisen, wish } = model;
  const name = sceneName(model);
  const shown = { name, light: LIGHT[name] ?? "still", facts: [], waits: false };
  const left = (time) => clock(Date.parse(time) - now);
  const join = { does: "join", text: busy ? words.joining : words.join };
  const said = (value) => number(language, value);
  const yours = () => [words.yourNumber, said(ticket.number)];
  switch (name) {
    case "loading":
      return { ...shown, headline: model.film ?? words.loading };
    case "paying":
      // The seat window has the texts.
      return shown;
    case "called-off":
      return { ...shown, headline: words.calledOffTitle, text: words.calledOffText };
    case "missing":
      return { ...shown, headline: words.missingTitle, text: words.missingText };
    case "before":
    case "lobby": {
      const mine = name === "lobby";
      const opens = { figure: left(status.opens_at), counts: Date.parse(status.opens_at) - now, unit: words.opensIn };
      const at = localMoment(language, Date.parse(status.opens_at));
      if (mine) {
        return { ...shown, ...opens, headline: words.lobbyTitle, label: words.lobbyDraw(at), text: model.isSaved ? words.lobbyText : null, aside: words.lobbyCount(said(status.lobby)), waits: true };
      }
      return {
        ...shown, ...opens, headline: called(language, status), text: words.beforeText, aside: at,
        ...admission(model, words, language, { does: "join", text: busy ? words.joining : words.joinEarly }),
      };
    }
    case "open": {
      const isFree = status.state === "open" && status.waiting === 0 && !isWindowFull(status) && !model.onward && !status.rules.presale;
      const action = isFree && !busy && !model.isShowingGone ? { ...join, text: words.chooseSeats } : join;
      const entry = admission(model, words, language, action);
      const isOnlyTurn = hasClaim && hasOneTurn(status.rules);
      const entersOnPick = isFree && entry.action === action && !entry.access && !isOnlyTurn;
      const text = !isFree ? words.openText : model.hasProgramme ? null : words.noLine;
      return { ...shown, headline: words.openTitle, text, entersOnPick, ...entry };
    }
    case "entering":
      return { ...shown, headline: words.entering };
    case "sold-out": {
      const [headline, text] = noSeats(model, words, said);
      if (!ticket) return { ...shown, headline, text, access: deviceOnly(model, words), action: { ...join, text: busy ? words.joining : words.joinSoldOut } };
      const ahead = aheadNow(ticket, model.served, status.serving_number);
      const facts = [[words.ahead, words.people(said(ahead))], yours()];
      if (!status.rules.waitlist || !model.hasWaitlistPage || model.isWide) return { ...shown, headline, text, facts, waits: true };
      const offer = model.isWaitlistRefused ? words.waitlistRefused : words.waitlistOffer;
      return { ...shown, headline, text: `${offer} ${text}`, news: offer, facts, action: { does: "waitlist", text: words.waitlist }, waits: true };
    }
    case "waitlisted":
      return {
        ...shown, headline: words.waitlistedTitle, label: words.waitlistedText, news: words.waitlistedText,
        facts: [[words.ahead, words.people(said(aheadNow(ticket, model.served, status.serving_number)))], yours()],
        second: model.hasWaitlistPage ? { does: "waitlist", text: words.waitlistContact } : null, waits: true, mayClose: model.isSaved,
      };
    case "deferred": {
      const counts = BEFORE.includes(status.state) ? { figure: left(status.opens_at), label: localMoment(language, Date.parse(status.opens_at)) } : { label: words.joining };
      return { ...shown, ...counts, headline: words.deferredTitle, text: words.deferredText, second: signIn(model, words, words.signInForDraw) };
    }
    case "drawing":
      return { ...shown, headline: words.drawingTitle, text: words.drawingText, waits: true };
    case "queued":
      return { ...shown, headline: words.queuedTitle, text: words.waitingText, facts: ticket.number ? [yours()] : [], waits: true };
    case "estimated": {
      const [headline, figure, text] = [words.estimatedTitle, `≈${said(model.estimatedNumber)}`, words.estimatedText];
      const label = status.state === "paused" || status.sales_paused ? words.pausedTitle : status.sold_out ? words.soldOutTitle : null;
      const spoken = [`${headline}: ${said(model.estimatedNumber)}`, label, text].filter(Boolean).join(". ");
      return { ...shown, headline, figure, label, text, spoken, facts: [[words.nowServing, said(status.serving_number)]], waits: true };
    }
    case "drawn":
      return {
        ...shown, headline: words.drawnTitle, figure: said(ticket.number), number: ticket.number, unit: words.yourNumber,
        text: words.drawnText, action: { does: "look", text: words.drawnGoOn }, waits: true,
      };
    case "waiting":
    case "paused": {
      const waits = name === "waiting";
      const ahead = aheadNow(ticket, model.served, status.serving_number);
      const until = status.held_up ? words.heldUp : waits ? estimate(words, language, !model.areViewsDown && ticket.eta, status.closes_at, now) : words.pausedText;
      return {
        ...shown,
        headline: waits ? words.ahead : words.pausedTitle,
        figure: said(ahead),
        label: until,
        text: [hasRisen && words.risen, waits && words.waitingText].filter(Boolean).join(" "),
        facts: [...chance(words, waits ? ticket.chance : null, model), [words.nowServing, said(status.serving_number)], yours()],
        tab: words.waitingTab(said(ahead)),
        spoken: words.liveAhead(said(ahead), waits ? until : words.pausedTitle),
        waits: true,
      };
    }
    case "venue-wait":
      // The script for several venues replaces these texts.
      return { ...shown, headline: words.declinedTitle, facts: [yours()], action: { does: "stopWaiting", text: words.chooseSeats }, waits: true };
    case "too-late":
      return { ...shown, headline: words.spentTitle, text: words.spentText, action: { does: "endVisit", text: words.leaveWindow } };
    case "away":
      if (model.missed > 0) {
        const isLast = model.missed >= status.rules.misses;
        return { ...shown, light: "move", headline: words.missedTitle, text: isLast ? words.missedLast : words.missedText, waits: true };
      }
      return { ...shown, headline: words.awayTitle, text: words.awayText, waits: true };
    case "turn": {
      const enter = { does: "enter", text: busy ? words.entering : words.enter };
      if (status.sold_out && status.rules.decline) {
        const [headline, text] = status.only_wheelchair_spaces ? [words.wheelchairOnlyTitle, words.wheelchairOnlyText] : [words.seatsTakenTitle, words.seatsTakenText];
        // The status can be older than the admission, so the page still calls, and never declines by itself.
        const second = { does: "decline", text: words.decline };
        // Where nothing is left, a visitor who does not enter loses nothing, so the deadline is not shown.
        const deadline = status.only_wheelchair_spaces && ticket.enter_by ? { figure: left(ticket.enter_by), label: words.toEnter } : {};
        return { ...shown, ...deadline, headline, text, news: text, action: enter, second, call: true, waits: true };
      }
      const isLast = model.missed >= status.rules.misses;
      return {
        ...shown,
        headline: words.turnTitle,
        figure: ticket.enter_by ? left(ticket.enter_by) : null,
        label: words.toEnter,
        text: isLast ? words.turnLast : model.missed === null ? words.turnUnsure : words.turnText,
        news: isLast ? words.turnLast : null,
        action: wish ? { does: "enterAndHold", text: busy ? words.entering : words.enterAndHold(wish.count) } : enter,
        second: wish ? { does: "enter", text: words.enterToChoose } : null,
        call: true,
        waits: true,
      };
    }
    case "inside": {
      const deadline = (!model.isTooLate && model.holdBy) || ticket.leave_by;
      const time = deadline ? left(deadline) : null;
      // Who chooses elsewhere goes on there, and comes back here to go again.
      if (model.onward) {
        return { ...shown, headline: words.onwardTitle, figure: time, label: words.toChooseElsewhere, text: words.onwardText, action: { does: "onward", text: words.onward } };
      }
      const mayDecline = status.rules.decline && status.state !== "closed" && !status.ended && !model.hasNoShowings && !model.hasHeldSeats;
      const isGone = mayDecline && status.sold_out && !status.only_wheelchair_spaces;
      return {
        ...shown,
        headline: model.hasNoShowings ? words.onwardTitle : isGone ? words.seatsTakenTitle : words.insideTitle,
        figure: time,
        deadline,
        mayDecline,
        label: words.timeLeft,
        text: isGone ? words.seatsTakenText : null,
        action: { does: "leaveWindow", text: words.leaveWindow },
        second: mayDecline && (status.sold_out || !model.isHallEmpty) ? { does: "decline", text: words.decline } : null,
      };
    }
    case "moved":
      return { ...shown, headline: words.movedTitle, text: words.movedText, action: hasClaim ? { does: "again", text: words.movedHere } : signIn(model, words) };
    case "closed":
      return { ...shown, headline: words.closedTitle, text: status.ended ? words.endedText : words.closedText };
    case "draining":
      // Who has a place may still take it over.
      return { ...shown, headline: words.drainingTitle, text: words.drainingText, action: hasClaim ? join : null };
    default:
      return { ...shown, ...(name in REFUSED ? refusal(name, model, words, language, join) : ending(name, model, words, language)) };
  }
}
