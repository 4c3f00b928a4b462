// @ts-check
// Starts the example shop as a process that a test can kill, and proxies that keep a stable address across restarts.

import { request } from "node:http";
import { buffer } from "node:stream/consumers";
import { MERCHANT_KEY, listen, startServer } from "../support/index.mjs";

/** @typedef {Awaited<ReturnType<typeof startServer>>} Running */
/** @typedef {{method: string, path: string, headers: import("node:http").IncomingHttpHeaders, body: Buffer}} Call */
/** @typedef {{status: number, headers?: import("node:http").IncomingHttpHeaders, body?: Buffer}} Reply */

const SHOP_SCRIPT = new URL("../../../examples/shop/shop.mjs", import.meta.url).pathname;
export const WEBHOOK_SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";

/** Returns the `webhooks.receivers` setting that sends webhooks to the shop at `base`. @param {string} base */
export const webhookReceiversSetting = (base) =>
  `[{name = "shop", url = "${base}/usher", secrets = ["${WEBHOOK_SECRET}"]}]`;

/** @param {string} directory @param {string} usherUrl @param {Record<string, string>} [settings] */
export const startShop = (directory, usherUrl, settings = {}) =>
  startServer(
    process.execPath,
    [SHOP_SCRIPT],
    { USHER: usherUrl, MERCHANT_KEY, WEBHOOK_SECRET, PORT: "0", DATA_DIR: directory, RETRY_MS: "200", ...settings },
    /open at http:\/\/(\S+)\n/,
  );

/** Forwards requests to `target`, and drops the connection while that is null or unreachable. */
export class Relay {
  base = "";
  /** @type {string | null} */
  target = null;
  /** @type {(call: Call) => Promise<Reply>} */
  handle = (call) => this.forward(call);
  close = () => {};

  async listen() {
    ({ base: this.base, close: this.close } = await listen(async (incoming, outgoing) => {
      try {
        const { method = "GET", url: path = "/", headers } = incoming;
        const reply = await this.handle({ method, path, headers, body: await buffer(incoming) });
        outgoing.writeHead(reply.status, reply.headers).end(reply.body);
      } catch {
        outgoing.destroy();
      }
    }));
  }

  /**
   * @param {Call} call
   * @returns {Promise<Reply>}
   */
  forward({ method, path, headers, body }) {
    return new Promise((resolve, reject) => {
      if (!this.target) throw new Error("the target is down");
      request(this.target + path, { method, headers, agent: false }, (reply) => {
        buffer(reply).then(
          (content) => resolve({ status: Number(reply.statusCode), headers: reply.headers, body: content }),
          reject,
        );
      })
        .on("error", reject)
        .end(body);
    });
  }
}
