// @ts-check
// Takes one server or role down while a visitor is at each stage in stages.mjs, and checks that all of them still book.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { ticketOf } from "../../shared/session.js";
import { STAGES } from "./stages.mjs";
import {
  DESKTOP,
  PHONE,
  Service,
  assertAccessible,
  closeContexts,
  launchBrowser,
  listen,
  newContext,
  pollOpening,
  oneFilmInTwoHalls,
  waitForScene,
} from "../support/index.mjs";

/**
 * @typedef {import("./stages.mjs").Stage} Stage
 *
 * @typedef {object} Outage
 * @property {(service: Service, action: "kill" | "start") => Promise<unknown>} control
 * @property {RegExp} notice What the pages say.
 * @property {boolean} [takesCommands]
 * @property {boolean} [servesPages]
 * @property {boolean} [servesBookings]
 * @property {boolean} [isSilent] Whether requests still succeed, with old data.
 */

const ENTER_WITHIN_S = 30;
/** The time limit of visits and holds in outages that stop commands. It is short enough to run out during the
 * outage. */
const SHORT_VISIT_S = 45;
const LOSSES = ["AdmissionsExpired", "HoldsExpired", "VisitorsWentAway"];
const VIEWS_NOTICE = /Live updates are delayed|You can still hold seats and book/;

/** @type {(name: string) => Outage["control"]} */
const server = (name) => (_, action) => promisify(execFile)(process.env.USHER_STACK ?? "", ["service", action, name]);
/** @type {(name: string) => Outage["control"]} */
const role = (name) => (service, action) => (action === "kill" ? service.killRole(name) : service.restartRole(name));

/** @type {Record<string, Outage>} */
export const OUTAGES = {
  Redis: {
    control: server("redis"),
    notice: VIEWS_NOTICE,
    takesCommands: true,
    servesPages: true,
    servesBookings: true,
  },
  Postgres: {
    control: server("postgres"),
    notice: /Seat availability may be out of date/,
    takesCommands: true,
    servesPages: true,
  },
  Kafka: { control: server("kafka-1"), notice: /The service is interrupted/, servesPages: true, servesBookings: true },
  query: { control: role("query"), notice: VIEWS_NOTICE, takesCommands: true },
  projector: {
    control: role("projector"),
    notice: VIEWS_NOTICE,
    takesCommands: true,
    servesPages: true,
    isSilent: true,
  },
};

/** One test case: a visitor at one stage during one outage, in a separate opening. */
export class Cell {
  /** The API client of the visitor who is ahead in the queue. @type {any} */
  ahead;
  hold = "";

  /**
   * @param {{name: string, service: Service, opening: string, page: import("playwright-core").Page, outage: Outage,
   *   outageHasLasted: () => Promise<void>}} parts
   */
  constructor({ name, service, opening, page, outage, outageHasLasted }) {
    this.name = name;
    this.service = service;
    this.opening = opening;
    this.page = page;
    this.outage = outage;
    this.outageHasLasted = outageHasLasted;
    this.url = `${service.base}/openings/${opening}`;
  }

  shortenDeadlines = async () => {
    const visit = this.outage.takesCommands ? {} : { stay_for_s: SHORT_VISIT_S, hold_for_s: SHORT_VISIT_S };
    await this.service.operate("PATCH", `${this.opening}/policy`, { enter_within_s: ENTER_WITHIN_S, ...visit });
  };

  async reload() {
    if (this.outage.servesPages) await this.page.reload();
  }

  /** Waits until the page explains the outage. @param {string} moment Names the screenshots. */
  async expectNotice(moment, notice = this.outage.notice) {
    const { page } = this;
    await page.locator("#trouble").filter({ hasText: notice }).waitFor();
    if (!process.env.SCREENSHOTS) return;
    for (const [device, { viewport }] of Object.entries({ phone: PHONE, desktop: DESKTOP })) {
      await page.setViewportSize(viewport);
      await page.screenshot({ path: `${process.env.SCREENSHOTS}/${this.name}-${moment}-${device}.png` });
    }
  }

