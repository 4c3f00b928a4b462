// @ts-check
// The kinds of change to a showing, each with its form fields, its consequences and its PATCH body.

import { priceChange } from "./change-prices.js";
import { correctionChange } from "./correct-showing.js";
import { saleEnding } from "./end-sale.js";
import { placeRenaming } from "./rename-place.js";
import { editedValues, timeField } from "../widgets/edits.js";
import { acceptsDuplicates } from "./external-ids.js";
import { hallOf, drawOverview } from "../hall/hall-drawing.js";
import { planFileFields } from "../plans/plan-files.js";
import { confirmDialog } from "../widgets/dialogs.js";
import { formatDateTime } from "../localization/localization.js";
import { showingLabel } from "./showing-label.js";
import { extendSale, extensionButton } from "../schedule/sale-end.js";
import { blockText } from "../schedule/stated-halls.js";
import { addPlan, blocksInNewPlan, exactPlan } from "./replacement-plans.js";
import { messages } from "./messages/showings.messages.js";
import { messages as planMessages } from "../plans/messages/plans.messages.js";
import { messages as scheduleMessages } from "../schedule/messages/schedule.messages.js";
import { units } from "../localization/messages/units.messages.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {{showing: import("../shell/shell.js").Showing, form: HTMLFormElement, bookings: number, guestsIn: number, held: number, paid: string}} ChangeImpact
 *
 * @typedef {object} ChangeKind
 * @property {string[]} name The title and a short explanation
 * @property {Node[]} fields
 * @property {string} deed The submit button's label
 * @property {(impact: ChangeImpact) => (string | false)[]} follows Lists the consequences
 * @property {(impact: ChangeImpact) => Node | null} [remedy] A button that avoids one of the consequences
 * @property {(impact: ChangeImpact) => Promise<object | null>} [patch] Builds the PATCH body; null if the user cancels
 * @property {(reason: string, impact: ChangeImpact) => Promise<void>} [save]
 *   Replaces `patch` for a change that goes beyond this showing
 */

/** @param {Shell} shell @param {string} text */
const shopNotificationText = (shell, text) => (shell.watch.receivers?.length === 0 ? messages.shopNotNotified : text);

/** @param {ChangeImpact} impact */
const bookingsKeptText = ({ bookings }) => bookings > 0 && messages.bookingsKept(units.bookings(bookings));

/** @param {ChangeKind} kind @param {ChangeImpact} impact @param {string} yes */
const confirmChange = (kind, impact, yes) =>
  confirmDialog({
    title: `${showingLabel(impact.showing)}: ${yes}?`,
    lines: kind.follows(impact),
    danger: true,
    no: messages.goBack,
    yes,
    type: { count: impact.bookings, label: messages.confirmBookings(impact.bookings) },
  });

/** The showing at its new time, if the sale would then end before it. Otherwise null.
 * @param {Shell} shell @param {ChangeImpact} impact */
function movedPastSaleEnd({ status }, { form, showing }) {
  const { starts_at: start, ends_at: typedEnd } = editedValues(form);
  const [from, to, saleEnd] = [showing.starts_at, start, status.closes_at].map(Date.parse);
  // Some sales are meant to end before their showings.
  if (status.state === "closed" || showing.cancelled || showing.sale_ended || !(from <= saleEnd && saleEnd < to))
    return null;

  const movedEnd = showing.ends_at && new Date(Date.parse(showing.ends_at) + to - from).toISOString();
  return { ...showing, starts_at: start, ends_at: typedEnd === undefined ? movedEnd : typedEnd };
}

/** @param {Shell} shell @param {ChangeImpact["showing"]} showing @returns {ChangeKind} */
const postponementChange = (shell, { time_zone: zone }) => ({
  name: [messages.rescheduleKind, messages.rescheduleKindHint],
  fields: [timeField(messages.newStart, "starts_at", zone), timeField(messages.ends, "ends_at", zone, false)],
  deed: messages.rescheduleButton,
  follows(impact) {
    const { starts_at: at } = editedValues(impact.form);
    const newTime = at ? formatDateTime(at, zone) : messages.theNewTime;
    return [
      messages.rescheduleEffect(newTime),
      Date.parse(at) < shell.now() && messages.timeInPast,
      movedPastSaleEnd(shell, impact) !== null && scheduleMessages.afterSaleEnd(units.showings(1)),
      Boolean(impact.showing.ends_at) && messages.endMovesWithStart,
      bookingsKeptText(impact),
      shopNotificationText(shell, messages.rescheduleNotifiesShop),
      messages.noAutomaticRefunds,
    ];
  },
  remedy(impact) {
    const moved = movedPastSaleEnd(shell, impact);
    const extend = (/** @type {number} */ end) => extendSale(shell, shell.selected, end).then(() => shell.refresh());
    return moved && extensionButton([moved], shell.status.rules, extend);
  },
  async patch(impact) {
    const patch = editedValues(impact.form);
    return !patch.starts_at || (await confirmChange(this, impact, messages.reschedule)) ? patch : null;
  },
});

