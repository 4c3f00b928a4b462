// @ts-check
// What is missing before people can buy? An opening is made in steps. Until it is published
// it is a draft in this browser, and uses up no id.

import { priceOf } from "../prices/amounts.js";
import { blank, bodyOf, completed, idOf, lacks, nameOf, seatsOf, titleOf, warnings } from "./draft.js";
import { choice, input, timeField, titleFields } from "../widgets/draft-fields.js";
import { hallsStep } from "./draft-halls.js";
import { pricesStep } from "./draft-prices.js";
import { rehearsalStep, verdictOf } from "./draft-rehearsal.js";
import { rulesStep } from "./draft-rules.js";
import { acceptsDuplicates, duplicateWarnings } from "../showings/external-ids.js";
import { discard, keep, kept } from "../shell/storage.js";
import { hasShop, pageOf, showFansLink } from "../shell/links.js";
import { button, field, form, html, redraw, story } from "../widgets/markup.js";
import { phaseText } from "../rules/phases.js";
import { Incomplete, publishOpening } from "./publishing.js";
import { ask } from "../widgets/dialogs.js";
import { counted, moment, say, sums, titled } from "../localization/localization.js";
import { instant } from "../localization/venue-time.js";
import { uuid } from "../../shared/digest.js";

/** @typedef {import("../shell/shell.js").Shell} Shell */
/** @typedef {import("./draft.js").Draft} Draft */
/** @typedef {import("./draft.js").Work} Work */
/** @typedef {import("../widgets/markup.js").Content} Content */

const DRAFTS = "draft/";
/** The steps whose changes a rehearsal before them says nothing about. */
const PLAYED = ["hall", "prices", "rules"];

/** @param {Shell} shell @param {string} opening @param {import("./publishing.js").Body} body @param {Draft} [draft] */
async function schedule(shell, opening, body, draft) {
  const answer = await publishOpening(shell, opening, body).catch((fault) => {
    if (!(fault instanceof Incomplete)) throw fault;
    shell.tell(fault.message, true);
  });
  if (!answer) return;
  if (draft) await discard(DRAFTS + draft.key);
  shell.saw(opening, answer.as_of);
  await shell.go("tonight", { opening });
  void showFansLink(opening);
}

/** For what the steps do not ask, such as titles in more languages. @param {Shell} shell */
function asJson(shell) {
  const [id, text] = [html("input", { name: "opening", required: true }), html("textarea", { name: "body", required: true, rows: 8, spellcheck: "false" })];
  const file = html("input", { name: "body-file", type: "file", accept: ".json", onchange: () => { text.required = !file.files?.length; } });
  const send = async () => {
    const json = await file.files?.[0]?.text() ?? text.value;
    try {
      return schedule(shell, id.value.trim(), JSON.parse(json));
    } catch (fault) {
      return shell.tell(say("This is no JSON: ", "올바른 JSON이 아닙니다: ") + /** @type {Error} */ (fault).message, true);
    }
  };
  return html("details", { class: "json" }, html("summary", {}, say("For engineers: a whole opening as JSON", "개발자용: JSON으로 만들기")),
    form({ class: "fields" }, send, field(say("Id, never used before", "ID (한 번도 쓰지 않은 것)"), id),
      field(say("Title, times, rules, halls and showings", "제목, 시간, 규칙, 좌석 배치도, 회차"), text, "wide"),
      field(say("Or a JSON file", "또는 JSON 파일"), file), html("button", {}, say("Publish", "공개"))));
}

/** @param {Work} work */
function whatStep(work) {
  const { draft, live } = work;
  return [
    html("h2", {}, say("What is it?", "무엇을 상영하나요?")),
    html("div", { class: "fields" }, titleFields(work, draft.titles),
      field(say("Short name, for its address", "주소에 쓰일 짧은 이름"), input(work, draft, "id", { autocapitalize: "none", maxlength: 64 }), "wide")),
    live(() => html("small", {}, pageOf(idOf(draft) || "…"))),
    field(say("The poster's address (optional)", "포스터 이미지 주소 (선택)"), input(work, draft, "poster", { type: "url", placeholder: "https://" }), "wide"),
  ];
}

