// @ts-check
// Reminds staff of interrupted exchanges, above every other screen. Their guests may have two valid tickets.

import { unfinishedExchanges } from "./unfinished-exchanges.js";
import { byId, html, redraw } from "../widgets/markup.js";
import { messages } from "./messages/exchange.messages.js";

/** @param {import("../shell/shell.js").Shell} shell */
export function renderExchangeReminder(shell) {
  const shown = shell.screen === "exchange" && shell.asked.get("booking");
  const others = unfinishedExchanges().filter(
    ({ old }) => old.booking !== shown && shell.covers(old.opening) && shell.may("sell", old.opening),
  );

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
