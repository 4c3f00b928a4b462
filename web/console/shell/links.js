// @ts-check
// Addresses that staff pass on to fans.

import { button, field, html } from "../widgets/markup.js";
import { choose } from "../widgets/dialogs.js";
import { say } from "../localization/localization.js";
import { onward } from "../../shared/onward.js";

/** @param {string} opening */
export const pageOf = (opening) => `${location.origin}/openings/${opening}`;

/** Whether the fans' pages lead to a shop, where they can pay. */
export const hasShop = () => Boolean(onward("payment") ?? onward("continue"));

/** Browsers have a clipboard only over HTTPS, so the link is also shown. @param {string} label @param {string} url */
export function linkField(label, url) {
  const input = html("input", { name: "link", readonly: true, value: url, onfocus: ({ target }) => target.select() });
  const outcome = html("span", { role: "status" });
  async function copy() {
    try {
      await navigator.clipboard.writeText(url);
      outcome.textContent = say("Copied.", "복사했습니다.");
    } catch {
      input.focus();
      outcome.textContent = say("Copy the selected link by hand.", "선택된 링크를 직접 복사하세요.");
    }
  }
  return html("div", { class: "link" }, field(label, input, "wide"), html("p", { class: "acts" }, button(say("Copy the link", "링크 복사"), copy, { name: "copy" }), outcome));
}

/** @param {string} opening */
export const showFansLink = (opening) => choose({
  title: say("The link for fans", "관객에게 알릴 링크"),
  fields: [linkField(say("Fans queue and buy here", "이 주소에서 대기하고 예매합니다"), pageOf(opening))], no: say("Close", "닫기"),
});
