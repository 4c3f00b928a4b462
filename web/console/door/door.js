// @ts-check
// Do I let them in?

import { cameTwice, seatsIn } from "./arrivals.js";
import { DoorBook, seatsOf } from "./check-ins.js";
import { cameraOf } from "./door-camera.js";
import { codeIn } from "./door-code.js";
import { doorList, doorListLinks } from "./door-list.js";
import { askToUndo, askWhoIsHere, nameOf, namesOf, placesOf, wordsOf } from "./door-verdict.js";
import { typeCounts } from "../prices/fares.js";
import { small } from "../hall/hall-drawing.js";
import { loggedField } from "../widgets/logged-field.js";
import { button, form, html, redraw, story } from "../widgets/markup.js";
import { clock, number, say, second } from "../localization/localization.js";
import { listed, searchField } from "../showings/showing-search.js";

/** @typedef {import("../shell/shell.js").Shell} Shell */
/** @typedef {import("./check-ins.js").Verdict} Verdict */

const WORKER = "/web/console/door/door-worker.js";
const DOOR_NAME = "usher-door-name";
/** Latecomers still come for so long after a showing began. */
const LATE_MS = 3_600_000;
/** Green fades, or it would seem to be for the next guest, whose code was not read. */
const GREEN_MS = 5_000;

/** @type {Promise<boolean> | undefined} */
let pageKept;

/** Has the browser keep this page's files. Over plain http it does not. */
async function keepPage() {
  try {
    const known = /** @type {any} */ (globalThis).trustedTypes?.createPolicy("worker", { createScriptURL: () => WORKER });
    await navigator.serviceWorker.register(known?.createScriptURL("") ?? WORKER, { scope: "/console" });
    await navigator.serviceWorker.ready;
    return true;
  } catch {
    return false;
  }
}

/** @param {Shell} shell @param {DoorBook} book */
function network(shell, book) {
  if (!book.aloneSince) return book.listedAt ? say("The list is on this device, too.", "명단이 이 기기에도 저장되어 있습니다.") : "";
  const [since, unsent] = [clock(book.aloneSince, shell.zone), book.unsent.length];
  if (!book.listedAt) return say("No network, and no list of this showing on this device.", "연결이 없고, 이 기기에 이 회차의 명단도 없습니다.");
  return say(`No network since ${since}. Go on checking. Entries to be sent later: ${unsent}.`, `${since}부터 연결이 없습니다. 계속 확인하세요. ${unsent}건은 나중에 보냅니다.`);
}

/** What came out when doors that were alone had told usher. @param {Shell} shell @param {DoorBook} book @param {() => void} changed */
function mistakes(shell, book, changed) {
  const twice = book.guests.filter((guest) => cameTwice(guest.entries, seatsOf(guest))).map(({ reference, places, entries }) => html(
    "li", {}, html("b", {}, reference), ` ${namesOf(places)}: `, entries.map(({ at, door }) => `${clock(at, shell.zone)} ${door}`).join(", "),
  ));
  const refused = book.notes.filter((note) => note.refused).map((note) => html(
    "li", {}, html("b", {}, note.reference), ` ${clock(note.at, shell.zone)}: ${wordsOf(shell, /** @type {Verdict} */ ({ outcome: note.refused }))[0]} `,
    button(say("Seen to", "처리함"), () => { book.forget(note); changed(); }),
  ));
  const part = (/** @type {string} */ name, /** @type {string} */ title, /** @type {Element[]} */ items) =>
    items.length > 0 && html("div", { class: name }, html("h3", { class: "alarm" }, title), html("ul", {}, items));
  return [part("twice", say("Came in twice", "두 번 입장"), twice), part("unjust", say("Let in without a valid booking", "유효한 예매 없이 입장"), refused)];
}

/** The one that is asked for, or else the next to begin. @param {Shell} shell */
function showingOf(shell) {
  const ahead = shell.showings.filter(({ cancelled }) => !cancelled).toSorted((a, b) => Date.parse(a.starts_at) - Date.parse(b.starts_at));
  return shell.showings.find(({ showing }) => showing === shell.asked.get("showing"))
    ?? ahead.find(({ starts_at: at }) => Date.parse(at) + LATE_MS > shell.now()) ?? ahead.at(-1);
}

