// @ts-check
// ESLint checks the sources for syntax that the manual's oldest browser lacks. The minifier must not introduce any.

import assert from "node:assert/strict";
import { test } from "node:test";
import { parse } from "acorn";
import { pageUrls } from "../releases/page-urls.mjs";
import { Service } from "../support/index.mjs";

test("every script of the pages is ECMAScript 2022, without the static blocks that Safari 15.4 lacks", async (t) => {
  const service = await Service.start();
  t.after(() => service.stop());
  const scripts = (await pageUrls(service.base)).filter((url) => url.endsWith(".js"));
  assert.ok(scripts.some((url) => url.includes("/parts/seats.")));

  for (const url of scripts) {
    const tree = parse(await (await fetch(service.base + url)).text(), { ecmaVersion: 2022, sourceType: "module" });
    assert.ok(!JSON.stringify(tree).includes('"type":"StaticBlock"'), url);
  }
});
