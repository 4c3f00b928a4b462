// @ts-check
// The application shell that all screens share: the signed-in key, the selected opening, routing and the refresh loop.

import { ApiError, errorMessage } from "./api-client.js";
import { DeviceVenue } from "./device-venue.js";
import { closeDoorStorage } from "../door/door-storage.js";
import { renderFooter } from "./footer.js";
import { KeyRights } from "./key-rights.js";
import { renderBanner } from "./status-banner.js";
import { byId, html, redraw } from "../widgets/markup.js";
import { showNotice } from "./notices.js";
import { OpeningClient, queryString } from "./opening-client.js";
import { OpeningsList } from "./openings-list.js";
import { Activity, Poll } from "./polling.js";
import { doorSession, savedVenue } from "./saved-settings.js";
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
/** Every second turn of the refresh loop, even if its timer is slightly early. */
const IDLE_REFRESH_EVERY_MS = 2 * REFRESH_EVERY_MS - 100;
/** A door needs the status only to learn of changed showings and rules. */
const DOOR_STATUS_EVERY_MS = 10_000;

export class Shell {
  /** The query parameters of the current URL. */
  asked = new URLSearchParams();
  screen = "";
  /** The selected opening. Its id is empty if there is none. @type {OpeningClient} */
  selected = new OpeningClient(this, "");
  /** Whether the selected opening has loaded. */
  isLoaded = false;
  /** False if the console chose the selected opening, or if a search or a showing led to it. */
  isOpeningChosen = true;
  /** The search text that filters the showings of an opening that has many. */
  search = "";
  /** The reason to log with the next command that does not supply its own. */
  reason = "";
  activity = new Activity();
  /** Polls the selected opening's sales figures and health. */
  watch = new SaleMonitor(this);
  list = new OpeningsList(this);
  venue = new DeviceVenue(this);
  /** The last selected opening with a showing at this device's venue. A search may lead to another venue's. */
  homeOpening = "";
  /** The mounted screen. Its refreshes are chained on `looking`, so that an old response never overwrites a newer one.
   * @type {{mounted: import("../screens.js").Mounted | null, looking: Promise<void>, isVenueOnly?: boolean}} */
  #activeScreen = { mounted: null, looking: Promise.resolve() };
  #doorStatus = new Poll(this.activity, { idleMs: DOOR_STATUS_EVERY_MS });
  #wasKeyRefused = false;

  /** @param {import("./api-client.js").ApiClient} api @param {{name: string, role: string, may: string[], prefixes: string[]}} me */
  constructor(api, me) {
    this.desk = api;
    this.me = me;
    this.rights = new KeyRights(me, (opening) => {
      const { isLoaded, allShowings } = this.list.client(opening);
      return isLoaded ? allShowings : null;
    });
    const session = doorSession.read();
    if (session?.status) this.list.client(session.status.opening).restore(session);
  }

  /** The id of the selected opening, or an empty string if there is none. */
  get opening() {
    return this.selected.opening;
  }
  get showings() {
    return this.selected.showings;
  }
  /** The selected opening's status. Never null for a screen that needs an opening: those mount only after it has
   * loaded. */
  get status() {
    return this.selected.status;
  }
  get openings() {
    return this.list.all;
  }
  get zone() {
    return this.selected.zone;
  }
  /** Whether this device serves guests, who come for the next showings. */
  get isFrontOfHouse() {
    return ["door", "hall"].includes(this.screen) || this.me.role === "box-office";
  }
  get listsShowings() {
    return Boolean(SCREENS.get(this.screen)?.listsShowings);
  }
  now() {
    return Date.now() + this.watch.serverAheadMs;
  }

  // --- The signed-in key's rights, as documented in `KeyRights` ---

  /** @param {string} permission */
  may(permission, opening = this.opening) {
    return this.rights.may(permission, opening);
  }

  /** @param {string} opening */
  covers(opening) {
    return this.rights.covers(opening);
  }

  isVenueOnly(opening = this.opening) {
    return this.rights.isVenueOnly(opening);
  }

  /** @param {{opening: string, venue?: string | null}} showing */
  reaches(showing) {
    return this.rights.reaches(showing);
  }

