// @ts-check
// Dialogs with which an operator removes one queue ticket, or all tickets of a source.

import { field, html } from "../widgets/markup.js";
import { confirmDialog } from "../widgets/dialogs.js";
import { number } from "../localization/localization.js";
import { messages } from "./messages/sources.messages.js";
import { units } from "../localization/messages/units.messages.js";

/** @typedef {import("../shell/shell.js").Shell} Shell */

/** Asks for the reason for a removal. Returns null if the operator cancels.
 * @param {string} title @param {HTMLElement[]} options */
async function askReason(title, options = []) {
  const reason = html("input", {
    name: "reason",
    required: true,
    pattern: ".*\\S.*",
    maxlength: 200,
    autocomplete: "off",
  });
  const isConfirmed = await confirmDialog({
    title,
    lines: [messages.removalEffect, messages.removalKeeps, html("b", {}, messages.removalReasonNote)],
    fields: [field(messages.requiredReason, reason, "wide"), ...options],
    danger: true,
    no: messages.cancel,
    yes: messages.remove,
  });
  return isConfirmed ? reason.value : null;
}

/** @param {Shell} shell @param {string} ticket */
export async function removeTicket(shell, ticket) {
  const reason = await askReason(messages.removeVisitorTitle);
  if (reason) await shell.send(messages.ticketRemoved, "DELETE", `/tickets/${ticket}`, undefined, reason);
}

/** @param {Shell} shell @param {import("./source-report.js").Source} sourceStats */
export async function removeSource(shell, { source, tickets, signed_in: signedIn, rule }) {
  const block = html("input", { type: "checkbox", name: "block" });
  const includeSignedIn = html("input", { type: "checkbox", name: "signed_in", required: tickets === 0 });
  const count = units.queueTickets(tickets);
  const title = tickets > 0 ? messages.removeSourceTitle(count, source) : messages.removeSignedInTitle(source);
  const reason = await askReason(
    title,
    [
      rule !== "blocked" && html("label", { class: "tick" }, block, messages.alsoBlock),
      signedIn > 0 && html("label", { class: "tick" }, includeSignedIn, messages.includeSignedIn(number(signedIn))),
    ].filter((option) => option !== false),
  );
  if (!reason) return;
  const path = `/sources/${source}/tickets?block=${block.checked}&signed_in=${includeSignedIn.checked}`;
  return shell.send(messages.ticketsRemoved, "DELETE", path, undefined, reason);
}
