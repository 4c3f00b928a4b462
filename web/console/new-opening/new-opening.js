// @ts-check
// The wizard that creates an opening step by step. Until it is published, the opening is a draft in this browser and
// reserves no id.

import { priceOf as parsePrice } from "../prices/amounts.js";
import {
  blank as blankDraft,
  bodyOf as requestBody,
  completed as withDefaults,
  idOf as draftId,
  lacks as validateDraft,
  nameOf as hallName,
  seatsOf,
  titleOf as displayTitle,
  warnings,
} from "./draft.js";
import { choice as selectInput, input as boundInput, timeField, titleFields } from "../widgets/draft-fields.js";
import { hallsStep } from "./draft-halls.js";
import { pricesStep } from "./draft-prices.js";
import { rehearsalStep, verdictOf as verdictText } from "./draft-rehearsal.js";
import { rulesStep } from "./draft-rules.js";
import { acceptsDuplicates, duplicateWarnings } from "../showings/external-ids.js";
import { discard as deleteStored, keep as putStored, kept as listStored } from "../shell/storage.js";
import { hasShop, pageOf as openingPageUrl, showFansLink } from "../shell/links.js";
import { button, field, form, html, redraw, story as timelineList } from "../widgets/markup.js";
import { phaseText } from "../rules/phases.js";
import { Incomplete as PartialPublishError, publishOpening } from "./publishing.js";
import { ask as confirmDialog } from "../widgets/dialogs.js";
import {
  counted as formatCount,
  moment as formatDateTime,
  say as localize,
  sums as formatTotals,
  titled as localizedTitle,
} from "../localization/localization.js";
import { instant as toTimestamp } from "../localization/venue-time.js";
import { uuid } from "../../shared/digest.js";

/** @typedef {import("../shell/shell.js").Shell} Shell */
/** @typedef {import("./draft.js").Draft} Draft */
/** @typedef {import("./draft.js").StepContext} StepContext */
/** @typedef {import("../widgets/markup.js").Content} Content */

const DRAFT_KEY_PREFIX = "draft/";
/** A change in any of these steps invalidates the last rehearsal. */
const REHEARSED_STEPS = ["hall", "prices", "rules"];

/** @param {Shell} shell @param {string} opening @param {import("./publishing.js").OpeningBody} body @param {Draft} [draft] */
async function scheduleOpening(shell, opening, body, draft) {
  const response = await publishOpening(shell, opening, body).catch((error) => {
    if (!(error instanceof PartialPublishError)) throw error;
    shell.tell(error.message, true);
  });
  if (!response) return;
  if (draft) await deleteStored(DRAFT_KEY_PREFIX + draft.key);
  shell.saw(opening, response.as_of);
  await shell.go("tonight", { opening });
  void showFansLink(opening);
}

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
    const json = (await file.files?.[0]?.text()) ?? text.value;
    try {
      return scheduleOpening(shell, id.value.trim(), JSON.parse(json));
    } catch (error) {
      return shell.tell(
        localize("This is no JSON: ", "올바른 JSON이 아닙니다: ") + /** @type {Error} */ (error).message,
        true,
      );
    }
  };
  return html(
    "details",
    { class: "json" },
    html("summary", {}, localize("For engineers: a whole opening as JSON", "개발자용: JSON으로 만들기")),
    form(
      { class: "fields" },
      send,
      field(localize("Id, never used before", "ID (한 번도 쓰지 않은 것)"), id),
      field(localize("Title, times, rules, halls and showings", "제목, 시간, 규칙, 좌석 배치도, 회차"), text, "wide"),
      field(localize("Or a JSON file", "또는 JSON 파일"), file),
      html("button", {}, localize("Publish", "공개")),
    ),
  );
}

