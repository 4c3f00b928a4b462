// @ts-check
// A showing's printable guest list, for checking guests in on paper.

import { checkedInSeats } from "./arrivals.js";
import { typeCounts } from "../prices/fares.js";
import { button, html, table } from "../widgets/markup.js";
import { formatDateTime, money, placeNames, showingName } from "../localization/localization.js";
import { byPosition } from "./seat-order.js";
import { ratingText } from "../../shared/age-rating.js";
import { messages as showingMessages } from "../showings/messages/showings.messages.js";
import { messages } from "./messages/door.messages.js";
import { units } from "../localization/messages/units.messages.js";

/** @typedef {import("../shell/shell.js").Shell} Shell */

/** Fetches all pages of the bookings that match `filters`. `asOf` is the position of the last page.
 * @param {Shell["desk"]} api
 * @param {Shell["opening"]} opening
 * @param {Record<string, string>} filters
 * @returns {Promise<{bookings: any[], asOf: string}>} */
export async function readBookings(api, opening, filters) {
  const [collected, params] = [/** @type {any[]} */ ([]), new URLSearchParams(filters)];
  for (;;) {
    const { bookings, next, as_of: asOf } = await api.read(`/v1/openings/${opening}/bookings?${params}`);
    collected.push(...bookings);
    if (next === null) return { bookings: collected, asOf };
    params.set("cursor", next);
  }
}

/** Links to the printable lists. They stay on the current screen, because a door's key may access no other.
 * @param {Shell} shell @param {string} showing */
export const doorListLinks = (shell, showing) =>
  [
    ["seat", messages.bySeat],
    ["reference", messages.byReference],
  ].map(([order, text]) =>
    html("a", { class: "button", href: shell.link(shell.screen, { list: "doors", showing, by: order }) }, text),
  );

/** Renders the guest list. When sorted by seat, each seat gets its own row, because a booking's seats need not be
 * adjacent.
 * @param {Shell} shell
 * @param {any} showing
 * @param {boolean} bySeat */
export async function doorList(shell, showing, bySeat) {
  const { bookings } = await readBookings(shell.desk, shell.opening, { showing: showing.showing, state: "booked" });
  const allPlaces = bookings.flatMap(({ places }) => places);
  const [manyZones, types] = [
    new Set(allPlaces.map(({ zone }) => zone)).size > 1,
    await shell.ticketTypes({ showing: showing.showing, places: allPlaces }),
  ];
  const hasTypes = allPlaces.some((place) => place.ticket_type);
  const hasUnpaid = bookings.some(({ due }) => due);
  const seatName = (/** @type {any} */ place) =>
    `${manyZones ? place.zone : ""} ${placeNames([{ ...place, zone: "" }])}`.trim();
  /** @type {{called: string, due: string, entries: import("./arrivals.js").CheckIn[], places: import("../localization/localization.js").Place[]}[]} */
  const parties = bookings.map(({ reference, booking, places, check_ins: entries, due }) => ({
    called: reference ?? booking,
    due: due ? money(due) : "",
    entries,
    places: [...places].sort(byPosition),
  }));
  const entriesToPrint = bySeat
    ? parties
        .flatMap((party) => party.places.map((place) => ({ ...party, places: [place] })))
        .sort((a, b) => byPosition(a.places[0], b.places[0]))
    : parties.sort((a, b) => a.called.localeCompare(b.called, "en"));
  const rows = entriesToPrint.map(({ called: displayReference, due, entries, places }) => {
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
      ...(hasUnpaid ? [due] : []),
    ];
  });
  const headers = [messages.seats, messages.reference];
  const [now, count] = [formatDateTime(shell.now(), showing.time_zone), units.bookings(bookings.length)];
  return [
    html("p", { class: "rating" }, html("b", {}, ratingText(showingMessages, [showing]))),
    html("p", { class: "soft" }, messages.listSummary(count, now)),
    html(
      "p",
      { class: "acts" },
      button(messages.print, () => print(), { class: "main", name: "print" }),
      doorListLinks(shell, showing.showing),
    ),
    table(
      showingName(showing),
      [
        messages.checkedInColumn,
        ...(bySeat ? headers : [...headers].reverse()),
        ...(hasTypes ? [messages.ticketType] : []),
        ...(hasUnpaid ? [messages.dueColumn] : []),
      ],
      rows,
      "rows ticks",
    ),
  ];
}
