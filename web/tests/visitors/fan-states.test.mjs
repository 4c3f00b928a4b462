// @ts-check
// The state table: every fan state against every staff action, live and after a reload, on screen and for screen readers.
// Every fan is checked after every action. A fan whom a row does not name must stay as before.

import assert from "node:assert/strict";
import { before, test } from "node:test";
import { inHours, known, looksWell, startBrowserAndService, visitor, waitForState } from "../support/index.mjs";
import { cast, settles } from "./fan-fixtures.mjs";

/**
 * @typedef {import("./fan-fixtures.mjs").Expected} Expected
 * @typedef {Awaited<ReturnType<typeof cast>>} Sale
 * @typedef {Partial<Expected> & {anew?: boolean}} Cell Adds to the earlier texts, unless `anew`.
 *
 * @typedef {object} Row
 * @property {(sale: Sale) => Promise<any>} act
 * @property {Record<string, Cell>} cells By fans' names, separated by spaces.
 * @property {boolean} [isPolled] Pages learn of it when the fan returns to the tab, or within 30 seconds.
 */

/** `absent` has a slow payment like `paying`, but has the page open only for reloads. `friend` has a link to `booked`'s ticket.
 * @type {Record<string, Cell>} */
const START = {
  browsing: { scene: "open", can: "join", shows: ["Lumen Hongdae"] },
  lobby: { scene: "lobby", shows: ["Lumen Hongdae"] },
  waiting: { scene: "waiting", shows: ["Lumen Hongdae"] },
  called: { scene: "turn", can: "enter", shows: ["Lumen Hongdae"] },
  choosing: { scene: "inside", can: "choose", shows: ["Lumen Hongdae"] },
  holding: { scene: "inside", can: "pay release", hears: "C1 held for you", shows: ["Lumen Hongdae"] },
  "paying absent": { scene: "paying", can: "release", shows: ["Pay by", "₩18,000"] },
  "booked friend": { scene: "done", can: "code", shows: ["A1 and A2"] },
};
const FANS = Object.keys(START).flatMap((names) => names.split(" "));
const ALL = FANS.join(" ");
const CANCELLED = "This showing is cancelled.";
const RELEASED = "Your seats are no longer held";
const REASON = "<b>Automated</b> joins";
const NO_COUNTS = ["Sold out", ...[19, 20, 21, 22, 23, 24].map((count) => `${count} left`)];

const { service, browser } = await startBrowserAndService({
  USHER_PAGES__PAYMENT_URL: "https://shop.example/pay?hold={hold}",
});
/** @type {any} */
let context;
/** @type {Record<string, import("playwright-core").Page>} */
const tabs = {};

/** @type {(method: string, path: string, body?: object) => Row["act"]} */
const inBoth = (method, path, body) => async ({ opening, later }) => {
  await service.operate(method, `${later}/${path}`, body);
  return service.operate(method, `${opening}/${path}`, body);
};
/** @type {(verb: string) => Row["act"]} */
const sale = (verb) => ({ opening }) => service.operate("POST", `${opening}/${verb}`);
/** @type {(fan: {opening: string, held: {hold: string}[]}) => Promise<any>} */
const release = ({ opening, held }) => service.operate("DELETE", `${opening}/holds/${held[0].hold}`);
const linkTo = async (/** @type {string} */ booking) => `#ticket=${(await service.operate("POST", `${booking}/code`)).code}`;

