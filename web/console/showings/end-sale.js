// @ts-check
// The form that ends the sale of one showing, or of all upcoming ones, for good.

import { isOver } from "../hall/seats-left.js";
import { confirmDialog } from "../widgets/dialogs.js";
import { html } from "../widgets/markup.js";
import { showingLabel } from "./showing-label.js";
import { messages } from "./messages/showings.messages.js";
import { units } from "../localization/messages/units.messages.js";

/** @param {import("../shell/shell.js").Shell} shell @param {import("../shell/shell.js").Showing} showing
 * @returns {import("./change-kinds.js").ChangeKind} */
export function saleEnding(shell, showing) {
  const { selected } = shell;
  const upcoming = () => selected.showings.filter((it) => !it.cancelled && !it.sale_ended && !isOver(selected, it));
  const appliesToAll = html("input", { type: "checkbox", name: "all-upcoming" });
  const chosen = () => (appliesToAll.checked ? upcoming() : [showing]);
  const effects = () => [messages.endSaleEffect(units.showings(chosen().length)), messages.endSaleKeeps];
  const hasOthers = upcoming().some((it) => it.showing !== showing.showing);

  return {
    name: [messages.endSaleKind, messages.endSaleKindHint],
    fields: hasOthers
      ? [html("label", { class: "tick" }, appliesToAll, messages.endAllUpcoming(units.showings(upcoming().length)))]
      : [],
    deed: messages.endSaleButton,
    follows: effects,
    async save(reason) {
      await selected.refresh();
      const change = chosen().map((it) => ({ showing: it.showing, sale_ended: true }));
      const isConfirmed = await confirmDialog({
        title: messages.endSaleTitle,
        subject: appliesToAll.checked ? units.showings(change.length) : showingLabel(showing),
        lines: effects(),
        danger: true,
        no: messages.goBack,
        yes: messages.endSale,
        type: { count: change.length, label: messages.confirmShowings(String(change.length)) },
      });
      if (!isConfirmed) return;

      await shell.send(messages.saleEnded, "PATCH", "/showings", { change }, reason, selected.opening);
    },
  };
}
