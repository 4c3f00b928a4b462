// @ts-check
// A site that knows nothing of usher, behind the proxies that docs/gate.md configures.

import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { request } from "node:http";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { Subprocess, forward, listen, tempDir } from "../support/index.mjs";

const MANUAL = readFileSync(new URL("../../../docs/gate.md", import.meta.url), "utf8");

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
  return listen(({ url }, response) => {
    const onError = () => response.writeHead(503).end();
    forward(response, instances[turn++ % instances.length] + url, { agent: false, onError });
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
  const dir = tempDir();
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
  const child = new Subprocess(proxy, options, { env: { PATH: `${process.env.PATH}:/usr/sbin`, HOME: dir } });
  await child.waitUntil("it listens", () => ask(`http://localhost:${port}/.usher/enter.js`).catch(() => null));
  return () => child.stop("SIGKILL");
}
