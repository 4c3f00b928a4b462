// @ts-check
// Finds the API requests in the manual: curl commands, routes in the text, and JSON bodies.

import { readFileSync, readdirSync } from "node:fs";

/** @typedef {{page: string, method: string, url: string, body?: object}} ManualRequest */

const ROOT = new URL("../../../", import.meta.url);
const DOCS = readdirSync(new URL("docs", ROOT), { recursive: true }).map((name) => `docs/${name}`);
const PAGES = ["README.md", "CHANGELOG.md", ...DOCS]
  .filter((page) => page.endsWith(".md"))
  .map((page) => ({ page, text: readFileSync(new URL(page, ROOT), "utf8") }));

const FENCED_BLOCK = /^```\w*\n(.*?)^```$/gms;
const CURL_COMMAND = /\bcurl((?:[ \t]+(?:'[^']*'|"(?:\\.|[^"\\])*"|[^\s;|)]+))+)/g;
const SHELL_WORD = /'([^']*)'|"((?:\\.|[^"\\])*)"|(\S+)/g;
const ROUTE_IN_TEXT = /`(GET|PUT|POST|PATCH|DELETE) ((?:\.\.\.|\/v1)\/[^`\s]*)`(?:\s+with\s+`(\{"[^`]*\})`)?/g;
// Skips a JSON block that directly follows another code block, because it shows a response and not a request.
const JSON_BLOCK = /(?<!```\n)^```json\n(.*?)^```$/gms;
const EVENT_OR_PROBLEM = /"specversion"|"urn:usher:problem:/;

/** Routes in the manual that the OpenAPI description omits: a payment provider's, and those that usher's instances
 * use among themselves. */
const FOREIGN_ROUTE = /^\/v1\/(payments\/|command-batches$|exchange-steps$|hall-questions$)/;

/** @param {string} page @param {string} commandLine @returns {ManualRequest[]} */
function parseCurl(page, commandLine) {
  const words = [...commandLine.matchAll(SHELL_WORD)].map(
    ([, single, double, bare]) => single ?? double?.replaceAll('\\"', '"') ?? bare,
  );
  const option = (/** @type {string[]} */ ...names) => words.find((_, index) => names.includes(words[index - 1]));
  const url = words.find((word) => word.includes("/v1/"));
  if (!url) return [];
  const body = option("-d", "--json");
  const method = option("-X") ?? (body ? "POST" : "GET");
  return [{ page, method, url: url.slice(url.indexOf("/v1/")), body: body && JSON.parse(body) }];
}

/** The requests that the manual sends with curl. */
export const curlRequests = () =>
  PAGES.flatMap(({ page, text }) =>
    [...text.matchAll(FENCED_BLOCK)]
      .flatMap(([, block]) => [...block.replaceAll("\\\n", " ").matchAll(CURL_COMMAND)])
      .flatMap(([, commandLine]) => parseCurl(page, commandLine)),
  );

/** The routes that the text names. `...` stands for the start of the path. @returns {ManualRequest[]} */
export const routesInText = () =>
  PAGES.flatMap(({ page, text }) =>
    [...text.matchAll(ROUTE_IN_TEXT)]
      .filter(([, , url]) => !FOREIGN_ROUTE.test(url))
      .map(([, method, url, body]) => ({ page, method, url, body: body && JSON.parse(body) })),
  );

/** The JSON blocks that show a request's body, or some of its fields. */
export const bodyFragments = () =>
  PAGES.flatMap(({ page, text }) =>
    [...text.matchAll(JSON_BLOCK)]
      .filter(([, json]) => !EVENT_OR_PROBLEM.test(json))
      .map(([, json]) => ({ page, body: JSON.parse(json.startsWith("{") ? json : `{${json}}`) })),
  );
