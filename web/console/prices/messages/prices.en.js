// @ts-check
// The English messages of the price and ticket type editors.

export const en = {
  invalidAmount: "Type only the number, such as 22000 or 19.50",

  typeNameMissing: "A ticket type needs a name",
  /** @param {string} name */
  duplicateType: (name) => `Two ticket types are called ${name}`,
  /** @param {string} name */
  typePriceMissing: (name) => `A price for ${name} is missing or unclear`,
  defaultType: "Default type, at the standard prices",
  /** @param {number} position */
  numberedType: (position) => `Ticket type ${position}`,
  name: "Name",
  koreanName: "In Korean (optional)",
  notSold: "not sold",
  remove: "Remove",
  addType: "Add a ticket type",
  typesHint: "Such as youth or senior. Buyers choose one for each seat.",
  typesNeedCategories: "Ticket types need seat categories.",
  price: "Price",
  /** @param {string} band */
  bandPriceMissing: (band) => `A price for the band ${band} is missing or unclear`,
  adult: "Adult",

  otherOpeningsTitle: "Change other openings too?",
  otherOpeningsHint:
    "Ticked halls get the new standard prices, also in their upcoming showings without prices of their own.",
  leaveOtherOpenings: "Leave them as they are",
  changeOtherOpenings: "Change the ticked halls",
  /** @param {string} opening */
  otherOpeningChanged: (opening) => `The prices in ${opening} were changed too.`,
  otherOpeningsUnread: "The other openings could not be read, and keep their prices",

  purposeTitle: "What is this price table for?",
  tableDiffers: "Its standard prices differ from the hall’s (hall → table):",
  purposes: { new_standard: "New standard prices", one_off_prices: "One-off prices", bands_only: "Only its bands" },
  /** @param {string} halls @param {string} amounts */
  inheritedPrices: (halls, amounts) =>
    `The table omits these prices, so they stay as in ${halls}: ${amounts}. To change one, add it to the table. To stop selling a ticket type, give it a column with a dash.`,
};
