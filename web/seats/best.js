// "The best seats together": the server chooses them, in the moment in which
// it holds them.

import { element, say } from "./element.js";

const DEFAULT_COUNT = 2;
const $ = (id) => document.getElementById(id);

export class Best {
  /** The count that the visitor has set or asked for, if any. */
  asked;
  #most = 1;

  /** `take` holds what is asked for: `{count, relax?}`; `onCount` hears of another count. */
  constructor(take, onCount) {
    Object.assign(this, { take, onCount });
    $("best-fewer").addEventListener("click", () => this.#set(this.#count - 1));
    $("best-more").addEventListener("click", () => this.#set(this.#count + 1));
    $("best").addEventListener("submit", (event) => {
      event.preventDefault();
      this.#take();
    });
  }

  /** A release gives back the seats that an earlier hold took from the limit. */
  get #count() { return Math.min(this.asked ?? DEFAULT_COUNT, this.#most); }

  /** Shows the count of a request that was made elsewhere, because a refusal refers to it. */
  adopt(count) { this.asked = count; }

  #set(count) {
    this.asked = Math.min(Math.max(count, 1), this.#most);
    this.#show();
    this.onCount();
  }

  #take(relax) {
    this.take({ count: this.#count, ...(relax ? { relax } : {}) });
  }

  render({ words, hall, most, busy }) {
    Object.assign(this, { words });
    this.#most = most;
    say($("best-count-label"), words.bestCount);
    $("best-fewer").lastElementChild.textContent = words.fewer;
    $("best-more").lastElementChild.textContent = words.more;
    $("best-take").setAttribute("aria-disabled", String(busy));
    $("best-wheelchair").parentElement.hidden = Boolean(hall) && !hall.kinds.includes("wheelchair");
    say($("best-wheelchair-label"), words.wheelchair);
    this.#show();
  }

  #show() {
    say($("best-count"), String(this.#count));
    say($("best-take"), this.words.best(this.#count));
    $("best-fewer").disabled = this.#count <= 1;
    $("best-more").disabled = this.#count >= this.#most;
  }

  /** No seats are as they should be: says what would have to be relaxed. */
  refused({ document: { would_do: relax } }, words) {
    const text = { single: words.bestSingle, split: words.bestSplit }[relax];
    if (!text) return false;
    const notice = $("seat-notice");
    say(notice, `${text} `);
    const button = element("button", { type: "button", textContent: words.bestAnyway, onclick: () => this.#take(relax) });
    notice.append(button);
    button.focus();
    return true;
  }
}
