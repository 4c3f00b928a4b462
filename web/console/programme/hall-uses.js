// @ts-check
// A venue's halls in all its openings: where a new showing gets its layout, and which seats must stay off sale.

import { hallKey } from "../hall/same-hall.js";
import { withOverrides } from "../prices/fares.js";
import { changedAmounts } from "../prices/price-texts.js";
import { blocksIn, filterSeats, isKept, statedHalls } from "../schedule/stated-halls.js";

/**
 * @import { Block, StatedHall } from "../schedule/stated-halls.js"
 * @import { OpeningClient } from "../shell/opening-client.js"
 * @import { VenueShowings } from "../shell/venue-showings.js"
 *
 * @typedef {object} HallUse One plan of a hall in one opening
 * @property {OpeningClient} client
 * @property {StatedHall} stated
 * @property {number[]} starts Those of its showings that are not cancelled
 * @property {boolean} isPast Whether it has showings, and all of them are over
 *
 * @typedef {{name: string, uses: HallUse[]}} VenueHall
 */

/** @param {VenueHall} hall */
export const shownName = ({ name, uses }) => uses.find(({ stated }) => stated.hall_name)?.stated.hall_name ?? name;

/** Throws if an opening's halls cannot be read, because a missing block would put a broken seat on sale.
 * @param {VenueShowings} showings @returns {Promise<VenueHall[]>} */
export async function readVenueHalls(showings) {
  const [selected] = showings.openings;
  const scheduled = showings.here.filter(({ cancelled }) => !cancelled);

  /** @param {OpeningClient} client @returns {Promise<HallUse[]>} */
  async function usesIn(client) {
    const { opening } = client;
    // A plan that was uploaded under Rules has no venue until its first showing.
    const halls = (await statedHalls(client)).filter(({ venue, is_spare: isSpare }) =>
      isSpare ? client === selected : showings.isHere({ opening, venue }),
    );
    return halls.map((stated) => {
      const own = scheduled.filter((showing) => showing.opening === opening && showing.plan === stated.plan);
      const isPast = own.length > 0 && own.every((showing) => showings.isOver(showing));
      return { client, stated, starts: own.map((showing) => Date.parse(showing.starts_at)), isPast };
    });
  }

  const openings = showings.openings.filter(
    (client) => client === selected || showings.here.some(({ opening }) => opening === client.opening),
  );
  /** @type {VenueHall[]} */
  const halls = [];
  for (const use of (await Promise.all(openings.map(usesIn))).flat()) {
    const known = halls.find(({ name }) => hallKey(name) === hallKey(use.stated.name));
    if (known) known.uses.push(use);
    else halls.push({ name: use.stated.name, uses: [use] });
  }
  return halls.sort((a, b) => shownName(a).localeCompare(shownName(b), undefined, { numeric: true }));
}

/** The use whose layout a showing at `time` gets: its opening's own, or else the one with the nearest showing.
 * @param {VenueHall} hall @param {OpeningClient} opening @param {number} time */
export function layoutSource({ uses }, opening, time) {
  const distance = (/** @type {HallUse} */ { starts }) =>
    Math.min(Number.MAX_SAFE_INTEGER, ...starts.map((start) => Math.abs(start - time)));
  const own = uses.filter(({ client }) => client === opening);
  return [...(own.length > 0 ? own : uses)].sort((a, b) => distance(a) - distance(b))[0];
}

/**
 * The blocks that a new showing takes over from the venue's other openings, with the seat ids of `seating`. An opening
 * whose showings in the hall are over may predate a repair, so it counts only if it also gives the layout.
 * @param {VenueHall} hall @param {OpeningClient} opening The one that sells the showing @param {HallUse} source
 * @param {any} seating @returns {Block[]}
 */
export function blocksFromOtherOpenings({ uses }, opening, source, seating) {
  const others = uses.filter((use) => use.client !== opening && (use === source || !use.isPast));
  const kept = others.flatMap(({ stated }) => stated.blocks.filter(isKept));

  // What staff have decided about a seat in the showing's own opening comes first.
  const own = source.client === opening ? source.stated.blocks : [];
  const seen = new Set(own.flatMap(({ seats }) => seats.map(({ seat }) => seat)));
  return filterSeats(blocksIn({ seating }, kept).matched, (seat) => !seen.has(seat) && Boolean(seen.add(seat)));
}

/** Whether a showing's prices differ from the standard of its own hall.
 * @param {VenueHall[]} halls @param {import("../shell/venue-showings.js").VenueShowing} showing
 * @param {import("../prices/fares.js").PriceList} planPrices */
export function hasSpecialPrices(halls, { opening, plan, prices }, planPrices) {
  const own = halls.flatMap(({ uses }) => uses).find((it) => it.client.opening === opening && it.stated.plan === plan);
  const standard = withOverrides(planPrices, own?.stated.standard.prices);
  return changedAmounts(standard, withOverrides(planPrices, prices)).length > 0;
}
