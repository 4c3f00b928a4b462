// @ts-check
// The gate's acceptance test, which runs on `serve` and on the roles. Its parts run
// concurrently, because two of them wait a minute for a pass to expire.

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { setTimeout as pause } from "node:timers/promises";
import { ask, startBalancer, startProxy, startSite } from "./gate-fixtures.mjs";
import {
  DESKTOP, HOUR_S, MERCHANT_KEY, PHONE, done, getJson, launch, listen, looksWell, open, scene, visitor, visitorClient,
  waitUntil,
} from "../support/index.mjs";

/** @typedef {import("../support/index.mjs").Service} Service */
/** @typedef {import("playwright-core").Browser} Browser */
/** @typedef {{proxy: string, name: string, port: number, on_failure: string, url: string, opening: string}} Site */

const DEEP_LINK = "/films/7?seat=G%207&next=/a+b";

/**
 * Follows the gate's redirects as a client that keeps cookies, and returns the last one.
 * @param {Site} site
 */
async function arrive({ url }, headers = {}) {
  const denied = await ask(url + DEEP_LINK, headers);
  return ask(denied.location, { cookie: denied.cookie, ...headers });
}

/** @param {Site} site @param {string} cookie */
const isRefused = async ({ url }, cookie) => (await ask(url, { cookie })).status === 302;

/** The API path of a session cookie's ticket. @param {string} cookie */
const ticketPath = (cookie) => cookie.replace(/^.*?=(.*?)\.(.*?)\..*/, "$1/tickets/$2");

/** @param {Site} site */
async function onlyBrowsersTakeSlots(site) {
  const withoutCookies = await ask((await ask(site.url + DEEP_LINK)).location);
  assert.deepEqual([withoutCookies.status, /allow cookies/.test(withoutCookies.body)], [403, true]);
  assert.equal((await arrive(site, { "user-agent": "Mozilla/5.0 (compatible; Googlebot/2.1)" })).status, 503);
  for (const script of [{ method: "POST", body: "seat=7" }, { accept: "application/json" }, { "sec-fetch-mode": "cors" }]) {
    const { status, body } = await ask(site.url + DEEP_LINK, script);
    assert.deepEqual([status, new URL(JSON.parse(body).waiting_room).pathname], [401, `/openings/${site.opening}`]);
  }
}

/**
 * The site has one slot, which Ann and Ben take in turns.
 * @param {Service} service @param {Browser} browser @param {Site} site
 */
async function queueAndReturn(service, browser, site) {
  await onlyBrowsersTakeSlots(site);
  const [ann, ben] = [await visitor(browser, DESKTOP), await visitor(browser, site.proxy === "nginx" ? PHONE : DESKTOP)];
  const link = `${site.url}${DEEP_LINK}#cast`;
  const sessionOf = async (/** @type {import("playwright-core").BrowserContext} */ context) => {
    const [{ name, value, httpOnly }] = await context.cookies(site.url);
    assert.ok(httpOnly);
    return `${name}=${value}`;
  };
  const first = await open(ann, link);
  assert.deepEqual([first.url(), await first.innerText("body")], [link, `GET ${DEEP_LINK}`], "only redirects lead into an empty room");
  const annsCookie = await sessionOf(ann);

  const second = await open(ben, link);
  await scene(second, "waiting");
  await looksWell(second, `gate-waiting-${site.proxy}`);
  const exchange = second.waitForRequest((/** @type {import("playwright-core").Request} */ asked) => asked.method() === "POST" && asked.url().includes("/.usher/enter"));
  await first.goto(`${site.url}/thanks?order=1`);
  assert.equal(await first.innerText("body"), "GET /thanks?order=1");
  await second.waitForURL(link);
  await waitUntil("the ended visit's cookie is refused", () => isRefused(site, annsCookie));

  const bensCookie = await sessionOf(ben);
  const later = bensCookie.replace(/\.\d(\d+\.\w+)$/, ".9$1");
  for (const forged of [later, bensCookie.replace(/\w+$/, "0".repeat(64))]) assert.ok(await isRefused(site, forged), forged);
  for (const elsewhere of ["https://elsewhere.example/", "@elsewhere.example", "/admin"]) {
    const { location } = await ask(`${site.url}/.usher/start?return=${elsewhere}`, { cookie: bensCookie });
    assert.equal(location, `${site.url}/films`);
  }

  const { authorization } = (await exchange).headers();
  const { exp } = JSON.parse(Buffer.from(authorization.split(".")[1], "base64url").toString());
  while (Date.now() < exp * 1_000) await pause(exp * 1_000 - Date.now());
  assert.equal(JSON.parse((await ask((await exchange).url(), { method: "POST", authorization })).body).reason, "expired");
  await second.reload();
  assert.equal(await second.innerText("body"), `GET ${DEEP_LINK}`, "the session outlasts the pass");
  assert.equal((await ask(`${site.url}/pay`, { method: "POST", body: "seat=7", cookie: bensCookie })).body, "POST /pay seat=7");

  await service.operate("DELETE", `${ticketPath(bensCookie)}/entry`, {}, MERCHANT_KEY);
  assert.equal((await arrive(site)).location, site.url + DEEP_LINK, "the merchant freed the slot");
  // An instance that does not own the opening accepts the cookie until its next report.
  await waitUntil("Ben is back in the waiting room", async () => (await second.reload())?.url().includes("/openings/"));
  await scene(second, "waiting");
  await done(ann, ben);
}

