// @ts-check
// Links that staff share with visitors.

import { button, field, html } from "../widgets/markup.js";
import { choose as showDialog } from "../widgets/dialogs.js";
import { say as localize } from "../localization/localization.js";
import { onward as organiserUrl } from "../../shared/onward.js";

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
      outcome.textContent = localize("Copied.", "복사했습니다.");
    } catch {
      input.focus();
      outcome.textContent = localize("Copy the selected link by hand.", "선택된 링크를 직접 복사하세요.");
    }
  }
  return html(
    "div",
    { class: "link" },
    field(label, input, "wide"),
    html("p", { class: "acts" }, button(localize("Copy the link", "링크 복사"), copy, { name: "copy" }), outcome),
  );
}

/** @param {string} opening */
export const showFansLink = (opening) =>
  showDialog({
    title: localize("The link for fans", "관객에게 알릴 링크"),
    fields: [
      linkField(localize("Fans queue and buy here", "이 주소에서 대기하고 예매합니다"), openingPageUrl(opening)),
    ],
    no: localize("Close", "닫기"),
  });

/** @deprecated Use `openingPageUrl`. */
export const pageOf = openingPageUrl;
