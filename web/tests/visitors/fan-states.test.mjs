// @ts-check
// A table-driven test of every fan state against every staff action: live and after a reload, on screen and for screen
// readers. Every fan is checked after every action. The page of a fan whom an action does not list must not change.

import assert from "node:assert/strict";
import { before, test } from "node:test";
import {
  SLOW_TRIAL,
  assertAccessible,
  inHours,
  newContext,
  pollOpening,
  startBrowserAndService,
  waitForState,
} from "../support/index.mjs";
import { createSale, waitForPageState } from "./fan-fixtures.mjs";

/**
 * @typedef {import("./fan-fixtures.mjs").Expected} Expected
 * @typedef {Awaited<ReturnType<typeof createSale>>} Sale
 * @typedef {Partial<Expected> & {resetTexts?: boolean}} Cell
 *   A change to a fan's expected page. Its texts are added to the earlier ones, unless `resetTexts` is set.
 *
 * @typedef {object} Row
 * @property {(sale: Sale) => Promise<any>} perform
 * @property {Record<string, Cell>} cells The expected changes, keyed by space-separated fan names.
 * @property {boolean} [isPolled] The change is not pushed: pages see it on tab focus or within 30 seconds.
 */

/**
 * Each fan's expected page before any staff action. `absent` has a pending payment like `paying`, but keeps the page
 * closed except for the reload checks. `friend` opens a shared link to the ticket of `booked`.
 * @type {Record<string, Cell>}
 */
const INITIAL_STATES = {
  browsing: { scene: "open", controls: "join", visibleTexts: ["Lumen Hongdae"] },
  lobby: { scene: "lobby", visibleTexts: ["Lumen Hongdae"] },
  waiting: { scene: "waiting", visibleTexts: ["Lumen Hongdae"] },
  called: { scene: "turn", controls: "enter", visibleTexts: ["Lumen Hongdae"] },
  choosing: { scene: "inside", controls: "choose", visibleTexts: ["Lumen Hongdae"] },
  holding: {
    scene: "inside",
    controls: "pay release",
    announcement: "C1 held for you",
    visibleTexts: ["Lumen Hongdae"],
  },
  "paying absent": { scene: "paying", controls: "release", visibleTexts: ["Pay by", "₩18,000"] },
  "booked friend": { scene: "done", controls: "again code", visibleTexts: ["A1 and A2"] },
};
const FAN_NAMES = Object.keys(INITIAL_STATES).flatMap((names) => names.split(" "));
const ALL_FANS_KEY = FAN_NAMES.join(" ");
const CANCELLED_TEXT = "This showing is cancelled.";
const RELEASED_TEXT = "Your seats are no longer held";
const REMOVAL_REASON = "<b>Automated</b> joins";
const AVAILABILITY_TEXTS = ["Sold out", ...[19, 20, 21, 22, 23, 24].map((count) => `${count} left`)];

const { service, browser } = await startBrowserAndService({
  USHER_PAGES__PAYMENT_URL: "https://shop.example/pay?hold={hold}",
});
/** @type {any} */
let browserContext;
/** @type {Record<string, import("playwright-core").Page>} */
const tabsByFan = {};

/** @type {(method: string, path: string, body?: object) => Row["perform"]} */
const inBothOpenings =
  (method, path, body) =>
  async ({ opening, lobbyOpening }) => {
    await service.operate(method, `${lobbyOpening}/${path}`, body);
    return service.operate(method, `${opening}/${path}`, body);
  };
/** @type {(verb: string) => Row["perform"]} */
const controlOpening =
  (verb) =>
  ({ opening }) =>
    service.operate("POST", `${opening}/${verb}`);
/** @type {(fan: {opening: string, holdRecords: {hold: string}[]}) => Promise<any>} */
const releaseHold = ({ opening, holdRecords }) => service.operate("DELETE", `${opening}/holds/${holdRecords[0].hold}`);
const ticketFragment = async (/** @type {string} */ booking) =>
  `#ticket=${(await service.operate("POST", `${booking}/code`)).code}`;

