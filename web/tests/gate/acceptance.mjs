// @ts-check
// The acceptance test of the gate, which puts usher's queue in front of another website. It runs against `usher serve`
// and against separate roles. Its scenarios run concurrently, because two of them wait a minute for a pass to expire.

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { setTimeout as pause } from "node:timers/promises";
import { browserRequest, sitesSetting, startBalancer, startProxy, startSite } from "./gate-fixtures.mjs";
import {
  DESKTOP,
  HOUR_S,
  MERCHANT_KEY,
  PHONE,
  assertAccessible,
  closeContexts,
  getJson,
  launchBrowser,
  listen,
  newContext,
  openPage,
  visitorClient,
  waitForScene,
  waitUntil,
} from "../support/index.mjs";

/** @typedef {import("../support/index.mjs").Service} Service */
/** @typedef {import("playwright-core").Browser} Browser */
/** @typedef {{proxy: string, name: string, port: number, on_failure: string, url: string, opening: string}} Site */

const DEEP_LINK = "/films/7?seat=G%207&next=/a+b";

/**
 * Requests a deep link and follows the gate's first redirect with its cookie. Returns the second response.
 * @param {Site} site
 */
async function followGateRedirects({ url }, headers = {}) {
  const redirect = await browserRequest(url + DEEP_LINK, headers);
  return browserRequest(redirect.location, { cookie: redirect.cookie, ...headers });
}

/** @param {Site} site @param {string} cookie */
const isRefused = async ({ url }, cookie) => (await browserRequest(url, { cookie })).status === 302;

/** Returns the API path of the queue ticket that a session cookie belongs to. @param {string} cookie */
const ticketPath = (cookie) => cookie.replace(/^.*?=(.*?)\.(.*?)\..*/, "$1/tickets/$2");

/** @param {Site} site */
async function assertOnlyBrowsersAreAdmitted(site) {
  const withoutCookies = await browserRequest((await browserRequest(site.url + DEEP_LINK)).location);
  assert.deepEqual([withoutCookies.status, /allow cookies/.test(withoutCookies.body)], [403, true]);
  assert.equal(
    (await followGateRedirects(site, { "user-agent": "Mozilla/5.0 (compatible; Googlebot/2.1)" })).status,
    503,
  );
  for (const nonBrowserRequest of [
    { method: "POST", body: "seat=7", accept: "*/*" },
    { accept: "application/json" },
    { "sec-fetch-mode": "cors" },
  ]) {
    const { status, body } = await browserRequest(site.url + DEEP_LINK, nonBrowserRequest);
    assert.deepEqual([status, new URL(JSON.parse(body).waiting_room).pathname], [401, `/openings/${site.opening}`]);
  }
}

/**
 * Checks that two visitors, Ann and Ben, take turns on a site with a capacity of one.
 * @param {Service} service @param {Browser} browser @param {Site} site
 */
