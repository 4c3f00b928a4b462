// @ts-check
// The English messages of the errors and questions that only schedule files have.

export const en = {
  /** Message templates, keyed by error cause. `{0}` is replaced by the error's first value. */
  causes: {
    "not-a-schedule": "no showings were found. Each needs a row under the headings Film, Hall, Date and Start.",
    "too-many-showings": "this makes {0} showings, but an opening has at most {1}. Put the rest into another one.",
    "missing-schedule-column": "no column is headed as the {0}. Add one, or choose it if it is listed here.",
    "unknown-schedule-column": "what is in the column “{0}”, such as “{1}”? It may change what is sold.",
    "empty-schedule-cell": "the cell under “{0}” is empty. Fill it in, or confirm what empty cells mean.",
    "heading-between-rows": "this row has empty cells under the heading in line {0}. Fill them in.",
    "bad-name": "“{0}” is not a valid name. Use up to {1} characters on one line.",
    "unknown-language": "the language of “{0}” is unclear. Head its column “English title” or “Korean title”.",
    "bad-date": "“{0}” is not a date. Write it like 2027-03-02.",
    "bad-time": "“{0}” is not a time. Write it like 19:30, 7:30 PM or 25:10, with a row for each showing.",
    "bad-running-time": "“{0}” is not a running time. Write the minutes, like 120.",
    contradiction: "“{0}” and “{1}” contradict each other. Correct one of them.",
    "wrong-weekday": "{0} is not on the weekday in this row. Correct the date or the weekday.",
    "which-year": "“{0}” has no year. In which year is the first date?",
    "which-date-order": "which day is “{0}”?",
    "which-night": "“{0}” follows later showings of the same date. On which day is it?",
    "morning-or-evening": "“{0}” can be morning or evening. Write it like 07:30, 19:30 or 7:30 PM.",
    "end-before-start": "the end “{0}” is not after the start “{1}”.",
    "skipped-time": "{0} does not exist, because the clocks go forward. Correct the time.",
    "repeated-time": "{0} occurs twice, because the clocks go back. Which one is meant?",
    "no-time-zone": "this hall’s time zone is not known. Which one are the file’s times in?",
    "unknown-hall": "this opening has no hall “{0}”. Add it below, or use one of these: {1}",
    "ambiguous-hall": "several halls are called “{0}”. Add a Venue column, or write one of these instead: {1}",
    "unpriced-band": "a price for the band “{0}” is missing or unclear. Enter it below.",
    "unpriced-hall": "“{0}” has seats without a price.",
    "showing-twice": "line {0} has the same hall and start. Remove or correct one of them.",
    overlap: "this showing overlaps the one in line {0}, in the same hall.",
    "overlap-with-existing":
      "this showing overlaps “{0}” at {1}, which is not in the file. Move or remove one of them.",
    "sold-showing": "this row changes the film or the start of “{0}” at {1}. Seats booked or held: {2}.",
  },
  /** @type {Record<string, string | undefined>} */
  roles: { film: "film", hall: "hall", date: "date", start: "start time" },
  /** @type {Record<string, string | undefined>} */
  columnAnswers: {
    ignore: "Ignore it",
    band: "Price band",
    venue: "Venue",
    end: "End time",
    "translated-title": "Translated title",
  },
  /** @type {Record<string, string | undefined>} */
  answers: {
    repeat: "Empty cells repeat the one above",
    "repeat-with-band": "Also repeat the price band",
    first: "Before the clocks go back",
    second: "After the clocks go back",
    keep: "Leave all showings with bookings as they are",
    change: "Change them all, with their bookings",
  },
};
