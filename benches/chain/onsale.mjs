// @ts-check
// Measures joins to the national onsale.

import { randomUUID } from "node:crypto";
import { connect } from "node:net";
import { range } from "./installation.mjs";

/** @import { Installation } from "./installation.mjs" */

const CONNECTIONS = 256;
const ROUND_MS = 5_000;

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
