// @ts-check
// One seeded walk: chooses each step, and has the rules applied after it.

import { Service, seededRandom } from "../support/index.mjs";
import { catchUp } from "./catch-up.mjs";
import { browserActions, controlActions } from "./fan.mjs";
import { Others } from "./others.mjs";
import { Phone } from "./phone.mjs";
import { World } from "./world.mjs";

/**
 * @import { Moment } from "./catch-up.mjs"
 * @import { Control, View } from "./reading.mjs"
 * @typedef {{name: string, weight: number, control?: Control, run: () => Promise<unknown>}} Action A `run` that returns
 *   false could not be done.
 */

const STEPS = 40;
/** Dates and booking references differ between two runs of a seed. */
const VARYING_TEXT = /\b(Mon|Tue|Wed|Thu|Fri|Sat|Sun),? \w+ \d+(, \d{4})?|\b[A-Z\d]{3}-[A-Z\d]{4}\b/g;

class Walk {
  /** @type {string[]} */
  steps = [];

  /** @param {number} seed @param {World} world @param {Phone} phone */
  constructor(seed, world, phone) {
    this.seed = seed;
    this.world = world;
    this.phone = phone;
    this.others = new Others(world);
    // Such a fan would rather wait than take the seats that are there.
    this.isPicky = seed % 4 === 0;
    this.startPage = `${world.service.base}/`;

    // Each seed has its own mix, because some errors need a restless fan and others a busy sale.
    const { pick } = world.random;
    this.shares = { controls: 60, browser: pick([4, 8, 16]), others: pick([6, 12, 24]), freeze: pick([1, 4]) };
  }

  async run() {
    try {
      await this.#takeSteps();
    } catch (error) {
      throw withSteps(/** @type {Error} */ (error), this);
    } finally {
      await this.phone.context.close();
    }
  }

  async #takeSteps() {
    await this.world.open();
    await this.others.arriveFirst(this.isPicky);
    await this.phone.openTab(this.startPage);
    this.steps.push("she opens the start page");
    let moment = await catchUp(this.world, this.phone, {});

    while (this.steps.length <= STEPS) {
      await this.others.stayPresent();
      const { control } = await this.#step(moment);
      moment = await catchUp(this.world, this.phone, { before: moment, control });
      if (process.env.WALK_TRACE) console.log(`${this.seed}: ${this.steps.at(-1)} -> ${moment.view.lines.join(" | ")}`);
    }
  }

  /** @param {Moment} moment */
  async #step({ view, truth }) {
    const { isPicky, phone, shares } = this;
    // A fan who waits has little to tap, and the sale goes on without her.
    const isWaiting = view.path !== "/" && !view.dialog && ["waiting", "away"].includes(truth.places[0]?.state);
    const waitingShare = shares.controls / (isPicky && !truth.wait ? 2 : 6);
    const freezes = this.#freezes({ view, truth });
    const actions = [
      ...withShare(controlActions(phone, view, isPicky), isWaiting ? waitingShare : shares.controls),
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
      const key = name.replace(VARYING_TEXT, "");
      const draw = seededRandom(`${this.seed} ${this.steps.length} ${round} ${key}`).below(2 ** 32);
      return -Math.log((draw + 1) / 2 ** 32) / weight;
    };
    const ranked = actions.map((action) => ({ action, rank: rankOf(action) }));
    return ranked.sort((a, b) => a.rank - b.rank).map(({ action }) => action);
  }
}

/** Scales the weights so that they add up to `share`. @param {Action[]} actions @param {number} share */
function withShare(actions, share) {
  const sum = actions.reduce((total, { weight }) => total + weight, 0);
  return actions.map((action) => ({ ...action, weight: (action.weight * share) / sum }));
}

/** @param {Error} error @param {Walk} walk */
function withSteps(error, { seed, steps }) {
  const replay = `Replay: WALK_SEEDS=${seed} node --test web/tests/walk/walk.test.mjs`;
  const lines = [error.message, replay, ...steps.map((step, index) => `  ${index + 1}. ${step}`)];
  return Object.assign(new Error(lines.join("\n")), {
    stack: error.stack?.replace(error.message, () => lines.join("\n")),
  });
}

/** Two seeds in three are a national sale, and the third a single cinema.
 * @param {import("playwright-core").Browser} browser @param {number} seed */
export async function walk(browser, seed) {
  // The start page lists every sale of a server, so a seed can be replayed alone only if it has its own.
  const service = await Service.start();
  const world = new World(service, seededRandom(seed), seed % 3 !== 0);

  try {
    const phone = await Phone.start(browser, seed, (ticket) => world.noteFanTicket(ticket));
    await new Walk(seed, world, phone).run();
  } finally {
    await service.stop();
  }
}
