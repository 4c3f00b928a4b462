// @ts-check
// The first step of an exchange: the film's showings, in all current openings that the key covers.

import { findLink, oldSummary, onlineNotice, stepParams } from "./exchange-frame.js";
import { isSameVenue } from "../hall/same-hall.js";
import { formatTime, localizedTitle } from "../localization/localization.js";
import { wallClock } from "../localization/venue-time.js";
import { formatDay } from "../schedule/programme-days.js";
import { ignoreApiError } from "../shell/api-client.js";
import { queryString } from "../shell/opening-client.js";
import { VenueShowings, showingKey } from "../shell/venue-showings.js";
import { selectInput } from "../widgets/draft-fields.js";
import { groupBy } from "../widgets/group-by.js";
import { field, html, redraw } from "../widgets/markup.js";
import { filmKeys } from "../../shared/film-identity.js";
import { namesFilms } from "../../shared/film-title.js";
import { showingPlace } from "../../shared/showing-name.js";
import { businessDay } from "../../shared/venue-calendar.js";
import { shownVenueOf } from "../../venues/venue-name.js";
import { messages as showingMessages } from "../showings/messages/showings.messages.js";
import { messages } from "./messages/exchange.messages.js";

/**
 * @import { Located } from "./exchange-bookings.js"
 * @import { Shell } from "../shell/shell.js"
 * @import { VenueShowing } from "../shell/venue-showings.js"
 */

/** The keys of the venue's showings that the server counts as the film of `booked`, in any format.
 * @param {Shell} shell @param {string} venue @param {import("../shell/shell.js").Showing} booked */
async function showingsOfFilm({ desk, list, venue: venues }, venue, { title, film_code }) {
  const query = queryString({ film: title, film_code, venue: venues.hasSeveral ? venue : null, after: list.after });
  /** @type {import("../shell/shell.js").Schemas["TimetableDocument"]} */
  const { openings } = await desk.read(`/v1/showings${query}`);
  return new Set(openings.flatMap(({ showings }) => showings).map(showingKey));
}

/** @param {import("../shell/shell.js").Showing} showing */
export const takesExchanges = (showing) => !showing.cancelled && !showing.sale_ended;

/** @param {VenueShowing} showing */
const dayOf = ({ starts_at: startsAt, time_zone: zone }) =>
  businessDay(wallClock(Date.parse(startsAt), zone ?? Intl.DateTimeFormat().resolvedOptions().timeZone));

/** @param {Shell} shell @param {Located} old @param {VenueShowing} listed */
function showingLink(shell, old, listed) {
  const { opening, showing } = listed;
  const isBooked = opening === old.client.opening && showing === old.booking.showing;
  const href = shell.link("exchange", stepParams(old, { opening, showing }));

  return html(
    "a",
    { class: "button", href, "data-showing": showing },
    html("b", {}, formatTime(listed.starts_at, listed.time_zone)),
    html("small", {}, showingPlace(listed) || localizedTitle(listed)),
    isBooked && html("small", {}, messages.bookedShowing),
  );
}

/** @param {Shell} shell @param {Located} old @param {string} venue */
function venueField(shell, old, venue) {
  const ids = (shell.venue.all ?? []).map((it) => it.venue);
  const chosen = ids.find((id) => isSameVenue(id, venue)) ?? venue;
  const choices = [...new Set([chosen, ...ids])].map((id) => [id, shownVenueOf(shell.venue.all, id) || "–"]);
  const choose = (/** @type {string} */ at) => shell.go("exchange", stepParams(old, { at }));

  return html("p", { class: "filters" }, field(messages.venue, selectInput("at", choices, chosen, choose)));
}

/** @param {HTMLElement} section @param {Shell} shell @param {Located} old */
export async function mountShowingStep(section, shell, old) {
  const { client, booking } = old;
  const booked = client.showings.find(({ showing }) => showing === booking.showing);
  const venue = shell.asked.get("at") ?? booked?.venue ?? "";
  const showings = new VenueShowings(shell, venue);
  // The titles of a single event's showings may only name their halls.
  const isOneEvent = !namesFilms(client.showings);
  /** Null if they could not be read. @type {Set<string> | null} */
  let ofFilm = new Set();
  const filmOf = filmKeys(client.showings);
  // The server lists no rehearsal's showings.
  const isSameFilm = (/** @type {VenueShowing} */ it) =>
    ofFilm?.has(showingKey(it)) ||
    (it.opening === client.opening && (isOneEvent || (booked && filmOf(it) === filmOf(booked))));

  async function read() {
    const film = booked ? showingsOfFilm(shell, venue, booked).catch(ignoreApiError) : ofFilm;
    [ofFilm] = await Promise.all([film, showings.read()]);
  }

  const days = html("div", { class: "days" });
  function show() {
    const offered = showings.here.filter((it) => isSameFilm(it) && takesExchanges(it) && !showings.isOver(it));
    redraw(
      days,
      [...groupBy(offered, dayOf)].map(([day, ofDay]) => [
        html("h3", {}, formatDay(day)),
        html(
          "p",
          { class: "acts" },
          ofDay.map((showing) => showingLink(shell, old, showing)),
        ),
      ]),
      offered.length === 0 && html("p", {}, messages.noShowings),
      (showings.isIncomplete || !ofFilm) && html("p", { class: "alarm" }, showingMessages.otherOpeningsUnavailable),
    );
  }

  section.append(
    html(
      "div",
      { "data-step": "showing" },
      html("h2", {}, messages.chooseShowing),
      onlineNotice(old),
      await oldSummary(old),
      shell.venue.hasSeveral && venueField(shell, old, venue),
      days,
      html("p", { class: "acts" }, findLink(shell, old, messages.keepBooking)),
    ),
  );
  return {
    async refresh() {
      await showings.poll.run(read);
      show();
    },
  };
}
