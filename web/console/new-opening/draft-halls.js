// @ts-check
// The step "where": halls that are made here, read from files or taken from earlier openings, and their showings.

import { nameOf, slug, typedPrices, unused } from "./draft.js";
import { base64, choice, files, input, timeField, titleFields } from "../widgets/draft-fields.js";
import { layoutForm, rebuild } from "./draft-layout.js";
import { externalIdLabel } from "../showings/external-ids.js";
import { faultList, ignoredText, isQuestion } from "../plans/file-errors.js";
import { hallOf, large } from "../hall/hall-drawing.js";
import { blankLayout } from "../plans/hall-layout.js";
import { kindNames, preview } from "../plans/hall-preview.js";
import { button, facts, field, form, html } from "../widgets/markup.js";
import { say, titled } from "../localization/localization.js";

/** @typedef {import("./draft.js").Work} Work */
/** @typedef {import("./draft.js").DraftHall} DraftHall */
/** @typedef {import("../hall/hall-drawing.js").Seat} Seat */

/** @param {string} hall */
const showingIn = (hall) => ({ hall, titles: { en: "", ko: "" }, starts: { local: "" }, ends: { local: "" } });

/** What comes again from the same source is the mended one, and keeps its showings.
 * @param {Work} work @param {string} name @param {Pick<DraftHall, "source" | "plan" | "faults" | "layout" | "upload" | "ignored">} read
 */
function add({ draft, again }, name, read) {
  draft.isRoomOnly = false;
  const old = draft.halls.find(({ source }) => source && source === read.source);
  const id = old?.id ?? unused(slug(name) || "hall", draft.halls.map((hall) => hall.id));
  const hall = { id, venue: old?.venue, region: old?.region, ...read, ...typedPrices(read.plan?.details ?? {}, draft.halls[0]?.currency ?? "") };
  if (hall.layout) rebuild(hall, hall.layout);
  if (old) draft.halls[draft.halls.indexOf(old)] = hall;
  else [draft.halls, draft.showings] = [[...draft.halls, hall], [...draft.showings, showingIn(id)]];
  again();
}

/** A plan that usher refused, if it can be drawn at all: a fault is found sooner in a picture. @param {string} encoded */
function sketchOf(encoded) {
  try {
    const bytes = Uint8Array.from(atob(encoded), (char) => char.charCodeAt(0));
    const parsed = JSON.parse(new TextDecoder({ 0xff: "utf-16le", 0xfe: "utf-16be" }[bytes[0]]).decode(bytes));
    const plan = { seating: parsed.seating ?? parsed };
    large(hallOf(plan), () => "free");
    return plan;
  } catch {
    return null;
  }
}

/** @param {Work} work @param {import("./draft.js").Upload} upload */
async function addFile(work, upload) {
  const { name: source, bytes, answers = {} } = upload;
  const name = source.replace(/\.\w+$/, "");
  const { plan, faults, ignored_in_hall: ignored } = await work.shell.desk.command("POST", "/v1/plan-checks", { plan: bytes, hall_name: name, ...answers });
  const mayRetry = faults.length > 0 && (isQuestion(faults) || Object.keys(answers).length > 0);
  add(work, name, { source, faults, ignored, plan: plan ?? sketchOf(bytes), upload: mayRetry ? upload : undefined });
}

/** @param {Work} work */
function addLayout(work) {
  const nth = work.draft.halls.length + 1;
  add(work, "hall", { source: "", faults: [], plan: null, layout: blankLayout(say(`Hall ${nth}`, `${nth}관`)) });
  /** @type {HTMLElement | null} */ (document.querySelector(".draft-hall:last-child [name=hall-name]"))?.focus();
}

/** @param {Work} work */
function fromEarlier(work) {
  const { desk, openings } = work.shell;
  if (openings.length === 0) return null;
  const offered = html("p", { class: "acts earlier" });
  const take = async (/** @type {string} */ opening, /** @type {string} */ plan) => {
    const { seating, details } = await desk.read(`/v1/openings/${opening}/plans/${plan}`);
    // When seats went on sale then says nothing of this opening.
    add(work, plan, { source: `${opening}/${plan}`, faults: [], plan: { seating, details: { ...details, opens_at: {} } } });
  };
  const offer = async (/** @type {string} */ opening) => {
    const showings = /** @type {any[]} */ (opening ? (await desk.read(`/v1/openings/${opening}/showings`)).showings : []);
    const plans = new Map(showings.map((showing) => [showing.plan, titled(showing)]));
    offered.replaceChildren(...[...plans].map(([plan, title]) => button(`+ ${title}`, () => take(opening, plan), { value: plan })));
  };
  const choices = [[""], ...openings.map((one) => [one.opening, titled(one)])];
  return [field(say("Or a hall of an earlier opening", "또는 지난 예매의 상영관"), choice("earlier", choices, "", offer)), offered];
}

