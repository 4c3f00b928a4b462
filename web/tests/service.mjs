// A usher of one's own, and a browser that looks at it.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer as createProxyServer, request } from "node:http";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { generateKeyPairSync, randomInt, randomUUID, sign } from "node:crypto";
import { chromium } from "playwright-core";
import { HallRegister } from "./support/hall-register.mjs";

export const KEY = "an-operator-key-for-the-tests-of-pages";
export const MERCHANT_KEY = "a-merchant-key-for-the-tests-of-pages-";
export const BINARY = process.env.PAGES_BINARY ?? new URL("../../target/debug/usher", import.meta.url).pathname;
const BROWSER = process.env.CHROMIUM ?? "/usr/bin/chromium-headless-shell";
// Nothing of the browser's own goes out of the machine.
const FLAGS = ["--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
  "--disable-component-update", "--disable-sync", "--host-resolver-rules=MAP tickets.test 127.0.0.1"];
/** When a test gives up waiting. Nothing may rely on being faster than this. */
export const PATIENCE_MS = 90_000;
const AXE = readFileSync(new URL("node_modules/axe-core/axe.min.js", import.meta.url), "utf8");

const isFree = (port) => new Promise((done) => {
  const server = createServer().on("error", () => done(false));
  server.listen(port, "127.0.0.1", () => server.close(() => done(true)));
});

const PORTS = 5_000;
let portsTried = randomInt(PORTS);

/** A port below those of `compose/stack` and those that the system assigns, so that nothing takes it before it is used. */
export async function freePort() {
  for (let left = PORTS; left > 0; left -= 1) {
    const port = 11_000 + (portsTried++ % PORTS);
    if (await isFree(port)) return port;
  }
  throw new Error("no port is free");
}

/** What the processes of usher get of the surroundings. */
const surroundings = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith("USHER_")));

/** Runs a role of usher until it listens; `migrate` until it ends. */
async function run(binary, role, settings, port) {
  port ??= await freePort();
  const env = { ...surroundings, USHER_HTTP__LISTEN: `127.0.0.1:${port}`, USHER_AUTH__OPERATOR_KEY: KEY, ...settings };
  const child = spawn(binary, [role], { env, stdio: ["ignore", "ignore", "pipe"] });
  let log = "";
  await new Promise((done, failed) => {
    child.stderr.on("data", (data) => {
      log += data;
      if (log.includes(" listening ")) done();
    });
    child.on("error", failed);
    child.on("exit", (code) => (role === "migrate" && code === 0 ? done() : failed(new Error(`usher ${role} ended: ${log}`))));
  });
  const base = `http://127.0.0.1:${port}`;
  // Who listens still reads its log, and refuses commands until it has.
  while (role !== "migrate" && !(await fetch(`${base}/health/ready`)).ok) await new Promise((done) => setTimeout(done, 20));
  return { role, base, child, log: () => log, again: () => run(binary, role, settings, port) };
}

/** Waits until two `command` instances own half of the 16 partitions each, after which no owner changes. */
async function shared(commands) {
  const owned = ({ log }) => [...log().matchAll(/owns these partitions.*?\[([\d, ]*)\]/g)].at(-1)?.[1].split(",").length;
  for (const end = Date.now() + PATIENCE_MS; !commands.every((command) => owned(command) === 8);) {
    assert.ok(Date.now() < end, `the instances own ${commands.map(owned)} partitions`);
    await new Promise((done) => setTimeout(done, 100));
  }
}

/** Settings may be a function of the service's own URL. */
const settingsAt = (base, settings) => (typeof settings === "function" ? settings(base) : settings);

async function end({ child }, signal) {
  if (child.exitCode !== null || child.signalCode !== null) return;
  child.removeAllListeners("exit");
  const ended = new Promise((done) => child.on("exit", done));
  child.kill(signal);
  await ended;
}

/** Passes each request on to where `choose` says. */
const createProxy = (choose) => createProxyServer((asked, answer) => {
  const { method, headers, url } = asked;
  const passed = request(choose(asked) + url, { method, headers }, (told) => {
    answer.writeHead(told.statusCode, told.headers);
    told.pipe(answer);
  });
  passed.on("error", () => answer.destroy());
  answer.on("close", () => passed.destroy());
  asked.pipe(passed);
});

/** Who signs entry claims: a booking frontend. */
class Frontend {
  static ISSUER = "https://shop.example";
  #keys = generateKeyPairSync("ed25519");

