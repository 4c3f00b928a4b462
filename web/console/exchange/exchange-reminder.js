// @ts-check
// Reminds staff of interrupted exchanges, above every other screen. Their guests may have two valid tickets.

import { isRecording } from "./last-step.js";
import { readIsSettled } from "./settled-exchanges.js";
import { forgetExchange, unfinishedExchanges } from "./unfinished-exchanges.js";
import { ignoreApiError } from "../shell/api-client.js";
import { byId, html, redraw } from "../widgets/markup.js";
import { messages } from "./messages/exchange.messages.js";

/** @import { Shell } from "../shell/shell.js" */

export const REMINDER_INTERVALS = { busyMs: 15_000, idleMs: 30_000 };

/** The id of the old booking whose exchange is on the screen. @param {Shell} shell */
const shownBooking = ({ screen, asked }) => screen === "exchange" && asked.get("booking");

/** @param {Shell} shell */
const finishableExchanges = (shell) =>
  unfinishedExchanges().filter(({ old }) => shell.covers(old.opening) && shell.may("sell", old.opening));

/** Ends the reminders of exchanges that the server shows as settled. Sends no request unless there is a reminder.
 * @param {Shell} shell @param {import("../shell/polling.js").Poll} poll */
export async function dropSettledReminders(shell, poll) {
  const exchanges = finishableExchanges(shell);
  if (exchanges.length === 0 || isRecording() || !poll.take()) return;

  for (const exchange of exchanges) {
    const isSettled = await readIsSettled(shell, exchange).catch(ignoreApiError);
    if (!isSettled || isRecording()) continue;

    // The exchange's own screen forgets it, and shows its result.
    if (exchange.old.booking === shownBooking(shell)) void shell.mount();
    else forgetExchange(exchange);
  }
  renderExchangeReminder(shell);
}

/** @param {Shell} shell */
export function renderExchangeReminder(shell) {
  const others = finishableExchanges(shell).filter(({ old }) => old.booking !== shownBooking(shell));

  const existing = document.getElementById("exchange-reminder");
  if (others.length === 0) return existing?.remove();

  const reminder = existing ?? html("div", { id: "exchange-reminder", role: "status" });
  if (!existing) byId("openings").closest("header")?.append(reminder);
  redraw(
    reminder,
    others.map(({ old: { opening, booking, reference } }) => {
      const href = shell.link("exchange", { opening, from: opening, booking });
      return html(
        "p",
        {},
        messages.reminder(reference),
        html("a", { class: "button", href }, messages.finishFromReminder),
      );
    }),
  );
}