/** @type {Record<string, Row>} */
const STAFF_ACTIONS = {
  message: {
    perform: inBothOpenings("PUT", "message", { message: "Doors open at six." }),
    cells: { [ALL_FANS_KEY]: { notices: ["Doors open at six."] } },
  },
  postpone: {
    perform: inBothOpenings("PATCH", "showings/evening", { starts_at: inHours(48) }),
    cells: { [ALL_FANS_KEY]: { notices: ["The time has changed. It was"], announcement: "" } },
  },
  relocate: {
    perform: inBothOpenings("PATCH", "showings/evening", { venue: "Lumen Sinchon" }),
    cells: {
      [ALL_FANS_KEY]: { notices: ["The venue has changed. It was Lumen Hongdae."], visibleTexts: ["Lumen Sinchon"] },
    },
  },
  retitle: {
    perform: inBothOpenings("PATCH", "showings/evening", { title: "Hongdae" }),
    cells: { [ALL_FANS_KEY]: { notices: ["The film has changed. It was Hall 2."] } },
  },
  reprice: {
    perform: inBothOpenings("PATCH", "showings/evening", {
      prices: { category_prices: { Front: { amount: 99_000, currency: "KRW" } } },
    }),
    cells: {
      "lobby waiting called choosing": { visibleTexts: ["₩99,000"] },
      "holding paying absent booked friend": { hiddenTexts: ["₩99,000"] },
    },
  },
  move: {
    perform: ({ booking }) => service.operate("PATCH", booking, { seats: ["A5", "A6"] }),
    isPolled: true,
    cells: {
      "booked friend": {
        resetTexts: true,
        notices: ["Your seats have changed. They were A1 and A2.", "The time has changed", "The venue has changed"],
        visibleTexts: ["A5 and A6"],
        hiddenTexts: ["₩99,000"],
      },
    },
  },
  pause: { perform: controlOpening("pause"), cells: { waiting: { scene: "paused", notices: ["The line is paused"] } } },
  resume: {
    perform: controlOpening("resume"),
    cells: { waiting: { resetTexts: true, scene: "waiting", hiddenTexts: ["paused"] } },
  },
  "cancel the showing": {
    perform: inBothOpenings("PATCH", "showings/evening", { cancelled: true }),
    cells: {
      "browsing lobby waiting called choosing holding": {
        resetTexts: true,
        notices: [`${CANCELLED_TEXT} Please choose another showing.`],
        visibleTexts: ["Lumen Sinchon"],
        hiddenTexts: AVAILABILITY_TEXTS,
      },
      choosing: { controls: "" },
      holding: { controls: "", notices: ["Your hold on C1 was released."] },
      "paying absent": {
        resetTexts: true,
        scene: "left",
        controls: "again",
        notices: [RELEASED_TEXT, CANCELLED_TEXT, "was released", "you get your money back"],
        hiddenTexts: ["You have left"],
      },
      "booked friend": {
        resetTexts: true,
        controls: "again",
        notices: [CANCELLED_TEXT, "This booking was cancelled."],
        visibleTexts: ["The organiser refunds what you paid."],
      },
    },
  },
  "cancel the event": {
    perform: inBothOpenings("PATCH", "showings/late", { cancelled: true }),
    cells: {
      "browsing lobby waiting called choosing holding": { resetTexts: true, hiddenTexts: AVAILABILITY_TEXTS },
      "paying absent": { resetTexts: true, notices: [CANCELLED_TEXT, "was released", "you get your money back"] },
      "browsing lobby waiting called choosing holding paying absent": {
        scene: "called-off",
        controls: "",
        notices: ["This event is cancelled"],
      },
      "booked friend": { controls: "" },
    },
  },
  "sell the showing again": {
    perform: async (sale) => {
      await waitForState(service, sale.booking, "", "cancelled");
      return inBothOpenings("PATCH", "showings/evening", { cancelled: false })(sale);
    },
    cells: {
      [ALL_FANS_KEY]: { resetTexts: true, hiddenTexts: [CANCELLED_TEXT, "This event is cancelled"] },
      browsing: { scene: "open", controls: "join" },
      lobby: { scene: "lobby" },
      waiting: { scene: "waiting" },
      called: { scene: "turn", controls: "enter" },
      "choosing holding": { scene: "inside", controls: "choose" },
      "paying absent": { scene: "left", controls: "again", notices: ["was released"] },
      "booked friend": { controls: "again", notices: ["This booking was cancelled."] },
    },
  },
  "remove the visitors": {
    // Removes visitors from the back of the queue first, so that no removal admits another visitor.
    perform: async ({ fans: { lobby, waiting, called, choosing, holding, booked } }) => {
      await assert.rejects(service.operate("DELETE", `${booked.opening}/${booked.ticketPath}?reason=Booked`), /: 410 /);
      let response;
      for (const { opening, ticketPath } of [lobby, waiting, called, choosing, holding]) {
        response = await service.operate(
          "DELETE",
          `${opening}/${ticketPath}?reason=${encodeURIComponent(REMOVAL_REASON)}`,
        );
        await pollOpening(service, opening, `/${ticketPath}`, (/** @type {any} */ { state } = {}) =>
          ["spent", "done"].includes(state),
        );
      }
      return response;
    },
    isPolled: true,
    cells: {
      "lobby waiting called choosing holding": {
        resetTexts: true,
        scene: "removed",
        controls: "again",
        notices: ["The organiser removed you from the line", `Reason: ${REMOVAL_REASON}`],
      },
    },
  },
  "cancel a seat": {
    perform: ({ booking }) => service.operate("DELETE", `${booking}/seats/A2`),
    isPolled: true,
    cells: { "booked friend": { resetTexts: true, notices: ["Your seats have changed. They were A1 and A2."] } },
  },
  "replace the code": {
    perform: ({ booking }) => service.operate("DELETE", `${booking}/code`),
    isPolled: true,
    cells: {
      booked: { notices: ["This ticket has a new code"] },
      friend: { resetTexts: true, scene: "open", controls: "join", notices: ["code was replaced"] },
    },
  },
  drain: {
    perform: controlOpening("drain"),
    cells: {
      booked: { controls: "code" },
      "browsing friend": { resetTexts: true, scene: "draining", controls: "", notices: ["The line is closed"] },
    },
  },
  "send the new link": {
    perform: async ({ opening, booking }) => {
      await tabsByFan.friend.goto(`${service.base}/web/shared/icon.svg`);
      await tabsByFan.friend.goto(`${service.base}/openings/${opening}${await ticketFragment(booking)}`);
    },
    cells: { friend: { resetTexts: true, scene: "done", controls: "code" } },
  },
  close: {
    // Fans with a hold see no change, because a hold can still be paid for after the opening closes.
    perform: inBothOpenings("POST", "close"),
    cells: {
      "browsing lobby waiting called choosing": {
        resetTexts: true,
        scene: "closed",
        controls: "",
        notices: ["Ticket sales have ended"],
      },
    },
  },
  "release unpaid holds": {
    perform: async ({ fans }) => {
      await releaseHold(fans.paying);
      return releaseHold(fans.absent);
    },
    isPolled: true,
    cells: {
      "paying absent": {
        resetTexts: true,
        scene: "left",
        controls: "",
        notices: [RELEASED_TEXT, "was released", "you get your money back"],
        hiddenTexts: ["You have left"],
      },
    },
  },
  "cancel the booking": {
    perform: ({ booking }) => service.operate("DELETE", booking),
    isPolled: true,
    cells: {
      "booked friend": {
        resetTexts: true,
        controls: "",
        notices: ["This booking was cancelled."],
        visibleTexts: ["pays back"],
      },
    },
  },
};

