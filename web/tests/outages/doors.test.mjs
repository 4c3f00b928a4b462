// @ts-check
// Doors whose reads hang or fail. roles.test.mjs has the same rules with Postgres stopped.

import assert from "node:assert/strict";
import { test } from "node:test";
import { closeContexts, scanAtDoor, startBrowserAndService, waitForText } from "../support/index.mjs";
import { assertCommandDecides, openDoors } from "./doors.mjs";

const { service, browser } = await startBrowserAndService();

test("while every read hangs, doors refuse used and cancelled tickets, and upload offline check-ins", async () => {
  const doors = await openDoors(service, browser);
  const contexts = [doors.hall.context(), doors.entrance.context()];
  for (const context of contexts)
    await context.route("**/v1/**", (route) => route.request().method() === "GET" || route.continue());

  await assertCommandDecides(doors);
  await closeContexts(...contexts);
});

test("while guest lists cannot be downloaded, a shared entrance does not wait to look up a listed reference", async () => {
  const { hall, entrance, tickets } = await openDoors(service, browser);
  const [{ reference }] = tickets;
  /** @type {string[]} */
  const lookups = [];
  await entrance.context().route("**/v1/**", (route) => {
    const request = route.request();
    if (request.method() !== "GET") return route.continue();
    if (request.url().includes(`/bookings/${reference}`)) lookups.push(request.url());
    return route.abort();
  });
  await waitForText(entrance, ".net", "Tickets are still checked online");

  assert.equal(await scanAtDoor(entrance, reference), "admitted");
  assert.equal(await scanAtDoor(entrance, reference), "already");
  assert.deepEqual(lookups, []);
  await closeContexts(hall.context(), entrance.context());
});
