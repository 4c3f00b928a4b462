// @ts-check
// The example shop and usher as processes that a test can kill, and relays that keep their addresses across restarts.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer, request } from "node:http";
import { buffer } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { BINARY, KEY, MERCHANT_KEY, PATIENCE_MS } from "../service.mjs";

/** @typedef {{base: string, child: import("node:child_process").ChildProcess}} Running */
/** @typedef {{method: string, path: string, headers: import("node:http").IncomingHttpHeaders, body: Buffer}} Call */
/** @typedef {{status: number, headers?: import("node:http").IncomingHttpHeaders, body?: Buffer}} Reply */

const SHOP = new URL("../../../examples/shop/shop.mjs", import.meta.url).pathname;
export const WEBHOOK_SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";

/** The value of `webhooks.receivers` for a shop. @param {string} base */
export const receiverAt = (base) => `[{name = "shop", url = "${base}/usher", secrets = ["${WEBHOOK_SECRET}"]}]`;

/**
 * Waits until `check` no longer throws.
 * @template T
 * @param {() => Promise<T>} check
 */
export async function until(check) {
  for (const deadline = Date.now() + PATIENCE_MS; ; await sleep(100)) {
    try {
      return await check();
    } catch (error) {
      if (Date.now() > deadline) throw error;
    }
  }
}

/**
 * @param {string} command
 * @param {string} argument
 * @param {Record<string, string>} env
 * @param {RegExp} announcement Captures the address at which it listens.
 * @returns {Promise<Running>}
 */
const start = (command, argument, env, announcement) => new Promise((started, failed) => {
  const child = spawn(command, [argument], { env, stdio: ["ignore", "pipe", "pipe"] });
  let log = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream.on("data", (data) => {
      const address = announcement.exec((log += data))?.[1];
      if (address) started({ base: `http://${address}`, child });
    });
  }
  child.on("error", failed).on("close", () => failed(new Error(`${argument} ended: ${log}`)));
});

/**
 * @param {string} directory
 * @param {string} usher
 */
export const startShop = (directory, usher) => start(
  process.execPath, SHOP, { USHER: usher, MERCHANT_KEY, WEBHOOK_SECRET, PORT: "0", DATA_DIR: directory, RETRY_MS: "200" }, /open at http:\/\/(\S+)\n/);

/**
 * @param {string} directory
 * @param {string} shop
 */
export const startUsher = (directory, shop) => start(BINARY, "serve", {
  USHER_HTTP__LISTEN: "127.0.0.1:0", USHER_DATA__DIR: directory, USHER_AUTH__OPERATOR_KEY: KEY,
  USHER_AUTH__MERCHANT_KEY: MERCHANT_KEY, USHER_WEBHOOKS__RECEIVERS: receiverAt(shop),
}, / listening .*?(127\.0\.0\.1:\d+)\D/);

/** @param {Running | undefined} running */
export async function kill(running) {
  if (running?.child.kill("SIGKILL")) await once(running.child, "exit");
}

/** Forwards requests to `target`, and drops the connection while that is null or unreachable. */
export class Relay {
  base = "";
  /** @type {string | null} */
  target = null;
  /** @type {(call: Call) => Promise<Reply>} */
  handle = (call) => this.forward(call);

  #server = createServer(async (incoming, outgoing) => {
    try {
      const { method = "GET", url: path = "/", headers } = incoming;
      const reply = await this.handle({ method, path, headers, body: await buffer(incoming) });
      outgoing.writeHead(reply.status, reply.headers).end(reply.body);
    } catch {
      outgoing.destroy();
    }
  });

  async listen() {
    // Closing idle connections would race with a client that reuses one.
    this.#server.keepAliveTimeout = 0;
    await once(this.#server.listen(0, "127.0.0.1"), "listening");
    this.base = `http://127.0.0.1:${/** @type {import("node:net").AddressInfo} */ (this.#server.address()).port}`;
  }

  /**
   * @param {Call} call
   * @returns {Promise<Reply>}
   */
  forward({ method, path, headers, body }) {
    return new Promise((replied, failed) => {
      if (!this.target) throw new Error("the target is down");
      request(this.target + path, { method, headers, agent: false }, (reply) => {
        buffer(reply).then((content) => replied({ status: Number(reply.statusCode), headers: reply.headers, body: content }), failed);
      }).on("error", failed).end(body);
    });
  }

  close() {
    this.#server.close();
    this.#server.closeAllConnections();
  }
}
