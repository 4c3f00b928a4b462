// @ts-check
// The step "where": halls from files and from earlier openings, and their showings.

import { nameOf, slug, typedPrices, unused } from "./draft.js";
import { base64, choice, files, input, timeField, titleFields } from "./draft-fields.js";
import { hallOf, large } from "./hall-drawing.js";
import { button, facts, field, form, html } from "./markup.js";
import { counted, number, say, titled } from "./say.js";

/** @typedef {import("./draft.js").Work} Work */
/** @typedef {import("./draft.js").DraftHall} DraftHall */
/** @typedef {import("./hall-drawing.js").Seat} Seat */

const kinds = () => Object.entries({
  wheelchair: say("Wheelchair", "휠체어석"), companion: say("Companion", "동반석"), restricted_view: say("Poor view", "시야 제한석"),
  house: say("The house’s", "보유석"), blocked: say("Not for sale", "판매 안 함"),
});

/** @param {string} hall */
const showingIn = (hall) => ({ hall, titles: { en: "", ko: "" }, starts: { local: "" }, ends: { local: "" } });

/** What comes again from the same source is the mended one, and keeps its showings.
 * @param {Work} work @param {string} name @param {Pick<DraftHall, "source" | "plan" | "faults">} read
 */
function add({ draft, again }, name, read) {
  const old = draft.halls.find(({ source }) => source === read.source);
  const id = old?.id ?? unused(slug(name) || "hall", draft.halls.map((hall) => hall.id));
  const hall = { id, venue: old?.venue, region: old?.region, ...read, ...typedPrices(read.plan?.details ?? {}, draft.halls[0]?.currency ?? "") };
  if (old) draft.halls[draft.halls.indexOf(old)] = hall;
  else [draft.halls, draft.showings] = [[...draft.halls, hall], [...draft.showings, showingIn(id)]];
  again();
}

/** A plan that usher refused, if it can be drawn at all: a fault is found sooner in a picture. @param {File} file */
async function sketchOf(file) {
  try {
    const bytes = new Uint8Array(await file.arrayBuffer());
    const parsed = JSON.parse(new TextDecoder({ 0xff: "utf-16le", 0xfe: "utf-16be" }[bytes[0]]).decode(bytes));
    const plan = { seating: parsed.seating ?? parsed };
    large(hallOf(plan), () => "free");
    return plan;
  } catch {
    return null;
  }
}

/** @param {Work} work @param {File} file */
async function addFile(work, file) {
  const { plan, faults } = await work.shell.desk.command("POST", "/v1/plan-checks", { plan: await base64(file) });
  add(work, file.name.replace(/\.\w+$/, ""), { source: file.name, faults, plan: plan ?? await sketchOf(file) });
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
  const kind = choice("kind", [...kinds(), ["", say("Ordinary", "일반석")]], "wheelchair");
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
    button(say("Remove", "삭제"), () => { showings.splice(showings.indexOf(showing), 1); work.again(); })));
  return html("ul", { class: "dates", "aria-label": say("Showings", "회차") }, lines);
}

/** The drawing, and what is so of it. @param {Work} work @param {DraftHall} hall */
function shown(work, { plan, faults, source }) {
  if (!plan) return null;
  const hall = hallOf(plan);
  const seats = /** @type {Seat[]} */ (hall.seats);
  const twice = new Set(seats.filter((seat) => hall.byId.get(seat.id) !== seat).map(({ id }) => id));
  const { svg } = large(hall, ({ id, reason, isHouse }) => (twice.has(id) ? "fault" : reason ? "blocked" : isHouse ? "house" : "free"));
  const count = (/** @type {(seat: Seat) => unknown} */ fits) => seats.filter(fits).length;
  const categories = hall.used.map((at) => `${hall.categories[at].title}\u00a0${number(count(({ category }) => category === at))}`);
  return [html("figure", { class: "drop" }, svg), faults.length === 0 && html("div", { class: "beside" },
    facts([
      [say("From", "출처"), source],
      [say("Seats", "좌석"), `${counted(seats.length, "seat", "석")}, ${counted(hall.rows.length, "row", "열")}`],
      [say("Categories", "등급"), categories.join(", ")],
      ...kinds().map(([kind, name]) => [name, count(({ id, reason }) => (reason ? "blocked" : plan.details.kinds[id]) === kind) || null]),
    ]),
    kindsForm(work, plan.details, seats))];
}

/** @param {Work} work @param {DraftHall} hall */
function hallPart(work, hall) {
  const { draft, again } = work;
  const remove = () => {
    [draft.halls, draft.showings] = [draft.halls.filter((other) => other !== hall), draft.showings.filter((showing) => showing.hall !== hall.id)];
    again();
  };
  return html("div", { class: "draft-hall", "data-hall": hall.id }, html("h3", {}, nameOf(hall)),
    hall.faults.length > 0 && html("div", { role: "alert" },
      html("ul", { class: "fault", lang: "en" }, hall.faults.map(({ problem, path }) => html("li", {}, problem, " ", path && html("code", {}, path)))),
      html("p", {}, say(`Mend ${hall.source}, and drop it here again.`, `${hall.source} 파일을 고친 뒤 다시 넣으세요.`))),
    shown(work, hall),
    html("div", { class: "fields" }, field(say("Venue (optional)", "장소 (선택)"), input(work, hall, "venue", { maxlength: 200 })),
      field(say("City or region (optional)", "지역 (선택)"), input(work, hall, "region", { maxlength: 200 }))),
    showingsOf(work, hall),
    html("p", { class: "acts" },
      button(say("Add a showing", "회차 추가"), () => { draft.showings.push(showingIn(hall.id)); again(); }, { name: "add-showing" }),
      button(say("Remove this hall", "이 상영관 삭제"), remove, { name: "remove-hall" })));
}

/** @param {Work} work */
export function hallsStep(work) {
  const { picker, dropping } = files(work, "plan", (file) => addFile(work, file));
  return html("div", { class: "step", ...dropping },
    html("h2", {}, say("Where is it shown, and when?", "어디서, 언제 상영하나요?")),
    html("div", { class: "fields dropzone" },
      field(say("Drop the files of seating plans here, or choose them", "좌석 배치도 파일을 끌어다 놓거나 고르세요"), picker), fromEarlier(work)),
    work.draft.halls.map((hall) => hallPart(work, hall)));
}
