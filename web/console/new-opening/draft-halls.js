// @ts-check
// The new-opening wizard's "Halls" step: halls and their showings, entered by hand or imported from a schedule.

import { seatsOf } from "./draft.js";
import { canShare, setVenue, unsoldSeats } from "./draft-facts.js";
import { placeOf, shownHallName } from "./draft-names.js";
import { selectInput, fileInput, boundInput, zoneSelect } from "../widgets/draft-fields.js";
import { layoutForm } from "./draft-layout.js";
import { draftCopy, draftImport } from "./draft-schedule.js";
import { blankShowing, showingFields } from "./draft-showings.js";
import { fileErrorList, ignoredText, needsAnswer } from "../plans/file-errors.js";
import { encodingNotice } from "../plans/table-encoding.js";
import { groupBy } from "../widgets/group-by.js";
import { kindNames, hallPreview } from "../plans/hall-preview.js";
import {
  addHallFromFile,
  clearLayout,
  createLayout,
  earlierHallPicker,
  lacksLayout,
  missingLayouts,
  uploadOf,
} from "./hall-sources.js";
import { lazyDetails } from "../widgets/long-lists.js";
import { button, definitionList, field, form, html } from "../widgets/markup.js";
import { messages } from "./messages/new-opening.messages.js";
import { units } from "../localization/messages/units.messages.js";

/** @typedef {import("./draft.js").StepContext} StepContext */
/** @typedef {import("./draft.js").DraftHall} DraftHall */
/** @typedef {import("./draft.js").DraftShowing} DraftShowing */
/** @typedef {import("../hall/hall-drawing.js").Seat} Seat */

/** With more halls than this, each is collapsed to one line. */
const MAX_EXPANDED_HALLS = 3;

/** A form that marks special seats, because the plan editor's format has no wheelchair spaces or other seat kinds.
 * @param {StepContext} context @param {DraftHall} hall @param {Seat[]} seats */
function seatKindsForm({ shell, again: rerender }, { plan }, seats) {
  const details = plan?.details;
  const seatsInput = html("input", {
    name: "seats",
    required: true,
    size: 10,
    placeholder: seats
      .slice(0, 2)
      .map(({ label }) => label)
      .join(", "),
  });
  const kind = selectInput("kind", [...kindNames(), ["", messages.standardSeat]], "wheelchair");
  const applyKind = () => {
    const idByName = new Map(
      seats.flatMap(({ id, label }) => [
        [id.toUpperCase(), id],
        [label.toUpperCase(), id],
      ]),
    );
    const names = seatsInput.value
      .toUpperCase()
      .split(",")
      .map((name) => name.trim())
      .flatMap((name) => (idByName.has(name) ? name : name.split(" ")))
      .filter(Boolean);
    const unknown = names.filter((name) => !idByName.has(name)).join(", ");
    if (unknown) return shell.tell(messages.unknownSeat(unknown), true);
    for (const id of names.flatMap((name) => idByName.get(name) ?? [])) {
      delete details.kinds[id];
      delete details.blocked[id];
      if (kind.value === "blocked") details.blocked[id] = messages.notForSale;
      else if (kind.value) details.kinds[id] = kind.value;
    }
    rerender();
  };
  return form(
    { class: "fields kind" },
    applyKind,
    field(messages.specialSeats, seatsInput),
    field(messages.seatKind, kind),
    html("button", { name: "mark" }, messages.applySeatKind),
  );
}

/** An imported hall's drawing, with its statistics and the form for special seats.
 * @param {StepContext} context @param {DraftHall} hall */
function importedHallPreview(context, hall) {
  const { plan, faults, source, ignored } = hall;
  if (!plan) return null;
  const { figure, figures, seats } = hallPreview(
    hall.outOfService ? { ...plan, details: { kinds: {}, ...plan.details, blocked: unsoldSeats(hall) } } : plan,
  );
  return [
    figure,
    faults.length === 0 &&
      html(
        "div",
        { class: "beside" },
        definitionList([[messages.source, source], ...figures, [messages.ignored, ignoredText(ignored)]]),
        seatKindsForm(context, hall, seats),
      ),
  ];
}

/** @param {StepContext} context @param {DraftHall} hall @param {import("../plans/hall-layout.js").Layout} layout */
function layoutEditor(context, hall, layout) {
  const drawing = () => {
    if (!hall.plan) return null;
    const { figure, figures } = hallPreview(hall.plan);
    return [figure, definitionList(figures)];
  };
  return html("div", { class: "made" }, layoutForm(context, hall, layout), context.live(drawing));
}

/** @param {StepContext} context @param {DraftHall} hall */
function fileFeedback(context, { faults, source, upload, encoding }) {
  const retry = (/** @type {import("../plans/file-errors.js").Answers} */ answers) =>
    upload && addHallFromFile(context, { ...upload, answers });
  return [
    encodingNotice([[source, encoding]], upload?.answers, retry),
    faults.length > 0 &&
      html(
        "div",
        { role: "alert" },
        fileErrorList(upload ?? { name: source }, faults, retry),
        !needsAnswer(faults) && html("p", {}, messages.fixFile(source)),
      ),
  ];
}

