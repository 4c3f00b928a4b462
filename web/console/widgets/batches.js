// @ts-check
// Limits how many requests are in flight, for work on all of a chain's venues.

const MAX_CONCURRENT_REQUESTS = 6;

/** Like `Promise.all(items.map(action))`, but a few at a time.
 * @template Item, Result @param {Item[]} items @param {(item: Item) => Promise<Result>} action
 * @returns {Promise<Result[]>} */
export async function mapInBatches(items, action) {
  const results = [];
  for (let at = 0; at < items.length; at += MAX_CONCURRENT_REQUESTS)
    results.push(...(await Promise.all(items.slice(at, at + MAX_CONCURRENT_REQUESTS).map((item) => action(item)))));
  return results;
}
