// @ts-check
// The English messages about a change to all future showings that is under way, or was interrupted.

export const en = {
  keepOpen: "Keep this page open.",
  /** @param {string} seats @param {string} reason @param {string} showing */
  unfinished: (seats, reason, showing) =>
    `${seats}: blocked in some future showings (“${reason}”), but on sale in others. The next is ${showing}.`,
  unfinishedAdvice: "If a change to all future showings was interrupted, finish it here.",
  finishBlocking: "Block in the rest…",
  finishFreeing: "Put on sale in the rest…",
  dismiss: "This is intended",
};
