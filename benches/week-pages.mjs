// @ts-check
// The browser's part of week.py: seconds until an opening's showing picker and console are usable, as JSON.
//
//     USHER_AUTH__OPERATOR_KEY=... node benches/week-pages.mjs URL OPENING

import { signIn } from "../web/tests/console.mjs";
import { DESKTOP, PHONE, done, launch, open, visitor } from "../web/tests/service.mjs";

const [base, opening] = process.argv.slice(2);
const browser = await launch();
const [phone, desktop] = [await visitor(browser, PHONE), await visitor(browser, DESKTOP)];

/** @param {() => Promise<unknown>} work */
async function seconds(work) {
  const start = performance.now();
  await work();
  return (performance.now() - start) / 1_000;
}

const picker = await seconds(async () => {
  const page = await open(phone, `${base}/openings/${opening}`);
  await page.click("#showing:enabled");
  await page.waitForSelector("#picker-times .seats-left:not(:empty)");
});
const page = await open(desktop, `${base}/console?opening=${opening}`);
const staff = await seconds(async () => {
  await signIn(page, process.env.USHER_AUTH__OPERATOR_KEY);
  await page.waitForSelector("#tonight [data-showing] svg");
});
await done(phone, desktop);
await browser.close();
console.log(JSON.stringify({ "Page load until the picker shows seats left": picker, "Sign-in until the console shows halls": staff }));
