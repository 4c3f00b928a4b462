// @ts-check
// The English messages of the shared form fields and dialogs.

export const en = {
  optionalReason: "Reason (optional)",
  close: "Close",

  englishTitle: "Title in English",
  koreanTitle: "Title in Korean",
  /** @param {string} time */
  skippedTime: (time) => `${time} does not exist that night, because the clocks go forward.`,
  firstOccurrence: "the first",
  secondOccurrence: "the second",
  /** @param {string} time */
  repeatedTime: (time) => `${time} occurs twice that night, because the clocks go back. Which one?`,
  /** @param {string} time */
  clockChangeNote: (time) => `The clocks change before then. This is ${time} after the change.`,
  /** @param {string} file @param {number} megabytes */
  fileTooLarge: (file, megabytes) => `${file} is larger than ${megabytes} MB.`,

  timeSkipped: "This time does not exist, because the clocks go forward.",
  timeRepeated: "This time occurs twice; the first is used.",
  venue: "Venue (optional)",
  region: "City or region (optional)",
  title: "Title",

  loggedNote: "Stays in the log permanently, and auditors can see it. Do not enter names or contact details.",
};
