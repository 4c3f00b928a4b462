// @ts-check
// The questions about a new end of the sale. A sale that has ended cannot be reopened.

import { confirmDialog, showDialog } from "../widgets/dialogs.js";
import { formatDateTime } from "../localization/localization.js";
import { messages } from "./messages/rules.messages.js";
import { messages as scheduleMessages } from "../schedule/messages/schedule.messages.js";
import { units } from "../localization/messages/units.messages.js";

/** @import { Shell } from "../shell/shell.js" */

/** Some sales are meant to end before their showings, so this asks only if more showings would be left behind.
 * @param {Shell} shell @param {number} end */
function acceptsLaterShowings({ showings, status }, end) {
  const countAfter = (/** @type {number} */ time) =>
    showings.filter((it) => !it.cancelled && !it.sale_ended && Date.parse(it.starts_at) > time).length;
  if (countAfter(end) <= countAfter(Date.parse(status.closes_at))) return true;

  return confirmDialog({
    title: messages.earlierEndTitle,
    lines: [scheduleMessages.afterSaleEnd(units.showings(countAfter(end)))],
    danger: true,
    no: messages.goBack,
    yes: messages.saveAnyway,
  });
}

/** The change of the queue's closing time that goes with a new end. Null if staff go back.
 * @param {Shell} shell @param {number} end */
async function queueTimeFor({ status, zone }, end) {
  const delay = end - Date.parse(status.closes_at);
  if (status.state === "draining") {
    const question = { title: messages.closedQueueTitle, lines: [messages.closedQueueEndsSale] };
    return delay < 0 || (await confirmDialog({ ...question, no: messages.goBack, yes: messages.saveAnyway }))
      ? {}
      : null;
  }
  if (!status.drains_at) return {};

  const drainsAt = Date.parse(status.drains_at);
  const answer = await showDialog({
    title: messages.moveQueueTitle,
    lines: [messages.queueEndsSale(formatDateTime(drainsAt, zone))],
    no: messages.goBack,
    instead: { keep: drainsAt <= end && messages.keepQueueTime },
    yes: messages.moveQueue(formatDateTime(drainsAt + delay, zone)),
  });
  if (answer === "no") return null;
  return answer === "keep" ? {} : { drains_at: new Date(drainsAt + delay).toISOString() };
}

/** Completes a change of the opening's title and times with staff's answers. Null if they go back.
 * @param {Shell} shell @param {{closes_at?: string, drains_at?: string | null}} patch */
export async function confirmedTimes(shell, patch) {
  if (!patch.closes_at || shell.status.state === "closed") return patch;

  const end = Date.parse(patch.closes_at);
  if (!(await acceptsLaterShowings(shell, end))) return null;

  const hasQueueTime = "drains_at" in patch && shell.status.state !== "draining";
  const queueTime = hasQueueTime ? {} : await queueTimeFor(shell, end);
  return queueTime && { ...patch, ...queueTime };
}
