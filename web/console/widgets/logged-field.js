// @ts-check
// Fields for free text that enters the log, which cannot be edited or erased.

import { field, html } from "./markup.js";
import { say as localize } from "../localization/localization.js";

/** @param {string} label @param {HTMLElement} control @param {string} [className] */
export function loggedField(label, control, className) {
  const wrapper = field(label, control, className);
  wrapper.append(
    html(
      "small",
      { class: "logged" },
      localize(
        "Kept in the log for good, and auditors see it. Enter no names or contact details.",
        "기록에 영구히 남고 감사자도 볼 수 있습니다. 이름이나 연락처는 쓰지 마세요.",
      ),
    ),
  );
  return wrapper;
}
