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
  venueOpenings: "Take them from the venues’ openings, by short name",
  /** @param {string} halls */
  sharedHallsCopied: (halls) =>
    `Copied from a shared hall: ${halls}. The seats that were left to another showing are not for sale here either. Check them, or take the hall from an ordinary week.`,
  takeVenueHalls: "Take the venues’ halls",
  venueHallsHint:
    "For a national onsale. * matches any text, and commas separate several names. Each hall brings its layout, region, time zone and broken seats, but no prices.",
  readingVenues: "Reading the venues’ halls. Keep this page open.",
  /** @param {string} patterns */
  noMatchingOpening: (patterns) => `No current opening that your key covers matches “${patterns}”.`,
  /** @param {string} halls */
  venueHallsTaken: (halls) => `Took ${halls} from the venues.`,
  /** @param {string} halls */
  venueHallsMissing: (halls) => `No matching opening has ${halls}. Check the venue’s and the hall’s name.`,
  /** @param {string} halls */
  venueHallsAmbiguous: (halls) => `Several matching openings have ${halls}. Enter a name that matches only one.`,
  oneLayoutForTicked: "Or give the selected halls one layout:",
  tickAllOrNone: "Select all or none",
  tickHalls: "Select at least one hall.",
  layoutFile: "Layout file",
  sameLayoutAs: "Same layout and prices as",
  drawLayout: "Create the first one’s layout",

  priceTableTitle: "Price table",
  newStandardHint: "For a rise or a cut. Showings without a band get the table’s prices, as does the next opening.",
  /** @param {string} showings @param {string} band */
  oneOffHint: (showings, band) =>
    `For a special event. Showings that have no band now (${showings}) get the table’s prices, as the band “${band}”. Only the table’s ticket types are sold, and the hall’s standard stays.`,
  bandsOnlyHint:
    "Showings without a band keep the hall’s standard. Bands apply only in halls that have the table’s standard prices.",
  cancel: "Cancel",
  usePriceTable: "Use the table",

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
  bandsNotUsedTitle: "Some halls did not get the table’s bands",
  /** @param {string} halls */
  bandsNotUsed: (halls) =>
    `The bands were written for other standard prices than these halls have on their showings’ days: ${halls}. Give them their own rows in a Hall column, or type their bands.`,
};
