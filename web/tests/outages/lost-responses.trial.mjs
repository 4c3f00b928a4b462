// @ts-check
// Loses each response of a purchase in turn, without closing its connection, so that only a timeout can notice.

import { test } from "node:test";
import { startBrowserAndService } from "../support/index.mjs";
import { buyLosing } from "./lost-responses.mjs";

const setup = await startBrowserAndService();
const { requests } = await buyLosing(setup, []);

for (const name of requests) {
  test(`a purchase gets through if ${name} has no response`, async (t) => {
    const { lost, longestWaitMs } = await buyLosing(setup, [name], "silent");
    t.diagnostic(`lost ${lost.length}, and waited at most ${longestWaitMs} ms`);
  });
}
