// @ts-check
// Finds the prices and blocked seats that staff have changed in an earlier opening since a draft copied its halls.

import { ignoreApiError } from "../shell/api-client.js";
import { detailsOf, editablePrices } from "./draft.js";
import { hallName, placeOf } from "./draft-names.js";
import { isSameName } from "../hall/same-hall.js";
import { bandPrices } from "./hall-prices.js";
import { setBand, sheetOf } from "../prices/price-sheets.js";
import { allAmounts, changedAmounts, hasSameAmounts } from "../prices/price-texts.js";
import {
  blockText,
  blockedSeats,
  blocksIn,
  filterSeats,
  hallFinder,
  inScope,
  isKept,
  statedHalls,
  unpublishedBlocks,
} from "../schedule/stated-halls.js";
import { formatDay } from "../schedule/programme-days.js";
import { mapInBatches } from "../widgets/batches.js";
import { groupBy } from "../widgets/group-by.js";
import { shortList } from "../widgets/long-lists.js";
import { button, html } from "../widgets/markup.js";
import { Fares } from "../../seats/fares.js";
import { messages } from "./messages/new-opening.messages.js";
import { messages as planMessages } from "../plans/messages/plans.messages.js";

/**
 * @import { DraftHall } from "./draft.js"
 * @import { Block, StatedHall } from "../schedule/stated-halls.js"
 */
/**
 * @typedef {NonNullable<DraftHall["origin"]>} Origin
 * @typedef {object} OriginChange
 * @property {string} text
 * @property {() => void} [adopt] Applies the change to the draft. Missing if there is nothing to apply
 * @property {() => void} [markSeen]
 * @property {boolean} [isRequired] Whether the server refuses a draft that ignores the change
 */

/** A draft from before 0.7.0 has only the hall's `source`, and the plan as it was copied.
 * @param {DraftHall} hall @returns {Origin | undefined} */
function originFromSource(hall) {
  const [opening, plan] = hall.source.split("/");
  // A hall that only shares another's layout has the same source, but an `origin` that is undefined.
  if (!plan || !hall.plan || "origin" in hall) return undefined;

  /** @type {StatedHall["standard"]} */
  const standard = { prices: hall.plan.details, source: "plan", former: [] };
  return {
    opening,
    hall: { plan, name: hallName(hall), venue: hall.venue, standard, blocks: unpublishedBlocks(hall.plan) },
  };
}

/** Gives the hall prices of its own. Its bands keep their amounts.
 * @param {DraftHall} hall @param {import("../prices/fares.js").Prices} prices */
export function setStandard(hall, prices) {
  const before = detailsOf(hall);
  const bands = Object.entries(bandPrices({ halls: [hall] })[hall.id]);
  Object.assign(hall, editablePrices(prices, sheetOf(hall).currency), {
    shared: undefined,
    bands: undefined,
    priceDoubt: undefined,
  });
  for (const [name, overrides] of bands) setBand(hall, name, new Fares(before, overrides).merged, prices);
}

/** @param {DraftHall} hall @param {Origin} origin @param {StatedHall} current @returns {OriginChange[]} */
function priceChanges(hall, origin, { standard }) {
  if (origin.withoutPrices) return [];

  const differences = changedAmounts(detailsOf(hall), standard.prices);
  if (differences.length === 0 || hasSameAmounts(origin.hall.standard.prices, standard.prices)) return [];
  return [
    {
      text: messages.originRepriced(placeOf(hall), origin.opening, shortList(differences)),
      adopt: () => setStandard(hall, standard.prices),
      markSeen: () => Object.assign(origin.hall.standard, { prices: standard.prices }),
    },
  ];
}

/** @param {DraftHall} hall @param {Origin} origin @param {StatedHall} current @returns {OriginChange[]} */
function laterPriceChanges(hall, { opening, hall: seen, withoutPrices }, { standard: { later = [] } }) {
  const isNew = (/** @type {(typeof later)[number]} */ { from, prices }) =>
    !seen.standard.later?.some((known) => known.from === from && hasSameAmounts(known.prices, prices));
  /** @type {(list: typeof later | undefined, change: (typeof later)[number]) => typeof later} */
  const including = (list = [], change) =>
    [...list.filter(({ from }) => from !== change.from), change].sort((a, b) => a.from.localeCompare(b.from));

  return (withoutPrices ? [] : later.filter(isNew)).map((change) => ({
    text: messages.originRepriced(
      placeOf(hall),
      opening,
      `${formatDay(change.from)}, ${shortList(allAmounts(change.prices))}`,
    ),
    adopt: () => Object.assign(hall, { laterPrices: including(hall.laterPrices, change) }),
    markSeen: () => Object.assign(seen.standard, { later: including(seen.standard.later, change) }),
  }));
}

