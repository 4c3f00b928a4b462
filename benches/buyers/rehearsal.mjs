// @ts-check
// Runs the whole visitors of `usher rehearse`. They are always the current build's, whichever build they visit.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { BINARY, MERCHANT_KEY, OPERATOR_KEY, Subprocess, tempDir } from "../../web/tests/support/index.mjs";

/** A buyer chooses for half of this time, and pays for the other half. */
export const VISIT_S = Number(process.env.USHER_BENCH_VISIT_SECONDS ?? 60);
/** Her waits in seconds, as `--benchmark` divides the visit. */
export const WAITS_S = { programme: VISIT_S / 6, seatMap: VISIT_S / 3, paying: VISIT_S / 2, ticket: VISIT_S / 12 };

/** @typedef {{base: string, certificate?: string}} Target */

let openingCount = 0;

export class Rehearsal {
  opening = `buyers-${++openingCount}`;
  #process;

  /** @param {Target} target @param {string[]} flags */
  constructor({ base, certificate }, flags) {
    const common = [
      "--whole-visitors",
      `--url=${base}`,
      `--opening=${this.opening}`,
      "--repeat=0",
      "--cut=0",
      "--json=-",
    ];
    const keys = { USHER_AUTH__OPERATOR_KEY: OPERATOR_KEY, USHER_AUTH__MERCHANT_KEY: MERCHANT_KEY };
    const env = { ...keys, ...(certificate && { SSL_CERT_FILE: certificate }) };
    this.#process = new Subprocess(BINARY, ["rehearse", ...common, ...flags], { env });
  }

  /** Starts buyers who all take the same steps.
   * @param {Target} target @param {object} draft @param {"steady" | "no-pauses"} pace @param {string[]} flags */
  static ofBuyers(target, draft, pace, flags) {
    const file = join(tempDir(), "draft.json");
    writeFileSync(file, JSON.stringify(draft));
    return new Rehearsal(target, [`--draft=${file}`, `--benchmark=${pace}`, `--visit=${VISIT_S}`, ...flags]);
  }

  started() {
    return this.#process.waitUntil("the rehearsal has begun", () => this.#process.stderr.includes("rehearsing"));
  }

  /** Ends the rehearsal early. */
  stop() {
    return this.#process.stop();
  }

  /** Waits for the report, and prints why requests have failed. */
  async report() {
    await this.#process.exited;
    assert.ok(this.#process.stdout, this.#process.stderr);

    const report = JSON.parse(this.#process.stdout);
    if (report.warnings.length > 0) console.error(report.warnings, report.requests.refusals, report.requests.lost);
    return report;
  }
}