/** @type {Record<string, Row>} */
const TABLE = {
  message: { act: inBoth("PUT", "message", { message: "Doors open at six." }), cells: { [ALL]: { news: ["Doors open at six."] } } },
  postpone: { act: inBoth("PATCH", "showings/evening", { starts_at: inHours(48) }), cells: { [ALL]: { news: ["The time has changed. It was"], hears: "" } } },
  relocate: {
    act: inBoth("PATCH", "showings/evening", { venue: "Lumen Sinchon" }),
    cells: { [ALL]: { news: ["The venue has changed. It was Lumen Hongdae."], shows: ["Lumen Sinchon"] } },
  },
  reprice: {
    act: inBoth("PATCH", "showings/evening", { prices: { category_prices: { Front: { amount: 99_000, currency: "KRW" } } } }),
    cells: { "lobby waiting called choosing": { shows: ["₩99,000"] }, "holding paying absent booked friend": { hides: ["₩99,000"] } },
  },
  move: {
    act: ({ booking }) => service.operate("PATCH", booking, { seats: ["A5", "A6"] }), isPolled: true,
    cells: { "booked friend": { anew: true, news: ["Your seats have changed", "The time has changed", "The venue has changed"], shows: ["A5 and A6"], hides: ["₩99,000"] } },
  },
  pause: { act: sale("pause"), cells: { waiting: { scene: "paused", news: ["The line is paused"] } } },
  resume: { act: sale("resume"), cells: { waiting: { anew: true, scene: "waiting", hides: ["paused"] } } },
  "cancel the showing": {
    act: inBoth("PATCH", "showings/evening", { cancelled: true }),
    cells: {
      "browsing lobby waiting called choosing holding": { anew: true, news: [`${CANCELLED} Please choose another showing.`], shows: ["Lumen Sinchon"], hides: NO_COUNTS },
      choosing: { can: "" },
      holding: { can: "", news: ["Your hold on C1 was released."] },
      "paying absent": { anew: true, scene: "left", can: "again", news: [RELEASED, CANCELLED, "was released", "you get your money back"], hides: ["You have left"] },
      "booked friend": { anew: true, can: "again", news: [CANCELLED, "This booking was cancelled."], shows: ["The organiser refunds what you paid."] },
    },
  },
  "cancel the event": {
    act: inBoth("PATCH", "showings/late", { cancelled: true }),
    cells: {
      "browsing lobby waiting called choosing holding": { anew: true, hides: NO_COUNTS },
      "paying absent": { anew: true, news: [CANCELLED, "was released", "you get your money back"] },
      "browsing lobby waiting called choosing holding paying absent": { scene: "called-off", can: "", news: ["This event is cancelled"] },
      "booked friend": { can: "" },
    },
  },
  "sell the showing again": {
    act: async (given) => {
      await waitForState(service, given.booking, "", "cancelled");
      return inBoth("PATCH", "showings/evening", { cancelled: false })(given);
    },
    cells: {
      [ALL]: { anew: true, hides: [CANCELLED, "This event is cancelled"] },
      browsing: { scene: "open", can: "join" },
      lobby: { scene: "lobby" },
      waiting: { scene: "waiting" },
      called: { scene: "turn", can: "enter" },
      "choosing holding": { scene: "inside", can: "choose" },
      "paying absent": { scene: "left", can: "again", news: ["was released"] },
      "booked friend": { can: "again", news: ["This booking was cancelled."] },
    },
  },
  "remove the visitors": {
    // From the back, so that nobody moves up.
    act: async ({ fans: { lobby, waiting, called, choosing, holding, booked } }) => {
      await assert.rejects(service.operate("DELETE", `${booked.opening}/${booked.place}?reason=Booked`), /: 410 /);
      let answer;
      for (const { opening, place } of [lobby, waiting, called, choosing, holding]) {
        answer = await service.operate("DELETE", `${opening}/${place}?reason=${encodeURIComponent(REASON)}`);
        await known(service, opening, `/${place}`, (/** @type {any} */ { state } = {}) => ["spent", "done"].includes(state));
      }
      return answer;
    },
    isPolled: true,
    cells: {
      "lobby waiting called choosing holding": { anew: true, scene: "removed", can: "again", news: ["The organiser removed you from the line", `Reason: ${REASON}`] },
    },
  },
  "cancel a seat": {
    act: ({ booking }) => service.operate("DELETE", `${booking}/seats/A2`), isPolled: true,
    cells: { "booked friend": { anew: true, news: ["Your seats have changed"], hides: ["A1 and A2"] } },
  },
  "replace the code": {
    act: ({ booking }) => service.operate("DELETE", `${booking}/code`), isPolled: true,
    cells: { booked: { news: ["This ticket has a new code"] }, friend: { anew: true, scene: "open", can: "join", news: ["code was replaced"] } },
  },
  drain: { act: sale("drain"), cells: { "browsing friend": { anew: true, scene: "draining", can: "", news: ["The line is closed"] } } },
  "send the new link": {
    act: async ({ opening, booking }) => {
      await tabs.friend.goto(`${service.base}/web/shared/icon.svg`);
      await tabs.friend.goto(`${service.base}/openings/${opening}${await linkTo(booking)}`);
    },
    cells: { friend: { anew: true, scene: "done", can: "code" } },
  },
  close: {
    // A hold can still be paid for.
    act: inBoth("POST", "close"),
    cells: { "browsing lobby waiting called choosing": { anew: true, scene: "closed", can: "", news: ["Ticket sales have ended"] } },
  },
  "release unpaid holds": {
    act: async ({ fans }) => { await release(fans.paying); return release(fans.absent); }, isPolled: true,
    cells: { "paying absent": { anew: true, scene: "left", can: "", news: [RELEASED, "was released", "you get your money back"], hides: ["You have left"] } },
  },
  "cancel the booking": {
    act: ({ booking }) => service.operate("DELETE", booking), isPolled: true,
    cells: { "booked friend": { anew: true, can: "", news: ["This booking was cancelled."], shows: ["pays back"] } },
  },
};

