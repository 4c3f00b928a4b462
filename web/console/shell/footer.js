// @ts-check
// @served-as dock.js
// The console's footer: a timeline of the sale, and the pause, message and close buttons.

import { button, byId, html, redraw } from "../widgets/markup.js";
import { close, message, pause, resume } from "./sale-actions.js";
import { say as localize, when as formatShortTime } from "../localization/localization.js";
import { draw as svgElement } from "../../seats/element.js";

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
  const [opensAt, closesAt] = [formatShortTime(status.opens_at, zone), formatShortTime(status.closes_at, zone)];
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
    tickMark(0, "95%", localize("lobby", "대기실")),
    tickMark(LOBBY_PERCENT, "95%", localize(`${opensAt} open`, `${opensAt} 오픈`)),
    tickMark(100, "95%", localize(`${closesAt} closes`, `${closesAt} 종료`)),
    soldOutAt
      ? tickMark(
          timelinePercent(status, soldOutAt),
          "0.75em",
          localize(
            `sold out at about ${formatShortTime(soldOutAt, zone)}`,
            `${formatShortTime(soldOutAt, zone)}쯤 매진`,
          ),
        )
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
  redraw(
    byId("dock"),
    html(
      "p",
      { class: "more" },
      state === "paused"
        ? twoLineButton(resume, localize(["Go on", "let people in"], ["다시 시작", "다시 입장시키기"]), {
            name: "pause",
          })
        : twoLineButton(pause, localize(["Pause", "let nobody in"], ["입장 일시 중지", "새 입장 없음"]), {
            name: "pause",
            disabled: state !== "open",
          }),
    ),
    html("div", { class: "timeline" }, timeline(shell)),
    html(
      "p",
      { class: "more" },
      twoLineButton(
        message,
        [
          localize("Message…", "안내…"),
          currentMessage ? localize("one is shown", "표시 중") : localize("to all who wait", "기다리는 모두에게"),
        ],
        { name: "message" },
      ),
      twoLineButton(close, localize(["Close…", "end the sale"], ["종료…", "판매 끝내기"]), {
        name: "close",
        disabled: state === "closed",
      }),
    ),
  );
}

/** @deprecated Use `renderFooter`. */
export const showDock = renderFooter;
