// @ts-check
// @served-as sale-deeds.js
// What an operator does to the whole sale. A pause asks nothing, because it can be undone.

import { loggedField } from "../widgets/logged-field.js";
import { button, html } from "../widgets/markup.js";
import { ask, choose, reasonField } from "../widgets/dialogs.js";
import { counted, people, say, titled } from "../localization/localization.js";
import { uuid } from "../../shared/digest.js";

/** @typedef {import("./shell.js").Shell} Shell */

// Everybody reads the one message, so it is in both languages.
const SOLD_OUT = "모든 좌석이 판매되었습니다. 취소된 좌석이 나오면 순서대로 입장합니다.\nAll seats are sold. If seats come back, people are let in by their number.";
const BREAK = "잠시 멈췄습니다. 순서는 그대로 유지됩니다.\nWe have a short break. Everybody keeps their place in line.";

/** Nobody may take the real sale for a rehearsal. @param {Shell} shell */
const which = ({ status }) => (status.rehearsal
  ? say("This is a rehearsal: all visitors are played.", "리허설입니다. 관객은 모두 가상입니다.")
  : say(`This is the real sale of “${titled(status)}”.`, `“${titled(status)}”의 실제 판매입니다.`));

/** @param {Shell} shell @param {string} [reason] */
export const pause = (shell, reason) => shell.send(say("Paused.", "입장을 일시 중지했습니다."), "POST", "/pause", undefined, reason);

/** @param {Shell} shell */
export const resume = (shell) => shell.send(say("People are let in again.", "다시 입장합니다."), "POST", "/resume");

/** @param {Shell} shell @param {number} count */
export async function admit(shell, count) {
  const answer = await shell.send("", "PUT", `/admissions/${uuid()}`, { count });
  if (answer) shell.tell(say(`${people(answer.count)} let in.`, `${people(answer.count)}을 입장시켰습니다.`));
}

/** @param {Shell} shell */
export async function message(shell) {
  const { message: shown, sold_out: isSoldOut, lobby, waiting } = shell.status;
  const text = html("textarea", { name: "message", rows: 4, maxlength: 2_000, required: true, autofocus: true },
    shown ?? (isSoldOut && SOLD_OUT));
  const ready = (/** @type {string} */ name, /** @type {string} */ words) => button(name, () => { text.value = words; });
  const answer = await choose({
    title: say(`Tell the ${people(lobby + waiting)} in line`, `기다리는 ${people(lobby + waiting)}에게 알리기`),
    lines: [which(shell), say("Everybody sees it at once. You can change it or take it away.",
      "모두의 화면에 바로 보이고, 언제든 바꾸거나 지울 수 있습니다.")],
    fields: [
      html("p", { class: "acts" }, ready(say("Sold out", "매진"), SOLD_OUT), ready(say("A short break", "잠시 멈춤"), BREAK)),
      loggedField(say("The message", "안내 문구"), text),
    ],
    no: say("Don't", "보내지 않기"),
    instead: { remove: shown !== null && say("Take it away", "안내 지우기") },
    yes: say("Show it to everybody", "모두에게 보이기"),
  });
  if (answer === "yes") await shell.send(say("The message is shown.", "안내를 표시했습니다."), "PUT", "/message", { message: text.value });
  if (answer === "remove") await shell.send(say("The message is gone.", "안내를 지웠습니다."), "PUT", "/message", { message: null });
}

/** @param {Shell} shell @param {ReturnType<typeof reasonField>} reason */
async function drain(shell, reason) {
  const isSure = await ask({
    title: say("Close the line?", "대기열을 마감할까요?"),
    lines: [
      which(shell),
      say("Nobody can join any more. Who waits is let in, and then the sale ends.",
        "더 이상 줄을 설 수 없습니다. 기다리던 분이 모두 입장하면 판매가 끝납니다."),
      say("This can't be undone.", "되돌릴 수 없습니다."),
    ],
    fields: [reason.label], danger: true, no: say("Leave it open", "그대로 두기"), yes: say("Close the line", "대기열 마감"),
  });
  if (isSure) await shell.send(say("The line is closed.", "대기열을 마감했습니다."), "POST", "/drain", undefined, reason.input.value);
}

/** @param {Shell} shell */
export async function close(shell) {
  const { state, lobby, waiting, away, admitted, seats } = shell.status;
  const { free, held } = shell.watch.sales?.total ?? seats;
  const [count, reason] = [lobby + waiting + away + admitted, reasonField()];
  const [unsold, kept] = [counted(free, "seat", "석"), counted(held, "seat", "석")];
  const answer = await choose({
    title: count > 0 ? say(`End the sale, and send ${people(count)} home?`, `${people(count)}을 돌려보내고 판매를 끝낼까요?`)
      : say("End the sale?", "판매를 끝낼까요?"),
    lines: [
      which(shell),
      free > 0 && say(`Only the box office can still sell the remaining ${unsold}.`, `남은 ${unsold}은 매표소에서만 팔 수 있습니다.`),
      held > 0 && say(`Who is inside can still pay for the ${kept} that they hold.`,
        `안에 있는 분은 잡아 둔 ${kept}을 계속 결제할 수 있습니다.`),
      say("This can't be undone. A pause can.", "되돌릴 수 없습니다. 입장 일시 중지는 되돌릴 수 있습니다."),
    ],
    fields: [reason.label],
    no: say("Go on selling", "계속 판매하기"),
    instead: {
      pause: state === "open" && say("Pause instead", "대신 입장 일시 중지"),
      drain: ["open", "paused"].includes(state) && say("Only close the line…", "줄만 마감하기…"),
    },
    type: { count, label: say(`Type ${count}, the people who are sent home`, `돌려보낼 인원(${count})을 입력하세요`) },
    danger: true,
    yes: say("End the sale", "판매 종료"),
  });
  if (answer === "pause") await pause(shell, reason.input.value);
  if (answer === "drain") await drain(shell, reason);
  if (answer === "yes") await shell.send(say("The sale has ended.", "판매를 끝냈습니다."), "POST", "/close", undefined, reason.input.value);
}
