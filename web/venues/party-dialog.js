// @ts-check
// Asks a visitor who is about to wait for their cinema how many seats they want, and whether they need a wheelchair space.

import { element, say as setText } from "../seats/element.js";

/** @typedef {{seats: number, wheelchair: boolean}} Party */

/** The largest party that is offered, even if the policy allows more seats. */
const MAX_PARTY_SIZE = 10;

export class PartyDialog {
  #dialog = element("dialog", { id: "party", "aria-labelledby": "party-title" });
  /** Renders the open question's warning again. */
  refresh = () => {};

  constructor() {
    document.body.append(this.#dialog);
  }

  /**
   * Resolves to the party, or to null if the visitor does not want to wait.
   * @param {{title: string, text: string, count: string, wheelchair: string, go: string, stay: string}} texts
   * @param {Party} suggested
   * @param {number} maxSeats
   * @param {(party: Party) => string | null} warningOf
   * @returns {Promise<Party | null>}
   */
  ask(texts, suggested, maxSeats, warningOf) {
    const dialog = this.#dialog;
    const length = Math.min(maxSeats, MAX_PARTY_SIZE);
    const sizes = Array.from({ length }, (_, index) => index + 1).map((size) => {
      const checked = size === Math.min(suggested.seats, length);
      const input = element("input", { type: "radio", name: "seats", value: size, checked, autofocus: checked });
      return element("label", {}, input, element("span", {}, String(size)));
    });
    const wheelchair = element("input", { type: "checkbox", name: "wheelchair", checked: suggested.wheelchair });
    const warning = element("p", { id: "party-warning", class: "warning", role: "status" });

    const form = element(
      "form",
      { method: "dialog" },
      element("fieldset", { class: "people" }, element("legend", {}, texts.count), ...sizes),
      element("label", { class: "wheelchair" }, wheelchair, element("span", {}, texts.wheelchair)),
      warning,
      element(
        "div",
        { class: "answers" },
        element("button", { id: "party-go", class: "main", value: "wait" }, texts.go),
        element("button", { id: "party-stay" }, texts.stay),
      ),
    );
    const party = () => ({ seats: Number(new FormData(form).get("seats")), wheelchair: wheelchair.checked });
    this.refresh = () => setText(warning, warningOf(party()));
    form.addEventListener("change", this.refresh);
    this.refresh();

    dialog.replaceChildren(element("h2", { id: "party-title" }, texts.title), element("p", {}, texts.text), form);
    dialog.returnValue = "";
    dialog.showModal();

    return new Promise((resolve) => {
      dialog.onclose = () => resolve(dialog.returnValue === "wait" ? party() : null);
    });
  }

  /** Withdraws the question. */
  close() {
    if (this.#dialog.open) this.#dialog.close("");
  }
}
