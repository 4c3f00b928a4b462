// @ts-check
// A site that knows nothing of usher, behind the proxies that docs/gate.md configures.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, request } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as pause } from "node:timers/promises";
import { PATIENCE_MS } from "../service.mjs";

const MANUAL = readFileSync(new URL("../../../docs/gate.md", import.meta.url), "utf8");

/**
 * The first truthy result of `look`.
 * @template T
 * @param {string} what
 * @param {() => Promise<T>} look
 */
export async function until(what, look) {
  for (const end = Date.now() + PATIENCE_MS; Date.now() < end; await pause(100)) {
    const found = await look();
    if (found) return found;
  }
  throw new Error(`gave up waiting until ${what}`);
}

/**
 * One request, with the headers of a browser that loads a page. Node's `fetch` would announce itself as a script.
 * @param {string} url
 * @param {{method?: string, body?: string, [header: string]: string | undefined}} [options]
 */
export async function ask(url, { method = "GET", body, ...headers } = {}) {
  const asked = request(url, { method, family: 4, agent: false, headers: { accept: "text/html", ...headers } }).end(body);
  const [answer] = await once(asked, "response");
  const cookie = answer.headers["set-cookie"]?.[0].split(";")[0];
  return { status: answer.statusCode, location: answer.headers.location, cookie, body: await text(answer) };
}

/** @param {import("node:http").RequestListener} answer */
export async function listen(answer) {
  const server = createServer(answer).listen(0, "127.0.0.1");
  // Otherwise it could close an idle connection just as a proxy reuses it.
  server.keepAliveTimeout = 0;
  await once(server, "listening");
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  return { port, close: () => server.close().closeAllConnections() };
}

/** Shows each request's method, URL and body. */
export const startSite = () => listen(async (asked, answer) => {
  const shown = `${asked.method} ${asked.url} ${await text(asked)}`.trim();
  answer.writeHead(200, { "content-type": "text/plain", "cache-control": "no-store" }).end(shown);
});

/**
 * Alternates between usher's instances, so that every exchange crosses them. Answers 503 if they are down.
 * @param {string[]} instances
 */
export function startBalancer(instances) {
  let turn = 0;
  return listen((asked, answer) => {
    const { method, headers, url } = asked;
    const passed = request(instances[turn++ % instances.length] + url, { method, headers, agent: false }, (told) => {
      told.pipe(answer.writeHead(told.statusCode ?? 502, told.headers));
    });
    passed.on("error", () => answer.writeHead(503).end());
    asked.pipe(passed);
  });
}

/**
 * The manual's block in `language`, with each text replaced.
 * @param {string} language
 * @param {[string, string][]} replacements
 */
function block(language, replacements) {
  const written = MANUAL.split(`\`\`\`${language}\n`)[1].split("```")[0];
  return replacements.reduce((config, [old, replacement]) => {
    assert.ok(config.includes(old), `the ${language} block has no "${old}"`);
    return config.replaceAll(old, replacement);
  }, written).replaceAll(/(?<=_timeout )\d+s/g, "90s");
}

/**
 * Runs nginx or Caddy for one site.
 * @param {{proxy: string, name: string, port: number, on_failure: string}} site
 * @param {{usher: number, site: number}} upstreams
 */
export async function startProxy({ proxy, name, port, on_failure: onFailure }, upstreams) {
  const dir = mkdtempSync(join(tmpdir(), "usher-gate-"));
  const [file, isOpen] = [join(dir, "config"), onFailure === "open"];
  /** @type {[string, string][]} */
  const common = [["1:8080", `1:${upstreams.usher}`], ["1:3000", `1:${upstreams.site}`], ["/gate/shop", `/gate/${name}`]];
  if (proxy === "nginx") {
    const server = block("nginx", [...common, ["443 ssl", `127.0.0.1:${port}`], ["return 401", `return ${isOpen ? 204 : 401}`]]);
    const paths = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((kind) => `${kind}_temp_path ${dir};`).join(" ");
    writeFileSync(file, `daemon off; master_process off; pid ${dir}/pid; events {} http { access_log off; ${paths}\n${server} }`);
  } else {
    const server = block("caddyfile", [...common, ["shop.example {", `http://localhost:${port} {\nbind 127.0.0.1`]]);
    const failing = isOpen ? server.replace(/# To fail open.*?: (.*)\n.*/, "$1") : server;
    writeFileSync(file, `{\nadmin off\n}\n${failing}`);
  }
  const options = proxy === "nginx" ? ["-e", "stderr", "-c", file] : ["run", "--adapter", "caddyfile", "--config", file];
  const child = spawn(proxy, options, { env: { PATH: `${process.env.PATH}:/usr/sbin`, HOME: dir }, stdio: ["ignore", "ignore", "pipe"] });
  const log = text(child.stderr);
  await once(child, "spawn");
  await until(`${proxy} listens`, async () => {
    if (child.exitCode !== null) throw new Error(`${proxy} ended: ${await log}`);
    return ask(`http://localhost:${port}/.usher/enter.js`).catch(() => null);
  });
  return async () => {
    child.kill("SIGKILL");
    await log;
    rmSync(dir, { recursive: true });
  };
}
