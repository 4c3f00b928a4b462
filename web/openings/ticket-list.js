// @ts-check
// The tickets saved on this device, as the start page lists them.

import { openingPath } from "./opening-list.js";
import { element } from "../seats/element.js";
import { beginning as formatStart } from "../seats/showings.js";
import { hasEnded } from "../seats/ticket-order.js";
import { ratingText } from "../shared/age-rating.js";
import { filmTitle } from "../shared/film-title.js";
import { showingName, showingPlace } from "../shared/showing-name.js";
import { called as titleInLanguage } from "../shared/words.js";
import { findVenue } from "../venues/venue-name.js";

/** @typedef {import("../seats/saved-tickets.js").SavedTicket} SavedTicket */

/** Translates the headline, which was saved in the language of that time. @param {string} tag @param {SavedTicket} ticket */
function headline(tag, ticket) {
  const { showing, film } = ticket;
  const named = [showing, ticket].find((it) => it && [it.title, ...Object.values(it.titles ?? {})].includes(film));
  return named ? titleInLanguage(tag, named) : (film ?? filmTitle(tag, showing, ticket));
}

/** The cinema may have been renamed since the ticket was saved.
 * @param {SavedTicket} ticket @param {import("../venues/venue-chooser.js").Venue[]} venues @returns {SavedTicket} */
export function withCurrentVenueName(ticket, venues) {
  const { showing } = ticket;
  const current = findVenue(venues, showing?.venue);
  return showing && current ? { ...ticket, showing: { ...showing, venue_name: current.venue_name } } : ticket;
}

/** @param {import("./start-messages.js").Language} language @param {SavedTicket} ticket */
export function ticketRow({ tag, messages }, ticket) {
  const { id, opening, link, showing, seats, reference, payment, isCancelled } = ticket;
  const film = headline(tag, ticket);
  const details = [
    showing && formatStart(tag, showing),
    showing && (film === titleInLanguage(tag, showing) ? showingPlace(showing) : showingName(tag, showing)),
    showing && ratingText(messages.seats, [showing]),
    [seats, reference].filter(Boolean).join(" · "),
    ticket.used,
    payment?.isDue && hasEnded(showing, Date.now()) ? null : payment?.text,
  ];

  return element(
    "li",
    {},
    element(
      "a",
      { href: `${openingPath(opening)}#${link ? `ticket=${link}` : `booking=${id}`}` },
      element(
        "span",
        { class: "lines" },
        element("b", { textContent: film }),
        isCancelled
          ? element("span", {
              class: "state",
              textContent: ticket.isExchanged ? messages.seats.exchanged : messages.seats.cancelled,
            })
          : null,
        ...details.filter(Boolean).map((text) => element("span", { textContent: text })),
      ),
    ),
  );
}
