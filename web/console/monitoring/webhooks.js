// @ts-check
// The webhooks screen: each receiver's delivery status and dead letters.

import { WAITING_FOR_VIEWS, isReceiverFailing } from "./alarms.js";
import { button, html, redraw, table } from "../widgets/markup.js";
import { number, formatShortTime, localizedTitle } from "../localization/localization.js";
import { messages } from "./messages/monitoring.messages.js";
import { units } from "../localization/messages/units.messages.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("./sale-monitor.js").Receiver} Receiver
 */

const messageCount = (/** @type {number} */ count) => units.messages(count);

/** @param {string} failure The server's English description of the last attempt */
function failureText(failure) {
  if (failure.startsWith("held back")) return messages.heldBack;
  const [, status] = /^answered (\d+)/.exec(failure) ?? [];
  return status ? `HTTP ${status}` : messages.noResponse(failure);
}

/** @param {Receiver[]} receivers @param {boolean} hasDeadElsewhere */
function deliveryHeadline(receivers, hasDeadElsewhere) {
  if (receivers.length === 0) return messages.noReceivers;
  const sum = (/** @type {"waiting" | "dead_count"} */ name) =>
    receivers.reduce((total, receiver) => total + receiver[name], 0);
  const [dead, waiting] = [sum("dead_count"), sum("waiting")];
  const parts = [
    dead > 0 && `${messageCount(dead)} ${messages.rejected}`,
    waiting > 0 && `${messageCount(waiting)} ${messages.pending}`,
  ];
  return parts.filter(Boolean).join(", ") || (hasDeadElsewhere ? messages.allDeliveredHere : messages.allDelivered);
}

/** @param {Shell} shell @param {Receiver} receiver */
function receiverStatus(shell, receiver) {
  const { next, dead_count: dead } = receiver;
  if (!next) return dead > 0 ? messages.deliveredExceptRejected : messages.upToDate;
  if (!next.fault) return messages.delivering;
  if (next.fault === WAITING_FOR_VIEWS) return messages.waitingForViews;
  const [since, attempts] = [formatShortTime(next.since, shell.zone), units.attempts(next.attempts)];
  return [
    messages.retryingSince(since, attempts),
    isReceiverFailing(receiver, shell.now()) ? messages.contactReceiver : messages.retriesAutomatically,
    failureText(next.fault),
  ];
}

/** @param {Shell} shell @param {Receiver} receiver */
function deadLettersSection(shell, { receiver, dead, dead_count: count }) {
  const title = messages.rejectedTitle(receiver);
  const redrive = async () => {
    shell.tell("");
    await shell.command("POST", `/webhooks/${encodeURIComponent(receiver)}/redrive`);
    shell.tell(messages.resending);
    await shell.refresh();
  };
  return html(
    "div",
    { class: "dead" },
    html("h3", {}, title),
    html("p", {}, messages.resendAdvice, count > dead.length && messages.firstListed(dead.length)),
    shell.may("manage") &&
      html("p", {}, button(messages.resend(messageCount(count)), redrive, { class: "main", name: "redrive" })),
    table(
      title,
      [messages.time, messages.event, messages.response, messages.attempts],
      dead.map(({ id, type, since, fault, attempts }) => [
        formatShortTime(since, shell.zone),
        [type, " ", html("small", {}, id)],
        fault && failureText(fault),
        number(attempts),
      ]),
    ),
  );
}

/** Links to the other openings whose messages were rejected. @param {Shell} shell */
function otherOpeningsSection(shell) {
  const links = shell.watch.deadElsewhere.map(({ opening, dead_count: count }) => {
    const status = shell.openings.find((listed) => listed.opening === opening);
    const name = status ? `${localizedTitle(status)} (${opening})` : opening;
    return html("li", {}, html("a", { href: shell.link("webhooks", { opening }) }, name), `: ${messageCount(count)}`);
  });
  return html(
    "div",
    { class: "dead elsewhere" },
    html("h3", { class: "alarm" }, messages.rejectedElsewhere),
    html("ul", {}, links),
  );
}

/** @param {Shell} shell */
function webhooksPage(shell) {
  const { receivers, deadElsewhere } = shell.watch;
  if (!receivers) return [html("h2", {}, messages.statusUnavailable)];
  const countCell = (/** @type {number} */ count, /** @type {boolean} */ isRed) =>
    html("td", { class: isRed ? "n alarm" : "n" }, number(count));
  const counts = [messages.pendingColumn, messages.rejectedColumn].map((name) =>
    html("th", { scope: "col", class: "n" }, name),
  );
  return [
    html("h2", {}, deliveryHeadline(receivers, deadElsewhere.length > 0)),
    receivers.length > 0 &&
      table(
        messages.receivers,
        [messages.receiver, ...counts, messages.status],
        receivers.map((receiver) => [
          html("th", { scope: "row" }, html("b", {}, receiver.receiver)),
          countCell(receiver.waiting, isReceiverFailing(receiver, shell.now())),
          countCell(receiver.dead_count, receiver.dead_count > 0),
          receiverStatus(shell, receiver),
        ]),
        "receivers",
      ),
    receivers.filter(({ dead_count: dead }) => dead > 0).map((receiver) => deadLettersSection(shell, receiver)),
    deadElsewhere.length > 0 && otherOpeningsSection(shell),
  ];
}

/** @type {import("../screens.js").Mount} */
export const mount = (section, shell) => ({ refresh: () => redraw(section, webhooksPage(shell)) });
