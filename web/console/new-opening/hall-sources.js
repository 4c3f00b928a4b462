// @ts-check
// Sets the seats of a draft's halls from a form, a file, an earlier opening or another hall. A hall that was created by
// a schedule import has no seats until then.

import { inheritedFacts } from "./draft-facts.js";
import { hallName, placeOf, shownHallName } from "./draft-names.js";
import { slug, editablePrices, uniqueId } from "./draft.js";
import { base64, selectInput, fileInput } from "../widgets/draft-fields.js";
import { rebuildPlan } from "./draft-layout.js";
import { blankShowing } from "./draft-showings.js";
import { earlierHalls } from "./earlier-halls.js";
import { findVenueHalls } from "./venue-halls.js";
import { needsAnswer } from "../plans/file-errors.js";
import { decodeJson } from "./json-file.js";
import { checkPlanFiles } from "../plans/table-encoding.js";
import { hallOf, drawDetailed } from "../hall/hall-drawing.js";
import { blankLayout } from "../plans/hall-layout.js";
import { shortList } from "../widgets/long-lists.js";
import { button, field, form, html } from "../widgets/markup.js";
import { localizedTitle } from "../localization/localization.js";
import { sharePrices, sheetOf } from "../prices/price-sheets.js";
import { placeName, statedHalls } from "../schedule/stated-halls.js";
import { hallKey, isSameVenue } from "../hall/same-hall.js";
import { messages } from "./messages/programme.messages.js";
import { units } from "../localization/messages/units.messages.js";

/**
 * @typedef {import("./draft.js").StepContext} StepContext
 * @typedef {import("./draft.js").Draft} Draft
 * @typedef {import("./draft.js").DraftHall} DraftHall
 * @typedef {Pick<DraftHall, "source" | "plan" | "faults" | "layout" | "upload" | "encoding" | "ignored" | "priceDoubt" | "origin" | "outOfService" | "laterPrices" | "shown">} Seats
 */

/** @param {DraftHall} hall */
export const lacksLayout = ({ plan, layout, source }) => !plan && !layout && !source;

/** Finds the hall that has no layout and matches one of `names`. Returns an empty array unless exactly one matches.
 * @param {Draft} draft @param {string[]} names */
function waitingHallNamed({ halls }, names) {
  const keys = names.map(hallKey);
  const waiting = halls.filter(lacksLayout);
  const withVenue = waiting.filter((hall) => hall.venue && keys.includes(hallKey(placeOf(hall))));
  const found =
    withVenue.length > 0
      ? withVenue
      : waiting.filter((hall) => [hallName(hall), shownHallName(hall)].some((name) => keys.includes(hallKey(name))));
  return found.length === 1 ? found : [];
}

/** Sets the seats of `halls`. A hall that already has a name, such as one from a schedule import, keeps it. If `seats`
 * includes prices, they replace the halls' prices.
 * @param {DraftHall[]} halls @param {Seats} seats */
function setSeats(halls, { plan, layout, ...rest }) {
  const hasPrices = (/** @type {ReturnType<typeof editablePrices>} */ { amounts, seatAmounts }) =>
    amounts.size + seatAmounts.size > 0;
  const pricesOf = (/** @type {DraftHall} */ hall) => editablePrices(plan?.details ?? {}, sheetOf(hall).currency);
  for (const hall of halls) {
    const { name } = hall;
    // Another layout lacks the earlier opening's blocks and later prices, so publishing asks about them again.
    const origin = hall.origin && {
      ...hall.origin,
      hall: { ...hall.origin.hall, blocks: [], standard: { ...hall.origin.hall.standard, later: [] } },
    };
    Object.assign(
      hall,
      { upload: undefined, encoding: undefined, ignored: undefined, origin, seatAmounts: new Map() },
      { outOfService: {}, laterPrices: [] },
      rest,
      {
        plan: plan && { seating: { ...plan.seating, ...(name && { name }) }, details: structuredClone(plan.details) },
        layout: layout && { ...structuredClone(layout), ...(name && { name }) },
      },
    );
    if (hasPrices(pricesOf(hall))) Object.assign(hall, pricesOf(hall), { shared: undefined, bands: undefined });
    if (hall.layout) rebuildPlan(hall, hall.layout);
  }
  if (halls.length > 1 && hasPrices(pricesOf(halls[0]))) sharePrices(halls[0], halls);
  // Expand the hall, so that its layout form or its errors are visible even in a collapsed list of halls.
  if (layout || rest.faults.length > 0) halls[0].isOpen = true;
}

