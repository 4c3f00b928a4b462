// @ts-check
// Two tabs of one visitor hold, book and release in random order against a real usher. They run the module that the
// page and the SDK share, on a storage that behaves as a browser's does between processes.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Holds } from "../../seats/holds.js";
import { Problem, Session } from "../../shared/session.js";
import { startService } from "../sdk/sdk-fixtures.mjs";
import { joinQueue, pollOpening, seededRandom, seeds, twoHalls, waitForState } from "../support/index.mjs";

const STEP_COUNT = 25;
const service = await startService();

/** @typedef {{name: string, json?: string, by?: Tab}} Write `json` is missing for a deletion. */

/** A tab sees its own writes at once, and those of others only when it catches up. The last write to a key wins. */
class Tab extends Session {
  #caughtUpTo;

  /** @param {string} opening @param {string} secret @param {Write[]} writes The device's storage. */
  constructor(opening, secret, writes) {
    super(opening, { baseUrl: service.base });
    this.secret = secret;
    this.writes = writes;
    this.#caughtUpTo = writes.length;
    this.holds = new Holds(this, () => {});
  }

  get #visible() {
    const seen = this.writes.filter(({ by }, index) => index < this.#caughtUpTo || by === this);
    return new Map(seen.map(({ name, json }) => [name, json]));
  }
  catchUp() {
    this.#caughtUpTo = this.writes.length;
  }
  /** @param {string} name @param {unknown} value */
  remember(name, value) {
    this.writes.push({ name, json: JSON.stringify(value), by: this });
  }
  /** @param {string} name */
  forget(name) {
    this.writes.push({ name, by: this });
  }
  /** @param {string} name */
  recall(name) {
    return JSON.parse(this.#visible.get(name) ?? "null");
  }
  /** @param {string} prefix */
  namesStartingWith(prefix) {
    return [...this.#visible].filter(([name, json]) => json && name.startsWith(prefix)).map(([name]) => name);
  }

  /** Loads the stored holds as of `asOf` or later, and drops those that have ended. @param {string} asOf */
  async load(asOf) {
    this.holds.adopt(asOf);
    await Promise.all(this.holds.all.map((record) => this.holds.look(record)));
    for (const record of this.holds.all) if (record.state === "released") this.holds.forget(record);
  }
}

async function enterSale() {
  const policy = { max_seats: 100, books_again: true };
  const opening = await service.schedule({ opensInS: 0, policy, halls: twoHalls() });
  const { secret, ticket, send } = await joinQueue(service, opening);
  await waitForState(service, opening, `/tickets/${ticket}`, "admitted");
  await send("PUT", `tickets/${ticket}/entry`);
  const position = async () => (await send("PUT", `tickets/${ticket}/entry`)).as_of;
  return { opening, secret, position };
}

for (const seed of seeds(4, 40)) {
  test(`the device keeps every hold and booking, whatever two tabs do at once (seed ${seed})`, async () => {
    const { opening, secret, position } = await enterSale();
    /** @type {Write[]} */
    const writes = [];
    const tabs = [new Tab(opening, secret, writes), new Tab(opening, secret, writes)];
    const { below, pick } = seededRandom(seed);
    const freeSeats = [..."CDEFG"].flatMap((row) => Array.from({ length: 10 }, (_, index) => `${row}${index + 1}`));
    const hold = (/** @type {Tab} */ tab) => tab.holds.take({ showing: "evening", seats: [freeSeats.pop()] });
    /** @type {((tab: Tab, record: any) => unknown)[]} */
    const actions = [
      hold,
      hold,
      (tab, record) => record && tab.holds.release(record),
      (tab, record) => record && tab.holds.confirm(record).then(() => tab.holds.showAtDoor(record)),
      (tab) => tab.catchUp(),
      async (tab) => {
        tab.catchUp();
        await tab.load(await position());
      },
      (tab) => (tabs[tabs.indexOf(tab)] = new Tab(opening, secret, writes)),
    ];
    const act = async (/** @type {Tab} */ tab, action = pick(actions)) => {
      try {
        await action(tab, pick([...tab.holds.live]));
      } catch (problem) {
        // The other tab has booked or released this hold.
        if (!(problem instanceof Problem) || problem.passing) throw problem;
      }
    };
    await Promise.all(tabs.map((tab) => act(tab, hold)));
    for (let step = 0; step < STEP_COUNT; step += 1)
      await Promise.all((below(2) ? tabs : [pick(tabs)]).map((tab) => act(tab)));

    const asOf = await position();
    const reloaded = new Tab(opening, secret, writes);
    await reloaded.load(asOf);
    const { holds } = await pollOpening(service, opening, `/holds?after=${asOf}`);
    const summary = (/** @type {any[]} */ records) => records.map(({ hold: id, state }) => `${id} ${state}`).sort();
    assert.deepEqual(
      summary(reloaded.holds.all),
      summary(holds.filter((/** @type {any} */ { state }) => state !== "released")),
    );
  });
}

test("holds that an earlier release stored as one list are kept, and that list stays complete for a rollback", async () => {
  const { opening, secret } = await enterSale();
  const earlier = { hold: "0b8f6c1e-5d3a-4f7b-9c2e-1a4d7e9f0b35", secret, body: { showing: "evening", seats: ["C1"] } };
  const tab = new Tab(opening, secret, [{ name: "holds", json: JSON.stringify([earlier]) }]);
  const { hold } = await tab.holds.take({ showing: "evening", seats: ["C2"] });
  assert.deepEqual(
    tab.recall("holds").map((/** @type {any} */ stored) => [stored.hold, stored.secret, stored.body.seats]),
    [
      [earlier.hold, secret, ["C1"]],
      [hold, secret, ["C2"]],
    ],
  );
});
