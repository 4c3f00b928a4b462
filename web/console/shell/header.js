// @ts-check
// @served-as top.js
// The console's header: the opening selector, and links to the screens that the key may access.

import { showFansLink } from "./links.js";
import { button, byId, html, redraw } from "../widgets/markup.js";
import { doorShift as doorSession } from "./saved-settings.js";
import { say as localize, titled as localizedTitle, when as formatShortTime } from "../localization/localization.js";
import { SCREENS } from "../screens.js";

/** @typedef {import("./shell.js").Shell} Shell */

/** @param {import("./shell.js").Status} status @param {string | undefined} zone */
function stateLabel({ state, opens_at: opensAt, closes_at: closesAt, rehearsal }, zone) {
  const label = /** @type {Record<string, string>} */ ({
    scheduled: localize(`opens ${formatShortTime(opensAt, zone)}`, `${formatShortTime(opensAt, zone)} 오픈`),
    drawing: localize("the order is drawn", "추첨 중"),
    open: localize(
      `on sale until ${formatShortTime(closesAt, zone)}`,
      `판매 중, ${formatShortTime(closesAt, zone)}까지`,
    ),
    paused: localize("paused", "입장 일시 중지"),
    draining: localize("the line is closed", "대기열 마감"),
    closed: localize("closed", "종료"),
  })[state];
  return rehearsal ? `${localize("a rehearsal, not public", "리허설, 공개되지 않음")}; ${label}` : label;
}

function signOut() {
  doorSession.forget();
  location.reload();
}

/** @param {Shell} shell */
function renderMenu(shell) {
  const screen = SCREENS.get(shell.screen)?.unlisted ? "tonight" : shell.screen;
  const openings = shell.openings.map((status) => {
    const { opening } = status;
    const isChosen = opening === shell.opening;
    return html(
      "a",
      { href: shell.link(screen, { opening }), "data-opening": opening, "aria-current": isChosen },
      html("b", {}, localizedTitle(status)),
      " ",
      html("small", {}, `${opening}: `, stateLabel(status, isChosen ? shell.zone : undefined)),
    );
  });
  const loadMore = () => shell.list.more().then(() => renderMenu(shell));
  redraw(
    byId("openings"),
    [
      ...openings,
      shell.list.hasMore && button(localize("Show closed ones", "종료된 오픈 보기"), loadMore, { id: "closed" }),
      shell.isLoaded &&
        shell.may("see") &&
        !shell.status.rehearsal &&
        button(localize("The link for fans…", "관객에게 알릴 링크…"), () => showFansLink(shell.opening), {
          id: "fans-link",
        }),
      shell.may("manage") &&
        html("a", { href: shell.link("new-opening") }, localize("Make a new opening", "새 티켓 오픈 만들기")),
      button(localize(`Sign out: ${shell.me.name}`, `로그아웃: ${shell.me.name}`), signOut, { id: "sign-out" }),
    ].map((item) => item && html("li", {}, item)),
  );
}

/** @param {Shell} shell */
export function renderHeader(shell) {
  const title = shell.isLoaded ? localizedTitle(shell.status) : "usher";
  const [en, ko] = SCREENS.get(shell.screen)?.name ?? [];
  document.title = `${localize(en, ko)} · ${title}`;
  redraw(byId("name"), title);
  redraw(byId("played"), localize("Rehearsal", "리허설"));
  renderMenu(shell);
  const navigationScreens = [...SCREENS].filter(([, { right, unlisted }]) => shell.may(right) && !unlisted);
  byId("screens").setAttribute("aria-label", localize("Screens", "화면"));
  redraw(
    byId("screens"),
    navigationScreens.length > 1 &&
      navigationScreens.map(([screen, { name }], index) =>
        html(
          "a",
          {
            href: shell.link(screen),
            accesskey: (index + 1) % 10,
            "data-screen": screen,
            "aria-current": screen === shell.screen && "page",
          },
          localize(...name),
        ),
      ),
  );
  const wallLink = byId("wall");
  wallLink.hidden = !shell.may("see");
  wallLink.setAttribute("href", shell.link("tonight", { wall: 1 }));
  redraw(wallLink, localize("Wall", "벽 화면"));
}

/** @deprecated Use `renderHeader`. */
export const showTop = renderHeader;
