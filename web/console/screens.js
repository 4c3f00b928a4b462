// @ts-check
// The registry of the console's screens, with the permission that each requires.

/**
 * @typedef {{refresh?: () => unknown, leave?: () => unknown}} Mounted
 * @typedef {(section: HTMLElement, shell: import("./shell/shell.js").Shell) => Mounted | void | Promise<Mounted | void>} Mount
 *
 * @typedef {object} Screen
 * @property {[string, string]} name
 * @property {string} right The permission that a key needs to open the screen
 * @property {() => Promise<{mount: Mount}>} load
 * @property {string} [hides] The parts of the frame to hide: `call` (the status banner) and `dock` (the footer)
 * @property {boolean} [unlisted] Whether the screen is left out of the navigation and reached only by links
 * @property {boolean} [anyOpening] Whether the screen also works when no opening is selected
 */

/** The screens in navigation order. The default is the first one that the key may access.
 * @type {Map<string, Screen>} */
export const SCREENS = new Map(
  Object.entries(
    /** @type {Record<string, Screen>} */ ({
      tonight: { name: ["Tonight", "현황"], right: "see", load: () => import("./dashboard/dashboard.js") },
      hall: { name: ["Hall", "상영관"], right: "see", load: () => import("./hall/hall.js") },
      find: { name: ["Find", "찾기"], right: "see", load: () => import("./find/find.js") },
      lists: { name: ["Lists", "목록"], right: "see", load: () => import("./lists/lists.js") },
      door: {
        name: ["Door", "입장 확인"],
        right: "check-in",
        load: () => import("./door/door.js"),
        hides: "call dock",
      },
      webhooks: { name: ["Webhooks", "웹훅"], right: "see", load: () => import("./monitoring/webhooks.js") },
      report: { name: ["Report", "보고서"], right: "see", load: () => import("./report/report.js"), hides: "dock" },
      rules: { name: ["Rules", "규칙"], right: "manage", load: () => import("./rules/rules.js") },
      keys: { name: ["Keys", "권한"], right: "see", load: () => import("./keys/keys.js"), anyOpening: true },
      sources: { name: ["Sources", "접속지"], right: "see", load: () => import("./sources/sources.js") },
      change: {
        name: ["Change a showing", "회차 변경"],
        right: "manage",
        load: () => import("./showings/change-showing.js"),
        unlisted: true,
      },
      "new-opening": {
        name: ["Make a new opening", "새 티켓 오픈 만들기"],
        right: "manage",
        load: () => import("./new-opening/new-opening.js"),
        hides: "dock",
        unlisted: true,
        anyOpening: true,
      },
    }),
  ),
);
