// @ts-check
// The buttons that download a table of the API as xlsx or CSV.

import { button } from "./markup.js";
import { messages } from "../lists/messages/lists.messages.js";

/** Requests decimal commas in CSV if the browser's locale uses them. Spreadsheets parse numbers by the computer's
 * locale.
 * @returns {Record<string, string>} */
const csvDecimalParam = () => ((1.5).toLocaleString(navigator.language).includes(",") ? { decimal: "comma" } : {});

/** @param {import("../shell/shell.js").Shell} shell
 * @param {(format: string, params: Record<string, string>) => unknown} save Gets the query parameters that select the format */
export function formatButtons(shell, save) {
  return Object.entries({ xlsx: messages.downloadExcel, csv: messages.downloadCsv }).map(([format, text]) => {
    const download = () => {
      shell.tell("");
      return save(format, { format, ...(format === "csv" && csvDecimalParam()) });
    };
    return button(text, download, { name: format });
  });
}

/**
 * @param {import("../shell/shell.js").Shell} shell
 * @param {string} path The route, relative to the opening
 * @param {() => Record<string, string>} params Returns the query parameters at the time of the click
 * @param {string} name The file's name after the opening's id, without an extension
 */
export const downloadButtons = (shell, path, params, name) =>
  formatButtons(shell, (format, query) =>
    shell.save(path, { ...params(), ...query }, `${shell.opening}-${name}.${format}`),
  );