/** @param {StepContext} context */
function eventDetailsStep(context) {
  const { draft, live } = context;
  return [
    html("h2", {}, localize("What is it?", "무엇을 상영하나요?")),
    html(
      "div",
      { class: "fields" },
      titleFields(context, draft.titles),
      field(
        localize("Short name, for its address", "주소에 쓰일 짧은 이름"),
        boundInput(context, draft, "id", { autocapitalize: "none", maxlength: 64 }),
        "wide",
      ),
    ),
    live(() => html("small", {}, openingPageUrl(draftId(draft) || "…"))),
    field(
      localize("The poster's address (optional)", "포스터 이미지 주소 (선택)"),
      boundInput(context, draft, "poster", { type: "url", placeholder: "https://" }),
      "wide",
    ),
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
    html(
      "label",
      { class: "tick" },
      checkbox,
      " ",
      localize("Draw with a public randomness beacon (drand)", "공개 난수 비콘(drand)으로 추첨"),
    ),
    html(
      "small",
      {},
      localize(
        "Without it, whoever holds the draw key can choose the winner.",
        "비콘이 없으면 추첨 키를 가진 사람이 당첨자를 고를 수 있습니다.",
      ),
    ),
    live(
      () =>
        draft.hasBeacon &&
        html(
          "small",
          {},
          localize(
            "The draw takes place a minute after tickets open, and you cannot postpone the opening after you publish. Unless draw.beacon_url is set on the server, an operator must paste the beacon's value under Rules.",
            "추첨은 오픈 1분 뒤에 하며, 공개한 뒤에는 오픈을 미룰 수 없습니다. 서버에 draw.beacon_url 설정이 없으면 운영자가 규칙 화면에서 난수를 직접 전달해야 합니다.",
          ),
        ),
    ),
  );
}

/** @param {StepContext} context */
function saleTimesStep(context) {
  const { draft, shell, live, changed } = context;
  const zones = [...new Set([draft.zone, "UTC", ...Intl.supportedValuesOf("timeZone")])].sort().map((zone) => [zone]);
  return [
    html("h2", {}, localize("When can people buy?", "언제 오픈하나요?")),
    html(
      "div",
      { class: "fields" },
      field(
        localize("The venue’s clock", "공연장의 시간대"),
        selectInput("zone", zones, draft.zone, (zone) => {
          draft.zone = zone;
          changed();
        }),
        "wide",
      ),
      timeField(context, localize("Tickets open", "티켓 오픈"), "opens", draft.opens),
      timeField(context, localize("The sale ends", "판매 종료"), "closes", draft.closes),
      timeField(context, localize("Nobody joins from (optional)", "대기열 마감 (선택)"), "drains", draft.drains),
    ),
    live(() =>
      toTimestamp(draft.opens, draft.zone) <= shell.now()
        ? localize(
            "That time has passed: it opens as soon as it is published, first come, first served.",
            "이미 지난 시각입니다. 공개하자마자 선착순으로 오픈합니다.",
          )
        : localize(
            "Being early in the lobby is no advantage: the order is drawn when tickets open.",
            "대기실에 일찍 온다고 유리하지 않습니다. 오픈할 때 순서를 추첨합니다.",
          ),
    ),
    beaconSwitch(context),
  ];
}

/** Summarises the number of seats in all showings, and their total price. @param {Draft} draft */
function inventorySummary({ halls, showings, isRoomOnly }) {
  if (isRoomOnly) return localize("a waiting room without seats", "좌석 없는 대기실");
  const prices = showings
    .flatMap((showing) => halls.filter(({ id }) => id === showing.hall))
    .flatMap((hall) => seatsOf(hall).map(({ amount }) => parsePrice(amount, hall.currency)));
  const sum = formatTotals(prices);
  return `${formatCount(prices.length, "seat", "석")}, ${sum ? localize(`${sum} if all are sold`, `모두 팔리면 ${sum}`) : localize("without prices", "가격 없음")}`;
}

