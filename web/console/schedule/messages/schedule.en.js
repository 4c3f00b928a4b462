// @ts-check
// The English messages of importing and copying showings.

export const en = {
  importTitle: "Import a schedule",
  scheduleFile: "Schedule (CSV or xlsx)",
  columnsHint:
    "Columns: Film, Date, and one or several start times. Optional: Hall, End, Venue, Korean title, Format, Band, Film code, Age rating, Distributor. You see a preview first.",
  scheduleTemplate: "Download the schedule as a template",
  priceTemplate: "Download the prices as a template",
  tryTemplate: "If this file’s layout cannot be read, download the template above and fill it in.",
  reason: "Reason for the next import or copy",
  /** @param {string} file @param {number} megabytes */
  fileTooLarge: (file, megabytes) => `${file} is larger than ${megabytes} MB, the limit for a schedule.`,
  /** @param {string} file */
  reading: (file) => `Reading ${file}…`,
  removeOmitted: "Remove the showings that the file omits in its halls and on its days",
  cancelOmitted: "Cancel the unsold showings that the file omits in its halls and on its days",
  newHalls: "New halls",
  ignored: "Ignored",
  /** @param {string} showings */
  importShowings: (showings) => `Import ${showings}`,

  copyTitle: "Copy a day or a week",
  copyWhat: "Copy",
  oneDay: "One day",
  oneWeek: "One week",
  copyFrom: "Starting on",
  copyTo: "To",
  copies: "Copies in a row",
  copyHint:
    "Copies keep their halls, prices and times on the clock, also if the clocks change. A showing at the standard prices gets those of its new day. Showings before 05:00 belong to the day before.",
  nothingToCopy: "There are no showings to copy on those dates.",
  /** @param {string} max */
  tooManyShowings: (max) => `An opening has at most ${max} showings. Make fewer copies.`,
  /** @param {string} showings */
  addShowings: (showings) => `Add ${showings}`,

  preview: "Preview",
  changes: {
    new: "New",
    changed: "Changed",
    removed: "Removed",
    unchanged: "Unchanged",
    skipped: "Skipped, as you chose",
    kept: "Not in the file, kept",
    sold: "Has bookings, left as it is",
    edited: "Changed by staff, kept",
    cancelled: "Stays cancelled",
    past: "Skipped, in the past",
    overlap: "Skipped, the hall is in use",
    "no-such-time": "Skipped, the clocks go forward",
  },
  fields: {
    title: "film",
    titles: "translated title",
    starts_at: "start",
    ends_at: "end",
    film_code: "film code",
    age_rating: "age rating",
    distributor: "distributor",
    plan: "hall",
    venue: "venue",
    prices: "prices",
    band: "price band",
    cancelled: "state",
  },
  willBeCancelled: "To be cancelled",
  reinstate: "Put back on sale",
  isCancelled: "cancelled",
  isOnSale: "on sale",
  noValue: "none",
  standardBand: "standard",
  pricesReset: "prices reset to the standard",
  /** @param {string} prices */
  keepsOwnPrices: (prices) => `Keeps its own prices, as the file names no band: ${prices}`,
  /** @param {string} bookings @param {string} seats */
  sales: (bookings, seats) => `Bookings: ${bookings}. Seats booked or held: ${seats}.`,
  /** @param {string} showings */
  repriced: (showings) => `This changes the prices of ${showings}. Existing bookings keep theirs.`,
  bookedTitle: "Changes to showings with bookings",
  decisions: { keep_showings: "Leave it as it is", change_showings: "Change it, with its bookings" },
  /** @param {string} showings */
  undecided: (showings) => `Decide about ${showings} above first.`,
  filmTitle: "Showings that would lose their film’s details",
  filmHint: "If you are only correcting a title, give the film’s code, age rating and distributor in the file.",
  filmDecisions: { keep_showings: "Leave it as it is", change_showings: "It is another film: change it" },
  staffChangedTitle: "Showings that staff have changed",
  staffChangedHint: "The file would replace what staff set by hand (now → file).",
  alsoStaffChanged: "Staff have changed this showing by hand.",
  staffDecisions: { keep_showings: "Keep what staff set", change_showings: "Use the file" },
  allStaffDecisions: { keep_showings: "Keep all of them", change_showings: "Use the file for all of them" },
  /** @param {string} difference */
  inFile: (difference) => `The file would change ${difference}`,
  restoreFromFile: "Restore from the file",
  overwriteStaffChanges: "Restore all showings that staff have changed from the file",
  rememberFile: "Remember this file for the next import",
  nothingToChange: "Nothing to change.",
  period: "Period",
  timeZone: "Time zone",
  films: "Films",
  halls: "Halls",
  bands: "Price bands",
  /** @param {string} bands */
  unusedBands: (bands) => `The file gives these price bands to no showing: ${bands}. Name them in a Band column.`,
  /** @param {string} showings */
  closeStarts: (showings) => `These start less than an hour after another showing in the same hall: ${showings}`,
  timeColumn: "Time",
  showingColumn: "Showing",
  changeColumn: "Result",
  previousPage: "Previous",
  nextPage: "Next",
  /** @param {string} first @param {string} last @param {string} total */
  pageRange: (first, last, total) => `${first}–${last} of ${total}`,
  cancel: "Cancel",
  close: "Close",
  previewOutdated: "Something changed since the preview, so nothing was saved. Check the new preview.",

  /** @param {string} showings */
  afterSaleEnd: (showings) => `The sale ends before ${showings}. Once it has ended, it cannot be extended.`,
  /** @param {string} band @param {string} showings */
  outdatedBand: (band, showings) =>
    `The prices of the band “${band}” were set under other standard prices than those of ${showings}.`,
  /** @param {string} showings */
  lowerPrices: (showings) => `Prices would fall below the hall’s standard ones in ${showings}.`,
  /** @param {string} showings */
  omittedDay: (showings) =>
    `The file has no row for the hall and day of ${showings}, which will be kept. Cancel or remove any that do not take place.`,
  /** @param {string} showings */
  unknownEnd: (showings) =>
    `${showings} may overlap another in the same hall: they start less than three hours apart, and the earlier one has no end. Check its running time.`,
  warningsTitle: "Is this what you intend?",
  /** @param {string} action */
  anyway: (action) => `${action} anyway`,
  continueAnyway: "Continue anyway",
  /** @param {string} title @param {string} time @param {string} showings */
  saleEndsSoon: (title, time, showings) =>
    `The sale of “${title}” ends on ${time}, before ${showings}. Once it has ended, it cannot be extended.`,
  /** @param {string} time */
  extendSale: (time) => `Extend the sale to ${time}`,
  saleExtended: "The sale was extended.",
  justSold: "A seat has just been held or booked, so no showing was changed. Check the preview again.",

  /** @param {string} hall */
  addHall: (hall) => `Add ${hall}`,
  sameHallAs: "Same layout and prices as",
  useHallFiles: "Use these files",
  bandPrices: "Prices",
  bandTable: "Price table (CSV or xlsx), with the standard prices and any bands",
  currency: "Currency",
  useBandPrices: "Preview with these prices",

  /** @param {string} cause */
  partlySaved: (cause) =>
    `The showings were saved, but not the hall’s standard prices or blocked seats. Set those again. ${cause}`,
  /** @param {string} showings */
  saved: (showings) => `Saved ${showings}.`,

  priceSources: {
    plan: "Standard, from the hall’s plan",
    change: "Standard, as last changed",
    repricing: "Standard, from repricing all showings",
    table: "From the price table",
    tableAndHall: "From the price table, and the hall’s standard where the table has no price",
    draft: "Standard, set in this draft",
    later: "Standard, from a later day",
    former: "An earlier standard, kept",
    own: "The showing’s own prices, kept",
  },
  /** @param {string} band */
  namedBand: (band) => `Band “${band}”`,
  /** @param {string} band */
  rememberedBand: (band) => `Band “${band}”, saved in this browser`,
  /** @param {string} opening */
  standardOf: (opening) => `Standard, from ${opening}`,
  sellsAt: "What fans will pay",
  noPrices: "No prices",
  newStandard: "Standard prices from now on",
  purposeHints: {
    new_standard:
      "For a rise or a cut. Rows without a band get the table’s prices, as do later showings and the next opening. Halls and showings that the file does not list stay as they are.",
    one_off_prices:
      "For a special event. The table must price every category, and only its ticket types are sold. The hall’s standard stays.",
    bands_only:
      "Rows without a band get the hall’s standard, which stays. Bands apply only in halls that have the table’s standard prices.",
  },
  purposeMissing: "First choose what the price table is for.",
  outdatedTable: "No hall has the table’s standard prices, so the table may be out of date (hall → table).",
  mixedStandards:
    "Halls with different standard prices would get the same ones, so a premium hall would lose its surcharge. Give that hall its own rows in a Hall column of the price table.",
  /** @param {string} band @param {string} similar */
  mistypedBand: (band, similar) =>
    `The band “${band}” lacks prices that the unused band “${similar}” has, so the standard prices apply. Check the band’s spelling in the price table.`,
  /** @type {Record<string, string | undefined>} */
  priceConfirmations: {
    "mixed-standards": "Give all these halls the same prices",
    "outdated-table": "Keep the halls’ standard prices",
    "mistyped-band": "These are two different bands",
    "outdated-band": "Sell at the band’s prices as shown",
    "lower-prices": "Sell at the lower prices",
    "uncertain-prices": "Sell at the standard prices",
  },
  pricesAreRight: "These prices are right",
  pricesUnconfirmed: "First correct or confirm each warning about prices.",
  /** @param {string} showings */
  uncertainPrices: (showings) => `Check the prices of ${showings}.`,
  /** @param {string} standard @param {string} usual */
  unusedStandard: (standard, usual) =>
    `The standard is ${standard}, but no showing of the hall’s last week has it. Most have ${usual}.`,
  saveHalls: "Save prices and blocked seats",
  hallsSaved: "Saved.",

  blockedSeats: "Blocked seats",
  hallInUse: "These showings already use the hall:",
  /** @param {string} count */
  overlapsTitle: (count) => `Showings overlap and sell the same seats (${count}).`,
  overlapsUnchecked: "Overlapping showings can't be checked right now.",
  overlapsRemedy: "Reschedule or cancel one of each pair.",
  saving: "Saving…",
  laterStandard: "Standard prices from a later day",
  blockEffects: {
    lasting: "Out of service, blocked in new showings",
    layout: "Blocked in the seating plan",
    released: "Released by staff, on sale in new showings",
  },
};
