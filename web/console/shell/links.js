// @ts-check
// Links that staff share with visitors.

import { button, field, html } from "../widgets/markup.js";
import { showDialog } from "../widgets/dialogs.js";
import { messages } from "./messages/shell.messages.js";
import { organiserUrl } from "../../shared/onward.js";

/** @param {string} opening */
export const openingPageUrl = (opening) => `${location.origin}/openings/${opening}`;

/** Whether a shop URL is configured, to which the visitors' pages can redirect for payment. */
export const hasShop = () => Boolean(organiserUrl("payment") ?? organiserUrl("continue"));

/** A link with a copy button. The link is also shown as text, because the clipboard API needs HTTPS.
 * @param {string} label @param {string} url */
export function linkField(label, url) {
  const input = html("input", { name: "link", readonly: true, value: url, onfocus: ({ target }) => target.select() });
  const outcome = html("span", { role: "status" });
  async function copy() {
    try {
      await navigator.clipboard.writeText(url);
      outcome.textContent = messages.copied;
    } catch {
      input.focus();
      outcome.textContent = messages.copyManually;
    }
  }
  return html(
    "div",
    { class: "link" },
    field(label, input, "wide"),
    html("p", { class: "acts" }, button(messages.copyLink, copy, { name: "copy" }), outcome),
  );
}

/** @param {string} opening */
export const showFansLink = (opening) =>
  showDialog({
    title: messages.linkTitle,
    fields: [linkField(messages.linkLabel, openingPageUrl(opening))],
    no: messages.close,
  });
