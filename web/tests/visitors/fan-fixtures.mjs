// @ts-check
// One fan in every state, each in a tab, for the state table.

import { randomUUID } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import {
  HOUR_S, MERCHANT_KEY, inHours, oneSmallHall, visitorClient, waitForState, waitUntil,
} from "../support/index.mjs";

/**
 * @typedef {import("playwright-core").Page} Page
 *
 * @typedef {object} Expected
 * @property {string} scene
 * @property {string} can The controls on offer, in the order of `CONTROLS`.
 * @property {string[]} news Both visible and in a live region.
 * @property {string} hears In a live region.
 * @property {string[]} shows Visible.
 * @property {string[]} hides Not visible.
 */

const [COMPLETE, WAS_CANCELLED] = ["Your booking is complete.", "This booking was cancelled."];
const CONTROLS = {
  join: "[data-does=join]", again: "[data-does=again]", enter: "[data-does=enter]", choose: "#best-take", pay: "#held a.main",
  release: "#held [name^=release]", code: ".code",
};

/** Takes a fan through the API as far as `steps` go. Returns what their device would have stored.
 * @param {any} service @param {string} opening @param {{until?: string, enters?: boolean, holds?: string[][]}} steps */
async function fan(service, opening, { until = "admitted", holds = [], enters = holds.length > 0 }) {
  const { secret, ticket, asks } = visitorClient(service, opening);
  const place = `tickets/${ticket}`;
  await asks("PUT", place);
  await waitForState(service, opening, `/${place}`, until);
  if (enters) await asks("PUT", `${place}/entry`);
  const held = holds.map((seats) => ({ hold: randomUUID(), secret, body: { showing: "evening", seats } }));
  for (const { hold, body } of held) await asks("PUT", `holds/${hold}`, body);
  return { opening, place, secret, held, leaves: () => asks("DELETE", `${place}/entry`) };
}

/** Two openings, one open and one with a lobby, and their fans. No deadline can pass during a test. @param {any} service */
export async function cast(service) {
  const { plans, details } = oneSmallHall();
  const showings = [["evening", 24], ["late", 27]].map(([showing, hours]) => ({ showing, title: "Hall 2", venue: "Lumen Hongdae", plan: "small", starts_at: inHours(Number(hours)) }));
  const policy = { payment: "merchant", capacity: 3, max_payment_s: 72 * HOUR_S, enter_within_s: HOUR_S, stay_for_s: HOUR_S, hold_for_s: HOUR_S, away_after_s: HOUR_S };
  const [opening, later] = await Promise.all([0, HOUR_S].map((opensInS) => service.schedule({ opensInS, closes_at: inHours(2), policy, halls: { plans, details, showings } })));
  const booked = await fan(service, opening, { holds: [["A1", "A2"]] });
  const { booking } = await service.settle(opening, booked.held[0].hold);
  const [paying, absent] = [await fan(service, opening, { holds: [["B1"]] }), await fan(service, opening, { holds: [["B2"]] })];
  for (const { held: [{ hold }], leaves } of [paying, absent]) {
    await service.operate("PUT", `${opening}/holds/${hold}/payments/${randomUUID()}`, { pay_by: inHours(20) }, MERCHANT_KEY);
    await leaves();
  }
  const fans = {
    browsing: { opening },
    lobby: await fan(service, later, { until: "lobby" }),
    holding: await fan(service, opening, { holds: [["C1"]] }),
    choosing: await fan(service, opening, { enters: true }),
    called: await fan(service, opening, {}),
    waiting: await fan(service, opening, { until: "waiting" }),
    paying, absent, booked,
    friend: { opening },
  };
  return { opening, later, booking: `${opening}/bookings/${booking}`, fans };
}

/** Runs in the page. @param {Record<string, string>} controls */
function observe(controls) {
  const visible = (/** @type {string} */ selector) => /** @type {HTMLElement[]} */ ([...document.querySelectorAll(selector)]).filter((element) => element.checkVisibility());
  const text = (/** @type {string} */ selector) => visible(selector).map(({ innerText }) => innerText).join("\n");
  return {
    scene: document.body?.dataset.scene,
    can: Object.keys(controls).filter((name) => visible(controls[name]).length > 0).join(" "),
    seen: text(".room, .paper"),
    heard: text("[aria-live], [role=alert], [role=status]"),
  };
}

/** Waits until the page is as expected. @param {Page} page @param {Expected} expected @param {string} cell */
export async function settles(page, { scene, can, news, hears, shows, hides }, cell) {
  const wanted = { scene, can, unseen: [], unheard: [], wrong: [] };
  let last = {};
  await waitUntil(() => `${cell} shows ${scene} (${can}); found ${JSON.stringify(last, null, 2)}`, async () => {
    const { seen, heard, ...state } = await page.evaluate(observe, CONTROLS);
    const found = {
      ...state,
      unseen: [...news, ...shows].filter((text) => !seen.includes(text)),
      unheard: [...news, hears].filter((text) => !heard.includes(text)),
      wrong: [...hides.filter((text) => seen.includes(text)), ...[COMPLETE].filter((text) => heard.includes(text) && seen.includes(WAS_CANCELLED))],
    };
    last = { ...found, seen, heard };
    return isDeepStrictEqual(found, wanted);
  }, 200);
}
