// @ts-check
// Formats the details of staff actions in the console's language. The API sends them as terse English text, followed by
// the reason that staff typed (see projector/src/booking/staff_actions.rs).

import { formatDateTime, showingName } from "../localization/localization.js";
import { allRules, offValue } from "../rules/rule-meanings.js";
import { ruleName, ruleValue } from "../rules/rule-text.js";
import { formatDay } from "../schedule/programme-days.js";
import { showingPlace } from "../../shared/showing-name.js";
import { OMITTED_SOLD_UNTIL_S } from "../../shared/venue-calendar.js";
import { messages } from "./messages/action-log.messages.js";
import { units } from "../localization/messages/units.messages.js";

/** @typedef {{zone: string | undefined, showings: Map<string, import("../shell/shell.js").Showing>}} Context */

const TIME = String.raw`\d{4}-[\d-]+T[\d:.]+Z`;
/** Matches each `name value` pair at the start of a policy change's detail text. List values are JSON arrays. */
const CHANGED_RULE = /(, )?(\w+) (by default|\[(?:"(?:[^"\\]|\\.)*"|[^"])*?\](?=, |: |$)|[\w-]+)/gy;
const SALE_TIMES = new RegExp(`, opens (${TIME})(?:, drains (${TIME}))?, closes (${TIME})`);
const CHANGED_SHOWING = new RegExp(`^([a-z0-9-]+): (.*?), (${TIME})(, called off)?(, sale ended)?`, "s");

/** @param {string} name @param {string} text The value as the API wrote it @param {Context} context */
function changedValue(name, text, { zone }) {
  const rule = allRules().find((candidate) => candidate.name === name) ?? { name, range: [], says: "", means: "" };
  if (text === "by default") return ruleValue(rule, name === "sold_until_s" ? OMITTED_SOLD_UNTIL_S : offValue(rule));
  const value = /^(\[|-?\d+$|true$|false$)/.test(text) ? JSON.parse(text) : text;
  if (name !== "phases" || value.length === 0) return ruleValue(rule, value);
  return value.map((/** @type {{starts_at: string}} */ phase) => formatDateTime(phase.starts_at, zone)).join("; ");
}

/** Replaces a showing's id with its name and time. @param {string} detail @param {Context} context */
const seatActionText = (detail, { showings }) =>
  detail
    .replace(/^([0-9a-f-]{36}) exchanged (for|from) (\S+)/, (_, booking, side, other) =>
      side === "for" ? messages.exchangedFor(booking, other) : messages.exchangedFrom(booking, other),
    )
    .replace(/ and (\d+) more(?= \(| → |: |$)/, (_, count) => ` ${messages.moreSeats(count)}`)
    .replace(/^((?:[0-9a-f-]{36}, )?)([a-z0-9-]+)(?=: |$)/, (text, booking, id) => {
      const showing = showings.get(id);
      return showing
        ? `${booking}${showingName(showing)}, ${formatDateTime(showing.starts_at, showing.time_zone)}`
        : text;
    });

/** Describes a changed showing by the title and time that the action set, which may differ from its current ones.
 * @param {string} detail @param {Context} context */
const changedShowingText = (detail, { showings, zone }) =>
  detail.replace(CHANGED_SHOWING, (_, id, title, startsAt, cancelled, hasEnded) => {
    const current = showings.get(id);
    const name = showingName({ ...current, title, titles: current?.title === title ? current?.titles : {} });
    const time = formatDateTime(startsAt, current?.time_zone ?? zone);
    return [name, time, cancelled && messages.showingCancelled, hasEnded && messages.saleEnded]
      .filter(Boolean)
      .join(", ");
  });

/** Describes each entry of a list that the API has shortened. @param {string} detail @param {(entry: string) => string} describe */
const listText = (detail, describe) =>
  detail
    .split("; ")
    .map(describe)
    .join("; ")
    .replace(/ and (\d+) more(?=[ :]|$)/g, (_, count) => ` ${messages.moreSeats(count)}`);

/** An added showing is listed by its id alone. @param {string} entry @param {Context} context */
const batchEntryText = (entry, context) =>
  CHANGED_SHOWING.test(entry)
    ? changedShowingText(entry, context)
    : entry.replace(/^[a-z0-9-]+(?= and \d|: |$)/, (id) => seatActionText(id, context));

/** Names a plan's hall, unless the plan is used at several venues. @param {string} plan @param {Context} context */
function hallOfPlan(plan, { showings }) {
  const places = new Set([...showings.values()].filter((it) => it.plan === plan).map(showingPlace));
  return (places.size === 1 && [...places][0]) || plan;
}

/** @param {string} entry @param {Context} context */
function hallFactText(entry, context) {
  const hall = (/** @type {string} */ plan) => hallOfPlan(plan, context);
  /** @type {[RegExp, (...values: string[]) => string][]} */
  const forms = [
    [/^([a-z0-9-]+): (.*?) out of service(?= \()/s, (plan, seats) => messages.outOfService(hall(plan), seats)],
    [/^([a-z0-9-]+): (.*?) in service/s, (plan, seats) => messages.inService(hall(plan), seats)],
    [
      /^standard prices of ([a-z0-9-]+) from ([\d-]{10})/,
      (plan, day) => messages.pricesFrom(hall(plan), formatDay(day)),
    ],
    [/^([a-z0-9-]+) at (?!.* → )/s, (plan) => `${plan} · `],
  ];

  const [pattern, text] = forms.find(([candidate]) => candidate.test(entry)) ?? [];
  return pattern && text ? entry.replace(pattern, (_, ...values) => text(...values)) : entry;
}

/** @param {string} event @param {string} detail @param {Context} context */
export function detailText(event, detail, context) {
  const time = (/** @type {string} */ at) => formatDateTime(at, context.zone);
  /** @type {Record<string, string>} */
  const words = {
    bypass: messages.gateBypass,
    queue: messages.gateQueue,
    rollover: messages.gateRollover,
    exempt: messages.sourceExempt,
    blocked: messages.sourceBlocked,
    limited: messages.sourceLimited,
  };
  switch (event) {
    case "MessageChanged":
    case "PlanAdded":
    case "VisitorsAdmitted":
      return detail;
    case "PolicyChanged":
      return detail.replace(
        CHANGED_RULE,
        (_, separator, name, value) => `${separator ?? ""}${ruleName(name)} → ${changedValue(name, value, context)}`,
      );
    case "OpeningRescheduled":
      return detail.replace(SALE_TIMES, (_, opens, drains, closes) =>
        [
          "",
          messages.salePeriod(time(opens), time(closes)),
          ...(drains ? [messages.queueCloses(time(drains))] : []),
        ].join(", "),
      );
    case "ShowingChanged":
      return changedShowingText(detail, context);
    case "ShowingsChanged":
      return listText(detail, (entry) => batchEntryText(entry, context));
    case "HallFactsStated":
      return listText(detail, (entry) => hallFactText(entry, context));
    case "TicketsRemoved":
      return detail
        .replace(/^(\w+) × (\d+)/, (_, source, count) =>
          messages.ticketsOfSource(units.queueTickets(Number(count)), source),
        )
        .replace(/^([0-9a-f]{12})[0-9a-f]{52}/, `${messages.queueTicket} $1…`);
    case "GateChanged":
      return detail.replace(/^[^:]+/, (flags) => flags.replace(/\w+/g, (flag) => words[flag] ?? flag));
    case "SourceRuled":
      return detail.replace(/^(\w+) (\w+)/, (_, source, rule) => `${source} ${words[rule] ?? rule}`);
    default:
      return seatActionText(detail, context);
  }
}
