// @ts-check
// Two doors of one cinema, and the rules that they must keep while only `command` responds.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import {
  PHONE,
  createApiKey,
  inHours,
  newContext,
  oneSmallHall,
  openConsole,
  pollOpening,
  scanAtDoor,
  waitForText,
  waitUntil,
} from "../support/index.mjs";

/** @import { Browser, Page } from "playwright-core" */
/** @import { Service } from "../support/index.mjs" */

/** @param {Service} service @param {string} opening @param {string} seat */
async function sell(service, opening, seat) {
  const hold = randomUUID();
  await service.operate("PUT", `${opening}/holds/${hold}`, { showing: "soon", seats: [seat] });

  const path = `${opening}/bookings/${randomUUID()}`;
  const { reference } = await service.operate("PUT", path, { hold, payment_reference: "cash" });
  const { code } = await service.operate("POST", `${path}/code`);
  return { reference, code, cancel: () => service.operate("DELETE", path) };
}

/** Opens a hall's door and a shared entrance on two phones, whose lists have three valid tickets.
 * @param {Service} service @param {Browser} browser */
export async function openDoors(service, browser) {
  const showings = [{ showing: "soon", title: "Winter Train", plan: "small", starts_at: inHours(0.5) }];
  const opening = await service.schedule({ opensInS: 0, halls: { ...oneSmallHall(), showings } });
  const tickets = await Promise.all(["A1", "A2", "A3"].map((seat) => sell(service, opening, seat)));
  await pollOpening(service, opening, "/bookings", ({ total }) => total === tickets.length);

  const key = await createApiKey(service, opening.slice(0, 10), "door", [opening]);
  const headers = { authorization: `Bearer ${key}` };
  await waitUntil("the key is known", async () => (await fetch(`${service.base}/v1/console`, { headers })).ok);

  /** @param {object} query */
  const openDoor = async (query) => {
    const context = await newContext(browser, { ...PHONE, locale: "en-US" });
    const page = await openConsole(context, service, { opening, ...query }, key);
    await waitForText(page, ".in", "0 of 3");
    return page;
  };
  return { service, opening, tickets, hall: await openDoor({}), entrance: await openDoor({ entrance: 1 }) };
}

/** @param {Awaited<ReturnType<typeof openDoors>>} doors */
export async function assertCommandDecides({ service, opening, tickets: [used, cancelled, queued], hall, entrance }) {
  await cancelled.cancel();
  assert.equal(await scanAtDoor(entrance, cancelled.reference), "cancelled");
  assert.equal(await scanAtDoor(hall, cancelled.code), "cancelled");

  assert.equal(await scanAtDoor(hall, used.code), "admitted");
  assert.equal(await scanAtDoor(entrance, used.code), "already");

  await hall.click("[name=undo]");
  await hall.waitForSelector("[data-result=undone]");
  assert.equal(await scanAtDoor(entrance, used.reference), "admitted");
  assert.equal(await scanAtDoor(hall, used.reference), "already");

  const newer = await sell(service, opening, "A4");
  assert.equal(await scanAtDoor(entrance, newer.reference), "unlisted");
  assert.equal(await scanAtDoor(entrance, newer.code), "admitted");
  assert.equal(await scanAtDoor(hall, newer.reference), "already");

  await admitOfflineAndReconnect(hall, queued.code);
  assert.equal(await scanAtDoor(entrance, queued.code), "already");
}

/** @param {Page} door @param {string} code */
async function admitOfflineAndReconnect(door, code) {
  await door.route("**/check-ins/*", (route) => route.abort());
  assert.equal(await scanAtDoor(door, code), "admitted");
  await waitForText(door, ".net", "waiting to sync: 1");

  await door.unroute("**/check-ins/*");
  await door.waitForSelector(".net[data-alone=false]");
}
