// @ts-check
// What a key is valid for: its description, and the fields in which staff choose it for a new key.

import { shownVenue } from "../../shared/showing-name.js";
import { findVenue, shownVenueOf } from "../../venues/venue-name.js";
import { isSameVenue } from "../hall/same-hall.js";
import { formatEntry, parseEntry, venuesOf } from "../shell/key-rights.js";
import { venueOptions } from "../shell/venue-chooser.js";
import { confirmDialog } from "../widgets/dialogs.js";
import { shortList } from "../widgets/long-lists.js";
import { field, html } from "../widgets/markup.js";
import { messages } from "./messages/keys.messages.js";

/** @import { Shell } from "../shell/shell.js" */

/** The menu's value for a venue's key. No opening has this id. */
const ONE_VENUE = "@";
/** These sell online or at a kiosk, so the server limits them only by opening. */
const ROLES_WITHOUT_VENUE = new Set(["merchant", "channel"]);

/** Describes a key's `prefixes`. Its venues apply in all of its openings. @param {Shell} shell @param {string[]} prefixes */
export function scopeText(shell, prefixes) {
  const entries = prefixes.map(parseEntry);
  const starts = [...new Set(entries.map(({ prefix }) => prefix))];
  const isEverywhere = starts.length === 0 || starts.includes("");
  const openings = isEverywhere ? messages.allOpenings : starts.map((prefix) => `${prefix}…`).join(", ");

  const venues = venuesOf(entries).map((venue) => shownVenueOf(shell.venue.all, venue));
  return venues.length > 0 ? messages.onlyAtVenue(openings, venues.join(", ")) : openings;
}

/** Warns of venues that no current showing has. It does not refuse them, because a new venue needs its keys first.
 * @param {Shell} shell @param {string[]} prefixes @returns {Promise<boolean>} Whether to create the key */
export async function confirmVenues(shell, prefixes) {
  const known = shell.venue.all;
  const unknown = venuesOf(prefixes.map(parseEntry)).filter((venue) => known && !findVenue(known, venue));
  if (!known || unknown.length === 0) return true;

  return confirmDialog({
    title: messages.unknownVenueTitle(shortList(unknown)),
    lines: [messages.unknownVenueEffect, known.length > 0 && messages.knownVenues(shortList(known.map(shownVenue)))],
    no: messages.correctVenue,
    yes: messages.createAnyway,
  });
}

/** Spaces separate prefixes too, but a venue's name may contain them. @param {string} text */
const typedEntries = (text) => [...text.matchAll(/[^\s,@]*@[^,]*|[^\s,]+/g)].map(([entry]) => entry.trim());

/** Staff type the name that they see, but a key needs the venue's id. @param {Shell} shell @param {string} text */
function withVenueId(shell, text) {
  const { prefix, venue } = parseEntry(text);
  const renamed = venue && shell.venue.all?.find((it) => it.venue_name && isSameVenue(it.venue_name, venue));
  return renamed ? formatEntry({ prefix, venue: renamed.venue }) : text;
}

/** `entries` returns the key's `prefixes`, or null after it has told staff what to correct.
 * @param {Shell} shell */
export function scopeFields(shell) {
  const venue = html(
    "select",
    { name: "venue", required: true },
    html("option", { value: "" }, messages.chooseVenue),
    venueOptions(shell, () => false),
  );
  const venueArea = html(
    "fieldset",
    { class: "step venue-scope", hidden: true, disabled: true },
    html("div", {}, field(messages.venue, venue, "wide"), html("small", {}, messages.venueNote)),
  );
  const menu = html(
    "select",
    { name: "prefix", onchange: showChoice },
    new Option(messages.allOpenings, ""),
    shell.venue.hasSeveral && new Option(messages.oneVenue, ONE_VENUE),
    shell.opening && new Option(`${shell.opening}…`, shell.opening),
  );
  const typed = html("input", { name: "prefixes", placeholder: "festival-, @Jeju", autocapitalize: "none" });
  const typedField = field(messages.typedPrefixes, typed);

  function showChoice() {
    const isForVenue = menu.value === ONE_VENUE;
    Object.assign(venueArea, { hidden: !isForVenue, disabled: !isForVenue });
    typedField.hidden = isForVenue;
  }

  /** @param {string} role @returns {string[] | null} */
  function entries(role) {
    if (menu.value !== ONE_VENUE)
      return [menu.value, ...typedEntries(typed.value).map((text) => withVenueId(shell, text))].filter(Boolean);
    if (!ROLES_WITHOUT_VENUE.has(role)) return [formatEntry({ prefix: "", venue: venue.value })];

    shell.tell(messages.roleWithoutVenue, true);
    return null;
  }
  return { fields: [field(messages.scope, menu), shell.venue.hasSeveral && typedField, venueArea], entries };
}
