// @ts-check
// What a key is valid for: its description, and the fields in which staff choose it for a new key.

import { isSameVenue } from "../hall/same-hall.js";
import { formatEntry, parseEntry } from "../shell/key-rights.js";
import { queryString } from "../shell/opening-client.js";
import { venueOptions } from "../shell/venue-chooser.js";
import { confirmDialog } from "../widgets/dialogs.js";
import { shortList } from "../widgets/long-lists.js";
import { field, html } from "../widgets/markup.js";
import { messages } from "./messages/keys.messages.js";

/** @import { Schemas, Shell } from "../shell/shell.js" */

/** The menu's value for a venue's key. No opening has this id. */
const ONE_VENUE = "@";
/** These sell online or at a kiosk, so the server limits them only by opening. */
const ROLES_WITHOUT_VENUE = new Set(["merchant", "channel"]);

/** Describes each of a key's `prefixes`. @param {string[]} prefixes */
export function scopeTexts(prefixes) {
  const texts = prefixes.map(parseEntry).map(({ prefix, venue }) => {
    const openings = prefix ? `${prefix}…` : messages.allOpenings;
    return venue === null ? openings : messages.onlyAtVenue(openings, venue);
  });
  return texts.length > 0 ? texts : [messages.allOpenings];
}

/** Warns of venues that no current showing has. It does not refuse them, because a new venue needs its keys first.
 * @param {Shell} shell @param {string[]} prefixes @returns {Promise<boolean>} Whether to create the key */
export async function confirmVenues(shell, prefixes) {
  const named = [...new Set(prefixes.flatMap((entry) => parseEntry(entry).venue ?? []))];
  const known = shell.venue.all?.map(({ venue }) => venue);
  const unknown = named.filter((name) => known && !known.some((venue) => isSameVenue(venue, name)));
  if (!known || unknown.length === 0) return true;

  return confirmDialog({
    title: messages.unknownVenueTitle(shortList(unknown)),
    lines: [messages.unknownVenueEffect, known.length > 0 && messages.knownVenues(shortList(known))],
    no: messages.correctVenue,
    yes: messages.createAnyway,
  });
}

/** Spaces separate prefixes too, but a venue's name may contain them. @param {string} text */
const typedEntries = (text) => [...text.matchAll(/[^\s,@]*@[^,]*|[^\s,]+/g)].map(([entry]) => entry.trim());

/** Guesses the prefixes of a venue's own openings and of those that it shares, from ids such as `seoul-east-w11` and
 * `national-northern-lights`.
 * @param {Shell} shell @param {string} venue */
async function suggestPrefixes(shell, venue) {
  const own = new Set();
  const shared = new Set();
  for (const { opening, showings } of await shell.list.current(venue)) {
    const isOwn = showings.every((showing) => isSameVenue(showing.venue, venue));
    if (isOwn) own.add(opening.replace(/-[^-]*$/, "-"));
    else shared.add(opening.replace(/-.*$/, "-"));
  }

  // A national onsale may happen to be at only this venue.
  const exclusive = [...own].filter((prefix) => ![...shared].some((other) => prefix.startsWith(other)));
  return { own: exclusive.join(", "), shared: [...shared].join(", ") };
}

/** @param {Shell} shell */
function venueFields(shell) {
  const venue = html(
    "select",
    { name: "venue", required: true, onchange: suggest },
    html("option", { value: "" }, messages.chooseVenue),
    venueOptions(shell, () => false),
  );
  const own = html("input", { name: "own-prefixes", placeholder: "jeju-", autocapitalize: "none" });
  const shared = html("input", { name: "shared-prefixes", autocapitalize: "none" });
  const area = html(
    "fieldset",
    { class: "step venue-scope", hidden: true, disabled: true },
    field(messages.venue, venue, "wide"),
    html("div", {}, field(messages.ownPrefixes, own, "wide"), html("small", {}, messages.ownPrefixesNote)),
    html("div", {}, field(messages.sharedPrefixes, shared, "wide"), html("small", {}, messages.sharedPrefixesNote)),
  );
  let suggesting = Promise.resolve();

  function suggest() {
    const chosen = venue.value;
    // The previous venue's prefix must not stay, even if the read fails.
    own.value = "";
    shared.value = "";
    if (!chosen) return;

    suggesting = suggestPrefixes(shell, chosen).then((found) => {
      if (venue.value !== chosen) return;
      own.value ||= found.own;
      shared.value ||= found.shared;
    });
  }

  /** The other venues that sell in openings with these prefixes. @param {string[]} prefixes */
  async function otherVenuesIn(prefixes) {
    if (prefixes.length === 0) return [];

    /** @type {Schemas["VenuesDocument"]} */
    const { venues } = await shell.desk.read(`/v1/venues${queryString({ prefix: prefixes.join() })}`);
    return venues.map((it) => it.venue).filter((name) => !isSameVenue(name, venue.value));
  }

  async function entries() {
    await Promise.allSettled([suggesting]);
    const ownPrefixes = typedEntries(own.value);
    const others = await otherVenuesIn(ownPrefixes);
    if (others.length > 0) {
      shell.tell(messages.reachesOtherVenues(shortList(others)), true);
      return null;
    }

    const sharedPrefixes = typedEntries(shared.value);
    const atVenue = (/** @type {string} */ prefix) => formatEntry({ prefix, venue: venue.value });
    return [...ownPrefixes, ...(sharedPrefixes.length > 0 ? sharedPrefixes : [""]).map(atVenue)];
  }
  return { area, entries };
}

/** `entries` returns the key's `prefixes`, or null after it has told staff what to correct.
 * @param {Shell} shell */
export function scopeFields(shell) {
  const venue = venueFields(shell);
  const menu = html(
    "select",
    { name: "prefix", onchange: showChoice },
    new Option(messages.allOpenings, ""),
    shell.venue.hasSeveral && new Option(messages.oneVenue, ONE_VENUE),
    shell.opening && new Option(`${shell.opening}…`, shell.opening),
  );
  const typed = html("input", { name: "prefixes", placeholder: "jeju-, national-", autocapitalize: "none" });
  const typedField = field(messages.typedPrefixes, typed);

  function showChoice() {
    const isForVenue = menu.value === ONE_VENUE;
    Object.assign(venue.area, { hidden: !isForVenue, disabled: !isForVenue });
    typedField.hidden = isForVenue;
  }

  /** @param {string} role @returns {Promise<string[] | null>} */
  async function entries(role) {
    if (menu.value !== ONE_VENUE) return [menu.value, ...typedEntries(typed.value)].filter(Boolean);
    if (!ROLES_WITHOUT_VENUE.has(role)) return venue.entries();

    shell.tell(messages.roleWithoutVenue, true);
    return null;
  }
  return { fields: [field(messages.scope, menu), shell.venue.hasSeveral && typedField, venue.area], entries };
}
