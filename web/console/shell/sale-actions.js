// @ts-check
// @served-as sale-deeds.js
// Operator actions that affect the whole sale. Pausing needs no confirmation, because it can be undone.

import { loggedField } from "../widgets/logged-field.js";
import { button, html } from "../widgets/markup.js";
import { ask as confirmDialog, choose as showDialog, reasonField } from "../widgets/dialogs.js";
import {
  counted as formatCount,
  people as formatPeople,
  say as localize,
  titled as localizedTitle,
} from "../localization/localization.js";
import { uuid } from "../../shared/digest.js";

/** @typedef {import("./shell.js").Shell} Shell */

// Preset messages to waiting visitors. Everyone sees the same message, so each contains Korean and English.
const SOLD_OUT_MESSAGE =
  "모든 좌석이 판매되었습니다. 취소된 좌석이 나오면 순서대로 입장합니다.\nAll seats are sold. If seats come back, people are let in by their number.";
const PAUSE_MESSAGE =
  "잠시 멈췄습니다. 순서는 그대로 유지됩니다.\nWe have a short break. Everybody keeps their place in line.";

/** States whether the opening is a rehearsal, so that an operator cannot mistake the real sale for one.
 * @param {Shell} shell */
const rehearsalOrRealNotice = ({ status }) =>
  status.rehearsal
    ? localize("This is a rehearsal: all visitors are played.", "리허설입니다. 관객은 모두 가상입니다.")
    : localize(
        `This is the real sale of “${localizedTitle(status)}”.`,
        `“${localizedTitle(status)}”의 실제 판매입니다.`,
      );

/** @param {Shell} shell @param {string} [reason] */
export const pause = (shell, reason) =>
  shell.send(localize("Paused.", "입장을 일시 중지했습니다."), "POST", "/pause", undefined, reason);

/** @param {Shell} shell */
export const resume = (shell) =>
  shell.send(localize("People are let in again.", "다시 입장합니다."), "POST", "/resume");

/** @param {Shell} shell @param {number} count */
export async function admit(shell, count) {
  const response = await shell.send("", "PUT", `/admissions/${uuid()}`, { count });
  if (response)
    shell.tell(
      localize(`${formatPeople(response.count)} let in.`, `${formatPeople(response.count)}을 입장시켰습니다.`),
    );
}

/** Opens the dialog that sets or removes the message to all waiting visitors. @param {Shell} shell */
export async function message(shell) {
  const { message: currentMessage, sold_out: isSoldOut, lobby, waiting } = shell.status;
  const textarea = html(
    "textarea",
    { name: "message", rows: 4, maxlength: 2_000, required: true, autofocus: true },
    currentMessage ?? (isSoldOut && SOLD_OUT_MESSAGE),
  );
  const presetButton = (/** @type {string} */ name, /** @type {string} */ preset) =>
    button(name, () => {
      textarea.value = preset;
    });
  const decision = await showDialog({
    title: localize(
      `Tell the ${formatPeople(lobby + waiting)} in line`,
      `기다리는 ${formatPeople(lobby + waiting)}에게 알리기`,
    ),
    lines: [
      rehearsalOrRealNotice(shell),
      localize(
        "Everybody sees it at once. You can change it or take it away.",
        "모두의 화면에 바로 보이고, 언제든 바꾸거나 지울 수 있습니다.",
      ),
    ],
    fields: [
      html(
        "p",
        { class: "acts" },
        presetButton(localize("Sold out", "매진"), SOLD_OUT_MESSAGE),
        presetButton(localize("A short break", "잠시 멈춤"), PAUSE_MESSAGE),
      ),
      loggedField(localize("The message", "안내 문구"), textarea),
    ],
    no: localize("Don't", "보내지 않기"),
    instead: { remove: currentMessage !== null && localize("Take it away", "안내 지우기") },
    yes: localize("Show it to everybody", "모두에게 보이기"),
  });
  if (decision === "yes")
    await shell.send(localize("The message is shown.", "안내를 표시했습니다."), "PUT", "/message", {
      message: textarea.value,
    });
  if (decision === "remove")
    await shell.send(localize("The message is gone.", "안내를 지웠습니다."), "PUT", "/message", { message: null });
}

/** @param {Shell} shell @param {ReturnType<typeof reasonField>} reason */
async function confirmAndDrainQueue(shell, reason) {
  const isConfirmed = await confirmDialog({
    title: localize("Close the line?", "대기열을 마감할까요?"),
    lines: [
      rehearsalOrRealNotice(shell),
      localize(
        "Nobody can join any more. Who waits is let in, and then the sale ends.",
        "더 이상 줄을 설 수 없습니다. 기다리던 분이 모두 입장하면 판매가 끝납니다.",
      ),
      localize("This can't be undone.", "되돌릴 수 없습니다."),
    ],
    fields: [reason.label],
    danger: true,
    no: localize("Leave it open", "그대로 두기"),
    yes: localize("Close the line", "대기열 마감"),
  });
  if (isConfirmed)
    await shell.send(
      localize("The line is closed.", "대기열을 마감했습니다."),
      "POST",
      "/drain",
      undefined,
      reason.input.value,
    );
}

/** @param {Shell} shell */
export async function close(shell) {
  const { state, lobby, waiting, away, admitted, seats } = shell.status;
  const { free, held } = shell.watch.sales?.total ?? seats;
  const [count, reason] = [lobby + waiting + away + admitted, reasonField()];
  const [unsoldSeats, heldSeats] = [formatCount(free, "seat", "석"), formatCount(held, "seat", "석")];
  const decision = await showDialog({
    title:
      count > 0
        ? localize(
            `End the sale, and send ${formatPeople(count)} home?`,
            `${formatPeople(count)}을 돌려보내고 판매를 끝낼까요?`,
          )
        : localize("End the sale?", "판매를 끝낼까요?"),
    lines: [
      rehearsalOrRealNotice(shell),
      free > 0 &&
        localize(
          `Only the box office can still sell the remaining ${unsoldSeats}.`,
          `남은 ${unsoldSeats}은 매표소에서만 팔 수 있습니다.`,
        ),
      held > 0 &&
        localize(
          `Who is inside can still pay for the ${heldSeats} that they hold.`,
          `안에 있는 분은 잡아 둔 ${heldSeats}을 계속 결제할 수 있습니다.`,
        ),
      localize("This can't be undone. A pause can.", "되돌릴 수 없습니다. 입장 일시 중지는 되돌릴 수 있습니다."),
    ],
    fields: [reason.label],
    no: localize("Go on selling", "계속 판매하기"),
    instead: {
      pause: state === "open" && localize("Pause instead", "대신 입장 일시 중지"),
      drain: ["open", "paused"].includes(state) && localize("Only close the line…", "줄만 마감하기…"),
    },
    type: {
      count,
      label: localize(`Type ${count}, the people who are sent home`, `돌려보낼 인원(${count})을 입력하세요`),
    },
    danger: true,
    yes: localize("End the sale", "판매 종료"),
  });
  if (decision === "pause") await pause(shell, reason.input.value);
  if (decision === "drain") await confirmAndDrainQueue(shell, reason);
  if (decision === "yes")
    await shell.send(
      localize("The sale has ended.", "판매를 끝냈습니다."),
      "POST",
      "/close",
      undefined,
      reason.input.value,
    );
}
