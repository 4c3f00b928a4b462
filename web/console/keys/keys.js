// @ts-check
// The keys screen: lists, creates and withdraws staff keys, and shows the actions taken with them.

import { deedOf as actionLabel, whoDidWhat as actionLog } from "./action-log.js";
import { button, field, form, html, redraw, table } from "../widgets/markup.js";
import { ask as confirmDialog, choose as showDialog } from "../widgets/dialogs.js";
import { counted as formatCount, say as localize, when as formatShortTime } from "../localization/localization.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {Shell["me"] & {withdrawn?: {at: string, by: string} | null}} Key
 */

/** @returns {Record<string, string>} */
const roleLabels = () => ({
  "box-office": localize("box office", "매표소"),
  door: localize("door", "입장 확인"),
  reader: localize("reader", "열람"),
  operator: localize("operator", "운영자"),
  merchant: localize("shop", "예매 사이트"),
  channel: localize("sales channel", "판매 창구"),
});

const permissionLabels = () => ({
  see: localize("see, find", "보기·찾기"),
  guests: localize("door lists", "입장 명단"),
  sell: localize("book, cancel", "예매·취소"),
  "check-in": localize("check in", "입장 확인"),
  manage: localize("rules, close", "규칙·종료"),
  keys: localize("keys", "키 관리"),
});

/** @param {Shell} shell @param {Key} key */
async function withdrawKey(shell, { name, role }) {
  const isConfirmed = await confirmDialog({
    title: localize(`Withdraw the key “${name}”?`, `“${name}” 키를 회수할까요?`),
    lines: [
      localize(
        "Whoever has it can do nothing any more. This can't be undone.",
        "이 키로는 더 이상 아무것도 할 수 없습니다. 되돌릴 수 없습니다.",
      ),
      role === "merchant" &&
        localize(
          "No payment at this shop becomes a booking any more.",
          "이 예매 사이트의 결제가 더 이상 예매로 확정되지 않습니다.",
        ),
    ],
    danger: true,
    no: localize("Keep it", "그대로 두기"),
    yes: localize("Withdraw it", "회수"),
  });
  if (!isConfirmed) return;
  await shell.desk.command("DELETE", `/v1/keys/${encodeURIComponent(name)}`);
  shell.tell(localize(`“${name}” is withdrawn.`, `“${name}” 키를 회수했습니다.`));
  await shell.refresh();
}

/** @param {Shell} shell @param {Key} key */
function keyStatusCell(shell, key) {
  const { name, withdrawn } = key;
  if (withdrawn)
    return `${localize("withdrawn", "회수됨")}: ${formatShortTime(withdrawn.at, shell.zone)}, ${withdrawn.by}`;
  return name === shell.me.name
    ? localize("yours", "내 키")
    : button(localize("Withdraw…", "회수…"), () => withdrawKey(shell, key), { name });
}

/** @param {Shell} shell @param {Key[]} keys */
function keysTable(shell, keys) {
  const headers = [
    ...localize(["Key", "Role", "For"], ["키", "역할", "대상"]),
    ...Object.values(permissionLabels()).map((name) => html("th", { scope: "col", class: "may" }, name)),
    ...localize(["What it did last here", "State"], ["여기서 마지막으로 한 일", "상태"]),
  ];
  const permissionCell = (/** @type {boolean} */ isAllowed) =>
    html(
      "td",
      { class: "may" },
      isAllowed && html("i", { "aria-hidden": true }, "●"),
      html("span", { class: "unseen" }, isAllowed ? localize("yes", "가능") : localize("no", "불가")),
    );
  return table(
    localize("Keys", "키"),
    headers,
    keys.map((key) => {
      const lastAction = shell.watch.acts.find(({ who }) => who === key.name);
      return [
        html("th", { scope: "row" }, key.name),
        roleLabels()[key.role],
        key.prefixes.map((prefix) => `${prefix}…`).join(", ") || localize("all openings", "모든 오픈"),
        ...Object.keys(permissionLabels()).map((permission) =>
          permissionCell(!key.withdrawn && key.may.includes(permission)),
        ),
        lastAction && `${formatShortTime(lastAction.at, shell.zone)} ${actionLabel(lastAction.what)}`,
        keyStatusCell(shell, key),
      ];
    }),
    "rows who",
  );
}

/** @param {Shell} shell */
function createKeyForm(shell) {
  const name = html("input", {
    name: "name",
    required: true,
    pattern: "[a-z0-9\\-]{1,40}",
    placeholder: "box-office-1",
    autocapitalize: "none",
  });
  const role = html(
    "select",
    { name: "role" },
    Object.entries(roleLabels()).map(([value, text]) => new Option(text, value)),
  );
  const prefix = html(
    "select",
    { name: "prefix" },
    new Option(localize("all openings", "모든 오픈"), ""),
    shell.opening && new Option(`${shell.opening}…`, shell.opening),
  );
  async function createKey() {
    shell.tell("");
    // No retries: the key is returned only once, and a second request would find the name taken.
    const created = await shell.desk.request("POST", "/v1/keys", {
      name: name.value,
      role: role.value,
      prefixes: prefix.value ? [prefix.value] : [],
    });
    name.value = "";
    const key = html("input", {
      id: "made-key",
      readonly: true,
      value: created.key,
      onfocus: ({ target }) => target.select(),
    });
    shell.refresh();
    await showDialog({
      title: localize(`The key of “${created.name}”`, `“${created.name}” 키`),
      fields: [field(localize("Copy it now: it is shown once", "한 번만 보이니 지금 복사하세요"), key, "wide")],
      no: localize("I have it", "복사했습니다"),
    });
  }
  return form(
    { class: "make" },
    createKey,
    html("h3", {}, localize("Make a key", "새 키 만들기")),
    html(
      "div",
      { class: "fields" },
      field(localize("Who uses it? (a–z, 0–9, -)", "누가 쓰나요? (a–z, 0–9, -)"), name),
      field(localize("Role", "역할"), role),
      field(localize("For", "대상"), prefix),
      html("button", { class: "main" }, localize("Make the key", "키 만들기")),
    ),
    html(
      "p",
      { class: "soft" },
      localize(
        "The name is kept in the log for good, and auditors see it: use a post, not a person's name. If a key gets lost, withdraw it and make another.",
        "이름은 기록에 영구히 남고 감사자도 볼 수 있으니 실명 대신 창구나 직책을 쓰세요. 키를 잃어버리면 회수하고 새로 만드세요.",
      ),
    ),
  );
}

/** @type {import("../screens.js").Mount} */
export function mount(section, shell) {
  const [list, actionLogArea] = [html("div", { class: "listed" }), html("div", { id: "acts" })];
  section.append(list, shell.may("keys") ? createKeyForm(shell) : "", actionLogArea);
  return {
    async refresh() {
      /** @type {Key[]} */
      const keys = shell.may("keys") ? (await shell.desk.read("/v1/keys")).keys : [shell.me];
      const valid = keys.filter(({ withdrawn }) => !withdrawn);
      const [keyCount, managerCount] = [
        formatCount(valid.length, "key", "개"),
        valid.filter(({ may }) => may.includes("manage")).length,
      ];
      const title = shell.may("keys")
        ? localize(
            `${keyCount}, and ${managerCount} may change the rules`,
            `키 ${keyCount}, 그중 ${managerCount}개가 규칙을 바꿀 수 있습니다`,
          )
        : localize("What your key may do", "내 키로 할 수 있는 일");
      redraw(list, html("h2", {}, title), keysTable(shell, keys));
      if (shell.isLoaded) redraw(actionLogArea, actionLog(shell));
    },
  };
}
