// @ts-check
// The dialogs before and during something that cannot be taken back. They are not a part, because they must open offline.

import { element, say as setText } from "../seats/element.js";

/** A usual response arrives sooner, so the dialog does not flash. */
const PENDING_AFTER_MS = 700;

const $ = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** What the page is showing, and the visitor's holds. */
function situation() {
  const { scene, view } = document.body.dataset;
  const holds = [...document.querySelectorAll("#held [data-hold]")].map((hold) => hold.getAttribute("data-hold"));
  return [scene, view, ...holds].join();
}

/**
 * Resolves to whether the visitor agrees. The question is withdrawn when the page behind it moves on, because
 * the visitor would then give up something else, such as a turn that has just come or another tab's hold.
 * @param {{title: string, text: string, stay: string, go: string}} texts
 * @returns {Promise<boolean>}
 */
export function showConfirmation(texts) {
  const dialog = /** @type {HTMLDialogElement} */ ($("confirm-leave"));
  if (dialog.open) return Promise.resolve(false);

  for (const [part, text] of Object.entries(texts)) setText($(`confirm-${part}`), text);
  dialog.returnValue = "stay";
  dialog.showModal();

  const askedIn = situation();
  const observer = new MutationObserver(() => situation() === askedIn || dialog.close("stay"));
  observer.observe(document.body, { attributeFilter: ["data-scene", "data-view"] });
  observer.observe($("held"), { childList: true });

  return new Promise((resolve) => {
    dialog.onclose = () => {
      observer.disconnect();
      resolve(dialog.returnValue === "leave");
    };
  });
}

/**
 * Blocks the page until a command that gives something up has its response. It is retried without limit, and would
 * otherwise undo whatever the visitor does in the meantime. It cannot be withdrawn, because it may have arrived.
 * @param {Promise<unknown>} response @param {string} text
 */
export function showPending(response, text) {
  const dialog = element("dialog", { class: "pending", role: "alertdialog", "aria-label": text }, text);
  // Escape and Android's Back button close any dialog.
  dialog.onclose = () => dialog.isConnected && dialog.showModal();
  const timer = setTimeout(() => {
    document.body.prepend(dialog);
    dialog.showModal();
  }, PENDING_AFTER_MS);

  const close = () => {
    clearTimeout(timer);
    dialog.close();
    dialog.remove();
  };
  response.then(close, close);
}
