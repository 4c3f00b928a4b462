// @ts-check
// The wizard that creates an opening step by step. Until it is published, the opening is a draft in this browser and
// reserves no id.

import { ApiError, errorMessage } from "../shell/api-client.js";
import { ignoreApiError } from "../shell/api-client.js";
import {
  DRAFT_KEY_PREFIX,
  blankDraft,
  followFilmCount,
  withDefaults,
  draftId,
  validateDraft,
  displayTitle,
} from "./draft.js";
import { resolveNames } from "./draft-facts.js";
import { shownHallName } from "./draft-names.js";
import { boundInput, timeField, titleFields, zoneSelect } from "../widgets/draft-fields.js";
import { hallsStep } from "./draft-halls.js";
import { pricesStep } from "./draft-prices.js";
import { rehearsalStep, verdictText } from "./draft-rehearsal.js";
import { inventorySummary, publishStep, scheduleOpening } from "./draft-publish.js";
import { rulesStep } from "./draft-rules.js";
import { findOriginChanges } from "./origin-changes.js";
import { scheduledShowings } from "./draft-schedule.js";
import { readJsonText } from "./json-file.js";
import { causeText } from "../plans/file-causes.js";
import { nextOpeningAction } from "./next-opening.js";
import { checkOverlaps } from "../schedule/programme-checks.js";
import { SharedRecord, deleteStored, listStored } from "../shell/storage.js";
import { shortList } from "../widgets/long-lists.js";
import { openingPageUrl } from "../shell/links.js";
import { button, field, form, html, redraw } from "../widgets/markup.js";
import { confirmDialog } from "../widgets/dialogs.js";
import { formatDateTime } from "../localization/localization.js";
import { toTimestamp } from "../localization/venue-time.js";
import { uuid } from "../../shared/digest.js";
import { messages } from "./messages/new-opening.messages.js";

/** @typedef {import("../shell/shell.js").Shell} Shell */
/** @typedef {import("./draft.js").Draft} Draft */
/** @typedef {import("./draft.js").StepContext} StepContext */
/** @typedef {import("../widgets/markup.js").Content} Content */

/** A change in any of these steps invalidates the last rehearsal. */
const REHEARSED_STEPS = ["hall", "prices", "rules"];
const MAX_LISTED_ERRORS = 20;

/** A form that publishes an opening from raw JSON, for fields that the wizard lacks, such as titles in more languages.
 * @param {Shell} shell */
function jsonForm(shell) {
  const [id, text] = [
    html("input", { name: "opening", required: true }),
    html("textarea", { name: "body", required: true, rows: 8, spellcheck: "false" }),
  ];
  const file = html("input", {
    name: "body-file",
    type: "file",
    accept: ".json",
    onchange: () => {
      text.required = !file.files?.length;
    },
  });
  const send = async () => {
    const json = file.files?.[0] ? await readJsonText(file.files[0]) : text.value;
    if (json === null) return shell.tell(causeText({ cause: "json-not-unicode", problem: "" }), true);

    try {
      await scheduleOpening(shell, id.value.trim(), JSON.parse(json));
    } catch (error) {
      if (error instanceof SyntaxError) return shell.tell(messages.invalidJson(error.message), true);
      if (!(error instanceof ApiError && error.document.field)) throw error;
      // The operator typed this JSON, so also show the path of the invalid field.
      shell.tell(`${errorMessage(error)} ${messages.jsonField(error.document.field, error.document.detail)}`, true);
    }
  };
  return html(
    "details",
    { class: "json" },
    html("summary", {}, messages.jsonTitle),
    form(
      { class: "fields" },
      send,
      field(messages.jsonId, id),
      field(messages.jsonBody, text, "wide"),
      field(messages.jsonFile, file),
      html("button", {}, messages.publish),
    ),
  );
}

/** @param {StepContext} context */
function eventDetailsStep(context) {
  const { draft, live } = context;
  return [
    html("h2", {}, messages.detailsTitle),
    html(
      "div",
      { class: "fields" },
      titleFields(context, draft.titles),
      field(messages.shortName, boundInput(context, draft, "id", { autocapitalize: "none", maxlength: 64 }), "wide"),
    ),
    live(() => html("small", {}, openingPageUrl(draftId(draft) || "…"))),
    field(messages.poster, boundInput(context, draft, "poster", { type: "url", placeholder: "https://" }), "wide"),
  ];
}

