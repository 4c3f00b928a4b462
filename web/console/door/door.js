// @ts-check
// The door screen: scans admission tickets and tells staff whether to let the guests in.

import { hasDuplicateCheckIn, checkedInSeats } from "./arrivals.js";
import { CheckInRegister, seatsOf } from "./check-ins.js";
import { cameraPanel } from "./door-camera.js";
import { extractCode } from "./door-code.js";
import { doorList, doorListLinks } from "./door-list.js";
import { expectedPlaces, paymentButtons, paymentNote } from "./door-payment.js";
import { askToUndo, askWhoIsHere, showingLabel, shortPlaceNames, checkInPlaces, verdictTexts } from "./door-verdict.js";
import { selectedShowing, showingChooser } from "./showing-chooser.js";
import { typeCounts } from "../prices/fares.js";
import { drawOverview } from "../hall/hall-drawing.js";
import { loggedField } from "../widgets/logged-field.js";
import { button, form, html, redraw, timelineList } from "../widgets/markup.js";
import { formatTime, money, number, formatTimeWithSeconds } from "../localization/localization.js";
import { messages } from "./messages/door.messages.js";

/** @typedef {import("../shell/shell.js").Shell} Shell */
/** @typedef {import("./check-ins.js").Verdict} Verdict */

const WORKER_URL = "/web/console/door/door-worker.js";
const DOOR_NAME_KEY = "usher-door-name";
/** The green result fades after this long. Otherwise staff might apply it to the next guest, whose code failed to
 * scan. */
const RESULT_FADE_MS = 5_000;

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

/** @param {Shell} shell @param {CheckInRegister} register */
function networkStatusText(shell, register) {
  if (!register.aloneSince) return register.list.listedAt ? messages.listSaved : "";
  const [since, unsent] = [formatTime(register.aloneSince, shell.zone), register.unsent.length];
  if (!register.list.listedAt) return messages.offlineWithoutList;
  return messages.offlineSince(since, unsent);
}

/** Lists the problems found after the offline records were uploaded: duplicate entries, invalid tickets and
 * refused payments.
 * @param {Shell} shell @param {CheckInRegister} register @param {() => void} onChange */
