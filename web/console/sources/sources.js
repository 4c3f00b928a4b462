// @ts-check
// The sources screen: lists the sources with the most queue tickets, and lets an operator exempt, block or remove them.

import { button, html, redraw, table } from "../widgets/markup.js";
import { confirmDialog, reasonField } from "../widgets/dialogs.js";
import { removeSource } from "./removals.js";
import { number } from "../localization/localization.js";
import { dominantSource, liveTickets } from "./source-report.js";
import { messages } from "./messages/sources.messages.js";
import { units } from "../localization/messages/units.messages.js";

/** @typedef {import("../shell/shell.js").Shell} Shell */
/** @typedef {import("./source-report.js").Source} Source */

/** @param {Shell} shell @param {string} source @param {Source["rule"]} rule @param {string} name */
async function setSourceRule(shell, source, rule, name) {
  const reason = reasonField();
  const effect = { exempt: messages.exemptEffect, blocked: messages.blockEffect, limited: messages.limitEffect }[rule];
  const isConfirmed = await confirmDialog({
    title: `${source}: ${name}?`,
    lines: [effect],
    fields: [reason.label],
    no: messages.cancel,
    yes: name,
  });
  return isConfirmed && shell.send(messages.saved, "PUT", `/sources/${source}`, { rule }, reason.input.value);
}

/** @param {Shell} shell @param {Source} sourceStats */
function sourceActionButtons(shell, sourceStats) {
  const { source, rule } = sourceStats;
  const { sources } = shell.watch;
  /**
   * `redraw` keeps an element and its old listener if its markup is unchanged. The `data-for` attribute forces a new
   * button when the source's counts change.
   * @param {string} name @param {string} text @param {() => Promise<any>} run
   */
  const action = (name, text, run) =>
    button(
      `${text}…`,
      async () => {
        const changed = await run();
        if (changed) sources.update(changed);
      },
      { name: `${name}-${source}`, "aria-label": `${text}: ${source}`, "data-for": JSON.stringify(sourceStats) },
    );
  const ruleButton = (/** @type {Source["rule"]} */ newRule, /** @type {string} */ text) =>
    action(newRule, text, () => setSourceRule(shell, source, newRule, text));
  return html(
    "div",
    { class: "acts" },
    rule === "limited"
      ? [ruleButton("exempt", messages.exempt), ruleButton("blocked", messages.block)]
      : ruleButton("limited", rule === "exempt" ? messages.endExemption : messages.unblock),
    liveTickets(sourceStats) > 0 && action("remove", messages.removeTickets, () => removeSource(shell, sourceStats)),
  );
}

/** @param {Shell} shell @param {import("./source-report.js").Report} report @param {string} [largest] */
function sourcesTable(shell, { tickets: total, sources }, largest) {
  const headers = [
    messages.source,
    messages.anonymous,
    messages.signedIn,
    messages.share,
    messages.heldSeats,
    messages.removed,
  ];
  const rules = { limited: "", exempt: messages.isExempt, blocked: messages.isBlocked };
  const mayAct = shell.may("manage");
  return table(
    messages.largestSources,
    mayAct ? [...headers, messages.actions] : headers,
    sources.map((row) => {
      const share = `${Math.round((100 * liveTickets(row)) / Math.max(total, 1))}%`;
      return [
        html(
          "th",
          { scope: "row", class: row.source === largest && "alarm" },
          html("code", {}, row.source),
          " ",
          html("b", {}, rules[row.rule]),
        ),
        ...[number(row.tickets), number(row.signed_in), share, number(row.held_seats ?? 0), number(row.removed)].map(
          (text, index) => html("td", { "data-label": headers[index + 1] }, text),
        ),
        ...(mayAct ? [sourceActionButtons(shell, row)] : []),
      ];
    }),
  );
}

const proxyHint = () => html("p", { class: "alarm" }, messages.proxyWarning);

/** @param {Shell} shell */
function sourcesPage(shell) {
  const {
    status,
    watch: {
      policy,
      sources: { report, hasFailed },
    },
  } = shell;
  const title = (/** @type {string} */ text) => html("h2", {}, text);
  if (status.state === "closed") return [title(messages.saleOver)];
  if (policy && !policy.max_per_source) {
    return [
      title(messages.notRecorded),
      html("p", {}, messages.howToRecord),
      shell.may("manage") &&
        html("p", {}, html("a", { class: "button", href: shell.link("rules") }, messages.openRules)),
    ];
  }
  if (!report) return [title(hasFailed ? messages.loadFailed : messages.loading)];
  const [dominant, total] = [dominantSource(report, policy?.max_per_source), units.queueTickets(report.tickets)];
  return [
    title(messages.title(total)),
    dominant?.isNearlyAll && proxyHint(),
    report.sources.length > 0
      ? sourcesTable(shell, report, dominant?.source.source)
      : html("p", {}, messages.noSources),
    html("p", { class: "soft" }, messages.explanation),
  ];
}

/** @type {import("../screens.js").Mount} */
export const mount = (section, shell) => ({ refresh: () => redraw(section, sourcesPage(shell)) });
