// @ts-check
// Starts the draft of a season's next opening from the selected one.

import { DRAFT_KEY_PREFIX, blankDraft, editablePrices, editableTitles, slug, uniqueId } from "./draft.js";
import { inheritedFacts } from "./draft-facts.js";
import { earlierHalls } from "./earlier-halls.js";
import { setBand, sharePrices } from "../prices/price-sheets.js";
import { putStored } from "../shell/storage.js";
import { confirmDialog } from "../widgets/dialogs.js";
import { button, field, html } from "../widgets/markup.js";
import { localizedTitle } from "../localization/localization.js";
import { blockText, blockedSeats, isKept, placeName } from "../schedule/stated-halls.js";
import { uuid } from "../../shared/digest.js";
import { messages } from "./messages/new-opening.messages.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("./earlier-halls.js").EarlierHall} EarlierHall
 */

/** A shared hall's plan does not tell another showing's seats from those that are never sold, so there is no default.
 * @param {string} text */
function sharedBlockChoice(text) {
  const options = Object.entries(messages.sharedBlockChoices).map(([value, name]) => html("option", { value }, name));
  /** @type {HTMLSelectElement} */
  const select = html("select", { name: "shared-block", required: true }, html("option", { value: "" }), options);
  return { label: field(messages.sharedBlock(text), select, "wide"), isChosen: () => select.value === "keep" };
}

/** @param {string} text @param {import("../schedule/stated-halls.js").Block} block */
function blockChoice(text, block) {
  // The server keeps a seat out of service until staff put it back.
  const disabled = block.scope === "lasting" && !block.is_inferred;
  const checkbox = html("input", { type: "checkbox", name: "keep-blocked", checked: isKept(block), disabled });
  const label = html("label", { class: "tick" }, checkbox, `${text}, ${messages.blockScopes[block.scope]}`);
  return { label, isChosen: () => checkbox.checked };
}

/** Asks which blocked seats stay blocked. Returns the halls with those blocks, or null if the user cancels.
 * @param {EarlierHall[]} halls */
async function chooseBlockedSeats(halls) {
  const choices = halls.flatMap((hall) =>
    hall.stated.blocks.map((block) => {
      const text = `${placeName(hall.stated)}: ${blockText(block)}`;
      const isShared = hall.isShared && block.scope === "layout";
      return { hall, block, ...(isShared ? sharedBlockChoice(text) : blockChoice(text, block)) };
    }),
  );
  const isConfirmed =
    choices.length === 0 ||
    (await confirmDialog({
      title: messages.blockedSeatsTitle,
      lines: [messages.blockedSeatsHint],
      fields: choices.map(({ label }) => label),
      no: messages.cancel,
      yes: messages.nextOpening,
    }));
  if (!isConfirmed) return null;

  return halls.map((hall) => {
    const kept = choices.flatMap((choice) => (choice.hall === hall && choice.isChosen() ? choice.block : []));
    hall.plan.details.blocked = blockedSeats(kept.filter(({ scope }) => scope !== "lasting"));
    return { ...hall, kept };
  });
}

/** Halls with the same prices share them, so that the next change is typed once.
 * @param {string} opening @param {(EarlierHall & {kept: import("../schedule/stated-halls.js").Block[]})[]} earlier @param {string} zone The draft's */
function draftHalls(opening, earlier, zone) {
  const hasOwnZones = earlier.some(({ stated }) => (stated.time_zone ?? zone) !== zone);
  /** @type {import("./draft.js").DraftHall[]} */
  const halls = [];
  const byPrices = new Map();
  for (const { stated, plan, bands, priceDoubt, kept } of earlier) {
    /** @type {import("./draft.js").DraftHall} */
    const hall = {
      id: uniqueId(
        slug(stated.plan),
        halls.map((other) => other.id),
      ),
      source: `${opening}/${stated.plan}`,
      plan,
      faults: [],
      venue: stated.venue,
      region: stated.region,
      zone: hasOwnZones ? stated.time_zone : undefined,
      priceDoubt,
      origin: { opening, hall: stated },
      ...inheritedFacts(stated, kept),
      ...editablePrices(plan.details, ""),
    };
    for (const [name, prices] of bands) setBand(hall, name, prices, plan.details);
    const signature = JSON.stringify([hall.currency, plan.details.category_prices, plan.details.ticket_types, bands]);
    if (byPrices.has(signature)) sharePrices(byPrices.get(signature), [hall]);
    else byPrices.set(signature, hall);
    halls.push(hall);
  }
  return halls;
}

/** Proposes `week-10` after `week-09`, and `spring-2` after `spring`. @param {string} id */
const nextId = (id) =>
  /\d$/.test(id)
    ? id.replace(/\d{1,9}$/, (digits) => String(Number(digits) + 1).padStart(digits.length, "0"))
    : `${id}-2`;

/** A title that ends in the id's week, as "Jeju · w2" does for `jeju-w2`, gets the next week. Any other number may be
 * a sequel's.
 * @param {import("./draft.js").Titles} titles @param {string} id */
function nextTitles({ en, ko }, id) {
  const part = /\b(?:w|week)-?\d+$/.exec(id)?.[0];
  const next = (/** @type {string} */ title) =>
    part ? title.replace(new RegExp(`\\b${part.replace("-", "[- ]")}$`, "i"), nextId) : title;
  return { en: next(en), ko: next(ko) };
}

/** @param {Shell} shell */
async function startNextOpening(shell) {
  const last = shell.selected;
  const halls = await chooseBlockedSeats((await earlierHalls(shell, last)).filter(({ isCurrent }) => isCurrent));
  if (!halls) return;
  const { policy } = await last.fresh("/policy");
  const { beacon } = await last.fresh("/draw");
  const zone = last.zone ?? Intl.DateTimeFormat().resolvedOptions().timeZone;
  // The sale's times and later phases stay empty, because they have dates.
  const draft = {
    ...blankDraft(uuid(), zone, policy),
    id: nextId(last.opening),
    titles: nextTitles(editableTitles(last.status), last.opening),
    poster: last.status.poster ?? "",
    hasBeacon: Boolean(beacon),
    isRoomOnly: halls.length === 0,
    halls: draftHalls(last.opening, halls, zone),
  };
  await putStored(DRAFT_KEY_PREFIX + draft.key, draft).then(
    () => shell.go("new-opening", { draft: draft.key }),
    () => shell.tell(messages.storageFull, true),
  );
}

/** @param {Shell} shell */
export const nextOpeningAction = (shell) =>
  shell.isLoaded && !shell.status.rehearsal
    ? html(
        "p",
        { class: "acts offer" },
        button(messages.nextOpening, () => startNextOpening(shell), { name: "next-opening" }),
        html("small", {}, messages.nextOpeningHint(localizedTitle(shell.status), shell.opening)),
      )
    : "";
