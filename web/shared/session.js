// A visitor's place in one opening: the secret, the ticket, and the requests.
//
// The secret stays on this device, one for each opening, shared by its tabs:
// a reload or a second tab is the same visitor. It travels only in the
// `Authorization` header.

import { digest, sha256, uuid } from "./digest.js";

const TIMEOUT_MS = 15_000;
/** A response that has not begun by then is probably lost, because a writer gives up after eight seconds. */
const LOST_AFTER_MS = 9_000;
/** After this long, a read's caller falls back on its own schedule. */
const RETRY_READS_FOR_MS = 12_000;
/** A status can be this much older than its `Date`, which nginx renews in cached responses: five seconds in the
 * proxy's cache, and one in usher's. */
const MAX_STATUS_AGE_MS = 6_000;

/** Whether a queue ticket has ended. Joining with it again gives no place. */
export const isTicketOver = (ticket) => ["done", "left", "spent"].includes(ticket?.state);

/** An answer that is no success: a problem document, or nobody answered. */
export class Problem extends Error {
  constructor(status, document, retryAfterS) {
    super(document?.title ?? "no answer");
    this.status = status;
    this.kind = (document?.type ?? "").replace("urn:usher:problem:", "");
    this.document = document ?? {};
    this.retryAfterS = retryAfterS;
  }

  /** Whether the same request may do better later. */
  get passing() {
    return this.status === 0 || this.status === 429 || this.status >= 500;
  }
}

const base64url = (bytes) =>
  btoa(String.fromCharCode(...bytes)).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
const bytesOf = (secret) =>
  Uint8Array.from(atob(secret.replaceAll("-", "+").replaceAll("_", "/")), (c) => c.charCodeAt(0));
const hex = (bytes) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");

export const newSecret = () => base64url(crypto.getRandomValues(new Uint8Array(32)));

/** SHA-256 of the secret's 32 bytes: public, and never a right. */
export async function ticketOf(secret) {
  return hex(await digest(bytesOf(secret)));
}

/** Stands for whoever signed in on this device under a release that did not record who. */
const UNKNOWN_PERSON = "unknown";

/** What a claim says, unverified. Null if it is malformed, which the server refuses. */
export function payloadOf(claim) {
  try {
    return JSON.parse(new TextDecoder().decode(bytesOf(claim.split(".")[1])));
  } catch {
    return null;
  }
}

/** A hash of the person whom a claim names, so that the device stores no customer id. */
export function personOf(claim, opening) {
  const payload = payloadOf(claim);
  return payload ? hex(sha256(new TextEncoder().encode(JSON.stringify([opening, payload.iss, payload.sub])))) : UNKNOWN_PERSON;
}

/** Where storage is forbidden or full, the place lasts as long as the page. */
const unsaved = new Map();

