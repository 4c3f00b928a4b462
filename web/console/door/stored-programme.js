// @ts-check
// The venue's current openings, stored on this device so that an offline door can still name a ticket's showing.

import { PROGRAMME_PREFIX, storeCopy } from "./door-storage.js";
import { SharedRecord } from "../shell/storage.js";

/**
 * @import { OpeningClient } from "../shell/opening-client.js"
 * @import { Shell, Showing, Status } from "../shell/shell.js"
 */

export class StoredProgramme {
  #storedVersions = "";
  #record;
  #shell;

  /** @param {Shell} shell */
  constructor(shell) {
    this.#shell = shell;
    this.#record = new SharedRecord(`${PROGRAMME_PREFIX}${shell.me.prefixes}`);
  }

  /** Returns the stored openings. Those that have not loaded yet start from their copies. */
  async restore() {
    /** @type {{status: Status, showings: Showing[]}[]} */
    const stored = (await this.#record.read()) ?? [];

    return stored.map((copy) => {
      const client = this.#shell.list.client(copy.status.opening);
      client.restore(copy);
      return client;
    });
  }

  /** Replaces the stored openings, if they have changed or were deleted. @param {OpeningClient[]} openings */
  async save(openings) {
    const versions = JSON.stringify(openings.map(({ status: it }) => [it.opening, it.showings_version, it.rules]));
    if (versions === this.#storedVersions && !this.#record.isDeleted) return;
    this.#storedVersions = versions;

    const copies = openings.map(({ status, allShowings }) => ({ status, showings: allShowings }));
    await storeCopy(this.#record, copies);
  }
}
