// @ts-check
// Shows how the server read a table that is not Unicode, and lets staff choose another encoding.

import { selectInput } from "../widgets/draft-fields.js";
import { button, field, html } from "../widgets/markup.js";
import { language } from "../localization/localization.js";
import { messages } from "./messages/plans.messages.js";

/**
 * @typedef {import("../../../client/schema.js").components["schemas"]["LegacyEncoding"]} LegacyEncoding
 * @typedef {import("./file-errors.js").Answers} Answers
 * @typedef {import("./file-errors.js").FileError} FileError
 */

/** Sends a check, and repeats it with the hints for guessing an encoding if it needs them. They are not sent at once,
 * because an instance of 0.9.0 would refuse every file during a rolling upgrade.
 * @template {{faults: FileError[]}} Check
 * @param {(hints: object) => Promise<Check>} send @param {string} [zone] The venue's, unless the request has it */
export async function sendWithEncodingHints(send, zone) {
  const check = await send({});
  const needsHints = check.faults.some(({ cause }) => cause === "unknown-encoding");
  return needsHints ? send({ language: language(), time_zone: zone }) : check;
}

/** Sends `POST /v1/plan-checks`.
 * @param {import("../shell/api-client.js").ApiClient} api @param {Record<string, unknown>} body
 * @param {string | undefined} zone @returns {Promise<any>} */
export const checkPlanFiles = (api, body, zone) =>
  sendWithEncodingHints(
    (hints) => api.command("POST", "/v1/plan-checks", { ...body, names_confirmed: undefined, ...hints }),
    zone,
  );

/** A file that takes effect without a preview waits until staff have seen its names.
 * @param {LegacyEncoding | undefined} read @param {Answers} [answers] */
export const awaitsConfirmation = (read, answers) => Boolean(read) && !answers?.names_confirmed;

/**
 * @param {[string, LegacyEncoding | undefined][]} tables Each file's name, and how it was read
 * @param {Answers | undefined} answers
 * @param {(answers: Answers) => unknown} retry Checks the files again with these answers
 * @param {boolean} [asksToConfirm]
 */
export function encodingNotice(tables, answers, retry, asksToConfirm = false) {
  const legacy = tables.flatMap(([name, read]) => (read ? { name, ...read } : []));
  // A chosen encoding that does not fit gives only an error, and staff must be able to choose again.
  const current = legacy[0]?.encoding ?? answers?.encoding;
  if (typeof current !== "string") return "";

  const choices = Object.entries({ [current]: current, ...messages.encodings });
  // The other answers are dropped, because they may contain garbled names.
  const picker = selectInput("encoding", choices, current, (encoding) => retry({ encoding }));
  const confirm = () => retry({ ...answers, names_confirmed: "true" });
  return html(
    "div",
    { class: "step encoding" },
    legacy.map(({ name, encoding, names }) => html("p", {}, messages.readAs(name, encoding, names.join(", ")))),
    html(
      "div",
      { class: "fields" },
      field(messages.encoding, picker),
      asksToConfirm && button(messages.namesAreRight, confirm, { name: "confirm-names" }),
    ),
  );
}
