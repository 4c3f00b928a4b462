// Tests that a screen asks only for what has changed, and never shows "none" for what it cannot read.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { mock, test } from "node:test";
import { ListFeed } from "../../console/door/list-feed.js";
import { ApiError } from "../../console/shell/api-client.js";
import { Activity, Poll } from "../../console/shell/polling.js";
import {
  DESKTOP,
  OPERATOR_KEY,
  admitGuests,
  closeContexts,
  createApiKey,
  hallsWithTicketTypes,
  inSeconds,
  newContext,
  openConsole,
  openPage,
  pollOpening,
  scanAtDoor,
  signIn,
  startBrowserAndService,
  waitForText,
  waitUntil,
} from "../support/index.mjs";

const { service, browser } = await startBrowserAndService();

const VIEW_FILLING = { status: 503, json: { type: "urn:usher:problem:view-filling", status: 503 } };

async function scheduleTonight(venue = randomUUID()) {
  const halls = hallsWithTicketTypes();
  const showings = [{ ...halls.showings[0], showing: "evening", venue, starts_at: inSeconds(1_200) }];
  return service.schedule({ opensInS: 0, halls: { ...halls, showings } });
}

async function sell(opening, seat) {
  const { hold } = await service.operate("PUT", `${opening}/holds/${randomUUID()}`, {
    showing: "evening",
    seats: [seat],
  });
  const booked = await service.operate("PUT", `${opening}/bookings/${randomUUID()}`, {
    hold,
    payment_reference: "cash",
  });

  await pollOpening(service, opening, `/bookings/${booked.booking}`);
  return booked;
}

/** Records the URLs of a page's API requests, and counts those without a response. */
function watchRequests(page) {
  const watched = { urls: [], pending: new Set() };
  page.on("request", (request) => {
    watched.urls.push(request.url());
    watched.pending.add(request);
  });
  for (const end of ["requestfinished", "requestfailed"]) page.on(end, (request) => watched.pending.delete(request));
  return watched;
}

/** Counts unanswered requests in the page itself. The browser's events arrive later, and a clock that is advanced
 * meanwhile makes those requests time out. */
function countPendingFetches() {
  const { fetch } = globalThis;
  globalThis.pendingFetches = 0;
  globalThis.fetch = async (...request) => {
    globalThis.pendingFetches += 1;
    try {
      const response = await fetch(...request);
      await response.clone().arrayBuffer();
      return response;
    } finally {
      globalThis.pendingFetches -= 1;
    }
  };
}

test("a poll follows the first changes at once, and then a log that never rests only at its own pace", (context) => {
  mock.timers.enable({ apis: ["Date"], now: 1e12 });
  context.after(() => mock.timers.reset());
  const activity = new Activity();
  const poll = new Poll(activity, { idleMs: 60_000, changeMs: 20_000 });
  const readsIn = (seconds, status) =>
    Array.from({ length: seconds / 4 }).filter(() => {
      mock.timers.tick(4_000);
      activity.observe({ lobby: 0, waiting: 0, admitted: 0, inside: 0, as_of: `0.${Date.now()}`, ...status });
      return poll.take();
    }).length;

  readsIn(12);
  assert.equal(readsIn(120, { as_of: "0.1" }), 2);
  assert.equal(readsIn(12), 3);
  readsIn(60);
  assert.equal(readsIn(600), 30);
  assert.equal(readsIn(60, { waiting: 1 }), 15);
});

/** Returns one of four openings at one venue. */
async function scheduleAtBusyVenue() {
  const venue = randomUUID();
  return (await Promise.all([1, 2, 3, 4].map(() => scheduleTonight(venue)))).at(-1);
}

function scheduleAtManyVenues() {
  const halls = hallsWithTicketTypes();
  const showings = [..."abcdefgh"].map((venue) => ({ ...halls.showings[0], showing: venue, venue }));
  return service.schedule({ opensInS: 0, halls: { ...halls, showings } });
}

