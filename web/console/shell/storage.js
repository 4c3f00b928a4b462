// @ts-check
// @served-as kept.js
// What the browser keeps over a reload: drafts and door lists. An arena's plan is
// more than `localStorage` has room for.

/** @type {Promise<IDBDatabase> | undefined} */
let opened;

/**
 * @param {IDBTransactionMode} mode
 * @param {(store: IDBObjectStore) => IDBRequest} ask
 * @returns {Promise<any>}
 */
async function within(mode, ask) {
  opened ??= new Promise((done, failed) => {
    const request = indexedDB.open("usher-console");
    request.onupgradeneeded = () => request.result.createObjectStore("kept");
    request.onsuccess = () => done(request.result);
    request.onerror = () => failed(request.error);
  });
  const transaction = (await opened).transaction("kept", mode);
  const request = ask(transaction.objectStore("kept"));
  // Or a reload right now would take it back.
  transaction.commit();
  return new Promise((done, failed) => {
    transaction.oncomplete = () => done(request.result);
    transaction.onabort = () => failed(transaction.error);
  });
}

/** @param {string} name @param {unknown} value */
export const keep = (name, value) => within("readwrite", (store) => store.put(value, name));

/** @param {string} name */
export const discard = (name) => within("readwrite", (store) => store.delete(name));

/** All whose names begin so. @param {string} prefix @returns {Promise<any[]>} */
export const kept = (prefix) => within("readonly", (store) => store.getAll(IDBKeyRange.bound(prefix, `${prefix}\uffff`)));
