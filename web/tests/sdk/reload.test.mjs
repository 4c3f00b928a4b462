// @ts-check
// What the SDK keeps across a reload of a real browser tab.

import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { DESKTOP, closeContexts, newContext, startBrowserAndService } from "../support/index.mjs";
import { ROOT } from "./frontend-fixtures.mjs";

const { service, browser } = await startBrowserAndService();

/** An app that shows the queue's phase. @param {string} opening */
const appHtml = (opening) => `<body><script type="module">
  import { createQueue } from "/sources/client/browser.js";
  window.queue = createQueue({ baseUrl: "", opening: "${opening}", retryForMs: 0 });
  queue.subscribe(({ phase }) => (document.body.dataset.phase = phase));
</script>`;

test("a reload during Ben's sign-in does not bring Ann's place back", async () => {
  const opening = await service.schedule({ opensInS: 600, policy: { join: "claim" } });
  const context = await newContext(browser, DESKTOP);
  /** @type {import("playwright-core").Page} */
  const page = await context.newPage();
  await page.route("**/app", (route) => route.fulfill({ contentType: "text/html", body: appHtml(opening) }));
  await page.route("**/sources/**", (route) =>
    route.fulfill({ path: join(ROOT, route.request().url().split("/sources/")[1]) }),
  );
  const phase = () => page.getAttribute("[data-phase]:not([data-phase=loading])", "data-phase");

  await page.goto(`${service.base}/app`);
  await page.evaluate(`queue.join({ claim: "${service.frontend.claim("ann")}" })`);
  await page.reload();
  assert.equal(await phase(), "lobby");

  await page.route("**/details", () => {});
  await page.evaluate(`void queue.signIn({ claim: "${service.frontend.claim("ben")}" }).catch(() => {})`);
  await page.reload();
  assert.equal(await phase(), "outside");
  await closeContexts(context);
});