/** Actions whose effects add up share a reload. Those that exclude each other need a sale each. */
const SALES = {
  "an event that changes and is then cancelled": [
    ["message", "postpone", "relocate", "reprice", "move", "pause"], ["resume", "cancel the showing"], ["cancel the event"], ["sell the showing again"],
    ["remove the visitors"],
  ],
  "a sale that the box office corrects and that then closes": [
    ["cancel a seat", "replace the code", "drain"], ["send the new link", "close"], ["release unpaid holds", "cancel the booking"],
  ],
};

before(async () => {
  context = await visitor(browser, { viewport: { width: 390, height: 664 }, locale: "en-US", reducedMotion: "reduce", serviceWorkers: "block" });
  // Each tab is a device of its own, at a fraction of a browser context's cost.
  await context.addInitScript(() => Object.defineProperty(window, "localStorage", { get: () => sessionStorage }));
  for (const name of FANS) tabs[name] = await context.newPage();
});

/** @param {Record<string, Expected>} expected @param {Record<string, Cell>} cells */
function apply(expected, cells) {
  for (const [names, { anew, news = [], shows = [], hides = [], ...state }] of Object.entries(cells)) {
    for (const name of names.split(" ")) {
      const earlier = { ...expected[name], ...(anew ? { news: [], shows: [], hides: [] } : {}) };
      expected[name] = { ...earlier, ...state, news: [...earlier.news, ...news], shows: [...earlier.shows, ...shows], hides: [...earlier.hides, ...hides] };
    }
  }
}

for (const [story, rounds] of Object.entries(SALES)) {
  test(`every fan's page stays true through ${story}`, async () => {
    const given = await cast(service);
    /** @type {Record<string, Expected>} */
    const expected = Object.fromEntries(FANS.map((name) => [name, { scene: "", can: "", hears: "", news: [], shows: [], hides: [] }]));
    apply(expected, START);
    const check = (/** @type {string} */ when, names = FANS) => Promise.all(names.map((name) => settles(tabs[name], expected[name], `${name}, ${when}`)));
    const elsewhere = `${service.base}/web/shared/icon.svg`;
    const link = await linkTo(given.booking);
    for (const [name, fan] of Object.entries(given.fans)) {
      await tabs[name].goto(elsewhere);
      await tabs[name].evaluate((/** @type {any} */ { opening, secret, held }) => {
        if (secret) Object.assign(sessionStorage, { [`usher:${opening}`]: secret, [`usher:${opening}:holds`]: JSON.stringify(held) });
      }, JSON.parse(JSON.stringify(fan)));
      await tabs[name].goto(`${service.base}/openings/${fan.opening}${name === "friend" ? link : ""}`);
    }
    await check("at the start");

    const present = FANS.filter((name) => name !== "absent");
    for (const actions of rounds) {
      await tabs.absent.goto(elsewhere);
      for (const action of actions) {
        const { act, cells, isPolled } = TABLE[action];
        const answer = await act(given);
        if (isPolled) {
          await known(service, given.opening, `?after=${answer.as_of}`);
          await Promise.all(present.map((name) => tabs[name].evaluate(() => document.dispatchEvent(new Event("visibilitychange")))));
        }
        apply(expected, cells);
        await check(`live after "${action}"`, present);
      }
      for (const name of present) await tabs[name].reload();
      await tabs.absent.goto(`${service.base}/openings/${given.opening}`);
      await check(`reloaded after "${actions.join('", "')}"`);
      if (actions.includes("remove the visitors")) {
        await looksWell(tabs.waiting, "removed");
        await tabs.waiting.click("#why");
        await tabs.waiting.locator("#story li", { hasText: `Reason: ${REASON}` }).waitFor();
      }
      if (!actions.includes("cancel the showing")) continue;
      for (const name of ["waiting", "paying", "booked"]) await looksWell(tabs[name], `cancelled-${name}`);
    }
    assert.deepEqual(context.faults, []);
  });
}
