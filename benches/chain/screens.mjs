// @ts-check
// Measures what one use of each screen costs.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  DESKTOP,
  OPERATOR_KEY,
  closeContexts,
  forward,
  inHours,
  listen,
  newContext,
  openPage,
  runUsher,
  signIn,
  submitField,
  waitForText,
} from "../../web/tests/support/index.mjs";
import { venueName } from "./installation.mjs";

/**
 * @import { Browser, Page } from "playwright-core"
 * @typedef {{browser: Browser, service: import("../../web/tests/service.mjs").Service, reference: string}} Subject
 * @typedef {Record<string, number>} Costs By unit
 */

export const VENUE_INDEX = 7;
export const VENUE = venueName(VENUE_INDEX);

/** Runs `action` in a new browser, after `prepare`. Returns its time and its requests.
 * @param {Browser} browser @param {string} url @param {(page: Page) => Promise<unknown>} action
 * @param {(page: Page) => Promise<unknown>} [prepare] */
export async function inBrowser(browser, url, action, prepare) {
  const context = await newContext(browser, DESKTOP);
  const page = await openPage(context, url);
  await prepare?.(page);

  /** @type {import("playwright-core").Request[]} */
  const started = [];
  page.on("request", (request) => started.push(request));
  const startedAt = performance.now();
  await action(page);
  const ms = performance.now() - startedAt;

  const all = await Promise.all(
    started.map(async (request) => ({ method: request.method(), url: request.url(), ...(await request.sizes()) })),
  );
  await closeContexts(context);
  return { ms, all, api: all.filter((request) => request.url.includes("/v1/")) };
}

/** Checks on every frame, because Playwright's own waits back off by up to half a second.
 * @param {Page} page @param {string} selector */
const appears = (page, selector) => page.waitForFunction((it) => document.querySelector(it), selector);

/** @param {string} selector */
const signInUntil = (selector) => async (/** @type {Page} */ page) => {
  await signIn(page, OPERATOR_KEY);
  await appears(page, selector);
};

/** The booking is in another opening, so this includes loading that. @param {Subject} subject */
async function find({ browser, service, reference }) {
  const search = async (/** @type {Page} */ page) => {
    await submitField(page, "#wanted", reference);
    await appears(page, ".answer h2");
    await waitForText(page, ".answer h2", reference);
  };
  const { ms, api } = await inBrowser(browser, `${service.base}/console?screen=find`, search, signInUntil("#wanted"));
  return { ms, requests: api.length };
}

/** Until head office sees the national onsale's venues. @param {Subject} subject */
async function dashboard({ browser, service }) {
  const { ms, api } = await inBrowser(browser, `${service.base}/console`, signInUntil("#region-venues a"));
  return { ms, requests: api.length };
}

const doorUrl = (/** @type {{base: string}} */ { base }) => `${base}/console?screen=door&entrance=1&venue=${VENUE}`;

/** @param {Subject} subject */
async function door({ browser, service }) {
  const { ms, api } = await inBrowser(browser, doorUrl(service), signInUntil(".admitting table"));
  return { ms, openings: new Set(api.flatMap(({ url }) => /openings\/([\w-]+)/.exec(url)?.[1] ?? [])).size };
}

/** @param {Subject} subject */
async function importPreview({ service }) {
  const file = join(service.dir, "one-row.csv");
  writeFileSync(
    file,
    `Film,Venue,Hall,Date,Start,End\nExtra,${VENUE},Hall 1,${inHours(16 * 24).slice(0, 10)},19:00,20:50\n`,
  );
  let requests = 0;
  const proxy = await listen((request, response) => {
    requests += 1;
    forward(response, service.base + request.url);
  });

  const startedAt = performance.now();
  const args = ["schedule", "import", file, "--opening", `${VENUE}-w3`, "--url", proxy.base];
  const { code, stdout, stderr } = await runUsher(args, { env: { USHER_AUTH__OPERATOR_KEY: OPERATOR_KEY } });
  const ms = performance.now() - startedAt;

  proxy.close();
  assert.equal(code, 0, stderr);
  assert.doesNotMatch(stdout, /could not check/);
  return { ms, requests };
}

/** A first visit, with the page's files. @param {Subject} subject */
async function startPage({ browser, service }) {
  const { ms, all, api } = await inBrowser(browser, "about:blank", async (page) => {
    await page.goto(`${service.base}/?venue=${VENUE}`);
    await appears(page, "#times a");
  });
  const [kB, ofData] = [all, api].map((requests) => requests.reduce((sum, it) => sum + it.responseBodySize, 0) / 1_000);
  return { ms, kB, "kB of data": ofData };
}

/** Each screen's name, its measurement, and the most that it may cost.
 * @type {[string, (subject: Subject) => Promise<Costs>, number][]} */
export const SCREENS = [
  ["a search in Find", find, 10],
  ["signing in", dashboard, 30],
  ["starting a door", door, 5],
  ["previewing an import", importPreview, 20],
  ["the start page", startPage, 50],
];
