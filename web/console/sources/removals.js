// @ts-check
// Dialogs with which an operator removes one queue ticket, or all tickets of a source.

import { field, html } from "../widgets/markup.js";
import { ask as confirmDialog } from "../widgets/dialogs.js";
import { counted as formatCount, number, say as localize } from "../localization/localization.js";

/** @typedef {import("../shell/shell.js").Shell} Shell */

/** Asks for the reason for a removal. Returns null if the operator cancels.
 * @param {string} title @param {HTMLElement[]} options */
async function askReason(title, options = []) {
  const reason = html("input", {
    name: "reason",
    required: true,
    pattern: ".*\\S.*",
    maxlength: 200,
    autocomplete: "off",
  });
  const isConfirmed = await confirmDialog({
    title,
    lines: [
      localize(
        "They lose their place, and their holds are released. This can't be undone.",
        "순서가 사라지고 선점한 좌석이 풀립니다. 되돌릴 수 없습니다.",
      ),
      localize(
        "Bookings stay, and nobody else's number changes.",
        "예매는 유지되고, 다른 사람의 번호는 바뀌지 않습니다.",
      ),
      html(
        "b",
        {},
        localize(
          "Removed visitors and auditors see the reason, and it stays in the log. Write no names or addresses.",
          "사유는 해당 방문자와 감사자에게 보이고 기록에 계속 남습니다. 이름이나 주소는 쓰지 마세요.",
        ),
      ),
    ],
    fields: [field(localize("Reason (required)", "사유 (필수)"), reason, "wide"), ...options],
    danger: true,
    no: localize("Don't remove", "그대로 두기"),
    yes: localize("Remove", "대기열에서 제외"),
  });
  return isConfirmed ? reason.value : null;
}

/** @param {Shell} shell @param {string} ticket */
export async function removeTicket(shell, ticket) {
  const reason = await askReason(localize("Remove this visitor from the queue?", "이 방문자를 대기열에서 제외할까요?"));
  if (reason)
    await shell.send(
      localize("The queue ticket is removed.", "대기열에서 제외했습니다."),
      "DELETE",
      `/tickets/${ticket}`,
      undefined,
      reason,
    );
}

/** @param {Shell} shell @param {import("./source-report.js").Source} sourceStats */
export async function removeSource(shell, { source, tickets, signed_in: signedIn, rule }) {
  const block = html("input", { type: "checkbox", name: "block" });
  const includeSignedIn = html("input", { type: "checkbox", name: "signed_in", required: tickets === 0 });
  const count = formatCount(tickets, "queue ticket", "장");
  const title =
    tickets > 0
      ? localize(`Remove ${count} of source ${source}?`, `접속지 ${source}의 대기표 ${count}을 제외할까요?`)
      : localize(
          `Remove the signed-in visitors of source ${source}?`,
          `접속지 ${source}의 로그인한 방문자를 제외할까요?`,
        );
  const reason = await askReason(
    title,
    [
      rule !== "blocked" &&
        html(
          "label",
          { class: "tick" },
          block,
          localize("Block further anonymous joins from this source", "이 접속지의 비로그인 참여도 차단"),
        ),
      signedIn > 0 &&
        html(
          "label",
          { class: "tick" },
          includeSignedIn,
          localize(
            `Include its signed-in visitors (${number(signedIn)})`,
            `로그인한 방문자 ${number(signedIn)}명도 포함`,
          ),
        ),
    ].filter((option) => option !== false),
  );
  if (!reason) return;
  const path = `/sources/${source}/tickets?block=${block.checked}&signed_in=${includeSignedIn.checked}`;
  return shell.send(
    localize("The queue tickets are removed.", "대기열에서 제외했습니다."),
    "DELETE",
    path,
    undefined,
    reason,
  );
}
