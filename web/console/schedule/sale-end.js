// @ts-check
// Warns of a sale that ends before its showings, and extends it. A sale that has ended cannot be reopened.

import { button, html, redraw } from "../widgets/markup.js";
import { formatDateTime, localizedTitle } from "../localization/localization.js";
import { showingEnd } from "../../shared/venue-calendar.js";
import { messages } from "./messages/schedule.messages.js";
import { units } from "../localization/messages/units.messages.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("../shell/opening-client.js").OpeningClient} OpeningClient
 * @typedef {import("./schedule-preview.js").ScheduledShowing} ScheduledShowing
 */

const DAY_MS = 86_400_000;
const NOTICE_MS = 7 * DAY_MS;

/** A sale that lasts only hours is meant to end before its showings, so it gets no notice.
 * @param {import("../shell/shell.js").Status} status @param {number} now */
function endsSoon({ state, rehearsal, opens_at: opensAt, closes_at: closesAt }, now) {
  const end = Date.parse(closesAt);
  return state !== "closed" && !rehearsal && end - now < NOTICE_MS && end - Date.parse(opensAt) > DAY_MS;
}

/** The button that extends a sale until all `showings` are over.
 * @param {ScheduledShowing[]} showings @param {{sold_until_s?: number}} rules @param {(end: number) => unknown} extend */
export function extensionButton(showings, rules, extend) {
  const end = Math.max(...showings.map((showing) => showingEnd(showing, rules)));
  const label = messages.extendSale(formatDateTime(end, showings[0].time_zone));
  return button(label, () => extend(end), { name: "extend-sale" });
}

/** Moves the end of the sale, and the closing of its queue with it.
 * @param {Shell} shell @param {OpeningClient} opening @param {number} end */
export async function extendSale(shell, opening, end) {
  // A colleague may have extended it further.
  await opening.refresh();
  const { closes_at: closesAt, drains_at: drainsAt, state } = opening.status;
  const delay = end - Date.parse(closesAt);
  const delayed = (/** @type {string} */ time) => new Date(Date.parse(time) + delay).toISOString();
  const times = {
    closes_at: delayed(closesAt),
    drains_at: drainsAt && state !== "draining" ? delayed(drainsAt) : undefined,
  };
  if (delay > 0) await opening.command("PATCH", "", times);
  await opening.refresh();
  shell.tell(messages.saleExtended);
}

/** The notices for the listed openings. @param {Shell} shell */
export function saleEndNotices(shell) {
  const area = html("div", { class: "step sale-ends", hidden: true });

  /** @param {import("../shell/shell.js").Status} listed */
  async function notice(listed) {
    const opening = shell.list.client(listed.opening);
    await opening.update(listed);
    const { status, showings, zone } = opening;
    const later = showings.filter(
      ({ starts_at: at, cancelled }) => !cancelled && Date.parse(at) > Date.parse(status.closes_at),
    );
    if (later.length === 0 || !endsSoon(status, shell.now())) return null;
    const text = messages.saleEndsSoon(
      localizedTitle(status),
      formatDateTime(status.closes_at, zone),
      units.showings(later.length),
    );
    const extend = (/** @type {number} */ end) => extendSale(shell, opening, end).then(refresh);
    return html(
      "p",
      { class: "acts offer", "data-ending": status.opening },
      html("span", { class: "alarm" }, text),
      shell.may("manage", status.opening) && extensionButton(later, status.rules, extend),
    );
  }

  /** @returns {Promise<void>} */
  async function refresh() {
    redraw(area, await Promise.all(shell.openings.filter((status) => endsSoon(status, shell.now())).map(notice)));
    area.hidden = !area.hasChildNodes();
  }
  return { area, refresh };
}
