// @ts-check
// Fixtures for fan-states.test.mjs: creates one fan in each state, and checks what a fan's page shows.

import { randomUUID } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import {
  HOUR_S,
  MERCHANT_KEY,
  inHours,
  oneSmallHall,
  visitorClient,
  waitForState,
  waitUntil,
} from "../support/index.mjs";

/**
 * @typedef {import("playwright-core").Page} Page
 *
 * @typedef {object} Expected
 * @property {string} scene
 * @property {string} controls The visible controls, as space-separated names in the order of `CONTROL_SELECTORS`.
 * @property {string[]} notices Texts that must be both visible and in an ARIA live region.
 * @property {string} announcement Text that must be in an ARIA live region.
 * @property {string[]} visibleTexts Texts that must be visible.
 * @property {string[]} hiddenTexts Texts that must not be visible.
 */

const [BOOKING_COMPLETE, BOOKING_CANCELLED] = ["Your booking is complete.", "This booking was cancelled."];
const CONTROL_SELECTORS = {
  join: "[data-does=join]",
  again: "[data-does=again]",
  enter: "[data-does=enter]",
  choose: "#best-take",
  pay: "#held a.main",
  release: "#held [name^=release]",
  code: ".code",
};

/**
 * Joins through the API, and optionally enters and holds seats. Returns the data that the fan's browser would have
 * stored.
 * @param {any} service @param {string} opening
 * @param {{targetState?: string, enters?: boolean, holds?: string[][]}} steps
 */
async function createFan(service, opening, { targetState = "admitted", holds = [], enters = holds.length > 0 }) {
  const { secret, ticket, send } = visitorClient(service, opening);
  const ticketPath = `tickets/${ticket}`;
  await send("PUT", ticketPath);
  await waitForState(service, opening, `/${ticketPath}`, targetState);
  if (enters) await send("PUT", `${ticketPath}/entry`);
  const holdRecords = holds.map((seats) => ({ hold: randomUUID(), secret, body: { showing: "evening", seats } }));
  for (const { hold, body } of holdRecords) await send("PUT", `holds/${hold}`, body);
  return { opening, ticketPath, secret, holdRecords, leave: () => send("DELETE", `${ticketPath}/entry`) };
}

/**
 * Creates one open opening and one still in its lobby, with a fan in each state. All deadlines are longer than a test
 * run.
 * @param {any} service
 */
export async function createSale(service) {
  const { plans, details } = oneSmallHall();
  const showings = [
    ["evening", 24],
    ["late", 27],
  ].map(([showing, hours]) => ({
    showing,
    title: "Hall 2",
    venue: "Lumen Hongdae",
    plan: "small",
    starts_at: inHours(Number(hours)),
  }));
  const policy = {
    payment: "merchant",
    capacity: 3,
    max_payment_s: 72 * HOUR_S,
    enter_within_s: HOUR_S,
    stay_for_s: HOUR_S,
    hold_for_s: HOUR_S,
    away_after_s: HOUR_S,
  };
  const [opening, lobbyOpening] = await Promise.all(
    [0, HOUR_S].map((opensInS) =>
      service.schedule({ opensInS, closes_at: inHours(2), policy, halls: { plans, details, showings } }),
    ),
  );
  const booked = await createFan(service, opening, { holds: [["A1", "A2"]] });
  const { booking } = await service.settle(opening, booked.holdRecords[0].hold);
  const [paying, absent] = [
    await createFan(service, opening, { holds: [["B1"]] }),
    await createFan(service, opening, { holds: [["B2"]] }),
  ];
  for (const {
    holdRecords: [{ hold }],
    leave,
  } of [paying, absent]) {
    await service.operate(
      "PUT",
      `${opening}/holds/${hold}/payments/${randomUUID()}`,
      { pay_by: inHours(20) },
      MERCHANT_KEY,
    );
    await leave();
  }
  const fans = {
    browsing: { opening },
    lobby: await createFan(service, lobbyOpening, { targetState: "lobby" }),
    holding: await createFan(service, opening, { holds: [["C1"]] }),
    choosing: await createFan(service, opening, { enters: true }),
    called: await createFan(service, opening, {}),
    waiting: await createFan(service, opening, { targetState: "waiting" }),
    paying,
    absent,
    booked,
    friend: { opening },
  };
  return { opening, lobbyOpening, booking: `${opening}/bookings/${booking}`, fans };
}

/** Runs in the browser, and returns the current scene, visible controls, visible text and live region text.
 * @param {Record<string, string>} controls */
function readPageState(controls) {
  const visible = (/** @type {string} */ selector) =>
    /** @type {HTMLElement[]} */ ([...document.querySelectorAll(selector)]).filter((element) =>
      element.checkVisibility(),
    );
  const text = (/** @type {string} */ selector) =>
    visible(selector)
      .map(({ innerText }) => innerText)
      .join("\n");
  return {
    scene: document.body?.dataset.scene,
    controls: Object.keys(controls)
      .filter((name) => visible(controls[name]).length > 0)
      .join(" "),
    visibleText: text(".room, .paper"),
    liveRegionText: text("[aria-live], [role=alert], [role=status]"),
  };
}

/** Waits until the page has the expected scene, controls and texts. `label` identifies the check in a failure.
 * @param {Page} page @param {Expected} expected @param {string} label */
export async function waitForPageState(
  page,
  { scene, controls, notices, announcement, visibleTexts, hiddenTexts },
  label,
) {
  const expected = { scene, controls, notVisible: [], notAnnounced: [], unexpected: [] };
  let lastState = {};
  await waitUntil(
    () => `${label} shows ${scene} (${controls}); found ${JSON.stringify(lastState, null, 2)}`,
    async () => {
      const { visibleText, liveRegionText, ...state } = await page.evaluate(readPageState, CONTROL_SELECTORS);
      const actual = {
        ...state,
        notVisible: [...notices, ...visibleTexts].filter((text) => !visibleText.includes(text)),
        notAnnounced: [...notices, announcement].filter((text) => !liveRegionText.includes(text)),
        unexpected: [
          ...hiddenTexts.filter((text) => visibleText.includes(text)),
          ...[BOOKING_COMPLETE].filter(
            (text) => liveRegionText.includes(text) && visibleText.includes(BOOKING_CANCELLED),
          ),
        ],
      };
      lastState = { ...actual, visibleText, liveRegionText };
      return isDeepStrictEqual(actual, expected);
    },
    200,
  );
}
