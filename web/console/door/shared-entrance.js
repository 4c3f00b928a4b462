// @ts-check
// An entrance to all halls of a venue. It finds each ticket's showing in the current openings, admits it if its
// guests may enter now, and otherwise leaves the decision to staff.

import { ignoreApiError } from "../shell/api-client.js";
import { isRejection } from "./door-connection.js";
import { isAtOtherVenue, isListOutdated, objectionTo, showingsToStore } from "./entrance-window.js";

/**
 * @import { CheckInRegister, Verdict } from "./check-ins.js"
 * @import { CodeClaims } from "./door-code.js"
 * @import { ShowingKey } from "./door-registers.js"
 * @import { Credential } from "./offline-records.js"
 * @import { Shell, Showing } from "../shell/shell.js"
 */

const ADMITTING_LIST_INTERVAL_MS = 10_000;
const OTHER_LIST_INTERVAL_MS = 300_000;
/** Limits each round of downloads, so that uploads and the screen do not wait for a whole day's lists. */
const MAX_DOWNLOADS_PER_ROUND = 12;
/** Without the directory, a reference is looked up in every running sale, unless there are more than this. */
const MAX_OPENINGS_WITHOUT_DIRECTORY = 12;

export class SharedEntrance {
  /** @type {import("../shell/opening-client.js").OpeningClient[]} */
  openings = [];
  /** The registers whose guest lists are kept for offline use. @type {CheckInRegister[]} */
  stored = [];
  #shell;
  #registers;

  /** @param {Shell} shell @param {import("./door-registers.js").DoorRegisters} registers @param {string} venue */
  constructor(shell, registers, venue) {
    this.#shell = shell;
    this.#registers = registers;
    this.venue = venue;
  }

