// @ts-check
// Keeps the opening's status on the device while the visitor has a place. A page that is reloaded while the status is
// unavailable takes the title and the rules from this copy.

/** The status changes every second, so the copy is rewritten only when one of these fields changes. */
const STABLE_FIELDS = ["state", "title", "message", "opens_at", "closes_at", "rules", "poll_within_ms"];

export class StatusCopy {
  /** @type {string | null} */
  #savedFields = null;

  /** @param {import("../shared/session.js").Session} session */
  constructor(session) {
    this.session = session;
    /** The copy that was stored when the page loaded, if any. */
    this.stored = session.recall("status");
  }

  /**
   * @param {Record<string, unknown>} status
   * @param {boolean} isNeeded False once the queue ticket has ended, which deletes the copy.
   */
  update(status, isNeeded) {
    const fields = isNeeded ? JSON.stringify(STABLE_FIELDS.map((name) => status[name])) : "";
    if (fields === this.#savedFields) return;
    this.#savedFields = fields;
    if (isNeeded) this.session.remember("status", status);
    else this.session.forget("status");
  }
}
