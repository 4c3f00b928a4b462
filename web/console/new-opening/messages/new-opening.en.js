// @ts-check
// The English messages of the new opening wizard.

export const en = {
  standardSeat: "Standard",
  /** @param {string} seat */
  unknownSeat: (seat) => `This hall has no seat ${seat}.`,
  notForSale: "not for sale",
  specialSeats: "Special seats",
  seatKind: "Seat type",
  applySeatKind: "Apply",
  remove: "Remove",
  source: "Source",
  ignored: "Ignored",
  /** @param {string} file */
  fixFile: (file) => `Correct ${file} and upload it again.`,
  venue: "Venue (optional)",
  region: "City or region (optional)",
  addShowing: "Add a showing",
  removeHall: "Remove this hall",
  waitingRoomOnly: "No seats: only a waiting room for another site",
  changeLayout: "Choose another layout",
  noLayout: "no layout",
  hallsTitle: "Halls and showings",
  createHall: "Create a hall",
  uploadHall: "Or upload a seat list or grid (CSV, xlsx) or a pretix plan",

  examplePrefix: "e.g. ",
  lettersWithoutIO: "A, B, C without I and O",
  defaultCategory: "Default category",
  category: "Category",
  categorySeats: "Rows or seats",
  hallName: "Hall name",
  rows: "Rows",
  seatsPerRow: "Seats per row",
  rowNames: "Row names",
  aislesAfterSeats: "Aisles after seats",
  aislesBehindRows: "Aisles behind rows",
  gaps: "Gaps without a seat",
  addCategory: "Add a category",
  numberingOptions: "Numbering and other special seats",
  skipGaps: "Number the seats without counting gaps",

  /** @param {string} parts */
  ignoredParts: (parts) => `Ignored in the price table: ${parts}`,
  discardTable: "Continue without this table",
  noCategory: "No category",
  chooseCurrency: "Choose a currency",
  /** @param {string} seats */
  individuallyPriced: (seats) => `Individually priced: ${seats}`,
  resetSeatPrices: "Reset to category prices",
  price: "Price",
  parsedPrice: "Read as",
  seats: "Seats",
  potentialRevenue: "Gross potential",
  currency: "Currency",
  uploadPrices: "Type prices below, or upload a price table (CSV or xlsx: category or seat, amount)",
  /** @param {string} halls */
  hallsWithPrices: (halls) => `These prices apply to ${halls}`,
  /** @param {string} halls */
  shareWithAll: (halls) => `Use these prices for all ${halls}`,
  noPricesNeeded: "A waiting room needs no prices",
  pricesTitle: "Ticket prices",
  pricesNeedHall: "Add a hall before setting prices",

  protectiveRules: "Bots, resellers and returned seats",
  moreRules: "More rules",
  rulesTitle: "Sales rules",

  /** @param {string} file */
  fileNeedsAnswer: (file) => `There is a question about ${file}`,
  /** @param {string} file */
  fileHasError: (file) => `${file} has an error`,
  /** @param {string} file */
  tableUnreadable: (file) => `${file} could not be read`,
  /** @param {string} hall */
  currencyMissing: (hall) => `${hall} needs a currency`,
  /** @param {string} hall */
  priceMissing: (hall) => `A price in ${hall} is missing or unclear`,
  /** @param {number} min @param {number} max @param {string} label */
  outOfRange: (min, max, label) => `From ${min} to ${max} ${label}`,
  titleMissing: "Enter a title",
  shortNameInvalid: "Enter a short name using a to z, 0 to 9 and hyphens",
  /** @param {string} name */
  shortNameTaken: (name) => `The short name ${name} is taken`,
  shortNameReserved: "Short names that start with rehearsal- are reserved for load tests",
  posterInvalid: "The poster URL must start with https://",
  saleTimesMissing: "Enter when the sale opens and ends",
  endsBeforeOpening: "The sale would end before it opens",
  endPassed: "The end of the sale has passed",
  queueCloseInvalid: "The queue must close during the sale",
  beaconNeedsFutureOpening: "With a beacon, tickets must open in the future",
  endsBeforeDraw: "The sale would end before the beacon's draw",
  hallMissing: "Add a hall",
  showingTimeMissing: "Enter a start time for every showing",
  showingEndsEarly: "A showing must end after it starts",
  showingBeforeSale: "A showing is over before the sale opens",
  /** @param {string} hall */
  layoutMissing: (hall) => `${hall} needs a seat layout`,
  /** @param {string} first @param {string} second */
  showingsOverlap: (first, second) => `Two showings overlap: ${first} and ${second}`,
  /** @param {string} hall */
  hallUnpriced: (hall) => `${hall} has no prices. Enter 0 if its seats are free`,
  noIssuer:
    "Nobody could join as a member, because your administrator has not connected a member sign-in. Let anyone join, or ask them",
  warnIssuerUnknown: "The console could not check that a member sign-in is connected, which “members only” needs.",
  /** @param {string} halls */
  shopPricesText: (halls) => `No prices in ${halls}. Enter them under Prices, unless your shop states every amount.`,
  shopPricesTitle: "Publish without prices?",
  shopSetsPrices: "My shop sets all prices",
  /** @param {string} first @param {string} second */
  warnMayOverlap: (first, second) =>
    `Two showings start less than an hour apart and may overlap: ${first} and ${second}. Enter an end time to be sure.`,
  /** @param {string} seats @param {string} films */
  warnLimitSpansFilms: (seats, films) =>
    `The limit of ${seats} per person counts the ${films} films together, so a family that books ${seats} for one film cannot book a second one. You can raise it under Rules.`,
  warnNoAddressLimit: "There is no limit per address, so one bot can take any number of queue tickets.",
  warnNoDestination:
    "No seats are sold here, and your administrator has not set a site to send admitted visitors to. Publish only if your site is behind usher's gate or admits visitors itself.",
  warnNoPaymentPage:
    "Fans cannot pay: online payment is on, but your administrator has not set up a payment page. Publish only if your own site sells the seats.",
  warnPayAtVenue: "Fans book without paying online. Collect the money at the venue.",

  /** @param {string} cause In English */
  invalidJson: (cause) => `This is not valid JSON: ${cause}`,
  /** @param {string} path @param {string} cause In English */
  jsonField: (path, cause) => `(${path}: ${cause})`,
  jsonTitle: "For developers: create an opening from JSON",
  jsonId: "ID (not used before)",
  jsonBody: "Title, times, rules, halls and showings",
  jsonFile: "Or a JSON file",
  publish: "Publish",
  detailsTitle: "Event details",
  shortName: "Short name, used in the link",
  poster: "Poster URL (optional)",
  useBeacon: "Draw with a public randomness beacon (drand)",
  withoutBeaconNote: "Without it, whoever holds the draw key can choose the winner.",
  withBeaconNote:
    "The draw takes place a minute after tickets open, and you cannot postpone the opening after you publish. Unless your administrator has set up automatic fetching, an operator must paste the beacon's value under Rules.",
  salePeriodTitle: "Sale period",
  timeZone: "Venue time zone",
  saleOpens: "Tickets open",
  saleEnds: "Sale ends",
  queueCloses: "Queue closes (optional)",
  opensImmediatelyNote: "That time has passed, so the sale opens as soon as you publish, first come, first served.",
  drawNote: "Being early in the lobby is no advantage: the order is drawn when tickets open.",
  waitingRoomSummary: "a waiting room without seats",
  /** @param {string} amount */
  potentialSummary: (amount) => `${amount} if all are sold`,
  withoutPrices: "without prices",
  timelineLobbyCloses: "The lobby closes.",
  timelineDraw: "The order is drawn, and the sale begins.",
  timelineSaleEnds: "The sale ends.",
  /** @param {string} halls */
  warnUncertainPrices: (halls) => `Check the prices of ${halls}.`,
  confirmPrices: "These prices are correct",
  nextOpening: "Start the next opening",
  /** @param {string} title @param {string} id */
  nextOpeningHint: (title, id) => `Makes a draft with the halls, rules and standard prices of “${title}” (${id}).`,
  blockedSeatsTitle: "Which seats stay blocked?",
  blockedSeatsHint:
    "Ticked seats are blocked in every showing of the next opening. The others go on sale. A seat that is out of service stays blocked until you put it on sale in all future showings.",
  /** @param {string} seats */
  sharedBlock: (seats) =>
    `${seats}. This hall is shared, so these seats may be blocked only because another showing sells them. In the next opening, they`,
  sharedBlockChoices: { sell: "go on sale", keep: "stay blocked in every showing" },
  sharingRemedy:
    "If the other showing’s sale has ended or it shares its hall, tick “Shares the hall” in the draft’s hall. Mark every seat that the other has sold, holds or still sells as “Not for sale”, even if it is out of service.",
  warningsTitle: "Check before you publish",
  unpayableTitle: "Publish a sale in which fans cannot pay?",
  cancel: "Cancel",
  publishAnyway: "Publish anyway",
  doubtfulPrefix: "Read the warnings first: ",
  /** @param {string} showings */
  timelineMoreShowings: (showings) => `Another ${showings} follow, the last one at this time.`,
  readyPrefix: "Ready: ",
  timelineNow: "on publishing",
  timelineListed: "The opening is listed publicly, and the lobby opens.",
  timelineOpensAtOnce: "The opening is listed publicly, and the sale begins: first come, first served.",
  /** @param {string} name */
  editableLater: (name) => `Times, rules and showings can still be changed afterwards; the short name ${name} can’t.`,
  beaconFixesTime: " The beacon fixes the time of the draw, so tickets cannot open later.",
  publishOpening: "Publish opening",
  stepDetails: "Event",
  stepSalePeriod: "Sale period",
  stepHalls: "Halls",
  onAnotherSite: "on another site",
  stepPrices: "Prices",
  stepRules: "Rules",
  /** @param {string} capacity */
  capacitySummary: (capacity) => `${capacity} at once`,
  /** @param {string} limit */
  seatLimitSummary: (limit) => `, up to ${limit} each`,
  stepReview: "Review",
  draftSummary: "draft saved in this browser",
  untitled: "Untitled",
  deleteDraftButton: "Delete…",
  /** @param {string} title */
  deleteDraftTitle: (title) => `Delete the draft “${title}”?`,
  keepDraft: "Keep draft",
  deleteDraft: "Delete draft",
  continueDraft: "Or continue a draft",
  changedInOtherTab: "This draft was changed in another tab. Check it, and repeat your last change.",
  storageFull: "This browser has no space left to save the draft.",
  incompleteTitle: "Not ready to publish",
  nextPrefix: "Next: ",

  /** @param {string} sent @param {string} total */
  publishingProgress: (sent, total) => `Adding halls: ${sent} of ${total}. Keep this page open.`,
  /** @param {string} cause */
  partlyPublished: (cause) => `The opening is only partly published. ${cause} Publish it again to add the rest.`,

  blockScopes: { lasting: "out of service", layout: "in the seating plan", released: "released since" },
  /** @param {string} hall @param {string} opening @param {string} prices */
  originRepriced: (hall, opening, prices) => `${hall} has new standard prices in ${opening}: ${prices}.`,
  /** @param {string} hall @param {string} opening @param {string} seats */
  originBlocked: (hall, opening, seats) => `${hall} has newly blocked seats in ${opening}: ${seats}.`,
  /** @param {string} hall @param {string} opening @param {string} seats */
  originReleased: (hall, opening, seats) => `${hall} has seats on sale again in ${opening}: ${seats}.`,
  /** @param {string} halls @param {string} opening */
  originUnchecked: (halls, opening) =>
    `The prices and blocked seats of ${halls} could not be compared with ${opening}.`,
  adoptChange: "Apply to this draft",
  /** @param {number} count */
  adoptAllChanges: (count) => `Apply all ${count} changes to this draft`,
  ignoreChange: "Leave the draft as it is",
  decideChanges: "Not published yet. First go through the warnings about the earlier opening.",
  sharesHall: "Shares the hall: another opening may sell the seats that are not for sale here, at the same time",
  /** @param {string} hall @param {string} day @param {string} prices */
  laterPrices: (hall, day, prices) => `${hall} has other standard prices from ${day}: ${prices}`,
  laterPricesForAll: "All of this draft’s showings are from that day, so the standard prices below apply to none.",
  /** @param {string} showings */
  laterPricesFor: (showings) => `From that day, the standard prices below do not apply (${showings}).`,
  editLaterPrices: "Edit the prices from that day",
  keepLaterPrices: "Use the prices below only before that day",
  removeLaterPrices: "Use the prices below from that day too",
  /** @param {string} hall */
  laterPricesUndecided: (hall) => `Choose which standard prices apply in ${hall}`,
  /** @param {string} hall @param {string} band */
  bandAcrossChange: (hall, band) =>
    `${hall}: the band “${band}” costs the same before and after the standard prices change. If it should not, give the showings on one side another band.`,
};
