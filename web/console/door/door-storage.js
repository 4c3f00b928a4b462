// @ts-check
// The copies that a door stores for offline use. They can be downloaded again, so they are deleted when the key is signed
// out or revoked. Check-ins and payments that the server lacks are in `offline-records.js`, and stay.

import { deleteAllStored } from "../shell/storage.js";

export const LIST_PREFIX = "door/";
export const PROGRAMME_PREFIX = "door-openings/";
/** Storage that hangs must not keep a key signed in. */
const DELETE_TIMEOUT_MS = 3_000;

let isClosed = false;

/** A failure is only logged, so that a phone with full storage can still check tickets.
 * @param {import("../shell/storage.js").SharedRecord} record @param {unknown} value */
export async function storeCopy(record, value) {
  if (!isClosed) await record.write(value).catch((error) => reportError(error));
}

/** Deletes the copies, and stores no more until the page is reloaded, because a download may still be under way. */
export async function closeDoorStorage() {
  isClosed = true;
  const deleted = Promise.all([LIST_PREFIX, PROGRAMME_PREFIX].map(deleteAllStored)).catch((error) =>
    reportError(error),
  );
  await Promise.race([deleted, new Promise((resolve) => setTimeout(resolve, DELETE_TIMEOUT_MS))]);
}
