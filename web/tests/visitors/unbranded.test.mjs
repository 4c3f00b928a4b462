// @ts-check
// The start page of an installation that names no organiser.

import { test } from "node:test";
import {
  DESKTOP,
  assertAccessible,
  newContext,
  openPage,
  startBrowserAndService,
  waitForText,
} from "../support/index.mjs";

const { service, browser } = await startBrowserAndService();

test("without an organiser or an onsale, only one landmark is named Showtimes", async () => {
  const page = await openPage(await newContext(browser, DESKTOP), service.base);
  await waitForText(page, "#none", "Nothing is on sale now.");

  await assertAccessible(page, "start-unbranded");
});
