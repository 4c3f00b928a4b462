// @ts-check
// One build's installation behind nginx, and what it has used. On the roles it has servers of its own, so that both
// builds can run at once, and each broker is as warm as the other.

import { Service } from "../../web/tests/support/index.mjs";
import { Installation, RECEIPT_KEYS } from "../chain/installation.mjs";
import { startNginx } from "../chain/nginx.mjs";
import { Stack, compilerSeconds, cpuSeconds } from "../chain/servers.mjs";

/** The Postgres user of `query`, so that its statements can be counted. */
const READER = "reader";
/** What the manual gives each worker of nginx for a large sale. */
const STREAMS = Number(process.env.USHER_BENCH_STREAMS ?? 500);

/** @typedef {Record<string, number>} Usage Counters by name. Each process's is its CPU time in seconds. */

/** @param {Stack} stack @param {string} binary */
function startRoles(stack, binary) {
  stack.preparePostgres();

  const { USHER_KAFKA__BROKERS, USHER_REDIS__URL, USHER_POSTGRES__URL = "" } = stack.env;
  const readerUrl = Object.assign(new URL(USHER_POSTGRES__URL), { username: READER });
  stack.sql("postgres", `CREATE ROLE ${READER} LOGIN SUPERUSER PASSWORD '${readerUrl.password}'`);

  const settings = { USHER_KAFKA__BROKERS, USHER_REDIS__URL, USHER_POSTGRES__URL, USHER_RECEIPT__KEYS: RECEIPT_KEYS };
  return Service.startRoles(settings, { binary, querySettings: { USHER_POSTGRES__URL: readerUrl.href } });
}

export class Site {
  /** @param {Installation} installation @param {Awaited<ReturnType<typeof startNginx>>} nginx @param {Stack} [stack] */
  constructor(installation, nginx, stack) {
    this.installation = installation;
    this.service = installation.service;
    this.nginx = nginx;
    this.stack = stack;
    this.processes = [...this.service.processes, ...(stack?.serverProcesses() ?? [])];
  }

  /** @param {string} name @param {string} binary @param {boolean} hasRoles @param {number} venueCount */
  static async start(name, binary, hasRoles, venueCount) {
    const stack = hasRoles ? await Stack.start(name) : undefined;
    const service = await (stack ? startRoles(stack, binary) : Service.start({}, { binary }));
    const nginx = await startNginx(service.processes[0].base, { streams: STREAMS, commands: service.commands[0] });

    return new Site(new Installation(service, hasRoles, venueCount, name), nginx, stack);
  }

  async stop() {
    await Promise.all([this.nginx.stop(), this.service.stop()]);
    await this.stack?.stop();
  }

  /** Does now what Postgres would otherwise do during some later measurement. */
  async settle() {
    await this.installation.catchUp();
    const database = new URL(this.stack?.env.USHER_POSTGRES__URL ?? "postgres:/").pathname;
    this.stack?.sql(database, "VACUUM ANALYZE", "CHECKPOINT");
  }

  /** How many of the responses so far match. @param {RegExp[]} patterns For a metric's labels. */
  async #countResponses(...patterns) {
    const texts = await Promise.all(
      this.service.processes.map(async ({ base }) => (await fetch(`${base}/metrics`)).text()),
    );
    const lines = [...texts.join("\n").matchAll(/^usher_http_request_seconds_count(\{.*\}) (\d+)$/gm)];

    return patterns.map((pattern) =>
      lines.filter(([, labels]) => pattern.test(labels)).reduce((sum, [, , count]) => sum + Number(count), 0),
    );
  }

  /** @returns {Promise<Usage>} */
  async #usage() {
    const [requests, bookings] = await this.#countResponses(
      /route="(?!\/(metrics|health))/,
      /\{booking\}".*status="201"/,
    );
    const query = `SELECT coalesce(sum(calls), 0) FROM pg_stat_statements WHERE userid = '${READER}'::regrole`;
    const cpuTimes = this.processes.map(({ role, pid }) => [
      role,
      cpuSeconds(pid) - (role === "kafka" ? compilerSeconds(pid) : 0),
    ]);

    return {
      ...Object.fromEntries(cpuTimes),
      cpu: cpuTimes.reduce((sum, [, seconds]) => sum + Number(seconds), 0),
      nginx: cpuSeconds(this.nginx.pid),
      seconds: performance.now() / 1_000,
      statements: Number(this.stack?.sql("postgres", query) ?? 0),
      requests,
      bookings,
    };
  }

  /** Returns what was used during `work`. `cpu` is the CPU time of usher and its servers, without nginx.
   * @param {() => Promise<unknown>} work @returns {Promise<Usage>} */
  async meter(work) {
    const before = await this.#usage();
    await work();
    const after = await this.#usage();

    return Object.fromEntries(Object.keys(after).map((name) => [name, after[name] - before[name]]));
  }
}
