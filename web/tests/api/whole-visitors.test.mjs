// @ts-check
// The rehearsal's whole visitors go on to their tickets. `benches/mix.mjs` compares all their requests with the page's.

import assert from "node:assert/strict";
import { test } from "node:test";
import { MERCHANT_KEY, OPERATOR_KEY, Service, runUsher } from "../support/index.mjs";

const BUYERS = 4;
const MISHAPS = ["reload", "away", "leave", "no-show", "no-pay", "pay-late", "repeat", "cut"];

test("each whole visitor who books reads her booking and her door code once", async (t) => {
  const service = await Service.start();
  t.after(() => service.stop());

  const sizes = [`--visitors=${BUYERS}`, "--seats=2000", "--over=4", "--visit=1"];
  const flags = [`--url=${service.base}`, "--json=-", ...sizes, ...MISHAPS.map((name) => `--${name}=0`)];
  const env = { USHER_AUTH__OPERATOR_KEY: OPERATOR_KEY, USHER_AUTH__MERCHANT_KEY: MERCHANT_KEY };
  const { stdout, stderr } = await runUsher(["rehearse", "--whole-visitors", ...flags], { env });
  assert.ok(stdout, stderr);

  const { ends, warnings } = JSON.parse(stdout);
  assert.deepEqual({ ends, warnings }, { ends: { booked: BUYERS }, warnings: [] });

  const metrics = await (await fetch(`${service.base}/metrics`)).text();
  for (const route of ["holds/{hold}", "bookings/{booking}", "bookings/{booking}/code"]) {
    const labels = `route="/v1/openings/{opening}/${route}",status="200"}`;
    const line = metrics.split("\n").find((each) => each.includes("_count{") && each.includes(labels));
    assert.equal(Number(line?.split(" ")[1]), BUYERS, route);
  }
});
