// @ts-check
// Times, prices, halls and temporary directories. Tests without a browser may import this file directly.

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { twoHalls } from "../halls.mjs";

export const HOUR_S = 3_600;
export const inSeconds = (/** @type {number} */ seconds) => new Date(Date.now() + seconds * 1_000).toISOString();
export const inHours = (/** @type {number} */ hours) => inSeconds(hours * HOUR_S);
export const krw = (/** @type {number} */ amount) => ({ amount, currency: "KRW" });

/** Two halls. The large one has the ticket types Adult and Youth, with a youth price for its Prime seats. */
export function hallsWithTicketTypes() {
  /** @type {any} */
  const halls = twoHalls();
  const youth = { name: "Youth", titles: { ko: "청소년" }, category_prices: { Prime: krw(20_000) } };
  halls.details.large.ticket_types = [{ name: "Adult", titles: { ko: "성인" } }, youth];
  return halls;
}

/** Two showings of one film, so that visitors land on a seat map and not on the programme. */
export function oneFilmInTwoHalls() {
  const halls = twoHalls();
  return { ...halls, showings: halls.showings.map((showing) => ({ ...showing, title: "Northern Lights" })) };
}

/** Creates a directory that is deleted when the test process exits. */
export function tempDir(prefix = "usher-test-") {
  const dir = mkdtempSync(join(tmpdir(), prefix));
  process.once("exit", () => rmSync(dir, { recursive: true, force: true, maxRetries: 3 }));
  return dir;
}
