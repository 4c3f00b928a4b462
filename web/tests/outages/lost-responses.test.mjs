// @ts-check

import assert from "node:assert/strict";
import { test } from "node:test";
import { startBrowserAndService } from "../support/index.mjs";
import { buyLosing } from "./lost-responses.mjs";

const setup = await startBrowserAndService();

test("a purchase that loses the first response to every request ends in one booking, without a long wait", async (t) => {
  const { requests } = await buyLosing(setup, []);
  // Two purchases, because the delays of all these losses would add up before the first screen.
  for (const prefix of [" /web/", " /v1/"]) {
    const { lost, longestWaitMs } = await buyLosing(
      setup,
      requests.filter((name) => name.includes(prefix)),
    );
    t.diagnostic(`lost ${lost.length} responses from${prefix}, and waited at most ${longestWaitMs} ms`);
    assert.ok(lost.length >= 5, lost.join());
  }
});