/** @param {DraftHall} hall @param {Origin} origin @param {StatedHall} current @returns {OriginChange[]} */
function blockChanges(hall, { opening, hall: seen }, current) {
  if (!hall.plan || hall.faults.length > 0) return [];
  const { plan } = hall;
  plan.details = { blocked: {}, ...plan.details };
  hall.outOfService ??= {};

  /** @param {Block["scope"]} scope @param {Record<string, string>} own The draft's seats of that scope */
  function changesIn(scope, own) {
    const { matched, unmatched } = blocksIn(plan, inScope(current.blocks, scope));
    const known = { ...blockedSeats(inScope(seen.blocks, scope)), ...own };
    const stillBlocked = blockedSeats(blocksIn(plan, current.blocks.filter(isKept)).matched);
    const added = filterSeats(matched, (seat) => !Object.hasOwn(known, seat));
    const released = filterSeats(
      inScope(seen.blocks, scope),
      (seat) => Object.hasOwn(own, seat) && !Object.hasOwn(stillBlocked, seat),
    );

    return [
      ...added.map((block) => ({
        text: messages.originBlocked(placeOf(hall), opening, `${blockText(block)}, ${messages.blockScopes[scope]}`),
        adopt: () => Object.assign(own, blockedSeats([block])),
        markSeen: () => seen.blocks.push(block),
      })),
      ...released.map((block) => ({
        text: messages.originReleased(placeOf(hall), opening, blockText(block)),
        adopt: () => block.seats.forEach(({ seat }) => delete own[seat]),
        isRequired: scope === "lasting",
        markSeen() {
          seen.blocks = filterSeats(seen.blocks, (id) => block.seats.every(({ seat }) => seat !== id));
        },
      })),
      ...unmatched.map((block) => ({ text: `${placeOf(hall)}: ${planMessages.unmatchedBlock(blockText(block))}` })),
    ];
  }
  return [...changesIn("lasting", hall.outOfService), ...changesIn("layout", plan.details.blocked)];
}

/** @param {import("../shell/shell.js").Shell} shell @param {import("./draft.js").Draft} draft */
export async function findOriginChanges(shell, { halls }) {
  for (const hall of halls) hall.origin ??= originFromSource(hall);
  const copies = halls.flatMap((hall) => (hall.origin ? { hall, origin: hall.origin } : []));

  const byOpening = [...groupBy(copies, ({ origin }) => origin.opening)];
  const listed = await mapInBatches(byOpening, ([opening]) =>
    statedHalls(shell.list.client(opening)).catch(ignoreApiError),
  );

  /** @type {OriginChange[]} */
  const changes = [];
  for (const [index, [opening, ofOpening]] of byOpening.entries()) {
    const findHall = hallFinder(listed[index] ?? []);
    const unchecked = [];
    for (const { hall, origin } of ofOpening) {
      const current = findHall(origin.hall);
      if (!current) unchecked.push(placeOf(hall));
      else if (isSameName(current.name, origin.hall.name))
        changes.push(...[priceChanges, laterPriceChanges, blockChanges].flatMap((find) => find(hall, origin, current)));
    }
    if (unchecked.length > 0) changes.push({ text: messages.originUnchecked(shortList(unchecked), opening) });
  }
  return changes;
}

/** @param {import("./draft.js").StepContext} context @param {OriginChange[]} changes @param {boolean} isAdopted */
function decide(context, changes, isAdopted) {
  for (const change of changes) {
    if (isAdopted) change.adopt?.();
    change.markSeen?.();
  }

  context.originChanges = context.originChanges.filter((change) => !changes.includes(change));
  context.again();
}

/** Lists the changes, each with the buttons that decide it. A national onsale can have one from every venue, so a
 * button applies them all.
 * @param {import("./draft.js").StepContext} context */
export function originChangeElements(context) {
  const elements = context.originChanges.map((change) =>
    html(
      "div",
      { "data-warning": "origin" },
      html("p", {}, html("b", {}, change.text)),
      change.adopt &&
        html(
          "p",
          { class: "acts offer" },
          button(messages.adoptChange, () => decide(context, [change], true), { name: "adopt-change" }),
          !change.isRequired &&
            button(messages.ignoreChange, () => decide(context, [change], false), { name: "ignore-change" }),
        ),
    ),
  );

  const adoptable = context.originChanges.filter(({ adopt }) => adopt);
  if (adoptable.length < 2) return elements;
  const adoptAll = () => decide(context, adoptable, true);
  return [...elements, button(messages.adoptAllChanges(adoptable.length), adoptAll, { name: "adopt-all" })];
}
