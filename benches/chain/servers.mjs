// @ts-check
// Measures the stack's servers: their CPU time, and what Postgres reads.

import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, readdirSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";

const TICKS_PER_SECOND = 100;

/** The servers of one `compose/stack run`. */
export class Stack {
  stop = async () => {};

  /** @param {NodeJS.ProcessEnv} env What `run` gives its command. */
  constructor(env) {
    this.env = env;
  }

  /** Starts a further stack, which ends with this process at the latest. @param {string} name */
  static async start(name) {
    const script = fileURLToPath(new URL("../../compose/stack", import.meta.url));
    const keeper = "console.log(JSON.stringify(process.env)); process.stdin.resume()";
    const directory = join(tmpdir(), `usher-bench-${process.pid}-${name}`);
    const child = spawn(script, ["run", "--", process.execPath, "-e", keeper], {
      env: { ...process.env, USHER_STACK_DIR: directory, USHER_STACK_FAST: "1" },
      stdio: ["pipe", "pipe", "inherit"],
    });
    const closed = once(child, "close");

    for await (const line of createInterface(child.stdout)) {
      const stack = new Stack(JSON.parse(line));
      stack.stop = async () => void (child.stdin.end(), await closed);
      return stack;
    }
    throw new Error(`the stack in ${directory} did not start`);
  }

  /** @param {string[]} args */
  #run(...args) {
    return execFileSync(this.env.USHER_STACK ?? "", args, { encoding: "utf8", env: this.env });
  }

  databaseUrl = (/** @type {string} */ database) => {
    const url = new URL(this.env.USHER_POSTGRES__URL ?? "");
    url.pathname = database;
    return url.href;
  };

  sql = (/** @type {string} */ database, /** @type {string[]} */ ...statements) => {
    const args = [this.databaseUrl(database), "-qAtX", "-vON_ERROR_STOP=1", ...statements.map((it) => `-c${it}`)];
    return execFileSync("psql", args, { encoding: "utf8" }).trim();
  };

  /** Restarts Postgres with statistics per statement, and with the cache that 8 GB of memory have on AWS. */
  preparePostgres = () => {
    this.sql(
      "postgres",
      "ALTER SYSTEM SET shared_preload_libraries = pg_stat_statements",
      "ALTER SYSTEM SET shared_buffers = '2GB'",
    );
    this.#run("service", "stop", "postgres");
    this.#run("service", "start", "postgres");
    this.sql("postgres", "CREATE EXTENSION IF NOT EXISTS pg_stat_statements");
  };

  /** Each server's name and process id. */
  serverProcesses = () =>
    [...this.#run("status").matchAll(/^([a-z]+).* process (\d+)/gm)].map(([, role, pid]) => ({
      role,
      pid: Number(pid),
    }));
}

/** The stack that this process runs in. */
export const { databaseUrl, sql, preparePostgres, serverProcesses } = new Stack(process.env);

export const resetStatements = () => sql("postgres", "SELECT pg_stat_statements_reset()");

/** The pages that queries have read from the views since the reset. Polls of checkpoints and keys do not count. */
export function pagesRead() {
  const query = `SELECT coalesce(sum(shared_blks_hit + shared_blks_read), 0) FROM pg_stat_statements
                 WHERE query ~ 'AS answer|^\\s*SELECT.* FROM (bookings|ticket_history|directory_openings)'`;
  return Number(sql("postgres", query));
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

/** The CPU time of a JVM's compiler, whose work ends once a broker is warm. @param {number} pid */
export function compilerSeconds(pid) {
  const ticks = readdirSync(`/proc/${pid}/task`).flatMap((thread) => {
    const [name, fields] = readFileSync(`/proc/${pid}/task/${thread}/stat`, "utf8").split(") ");
    return name.includes("CompilerThre") ? fields.split(" ").slice(11, 13).map(Number) : [];
  });
  return ticks.reduce((sum, it) => sum + it, 0) / TICKS_PER_SECOND;
}
