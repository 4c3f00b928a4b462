// @ts-check
// `usher audit` with what outsiders kept: receipts and checkpoints. No browser is involved.

import assert from "node:assert/strict";
import { copyFileSync, existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { BINARY, Service, Subprocess, freePort, joins, runUsher } from "../support/index.mjs";

/** @type {any} */
let service;
before(async () => { service = await Service.start(); });
after(() => service?.stop());

/** @param {...string} words */
async function audit(...words) {
  const { code, stdout, stderr } = await runUsher(["audit", ...words], { cwd: service.dir });
  return `${code}: ${stdout}${stderr}`;
}

/** Joins with a new device. @param {string} opening @param {object} [body] */
async function device(opening, body) {
  const { ticket, asks, asOf } = await joins(service, opening, body);
  return { joined: asOf, receipt: async () => (await asks("POST", `tickets/${ticket}/receipt`)).receipt };
}

/** Runs `audit watch` on a directory for as long as `during` does, and returns its exit code.
 * @param {string} log @param {string} folder @param {(until: (holds: (lines: string) => boolean) => Promise<void>) => Promise<void>} during */
async function watch(log, folder, during) {
  const env = { USHER_HTTP__LISTEN: `127.0.0.1:${await freePort()}` };
  const args = ["audit", "watch", "--log", log, "--publish", folder];
  const watcher = new Subprocess(BINARY, args, { cwd: service.dir, env });
  let exitCode;
  try {
    await during(async (holds) => void await watcher.waitUntil("the condition holds", () => holds(watcher.stderr)));
  } finally {
    exitCode = await watcher.stop();
  }
  return exitCode;
}

/** A data directory with the log as it is now. @param {string} name */
async function copyOfLog(name) {
  mkdirSync(join(service.dir, name));
  // A plain copy of a file that is being written can be torn.
  const copy = await runUsher(["log", "copy", "--from", ".", "--to", join(name, "log.usher")], { cwd: service.dir });
  assert.equal(copy.code, 0, copy.stderr);
  copyFileSync(join(service.dir, "receipt.key"), join(service.dir, name, "receipt.key"));
  return name;
}

const hasCheckpoint = (/** @type {string} */ folder) => () => existsSync(join(service.dir, folder, "checkpoint"));
const raisesAlarm = (/** @type {string} */ lines) => lines.includes("A RULE WAS BROKEN");

test("receipts from before and after a change of device match an honest log, and reveal a truncated one", async () => {
  const opening = await service.schedule({ opensInS: 1_800, policy: { join: "claim" } });
  const laptop = await device(opening, { claim: service.frontend.claim("fan") });
  const [early, older] = [await laptop.receipt(), await copyOfLog("before-the-phone")];
  const phone = await device(opening, { claim: service.frontend.claim("fan") });
  writeFileSync(join(service.dir, "receipts.txt"), [await laptop.receipt(), early, await phone.receipt()].join("\r\n"));
  assert.match(await audit("receipt", "receipts.txt", "--log", "."), /^0: .*matches 3 of 3 receipts/s);
  assert.match(await audit("receipt", "receipts.txt", "--log", ".", "--as-of", laptop.joined), /^0: .*2 receipts are after --as-of/s);
  assert.match(await audit("check", "--receipts", "receipts.txt", "--log", ".", "--opening", opening), /^0: .*covers 3 of 3 events/s);
  assert.match(await audit("check", "--receipts", "receipts.txt", "--log", older), /^1: /);
  assert.match(await audit("check", "--receipts", "receipts.txt", "--log", ".", "--opening", await service.schedule()), /^2: .*proves nothing/);
});

test("checkpoints that cover nothing are no evidence", async () => {
  const opening = await service.schedule({ opensInS: 1_800 });
  assert.equal(await watch(".", "public", (until) => until(hasCheckpoint("public"))), 0);
  const check = (/** @type {string} */ id) => audit("check", "--log", ".", "--published", "public", "--opening", id);
  await device(opening);
  assert.match(await check(opening), /^0: .*no witness cosigned.*covers 1 of 2 events/s);
  assert.match(await check(await service.schedule()), /^2: .*proves nothing/);
  rmSync(join(service.dir, "public", "checkpoint"));
  assert.match(await check(opening), /^2: .*has no checkpoint/);
});

test("`watch` raises its alarm when the log ends before its checkpoint, at startup or later", async () => {
  const opening = await service.schedule({ opensInS: 1_800 });
  const older = await copyOfLog("older");
  await device(opening);
  const watched = await copyOfLog("watched");
  const restoreOlder = () => {
    copyFileSync(join(service.dir, older, "log.usher"), join(service.dir, "restored"));
    renameSync(join(service.dir, "restored"), join(service.dir, watched, "log.usher"));
  };
  assert.equal(await watch(watched, "kept", async (until) => {
    await until(hasCheckpoint("kept"));
    restoreOlder();
    await until(raisesAlarm);
  }), 1);
  assert.equal(await watch(older, "kept", (until) => until(raisesAlarm)), 1);
});
