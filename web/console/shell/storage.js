// @ts-check
// Stores drafts and door lists in IndexedDB, because an arena's plan exceeds the `localStorage` quota.

import { uuid } from "../../shared/digest.js";

/** Each shared record's revision is in `localStorage`, which a tab can check without waiting for a transaction. */
const REVISION_PREFIX = "usher-revision/";

/** @type {Promise<IDBDatabase> | undefined} */
let database;

/**
 * @param {IDBTransactionMode} mode
 * @param {(store: IDBObjectStore) => IDBRequest} makeRequest
 * @returns {Promise<any>}
 */
async function inTransaction(mode, makeRequest) {
  database ??= new Promise((resolve, reject) => {
    const request = indexedDB.open("usher-console");
    request.onupgradeneeded = () => request.result.createObjectStore("kept");
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
  const transaction = (await database).transaction("kept", mode);
  const request = makeRequest(transaction.objectStore("kept"));
  // Commit explicitly; otherwise an immediate reload would abort the transaction.
  transaction.commit();
  return new Promise((resolve, reject) => {
    transaction.oncomplete = () => resolve(request.result);
    transaction.onabort = () => reject(transaction.error);
  });
}

/** @param {string} name */
function revisionOf(name) {
  try {
    return localStorage.getItem(REVISION_PREFIX + name);
  } catch {
    return null;
  }
}

/** @param {string} name @param {string | null} revision */
function setRevision(name, revision) {
  try {
    if (revision) localStorage.setItem(REVISION_PREFIX + name, revision);
    else localStorage.removeItem(REVISION_PREFIX + name);
  } catch {
    // `localStorage` is full or blocked. The record itself can still be saved, but other tabs will not notice.
  }
}

/** @param {string} name @param {unknown} value */
export const putStored = (name, value) => inTransaction("readwrite", (store) => store.put(value, name));

/** @param {string} name */
export function deleteStored(name) {
  setRevision(name, null);
  return inTransaction("readwrite", (store) => store.delete(name));
}

/** @param {string} prefix */
const startingWith = (prefix) => IDBKeyRange.bound(prefix, `${prefix}\uffff`);

/** All stored values whose keys start with `prefix`. @param {string} prefix @returns {Promise<any[]>} */
export const listStored = (prefix) => inTransaction("readonly", (store) => store.getAll(startingWith(prefix)));

/** Deletes all values whose keys start with `prefix`, including those that are being written. @param {string} prefix */
export async function deleteAllStored(prefix) {
  /** @type {string[]} */
  const names = await inTransaction("readwrite", (store) => {
    const keys = store.getAllKeys(startingWith(prefix));
    store.delete(startingWith(prefix));
    return keys;
  });
  for (const name of names) setRevision(name, null);
}

/** A stored value that several tabs may have open. Check `isChangedElsewhere` before overwriting it. */
export class SharedRecord {
  /** The revision that this tab last read or wrote. @type {string | null} */
  #revision = null;
  #hasWrittenRevision = false;

  /** @param {string} name */
  constructor(name) {
    this.name = name;
  }

  /** Whether another tab has written or deleted the value since this one last read or wrote it. */
  get isChangedElsewhere() {
    return revisionOf(this.name) !== this.#revision;
  }

  /** Whether the value has been deleted since this tab wrote it. */
  get isDeleted() {
    return this.#hasWrittenRevision && revisionOf(this.name) === null;
  }

  read() {
    this.#revision = revisionOf(this.name);
    return inTransaction("readonly", (store) => store.get(this.name));
  }

  /** @param {unknown} value */
  async write(value) {
    await putStored(this.name, value);
    // Publish the revision only now, or another tab could read the old value under the new revision.
    setRevision(this.name, uuid());
    this.#revision = revisionOf(this.name);
    this.#hasWrittenRevision = this.#revision !== null;
  }
}
