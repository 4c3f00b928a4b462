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
/** Every file, with its path in the repository and the URL at which it is served. */
const SOURCES = readdirSync(WEB, { withFileTypes: true })
  .filter((folder) => folder.isDirectory() && folder.name !== "tests")
  .flatMap(({ name: folder }) =>
    readdirSync(new URL(folder, WEB), { recursive: true, encoding: "utf8" })
      .filter((file) => /\.(js|css|html|svg)$/.test(file))
      .map((file) => {
        const text = readFileSync(new URL(`${folder}/${file}`, WEB), "utf8");
        const name = text.match(/@served-as (\S+)/)?.[1] ?? posix.basename(file);
        return { path: `/web/${folder}/${file}`, url: `/web/${folder}/${name}`, text };
      }),
  );
/** The URL of every file, in the order of their indexes in a bundle: by name, with the console's last. */
const INDEXED_URLS = SOURCES.map(({ url }) => url)
  .sort()
  .sort((a, b) => Number(a.startsWith("/web/console/")) - Number(b.startsWith("/web/console/")));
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

/** The expression that holds a module's exports in a bundle. @param {string} url */
const exportsOf = (url) => `$modules[${INDEXED_URLS.indexOf(url)}]`;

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

/** The declaration that replaces an import in a bundle. @param {any} statement */
function bundledImport({ specifiers, source }) {
  const bindings = specifiers.map(
    (/** @type {any} */ { imported, local }) => `${imported?.name ?? "default"}: ${local.name}`,
  );
  const pattern = specifiers[0].type === "ImportNamespaceSpecifier" ? specifiers[0].local.name : `{ ${bindings} }`;
  return statementsOf(`const ${pattern} = ${exportsOf(source.path)};`);
}

/** The block that src/pages/module.rs describes, built from a syntax tree instead of lines. @param {string} url */
function blockOf(url) {
  const body = [];
  const names = [];
  for (const statement of sourceStatements(url)) {
    const { type, declaration, specifiers } = statement;
    if (type === "ImportDeclaration") {
      body.push(...bundledImport(statement));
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
  body.push(...statementsOf(`${exportsOf(url)} = { ${properties} };`));
  return JSON.parse(JSON.stringify({ type: "BlockStatement", body }), (_, node) =>
    node?.type === "ImportExpression" && node.source.path
      ? statementsOf(`$modules.load(${INDEXED_URLS.indexOf(node.source.path)})`)[0].expression
      : node,
  );
}

/** Compares each block among `statements` with its module, and returns the modules' URLs. @param {any[]} statements */
function assertSameModules(statements) {
  return statements
    .filter(({ type }) => type === "BlockStatement")
    .map((block) => {
      const url = INDEXED_URLS[block.body.at(-1).expression.left.property.raw];
      assertSameStatements([withNumberedPrivateNames(block)], [withNumberedPrivateNames(blockOf(url))]);
      return url;
    });
}

/** @param {string} url @param {string} text */
const servedStatements = (url, text) => statementsOf(text, (reference) => posix.resolve(posix.dirname(url), reference));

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
      const served = servedStatements(url, text);
      if (text.startsWith("const $modules")) assert.equal(assertSameModules(served).at(-1), url);
      else assertSameStatements(served, sourceStatements(url));
    }
  });
}

for (const entry of ["waiting-room/waiting-room.js", "openings/openings.js"]) {
  test(`the parts of ${entry} are the same programs as their sources, and repeat no module`, async () => {
    const script = await download(`/web/v-any/${entry}`);
    const modules = assertSameModules(servedStatements(`/web/${entry}`, script));
    const parts = new Set(script.match(/[\w.-]+\.[0-9a-f]{8}\.js/g));
    assert.notEqual(parts.size, 0);

    for (const url of [...parts].map((name) => `/web/parts/${name}`)) {
      const [{ declaration }] = servedStatements(url, await download(url));
      modules.push(...assertSameModules(declaration.body.body));
    }
    assert.deepEqual(modules, [...new Set(modules)]);
  });
}

for (const { url, text } of SOURCES.filter((file) => file.url.endsWith(".css"))) {
  test(`${url} has the same rules as its source`, async () => {
    assert.deepEqual(styleTree(parseStyles(await download(url))), styleTree(parseStyles(text)));
  });
}