for (const [name, screen, schedule] of [
  ["Dashboard", "tonight", scheduleTonight],
  ["Dashboard of many venues", "tonight", scheduleAtManyVenues],
  ["Hall", "hall", scheduleAtBusyVenue],
]) {
  test(`an idle ${name} sends at most 40 requests a minute, although other openings sell`, async () => {
    const opening = await schedule();
    const context = await newContext(browser, DESKTOP);
    await context.addInitScript(countPendingFetches);
    await context.clock.install();
    // In a chain, each status has a new position, because the partition has other openings too.
    await context.route(`**/v1/openings/${opening}?*`, async (route) => {
      const status = await (await route.fetch()).json();
      await route.fulfill({ json: { ...status, as_of: `${status.as_of}_999.${Date.now()}` } });
    });
    // The page's clock runs ahead, which must not make the views look old.
    await context.route("**/views", (route) => route.fulfill({ json: { views: {}, server_time: inSeconds(0) } }));

    const page = await openConsole(context, service, { screen, opening });
    const requests = watchRequests(page);
    const runFor = async (seconds) => {
      for (let second = 0; second < seconds; second += 2) {
        await page.clock.fastForward(2_000);
        await waitUntil("the page has its responses", () => page.evaluate(() => !globalThis.pendingFetches), 5);
      }
    };
    await runFor(60);
    requests.urls.length = 0;
    const startedAt = await page.evaluate(() => Date.now());
    await runFor(120);

    const minutes = ((await page.evaluate(() => Date.now())) - startedAt) / 60_000;
    assert.ok(requests.urls.length > 10 && requests.urls.length / minutes <= 40, requests.urls.join("\n"));
    assert.deepEqual(
      requests.urls.filter((url) => url.includes("/seats")),
      [],
    );
    await context.unrouteAll({ behavior: "ignoreErrors" });
    await closeContexts(context);
  });
}

test("Hall shows a colleague's move of a booking, although no count changes", async () => {
  const opening = await scheduleTonight();
  const { booking } = await sell(opening, "C1");
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "hall", opening, seat: "C2" });
  await waitForText(page, "[data-count=booked]", "1");

  const changes = page.waitForResponse((response) => response.url().includes("/seats?since="));
  await service.operate("PATCH", `${opening}/bookings/${booking}`, { seats: ["C2"] });
  assert.deepEqual((await (await changes).json()).seats.map(({ seat }) => seat).sort(), ["C1", "C2"]);
  await waitForText(page, "#seat", "Sold");
  await closeContexts(context);
});

test("a door reads only changes, learns of cancellations and undone scans, and starts again after an outage", async () => {
  const opening = await scheduleTonight();
  const [kept, cancelled] = [await sell(opening, "C1"), await sell(opening, "C2")];
  const context = await newContext(browser, DESKTOP);
  await context.clock.install();
  const key = await createApiKey(service, `door-${randomUUID().slice(0, 8)}`, "door");
  const page = await openConsole(context, service, { screen: "door", opening, showing: "evening" }, key);
  await waitForText(page, ".in", "0 of 2");

  const requests = watchRequests(page);
  const wholeLists = () => requests.urls.filter((url) => url.includes("changed_after=start")).length;
  const checkIn = await admitGuests(service, opening, { reference: kept.reference, door: "south" });
  await waitForText(page, ".in", "1 of 2");
  await service.operate("DELETE", checkIn);
  await service.operate("DELETE", `${opening}/bookings/${cancelled.booking}`);
  await waitForText(page, ".in", "0 of 1");
  assert.equal(wholeLists(), 0);

  await page.route("**/v1/**", (route) => route.abort());
  await page.waitForSelector(".net[data-alone=true]");
  assert.equal(await scanAtDoor(page, cancelled.reference), "cancelled");
  await page.unroute("**/v1/**");
  await waitUntil("the door has read its list again", () => wholeLists() === 1 && requests.pending.size === 0);

  await page.clock.fastForward("31:00");
  await waitUntil("half an hour later, it has done so again", () => wholeLists() === 2);
  await closeContexts(context);
});