/**
 * Each scenario uses a new sale, because some actions exclude each other. The actions in one inner list have cumulative
 * effects, and share one reload check.
 */
const SCENARIOS = {
  "an event that changes and is then cancelled": [
    ["message", "postpone", "relocate", "retitle", "reprice", "move", "pause"],
    ["resume", "cancel the showing"],
    ["cancel the event"],
    ["sell the showing again"],
    ["remove the visitors"],
  ],
  "a sale that the box office corrects and that then closes": [
    ["cancel a seat", "replace the code", "drain"],
    ["send the new link", "close"],
    ["release unpaid holds", "cancel the booking"],
  ],
};

before(async () => {
  browserContext = await newContext(browser, {
    viewport: { width: 390, height: 664 },
    locale: "en-US",
    reducedMotion: "reduce",
    serviceWorkers: "block",
  });
  // Maps localStorage to sessionStorage, so that each tab acts as a separate device without the cost of a context.
  await browserContext.addInitScript(() =>
    Object.defineProperty(window, "localStorage", { get: () => sessionStorage }),
  );
  for (const name of FAN_NAMES) tabsByFan[name] = await browserContext.newPage();
});

/** @param {Record<string, Expected>} expected @param {Record<string, Cell>} cells */
function applyExpectedChanges(expected, cells) {
  for (const [names, { resetTexts, notices = [], visibleTexts = [], hiddenTexts = [], ...state }] of Object.entries(
    cells,
  )) {
    for (const name of names.split(" ")) {
      const previous = { ...expected[name], ...(resetTexts ? { notices: [], visibleTexts: [], hiddenTexts: [] } : {}) };
      expected[name] = {
        ...previous,
        ...state,
        notices: [...previous.notices, ...notices],
        visibleTexts: [...previous.visibleTexts, ...visibleTexts],
        hiddenTexts: [...previous.hiddenTexts, ...hiddenTexts],
      };
    }
  }
}

