// @ts-check
// Imports seating plans for an opening that is already published.

import { ApiError } from "../shell/api-client.js";
import { base64 } from "../widgets/draft-fields.js";
import { fileErrorList, fileErrorText, needsAnswer } from "./file-errors.js";
import { awaitsConfirmation, checkPlanFiles, encodingNotice } from "./table-encoding.js";
import { hallOf } from "../hall/hall-drawing.js";
import { button, field, html } from "../widgets/markup.js";
import { messages } from "./messages/plans.messages.js";

/** @typedef {{seating: any, details: Record<string, any>}} Plan */
/** @typedef {import("./table-encoding.js").LegacyEncoding} LegacyEncoding */

/** Copies the prices, seat kinds and other details that the new plan omits from the old plan. A plan editor's file has
 * no prices or seat kinds.
 * @param {Plan} plan @param {Plan} old @returns {Plan} */
function inheritDetails({ seating, details }, old) {
  const { byId, categories } = hallOf({ seating });
  const categoryNames = new Set(categories.map((/** @type {{name: string}} */ { name }) => name));
  const inherited = ["category_prices", "seat_prices", "kinds", "blocked", "opens_at"].map((part) => {
    const remaining = Object.entries(old.details[part] ?? {}).filter(([name]) =>
      (part === "category_prices" ? categoryNames : byId).has(name),
    );
    return [part, { ...Object.fromEntries(remaining), ...details[part] }];
  });
  /** @type {import("../prices/fares.js").TicketType[]} */
  const oldTypes = old.details.ticket_types ?? [];
  const stillSold = oldTypes
    .map((type) => ({
      ...type,
      category_prices: Object.fromEntries(
        Object.entries(type.category_prices ?? {}).filter(([name]) => categoryNames.has(name)),
      ),
    }))
    .filter((type, index) => index === 0 || Object.keys(type.category_prices).length > 0);
  const types = details.ticket_types?.length ? details.ticket_types : stillSold;
  return { seating, details: { ...old.details, ...details, ...Object.fromEntries(inherited), ticket_types: types } };
}

/** Safari lacks `requestSubmit` before version 16. @param {HTMLFormElement | null} form */
function submit(form) {
  if (form?.reportValidity()) form.dispatchEvent(new Event("submit", { cancelable: true }));
}

/** The inputs for a seating plan and its price table. `read` imports them; if they have errors, it shows those and
 * throws. Answering an import question submits the form again.
 * @param {import("../shell/shell.js").Shell} shell */
export function planFileFields(shell) {
  /** @type {import("./file-errors.js").Answers} */
  let answers = {};
  let dropsBands = false;
  const errorArea = html("div", { class: "file-faults", role: "alert" });
  const resetAnswers = () => {
    answers = {};
    dropsBands = false;
    errorArea.replaceChildren();
  };
  const [seating, prices] = [
    html("input", { type: "file", name: "seating", required: true, onchange: resetAnswers }),
    html("input", { type: "file", name: "prices", onchange: resetAnswers }),
  ];
  const currency = html("input", { name: "currency", size: 4, pattern: "[A-Za-z]{3}", placeholder: "KRW" });
  const bytes = (/** @type {HTMLInputElement} */ { files }) => (files?.[0] ? base64(files[0]) : undefined);
  const nameOf = (/** @type {HTMLInputElement} */ { files }) => files?.[0]?.name ?? "";
  const retry = (/** @type {import("./file-errors.js").Answers} */ newAnswers) => {
    answers = newAnswers;
    submit(seating.form);
  };
  return {
    fields: [
      field(messages.planFile, seating, "wide"),
      field(messages.priceFile, prices),
      field(messages.priceFileCurrency, currency),
      errorArea,
    ],
    /** @param {Plan} [old] @returns {Promise<Plan>} */
    async read(old) {
      const request = {
        plan: await bytes(seating),
        hall_name: old?.seating.name ?? nameOf(seating).replace(/\.\w+$/, ""),
        prices: await bytes(prices),
        currency: currency.value.toUpperCase() || undefined,
        ...answers,
      };
      /** @type {{plan: Plan, bands: Record<string, unknown>, faults: import("./file-errors.js").FileError[], plan_encoding?: LegacyEncoding, prices_encoding?: LegacyEncoding}} */
      const check = await checkPlanFiles(shell.desk, request, shell.zone);
      const { plan, bands, faults } = check;

      /** @type {[string, LegacyEncoding | undefined][]} */
      const tables = [
        [nameOf(seating), check.plan_encoding],
        [nameOf(prices), check.prices_encoding],
      ];
      const unconfirmed = faults.length === 0 && tables.find(([, read]) => awaitsConfirmation(read, answers));
      errorArea.replaceChildren();
      if (unconfirmed || faults.length > 0)
        errorArea.append(encodingNotice(tables, answers, retry, Boolean(unconfirmed)));
      if (unconfirmed) throw new ApiError(422, { detail: messages.fileNeedsAnswer(unconfirmed[0]) });

      // A plan stores only the standard prices, so ask for confirmation before dropping the file's other price bands.
      if (Object.keys(bands).length > 0 && !dropsBands) {
        const confirm = () => {
          dropsBands = true;
          submit(seating.form);
        };
        errorArea.append(
          html("p", { class: "fault" }, messages.bandsNotInPlan(Object.keys(bands).join(", "))),
          html("p", { class: "acts answers" }, button(messages.useStandardPrices, confirm, { name: "drop-bands" })),
        );
        throw new ApiError(422, { detail: messages.fileNeedsAnswer(nameOf(prices)) });
      }
      if (faults.length === 0) return old ? inheritDetails(plan, old) : plan;
      const name = nameOf(faults[0].file === "plan" ? seating : prices);
      errorArea.append(fileErrorList({ name, answers }, faults, retry));
      throw new ApiError(422, {
        detail: needsAnswer(faults) ? messages.fileNeedsAnswer(name) : fileErrorText(name, faults[0]),
      });
    },
  };
}
