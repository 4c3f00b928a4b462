// @ts-check
// The waiting room of a site behind the gate: it joins, enters and returns to the
// site without a click.

/** The scenes (states of the page, see scene.js) in which a visitor without a queue ticket can join. */
const JOINABLE_SCENES = ["before", "open", "sold-out"];
const FINISHED_TICKET_SCENES = ["done", "left", "spent"];
/** The scenes (states of the page) of an opening that is ending or closed, and may have been replaced by a new one. */
const ENDED_OPENING_SCENES = ["draining", "closed"];

export class Gate {
  #opening;
  #protectedSiteOrigin;
  #queryParams = new URLSearchParams(location.search);
  /** The automatic steps already taken. Each runs once, so that a refusal leads to a button instead of a loop. */
  #automaticStepsTaken = new Set();

  /**
   * The gate configured for `opening` or for one of its predecessors; null if there is none.
   * @param {string} opening
   */
  static of(opening) {
    const sites = document.querySelector('meta[name="usher-gate-sites"]')?.getAttribute("content") ?? "";
    const prefix = `${opening.replace(/--\d+$/, "")}=`;
    const site = sites.split(" ").find((pair) => pair.startsWith(prefix));
    return site ? new Gate(opening, site.slice(prefix.length)) : null;
  }

  /** @param {string} opening @param {string} origin */
  constructor(opening, origin) {
    this.#opening = opening;
    this.#protectedSiteOrigin = origin;
  }

  /**
   * The action that the page should take automatically in a scene, if any.
   * @param {string} scene
   * @param {string | undefined} state The opening's state
   * @returns {"join" | "again" | "enter" | "askGate" | null}
   */
  next(scene, state) {
    const once = (/** @type {string} */ step) =>
      !this.#automaticStepsTaken.has(step) && Boolean(this.#automaticStepsTaken.add(step));
    const hasEnded = ENDED_OPENING_SCENES.includes(state ?? "");
    if (ENDED_OPENING_SCENES.includes(scene) || (FINISHED_TICKET_SCENES.includes(scene) && hasEnded)) {
      // Do not redirect visitors who have just left or missed their turn, so that they can read the explanation.
      const staysOnPage =
        this.#queryParams.has("over") ||
        (FINISHED_TICKET_SCENES.includes(scene) && this.#automaticStepsTaken.has("join"));
      return !staysOnPage && once("askGate") ? "askGate" : null;
    }
    // Join automatically only if the visitor was redirected here from the protected site.
    const hasReturnPath = this.#queryParams.has("return");
    if (JOINABLE_SCENES.includes(scene) && hasReturnPath && once("join")) return "join";
    if (FINISHED_TICKET_SCENES.includes(scene)) return hasReturnPath && once("join") ? "again" : null;
    if (scene !== "loading" && !JOINABLE_SCENES.includes(scene)) this.#automaticStepsTaken.add("join");
    // A hidden tab notifies the visitor instead of entering, because the visit would expire unused.
    const mayEnter = (scene === "turn" || scene === "inside") && document.visibilityState === "visible";
    if (scene === "away") this.#automaticStepsTaken.delete("enter");
    return mayEnter && once("enter") ? "enter" : null;
  }

  get #returnPath() {
    const target = this.#queryParams.get("return") ?? "";
    return target.startsWith("/") ? target : "/";
  }

  /** Redirects to the gate, which finds the opening that currently accepts joins and validates the return path. */
  askAgain() {
    location.replace(
      `${this.#protectedSiteOrigin}/.usher/queue?${new URLSearchParams({ return: this.#returnPath })}${location.hash}`,
    );
  }

  /**
   * Redirects to the protected site. The pass is in the fragment, which browsers do not send to servers.
   * @param {string} pass
   */
  enter(pass) {
    const query = new URLSearchParams({ opening: this.#opening, return: this.#returnPath });
    const fragment = new URLSearchParams({ pass, anchor: location.hash.slice(1) });
    location.replace(`${this.#protectedSiteOrigin}/.usher/enter?${query}#${fragment}`);
  }
}
