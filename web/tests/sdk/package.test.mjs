// @ts-check
// Tests what a frontend developer gets: the package, its size, the example's length and the guide.

import assert from "node:assert/strict";
import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { EXAMPLE, ROOT, buildExample, publishRepository, run } from "./frontend-fixtures.mjs";

const MAX_PROTOCOL_LINES = 29;

const project = await buildExample(await publishRepository());
const sources = new Map(
  readdirSync(join(EXAMPLE, "src")).map((name) => [name, readFileSync(join(EXAMPLE, "src", name), "utf8")]),
);

/** The gzipped size of a production bundle that uses these exports of the SDK. @param {string} names */
async function bundledBytes(names) {
  const script = `import { ${names} } from "usher-client/browser"; globalThis.sdk = [${names}];`;
  writeFileSync(join(project, "index.html"), `<script type="module">${script}</script>`);
  // Vite adds this polyfill to every app, so it is not part of the SDK's size.
  writeFileSync(join(project, "vite.config.js"), "export default { build: { modulePreload: { polyfill: false } } };");
  await run(project, "node_modules/.bin/vite", ["build"]);
  const assets = join(project, "dist/assets");
  return readdirSync(assets).reduce((sum, name) => sum + gzipSync(readFileSync(join(assets, name))).length, 0);
}

test("installed from a git URL, every entry point can be imported", async () => {
  const script = `for (const entry of ["", "/browser", "/server"]) await import("usher-client" + entry);`;
  await run(project, process.execPath, ["--input-type=module", "--eval", script]);
});

test("a bundle that uses only the queue store leaves out the seats store", async (t) => {
  const [whole, queueOnly] = [await bundledBytes("createQueue, createSeats"), await bundledBytes("createQueue")];
  t.diagnostic(`queue and seats: ${whole} bytes; queue only: ${queueOnly} bytes`);
  assert.ok(queueOnly < whole * 0.75, `the queue store alone has ${queueOnly} of ${whole} bytes`);
});

test("the example integrates usher in under 30 lines, counting usher.ts and every line that uses a store", (t) => {
  const lines = [...sources].flatMap(([name, source]) =>
    source
      .split("\n")
      .filter((line) => !/^\s*(\/\/|\/\*|import |$)/.test(line))
      .filter((line) => name === "usher.ts" || /\b(queue|seats)\.(?!map)\w|use(Queue|Seats)\(|\bpay\(/.test(line)),
  );
  t.diagnostic(`${lines.length} lines`);
  assert.ok(lines.length <= MAX_PROTOCOL_LINES, lines.join("\n"));
  assert.doesNotMatch([...sources.values()].join(), /fetch\(|EventSource|localStorage/);
});

test("every TypeScript block of the guide is an excerpt of the example", () => {
  const unindented = (/** @type {string} */ code) => code.replace(/^ +/gm, "");
  const blocks = [...readFileSync(join(ROOT, "docs/start/frontend.md"), "utf8").matchAll(/^```tsx?\n(.*?)^```/gms)];
  assert.notEqual(blocks.length, 0);
  const example = unindented([...sources.values()].join());
  for (const [, code] of blocks) assert.ok(example.includes(unindented(code)), code);
});
