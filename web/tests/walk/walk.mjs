// @ts-check
// One seeded walk: chooses each step, lets the page catch up, and applies the rules.

import { setTimeout as sleep } from "node:timers/promises";
import { Service, TIMEOUT_MS, seededRandom } from "../support/index.mjs";
import { browserActions, controlActions } from "./fan.mjs";
import { Others } from "./others.mjs";
import { Phone } from "./phone.mjs";
import { report } from "./report.mjs";
import { checkButton } from "./rules/button.mjs";
import { checkWayForward } from "./rules/forward.mjs";
import { checkReach } from "./rules/reach.mjs";
import { checkPromises } from "./rules/promises.mjs";
import { checkStatements } from "./rules/statements.mjs";
import { World } from "./world.mjs";

/**
 * @import { Control, View } from "./reading.mjs"
 * @import { Truth } from "./world.mjs"
 * @typedef {{name: string, weight: number, control?: Control, run: () => Promise<unknown>}} Action A `run` that returns
 *   false could not be done.
 * @typedef {{view: View, truth: Truth}} Moment
 * @typedef {Moment & {before?: Moment, control?: Control}} Evidence Has the moment before the step, and what she tapped.
 * @typedef {{rule: string, message: string}} Violation
 */

const STEPS = 40;
/** Longer than the interval of every poll. */
const POLL_ROUND_MS = 80_000;
/** A page gets one round of polls after each of these waits. The server's caches and its scan for visitors who have
 * returned run on the real clock. */
const REAL_WAITS_MS = [0, 1_200, 4_500, Number(process.env.WALK_PATIENCE_S) * 1_000 || TIMEOUT_MS];
const RECHECK_MS = 200;
/** A page that answers each change with another never catches up. */
const MAX_CHANGES = 10;

/** @type {Record<string, (evidence: Evidence) => Iterable<string>>} */
const RULES = {
  button: checkButton,
  statements: checkStatements,
  promises: checkPromises,
  reach: checkReach,
  forward: checkWayForward,
};

/** Only the violations whose "rule: message" matches count. */
const SELECTED = new RegExp(process.env.WALK_RULES ?? "");

class Walk {
  /** @type {string[]} */
  steps = [];

  /** @param {number} seed @param {World} world @param {Phone} phone */
  constructor(seed, world, phone) {
    this.seed = seed;
    this.world = world;
    this.phone = phone;
    this.others = new Others(world);
    this.startPage = `${world.service.base}/`;

    // Each seed has its own mix, because some errors need a restless fan and others a busy sale.
    const { pick } = world.random;
    this.shares = { controls: 60, browser: pick([4, 8, 16]), others: pick([6, 12, 24]), freeze: pick([1, 4]) };
  }

  async run() {
    await this.world.open();
    await this.others.arriveFirst();
    await this.phone.openTab(this.startPage);
    this.steps.push("she opens the start page");
    let moment = await this.#catchUp();

    while (this.steps.length <= STEPS) {
      await this.others.stayPresent();
      const { control } = await this.#step(moment);
      moment = await this.#catchUp(moment, control);
    }
  }

  /** @param {Moment} moment */
  async #step({ view, truth }) {
    const { phone, shares } = this;
    // A fan who waits has little to tap, and the sale goes on without her.
    const isWaiting = view.path !== "/" && !view.dialog && ["waiting", "away"].includes(truth.places[0]?.state);
    const freezes = this.#freezes({ view, truth });
    const actions = [
      ...withShare(controlActions(phone, view), isWaiting ? shares.controls / 6 : shares.controls),
      ...withShare(await browserActions(phone, this.startPage), isWaiting ? shares.browser / 2 : shares.browser),
      ...withShare(this.others.actions(truth, view), isWaiting ? 40 : shares.others),
      ...withShare(freezes, isWaiting ? 2 * shares.freeze : shares.freeze),
    ];

