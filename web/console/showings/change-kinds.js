// @ts-check
// The kinds of change to a showing, each with its form fields, its consequences and its PATCH body.

import { priceChange } from "./change-prices.js";
import { editedValues, patchOf, timeField, titleFields, venueFields } from "../widgets/edits.js";
import { acceptsDuplicates } from "./external-ids.js";
import { hallOf, drawOverview } from "../hall/hall-drawing.js";
import { field, html } from "../widgets/markup.js";
import { planFileFields } from "../plans/plan-files.js";
import { confirmDialog } from "../widgets/dialogs.js";
import { formatDateTime } from "../localization/localization.js";
import { showingLabel } from "./showing-label.js";
import { blockText } from "../schedule/stated-halls.js";
import { addPlan, blocksInNewPlan, keepStandard } from "./replacement-plans.js";
import { messages } from "./messages/showings.messages.js";
import { messages as planMessages } from "../plans/messages/plans.messages.js";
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
 * @property {(impact: ChangeImpact) => Promise<object | null>} [patch] Builds the PATCH body; null if the user cancels
 * @property {(patch: {plan?: string}) => unknown} [after] Runs once the patch is saved
 * @property {(reason: string) => Promise<void>} [save] Replaces `patch` for a change that needs several requests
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

/** @param {Shell} shell @param {ChangeImpact["showing"]} showing
 * @param {import("../prices/fares.js").Prices} standard @returns {ChangeKind} */
const correctionChange = (shell, showing, standard) => ({
  name: [messages.detailsKind, messages.detailsKindHint],
  fields: [
    ...titleFields(showing),
    field(messages.hallName, html("input", { name: "hall", maxlength: 200 }), "wide"),
    ...venueFields(),
  ],
  deed: messages.saveDetails,
  after: ({ plan }) => plan && keepStandard(shell, plan, standard),
  follows: (impact) => [messages.detailsEffect, bookingsKeptText(impact)],
  async patch(impact) {
    const { hall: name, ...patch } = patchOf(impact.form, impact.showing);
    if (patch.external_id && !(await acceptsDuplicates(shell, shell.opening, [{ ...impact.showing, ...patch }])))
      return null;
    if (!name) return patch;
    const { seating, details } = await shell.read(`/plans/${impact.showing.plan}`);
    return { ...patch, plan: await addPlan(shell, impact.showing, { seating: { ...seating, name }, details }) };
  },
});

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
      Boolean(impact.showing.ends_at) && messages.endMovesWithStart,
      bookingsKeptText(impact),
      shopNotificationText(shell, messages.rescheduleNotifiesShop),
      messages.noAutomaticRefunds,
    ];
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
      const old = await shell.read(`/plans/${impact.showing.plan}`);
      const plan = await files.read(old);
      const [before, after] = [await shell.hall(impact.showing.plan), hallOf(plan)];
      const [oldCount, newCount] = [before, after].map(({ seats }) => units.seats(seats.length));
      const { unmatched } = await blocksInNewPlan(shell, impact.showing, plan);

      const isConfirmed = await confirmDialog({
        title: messages.replacePlanTitle(newCount, oldCount),
        lines: [messages.newSeatsLegend, ...unmatched.map((block) => planMessages.unmatchedBlock(blockText(block)))],
        fields: [drawOverview(after, ({ id }) => (before.byId.has(id) ? "booked" : "free")).svg],
        no: messages.goBack,
        yes: messages.replacePlan,
      });
      return isConfirmed ? { plan: await addPlan(shell, impact.showing, plan) } : null;
    },
  };
}

/** @param {Shell} shell @param {ChangeImpact["showing"]} showing
 * @param {import("../prices/fares.js").PriceList} prices The prices of the showing's plan
 * @param {import("../prices/ticket-types.js").EditableTicketType[]} types The showing's ticket types, to edit
 * @param {import("../prices/fares.js").Prices} standard The hall's standard prices
 * @returns {Record<string, ChangeKind>} */
export const changeKinds = (shell, showing, prices, types, standard) => ({
  correct: correctionChange(shell, showing, standard),
  prices: priceChange(shell, showing, prices, types, standard),
  postpone: postponementChange(shell, showing),
  ...(showing.cancelled ? { reopen: reopeningChange(shell) } : { cancel: cancellationChange(shell) }),
  plan: planReplacement(shell),
});