/** @param {StepContext} context */
function beaconSwitch({ draft, live, changed }) {
  const checkbox = html("input", {
    name: "beacon",
    type: "checkbox",
    checked: draft.hasBeacon,
    oninput: ({ target }) => {
      draft.hasBeacon = target.checked;
      changed();
    },
  });
  return html(
    "div",
    { class: "beacon" },
    html("label", { class: "tick" }, checkbox, " ", messages.useBeacon),
    html("small", {}, messages.withoutBeaconNote),
    live(() => draft.hasBeacon && html("small", {}, messages.withBeaconNote)),
  );
}

/** @param {StepContext} context */
function saleTimesStep(context) {
  const { draft, shell, live, changed } = context;
  return [
    html("h2", {}, messages.salePeriodTitle),
    html(
      "div",
      { class: "fields" },
      field(messages.timeZone, zoneSelect(draft, changed), "wide"),
      timeField(context, messages.saleOpens, "opens", draft.opens),
      timeField(context, messages.saleEnds, "closes", draft.closes),
      timeField(context, messages.queueCloses, "drains", draft.drains),
    ),
    live(() =>
      toTimestamp(draft.opens, draft.zone) <= shell.now() ? messages.opensImmediatelyNote : messages.drawNote,
    ),
    beaconSwitch(context),
  ];
}

/** The wizard's steps. `sum` returns a step's summary, and is called only if the step is valid. A step with `needsAll`
 * is blocked until all others are valid.
 * @param {Draft} draft
 * @returns {{step: string, title: string, show: (context: StepContext) => Content, sum: () => string, needsAll?: true}[]}
 */
const wizardSteps = (draft) => [
  { step: "what", title: messages.stepDetails, show: eventDetailsStep, sum: () => displayTitle(draft.titles) },
  {
    step: "when",
    title: messages.stepSalePeriod,
    show: saleTimesStep,
    sum: () => `${formatDateTime(toTimestamp(draft.opens, draft.zone), draft.zone)}, ${draft.zone}`,
  },
  {
    step: "hall",
    title: messages.stepHalls,
    show: hallsStep,
    sum: () => shortList(draft.halls.map(shownHallName)) || messages.onAnotherSite,
  },
  { step: "prices", title: messages.stepPrices, show: pricesStep, sum: () => inventorySummary(draft) },
  {
    step: "rules",
    title: messages.stepRules,
    show: rulesStep,
    sum: () =>
      messages.capacitySummary(draft.policy.capacity) +
      (draft.isRoomOnly ? "" : messages.seatLimitSummary(draft.policy.max_seats)),
  },
  {
    step: "check",
    title: messages.stepReview,
    show: rehearsalStep,
    sum: () => (draft.isRoomOnly ? "–" : verdictText(draft.rehearsal)),
    needsAll: true,
  },
  { step: "publish", title: messages.publish, show: publishStep, sum: () => messages.draftSummary, needsAll: true },
];

/** @param {Shell} shell @param {Draft[]} drafts */
function otherDraftsList(shell, drafts) {
  const lines = drafts.map(({ key, titles }) => {
    const title = displayTitle(titles) || messages.untitled;
    const line = html(
      "li",
      {},
      html("a", { href: shell.link("new-opening", { draft: key }) }, title),
      button(messages.deleteDraftButton, async () => {
        const options = { title: messages.deleteDraftTitle(title), no: messages.keepDraft, yes: messages.deleteDraft };
        if (!(await confirmDialog({ ...options, danger: true }))) return;
        await deleteStored(DRAFT_KEY_PREFIX + key);
        line.remove();
      }),
    );
    return line;
  });
  return (
    lines.length > 0 && html("div", { class: "drafts" }, html("h3", {}, messages.continueDraft), html("ul", {}, lines))
  );
}

