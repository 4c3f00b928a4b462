// @ts-check
// The English messages about openings in which the signed-in key cannot change a seat.

export const en = {
  /** @param {string} openings */
  staysOnSale: (openings) => `Your key cannot change these openings, so the seats are not blocked there: ${openings}.`,
  /** @param {string} openings */
  staysBlocked: (openings) => `Your key cannot change these openings, so any blocks there stay: ${openings}.`,
  /** @param {string} ids */
  whoCan: (ids) =>
    `A box office or operator key that covers ${ids} can. Ask your box office or the head office to repeat this action.`,
  unchecked:
    "Your key covers only some openings, and the others can't be checked right now. If one of them uses this hall, ask your box office or the head office to repeat this action.",
};
