// @ts-check
// The sources screen: lists the sources with the most queue tickets, and lets an operator exempt, block or remove them.

import { button, html, redraw, table } from "../widgets/markup.js";
import { ask as confirmDialog, reasonField } from "../widgets/dialogs.js";
import { removeSource } from "./removals.js";
import { counted as formatCount, number, say as localize } from "../localization/localization.js";
import { concentration as dominantSource, liveTickets } from "./source-report.js";

/** @typedef {import("../shell/shell.js").Shell} Shell */
/** @typedef {import("./source-report.js").Source} Source */

/** @param {Shell} shell @param {string} source @param {Source["rule"]} rule @param {string} name */
async function setSourceRule(shell, source, rule, name) {
  const reason = reasonField();
  const effect = {
    exempt: localize(
      "Any number of visitors can join from it. Use this for a school or a mobile carrier.",
      "이 접속지에서는 한도 없이 줄을 설 수 있습니다. 학교나 이동통신사에 쓰세요.",
    ),
    blocked: localize(
      "Only signed-in visitors can still join from it. Its queue tickets stay.",
      "이 접속지에서는 로그인한 방문자만 줄을 설 수 있습니다. 기존 대기표는 유지됩니다.",
    ),
    limited: localize("The limit per address applies to it again.", "주소당 한도를 다시 적용합니다."),
  }[rule];
  const isConfirmed = await confirmDialog({
    title: `${source}: ${name}?`,
    lines: [effect],
    fields: [reason.label],
    no: localize("Leave it", "그대로 두기"),
    yes: name,
  });
  return (
    isConfirmed &&
    shell.send(localize("It is changed.", "변경했습니다."), "PUT", `/sources/${source}`, { rule }, reason.input.value)
  );
}

/** @param {Shell} shell @param {Source} sourceStats */
function sourceActionButtons(shell, sourceStats) {
  const { source, rule } = sourceStats;
  const { sources } = shell.watch;
  /**
   * `redraw` keeps an element and its old listener if its markup is unchanged. The `data-for` attribute forces a new
   * button when the source's counts change.
   * @param {string} name @param {string} text @param {() => Promise<any>} run
   */
  const action = (name, text, run) =>
    button(
      `${text}…`,
      async () => {
        const changed = await run();
        if (changed) sources.update(changed);
      },
      { name: `${name}-${source}`, "aria-label": `${text}: ${source}`, "data-for": JSON.stringify(sourceStats) },
    );
  const ruleButton = (/** @type {Source["rule"]} */ newRule, /** @type {string} */ text) =>
    action(newRule, text, () => setSourceRule(shell, source, newRule, text));
  return html(
    "div",
    { class: "acts" },
    rule === "limited"
      ? [ruleButton("exempt", localize("Exempt", "한도 면제")), ruleButton("blocked", localize("Block", "차단"))]
      : ruleButton(
          "limited",
          rule === "exempt" ? localize("End the exemption", "면제 해제") : localize("Unblock", "차단 해제"),
        ),
    liveTickets(sourceStats) > 0 &&
      action("remove", localize("Remove tickets", "대기표 제외"), () => removeSource(shell, sourceStats)),
  );
}

/** @param {Shell} shell @param {import("./source-report.js").Report} report @param {string} [largest] */
function sourcesTable(shell, { tickets: total, sources }, largest) {
  const headers = localize(
    ["Source", "Anonymous", "Signed in", "Share", "Held seats", "Removed"],
    ["접속지", "비로그인", "로그인", "비율", "선점 좌석", "제외됨"],
  );
  const rules = { limited: "", exempt: localize("exempt", "한도 면제"), blocked: localize("blocked", "차단됨") };
  const mayAct = shell.may("manage");
  return table(
    localize("Largest sources", "대기표가 많은 접속지"),
    mayAct ? [...headers, localize("Actions", "조치")] : headers,
    sources.map((row) => {
      const share = `${Math.round((100 * liveTickets(row)) / Math.max(total, 1))}%`;
      return [
        html(
          "th",
          { scope: "row", class: row.source === largest && "alarm" },
          html("code", {}, row.source),
          " ",
          html("b", {}, rules[row.rule]),
        ),
        ...[number(row.tickets), number(row.signed_in), share, number(row.held_seats ?? 0), number(row.removed)].map(
          (text, index) => html("td", { "data-label": headers[index + 1] }, text),
        ),
        ...(mayAct ? [sourceActionButtons(shell, row)] : []),
      ];
    }),
  );
}

