// @ts-check
// The door of one showing, and of those that share its hall and start. Guests of any other showing are sent there.

import { isSameHall } from "../hall/same-hall.js";

/**
 * @import { CheckInRegister, Verdict } from "./check-ins.js"
 * @import { CodeClaims } from "./door-code.js"
 * @import { DoorRegisters, ShowingKey } from "./door-registers.js"
 * @import { DoorMode } from "./door.js"
 * @import { Credential } from "./offline-records.js"
 * @import { Shell, Showing } from "../shell/shell.js"
 * @import { VenueShowings } from "../shell/venue-showings.js"
 */

/** Less than the time between two refreshes, so that each one asks for changes. */
const LIST_INTERVAL_MS = 1_000;

/** Whether two showings seat their guests together: one is sold again after its sale has ended, or they share the hall.
 * @param {Showing} a @param {Showing} b */
const isSameSitting = (a, b) =>
  [a, b].some((it) => it.sale_ended || it.shares_hall) &&
  !a.cancelled &&
  !b.cancelled &&
  isSameHall(a, b) &&
  Date.parse(a.starts_at) === Date.parse(b.starts_at);

/** @param {Shell} shell @param {DoorRegisters} registers @param {VenueShowings} venueShowings @param {Showing} initial
 * @returns {Promise<DoorMode>} */
export async function showingDoor(shell, registers, venueShowings, initial) {
  const { opening, selected } = shell;
  const register = await registers.open(opening, initial.showing);
  const restored = await registers.programme.restore();
  /** The registers of the other showings that this door admits. @type {CheckInRegister[]} */
  let companions = [];
  const admitted = () => [register, ...companions];

  /** @param {ShowingKey} key @param {Showing} booked */
  const isCompanion = (key, booked) =>
    (key.opening === opening
      ? key.showing !== initial.showing
      : !selected.status.rehearsal && !shell.list.client(key.opening).status.rehearsal) &&
    isSameSitting(register.details ?? initial, booked) &&
    shell.reaches({ opening: key.opening, venue: booked.venue });

  async function openCompanions() {
    const keys = [...new Set([selected, ...restored, ...venueShowings.openings])].flatMap((client) =>
      client.showings.flatMap((showing) => {
        const key = { opening: client.opening, showing: showing.showing };
        return isCompanion(key, showing) ? [key] : [];
      }),
    );
    companions = await Promise.all(keys.map((key) => registers.open(key.opening, key.showing)));
  }
  await openCompanions();

  /** The result for a ticket of another showing.
   * @param {ShowingKey} key @param {Credential} credential @param {CodeClaims | null} claims @param {string} door
   * @returns {Promise<Verdict>} */
  async function checkOther(key, credential, claims, door) {
    const booked = await registers.showingOf(key);
    if (booked && isCompanion(key, booked))
      return (await registers.open(key.opening, key.showing)).scan(credential, claims, door);
    if (!booked || shell.list.client(key.opening).status.rehearsal) return { outcome: "other-event" };

    const isReached = shell.reaches({ opening: key.opening, venue: booked.venue });
    const refusal = isReached && (await (await registers.open(key.opening, key.showing)).inquire(credential, claims));
    return refusal || { outcome: "elsewhere", booked };
  }

  return {
    venue: initial.venue ?? "",
    get admitting() {
      return admitted();
    },
    get stored() {
      return admitted();
    },
    async catchUp() {
      // Until the other openings have been read, the stored ones are all that this device knows.
      if (venueShowings.openings.length > 1) await registers.programme.save(venueShowings.openings);
      await openCompanions();
      await registers.catchUp(admitted().filter((it) => it.isListDue(LIST_INTERVAL_MS) || registers.areListsStale));
    },
    async check(credential, claims, door) {
      if (claims && claims.opening !== opening) return checkOther(claims, credential, claims, door);

      const verdict = await register.scan(credential, claims, door);
      const { outcome, booked } = verdict;
      if (outcome === "elsewhere" && booked && isCompanion({ opening, showing: booked.showing }, booked))
        return checkOther({ opening, showing: booked.showing }, credential, claims, door);
      if (!["unknown", "unlisted"].includes(outcome) || "code" in credential) return verdict;

      const listing = companions.find(({ list }) => list.find(credential.reference));
      if (listing) return listing.scan(credential, claims, door);
      if (outcome === "unlisted") return verdict;

      const found = await registers.search(credential.reference);
      if (!found) return { outcome: "unlisted" };
      const other = found.find((key) => key.opening !== opening);
      return other ? checkOther(other, credential, claims, door) : verdict;
    },
  };
}
