// @ts-check
// Starts nginx with the shipped server block. Only its addresses and paths are changed, and it has no TLS.

import { chmodSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Subprocess, freePort, tempDir } from "../../web/tests/support/index.mjs";

/** @param {string} upstream usher's URL */
export async function startNginx(upstream) {
  const root = tempDir();
  // Under root, the workers run as another user.
  chmodSync(root, 0o755);

  const address = `127.0.0.1:${await freePort()}`;
  const site = readFileSync(new URL("../../packaging/nginx/usher.conf", import.meta.url), "utf8")
    .replace("127.0.0.1:8080", new URL(upstream).host)
    .replace("listen 443 ssl http2", `listen ${address}`)
    .replace("listen 80", `listen 127.0.0.1:${await freePort()}`)
    .replaceAll(/ssl_certificate.*/g, "")
    .replaceAll(/\/var\/(cache|log\/nginx)/g, root);
  const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((it) => `${it}_temp_path ${root}/${it};`);
  const config = join(root, "nginx.conf");
  writeFileSync(config, `pid ${root}/pid; events { worker_connections 4096; } http { ${temporary.join("")} ${site} }`);

  const env = { PATH: `${process.env.PATH}:/usr/sbin` };
  const nginx = new Subprocess("nginx", ["-e", "stderr", "-g", "daemon off;", "-c", config], { env });
  const base = `http://${address}`;
  await nginx.waitUntil("nginx listens", () => fetch(base).catch(() => null));
  return { base, stop: () => nginx.stop() };
}