/** @param {Work} work */
function beaconSwitch({ draft, live, changed }) {
  const tick = html("input", {
    name: "beacon", type: "checkbox", checked: draft.hasBeacon, oninput: ({ target }) => { draft.hasBeacon = target.checked; changed(); },
  });
  return html("div", { class: "beacon" },
    html("label", { class: "tick" }, tick, " ", say("Draw with a public randomness beacon (drand)", "공개 난수 비콘(drand)으로 추첨")),
    html("small", {}, say("Without it, whoever holds the draw key can choose the winner.", "비콘이 없으면 추첨 키를 가진 사람이 당첨자를 고를 수 있습니다.")),
    live(() => draft.hasBeacon && html("small", {}, say(
      "The draw takes place a minute after tickets open, and you cannot postpone the opening after you publish. Unless draw.beacon_url is set on the server, an operator must paste the beacon's value under Rules.",
      "추첨은 오픈 1분 뒤에 하며, 공개한 뒤에는 오픈을 미룰 수 없습니다. 서버에 draw.beacon_url 설정이 없으면 운영자가 규칙 화면에서 난수를 직접 전달해야 합니다."))));
}

/** @param {Work} work */
function whenStep(work) {
  const { draft, shell, live, changed } = work;
  const zones = [...new Set([draft.zone, "UTC", ...Intl.supportedValuesOf("timeZone")])].sort().map((zone) => [zone]);
  return [
    html("h2", {}, say("When can people buy?", "언제 오픈하나요?")),
    html("div", { class: "fields" },
      field(say("The venue’s clock", "공연장의 시간대"), choice("zone", zones, draft.zone, (zone) => { draft.zone = zone; changed(); }), "wide"),
      timeField(work, say("Tickets open", "티켓 오픈"), "opens", draft.opens),
      timeField(work, say("The sale ends", "판매 종료"), "closes", draft.closes),
      timeField(work, say("Nobody joins from (optional)", "대기열 마감 (선택)"), "drains", draft.drains)),
    live(() => (instant(draft.opens, draft.zone) <= shell.now()
      ? say("That time has passed: it opens as soon as it is published, first come, first served.", "이미 지난 시각입니다. 공개하자마자 선착순으로 오픈합니다.")
      : say("Being early in the lobby is no advantage: the order is drawn when tickets open.", "대기실에 일찍 온다고 유리하지 않습니다. 오픈할 때 순서를 추첨합니다."))),
    beaconSwitch(work),
  ];
}

/** The seats of all showings, and what they cost together. @param {Draft} draft */
function worth({ halls, showings, isRoomOnly }) {
  if (isRoomOnly) return say("a waiting room without seats", "좌석 없는 대기실");
  const prices = showings.flatMap((showing) => halls.filter(({ id }) => id === showing.hall))
    .flatMap((hall) => seatsOf(hall).map(({ amount }) => priceOf(amount, hall.currency)));
  const sum = sums(prices);
  return `${counted(prices.length, "seat", "석")}, ${sum ? say(`${sum} if all are sold`, `모두 팔리면 ${sum}`) : say("without prices", "가격 없음")}`;
}

