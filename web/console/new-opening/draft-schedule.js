// @ts-check
// Imports and copies showings in a draft.

import { draftId, editableTitles } from "./draft.js";
import { blocksOf, canShare, setVenue } from "./draft-facts.js";
import { hallName, showingFilms, showingTimes } from "./draft-names.js";
import { pricesOrigin, programmeHalls } from "./hall-prices.js";
import { lazyDetails } from "../widgets/long-lists.js";
import { findBand, sheetOf } from "../prices/price-sheets.js";
import { filmDetails } from "../schedule/known-films.js";
import { extensionButton } from "../schedule/sale-end.js";
import { hasSameAmounts } from "../prices/price-texts.js";
import { saleSummary } from "../schedule/sale-summary.js";
import { hallFinder } from "../schedule/stated-halls.js";
import { scheduleCopy } from "../schedule/schedule-copy.js";
import { scheduleImport } from "../schedule/schedule-import.js";
import { toTimestamp, toLocalTime } from "../localization/venue-time.js";
import { messages } from "../schedule/messages/schedule.messages.js";
import { units } from "../localization/messages/units.messages.js";

/**
 * @typedef {import("./draft.js").Draft} Draft
 * @typedef {import("./draft.js").DraftShowing} DraftShowing
 * @typedef {import("../schedule/schedule-preview.js").ScheduledShowing} ScheduledShowing
 */

/** The showings that have a valid start, in the API's form. Each one's id is its index in the draft.
 * @param {Draft} draft @returns {ScheduledShowing[]} */
export function scheduledShowings(draft) {
  const { halls, showings, zone: draftZone } = draft;
  const timesOf = showingTimes(draft);
  const filmOf = showingFilms(draft);
  const hallsById = new Map(halls.map((hall) => [hall.id, hall]));
  return showings.flatMap((showing, index) => {
    const { hall: plan, band = "" } = showing;
    const hall = hallsById.get(plan);
    const zone = hall?.zone ?? draftZone;
    const { start, end } = timesOf(showing);
    if (!hall || Number.isNaN(start)) return [];
    return {
      showing: String(index),
      ...filmOf(showing, hallName(hall)),
      starts_at: new Date(start).toISOString(),
      ends_at: end > start ? new Date(end).toISOString() : undefined,
      time_zone: zone,
      plan,
      hall: hallName(hall),
      venue: hall.venue?.trim() || undefined,
      ...hall.shown,
      shares_hall: hall.sharesHall && canShare(hall),
      band: band && (findBand(sheetOf(hall), band)?.name ?? band),
      import_mark: showing.importMark,
    };
  });
}

/** @param {Draft} draft @param {import("../schedule/schedule-preview.js").ProgrammeHall[]} described */
function pricedHalls({ halls }, described) {
  const byId = new Map(halls.map((hall) => [hall.id, hall]));
  return described.map((hall) => {
    const own = /** @type {import("./draft.js").DraftHall} */ (byId.get(hall.plan));
    const origin = pricesOrigin(own);
    const isInherited = origin && hasSameAmounts(origin.hall.standard.prices, hall.prices ?? {});
    const later = own.laterPrices;
    return { ...hall, isDraft: true, blocks: blocksOf(own), later, origin: isInherited ? origin.opening : undefined };
  });
}

/** Shows a draft's prices, how they differ from the earlier opening's, and its blocked seats. @param {Draft} draft */
export function draftSummary(draft) {
  const halls = pricedHalls(draft, programmeHalls(draft.halls));
  const changes = halls.flatMap((hall, index) => {
    const before = pricesOrigin(draft.halls[index])?.hall.standard.prices;
    return before && !hall.origin ? { ...hall, before, after: hall.prices ?? {} } : [];
  });

  const hallOf = hallFinder(halls);
  return saleSummary(
    scheduledShowings(draft).map((showing) => ({ showing, hall: hallOf(showing) })),
    { changes },
  );
}

/** @param {ScheduledShowing} showing @param {string} zone @returns {DraftShowing} */
function draftShowing(showing, zone) {
  const { plan, title, titles, starts_at: start, ends_at: end, band, import_mark: importMark } = showing;
  return {
    hall: plan,
    titles: editableTitles({ title, titles }),
    starts: toLocalTime(Date.parse(start), zone),
    ends: end ? toLocalTime(Date.parse(end), zone) : { local: "" },
    band,
    film: { title, titles, ...filmDetails(showing) },
    importMark,
  };
}

