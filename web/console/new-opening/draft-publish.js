// @ts-check
// The new-opening wizard's last step: it shows what will be on sale, checks the draft again, and publishes it.

import { amountTexts, parsePrice } from "../prices/amounts.js";
import { DRAFT_KEY_PREFIX, requestBody, draftId, seatsOf, warnings } from "./draft.js";
import { doubts } from "./draft-checks.js";
import { laterPricesOf, unsoldSeats } from "./draft-facts.js";
import { placeOf } from "./draft-names.js";
import { offerNewStandards } from "./new-standards.js";
import { shortList } from "../widgets/long-lists.js";
import { findOriginChanges, originChangeElements } from "./origin-changes.js";
import { draftSummary, scheduledShowings } from "./draft-schedule.js";
import { acceptsWarnings, overlapElements, warningText } from "../schedule/schedule-warnings.js";
import { acceptsDuplicates, duplicateWarnings } from "../showings/external-ids.js";
import { ApiError, errorMessage } from "../shell/api-client.js";
import { deleteStored } from "../shell/storage.js";
import { groupBy } from "../widgets/group-by.js";
import { bandsToRemember, unpricedHalls } from "./hall-prices.js";
import { findBand, sheetOf } from "../prices/price-sheets.js";
import { rememberBands } from "../prices/remembered-bands.js";
import { hasShop, showFansLink } from "../shell/links.js";
import { button, html, redraw, timelineList } from "../widgets/markup.js";
import { phaseText } from "../rules/phases.js";
import { PartialPublishError, publishOpening } from "./publishing.js";
import { confirmDialog } from "../widgets/dialogs.js";
import { formatDateTime, showingName, formatTotals } from "../localization/localization.js";
import { messages } from "./messages/new-opening.messages.js";
import { units } from "../localization/messages/units.messages.js";

/** @typedef {import("../shell/shell.js").Shell} Shell */
/** @typedef {import("./draft.js").Draft} Draft */
/** @typedef {import("./draft.js").StepContext} StepContext */

const MAX_TIMELINE_SHOWINGS = 10;

/** @param {Shell} shell @param {string} opening @param {import("./publishing.js").OpeningBody} body @param {Draft} [draft] */
export async function scheduleOpening(shell, opening, body, draft) {
  const response = await publishOpening(shell, opening, body, draft && scheduledShowings(draft)).catch((error) => {
    if (error instanceof PartialPublishError) shell.tell(error.message, true);
    else if (draft && error instanceof ApiError && error.document.overlaps)
      shell.tell(`${errorMessage(error)} ${messages.sharingRemedy}`, true);
    else throw error;
  });
  if (!response) return;
  if (draft)
    await Promise.all([deleteStored(DRAFT_KEY_PREFIX + draft.key), rememberBands(opening, bandsToRemember(draft))]);
  shell.saw(opening, response.as_of);
  await shell.go("tonight", { opening });
  if (draft) await offerNewStandards(shell, opening, draft);
  void showFansLink(opening);
}

/** @param {import("../prices/fares.js").Prices} prices */
const amountsOf = (prices) => ({
  amounts: amountTexts(prices.category_prices),
  seatAmounts: amountTexts(prices.seat_prices),
});

/** Summarises the number of seats in all showings, and their total price. @param {Draft} draft */
export function inventorySummary({ halls, showings, isRoomOnly }) {
  if (isRoomOnly) return messages.waitingRoomSummary;
  const showingsByHall = groupBy(showings, ({ hall }) => hall);
  let seatCount = 0;
  // Sums prices per hall and band, not per showing, because a cinema chain's showings have millions of seats in total.
  const totals = halls.flatMap((hall) =>
    [...groupBy(showingsByHall.get(hall.id) ?? [], (it) => it.band || laterPricesOf(hall, it))].flatMap(
      ([basis, { length: count }]) => {
        const priced = seatsOf(
          hall,
          typeof basis === "string" ? findBand(sheetOf(hall), basis) : basis && amountsOf(basis),
        );
        const unsold = unsoldSeats(hall);
        const seats = priced.filter(({ id }) => !unsold[id]);
        seatCount += seats.length * count;
        return [...groupBy(seats, ({ amount }) => amount)].map(([amount, { length }]) => {
          const price = parsePrice(amount, sheetOf(hall).currency);
          return price && { ...price, amount: price.amount * length * count };
        });
      },
    ),
  );
  const sum = formatTotals(totals);
  return `${units.seats(seatCount)}, ${sum ? messages.potentialSummary(sum) : messages.withoutPrices}`;
}

/** The timeline's `[time, text, zone]` entries for the showings. If there are many, one summarises the later ones.
 * @param {Draft} draft @param {ReturnType<typeof requestBody>} body */
