// @ts-check
// During a rolling release, a page from either release may load any of its files from the other.
// Each COMMIT.txt in this folder lists the URLs and names that the pages of that release import (see page-urls.mjs).

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { basename } from "node:path";
import { after, before, test } from "node:test";
import { Service } from "../support/index.mjs";
import { pageUrls, statementsOf } from "./page-urls.mjs";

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

/** The path of a line, without its version, because a release serves its files under any version.
 * @param {string} line */
const unversionedPath = (line) => line.split(" ")[0].replace(/^\/web\/v-\w+\//, "/web/");

/** @param {string} text */
const exportedNames = async (text) =>
  (await statementsOf(text))
    .filter(({ type }) => type === "ExportNamedDeclaration")
    .flatMap(({ specifiers, declaration }) => [
      ...specifiers.map((/** @type {any} */ { exported }) => exported),
      ...(declaration?.declarations ?? [declaration ?? {}]).flatMap(
        (/** @type {any} */ { id }) => id?.properties?.map((/** @type {any} */ { value }) => value) ?? id ?? [],
      ),
    ])
    .map(({ name }) => name);

for (const release of RELEASES) {
  const lines = readFileSync(new URL(`${release}.txt`, URL_LISTS_FOLDER), "utf8")
    .trim()
    .split("\n");

  test(`this build serves every URL that the pages of ${release} request, with the names that they import`, async () => {
    const missing = [];
    for (const [path, ...names] of lines.map((line) => line.split(" "))) {
      const response = await fetch(service.base + path);
      const text = await response.text();
      if (!response.ok) missing.push(path);
      else if (names.length > 0) {
        const exported = await exportedNames(text);
        missing.push(...names.filter((name) => !exported.includes(name)).map((name) => `${name} in ${path}`));
      }
    }
    assert.deepEqual(missing, [], 'see "Adding or moving a file" in CONTRIBUTING.md');
  });

  test(`the pages of this build need only URLs that ${release} serves`, async () => {
    const served = new Set(lines.map(unversionedPath));
    const requested = (await pageUrls(service.base)).map(unversionedPath);
    assert.deepEqual(
      // Only a page's own release has its parts: see served/parts.test.mjs.
      requested.filter((path) => !served.has(path) && !path.startsWith("/web/parts/")),
      [],
    );
  });
}
