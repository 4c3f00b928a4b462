// @ts-check
// The download of an opening's extract, which auditors check with `usher audit`.

import { ApiError } from "../shell/api-client.js";
import { confirmDialog } from "../widgets/dialogs.js";
import { button, html, saveFile } from "../widgets/markup.js";
import { messages } from "./messages/report.messages.js";

/** @param {import("../shell/shell.js").Shell} shell */
export function extractPanel({ desk: api, opening }) {
  const [file, outcome] = [`${opening}.usher`, html("span", { role: "status" })];
  const url = `/v1/openings/${encodeURIComponent(opening)}/extracts`;

  async function save(query = "") {
    outcome.textContent = messages.extractLoading;
    try {
      saveFile(await api.largeFile(url + query), file);
      outcome.textContent = messages.extractSaved(file);
    } catch (error) {
      outcome.textContent = "";
      throw error;
    }
  }

  async function download() {
    try {
      await save();
    } catch (error) {
      if (!(error instanceof ApiError && error.document.field === "include_valid_references")) throw error;
      const isConfirmed = await confirmDialog({
        title: messages.validReferencesTitle,
        lines: [messages.validReferencesRisk, messages.validReferencesAdvice],
        no: messages.downloadLater,
        yes: messages.downloadAnyway,
        danger: true,
      });
      if (isConfirmed) await save("?include_valid_references=true");
    }
  }

  return html(
    "div",
    { class: "extract" },
    html("h3", {}, messages.extractTitle),
    html("p", {}, messages.extractNote),
    html("p", { class: "acts" }, button(messages.downloadExtract, download, { name: "extract" }), outcome),
  );
}
