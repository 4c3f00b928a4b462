// @ts-check
// The English messages of a venue's day, and of the form that adds a showing.

export const en = {
  venue: "Venue",
  chooseVenue: "Choose a venue",
  venueFirst: "Choose a venue to see its day",
  day: "Day",
  previousDay: "Previous day",
  nextDay: "Next day",
  today: "Today",
  noShowings: "No showings on this day",
  /** @param {string} sold @param {string} total */
  seatsSold: (sold, total) => `${sold} of ${total} seats sold`,
  salesUnavailable: "The seats sold can't be read right now.",
  darkHall: "No showings",
  soldOut: "Sold out",
  cancelled: "Cancelled",
  overlap: "Overlap",

  /** @param {string} opening */
  soldIn: (opening) => `Sold in ${opening}`,
  overlapsOther: "Another showing sells the same seats at the same time.",
  sharedOpening: "Several venues share this opening. Ask the head office to change the showing.",
  notCovered: "Your key does not cover this opening, so you can't see its seats or change it.",
  seeSeats: "See the seats",
  close: "Close",

  addButton: "Add a showing…",
  addTitle: "Add a showing",
  film: "Film",
  filmsElsewhere: "In other openings",
  otherFilm: "Another film…",
  title: "Title",
  hall: "Hall",
  chooseHall: "Choose a hall",
  /** @param {string} zone */
  start: (zone) => `Start (${zone})`,
  end: "End (optional)",
  opening: "Sold in",
  prices: "Prices",
  choosePrices: "Choose the prices",
  standardPrices: "The hall’s standard prices",
  /** @param {string} time @param {string} hall */
  pricesAs: (time, hall) => `As on ${time} in ${hall}`,
  /** @param {string} opening @param {string} amounts @param {string} standard */
  otherSalePrices: (opening, amounts, standard) =>
    `In ${opening}, this film costs ${amounts}. This hall’s standard is ${standard}. Choose which prices apply.`,
  /** @param {string} opening */
  willBeSoldIn: (opening) => `This showing will be sold in ${opening}, with that opening’s queue and rules.`,
  otherSeats: "Seats without a category",
  noPrices: "The seats have no prices.",
  /** @param {string} seats */
  keepBlocked: (seats) => `Keep off sale, as in the venue’s other showings: ${seats}`,
  add: "Add the showing",
  cancel: "Cancel",
  pastTitle: "Add a showing in the past?",
  /** @param {string} start */
  pastStart: (start) => `Its start, ${start}, has already passed.`,
  /** @param {string} opening */
  showingAdded: (opening) => `Showing added. It is sold in ${opening}.`,
  hallsUnavailable: "The venue’s halls and their blocked seats can't be read right now. Please try again.",
  noOpeningOnSale: "Every sale at this venue has ended. Start the next opening to add showings.",
  noHalls: "This venue has no halls yet. Import a schedule, or add a seating plan under Rules.",

  /** @param {string} opening */
  changesApplyTo: (opening) => `Imports and copies go into ${opening}.`,
  saleEnded: "Sale ended",
  isSharing: "It shares its hall with other showings.",
  /** @param {string} label */
  blockedInOtherPlan: (label) => `${label}, as in another opening's seating plan`,
};
