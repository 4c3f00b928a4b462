// @ts-check
// Measures the stack's servers: their CPU time, and what Postgres reads.

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";

const TICKS_PER_SECOND = 100;

/** @param {string[]} args */
const stack = (...args) => execFileSync(process.env.USHER_STACK ?? "", args, { encoding: "utf8" });

/** @param {string} database */
export function databaseUrl(database) {
  const url = new URL(process.env.USHER_POSTGRES__URL ?? "");
  url.pathname = database;
  return url.href;
}

/** @param {string} database @param {string[]} statements */
export function sql(database, ...statements) {
  const args = [databaseUrl(database), "-qAtX", "-vON_ERROR_STOP=1", ...statements.map((it) => `-c${it}`)];
  return execFileSync("psql", args, { encoding: "utf8" }).trim();
}

/** Restarts Postgres with statistics per statement, and with the cache that 8 GB of memory have on AWS. */
export function preparePostgres() {
  sql(
    "postgres",
    "ALTER SYSTEM SET shared_preload_libraries = pg_stat_statements",
    "ALTER SYSTEM SET shared_buffers = '2GB'",
  );
  stack("service", "stop", "postgres");
  stack("service", "start", "postgres");
  sql("postgres", "CREATE EXTENSION IF NOT EXISTS pg_stat_statements");
}

export const resetStatements = () => sql("postgres", "SELECT pg_stat_statements_reset()");

/** The pages that queries have read from the views since the reset. Polls of checkpoints and keys do not count. */
export function pagesRead() {
  const query = `SELECT coalesce(sum(shared_blks_hit + shared_blks_read), 0) FROM pg_stat_statements
                 WHERE query ~ 'AS answer|^\\s*SELECT.* FROM (bookings|ticket_history|directory_openings)'`;
  return Number(sql("postgres", query));
}

/** The statements that took the most time since the reset, with their shares. */
export function slowestStatements() {
  const query = `SELECT round(100 * total_exec_time / sum(total_exec_time) OVER ()) || '%', calls,
                        left(regexp_replace(regexp_replace(query, '\\s+', ' ', 'g'), '^SELECT places.*AS found,', ''), 100)
                 FROM pg_stat_statements ORDER BY total_exec_time DESC LIMIT 12`;
  return sql("postgres", query);
}

/** A process's CPU time so far, with that of its children, living or not. @param {number} pid @returns {number} */
export function cpuSeconds(pid) {
  try {
    const ticks = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1].split(" ").slice(11, 15).map(Number);
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").split(" ").filter(Boolean);
    const own = ticks.reduce((sum, it) => sum + it) / TICKS_PER_SECOND;
    return children.reduce((sum, child) => sum + cpuSeconds(Number(child)), own);
  } catch (error) {
    // A child may end at any time, and its parent then has its time.
    if (["ENOENT", "ESRCH"].includes(/** @type {NodeJS.ErrnoException} */ (error).code ?? "")) return 0;
    throw error;
  }
}

/** Each server's name and process id. */
export const serverProcesses = () =>
  [...stack("status").matchAll(/^([a-z]+).* process (\d+)/gm)].map(([, role, pid]) => ({ role, pid: Number(pid) }));
