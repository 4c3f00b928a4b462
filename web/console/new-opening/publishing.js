// @ts-check
// Scheduling an opening: in one request if it fits, otherwise in parts.

import { Refused, explained } from "../shell/api-client.js";
import { kindOf } from "../localization/problems.js";
import { number, say } from "../localization/localization.js";

/** @typedef {{plans?: Record<string, unknown>, details?: Record<string, unknown>, showings?: {showing: string, plan: string}[]}} Body */

/** The server's limit for a request. Kafka may have a lower one, which only a refusal reveals. */
const MAX_REQUEST_BYTES = 15 * 2 ** 20;
const AT_ONCE = 6;

/** Sends the opening with its first showing, so that it is never a waiting room without seats, and then the rest.
 * Each request is idempotent, so sending the same body again resumes.
 * @param {import("../shell/shell.js").Shell} shell @param {string} url @param {Body} body */
async function inParts(shell, url, { plans = {}, details = {}, showings: [first, ...later] = [], ...rest }) {
  const only = (/** @type {Record<string, unknown>} */ all) => Object.fromEntries(Object.entries(all).filter(([name]) => name === first?.plan));
  const send = (/** @type {string} */ path, /** @type {unknown} */ part) => shell.desk.command("PUT", url + path, part);
  let answer = await send("", { ...rest, plans: only(plans), details: only(details), showings: first ? [first] : [] });
  const steps = [
    Object.keys(plans).filter((name) => name !== first?.plan).map((name) => ({ path: `/plans/${encodeURIComponent(name)}`, part: { seating: plans[name], details: details[name] } })),
    later.map(({ showing, ...part }) => ({ path: `/showings/${encodeURIComponent(showing)}`, part })),
  ];
  const all = number(steps.flat().length);
  let sent = 0;
  for (const parts of steps) {
    while (parts.length > 0) {
      shell.tell(say(`Adding halls and showings: ${number(sent)} of ${all}. Keep this page open.`, `상영관과 회차 추가 중: ${all}개 중 ${number(sent)}개. 페이지를 닫지 마세요.`));
      const answers = await Promise.all(parts.splice(0, AT_ONCE).map(({ path, part }) => send(path, part).catch((refused) => {
        throw refused instanceof Refused ? new Incomplete(path, refused) : refused;
      })));
      [answer, sent] = [answers[answers.length - 1], sent + answers.length];
    }
  }
  shell.tell("");
  return answer;
}

/** The opening is public, but lacks some of its halls or showings. */
export class Incomplete extends Error {
  /** @param {string} path @param {Refused} refused */
  constructor(path, refused) {
    super(say(`The opening is published only in part. It stopped at ${path}: ${explained(refused)} Publish it again to add the rest.`,
      `일부만 공개되었습니다. ${path}에서 중단됨: ${explained(refused)} 다시 공개하면 나머지를 추가합니다.`));
  }
}

/** @param {import("../shell/shell.js").Shell} shell @param {string} opening @param {Body} body @returns {Promise<{as_of: string}>} */
export async function publishOpening(shell, opening, body) {
  const url = `/v1/openings/${encodeURIComponent(opening)}`;
  if (new Blob([JSON.stringify(body)]).size > MAX_REQUEST_BYTES) return inParts(shell, url, body);
  return shell.desk.command("PUT", url, body).catch((refused) => {
    // `id-reused` is the answer to the whole body once its first part is there.
    const needsParts = refused instanceof Refused && (refused.status === 413 || kindOf(refused.document) === "id-reused");
    if (!needsParts) throw refused;
    return inParts(shell, url, body);
  });
}
