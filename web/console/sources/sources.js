// @ts-check
// The screen "sources": where the most queue tickets come from, and what an operator can do about it.

import { button, html, redraw, table } from "../widgets/markup.js";
import { ask, reasonField } from "../widgets/dialogs.js";
import { removeSource } from "./removals.js";
import { counted, number, say } from "../localization/localization.js";
import { concentration, liveTickets } from "./source-report.js";

/** @typedef {import("../shell/shell.js").Shell} Shell */
/** @typedef {import("./source-report.js").Source} Source */

/** @param {Shell} shell @param {string} source @param {Source["rule"]} rule @param {string} name */
async function setRule(shell, source, rule, name) {
  const reason = reasonField();
  const effect = {
    exempt: say("Any number of visitors can join from it. Use this for a school or a mobile carrier.", "이 접속지에서는 한도 없이 줄을 설 수 있습니다. 학교나 이동통신사에 쓰세요."),
    blocked: say("Only signed-in visitors can still join from it. Its queue tickets stay.", "이 접속지에서는 로그인한 방문자만 줄을 설 수 있습니다. 기존 대기표는 유지됩니다."),
    limited: say("The limit per address applies to it again.", "주소당 한도를 다시 적용합니다."),
  }[rule];
  const isSure = await ask({ title: `${source}: ${name}?`, lines: [effect], fields: [reason.label], no: say("Leave it", "그대로 두기"), yes: name });
  return isSure && shell.send(say("It is changed.", "변경했습니다."), "PUT", `/sources/${source}`, { rule }, reason.input.value);
}

/** @param {Shell} shell @param {Source} figures */
function actions(shell, figures) {
  const { source, rule } = figures;
  const { sources } = shell.watch;
  /** `redraw` keeps the listeners of what looks the same, so a button names its figures.
   * @param {string} name @param {string} text @param {() => Promise<any>} act */
  const action = (name, text, act) => button(`${text}…`, async () => {
    const changed = await act();
    if (changed) sources.update(changed);
  }, { name: `${name}-${source}`, "aria-label": `${text}: ${source}`, "data-for": JSON.stringify(figures) });
  const ruling = (/** @type {Source["rule"]} */ to, /** @type {string} */ text) => action(to, text, () => setRule(shell, source, to, text));
  return html("div", { class: "acts" },
    rule === "limited" ? [ruling("exempt", say("Exempt", "한도 면제")), ruling("blocked", say("Block", "차단"))]
      : ruling("limited", rule === "exempt" ? say("End the exemption", "면제 해제") : say("Unblock", "차단 해제")),
    liveTickets(figures) > 0 && action("remove", say("Remove tickets", "대기표 제외"), () => removeSource(shell, figures)));
}

/** @param {Shell} shell @param {import("./source-report.js").Report} report @param {string} [largest] */
function list(shell, { tickets: total, sources }, largest) {
  const heads = say(["Source", "Anonymous", "Signed in", "Share", "Held seats", "Removed"], ["접속지", "비로그인", "로그인", "비율", "선점 좌석", "제외됨"]);
  const rules = { limited: "", exempt: say("exempt", "한도 면제"), blocked: say("blocked", "차단됨") };
  const mayAct = shell.may("manage");
  return table(say("Largest sources", "대기표가 많은 접속지"), mayAct ? [...heads, say("Actions", "조치")] : heads, sources.map((one) => {
    const share = `${Math.round(100 * liveTickets(one) / Math.max(total, 1))}%`;
    return [
      html("th", { scope: "row", class: one.source === largest && "alarm" }, html("code", {}, one.source), " ", html("b", {}, rules[one.rule])),
      ...[number(one.tickets), number(one.signed_in), share, number(one.held_seats ?? 0), number(one.removed)]
        .map((text, at) => html("td", { "data-label": heads[at + 1] }, text)),
      ...(mayAct ? [actions(shell, one)] : []),
    ];
  }));
}

const proxyHint = () => html("p", { class: "alarm" }, say(
  "Nearly all queue tickets share one source. If that is your proxy or CDN, it must send X-Forwarded-For and be listed in limits.trusted_proxies. Until then, exempt it, or visitors over the limit are refused.",
  "대기표가 거의 모두 한 접속지에서 왔습니다. 운영 중인 프록시나 CDN이라면 X-Forwarded-For를 보내게 하고 limits.trusted_proxies에 등록하세요. 그때까지는 한도를 면제해야 방문자가 거절되지 않습니다."));

/** @param {Shell} shell */
function content(shell) {
  const { status, watch: { policy, sources: { report, hasFailed } } } = shell;
  const title = (/** @type {string} */ text) => html("h2", {}, text);
  if (status.state === "closed") return [title(say("The sale is over, so nobody is in the queue.", "판매가 끝나 대기 중인 사람이 없습니다."))];
  if (policy && !policy.max_per_source) {
    return [
      title(say("Sources are not recorded in this opening.", "이 오픈은 접속지를 기록하지 않습니다.")),
      html("p", {}, say("To record and limit later joins, an operator sets “queue tickets at most from one address” (max_per_source) in Rules, under “All rules”.",
        "운영자가 규칙 화면의 “모든 규칙”에서 “장까지 한 주소에서 대기표를 받습니다”(max_per_source)를 설정하면 그 뒤의 대기표부터 기록하고 제한합니다.")),
      shell.may("manage") && html("p", {}, html("a", { class: "button", href: shell.link("rules") }, say("Open Rules", "규칙 열기"))),
    ];
  }
  if (!report) return [title(hasFailed ? say("The sources cannot be read now.", "지금은 접속지를 읽을 수 없습니다.") : say("Reading the sources…", "접속지를 읽고 있습니다…"))];
  const [found, total] = [concentration(report, policy?.max_per_source), counted(report.tickets, "queue ticket", "장")];
  return [
    title(say(`The largest sources of ${total}`, `대기표 ${total}의 주요 접속지`)),
    found?.isNearlyAll && proxyHint(),
    report.sources.length > 0 ? list(shell, report, found?.source.source) : html("p", {}, say("No queue ticket has a recorded source.", "접속지가 기록된 대기표가 없습니다.")),
    html("p", { class: "soft" }, say(
      "A source is one IPv4 address or IPv6 /64, shown as a keyed hash. The limit counts only anonymous visitors. To exempt whole networks, list them in limits.exempt_networks. Updated every 10 seconds.",
      "접속지는 IPv4 주소 하나 또는 IPv6 /64이며 해시로만 표시됩니다. 한도는 비로그인 방문자에게만 적용됩니다. 네트워크 전체를 면제하려면 limits.exempt_networks에 등록하세요. 10초마다 갱신됩니다.")),
  ];
}

/** @type {import("../screens.js").Mount} */
export const mount = (section, shell) => ({ refresh: () => redraw(section, content(shell)) });
