// @ts-check
// Tests the gate with what real sites have: their own proxy rules, uploads, WebSockets, two hostnames and a sign-in.

import assert from "node:assert/strict";
import { once } from "node:events";
import { request } from "node:http";
import { after, before, test } from "node:test";
import { browserRequest, sitesSetting, startProxy, startSite } from "./gate-fixtures.mjs";
import {
  DESKTOP,
  HOUR_S,
  MERCHANT_KEY,
  Service,
  assertAccessible,
  closeContexts,
  freePort,
  getJson,
  launchBrowser,
  listen,
  newContext,
  openPage,
  waitForScene,
  waitUntil,
} from "../support/index.mjs";

const DEEP_LINK = "/films/7?seat=G%207";
const FORM = { method: "POST", body: "seat=7", "sec-fetch-mode": "navigate" };
/**
 * A site's own nginx rules: a ban on dotfiles, an upload limit, and an internal redirect that repeats the gate's check.
 * @type {import("./gate-fixtures.mjs").Replacement[]}
 */
const NGINX_SITE_RULES = [
  ["client_max_body_size 20m;", String.raw`location ~ /\.(?!well-known) { deny all; }`],
  ["location / {", "location /pay { try_files /none @site; } location / { client_max_body_size 20m;"],
  ["# usher: begin", "location @site { proxy_pass http://127.0.0.1:3000; }"],
];

/** @param {string} name @param {string} proxy */
async function defineSite(name, proxy, policy = {}) {
  const port = await freePort();
  const [url, alias] = [`http://localhost:${port}`, `http://www.localhost:${port}`];
  const settings = { name, url, aliases: [alias], opening: name, on_failure: "closed" };
  return { ...settings, settings, alias, proxy, policy, edits: proxy === "nginx" ? NGINX_SITE_RULES : [] };
}

const sites = {
  nginx: await defineSite("nginx", "nginx"),
  caddy: await defineSite("caddy", "caddy"),
  members: await defineSite("members", "nginx", { join: "claim" }),
  paused: await defineSite("paused", "caddy"),
};
/** @type {Service} */
let service;
/** @type {import("playwright-core").Browser} */
let browser;
/** @type {(() => unknown)[]} */
const cleanups = [];

before(async () => {
  const origin = await startSite();
  origin.server.on("upgrade", ({ headers }, socket) =>
    socket.end(
      `HTTP/1.1 101 Switching\r\nconnection: upgrade\r\nupgrade: websocket\r\nx-host: ${headers.host}\r\n\r\n`,
    ),
  );
  const signIn = await listen((_, response) => {
    const location = `${service.base}/openings/members#claim=${service.frontend.claim("ann")}`;
    response.writeHead(302, { location }).end();
  });
  cleanups.push(origin.close, signIn.close);
  service = await Service.start((/** @type {string} */ base) => ({
    USHER_GATE__ROOM_URL: base,
    USHER_GATE__SITES: sitesSetting(Object.values(sites).map(({ settings }) => settings)),
    USHER_PAGES__SIGN_IN_URL: signIn.base,
  }));
  cleanups.push(() => service.stop());
  for (const site of Object.values(sites)) {
    const times = { opens_at: new Date().toISOString(), closes_at: "2099-01-01T00:00:00Z" };
    const policy = { capacity: 1, stay_for_s: HOUR_S, ...site.policy };
    await service.operate("PUT", site.opening, { title: "Lumen Cinemas", ...times, policy });
    await waitUntil("the opening is open", async () => (await getJson(service, site.opening)).state === "open");
    cleanups.push(await startProxy(site, { usher: Number(new URL(service.base).port), site: origin.port }));
  }
  browser = await launchBrowser();
  cleanups.push(() => browser.close());
});
after(() => Promise.all(cleanups.map((cleanup) => cleanup())));

/** @param {string} cookie */
const endVisit = (cookie) =>
  service.operate("DELETE", cookie.replace(/^.*?=(.*?)\.(.*?)\..*/, "$1/tickets/$2/entry"), {}, MERCHANT_KEY);

for (const site of [sites.nginx, sites.caddy]) {
  test(`${site.proxy} forwards an admitted visitor's form, upload and WebSocket, and sets the cookie`, async () => {
    const { body, cookie } = await browserRequest(`${site.url}/pay`, FORM);
    assert.equal(body, "POST /pay seat=7");
    assert.match(cookie, /^usher_/);

    const upload = { ...FORM, body: "x".repeat(3_000_000) };
    const accepted = await browserRequest(`${site.url}/photo`, { ...upload, cookie });
    assert.deepEqual([accepted.status, accepted.cookie], [200, undefined]);
    const denied = await browserRequest(`${site.url}/photo`, site.proxy === "nginx" ? upload : FORM);
    assert.deepEqual([denied.status, /not been sent yet/.test(denied.body)], [401, true]);

    const { host, port } = new URL(site.url);
    const headers = { host, cookie, connection: "upgrade", upgrade: "websocket" };
    const handshake = request({ host: "127.0.0.1", port, headers, agent: false }).end();
    const [response] = await Promise.race([once(handshake, "upgrade"), once(handshake, "response")]);
    response.socket.destroy();
    assert.deepEqual([response.statusCode, response.headers["x-host"]], [101, host]);
    await endVisit(cookie);
  });

  test(`${site.proxy} lets a visitor resubmit a form on a second hostname after queueing in a new tab`, async () => {
    const { cookie: occupant } = await browserRequest(`${site.url}/pay`, FORM);
    const context = await newContext(browser, DESKTOP);
    const page = await context.newPage();
    const form = '<form method="post" action="/pay"><button name="seat" value="7">Pay</button></form>';
    await page.route(`${site.alias}/cart`, (/** @type {import("playwright-core").Route} */ route) =>
      route.fulfill({ contentType: "text/html", body: form }),
    );
    await page.goto(`${site.alias}/cart`);
    await Promise.all([page.waitForURL(`${site.alias}/pay`), page.click("button")]);
    await assertAccessible(page, `gate-form-${site.proxy}`);

    const [newTab] = await Promise.all([context.waitForEvent("page"), page.click("a")]);
    await waitForScene(newTab, "waiting");
    await endVisit(occupant);
    await newTab.waitForURL(`${site.alias}/cart`);
    await page.reload();
    assert.equal(await page.innerText("body"), "POST /pay seat=7");
    await closeContexts(context);
  });
}

test("a visitor who signs in from the waiting room returns to their deep link", async () => {
  const [context, link] = [await newContext(browser, DESKTOP), `${sites.members.alias}${DEEP_LINK}#cast`];
  const page = await openPage(context, link);
  await page.click('[data-does="signIn"]');
  await page.waitForURL(link);
  await closeContexts(context);
});

test("a bypass releases waiting visitors, and never to an origin that the site does not list", async () => {
  await service.operate("POST", "paused/pause");
  const context = await newContext(browser, DESKTOP);
  const query = new URLSearchParams({ return: DEEP_LINK, origin: sites.caddy.url });
  const page = await openPage(context, `${service.base}/openings/paused?${query}`);
  await waitForScene(page, "paused");
  await service.operate("PUT", "paused/gate/bypass");
  await page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
  await page.waitForURL(sites.paused.url + DEEP_LINK);
  await closeContexts(context);
});
