// @ts-check
// Fixtures for the gate test: a site with no usher integration, behind a proxy as the manual configures it.

import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { request } from "node:http";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { Subprocess, forward, listen, tempDir } from "../support/index.mjs";

const GATE_DOCS = ["gate", "gate-proxies"]
  .map((page) => readFileSync(new URL(`../../../docs/integrate/${page}.md`, import.meta.url), "utf8"))
  .join("\n");

/**
 * Resolves every hostname to loopback, as browsers do for subdomains of `localhost`.
 * @type {import("node:net").LookupFunction}
 */
const lookup = (_, { all }, resolve) =>
  all ? resolve(null, [{ address: "127.0.0.1", family: 4 }]) : resolve(null, "127.0.0.1", 4);

/**
 * Sends one request with the headers of a browser navigation. Node's `fetch` adds headers that mark it as a script.
 * @param {string} url
 * @param {{method?: string, body?: string, [header: string]: string | undefined}} [options]
 */
export async function browserRequest(url, { method = "GET", body, ...headers } = {}) {
  const outgoing = request(url, { method, lookup, agent: false, headers: { accept: "text/html", ...headers } }).end(
    body,
  );
  const [response] = await once(outgoing, "response");
  const cookie = response.headers["set-cookie"]?.[0].split(";")[0];
  return { status: response.statusCode, location: response.headers.location, cookie, body: await text(response) };
}

/** Starts a site that echoes each request's method, URL and body. */
export const startSite = () =>
  listen(async (outgoing, response) => {
    const echo = `${outgoing.method} ${outgoing.url} ${await text(outgoing)}`.trim();
    response.writeHead(200, { "content-type": "text/plain", "cache-control": "no-store" }).end(echo);
  });

/**
 * Starts a round-robin load balancer, so that consecutive requests reach different usher instances. It responds with
 * 503 if the instance is down.
 * @param {string[]} instances
 */
export function startBalancer(instances) {
  let requestCount = 0;
  return listen(({ url }, response) => {
    const onError = () => response.writeHead(503).end();
    forward(response, instances[requestCount++ % instances.length] + url, { agent: false, onError });
  });
}

/** Returns the policy of the example opening in docs/integrate/gate.md. */
export const documentedPolicy = () => JSON.parse(GATE_DOCS.split("--json '")[1].split("'")[0]).policy;

/** Formats the value of `USHER_GATE__SITES`. @param {object[]} sites */
export function sitesSetting(sites) {
  const fields = (/** @type {object} */ site) =>
    Object.entries(site).map(([key, value]) => `${key} = ${JSON.stringify(value)}`);
  return `[${sites.map((site) => `{${fields(site).join(", ")}}`).join(", ")}]`;
}

/** @typedef {[original: string, replacement: string]} Replacement */
/** @typedef {{name: string, port: number, hostname: string, failsOpen: boolean, dir: string}} ProxyOptions */

/** @param {string} config @param {Replacement[]} replacements */
function replaceEach(config, replacements) {
  return replacements.reduce((result, [original, replacement]) => {
    assert.ok(result.includes(original), `the documented block has no "${original}"`);
    return result.replaceAll(original, () => replacement);
  }, config);
}

/**
 * For each proxy: the language of its block in the manual, how to adapt that block to plain HTTP on loopback, and
 * the arguments that run it.
 * @type {Record<string, {
 *   language: string,
 *   adapt: (block: string, options: ProxyOptions) => string,
 *   args: (file: string, options: ProxyOptions) => string[],
 * }>}
 */
const PROXIES = {
  nginx: {
    language: "nginx",
    adapt(block, { port, failsOpen, dir }) {
      const server = replaceEach(block, [
        ["443 ssl", `127.0.0.1:${port}`],
        ["return 401", `return ${failsOpen ? 204 : 401}`],
      ]);
      const tempPaths = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"]
        .map((kind) => `${kind}_temp_path ${dir};`)
        .join(" ");
      return `daemon off; master_process off; pid ${dir}/pid; events {} http { access_log off; ${tempPaths}\n${server} }`;
    },
    args: (file) => ["-e", "stderr", "-c", file],
  },
  caddy: {
    language: "caddyfile",
    adapt(block, { port, hostname, failsOpen }) {
      const addresses = `http://${hostname}:${port}, http://www.${hostname}:${port} {\nbind 127.0.0.1`;
      const server = replaceEach(block, [["shop.example, www.shop.example {", addresses]]);
      return `{\nadmin off\n}\n${failsOpen ? server.replace(/# To fail open.*?: (.*)\n.*/, "$1") : server}`;
    },
    args: (file) => ["run", "--adapter", "caddyfile", "--config", file],
  },
  traefik: {
    language: "yaml",
    adapt: (block, { name }) =>
      replaceEach(block, [
        ["      tls: {}\n", ""],
        ["usher_shop", `usher_${name}`],
      ]),
    args: (file, { port }) => [
      "--global.checknewversion=false",
      "--global.sendanonymoususage=false",
      `--entrypoints.web.address=127.0.0.1:${port}`,
      `--providers.file.filename=${file}`,
    ],
  },
};

/**
 * Runs a proxy for one site, with the block from the manual and longer timeouts. Returns a function that stops it.
 * @param {{proxy: string, name: string, url: string, on_failure: string, edits?: Replacement[]}} site
 *   `edits` adds the site's own configuration to the block.
 * @param {{usher: number, site: number}} upstreams
 */
export async function startProxy({ proxy, name, url, on_failure: onFailure, edits = [] }, upstreams) {
  const [{ language, adapt, args }, { hostname, port }, dir] = [PROXIES[proxy], new URL(url), tempDir()];
  const options = { name, port: Number(port), hostname, failsOpen: onFailure === "open", dir };
  const block = replaceEach(GATE_DOCS.split(`\`\`\`${language}\n`)[1].split("\n```")[0], [
    ...edits,
    ["1:8080", `1:${upstreams.usher}`],
    ["1:3000", `1:${upstreams.site}`],
    ["/gate/shop", `/gate/${name}`],
  ]);
  const config = adapt(block, options)
    .replaceAll("shop.example", hostname)
    .replaceAll(/(?<=_timeout )\d+s/g, "90s");
  const file = join(dir, `config.${language}`);
  writeFileSync(file, config);
  const env = { PATH: `${process.env.PATH}:/usr/sbin`, HOME: dir };
  const child = new Subprocess(proxy, args(file, options), { env });
  const stop = () => child.stop("SIGKILL");
  const servesGate = async () => (await browserRequest(`${url}/.usher/enter.js`).catch(() => null))?.status === 200;
  await child.waitUntil("the proxy serves the gate's script", servesGate).catch(async (error) => {
    await stop();
    throw error;
  });
  return stop;
}