export function stored(key) {
  if (unsaved.has(key)) return unsaved.get(key);
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

export function storedKeys() {
  try {
    return [...unsaved.keys(), ...Object.keys(localStorage)];
  } catch {
    return [...unsaved.keys()];
  }
}

export function store(key, value) {
  try {
    localStorage.setItem(key, value);
    unsaved.delete(key);
  } catch {
    unsaved.set(key, value);
  }
}

/** Waits, or less when `signal` says so. */
export function pause(ms, signal) {
  return new Promise((done) => {
    if (signal?.aborted) return done();
    const end = () => {
      clearTimeout(timer);
      signal?.removeEventListener("abort", end);
      done();
    };
    const timer = setTimeout(end, ms);
    signal?.addEventListener("abort", end);
  });
}

/** A signal that aborts after so long. Safari of iOS 15, where older phones stay,
 * has none of its own. */
export function within(ms) {
  const late = new AbortController();
  // In Node, the timer must not keep the process alive.
  setTimeout(() => late.abort(), ms).unref?.();
  return late.signal;
}

/** A number of milliseconds, spread by a fifth so that not all come at once. */
export const spread = (ms) => ms * (0.9 + Math.random() * 0.2);

/** The wait after a failed attempt, which is counted from 0. */
export const backoffMs = (attempt, atLeastMs = 0) => spread(Math.max(atLeastMs, Math.min(500 * 2 ** attempt, 15_000)));

/** When to ask again, as the service said it: `poll_after_ms`, and up to the
 * status's `poll_jitter` of it more. */
export const pollIn = (ms, jitter = 0.25) => ms * (1 + Math.random() * jitter);

/** The longest wait, with jitter, after which a visitor still learns of their turn in time. Until a status has
 * arrived, the default policy's limit applies. */
export const longestPollIn = (status) => (status?.poll_within_ms ?? 50_000) * (0.8 + Math.random() * 0.2);

export class Session {
  /** The booking frontend's word on who this is; null when there is none. */
  #claim = null;
  /** In a member's session, that of the browser's guests, whose tickets stay visible. @type {Session | undefined} */
  guest;
  /** The last response of `details`, with its queue ticket. @type {any} */
  latestDetails;
  /** Called with each command that gives something up, as it starts. @type {((response: Promise<any>) => void) | undefined} */
  onDelete;

  #stopped = new AbortController();
  /** Whether a response has shown its `Date`. Another origin sees it only if CORS exposes it. */
  #hasSeenDate = false;
  #largestOffsetMs = -Infinity;
  /** Whether the last response came late. The server is then slow, and a second request would only add to its load. */
  #isSlow = false;

  /** `baseUrl` is usher's, for a page of another origin. A command is retried for at most `retryForMs`.
   * `key` is where this person's state is stored: see member.js. */
  constructor(opening, { baseUrl = "", retryForMs = Infinity, key = `usher:${opening}` } = {}) {
    this.opening = opening;
    this.baseUrl = baseUrl;
    this.retryForMs = retryForMs;
    this.base = `${baseUrl}/v1/openings/${encodeURIComponent(opening)}`;
    this.key = key;
    /** Server time minus this device's, in milliseconds. */
    this.clockOffsetMs = 0;
  }

  /** Sets the entry claim for the next join. */
  useClaim(claim) { this.#claim = claim; }

  dropExpiredClaim() { if (this.hasClaim && payloadOf(this.#claim)?.exp * 1_000 < this.now()) this.#claim = null; }

  /** Makes all further requests fail without being sent. */
  stop() { this.#stopped.abort(); }

  /** Whether the place survives a reload. */
  get isSaved() { return !unsaved.has(this.key); }

  get hasClaim() { return this.#claim !== null; }

  /** Whether this device has joined with a claim. The next one then needs a fresh claim to count as the same person's. */
  get wasSignedIn() { return this.recall("signed-in") === true; }

  /** Whose claim the last queue ticket was joined with; null if it had none. */
  get person() { return (this.recall("person") ?? { id: this.wasSignedIn ? UNKNOWN_PERSON : null }).id; }

  /** Whether a value that `person` once had may be the present person. It is undefined in records from before 0.5.0. */
  isPerson(other = UNKNOWN_PERSON) { return other !== null && (other === this.person || [other, this.person].includes(UNKNOWN_PERSON)); }

  /** Whether the opening is known to recognise people by their claims. */
  get claimsIdentify() { return this.recall("claims-identify") === true; }

  noteClaimsIdentify() { if (!this.claimsIdentify) this.remember("claims-identify", true); }

  /** Finds this device's secret, or makes one; of two tabs that start at
   * once, both use the one that was stored last. */
  async begin() {
    let secret = stored(this.key);
    /** Whether this device has been here before, and may have a ticket. */
    this.known = secret !== null;
    if (!/^[A-Za-z0-9_-]{43}$/.test(secret ?? "")) {
      store(this.key, newSecret());
      this.remember("unused", true);
      await pause(50);
      secret = stored(this.key) ?? newSecret();
    }
    this.secret = secret;
    this.ticket = await ticketOf(secret);
    this.place = `${this.base}/tickets/${this.ticket}`;
  }

  /** A new visitor, after a place that is used up. */
  async beginAnew() {
    store(this.key, newSecret());
    this.forget("waitlisted");
    this.forget("slow-payment");
    this.forget("held");
    this.forget("declined");
    await this.begin();
  }

  remember(name, value) { store(`${this.key}:${name}`, JSON.stringify(value)); }
  recall(name) {
    try {
      return JSON.parse(stored(`${this.key}:${name}`));
    } catch {
      return null;
    }
  }
  /** The stored names that begin with `prefix`. */
  namesStartingWith(prefix) {
    return storedKeys().filter((key) => key.startsWith(`${this.key}:${prefix}`)).map((key) => key.slice(this.key.length + 1));
  }
  forget(name) {
    unsaved.delete(`${this.key}:${name}`);
    try {
      localStorage.removeItem(`${this.key}:${name}`);
    } catch {
      // Nothing was kept.
    }
  }

  /** Now, by the server's clock. */
  now() { return Date.now() + this.clockOffsetMs; }

  /** One request. `mine` sends the secret along, or an earlier `secret`. What the browser
   * has is asked about again each time: then it may be old, but is still true. */
  async request(method, url, { mine = false, secret = this.secret, key, body, fresh = false, onDate = () => {} } = {}) {
    if (this.#stopped.signal.aborted) throw new Problem(0);
    const options = { method, headers: {}, credentials: "omit" };
    options.cache = fresh ? "no-store" : "no-cache";
    if (mine) options.headers.authorization = `Bearer ${secret}`;
    if (key) options.headers["idempotency-key"] = key;
    if (body !== undefined) {
      options.headers["content-type"] = "application/json";
      options.body = JSON.stringify(body);
    }
    const answer = await this.#fetch(url, options);
    const date = Date.parse(answer.headers.get("date") ?? "");
    if (!Number.isNaN(date)) {
      this.#hasSeenDate = true;
      this.#setClock(date + Number(answer.headers.get("age") ?? 0) * 1_000);
      onDate(date);
    }
    const document = await answer.json().catch(() => null);
    if (!answer.ok) {
      throw new Problem(answer.status, document, Number(answer.headers.get("retry-after")) || undefined);
    }
    // The connection broke, or timed out, while the body was being read.
    if (document === null && answer.status !== 204) throw new Problem(0);
    return document;
  }

  /** Repeats a request whose response may be lost, without giving up on it, because it may only be slow. */
  #fetch(url, options) {
    const first = new AbortController();
    const second = new AbortController();
    within(TIMEOUT_MS).onabort = () => [first, second].forEach((attempt) => attempt.abort());
    const lostAt = Date.now() + LOST_AFTER_MS;

    return new Promise((resolve, reject) => {
      const win = (response, winner, loser) => {
        if (winner.signal.aborted) return;
        this.#isSlow = winner === first && Date.now() >= lostAt;
        resolve(response);
        loser.abort();
      };

      // With its cache, a browser would hold the second request back until the first has ended.
      const repeat = () => this.#isSlow || fetch(url, { ...options, cache: "no-store", signal: second.signal })
        .then((response) => new Problem(response.status).passing || win(response, second, first), () => {});
      const timer = setTimeout(repeat, LOST_AFTER_MS);

      fetch(url, { ...options, signal: first.signal })
        .then((response) => win(response, first, second), () => reject(new Problem(0)))
        .finally(() => clearTimeout(timer));
    });
  }

  // `Date` and `Age` have whole seconds: only what is off by more than that
  // moves the clock.
  #setClock(now) {
    const offset = now + 500 - Date.now();
    if (Math.abs(offset - this.clockOffsetMs) > 1_500) this.clockOffsetMs = offset;
  }

  /** Sets the clock from a status, unless `Date` does. A status may come from a cache, so the one that
   * puts the clock furthest ahead is the most accurate. */
  noteServerTime(serverTime) {
    if (this.#hasSeenDate) return;
    this.#largestOffsetMs = Math.max(this.#largestOffsetMs, Date.parse(serverTime) - Date.now());
    this.clockOffsetMs = this.#largestOffsetMs;
  }

  /** A command, sent again until its answer is definite: the same request
   * again never has a second effect. `onTrouble` hears of each failure.
   * @param {string} method @param {string} url
   * @param {{mine?: boolean, secret?: string, body?: object, onTrouble?: (problem: Problem) => void, isRead?: boolean}} [options] */
  send(method, url, options) {
    const response = this.#sendUntilDefinite(method, url, options);
    if (method === "DELETE") this.onDelete?.(response);
    return response;
  }

  async #sendUntilDefinite(method, url, { mine = true, secret, body, onTrouble = () => {}, isRead = false } = {}) {
    // Other methods name what they create, or are idempotent by themselves.
    const key = method === "PATCH" ? uuid() : undefined;
    const deadline = Date.now() + Math.min(this.retryForMs, isRead ? RETRY_READS_FOR_MS : Infinity);
    const { signal } = this.#stopped;
    for (let turn = 0; ; turn++) {
      try {
        return await this.request(method, url, { mine, secret, key, body });
      } catch (problem) {
        if (!(problem instanceof Problem) || !problem.passing) throw problem;
        onTrouble(problem);
        const wait = backoffMs(turn, (problem.retryAfterS ?? 0) * 1_000);
        // A whole crowd reads the same views, so a server that reports a failure is asked only once more.
        const isOutage = isRead && problem.status !== 0 && turn > 0;
        if (signal.aborted || isOutage || Date.now() + wait > deadline) throw problem;
        await pause(wait, signal);
      }
    }
  }

  /** A public read that nothing polls, retried like a command. */
  read(url, onTrouble = () => {}) { return this.send("GET", url, { mine: false, isRead: true, onTrouble }); }

  /** A command of the own ticket. */
  command(method, path, options) { return this.send(method, `${this.place}${path}`, options); }

  /** The compact status, and when it was true by the server's clock. One that did not
   * change for a while comes from a cache with its old `server_time`; that it
   * is still so is as new as the answer, which may be made of what was read
   * some seconds before. */
  async status() {
    let seenAt = 0;
    const status = await this.request("GET", `${this.base}?compact=true`, { onDate: (date) => { seenAt = date - MAX_STATUS_AGE_MS; } });
    return { status, madeAt: Math.max(Date.parse(status.server_time), seenAt) };
  }
  /** The showings, true of `after`: an address that all have who heard the same. */
  showings(after, onTrouble) { return this.read(`${this.base}/showings${after ? `?after=${encodeURIComponent(after)}` : ""}`, onTrouble); }
  /** The showings from the writer, for an admitted visitor while no view has them. */
  showingsFromWriter(preferred) { return this.request("POST", `${this.place}/showings`, { mine: true, body: { preferred } }); }
  ticketNow(after) {
    return this.request("GET", `${this.place}${after ? `?after=${encodeURIComponent(after)}` : ""}`, { fresh: true });
  }
  /** Joins, with the claim if there is one. The claim is then dropped, unless the join is worth repeating: the
   * visitor is inside on another device, or this queue ticket has ended and a new one is needed. */
  async join(onTrouble) {
    const body = this.hasClaim ? { claim: this.#claim } : {};
    this.remember("unused", false);
    try {
      const joined = await this.command("PUT", "", { mine: false, body, onTrouble });
      if (isTicketOver(joined)) return joined;

      if (body.claim) this.remember("signed-in", true);
      this.remember("person", { id: body.claim ? personOf(body.claim, this.opening) : null });
      this.forget("picked-at");
      this.#claim = null;
      return joined;
    } catch (problem) {
      if (problem.kind === "already-served") this.noteClaimsIdentify();
      if (problem.kind !== "inside-elsewhere") this.#claim = null;
      throw problem;
    }
  }
  leave(onTrouble) { return this.command("DELETE", "", { onTrouble }); }
  enter(onTrouble, venue) { return this.command("PUT", `/entry${venue ? `?venue=${encodeURIComponent(venue)}` : ""}`, { onTrouble }); }
  leaveWindow(onTrouble) { return this.command("DELETE", "/entry", { onTrouble }); }
  /** `wait` has the `venue` to wait for, and the party's `seats` and `wheelchair`. */
  decline(onTrouble, wait) { return this.command("DELETE", `/admission${wait ? `?${new URLSearchParams({ away: true, ...wait })}` : ""}`, { onTrouble }); }
  /** What only the writer knows about the queue ticket. */
  async details({ retries = true } = {}) {
    const { ticket } = this;
    const details = await this[retries ? "send" : "request"]("POST", `${this.place}/details`, { mine: true, body: {} });
    this.latestDetails = { ...details, ticket };
    return details;
  }
  heartbeat() { return this.request("POST", `${this.place}/presence`, { mine: true }); }
  joinWaitlist(onTrouble) { return this.command("PUT", "/waitlist", { onTrouble }); }
  history(after) { return this.request("GET", `${this.place}/history${after ? `?after=${encodeURIComponent(after)}` : ""}`, { mine: true, fresh: true }); }
  receipt() { return this.command("POST", "/receipt", { body: {} }); }
  receiptKeys() { return this.read(`${this.baseUrl}/.well-known/usher-receipts.json`); }
  draw(after) { return this.request("GET", `${this.base}/draw${after ? `?after=${encodeURIComponent(after)}` : ""}`); }
  proof(after) { return this.request("GET", `${this.place}/proof?after=${encodeURIComponent(after)}`, { fresh: true }); }
}