  /** Whether the key may use a screen while `opening` is selected. @param {string} name */
  offers(name, opening = this.opening) {
    const screen = SCREENS.get(name);
    if (!screen) return false;
    if (screen.anyOpening) return this.may(screen.right, "");
    return this.may(screen.right, opening) && !(screen.needsWholeOpening && this.isVenueOnly(opening));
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

    const loop = new Poll(this.activity, { idleMs: IDLE_REFRESH_EVERY_MS });
    for (;;) {
      await new Promise((resolve) => setTimeout(resolve, REFRESH_EVERY_MS));
      if (this.watch.unheardSince !== null) loop.hurry();
      if (document.visibilityState !== "visible") continue;

      await loop.run(() => this.#refresh({ withFigures: true }));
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

  /** Records a screen's state in the URL, without mounting it again. @param {QueryParams} params */
  replaceParams(params) {
    history.replaceState(history.state, "", this.link(this.screen, { ...Object.fromEntries(this.asked), ...params }));
    this.asked = new URLSearchParams(location.search);
  }

  /** Sets this device's venue, and starts the screen again there. @param {string} venue Empty for all venues */
  async moveTo(venue) {
    // Offline, a door could not load the other venue, and would lose its own.
    await this.desk.read("/v1/console");

    this.venue.choose(venue);
    void this.list.look({ reload: true });
    this.homeOpening = "";

    if (SCREENS.get(this.screen)?.unlisted) return this.refresh();
    const linked = this.showings.find(({ showing }) => showing === this.asked.get("showing"));
    if (venue && linked?.venue && !this.venue.isElsewhere(linked)) return this.mount();

    if (venue) this.#selectOpening("");
    return this.go(this.screen, venue && this.asked.has("entrance") ? { entrance: 1, venue } : {});
  }

  /** Handles console links without a page load, which would discard the key. @param {MouseEvent} event */
  #handleClick(event) {
    const link = event.target instanceof Element ? event.target.closest("a") : null;
    const menu = byId("opening-menu");
    if (link && menu.contains(link)) menu.querySelector("summary")?.focus();
    if (link?.dataset.opening) this.isOpeningChosen = true;
    if (link || !event.composedPath().includes(menu)) menu.removeAttribute("open");
    const isConsoleLink = link?.origin === location.origin && link.pathname === "/console";
    if (!isConsoleLink || event.defaultPrevented || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    this.tell("");
    history.pushState(null, "", link.href);

    const { screen } = this;
    this.mount();
    if (this.screen !== screen) scrollTo(0, 0);
  }

  /** Mounts the screen that the URL selects. @returns {Promise<void>} */
  mount() {
    this.#activeScreen.mounted?.leave?.();
    // Any open dialog belongs to the screen that is being left.
    document.querySelector("dialog")?.close();
    this.#activeScreen = { mounted: null, looking: Promise.resolve() };
    this.asked = new URLSearchParams(location.search);
    const opening = this.asked.get("opening") ?? this.opening;
    const allowed = [...SCREENS.keys()].filter((name) => this.offers(name, opening));
    this.screen = allowed.find((name) => name === this.asked.get("screen")) ?? allowed[0];
    // The link of an entrance says where the device is.
    const linkedVenue = this.asked.get("venue");
    if (linkedVenue && savedVenue.read() === null) this.venue.choose(linkedVenue);
    if (opening !== this.opening) {
      const isByShowingOrSearch = this.asked.has("showing") || this.asked.has("q");
      this.isOpeningChosen = !this.opening || !isByShowingOrSearch;
    }
    this.#selectOpening(opening);
    byId("main").replaceChildren();
    this.#renderFrame();
    this.activity.markChanged();
    // A guest is waiting for the search, so the sale's figures follow with the next poll.
    return this.#refresh({ withFigures: !(this.screen === "find" && this.asked.has("q")) });
  }

  /** @param {string} opening */
  #selectOpening(opening) {
    if (opening === this.opening) return;
    this.selected = this.list.client(opening);
    // Only the door starts from what is already known, because it must work offline.
    this.isLoaded = this.screen === "door" && this.selected.isLoaded;
    this.reason = "";
    this.search = "";
    this.watch = new SaleMonitor(this);
    history.replaceState(null, "", this.link(this.screen, { ...Object.fromEntries(this.asked), opening }));
  }

  // --- Refreshing ---

  /** Reloads all data and renders it. Also retries a screen that failed to mount. */
  refresh() {
    this.activity.markChanged();
    return this.#refresh({ withFigures: true });
  }

  /** @param {{withFigures: boolean}} options @returns {Promise<void>} */
  #refresh({ withFigures }) {
    const activeScreen = this.#activeScreen;
    const reload = async () => {
      if (activeScreen !== this.#activeScreen) return;
      const results = await Promise.allSettled([this.list.look(), this.#refreshOpening(withFigures)]);
      if (activeScreen !== this.#activeScreen) return;
      if (this.#haveRightsChanged()) return this.mount();

      this.#renderFrame();
      const isUnavailable = results.some((it) => it.status === "rejected" && ![403, 404].includes(it.reason?.status));
      results.push(...(await Promise.allSettled([this.#showScreen(isUnavailable)])));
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

  /** What a venue's key may do depends on the opening's showings, which load after the screen is chosen, and may change.
   * The door is the same either way, and must not lose a scan. */
  #haveRightsChanged() {
    if (!this.rights.hasVenueEntries || this.screen === "door" || SCREENS.get(this.screen)?.anyOpening) return false;

    const { mounted, isVenueOnly } = this.#activeScreen;
    const hasLostScreen = SCREENS.has(this.screen) && !this.offers(this.screen);
    return hasLostScreen || (mounted !== null && isVenueOnly !== this.isVenueOnly());
  }

  /** @param {boolean} withFigures */
  async #refreshOpening(withFigures) {
    if (!this.opening) {
      const first = await this.list.first();
      if (!this.opening) {
        this.isOpeningChosen = false;
        this.#selectOpening(first);
      }
    }
    if (!this.opening) return;
    const { watch: monitor } = this;
    try {
      await this.#refreshStatus();
      if (this.isFrontOfHouse) await this.venue.follow(this.selected);
      if (monitor !== this.watch) return;
      this.isLoaded = true;
      const { status, showings, venue, selected } = this;
      if (showings.length === 0 || showings.some((it) => !venue.isElsewhere(it))) this.homeOpening = this.opening;
      if (doorSession.read()) doorSession.keep({ ...doorSession.read(), status, showings: selected.allShowings });
      if (withFigures && this.may("see") && this.screen !== "door") await monitor.look(status);
      monitor.unheardSince = null;
    } catch (error) {
      monitor.unheardSince ??= this.now();
      throw error;
    }
  }

  async #refreshStatus() {
    const { selected, activity } = this;
    if (this.screen !== "door") {
      await selected.refresh();
      return activity.observe(selected.status);
    }

    if (!this.isLoaded) this.#doorStatus.hurry();
    const reading = this.#doorStatus.run(() => selected.refresh());
    activity.ignoreSale();
    await reading;
  }

  /** @param {boolean} [isUnavailable] Whether the openings could not be read */
  async #showScreen(isUnavailable = false) {
    const [activeScreen, screen] = [this.#activeScreen, SCREENS.get(this.screen)];
    if (!screen) return;
    if (!this.isLoaded && !screen.anyOpening)
      return isUnavailable ? byId("main").replaceChildren() : this.#showNoOpening();
    if (!activeScreen.mounted) {
      const section = html("section", { id: this.screen });
      byId("main").replaceChildren(section);
      activeScreen.isVenueOnly = this.isVenueOnly();
      activeScreen.mounted = (await screen.mount(section, this)) ?? {};
      if (activeScreen !== this.#activeScreen) return void activeScreen.mounted.leave?.();
    }
    await activeScreen.mounted.refresh?.();
  }

  #showNoOpening() {
    const createLink = html("a", { class: "button main", href: this.link("new-opening") }, messages.newOpening);
    const content = [html("h2", {}, messages.noOpenings), this.offers("new-opening") && html("p", {}, createLink)];
    const awaitsVenue = !this.opening && this.venue.isUndecided;
    redraw(byId("main"), html("section", { id: "nothing" }, awaitsVenue ? html("p", {}, messages.venueNote) : content));
  }

  #renderFrame() {
    const { body } = document;
    const isMonitored = this.isLoaded && this.may("see");
    body.dataset.hide = isMonitored ? (SCREENS.get(this.screen)?.hides ?? "") : "call dock";
    body.dataset.state = this.status?.state ?? "";
    body.toggleAttribute("data-wall", this.asked.has("wall"));
    body.toggleAttribute("data-rehearsal", Boolean(this.status?.rehearsal));
    renderHeader(this);
    if (!isMonitored) return;
    renderBanner(this);
    renderFooter(this);
  }

  /** @param {unknown[]} errors */
  #reportErrors(errors) {
    errors.filter((error) => !(error instanceof ApiError)).forEach((error) => reportError(error));
    const apiError = errors.find((error) => error instanceof ApiError);
    // Only once, because another tab with a valid key stores its lists again.
    if (!this.#wasKeyRefused && errors.some((error) => error instanceof ApiError && error.status === 401)) {
      this.#wasKeyRefused = true;
      doorSession.forget();
      void closeDoorStorage();
    }

    // The door screen works offline and shows its own network status.
    const isExpected = this.screen === "door" && this.isLoaded && apiError?.status === 0;
    showNotice("trouble", apiError && !isExpected ? errorMessage(apiError) : "");
  }

  // --- Requests for the selected opening, as documented in `OpeningClient` ---

  /** @param {string} path @param {QueryParams} [params] */
  read(path, params) {
    return this.selected.read(path, params);
  }

  /** @param {string} path @param {QueryParams} [params] */
  fresh(path, params) {
    return this.selected.fresh(path, params);
  }

  /** @param {string} opening @param {string} asOf */
  saw(opening, asOf) {
    this.list.client(opening).saw(asOf);
  }

  /** @param {string} name */
  plan(name) {
    return this.selected.plan(name);
  }

  /** @param {string} plan */
  hall(plan) {
    return this.selected.hall(plan);
  }

  /** @param {Parameters<OpeningClient["ticketTypes"]>[0]} holdOrBooking */
  ticketTypes(holdOrBooking) {
    return this.selected.ticketTypes(holdOrBooking);
  }

  /** @param {string} path @param {QueryParams} params @param {string} name */
  save(path, params, name) {
    return this.selected.save(path, params, name);
  }

  /** Shows a result message to the user. An empty text clears it. @param {string} text */
  tell(text, isError = false) {
    showNotice("answer", text, isError);
  }

  /** Sends a command without showing its result, for actions with several steps. Throws `ApiError` if it fails.
   * @param {string} method @param {string} path @param {unknown} [body] @param {string} [reason] */
  command(method, path, body, reason, opening = this.opening) {
    return this.list.client(opening).command(method, path, body, reason);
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
