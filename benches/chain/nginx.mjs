// @ts-check
// Starts nginx with the shipped server block.

import { execFileSync } from "node:child_process";
import { chmodSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Subprocess, freePort, tempDir } from "../../web/tests/support/index.mjs";

/**
 * @typedef {object} Onsale The manual's setup for a large sale: TLS, a worker per core, and more event streams.
 * @property {number} streams Per worker.
 * @property {string} commands The URL that takes commands, as docs/operate/proxy.md routes them.
 */

/** @param {string} root */
function createCertificate(root) {
  const key = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout privkey.pem";
  const subject = "-subj /CN=usher -addext subjectAltName=IP:127.0.0.1 -addext basicConstraints=critical,CA:FALSE";
  execFileSync("openssl", `req -x509 ${key} ${subject} -out fullchain.pem`.split(" "), { cwd: root, stdio: "ignore" });
}

/** @param {string} block @param {string} root @param {Onsale} onsale */
const forOnsale = (block, root, { streams, commands }) => `
  upstream usher_command { server ${new URL(commands).host}; keepalive 64; }
  map $request_method$uri $usher_role { ~^GET/.well-known/ usher_command; ~^(GET|HEAD) usher_serve; default usher_command; }
  ssl_protocols TLSv1.2 TLSv1.3;
  gzip on;
  ${block
    .replaceAll("proxy_pass http://usher_serve", "proxy_pass http://$usher_role")
    .replace("usher_streams 64;", `usher_streams ${streams};`)
    .replaceAll("/etc/letsencrypt/live/tickets.example", root)}`;

/** Without `onsale`, only the block's addresses and paths are changed, and it has no TLS.
 * @param {string} upstream usher's URL @param {Onsale} [onsale] */
export async function startNginx(upstream, onsale) {
  const root = tempDir();
  // Under root, the workers run as another user.
  chmodSync(root, 0o755);
  if (onsale) createCertificate(root);

  const address = `127.0.0.1:${await freePort()}`;
  const plainAddress = `127.0.0.1:${await freePort()}`;
  const block = readFileSync(new URL("../../packaging/nginx/usher.conf", import.meta.url), "utf8")
    .replace("127.0.0.1:8080", new URL(upstream).host)
    .replace("listen 443", `listen ${address}`)
    .replace("listen 80", `listen ${plainAddress}`)
    .replaceAll(/\/var\/(cache|log\/nginx)/g, root);
  const site = onsale ? forOnsale(block, root, onsale) : block.replaceAll(/ ssl http2|ssl_certificate.*/g, "");
  const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((it) => `${it}_temp_path ${root}/${it};`);
  const workers = onsale ? "worker_processes auto;" : "";
  const config = join(root, "nginx.conf");
  writeFileSync(
    config,
    `pid ${root}/pid; ${workers} events { worker_connections 16384; } http { ${temporary.join("")} ${site} }`,
  );

  const env = { PATH: `${process.env.PATH}:/usr/sbin` };
  const nginx = new Subprocess("nginx", ["-e", "stderr", "-g", "daemon off;", "-c", config], { env });
  await nginx.waitUntil("nginx listens", () =>
    fetch(`http://${plainAddress}`, { redirect: "manual" }).catch(() => null),
  );
  return {
    base: `${onsale ? "https" : "http"}://${address}`,
    certificate: join(root, "fullchain.pem"),
    pid: Number(readFileSync(join(root, "pid"), "utf8")),
    stop: () => nginx.stop(),
  };
}
