// @ts-check
// Shares one server-sent event stream among all tabs that subscribe to the same URL. Over HTTP/1.1 a browser opens at
// most six connections per site and each stream occupies one, so a seventh tab could load nothing.
//
// The tab that holds a Web Lock opens the stream and broadcasts its events to the other tabs. When that tab closes, the
// next one acquires the lock and reopens the stream.

const EVENT_TYPES = ["status", "seats", "beat", "reset"];
/** The server sends an event at least every 20 seconds. If the tab that owns the stream relays nothing for this long,
 * it is assumed to be suspended, as background tabs on phones often are. */
const SILENCE_TIMEOUT_MS = 60_000;

/**
 * Opens an event stream for `url`: a shared one if the browser supports it, otherwise a plain `EventSource`.
 * @param {string} url
 * @returns {EventSource | SharedEventSource}
 */
export function openEventSource(url) {
  // The Web Locks API is available only in secure contexts.
  const mayShare = Boolean(navigator.locks) && typeof BroadcastChannel !== "undefined";
  return mayShare ? new SharedEventSource(url) : new EventSource(url);
}

class SharedEventSource extends EventTarget {
  /** @type {EventSource | null} */
  #ownEventSource = null;
  #closeController = new AbortController();
  /** When the last event arrived, from this tab's stream or from another tab. */
  #lastEventAt = 0;
  /** @type {ReturnType<typeof setInterval> | undefined} */
  #silenceCheckTimer;

  /** @param {string} url */
  constructor(url) {
    super();
    this.url = url;
    this.name = `usher:${url}`;
    this.channel = new BroadcastChannel(this.name);
    this.channel.addEventListener("message", ({ data: { kind, data } }) => this.#dispatch(kind, data));
    this.#requestLock({});
    this.#silenceCheckTimer = setInterval(() => {
      // The tab that owns the stream seems to be suspended, so steal its lock.
      if (!this.#ownEventSource && Date.now() - this.#lastEventAt > SILENCE_TIMEOUT_MS)
        this.#requestLock({ steal: true });
    }, SILENCE_TIMEOUT_MS);
  }

  get readyState() {
    if (this.#closeController.signal.aborted) return EventSource.CLOSED;
    if (this.#ownEventSource) return this.#ownEventSource.readyState;
    return Date.now() - this.#lastEventAt < SILENCE_TIMEOUT_MS ? EventSource.OPEN : EventSource.CONNECTING;
  }

  close() {
    this.#closeController.abort();
    clearInterval(this.#silenceCheckTimer);
    this.#ownEventSource?.close();
    this.channel.close();
  }

  /**
   * Requests the lock, and opens the stream in this tab once the lock is granted.
   * @param {{steal?: boolean}} options
   */
  #requestLock(options) {
    const signal = this.#closeController.signal;
    const closed = new Promise((resolve) => signal.addEventListener("abort", resolve, { once: true }));
    const holdStream = () => {
      if (signal.aborted) return undefined;
      this.#openStream();
      return closed;
    };
    // The Web Locks API does not allow `steal` together with an abort signal.
    const lockOptions = options.steal ? options : { signal };
    navigator.locks.request(this.name, lockOptions, holdStream).catch((/** @type {DOMException} */ error) => {
      // A browser that blocks site data rejects every lock request, so this tab opens its own stream.
      if (error.name !== "AbortError") return void holdStream();
      // This source was closed while waiting for the lock, or another tab stole the lock.
      this.#ownEventSource?.close();
      this.#ownEventSource = null;
      if (!signal.aborted) this.#requestLock({});
    });
  }

  #openStream() {
    const source = new EventSource(this.url);
    this.#ownEventSource = source;
    for (const kind of EVENT_TYPES) {
      source.addEventListener(kind, ({ data }) => {
        this.#dispatch(kind, data);
        if (!this.#closeController.signal.aborted) this.channel.postMessage({ kind, data });
      });
    }
    source.addEventListener("error", () => this.dispatchEvent(new Event("error")));
  }

  /**
   * @param {string} kind
   * @param {string} data
   */
  #dispatch(kind, data) {
    this.#lastEventAt = Date.now();
    this.dispatchEvent(new MessageEvent(kind, { data }));
  }
}
