// @ts-check
// Shows the server's warnings about new showings, and asks whether to go on. Each warning about prices needs its own answer.

import { allAmounts, changedAmounts } from "../prices/price-texts.js";
import { amountsByHalls } from "../prices/table-purpose.js";
import { confirmDialog } from "../widgets/dialogs.js";
import { shortList } from "../widgets/long-lists.js";
import { html } from "../widgets/markup.js";
import { formatDateTime, showingName } from "../localization/localization.js";
import { overlapLines } from "../localization/overlap-text.js";
import { messages } from "./messages/schedule.messages.js";
import { units } from "../localization/messages/units.messages.js";

/**
 * @typedef {Record<"standard" | "other", import("../prices/fares.js").Prices | string>} PriceDoubt
 *   A draft that an earlier release saved has texts
 * @typedef {import("../prices/table-purpose.js").TableDifference} Difference
 * @typedef {{kind: string, message: string, showings: string[], is_about_prices?: boolean, band?: string, similar_band?: string, doubt?: PriceDoubt, differences?: Difference[]}} Warning
 * @typedef {import("./schedule-preview.js").ScheduledShowing} ScheduledShowing
 * @typedef {(warning: Warning, showings: ScheduledShowing[]) => import("../widgets/markup.js").Child} Remedy
 */

const MAX_NAMED_SHOWINGS = 3;

/** @param {PriceDoubt} doubt */
export function doubtText({ standard, other }) {
  const text = (/** @type {PriceDoubt["other"]} */ prices) =>
    typeof prices === "string" ? prices : shortList(allAmounts(prices)) || "–";
  return messages.unusedStandard(text(standard), text(other));
}

/** @param {Warning} warning */
export function warningText(warning) {
  const { kind, message, showings, band = "", doubt } = warning;
  const count = units.showings(showings.length);
  switch (kind) {
    case "unknown-end":
      return messages.unknownEnd(count);
    case "after-sale-end":
      return messages.afterSaleEnd(count);
    case "uncertain-prices":
      return doubt ? `${messages.uncertainPrices(count)} ${doubtText(doubt)}` : message;
    case "outdated-table":
      return messages.outdatedTable;
    case "mixed-standards":
      return messages.mixedStandards;
    case "mistyped-band":
      return messages.mistypedBand(band, warning.similar_band ?? "");
    case "outdated-band":
      return messages.outdatedBand(band, count);
    case "lower-prices":
      return messages.lowerPrices(count);
    case "omitted-day":
      return messages.omittedDay(count);
    default:
      return message;
  }
}

/** @param {Warning} warning @param {ScheduledShowing[]} known */
function showingsOf(warning, known) {
  const byId = new Map(known.map((showing) => [showing.showing, showing]));
  return warning.showings.flatMap((id) => byId.get(id) ?? []);
}

/** @param {Warning} warning */
function priceConfirmation({ kind }) {
  const checkbox = html("input", { type: "checkbox", name: "confirm-warning", required: true });
  return html("label", { class: "tick" }, checkbox, messages.priceConfirmations[kind] ?? messages.pricesAreRight);
}

/** @param {Warning[]} warnings @param {ScheduledShowing[]} known Includes the showings that they name
 * @param {Remedy} [remedy] */
export const warningElements = (warnings, known, remedy) =>
  warnings.map((warning) => {
    const showings = showingsOf(warning, known);
    const names = showings
      .slice(0, MAX_NAMED_SHOWINGS)
      .map((showing) => `${formatDateTime(showing.starts_at, showing.time_zone)} · ${showingName(showing)}`);
    if (showings.length > names.length) names.push("…");
    const control = remedy?.(warning, showings);
    return html(
      "div",
      { "data-warning": warning.kind },
      html("p", {}, html("b", {}, warningText(warning))),
      amountsByHalls(warning.differences ?? [], ({ before, after }) => changedAmounts(before, after)).map(
        ({ places, amounts }) => html("p", {}, `${places}: ${amounts}`),
      ),
      names.map((name) => html("p", {}, html("small", {}, name))),
      control && html("p", { class: "offer" }, control),
      warning.is_about_prices && priceConfirmation(warning),
    );
  });

/** Asks in a dialog about the warnings that the user has not seen.
 * @param {Warning[]} warnings @param {ScheduledShowing[]} known @param {Warning[]} [seen] */
export async function acceptsWarnings(warnings, known, seen = []) {
  const open = warnings.filter((warning) => !seen.some(({ message }) => message === warning.message));
  if (open.length === 0) return true;

  return confirmDialog({
    title: messages.warningsTitle,
    lines: warningElements(
      open.filter((it) => !it.is_about_prices),
      known,
    ),
    fields: warningElements(
      open.filter((it) => it.is_about_prices),
      known,
    ),
    no: messages.cancel,
    yes: messages.continueAnyway,
  });
}

/** Lists the showings that are in the way. @param {import("./programme-checks.js").Overlap[]} overlaps */
export const overlapElements = (overlaps) =>
  overlaps.length > 0
    ? [
        html(
          "div",
          { "data-warning": "hall-in-use" },
          html("p", {}, html("b", {}, messages.hallInUse)),
          overlapLines(overlaps).map((line) => html("p", {}, html("small", {}, line))),
        ),
      ]
    : [];