  /** Settings by which usher believes it; its public key is put into `dir`. */
  settings(dir) {
    const jwks = join(dir, "frontend.json");
    writeFileSync(jwks, JSON.stringify({ keys: [{ ...this.#keys.publicKey.export({ format: "jwk" }), alg: "EdDSA", kid: "a" }] }));
    return { USHER_CLAIMS__ISSUERS: `[{issuer = "${Frontend.ISSUER}", audience = "usher", jwks = "${jwks}"}]` };
  }

  /** The claim of one of its customers. */
  claim(sub, { expiresInS = 300 } = {}) {
    const part = (value) => Buffer.from(JSON.stringify(value)).toString("base64url");
    const exp = Math.floor(Date.now() / 1_000) + expiresInS;
    const signed = `${part({ alg: "EdDSA", kid: "a" })}.${part({ iss: Frontend.ISSUER, aud: "usher", sub, exp })}`;
    return `${signed}.${sign(null, Buffer.from(signed), this.#keys.privateKey).toString("base64url")}`;
  }
}

/** A running usher: `serve` with a data directory of its own, or the roles. */
export class Service {
  frontend = new Frontend();
  halls = new HallRegister();
  base = "";
  /** @type {string[]} The URLs of the instances that take commands. */
  commands = [];
  /** @type {Map<string, string>} The log position at which each opening was scheduled with all its showings. */
  scheduledAsOf = new Map();
  #parts = [];
  #proxy = null;

  static async start(settings = {}, { binary = BINARY } = {}) {
    const service = new Service();
    service.dir = mkdtempSync(join(tmpdir(), "usher-pages-"));
    const own = { USHER_DATA__DIR: service.dir, USHER_AUTH__MERCHANT_KEY: MERCHANT_KEY, ...service.frontend.settings(service.dir) };
    const port = await freePort();
    service.base = `http://127.0.0.1:${port}`;
    service.commands = [service.base];
    service.#parts.push(await run(binary, "serve", { ...own, ...settingsAt(service.base, settings) }, port));
    return service;
  }

  /** The roles over the servers of `compose/stack run`, behind a proxy that
   * tells commands from queries as the one in docs/operate/proxy.md does. */
  static async startRoles(more = {}, { hasTwoCommands = false, binary = BINARY, querySettings = {}, commandSettings = (_at) => ({}) } = {}) {
    const service = new Service();
    // Other services have used the same log.
    service.halls = new HallRegister({ isShared: true });
    const servers = ["USHER_KAFKA__BROKERS", "USHER_REDIS__URL", "USHER_POSTGRES__URL"].map((name) => [name, process.env[name]]);
    const ring = (secret) => `[{id = "a", secret = "${secret.repeat(42)}A"}]`;
    const isQuery = ({ method, url }) => ["GET", "HEAD"].includes(method) && !url.startsWith("/.well-known/");
    service.#proxy = createProxy((asked) => service.#parts[isQuery(asked) ? 0 : 2].base);
    await new Promise((done) => service.#proxy.listen(0, "127.0.0.1", done));
    service.base = `http://127.0.0.1:${service.#proxy.address().port}`;
    const keys = { USHER_PASS__KEYS: ring("p"), USHER_RECEIPT__KEYS: ring("r"), USHER_DRAW__KEYS: ring("k"), USHER_AUTH__MERCHANT_KEY: MERCHANT_KEY };
    const settings = { ...Object.fromEntries(servers), ...keys, ...settingsAt(service.base, more) };
    // A failed start must not keep the tests' process alive.
    service.#proxy.unref();
    await run(binary, "migrate", settings);
    const roles = ["query", "projector", "command", ...hasTwoCommands ? ["command"] : []];
    service.dir = mkdtempSync(join(tmpdir(), "usher-pages-"));
    service.#parts = await Promise.all(roles.map((role, at) => run(binary, role, { ...settings, ...(role === "query" && querySettings), ...(role === "command" && commandSettings(at - 2)), USHER_DATA__DIR: join(service.dir, `${at}`) })));
    service.commands = service.#parts.slice(2).map(({ base }) => base);
    if (hasTwoCommands) await shared(service.#parts.slice(2));
    return service;
  }

  /** Each process's role, URL and id. The first one answers queries. */
  get processes() {
    return this.#parts.map(({ role, base, child }) => ({ role, base, pid: child.pid }));
  }

  killRole(name) {
    return end(this.#parts.find(({ role }) => role === name), "SIGKILL");
  }

  async restartRole(name) {
    const at = this.#parts.findIndex(({ role }) => role === name);
    this.#parts[at] = await this.#parts[at].again();
  }

  async stop() {
    this.#proxy?.close();
    this.#proxy?.closeAllConnections();
    await Promise.all(this.#parts.splice(0).map((part) => end(part)));
    if (this.dir) rmSync(this.dir, { recursive: true, force: true });
  }

  /** The merchant's settlement of a payment. */
  settle(opening, hold) {
    const body = { hold, payment_reference: `paid-${hold}` };
    return this.operate("PUT", `${opening}/bookings/${randomUUID()}`, body, MERCHANT_KEY);
  }

  /** A command of an operator, or of who has another key. */
  async operate(method, path, body, key = KEY) {
    const headers = { authorization: `Bearer ${key}`, "content-type": "application/json", "idempotency-key": randomUUID() };
    const answer = await fetch(`${this.base}/v1/openings/${path}`, { method, headers, body: JSON.stringify(body ?? {}) });
    if (!answer.ok) throw new Error(`${method} ${path}: ${answer.status} ${await answer.text()}`);
    const result = await answer.json();
    if (method === "PUT" && !path.includes("/")) this.scheduledAsOf.set(path, result.as_of);
    return result;
  }

  /** Ends a lobby when a test is ready for that, however slow the machine is. */
  openNow(opening) {
    return this.operate("PATCH", opening, { opens_at: new Date().toISOString() });
  }

  /** Schedules an opening of a name of its own that opens in so many seconds. Its halls are its own too, unless
   * `inSameHalls` asks for those that earlier openings have. */
  async schedule({ opensInS = 5, policy = {}, halls = {}, inSameHalls = false, ...more } = {}) {
    const opening = `o-${randomUUID()}`;
    const at = (seconds) => new Date(Date.now() + seconds * 1_000).toISOString();
    const seats = ["G6", "G7", "G8"].map((guid) => ({ seat_guid: guid, category: "All" }));
    const body = {
      title: "Northern Lights: the concert film",
      opens_at: at(opensInS),
      closes_at: at(3_600),
      // Tests admit more visitors than this hall has seats, and move its showing into the past.
      policy: { payment: "none", only_while_seats_last: false, sold_until_s: 86_400, ...policy },
      plans: { hall: { name: "Hall", categories: [{ name: "All" }], zones: [{ rows: [{ row_number: "G", seats }] }] } },
      showings: [{ showing: "evening", title: "Evening", starts_at: at(86_400), plan: "hall" }],
      ...halls,
      ...more,
    };
    await this.operate("PUT", opening, inSameHalls ? body : this.halls.inOwnHalls(body));
    return opening;
  }
}

export const launch = (flags = [], executablePath = BROWSER) => chromium.launch({ executablePath, args: [...FLAGS, ...flags] });

export const PHONE = { viewport: { width: 390, height: 844 }, locale: "ko-KR" };
export const DESKTOP = { viewport: { width: 1280, height: 800 }, locale: "en-US" };

/** A browser of one visitor, whose pages must not fail. */
export async function visitor(browser, kind) {
  const context = await browser.newContext(kind);
  context.setDefaultTimeout(PATIENCE_MS);
  context.faults = [];
  context.on("weberror", (fault) => context.faults.push(fault.error().message));
  return context;
}

/** Timers of at least `ms` never fire in the visitor's pages, so a test can show
 * that something happens without them, however slow the browser is. */
export const withoutLongTimers = (context, ms) => context.addInitScript((ms) => {
  const setTimer = setTimeout;
  globalThis.setTimeout = (run, delay, ...more) => setTimer(run, delay >= ms ? 2 ** 31 - 1 : delay, ...more);
}, ms);

/** A page of the visitor's, once it shows something. */
export async function open(context, url) {
  const page = await context.newPage();
  await page.goto(url);
  return page;
}

/** Waits until the waiting room's page shows a scene. */
export const scene = (page, name) =>
  page.waitForFunction((name) => document.body.dataset.scene === name, name, { timeout: PATIENCE_MS });

/** What axe-core finds, a line each. The policy that keeps scripts out keeps
 * axe out too: it comes in by the debugger's door. */
export async function accessibilityFaults(page) {
  const client = await page.context().newCDPSession(page);
  const { frameTree } = await client.send("Page.getFrameTree");
  const { executionContextId } = await client.send("Page.createIsolatedWorld", { frameId: frameTree.frame.id, worldName: "axe" });
  // An experimental rule, which the visitor pages pass.
  const rules = `{ "label-content-name-mismatch": { enabled: location.pathname.startsWith("/openings/") } }`;
  // The rule compares whole words, but Korean attaches a counter to a number: the seat that shows "5" is "5번".
  const hasCounter = `({ element }) => element.getAttribute("aria-label")?.includes(" " + element.textContent + "번")`;
  const run = `${AXE}; axe.run(document, { rules: ${rules}, elementRef: true, runOnly: ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"] }).then((found) => JSON.stringify(
    found.violations.flatMap((fault) => fault.nodes.filter((node) => fault.id !== "label-content-name-mismatch" || !(${hasCounter})(node)).map((node) => fault.id + ": " + node.html))))`;
  const { result, exceptionDetails } = await client.send("Runtime.evaluate", { expression: run, contextId: executionContextId, awaitPromise: true, returnByValue: true });
  if (exceptionDetails) throw new Error(JSON.stringify(exceptionDetails));
  await client.detach();
  return JSON.parse(result.value);
}

/** Closes the visitor's pages; none of them may have failed. */
export async function done(...contexts) {
  for (const context of contexts) {
    assert.deepEqual(context.faults, []);
    await context.close();
  }
}

/** Chooses the page's language. */
export async function speak(page, tag) {
  await page.selectOption("#language", tag);
  await page.waitForFunction((tag) => document.documentElement.lang === tag, tag);
}

/** Accessible, and no wider than the screen. */
export async function looksWell(page, name) {
  // What the bar at the bottom covers is read by scrolling.
  await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
  assert.deepEqual(await accessibilityFaults(page), [], name);
  const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  assert.ok(overflow <= 0, `${name} is ${overflow} px too wide`);
  if (process.env.SCREENSHOTS) await page.screenshot({ path: `${process.env.SCREENSHOTS}/${name}.png`, fullPage: true });
}
