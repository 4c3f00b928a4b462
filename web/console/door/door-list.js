// @ts-check
// A showing's printable guest list, for checking guests in on paper.

import { seatsIn as checkedInSeats } from "./arrivals.js";
import { typeCounts } from "../prices/fares.js";
import { button, html, table } from "../widgets/markup.js";
import {
  counted as formatCount,
  moment as formatDateTime,
  placeNames,
  say as localize,
  titled as localizedTitle,
} from "../localization/localization.js";
import { byPosition } from "./seat-order.js";

/** @typedef {import("../shell/shell.js").Shell} Shell */

/** Fetches all pages of the bookings that match `filters`.
 * @param {Shell["desk"]} api
 * @param {Shell["opening"]} opening
 * @param {Record<string, string>} filters
 * @returns {Promise<any[]>} */
export async function allBookings(api, opening, filters) {
  const [collected, params] = [/** @type {any[]} */ ([]), new URLSearchParams(filters)];
  for (;;) {
    const { bookings, next } = await api.read(`/v1/openings/${opening}/bookings?${params}`);
    collected.push(...bookings);
    if (next === null) return collected;
    params.set("cursor", next);
  }
}

/** Links to the printable lists. They stay on the current screen, because a door's key may access no other.
 * @param {Shell} shell @param {string} showing */
export const doorListLinks = (shell, showing) =>
  [
    ["seat", localize("by seat", "좌석순")],
    ["reference", localize("by reference", "예매 번호순")],
  ].map(([order, text]) =>
    html("a", { class: "button", href: shell.link(shell.screen, { list: "doors", showing, by: order }) }, text),
  );

/** Renders the guest list. When sorted by seat, each seat gets its own row, because a booking's seats need not be
 * adjacent.
 * @param {Shell} shell
 * @param {any} showing
 * @param {boolean} bySeat */
export async function doorList(shell, showing, bySeat) {
  const bookings = await allBookings(shell.desk, shell.opening, { showing: showing.showing, state: "booked" });
  const allPlaces = bookings.flatMap(({ places }) => places);
  const [manyZones, types] = [
    new Set(allPlaces.map(({ zone }) => zone)).size > 1,
    await shell.ticketTypes({ showing: showing.showing, places: allPlaces }),
  ];
  const hasTypes = allPlaces.some((place) => place.ticket_type);
  const seatName = (/** @type {any} */ place) =>
    `${manyZones ? place.zone : ""} ${placeNames([{ ...place, zone: "" }])}`.trim();
  /** @type {{called: string, entries: import("./arrivals.js").CheckIn[], places: import("../localization/localization.js").Place[]}[]} */
  const parties = bookings.map(({ reference, booking, places, check_ins: entries }) => ({
    called: reference ?? booking,
    entries,
    places: places.toSorted(byPosition),
  }));
  const entriesToPrint = bySeat
    ? parties
        .flatMap((party) => party.places.map((place) => ({ ...party, places: [place] })))
        .sort((a, b) => byPosition(a.places[0], b.places[0]))
    : parties.sort((a, b) => a.called.localeCompare(b.called, "en"));
  const rows = entriesToPrint.map(({ called: displayReference, entries, places }) => {
    const { length } = checkedInSeats(
      entries,
      places.map(({ seat }) => seat),
    );
    const [checkbox, seats] = [
      length === 0 ? "☐" : length === places.length ? "☑" : `${length}/${places.length}`,
      places.map(seatName).join(", "),
    ];
    return [
      checkbox,
      ...(bySeat ? [seats, displayReference] : [displayReference, seats]),
      ...(hasTypes ? [typeCounts(types, places)] : []),
    ];
  });
  const headers = [localize("Seats", "좌석"), localize("Reference", "예매 번호")];
  const [now, count] = [formatDateTime(shell.now(), showing.time_zone), formatCount(bookings.length, "booking", "건")];
  return [
    html("p", { class: "soft" }, localize(`${count}, as of ${now}`, `예매 ${count}, ${now} 기준`)),
    html(
      "p",
      { class: "acts" },
      button(localize("Print", "인쇄"), () => print(), { class: "main", name: "print" }),
      doorListLinks(shell, showing.showing),
    ),
    table(
      localizedTitle(showing),
      [
        localize("In", "입장"),
        ...(bySeat ? headers : headers.toReversed()),
        ...(hasTypes ? [localize("Ticket type", "권종")] : []),
      ],
      rows,
      "rows ticks",
    ),
  ];
}
