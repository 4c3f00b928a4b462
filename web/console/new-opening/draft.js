// @ts-check
// The draft of an unpublished opening: its data, its validation, and the request that publishes it.

import { amountTexts, parsePrice } from "../prices/amounts.js";
import { beaconAfter } from "../rules/beacon.js";
import { isForMembers, overlapText } from "./draft-checks.js";
import { canShare, hallFacts, withFacts } from "./draft-facts.js";
import {
  displayTitle,
  editableTitles,
  hallName,
  placeOf,
  showingFilms,
  showingLabel,
  showingTimes,
  showingZones,
  titleProperties,
} from "./draft-names.js";
import { needsAnswer } from "../plans/file-errors.js";
import { groupBy } from "../widgets/group-by.js";
import { buildPlan } from "../plans/hall-layout.js";
import { bandPrices, detailsOf, priceErrors, seatsOf } from "./hall-prices.js";
import { laterPriceErrors } from "./later-prices.js";
import { phaseErrors, phasesOf } from "../rules/phases.js";
import { withoutInactiveRules, policyErrors } from "../rules/policy.js";
import { findBand, sheetOf } from "../prices/price-sheets.js";
import { allRules, offValue } from "../rules/rule-meanings.js";
import { number } from "../localization/localization.js";
import { editableTypes } from "../prices/ticket-types.js";
import { toTimestamp } from "../localization/venue-time.js";
import { isOverlap } from "../schedule/occupancy.js";
import { messages } from "./messages/new-opening.messages.js";
import { units } from "../localization/messages/units.messages.js";

export { detailsOf, displayTitle, editableTitles, hallName, seatsOf };

/**
 * @typedef {import("../localization/localization.js").Price} Price
 * @typedef {import("../localization/venue-time.js").LocalTime} LocalTime
 * @typedef {{en: string, ko: string}} Titles
 * @typedef {import("../plans/file-errors.js").FileError} FileError
 * @typedef {import("../plans/file-errors.js").Upload} Upload
 *
 * @typedef {import("../prices/price-sheets.js").PriceSheet} PriceSheet
 * @typedef {import("../prices/price-sheets.js").Band} Band
 * @typedef {HallFields & PriceSheet} DraftHall
 *
 * @typedef {object} HallFields
 * @property {string} id
 * @property {string} [name] The name from a schedule, which the hall keeps whatever its layout is called
 * @property {string} source The file or opening that the hall came from; empty if it was built in the form
 * @property {import("../plans/hall-layout.js").Layout} [layout] Set if the hall was built in the form
 * @property {Upload} [upload] The uploaded file, kept if the user may still give or change an answer
 * @property {import("../plans/table-encoding.js").LegacyEncoding} [encoding] Set if that file is not Unicode
 * @property {{lines: number[], columns: string[]}} [ignored]
 *   The lines and columns of the seat table that the import skipped
 * @property {{seating: any, details?: any} | null} plan If the import had errors, the part that can still be drawn
 * @property {FileError[]} faults
 * @property {PriceSheet} [shared]
 *   Overrides the hall's own prices. Halls that share prices all refer to the same object, so an edit applies to all
 *   of them. IndexedDB preserves that identity.
 * @property {Map<string, string>} seatAmounts
 * @property {import("../schedule/schedule-warnings.js").PriceDoubt} [priceDoubt]
 *   Set while prices from an earlier opening need to be confirmed
 * @property {{opening: string, hall: import("../schedule/stated-halls.js").StatedHall, withoutPrices?: boolean}} [origin]
 *   The hall that this one is a copy of, as staff last saw it. A national onsale copies no prices
 * @property {Record<string, string>} [outOfService] The reason for each seat
 * @property {import("../schedule/stated-halls.js").LaterPrices[]} [laterPrices]
 * @property {boolean} [keepsLaterPrices] Set once staff have agreed that the prices they entered end on that day
 * @property {{venue_name?: string, hall_name?: string}} [shown] Set if the venue or the hall has been renamed
 * @property {boolean} [sharesHall]
 * @property {string} [zone] Overrides the draft's time zone
 * @property {string} [venue]
 * @property {string} [region]
 * @property {boolean} [isOpen] Whether the hall is expanded in a long list of halls
 * @property {string} [shownDay] The day whose showings are listed
 * @property {{isOpen?: boolean}} [pricing] Whether its prices are expanded
 * @property {{isOpen?: boolean}} [sharing] Whether the list of halls with its prices is expanded
 *
 * @typedef {object} DraftShowing
 * @property {string} hall
 * @property {Titles} titles
 * @property {LocalTime} starts
 * @property {LocalTime} ends
 * @property {string} [externalId]
 * @property {string} [band]
 * @property {import("../schedule/known-films.js").Film} [film] As it was imported; see `showingFilms`
 * @property {string} [importMark]
 *
 * @typedef {object} Draft
 * @property {string} key
 * @property {string} id
 * @property {Titles} titles
 * @property {string} poster
 * @property {string} zone
 * @property {LocalTime} opens
 * @property {LocalTime} drains
 * @property {LocalTime} closes
 * @property {boolean} hasBeacon
 * @property {DraftHall[]} halls
 * @property {DraftShowing[]} showings
 * @property {boolean} isRoomOnly A waiting room for another site, without halls or showings
 * @property {Record<string, any>} policy The values as typed; `effectivePolicy` returns the effective policy
 * @property {boolean} [hasDefaultSeatLimit] Set unless staff or an earlier opening have given `max_seats`
 * @property {import("../rules/phases.js").EditablePhase[]} phases
 * @property {any} [rehearsal] The last rehearsal's report; cleared when the halls, prices or rules change
 *
 * @typedef {{policy: Record<string, any>, venue_cancel_until_s: number, programme_max_seats: number}} DefaultPolicy
 *   From `GET /v1/default-policy`
 *
 * @typedef {object} StepContext What the wizard passes to each step
 * @property {Draft} draft
 * @property {DefaultPolicy} defaults
 * @property {import("../shell/shell.js").Shell} shell
 * @property {() => void} changed Saves the draft and updates the `live` elements
 * @property {() => void} again Saves the draft and renders the whole step again
 * @property {(make: () => import("../widgets/markup.js").Content) => HTMLElement} live
 *   Creates an element that is rendered again after each change
 * @property {boolean} [hasIssuer] Whether the server can admit members; undefined if that is not known
 * @property {import("../schedule/programme-checks.js").Overlap[]} overlaps With other openings; only in the last step
 * @property {import("../schedule/schedule-warnings.js").Warning[]} possibleOverlaps Likewise
 * @property {import("./origin-changes.js").OriginChange[]} originChanges Only in the last step
 * @property {AbortSignal} left Aborts when the user leaves the step
 */

