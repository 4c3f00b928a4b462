// @ts-check
// The list of staff actions recorded in the log: who did what, and when.

import { detailText } from "./action-details.js";
import { html, timelineList } from "../widgets/markup.js";
import { formatShortTime } from "../localization/localization.js";
import { messages } from "./messages/action-log.messages.js";

/** @param {string} event */
export const actionLabel = (event) => messages.actions[event] ?? messages.otherAction;

/** The log stores a change of standard prices as a plan. @param {string} event @param {string} detail
 * @param {import("./action-details.js").Context} context */
function actionText(event, detail, context) {
  const prices = event === "PlanAdded" && /^standard prices of (.*)/s.exec(detail)?.[1];
  if (prices) return `${messages.standardPricesSet}: ${prices}`;
  return actionLabel(event) + (detail && `: ${detailText(event, detail, context)}`);
}

/** @param {import("../shell/shell.js").Shell} shell */
export function actionLog({ watch: monitor, zone, showings }) {
  const context = { zone, showings: new Map(showings.map((showing) => [showing.showing, showing])) };
  return [
    html("h3", {}, messages.title),
    timelineList(
      monitor.acts.map(({ at, who, what, detail }) => [
        formatShortTime(at, zone),
        [html("b", {}, who), ` ${actionText(what, detail, context)}`],
      ]),
    ),
  ];
}