/**
 * @param {Service} service @param {Site} site
 * @param {string} ending the ticket's final state: `left` after the idle timeout, `spent` at the deadline
 */
async function visitEndsByItself(service, site, ending) {
  const { cookie, location } = await arrive(site);
  assert.equal(location, site.url + DEEP_LINK);
  await waitUntil(`the visit is ${ending}`, async () => (await getJson(service, ticketPath(cookie))).state === ending);
  if (ending === "spent") for (const _ of ["owner", "other instance"]) assert.ok(await isRefused(site, cookie));
  assert.equal((await arrive(site)).location, site.url + DEEP_LINK);
}

/** There is space, but each address may have only one ticket. @param {Site} site */
async function sourcesAreLimited(site) {
  const letsIn = async (/** @type {string} */ address) => (await arrive(site, { "x-forwarded-for": address })).location.startsWith(site.url);
  assert.deepEqual([await letsIn("192.0.2.7"), await letsIn("192.0.2.7"), await letsIn("192.0.2.8")], [true, false, true]);
}

/**
 * Two slots, and a rollover at the sixth ticket.
 * @param {Service} service @param {Browser} browser @param {Site} site
 */
async function rollOver(service, browser, site) {
  const join = async (/** @type {string} */ opening) => {
    const { ticket, asks } = visitorClient(service, opening);
    await service.operate("PUT", `${opening}/tickets/${ticket}`);
    return (/** @type {string} */ method) => asks(method, `tickets/${ticket}`);
  };
  const { cookie } = await arrive(site);
  /** @type {Awaited<ReturnType<typeof join>>[]} */
  const line = [];
  for (let count = 0; count < 5; count++) line.push(await join(site.opening));
  const successor = await waitUntil("the gate names a successor", async () => {
    const { waiting_room: room } = JSON.parse((await ask(site.url, { accept: "*/*" })).body);
    return room.match(/[\w-]+--\d+/)?.[0];
  });
  line.push(await join(successor), await join(successor));
  assert.equal(await isRefused(site, cookie), false, "a session continues in the old opening");

  // The session keeps one slot, and the other passes down the line.
  for (; line.length > 0; await line.shift()?.("DELETE")) {
    await waitUntil("the next in line is admitted", async () => (await line[0]("PUT")).state === "admitted");
    for (const behind of line.slice(1)) assert.equal((await behind("PUT")).state, "waiting");
  }
  await ask(`${site.url}/thanks`, { cookie });
  await waitUntil("the old opening closes", async () => (await getJson(service, site.opening)).state === "closed");
  await waitUntil("the successor resumes", async () => (await getJson(service, successor)).state === "open");
  assert.equal((await service.operate("PATCH", `${successor}/policy`)).policy.capacity, 2);
  const context = await visitor(browser, DESKTOP);
  const page = await context.newPage();
  await page.goto(`${service.base}/openings/${site.opening}?return=/films/8`, { waitUntil: "commit" });
  await page.waitForURL(`${site.url}/films/8`);
  await done(context);
}