/** @param {Work} work */
function publishStep({ draft, shell }) {
  const body = bodyOf(draft);
  const ahead = [
    ...(body.beacon ? [[body.opens_at, say("The lobby closes.", "대기실을 마감합니다.")]] : []),
    [body.beacon?.round_at ?? body.opens_at, say("The order is drawn, and the sale begins.", "순서를 추첨하고 판매를 시작합니다.")],
    [body.closes_at, say("The sale ends.", "판매가 끝납니다.")],
    ...body.policy.phases.map((phase) => [phase.starts_at, phaseText(phase)]),
    ...body.showings.map((showing) => [showing.starts_at, titled(showing)]),
  ].sort(([a], [b]) => a.localeCompare(b));
  const doubts = warnings(draft, hasShop());
  const warned = html("div", { class: "warnings", "aria-live": "polite" });
  const warn = (/** @type {string[]} */ texts) => {
    warned.hidden = texts.length === 0;
    redraw(warned, html("h3", { class: "alarm" }, say("Check before you publish", "공개 전에 확인하세요")), html("ul", {}, texts.map((text) => html("li", {}, text))));
  };
  warn(doubts);
  void duplicateWarnings(shell.desk, idOf(draft), body.showings).then((duplicates) => warn([...doubts, ...duplicates]));
  async function publish() {
    const isSure = draft.isRoomOnly || draft.policy.payment !== "merchant" || hasShop() || await ask({
      title: say("Publish a sale in which fans cannot pay?", "결제할 수 없는 상태로 공개할까요?"), lines: doubts, danger: true,
      no: say("Not yet", "아직 아니요"), yes: say("Publish anyway", "그래도 공개"),
    });
    if (isSure && await acceptsDuplicates(shell.desk, idOf(draft), body.showings)) await schedule(shell, idOf(draft), body, draft);
  }
  return [
    html("h2", {}, say("Ready: ", "준비되었습니다: "), worth(draft)),
    warned,
    story([
      [say("at once", "공개 즉시"), say("It is in the public list, and the lobby is open.", "예매 목록에 나타나고 대기실이 열립니다.")],
      ...ahead.map(([at, text]) => [moment(at, draft.zone), text]),
    ]),
    html("p", {}, say(`Times, rules and showings can still be changed afterwards; the short name ${idOf(draft)} can’t.`,
      `공개한 뒤에도 시간, 규칙, 회차는 바꿀 수 있습니다. 짧은 이름(${idOf(draft)})은 바꿀 수 없습니다.`),
    draft.hasBeacon && say(" The beacon fixes the time of the draw, so tickets cannot open later.", " 추첨 시각은 비콘으로 고정되므로 오픈을 미룰 수는 없습니다.")),
    html("p", { class: "acts" },
      button(say("Publish it for everybody", "모두에게 공개하기"), publish, { class: "main", name: "publish" })),
  ];
}

/** `sum` is asked only of a step that lacks nothing; one that `needsAll` waits for all others.
 * @param {Draft} draft
 * @returns {{step: string, title: string, show: (work: Work) => Content, sum: () => string, needsAll?: true}[]}
 */
const stepsOf = (draft) => [
  { step: "what", title: say("What", "무엇을"), show: whatStep, sum: () => titleOf(draft.titles) },
  { step: "when", title: say("When", "언제"), show: whenStep, sum: () => `${moment(instant(draft.opens, draft.zone), draft.zone)}, ${draft.zone}` },
  { step: "hall", title: say("Where", "어디서"), show: hallsStep, sum: () => draft.halls.map(nameOf).join("; ") || say("on another site", "다른 사이트") },
  { step: "prices", title: say("Prices", "가격"), show: pricesStep, sum: () => worth(draft) },
  { step: "rules", title: say("Rules", "규칙"), show: rulesStep,
    sum: () => say(`${draft.policy.capacity} at once`, `한 번에 ${draft.policy.capacity}명`)
      + (draft.isRoomOnly ? "" : say(`, up to ${draft.policy.max_seats} each`, `, 1인 ${draft.policy.max_seats}석`)) },
  { step: "check", title: say("Check", "점검"), show: rehearsalStep, sum: () => (draft.isRoomOnly ? "–" : verdictOf(draft.rehearsal)), needsAll: true },
  { step: "publish", title: say("Publish", "공개"), show: publishStep, sum: () => say("a draft in this browser", "이 브라우저에 저장된 초안"), needsAll: true },
];

