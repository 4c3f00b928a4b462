// @ts-check
// The English messages of the keys screen.

export const en = {
  boxOfficeRole: "box office",
  doorRole: "door",
  readerRole: "read-only",
  operatorRole: "operator",
  shopRole: "shop",
  channelRole: "sales channel",
  viewPermission: "view, search",
  guestListPermission: "guest lists",
  sellPermission: "book, cancel",
  checkInPermission: "check in",
  managePermission: "manage sale",
  keysPermission: "manage keys",
  /** @param {string} name */
  revokeTitle: (name) => `Revoke the key “${name}”?`,
  revokeEffect: "The key stops working immediately. This can't be undone.",
  revokeShopEffect: "Payments at this shop will no longer become bookings.",
  keepKey: "Keep key",
  revokeKey: "Revoke key",
  /** @param {string} name */
  keyRevoked: (name) => `“${name}” was revoked.`,
  revoked: "revoked",
  ownKey: "your key",
  revoke: "Revoke…",
  allowed: "yes",
  notAllowed: "no",
  keys: "Keys",
  allOpenings: "all openings",
  /** @param {string} name */
  newKeyTitle: (name) => `Key for “${name}”`,
  copyKeyNow: "Copy it now: it is shown only once",
  done: "Done",
  createTitle: "Create a key",
  keyName: "Key name (a–z, 0–9, -)",
  role: "Role",
  scope: "Valid for",
  createKey: "Create key",
  createNote:
    "The name stays in the log permanently and auditors can see it, so use a job or desk, not a person's name. If a key is lost, revoke it and create another.",
  /** @param {string} keys @param {number} managers */
  keySummary: (keys, managers) => `${keys}, of which ${managers} can change the rules`,
  ownPermissions: "Your key’s permissions",
  key: "Key",
  lastAction: "Last action",
  status: "Status",
  searchKeys: "Search keys",
  /** @param {string} shown @param {string} total */
  keysShown: (shown, total) => `Matching keys: ${shown} of ${total}`,
  typedPrefixes: "Or only openings that start with",
  oneVenue: "one venue",
  /** @param {string} openings @param {string} venue */
  onlyAtVenue: (openings, venue) => `${openings} (only ${venue})`,
  venue: "Venue",
  chooseVenue: "Choose a venue",
  venueNote:
    "The key reaches this venue’s seats, bookings and money in every opening. It can change showings and rules only in openings that have no other venue.",
  /** @param {string} venues */
  unknownVenueTitle: (venues) => `No current showing is at ${venues}`,
  unknownVenueEffect:
    "The key reaches nothing there until a showing has that venue. Check the spelling, because a key cannot be edited.",
  /** @param {string} venues */
  knownVenues: (venues) => `Current venues: ${venues}`,
  correctVenue: "Correct the name",
  createAnyway: "Create the key anyway",
  roleWithoutVenue: "A key for a shop or a sales channel cannot be limited to one venue.",
};
