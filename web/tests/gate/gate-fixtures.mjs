// @ts-check
// Fixtures for the gate test: a site with no usher integration, behind nginx or Caddy as configured in docs/gate.md.

import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { request } from "node:http";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { Subprocess, forward, listen, tempDir } from "../support/index.mjs";

const GATE_DOCS = readFileSync(new URL("../../../docs/gate.md", import.meta.url), "utf8");

/**
 * Sends one request with the headers of a browser navigation. Node's `fetch` adds headers that mark it as a script.
 * @param {string} url
 * @param {{method?: string, body?: string, [header: string]: string | undefined}} [options]
 */
export async function browserRequest(url, { method = "GET", body, ...headers } = {}) {
  const outgoing = request(url, { method, family: 4, agent: false, headers: { accept: "text/html", ...headers } }).end(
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

/**
 * Returns the code block in `language` from docs/gate.md, with the replacements applied and longer timeouts.
 * @param {string} language
 * @param {[string, string][]} replacements
 */
function documentedConfig(language, replacements) {
  const codeBlock = GATE_DOCS.split(`\`\`\`${language}\n`)[1].split("```")[0];
  return replacements
    .reduce((config, [original, replacement]) => {
      assert.ok(config.includes(original), `the ${language} block has no "${original}"`);
      return config.replaceAll(original, replacement);
    }, codeBlock)
    .replaceAll(/(?<=_timeout )\d+s/g, "90s");
}

/**
 * Runs nginx or Caddy for one site.
 * @param {{proxy: string, name: string, port: number, on_failure: string}} site
 * @param {{usher: number, site: number}} upstreams
 */
export async function startProxy({ proxy, name, port, on_failure: onFailure }, upstreams) {
  const dir = tempDir();
  const [configFile, failsOpen] = [join(dir, "config"), onFailure === "open"];
  /** @type {[string, string][]} */
  const commonReplacements = [
    ["1:8080", `1:${upstreams.usher}`],
    ["1:3000", `1:${upstreams.site}`],
    ["/gate/shop", `/gate/${name}`],
  ];
  if (proxy === "nginx") {
    const server = documentedConfig("nginx", [
      ...commonReplacements,
      ["443 ssl", `127.0.0.1:${port}`],
      ["return 401", `return ${failsOpen ? 204 : 401}`],
    ]);
    const tempPaths = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"]
      .map((kind) => `${kind}_temp_path ${dir};`)
      .join(" ");
    writeFileSync(
      configFile,
      `daemon off; master_process off; pid ${dir}/pid; events {} http { access_log off; ${tempPaths}\n${server} }`,
    );
  } else {
    const server = documentedConfig("caddyfile", [
      ...commonReplacements,
      ["shop.example {", `http://localhost:${port} {\nbind 127.0.0.1`],
    ]);
    const withFailureMode = failsOpen ? server.replace(/# To fail open.*?: (.*)\n.*/, "$1") : server;
    writeFileSync(configFile, `{\nadmin off\n}\n${withFailureMode}`);
  }
  const args =
    proxy === "nginx" ? ["-e", "stderr", "-c", configFile] : ["run", "--adapter", "caddyfile", "--config", configFile];
  const child = new Subprocess(proxy, args, { env: { PATH: `${process.env.PATH}:/usr/sbin`, HOME: dir } });
  await child.waitUntil("it listens", () =>
    browserRequest(`http://localhost:${port}/.usher/enter.js`).catch(() => null),
  );
  return () => child.stop("SIGKILL");
}
