// @ts-check
// @served-as kept.js
// Stores drafts and door lists in IndexedDB, because an arena's plan exceeds the `localStorage` quota.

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

/** @param {string} name @param {unknown} value */
export const putStored = (name, value) => inTransaction("readwrite", (store) => store.put(value, name));

/** @param {string} name */
export const deleteStored = (name) => inTransaction("readwrite", (store) => store.delete(name));

/** All stored values whose keys start with `prefix`. @param {string} prefix @returns {Promise<any[]>} */
export const listStored = (prefix) =>
  inTransaction("readonly", (store) => store.getAll(IDBKeyRange.bound(prefix, `${prefix}\uffff`)));

/** @deprecated Use `putStored`. */
export const keep = putStored;
/** @deprecated Use `deleteStored`. */
export const discard = deleteStored;
/** @deprecated Use `listStored`. */
export const kept = listStored;