  /** Asserts that after the outage the page shows the booking and no notice, and that no turn, hold or place was
   * lost. */
  async verify() {
    const { service, opening, page } = this;
    await waitForScene(page, "done");
    await page.waitForSelector("#bookings [id^=booking-]");
    await page.waitForSelector("#trouble", { state: "hidden" });
    const secret = await page.evaluate((key) => localStorage.getItem(key) ?? "", `usher:${opening}`);
    /** @type {(history: {events: {event: string}[]}) => string[]} */
    const names = ({ events }) => events.map(({ event }) => event);
    const path = `/tickets/${await ticketOf(secret)}/history`;
    const history = await pollOpening(service, opening, path, (body) => names(body).includes("BookingConfirmed"));
    assert.deepEqual(
      names(history).filter((event) => LOSSES.includes(event)),
      [],
    );
    await assertAccessible(page, `${this.name}-recovered`);
  }

  /** Runs a step. If it fails, adds the page's text to the error. @param {(cell: Cell) => Promise<unknown>} [step] */
  async run(step) {
    try {
      await step?.(this);
    } catch (cause) {
      // The test reporter does not print an error's cause.
      throw new Error(`${this.name} failed: ${cause}\nIts page shows:\n${await this.page.innerText("body")}`, {
        cause,
      });
    }
  }
}

/** Starts a browser, the roles and a shop's payment page, until the test ends. @param {import("node:test").TestContext} t */
async function startDeployment(t) {
  const [browser, shop] = [await launchBrowser(), await listen((_, response) => response.end("Pay here"))];
  t.after(() => browser.close().finally(shop.close));
  const service = await Service.startRoles({ USHER_PAGES__PAYMENT_URL: `${shop.base}/pay?hold={hold}` });
  t.after(() => service.stop());
  return { browser, service };
}

/**
 * Runs one outage, with a subtest for each stage.
 * @param {import("node:test").TestContext} t
 * @param {string} outageName A key of `OUTAGES`.
 * @param {{stages?: string[], isBrief?: boolean}} [options] A brief outage ends as soon as everybody has booked.
 */
export async function runOutage(t, outageName, { stages = Object.keys(STAGES), isBrief = false } = {}) {
  const outage = OUTAGES[outageName];
  const { browser, service } = await startDeployment(t);
  let endsAt = 0;
  // The length of the outage is the test's input, so this waits for a time and not for a condition.
  const outageHasLasted = () => sleep(Math.max(endsAt - Date.now(), 0));

  /** @type {Map<string, Cell>} */
  const cells = new Map();
  for (const stage of stages) {
    const { policy = {}, opensInS = 0 } = /** @type {any} */ (STAGES[stage].schedule ?? {});
    const opening = await service.schedule({
      opensInS,
      policy: { capacity: 1, ...policy },
      halls: oneFilmInTwoHalls(),
    });
    const page = await (await newContext(browser, DESKTOP)).newPage();
    const cell = new Cell({ name: `${outageName}-${stage}`, service, opening, page, outage, outageHasLasted });
    await pollOpening(service, opening);
    await page.goto(cell.url);
    await cell.run(STAGES[stage].prepare);
    cells.set(stage, cell);
  }

  /** The first error of each stage. A failed stage must not hide the others' results. @type {Map<string, unknown>} */
  const errors = new Map();
  /** @type {(step: (stage: Stage, cell: Cell) => Promise<unknown>) => Promise<unknown>} */
  const inAllCells = (step) =>
    Promise.all(
      [...cells]
        .filter(([stage]) => !errors.has(stage))
        .map(([stage, cell]) => cell.run(() => step(STAGES[stage], cell)).catch((error) => errors.set(stage, error))),
    );

  // Choosing seats and paying take many steps in the browser. They finish first, so that they do not use up the
  // shorter deadlines of the other stages.
  await inAllCells(async ({ startVisit }, cell) => startVisit?.(cell));
  await inAllCells(async ({ arm }, cell) => arm?.(cell));
  await outage.control(service, "kill");
  try {
    if (!isBrief) endsAt = Date.now() + ((outage.takesCommands ? ENTER_WITHIN_S : SHORT_VISIT_S) + 5) * 1_000;
    await inAllCells(async ({ observe, finish }, cell) => {
      await observe(cell);
      if (outage.takesCommands) await finish(cell);
    });
    await outageHasLasted();
  } finally {
    await outage.control(service, "start");
  }
  if (!outage.takesCommands) await inAllCells(({ finish }, cell) => finish(cell));
  await inAllCells((_, cell) => cell.verify());

  for (const [stage, { page }] of cells) {
    await t.test(stage, async () => {
      if (errors.has(stage)) throw errors.get(stage);
      await closeContexts(page.context());
    });
  }
}