/** Finds the halls that should get `seats`: those imported earlier from the same file or opening, so that a
 * corrected file updates them. If there are none, finds the hall called `name` that has no layout yet.
 * @param {Draft} draft @param {string} name @param {Seats} seats */
function hallsFor(draft, name, { source, plan }) {
  const corrected = draft.halls.filter((hall) => source && hall.source === source);
  return corrected.length > 0 ? corrected : waitingHallNamed(draft, [name, plan?.seating.name ?? name]);
}

/** @param {Draft} draft @param {string} name */
function addEmptyHall(draft, name) {
  const takenIds = draft.halls.map((hall) => hall.id);
  const id = uniqueId(slug(name) || "hall", takenIds);
  const prices = editablePrices({}, draft.halls[0] ? sheetOf(draft.halls[0]).currency : "");
  /** @type {DraftHall} */
  const hall = { id, source: "", plan: null, faults: [], ...prices };
  draft.isRoomOnly = false;
  draft.halls.push(hall);
  draft.showings.push(blankShowing(id));
  return hall;
}

/** @param {StepContext} context @param {string} name @param {Seats} seats */
function addHall({ draft, again: rerender }, name, seats) {
  const halls = hallsFor(draft, name, seats);
  setSeats(halls.length > 0 ? halls : [addEmptyHall(draft, name)], seats);
  rerender();
}

/** Parses a plan that the server rejected, because errors are easier to spot in a drawing. Returns null if it cannot be
 * drawn.
 * @param {string} encoded */
function drawablePlan(encoded) {
  try {
    const bytes = Uint8Array.from(atob(encoded), (char) => char.charCodeAt(0));
    const parsed = JSON.parse(decodeJson(bytes) ?? "");
    const plan = { seating: parsed.seating ?? parsed };
    drawDetailed(hallOf(plan), () => "free");
    return plan;
  } catch {
    return null;
  }
}

const withoutExtension = (/** @type {string} */ file) => file.replace(/\.\w+$/, "");

/** @param {StepContext} context @param {import("./draft.js").Upload} upload @returns {Promise<Seats>} */
async function readSeats({ shell, draft }, upload) {
  const { name: source, bytes, answers = {} } = upload;
  const request = { plan: bytes, hall_name: withoutExtension(source), ...answers };
  const check = await checkPlanFiles(shell.desk, request, draft.zone);
  const { plan, faults, ignored_in_hall: ignored, plan_encoding: encoding } = check;
  const mayRetry = encoding || (faults.length > 0 && (needsAnswer(faults) || Object.keys(answers).length > 0));
  return {
    source,
    faults,
    ignored,
    encoding,
    plan: plan ?? drawablePlan(bytes),
    upload: mayRetry ? upload : undefined,
  };
}

/** @param {File} file */
export const uploadOf = async (file) => ({ name: file.name, bytes: await base64(file) });

/** @param {StepContext} context @param {import("./draft.js").Upload} upload */
export async function addHallFromFile(context, upload) {
  addHall(context, withoutExtension(upload.name), await readSeats(context, upload));
}

/** Starts the layout form for `hall`, or for a new hall. @param {StepContext} context @param {DraftHall} [hall] */
export function createLayout({ draft, again: rerender }, hall = addEmptyHall(draft, "hall")) {
  setSeats([hall], {
    source: "",
    faults: [],
    plan: null,
    layout: blankLayout(messages.numberedHall(draft.halls.length)),
  });
  rerender();
  /** @type {HTMLElement | null} */ (document.querySelector(`[data-hall="${hall.id}"] [name=hall-name]`))?.focus();
}

/** Removes a hall's seats but keeps its name, so that staff can supply another layout. @param {DraftHall} hall */
export function clearLayout(hall) {
  hall.name = hallName(hall);
  setSeats([hall], { source: "", plan: null, faults: [] });
}