test("a door reads its whole list when its position is refused after a restore, and then only changes", async () => {
  let mark = "";
  const asked = [];
  const read = async (url) => {
    const position = new URL(url, service.base).searchParams.get("changed_after");
    asked.push(position);
    if (position !== "start" && !position.endsWith(mark)) throw new ApiError(422, { field: "changed_after" });
    return { bookings: [], next: null, as_of: `3.20${mark}` };
  };
  const feed = new ListFeed({ read }, "gala", "evening");
  const readsWholeList = async () => {
    const { isWhole, confirm } = await feed.read("hall", "");
    confirm();
    return isWhole;
  };

  await readsWholeList();
  mark = "_4294967295.1";
  assert.equal(await readsWholeList(), true);
  feed.rewindTo("3.17");
  assert.equal(await readsWholeList(), false);
  assert.deepEqual(asked, ["start", "3.20", "start", `3.17${mark}`]);
});

test("a door reads a row again that it discarded because of its own scan", async () => {
  const opening = await scheduleTonight();
  const { booking, reference } = await sell(opening, "C1");
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "door", opening, showing: "evening" });
  await waitForText(page, ".in", "0 of 1");

  // While one download is on its way, the door admits the guest and the box office then cancels the booking.
  await page.route(
    "**/bookings?*",
    async (route) => {
      await scanAtDoor(page, reference);
      const { as_of: after } = await service.operate("DELETE", `${opening}/bookings/${booking}`);
      await route.continue({ url: `${route.request().url()}&after=${after}` });
    },
    { times: 1 },
  );
  await waitForText(page, ".in", "0 of 0");
  await closeContexts(context);
});

test("without the directory, an entrance admits another opening's ticket and calls no reference unknown", async () => {
  const venue = randomUUID();
  const [week, concert] = [await scheduleTonight(venue), await scheduleTonight(venue)];
  const { reference } = await sell(concert, "C1");
  const context = await newContext(browser, DESKTOP);
  await context.route(/\/v1\/(venues|search|openings\?.*(venue|current)=)/, (route) => route.fulfill(VIEW_FILLING));

  const page = await openConsole(context, service, { screen: "door", opening: week, entrance: 1, venue });
  assert.equal(await scanAtDoor(page, reference), "admitted");
  assert.equal(await scanAtDoor(page, "K7M-4QXA"), "unlisted");
  await closeContexts(context);
});

test("without the directory, Report and the Dashboard say that the drawers and overlaps are unavailable", async () => {
  const opening = await scheduleTonight();
  const context = await newContext(browser, DESKTOP);
  await context.route("**/v1/overlaps*", (route) => route.fulfill(VIEW_FILLING));
  await context.route("**/v1/till*", async (route) =>
    route.fulfill({ json: { ...(await (await route.fetch()).json()), by_key: null } }),
  );

  await waitForText(await openConsole(context, service, { opening }), ".overlaps", "can't be checked");
  await waitForText(await openConsole(context, service, { screen: "report", opening }), "#drawer", "can't be read");
  await closeContexts(context);
});

test("while the views are rebuilt, the console does not say that there are no openings", async () => {
  const opening = await scheduleTonight();
  const context = await newContext(browser, DESKTOP);
  await context.route("**/v1/openings**", (route) => route.fulfill(VIEW_FILLING));
  const page = await openPage(context, `${service.base}/console?opening=${opening}`);
  await signIn(page, OPERATOR_KEY);

  await waitForText(page, "#trouble", "being updated");
  assert.equal(await page.textContent("#main"), "");
  await context.unroute("**/v1/openings**");
  await page.waitForSelector("#tonight");
  await closeContexts(context);
});

test("a door's menu follows a change of its showing", async () => {
  const opening = await scheduleTonight();
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "door", opening, showing: "evening" });

  await service.operate("PATCH", `${opening}/showings/evening`, { title: "Night Ferry" });
  await waitForText(page, "#door option", "Night Ferry");
  await closeContexts(context);
});
