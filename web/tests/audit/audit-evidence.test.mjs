// @ts-check
// Tests `usher audit` with evidence that third parties hold: receipts and published checkpoints. No browser is used.

import assert from "node:assert/strict";
import { copyFileSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { BINARY, Service, Subprocess, freePort, joinFrom, joinQueue, runUsher } from "../support/index.mjs";
import { matchesLog, verifyCheckpoint, verifyReceipt } from "./documented-formats.mjs";

/** @type {any} */
let service;
before(async () => {
  service = await Service.start();
});
after(() => service?.stop());

/** @param {...string} args */
async function runAudit(...args) {
  const { code, stdout, stderr } = await runUsher(["audit", ...args], { cwd: service.dir });
  return `${code}: ${stdout}${stderr}`;
}

/** Joins with a new secret, as another device would. The result can fetch that queue ticket's receipt.
 * @param {string} opening @param {object} [body] */
async function joinWithNewDevice(opening, body) {
  const { ticket, send, asOf } = await joinQueue(service, opening, body);
  return { joinedAsOf: asOf, receipt: async () => (await send("POST", `tickets/${ticket}/receipt`)).receipt };
}

/** Runs `usher audit watch` on a data directory until `scenario` finishes, and returns the watcher's exit code.
 * @param {string} logDir @param {string} publishDir
 * @param {(waitForLog: (predicate: (output: string) => boolean) => Promise<void>) => Promise<void>} scenario */
async function runWatcher(logDir, publishDir, scenario) {
  const env = { USHER_HTTP__LISTEN: `127.0.0.1:${await freePort()}` };
  const args = ["audit", "watch", "--log", logDir, "--publish", publishDir];
  const watcher = new Subprocess(BINARY, args, { cwd: service.dir, env });
  let exitCode;
  try {
    await scenario(
      async (predicate) => void (await watcher.waitUntil("stderr matches", () => predicate(watcher.stderr))),
    );
  } finally {
    exitCode = await watcher.stop();
  }
  return exitCode;
}

/** Copies the current log into a new data directory, and returns the directory's name. @param {string} name */
async function copyLog(name) {
  mkdirSync(join(service.dir, name));
  // Uses `usher log copy`, because a plain file copy of a log that is being written can end in a partial record.
  const copy = await runUsher(["log", "copy", "--from", ".", "--to", join(name, "log.usher")], { cwd: service.dir });
  assert.equal(copy.code, 0, copy.stderr);
  copyFileSync(join(service.dir, "receipt.key"), join(service.dir, name, "receipt.key"));
  return name;
}

const hasCheckpoint = (/** @type {string} */ publishDir) => () =>
  existsSync(join(service.dir, publishDir, "checkpoint"));
const hasAlarm = (/** @type {string} */ output) => output.includes("A RULE WAS BROKEN");

test("receipts from before and after a device change match the full log and expose a truncated one", async () => {
  const opening = await service.schedule({ opensInS: 1_800, policy: { join: "claim" } });
  const laptop = await joinWithNewDevice(opening, { claim: service.frontend.claim("fan") });
  const [earlyReceipt, olderLog] = [await laptop.receipt(), await copyLog("before-the-phone")];
  const phone = await joinWithNewDevice(opening, { claim: service.frontend.claim("fan") });
  writeFileSync(
    join(service.dir, "receipts.txt"),
    [await laptop.receipt(), earlyReceipt, await phone.receipt()].join("\r\n"),
  );
  assert.match(await runAudit("receipt", "receipts.txt", "--log", "."), /^0: .*matches 3 of 3 receipts/s);
  assert.match(
    await runAudit("receipt", "receipts.txt", "--log", ".", "--as-of", laptop.joinedAsOf),
    /^0: .*2 receipts are after --as-of/s,
  );
  assert.match(
    await runAudit("check", "--receipts", "receipts.txt", "--log", ".", "--opening", opening),
    /^0: .*signed anew would pass.*covers 3 of 3 events/s,
  );
  assert.match(await runAudit("check", "--receipts", "receipts.txt", "--log", olderLog), /^1: /);
  assert.match(
    await runAudit("check", "--receipts", "receipts.txt", "--log", ".", "--opening", await service.schedule()),
    /^2: .*proves nothing/,
  );
});

test("`audit check` exits with 2 when no published checkpoint covers the opening", async () => {
  const opening = await service.schedule({ opensInS: 1_800 });
  assert.equal(await runWatcher(".", "public", (waitForLog) => waitForLog(hasCheckpoint("public"))), 0);
  const checkOpening = (/** @type {string} */ id) =>
    runAudit("check", "--log", ".", "--published", "public", "--opening", id);
  await joinWithNewDevice(opening);
  assert.match(await checkOpening(opening), /^0: .*no verified witness cosigned.*covers 1 of 2 events/s);
  assert.match(await checkOpening(await service.schedule()), /^2: .*proves nothing/);
  rmSync(join(service.dir, "public", "checkpoint"));
  assert.match(await checkOpening(opening), /^2: .*has no checkpoint/);
});

test("`audit watch` raises an alarm if the log ends before its checkpoint, at startup or later", async () => {
  const opening = await service.schedule({ opensInS: 1_800 });
  const olderLog = await copyLog("older");
  await joinWithNewDevice(opening);
  const watchedLog = await copyLog("watched");
  const restoreOlder = () => {
    copyFileSync(join(service.dir, olderLog, "log.usher"), join(service.dir, "restored"));
    renameSync(join(service.dir, "restored"), join(service.dir, watchedLog, "log.usher"));
  };
  assert.equal(
    await runWatcher(watchedLog, "kept", async (waitForLog) => {
      await waitForLog(hasCheckpoint("kept"));
      restoreOlder();
      await waitForLog(hasAlarm);
    }),
    1,
  );
  assert.equal(await runWatcher(olderLog, "kept", (waitForLog) => waitForLog(hasAlarm)), 1);
});

test("receipts and checkpoints can be verified as the reference describes them", async () => {
  const opening = await service.schedule({ opensInS: 1_800 });
  const visitor = await joinWithNewDevice(opening);
  const receipt = await visitor.receipt();
  await joinWithNewDevice(opening);
  await Promise.all([1, 2].map(() => service.schedule({ opensInS: 1_800 })));
  const logDir = await copyLog("documented");
  await runWatcher(logDir, "signed", (waitForLog) => waitForLog(hasCheckpoint("signed")));
  const log = readFileSync(join(service.dir, logDir, "log.usher"));

  const keySet = await (await fetch(`${service.base}/.well-known/usher-receipts.json`)).json();
  const { claims, head } = verifyReceipt(receipt, keySet);
  assert.deepEqual([claims.opening, claims.state, claims.number], [opening, "lobby", null]);
  assert.ok(matchesLog(log, head));
  assert.ok(!matchesLog(log, { ...head, position: Infinity }));

  const read = (/** @type {string} */ name) => readFileSync(join(service.dir, "signed", name), "utf8");
  const heads = verifyCheckpoint(read("checkpoint"), read("keys"), read("heads.jsonl"));
  assert.ok(heads.length >= 3 && heads.every((published) => matchesLog(log, published)));
  assert.throws(() => verifyCheckpoint(read("checkpoint"), read("keys"), ` ${read("heads.jsonl")}`), /tree hash/);

  const reference = readFileSync(new URL("../../../docs/reference/log.md", import.meta.url), "utf8");
  const specification = reference.slice(reference.indexOf("## Chain heads"));
  for (const field of Object.keys({ ...claims, ...heads[0] })) {
    assert.ok(specification.includes(`\`${field}\``), `the reference must describe ${field}`);
  }
});

test("`subjects destroy` refuses until the opening has closed", async () => {
  const opening = await service.schedule({ opensInS: 1_800, policy: { max_per_source: 1 } });
  await joinFrom(service, opening, "203.0.113.7");
  const destroy = () =>
    runUsher(["subjects", "destroy", "--opening", opening], { env: { USHER_DATA__DIR: service.dir } });

  const live = await destroy();
  assert.equal(live.code, 1, live.stderr);
  assert.match(live.stderr, /has not closed.*limited per address.*--force/);

  await service.operate("POST", `${opening}/close`);
  const closed = await destroy();
  assert.equal(closed.code, 0, closed.stderr);
  assert.doesNotMatch(closed.stderr, /warning/);
});