/** @param {Draft} draft @param {string} opening @param {import("./earlier-halls.js").EarlierHall} earlier */
function addEarlierHall(draft, opening, { stated, plan, priceDoubt }) {
  const { plan: id, venue, region, time_zone: zone } = stated;
  const seats = { source: `${opening}/${id}`, faults: [], plan, priceDoubt, origin: { opening, hall: stated } };
  // One plan may serve several venues, each with its own prices and blocked seats.
  const atVenue = draft.halls.filter((hall) => !venue || !hall.venue || isSameVenue(hall.venue, venue));
  const found = hallsFor({ ...draft, halls: atVenue }, stated.hall_name ?? id, seats);
  const halls = found.length > 0 ? found : [addEmptyHall(draft, id)];

  setSeats(halls, seats);
  for (const hall of halls) {
    Object.assign(hall, inheritedFacts(stated, stated.blocks));
    // A schedule may have called the hall by its new name, but the plan needs its id.
    if (stated.hall_name && hall.plan) hall.name = hall.plan.seating.name = stated.name;
    hall.venue ||= venue;
    hall.region ||= region;
    if (zone !== draft.zone) hall.zone = zone;
  }
}

/** @param {{stated: import("../schedule/stated-halls.js").StatedHall, isShared: boolean}[]} copied */
function sharedHallsWarning(copied) {
  const places = copied.flatMap(({ stated, isShared }) => (isShared ? placeName(stated) : []));
  return places.length > 0 ? messages.sharedHallsCopied(shortList(places)) : "";
}

/** @param {StepContext} context */
export function earlierHallPicker(context) {
  const { shell } = context;
  const openings = shell.openings.filter(({ opening }) => shell.may("manage", opening));
  if (openings.length === 0) return null;
  const planButtons = html("p", { class: "acts earlier" });
  /** @param {string} opening @param {import("../schedule/stated-halls.js").StatedHall} [only] */
  const copy = async (opening, only) => {
    const halls = (await earlierHalls(shell, shell.list.client(opening))).filter(
      ({ stated }) => !only || (only.plan === stated.plan && only.venue === stated.venue),
    );
    for (const hall of halls) addEarlierHall(context.draft, opening, hall);
    context.again();

    const warning = sharedHallsWarning(halls);
    if (warning) shell.tell(warning, true);
  };
  const listPlans = async (/** @type {string} */ opening) => {
    const halls = opening ? await statedHalls(shell.list.client(opening)) : [];
    planButtons.replaceChildren(
      halls.length > 1
        ? button(`+ ${messages.allHalls(units.halls(halls.length))}`, () => copy(opening), { name: "all-halls" })
        : "",
      ...halls.map((hall) => button(`+ ${placeName(hall)}`, () => copy(opening, hall), { value: hall.plan })),
    );
  };
  const choices = [[""], ...openings.map((opening) => [opening.opening, localizedTitle(opening)])];
  return [field(messages.reuseHall, selectInput("earlier", choices, "", listPlans)), planButtons];
}

/** Gives the halls their layouts and broken seats from the venues' openings, and names those that it cannot find.
 * @param {StepContext} context @param {DraftHall[]} waiting @param {string} patterns */
async function takeVenueHalls({ draft, shell, again: rerender, left }, waiting, patterns) {
  shell.tell(messages.readingVenues);
  const { hasOpenings, found, missing, ambiguous } = await findVenueHalls(shell, waiting, patterns);
  if (left.aborted) return shell.tell("");
  if (!hasOpenings) return shell.tell(messages.noMatchingOpening(patterns), true);

  for (const { hall, opening, stated, plan } of found.filter((it) => lacksLayout(it.hall))) {
    // Overlaps and later blocks recognise a hall by its name, so it must be the venue's spelling.
    Object.assign(hall, { name: stated.name, venue: stated.venue, region: hall.region || stated.region });
    if (stated.time_zone !== draft.zone) hall.zone = stated.time_zone;
    const origin = { opening, hall: stated, withoutPrices: true };
    const facts = { ...inheritedFacts(stated, stated.blocks), laterPrices: [] };
    setSeats([hall], { source: `${opening}/${stated.plan}`, faults: [], plan, origin, ...facts });
  }
  rerender();

  const twice = ambiguous.map(({ hall, openings }) => `${placeOf(hall)} (${openings.join(", ")})`);
  const warning = sharedHallsWarning(found);
  const results = [
    found.length > 0 && messages.venueHallsTaken(units.halls(found.length)),
    missing.length > 0 && messages.venueHallsMissing(shortList(missing.map(placeOf))),
    twice.length > 0 && messages.venueHallsAmbiguous(shortList(twice)),
    warning,
  ];
  shell.tell(results.filter(Boolean).join(" "), found.length < waiting.length || warning !== "");
}

