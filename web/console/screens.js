// @ts-check
// The registry of the console's screens, with the permission that each requires.

import * as dashboard from "./dashboard/dashboard.js";
import * as door from "./door/door.js";
import * as exchange from "./exchange/exchange.js";
import * as find from "./find/find.js";
import * as hall from "./hall/hall.js";
import * as keys from "./keys/keys.js";
import * as lists from "./lists/lists.js";
import * as webhooks from "./monitoring/webhooks.js";
import * as newOpening from "./new-opening/new-opening.js";
import * as programme from "./programme/programme.js";
import * as report from "./report/report.js";
import * as rules from "./rules/rules.js";
import * as changeShowing from "./showings/change-showing.js";
import * as sources from "./sources/sources.js";
import { en } from "./shell/messages/shell.en.js";
import { ko } from "./shell/messages/shell.ko.js";

/**
 * @typedef {{refresh?: () => unknown, leave?: () => unknown}} Mounted
 * @typedef {(section: HTMLElement, shell: import("./shell/shell.js").Shell) => Mounted | void | Promise<Mounted | void>} Mount
 *
 * @typedef {object} Screen
 * @property {[string, string]} name In English and in Korean
 * @property {string} right The permission that a key needs to open the screen
 * @property {boolean} [needsWholeOpening] Whether a key that reaches only its venue's showings cannot use the screen
 * @property {Mount} mount
 * @property {string} [hides] The parts of the frame to hide: `call` (the status banner) and `dock` (the footer)
 * @property {boolean} [unlisted] Whether the screen is left out of the navigation and reached only by links
 * @property {boolean} [isBackOffice] Whether the box office's navigation leaves the screen out. Links still open it
 * @property {boolean} [listsShowings] Whether the screen shows the sales figures of single showings
 * @property {boolean} [anyOpening] Whether the screen also works when no opening is selected
 */

/** The screens in navigation order. The default is the first one that the key may access.
 * @type {Map<string, Screen>} */
export const SCREENS = new Map(
  Object.entries(
    /** @type {Record<string, Screen>} */ ({
      tonight: {
        name: [en.dashboardScreen, ko.dashboardScreen],
        right: "see",
        mount: dashboard.mount,
        listsShowings: true,
      },
      hall: { name: [en.hallScreen, ko.hallScreen], right: "see", mount: hall.mount, listsShowings: true },
      find: { name: [en.findScreen, ko.findScreen], right: "see", mount: find.mount },
      lists: { name: [en.listsScreen, ko.listsScreen], right: "see", mount: lists.mount },
      door: { name: [en.doorScreen, ko.doorScreen], right: "check-in", mount: door.mount, hides: "call dock" },
      webhooks: {
        name: [en.webhooksScreen, ko.webhooksScreen],
        right: "see",
        needsWholeOpening: true,
        mount: webhooks.mount,
        isBackOffice: true,
      },
      report: { name: [en.reportScreen, ko.reportScreen], right: "see", mount: report.mount, hides: "dock" },
      programme: { name: [en.programmeScreen, ko.programmeScreen], right: "manage", mount: programme.mount },
      rules: { name: [en.rulesScreen, ko.rulesScreen], right: "manage", mount: rules.mount },
      keys: {
        name: [en.keysScreen, ko.keysScreen],
        right: "see",
        mount: keys.mount,
        anyOpening: true,
        isBackOffice: true,
      },
      sources: {
        name: [en.sourcesScreen, ko.sourcesScreen],
        right: "see",
        needsWholeOpening: true,
        mount: sources.mount,
        isBackOffice: true,
      },
      exchange: {
        name: [en.exchangeScreen, ko.exchangeScreen],
        right: "sell",
        mount: exchange.mount,
        hides: "dock",
        unlisted: true,
        listsShowings: true,
      },
      change: {
        name: [en.editShowingScreen, ko.editShowingScreen],
        right: "manage",
        mount: changeShowing.mount,
        unlisted: true,
      },
      "new-opening": {
        name: [en.newOpeningScreen, ko.newOpeningScreen],
        right: "manage",
        mount: newOpening.mount,
        hides: "dock",
        unlisted: true,
        anyOpening: true,
      },
    }),
  ),
);