    for (const action of this.#shuffle(actions)) {
      this.steps.push(action.name);
      if ((await action.run()) !== false) return action;
      this.steps.pop();
    }
    throw new Error("no action could be done");
  }

  /** @param {Moment} moment @returns {Action[]} */
  #freezes({ view, truth }) {
    const { phone, others } = this;
    const briefly = {
      name: "her page is frozen",
      weight: 2,
      run: () => phone.freeze(() => this.#goOnWithoutHer(view)),
    };
    const long = {
      name: "her page is frozen through her turn",
      weight: 1,
      run: () => phone.freeze(() => others.letHerTurnPass()),
    };
    return truth.places[0]?.state === "waiting" ? [briefly, long] : [briefly];
  }

  /** @param {View} view */
  async #goOnWithoutHer(view) {
    for (const round of [1, 2]) {
      const [action] = this.#shuffle(this.others.actions(await this.world.truth(), view), round);
      this.steps.push(`${this.steps.pop()}; ${action.name}`);
      await action.run();
    }
  }

  /** A weighted random order. Each action draws by its own name, so a seed takes the same path through pages that differ
   * in other controls. @param {Action[]} actions */
  #shuffle(actions, round = 0) {
    const rankOf = (/** @type {Action} */ { name, weight }) => {
      const key = name.replace(/\b(Mon|Tue|Wed|Thu|Fri|Sat|Sun),? \w+ \d+(, \d{4})?|\b[A-Z\d]{4}-?[A-Z\d]{4}\b/g, "");
      const draw = seededRandom(`${this.seed} ${this.steps.length} ${round} ${key}`).below(2 ** 32);
      return -Math.log((draw + 1) / 2 ** 32) / weight;
    };
    const ranked = actions.map((action) => ({ action, rank: rankOf(action) }));
    return ranked.sort((a, b) => a.rank - b.rank).map(({ action }) => action);
  }

  /**
   * Waits until the page has polled since the server's last change, and obeys the rules.
   * @param {Moment} [before] @param {Control} [control] What she has tapped in `before`.
   */
  async #catchUp(before, control) {
    const look = async () => {
      await this.phone.idle();
      const evidence = { truth: await this.world.truth(), view: await this.phone.read(), before, control };
      return { ...evidence, violations: this.#violations(evidence) };
    };

    let seen = await look();
    let polledAsOf = before?.truth.asOf;
    let rounds = 0;

    for (let changes = 0; seen.truth.asOf !== polledAsOf || seen.violations.length > 0;) {
      if (seen.truth.asOf !== polledAsOf) [rounds, changes] = [0, changes + 1];
      if (changes > MAX_CHANGES) seen.violations.push({ rule: "forward", message: "the page keeps sending commands" });
      if (changes > MAX_CHANGES || rounds === REAL_WAITS_MS.length) throw new Error(report(this, seen));

      polledAsOf = seen.truth.asOf;
      const deadline = Date.now() + REAL_WAITS_MS[rounds++];
      while (Date.now() < deadline && seen.truth.asOf === polledAsOf && seen.violations.length > 0) {
        await sleep(RECHECK_MS);
        seen = await look();
      }

      polledAsOf = seen.truth.asOf;
      await this.phone.passTime(POLL_ROUND_MS);
      seen = await look();
    }

    if (process.env.WALK_TRACE)
      console.log(`${this.seed}.${this.steps.length} ${this.steps.at(-1)} -> ${seen.view.header}`);
    return seen;
  }

  /** @param {Evidence} evidence @returns {Violation[]} */
  #violations(evidence) {
    const errors = this.phone.context.faults.map((message) => ({ rule: "script error", message }));
    const broken = Object.entries(RULES).flatMap(([rule, check]) =>
      [...check(evidence)].map((message) => ({ rule, message })),
    );
    return [...errors, ...broken].filter(({ rule, message }) => SELECTED.test(`${rule}: ${message}`));
  }
}

/** Scales the weights so that they add up to `share`. @param {Action[]} actions @param {number} share */
function withShare(actions, share) {
  const sum = actions.reduce((total, { weight }) => total + weight, 0);
  return actions.map((action) => ({ ...action, weight: (action.weight * share) / sum }));
}

/** Two seeds in three are a national sale, and the third a single cinema.
 * @param {import("playwright-core").Browser} browser @param {number} seed */
export async function walk(browser, seed) {
  // The start page lists every sale of a server, so a seed can be replayed alone only if it has its own.
  const service = await Service.start();
  const world = new World(service, seededRandom(seed), seed % 3 !== 0);

  try {
    const phone = await Phone.start(browser, seed, (ticket) => world.fanTickets.add(ticket));
    await new Walk(seed, world, phone).run().finally(() => phone.context.close());
  } finally {
    await service.stop();
  }
}
