// @ts-check
// Publishes an opening: in one request if it fits, otherwise in several.

import { isSameVenue } from "../hall/same-hall.js";
import { mapInBatches } from "../widgets/batches.js";
import { groupBy } from "../widgets/group-by.js";
import { ApiError, errorMessage } from "../shell/api-client.js";
import { locatingOverlaps } from "../localization/overlap-text.js";
import { problemKind } from "../localization/problems.js";
import { number } from "../localization/localization.js";
import { messages } from "./messages/new-opening.messages.js";

/**
 * @import { Shell } from "../shell/shell.js"
 * @typedef {{showing: string, plan: string, title: string, starts_at: string, venue?: string, region?: string, time_zone?: string}} NewShowing
 * @typedef {{plans?: Record<string, unknown>, details?: Record<string, unknown>, showings?: NewShowing[], halls?: Record<string, {plan?: string, venue?: string}[]>}} OpeningBody
 */

/** The server's request size limit. Kafka's record size limit may be lower; the console learns that only from a 413. */
const MAX_REQUEST_BYTES = 15 * 2 ** 20;

/** Adds showings in one request, or in halves if the server finds that too large.
 * @param {Shell} shell @param {string} url @param {NewShowing[]} add
 * @param {NewShowing[]} all The whole opening's, by which an error numbers its showing @returns {Promise<{as_of: string}>} */
async function addShowings(shell, url, add, all) {
  try {
    return await shell.desk.command("PATCH", `${url}/showings`, { add });
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;

    const [, index, member] = /^add\[(\d+)\](.*)/.exec(error.document.field ?? "") ?? [];
    if (index) error.document.field = `showings[${all.indexOf(add[Number(index)])}]${member}`;
    if (error.status !== 413 || add.length === 1) throw error;

    const half = Math.ceil(add.length / 2);
    await addShowings(shell, url, add.slice(0, half), all);
    return addShowings(shell, url, add.slice(half), all);
  }
}

/** A fact needs its venue to be known, although the showings there are added after it. @param {OpeningBody} body */
function factsWithPlaces({ halls = {}, showings = [] }) {
  const facts = Object.values(halls).flat();
  const plans = new Set(facts.map(({ plan }) => plan));
  // A new name has no plan, and may be about any venue.
  const concerned = showings.filter(({ plan }) => plans.has(plan) || plans.has(undefined));
  const byPlace = groupBy(concerned, ({ plan, venue }) => JSON.stringify([plan, venue]));
  const places = [...byPlace.values()].map(([{ plan, venue, region, time_zone }]) => ({
    plan,
    venue,
    region,
    time_zone,
  }));
  return facts.length > 0 ? { ...halls, places: [...places, ...(halls.places ?? [])] } : null;
}

/** Creates the opening with its first showing, so that it never appears as a waiting room without seats. The other
 * plans, the facts about halls and the other showings follow. Publishing the same body again resumes.
 * @param {Shell} shell @param {string} url @param {OpeningBody} body
 * @param {ReturnType<typeof locatingOverlaps>} locate */
async function publishInParts(shell, url, body, locate) {
  const { plans = {}, details = {}, showings: [first, ...later] = [], halls = {}, ...rest } = body;
  const forFirstPlan = (/** @type {Record<string, unknown>} */ byPlan) =>
    Object.fromEntries(Object.entries(byPlan).filter(([name]) => name === first?.plan));
  const isAboutFirst = (/** @type {{plan?: string, venue?: string}} */ { plan, venue }) =>
    plan === first?.plan && (!venue || isSameVenue(venue, first.venue));
  const opening = {
    ...rest,
    plans: forFirstPlan(plans),
    details: forFirstPlan(details),
    halls: Object.fromEntries(Object.entries(halls).map(([list, facts]) => [list, facts.filter(isAboutFirst)])),
    showings: first ? [first] : [],
  };
  let response = await shell.desk.command("PUT", url, opening).catch(locate);

  try {
    const others = Object.keys(plans).filter((name) => name !== first?.plan);
    let sent = 0;
    await mapInBatches(others, async (name) => {
      shell.tell(messages.publishingProgress(number(sent++), number(others.length)));
      const plan = { seating: plans[name], details: details[name] };
      response = await shell.desk.command("PUT", `${url}/plans/${encodeURIComponent(name)}`, plan);
    });

    const facts = factsWithPlaces(body);
    if (facts) response = await shell.desk.command("PATCH", `${url}/halls`, facts);

    /** @type {{showings: NewShowing[]}} */
    const published = await shell.desk.read(`${url}/showings?after=${response.as_of}`);
    const keyOf = (/** @type {NewShowing} */ it) => [it.showing, it.plan, it.title, Date.parse(it.starts_at)].join();
    const known = new Set(published.showings.map(keyOf));
    const missing = later.filter((showing) => !known.has(keyOf(showing)));
    if (missing.length > 0) response = await addShowings(shell, url, missing, [first, ...later]).catch(locate);
  } catch (error) {
    throw error instanceof ApiError ? new PartialPublishError(error) : error;
  }

  shell.tell("");
  return response;
}

/** Thrown when the opening was published, but some of its halls or showings could not be added. */
export class PartialPublishError extends Error {
  /** @param {ApiError} error */
  constructor(error) {
    super(messages.partlyPublished(errorMessage(error)));
  }
}

/** @param {Shell} shell @param {string} opening @param {OpeningBody} body
 * @param {import("../localization/overlap-text.js").KnownShowing[]} [named] The showings with their halls' names
 * @returns {Promise<{as_of: string}>} */
export async function publishOpening(shell, opening, body, named = []) {
  const url = `/v1/openings/${encodeURIComponent(opening)}`;
  const locate = locatingOverlaps([...named, ...(Array.isArray(body?.showings) ? body.showings : [])]);
  if (new Blob([JSON.stringify(body)]).size > MAX_REQUEST_BYTES) return publishInParts(shell, url, body, locate);

  return shell.desk.command("PUT", url, body).catch((error) => {
    // If the opening was partly published, the server rejects the full request with `id-reused`. Continue with separate
    // requests for the plans and showings.
    const needsParts =
      error instanceof ApiError && (error.status === 413 || problemKind(error.document) === "id-reused");
    return needsParts ? publishInParts(shell, url, body, locate) : locate(error);
  });
}
