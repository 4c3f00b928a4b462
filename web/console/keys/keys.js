// @ts-check
// Who may do what, and who did?

import { deedOf, whoDidWhat } from "./action-log.js";
import { button, field, form, html, redraw, table } from "../widgets/markup.js";
import { ask, choose } from "../widgets/dialogs.js";
import { counted, say, when } from "../localization/localization.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {Shell["me"] & {withdrawn?: {at: string, by: string} | null}} Key
 */

/** @returns {Record<string, string>} */
const roles = () => ({
  "box-office": say("box office", "매표소"), door: say("door", "입장 확인"), reader: say("reader", "열람"),
  operator: say("operator", "운영자"), merchant: say("shop", "예매 사이트"),
});

const rights = () => ({
  see: say("see, find", "보기·찾기"), guests: say("door lists", "입장 명단"), sell: say("book, cancel", "예매·취소"),
  "check-in": say("check in", "입장 확인"), manage: say("rules, close", "규칙·종료"), keys: say("keys", "키 관리"),
});

/** @param {Shell} shell @param {Key} key */
async function withdraw(shell, { name, role }) {
  const isSure = await ask({
    title: say(`Withdraw the key “${name}”?`, `“${name}” 키를 회수할까요?`),
    lines: [
      say("Whoever has it can do nothing any more. This can't be undone.",
        "이 키로는 더 이상 아무것도 할 수 없습니다. 되돌릴 수 없습니다."),
      role === "merchant" && say("No payment at this shop becomes a booking any more.",
        "이 예매 사이트의 결제가 더 이상 예매로 확정되지 않습니다."),
    ],
    danger: true, no: say("Keep it", "그대로 두기"), yes: say("Withdraw it", "회수"),
  });
  if (!isSure) return;
  await shell.desk.command("DELETE", `/v1/keys/${encodeURIComponent(name)}`);
  shell.tell(say(`“${name}” is withdrawn.`, `“${name}” 키를 회수했습니다.`));
  await shell.refresh();
}

/** @param {Shell} shell @param {Key} key */
function standing(shell, key) {
  const { name, withdrawn } = key;
  if (withdrawn) return `${say("withdrawn", "회수됨")}: ${when(withdrawn.at, shell.zone)}, ${withdrawn.by}`;
  return name === shell.me.name ? say("yours", "내 키") : button(say("Withdraw…", "회수…"), () => withdraw(shell, key), { name });
}

/** @param {Shell} shell @param {Key[]} keys */
function keysTable(shell, keys) {
  const heads = [
    ...say(["Key", "Role", "For"], ["키", "역할", "대상"]),
    ...Object.values(rights()).map((name) => html("th", { scope: "col", class: "may" }, name)),
    ...say(["What it did last here", "State"], ["여기서 마지막으로 한 일", "상태"]),
  ];
  const mark = (/** @type {boolean} */ may) => html("td", { class: "may" },
    may && html("i", { "aria-hidden": true }, "●"), html("span", { class: "unseen" }, may ? say("yes", "가능") : say("no", "불가")));
  return table(say("Keys", "키"), heads, keys.map((key) => {
    const last = shell.watch.acts.find(({ who }) => who === key.name);
    return [
      html("th", { scope: "row" }, key.name), roles()[key.role],
      key.prefixes.map((prefix) => `${prefix}…`).join(", ") || say("all openings", "모든 오픈"),
      ...Object.keys(rights()).map((right) => mark(!key.withdrawn && key.may.includes(right))),
      last && `${when(last.at, shell.zone)} ${deedOf(last.what)}`, standing(shell, key),
    ];
  }), "rows who");
}

/** @param {Shell} shell */
function maker(shell) {
  const name = html("input", { name: "name", required: true, pattern: "[a-z0-9\\-]{1,40}", placeholder: "box-office-1", autocapitalize: "none" });
  const role = html("select", { name: "role" }, Object.entries(roles()).map(([value, text]) => new Option(text, value)));
  const prefix = html("select", { name: "prefix" }, new Option(say("all openings", "모든 오픈"), ""),
    shell.opening && new Option(`${shell.opening}…`, shell.opening));
  async function make() {
    shell.tell("");
    // One try: a second one would find the name taken, and the key is told only once.
    const made = await shell.desk.request("POST", "/v1/keys",
      { name: name.value, role: role.value, prefixes: prefix.value ? [prefix.value] : [] });
    name.value = "";
    const key = html("input", { id: "made-key", readonly: true, value: made.key, onfocus: ({ target }) => target.select() });
    shell.refresh();
    await choose({
      title: say(`The key of “${made.name}”`, `“${made.name}” 키`),
      fields: [field(say("Copy it now: it is shown once", "한 번만 보이니 지금 복사하세요"), key, "wide")],
      no: say("I have it", "복사했습니다"),
    });
  }
  return form({ class: "make" }, make, html("h3", {}, say("Make a key", "새 키 만들기")),
    html("div", { class: "fields" }, field(say("Who uses it? (a–z, 0–9, -)", "누가 쓰나요? (a–z, 0–9, -)"), name),
      field(say("Role", "역할"), role), field(say("For", "대상"), prefix),
      html("button", { class: "main" }, say("Make the key", "키 만들기"))),
    html("p", { class: "soft" }, say(
      "The name is kept in the log for good, and auditors see it: use a post, not a person's name. If a key gets lost, withdraw it and make another.",
      "이름은 기록에 영구히 남고 감사자도 볼 수 있으니 실명 대신 창구나 직책을 쓰세요. 키를 잃어버리면 회수하고 새로 만드세요.")));
}

/** @type {import("../screens.js").Mount} */
export function mount(section, shell) {
  const [list, acts] = [html("div", { class: "listed" }), html("div", { id: "acts" })];
  section.append(list, shell.may("keys") ? maker(shell) : "", acts);
  return {
    async refresh() {
      /** @type {Key[]} */
      const keys = shell.may("keys") ? (await shell.desk.read("/v1/keys")).keys : [shell.me];
      const valid = keys.filter(({ withdrawn }) => !withdrawn);
      const [all, managing] = [counted(valid.length, "key", "개"), valid.filter(({ may }) => may.includes("manage")).length];
      const title = shell.may("keys")
        ? say(`${all}, and ${managing} may change the rules`, `키 ${all}, 그중 ${managing}개가 규칙을 바꿀 수 있습니다`)
        : say("What your key may do", "내 키로 할 수 있는 일");
      redraw(list, html("h2", {}, title), keysTable(shell, keys));
      if (shell.isLoaded) redraw(acts, whoDidWhat(shell));
    },
  };
}
