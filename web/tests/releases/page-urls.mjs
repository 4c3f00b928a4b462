// @ts-check
// Finds the URLs of all files that the pages can request. To record those of a release:
//
//     PAGES_BINARY=$(.ci/released COMMIT) node web/tests/releases/page-urls.mjs > web/tests/releases/COMMIT.txt

import assert from "node:assert/strict";
import { fileURLToPath } from "node:url";
import { Service } from "../support/index.mjs";

const PAGES = ["/", "/console", "/openings/concert"];
/** The venue chooser computes this URL, so no file has it as a string. */
const VENUE_STYLES = "/web/venues/venues.css";
/** Matches imports, and the absolute paths in HTML links and service worker registrations. */
const REFERENCE_PATTERN = /(?:from ?|import ?\(?)["`](\.\.?\/[^"`$]+)["`]|["`](\/web\/[^"`]+)["`]/g;

/** Follows every reference from the pages of the instance at `base`, and returns the paths. @param {string} base */
export async function pageUrls(base) {
  const paths = new Set([...PAGES, VENUE_STYLES]);

  for (const path of paths) {
    const url = new URL(path, base);
    const response = await fetch(url);
    assert.equal(response.status, 200, path);

    // Strips JSDoc comments, whose type imports browsers never load.
    const code = (await response.text()).replace(/\/\*\*.*?\*\//gs, "");
    for (const [, relative, absolute] of code.matchAll(REFERENCE_PATTERN))
      paths.add(new URL(relative ?? absolute, url).pathname);
  }
  return [...paths].sort();
}

/** The URLs that another release must serve too. Only a page's own release has its parts: see served/parts.test.mjs.
 * @param {string} base */
export const sharedUrls = async (base) => (await pageUrls(base)).filter((path) => !path.includes("/parts/"));

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const service = await Service.start();
  console.log((await sharedUrls(service.base).finally(() => service.stop())).join("\n"));
}
