// @ts-check
// Every stage of a visit against every outage, each longer than `enter_within_s`. It takes about eight minutes:
//
//     compose/stack run -- node --test web/tests/outages/table.trial.mjs

import { test } from "node:test";
import { OUTAGES, runOutage } from "./outage.mjs";

for (const name of Object.keys(OUTAGES)) {
  test(`nobody loses a turn or a hold while ${name} is down`, (t) => runOutage(t, name));
}
