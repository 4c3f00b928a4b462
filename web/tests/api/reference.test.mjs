// Tests the API reference at /docs in a browser.

import assert from "node:assert/strict";
import { test } from "node:test";
import { DESKTOP, PHONE, closeContexts, newContext, startBrowserAndService } from "../support/index.mjs";

const { browser, service } = await startBrowserAndService();

/** Opens the reference, and collects its errors and its requests to other origins. */
async function openReference(device) {
  const context = await newContext(browser, device);
  const page = await context.newPage();
  const complaints = [];
  page.on("console", (message) => message.type() === "error" && complaints.push(message.text()));
  page.on("request", (request) => request.url().startsWith(service.base) || complaints.push(request.url()));
  const response = await page.goto(`${service.base}/docs`);
  assert.match(
    response.headers()["content-security-policy"],
    /default-src 'none'; script-src 'self'; style-src 'self'/,
  );
  return { context, page, complaints };
}

async function screenshot(locator, name) {
  if (process.env.SCREENSHOTS) await locator.screenshot({ path: `${process.env.SCREENSHOTS}/${name}.png` });
}

for (const [name, device] of Object.entries({ desktop: DESKTOP, phone: PHONE })) {
  test(`on a ${name}, the reference shows fields, examples and errors with no cross-origin request`, async () => {
    const { context, page, complaints } = await openReference(device);
    const hold = page.locator("#operations-Booking_frontends-hold");
    await hold.waitFor();
    await screenshot(page, `reference-${name}`);

    await hold.locator(".opblock-summary-control").click();
    const request = hold.locator(".opblock-section-request-body");
    await request.getByText('"G7"').waitFor();
    await hold.locator('[data-code="201"]').getByText('"expires_at"').waitFor();
    await request.getByRole("tab", { name: "Schema" }).click();
    await request.getByText("ticket_types", { exact: true }).first().waitFor();
    const conflict = hold.locator('[data-code="409"]');
    await conflict.locator(".examples-select-element").selectOption("seats-taken");
    await conflict.getByText('"urn:usher:problem:seats-taken"').waitFor();
    await conflict.getByText("or let the visitor choose again").waitFor();
    await screenshot(hold, `reference-hold-${name}`);

    const api = await (await fetch(`${service.base}/openapi.json`)).json();
    assert.equal(await page.locator("#problem-types tbody tr").count(), api["x-problem-types"].length);
    await page.getByRole("link", { name: "Problem types" }).click();
    await screenshot(page, `reference-problems-${name}`);
    assert.match(await page.locator("#schema-HoldAnswer + p + table").innerText(), /Known values: live, released/);

    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), "the page is too wide");
    assert.deepEqual(complaints, []);
    await closeContexts(context);
  });
}

test("the reference lists each operation once, starts with a purchase, and links to shared operations", async () => {
  const { context, page } = await openReference(DESKTOP);
  await page.waitForSelector(".opblock");
  const api = await (await fetch(`${service.base}/openapi.json`)).json();
  const ids = await page.locator(".opblock").evaluateAll((all) => all.map(({ id }) => id.split("-").at(-1)));
  const described = Object.values({ ...api.paths, ...api.webhooks }).flatMap((methods) => Object.values(methods));
  assert.deepEqual(ids.toSorted(), described.map(({ operationId }) => operationId).toSorted());
  assert.equal(
    ids.slice(0, 12).join(" "),
    "status join ticket presence enter showings plan seats hold start confirm code",
  );

  await page.click('#operations-tag-Sales_channels a[href$="-confirm"]');
  await page.waitForSelector("#operations-Booking_frontends-confirm:target");
  await screenshot(page.locator("#operations-tag-Sales_channels"), "reference-channels");
  await closeContexts(context);
});
