// @ts-check
// The buttons that download the report's sales with the figures that the screen shows.

import { downloadButtons } from "../widgets/download-buttons.js";

/** @param {import("../shell/shell.js").Shell} shell @param {"film" | "showing"} by */
export const reportDownloads = (shell, by) =>
  downloadButtons(shell, "/report", () => ({ by, figures: "revenue" }), `sales-by-${by}`);