/** @param {HTMLElement} section @param {Shell} shell */
export async function mount(section, shell) {
  const key = shell.asked.get("draft") ?? uuid();
  // Put the draft's key in the URL, so that a reload reopens the same draft.
  history.replaceState(history.state, "", shell.link("new-opening", { draft: key, step: shell.asked.get("step") }));
  const drafts = /** @type {Draft[]} */ (await listStored(DRAFT_KEY_PREFIX));
  const defaults = await shell.desk.read("/v1/default-policy");
  const empty = blankDraft(key, shell.zone ?? Intl.DateTimeFormat().resolvedOptions().timeZone, defaults.policy);
  const record = new SharedRecord(DRAFT_KEY_PREFIX + key);
  const draft = withDefaults((await record.read()) ?? { ...empty, hasDefaultSeatLimit: true }, empty);
  const steps = wizardSteps(draft);
  const currentStep = steps.find(({ step }) => step === shell.asked.get("step")) ?? steps[0];
  // Use POST to reach a `command` instance. Other roles may lack the claim issuer setting, and would report no issuer.
  const vitals = await shell.desk.request("POST", "/v1/vitals").catch(ignoreApiError);
  /** @type {boolean | undefined} */
  const hasIssuer = vitals?.has_claim_issuer;
  if (currentStep.step === "publish") await resolveNames(shell, draft);
  // Wait for these checks, so that the last step never says "Ready" before them.
  const hallCheck =
    currentStep.step === "publish" ? await checkOverlaps(shell, draftId(draft), scheduledShowings(draft)) : undefined;
  const originChanges = currentStep.step === "publish" ? await findOriginChanges(shell, draft) : [];
  const next = steps[steps.indexOf(currentStep) + 1];
  const link = (/** @type {string} */ step) => shell.link("new-opening", { draft: key, step });
  const currentErrors = () =>
    validateDraft(
      draft,
      shell.now(),
      shell.openings.map(({ opening }) => opening),
      hasIssuer,
    );
  const [list, page, leaveController] = [
    html("ol", { class: "steps" }),
    html("div", { class: "step", "data-step": currentStep.step }),
    new AbortController(),
  ];
  /** @type {(() => void)[]} */
  let liveUpdaters = [];

  /** @param {Record<string, string[]>} errors */
  function showSteps(errors) {
    redraw(
      list,
      steps.map(({ step, title, sum }) =>
        html(
          "li",
          {},
          html(
            "a",
            { href: link(step), "aria-current": step === currentStep.step && "step" },
            html("b", {}, title),
            html("span", {}, errors[step]?.[0] ?? sum()),
          ),
        ),
      ),
    );
  }

  /** Loads the draft again if another tab has changed it, and returns whether it had. */
  function followOtherTab() {
    const isOutdated = record.isChangedElsewhere && !leaveController.signal.aborted;
    if (isOutdated) void shell.mount();
    return isOutdated;
  }

  function store() {
    if (followOtherTab()) shell.tell(messages.changedInOtherTab, true);
    if (record.isChangedElsewhere) return;
    if (REHEARSED_STEPS.includes(currentStep.step)) draft.rehearsal = undefined;
    followFilmCount(draft, defaults);
    record.write(draft).catch(() => shell.tell(messages.storageFull, true));
  }

  /** @type {StepContext} */
  const context = {
    draft,
    defaults,
    shell,
    hasIssuer,
    overlaps: hallCheck?.overlaps ?? [],
    possibleOverlaps: hallCheck?.warnings ?? [],
    originChanges,
    left: leaveController.signal,
    changed() {
      store();
      showSteps(currentErrors());
      for (const update of liveUpdaters) update();
    },
    again() {
      store();
      show();
    },
    live(render) {
      const container = html("div");
      const update = () => redraw(container, render());
      liveUpdaters.push(update);
      update();
      return container;
    },
  };

  function show() {
    liveUpdaters = [];
    const errors = currentErrors();
    const missing = Object.entries(errors).flatMap(([step, texts]) =>
      texts.slice(0, MAX_LISTED_ERRORS).map((text) => html("li", {}, html("a", { href: link(step) }, text))),
    );
    const isBlocked = currentStep.needsAll && missing.length > 0;
    const controls = () => /** @type {HTMLElement[]} */ ([...page.querySelectorAll("input, select, button")]);
    const focused = controls().findIndex((control) => control === document.activeElement);
    // Clear the page first. Otherwise `redraw` would keep unchanged elements whose listeners refer to removed halls.
    page.replaceChildren();
    redraw(
      page,
      isBlocked
        ? [html("h2", {}, messages.incompleteTitle), html("ul", { class: "missing" }, missing)]
        : currentStep.show(context),
      next &&
        html(
          "p",
          { class: "acts" },
          html(
            "a",
            { class: "button main", rel: "next", href: link(next.step) },
            messages.nextPrefix,
            next.title.toLowerCase(),
          ),
        ),
      currentStep.step === "what" && [
        draft.halls.length === 0 && nextOpeningAction(shell),
        otherDraftsList(
          shell,
          drafts.filter((other) => other.key !== key),
        ),
        jsonForm(shell),
      ],
    );
    showSteps(errors);
    controls()[focused]?.focus({ preventScroll: true });
  }

  // Cancel drag events, or the browser would navigate away from the console to display a dropped file.
  for (const name of ["dragover", "drop"])
    addEventListener(name, (event) => event.preventDefault(), { signal: leaveController.signal });
  addEventListener("focus", followOtherTab, { signal: leaveController.signal });
  section.append(list, page);
  show();
  return { refresh: followOtherTab, leave: () => leaveController.abort() };
}
