// @ts-check
// The buttons that download a table of the API as xlsx or CSV.

import { button } from "./markup.js";
import { messages } from "../lists/messages/lists.messages.js";

/** Requests decimal commas in CSV if the browser's locale uses them. Spreadsheets parse numbers by the computer's
 * locale.
 * @returns {Record<string, string>} */
const csvDecimalParam = () => ((1.5).toLocaleString(navigator.language).includes(",") ? { decimal: "comma" } : {});

/**
 * @param {import("../shell/shell.js").Shell} shell
 * @param {string} path The route, relative to the opening
 * @param {() => Record<string, string>} params Returns the query parameters at the time of the click
 * @param {string} name The file's name after the opening's id, without an extension
 */
export function downloadButtons(shell, path, params, name) {
  return Object.entries({ xlsx: messages.downloadExcel, csv: messages.downloadCsv }).map(([format, text]) => {
    const download = () => {
      shell.tell("");
      const query = { ...params(), format, ...(format === "csv" && csvDecimalParam()) };
      return shell.save(path, query, `${shell.opening}-${name}.${format}`);
    };
    return button(text, download, { name: format });
  });
}
