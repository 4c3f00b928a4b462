// @ts-check
// Loopback HTTP servers and proxies.

import { once } from "node:events";
import { createServer, request as httpRequest } from "node:http";
import { text } from "node:stream/consumers";

/** Serves `handler` on a free loopback port. @param {import("node:http").RequestListener} handler */
export async function listen(handler) {
  const server = createServer(handler).listen(0, "127.0.0.1");
  // Disable the idle timeout, or the server could close a connection just as a client reuses it.
  server.keepAliveTimeout = 0;
  await once(server, "listening");
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  return { server, port, base: `http://127.0.0.1:${port}`, close: () => server.close().closeAllConnections() };
}

/**
 * Proxies the request that `response` belongs to, and returns the upstream request.
 * @param {import("node:http").ServerResponse} response
 * @param {string} url The upstream URL, with path and query.
 * @param {object} [options]
 * @param {import("node:http").OutgoingHttpHeaders} [options.headers] Replaces the request's headers.
 * @param {string} [options.body] Replaces the request's body.
 * @param {false} [options.agent] `false` opens a new upstream connection.
 * @param {(body: string) => string} [options.rewrite] Changes the response body, or each chunk of an event stream.
 * @param {() => void} [options.onError] Handles an unreachable upstream. The default drops the client's connection.
 */
export function forward(response, url, { body, rewrite, onError = () => response.destroy(), ...options } = {}) {
  const { method, headers } = response.req;
  const upstream = httpRequest(url, { method, headers, ...options }, (reply) => {
    if (rewrite) delete reply.headers["content-length"];
    response.writeHead(reply.statusCode ?? 502, reply.headers);
    if (!rewrite) reply.pipe(response);
    else if (reply.headers["content-type"]?.startsWith("text/event-stream")) {
      reply.setEncoding("utf8").on("data", (chunk) => response.write(rewrite(chunk)));
    } else
      text(reply).then(
        (content) => response.end(rewrite(content)),
        () => response.destroy(),
      );
  });
  response.on("close", () => response.writableEnded || upstream.destroy());
  upstream.on("error", onError);
  return body === undefined ? response.req.pipe(upstream) : upstream.end(body);
}