/** @param {Shell} shell @returns {ChangeKind} */
const cancellationChange = (shell) => ({
  name: [messages.cancelKind, messages.cancelKindHint],
  fields: [],
  deed: messages.cancelShowingButton,
  follows: ({ bookings, guestsIn, held, paid }) => [
    guestsIn > 0 && messages.guestsCheckedIn(units.people(guestsIn)),
    messages.salesStop,
    held > 0 && messages.holdsReleased(units.seats(held)),
    messages.bookingsCancelled(units.bookings(bookings)),
    paid && shell.status.rules.payment === "none" && messages.unpaidNotRefunded,
    paid && messages.refundsDue(paid),
    shopNotificationText(shell, messages.cancelNotifiesShop),
  ],
  async patch(impact) {
    return (await confirmChange(this, impact, messages.cancelShowing)) ? { cancelled: true } : null;
  },
});

/** @param {Shell} shell @returns {ChangeKind} */
const reopeningChange = (shell) => ({
  name: [messages.reopenKind, messages.reopenKindHint],
  fields: [],
  deed: messages.reopen,
  follows: () => [messages.reopenEffect],
  patch: async ({ showing }) =>
    (await acceptsDuplicates(shell, shell.opening, [showing])) ? { cancelled: false } : null,
});

/** @param {Shell} shell @returns {ChangeKind} */
function planReplacement(shell) {
  const files = planFileFields(shell);
  return {
    name: [messages.planKind, messages.planKindHint],
    fields: files.fields,
    deed: messages.replacePlanButton,
    follows: (impact) => [
      messages.replacePlanEffect,
      messages.replacePlanLimit,
      messages.replacePlanKeeps,
      bookingsKeptText(impact),
    ],
    async patch(impact) {
      const plan = await files.read(await exactPlan(shell, impact.showing));
      const [before, after] = [await shell.hall(impact.showing.plan), hallOf(plan)];
      const [oldCount, newCount] = [before, after].map(({ seats }) => units.seats(seats.length));
      const { matched, unmatched } = await blocksInNewPlan(shell, impact.showing, plan);

      const isConfirmed = await confirmDialog({
        title: messages.replacePlanTitle(newCount, oldCount),
        lines: [messages.newSeatsLegend, ...unmatched.map((block) => planMessages.unmatchedBlock(blockText(block)))],
        fields: [drawOverview(after, ({ id }) => (before.byId.has(id) ? "booked" : "free")).svg],
        no: messages.goBack,
        yes: messages.replacePlan,
      });
      return isConfirmed ? { plan: await addPlan(shell, impact.showing, plan, matched) } : null;
    },
  };
}

/** @param {Shell} shell @param {ChangeImpact["showing"]} showing
 * @param {import("../prices/fares.js").PriceList} prices The prices of the showing's plan
 * @param {import("../prices/ticket-types.js").EditableTicketType[]} types The showing's ticket types, to edit
 * @param {import("../schedule/stated-halls.js").StatedHall} [hall] Undefined if it could not be read
 * @returns {Record<string, ChangeKind>} */
export const changeKinds = (shell, showing, prices, types, hall) => ({
  correct: correctionChange(shell, showing),
  prices: priceChange(shell, showing, prices, types, hall),
  postpone: postponementChange(shell, showing),
  ...(showing.cancelled ? { reopen: reopeningChange(shell) } : { cancel: cancellationChange(shell) }),
  ...(!showing.cancelled && !showing.sale_ended && { end: saleEnding(shell, showing) }),
  plan: planReplacement(shell),
  rename: placeRenaming(shell, showing),
});
