// @ts-check
// Checks that the console's texts are in its message catalogues, and that the catalogues are complete.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { parsers } from "prettier/plugins/acorn";
import { en as problems } from "../../console/localization/messages/problems.en.js";
import { en as ruleNames } from "../../console/rules/messages/rule-names.en.js";
import { allRules } from "../../console/rules/rule-meanings.js";

const CONSOLE_FOLDER = new URL("../../console/", import.meta.url);
const HANGUL = /\p{Script=Hangul}/u;

/** A syntax tree's nodes. @param {any} node @returns {any[]} */
const descendants = (node) =>
  node && typeof node === "object" ? [...(node.type ? [node] : []), ...Object.values(node).flatMap(descendants)] : [];

const modules = await Promise.all(
  readdirSync(CONSOLE_FOLDER, { recursive: true, encoding: "utf8" })
    .filter((path) => path.endsWith(".js"))
    .map(async (path) => {
      const url = new URL(path, CONSOLE_FOLDER);
      const nodes = descendants(await parsers.acorn.parse(readFileSync(url, "utf8"), /** @type {any} */ ({})));
      return { path, url, nodes };
    }),
);

const catalogues = await Promise.all(
  modules
    .filter(({ path }) => path.endsWith(".en.js"))
    .map(async ({ path, url }) => {
      const stem = url.href.replace(/\.en\.js$/, "");
      return { path, stem, en: (await import(`${stem}.en.js`)).en, ko: (await import(`${stem}.ko.js`)).ko };
    }),
);
assert.notDeepEqual(catalogues, []);

/** The text of the string and template literals among `nodes`. @param {any[]} nodes @returns {string[]} */
const literalTexts = (nodes) =>
  nodes
    .map((node) => (node.type === "TemplateElement" ? node.value.cooked : node.type === "Literal" && node.value))
    .filter((text) => typeof text === "string");

/** A catalogue's messages by path, including those in tables. @param {object} table @returns {[string, unknown][]} */
const flatten = (table, prefix = "") =>
  Object.entries(table).flatMap(([key, value]) =>
    typeof value === "object" ? flatten(value, `${prefix}${key}.`) : [[prefix + key, value]],
  );

/** Returns the catalogue keys that a module reads. If the module computes a key at run time, every string literal and
 * property name in its folder counts as read.
 * @param {(typeof modules)[number]} module @param {string} stem @returns {string[]} */
function keysRead({ url, nodes }, stem) {
  const bindings = nodes
    .filter(
      ({ type, source }) => type === "ImportDeclaration" && new URL(source.value, url).href.startsWith(`${stem}.`),
    )
    .flatMap(({ specifiers }) => specifiers.map((/** @type {any} */ { local }) => local.name));
  const reads = nodes.filter(({ type, object }) => type === "MemberExpression" && bindings.includes(object.name));
  const keys = reads.filter(({ computed }) => !computed).map(({ property }) => property.name);
  if (!reads.some(({ computed }) => computed)) return keys;
  const folder = (/** @type {URL} */ file) => new URL(".", file).href;
  const nearby = modules.flatMap((other) => (folder(other.url) === folder(url) ? other.nodes : []));
  return [...keys, ...literalTexts(nearby), ...nearby.map(({ key }) => key?.name)];
}

test("Korean text appears only in Korean catalogues", () => {
  const found = modules
    .filter(({ path }) => !path.endsWith(".ko.js"))
    .flatMap(({ path, nodes }) => literalTexts(nodes).flatMap((text) => (HANGUL.test(text) ? `${path}: ${text}` : [])));
  assert.deepEqual(found, []);
});

test("no module passes a pair of translations inline", () => {
  const isInlinePair = (/** @type {any} */ node) =>
    node.type === "CallExpression" &&
    node.callee.name === "localize" &&
    literalTexts(descendants(node.arguments)).length > 0;
  const found = modules.filter(
    ({ path, nodes }) => path !== "localization/localization.js" && nodes.some(isInlinePair),
  );
  assert.deepEqual(
    found.map(({ path }) => path),
    [],
  );
});

test("every message exists in both languages, and the Korean one is translated", () => {
  for (const { path, en, ko } of catalogues) {
    assert.deepEqual(Object.keys(ko).sort(), Object.keys(en).sort(), path);
    const korean = new Map(flatten(ko));
    for (const [key, english] of flatten(en)) {
      const message = korean.get(key);
      assert.equal(typeof message, typeof english, `${path}: ${key}`);
      if (typeof message === "string" && /[a-z]{3}/.test(message)) assert.match(message, HANGUL, `${path}: ${key}`);
    }
  }
});

test("every message is used", () => {
  const unused = catalogues.flatMap(({ path, stem, en }) => {
    const used = new Set(modules.flatMap((module) => keysRead(module, stem)));
    return Object.keys(en).flatMap((key) => (used.has(key) ? [] : `${path}: ${key}`));
  });
  assert.deepEqual(unused, []);
});

test("no message contains the raw name of a field or setting", () => {
  const found = modules
    .filter(({ path }) => /\.(en|ko)\.js$/.test(path))
    .flatMap(({ path, nodes }) => {
      const keys = new Set(nodes.map(({ key }) => key));
      const texts = literalTexts(nodes.filter((node) => !keys.has(node)));
      return texts.flatMap((text) => (/[a-z]_[a-z]|USHER_/.test(text) ? `${path}: ${text}` : []));
    });
  assert.deepEqual(found, []);
});

test("every problem type of the API has a message", () => {
  const source = readFileSync(new URL("../../../crates/http/src/problem/catalog.rs", import.meta.url), "utf8");
  const types = [...source.matchAll(/^ {4}\w+ = [A-Z_]+\s+"([a-z-]+)"/gm)].map(([, type]) => type);
  assert.deepEqual(Object.keys(problems.types).sort(), types.sort());
});

test("every policy rule has a name", () => {
  assert.deepEqual(Object.keys(ruleNames.names).sort(), [...allRules().map(({ name }) => name), "phases"].sort());
});
