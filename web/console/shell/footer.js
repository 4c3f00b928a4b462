// @ts-check
// @served-as dock.js
// The bottom of the page: the evening from lobby to close, between pause, message and close.

import { button, byId, html, redraw } from "../widgets/markup.js";
import { close, message, pause, resume } from "./sale-actions.js";
import { say, when } from "../localization/localization.js";
import { draw } from "../../seats/element.js";

/** @typedef {import("./shell.js").Shell} Shell */

/** The share of the axis that lies before tickets open, in percent. */
const LOBBY = 15;

/** Where a time is on the evening's axis, from 0 to 100.
 * @param {import("./shell.js").Status} status @param {number} at */
function across(status, at) {
  const [opens, closes] = [Date.parse(status.opens_at), Date.parse(status.closes_at)];
  return Math.min(Math.max(LOBBY + (100 - LOBBY) * (at - opens) / (closes - opens), 0), 100);
}

/** @param {Shell} shell */
function timeline(shell) {
  const { status, zone, watch: { pace: { goneAt } } } = shell;
  const [opens, closes] = [when(status.opens_at, zone), when(status.closes_at, zone)];
  const line = (/** @type {string} */ name, /** @type {number} */ to) => draw("line", { class: name, x1: 0, x2: `${to}%`, y1: "50%", y2: "50%" });
  /** @param {number} x @param {string} y @param {string} text */
  const mark = (x, y, text) => draw("g", {},
    draw("line", { x1: `${x}%`, x2: `${x}%`, y1: "34%", y2: "66%" }),
    draw("text", { x: `${x}%`, y, "text-anchor": x > 60 ? "end" : "start" }, text));
  return draw("svg", {}, line("ahead", 100), line("past", status.state === "closed" ? 100 : across(status, shell.now())),
    mark(0, "95%", say("lobby", "대기실")), mark(LOBBY, "95%", say(`${opens} open`, `${opens} 오픈`)),
    mark(100, "95%", say(`${closes} closes`, `${closes} 종료`)),
    goneAt ? mark(across(status, goneAt), "0.75em", say(`sold out at about ${when(goneAt, zone)}`, `${when(goneAt, zone)}쯤 매진`)) : "");
}

/** @param {Shell} shell */
export function showDock(shell) {
  const { state, message: shown } = shell.status;
  /** @param {(shell: Shell) => unknown} deed @param {string[]} words @param {import("../widgets/markup.js").Attributes} more */
  const two = (deed, [name, what], more) => shell.may("manage")
    && button([html("b", {}, name), " ", html("small", {}, what)], () => deed(shell), { class: "two", "data-does": deed.name, ...more });
  redraw(byId("dock"),
    html("p", { class: "more" }, state === "paused"
      ? two(resume, say(["Go on", "let people in"], ["다시 시작", "다시 입장시키기"]), { name: "pause" })
      : two(pause, say(["Pause", "let nobody in"], ["입장 일시 중지", "새 입장 없음"]), { name: "pause", disabled: state !== "open" })),
    html("div", { class: "timeline" }, timeline(shell)),
    html("p", { class: "more" },
      two(message, [say("Message…", "안내…"), shown ? say("one is shown", "표시 중") : say("to all who wait", "기다리는 모두에게")],
        { name: "message" }),
      two(close, say(["Close…", "end the sale"], ["종료…", "판매 끝내기"]), { name: "close", disabled: state === "closed" })));
}
