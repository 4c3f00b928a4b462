// @ts-check
// One event stream for all tabs of a browser that listen to the same. Over
// HTTP/1.1 a browser has six connections to a site, and a stream keeps one: the
// seventh tab would load nothing.
//
// One tab has the stream, and tells the others. Which one is settled by a lock:
// when it closes, the next one takes the stream over.

const KINDS = ["status", "seats", "beat", "reset"];
/** The service says something at least every twenty seconds. A tab that tells
 * nothing for so long is asleep, as phones do it to what is not looked at. */
const SILENT_MS = 60_000;

/**
 * What comes from `url`; like an `EventSource`.
 * @param {string} url
 * @returns {EventSource | SharedSource}
 */
export function eventsOf(url) {
  // Browsers have locks only where the connection is safe.
  const mayShare = Boolean(navigator.locks) && typeof BroadcastChannel !== "undefined";
  return mayShare ? new SharedSource(url) : new EventSource(url);
}

class SharedSource extends EventTarget {
  /** @type {EventSource | null} */
  #source = null;
  #closing = new AbortController();
  /** When a stream was heard of last, of one's own or of another tab's. */
  #heardAt = 0;
  /** @type {ReturnType<typeof setInterval> | undefined} */
  #timer;

  /** @param {string} url */
  constructor(url) {
    super();
    this.url = url;
    this.name = `usher:${url}`;
    this.channel = new BroadcastChannel(this.name);
    this.channel.addEventListener("message", ({ data: { kind, data } }) => this.#tell(kind, data));
    this.#take({});
    this.#timer = setInterval(() => {
      // Whoever has the stream is asleep: it is taken from them.
      if (!this.#source && Date.now() - this.#heardAt > SILENT_MS) this.#take({ steal: true });
    }, SILENT_MS);
  }

  get readyState() {
    if (this.#closing.signal.aborted) return EventSource.CLOSED;
    if (this.#source) return this.#source.readyState;
    return Date.now() - this.#heardAt < SILENT_MS ? EventSource.OPEN : EventSource.CONNECTING;
  }

  close() {
    this.#closing.abort();
    clearInterval(this.#timer);
    this.#source?.close();
    this.channel.close();
  }

  /**
   * Has the stream as soon as no other tab has it.
   * @param {{steal?: boolean}} how
   */
  #take(how) {
    const signal = this.#closing.signal;
    const closed = new Promise((done) => signal.addEventListener("abort", done, { once: true }));
    const lead = () => {
      if (signal.aborted) return undefined;
      this.#open();
      return closed;
    };
    // A lock cannot be stolen and waited for at once.
    const asked = how.steal ? how : { signal };
    navigator.locks.request(this.name, asked, lead).catch((/** @type {DOMException} */ refusal) => {
      // A browser that blocks site data refuses every lock: this tab has a stream of its own.
      if (refusal.name !== "AbortError") return void lead();
      // Closed before its turn came, or taken by a tab that is awake.
      this.#source?.close();
      this.#source = null;
      if (!signal.aborted) this.#take({});
    });
  }

  #open() {
    const source = new EventSource(this.url);
    this.#source = source;
    for (const kind of KINDS) {
      source.addEventListener(kind, ({ data }) => {
        this.#tell(kind, data);
        if (!this.#closing.signal.aborted) this.channel.postMessage({ kind, data });
      });
    }
    source.addEventListener("error", () => this.dispatchEvent(new Event("error")));
  }

  /**
   * @param {string} kind
   * @param {string} data
   */
  #tell(kind, data) {
    this.#heardAt = Date.now();
    this.dispatchEvent(new MessageEvent(kind, { data }));
  }
}
