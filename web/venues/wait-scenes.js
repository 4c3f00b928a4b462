// @ts-check
// What the page says to a visitor who waits for their cinema, or is called for it, as pure functions.

import { roomMessages } from "./room-messages.js";
import { number, sentences } from "../shared/words.js";

/**
 * @typedef {import("../shared/stored-wait.js").Wait} Wait Its `venue` is the name to display.
 *
 * @typedef {object} Situation
 * @property {string} tag
 * @property {any} pageWords
 * @property {boolean} isLastChance Whether a miss would end the visitor's place.
 */

/**
 * @param {Wait} wait
 * @param {Situation & {isPaused: boolean, isSaved: boolean, hasContactForm: boolean}} situation
 */
export function waitScene(wait, { tag, pageWords, isLastChance, isPaused, isSaved, hasContactForm }) {
  const words = roomMessages[tag];
  const ahead = number(tag, wait.ahead);
  // Without storage, the link in a message would not lead back to the visitor's place.
  const offersContact = hasContactForm && isSaved;
  const text = sentences([
    isSaved && words.mayClose,
    offersContact ? words.toldByOrganiser : words.toldByPage,
    isLastChance ? pageWords.turnLast : words.missEndsWait,
    !isPaused && words.stopText,
  ]);

  return {
    headline: words.waitingTitle(wait.venue),
    figure: ahead,
    label: words.aheadThere,
    text,
    action: offersContact ? { does: "leaveContact", text: pageWords.waitlistContact } : null,
    second: { does: "stopWaiting", text: words.stop },
    mayClose: isSaved,
    ...(isPaused && { access: [pageWords.pausedTitle, words.pausedText] }),
  };
}

/** @param {Wait} wait @param {string} tag @returns {[string, string]} */
export function partyFact({ seats, wheelchair }, tag) {
  const words = roomMessages[tag];
  return [wheelchair ? words.wantedWithSpace : words.wanted, number(tag, seats)];
}

/** The question before a visitor stops waiting, as the title, the text and the two answers.
 * @param {string} venue @param {{tag: string, isPaused: boolean}} situation
 * @returns {[string, string, string, string]} */
export function stopQuestion(venue, { tag, isPaused }) {
  const words = roomMessages[tag];
  const text = sentences([isPaused && words.pausedText, words.stopWarning]);
  return [words.stopSure(venue), text, words.keepWaiting, words.stop];
}

/** The turn of a visitor for whom `seats` are set aside.
 * @param {{venue: string, seats: number}} call @param {Situation} situation */
export function callScene({ venue, seats }, { tag, pageWords, isLastChance }) {
  const words = roomMessages[tag];
  const setAside = words.setAside(seats, venue);

  return {
    headline: pageWords.turnTitle,
    label: sentences([setAside, pageWords.toEnter]),
    text: isLastChance ? pageWords.turnLast : words.missEndsWait,
    news: setAside,
    spoken: sentences([pageWords.turnTitle, setAside, pageWords.toEnter]),
    action: { does: "enter", text: pageWords.enter },
    second: { does: "declineCall", text: words.declineCall },
    hasOwnShowing: true,
  };
}
