// @ts-check
// During a rolling release, a page from either release may load any of its files from the other.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { Service } from "../support/index.mjs";
import { sharedUrls } from "./page-urls.mjs";

/** What the previous release's pages request, as recorded by page-urls.mjs. */
const RELEASED_URLS = readFileSync(new URL("f6213c77.txt", import.meta.url), "utf8")
  .trim()
  .split("\n");
const REMEDY = 'see "Adding or moving a file" in CONTRIBUTING.md';

const service = await Service.start();
after(() => service.stop());

/** A release serves its files under any version. @param {string} path */
const unversioned = (path) => path.replace(/^\/web\/v-\w+\//, "/web/");

test("this build serves every URL that the previous release's pages request", async () => {
  const missing = [];
  for (const path of RELEASED_URLS) {
    const response = await fetch(service.base + path, { method: "HEAD" });
    if (!response.ok) missing.push(path);
  }

  assert.deepEqual(missing, [], REMEDY);
});

test("the pages of this build need only URLs that the previous release serves", async () => {
  const served = new Set(RELEASED_URLS.map(unversioned));
  const requested = (await sharedUrls(service.base)).map(unversioned);

  assert.deepEqual(
    requested.filter((path) => !served.has(path)),
    [],
    REMEDY,
  );
});
