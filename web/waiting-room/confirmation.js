// @ts-check
// The dialog that asks before something that cannot be taken back. It is not a part, because it must open offline.

import { say as setText } from "../seats/element.js";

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