/** @param {Site[]} sites @param {string} failure */
async function failureModesApply(sites, failure) {
  for (const { url, name, on_failure: onFailure } of sites) {
    const { status, body } = await ask(`${url}/pay`, { method: "POST", body: "seat=7" });
    if (onFailure === "open") assert.deepEqual([status, body], [200, "POST /pay seat=7"], `${name}: ${failure}`);
    else assert.ok([502, 503].includes(status), `${name}: ${failure}: ${status}`);
  }
}

/**
 * @param {import("node:test").TestContext} t
 * @param {(settings: (base: string) => Record<string, string>) => Promise<Service>} startService
 */
export async function protectSites(t, startService) {
  const run = randomBytes(4).toString("hex");
  /** @param {string} proxy @param {string} name @param {object} more its settings @param {object} policy its opening's */
  const site = async (proxy, name, more = {}, policy = {}) => {
    // Reserved until the proxy starts, because usher must be told first.
    const { port, close: release } = await listen(() => {});
    t.after(release);
    const usual = { on_failure: "closed", return_paths: ["/films"], done_paths: ["/thanks"], done_grace_s: 0, idle_timeout_s: HOUR_S };
    const settings = { name, url: `http://localhost:${port}`, opening: `${name}-${run}`, ...usual, ...more };
    return { proxy, port, release, policy, settings, ...settings };
  };
  const sites = await Promise.all([
    site("nginx", "nginx"),
    site("caddy", "caddy"),
    site("nginx", "idle", { on_failure: "open", idle_timeout_s: 5 }),
    site("caddy", "short", { on_failure: "open" }, { stay_for_s: 10 }),
    site("nginx", "always", { rollover_after: 3 }, { capacity: 2 }),
    site("nginx", "limited", {}, { capacity: 9, max_per_source: 1 }),
  ]);
  const [nginx, caddy, idle, short, always, limited] = sites;
  const table = (/** @type {object} */ fields) => Object.entries(fields).map(([key, value]) => `${key} = ${JSON.stringify(value)}`).join(", ");
  const listed = `[${sites.map(({ settings }) => `{${table(settings)}}`).join(", ")}]`;
  const service = await startService((base) => ({ USHER_GATE__ROOM_URL: base, USHER_GATE__SITES: listed }));
  t.after(() => service.stop());
  const [balancer, origin] = [await startBalancer(service.commands), await startSite()];
  t.after(() => [balancer, origin].forEach((server) => server.close()));
  for (const one of sites) {
    one.release();
    t.after(await startProxy(one, { usher: balancer.port, site: origin.port }));
  }
  const browser = await launch();
  t.after(() => browser.close());

  await failureModesApply(sites, "the opening does not exist");
  for (const one of sites) {
    const policy = { capacity: 1, stay_for_s: HOUR_S, enter_within_s: HOUR_S, ...one.policy };
    const times = { opens_at: new Date().toISOString(), closes_at: "2099-01-01T00:00:00Z" };
    await service.operate("PUT", one.opening, { title: "Lumen Cinemas", ...times, policy });
    await waitUntil("it opens", async () => (await getJson(service, one.opening)).state === "open");
    for (const base of service.commands) await waitUntil("the gate knows", async () => (await ask(`${base}/gate/${one.name}/denied`)).status === 302);
  }
  await Promise.all([
    queueAndReturn(service, browser, nginx),
    queueAndReturn(service, browser, caddy),
    visitEndsByItself(service, idle, "left"),
    visitEndsByItself(service, short, "spent"),
    rollOver(service, browser, always),
    sourcesAreLimited(limited),
  ]);
  await service.stop();
  await failureModesApply(sites, "usher's load balancer answers 503");
  balancer.close();
  await failureModesApply(sites, "usher is unreachable");
}
