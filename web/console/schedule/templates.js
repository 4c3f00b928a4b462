// @ts-check
// The buttons that download an opening's showings or prices as a table to edit and import.

import { button, saveFile } from "../widgets/markup.js";
import { language } from "../localization/localization.js";
import { messages } from "./messages/schedule.messages.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("./schedule-preview.js").ProgrammeHall} ProgrammeHall
 */

/** @param {Shell} shell @param {object} programme @param {string} [zone]
 * @returns {Promise<{schedule: string, prices: Record<string, string>}>} */
const templates = (shell, programme, zone) =>
  shell.desk.command("POST", "/v1/schedule-templates", { programme, language: language(), time_zone: zone });

/** @param {string} name @param {string} text */
const saveCsv = (name, text) => saveFile(new Blob([text], { type: "text/csv" }), name);

/** @param {Shell} shell @param {import("./schedule-preview.js").ScheduleTarget} target */
export function scheduleTemplateButton(shell, target) {
  const download = async () => {
    const { programme } = await target.describe();
    saveCsv("schedule.csv", (await templates(shell, programme, target.zone)).schedule);
  };
  return button(messages.scheduleTemplate, download, { name: "schedule-template" });
}

/** @param {Shell} shell @param {() => ProgrammeHall[]} halls
 * @param {import("./schedule-preview.js").ScheduledShowing[]} [showings] Their own prices become numbered bands */
export function priceTemplateButton(shell, halls, showings = []) {
  const download = async () => {
    const { prices } = await templates(shell, { halls: halls(), showings });
    for (const [name, text] of Object.entries(prices)) saveCsv(name, text);
  };
  return button(messages.priceTemplate, download, { name: "price-template" });
}
