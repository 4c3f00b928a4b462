// @ts-check
// Finds the URLs of all files that the pages can request, and the names that they import from each.
// To record those of a release:
//
//     PAGES_BINARY=$(.ci/released COMMIT) node web/tests/releases/page-urls.mjs > web/tests/releases/COMMIT.txt

import assert from "node:assert/strict";
import { fileURLToPath } from "node:url";
import { parsers } from "prettier/plugins/acorn";
import { Service } from "../support/index.mjs";

const PAGES = ["/", "/console", "/openings/concert"];
/** Matches static and dynamic imports, and the absolute paths in HTML links and service worker registrations. */
const REFERENCE_PATTERN = /(?:from |import ?\(?)["`](\.\.?\/[^"`]+)["`]|["`](\/web\/[^"`]+)["`]/g;

/** The paths that the file at `url` refers to. @param {URL} url @param {string} text */
function referencedPaths(url, text) {
  // Strips JSDoc comments, whose type imports browsers never load.
  const code = text.replace(/\/\*\*.*?\*\//gs, "");
  const languageTags = [...(code.match(/const LANGUAGES ?= ?\{.*?\}/)?.[0] ?? "").matchAll(/(\w+):/g)].map(
    ([, tag]) => tag,
  );
  return [...code.matchAll(REFERENCE_PATTERN)]
    .map(([, relative, absolute]) => relative ?? absolute)
    .flatMap((path) => (path.includes("${tag}") ? languageTags.map((tag) => path.replace("${tag}", tag)) : [path]))
    .map((path) => new URL(path, url).pathname);
}

/** A module's top-level statements. @param {string} text @returns {Promise<any[]>} */
export const statementsOf = async (text) => (await parsers.acorn.parse(text, /** @type {any} */ ({}))).body;

/** Follows every reference from the pages of the instance at `base`, and returns each path with its imported names.
 * @param {string} base */
export async function pageUrls(base) {
  const paths = new Map(PAGES.map((path) => [path, new Set()]));
  for (const path of paths.keys()) {
    const url = new URL(path, base);
    const response = await fetch(url);
    assert.equal(response.status, 200, path);
    const text = await response.text();
    for (const reference of referencedPaths(url, text)) if (!paths.has(reference)) paths.set(reference, new Set());
    for (const { type, source, specifiers } of path.endsWith(".js") ? await statementsOf(text) : []) {
      if (type !== "ImportDeclaration") continue;
      for (const { imported } of specifiers)
        if (imported) paths.get(new URL(source.value, url).pathname)?.add(imported.name);
    }
  }
  return [...paths].map(([path, names]) => [path, ...[...names].sort()].join(" ")).sort();
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const service = await Service.start();
  console.log((await pageUrls(service.base).finally(() => service.stop())).join("\n"));
}
