// @ts-check
// The console's footer: a timeline of the sale, and the pause, bypass, message and close buttons.

import { button, byId, html, redraw } from "../widgets/markup.js";
import { bypass, close, message, pause, protect, resume } from "./sale-actions.js";
import { formatShortTime } from "../localization/localization.js";
import { draw as svgElement } from "../../seats/element.js";
import { messages } from "./messages/sale-status.messages.js";

/** @typedef {import("./shell.js").Shell} Shell */

/** The percentage of the timeline's width that represents the lobby. */
const LOBBY_PERCENT = 15;

/** The position of `time` on the timeline, from 0 to 100.
 * @param {import("./shell.js").Status} status @param {number} time */
function timelinePercent(status, time) {
  const [opensAt, closesAt] = [Date.parse(status.opens_at), Date.parse(status.closes_at)];
  return Math.min(Math.max(LOBBY_PERCENT + ((100 - LOBBY_PERCENT) * (time - opensAt)) / (closesAt - opensAt), 0), 100);
}

/** @param {Shell} shell */
function timeline(shell) {
  const {
    status,
    zone,
    watch: {
      pace: { goneAt: soldOutAt },
    },
  } = shell;
  const opensAt = formatShortTime(status.opens_at, zone);
  const end =
    status.state === "closed"
      ? messages.closedMark(status.closed_at ? formatShortTime(status.closed_at, zone) : "")
      : messages.closesMark(formatShortTime(status.closes_at, zone));
  const line = (/** @type {string} */ name, /** @type {number} */ endPercent) =>
    svgElement("line", { class: name, x1: 0, x2: `${endPercent}%`, y1: "50%", y2: "50%" });
  /** @param {number} x @param {string} y @param {string} text */
  const tickMark = (x, y, text) =>
    svgElement(
      "g",
      {},
      svgElement("line", { x1: `${x}%`, x2: `${x}%`, y1: "34%", y2: "66%" }),
      svgElement("text", { x: `${x}%`, y, "text-anchor": x > 60 ? "end" : "start" }, text),
    );
  return svgElement(
    "svg",
    {},
    line("ahead", 100),
    line("past", status.state === "closed" ? 100 : timelinePercent(status, shell.now())),
    tickMark(0, "95%", messages.lobbyMark),
    tickMark(LOBBY_PERCENT, "95%", messages.opensMark(opensAt)),
    tickMark(100, "95%", end),
    soldOutAt
      ? tickMark(timelinePercent(status, soldOutAt), "0.75em", messages.soldOutMark(formatShortTime(soldOutAt, zone)))
      : "",
  );
}

/** @param {Shell} shell */
export function renderFooter(shell) {
  const { state, message: currentMessage } = shell.status;
  /** @param {(shell: Shell) => unknown} action @param {string[]} words @param {import("../widgets/markup.js").Attributes} attributes */
  const twoLineButton = (action, [name, subtitle], attributes) =>
    shell.may("manage") &&
    button([html("b", {}, name), " ", html("small", {}, subtitle)], () => action(shell), {
      class: "two",
      "data-does": action.name,
      ...attributes,
    });
  const sites = shell.watch.gateSites;
  const bypassSwitch = sites.some((site) => site.bypass)
    ? twoLineButton(protect, [messages.protect, messages.protectHint], { name: "bypass" })
    : twoLineButton(bypass, [messages.bypass, messages.bypassHint], { name: "bypass" });
  redraw(
    byId("dock"),
    html(
      "p",
      { class: "more" },
      state === "paused"
        ? twoLineButton(resume, [messages.resume, messages.resumeHint], { name: "pause" })
        : twoLineButton(pause, [messages.pause, messages.pauseHint], { name: "pause", disabled: state !== "open" }),
      sites.length > 0 && bypassSwitch,
    ),
    html("div", { class: "timeline" }, timeline(shell)),
    html(
      "p",
      { class: "more" },
      twoLineButton(message, [messages.announce, currentMessage ? messages.announcementShown : messages.announceHint], {
        name: "message",
      }),
      twoLineButton(close, [messages.close, messages.closeHint], { name: "close", disabled: state === "closed" }),
    ),
  );
}
