// @ts-check
// The draft of an unpublished opening: its data, its validation, and the request that publishes it.

import { amountsOf as amountTexts, priceOf as parsePrice, pricesOf as parsePrices } from "../prices/amounts.js";
import { beaconAfter } from "../rules/beacon.js";
import { isQuestion as needsAnswer } from "../plans/file-errors.js";
import { planOf as buildPlan } from "../plans/hall-layout.js";
import { phaseFaults as phaseErrors, phasesOf } from "../rules/phases.js";
import { consistent as withoutInactiveRules, policyFaults as policyErrors } from "../rules/policy.js";
import { allRules } from "../rules/rule-meanings.js";
import { say as localize } from "../localization/localization.js";
import { ticketTypesOf, typeFault as ticketTypesError, typedTypes as editableTypes } from "../prices/ticket-types.js";
import { instant as toTimestamp } from "../localization/venue-time.js";

/**
 * @typedef {import("../localization/localization.js").Price} Price
 * @typedef {import("../localization/venue-time.js").LocalTime} LocalTime
 * @typedef {{en: string, ko: string}} Titles
 * @typedef {import("../plans/file-errors.js").FileError} FileError
 * @typedef {import("../plans/file-errors.js").Upload} Upload
 *
 * @typedef {object} DraftHall
 * @property {string} id
 * @property {string} source The file or opening that the hall came from; empty if it was built in the form
 * @property {import("../plans/hall-layout.js").Layout} [layout] Set if the hall was built in the form
 * @property {Upload} [upload] The uploaded file, kept if the import needs or needed an answer from the user
 * @property {{lines: number[], columns: string[]}} [ignored]
 *   The lines and columns of the seat table that the import skipped
 * @property {number[]} [ignoredPrices] The lines of the price table that the import skipped
 * @property {{seating: any, details?: any} | null} plan If the import had errors, the part that can still be drawn
 * @property {FileError[]} faults
 * @property {string} currency
 * @property {Map<string, string>} amounts The price texts as typed, by category
 * @property {Map<string, string>} seatAmounts
 * @property {import("../prices/ticket-types.js").EditableTicketType[]} types
 * @property {string} [venue]
 * @property {string} [region]
 * @property {Upload & {faults: FileError[]}} [table] A price table that failed to import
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
 * @property {{hall: string, titles: Titles, starts: LocalTime, ends: LocalTime, externalId?: string}[]} showings
 * @property {boolean} isRoomOnly A waiting room for another site, without halls or showings
 * @property {Record<string, any>} policy The values as typed; `effectivePolicy` returns the effective policy
 * @property {import("../rules/phases.js").EditablePhase[]} phases
 * @property {any} [rehearsal] The last rehearsal's report; cleared when the halls, prices or rules change
 *
 * @typedef {object} StepContext What the wizard passes to each step
 * @property {Draft} draft
 * @property {import("../shell/shell.js").Shell} shell
 * @property {() => void} changed Saves the draft and updates the `live` elements
 * @property {() => void} again Saves the draft and renders the whole step again
 * @property {(make: () => import("../widgets/markup.js").Content) => HTMLElement} live
 *   Creates an element that is rendered again after each change
 * @property {AbortSignal} left Aborts when the user leaves the step
 */

const LATE_SALES_WARNING_S = 3_600;

/** A new draft. Unlike the API's defaults, its policy works without a shop, admits nobody once seats are sold out,
 * stops selling a showing when it starts, and limits bots and resellers.
 * @param {string} key @param {string} zone @param {boolean} hasShop @returns {Draft} */
export const blankDraft = (key, zone, hasShop) => ({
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
  policy: {
    ...Object.fromEntries(allRules().map(({ name, usual: defaultValue }) => [name, defaultValue])),
    payment: hasShop ? "merchant" : "none",
    only_while_seats_last: true,
    sold_until_s: 0,
    max_per_source: 10,
    max_per_source_after_draw: 100,
    return_within_s: 600,
    waitlist_enter_within_s: 1_800,
    rejoin: true,
  },
});

