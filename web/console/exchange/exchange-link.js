// @ts-check
// The link from a booking to its exchange.

import { html } from "../widgets/markup.js";
import { messages } from "./messages/exchange.messages.js";

/** @param {import("../shell/shell.js").Shell} shell @param {{booking: string}} booking */
export const exchangeLink = (shell, { booking }) =>
  html(
    "a",
    { class: "button", href: shell.link("exchange", { from: shell.opening, booking }), "data-action": "exchange" },
    messages.exchangeButton,
  );
