// @ts-check
// The English messages of a draft's layouts, showings and price bands.

export const en = {
  /** @param {number} hallNumber */
  numberedHall: (hallNumber) => `Hall ${hallNumber}`,
  reuseHall: "Or reuse a hall from an earlier opening",
  starts: "Starts",
  ends: "Ends (optional)",
  showings: "Showings",
  remove: "Remove",
  day: "Day",
  band: "Price band",
  standardPrices: "Standard prices",

  /** @param {string} halls */
  allHalls: (halls) => `All ${halls}`,
  /** @param {string} halls */
  hallsWithoutLayout: (halls) => `${halls} without a seat layout`,
  /** @param {string} hall */
  namedLayoutFiles: (hall) => `Upload files that are named after their halls, such as ${hall}.csv, all at once`,
  /** @param {string} file */
  fileNamesNoHall: (file) => `${file} is not named after one hall without a layout. Rename it, or use “Layout file”.`,
  oneLayoutForTicked: "Or give the selected halls one layout:",
  tickAllOrNone: "Select all or none",
  tickHalls: "Select at least one hall.",
  layoutFile: "Layout file",
  sameLayoutAs: "Same layout and prices as",
  drawLayout: "Create the first one’s layout",

  bandName: "Price band, such as morning or weekend",
  addBand: "Add a band",
  removeBand: "Remove this band",
  /** @param {string} showings */
  bandUsage: (showings) => `Applies to ${showings}.`,
  chooseShowings: "Add showings by day and time",
  weekdays: "Days of the week",
  startingFrom: "Starting from",
  startingBefore: "Starting before",
  assignBand: "Apply this band",
  assignBandHint: "With no day selected, every day counts. Showings before 05:00 belong to the day before.",
};
