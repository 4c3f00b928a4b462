// @ts-check
// Exchanges that are left unfinished, because the instances that own their two openings lose a message. It needs the
// roles, so roles.test.mjs runs it.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { connect, createServer } from "node:http2";
import { buffer } from "node:stream/consumers";
import {
  DESKTOP,
  PHONE,
  Service,
  assertAccessibleFullPage,
  closeContexts,
  confirmDialog,
  createApiKey,
  goToScreen,
  hallsWithTicketTypes,
  launchBrowser,
  newContext,
  openConsole,
  pollOpening,
  waitForText,
} from "../support/index.mjs";

/** The network between the two `command` instances. Each advertises a relay, which can lose an exchange's booking step. */
class Network {
  /** @type {"request" | "response" | null} */
  loses = null;
  hasCarriedStep = false;
  /** @type {string[]} */
  targets = [];
  relays = [0, 1].map((at) =>
    createServer((asked, answer) => void this.#relay(at, asked, answer).catch(() => answer.destroy())).listen(
      0,
      "127.0.0.1",
    ),
  );

  /** @param {number} at @param {import("node:http2").Http2ServerRequest} asked
   * @param {import("node:http2").Http2ServerResponse} answer */
  async #relay(at, asked, answer) {
    const body = await buffer(asked);
    const isStep = asked.url === "/v1/exchange-steps";
    const loses = isStep && body.includes('"book":') ? this.loses : null;
    this.hasCarriedStep ||= isStep;
    if (loses === "request") return void answer.destroy(new Error("the request is lost"));

    const session = connect(this.targets[at]).on("error", (error) => answer.destroy(error));
    const stream = session.request(asked.headers, { endStream: false }).end(body);
    const [{ ":status": status, ...headers }] = await once(stream, "response");
    const content = await buffer(stream).finally(() => session.close());

    if (loses) answer.destroy(new Error("the response is lost"));
    else answer.writeHead(status, headers).end(content);
  }

  /** @param {number} at */
  settingsOf(at) {
    const { port } = /** @type {import("node:net").AddressInfo} */ (this.relays[at].address());
    return { USHER_HTTP__ADVERTISE: `http://127.0.0.1:${port}` };
  }
}

/** @param {Service} service @param {string} opening @param {string} seat */
async function hold(service, opening, seat) {
  return (await service.operate("PUT", `${opening}/holds/${randomUUID()}`, { showing: "evening", seats: [seat] })).hold;
}

/** @param {Service} service @param {string} opening @param {string} seat */
async function sell(service, opening, seat) {
  const body = { hold: await hold(service, opening, seat), payment_reference: "till" };
  return service.operate("PUT", `${opening}/bookings/${randomUUID()}`, body);
}

/** Schedules openings until the other instance owns one. @param {Service} service @param {Network} network
 * @param {string} week */
async function scheduleElsewhere(service, network, week) {
  const { booking } = await sell(service, week, "K1");
  for (;;) {
    const opening = await service.schedule({ opensInS: 0, halls: hallsWithTicketTypes() });
    const path = `${week}/bookings/${booking}/exchanges/${randomUUID()}`;
    await assert.rejects(service.operate("PUT", path, { opening, hold: randomUUID() }), /unknown-hold/);
    if (network.hasCarriedStep) return opening;
  }
}

/** @param {import("node:test").TestContext} t @param {Record<string, string>} [settings] */
export async function runUnfinishedExchanges(t, settings = {}) {
  const network = new Network();
  await Promise.all(network.relays.map((relay) => once(relay.unref(), "listening")));
  const browser = await launchBrowser();
  t.after(() => browser.close());
  const commandSettings = (/** @type {number} */ at) => network.settingsOf(at);
  const service = await Service.startRoles(settings, { hasTwoCommands: true, commandSettings });
  t.after(() => service.stop());
  network.targets = service.commands;

  const week = await service.schedule({ opensInS: 0, halls: hallsWithTicketTypes() });
  const next = await scheduleElsewhere(service, network, week);
  const firstName = `till-${randomUUID().slice(0, 8)}`;
  const firstKey = await createApiKey(service, firstName, "box-office");
  const context = await newContext(browser, DESKTOP);

  /** The first till collects ₩9,000 by card. Returns another till's page with the old booking.
   * @param {number} number The seats' @param {Network["loses"]} loses */
  async function interrupt(number, loses) {
    const old = await sell(service, week, `A${number}`);
    const body = { opening: next, hold: await hold(service, next, `C${number}`) };
    const path = `${week}/bookings/${old.booking}/exchanges/${randomUUID()}?method=card`;
    network.loses = loses;
    await assert.rejects(service.operate("PUT", path, body, firstKey), /: 503 /);
    network.loses = null;

    await pollOpening(service, week, `/bookings/${old.booking}`, (it) => it.unfinished_exchange);
    return { ...body, page: await openConsole(context, service, { screen: "find", opening: week, q: old.reference }) };
  }
  const statement = new RegExp(`Collect ₩9,000 \\(Card\\).*“${firstName}”`);

  await t.test("Find, the seat and Lists state the money, and finishing counts it in the first drawer", async () => {
    const { page } = await interrupt(5, "request");
    await waitForText(page, "#find .unfinished-exchange", statement);
    assert.equal(await page.locator("#find [name=cancel]").count(), 0);
    await assertAccessibleFullPage(page, "unfinished-find-phone", PHONE.viewport);
    await goToScreen(page, "hall");
    await page.click("[data-seat=A5]");
    await waitForText(page, "#seat .unfinished-exchange", statement);
    await assertAccessibleFullPage(page, "unfinished-seat");
    await goToScreen(page, "lists");
    await waitForText(page, "#lists .unfinished-exchange", statement);
    await assertAccessibleFullPage(page, "unfinished-list-phone", PHONE.viewport);

    await page.click("[name=finish]");

    await waitForText(page, "[data-step=done]", /Collect ₩9,000 \(Card\).*C5/);
    await goToScreen(page, "report");
    await page.selectOption("[name=till-key]", firstName);
    await waitForText(page, "#drawer td[data-method=card]", "₩9,000");
    await page.close();
  });

  await t.test("undoing releases the new seats, and says what to reverse", async () => {
    const { page, hold: held } = await interrupt(6, "request");

    await page.click("[name=undo]");
    await confirmDialog(page);

    await waitForText(page, "#answer", /was undone.*Give back ₩9,000 \(Card\)/);
    await waitForText(page, ".answer h2", "is booked: Floor A6");
    await pollOpening(service, next, `/holds/${held}`, ({ state }) => state === "released");
    await page.close();
  });

  await t.test("undoing finishes the exchange if the new seats are booked, and says to keep the money", async () => {
    const { page } = await interrupt(7, "response");

    await page.click("[name=undo]");
    await confirmDialog(page);

    await waitForText(page, "[data-step=done]", "C7");
    await waitForText(page, "#answer", "Do not reverse its money");
  });
  await closeContexts(context);
}
