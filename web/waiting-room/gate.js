// @ts-check
// The waiting room of a site behind the gate: it joins, enters and returns to the
// site without a click.

/** Scenes in which a visitor without a ticket can join. */
const JOINABLE = ["before", "open", "sold-out"];
const OVER = ["done", "left", "spent"];
/** Scenes of an opening that may have been replaced by a successor. */
const ENDED = ["draining", "closed"];

export class Gate {
  #opening;
  #origin;
  #query = new URLSearchParams(location.search);
  /** Each automatic step is taken once, so a refusal ends in a button instead of a loop. */
  #taken = new Set();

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
    const once = (/** @type {string} */ step) => !this.#taken.has(step) && Boolean(this.#taken.add(step));
    const hasEnded = ENDED.includes(state ?? "");
    if (ENDED.includes(scene) || (OVER.includes(scene) && hasEnded)) {
      // Visitors who have just left, or missed their turn, read about that first.
      const stays = this.#query.has("over") || (OVER.includes(scene) && this.#taken.has("join"));
      return !stays && once("askGate") ? "askGate" : null;
    }
    // Only visitors who asked for the site are queued without a click.
    const wantsIn = this.#query.has("return");
    if (JOINABLE.includes(scene) && wantsIn && once("join")) return "join";
    if (OVER.includes(scene)) return wantsIn && once("join") ? "again" : null;
    if (scene !== "loading" && !JOINABLE.includes(scene)) this.#taken.add("join");
    // A hidden tab calls its visitor instead: their visit would end unused.
    const mayEnter = (scene === "turn" || scene === "inside") && document.visibilityState === "visible";
    if (scene === "away") this.#taken.delete("enter");
    return mayEnter && once("enter") ? "enter" : null;
  }

  get #target() {
    const target = this.#query.get("return") ?? "";
    return target.startsWith("/") ? target : "/";
  }

  /** Lets the gate find the opening that takes joins now. It checks the return path. */
  askAgain() {
    location.replace(`${this.#origin}/.usher/queue?${new URLSearchParams({ return: this.#target })}${location.hash}`);
  }

  /**
   * Leaves for the site. The pass is in the fragment, which browsers do not send.
   * @param {string} pass
   */
  enter(pass) {
    const query = new URLSearchParams({ opening: this.#opening, return: this.#target });
    const fragment = new URLSearchParams({ pass, anchor: location.hash.slice(1) });
    location.replace(`${this.#origin}/.usher/enter?${query}#${fragment}`);
  }
}
