// @ts-check
// Runs the browser SDK in Node, where it has no DOM and polls. Its storage is then the process's memory, so a second
// queue for the same opening behaves like a reloaded page.

import { after } from "node:test";
import { createQueue, createSeats } from "../../../client/browser.js";
import { Service, waitUntil } from "../support/index.mjs";

/** @import { TestContext } from "node:test" */
/** @import { Queue, QueueOptions, Store } from "../../../client/browser.js" */

/** Starts usher for a test file. @param {Record<string, string>} [settings] */
export async function startService(settings) {
  const service = /** @type {import("../support/browser.mjs").RunningService} */ (await Service.start(settings));
  after(() => service.stop());
  return service;
}

/**
 * Waits until the last state that the store has sent to a subscriber satisfies `predicate`, and returns it.
 * @template State
 * @param {Store<State>} store
 * @param {(state: State) => unknown} predicate
 * @returns {Promise<State>}
 */
export async function stateWhere(store, predicate) {
  let state = store.getSnapshot();
  const unsubscribe = store.subscribe((next) => (state = next));
  const describe = () => `${predicate}; the state is ${JSON.stringify({ ...state, seats: undefined })}`;
  await waitUntil(describe, () => predicate(state), 20).finally(unsubscribe);
  return state;
}

/** @param {Queue} queue @param {string} phase */
export const phaseIs = (queue, phase) => stateWhere(queue, (state) => state.phase === phase);

/** A queue that is closed after the test. @param {TestContext} t @param {QueueOptions} options */
export function openQueue(t, options) {
  const queue = createQueue(options);
  t.after(queue.close);
  return queue;
}

/** A visitor who is inside, with the seat map loaded. @param {TestContext} t @param {QueueOptions} options */
export async function enterSeatWindow(t, options) {
  const queue = openQueue(t, options);
  const seats = createSeats(queue);
  await queue.join();
  await phaseIs(queue, "admitted");
  await queue.enter();
  await stateWhere(seats, ({ hall }) => hall);
  return { queue, seats };
}

/**
 * Routes this test's `fetch` calls through `handle`.
 * @param {TestContext} t
 * @param {(request: string, send: () => Promise<Response>) => Promise<Response>} handle Gets the method and URL.
 */
export function interceptFetch(t, handle) {
  const realFetch = fetch;
  /** @type {typeof fetch} */
  const intercepted = (url, options) => handle(`${options?.method ?? "GET"} ${url}`, () => realFetch(url, options));
  return t.mock.method(globalThis, "fetch", intercepted).mock;
}