export const DRAFT_KEY_PREFIX = "draft/";

/** @param {string} key @param {string} zone @param {Record<string, any>} policy @returns {Draft} */
export const blankDraft = (key, zone, policy) => ({
  key,
  zone,
  id: "",
  titles: { en: "", ko: "" },
  poster: "",
  opens: { local: "" },
  drains: { local: "" },
  closes: { local: "" },
  halls: [],
  showings: [],
  hasBeacon: false,
  isRoomOnly: false,
  phases: [],
  policy: Object.fromEntries(allRules().map((rule) => [rule.name, policy[rule.name] ?? offValue(rule)])),
});

/** Sets who takes the payment. Self-service cancellation follows it, unless staff have set that rule themselves.
 * @param {Draft} draft @param {string} payment @param {DefaultPolicy} defaults */
export function setPayment(draft, payment, defaults) {
  const usual = (/** @type {string} */ value) => (value === "merchant" ? null : defaults.venue_cancel_until_s);
  const { policy } = draft;
  if (policy.cancel_until_s === usual(policy.payment)) policy.cancel_until_s = usual(payment);
  policy.payment = payment;
}

/** @param {DraftShowing[]} showings */
const countFilms = (showings) =>
  new Set(showings.flatMap(({ titles }) => displayTitle(titles).toLowerCase() || [])).size;

/** The seat limit counts all films together, so a programme gets a higher default. A national onsale does not.
 * @param {Draft} draft @param {DefaultPolicy} defaults */
export function followFilmCount({ hasDefaultSeatLimit, halls, showings, policy }, defaults) {
  if (!hasDefaultSeatLimit) return;

  const isProgramme = countFilms(showings) > 1 && !halls.some(({ origin }) => origin?.withoutPrices);
  policy.max_seats = isProgramme ? defaults.programme_max_seats : defaults.policy.max_seats;
}

/** Fills in the fields that a draft saved by an earlier release lacks.
 * @param {Draft} stored @param {Draft} empty @returns {Draft} */
export const withDefaults = (stored, empty) => ({
  ...empty,
  ...stored,
  policy: { ...empty.policy, ...stored.policy },
  halls: stored.halls.map((hall) => withFacts({ ...hall, types: hall.types ?? [] })),
  showings: stored.showings.map((showing) => ({ ...showing, ends: showing.ends ?? { local: "" } })),
});

/** @param {Draft} draft */
export const appliesTo =
  ({ isRoomOnly }) =>
  (/** @type {import("../rules/rule-meanings.js").Rule} */ rule) =>
    !isRoomOnly || Boolean(rule.ofQueue);

/** @param {Draft} draft */
function effectivePolicy(draft) {
  const policy = withoutInactiveRules(draft.policy);
  return Object.fromEntries(
    allRules()
      .filter(appliesTo(draft))
      .map(({ name }) => [name, policy[name]]),
  );
}

