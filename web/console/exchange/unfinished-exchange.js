// @ts-check
// An exchange across openings that the server has begun and not finished. Any till can finish or undo it.

import { stepParams } from "./exchange-frame.js";
import { isRefusal, requestFinish, requestUndo } from "./exchange-request.js";
import { reversalText, settlementText } from "./settlement.js";
import { referenceOf } from "../bookings/booking-actions.js";
import { problemKind } from "../localization/problems.js";
import { ApiError, errorMessage } from "../shell/api-client.js";
import { confirmDialog } from "../widgets/dialogs.js";
import { button, html } from "../widgets/markup.js";
import { messages } from "./messages/exchange.messages.js";

/**
 * @import { Located } from "./exchange-bookings.js"
 * @import { Shell } from "../shell/shell.js"
 * @typedef {NonNullable<Located["booking"]["unfinished_exchange"]>} Unfinished
 */

/** @param {Shell} shell @param {Located} old @param {Unfinished} exchange @param {string} outcome */
function reportUndone(shell, { client, booking }, exchange, outcome) {
  shell.tell(`${outcome} ${reversalText(exchange)}`.trim(), Boolean(exchange.difference?.amount));
  return shell.screen === "exchange"
    ? shell.go("find", { opening: client.opening, q: referenceOf(booking) })
    : shell.refresh();
}

/** @param {Shell} shell @param {Located} old @param {Unfinished} exchange */
export const reportUndoneElsewhere = (shell, old, exchange) =>
  reportUndone(shell, old, exchange, `${messages.notExchanged} ${messages.undoneElsewhere}`);

/** @param {Shell} shell @param {Located} old @param {Unfinished} exchange */
const showFinished = (shell, old, { opening }) => shell.go("exchange", stepParams(old, { opening, finished: 1 }));

/** @param {Shell} shell @param {Located} old @param {Unfinished} exchange */
async function finish(shell, old, exchange) {
  shell.tell("");
  try {
    await requestFinish(shell, old, exchange);
  } catch (error) {
    if (!(error instanceof ApiError && isRefusal(error))) throw error;

    // The server knows no exchange under this id once another till has undone it.
    if (problemKind(error.document) === "invalid") return reportUndoneElsewhere(shell, old, exchange);
    return reportUndone(shell, old, exchange, `${messages.notExchanged} ${errorMessage(error)}`);
  }
  return showFinished(shell, old, exchange);
}

/** @param {Shell} shell @param {Located} old @param {Unfinished} exchange */
async function undo(shell, old, exchange) {
  const isConfirmed = await confirmDialog({
    title: messages.undoTitle(referenceOf(old.booking)),
    lines: [messages.undoNote, Boolean(exchange.difference?.amount) && messages.undoBeforeMoney],
    danger: true,
    no: messages.notNow,
    yes: messages.undo,
  });
  if (!isConfirmed) return undefined;

  shell.tell("");
  try {
    await requestUndo(shell, old, exchange);
  } catch (error) {
    if (!(error instanceof ApiError && error.document.exchanged_for)) throw error;

    await showFinished(shell, old, exchange);
    return shell.tell(messages.finishedInstead, true);
  }
  return reportUndone(shell, old, exchange, messages.wasUndone);
}

/** States the money, and offers to finish or undo the exchange. Returns nothing if the booking has none.
 * @param {Shell} shell @param {Located["booking"]} booking */
export function unfinishedExchangePanel(shell, booking, client = shell.selected) {
  const exchange = booking.unfinished_exchange;
  if (!exchange) return null;

  const old = { client, booking };
  const mayEnd = shell.may("sell", client.opening) && shell.covers(exchange.opening);
  // `data-for` makes `redraw` replace the buttons of an earlier exchange.
  const attributes = { "data-for": exchange.booking };

  return html(
    "div",
    { class: "unfinished-exchange" },
    html("p", {}, html("b", {}, messages.unfinished)),
    html(
      "p",
      {},
      exchange.difference?.amount
        ? messages.unfinishedMoney(settlementText(exchange), exchange.key ?? "")
        : messages.even,
    ),
    mayEnd
      ? html(
          "p",
          { class: "acts" },
          button(messages.finish, () => finish(shell, old, exchange), { class: "main", name: "finish", ...attributes }),
          button(messages.undoButton, () => undo(shell, old, exchange), { name: "undo", ...attributes }),
        )
      : html("p", {}, messages.needsOtherKey),
  );
}