/** @param {StepContext} context */
function publishStep({ draft, shell }) {
  const body = requestBody(draft);
  const upcomingEvents = [
    ...(body.beacon ? [[body.opens_at, localize("The lobby closes.", "대기실을 마감합니다.")]] : []),
    [
      body.beacon?.round_at ?? body.opens_at,
      localize("The order is drawn, and the sale begins.", "순서를 추첨하고 판매를 시작합니다."),
    ],
    [body.closes_at, localize("The sale ends.", "판매가 끝납니다.")],
    ...body.policy.phases.map((phase) => [phase.starts_at, phaseText(phase)]),
    ...body.showings.map((showing) => [showing.starts_at, localizedTitle(showing)]),
  ].sort(([a], [b]) => a.localeCompare(b));
  const draftWarnings = warnings(draft, hasShop());
  const warningsArea = html("div", { class: "warnings", "aria-live": "polite" });
  const showWarnings = (/** @type {string[]} */ texts) => {
    warningsArea.hidden = texts.length === 0;
    redraw(
      warningsArea,
      html("h3", { class: "alarm" }, localize("Check before you publish", "공개 전에 확인하세요")),
      html(
        "ul",
        {},
        texts.map((text) => html("li", {}, text)),
      ),
    );
  };
  showWarnings(draftWarnings);
  void duplicateWarnings(shell.desk, draftId(draft), body.showings).then((duplicates) =>
    showWarnings([...draftWarnings, ...duplicates]),
  );
  async function publish() {
    const isConfirmed =
      draft.isRoomOnly ||
      draft.policy.payment !== "merchant" ||
      hasShop() ||
      (await confirmDialog({
        title: localize("Publish a sale in which fans cannot pay?", "결제할 수 없는 상태로 공개할까요?"),
        lines: draftWarnings,
        danger: true,
        no: localize("Not yet", "아직 아니요"),
        yes: localize("Publish anyway", "그래도 공개"),
      }));
    if (isConfirmed && (await acceptsDuplicates(shell.desk, draftId(draft), body.showings)))
      await scheduleOpening(shell, draftId(draft), body, draft);
  }
  return [
    html("h2", {}, localize("Ready: ", "준비되었습니다: "), inventorySummary(draft)),
    warningsArea,
    timelineList([
      [
        localize("at once", "공개 즉시"),
        localize("It is in the public list, and the lobby is open.", "예매 목록에 나타나고 대기실이 열립니다."),
      ],
      ...upcomingEvents.map(([at, text]) => [formatDateTime(at, draft.zone), text]),
    ]),
    html(
      "p",
      {},
      localize(
        `Times, rules and showings can still be changed afterwards; the short name ${draftId(draft)} can’t.`,
        `공개한 뒤에도 시간, 규칙, 회차는 바꿀 수 있습니다. 짧은 이름(${draftId(draft)})은 바꿀 수 없습니다.`,
      ),
      draft.hasBeacon &&
        localize(
          " The beacon fixes the time of the draw, so tickets cannot open later.",
          " 추첨 시각은 비콘으로 고정되므로 오픈을 미룰 수는 없습니다.",
        ),
    ),
    html(
      "p",
      { class: "acts" },
      button(localize("Publish it for everybody", "모두에게 공개하기"), publish, { class: "main", name: "publish" }),
    ),
  ];
}

/** The wizard's steps. `sum` returns a step's summary, and is called only if the step is valid. A step with `needsAll`
 * is blocked until all others are valid.
 * @param {Draft} draft
 * @returns {{step: string, title: string, show: (context: StepContext) => Content, sum: () => string, needsAll?: true}[]}
 */
const wizardSteps = (draft) => [
  { step: "what", title: localize("What", "무엇을"), show: eventDetailsStep, sum: () => displayTitle(draft.titles) },
  {
    step: "when",
    title: localize("When", "언제"),
    show: saleTimesStep,
    sum: () => `${formatDateTime(toTimestamp(draft.opens, draft.zone), draft.zone)}, ${draft.zone}`,
  },
  {
    step: "hall",
    title: localize("Where", "어디서"),
    show: hallsStep,
    sum: () => draft.halls.map(hallName).join("; ") || localize("on another site", "다른 사이트"),
  },
  { step: "prices", title: localize("Prices", "가격"), show: pricesStep, sum: () => inventorySummary(draft) },
  {
    step: "rules",
    title: localize("Rules", "규칙"),
    show: rulesStep,
    sum: () =>
      localize(`${draft.policy.capacity} at once`, `한 번에 ${draft.policy.capacity}명`) +
      (draft.isRoomOnly ? "" : localize(`, up to ${draft.policy.max_seats} each`, `, 1인 ${draft.policy.max_seats}석`)),
  },
  {
    step: "check",
    title: localize("Check", "점검"),
    show: rehearsalStep,
    sum: () => (draft.isRoomOnly ? "–" : verdictText(draft.rehearsal)),
    needsAll: true,
  },
  {
    step: "publish",
    title: localize("Publish", "공개"),
    show: publishStep,
    sum: () => localize("a draft in this browser", "이 브라우저에 저장된 초안"),
    needsAll: true,
  },
];

