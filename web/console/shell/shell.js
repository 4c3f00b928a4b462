// @ts-check
// What every screen stands on: who is signed in, the chosen opening, the address, and the
// beat in which all is looked at again.

import { Refused, explained } from "./api-client.js";
import { showDock } from "./footer.js";
import { overridden, priceListOf } from "../prices/fares.js";
import { hallOf } from "../hall/hall-drawing.js";
import { showLine } from "./status-banner.js";
import { byId, html, saveFile } from "../widgets/markup.js";
import { notice } from "./notices.js";
import { OpeningsList } from "./openings-list.js";
import { doorShift } from "./saved-settings.js";
import { say } from "../localization/localization.js";
import { SCREENS } from "../screens.js";
import { showTop } from "./header.js";
import { Watch } from "../monitoring/sale-monitor.js";

/**
 * @typedef {import("../../../client/schema.js").components["schemas"]} Schemas
 * @typedef {Schemas["StatusDocument"]} Status
 * @typedef {Schemas["ShowingDocument"]} Showing
 * @typedef {Record<string, string | number | boolean | null | undefined>} Asked
 */

const LOOK_EVERY_MS = 2_000;
/** Views are asked to have a command for so long: one that is stuck shows old figures, not none. */
const FRESH_MS = 15_000;
/** Paths that read history or analytics. Waiting for a command is pointless while those views are deferred. */
const DEFERRABLE = /^\/(report|visitors|tickets\/\w+\/history)$/;

/** @param {Asked} asked */
function query(asked) {
  const given = Object.entries(asked).filter(([, value]) => (value ?? "") !== "");
  return given.length > 0 ? `?${new URLSearchParams(given.map(([name, value]) => [name, String(value)]))}` : "";
}

export class Shell {
  asked = new URLSearchParams();
  screen = "";
  /** Empty where there is none. */
  opening = "";
  /** @type {Showing[]} */
  showings = [];
  /** Narrows the showings of an opening that has many. */
  search = "";
  /** Why the next command is given, where it has no reason of its own. */
  reason = "";
  watch = new Watch(this);
  list = new OpeningsList(this);
  /** @type {Status | null} */
  #status = null;
  /** @type {Map<string, Promise<{hall: import("../../seats/hall.js").Hall, prices: import("../prices/fares.js").PriceList}>>} */
  #plans = new Map();
  #seen = { opening: "", asOf: "", until: 0 };
  /** One stay on a screen; its looks follow each other, so that an old answer never wins.
   * @type {{mounted: import("../screens.js").Mounted | null, looking: Promise<void>}} */
  #stay = { mounted: null, looking: Promise.resolve() };

  /** @param {import("./api-client.js").Desk} desk @param {{name: string, role: string, may: string[], prefixes: string[]}} me */
  constructor(desk, me) {
    this.desk = desk;
    this.me = me;
  }

