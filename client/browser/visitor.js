// @ts-check
// Connects an app's stores to whoever uses the browser. Each person gets controllers of their own, so a response that
// arrives late cannot reach the next person's state.

import { followMember, memberOf, signOut } from "../../web/shared/member.js";
import { pause } from "../../web/shared/session.js";
import { fetchMemberCodes, memberId } from "../../web/shared/sign-in.js";
import { UsherError } from "../errors.js";
import { QueueController } from "./queue.js";
import { closedError, ignoreProblem, signedOutError } from "./store.js";
import { followUncheckedSignIns, hideMemberAndSignIn, isMemberHidden } from "./unchecked-sign-ins.js";

/** @import { Queue, QueueOptions } from "../browser.js" */

/** How long a join that needs no claim waits for one. */
const OPTIONAL_CLAIM_TIMEOUT_MS = 5_000;

/** @type {WeakMap<Queue, Visitor>} Lets `createSeats` reach the protocol objects behind a queue. */
export const visitors = new WeakMap();

export class Visitor {
  /** Called when the controller has been replaced, before any subscriber hears of it. */
  onSwitch = () => {};
  #options;
  #controller;
  #closeController = new AbortController();
  #isFollowing = false;
  /** The sign-in under way. A join without a claim waits for it, or it would be the previous person's.
   * @type {Promise<unknown> | null} */
  #signingIn = null;

  /** @param {QueueOptions} options */
  constructor(options) {
    this.#options = options;
    this.#controller = new QueueController(options, this.#follow);
  }

  /** The present person's controller. */
  get controller() {
    if (!this.#isFollowing) this.#switchIfNeeded();
    return this.#controller;
  }

  /** Waits for the first use, because a listener would keep every server-side render's queue in memory. */
  #follow = () => {
    if (this.#isFollowing || this.#closeController.signal.aborted) return;
    this.#isFollowing = true;
    followMember(() => this.#switchIfNeeded(), this.#closeController.signal);
    followUncheckedSignIns(() => this.#switchIfNeeded(), this.#closeController.signal);
  };

  #switchIfNeeded() {
    const previous = this.#controller;
    if (this.#closeController.signal.aborted) return;
    // A member can take over a guest's storage key, and then only `member` changes.
    if (previous.isCurrent) return previous.store.publish();

    previous.close(signedOutError());
    this.#controller = new QueueController(this.#options, this.#follow);
    this.onSwitch();
    this.#controller.store.takeOver(previous.store);
  }

  /** Resolves to the controller of the claim's member. @param {string} claim */
  async #switchTo(claim) {
    const { opening, baseUrl, retryForMs } = this.controller.session;
    if (this.#closeController.signal.aborted) throw closedError();

    const signingIn = hideMemberAndSignIn(opening, claim, { baseUrl, retryForMs });
    // The store reports the failure, once it has started.
    signingIn.catch(() => {});
    const report = () =>
      this.controller.store.run(
        () => signingIn,
        async () => {},
      );

    const { controller } = this;
    await report().catch((error) => {
      // A refusal brings the previous member back with a new store, which must have the error too.
      if (error.kind === "claim-refused" && this.controller !== controller) return report();
      throw error;
    });

    if (memberOf(opening) !== memberId(claim) || isMemberHidden(opening)) throw signedOutError();
    return this.controller;
  }

  /** @param {string} claim */
  async signIn(claim) {
    const switched = this.#switchTo(claim).then((next) => {
      next.session.useClaim(claim);
      return next;
    });
    this.#signingIn = switched;
    const controller = await switched.finally(() => {
      if (this.#signingIn === switched) this.#signingIn = null;
    });

    await controller.run(() => findTickets(controller, claim));
  }

  /** Asks the app for a claim, if the next join lacks one that it should have. */
  async #requestClaim() {
    const { controller } = this;
    const { session, visit, store } = controller;
    const request = async () => {
      session.dropExpiredClaim();
      const isNeeded = visit.status?.rules.claim_needed;
      if (!(isNeeded || memberOf(session.opening)) || session.hasClaim || visit.place.isLive) return null;

      const claim = this.#options.getClaim?.();
      if (isNeeded || !visit.status) return claim;

      const settled = new AbortController();
      const timeout = pause(OPTIONAL_CLAIM_TIMEOUT_MS, settled.signal).then(() => null);
      return Promise.race([claim, timeout]).finally(() => settled.abort());
    };

    const claim = await store.run(
      () => request().catch(() => null),
      async () => {},
    );
    if (controller.closed.aborted) throw controller.closed.reason;
    return claim;
  }

  /** @param {string} [claim] */
  async join(claim) {
    if (claim) return this.#joinWith(claim);
    if (this.#signingIn) await this.#signingIn;

    const fresh = this.#options.getClaim && (await this.#requestClaim());
    try {
      if (fresh) return await this.#joinWith(fresh);
    } catch (error) {
      if (!(error instanceof UsherError) || error.kind !== "claim-refused") throw error;
    }
    return this.controller.join();
  }

  /** @param {string} claim */
  async #joinWith(claim) {
    const controller = await this.#switchTo(claim);
    await controller.join(claim).finally(() => {
      // Nobody in the lobby has a ticket.
      if (controller.ticket?.state !== "lobby") findTickets(controller, claim).catch(ignoreProblem);
    });
  }

  close() {
    this.#closeController.abort();
    this.#controller.close(closedError());
  }
}

/** @param {QueueController} controller @param {string} claim */
const findTickets = (controller, claim) => fetchMemberCodes(controller.session, claim).then(() => controller.onCodes());

/** @type {typeof import("../browser.js").createQueue} */
export function createQueue(options) {
  const visitor = new Visitor(options);
  /** @template T @param {(controller: QueueController) => Promise<T>} command */
  const run = (command) => {
    const { controller } = visitor;
    return controller.run(() => command(controller));
  };
  /** @type {ReturnType<typeof import("../browser.js").createQueue>} */
  const queue = {
    subscribe: (listener) => visitor.controller.store.subscribe(listener),
    getSnapshot: () => visitor.controller.store.getSnapshot(),
    getServerSnapshot: visitor.controller.store.getServerSnapshot,
    signIn: ({ claim }) => visitor.signIn(claim),
    signOut,
    join: ({ claim } = {}) => visitor.join(claim),
    // Programs pass `enter` as a callback, so its argument can be an event or null.
    enter: (/** @type {{venue?: string | null} | null} */ request = null) =>
      visitor.controller.enter(request?.venue ?? undefined),
    decline: () => run(({ visit, onTrouble }) => visit.decline(onTrouble)),
    waitForVenue: (request) => run((controller) => controller.waitForVenue(request)),
    resume: () => run(({ visit, onTrouble }) => visit.stopWaiting(onTrouble)),
    joinWaitlist: () => run(({ visit, onTrouble }) => visit.place.joinWaitlist(onTrouble)),
    leave: () => run((controller) => controller.leave()),
    now: () => visitor.controller.session.now(),
    close: () => visitor.close(),
  };
  visitors.set(queue, visitor);
  return queue;
}
