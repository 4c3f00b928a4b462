// @ts-check
// Child processes for tests that need more than `Service.start`: restarts, signals, output or CLI commands.

import { execFile, spawn } from "node:child_process";
import { BINARY, KEY as OPERATOR_KEY, Service } from "../service.mjs";
import { waitUntil } from "./wait.mjs";

/** A child process whose output is captured. */
export class Subprocess {
  stdout = "";
  stderr = "";
  #child;
  #hasExited = false;
  /** @type {Promise<number | null>} */
  #exitCode;

  /** @param {string} command @param {string[]} args @param {{env: Record<string, string>, cwd?: string}} options */
  constructor(command, args, options) {
    this.#child = spawn(command, args, { ...options, stdio: ["ignore", "pipe", "pipe"] });
    this.#child.stdout.setEncoding("utf8").on("data", (text) => {
      this.stdout += text;
    });
    this.#child.stderr.setEncoding("utf8").on("data", (text) => {
      this.stderr += text;
    });
    this.#child
      .on("error", (error) => {
        this.stderr += error;
      })
      .on("close", () => {
        this.#hasExited = true;
      });
    this.#exitCode = new Promise((resolve) => this.#child.on("close", resolve));
  }

  /**
   * Polls until `probe` returns a truthy value. Fails with the process's output if it exits first.
   * @template T
   * @param {string} condition @param {() => T | Promise<T>} probe
   */
  waitUntil(condition, probe) {
    const describe = () => `${condition}; output of ${this.#child.spawnargs.join(" ")}:\n${this.stdout}${this.stderr}`;
    return waitUntil(
      describe,
      async () => {
        const hadExited = this.#hasExited;
        const result = await probe();
        if (!result && hadExited) throw new Error(`the process exited before ${describe()}`);
        return result;
      },
      20,
    );
  }

  /** Resolves to the exit code. */
  get exited() {
    return this.#exitCode;
  }

  /** Sends `signal`, waits for the process to exit, and returns its exit code. @param {NodeJS.Signals} [signal] */
  stop(signal) {
    this.#child.kill(signal);
    return this.#exitCode;
  }
}

/**
 * Starts a server process and waits until it prints its address. `base` in the result is the server's URL.
 * @param {string} command @param {string[]} args @param {Record<string, string>} env
 * @param {RegExp} addressPattern Captures the host and port in the process's output.
 */
export async function startServer(command, args, env, addressPattern) {
  const server = new Subprocess(command, args, { env });
  const findAddress = () => addressPattern.exec(server.stdout + server.stderr)?.[1];
  const address = await server.waitUntil("the server listens", findAddress).catch(async (error) => {
    await server.stop("SIGKILL");
    throw error;
  });
  return Object.assign(server, { base: `http://${address}` });
}

/** Starts `usher serve` on a free port. It may not be ready for commands yet. @param {Record<string, string>} env */
export const startUsher = (env) =>
  startServer(
    BINARY,
    ["serve"],
    { USHER_HTTP__LISTEN: "127.0.0.1:0", USHER_AUTH__OPERATOR_KEY: OPERATOR_KEY, ...env },
    / listening .*?(127\.0\.0\.1:\d+)\D/,
  );

/** An API client for an usher that the test started without `Service.start`. @param {string} base */
export const serviceAt = (base) => Object.assign(new Service(), { base });

/**
 * Runs an usher CLI command to completion, by default with an empty environment.
 * @param {string[]} args @param {{cwd?: string, env?: Record<string, string>, signal?: AbortSignal}} [options]
 * @returns {Promise<{code: number | string, stdout: string, stderr: string}>}
 */
export const runUsher = (args, options) =>
  new Promise((resolve) => {
    execFile(BINARY, args, { env: {}, ...options }, (error, stdout, stderr) => {
      resolve({ code: error?.code ?? error?.signal ?? 0, stdout, stderr });
    });
  });
