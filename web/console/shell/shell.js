// @ts-check
// The application shell that all screens share: the signed-in key, the selected opening, routing and the refresh loop.

import { ApiError, errorMessage } from "./api-client.js";
import { renderFooter } from "./footer.js";
import { withOverrides, priceListOf } from "../prices/fares.js";
import { hallOf } from "../hall/hall-drawing.js";
import { renderBanner } from "./status-banner.js";
import { byId, html, saveFile } from "../widgets/markup.js";
import { showNotice } from "./notices.js";
import { OpeningsList } from "./openings-list.js";
import { doorSession } from "./saved-settings.js";
import { SCREENS } from "../screens.js";
import { renderHeader } from "./header.js";
import { SaleMonitor } from "../monitoring/sale-monitor.js";
import { messages } from "./messages/shell.messages.js";

/**
 * @typedef {import("../../../client/schema.js").components["schemas"]} Schemas
 * @typedef {Schemas["StatusDocument"]} Status
 * @typedef {Schemas["ShowingDocument"]} Showing
 * @typedef {Record<string, string | number | boolean | null | undefined>} QueryParams
 */

const REFRESH_EVERY_MS = 2_000;
/**
 * For this long after a command, reads wait until the view includes the command. Afterwards they stop waiting, so that
 * a stuck view shows stale data instead of none.
 */
const READ_YOUR_WRITES_MS = 15_000;
/**
 * API paths served by the history and analytics views. The server may pause those views under heavy load, and reads
 * must not wait for them to include a command then.
 */
const DEFERRABLE_VIEW_PATHS = /^\/(report|visitors|tickets\/\w+\/history)$/;

/** @param {QueryParams} params */
function queryString(params) {
  const entries = Object.entries(params).filter(([, value]) => (value ?? "") !== "");
  return entries.length > 0 ? `?${new URLSearchParams(entries.map(([name, value]) => [name, String(value)]))}` : "";
}

export class Shell {
  /** The query parameters of the current URL. */
  asked = new URLSearchParams();
  screen = "";
  /** The id of the selected opening, or an empty string if there is none. */
  opening = "";
  /** @type {Showing[]} */
  showings = [];
  /** The search text that filters the showings of an opening that has many. */
  search = "";
  /** The reason to log with the next command that does not supply its own. */
  reason = "";
  /** Polls the selected opening's sales figures and health. */
  watch = new SaleMonitor(this);
  list = new OpeningsList(this);
  /** @type {Status | null} */
  #status = null;
  /** @type {Map<string, Promise<{hall: import("../../seats/hall.js").Hall, prices: import("../prices/fares.js").PriceList}>>} */
  #plans = new Map();
  #lastCommand = { opening: "", asOf: "", until: 0 };
  /** The mounted screen. Its refreshes are chained on `looking`, so that an old response never overwrites a newer one.
   * @type {{mounted: import("../screens.js").Mounted | null, looking: Promise<void>}} */
  #activeScreen = { mounted: null, looking: Promise.resolve() };

  /** @param {import("./api-client.js").ApiClient} api @param {{name: string, role: string, may: string[], prefixes: string[]}} me */
  constructor(api, me) {
    this.desk = api;
    this.me = me;
  }