function showingEvents({ halls }, { showings, plans }) {
  const byStart = [...showings].sort((a, b) => a.starts_at.localeCompare(b.starts_at));
  const later = byStart.length > MAX_TIMELINE_SHOWINGS ? byStart.splice(MAX_TIMELINE_SHOWINGS / 2) : [];
  return [
    ...byStart.map((showing) => [
      showing.starts_at,
      showingName({
        ...showing,
        ...halls.find(({ id }) => id === showing.plan)?.shown,
        hall: plans[showing.plan]?.name,
      }),
      showing.time_zone,
    ]),
    ...later
      .slice(-1)
      .map(({ starts_at: at, time_zone: zone }) => [
        at,
        messages.timelineMoreShowings(units.showings(later.length)),
        zone,
      ]),
  ];
}

/** Checks the earlier openings again, and shows what staff have yet to see or decide. @param {StepContext} context */
async function isUpToDate(context) {
  const changes = await findOriginChanges(context.shell, context.draft);
  if (changes.every(({ adopt, text }) => !adopt && context.originChanges.some((seen) => seen.text === text)))
    return true;

  context.originChanges = changes;
  context.again();
  context.shell.tell(messages.decideChanges, true);
  return false;
}

/** Halls without prices are published only if staff say that their shop sets them. @param {Draft} draft */
async function acceptsShopPrices(draft) {
  const halls = draft.isRoomOnly ? [] : unpricedHalls(draft);
  if (halls.length === 0) return true;

  return confirmDialog({
    title: messages.shopPricesTitle,
    lines: [messages.shopPricesText(shortList(halls.map(placeOf)))],
    no: messages.cancel,
    yes: messages.shopSetsPrices,
  });
}

/** @param {StepContext} context */
export function publishStep(context) {
  const { draft, shell, hasIssuer, overlaps, possibleOverlaps, originChanges } = context;
  const body = requestBody(draft);
  const opensAtOnce = Date.parse(body.opens_at) <= shell.now();
  const upcomingEvents = [
    ...(body.beacon ? [[body.opens_at, messages.timelineLobbyCloses]] : []),
    ...(opensAtOnce ? [] : [[body.beacon?.round_at ?? body.opens_at, messages.timelineDraw]]),
    [body.closes_at, messages.timelineSaleEnds],
    ...body.policy.phases.map((phase) => [phase.starts_at, phaseText(phase)]),
    ...showingEvents(draft, body),
  ].sort(([a], [b]) => a.localeCompare(b));
  const draftDoubts = doubts(draft, hasIssuer);
  const isReady = draftDoubts.length + overlaps.length + possibleOverlaps.length + originChanges.length === 0;
  const draftWarnings = [...possibleOverlaps.map(warningText), ...draftDoubts, ...warnings(draft, hasShop())];
  const warningsArea = html("div", { class: "warnings", "aria-live": "polite" });
  const showWarnings = (/** @type {string[]} */ texts) => {
    warningsArea.hidden = texts.length + overlaps.length + originChanges.length === 0;
    redraw(
      warningsArea,
      html("h3", { class: "alarm" }, messages.warningsTitle),
      html(
        "ul",
        {},
        [...originChangeElements(context), ...overlapElements(overlaps), ...texts].map((text) => html("li", {}, text)),
      ),
    );
  };
  showWarnings(draftWarnings);
  void duplicateWarnings(shell, draftId(draft), body.showings).then((duplicates) =>
    showWarnings([...draftWarnings, ...duplicates]),
  );
  async function publish() {
    const isConfirmed =
      draft.isRoomOnly ||
      draft.policy.payment !== "merchant" ||
      hasShop() ||
      (await confirmDialog({
        title: messages.unpayableTitle,
        lines: draftWarnings,
        danger: true,
        no: messages.cancel,
        yes: messages.publishAnyway,
      }));
    if (
      isConfirmed &&
      (await acceptsWarnings(possibleOverlaps, scheduledShowings(draft))) &&
      (await acceptsShopPrices(draft)) &&
      (await acceptsDuplicates(shell, draftId(draft), body.showings)) &&
      (await isUpToDate(context))
    ) {
      await scheduleOpening(shell, draftId(draft), body, draft);
    }
  }
  return [
    html("h2", {}, isReady ? messages.readyPrefix : messages.doubtfulPrefix, inventorySummary(draft)),
    draftSummary(draft),
    warningsArea,
    timelineList([
      [messages.timelineNow, opensAtOnce ? messages.timelineOpensAtOnce : messages.timelineListed],
      ...upcomingEvents.map(([at, text, zone = draft.zone]) => [formatDateTime(at, zone), text]),
    ]),
    html("p", {}, messages.editableLater(draftId(draft)), draft.hasBeacon && messages.beaconFixesTime),
    html("p", { class: "acts" }, button(messages.publishOpening, publish, { class: "main", name: "publish" })),
  ];
}