  /** The registers of the showings that are admitted now. */
  get admitting() {
    return this.stored.filter(({ details }) => details && !objectionTo(details, this.venue, this.#shell.now()));
  }

  /** Starts from what this device has stored, without the network. */
  async restore() {
    const known = new Set([this.#shell.selected, ...(await this.#registers.programme.restore())]);
    this.openings = [...known].filter(({ status }) => !status.rehearsal);
    await this.#openRegisters();
  }

  async #loadOpenings() {
    this.openings = (await this.#shell.list.current(this.venue)).filter(({ showings }) => showings.length > 0);
    await this.#registers.programme.save(this.openings);
  }

  async #openRegisters() {
    const now = this.#shell.now();
    this.#registers.close(({ details }) => !details || isListOutdated(details, now));
    const wanted = showingsToStore(this.openings, this.venue, now);
    this.stored = await Promise.all(
      wanted.map(({ opening, showing }) => this.#registers.open(opening, showing.showing)),
    );
  }

  async catchUp() {
    // If this fails, the openings that are already known still work.
    await this.#loadOpenings().catch(ignoreApiError);
    await this.#openRegisters();
    const { admitting } = this;
    const due = this.stored
      .filter((it) => it.isListDue(admitting.includes(it) ? ADMITTING_LIST_INTERVAL_MS : OTHER_LIST_INTERVAL_MS))
      .sort((a, b) => a.list.listedAt - b.list.listedAt)
      .slice(0, MAX_DOWNLOADS_PER_ROUND);
    // Only a download shows whether an outage has begun or ended.
    const isInDoubt = this.#registers.areListsStale || this.#shell.watch.unheardSince !== null;
    await this.#registers.catchUp(due.length === 0 && isInDoubt ? this.stored.slice(0, 1) : due);
  }

  /** @param {Credential} credential @param {CodeClaims | null} claims @param {string} door @returns {Promise<Verdict>} */
  async check(credential, claims, door) {
    const found = "reference" in credential ? await this.#lookUp(credential.reference) : claims ? [claims] : [];
    if (!found) return { outcome: "unlisted" };
    if (found.length === 0) return { outcome: "unknown" };

    const choices = [];
    for (const key of found) {
      const booked = await this.#registers.showingOf(key);
      if (!booked || this.#shell.list.client(key.opening).status.rehearsal) return { outcome: "other-event" };
      if (!this.#shell.reaches({ opening: key.opening, venue: booked.venue })) return this.#unreached(booked);

      const register = await this.#registers.open(key.opening, key.showing);
      choices.push({ booked, register, admit: () => register.scan(credential, claims, door) });
    }
    if (choices.length > 1) return { outcome: "ambiguous", choices };

    const [{ booked, register }] = choices;
    // The server does not check the venue, and 0.9.0 not the time either, so it must not admit what the door objects to.
    const objection = objectionTo(booked, this.venue, this.#shell.now());
    if (objection) {
      const refusal = await register.inquire(credential, claims);
      return refusal ?? (objection === "cancelled" ? { outcome: objection } : { outcome: objection, booked, choices });
    }

    const verdict = await register.scan(credential, claims, door, { checksTime: true });
    const { outcome } = verdict;
    return ["early", "late"].includes(outcome) ? { outcome, booked: verdict.booked, choices } : verdict;
  }

  /** Staff cannot admit a ticket that their key does not reach, but they can say where it belongs.
   * @param {Showing} booked @returns {Verdict} */
  #unreached(booked) {
    return isAtOtherVenue(booked, this.venue) ? { outcome: "elsewhere", booked } : { outcome: "other-event" };
  }

  /** The showings that have a booking with this reference, which is unique only within an opening. Null if it was not
   * found, but some openings could not be searched.
   * @param {string} reference @returns {Promise<ShowingKey[] | null>} */
  async #lookUp(reference) {
    const onDevice = await this.#lookUpOnDevice(reference);
    // While downloads fail, a lookup would only keep the guest waiting for its timeout.
    if (onDevice.length > 0 && this.#registers.areListsStale) return onDevice;

    const onServer = await this.#registers.connection.tryRead(() => this.#lookUpOnServer(reference));
    const here = [...new Map([...onDevice, ...(onServer ?? [])].map((key) => [key.opening, key])).values()];
    if (here.length > 0) return here;
    // The search lets staff tell a guest which venue their ticket is for. Without it, no ticket is known to be invalid.
    return onServer && this.#registers.search(reference);
  }

  /** @param {string} reference @returns {Promise<ShowingKey[]>} */
  async #lookUpOnDevice(reference) {
    /** @type {Map<string, ShowingKey>} */
    const found = new Map();
    for (const { list, client, showing } of this.#registers.all.filter((it) => this.openings.includes(it.client))) {
      await list.followOtherTabs();
      const { opening } = client;
      if (list.find(reference) || list.isReplaced(reference)) found.set(opening, { opening, showing });
    }
    return [...found.values()];
  }

  /** The venue's openings or, if the directory cannot say which they are, all that may be. */
  async #openingsToSearch() {
    try {
      await this.#loadOpenings();
      return this.openings;
    } catch (error) {
      ignoreApiError(error);
      const { list, openings } = this.#shell;
      const running = openings.filter(({ rehearsal }) => !rehearsal).map(({ opening }) => list.client(opening));
      return [...new Set([...this.openings, ...(running.length > MAX_OPENINGS_WITHOUT_DIRECTORY ? [] : running)])];
    }
  }

  /** @param {string} reference @returns {Promise<ShowingKey[]>} */
  async #lookUpOnServer(reference) {
    const lookups = (await this.#openingsToSearch()).map(async (client) => {
      try {
        const url = `/v1/openings/${client.opening}/bookings/${encodeURIComponent(reference)}`;
        // With the usual timeout, hanging lookups could occupy all of the browser's connections and block the check-in.
        const { showing } = await this.#registers.connection.send("GET", url);
        return showing ? [{ opening: client.opening, showing }] : [];
      } catch (error) {
        if (isRejection(error)) return [];
        throw error;
      }
    });
    return (await Promise.all(lookups)).flat();
  }
}