/** @param {Draft} draft */
const laterPhases = ({ phases, isRoomOnly }) =>
  isRoomOnly ? phases.map((phase) => ({ ...phase, maxSeats: null })) : phases;

/** @param {string} text */
export const slug = (text) =>
  text
    .normalize("NFKD")
    .replace(/\p{M}/gu, "")
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .slice(0, 40)
    .replace(/^-|-$/g, "");

/** @param {string} preferred @param {string[]} takenIds */
export function uniqueId(preferred, takenIds) {
  let id = preferred;
  for (let count = 2; takenIds.includes(id); count++) id = `${preferred}-${count}`;
  return id;
}

/** @param {Draft} draft */
export const draftId = ({ id, titles }) => id.trim() || slug(titles.en);

/** Converts a plan's prices to the editable texts of a draft.
 * @param {any} details @param {string} currency The fallback if the plan has no prices */
export const editablePrices = (
  { category_prices: categories = {}, seat_prices: seats = {}, ticket_types: types },
  currency,
) => ({
  amounts: amountTexts(categories),
  seatAmounts: amountTexts(seats),
  types: editableTypes(types),
  currency: /** @type {string} */ (Object.values({ ...categories, ...seats })[0]?.currency ?? currency),
});

/** @param {DraftHall} hall */
function hallError(hall) {
  const { layout, plan, faults, source } = hall;
  if (layout) return buildPlan(layout).problem ?? false;
  if (needsAnswer(faults)) return messages.fileNeedsAnswer(source);
  if (faults.length > 0) return messages.fileHasError(source);
  return !plan && messages.layoutMissing(placeOf(hall));
}

/** @param {import("../rules/rule-meanings.js").Rule} rule @param {any} value */
function ruleError({ range, unit = 1, isOptional, says: label }, value) {
  if (!range || (value === null && isOptional)) return false;
  const [min, max] = range;
  const isValid = Number.isInteger(value) && value >= min * unit && value <= max * unit;
  return !isValid && messages.outOfRange(min, max, label);
}

/** The errors that prevent publishing a draft, by wizard step.
 * @param {Draft} draft @param {number} now @param {string[]} takenIds The ids of other openings
 * @param {boolean} [hasIssuer] @returns {Record<string, string[]>} */
export function validateDraft(draft, now, takenIds, hasIssuer) {
  const [{ halls, showings, zone }, policy] = [draft, effectivePolicy(draft)];
  const [id, [opensAt, drainsAt, closesAt]] = [
    draftId(draft),
    [draft.opens, draft.drains, draft.closes].map((time) => toTimestamp(time, zone)),
  ];
  const zoneOf = showingZones(draft);
  const starts = showings.map((showing) => toTimestamp(showing.starts, zoneOf(showing)));
  /** Appends the first affected showing's name to an error text, because a draft may have thousands of showings.
   * @param {string} text @param {(showing: DraftShowing, start: number) => boolean} hasError */
  const showingError = (text, hasError) => {
    const found = showings.find((showing, index) => !Number.isNaN(starts[index]) && hasError(showing, starts[index]));
    return found !== undefined && `${text}: ${showingLabel(draft, found)}`;
  };
  const untimedShowing = showings[starts.findIndex(Number.isNaN)];
  const untimedHall = halls.find((hall) => hall.id === untimedShowing?.hall);
  const errorsByStep = {
    what: [
      !displayTitle(draft.titles) && messages.titleMissing,
      !/^[a-z0-9][a-z0-9-]{0,63}$/.test(id) && messages.shortNameInvalid,
      takenIds.includes(id) && messages.shortNameTaken(id),
      id.startsWith("rehearsal-") && messages.shortNameReserved,
      !/^(https:\/\/\S+)?$/.test(draft.poster.trim()) && messages.posterInvalid,
    ],
    when: [
      Number.isNaN(opensAt + closesAt) && messages.saleTimesMissing,
      closesAt <= opensAt && messages.endsBeforeOpening,
      closesAt <= now && messages.endPassed,
      draft.drains.local !== "" && !(opensAt < drainsAt && drainsAt < closesAt) && messages.queueCloseInvalid,
      draft.hasBeacon && opensAt <= now && messages.beaconNeedsFutureOpening,
      draft.hasBeacon &&
        opensAt < closesAt &&
        closesAt <= Date.parse(beaconAfter(opensAt).round_at) &&
        messages.endsBeforeDraw,
    ],
    hall: draft.isRoomOnly
      ? []
      : [
          halls.length === 0 && messages.hallMissing,
          ...halls.map(hallError),
          showings.length === 0 && messages.showingTimeMissing,
          untimedHall !== undefined && `${messages.showingTimeMissing}: ${placeOf(untimedHall)}`,
          showingError(
            messages.showingEndsEarly,
            ({ ends, hall }, start) => ends.local !== "" && !(toTimestamp(ends, zoneOf({ hall })) > start),
          ),
          showingError(
            messages.showingBeforeSale,
            (_, start) => start + draft.policy.sold_until_s * 1_000 <= Math.max(opensAt, now),
          ),
          overlapText(draft, isOverlap, messages.showingsOverlap),
        ],
    prices: [...priceErrors(draft), ...laterPriceErrors(draft)],
    rules: [
      ...allRules()
        .filter(appliesTo(draft))
        .map((rule) => ruleError(rule, policy[rule.name])),
      ...policyErrors(policy),
      hasIssuer === false && isForMembers(draft) && messages.noIssuer,
      ...phaseErrors(laterPhases(draft), zone, now, closesAt),
    ],
  };
  return Object.fromEntries(
    Object.entries(errorsByStep).map(([step, texts]) => [step, [...new Set(texts.filter((text) => text !== false))]]),
  );
}

