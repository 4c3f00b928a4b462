// @ts-check
// The webhooks screen: each receiver's delivery status and dead letters.

import { isSilent as isReceiverFailing } from "./alarms.js";
import { button, html, redraw, table } from "../widgets/markup.js";
import {
  counted as formatCount,
  number,
  say as localize,
  when as formatShortTime,
} from "../localization/localization.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("./sale-monitor.js").Receiver} Receiver
 */

const messageCount = (/** @type {number} */ count) => formatCount(count, "message", "건");

/** @param {Receiver[]} receivers */
function deliveryHeadline(receivers) {
  if (receivers.length === 0)
    return localize("Nobody is told: the settings name no receiver", "설정된 받는 곳이 없습니다");
  const sum = (/** @type {"waiting" | "dead_count"} */ name) =>
    receivers.reduce((total, receiver) => total + receiver[name], 0);
  const [dead, waiting] = [sum("dead_count"), sum("waiting")];
  const parts = [
    dead > 0 && `${messageCount(dead)} ${localize("refused", "거절됨")}`,
    waiting > 0 && `${messageCount(waiting)} ${localize("on the way", "전달 중")}`,
  ];
  return parts.filter(Boolean).join(", ") || localize("Every message was delivered", "모두 전달되었습니다");
}

/** @param {Shell} shell @param {Receiver} receiver */
function receiverStatus(shell, receiver) {
  const { next, dead_count: dead } = receiver;
  if (!next)
    return dead > 0
      ? localize("Took all but those below.", "아래의 것만 빼고 모두 받았습니다.")
      : localize("Knows everything.", "모두 받았습니다.");
  if (!next.fault) return localize("Is being told.", "전달하고 있습니다.");
  const [since, attempts] = [formatShortTime(next.since, shell.zone), formatCount(next.attempts, "attempt", "번")];
  return [
    localize(`A message waits since ${since}, after ${attempts}. `, `${since}부터 ${attempts} 시도했습니다. `),
    isReceiverFailing(receiver, shell.now())
      ? localize("Call whoever runs it. ", "받는 곳의 담당자에게 연락하세요. ")
      : localize("It is tried again by itself. ", "자동으로 다시 시도합니다. "),
    html("code", {}, next.fault),
  ];
}

/** @param {Shell} shell @param {Receiver} receiver */
function deadLettersSection(shell, { receiver, dead, dead_count: count }) {
  const title = localize(`What “${receiver}” refused`, `“${receiver}”에서 거절한 것`);
  const redrive = async () => {
    shell.tell("");
    await shell.command("POST", `/webhooks/${encodeURIComponent(receiver)}/redrive`);
    shell.tell(localize("They are sent again.", "다시 보냅니다."));
    await shell.refresh();
  };
  return html(
    "div",
    { class: "dead" },
    html("h3", {}, title),
    html(
      "p",
      {},
      localize(
        "Let them mend the cause first, and then send again. ",
        "먼저 받는 쪽에서 원인을 고친 뒤 다시 보내세요. ",
      ),
      count > dead.length && localize(`The first ${dead.length} are listed.`, `처음 ${dead.length}건만 표시합니다.`),
    ),
    shell.may("manage") &&
      html(
        "p",
        {},
        button(localize(`Send ${messageCount(count)} again`, `${messageCount(count)} 다시 보내기`), redrive, {
          class: "main",
          name: "redrive",
        }),
      ),
    table(
      title,
      localize(["When", "What it says", "What came back", "Tries"], ["시각", "내용", "받은 답", "시도"]),
      dead.map(({ id, type, since, fault, attempts }) => [
        formatShortTime(since, shell.zone),
        [type, " ", html("small", {}, id)],
        html("code", {}, fault),
        number(attempts),
      ]),
    ),
  );
}

/** @param {Shell} shell */
function webhooksPage(shell) {
  const { receivers } = shell.watch;
  if (!receivers)
    return [html("h2", {}, localize("It is not known now what was delivered", "지금은 전달 상태를 알 수 없습니다"))];
  const countCell = (/** @type {number} */ count, /** @type {boolean} */ isRed) =>
    html("td", { class: isRed ? "n alarm" : "n" }, number(count));
  const counts = localize(["Wait", "Refused"], ["대기", "거절"]).map((name) =>
    html("th", { scope: "col", class: "n" }, name),
  );
  return [
    html("h2", {}, deliveryHeadline(receivers)),
    receivers.length > 0 &&
      table(
        localize("Receivers", "받는 곳"),
        [localize("Who is told", "받는 곳"), ...counts, localize("How it is", "상태")],
        receivers.map((receiver) => [
          html("th", { scope: "row" }, html("b", {}, receiver.receiver)),
          countCell(receiver.waiting, isReceiverFailing(receiver, shell.now())),
          countCell(receiver.dead_count, receiver.dead_count > 0),
          receiverStatus(shell, receiver),
        ]),
        "receivers",
      ),
    receivers.filter(({ dead_count: dead }) => dead > 0).map((receiver) => deadLettersSection(shell, receiver)),
  ];
}

/** @type {import("../screens.js").Mount} */
export const mount = (section, shell) => ({ refresh: () => redraw(section, webhooksPage(shell)) });
