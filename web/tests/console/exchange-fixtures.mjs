// @ts-check
// A venue's counter for the tests of exchanges and refunds. Importing this starts usher and the browser.

import { randomUUID } from "node:crypto";
import {
  DESKTOP,
  closeContexts,
  createApiKey,
  goToScreen,
  hallsWithTicketTypes,
  inHours,
  newContext,
  openConsole,
  pollOpening,
  startBrowserAndService,
  submitField,
  waitForState,
  waitForText,
} from "../support/index.mjs";

/** @import { Page } from "playwright-core" */
/** @typedef {{opening: string, booking: string, reference: string}} Booked */

const { service, browser } = await startBrowserAndService();
export { service };

/**
 * Opens two sales of one film at a new venue, and signs in with a key for only that venue. An adult pays ₩18,000 in the
 * rows A and B, ₩27,000 in C to I and ₩22,000 behind. A youth pays ₩20,000 in C to I, and has no price elsewhere.
 * @param {string} venue
 */
export async function openCounter(venue, device = DESKTOP) {
  const halls = hallsWithTicketTypes();
  const evening = { ...halls.showings[0], title: "Night Ferry", venue };
  /** @param {object[]} showings */
  async function open(showings) {
    const opening = await service.schedule({ opensInS: 0, halls: { ...halls, showings } });
    await waitForState(service, opening, "", "open");
    return opening;
  }

  const week = await open([evening, { ...evening, showing: "other-film", title: "Dune", starts_at: inHours(28) }]);
  const next = await open([
    { ...evening, showing: "tuesday", title: "night ferry (3D)", starts_at: inHours(120) },
    { ...evening, showing: "elsewhere", venue: `Not ${venue}`, starts_at: inHours(120) },
  ]);
  const key = await createApiKey(service, venue.toLowerCase(), "box-office", [`@${venue}`]);
  const context = await newContext(browser, device);
  const page = await openConsole(context, service, { screen: "find", opening: week }, key);
  return { week, next, key, context, page };
}

/** Sells seats of the evening by card, at another till. @param {string} opening @param {string[]} seats @returns {Promise<Booked>} */
export async function sell(opening, seats, types = {}) {
  const hold = randomUUID();
  await service.operate("PUT", `${opening}/holds/${hold}`, { showing: "evening", seats, ticket_types: types });
  const path = `${opening}/bookings/${randomUUID()}?method=card`;
  const sold = await service.operate("PUT", path, { hold, payment_reference: "Till" });
  await pollOpening(service, opening, `/bookings/${sold.booking}`);
  return { ...sold, opening };
}

/** @param {Page} page @param {string} step */
export const waitForStep = (page, step) => page.waitForSelector(`#exchange [data-step=${step}]`);

/** @param {Page} page @param {{reference: string}} booked */
export async function find(page, { reference }) {
  await goToScreen(page, "find");
  await submitField(page, "#wanted", reference);
  await waitForText(page, ".results", reference);
}

/** Goes up to the question for the method. @param {Page} page @param {{reference: string}} booked @param {string[]} seats */
export async function chooseNewSeats(page, booked, seats, showing = "tuesday") {
  await find(page, booked);
  await page.click("[data-action=exchange]");
  await page.click(`#exchange [data-showing=${showing}]`);
  for (const seat of seats) await page.click(`#exchange [data-seat=${seat}]`);
  await waitForStep(page, "payment");
}

/** @param {Page} page @param {string} method */
export async function settleBy(page, method) {
  await page.check("#exchange [name=agreed]");
  await page.click(`#exchange [name=method][value=${method}]`);
}

/** The rows of a list, once the view has every command so far. @param {string} opening @param {string} list */
export async function rowsOf(opening, list, query = "") {
  const { as_of: after } = await service.operate("PUT", `${opening}/message`, { message: randomUUID() });
  return (await pollOpening(service, opening, `/${list}?after=${after}${query}`))[list];
}

/** @param {string} opening @returns {Promise<string[]>} */
export const bookedSeats = async (opening) =>
  (await rowsOf(opening, "bookings", "&state=booked")).flatMap((/** @type {any} */ { seats }) => seats).sort();

/** The net amounts of the signed-in key's drawer, over all days. @param {Page} page */
export async function drawerOf(page) {
  await goToScreen(page, "report");
  await page.waitForSelector("#drawer tbody");
  const net = async (/** @type {string} */ part) =>
    (await page.locator(`#drawer td[data-method=${part}]`).allTextContents())
      .map((text) => Number(text.replace(/[^\d-]/g, "")))
      .reduce((sum, amount) => sum + amount, 0);
  return { cash: await net("cash"), card: await net("card"), other: await net("other"), none: await net("not_stated") };
}

export const EMPTY_DRAWER = { cash: 0, card: 0, other: 0, none: 0 };

/** Opens a counter with two tills, each with its own key and device. @param {string} venue */
export async function openTwoTills(venue) {
  const { week, next, key, context, page: first } = await openCounter(venue);
  const secondKey = await createApiKey(service, `${venue.toLowerCase()}-2`, "box-office", [`@${venue}`]);
  const secondContext = await newContext(browser, DESKTOP);
  const second = await openConsole(secondContext, service, { screen: "find", opening: week }, secondKey);
  return { week, next, key, first, second, secondKey, close: () => closeContexts(context, secondContext) };
}