const proxyHint = () =>
  html(
    "p",
    { class: "alarm" },
    localize(
      "Nearly all queue tickets share one source. If that is your proxy or CDN, it must send X-Forwarded-For and be listed in limits.trusted_proxies. Until then, exempt it, or visitors over the limit are refused.",
      "대기표가 거의 모두 한 접속지에서 왔습니다. 운영 중인 프록시나 CDN이라면 X-Forwarded-For를 보내게 하고 limits.trusted_proxies에 등록하세요. 그때까지는 한도를 면제해야 방문자가 거절되지 않습니다.",
    ),
  );

/** @param {Shell} shell */
function sourcesPage(shell) {
  const {
    status,
    watch: {
      policy,
      sources: { report, hasFailed },
    },
  } = shell;
  const title = (/** @type {string} */ text) => html("h2", {}, text);
  if (status.state === "closed")
    return [title(localize("The sale is over, so nobody is in the queue.", "판매가 끝나 대기 중인 사람이 없습니다."))];
  if (policy && !policy.max_per_source) {
    return [
      title(localize("Sources are not recorded in this opening.", "이 오픈은 접속지를 기록하지 않습니다.")),
      html(
        "p",
        {},
        localize(
          "To record and limit later joins, an operator sets “queue tickets at most from one address” (max_per_source) in Rules, under “All rules”.",
          "운영자가 규칙 화면의 “모든 규칙”에서 “장까지 한 주소에서 대기표를 받습니다”(max_per_source)를 설정하면 그 뒤의 대기표부터 기록하고 제한합니다.",
        ),
      ),
      shell.may("manage") &&
        html("p", {}, html("a", { class: "button", href: shell.link("rules") }, localize("Open Rules", "규칙 열기"))),
    ];
  }
  if (!report)
    return [
      title(
        hasFailed
          ? localize("The sources cannot be read now.", "지금은 접속지를 읽을 수 없습니다.")
          : localize("Reading the sources…", "접속지를 읽고 있습니다…"),
      ),
    ];
  const [dominant, total] = [
    dominantSource(report, policy?.max_per_source),
    formatCount(report.tickets, "queue ticket", "장"),
  ];
  return [
    title(localize(`The largest sources of ${total}`, `대기표 ${total}의 주요 접속지`)),
    dominant?.isNearlyAll && proxyHint(),
    report.sources.length > 0
      ? sourcesTable(shell, report, dominant?.source.source)
      : html("p", {}, localize("No queue ticket has a recorded source.", "접속지가 기록된 대기표가 없습니다.")),
    html(
      "p",
      { class: "soft" },
      localize(
        "A source is one IPv4 address or IPv6 /64, shown as a keyed hash. The limit counts only anonymous visitors. To exempt whole networks, list them in limits.exempt_networks. Updated every 10 seconds.",
        "접속지는 IPv4 주소 하나 또는 IPv6 /64이며 해시로만 표시됩니다. 한도는 비로그인 방문자에게만 적용됩니다. 네트워크 전체를 면제하려면 limits.exempt_networks에 등록하세요. 10초마다 갱신됩니다.",
      ),
    ),
  ];
}

/** @type {import("../screens.js").Mount} */
export const mount = (section, shell) => ({ refresh: () => redraw(section, sourcesPage(shell)) });
