// @ts-check
// The door screen: scans admission tickets and tells staff whether to let the guests in.

import { checkedInSeats } from "./arrivals.js";
import { seatsOf } from "./check-ins.js";
import { cameraPanel } from "./door-camera.js";
import { extractCode } from "./door-code.js";
import { doorList, doorListLinks } from "./door-list.js";
import { expectedPlaces, paymentButtons, paymentNote } from "./door-payment.js";
import { DoorRegisters } from "./door-registers.js";
import { arrivalCounts, latestArrivals, networkStatusText, offlineConflicts } from "./door-status.js";
import {
  askToUndo,
  askWhoIsHere,
  checkInPlaces,
  decisionButtons,
  destination,
  ratingNote,
  showingLabel,
  specialSeats,
  verdictTexts,
} from "./door-verdict.js";
import { entrancePanels } from "./entrance-panels.js";
import { deleteOutdatedLists } from "./guest-list.js";
import { SharedEntrance } from "./shared-entrance.js";
import { showingDoor } from "./showing-door.js";
import { selectedShowing, showingChooser } from "./showing-chooser.js";
import { typeCounts } from "../prices/fares.js";
import { drawOverview } from "../hall/hall-drawing.js";
import { isSameVenue } from "../hall/same-hall.js";
import { ApiError, ignoreApiError } from "../shell/api-client.js";
import { currentVenue, showingsAcrossOpenings } from "../shell/venue-showings.js";
import { loggedField } from "../widgets/logged-field.js";
import { button, form, html, redraw } from "../widgets/markup.js";
import { number } from "../localization/localization.js";
import { messages } from "./messages/door.messages.js";

/** @typedef {import("../shell/shell.js").Shell} Shell */
/** @typedef {import("./check-ins.js").Verdict} Verdict */
/** @typedef {import("./check-ins.js").CheckInRegister} CheckInRegister */
/**
 * @typedef {object} DoorMode The door of one showing, or a shared entrance
 * @property {string} venue
 * @property {CheckInRegister[]} admitting The showings that it admits now
 * @property {CheckInRegister[]} stored The showings whose guest lists it keeps for offline use
 * @property {() => Promise<void>} catchUp
 * @property {SharedEntrance["check"]} check
 */

const WORKER_URL = "/web/console/door/door-worker.js";
const DOOR_NAME_KEY = "usher-door-name";
/** The green result fades after this long. Otherwise staff might apply it to the next guest, whose code failed to
 * scan. */
const RESULT_FADE_MS = 5_000;
const RECONNECT_EVERY_MS = 2_000;

/** @type {Promise<boolean> | undefined} */
let workerRegistration;

/** Registers the service worker that caches this page. Returns false if that fails, as it does over plain HTTP. */
async function registerWorker() {
  try {
    const policy = /** @type {any} */ (globalThis).trustedTypes?.createPolicy("worker", {
      createScriptURL: () => WORKER_URL,
    });
    await navigator.serviceWorker.register(policy?.createScriptURL("") ?? WORKER_URL, { scope: "/console" });
    await navigator.serviceWorker.ready;
    return true;
  } catch {
    return false;
  }
}

/** @param {HTMLElement} section @param {Shell} shell @param {Shell["showings"][number]} showing */
async function mountPrintView(section, shell, showing) {
  section.classList.add("paper");
  section.append(
    html("a", { class: "button", href: shell.link("door", { showing: showing.showing }) }, messages.backToDoor),
    html("h2", {}, showingLabel(showing)),
    ...(await doorList(shell, showing, shell.asked.get("by") === "seat")),
  );
}

/** A door must not guess its venue, or it would admit another's tickets and refuse its own. @param {Shell} shell */
const needsVenue = ({ asked, showings, venue }) =>
  venue.isUndecided &&
  !asked.has("showing") &&
  !asked.has("venue") &&
  showings.some((it) => !isSameVenue(it.venue, showings[0].venue));

