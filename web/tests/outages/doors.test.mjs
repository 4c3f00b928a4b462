// @ts-check
// Doors whose reads hang. roles.test.mjs has the same rules with Postgres stopped.

import { test } from "node:test";
import { closeContexts, startBrowserAndService } from "../support/index.mjs";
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
