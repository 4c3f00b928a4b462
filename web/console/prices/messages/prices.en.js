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
    "Ticked halls get the new prices, also in their upcoming showings. The others go on selling at the old prices.",
  tickOpening: "Tick the halls to change, or choose “Leave them as they are”.",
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
    `The table omits these prices, so as new standard prices they stay as in ${halls}: ${amounts}. To change one, add it to the table. To stop selling a ticket type, give it a column with a dash.`,

  unusedRowsTitle: "Is a hall’s name mistyped?",
  /** @param {string} named @param {string} halls */
  unusedRows: (named, halls) =>
    `The table has rows for ${named}, but none of these halls has that name. These halls would get its general rows, or their venue’s: ${halls}.`,
  correctTable: "Cancel, to correct the table",
  useOtherRows: "Use those rows",

  fromFirstDay: "Make these the hall’s standard prices, from a first day",
  firstDay: "First day",
  firstDayInvalid: "Choose a first day that is not in the past",
  /** @param {string} day */
  standardEffect: (day) => `From ${day}, the hall’s showings at the standard prices cost:`,
  beforeFirstDay: "This showing is before the first day, and keeps its prices.",
  notAtStandard: "This showing has a band or prices of its own, so the new standard does not apply to it.",
  standardChanges: "Showings that are added later, and the next opening, get these prices too.",
  /** @param {string} day */
  standardLastsUntil: (day) => `From ${day}, the standard prices that are already set for that day apply.`,
  /** @param {string} day */
  standardTitle: (day) => `Change the standard prices from ${day}?`,
  /** @param {string} showings */
  standardReprices: (showings) => `This changes the prices of ${showings}.`,
  /** @param {string} bands */
  bandsQuestion: (bands) => `Showings in a band (${bands})`,
  chooseBandChange: "Choose…",
  bandChoices: { keep: "Keep their prices", shift: "Change by the same amounts", typed: "Type their new prices" },
  bandChangeMissing: "Choose what happens to the showings in a band",
  /** @param {string} band */
  bandNeedsTyping: (band) =>
    `The showings in the band ${band} have different prices, or one would fall below zero. Type the band’s new prices.`,
  /** @param {string} band @param {string} amounts */
  bandChange: (band, amounts) => `Band “${band}”: ${amounts}`,
};
