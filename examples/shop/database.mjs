// @ts-check
// A small SQLite wrapper. Each write is durable on disk before the call returns.

import { mkdirSync } from "node:fs";
import { dirname } from "node:path";
import Sqlite from "libsql";

/** @typedef {string | number | null} Value */

export class Database {
  #sqlite;
  /** @type {Map<string, Sqlite.Statement>} */
  #statements = new Map();

  /**
   * @param {string} file
   * @param {string[]} migrations SQL scripts, each of which runs once per database. Add new ones at the end.
   */
  constructor(file, migrations) {
    mkdirSync(dirname(file), { recursive: true });
    // SQLite uses the operating system's file locks, so a killed process leaves no stale lock behind.
    this.#sqlite = new Sqlite(file, { timeout: 10_000 });
    this.#sqlite.exec("PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA foreign_keys = ON");

    const [{ user_version: applied }] = this.all("PRAGMA user_version");
    for (let index = applied; index < migrations.length; index++)
      this.#sqlite.exec(`BEGIN; ${migrations[index]}; PRAGMA user_version = ${index + 1}; COMMIT`);
  }

  /**
   * @param {string} sql
   * @param {Value[]} values
   * @returns {any[]}
   */
  all(sql, ...values) {
    return this.#prepareCached(sql).all(values);
  }

  /**
   * @param {string} sql
   * @param {Value[]} values
   * @returns {boolean} whether a row changed
   */
  run(sql, ...values) {
    return this.#prepareCached(sql).run(values).changes > 0;
  }

  /** @param {string} sql */
  #prepareCached(sql) {
    const statement = this.#statements.get(sql) ?? this.#sqlite.prepare(sql);
    this.#statements.set(sql, statement);
    return statement;
  }
}