/** Warnings about settings that are valid but may be unintended.
 * @param {Draft} draft A valid draft @param {boolean} hasShop */
export function warnings({ halls, showings, policy, phases, isRoomOnly }, hasShop) {
  const unlimited =
    policy.max_per_source === null &&
    [policy, ...phases].some(({ join }) => join === "anyone") &&
    messages.warnNoAddressLimit;
  if (isRoomOnly) {
    return [unlimited, !hasShop && messages.warnNoDestination].filter((text) => text !== false);
  }
  const costsMoney = (/** @type {DraftHall} */ hall) =>
    seatsOf(hall).some(({ amount }) => parsePrice(amount, sheetOf(hall).currency)?.amount);
  const filmCount = countFilms(showings);
  const isPaid = policy.payment === "merchant";
  return [
    isPaid && !hasShop && messages.warnNoPaymentPage,
    !isPaid && halls.some(costsMoney) && messages.warnPayAtVenue,
    filmCount > 1 && messages.warnLimitSpansFilms(units.seats(policy.max_seats), number(filmCount)),
    unlimited,
  ].filter((text) => text !== false);
}

/** One-off prices are a band only in the draft, so that a later change of a regular band leaves them alone.
 * @param {Band | undefined} band @returns {import("../prices/fares.js").PriceBasis} */
function priceBasis(band) {
  if (!band) return "standard";
  return band.isOneOff ? "own" : { band: band.name };
}

/** The body of the request that schedules a valid draft. @param {Draft} draft */
export function requestBody(draft) {
  const { titles, poster, zone, opens, drains, closes, halls, showings } = draft;
  const isoTime = (/** @type {LocalTime} */ time, inZone = zone) => new Date(toTimestamp(time, inZone)).toISOString();
  const [hallsById, bands] = [groupBy(halls, ({ id }) => id), bandPrices(draft)];
  const timesOf = showingTimes(draft);
  const filmOf = showingFilms(draft);
  /** @type {Map<string, number>} */
  const idCounts = new Map();
  const ids = showings.map(({ hall, starts }) => {
    const id = `${hall}-${starts.local.slice(5).replace(/[-:]/g, "").replace("T", "-")}`;
    const count = (idCounts.get(id) ?? 0) + 1;
    idCounts.set(id, count);
    return count > 1 ? `${id}-${count}` : id;
  });
  return {
    ...titleProperties(titles),
    poster: poster.trim() || undefined,
    opens_at: isoTime(opens),
    closes_at: isoTime(closes),
    ...(drains.local && { drains_at: isoTime(drains) }),
    ...(draft.hasBeacon && { beacon: beaconAfter(toTimestamp(opens, zone)) }),
    policy: { ...effectivePolicy(draft), phases: phasesOf(laterPhases(draft), zone) },
    plans: Object.fromEntries(halls.map(({ id, plan }) => [id, plan?.seating])),
    details: Object.fromEntries(halls.map((hall) => [hall.id, detailsOf(hall)])),
    halls: hallFacts(draft),
    showings: showings.map((showing, i) => {
      const { end } = timesOf(showing);
      const [hall] = hallsById.get(showing.hall) ?? [];
      const band = showing.band ? findBand(sheetOf(hall), showing.band) : undefined;
      return {
        showing: ids[i],
        plan: showing.hall,
        ...filmOf(showing, hallName(hall)),
        starts_at: isoTime(showing.starts, hall.zone),
        time_zone: hall.zone ?? zone,
        ends_at: end ? new Date(end).toISOString() : undefined,
        venue: hall.venue?.trim() || undefined,
        region: hall.region?.trim() || undefined,
        prices: band && bands[hall.id][band.name],
        price_basis: priceBasis(band),
        import_mark: showing.importMark,
        shares_hall: (hall.sharesHall && canShare(hall)) || undefined,
        external_id: showing.externalId?.trim() || undefined,
      };
    }),
  };
}
