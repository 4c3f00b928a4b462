// @ts-check
// Tests what the pages say when a proxy serves them under a path, where their own files cannot load.

import assert from "node:assert/strict";
import { test } from "node:test";
import { PHONE, forward, listen, newContext, startBrowserAndService } from "../support/index.mjs";

const { service, browser } = await startBrowserAndService();

test("under a path, every page says that usher needs its own hostname, and does not blame the browser", async (t) => {
  const proxy = await listen(({ url = "" }, response) => {
    if (url.startsWith("/tickets/")) forward(response, service.base + url.slice("/tickets".length));
    else response.writeHead(404).end();
  });
  const context = await newContext(browser, PHONE);
  t.after(async () => {
    await context.close();
    proxy.close();
  });
  const page = await context.newPage();
  for (const path of ["/", "/console", `/openings/${await service.schedule()}`]) {
    await page.goto(`${proxy.base}/tickets${path}`);
    assert.match(await page.innerText("body"), /usher needs its own hostname/, path);
    assert.doesNotMatch(await page.innerText("body"), /too old/, path);
    await page.goto(service.base + path);
    assert.doesNotMatch(await page.innerText("body"), /own hostname/, path);
  }
});