/** @param {StepContext} context @param {DraftHall} hall */
const venueInput = ({ shell, changed }, hall) =>
  html("input", {
    name: "venue",
    value: hall.shown?.venue_name ?? hall.venue,
    maxlength: 200,
    autocomplete: "off",
    oninput({ target }) {
      setVenue(shell, hall, target.value);
      changed();
    },
  });

/** @param {StepContext} context @param {DraftHall} hall */
function sharingCheckbox({ changed }, hall) {
  const checkbox = html("input", {
    type: "checkbox",
    name: "shares-hall",
    onchange({ target }) {
      hall.sharesHall = target.checked;
      changed();
    },
  });
  // An attribute would change the markup, and the checkbox would be replaced while it has the focus.
  checkbox.checked = Boolean(hall.sharesHall);
  return html("label", { class: "tick" }, checkbox, messages.sharesHall);
}

/** @param {StepContext} context @param {DraftHall} hall @param {DraftShowing[]} showings */
function hallSection(context, hall, showings) {
  const { draft, again: rerender } = context;
  const remove = () => {
    [draft.halls, draft.showings] = [
      draft.halls.filter((other) => other !== hall),
      draft.showings.filter((showing) => showing.hall !== hall.id),
    ];
    rerender();
  };
  const changeLayout = () => {
    clearLayout(hall);
    rerender();
  };
  return html(
    "div",
    { class: "draft-hall", "data-hall": hall.id },
    context.live(() => html("h3", {}, shownHallName(hall))),
    hall.layout
      ? layoutEditor(context, hall, hall.layout)
      : [...fileFeedback(context, hall), ...(importedHallPreview(context, hall) ?? [])],
    html(
      "div",
      { class: "fields" },
      field(messages.venue, venueInput(context, hall)),
      field(messages.region, boundInput(context, hall, "region", { maxlength: 200 })),
      hall.zone && field(messages.timeZone, zoneSelect(hall, rerender)),
    ),
    context.live(() => canShare(hall) && sharingCheckbox(context, hall)),
    showingFields(context, hall, showings),
    html(
      "p",
      { class: "acts" },
      button(
        messages.addShowing,
        () => {
          draft.showings.push(blankShowing(hall.id));
          rerender();
        },
        { name: "add-showing" },
      ),
      !lacksLayout(hall) && button(messages.changeLayout, changeLayout, { name: "change-layout" }),
      button(messages.removeHall, remove, { name: "remove-hall" }),
    ),
  );
}

/** @param {StepContext} context */
function hallSections(context) {
  const { halls, showings } = context.draft;
  const showingsByHall = groupBy(showings, ({ hall }) => hall);
  const sections = halls.map((hall) => {
    const ofHall = showingsByHall.get(hall.id) ?? [];
    const section = () => hallSection(context, hall, ofHall);
    if (halls.length <= MAX_EXPANDED_HALLS) return section();
    const { length: seatCount } = seatsOf(hall);
    const seats = seatCount > 0 ? units.seats(seatCount) : html("span", { class: "fault" }, messages.noLayout);
    const summary = [html("b", {}, placeOf(hall)), " ", seats, `, ${units.showings(ofHall.length)}`];
    return lazyDetails({ class: "entry", "data-entry": hall.id }, hall, summary, section);
  });
  return halls.length > MAX_EXPANDED_HALLS ? html("div", {}, sections) : sections;
}

/** @param {StepContext} context */
function roomOnlyCheckbox({ draft, again: rerender }) {
  const onchange = (/** @type {{target: HTMLInputElement}} */ { target }) => {
    draft.isRoomOnly = target.checked;
    rerender();
  };
  return (
    draft.halls.length === 0 &&
    html(
      "label",
      { class: "tick" },
      html("input", { type: "checkbox", name: "room-only", checked: draft.isRoomOnly, onchange }),
      messages.waitingRoomOnly,
    )
  );
}

/** @param {StepContext} context */
export function hallsStep(context) {
  const heading = [html("h2", {}, messages.hallsTitle), roomOnlyCheckbox(context)];
  if (context.draft.isRoomOnly) return heading;
  const { picker, dropping: dropAttributes } = fileInput(context, "plan", async (file) =>
    addHallFromFile(context, await uploadOf(file)),
  );
  return html(
    "div",
    { class: "step", ...dropAttributes },
    heading,
    html(
      "div",
      { class: "fields dropzone" },
      button(messages.createHall, () => createLayout(context), { name: "make-hall" }),
      field(messages.uploadHall, picker),
      earlierHallPicker(context),
    ),
    draftImport(context),
    missingLayouts(context),
    hallSections(context),
    draftCopy(context),
  );
}
