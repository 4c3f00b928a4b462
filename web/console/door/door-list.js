// @ts-check
// The guests of a showing, to tick off on paper.

import { seatsIn } from "./arrivals.js";
import { typeCounts } from "../prices/fares.js";
import { button, html, table } from "../widgets/markup.js";
import { counted, moment, placeNames, say, titled } from "../localization/localization.js";
import { byPosition } from "./seat-order.js";

/** @typedef {import("../shell/shell.js").Shell} Shell */

/** All bookings that fit, whatever pages they come in.
 * @param {Shell["desk"]} desk
 * @param {Shell["opening"]} opening
 * @param {Record<string, string>} filters
 * @returns {Promise<any[]>}
 */
export async function allBookings(desk, opening, filters) {
  const [all, asked] = [/** @type {any[]} */ ([]), new URLSearchParams(filters)];
  for (;;) {
    const { bookings, next } = await desk.read(`/v1/openings/${opening}/bookings?${asked}`);
    all.push(...bookings);
    if (next === null) return all;
    asked.set("cursor", next);
  }
}

/** On the same screen, as a door's key has no other. @param {Shell} shell @param {string} showing */
export const doorListLinks = (shell, showing) => [["seat", say("by seat", "좌석순")], ["reference", say("by reference", "예매 번호순")]]
  .map(([by, text]) => html("a", { class: "button", href: shell.link(shell.screen, { list: "doors", showing, by }) }, text));

/** By seat each seat has a line, as a booking's seats need not be side by side.
 * @param {Shell} shell
 * @param {any} showing
 * @param {boolean} bySeat
 */
export async function doorList(shell, showing, bySeat) {
  const bookings = await allBookings(shell.desk, shell.opening, { showing: showing.showing, state: "booked" });
  const all = bookings.flatMap(({ places }) => places);
  const [manyZones, types] = [new Set(all.map(({ zone }) => zone)).size > 1, await shell.ticketTypes({ showing: showing.showing, places: all })];
  const hasTypes = all.some((place) => place.ticket_type);
  const name = (/** @type {any} */ place) => `${manyZones ? place.zone : ""} ${placeNames([{ ...place, zone: "" }])}`.trim();
  /** @type {{called: string, entries: import("./arrivals.js").Entry[], places: import("../localization/localization.js").Place[]}[]} */
  const parties = bookings.map(({ reference, booking, places, check_ins: entries }) => ({ called: reference ?? booking, entries, places: places.toSorted(byPosition) }));
  const lines = bySeat
    ? parties.flatMap((party) => party.places.map((place) => ({ ...party, places: [place] }))).sort((a, b) => byPosition(a.places[0], b.places[0]))
    : parties.sort((a, b) => a.called.localeCompare(b.called, "en"));
  const rows = lines.map(({ called, entries, places }) => {
    const { length } = seatsIn(entries, places.map(({ seat }) => seat));
    const [box, seats] = [length === 0 ? "☐" : length === places.length ? "☑" : `${length}/${places.length}`, places.map(name).join(", ")];
    return [box, ...(bySeat ? [seats, called] : [called, seats]), ...(hasTypes ? [typeCounts(types, places)] : [])];
  });
  const heads = [say("Seats", "좌석"), say("Reference", "예매 번호")];
  const [now, count] = [moment(shell.now(), showing.time_zone), counted(bookings.length, "booking", "건")];
  return [
    html("p", { class: "soft" }, say(`${count}, as of ${now}`, `예매 ${count}, ${now} 기준`)),
    html("p", { class: "acts" }, button(say("Print", "인쇄"), () => print(), { class: "main", name: "print" }), doorListLinks(shell, showing.showing)),
    table(titled(showing), [say("In", "입장"), ...(bySeat ? heads : heads.toReversed()), ...(hasTypes ? [say("Ticket type", "권종")] : [])], rows, "rows ticks"),
  ];
}
