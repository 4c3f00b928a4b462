// @ts-check
// Plans for an opening that is published already.

import { Refused } from "./desk.js";
import { base64 } from "./draft-fields.js";
import { hallOf } from "./hall-drawing.js";
import { field, html } from "./markup.js";
import { say } from "./say.js";

/** @typedef {{seating: any, details: Record<string, any>}} Plan */

/** The editor's file knows no prices and no kinds of seats: what it does not say stays as it was.
 * @param {Plan} plan @param {Plan} old @returns {Plan} */
function inherit({ seating, details }, old) {
  const { byId, categories } = hallOf({ seating });
  const named = new Set(categories.map((/** @type {{name: string}} */ { name }) => name));
  const kept = ["category_prices", "seat_prices", "kinds", "blocked", "opens_at"].map((part) => {
    const still = Object.entries(old.details[part] ?? {}).filter(([name]) => (part === "category_prices" ? named : byId).has(name));
    return [part, { ...Object.fromEntries(still), ...details[part] }];
  });
  /** @type {import("./fares.js").TicketType[]} */
  const oldTypes = old.details.ticket_types ?? [];
  const stillSold = oldTypes
    .map((type) => ({ ...type, category_prices: Object.fromEntries(Object.entries(type.category_prices ?? {}).filter(([name]) => named.has(name))) }))
    .filter((type, at) => at === 0 || Object.keys(type.category_prices).length > 0);
  const types = details.ticket_types?.length ? details.ticket_types : stillSold;
  return { seating, details: { ...old.details, ...details, ...Object.fromEntries(kept), ticket_types: types } };
}

/** The fields for a plan's files. `read` throws with every fault that they have.
 * @param {import("./shell.js").Shell} shell */
export function planFiles(shell) {
  const [seating, prices] = [html("input", { type: "file", name: "seating", required: true }),
    html("input", { type: "file", name: "prices" })];
  const currency = html("input", { name: "currency", size: 4, pattern: "[A-Za-z]{3}", placeholder: "KRW" });
  const bytes = (/** @type {HTMLInputElement} */ { files }) => (files?.[0] ? base64(files[0]) : undefined);
  return {
    fields: [
      field(say("The seating plan's file", "좌석 배치도 파일"), seating, "wide"),
      field(say("A table of prices (optional)", "가격표 (선택)"), prices), field(say("Its currency", "가격표의 통화"), currency),
    ],
    /** @param {Plan} [old] @returns {Promise<Plan>} */
    async read(old) {
      const asked = { plan: await bytes(seating), prices: await bytes(prices), currency: currency.value.toUpperCase() || undefined };
      /** @type {{plan: Plan, faults: {line?: number, path?: string, problem: string}[]}} */
      const { plan, faults } = await shell.desk.command("POST", "/v1/plan-checks", asked);
      const named = faults.map(({ line, path, problem }) => [line ? say(`line ${line}`, `${line}번째 줄`)
        : path, problem].filter(Boolean).join(": "));
      if (named.length > 0) throw new Refused(422, { detail: named.join("; ") });
      return old ? inherit(plan, old) : plan;
    },
  };
}
