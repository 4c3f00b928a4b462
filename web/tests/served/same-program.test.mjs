// @ts-check
// The build strips and bundles the files in web/ line by line. These tests parse what usher serves, and compare its
// syntax trees with those of the sources.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { posix } from "node:path";
import { after, before, test } from "node:test";
import { parse as parseScript } from "acorn";
import { parse as parseStyles } from "postcss";
import { Service } from "../support/index.mjs";

const WEB = new URL("../../", import.meta.url);
/** Every script and style sheet, with its path in the repository and the URL at which it is served. */
const SOURCES = readdirSync(WEB, { withFileTypes: true })
  .filter((folder) => folder.isDirectory() && folder.name !== "tests")
  .flatMap(({ name: folder }) =>
    readdirSync(new URL(folder, WEB), { recursive: true, encoding: "utf8" })
      .filter((file) => /\.(js|css)$/.test(file))
      .map((file) => {
        const text = readFileSync(new URL(`${folder}/${file}`, WEB), "utf8");
        const name = text.match(/@served-as (\S+)/)?.[1] ?? posix.basename(file);
        return { path: `/web/${folder}/${file}`, url: `/web/${folder}/${name}`, text };
      }),
  );
/** The console's other modules are served only inside its bundle. */
const SERVED_SCRIPT_PATTERN = /^\/web\/(?!console\/).*\.js$|\/console\/(console|door-worker|reload)\.js$/;

/** @type {Service} */
let service;
before(async () => {
  service = await Service.start();
});
after(() => service?.stop());

/** @param {string} url */
async function download(url) {
  const response = await fetch(service.base + url, { headers: { "accept-encoding": "br" } });
  assert.equal(response.status, 200, url);
  return response.text();
}

/** A module's statements without their positions, and with `resolve` applied to each string that may be a path.
 * @param {string} text @param {(path: string) => string} resolve @returns {any[]} */
function statementsOf(text, resolve = (path) => path) {
  const { body } = parseScript(text, { ecmaVersion: "latest", sourceType: "module" });
  const json = JSON.stringify(body, (key, node) => {
    if (["start", "end", "shorthand"].includes(key)) return undefined;
    if (node?.type !== "Literal") return node;
    return /^"(\.\.?|\/web)\//.test(node.raw) ? { path: resolve(node.value) } : { raw: node.raw };
  });
  return JSON.parse(json);
}

/** The source of the module at `url`, with source paths replaced by URLs. @param {string} url */
function sourceStatements(url) {
  const source = SOURCES.find((file) => file.url === url);
  assert.ok(source, `${url} must have a source`);
  return statementsOf(source.text, (reference) => {
    const path = posix.resolve(posix.dirname(source.path), reference);
    return SOURCES.find((file) => file.path === path)?.url ?? path;
  });
}

/** The expression that holds a module's exports in a bundle. It is added last, unless `blocks` has it.
 * @param {string} url @param {Map<string, object>} blocks */
const exportsOf = (url, blocks) => `$modules[${[...blocks.keys(), url].indexOf(url)}]`;

/** Renames the private class members in a module's block by their first occurrence, because bundles shorten them.
 * @param {object} block */
function withNumberedPrivateNames(block) {
  const numbers = new Map();
  const json = JSON.stringify(block, (_, node) => {
    if (node?.type !== "PrivateIdentifier") return node;
    if (!numbers.has(node.name)) numbers.set(node.name, numbers.size);
    return { privateName: numbers.get(node.name) };
  });
  return JSON.parse(json);
}

/** The declaration that replaces an import in a bundle. @param {any} statement @param {Map<string, object>} blocks */
function bundledImport({ specifiers, source }, blocks) {
  const bindings = specifiers.map(
    (/** @type {any} */ { imported, local }) => `${imported?.name ?? "default"}: ${local.name}`,
  );
  const pattern = specifiers[0].type === "ImportNamespaceSpecifier" ? specifiers[0].local.name : `{ ${bindings} }`;
  return statementsOf(`const ${pattern} = ${exportsOf(source.path, blocks)};`);
}

/** Adds the block of the module at `url` after those of its imports, and returns the names that it exports.
 * @param {string} url @param {Map<string, object>} blocks */
function addModule(url, blocks) {
  const body = [];
  const names = [];
  for (const statement of sourceStatements(url)) {
    const { type, declaration, specifiers, source } = statement;
    if (type === "ImportDeclaration") {
      if (!blocks.has(source.path)) addModule(source.path, blocks);
      body.push(...bundledImport(statement, blocks));
    } else if (type === "ExportDefaultDeclaration") {
      const [constant] = statementsOf("const $default = null;");
      constant.declarations[0].init = declaration;
      body.push(constant);
      names.push("default");
    } else if (type !== "ExportNamedDeclaration") {
      body.push(statement);
    } else if (declaration) {
      body.push(declaration);
      for (const { id } of declaration.declarations ?? [declaration]) names.push(id.name);
    } else {
      for (const { exported } of specifiers) names.push(exported.name);
    }
  }
  const properties = names.map((name) => (name === "default" ? "default: $default" : name));
  body.push(...statementsOf(`${exportsOf(url, blocks)} = { ${properties} };`));
  blocks.set(url, { type: "BlockStatement", body });
  return names;
}

/** The bundle that src/pages/bundle.rs describes, built from syntax trees instead of lines. @param {string} entry */
function bundleStatements(entry) {
  const blocks = new Map();
  const names = addModule(entry, blocks);
  const footer = `const { ${names.map((name) => `${name}: $${name}`)} } = ${exportsOf(entry, blocks)};
    export { ${names.map((name) => `$${name} as ${name}`)} };`;
  return [...statementsOf("const $modules = [];"), ...blocks.values(), ...statementsOf(footer)];
}

/** Compares one statement at a time, so that a failure prints that statement instead of a whole bundle.
 * @param {any[]} actual @param {any[]} expected */
function assertSameStatements(actual, expected) {
  for (const [index, statement] of expected.entries()) {
    const areBlocks = statement.type === "BlockStatement" && actual[index]?.type === statement.type;
    if (areBlocks) assertSameStatements(actual[index].body, statement.body);
    else assert.deepEqual(actual[index], statement);
  }
  assert.equal(actual.length, expected.length);
}

/** A style sheet's tree without comments. Selectors and values may span lines, which a CSS string cannot unless the
 * line break is escaped. @param {any} node @returns {object} */
function styleTree({ type, name, params, selector, prop, value, important, nodes }) {
  const texts = [name, params, selector, prop, value].map((text) => text?.replace(/(?<!\\)\n\s*/g, "\n"));
  const children = nodes?.filter((/** @type {any} */ child) => child.type !== "comment").map(styleTree);
  return { type, texts, important, children };
}

for (const { url } of SOURCES.filter((file) => SERVED_SCRIPT_PATTERN.test(file.url))) {
  test(`${url} is the same program as its source`, async () => {
    // An entry script is bundled if its URL has a version.
    for (const text of new Set([await download(url), await download(url.replace("/web/", "/web/v-any/"))])) {
      const served = statementsOf(text, (reference) => posix.resolve(posix.dirname(url), reference));
      if (!text.startsWith("const $modules")) assertSameStatements(served, sourceStatements(url));
      else
        assertSameStatements(served.map(withNumberedPrivateNames), bundleStatements(url).map(withNumberedPrivateNames));
    }
  });
}

for (const { url, text } of SOURCES.filter((file) => file.url.endsWith(".css"))) {
  test(`${url} has the same rules as its source`, async () => {
    assert.deepEqual(styleTree(parseStyles(await download(url))), styleTree(parseStyles(text)));
  });
}
