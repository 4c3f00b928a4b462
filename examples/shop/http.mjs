// @ts-check
// A minimal JSON server. Your web framework replaces this file.

import { createServer } from "node:http";

/** @typedef {{text: string, headers: Record<string, string>, query: URLSearchParams}} Incoming */
/** A route handler. It returns a JSON value, an HTML page as a Buffer, or a `Reply`.
 * @typedef {(request: Incoming) => unknown} Handler */

const MAX_BODY_BYTES = 1 << 20;

/** An error whose message is shown to the client. */
export class HttpError extends Error {
  /**
   * @param {number} status
   * @param {string} title
   */
  constructor(status, title) {
    super(title);
    this.status = status;
  }
}

/** A response with its own status and headers. */
export class Reply {
  /**
   * @param {number} status
   * @param {Record<string, string>} headers
   * @param {Buffer} [page]
   */
  constructor(status, headers, page = Buffer.alloc(0)) {
    this.status = status;
    this.headers = headers;
    this.page = page;
  }
}

/**
 * Reads string fields from a JSON body. A missing field counts as empty.
 * @template {string} Name
 * @param {Incoming} request
 * @param {Record<Name, RegExp | string[]>} rules A pattern, or the allowed values.
 * @returns {Record<Name, string>}
 */
export function parseFields({ text }, rules) {
  let body;
  try {
    body = JSON.parse(text);
  } catch {
    throw new HttpError(400, "The body is not JSON");
  }
  const entries = Object.entries(rules).map(([name, rule]) => {
    const value = body?.[name] ?? "";
    if (typeof value === "string" && (Array.isArray(rule) ? rule.includes(value) : rule.test(value)))
      return [name, value];
    throw new HttpError(422, `Invalid ${name}`);
  });
  return Object.fromEntries(entries);
}

/** @param {Record<string, Handler>} routes Handlers keyed by method and path, such as `GET /pay`. */
export const serve = (routes) =>
  createServer(async (request, response) => {
    const send = (/** @type {number} */ status, /** @type {unknown} */ body, headers = {}) => {
      const isPage = Buffer.isBuffer(body);
      const type = isPage ? "text/html; charset=utf-8" : "application/json";
      response.writeHead(status, {
        "content-type": type,
        "cache-control": "no-store",
        "referrer-policy": "no-referrer",
        ...headers,
      });
      response.end(isPage ? body : JSON.stringify(body ?? {}));
    };
    const [path, search] = String(request.url).split("?");
    try {
      const handler = routes[`${request.method} ${path}`];
      if (!handler) throw new HttpError(404, "There is no such page");
      const chunks = [];
      let size = 0;
      for await (const chunk of request) if ((size += chunk.length) <= MAX_BODY_BYTES) chunks.push(chunk);
      if (size > MAX_BODY_BYTES) throw new HttpError(413, "The body is too large");
      const headers = /** @type {Record<string, string>} */ (request.headers);
      const result = await handler({
        text: Buffer.concat(chunks).toString(),
        headers,
        query: new URLSearchParams(search),
      });
      if (result instanceof Reply) send(result.status, result.page, result.headers);
      else send(200, result);
    } catch (error) {
      if (error instanceof HttpError) return send(error.status, { title: error.message });
      console.error(`${request.method} ${path}: ${error}`);
      send(503, { title: "The shop is temporarily unavailable" });
    }
  });
