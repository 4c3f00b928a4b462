// @ts-check
// Finds other seats for a choice that cannot be held.

import { alternative, isReserved } from "./choice.js";
import { isSpace } from "./wheelchair.js";

/** @typedef {{wanted: any[], instead?: any[] | null, isAsking?: boolean}} Clash */

/**
 * Sets `clash.instead` to seats that can replace `taken`, of which at least one is known not to be free.
 *
 * Ordinary seats are replaced on the device, which spares the writer a request whenever two visitors look at the same
 * seat. For wheelchair spaces and companion seats, the server's rules decide. It names an alternative only when it
 * refuses a hold, so this asks for one. Should the seats have come back in that instant, the visitor gets them.
 * @param {Clash} clash @param {any[]} taken @param {any} page The seat window's controller.
 */
export async function findAlternative(clash, taken, { auditorium, checkout }) {
  const { hall, showing, isFree } = auditorium;
  clash.instead = alternative(hall, taken, isFree);
  if (!taken.some(isReserved) || taken.every((seat) => isFree(seat)) || checkout.busy) return;

  clash.isAsking = true;
  await checkout.doing(
    () => checkout.take({ showing, seats: taken.map(({ id }) => id), wheelchair: clash.wanted.some(isSpace) }),
    (/** @type {any} */ { document }) => {
      clash.instead = document.alternative && hall.seatsOf(document.alternative);
      clash.isAsking = false;
      return true;
    },
  );
}
