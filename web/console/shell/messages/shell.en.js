// @ts-check
// The English messages of the sign-in page and the header.

export const en = {
  lightTheme: "Light",
  darkTheme: "Dark",
  signInTitle: "Staff console",
  accessKey: "Access key",
  signIn: "Sign in",
  signInNote: "Closing or reloading this page signs you out. Door keys stay signed in after a reload.",

  dashboardScreen: "Dashboard",
  hallScreen: "Hall",
  findScreen: "Find",
  listsScreen: "Lists",
  doorScreen: "Door",
  webhooksScreen: "Webhooks",
  reportScreen: "Report",
  programmeScreen: "Programme",
  rulesScreen: "Rules",
  keysScreen: "Keys",
  sourcesScreen: "Sources",
  exchangeScreen: "Exchange",
  editShowingScreen: "Edit showing",
  newOpeningScreen: "New opening",

  /** @param {string} time */
  opensAt: (time) => `opens ${time}`,
  drawing: "draw in progress",
  /** @param {string} time */
  onSaleUntil: (time) => `on sale until ${time}`,
  paused: "paused",
  queueClosed: "queue closed",
  closed: "closed",
  loadTestNote: "load test, not public",
  showClosed: "Show closed openings",
  shareLink: "Share link…",
  newOpening: "New opening",
  /** @param {string} name */
  signOut: (name) => `Sign out: ${name}`,
  loadTest: "Load test",
  screens: "Screens",
  wallDisplay: "Wall display",

  copied: "Copied.",
  copyManually: "Copy the selected link manually.",
  copyLink: "Copy link",
  linkTitle: "Booking link",
  linkLabel: "Fans queue and buy here",
  close: "Close",

  noOpenings: "There are no openings yet.",
  chooseVenue: "Choose a venue",
  allVenues: "All venues",
  venueQuestion: "Which venue is this device at?",
  venueNote: "Choose a venue above. The device remembers it.",
  showMoreOpenings: "Show more openings, or choose a venue",
};