async function assertQueueAndReturn(service, browser, site) {
  await assertOnlyBrowsersAreAdmitted(site);
  const [ann, ben] = [
    await newContext(browser, DESKTOP),
    await newContext(browser, site.proxy === "nginx" ? PHONE : DESKTOP),
  ];
  const link = `${site.url}${DEEP_LINK}#cast`;
  const sessionCookie = async (/** @type {import("playwright-core").BrowserContext} */ context) => {
    const [{ name, value, httpOnly }] = await context.cookies(site.url);
    assert.ok(httpOnly);
    return `${name}=${value}`;
  };
  const annsPage = await openPage(ann, link);
  assert.deepEqual(
    [annsPage.url(), await annsPage.innerText("body")],
    [link, `GET ${DEEP_LINK}`],
    "a visitor must pass through an empty room by redirects alone",
  );
  const annsCookie = await sessionCookie(ann);

  const bensPage = await openPage(ben, link);
  await waitForScene(bensPage, "waiting");
  await assertAccessible(bensPage, `gate-waiting-${site.proxy}`);
  const passExchange = bensPage.waitForRequest(
    (/** @type {import("playwright-core").Request} */ request) =>
      request.method() === "POST" && request.url().includes("/.usher/enter"),
  );
  await annsPage.goto(`${site.url}/thanks?order=1`);
  assert.equal(await annsPage.innerText("body"), "GET /thanks?order=1");
  await bensPage.waitForURL(link);
  await waitUntil("the ended visit's cookie is refused", () => isRefused(site, annsCookie));

  const bensCookie = await sessionCookie(ben);
  const extendedCookie = bensCookie.replace(/\.\d(\d+\.\w+)$/, ".9$1");
  for (const forged of [extendedCookie, bensCookie.replace(/\w+$/, "0".repeat(64))])
    assert.ok(await isRefused(site, forged), `the forged cookie ${forged} must be refused`);
  for (const returnTarget of ["https://elsewhere.example/", "@elsewhere.example", "/admin"]) {
    const { location } = await browserRequest(`${site.url}/.usher/start?return=${returnTarget}`, {
      cookie: bensCookie,
    });
    assert.equal(location, `${site.url}/films`);
  }

  const { authorization } = (await passExchange).headers();
  const { exp } = JSON.parse(Buffer.from(authorization.split(".")[1], "base64url").toString());
  while (Date.now() < exp * 1_000) await pause(exp * 1_000 - Date.now());
  assert.equal(
    JSON.parse((await browserRequest((await passExchange).url(), { method: "POST", authorization })).body).reason,
    "expired",
  );
  await bensPage.reload();
  assert.equal(await bensPage.innerText("body"), `GET ${DEEP_LINK}`, "the session must outlast the pass");
  assert.equal(
    (await browserRequest(`${site.url}/pay`, { method: "POST", body: "seat=7", cookie: bensCookie })).body,
    "POST /pay seat=7",
  );

  await service.operate("DELETE", `${ticketPath(bensCookie)}/entry`, {}, MERCHANT_KEY);
  assert.equal((await followGateRedirects(site)).location, site.url + DEEP_LINK, "the slot must be free again");
  // An instance that does not own the opening accepts the cookie until it next reports activity to the owner.
  await waitUntil("Ben is back in the waiting room", async () =>
    (await bensPage.reload())?.url().includes("/openings/"),
  );
  await waitForScene(bensPage, "waiting");
  await closeContexts(ann, ben);
}

/**
 * @param {Service} service @param {Site} site
 * @param {string} finalState the ticket's final state: `left` after the idle timeout, `spent` at the deadline
 */
async function assertVisitExpires(service, site, finalState) {
  const { cookie, location } = await followGateRedirects(site);
  assert.equal(location, site.url + DEEP_LINK);
  await waitUntil(
    `the visit is ${finalState}`,
    async () => (await getJson(service, ticketPath(cookie))).state === finalState,
  );
  if (finalState === "spent")
    for (const _ of ["owner", "other instance"])
      assert.equal((await browserRequest(site.url + DEEP_LINK, { cookie })).status, 302);
  assert.equal((await followGateRedirects(site)).location, site.url + DEEP_LINK);
}

/** Checks that a second visitor from the same address is refused although the site has free capacity.
 * @param {Site} site */
async function assertSourceLimit(site) {
  const isAdmitted = async (/** @type {string} */ address) =>
    (await followGateRedirects(site, { "x-forwarded-for": address })).location.startsWith(site.url);
  assert.deepEqual(
    [await isAdmitted("192.0.2.7"), await isAdmitted("192.0.2.7"), await isAdmitted("192.0.2.8")],
    [true, false, true],
  );
}

/**
 * Checks that the gate moves new visitors to a successor opening at the sixth queue ticket, and keeps the queue order.
 * The site has a capacity of two.
 * @param {Service} service @param {Browser} browser @param {Site} site
 */
async function assertRollover(service, browser, site) {
  const join = async (/** @type {string} */ opening) => {
    const { ticket, send } = visitorClient(service, opening);
    await service.operate("PUT", `${opening}/tickets/${ticket}`);
    return (/** @type {string} */ method) => send(method, `tickets/${ticket}`);
  };
  const { cookie } = await followGateRedirects(site);
  /** @type {Awaited<ReturnType<typeof join>>[]} */
  const queue = [];
  for (let count = 0; count < 5; count++) queue.push(await join(site.opening));
  const successor = await waitUntil("the gate names a successor", async () => {
    const { waiting_room: waitingRoomUrl } = JSON.parse((await browserRequest(site.url, { accept: "*/*" })).body);
    return waitingRoomUrl.match(/[\w-]+--\d+/)?.[0];
  });
  queue.push(await join(successor), await join(successor));
  assert.equal(await isRefused(site, cookie), false, "a session must survive the rollover");

  // The first session keeps one of the site's two places, so the queued visitors are admitted one at a time.
  for (; queue.length > 0; await queue.shift()?.("DELETE")) {
    await waitUntil("the next visitor is admitted", async () => (await queue[0]("PUT")).state === "admitted");
    for (const laterVisitor of queue.slice(1)) assert.equal((await laterVisitor("PUT")).state, "waiting");
  }
  await browserRequest(`${site.url}/thanks`, { cookie });
  await waitUntil("the old opening closes", async () => (await getJson(service, site.opening)).state === "closed");
  assert.equal((await getJson(service, successor)).state, "open");
  assert.equal((await service.operate("PATCH", `${successor}/policy`)).policy.capacity, 2);
  const context = await newContext(browser, DESKTOP);
  const page = await context.newPage();
  await page.goto(`${service.base}/openings/${site.opening}?return=/films/8`, { waitUntil: "commit" });
  await page.waitForURL(`${site.url}/films/8`);
  await closeContexts(context);
}