for (const [scenario, rounds] of Object.entries(SCENARIOS)) {
  test(`every fan's page shows the correct state during ${scenario}`, SLOW_TRIAL, async () => {
    const sale = await createSale(service);
    /** @type {Record<string, Expected>} */
    const expected = Object.fromEntries(
      FAN_NAMES.map((name) => [
        name,
        { scene: "", controls: "", announcement: "", notices: [], visibleTexts: [], hiddenTexts: [] },
      ]),
    );
    applyExpectedChanges(expected, INITIAL_STATES);
    const checkTabs = (/** @type {string} */ label, names = FAN_NAMES) =>
      Promise.all(names.map((name) => waitForPageState(tabsByFan[name], expected[name], `${name}, ${label}`)));
    const blankUrl = `${service.base}/web/shared/icon.svg`;
    const link = await ticketFragment(sale.booking);
    for (const [name, fan] of Object.entries(sale.fans)) {
      await tabsByFan[name].goto(blankUrl);
      await tabsByFan[name].evaluate(
        (/** @type {any} */ { opening, secret, holdRecords }) => {
          if (secret)
            Object.assign(sessionStorage, {
              [`usher:${opening}`]: secret,
              [`usher:${opening}:holds`]: JSON.stringify(holdRecords),
            });
        },
        JSON.parse(JSON.stringify(fan)),
      );
      await tabsByFan[name].goto(`${service.base}/openings/${fan.opening}${name === "friend" ? link : ""}`);
    }
    await checkTabs("at the start");

    const openTabs = FAN_NAMES.filter((name) => name !== "absent");
    for (const actions of rounds) {
      await tabsByFan.absent.goto(blankUrl);
      for (const action of actions) {
        const { perform, cells, isPolled } = STAFF_ACTIONS[action];
        const response = await perform(sale);
        if (isPolled) {
          await pollOpening(service, sale.opening, `?after=${response.as_of}`);
          await Promise.all(
            openTabs.map((name) =>
              tabsByFan[name].evaluate(() => document.dispatchEvent(new Event("visibilitychange"))),
            ),
          );
        }
        applyExpectedChanges(expected, cells);
        await checkTabs(`live after "${action}"`, openTabs);
      }
      for (const name of openTabs) await tabsByFan[name].reload();
      await tabsByFan.absent.goto(`${service.base}/openings/${sale.opening}`);
      await checkTabs(`reloaded after "${actions.join('", "')}"`);
      if (actions.includes("remove the visitors")) {
        await assertAccessible(tabsByFan.waiting, "removed");
        await tabsByFan.waiting.click("#why");
        await tabsByFan.waiting.locator("#story li", { hasText: `Reason: ${REMOVAL_REASON}` }).waitFor();
      }
      if (!actions.includes("cancel the showing")) continue;
      for (const name of ["waiting", "paying", "booked"]) await assertAccessible(tabsByFan[name], `cancelled-${name}`);
    }
    assert.deepEqual(browserContext.faults, []);
  });
}