  get isLoaded() {
    return this.#status !== null;
  }
  /** The selected opening's status. Never null for a screen that needs an opening: those mount only after it has
   * loaded. */
  get status() {
    return /** @type {Status} */ (this.#status);
  }
  get openings() {
    return this.list.all;
  }
  /** The venue's time zone: that of the first showing that has one. */
  get zone() {
    return this.showings.find(({ time_zone: zone }) => zone)?.time_zone ?? undefined;
  }
  now() {
    return Date.now() + this.watch.serverAheadMs;
  }
  /** Whether the signed-in key has `permission`. @param {string} permission */
  may(permission) {
    return this.me.may.includes(permission);
  }

  async start() {
    addEventListener("popstate", () => this.mount());
    document.addEventListener("click", (event) => this.#handleClick(event));
    document.addEventListener("keydown", ({ key }) => {
      if (key !== "Escape") return;
      byId("opening-menu").removeAttribute("open");
      if (this.asked.has("wall")) this.go(this.screen);
    });
    await this.mount();
    for (;;) {
      await new Promise((resolve) => setTimeout(resolve, REFRESH_EVERY_MS));
      if (document.visibilityState === "visible") await this.refresh();
    }
  }

  // --- Routing ---

  /** @param {string} screen @param {QueryParams} [params] */
  link(screen, params = {}) {
    return `/console${queryString({ screen, opening: this.opening, ...params })}`;
  }

  /** Navigates to a screen. @param {string} screen @param {QueryParams} [params] */
  go(screen, params) {
    history.pushState(null, "", this.link(screen, params));
    return this.mount();
  }

  /** Handles console links without a page load, which would discard the key. @param {MouseEvent} event */
  #handleClick(event) {
    const link = event.target instanceof Element ? event.target.closest("a") : null;
    const menu = byId("opening-menu");
    if (link && menu.contains(link)) menu.querySelector("summary")?.focus();
    if (link || !event.composedPath().includes(menu)) menu.removeAttribute("open");
    const isConsoleLink = link?.origin === location.origin && link.pathname === "/console";
    if (!isConsoleLink || event.defaultPrevented || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    this.tell("");
    history.pushState(null, "", link.href);
    this.mount();
  }

  /** Mounts the screen that the URL selects. */
  mount() {
    this.#activeScreen.mounted?.leave?.();
    // Any open dialog belongs to the screen that is being left.
    document.querySelector("dialog")?.close();
    this.#activeScreen = { mounted: null, looking: Promise.resolve() };
    this.asked = new URLSearchParams(location.search);
    const allowed = [...SCREENS].filter(([, { right }]) => this.may(right)).map(([name]) => name);
    this.screen = allowed.find((name) => name === this.asked.get("screen")) ?? allowed[0];
    this.#selectOpening(this.asked.get("opening") ?? this.opening);
    byId("main").replaceChildren();
    this.#renderFrame();
    return this.refresh();
  }

  /** @param {string} opening */
  #selectOpening(opening) {
    if (opening === this.opening) return;
    const savedSession = doorSession.read();
    [this.#status, this.showings] =
      savedSession?.status?.opening === opening ? [savedSession.status, savedSession.showings] : [null, []];
    [this.opening, this.reason, this.search, this.#plans, this.watch] = [
      opening,
      "",
      "",
      new Map(),
      new SaleMonitor(this),
    ];
    history.replaceState(null, "", this.link(this.screen, { ...Object.fromEntries(this.asked), opening }));
  }

  // --- Refreshing ---

  /** Reloads all data and renders it. Also retries a screen that failed to mount. */
  refresh() {
    const activeScreen = this.#activeScreen;
    const reload = async () => {
      if (activeScreen !== this.#activeScreen) return;
      const results = await Promise.allSettled([this.list.look(), this.#refreshOpening()]);
      if (activeScreen !== this.#activeScreen) return;
      this.#renderFrame();
      results.push(...(await Promise.allSettled([this.#showScreen()])));
      if (activeScreen === this.#activeScreen)
        this.#reportErrors(results.flatMap((result) => (result.status === "rejected" ? [result.reason] : [])));
    };
    // Render cached data first, so that the screen also appears offline.
    const renderCached = () =>
      activeScreen === this.#activeScreen && !activeScreen.mounted && this.isLoaded ? this.#showScreen() : undefined;
    activeScreen.looking = activeScreen.looking
      .then(renderCached)
      .catch((error) => this.#reportErrors([error]))
      .then(reload)
      .catch(reportError);
    return activeScreen.looking;
  }

  async #refreshOpening() {
    if (!this.opening) {
      const first = await this.list.first();
      if (!this.opening) this.#selectOpening(first);
    }
    if (!this.opening) return;
    const { watch: monitor } = this;
    try {
      const status = await this.fresh("", { compact: true });
      if (monitor !== this.watch) return;
      const hasCurrentShowings = status.showings_version === this.#status?.showings_version;
      const { showings } = hasCurrentShowings ? this : await this.read("/showings", { after: status.as_of });
      if (monitor !== this.watch) return;
      if (!hasCurrentShowings)
        this.showings = [...showings].sort((a, b) => Date.parse(a.starts_at) - Date.parse(b.starts_at));
      this.#status = status;
      if (doorSession.read()) doorSession.keep({ ...doorSession.read(), status, showings: this.showings });
      if (this.may("see") && this.screen !== "door") await monitor.look(status);
      monitor.unheardSince = null;
    } catch (error) {
      monitor.unheardSince ??= this.now();
      throw error;
    }
  }

  async #showScreen() {
    const [activeScreen, screen] = [this.#activeScreen, SCREENS.get(this.screen)];
    if (!screen) return;
    if (!this.isLoaded && !screen.anyOpening) return this.#showNoOpening();
    if (!activeScreen.mounted) {
      const section = html("section", { id: this.screen });
      byId("main").replaceChildren(section);
      activeScreen.mounted = (await screen.mount(section, this)) ?? {};
      if (activeScreen !== this.#activeScreen) return void activeScreen.mounted.leave?.();
    }
    await activeScreen.mounted.refresh?.();
  }

  #showNoOpening() {
    if (byId("main").hasChildNodes()) return;
    const createLink = html("a", { class: "button main", href: this.link("new-opening") }, messages.newOpening);
    byId("main").append(
      html(
        "section",
        { id: "nothing" },
        html("h2", {}, messages.noOpenings),
        this.may("manage") && html("p", {}, createLink),
      ),
    );
  }

  #renderFrame() {
    const { body } = document;
    const isMonitored = this.isLoaded && this.may("see");
    body.dataset.hide = isMonitored ? (SCREENS.get(this.screen)?.hides ?? "") : "call dock";
    body.dataset.state = this.#status?.state ?? "";
    body.toggleAttribute("data-wall", this.asked.has("wall"));
    body.toggleAttribute("data-rehearsal", Boolean(this.#status?.rehearsal));
    renderHeader(this);
    if (!isMonitored) return;
    renderBanner(this);
    renderFooter(this);
  }

  /** @param {unknown[]} errors */
  #reportErrors(errors) {
    errors.filter((error) => !(error instanceof ApiError)).forEach((error) => reportError(error));
    const apiError = errors.find((error) => error instanceof ApiError);
    if (apiError?.status === 401) doorSession.forget();
    // The door screen works offline and shows its own network status.
    const isExpected = this.screen === "door" && this.isLoaded && apiError?.status === 0;
    showNotice("trouble", apiError && !isExpected ? errorMessage(apiError) : "");
  }

  // --- Requests for the selected opening ---

  /** @param {string} path May already contain a query string @param {QueryParams} params */
  #url(path, params, opening = this.opening) {
    return `/v1/openings/${encodeURIComponent(opening)}${path}${queryString(params).replace("?", path.includes("?") ? "&" : "?")}`;
  }

  /** Sends a GET request for a path below the selected opening. @param {string} path @param {QueryParams} [params] */
  read(path, params = {}) {
    return this.desk.read(this.#url(path, params));
  }

  /** Like `read`, but waits until the view includes this console's last command (read-your-writes).
   * @param {string} path @param {QueryParams} [params] */
  fresh(path, params = {}) {
    const { opening, asOf, until } = this.#lastCommand;
    const isDeferred =
      DEFERRABLE_VIEW_PATHS.test(path) && Object.values(this.watch.views).some((view) => view.deferred);
    return this.read(path, {
      after: opening === this.opening && Date.now() < until && !isDeferred ? asOf : null,
      ...params,
    });
  }

  /**
   * Records the log position of an accepted command, so that reads through `fresh()` wait for it.
   * @param {string} opening @param {string} asOf
   */
  saw(opening, asOf) {
    this.#lastCommand = { opening, asOf, until: Date.now() + READ_YOUR_WRITES_MS };
    this.watch.hurry();
  }

  /** Loads a seating plan and caches it, since plans are immutable. Uses the download timeout, because a stadium's plan
   * is large.
   * @param {string} name */
  plan(name) {
    const plans = this.#plans;
    const plan =
      plans.get(name) ??
      this.desk
        .file(this.#url(`/plans/${name}`, { after: this.status.as_of }))
        .then(async (file) => JSON.parse(await file.text()))
        .then((planDocument) => ({ hall: hallOf(planDocument), prices: priceListOf(planDocument) }));
    plans.set(name, plan);
    plan.catch(() => plans.delete(name));
    return plan;
  }

  /** @param {string} plan */
  async hall(plan) {
    return (await this.plan(plan)).hall;
  }

  /** The ticket types of a hold's or booking's showing. Loads the showing's plan only if a seat has a ticket type.
   * @param {{showing: string, places: import("../localization/localization.js").Place[]}} holdOrBooking */
  async ticketTypes({ showing, places }) {
    const match =
      places.some((place) => place.ticket_type) && this.showings.find((candidate) => candidate.showing === showing);
    return match ? withOverrides((await this.plan(match.plan)).prices, match.prices).ticket_types : [];
  }

  /** Downloads a file from the selected opening and saves it as `name`.
   * @param {string} path @param {QueryParams} params @param {string} name */
  async save(path, params, name) {
    saveFile(await this.desk.file(this.#url(path, params)), name);
  }

  /** Shows a result message to the user. An empty text clears it. @param {string} text */
  tell(text, isError = false) {
    showNotice("answer", text, isError);
  }

  /** Sends a command without showing its result, for actions with several steps. Throws `ApiError` if it fails.
   * @param {string} method @param {string} path @param {unknown} [body] @param {string} [reason] */
  async command(method, path, body, reason, opening = this.opening) {
    const response = await this.desk.command(method, this.#url(path, { reason: reason?.trim() }, opening), body);
    if (response.as_of) this.saw(opening, response.as_of);
    return response;
  }

  /** Sends a command and shows the success or error message. Returns null if the command failed.
   * @param {string} successMessage @param {string} method @param {string} path @param {unknown} [body]
   * @param {string} [reason] */
  async send(successMessage, method, path, body, reason, opening = this.opening) {
    this.tell("");
    try {
      const response = await this.command(method, path, body, reason || this.reason, opening);
      this.reason = "";
      this.tell(successMessage);
      return response;
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      this.tell(errorMessage(error), true);
      return null;
    } finally {
      this.refresh();
    }
  }
}
