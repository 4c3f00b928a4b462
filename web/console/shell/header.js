// @ts-check
// The console's header: the opening selector, and links to the screens that the key may access.

import { closeDoorStorage } from "../door/door-storage.js";
import { showFansLink } from "./links.js";
import { button, byId, html, redraw } from "../widgets/markup.js";
import { doorSession } from "./saved-settings.js";
import { localize, localizedTitle, formatShortTime } from "../localization/localization.js";
import { renderVenueChooser } from "./venue-chooser.js";
import { SCREENS } from "../screens.js";
import { messages } from "./messages/shell.messages.js";

/** @typedef {import("./shell.js").Shell} Shell */

const SCREENS_THAT_START_AT_VENUE = new Set(["hall", "door", "find", "report"]);

/** @param {import("./shell.js").Status} status @param {string | undefined} zone */
function stateLabel({ state, opens_at: opensAt, closes_at: closesAt, rehearsal }, zone) {
  const label = /** @type {Record<string, string>} */ ({
    scheduled: messages.opensAt(formatShortTime(opensAt, zone)),
    drawing: messages.drawing,
    open: messages.onSaleUntil(formatShortTime(closesAt, zone)),
    paused: messages.paused,
    draining: messages.queueClosed,
    closed: messages.closed,
  })[state];
  return rehearsal ? `${messages.loadTestNote}; ${label}` : label;
}

/** The opening in which the navigation opens a screen. Null if it does not offer the screen.
 * @param {Shell} shell @param {string} name @param {import("../screens.js").Screen} screen */
function navigationTarget(shell, name, { unlisted, isBackOffice }) {
  if (unlisted || (isBackOffice && shell.me.role === "box-office")) return null;

  const home = SCREENS_THAT_START_AT_VENUE.has(name) && shell.isLoaded && shell.venue.name && shell.homeOpening;
  if (shell.offers(name)) return home || shell.opening;
  // Programme shows the venue's day in all its openings, so a manager keeps it while she looks at a national onsale.
  return (name === "programme" && shell.list.nearest(name)) || null;
}

async function signOut() {
  doorSession.forget();
  await closeDoorStorage();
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
  const extend = () => shell.list.extend().then(() => renderMenu(shell));
  const loadMore = () => shell.list.more().then(() => renderMenu(shell));
  redraw(
    byId("openings"),
    [
      ...openings,
      shell.list.isPartial && button(messages.showMoreOpenings, extend, { id: "more-openings" }),
      shell.list.hasMore && button(messages.showClosed, loadMore, { id: "closed" }),
      shell.isLoaded &&
        shell.may("see") &&
        !shell.status.rehearsal &&
        button(messages.shareLink, () => showFansLink(shell.opening), { id: "fans-link" }),
      shell.offers("new-opening") && html("a", { href: shell.link("new-opening") }, messages.newOpening),
      button(messages.signOut(shell.me.name), signOut, { id: "sign-out" }),
    ].map((item) => item && html("li", {}, item)),
  );
}

/** @param {Shell} shell */
export function renderHeader(shell) {
  const title = shell.isLoaded ? localizedTitle(shell.status) : "usher";
  const [en, ko] = SCREENS.get(shell.screen)?.name ?? [];
  document.title = `${localize(en, ko)} · ${title}`;
  redraw(byId("name"), title);
  redraw(byId("played"), messages.loadTest);
  renderMenu(shell);
  renderVenueChooser(shell);

  const navigationScreens = [...SCREENS]
    .map(([screen, about]) => ({ screen, name: about.name, opening: navigationTarget(shell, screen, about) }))
    .filter(({ opening }) => opening !== null);
  byId("screens").setAttribute("aria-label", messages.screens);
  redraw(
    byId("screens"),
    navigationScreens.length > 1 &&
      navigationScreens.map(({ screen, name, opening }, index) =>
        html(
          "a",
          {
            href: shell.link(screen, { opening }),
            accesskey: index < 10 && (index + 1) % 10,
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
  redraw(wallLink, messages.wallDisplay);
}
