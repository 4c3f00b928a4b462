// @ts-check
// @served-as top.js
// The top of the page: which opening, and the screens that the key may see.

import { showFansLink } from "./links.js";
import { button, byId, html, redraw } from "../widgets/markup.js";
import { doorShift } from "./saved-settings.js";
import { say, titled, when } from "../localization/localization.js";
import { SCREENS } from "../screens.js";

/** @typedef {import("./shell.js").Shell} Shell */

/** @param {import("./shell.js").Status} status @param {string | undefined} zone */
function stateOf({ state, opens_at: opens, closes_at: closes, rehearsal }, zone) {
  const said = {
    scheduled: say(`opens ${when(opens, zone)}`, `${when(opens, zone)} 오픈`),
    drawing: say("the order is drawn", "추첨 중"),
    open: say(`on sale until ${when(closes, zone)}`, `판매 중, ${when(closes, zone)}까지`),
    paused: say("paused", "입장 일시 중지"),
    draining: say("the line is closed", "대기열 마감"),
    closed: say("closed", "종료"),
  }[state];
  return rehearsal ? `${say("a rehearsal, not public", "리허설, 공개되지 않음")}; ${said}` : said;
}

function signOut() {
  doorShift.forget();
  location.reload();
}

/** @param {Shell} shell */
function showMenu(shell) {
  const screen = SCREENS.get(shell.screen)?.unlisted ? "tonight" : shell.screen;
  const openings = shell.openings.map((listed) => {
    const { opening } = listed;
    const isChosen = opening === shell.opening;
    return html("a", { href: shell.link(screen, { opening }), "data-opening": opening, "aria-current": isChosen },
      html("b", {}, titled(listed)), " ", html("small", {}, `${opening}: `, stateOf(listed, isChosen ? shell.zone : undefined)));
  });
  const more = () => shell.list.more().then(() => showMenu(shell));
  redraw(byId("openings"), [
    ...openings,
    shell.list.hasMore && button(say("Show closed ones", "종료된 오픈 보기"), more, { id: "closed" }),
    shell.isLoaded && shell.may("see") && !shell.status.rehearsal
      && button(say("The link for fans…", "관객에게 알릴 링크…"), () => showFansLink(shell.opening), { id: "fans-link" }),
    shell.may("manage") && html("a", { href: shell.link("new-opening") }, say("Make a new opening", "새 티켓 오픈 만들기")),
    button(say(`Sign out: ${shell.me.name}`, `로그아웃: ${shell.me.name}`), signOut, { id: "sign-out" }),
  ].map((item) => item && html("li", {}, item)));
}

/** @param {Shell} shell */
export function showTop(shell) {
  const title = shell.isLoaded ? titled(shell.status) : "usher";
  const [en, ko] = SCREENS.get(shell.screen)?.name ?? [];
  document.title = `${say(en, ko)} · ${title}`;
  redraw(byId("name"), title);
  redraw(byId("played"), say("Rehearsal", "리허설"));
  showMenu(shell);
  const listed = [...SCREENS].filter(([, { right, unlisted }]) => shell.may(right) && !unlisted);
  byId("screens").setAttribute("aria-label", say("Screens", "화면"));
  redraw(byId("screens"), listed.length > 1 && listed.map(([screen, { name }], at) => html("a", {
    href: shell.link(screen), accesskey: (at + 1) % 10, "data-screen": screen, "aria-current": screen === shell.screen && "page",
  }, say(...name))));
  const wall = byId("wall");
  wall.hidden = !shell.may("see");
  wall.setAttribute("href", shell.link("tonight", { wall: 1 }));
  redraw(wall, say("Wall", "벽 화면"));
}
