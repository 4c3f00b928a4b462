// @ts-check
// Describes the selected showing's hall and seats as plain data, reusing the objects that have not changed.

/** @import { Hall, Seat } from "../browser.js" */

export class SeatList {
  /** @type {Hall | null} */
  hall = null;
  /** @type {Seat[]} */
  seats = [];
  /** The price list from which `hall` and `seats` were built. They are rebuilt when the hall's price list is another
   * object, which means that the showing or a price has changed.
   * @type {unknown} */
  #fares;

  /**
   * @param {any} auditorium
   * @param {Set<string>} ownSeatIds
   * @param {Seat["obstacle"]} visitorObstacle Why the visitor cannot hold even a free seat.
   * @param {boolean} reservesWheelchairSpaces
   */
  update(auditorium, ownSeatIds, visitorObstacle, reservesWheelchairSpaces) {
    const { hall } = auditorium;
    if (hall?.fares !== this.#fares) {
      this.#fares = hall?.fares;
      this.hall = hall && describeHall(hall);
      this.seats = [];
    }
    if (!hall) return;
    const showingObstacle = visitorObstacle ?? (auditorium.setAside > 0 && auditorium.free === 0 ? "set-aside" : null);
    let hasChanged = false;
    const seats = hall.seats.map((/** @type {any} */ seat, /** @type {number} */ index) => {
      const reported = auditorium.stateOf(seat) ?? "blocked";
      const state = reported === "free" && !auditorium.isFree(seat) ? "blocked" : reported;
      const isMine = ownSeatIds.has(seat.id);
      const ifFree = showingObstacle ?? (reservesWheelchairSpaces && seat.kind === "wheelchair" ? "wheelchair" : null);
      const obstacle = state === "blocked" ? "blocked" : state !== "free" || isMine ? "taken" : ifFree;
      const known = this.seats[index];
      if (known && known.state === state && known.isMine === isMine && known.obstacle === obstacle) return known;
      hasChanged = true;
      return { ...(known ?? describeSeat(hall, seat)), state, isMine, obstacle, canHold: !obstacle };
    });
    if (hasChanged) this.seats = seats;
  }
}

/** @param {any} hall @returns {Hall} */
const describeHall = ({ name, drawn, pitch, front, categories, fares, areas }) => ({
  name,
  bounds: drawn,
  seatSize: pitch,
  front,
  categories: categories.map((/** @type {any} */ each) => ({ name: each.name, color: each.color, price: each.price })),
  ticketTypes: fares.types,
  areas,
});

/** @param {any} hall @param {any} seat */
function describeSeat(hall, seat) {
  const { id, label, row, number, x, y, kind, price } = seat;
  const category = hall.categories[seat.category].name;
  return { id, label, zone: row.zone, row: row.name, number, x, y, category, kind, price, fares: hall.offers(seat) };
}