/** @param {Shell} shell @param {Draft[]} drafts */
function otherDraftsList(shell, drafts) {
  const lines = drafts.map(({ key, titles }) => {
    const title = displayTitle(titles) || localize("No title", "제목 없음");
    const line = html(
      "li",
      {},
      html("a", { href: shell.link("new-opening", { draft: key }) }, title),
      button(localize("Throw away…", "버리기…"), async () => {
        const options = {
          title: localize(`Throw the draft “${title}” away?`, `“${title}” 초안을 버릴까요?`),
          no: localize("Keep it", "그대로 두기"),
          yes: localize("Throw it away", "버리기"),
        };
        if (!(await confirmDialog({ ...options, danger: true }))) return;
        await deleteStored(DRAFT_KEY_PREFIX + key);
        line.remove();
      }),
    );
    return line;
  });
  return (
    lines.length > 0 &&
    html(
      "div",
      { class: "drafts" },
      html("h3", {}, localize("Or go on with a draft", "또는 초안 이어서 쓰기")),
      html("ul", {}, lines),
    )
  );
}

/** @param {HTMLElement} section @param {Shell} shell */
export async function mount(section, shell) {
  const key = shell.asked.get("draft") ?? uuid();
  // Put the draft's key in the URL, so that a reload reopens the same draft.
  history.replaceState(history.state, "", shell.link("new-opening", { draft: key, step: shell.asked.get("step") }));
  const drafts = /** @type {Draft[]} */ (await listStored(DRAFT_KEY_PREFIX));
  const empty = blankDraft(key, shell.zone ?? Intl.DateTimeFormat().resolvedOptions().timeZone, hasShop());
  const draft = withDefaults(drafts.find((candidate) => candidate.key === key) ?? empty, empty);
  const steps = wizardSteps(draft);
  const currentStep = steps.find(({ step }) => step === shell.asked.get("step")) ?? steps[0];
  const next = steps[steps.indexOf(currentStep) + 1];
  const link = (/** @type {string} */ step) => shell.link("new-opening", { draft: key, step });
  const currentErrors = () =>
    validateDraft(
      draft,
      shell.now(),
      shell.openings.map(({ opening }) => opening),
    );
  const [list, page, leaveController] = [
    html("ol", { class: "steps" }),
    html("div", { class: "step", "data-step": currentStep.step }),
    new AbortController(),
  ];
  /** @type {(() => void)[]} */
  let liveUpdaters = [];

  function updateLiveParts() {
    const errors = currentErrors();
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
    for (const update of liveUpdaters) update();
  }

  function store() {
    if (REHEARSED_STEPS.includes(currentStep.step)) draft.rehearsal = undefined;
    putStored(DRAFT_KEY_PREFIX + key, draft).catch(() =>
      shell.tell(
        localize("This browser has no room to keep the draft.", "브라우저에 초안을 저장할 공간이 없습니다."),
        true,
      ),
    );
  }

  /** @type {StepContext} */
  const context = {
    draft,
    shell,
    left: leaveController.signal,
    changed() {
      store();
      updateLiveParts();
    },
    again() {
      store();
      show();
    },
    live(render) {
      const container = html("div");
      liveUpdaters.push(() => redraw(container, render()));
      return container;
    },
  };

  function show() {
    liveUpdaters = [];
    const missing = Object.entries(currentErrors()).flatMap(([step, texts]) =>
      texts.map((text) => html("li", {}, html("a", { href: link(step) }, text))),
    );
    const isBlocked = currentStep.needsAll && missing.length > 0;
    const controls = () => /** @type {HTMLElement[]} */ ([...page.querySelectorAll("input, select, button")]);
    const focused = controls().findIndex((control) => control === document.activeElement);
    // Clear the page first. Otherwise `redraw` would keep unchanged elements whose listeners refer to removed halls.
    page.replaceChildren();
    redraw(
      page,
      isBlocked
        ? [
            html("h2", {}, localize("Something is still missing", "아직 남은 것이 있습니다")),
            html("ul", { class: "missing" }, missing),
          ]
        : currentStep.show(context),
      next &&
        html(
          "p",
          { class: "acts" },
          html(
            "a",
            { class: "button main", rel: "next", href: link(next.step) },
            localize("Go on: ", "다음: "),
            next.title.toLowerCase(),
          ),
        ),
      currentStep.step === "what" && [
        otherDraftsList(
          shell,
          drafts.filter((other) => other.key !== key),
        ),
        jsonForm(shell),
      ],
    );
    updateLiveParts();
    controls()[focused]?.focus({ preventScroll: true });
  }

  // Cancel drag events, or the browser would navigate away from the console to display a dropped file.
  for (const name of ["dragover", "drop"])
    addEventListener(name, (event) => event.preventDefault(), { signal: leaveController.signal });
  section.append(list, page);
  show();
  return { leave: () => leaveController.abort() };
}