/** @param {Site[]} sites @param {string} failure */
async function assertFailureModes(sites, failure) {
  for (const { url, name, on_failure: onFailure } of sites) {
    const { status, body } = await browserRequest(`${url}/pay`, { method: "POST", body: "seat=7" });
    if (onFailure === "open") assert.deepEqual([status, body], [200, "POST /pay seat=7"], `${name}: ${failure}`);
    else assert.ok([502, 503].includes(status), `${name}: ${failure}: ${status}`);
  }
}

/**
 * @param {import("node:test").TestContext} t
 * @param {(settings: (base: string) => Record<string, string>) => Promise<Service>} startService
 */
export async function runGateAcceptanceTest(t, startService) {
  const runId = randomBytes(4).toString("hex");
  /** @param {string} proxy @param {string} name
   * @param {object} overrides The site's gate settings. @param {object} policy The policy of the site's opening. */
  const defineSite = async (proxy, name, overrides = {}, policy = {}) => {
    // Reserves a port until the proxy starts, because usher's settings need the site's URL first.
    const { port, close: releasePort } = await listen(() => {});
    t.after(releasePort);
    const defaults = {
      on_failure: "closed",
      return_paths: ["/films"],
      done_paths: ["/thanks"],
      done_grace_s: 0,
      idle_timeout_s: HOUR_S,
    };
    const settings = { name, url: `http://localhost:${port}`, opening: `${name}-${runId}`, ...defaults, ...overrides };
    return { proxy, port, releasePort, policy, settings, ...settings };
  };
  const sites = await Promise.all([
    defineSite("nginx", "nginx"),
    defineSite("caddy", "caddy"),
    defineSite("nginx", "idle", { on_failure: "open", idle_timeout_s: 5 }),
    defineSite("caddy", "short", { on_failure: "open" }, { stay_for_s: 10 }),
    defineSite("nginx", "always", { rollover_after: 3 }, { capacity: 2 }),
    defineSite("nginx", "limited", {}, { capacity: 9, max_per_source: 1 }),
  ]);
  const [nginx, caddy, idleSite, shortStaySite, rolloverSite, limitedSite] = sites;
  const sitesToml = sitesSetting(sites.map(({ settings }) => settings));
  const service = await startService((base) => ({ USHER_GATE__ROOM_URL: base, USHER_GATE__SITES: sitesToml }));
  t.after(() => service.stop());
  const [balancer, origin] = [await startBalancer(service.commands), await startSite()];
  t.after(() => [balancer, origin].forEach((server) => server.close()));
  for (const site of sites) {
    site.releasePort();
    t.after(await startProxy(site, { usher: balancer.port, site: origin.port }));
  }
  const browser = await launchBrowser();
  t.after(() => browser.close());

  await assertFailureModes(sites, "the opening does not exist");
  for (const site of sites) {
    const policy = { capacity: 1, stay_for_s: HOUR_S, enter_within_s: HOUR_S, ...site.policy };
    const times = { opens_at: new Date().toISOString(), closes_at: "2099-01-01T00:00:00Z" };
    await service.operate("PUT", site.opening, { title: "Lumen Cinemas", ...times, policy });
    await waitUntil("the opening is open", async () => (await getJson(service, site.opening)).state === "open");
    for (const base of service.commands)
      await waitUntil(
        "the gate has loaded the opening",
        async () => (await browserRequest(`${base}/gate/${site.name}/denied`)).status === 302,
      );
  }
  await Promise.all([
    assertQueueAndReturn(service, browser, nginx),
    assertQueueAndReturn(service, browser, caddy),
    assertVisitExpires(service, idleSite, "left"),
    assertVisitExpires(service, shortStaySite, "spent"),
    assertRollover(service, browser, rolloverSite),
    assertSourceLimit(limitedSite),
  ]);
  await service.stop();
  await assertFailureModes(sites, "usher's load balancer answers 503");
  balancer.close();
  await assertFailureModes(sites, "usher is unreachable");
}
