// @ts-check
// The programme screen, on which an operator imports, corrects and copies a published opening's showings.

import { loggedField } from "../widgets/logged-field.js";
import { lazyDetails } from "../widgets/long-lists.js";
import { html } from "../widgets/markup.js";
import { nextOpeningAction } from "../new-opening/next-opening.js";
import { overlapNotice } from "./overlap-notice.js";
import { saleEndNotices } from "./sale-end.js";
import { publishedTarget } from "./published-schedule.js";
import { scheduleCopy } from "./schedule-copy.js";
import { scheduleImport } from "./schedule-import.js";
import { messages } from "./messages/schedule.messages.js";

/** @type {import("../screens.js").Mount} */
export function mount(section, shell) {
  const target = publishedTarget(shell);
  const reason = html("input", {
    id: "reason",
    maxlength: 300,
    oninput: ({ target: input }) => {
      shell.reason = input.value;
    },
  });
  const saleEnds = saleEndNotices(shell);
  const overlaps = overlapNotice(shell);
  section.append(
    overlaps.area,
    saleEnds.area,
    nextOpeningAction(shell),
    html("h2", {}, messages.importTitle),
    html("div", { id: "import-schedule" }, scheduleImport(shell, target)),
    lazyDetails({ id: "copy-schedule" }, {}, messages.copyTitle, () => scheduleCopy(shell, target, shell.showings)),
    loggedField(messages.reason, reason, "wide"),
  );
  return {
    refresh() {
      if (reason.value !== shell.reason) reason.value = shell.reason;
      overlaps.refresh();
      return saleEnds.refresh();
    },
    leave() {
      shell.reason = "";
    },
  };
}
