// @ts-check
// The English messages of the errors and questions that only schedule files have.

export const en = {
  /** Message templates, keyed by error cause. `{0}` is replaced by the error's first value. */
  causes: {
    "not-a-schedule": "no showings were found. Each needs a row under the headings Film, Hall, Date and Start.",
    "too-many-showings": "this makes {0} showings, but an opening has at most {1}. Put the rest into another one.",
    "showings-too-large": "the showings are larger than {0} MB with their names and prices. Import fewer at once.",
    "missing-schedule-column": "no column is headed as the {0}. Add one, or choose it if it is listed here.",
    "unknown-schedule-column": "what is in the column “{0}”, such as “{1}”? It may change what is sold.",
    "empty-schedule-cell": "the cell under “{0}” is empty. Fill it in, or confirm what empty cells mean.",
    "heading-between-rows": "this row has empty cells under the heading in line {0}. Fill them in.",
    "unsupported-layout": "the times under “{0}” cannot be assigned to a day, a hall and a start.",
    "skipped-note":
      "“{0}” is not a showing, but may change what is sold. Put it into the columns, or confirm that it changes nothing.",
    "unread-comment":
      "the comment “{0}” may change what is sold. Put it into the columns, or confirm that it changes nothing.",
    "date-between-rows": "“{0}” looks like the date of the rows below it. Put the dates into a Date column.",
    "which-hall": "the file has no hall column. Which hall are all its showings in?",
    "date-in-title": "the file has no date column. Are all its showings on “{0}”?",
    "one-end-for-several":
      "the end “{0}” cannot apply to several starts. Write ranges like 10:00~11:50, or give a running time.",
    "unknown-showing": "one of your answers is about a showing that has changed since. Choose again.",
    "unknown-language": "the language of “{0}” is unclear. Head its column “English title” or “Korean title”.",
    "ambiguous-film": "several films are called “{0}”. Give this one’s code under the heading Film code.",
    "unknown-film-code": "no film with the code “{0}” is known yet. Give its title under the heading Film.",
    "bad-date": "“{0}” is not a date. Write it like 2027-03-02.",
    "bad-time": "“{0}” is not a time. Write it like 19:30, 7:30 PM or 25:10, without a remark.",
    "bad-running-time": "“{0}” is not a running time. Write the minutes, like 120.",
    contradiction: "“{0}” and “{1}” contradict each other. Correct one of them.",
    "wrong-weekday": "{0} is not on the weekday in this row. Correct the date or the weekday.",
    "which-year": "“{0}” has no year. In which year is the first date?",
    "which-date-order": "which day is “{0}”?",
    "which-night": "“{0}” has a start after midnight. On which day is it? Write an afternoon start like 13:00.",
    "morning-or-evening": "“{0}” can be morning or evening. Write it like 07:30, 19:30 or 7:30 PM.",
    "end-before-start": "the end “{0}” is not after the start “{1}”.",
    "skipped-time": "{0} does not exist, because the clocks go forward. Correct the time.",
    "repeated-time": "{0} occurs twice, because the clocks go back. Which one is meant?",
    "no-time-zone": "this hall’s time zone is not known. Which one are the file’s times in?",
    "unknown-hall": "this opening has no hall “{0}”. Add it below, or use one of these: {1}",
    "ambiguous-hall":
      "several halls are called “{0}”. Name the venue in a Venue column, or write one of these instead: {1}",
    "unpriced-band": "a price for the band “{0}” is missing or unclear. Enter it below. Bands with prices: {1}",
    "unpriced-hall": "“{0}” has seats without a price: {1}. Give a price table below, with 0 for free seats.",
    "showing-twice": "line {0} has the same hall and start. Remove or correct one of them.",
    overlap: "this showing overlaps the one in line {0}, in the same hall.",
    "overlap-with-existing":
      "this showing overlaps “{0}” at {1}, which is not in the file. A showing without an end counts as an hour long.",
    "overlap-with-kept":
      "this showing overlaps “{0}” at {1}, which stays as it is. Move or cancel that one first, or skip this one. A showing without an end counts as an hour long.",
    "overlap-with-other-opening": "this showing overlaps “{0}” at {1}, which the opening “{2}” sells in the same hall.",
    "unknown-end":
      "“{0}” at {1} has no end, and may still be running when “{2}” starts at {3}, in the same hall. Give it an end or a running time.",
    "staff-changed": "staff have changed “{0}” at {1}, and this row would make it “{2}” at {3}.",
    "lost-film-details": "“{0}” at {1} would become “{2}”, and lose its film code, age rating or distributor.",
    "which-purpose": "the price table’s standard prices differ from those of {0}. Choose what the table is for.",
    "incomplete-table": "one-off prices must cover every seat, but the price table lacks these in {0}: {1}",
    "band-for-other-standard":
      "the band “{0}” was written for other standard prices than {1} has on {2}. In the price table, give this hall its own rows in a Hall column, or use the table for that day.",
    "sold-showing": "“{0}” at {1} would become “{3}” at {4}. Bookings: {5}.",
  },
  /** @type {Record<string, string | undefined>} */
  roles: { film: "film", hall: "hall", date: "date", start: "start time" },
  /** @type {Record<string, string | undefined>} */
  columnAnswers: {
    ignore: "Ignore it",
    band: "Price band",
    venue: "Venue",
    hall: "Hall",
    region: "Region",
    "film-code": "Film code",
    "age-rating": "Age rating",
    distributor: "Distributor",
    start: "More start times",
    end: "End time",
    "running-time": "Running time",
    format: "Format, added to the title",
    "translated-title": "Translated title",
  },
  /** @type {Record<string, string | undefined>} */
  answers: {
    repeat: "Empty cells repeat the one above",
    "repeat-with-band": "Also repeat the price band",
    first: "Before the clocks go back",
    second: "After the clocks go back",
  },
  /** The answers that are the same whatever their value, by request field. @type {Record<string, string | undefined>} */
  fieldAnswers: {
    skip_notes: "It changes nothing",
    only_date: "Yes, all on that day",
    keep_showings: "Skip this showing",
    shop_sets_prices: "My shop sets all prices",
    remove_omitted: "Remove the unsold showings that the file omits",
  },
};