/** @param {HTMLElement} section @param {Shell} shell @param {Shell["showings"][number]} showing */
async function onPaper(section, shell, showing) {
  section.classList.add("paper");
  section.append(
    html("a", { class: "button", href: shell.link("door", { showing: showing.showing }) }, say("Back to the door", "입장 확인으로")),
    html("h2", {}, nameOf(showing)), ...await doorList(shell, showing, shell.asked.get("by") === "seat"),
  );
}

/** @param {HTMLElement} section @param {Shell} shell */
export async function mount(section, shell) {
  const showing = showingOf(shell);
  if (!showing) return void section.append(html("header", {}, html("h2", {}, say("There is no showing to come to", "입장할 회차가 없습니다"))));
  if (shell.asked.has("by")) return onPaper(section, shell, showing);
  // A reload, however much later, stays at the showing whose list is here.
  history.replaceState(history.state, "", shell.link("door", { showing: showing.showing }));
  const book = new DoorBook(shell, showing.showing);
  await book.recall();

  const [count, net, wrong, latest] = ["in", "net", "mistakes", "latest"].map((name) => html("div", { class: name }));
  const result = html("div", { class: "result", role: "status", "data-result": "ready" }, html("b", {}, say("Ready", "준비됨")));
  const typed = /** @type {HTMLInputElement} */ (html("input", {
    id: "reference", required: true, autocomplete: "off", autocapitalize: "characters", spellcheck: "false", placeholder: "K7M-4QXA",
  }));
  const door = /** @type {HTMLInputElement} */ (html("input", { name: "door", maxlength: 20, placeholder: shell.me.name, value: localStorage.getItem(DOOR_NAME) }));
  door.addEventListener("input", () => localStorage.setItem(DOOR_NAME, door.value));
  const arrived = html("figure", { class: "arrived" });
  /** @type {ReturnType<typeof small> | undefined} */
  let drawing;
  /** @type {string[]} */
  let justNow = [];
  let fading = 0;

  function show() {
    const guests = book.guests.filter(({ cancelled }) => !cancelled);
    const inside = new Set(guests.flatMap((guest) => seatsIn(guest.entries, seatsOf(guest))));
    const looks = new Map(guests.flatMap(seatsOf).map((seat) => [seat, inside.has(seat) ? "here" : "expected"]));
    // A large booking's code names only its first seats.
    const unnamed = guests.map(({ places, entries, count: all = places.length }) => ({ more: all - places.length, isIn: entries.length > 0 }));
    const sum = (/** @type {typeof unnamed} */ some) => some.reduce((total, { more }) => total + more, 0);
    const [here, all] = [inside.size + sum(unnamed.filter(({ isIn }) => isIn)), looks.size + sum(unnamed)].map((n) => number(n));
    redraw(count, html("b", {}, here), say(` of ${all} are in`, ` / ${all}명 입장`));
    redraw(net, network(shell, book));
    net.dataset.alone = String(book.aloneSince > 0);
    redraw(wrong, mistakes(shell, book, show));
    const entries = guests.flatMap((guest) => guest.entries.map((entry) => ({ guest, entry }))).sort((a, b) => Date.parse(b.entry.at) - Date.parse(a.entry.at));
    redraw(latest, story(entries.slice(0, 8).map((one) =>
      [second(one.entry.at, shell.zone), `${one.guest.reference} ${namesOf(placesOf(one))}, ${one.entry.door}`])));
    drawing?.show(({ id }) => (justNow.includes(id) ? "let-in" : looks.get(id) ?? "house"));
  }

  let turn = Promise.resolve();
  const doorName = () => door.value.trim() || shell.me.name;
  /** One after the other, so that each verdict knows of the one before. @param {() => Promise<Verdict>} decide */
  const inTurn = (decide) => (turn = turn.catch(() => {}).then(() => announce(decide)));

  /** @param {() => Promise<Verdict>} decide */
  function correct(decide) {
    // A handheld scanner types wherever the focus is. On a phone, the keyboard would cover the verdict.
    if (matchMedia("(pointer: fine)").matches) typed.focus();
    return inTurn(decide);
  }

  /** A scan lets the whole party in, which keeps the line moving; these put it right. @param {Verdict} verdict */
  function corrections({ outcome, guest, entry: newest }) {
    const entry = outcome === "already" ? guest?.entries.at(-1) : newest;
    const id = entry?.check_in;
    if (!guest || !id || !["admitted", "already"].includes(outcome)) return null;
    const undo = () => correct(() => book.undo(guest, id).then(() => ({ outcome: "undone", guest, entry })));
    if (outcome === "already") return button(say("Undo the check-in…", "입장 취소…"), async () => await askToUndo(shell, guest, entry) && undo(), { name: "undo" });
    const places = placesOf({ guest, entry });
    const split = async () => {
      const seats = await askWhoIsHere(places, book.types);
      if (seats.length > 0) await correct(() => book.undo(guest, id).then(() => book.check({ reference: guest.reference }, doorName(), seats)));
    };
    return html("p", { class: "acts" },
      places.length > 1 && !guest.count && button(say("Not all are here…", "일부만 입장…"), split, { name: "some" }),
      button(say("Undo", "입장 취소"), undo, { name: "undo" }));
  }

  /** @param {() => Promise<Verdict>} decide */
  async function announce(decide) {
    clearTimeout(fading);
    result.classList.remove("faded");
    result.dataset.result = "checking";
    redraw(result, html("b", {}, "…"));
    const verdict = await decide();
    const [[what, big, why], isAdmitted] = [wordsOf(shell, verdict), verdict.outcome === "admitted"];
    const places = isAdmitted ? placesOf(verdict) : [];
    const types = typeCounts(book.types, places);
    result.dataset.result = verdict.outcome;
    redraw(result, html("b", {}, what), big && html("p", { class: "big" }, big), types && html("p", { class: "types" }, types),
      html("p", {}, why), corrections(verdict));
    justNow = places.map(({ seat }) => seat);
    if (isAdmitted) fading = window.setTimeout(() => result.classList.add("faded"), GREEN_MS);
    navigator.vibrate?.(isAdmitted ? 60 : [200, 100, 200]);
    show();
  }

  /** @param {string} text Typed or scanned */
  const check = (text) => inTurn(() => book.check(text.includes(".") ? { code: codeIn(text.trim()) } : { reference: text.trim() }, doorName()));
  const camera = cameraOf(check);
  const options = () => listed(shell, showing.showing).map((one) => html("option", { value: one.showing, selected: one.showing === showing.showing }, nameOf(one)));
  const choice = html("select", { "aria-label": say("Showing", "회차"), onchange: (/** @type {any} */ { target }) => shell.go("door", { showing: target.value }) },
    options());
  const fragile = html("p", { class: "soft fragile" }, say("Do not reload this page while there is no network.", "연결이 없을 때는 새로고침하지 마세요."));
  const foot = html("div", { class: "foot" }, net, fragile, wrong, loggedField(say("This door", "이 출입문"), door),
    html("p", { class: "acts" }, say("List to print:", "인쇄용 명단:"), doorListLinks(shell, showing.showing)), latest);
  section.append(
    html("header", {}, html("h2", { class: "unseen" }, say("Door", "입장 확인")), searchField(shell, () => choice.replaceChildren(...options())), choice, count), camera.node, result,
    form({ class: "typed" }, () => { void check(typed.value); typed.value = ""; },
      html("label", { for: "reference" }, say("No code? Type the reference", "코드가 안 읽히면 예매 번호")), typed, html("button", { class: "main" }, say("Check", "확인"))),
    foot, arrived,
  );
  show();
  // No other key outlasts a reload.
  if (shell.me.role === "door") void (pageKept ??= keepPage()).then((isKept) => isKept && fragile.remove());
  const { plan } = showing;

  async function refresh() {
    await book.catchUp();
    show();
    if (drawing || book.aloneSince) return;
    drawing = small(await shell.hall(plan), () => "house");
    arrived.replaceChildren(drawing.svg, html("figcaption", { class: "soft" }, say("Strong: in. Green: just now. Faint: not yet.", "진한 색: 입장, 초록: 방금, 옅은 색: 아직")));
    show();
  }

  return { refresh, leave: camera.stop };
}
