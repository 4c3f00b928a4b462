// @ts-check
// The waiting room of a site behind the gate: it joins, enters and returns to the
// site without a click.

/** Scenes in which a visitor without a ticket can join. */
const JOINABLE_SCENES = ["before", "open", "sold-out"];
const FINISHED_TICKET_SCENES = ["done", "left", "spent"];
/** Scenes of an opening that may have been replaced by a successor. */
const ENDED_OPENING_SCENES = ["draining", "closed"];

export class Gate {
  #opening;
  #origin;
  #query = new URLSearchParams(location.search);
  /** Each automatic step is taken once, so a refusal ends in a button instead of a loop. */
  #stepsTaken = new Set();

  /**
   * The gate that uses `opening` or an opening that it succeeds; null if there is none.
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
    this.#origin = origin;
  }

  /**
   * The action that the page takes by itself in a scene, if any.
   * @param {string} scene
   * @param {string | undefined} state the opening's
   * @returns {"join" | "again" | "enter" | "askGate" | null}
   */
  next(scene, state) {
    const once = (/** @type {string} */ step) => !this.#stepsTaken.has(step) && Boolean(this.#stepsTaken.add(step));
    const hasEnded = ENDED_OPENING_SCENES.includes(state ?? "");
    if (ENDED_OPENING_SCENES.includes(scene) || (FINISHED_TICKET_SCENES.includes(scene) && hasEnded)) {
      // Visitors who have just left, or missed their turn, read about that first.
      const staysOnPage = this.#query.has("over") || (FINISHED_TICKET_SCENES.includes(scene) && this.#stepsTaken.has("join"));
      return !staysOnPage && once("askGate") ? "askGate" : null;
    }
    // Only visitors who asked for the site are queued without a click.
    const hasReturnPath = this.#query.has("return");
    if (JOINABLE_SCENES.includes(scene) && hasReturnPath && once("join")) return "join";
    if (FINISHED_TICKET_SCENES.includes(scene)) return hasReturnPath && once("join") ? "again" : null;
    if (scene !== "loading" && !JOINABLE_SCENES.includes(scene)) this.#stepsTaken.add("join");
    // A hidden tab calls its visitor instead: their visit would end unused.
    const mayEnter = (scene === "turn" || scene === "inside") && document.visibilityState === "visible";
    if (scene === "away") this.#stepsTaken.delete("enter");
    return mayEnter && once("enter") ? "enter" : null;
  }

  get #returnPath() {
    const target = this.#query.get("return") ?? "";
    return target.startsWith("/") ? target : "/";
  }

  /** Lets the gate find the opening that takes joins now. It checks the return path. */
  askAgain() {
    location.replace(`${this.#origin}/.usher/queue?${new URLSearchParams({ return: this.#returnPath })}${location.hash}`);
  }

  /**
   * Leaves for the site. The pass is in the fragment, which browsers do not send.
   * @param {string} pass
   */
  enter(pass) {
    const query = new URLSearchParams({ opening: this.#opening, return: this.#returnPath });
    const fragment = new URLSearchParams({ pass, anchor: location.hash.slice(1) });
    location.replace(`${this.#origin}/.usher/enter?${query}#${fragment}`);
  }
}
