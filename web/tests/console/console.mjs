// What staff do in the console, and visitors beside it, in the tests of its screens.

import { createHash, randomBytes, randomUUID } from "node:crypto";
import { twoHalls } from "../halls.mjs";
import { KEY, MERCHANT_KEY, looksWell, open } from "../service.mjs";

const PATIENCE_MS = 60_000;

export async function signIn(page, key) {
  await page.fill("#key", key);
  await page.press("#key", "Enter");
}

/** The console at the address that `asked` makes, once it shows a screen. */
export async function signedIn(context, service, asked = {}, key = KEY) {
  const page = await open(context, `${service.base}/console?${new URLSearchParams(asked)}`);
  page.setDefaultTimeout(PATIENCE_MS);
  await signIn(page, key);
  await page.waitForSelector("main > section > *", { state: "attached" });
  return page;
}

export async function goTo(page, screen) {
  if (screen === "new-opening") await page.click("#opening-menu summary");
  await page.click(screen === "new-opening" ? "#openings [href*=new-opening]" : `#screens [data-screen=${screen}]`);
  await page.waitForSelector(`#${screen} > *`, { state: "attached" });
}

/** Waits until something has this text, or one that matches. */
export async function says(page, selector, text) {
  await page.locator(selector, { hasText: text }).first().waitFor({ state: "attached" }).catch(async (cause) => {
    const said = await page.locator(selector).or(page.locator(".notices")).allTextContents();
    throw new Error(`${selector} does not say ${text}, but: ${said.join(" | ")}`, { cause });
  });
}

/** Answers the open question with yes, and types the number that it asks for. */
export async function agree(page) {
  await page.waitForSelector("dialog[open]");
  for (const proof of await page.locator("dialog[open] [data-sure]").all()) await proof.fill(await proof.getAttribute("data-sure"));
  await page.click("dialog[open] [value=yes]");
}

/** `looksWell` with nothing under the bars at top and bottom: what they cover would depend on
 * how long a history happens to be. */
export async function looksWhole(page, name, { width } = page.viewportSize()) {
  const before = page.viewportSize();
  await page.setViewportSize({ width, height: 4_000 });
  await looksWell(page, name);
  await page.setViewportSize(before);
}

/** What an operator reads of an opening, once it `fits`. */
export async function known(service, opening, path = "", fits = () => true) {
  for (const until = Date.now() + PATIENCE_MS; ;) {
    const answer = await fetch(`${service.base}/v1/openings/${opening}${path}`, { headers: { authorization: `Bearer ${KEY}` } });
    const document = await answer.json();
    if (answer.ok && fits(document)) return document;
    if (Date.now() > until) throw new Error(`${path} stays ${JSON.stringify(document)}`);
    await new Promise((done) => setTimeout(done, 50));
  }
}

/** Somebody who joins, and what they do then. */
export async function joins(service, opening) {
  const secret = randomBytes(32);
  const ticket = createHash("sha256").update(secret).digest("hex");
  const asks = (method, path, body) => service.operate(method, `${opening}/${path}`, body, secret.toString("base64url"));
  await asks("PUT", `tickets/${ticket}`);
  return { ticket, asks };
}

/** Somebody who waits for their turn and holds seats. */
export async function holds(service, opening, seats, { showing = "evening", types } = {}) {
  const { ticket, asks } = await joins(service, opening);
  await known(service, opening, `/tickets/${ticket}`, ({ state }) => state === "admitted");
  const hold = randomUUID();
  await asks("PUT", `tickets/${ticket}/entry`);
  await asks("PUT", `holds/${hold}`, { showing, seats, ticket_types: types });
  return { ticket, asks, hold };
}

/** Somebody who also books them: by themselves, or with a `payment` that the shop confirms. */
export async function books(service, opening, seats, { payment, ...how } = {}) {
  const { ticket, asks, hold } = await holds(service, opening, seats, how);
  const [path, body] = [`bookings/${randomUUID()}`, { hold, payment_reference: payment ?? "none" }];
  return { ticket, asks, ...await (payment ? service.operate("PUT", `${opening}/${path}`, body, MERCHANT_KEY) : asks("PUT", path, body)) };
}

/** Two halls, of which the large one sells its Prime seats also at a youth price. */
export function hallsWithTypes() {
  const halls = twoHalls();
  const youth = { name: "Youth", titles: { ko: "청소년" }, category_prices: { Prime: { amount: 20_000, currency: "KRW" } } };
  halls.details.large.ticket_types = [{ name: "Adult", titles: { ko: "성인" } }, youth];
  return halls;
}

/** A new API key of this role. */
export async function keyOf(service, name, role) {
  const headers = { authorization: `Bearer ${KEY}`, "content-type": "application/json" };
  return (await (await fetch(`${service.base}/v1/keys`, { method: "POST", headers, body: JSON.stringify({ name, role }) })).json()).key;
}