/** @param {HTMLElement} section @param {Shell} shell */
export async function mount(section, shell) {
  const registers = new DoorRegisters(shell);
  await deleteOutdatedLists(shell.now());
  // Staff may have left the screen meanwhile, and the URL is then no longer the door's.
  if (!section.isConnected) return;
  if (needsVenue(shell)) return void section.append(html("header", {}, html("h2", {}, messages.venueFirst)));
  if (shell.asked.has("entrance")) {
    // A key for one venue is never asked where its device is.
    const deviceVenue = shell.venue.hasSeveral ? shell.venue.name : shell.venue.name || currentVenue(shell);
    const ownVenue = (shell.showings.every(({ venue }) => venue) && deviceVenue) || "";
    const entrance = new SharedEntrance(shell, registers, shell.asked.get("venue") ?? ownVenue);
    await entrance.restore();
    const links = html("p", {}, html("a", { class: "button", href: shell.link("door") }, messages.oneShowing));
    return mountScanner(section, shell, registers, entrance, { ...entrancePanels(shell, entrance), links });
  }

  const venueShowings = showingsAcrossOpenings(shell);
  if (await venueShowings.leavesForNextShowing(section)) return;

  const showing = selectedShowing(shell);
  if (!showing) return void section.append(html("header", {}, html("h2", {}, messages.noShowings)));
  if (shell.asked.has("by")) return mountPrintView(section, shell, showing);
  // Put the showing in the URL, so that a later reload stays on the showing whose list is stored on this device.
  history.replaceState(history.state, "", shell.link("door", { showing: showing.showing }));
  const door = await showingDoor(shell, registers, venueShowings, showing);
  return mountScanner(section, shell, registers, door, showingPanels(shell, venueShowings, showing));
}

/**
 * @typedef {object} Panels The parts of the screen that depend on the door's mode
 * @property {import("../widgets/markup.js").Content} chooser
 * @property {HTMLElement} [timeWindow]
 * @property {import("../widgets/markup.js").Content} links
 * @property {HTMLElement} overview
 * @property {(guests: import("./check-ins.js").DoorBooking[], justAdmitted: string[]) => void} show
 * @property {() => Promise<void>} [load] Called on each refresh while the door is online
 */

/** @param {Shell} shell @param {ReturnType<typeof showingsAcrossOpenings>} venueShowings @param {Shell["showings"][number]} showing
 * @returns {Panels} */
function showingPanels(shell, venueShowings, showing) {
  const overview = html("figure", { class: "arrived" });
  const href = shell.link("door", { entrance: 1, venue: showing.venue });
  /** @type {ReturnType<typeof drawOverview> | undefined} */
  let drawing;
  const chooser = showingChooser(shell, venueShowings, showing);
  return {
    chooser: chooser.content,
    links: [
      !shell.status.rehearsal && html("p", {}, html("a", { class: "button", href }, messages.sharedEntrance)),
      html("p", { class: "acts" }, messages.printableList, doorListLinks(shell, showing.showing)),
    ],
    overview,
    show(guests, justAdmitted) {
      chooser.refresh();
      const seatClasses = new Map(guests.flatMap(seatsOf).map((seat) => [seat, "expected"]));
      for (const guest of guests)
        for (const seat of checkedInSeats(guest.entries, seatsOf(guest))) seatClasses.set(seat, "here");
      drawing?.show(({ id }) => (justAdmitted.includes(id) ? "let-in" : (seatClasses.get(id) ?? "house")));
    },
    async load() {
      if (drawing) return;
      drawing = drawOverview(await shell.hall(showing.plan), () => "house");
      overview.replaceChildren(drawing.svg, html("figcaption", { class: "soft" }, messages.legend));
    },
  };
}

/** @param {HTMLElement} section @param {Shell} shell @param {DoorRegisters} registers @param {DoorMode} mode
 * @param {Panels} panels */
