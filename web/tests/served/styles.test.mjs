// @ts-check
// The build compacts style sheets without a parser. These tests parse what usher serves, and compare it with the sources.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { posix } from "node:path";
import { after, before, test } from "node:test";
import { parse } from "postcss";
import { Service } from "../support/index.mjs";

const WEB = new URL("../../", import.meta.url);
const SOURCES = readdirSync(WEB, { withFileTypes: true })
  .filter((folder) => folder.isDirectory() && folder.name !== "tests")
  .flatMap(({ name: folder }) =>
    readdirSync(new URL(folder, WEB), { recursive: true, encoding: "utf8" })
      .filter((file) => file.endsWith(".css"))
      .map((file) => {
        const text = readFileSync(new URL(`${folder}/${file}`, WEB), "utf8");
        const name = text.match(/@served-as (\S+)/)?.[1] ?? posix.basename(file);
        return { url: `/web/${folder}/${name}`, text };
      }),
  );

/** @type {Service} */
let service;
before(async () => {
  service = await Service.start();
});
after(() => service?.stop());

/** Outside strings, reduces whitespace to one space, and to none after a comma or a colon. @param {string} [text] */
const normalized = (text) =>
  text?.replace(/("(?:\\.|[^"])*"|'(?:\\.|[^'])*')|([,:])\s*|\s+/g, (_, string, mark) => string ?? mark ?? " ");

/** A style sheet's tree without comments. @param {any} node @returns {object} */
function styleTree({ type, name, params, selector, prop, value, important, nodes }) {
  const texts = [name, params, selector, prop, value].map(normalized);
  const children = nodes?.filter((/** @type {any} */ child) => child.type !== "comment").map(styleTree);
  return { type, texts, important, children };
}

for (const { url, text } of SOURCES) {
  test(`${url} has the same rules as its source`, async () => {
    const served = await (await fetch(service.base + url)).text();
    assert.deepEqual(styleTree(parse(served)), styleTree(parse(text)));
  });
}