/** Adds halls that have no layout yet. They use the price sheet that all existing halls share, if there is one, and
 * otherwise share a new, empty sheet.
 * @param {Draft} draft @param {import("../schedule/schedule-preview.js").NewHall[]} newHalls */
function addHalls(draft, newHalls) {
  const [first] = draft.halls;
  const empty = () => ({ currency: first ? sheetOf(first).currency : "", amounts: new Map(), types: [] });
  const shared = first?.shared && draft.halls.every((hall) => hall.shared === first.shared) ? first.shared : empty();
  for (const { plan: id, name, venue } of newHalls)
    draft.halls.push({
      id,
      name,
      venue,
      source: "",
      plan: null,
      faults: [],
      seatAmounts: new Map(),
      ...empty(),
      shared,
    });
}

/** @param {import("./draft.js").StepContext} context @returns {import("../schedule/schedule-preview.js").ScheduleTarget} */
function draftTarget({ draft, shell, changed, again: rerender }) {
  /** The draft's showings as of the last call to `describe()`. The ids that it returned are indexes into this array. */
  let described = draft.showings;
  return {
    opening: draftId(draft),
    zone: draft.zone,
    isDraft: true,
    hallOf: ({ plan }) => plan,
    priced: (halls) => pricedHalls(draft, halls),
    async describe() {
      const halls = programmeHalls(draft.halls);
      const end = toTimestamp(draft.closes, draft.zone);
      const closesAt = Number.isNaN(end) ? undefined : new Date(end).toISOString();
      described = [...draft.showings];
      return {
        programme: { draft: true, halls, showings: scheduledShowings(draft), closes_at: closesAt },
        zone: draft.zone,
      };
    },
    extension: (later, checkAgain) =>
      extensionButton(later, draft.policy, (end) => {
        const drainsAt = toTimestamp(draft.drains, draft.zone) + end - toTimestamp(draft.closes, draft.zone);
        if (!Number.isNaN(drainsAt)) draft.drains = toLocalTime(drainsAt, draft.zone);
        draft.closes = toLocalTime(end, draft.zone);
        changed();
        return checkAgain();
      }),
    apply({ lines, newHalls = [] }) {
      const saved = lines.filter(({ change }) => change === "new" || change === "changed");
      const venueByHall = new Map(saved.map(({ showing }) => [showing.plan, showing.venue]));
      addHalls(
        draft,
        newHalls.filter(({ plan }) => venueByHall.has(plan)),
      );
      for (const hall of draft.halls.filter(({ shown }) => !shown?.venue_name))
        setVenue(shell, hall, hall.venue?.trim() || (venueByHall.get(hall.id) ?? undefined));
      const regionByHall = new Map(
        saved.flatMap(({ showing }) => (showing.region ? [[showing.plan, showing.region]] : [])),
      );
      for (const hall of draft.halls) hall.region = hall.region?.trim() || regionByHall.get(hall.id);
      const existing = (/** @type {ScheduledShowing} */ { showing }) => described[Number(showing)];
      const removed = new Set(lines.flatMap(({ change, showing }) => (change === "removed" ? existing(showing) : [])));
      // A new hall comes with an empty showing, which the schedule replaces.
      const isPlaceholder = (/** @type {DraftShowing} */ { hall, starts, titles }) =>
        venueByHall.has(hall) && !starts.local && !titles.en && !titles.ko;
      draft.showings = draft.showings.filter((showing) => !removed.has(showing) && !isPlaceholder(showing));
      for (const { change, showing, original } of saved) {
        const values = draftShowing(showing, showing.time_zone ?? draft.zone);
        if (original)
          Object.assign(values, { titles: { ...existing(original).titles }, film: existing(original).film });
        if (change === "new") draft.showings.push(values);
        else Object.assign(existing(showing), values);
      }
      for (const { change, showing } of lines)
        if (change === "unchanged" || change === "edited") existing(showing).importMark = showing.import_mark;
      shell.tell(messages.saved(units.showings(saved.length + removed.size)));
      rerender();
      return true;
    },
  };
}

/** @param {import("./draft.js").StepContext} context */
export const draftImport = (context) => scheduleImport(context.shell, draftTarget(context));

/** @param {import("./draft.js").StepContext} context */
export const draftCopy = (context) =>
  context.draft.showings.length > 0 &&
  lazyDetails({ id: "copy-schedule", class: "entry" }, {}, messages.copyTitle, () =>
    scheduleCopy(context.shell, draftTarget(context), scheduledShowings(context.draft)),
  );
