// @ts-check
// Does everybody know what they have to know?

import { isSilent } from "./alarms.js";
import { button, html, redraw, table } from "../widgets/markup.js";
import { counted, number, say, when } from "../localization/localization.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("./sale-monitor.js").Receiver} Receiver
 */

const messages = (/** @type {number} */ count) => counted(count, "message", "건");

/** @param {Receiver[]} receivers */
function headline(receivers) {
  if (receivers.length === 0) return say("Nobody is told: the settings name no receiver", "설정된 받는 곳이 없습니다");
  const sum = (/** @type {"waiting" | "dead_count"} */ name) => receivers.reduce((all, receiver) => all + receiver[name], 0);
  const [dead, waiting] = [sum("dead_count"), sum("waiting")];
  const parts = [dead > 0 && `${messages(dead)} ${say("refused", "거절됨")}`,
    waiting > 0 && `${messages(waiting)} ${say("on the way", "전달 중")}`];
  return parts.filter(Boolean).join(", ") || say("Every message was delivered", "모두 전달되었습니다");
}

/** @param {Shell} shell @param {Receiver} receiver */
function howItIs(shell, receiver) {
  const { next, dead_count: dead } = receiver;
  if (!next) return dead > 0 ? say("Took all but those below.", "아래의 것만 빼고 모두 받았습니다.")
    : say("Knows everything.", "모두 받았습니다.");
  if (!next.fault) return say("Is being told.", "전달하고 있습니다.");
  const [since, attempts] = [when(next.since, shell.zone), counted(next.attempts, "attempt", "번")];
  return [
    say(`A message waits since ${since}, after ${attempts}. `, `${since}부터 ${attempts} 시도했습니다. `),
    isSilent(receiver, shell.now()) ? say("Call whoever runs it. ", "받는 곳의 담당자에게 연락하세요. ")
      : say("It is tried again by itself. ", "자동으로 다시 시도합니다. "),
    html("code", {}, next.fault),
  ];
}

/** @param {Shell} shell @param {Receiver} receiver */
function deadLetters(shell, { receiver, dead, dead_count: count }) {
  const title = say(`What “${receiver}” refused`, `“${receiver}”에서 거절한 것`);
  const again = async () => {
    shell.tell("");
    await shell.command("POST", `/webhooks/${encodeURIComponent(receiver)}/redrive`);
    shell.tell(say("They are sent again.", "다시 보냅니다."));
    await shell.refresh();
  };
  return html("div", { class: "dead" }, html("h3", {}, title),
    html("p", {}, say("Let them mend the cause first, and then send again. ", "먼저 받는 쪽에서 원인을 고친 뒤 다시 보내세요. "),
      count > dead.length && say(`The first ${dead.length} are listed.`, `처음 ${dead.length}건만 표시합니다.`)),
    shell.may("manage") && html("p", {},
      button(say(`Send ${messages(count)} again`, `${messages(count)} 다시 보내기`), again, { class: "main", name: "redrive" })),
    table(title, say(["When", "What it says", "What came back", "Tries"], ["시각", "내용", "받은 답", "시도"]),
      dead.map(({ id, type, since, fault, attempts }) =>
      [when(since, shell.zone), [type, " ", html("small", {}, id)], html("code", {}, fault), number(attempts)])));
}

/** @param {Shell} shell */
function page(shell) {
  const { receivers } = shell.watch;
  if (!receivers) return [html("h2", {}, say("It is not known now what was delivered", "지금은 전달 상태를 알 수 없습니다"))];
  const figure = (/** @type {number} */ count, /** @type {boolean} */ isRed) => html("td", { class: isRed ? "n alarm" : "n" }, number(count));
  const counts = say(["Wait", "Refused"], ["대기", "거절"]).map((name) => html("th", { scope: "col", class: "n" }, name));
  return [
    html("h2", {}, headline(receivers)),
    receivers.length > 0 && table(say("Receivers", "받는 곳"),
      [say("Who is told", "받는 곳"), ...counts, say("How it is", "상태")], receivers.map((one) => [
      html("th", { scope: "row" }, html("b", {}, one.receiver)),
      figure(one.waiting, isSilent(one, shell.now())), figure(one.dead_count, one.dead_count > 0), howItIs(shell, one),
    ]), "receivers"),
    receivers.filter(({ dead_count: dead }) => dead > 0).map((one) => deadLetters(shell, one)),
  ];
}

/** @type {import("../screens.js").Mount} */
export const mount = (section, shell) => ({ refresh: () => redraw(section, page(shell)) });