/** @param {StepContext} context @param {DraftHall[]} waiting */
function venueHallsForm(context, waiting) {
  const patterns = html("input", {
    name: "halls-from",
    required: true,
    placeholder: "*-w11",
    autocomplete: "off",
    autocapitalize: "none",
  });
  return form(
    { class: "fields" },
    () => takeVenueHalls(context, waiting, patterns.value.trim()),
    field(messages.venueOpenings, patterns),
    html("button", { name: "take-halls" }, messages.takeVenueHalls),
    html("small", { class: "wide" }, messages.venueHallsHint),
  );
}

/** Asks for the layouts of the halls that have none. @param {StepContext} context */
export function missingLayouts(context) {
  const { draft, shell, again: rerender } = context;
  const waiting = draft.halls.filter(lacksLayout);
  if (waiting.length === 0) return null;
  const isChain = shell.venue.hasSeveral || new Set(draft.halls.map(({ venue }) => venue)).size > 1;
  const checkboxes = waiting.map(({ id }) =>
    html("input", { type: "checkbox", name: "needs-layout", value: id, checked: true }),
  );
  const withTicked = (/** @type {(halls: DraftHall[]) => unknown} */ action) => {
    const ticked = waiting.filter((_, index) => checkboxes[index].checked);
    return ticked.length > 0 ? action(ticked) : shell.tell(messages.tickHalls, true);
  };
  const toggleAll = () => {
    const checked = !checkboxes.every((checkbox) => checkbox.checked);
    for (const checkbox of checkboxes) checkbox.checked = checked;
  };
  const { picker: namedFiles, dropping } = fileInput(context, "layouts", async (file) => {
    const seats = await readSeats(context, await uploadOf(file));
    const halls = hallsFor(draft, withoutExtension(file.name), seats);
    if (halls.length === 0) return shell.tell(messages.fileNamesNoHall(file.name), true);
    setSeats(halls, seats);
    rerender();
  });
  const { picker: sharedFile } = fileInput(context, "layout", async (file) => {
    await withTicked(async (halls) => {
      setSeats(halls, await readSeats(context, await uploadOf(file)));
      rerender();
    });
  });
  sharedFile.multiple = false;
  const complete = draft.halls.filter(({ plan, faults }) => plan && faults.length === 0);
  const copyFrom = (/** @type {string} */ id) =>
    withTicked((halls) => {
      const [model] = complete.filter((hall) => hall.id === id);
      if (!model) return;
      const { source, plan, layout, ignored } = model;
      setSeats(halls, { source, plan, layout, ignored, faults: [] });
      for (const hall of halls) Object.assign(hall, { isOpen: false, seatAmounts: new Map(model.seatAmounts) });
      sharePrices(model, halls);
      rerender();
    });
  const ondrop = (/** @type {DragEvent} */ event) => {
    event.preventDefault();
    // Keep the event from the wizard's own drop handler, which would add a new hall for a file that matches no hall.
    event.stopPropagation();
    return dropping.ondrop(event);
  };
  return html(
    "fieldset",
    { class: "step missing-layouts", ondrop },
    html("legend", {}, messages.hallsWithoutLayout(units.halls(waiting.length))),
    isChain && venueHallsForm(context, waiting),
    html("div", { class: "fields" }, field(messages.namedLayoutFiles(hallName(waiting[0])), namedFiles)),
    html("p", {}, messages.oneLayoutForTicked),
    html(
      "div",
      { class: "ticks-inline" },
      waiting.map((hall, index) => html("label", {}, checkboxes[index], placeOf(hall))),
      waiting.length > 2 && button(messages.tickAllOrNone, toggleAll, { name: "toggle-halls" }),
    ),
    html(
      "div",
      { class: "fields" },
      field(messages.layoutFile, sharedFile),
      complete.length > 0 &&
        field(
          messages.sameLayoutAs,
          selectInput("same-as", [[""], ...complete.map((hall) => [hall.id, placeOf(hall)])], "", copyFrom),
        ),
      button(messages.drawLayout, () => withTicked(([hall]) => createLayout(context, hall)), { name: "draw-layout" }),
    ),
  );
}