function offlineConflicts(shell, register, onChange) {
  const duplicates = register.guests
    .filter((guest) => hasDuplicateCheckIn(guest.entries, seatsOf(guest)))
    .map(({ reference, places, entries }) =>
      html(
        "li",
        {},
        html("b", {}, reference),
        ` ${shortPlaceNames(places)}: `,
        entries.map(({ at, door }) => `${formatTime(at, shell.zone)} ${door}`).join(", "),
      ),
    );
  const refused = register.notes
    .filter((record) => record.refused)
    .map((record) =>
      html(
        "li",
        {},
        html("b", {}, record.reference),
        ` ${formatTime(record.at, shell.zone)}: ${verdictTexts(shell, /** @type {Verdict} */ ({ outcome: record.refused }))[0]} `,
        button(messages.markResolved, () => {
          register.forget(record);
          onChange();
        }),
      ),
    );
  const unrecorded = register.payments.refused.map((payment) =>
    html(
      "li",
      {},
      html("b", {}, payment.reference),
      ` ${formatTime(payment.at, shell.zone)}, ${money(payment.amount)}: `,
      `${messages.paymentRefusals[payment.refused ?? ""] ?? messages.paymentRefusals.other} `,
      button(messages.markResolved, () => {
        register.payments.forget(payment);
        onChange();
      }),
    ),
  );
  const group = (/** @type {string} */ name, /** @type {string} */ title, /** @type {Element[]} */ items) =>
    items.length > 0 && html("div", { class: name }, html("h3", { class: "alarm" }, title), html("ul", {}, items));
  return [
    group("twice", messages.checkedInTwice, duplicates),
    group("unjust", messages.admittedWithoutBooking, refused),
    group("unrecorded", messages.paymentsNotRecorded, unrecorded),
  ];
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

/** @param {HTMLElement} section @param {Shell} shell */
export async function mount(section, shell) {
  const showing = selectedShowing(shell);
  if (!showing) return void section.append(html("header", {}, html("h2", {}, messages.noShowings)));
  if (shell.asked.has("by")) return mountPrintView(section, shell, showing);
  // Put the showing in the URL, so that a later reload stays on the showing whose list is stored on this device.
  history.replaceState(history.state, "", shell.link("door", { showing: showing.showing }));
  const register = new CheckInRegister(shell, showing.showing);
  await register.list.restore(shell.now());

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
  const arrivalsFigure = html("figure", { class: "arrived" });
  /** @type {ReturnType<typeof drawOverview> | undefined} */
  let drawing;
  /** @type {string[]} */
  let justAdmitted = [];
  let fadeTimer = 0;

  function show() {
    const guests = register.guests.filter(({ cancelled }) => !cancelled);
    const checkedIn = new Set(guests.flatMap((guest) => checkedInSeats(guest.entries, seatsOf(guest))));
    const seatClasses = new Map(
      guests.flatMap(seatsOf).map((seat) => [seat, checkedIn.has(seat) ? "here" : "expected"]),
    );
    // A large booking's code lists only its first seats, so count the others separately.
    const unlistedSeats = guests.map(({ places, entries, count: seatCount = places.length }) => ({
      more: seatCount - places.length,
      isIn: entries.length > 0,
    }));
    const sum = (/** @type {typeof unlistedSeats} */ bookings) => bookings.reduce((total, { more }) => total + more, 0);
    const [arrivedCount, expectedCount] = [
      checkedIn.size + sum(unlistedSeats.filter(({ isIn }) => isIn)),
      seatClasses.size + sum(unlistedSeats),
    ].map((n) => number(n));
    redraw(count, html("b", {}, arrivedCount), messages.checkedInOf(expectedCount));
    const payments = register.payments.unsent.length;
    redraw(networkStatus, networkStatusText(shell, register), payments > 0 && ` ${messages.paymentsToSync(payments)}`);
    networkStatus.dataset.alone = String(register.aloneSince > 0);
    redraw(conflicts, offlineConflicts(shell, register, show));
    const entries = guests
      .flatMap((guest) => guest.entries.map((entry) => ({ guest, entry })))
      .sort((a, b) => Date.parse(b.entry.at) - Date.parse(a.entry.at));
    redraw(
      latest,
      timelineList(
        entries
          .slice(0, 8)
          .map((arrival) => [
            formatTimeWithSeconds(arrival.entry.at, shell.zone),
            `${arrival.guest.reference} ${shortPlaceNames(checkInPlaces(arrival))}, ${arrival.entry.door}`,
          ]),
      ),
    );
    drawing?.show(({ id }) => (justAdmitted.includes(id) ? "let-in" : (seatClasses.get(id) ?? "house")));
  }

  let queue = Promise.resolve();
  const doorName = () => doorInput.value.trim() || shell.me.name;
  /** Runs checks one at a time, so that each sees the result of the previous one.
   * @param {() => Promise<Verdict>} decide */
  const enqueue = (decide) => (queue = queue.catch(() => {}).then(() => showVerdict(decide)));

  /** @param {() => Promise<Verdict>} decide */
  function enqueueCorrection(decide) {
    // Refocus the input, because a handheld scanner types into the focused element. Skip this on phones, where the
    // keyboard would cover the result.
    if (matchMedia("(pointer: fine)").matches) referenceInput.focus();
    return enqueue(decide);
  }

  /** Buttons to undo a check-in or limit it to some seats. A scan admits the whole party by default, which is faster.
   * @param {Verdict} verdict */
  function correctionButtons({ outcome, guest, entry: newest }) {
    const entry = outcome === "already" ? guest?.entries.at(-1) : newest;
    const id = entry?.check_in;
    if (!guest || !id || !["admitted", "already"].includes(outcome)) return null;
    const undo = () =>
      enqueueCorrection(() => register.undo(guest, id).then(() => ({ outcome: "undone", guest, entry })));
    if (outcome === "already")
      return button(messages.undoCheckInButton, async () => (await askToUndo(shell, guest, entry)) && undo(), {
        name: "undo",
      });
    const places = checkInPlaces({ guest, entry });
    const admitPartOfParty = async () => {
      const seats = await askWhoIsHere(places, register.list.types);
      if (seats.length > 0)
        await enqueueCorrection(() =>
          register.undo(guest, id).then(() => register.check({ reference: guest.reference }, doorName(), seats)),
        );
    };
    return html(
      "p",
      { class: "acts" },
      places.length > 1 && !guest.count && button(messages.partialCheckIn, admitPartOfParty, { name: "some" }),
      button(messages.undo, undo, { name: "undo" }),
    );
  }

  /** @param {() => Promise<Verdict>} decide */
  async function showVerdict(decide) {
    clearTimeout(fadeTimer);
    result.classList.remove("faded");
    result.dataset.result = "checking";
    redraw(result, html("b", {}, "…"));
    const verdict = await decide();
    const [[headline, largeText, explanation], isAdmitted] = [
      verdictTexts(shell, verdict, showing),
      verdict.outcome === "admitted",
    ];
    const places = isAdmitted ? checkInPlaces(verdict) : [];
    const isWaiting = ["unpaid", "already-paid"].includes(verdict.outcome);
    const types = typeCounts(register.list.types, isWaiting && verdict.guest ? expectedPlaces(verdict.guest) : places);
    const note = paymentNote(verdict, register.aloneSince > 0);
    result.dataset.result = verdict.outcome;
    redraw(
      result,
      html("b", {}, headline),
      largeText && html("p", { class: "big" }, largeText),
      types && html("p", { class: "types" }, types),
      html("p", {}, explanation),
      note && html("p", { class: "payment" }, note),
      paymentButtons(verdict, register, doorName, enqueueCorrection),
      correctionButtons(verdict),
    );
    justAdmitted = places.map(({ seat }) => seat);
    if (isAdmitted) fadeTimer = window.setTimeout(() => result.classList.add("faded"), RESULT_FADE_MS);
    navigator.vibrate?.(isAdmitted ? 60 : [200, 100, 200]);
    show();
  }

  /** @param {string} text A typed reference or a scanned code */
  const check = (text) =>
    enqueue(() =>
      register.check(
        text.includes(".") ? { code: extractCode(text.trim()) } : { reference: text.trim() },
        doorName(),
        undefined,
        { refusesUnpaid: true },
      ),
    );
  const camera = cameraPanel(check);
  const reloadWarning = html("p", { class: "soft fragile" }, messages.doNotReload);
  const footer = html(
    "div",
    { class: "foot" },
    networkStatus,
    reloadWarning,
    conflicts,
    loggedField(messages.doorName, doorInput),
    html("p", { class: "acts" }, messages.printableList, doorListLinks(shell, showing.showing)),
    latest,
  );
  section.append(
    html("header", {}, html("h2", { class: "unseen" }, messages.title), showingChooser(shell, showing), count),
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
    arrivalsFigure,
  );
  show();
  // Only a door's key survives a reload, so caching the page is useless for other roles.
  if (shell.me.role === "door")
    void (workerRegistration ??= registerWorker()).then((isRegistered) => isRegistered && reloadWarning.remove());
  const { plan } = showing;

  async function refresh() {
    await register.catchUp();
    show();
    if (drawing || register.aloneSince) return;
    drawing = drawOverview(await shell.hall(plan), () => "house");
    arrivalsFigure.replaceChildren(drawing.svg, html("figcaption", { class: "soft" }, messages.legend));
    show();
  }

  return { refresh, leave: camera.stop };
}
