// @ts-check
// Measures joins to the national onsale, while every venue's door polls.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { Agent, get } from "node:http";
import { connect } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { signIn, waitForText } from "../../web/tests/support/index.mjs";
import { range, venueName } from "./installation.mjs";
import { VENUE, doorUrl, inBrowser } from "./screens.mjs";

/** @import { Installation } from "./installation.mjs" */

const CONNECTIONS = 256;
const ROUND_MS = 5_000;
const RECORDED_MS = 30_000;

/** Returns the paths that a real door requests in half a minute, once it has its guest lists.
 * @param {import("playwright-core").Browser} browser @param {Installation} chain */
export async function recordDoor(browser, { service, doorKeys }) {
  const prepare = async (/** @type {import("playwright-core").Page} */ page) => {
    await signIn(page, doorKeys[range(doorKeys.length).map(venueName).indexOf(VENUE)]);
    await waitForText(page, ".net", /\b(\d\d) of \1\b/);
  };
  const { all } = await inBrowser(browser, doorUrl(service), () => sleep(RECORDED_MS), prepare);
  return all.map(({ url }) => url.slice(service.base.length));
}

/** Repeats the recorded requests for every venue, on schedule however slow the responses are. Returns a function that
 * stops them, and fails if one did.
 * @param {Installation} chain @param {string[]} paths */
export function startDoors({ service, doorKeys }, paths) {
  const agent = new Agent({ keepAlive: true });
  /** @param {number} nth */
  async function send(nth) {
    const venue = nth % doorKeys.length;
    const path = paths[(venue + Math.floor(nth / doorKeys.length)) % paths.length].replaceAll(VENUE, venueName(venue));
    const base = path.startsWith("/v1/") ? service.processes[0].base : service.commands[0];
    const headers = { authorization: `Bearer ${doorKeys[venue]}`, "accept-encoding": "gzip" };

    const [response] = await once(get(base + path, { agent, headers }), "response");
    await once(response.resume(), "end");
    return response.statusCode === 200 ? [] : [`${response.statusCode} ${path}`];
  }

  /** @type {Promise<string[]>[]} */
  const sent = [];
  const startedAt = performance.now();
  const timer = setInterval(() => {
    const due = ((performance.now() - startedAt) / RECORDED_MS) * paths.length * doorKeys.length;
    while (sent.length < due) sent.push(send(sent.length));
  }, 10);

  return async () => {
    clearInterval(timer);
    assert.deepEqual((await Promise.all(sent)).flat(), []);
    agent.destroy();
  };
}

/** Writes to the socket itself, because `node:http` costs more CPU time per join than usher does.
 * @param {URL} url @param {number} until @returns {Promise<number>} */
const countJoins = ({ hostname, port }, until) =>
  new Promise((resolve, reject) => {
    const socket = connect(Number(port), hostname).setNoDelay().setEncoding("latin1").on("error", reject);
    const prefix = randomUUID().replaceAll("-", "");
    const headers = "host: usher\r\ncontent-type: application/json\r\ncontent-length: 2";
    let count = 0;
    const join = () =>
      socket.write(
        `PUT /v1/openings/national/tickets/${prefix}${String(count).padStart(32, "0")} HTTP/1.1\r\n${headers}\r\n\r\n{}`,
      );

    socket.on("data", (/** @type {string} */ text) => {
      if (text.startsWith("HTTP/") && !text.startsWith("HTTP/1.1 201")) return reject(new Error(text));
      if (!text.endsWith("}")) return;

      count += 1;
      if (performance.now() < until) join();
      else socket.end(() => resolve(count));
    });
    join();
  });

/** @param {Installation} installation */
export async function joinsPerSecond({ service }) {
  const startedAt = performance.now();
  const counts = await Promise.all(
    range(CONNECTIONS).map(() => countJoins(new URL(service.commands[0]), startedAt + ROUND_MS)),
  );
  return (counts.reduce((sum, count) => sum + count) * 1_000) / (performance.now() - startedAt);
}