/** @param {Shell} shell @param {Draft[]} drafts */
function otherDrafts(shell, drafts) {
  const lines = drafts.map(({ key, titles }) => {
    const title = titleOf(titles) || say("No title", "제목 없음");
    const line = html("li", {}, html("a", { href: shell.link("new-opening", { draft: key }) }, title), button(say("Throw away…", "버리기…"), async () => {
      const question = { title: say(`Throw the draft “${title}” away?`, `“${title}” 초안을 버릴까요?`), no: say("Keep it", "그대로 두기"), yes: say("Throw it away", "버리기") };
      if (!await ask({ ...question, danger: true })) return;
      await discard(DRAFTS + key);
      line.remove();
    }));
    return line;
  });
  return lines.length > 0 && html("div", { class: "drafts" }, html("h3", {}, say("Or go on with a draft", "또는 초안 이어서 쓰기")), html("ul", {}, lines));
}

/** @param {HTMLElement} section @param {Shell} shell */
export async function mount(section, shell) {
  const key = shell.asked.get("draft") ?? uuid();
  // A reload comes back to the same draft.
  history.replaceState(history.state, "", shell.link("new-opening", { draft: key, step: shell.asked.get("step") }));
  const drafts = /** @type {Draft[]} */ (await kept(DRAFTS));
  const empty = blank(key, shell.zone ?? Intl.DateTimeFormat().resolvedOptions().timeZone, hasShop());
  const draft = completed(drafts.find((one) => one.key === key) ?? empty, empty);
  const steps = stepsOf(draft);
  const here = steps.find(({ step }) => step === shell.asked.get("step")) ?? steps[0];
  const next = steps[steps.indexOf(here) + 1];
  const link = (/** @type {string} */ step) => shell.link("new-opening", { draft: key, step });
  const lacking = () => lacks(draft, shell.now(), shell.openings.map(({ opening }) => opening));
  const [list, page, leaving] = [html("ol", { class: "steps" }), html("div", { class: "step", "data-step": here.step }), new AbortController()];
  /** @type {(() => void)[]} */
  let followers = [];

  function follow() {
    const lack = lacking();
    redraw(list, steps.map(({ step, title, sum }) => html("li", {},
      html("a", { href: link(step), "aria-current": step === here.step && "step" }, html("b", {}, title), html("span", {}, lack[step]?.[0] ?? sum())))));
    for (const follower of followers) follower();
  }

  function store() {
    if (PLAYED.includes(here.step)) draft.rehearsal = undefined;
    keep(DRAFTS + key, draft).catch(() => shell.tell(say("This browser has no room to keep the draft.", "브라우저에 초안을 저장할 공간이 없습니다."), true));
  }

  /** @type {Work} */
  const work = {
    draft, shell, left: leaving.signal,
    changed() { store(); follow(); },
    again() { store(); show(); },
    live(make) {
      const place = html("div");
      followers.push(() => redraw(place, make()));
      return place;
    },
  };

  function show() {
    followers = [];
    const missing = Object.entries(lacking()).flatMap(([step, texts]) => texts.map((text) => html("li", {}, html("a", { href: link(step) }, text))));
    const waits = here.needsAll && missing.length > 0;
    const controls = () => /** @type {HTMLElement[]} */ ([...page.querySelectorAll("input, select, button")]);
    const focused = controls().findIndex((control) => control === document.activeElement);
    // Emptied first: what looks the same would keep listeners of halls that are gone.
    page.replaceChildren();
    redraw(page,
      waits ? [html("h2", {}, say("Something is still missing", "아직 남은 것이 있습니다")), html("ul", { class: "missing" }, missing)] : here.show(work),
      next && html("p", { class: "acts" }, html("a", { class: "button main", rel: "next", href: link(next.step) }, say("Go on: ", "다음: "), next.title.toLowerCase())),
      here.step === "what" && [otherDrafts(shell, drafts.filter((other) => other.key !== key)), asJson(shell)]);
    follow();
    controls()[focused]?.focus({ preventScroll: true });
  }

  // Or the browser would leave the console for a file that is dropped.
  for (const name of ["dragover", "drop"]) addEventListener(name, (event) => event.preventDefault(), { signal: leaving.signal });
  section.append(list, page);
  show();
  return { leave: () => leaving.abort() };
}
