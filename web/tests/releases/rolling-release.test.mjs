// @ts-check
// During a rolling release, a page from either release may load any of its files from the other.
// Each COMMIT.txt in this folder lists the URLs that the pages of that release request (see page-urls.mjs).

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { basename } from "node:path";
import { after, before, test } from "node:test";
import { Service } from "../support/index.mjs";
import { pageUrls } from "./page-urls.mjs";

const URL_LISTS_FOLDER = new URL(".", import.meta.url);
const RELEASES = readdirSync(URL_LISTS_FOLDER)
  .filter((name) => name.endsWith(".txt"))
  .map((name) => basename(name, ".txt"));
assert.notDeepEqual(RELEASES, []);

/** @type {Service} */
let service;
before(async () => {
  service = await Service.start();
});
after(() => service?.stop());

/** Replaces the version hash in a path with a placeholder, because a release serves its files under any hash.
 * @param {string} path */
const withoutHash = (path) => path.replace(/^\/web\/v-\w+\//, "/web/v-HASH/");

for (const release of RELEASES) {
  const releasedPaths = readFileSync(new URL(`${release}.txt`, URL_LISTS_FOLDER), "utf8")
    .trim()
    .split("\n");

  test(`this build serves every URL that the pages of ${release} request`, async () => {
    const missing = [];
    for (const path of releasedPaths) {
      const response = await fetch(service.base + path);
      await response.arrayBuffer();
      if (!response.ok) missing.push(path);
    }
    assert.deepEqual(missing, [], "a renamed file needs `@served-as`; see src/pages/urls.rs");
  });

  test(`the pages of this build request only URLs that ${release} serves`, async () => {
    const served = new Set(releasedPaths.map(withoutHash));
    const requested = await pageUrls(service.base);
    assert.deepEqual(
      requested.filter((path) => !served.has(withoutHash(path))),
      [],
    );
  });
}
