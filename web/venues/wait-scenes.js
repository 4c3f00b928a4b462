// @ts-check
// What the page says to a visitor who waits for their cinema, or has returned from that wait, as pure functions.

import { roomMessages } from "./room-messages.js";
import { shownHall, shownVenue } from "../shared/showing-name.js";
import { sentences } from "../shared/words.js";

/**
 * @typedef {import("./venue-watcher.js").Wait & {venue_name?: string, hall_name?: string}} Wait
 * @typedef {"offered" | "refused" | "member" | null} NewPlace What to say about newcomers getting in sooner.
 */

/**
 * @param {Wait} wait
 * @param {{status: any, missed: number, hasDeclined: boolean}} state `hasDeclined` is false after a missed turn, which
 *   ends the skip.
 * @param {string} tag @param {any} pageWords
 */
export function watchingScene(wait, { status, missed, hasDeclined }, tag, pageWords) {
  const words = roomMessages[tag];
  const isLastChance = missed > 0 && missed >= status.rules.misses;

  return {
    headline: words.watchingTitle([shownVenue(wait), shownHall(wait)].filter(Boolean).join(" · ")),
    label: words.watchingText,
    news: words.watchingText,
    text: sentences([
      status.state === "paused" && pageWords.pausedTitle,
      isLastChance && `${pageWords.missedTitle}. ${pageWords.missedLast}`,
      hasDeclined ? words.resumeText : words.missedText,
    ]),
    action: { does: "resume", text: words.resume },
  };
}

/**
 * @param {Wait} wait
 * @param {{hasDeclined: boolean, newPlace: NewPlace}} state
 * @param {string} tag
 */
export function returningScene(wait, { hasDeclined, newPlace }, tag) {
  const words = roomMessages[tag];
  const scene = { name: "returning", light: "calm" };
  const venue = shownVenue(wait);

  if (wait.hasLostSeats) {
    return { ...scene, headline: words.seatsGone(venue), text: words.seatsGoneText, news: words.seatsGoneText };
  }
  if (wait.hasSeats) return { ...scene, headline: words.seatsBack(venue), text: words.inOrderText };

  const advice =
    newPlace && { offered: words.newPlaceText, refused: words.noNewPlace, member: words.memberText }[newPlace];
  return {
    ...scene,
    headline: words.backInLine,
    label: advice,
    news: advice,
    text: hasDeclined ? words.returningText : words.inOrderText,
    ...(newPlace && newPlace !== "member" && { action: { does: "newPlace", text: words.newPlace } }),
  };
}
