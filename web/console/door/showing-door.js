// @ts-check
// The door of one showing. Guests of any other showing are sent there.

/** @import { DoorMode } from "./door.js" */

/** Less than the time between two refreshes, so that each one asks for changes. */
const LIST_INTERVAL_MS = 1_000;

/** @param {import("../shell/shell.js").Shell} shell @param {import("./door-registers.js").DoorRegisters} registers
 * @param {import("../shell/shell.js").Showing} showing @returns {Promise<DoorMode>} */
export async function showingDoor(shell, registers, { showing, venue }) {
  const { opening } = shell;
  const register = await registers.open(opening, showing);
  return {
    venue: venue ?? "",
    admitting: [register],
    stored: [register],
    catchUp: () => registers.catchUp(register.isListDue(LIST_INTERVAL_MS) || registers.areListsStale ? [register] : []),
    async check(credential, claims, door) {
      if (!claims || claims.opening === opening) return register.scan(credential, claims, door);
      const booked = await registers.showingOf(claims);
      const isReal = booked && !shell.list.client(claims.opening).status.rehearsal;
      return isReal ? { outcome: "elsewhere", booked } : { outcome: "invalid" };
    },
  };
}