/** The editor of plans knows no wheelchair places, so they are named here. @param {Work} work @param {any} details @param {Seat[]} seats */
function kindsForm({ shell, again }, details, seats) {
  const named = html("input", { name: "seats", required: true, size: 10, placeholder: seats.slice(0, 2).map(({ label }) => label).join(", ") });
  const kind = choice("kind", [...kindNames(), ["", say("Ordinary", "일반석")]], "wheelchair");
  const mark = () => {
    const known = new Map(seats.flatMap(({ id, label }) => [[id.toUpperCase(), id], [label.toUpperCase(), id]]));
    const names = named.value.toUpperCase().split(",").map((name) => name.trim()).flatMap((name) => (known.has(name) ? name : name.split(" "))).filter(Boolean);
    const unknown = names.filter((name) => !known.has(name)).join(", ");
    if (unknown) return shell.tell(say(`This hall has no seat ${unknown}.`, `이 상영관에 없는 좌석입니다: ${unknown}`), true);
    for (const id of names.flatMap((name) => known.get(name) ?? [])) {
      delete details.kinds[id];
      delete details.blocked[id];
      if (kind.value === "blocked") details.blocked[id] = say("not for sale", "판매하지 않는 좌석");
      else if (kind.value) details.kinds[id] = kind.value;
    }
    again();
  };
  return form({ class: "fields kind" }, mark,
    field(say("Special seats", "특별 좌석"), named), field(say("Their kind", "종류"), kind), html("button", { name: "mark" }, say("Mark", "지정")));
}

/** @param {Work} work @param {DraftHall} hall */
function showingsOf(work, hall) {
  const { showings } = work.draft;
  const lines = showings.filter((showing) => showing.hall === hall.id).map((showing) => html("li", { class: "fields" },
    timeField(work, say("Begins", "시작"), "starts", showing.starts), timeField(work, say("Ends (optional)", "종료 (선택)"), "ends", showing.ends),
    titleFields(work, showing.titles, nameOf(hall)),
    field(externalIdLabel(), input(work, showing, "externalId", { maxlength: 200, autocapitalize: "none", spellcheck: "false" })),
    button(say("Remove", "삭제"), () => { showings.splice(showings.indexOf(showing), 1); work.again(); })));
  return html("ul", { class: "dates", "aria-label": say("Showings", "회차") }, lines);
}

/** The drawing, and what is so of it. @param {Work} work @param {DraftHall} hall */
function shown(work, { plan, faults, source, ignored }) {
  if (!plan) return null;
  const { figure, figures, seats } = preview(plan);
  return [figure, faults.length === 0 && html("div", { class: "beside" },
    facts([[say("From", "출처"), source], ...figures, [say("Ignored", "읽지 않은 부분"), ignoredText(ignored)]]),
    kindsForm(work, plan.details, seats))];
}

/** @param {Work} work @param {DraftHall} hall @param {import("../plans/hall-layout.js").Layout} layout */
function made(work, hall, layout) {
  const drawing = () => {
    if (!hall.plan) return null;
    const { figure, figures } = preview(hall.plan);
    return [figure, facts(figures)];
  };
  return html("div", { class: "made" }, layoutForm(work, hall, layout), work.live(drawing));
}

/** @param {Work} work @param {DraftHall} hall */
function fileFaults(work, { faults, source, upload }) {
  return faults.length > 0 && html("div", { role: "alert" },
    faultList(upload ?? { name: source }, faults, (answers) => upload && addFile(work, { ...upload, answers })),
    !isQuestion(faults) && html("p", {}, say(`Correct ${source}, and drop it here again.`, `${source} 파일을 고친 뒤 다시 넣으세요.`)));
}

/** @param {Work} work @param {DraftHall} hall */
function hallPart(work, hall) {
  const { draft, again } = work;
  const remove = () => {
    [draft.halls, draft.showings] = [draft.halls.filter((other) => other !== hall), draft.showings.filter((showing) => showing.hall !== hall.id)];
    again();
  };
  return html("div", { class: "draft-hall", "data-hall": hall.id }, work.live(() => html("h3", {}, nameOf(hall))),
    hall.layout ? made(work, hall, hall.layout) : [fileFaults(work, hall), ...shown(work, hall) ?? []],
    html("div", { class: "fields" }, field(say("Venue (optional)", "장소 (선택)"), input(work, hall, "venue", { maxlength: 200 })),
      field(say("City or region (optional)", "지역 (선택)"), input(work, hall, "region", { maxlength: 200 }))),
    showingsOf(work, hall),
    html("p", { class: "acts" },
      button(say("Add a showing", "회차 추가"), () => { draft.showings.push(showingIn(hall.id)); again(); }, { name: "add-showing" }),
      button(say("Remove this hall", "이 상영관 삭제"), remove, { name: "remove-hall" })));
}

/** @param {Work} work */
function roomOnly({ draft, again }) {
  const onchange = (/** @type {{target: HTMLInputElement}} */ { target }) => { draft.isRoomOnly = target.checked; again(); };
  return draft.halls.length === 0 && html("label", { class: "tick" }, html("input", { type: "checkbox", name: "room-only", checked: draft.isRoomOnly, onchange }),
    say("No seats: this is only a waiting room for another site", "좌석 없음: 다른 사이트를 위한 대기실로만 씁니다"));
}

/** @param {Work} work */
export function hallsStep(work) {
  const heading = [html("h2", {}, say("Where is it shown, and when?", "어디서, 언제 상영하나요?")), roomOnly(work)];
  if (work.draft.isRoomOnly) return heading;
  const { picker, dropping } = files(work, "plan", async (file) => addFile(work, { name: file.name, bytes: await base64(file) }));
  return html("div", { class: "step", ...dropping }, heading,
    html("div", { class: "fields dropzone" },
      button(say("Make a hall", "상영관 직접 만들기"), () => addLayout(work), { name: "make-hall" }),
      field(say("Or drop a list or grid of seats (CSV, xlsx), or a pretix plan", "또는 좌석 목록이나 배치표(CSV, xlsx), pretix 파일 넣기"), picker), fromEarlier(work)),
    work.draft.halls.map((hall) => hallPart(work, hall)));
}
