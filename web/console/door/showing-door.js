// @ts-check
// The door of one showing. Guests of any other showing are sent there.

/**
 * @import { Verdict } from "./check-ins.js"
 * @import { CodeClaims } from "./door-code.js"
 * @import { DoorRegisters, ShowingKey } from "./door-registers.js"
 * @import { DoorMode } from "./door.js"
 * @import { Credential } from "./offline-records.js"
 * @import { Shell, Showing } from "../shell/shell.js"
 * @import { VenueShowings } from "../shell/venue-showings.js"
 */

/** Less than the time between two refreshes, so that each one asks for changes. */
const LIST_INTERVAL_MS = 1_000;

/** @param {Shell} shell @param {DoorRegisters} registers @param {VenueShowings} venueShowings @param {Showing} showing
 * @returns {Promise<DoorMode>} */
export async function showingDoor(shell, registers, venueShowings, { showing, venue }) {
  const { opening } = shell;
  const register = await registers.open(opening, showing);
  await registers.programme.restore();

  /** The result for a ticket of another opening.
   * @param {ShowingKey} key @param {Credential} credential @param {CodeClaims | null} claims @returns {Promise<Verdict>} */
  async function redirect(key, credential, claims) {
    const booked = await registers.showingOf(key);
    if (!booked || shell.list.client(key.opening).status.rehearsal) return { outcome: "other-event" };

    const isReached = shell.reaches({ opening: key.opening, venue: booked.venue });
    const refusal = isReached && (await (await registers.open(key.opening, key.showing)).inquire(credential, claims));
    return refusal || { outcome: "elsewhere", booked };
  }

  return {
    venue: venue ?? "",
    admitting: [register],
    stored: [register],
    async catchUp() {
      // Until the other openings have been read, the stored ones are all that this device knows.
      if (venueShowings.openings.length > 1) await registers.programme.save(venueShowings.openings);
      await registers.catchUp(register.isListDue(LIST_INTERVAL_MS) || registers.areListsStale ? [register] : []);
    },
    async check(credential, claims, door) {
      if (claims && claims.opening !== opening) return redirect(claims, credential, claims);

      const verdict = await register.scan(credential, claims, door);
      if (verdict.outcome !== "unknown" || "code" in credential) return verdict;

      const found = await registers.search(credential.reference);
      if (!found) return { outcome: "unlisted" };
      const other = found.find((key) => key.opening !== opening);
      return other ? redirect(other, credential, claims) : verdict;
    },
  };
}