  get isLoaded() { return this.#status !== null; }
  /** Screens of an opening are mounted only once it is loaded. */
  get status() { return /** @type {Status} */ (this.#status); }
  get openings() { return this.list.all; }
  /** The venue's time zone, where its showings name one. */
  get zone() { return this.showings.find(({ time_zone: zone }) => zone)?.time_zone ?? undefined; }
  now() { return Date.now() + this.watch.serverAheadMs; }
  /** @param {string} right */
  may(right) { return this.me.may.includes(right); }

  async start() {
    addEventListener("popstate", () => this.mount());
    document.addEventListener("click", (event) => this.#follow(event));
    document.addEventListener("keydown", ({ key }) => {
      if (key !== "Escape") return;
      byId("opening-menu").removeAttribute("open");
      if (this.asked.has("wall")) this.go(this.screen);
    });
    await this.mount();
    for (;;) {
      await new Promise((done) => setTimeout(done, LOOK_EVERY_MS));
      if (document.visibilityState === "visible") await this.refresh();
    }
  }

  // --- the address -------------------------------------------------------------

  /** @param {string} screen @param {Asked} [asked] */
  link(screen, asked = {}) { return `/console${query({ screen, opening: this.opening, ...asked })}`; }

  /** @param {string} screen @param {Asked} [asked] */
  go(screen, asked) {
    history.pushState(null, "", this.link(screen, asked));
    return this.mount();
  }

  /** A reload would lose the key. @param {MouseEvent} event */
  #follow(event) {
    const link = event.target instanceof Element ? event.target.closest("a") : null;
    const menu = byId("opening-menu");
    if (link && menu.contains(link)) menu.querySelector("summary")?.focus();
    if (link || !event.composedPath().includes(menu)) menu.removeAttribute("open");
    const isOwn = link?.origin === location.origin && link.pathname === "/console";
    if (!isOwn || event.defaultPrevented || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    this.tell("");
    history.pushState(null, "", link.href);
    this.mount();
  }

  /** Shows the screen that the address names. */
  mount() {
    this.#stay.mounted?.leave?.();
    // A question was about what is left now.
    document.querySelector("dialog")?.close();
    this.#stay = { mounted: null, looking: Promise.resolve() };
    this.asked = new URLSearchParams(location.search);
    const allowed = [...SCREENS].filter(([, { right }]) => this.may(right)).map(([name]) => name);
    this.screen = allowed.find((name) => name === this.asked.get("screen")) ?? allowed[0];
    this.#choose(this.asked.get("opening") ?? this.opening);
    byId("main").replaceChildren();
    this.#showFrame();
    return this.refresh();
  }

  /** @param {string} opening */
  #choose(opening) {
    if (opening === this.opening) return;
    const kept = doorShift.read();
    [this.#status, this.showings] = kept?.status?.opening === opening ? [kept.status, kept.showings] : [null, []];
    [this.opening, this.reason, this.search, this.#plans, this.watch] = [opening, "", "", new Map(), new Watch(this)];
    history.replaceState(null, "", this.link(this.screen, { ...Object.fromEntries(this.asked), opening }));
  }

  // --- looking -----------------------------------------------------------------

  /** Looks at everything again; what could not be mounted is tried again. */
  refresh() {
    const stay = this.#stay;
    const look = async () => {
      if (stay !== this.#stay) return;
      const parts = await Promise.allSettled([this.list.look(), this.#lookAtOpening()]);
      if (stay !== this.#stay) return;
      this.#showFrame();
      parts.push(...await Promise.allSettled([this.#showScreen()]));
      if (stay === this.#stay) this.#report(parts.flatMap((part) => (part.status === "rejected" ? [part.reason] : [])));
    };
    // What is known already is shown at once, also without a network.
    const begin = () => (stay === this.#stay && !stay.mounted && this.isLoaded ? this.#showScreen() : undefined);
    stay.looking = stay.looking.then(begin).catch((fault) => this.#report([fault])).then(look).catch(reportError);
    return stay.looking;
  }

  async #lookAtOpening() {
    if (!this.opening) {
      const first = await this.list.first();
      if (!this.opening) this.#choose(first);
    }
    if (!this.opening) return;
    const { watch } = this;
    try {
      const status = await this.fresh("", { compact: true });
      if (watch !== this.watch) return;
      const isKnown = status.showings_version === this.#status?.showings_version;
      const { showings } = isKnown ? this : await this.read("/showings", { after: status.as_of });
      if (watch !== this.watch) return;
      if (!isKnown) this.showings = [...showings].sort((a, b) => Date.parse(a.starts_at) - Date.parse(b.starts_at));
      this.#status = status;
      if (doorShift.read()) doorShift.keep({ ...doorShift.read(), status, showings: this.showings });
      if (this.may("see") && this.screen !== "door") await watch.look(status);
      watch.unheardSince = null;
    } catch (fault) {
      watch.unheardSince ??= this.now();
      throw fault;
    }
  }

  async #showScreen() {
    const [stay, screen] = [this.#stay, SCREENS.get(this.screen)];
    if (!screen) return;
    if (!this.isLoaded && !screen.anyOpening) return this.#showNoOpening();
    if (!stay.mounted) {
      const { mount } = await screen.load().catch((fault) => { throw fault instanceof TypeError ? new Refused(0) : fault; });
      if (stay !== this.#stay) return;
      const section = html("section", { id: this.screen });
      byId("main").replaceChildren(section);
      stay.mounted = await mount(section, this) ?? {};
      if (stay !== this.#stay) return void stay.mounted.leave?.();
    }
    await stay.mounted.refresh?.();
  }

  #showNoOpening() {
    if (byId("main").hasChildNodes()) return;
    const make = html("a", { class: "button main", href: this.link("new-opening") }, say("Make a new opening", "새 티켓 오픈 만들기"));
    byId("main").append(html("section", { id: "nothing" },
      html("h2", {}, say("There is no opening to show.", "표시할 티켓 오픈이 없습니다.")), this.may("manage") && html("p", {}, make)));
  }

  #showFrame() {
    const { body } = document;
    const isWatched = this.isLoaded && this.may("see");
    body.dataset.hide = isWatched ? SCREENS.get(this.screen)?.hides ?? "" : "call dock";
    body.dataset.state = this.#status?.state ?? "";
    body.toggleAttribute("data-wall", this.asked.has("wall"));
    body.toggleAttribute("data-rehearsal", Boolean(this.#status?.rehearsal));
    showTop(this);
    if (!isWatched) return;
    showLine(this);
    showDock(this);
  }

  /** @param {unknown[]} faults */
  #report(faults) {
    faults.filter((fault) => !(fault instanceof Refused)).forEach((fault) => reportError(fault));
    const refused = faults.find((fault) => fault instanceof Refused);
    if (refused?.status === 401) doorShift.forget();
    // A door goes on without a network, and says so itself.
    const isExpected = this.screen === "door" && this.isLoaded && refused?.status === 0;
    notice("trouble", refused && !isExpected ? explained(refused) : "");
  }

  // --- the chosen opening ------------------------------------------------------

  /** @param {string} path May have a query of its own @param {Asked} asked */
  #url(path, asked) {
    return `/v1/openings/${encodeURIComponent(this.opening)}${path}${query(asked).replace("?", path.includes("?") ? "&" : "?")}`;
  }

  /** @param {string} path @param {Asked} [asked] */
  read(path, asked = {}) { return this.desk.read(this.#url(path, asked)); }

  /** The same of a view that has the last command. @param {string} path @param {Asked} [asked] */
  fresh(path, asked = {}) {
    const { opening, asOf, until } = this.#seen;
    const isDeferred = DEFERRABLE.test(path) && Object.values(this.watch.views).some((view) => view.deferred);
    return this.read(path, { after: opening === this.opening && Date.now() < until && !isDeferred ? asOf : null, ...asked });
  }

  /** A command was taken. @param {string} opening @param {string} asOf */
  saw(opening, asOf) {
    this.#seen = { opening, asOf, until: Date.now() + FRESH_MS };
    this.watch.hurry();
  }

  /** A plan never changes under its name. A stadium's takes as long as a file. @param {string} name */
  plan(name) {
    const plans = this.#plans;
    const plan = plans.get(name) ?? this.desk.file(this.#url(`/plans/${name}`, { after: this.status.as_of }))
      .then(async (file) => JSON.parse(await file.text())).then((read) => ({ hall: hallOf(read), prices: priceListOf(read) }));
    plans.set(name, plan);
    plan.catch(() => plans.delete(name));
    return plan;
  }

  /** @param {string} plan */
  async hall(plan) { return (await this.plan(plan)).hall; }

  /** The ticket types of a hold's or booking's showing. Its plan is loaded only if a seat has a type.
   * @param {{showing: string, places: import("../localization/localization.js").Place[]}} seated */
  async ticketTypes({ showing, places }) {
    const found = places.some((place) => place.ticket_type) && this.showings.find((one) => one.showing === showing);
    return found ? overridden((await this.plan(found.plan)).prices, found.prices).ticket_types : [];
  }

  /** @param {string} path @param {Asked} asked @param {string} name */
  async save(path, asked, name) {
    saveFile(await this.desk.file(this.#url(path, asked)), name);
  }

  /** @param {string} text */
  tell(text, refused = false) { notice("answer", text, refused); }

  /** A command that is a step of a deed; throws when it is refused.
   * @param {string} method @param {string} path @param {unknown} [body] @param {string} [reason] */
  async command(method, path, body, reason) {
    const { opening } = this;
    const answer = await this.desk.command(method, this.#url(path, { reason: reason?.trim() }), body);
    if (answer.as_of) this.saw(opening, answer.as_of);
    return answer;
  }

  /** Gives a command and says what became of it; null when it was refused.
   * @param {string} done @param {string} method @param {string} path @param {unknown} [body] @param {string} [reason] */
  async send(done, method, path, body, reason) {
    this.tell("");
    try {
      const answer = await this.command(method, path, body, reason || this.reason);
      this.reason = "";
      this.tell(done);
      return answer;
    } catch (refused) {
      if (!(refused instanceof Refused)) throw refused;
      this.tell(explained(refused), true);
      return null;
    } finally {
      this.refresh();
    }
  }
}
