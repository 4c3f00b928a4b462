// @ts-check
// One event stream for all tabs of a browser that listen to the same. Over
// HTTP/1.1 a browser has six connections to a site, and a stream keeps one: the
// seventh tab would load nothing.
//
// One tab has the stream, and tells the others. Which one is settled by a lock:
// when it closes, the next one takes the stream over.

const EVENT_TYPES = ["status", "seats", "beat", "reset"];
/** The service says something at least every twenty seconds. A tab that tells
 * nothing for so long is asleep, as phones do it to what is not looked at. */
const SILENCE_TIMEOUT_MS = 60_000;

/**
 * What comes from `url`; like an `EventSource`.
 * @param {string} url
 * @returns {EventSource | SharedEventSource}
 */
export function openEventSource(url) {
  // Browsers have locks only where the connection is safe.
  const mayShare = Boolean(navigator.locks) && typeof BroadcastChannel !== "undefined";
  return mayShare ? new SharedEventSource(url) : new EventSource(url);
}

class SharedEventSource extends EventTarget {
  /** @type {EventSource | null} */
  #source = null;
  #closeController = new AbortController();
  /** When a stream was heard of last, of one's own or of another tab's. */
  #lastEventAt = 0;
  /** @type {ReturnType<typeof setInterval> | undefined} */
  #timer;

  /** @param {string} url */
  constructor(url) {
    super();
    this.url = url;
    this.name = `usher:${url}`;
    this.channel = new BroadcastChannel(this.name);
    this.channel.addEventListener("message", ({ data: { kind, data } }) => this.#dispatch(kind, data));
    this.#requestLock({});
    this.#timer = setInterval(() => {
      // Whoever has the stream is asleep: it is taken from them.
      if (!this.#source && Date.now() - this.#lastEventAt > SILENCE_TIMEOUT_MS) this.#requestLock({ steal: true });
    }, SILENCE_TIMEOUT_MS);
  }

  get readyState() {
    if (this.#closeController.signal.aborted) return EventSource.CLOSED;
    if (this.#source) return this.#source.readyState;
    return Date.now() - this.#lastEventAt < SILENCE_TIMEOUT_MS ? EventSource.OPEN : EventSource.CONNECTING;
  }

  close() {
    this.#closeController.abort();
    clearInterval(this.#timer);
    this.#source?.close();
    this.channel.close();
  }

  /**
   * Has the stream as soon as no other tab has it.
   * @param {{steal?: boolean}} options
   */
  #requestLock(options) {
    const signal = this.#closeController.signal;
    const closed = new Promise((resolve) => signal.addEventListener("abort", resolve, { once: true }));
    const holdStream = () => {
      if (signal.aborted) return undefined;
      this.#open();
      return closed;
    };
    // A lock cannot be stolen and waited for at once.
    const lockOptions = options.steal ? options : { signal };
    navigator.locks.request(this.name, lockOptions, holdStream).catch((/** @type {DOMException} */ error) => {
      // A browser that blocks site data refuses every lock: this tab has a stream of its own.
      if (error.name !== "AbortError") return void holdStream();
      // Closed before its turn came, or taken by a tab that is awake.
      this.#source?.close();
      this.#source = null;
      if (!signal.aborted) this.#requestLock({});
    });
  }

  #open() {
    const source = new EventSource(this.url);
    this.#source = source;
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

/** @deprecated Use `openEventSource`. */
export const eventsOf = openEventSource;