function mountScanner(section, shell, registers, mode, panels) {
  const isOffline = () => registers.connection.offlineSince > 0;
  const [count, networkStatus, conflicts, latest] = ["in", "net", "mistakes", "latest"].map((name) =>
    html("div", { class: name }),
  );
  const result = html(
    "div",
    { class: "result", role: "status", "data-result": "ready" },
    html("b", {}, messages.ready),
  );
  const referenceInput = /** @type {HTMLInputElement} */ (
    html("input", {
      id: "reference",
      required: true,
      autocomplete: "off",
      autocapitalize: "characters",
      spellcheck: "false",
      placeholder: "K7M-4QXA",
    })
  );
  const doorInput = /** @type {HTMLInputElement} */ (
    html("input", {
      name: "door",
      maxlength: 20,
      placeholder: shell.me.name,
      value: localStorage.getItem(DOOR_NAME_KEY),
    })
  );
  doorInput.addEventListener("input", () => localStorage.setItem(DOOR_NAME_KEY, doorInput.value));
  /** @type {string[]} */
  let justAdmitted = [];
  let fadeTimer = 0;

  function show() {
    const guests = mode.admitting.flatMap((register) => register.guests).filter(({ cancelled }) => !cancelled);
    const { arrived, expected } = arrivalCounts(guests);
    redraw(count, html("b", {}, number(arrived)), messages.checkedInOf(number(expected)));
    redraw(networkStatus, networkStatusText(shell, registers, mode));
    networkStatus.dataset.alone = String(isOffline());
    redraw(conflicts, offlineConflicts(shell, registers, show));
    redraw(latest, latestArrivals(shell, guests));
    panels.show(guests, justAdmitted);
  }

  let queue = Promise.resolve();
  const doorName = () => doorInput.value.trim() || shell.me.name;
  /** Runs checks one at a time, so that each sees the result of the previous one.
   * @param {() => Promise<Verdict>} decide */
  const enqueue = (decide, minHeight = 0) => (queue = queue.catch(() => {}).then(() => showVerdict(decide, minHeight)));

  /** Runs an action that a result offered. @param {Verdict} verdict @param {() => Promise<Verdict>} decide */
  function enqueueFollowUp({ register }, decide) {
    // Refocus the input, because a handheld scanner types into the focused element. Skip this on phones, where the
    // keyboard would cover the result.
    if (matchMedia("(pointer: fine)").matches) referenceInput.focus({ preventScroll: true });

    // The result keeps its height, or the controls below it would slide under the finger.
    return enqueue(async () => ({ register, ...(await decide()) }), result.offsetHeight);
  }

  /** Buttons to undo a check-in or limit it to some seats. A scan admits the whole party by default, which is faster.
   * @param {Verdict} verdict @param {(decide: () => Promise<Verdict>) => unknown} run */
  function correctionButtons({ outcome, guest, entry: newest, register }, run) {
    const entry = outcome === "already" ? guest?.entries.at(-1) : newest;
    const id = entry?.check_in;
    if (!register || !guest || !id || !["admitted", "already"].includes(outcome)) return null;
    const undo = () => run(() => register.undo(guest, id).then(() => ({ outcome: "undone", guest, entry })));
    if (outcome === "already")
      return button(messages.undoCheckInButton, async () => (await askToUndo(shell, guest, entry)) && undo(), {
        name: "undo",
      });
    const places = checkInPlaces({ guest, entry });
    const admitPartOfParty = async () => {
      const seats = await askWhoIsHere(places, register.list.types);
      if (seats.length > 0)
        await run(() =>
          register.undo(guest, id).then(() => register.check({ reference: guest.reference }, doorName(), { seats })),
        );
    };
    return html(
      "p",
      { class: "acts" },
      places.length > 1 && !guest.count && button(messages.partialCheckIn, admitPartOfParty, { name: "some" }),
      button(messages.undo, undo, { name: "undo", class: "corner" }),
    );
  }

  /** Runs a check, and completes its result. A failure is a result too, because staff are waiting for one.
   * @param {() => Promise<Verdict>} decide @returns {Promise<Verdict>} */
  async function verdictOf(decide) {
    try {
      const verdict = await decide();
      return verdict.exchangedFor ? { ...verdict, booked: await registers.showingOf(verdict.exchangedFor) } : verdict;
    } catch (error) {
      if (!(error instanceof ApiError)) reportError(error);
      return { outcome: "failed", error };
    }
  }

  /** @param {() => Promise<Verdict>} decide @param {number} minHeight In pixels */
  async function showVerdict(decide, minHeight) {
    result.style.minHeight = minHeight ? `${minHeight}px` : "";
    clearTimeout(fadeTimer);
    result.classList.remove("faded");
    result.dataset.result = "checking";
    redraw(result, html("b", {}, "…"));
    const verdict = await verdictOf(decide);
    const [headline, largeText, explanation] = verdictTexts(shell, verdict, mode.venue);
    const isAdmitted = verdict.outcome === "admitted";
    const run = (/** @type {() => Promise<Verdict>} */ action) => enqueueFollowUp(verdict, action);
    const places = isAdmitted ? checkInPlaces(verdict) : [];
    const isWaiting = ["unpaid", "already-paid"].includes(verdict.outcome);
    const described = isWaiting && verdict.guest ? expectedPlaces(verdict.guest) : places;
    const types = typeCounts(verdict.register?.list.types ?? [], described);
    const special = specialSeats(verdict, described);
    const note = paymentNote(verdict, isOffline());
    result.dataset.result = verdict.outcome;
    redraw(
      result,
      html("b", {}, headline),
      mode instanceof SharedEntrance && destination(verdict),
      largeText && html("p", { class: "big" }, largeText),
      types && html("p", { class: "types" }, types),
      (isAdmitted || isWaiting) && ratingNote(verdict.register?.details),
      special && html("p", { class: "special-seats" }, html("strong", {}, special)),
      html("p", {}, explanation),
      note && html("p", { class: "payment" }, note),
      decisionButtons(verdict, run),
      paymentButtons(verdict, doorName, run),
      correctionButtons(verdict, run),
    );
    justAdmitted = places.map(({ seat }) => seat);
    if (isAdmitted) fadeTimer = window.setTimeout(() => result.classList.add("faded"), RESULT_FADE_MS);
    navigator.vibrate?.(isAdmitted ? 60 : [200, 100, 200]);
    show();
  }

  /** @param {string} text A typed reference or a scanned code */
  const check = (text) =>
    enqueue(async () => {
      if (!text.includes(".")) return mode.check({ reference: text.trim() }, null, doorName());
      const code = extractCode(text.trim());
      const claims = await registers.readCode(code);
      return claims ? mode.check({ code }, claims, doorName()) : { outcome: "invalid" };
    });
  const camera = cameraPanel(check);
  const reloadWarning = html("p", { class: "soft fragile" }, messages.doNotReload);
  const footer = html(
    "div",
    { class: "foot" },
    networkStatus,
    reloadWarning,
    conflicts,
    panels.links,
    loggedField(messages.doorName, doorInput),
    latest,
  );
  section.append(
    html("header", {}, html("h2", { class: "unseen" }, messages.title), panels.chooser, count, panels.timeWindow),
    camera.node,
    result,
    form(
      { class: "typed" },
      () => {
        void check(referenceInput.value);
        referenceInput.value = "";
      },
      html("label", { for: "reference" }, messages.referenceLabel),
      referenceInput,
      html("button", { class: "main" }, messages.checkIn),
    ),
    footer,
    panels.overview,
  );
  show();
  // Only a door's key survives a reload, so caching the page is useless for other roles.
  if (shell.me.role === "door")
    void (workerRegistration ??= registerWorker()).then((isRegistered) => isRegistered && reloadWarning.remove());

  async function refresh() {
    await mode.catchUp().finally(show);
    if (!panels.load || isOffline()) return;
    await panels.load();
    show();
  }

  // A refresh waits for reads, so hanging views would keep the door offline long after `command` is back.
  const reconnectTimer = setInterval(() => {
    if (isOffline()) void registers.reconnect().catch(ignoreApiError).then(show);
  }, RECONNECT_EVERY_MS);

  function leave() {
    clearInterval(reconnectTimer);
    camera.stop();
  }

  return { refresh, leave };
}
