// @ts-check
// The English messages of the seating plan editor and import.

export const en = {
  noneOfThem: "None of them",
  usePrices: "Use these prices",
  defaultType: "Default ticket type",
  /** @param {string} column */
  columnHasBands: (column) => `Column ${column} names price bands`,
  tryPriceTemplate: "If this table cannot be read, download the prices as a template and fill it in.",
  useAsBands: "Use all as price bands",
  skipHidden: "Skip hidden cells",
  readHidden: "Read hidden cells too",
  changesNothing: "It changes nothing",
  areTicketTypes: "Yes, and so are all other lines",
  skipLine: "No, skip this line",
  allCategories: "All categories",
  ignoreOtherNotes: "Ignore all these notes",
  /** The answers offered when the import asks what a note, word or colour in a hall's file means.
   * @type {Record<string, string | undefined>} */
  meanings: {
    blocked: "Not for sale",
    wheelchair: "Wheelchair space",
    companion: "Companion seat",
    "restricted-view": "Restricted view",
    house: "House seat",
    seat: "Ordinary seat",
    category: "Price category",
    gap: "Not a seat",
  },
  /** The answers offered when the import asks what an unknown column means.
   * @type {Record<string, string | undefined>} */
  columnUses: {
    blocked: "Yes means not for sale",
    available: "Yes means for sale",
    wheelchair: "Wheelchair spaces",
    companion: "Companion seats",
    "restricted-view": "Restricted view",
    house: "House seats",
    category: "Price categories",
    section: "Sections",
    floor: "Floors",
    to: "Last seat of a range",
    id: "Seat ids",
    notes: "Notes",
    ignore: "Ignore the column",
    band_columns: "Price bands",
    type_column: "Ticket types",
    ignore_columns: "Ignore the column",
  },
  /** @param {string} seats */
  unmatchedBlock: (seats) =>
    `The new layout lacks these blocked seats: ${seats}. If they were renamed, block them again.`,
  /** @param {string} bands */
  bandsNotInPlan: (bands) =>
    `The table has price bands (${bands}), but a hall has only standard prices. Bands apply when you import a schedule.`,
  useStandardPrices: "Use the standard prices",
  /** @param {number} line */
  atLine: (line) => `, line ${line}`,
  /** @param {string} count */
  moreErrors: (count) => `and ${count} more`,
  chooseAgain: "Choose again",
  /** @param {string} file @param {string} encoding @param {string} names */
  readAs: (file, encoding, names) =>
    `${file} was read as ${encoding}. If these names look wrong, choose another encoding: ${names}`,
  encoding: "Encoding",
  encodings: {
    "EUC-KR": "Korean (EUC-KR, CP949)",
    Shift_JIS: "Japanese (Shift_JIS, CP932)",
    GBK: "Simplified Chinese (GBK)",
    Big5: "Traditional Chinese (Big5)",
    "windows-1252": "Western European (windows-1252)",
    "windows-1250": "Central European (windows-1250)",
    "windows-1251": "Cyrillic (windows-1251)",
  },
  namesAreRight: "The names are right",
  /** @param {number} count @param {string} list */
  ignoredLines: (count, list) => `${count > 1 ? "lines" : "line"} ${list}`,
  /** @param {number} count @param {string} list */
  ignoredColumns: (count, list) => `${count > 1 ? "columns" : "column"} ${list}`,
  /** The answers offered when the import asks for the unit of the amounts. Empty, because English uses the API's
   * labels.
   * @type {Record<string, string | undefined>} */
  amountUnits: {},

  standardCategory: "Standard",
  /** @param {string} name */
  unknownRowOrSeat: (name) => `This hall has no row or seat ${name}`,
  /** @param {number} max */
  rowLimit: (max) => `A hall has 1 to ${max} rows`,
  /** @param {number} max */
  seatLimit: (max) => `A row has 1 to ${max} seats`,
  noSeatsLeft: "The hall has no seats left",
  /** @param {string} seat */
  invalidAisle: (seat) => `There can be no aisle after seat ${seat}`,
  /** @param {string} row */
  unknownRow: (row) => `This hall has no row ${row}`,
  hallNameMissing: "The hall needs a name",
  duplicateCategory: "Each category needs its own name",
  /** @param {string} category */
  emptyCategory: (category) => `The category ${category} has no seats`,
  notForSaleReason: "not for sale",
  /** @param {string} seat */
  conflictingSeatKinds: (seat) => `${seat} has two seat types`,

  wheelchairSpaces: "Wheelchair spaces",
  companionSeats: "Companion seats",
  restrictedView: "Restricted view",
  houseSeats: "House seats",
  notForSale: "Not for sale",
  seats: "Seats",
  categories: "Categories",

  planFile: "Seating plan (CSV, xlsx or pretix JSON)",
  priceFile: "Price table (optional)",
  priceFileCurrency: "Price table currency",
  /** @param {string} file */
  fileNeedsAnswer: (file) => `There is a question about ${file}.`,
};
