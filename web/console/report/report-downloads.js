// @ts-check
// The buttons that download the report's sales with the figures that the screen shows.

import { downloadButtons } from "../widgets/download-buttons.js";

/** @param {import("../shell/shell.js").Shell} shell @param {object} report @param {"film" | "showing"} by */
export function reportDownloads(shell, report, by) {
  // During a rolling release, the report may come from release 0.5.0, which has no till and refuses `figures`.
  const params = { by, ...("till" in report && { figures: "revenue" }) };
  return downloadButtons(shell, "/report", () => params, `sales-by-${by}`);
}
