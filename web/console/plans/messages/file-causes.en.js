// @ts-check
// The English messages of the file import errors.

export const en = {
  /** Message templates, keyed by error cause. `{0}` is replaced by the error's first value. Other causes show the
   * API's own English message. The ones here replace messages that name a request field, or are too technical.
   * @type {Partial<Record<import("../file-causes.js").FileError["cause"], string>>} */
  causes: {
    "invalid-text":
      "this is not valid {0}. Choose another encoding, or save the file as UTF-8, in Excel as “CSV UTF-8”.",
    "json-not-unicode": "this JSON is neither UTF-8 nor UTF-16 with a byte order mark. Save the file as UTF-8.",
    "no-rows-for-hall": "no row applies to {0}. Add rows for it, or rows with empty Venue and Hall cells.",
    "no-standard-rows": "{0} has only bands. Add its standard prices, in rows without a band.",
    "no-currency": "choose the currency",
    "bad-name": "“{0}” is not a valid name. Use up to {1} characters on one line.",
    "ambiguous-amount": "which amount is {0}?",
    "prices-in-hall":
      "the column “{0}” has prices. Make each price a category, or ignore it here and add this file as the price table too",
    "which-hall-column": "which column has each seat’s {0}?",
  },
  /** @type {Record<string, string | undefined>} */
  columnRoles: {
    floor: "floor",
    section: "section",
    row: "row",
    seat: "number",
    id: "id",
    category: "price category",
    kind: "kind",
    wheelchair: "wheelchair mark",
    blocked: "blocked mark",
    x: "x coordinate",
    y: "y coordinate",
    to: "last number",
    available: "for-sale mark",
    companion: "companion mark",
    "restricted-view": "restricted view mark",
    house: "house seat mark",
    count: "count",
  },
};