/** Fills in the fields that a draft saved by an earlier release lacks.
 * @param {Draft} stored @param {Draft} empty @returns {Draft} */
export const withDefaults = (stored, empty) => ({
  ...empty,
  ...stored,
  policy: { ...empty.policy, ...stored.policy },
  halls: stored.halls.map((hall) => ({ ...hall, types: hall.types ?? [] })),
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
/** @param {Titles} titles */
export const displayTitle = ({ en, ko }) => localize(en.trim() || ko.trim(), ko.trim() || en.trim());
/** @param {DraftHall} hall @returns {string} */
export const hallName = ({ plan, source }) => String(plan?.seating.name || source);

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

/** A hall's seats, each with its category and price text. Empty if the hall has import errors.
 * @param {DraftHall} hall */
export function seatsOf({ plan, faults, amounts, seatAmounts }) {
  const zones = /** @type {{rows: {seats: {seat_guid: string, category?: string}[]}[]}[]} */ (
    faults.length > 0 ? [] : plan?.seating.zones
  );
  return zones
    .flatMap(({ rows }) => rows)
    .flatMap(({ seats }) => seats)
    .map(({ seat_guid: id, category = "" }) => ({
      id,
      category,
      amount: (seatAmounts.get(id) ?? amounts.get(category) ?? "").trim(),
    }));
}

/** @param {DraftHall} hall */
export function detailsOf(hall) {
  const { amounts, seatAmounts, types, currency } = hall;
  // A seat without a category can be priced only through `seat_prices`.
  const uncategorised = seatsOf(hall)
    .filter(({ category }) => !category)
    .map(({ id, amount }) => [id, amount]);
  return {
    ...hall.plan?.details,
    category_prices: parsePrices(amounts, currency),
    seat_prices: parsePrices([...uncategorised, ...seatAmounts], currency),
    ticket_types: ticketTypesOf(types, currency),
  };
}

/** @param {DraftHall} hall */
function hallError({ layout, faults, source }) {
  if (layout) return buildPlan(layout).problem ?? false;
  if (needsAnswer(faults))
    return localize(`There is a question about ${source}`, `${source} 파일에 확인할 내용이 있습니다`);
  return faults.length > 0 && localize(`${source} has a fault`, `${source} 파일에 오류가 있습니다`);
}

/** Validates a hall's prices: either every seat has one, or none does. @param {DraftHall} hall */
function priceError(hall) {
  const [name, amounts] = [hallName(hall), [...new Set(seatsOf(hall).map(({ amount }) => amount))]];
  if (hall.table)
    return localize(`${hall.table.name} is not understood`, `${hall.table.name} 파일을 이해하지 못했습니다`);
  if (!amounts.some(Boolean) && hall.types.length === 0) return false;
  if (!hall.currency) return localize(`${name} needs a currency`, `${name}: 통화를 고르세요`);
  if (amounts.every((text) => parsePrice(text, hall.currency))) return ticketTypesError(hall.types, hall.currency);
  return localize(`A price in ${name} is missing or unclear`, `${name}: 빠졌거나 불분명한 가격이 있습니다`);
}

/** @param {import("../rules/rule-meanings.js").Rule} rule @param {any} value */
function ruleError({ range, unit = 1, usual: defaultValue, says: label }, value) {
  if (!range || (value === null && defaultValue === null)) return false;
  const [min, max] = range;
  const isValid = Number.isInteger(value) && value >= min * unit && value <= max * unit;
  return !isValid && localize(`From ${min} to ${max} ${label}`, `${min}~${max}${label}`);
}

/** The errors that prevent publishing a draft, by wizard step.
 * @param {Draft} draft @param {number} now @param {string[]} takenIds The ids of other openings
 * @returns {Record<string, string[]>} */
export function validateDraft(draft, now, takenIds) {
  const [{ halls, showings, zone }, policy] = [draft, effectivePolicy(draft)];
  const [id, [opensAt, drainsAt, closesAt]] = [
    draftId(draft),
    [draft.opens, draft.drains, draft.closes].map((time) => toTimestamp(time, zone)),
  ];
  const starts = showings.map((showing) => toTimestamp(showing.starts, zone));
  const errorsByStep = {
    what: [
      !displayTitle(draft.titles) && localize("It needs a title", "제목이 필요합니다"),
      !/^[a-z0-9][a-z0-9-]{0,63}$/.test(id) &&
        localize(
          "It needs a short name of a to z, 0 to 9 and hyphens",
          "영문 소문자, 숫자, 하이픈으로 된 짧은 이름이 필요합니다",
        ),
      takenIds.includes(id) && localize(`The short name ${id} is taken`, `이미 쓰인 짧은 이름입니다: ${id}`),
      id.startsWith("rehearsal-") &&
        localize(
          "Short names that begin with rehearsal- are for rehearsals",
          "rehearsal-로 시작하는 이름은 리허설용입니다",
        ),
      !/^(https:\/\/\S+)?$/.test(draft.poster.trim()) &&
        localize("The poster's address must begin with https://", "포스터 주소는 https://로 시작해야 합니다"),
    ],
    when: [
      Number.isNaN(opensAt + closesAt) &&
        localize("It needs a time to open and one to end", "오픈 시각과 종료 시각이 필요합니다"),
      closesAt <= opensAt && localize("The sale would end before it opens", "판매 종료가 오픈보다 빠릅니다"),
      closesAt <= now && localize("The end of the sale has passed", "판매 종료 시각이 이미 지났습니다"),
      draft.drains.local !== "" &&
        !(opensAt < drainsAt && drainsAt < closesAt) &&
        localize("The line must close while the sale is on", "대기열 마감은 판매 중이어야 합니다"),
      draft.hasBeacon &&
        opensAt <= now &&
        localize("With a beacon, tickets must open in the future", "난수 비콘을 쓰려면 오픈 시각이 미래여야 합니다"),
      draft.hasBeacon &&
        opensAt < closesAt &&
        closesAt <= Date.parse(beaconAfter(opensAt).round_at) &&
        localize("The sale would end before the beacon's draw", "비콘 추첨 전에 판매가 끝납니다"),
    ],
    hall: draft.isRoomOnly
      ? []
      : [
          halls.length === 0 && localize("It needs a hall", "상영관이 필요합니다"),
          ...halls.map(hallError),
          (showings.length === 0 || starts.some(Number.isNaN)) &&
            localize("A showing needs its time", "회차의 시작 시각이 필요합니다"),
          showings.some(({ ends }, index) => ends.local && !(toTimestamp(ends, zone) > starts[index])) &&
            localize("A showing must end after it begins", "회차의 종료는 시작보다 늦어야 합니다"),
          starts.some((at) => at + draft.policy.sold_until_s * 1_000 <= Math.max(opensAt, now)) &&
            localize("A showing is over before the sale opens", "오픈 전에 판매가 끝나는 회차가 있습니다"),
        ],
    prices: halls.map(priceError),
    rules: [
      ...allRules()
        .filter(appliesTo(draft))
        .map((rule) => ruleError(rule, policy[rule.name])),
      ...policyErrors(policy),
      ...phaseErrors(laterPhases(draft), zone, now, closesAt),
    ],
  };
  return Object.fromEntries(
    Object.entries(errorsByStep).map(([step, texts]) => [step, texts.filter((text) => text !== false)]),
  );
}

/** Warnings about settings that are valid but probably unintended.
 * @param {Draft} draft A valid draft @param {boolean} hasShop */
export function warnings({ halls, policy, phases, isRoomOnly }, hasShop) {
  const unlimited =
    policy.max_per_source === null &&
    [policy, ...phases].some(({ join }) => join === "anyone") &&
    localize(
      "There is no limit per address, so one script can take any number of places.",
      "주소당 한도가 없어 매크로 하나가 대기표를 얼마든지 받을 수 있습니다.",
    );
  if (isRoomOnly) {
    return [
      unlimited,
      !hasShop &&
        localize(
          "No seats are sold here, and pages.continue_url is not set on the server. Publish only if your site is behind usher's gate or admits visitors itself.",
          "여기서는 좌석을 팔지 않고, 서버에 pages.continue_url도 없습니다. 사이트가 usher 게이트 뒤에 있거나 직접 방문자를 입장시킬 때만 공개하세요.",
        ),
    ].filter((text) => text !== false);
  }
  const prices = halls.map((hall) => seatsOf(hall).map(({ amount }) => parsePrice(amount, hall.currency)));
  const isPaid = policy.payment === "merchant";
  return [
    isPaid &&
      !hasShop &&
      localize(
        "Fans cannot pay: a shop is to take the money, but pages.payment_url is not set on the server. Publish only if your own site sells the seats.",
        "관객이 결제할 수 없습니다. 예매 사이트에서 결제하도록 했지만 서버에 pages.payment_url이 없습니다. 자체 사이트에서 좌석을 판매할 때만 공개하세요.",
      ),
    isPaid &&
      prices.some((hallPrices) => !hallPrices.some(Boolean)) &&
      localize(
        "A hall has no prices, so the shop must know them.",
        "가격이 없는 상영관이 있습니다. 예매 사이트가 가격을 알고 있어야 합니다.",
      ),
    !isPaid &&
      prices.flat().some((price) => price?.amount) &&
      localize(
        "Fans book without paying online. Collect the money at the venue.",
        "관객은 온라인 결제 없이 예매합니다. 요금은 현장에서 받으세요.",
      ),
    unlimited,
    !policy.only_while_seats_last &&
      localize("People are called in even when no seats are left.", "좌석이 없어도 대기자를 입장시킵니다."),
    policy.sold_until_s > LATE_SALES_WARNING_S &&
      localize(
        "Showings stay on sale for more than an hour after they begin.",
        "시작하고 한 시간이 지난 회차도 판매합니다.",
      ),
  ].filter((text) => text !== false);
}

/** The body of the request that schedules a valid draft. @param {Draft} draft */
export function requestBody(draft) {
  const { titles, poster, zone, opens, drains, closes, halls, showings } = draft;
  const isoTime = (/** @type {LocalTime} */ time) => new Date(toTimestamp(time, zone)).toISOString();
  const titleProperties = (/** @type {Titles} */ { en, ko }, fallback = "") => ({
    title: en.trim() || ko.trim() || fallback,
    ...(en.trim() && ko.trim() && { titles: { ko: ko.trim() } }),
  });
  const hallOf = (/** @type {string} */ id) => halls.filter((hall) => hall.id === id)[0];
  /** @type {string[]} */
  const ids = [];
  for (const { hall, starts } of showings)
    ids.push(uniqueId(`${hall}-${starts.local.slice(5).replace(/[-:]/g, "").replace("T", "-")}`, ids));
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
    showings: showings.map((showing, i) => {
      const hall = hallOf(showing.hall);
      return {
        showing: ids[i],
        plan: showing.hall,
        ...titleProperties(showing.titles, hallName(hall)),
        starts_at: isoTime(showing.starts),
        time_zone: zone,
        ends_at: showing.ends.local ? isoTime(showing.ends) : undefined,
        venue: hall.venue?.trim() || undefined,
        region: hall.region?.trim() || undefined,
        external_id: showing.externalId?.trim() || undefined,
      };
    }),
  };
}

/** @deprecated Use `blankDraft`. */
export const blank = blankDraft;
/** @deprecated Use `withDefaults`. */
export const completed = withDefaults;
/** @deprecated Use `uniqueId`. */
export const unused = uniqueId;
/** @deprecated Use `draftId`. */
export const idOf = draftId;
/** @deprecated Use `displayTitle`. */
export const titleOf = displayTitle;
/** @deprecated Use `hallName`. */
export const nameOf = hallName;
/** @deprecated Use `editablePrices`. */
export const typedPrices = editablePrices;
/** @deprecated Use `validateDraft`. */
export const lacks = validateDraft;
/** @deprecated Use `requestBody`. */
export const bodyOf = requestBody;
