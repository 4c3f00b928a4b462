// @ts-check
// A door's check-in registers, one per showing, and their synchronisation with the server.

import { ignoreApiError } from "../shell/api-client.js";
import { queryString } from "../shell/opening-client.js";
import { Poll } from "../shell/polling.js";
import { CheckInRegister } from "./check-ins.js";
import { readCode } from "./door-code.js";
import { DoorConnection, isRejection, isUnavailable } from "./door-connection.js";
import { offlineCheckIns, offlinePayments, openingsWithRecords } from "./offline-records.js";
import { StoredProgramme } from "./stored-programme.js";

/** @typedef {{opening: string, showing: string}} ShowingKey */

const KEYS_INTERVAL_MS = 10_000;

export class DoorRegisters {
  /** Whether the latest download of a guest list failed. */
  areListsStale = false;
  /** @type {Promise<void> | null} */
  #reconnecting = null;
  /** @type {Map<string, CheckInRegister>} */
  #registers = new Map();
  /** @type {JsonWebKey[] | null} */
  #verificationKeys = null;
  #keysPoll;
  #shell;

  /** @param {import("../shell/shell.js").Shell} shell */
  constructor(shell) {
    this.#shell = shell;
    this.#keysPoll = new Poll(shell.activity, { idleMs: KEYS_INTERVAL_MS });
    this.connection = new DoorConnection(shell);
    this.programme = new StoredProgramme(shell);
  }

  get all() {
    return [...this.#registers.values()];
  }

  /** This browser's offline records in every opening that the key covers, because a door may have moved on to the next
   * opening before it is back online. */
  get records() {
    return openingsWithRecords()
      .filter((opening) => this.#shell.covers(opening))
      .map((opening) => ({ opening, checkIns: offlineCheckIns(opening), payments: offlinePayments(opening) }));
  }

  /** A showing's register, with the guest list that this device has stored. @param {string} opening @param {string} showing */
  async open(opening, showing) {
    const key = `${opening}/${showing}`;
    const register =
      this.#registers.get(key) ?? new CheckInRegister(this.#shell.list.client(opening), showing, this.connection);
    this.#registers.set(key, register);
    await register.list.restore();
    return register;
  }

  /** Frees the memory of registers that are no longer needed. @param {(register: CheckInRegister) => boolean} isOver */
  close(isOver) {
    for (const [key, register] of this.#registers) if (isOver(register)) this.#registers.delete(key);
  }

  /** Decodes a code, and verifies it with the most recently downloaded keys. @param {string} code */
  readCode(code) {
    const [newest] = this.all.map(({ list }) => list).sort((a, b) => b.listedAt - a.listedAt);
    return readCode(code, newest?.verificationKeys ?? []);
  }

  /** A showing, from the public programme. Undefined if it is unknown. @param {ShowingKey} key */
  async showingOf({ opening, showing }) {
    const client = this.#shell.list.client(opening);
    const find = () => client.allShowings.find((candidate) => candidate.showing === showing);
    try {
      if (!find()) await this.connection.tryRead(() => client.refresh());
    } catch (error) {
      if (!isRejection(error)) throw error;
    }
    return find();
  }

  /** The showings with this reference in all current openings that the key covers. Null if they cannot be searched.
   * @param {string} reference @returns {Promise<ShowingKey[] | null>} */
  async search(reference) {
    const read = () => this.#shell.desk.read(`/v1/search${queryString({ q: reference })}`).catch(ignoreApiError);
    /** @type {import("../shell/shell.js").Schemas["SearchDocument"] | null} */
    const found = await this.connection.tryRead(read);
    if (!found) return null;

    return found.openings.flatMap(({ opening, booking }) => (booking ? [{ opening, showing: booking.showing }] : []));
  }

  /** Uploads the offline records, and downloads the guest lists of `due`. @param {CheckInRegister[]} due */
  async catchUp(due) {
    await this.reconnect();
    if (due.length === 0) return;

    const { connection } = this;
    try {
      await this.#download(due);
    } catch (error) {
      if (!isUnavailable(error)) throw error;
      // If the network is down, find out now, so that the next guest does not wait for a timeout.
      if (!connection.offlineSince) await connection.probe().catch((failure) => connection.goOffline(failure));
    }
  }

  /** Uploads the offline records, and goes online if `command` responds. Concurrent calls share one attempt. */
  reconnect() {
    this.#reconnecting ??= this.#uploadAndGoOnline()
      .catch((error) => this.connection.goOffline(error))
      .finally(() => {
        this.#reconnecting = null;
      });
    return this.#reconnecting;
  }

  async #uploadAndGoOnline() {
    for (const { list } of this.all) await list.followOtherTabs();
    await this.#upload();
    if (!this.connection.offlineSince) return;

    await this.connection.probe();
    // Staff may have scanned more tickets meanwhile.
    await this.#upload();
    this.connection.offlineSince = 0;
    this.#restartLists();
  }

  /** An outage may have ended with a restore, after which the earlier positions in the log mean nothing. */
  #restartLists() {
    for (const { feed } of this.all) feed.restart();
  }

  /** @param {CheckInRegister[]} due */
  async #download(due) {
    // `command` serves the keys. If only that role is down, the door goes offline with current lists.
    const [keys] = await Promise.allSettled([this.#keysPoll.run(() => this.#fetchVerificationKeys())]);

    try {
      for (const register of due) await register.downloadList(this.#verificationKeys);
    } catch (error) {
      this.areListsStale = true;
      this.#restartLists();
      throw error;
    }
    this.areListsStale = false;
    this.connection.resumeReads();

    if (keys.status === "rejected") throw keys.reason;
  }

  /** Uploads each record through its showing's register, whose list then has it even if the network fails again. */
  async #upload() {
    for (const { opening, checkIns, payments } of this.records) {
      for (const { showing } of checkIns.unsent) await this.open(opening, showing);
      for (const payment of payments.unsent) {
        // A payment names no showing. If no list has its booking, there is none to update.
        const listing = this.all.find(({ list }) => list.find(payment.reference)?.id === payment.booking);
        await (listing ?? (await this.open(opening, ""))).uploadPayment(payment);
      }
      for (const record of checkIns.unsent) await (await this.open(opening, record.showing)).uploadCheckIn(record);
    }
  }

  async #fetchVerificationKeys() {
    try {
      this.#verificationKeys = (await this.#shell.desk.read("/.well-known/usher-receipts.json")).keys;
    } catch (error) {
      // A server without receipt keys issues no codes either.
      if (!isRejection(error)) throw error;
    }
  }
}
