// @ts-check
// What the start page says about the visitor's place, turn or holds in one opening.

import { openingPath } from "./opening-list.js";
import { placeMessages } from "./place-messages.js";
import { isInLine } from "./place-reader.js";
import { startMessages } from "./start-messages.js";
import { seatList, seatOfPlace } from "../seats/seat-names.js";
import { beginning as formatStart } from "../seats/showings.js";
import { showingName } from "../shared/showing-name.js";
import { currentWait } from "../shared/stored-wait.js";
import { localMoment, number, sentences } from "../shared/words.js";
import { shownVenueOf } from "../venues/venue-name.js";

/**
 * @typedef {import("../venues/venue-chooser.js").Venue[]} Venues
 * @typedef {import("./start-messages.js").Language} Language
 * @typedef {import("./place-reader.js").PlaceReader} PlaceReader
 *
 * @typedef {object} Card
 * @property {"unknown" | "lobby" | "waiting" | "waitlisted" | "away" | "venue-wait" | "turn" | "inside" | "held" | "booked" |
 *   "ended"} kind
 * @property {string} heading
 * @property {string[]} [facts]
 * @property {number} [deadline] Counted down, by the server's clock.
 * @property {string} [note]
 * @property {string} [action] The link's text, unless it leads back to the place.
 * @property {"waiting" | "called"} [wait] Set while the visitor waits for a cinema.
 * @property {string} [hold]
 * @property {string} [href] Unless it is the opening's page.
 */

/** Says nothing that could have become false. @param {Language} language @returns {Card} */
function unknownCard({ tag }) {
  const words = placeMessages[tag];
  return { kind: "unknown", heading: words.unknown, note: words.unknownNote };
}

/** @param {Language} language @param {PlaceReader} reader @param {import("./place-reader.js").Hold} hold @returns {Card} */
function holdCard({ tag, messages }, { session, showings }, hold) {
  const words = placeMessages[tag];
  const showing = showings.find((each) => each.showing === hold.showing);
  const names = showing ? [showingName(tag, showing), formatStart(tag, showing)] : [];
  const card = {
    facts: [...names, seatList(tag, hold.places.map(seatOfPlace))],
    hold: hold.hold,
    href: `${openingPath(session.opening)}?showing=${hold.showing}&join=false`,
  };
  if (hold.state === "booked") {
    return { ...card, kind: "booked", heading: messages.page.doneText, action: words.toTicket, href: undefined };
  }

  const due = hold.pay_by
    ? { note: messages.seats.payBy(localMoment(tag, Date.parse(hold.pay_by))) }
    : { note: words.heldNote, deadline: Date.parse(hold.expires_at) };
  return { ...card, ...due, kind: "held", heading: messages.seats.heldTitle, action: words.toSeats };
}

/** @param {Language} language @param {PlaceReader} reader @param {any} ticket Admitted or inside.
 * @param {Venues} venues @returns {Card} */
function turnCard({ tag, messages }, { session }, ticket, venues) {
  const words = placeMessages[tag];
  const wait = currentWait(session, ticket.ticket);
  const facts = wait ? [words.setAside(shownVenueOf(venues, wait.venue))] : [];
  /** @type {Omit<Card, "kind">} */
  const card = { heading: messages.page.turnTitle, facts, action: words.toTurn, wait: wait ? "called" : undefined };
  if (ticket.state === "admitted") {
    return { ...card, kind: "turn", deadline: Date.parse(ticket.enter_by), note: words.turnNote };
  }

  // A released hold has prolonged the visit, but not the time to choose.
  const holdBy = session.recall("hold-by");
  const deadline = Date.parse(holdBy?.ticket === ticket.ticket ? holdBy.at : ticket.leave_by);
  return { ...card, kind: "inside", deadline, note: words.insideNote };
}

/** @param {Language} language @param {PlaceReader} reader @param {any} ticket In the lobby or the queue.
 * @param {Venues} venues @returns {Card} */
function queueCard({ tag, messages: { page } }, { session, status }, ticket, venues) {
  const words = placeMessages[tag];
  if (status.state === "scheduled") return { kind: "lobby", heading: page.lobbyTitle, note: words.lobbyNote };

  const facts = ticket.number ? [`${page.yourNumber}: ${number(tag, ticket.number)}`] : [];
  const wait = currentWait(session, ticket.ticket);
  // A visitor who waits for a cinema is away only after missing their call.
  if (ticket.state === "away" && wait) {
    const note = sentences([words.waitEnded(shownVenueOf(venues, wait.venue)), words.awayNote]);
    return { kind: "away", heading: words.missedCall, facts, note };
  }
  if (ticket.state === "away") return { kind: "away", heading: words.away, facts, note: words.awayNote };

  if (wait) {
    const heading = words.venueWait(shownVenueOf(venues, wait.venue));
    return { kind: "venue-wait", heading, facts, note: words.venueWaitNote, wait: "waiting" };
  }

  if (typeof ticket.ahead === "number") facts.push(`${page.ahead}: ${number(tag, ticket.ahead)}`);
  return session.recall("waitlisted")
    ? { kind: "waitlisted", heading: page.waitlistedTitle, facts, note: page.waitlistedText }
    : { kind: "waiting", heading: words.waiting, facts, note: words.waitingNote };
}

/** The card for a visitor without holds, if anything is worth saying.
 * @param {Language} language @param {PlaceReader} reader @param {import("./place-reader.js").Reading} reading
 * @param {Venues} venues @returns {Card | null} */
function ticketCard(language, reader, reading, venues) {
  const { tag, messages } = language;
  const { status, ticket } = reading;
  const wait = ticket && !ticket.moved_to && currentWait(reader.session, ticket.ticket);
  const note = wait ? placeMessages[tag].waitEnded(shownVenueOf(venues, wait.venue)) : undefined;
  /** @type {(heading: string) => Card} */
  const ended = (heading) => ({ kind: "ended", heading, note, action: startMessages[tag].details });

  if (!ticket || ticket.state === "done") return null;
  if (status.state === "closed") return reader.wasInLine || wait ? ended(messages.page.closedTitle) : null;
  if (ticket.moved_to) return ended(messages.page.movedTitle);
  if (!isInLine(reading)) return ended(ticket.state === "spent" ? messages.page.spentTitle : placeMessages[tag].left);
  if (status.cancelled) return ended(messages.page.calledOffTitle);
  if (status.ended) return ended(messages.page.closedTitle);

  if (["admitted", "inside"].includes(ticket.state)) return turnCard(language, reader, ticket, venues);
  return queueCard(language, reader, ticket, venues);
}

/** @param {Language} language @param {PlaceReader} reader @param {Venues} venues @returns {Card[]} */
export function placeCards(language, reader, venues) {
  const { reading, session } = reader;
  if (!reading) return reader.hasEnded ? [] : [unknownCard(language)];

  const { holds } = reading;
  const cards = holds.map((hold) => holdCard(language, reader, hold));
  const isHolding = holds.some(({ state, pay_by: payBy }) => state === "live" && !payBy);
  // A slow payment outlasts the visit, whose end is then no news.
  const own =
    isHolding || (holds.length > 0 && !isInLine(reading)) ? null : ticketCard(language, reader, reading, venues);
  if (own) cards.unshift(own);

  // Only the server knows what follows a deadline, which an outage can extend.
  return cards.map((card) => ((card.deadline ?? Infinity) <= session.now() ? unknownCard(language) : card));
}
