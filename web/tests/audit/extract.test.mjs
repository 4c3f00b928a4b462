// An extract is safe to hand over, and is audited like the log that it came from.

import assert from "node:assert/strict";
import { createHash, randomUUID } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { before, test } from "node:test";
import {
  DESKTOP, KEY, MERCHANT_KEY, books, done, joins, keyOf, known, looksWell, runUsher, says, signedIn,
  startBrowserAndService, tempDir, toStep, visitor,
} from "../support/index.mjs";
import { beaconAfter } from "../../console/rules/beacon.js";

const dir = tempDir();
const [BACKUP, EXTRACT] = ["backup.usher", "extract.usher"];
const read = (file) => readFileSync(join(dir, file));
const write = (file, content) => writeFileSync(join(dir, file), content);

/** Runs a command as an outsider would: without settings, in a directory without keys. */
const usher = (...args) => runUsher(args, { cwd: dir });

async function succeeds(...args) {
  const { code, stdout, stderr } = await usher(...args);
  assert.equal(code, 0, stdout + stderr);
  return stdout;
}

async function fails(expected, message, ...args) {
  const { code, stdout, stderr } = await usher(...args);
  assert.deepEqual([code, stdout], [expected, ""], stderr);
  assert.match(stderr, message);
}

const download = (opening, key = KEY) =>
  fetch(`${service.base}/v1/openings/${opening}/extracts`, { method: "POST", headers: key ? { authorization: `Bearer ${key}` } : {} });

async function receiptOf(opening, { ticket, asks }) {
  await known(service, opening, `/tickets/${ticket}`);
  return (await asks("POST", `tickets/${ticket}/receipt`)).receipt;
}

// One partition, so that the two openings' records interleave. No relay is configured, so drand is never asked.
const { service, browser } = await startBrowserAndService({ USHER_LOG__PARTITIONS: "1" });
let [ours, theirs, buyer, stranger, doorKey, middle] = [];
before(async () => {
  const policy = { enter_within_s: 3_000, stay_for_s: 3_000, hold_for_s: 1_800, max_per_source: 10 };
  [ours, theirs] = [await service.schedule({ opensInS: 0, policy }), await service.schedule({ opensInS: 0, policy, title: "A private party" })];
  buyer = await books(service, ours, ["G6"]);
  middle = buyer.as_of;
  doorKey = await keyOf(service, "north-door", "door");
  await joins(service, ours, { claim: service.frontend.claim("fan@example.com") });
  await service.operate("PATCH", `${ours}/showings/evening/seats`, { block: ["G8"], reason: "a camera" });
  await service.operate("POST", `${ours}/close`);
  stranger = await books(service, theirs, ["G7"]);
  write("receipt.txt", await receiptOf(ours, buyer));
  // A backup stands still, unlike the live log.
  await succeeds("log", "copy", "--from", service.dir, "--to", BACKUP);
  await succeeds("audit", "extract", "--log", BACKUP, "--opening", ours, "--to", EXTRACT);
});

/** A secret as raw bytes, hex, decimal JSON, and both base64 alphabets at each alignment. */
function encodings(bytes) {
  const shifted = [0, 1, 2].map((skip) => bytes.subarray(skip, skip + 24));
  const texts = [bytes.toString("hex"), bytes.toString("hex").toUpperCase(), [...bytes].join(",")];
  return [bytes, ...[...texts, ...shifted.flatMap((part) => [part.toString("base64"), part.toString("base64url")])].map((text) => Buffer.from(text))];
}

test("neither the command's extract nor the download has a secret, a staff key or another opening", async () => {
  const keys = ["draw.key", "pass.key", "receipt.key", `subjects/${ours}.key`, `subjects/${theirs}.key`]
    .map((name) => [name, Buffer.from(readFileSync(join(service.dir, name), "utf8").trim(), "base64url")]);
  const absent = [
    ...[...keys, ["the door's key hash", createHash("sha256").update(doorKey).digest()]].map(([name, bytes]) => [name, encodings(bytes)]),
    ...[theirs, "A private party", stranger.ticket, "north-door", "KeysChanged", service.base].map((text) => [text, [Buffer.from(text)]]),
  ];
  const found = (file) => absent.filter(([, forms]) => forms.some((form) => file.includes(form))).map(([name]) => name);
  assert.deepEqual(found(read(BACKUP)), absent.map(([name]) => name), "the search finds each of them in a backup");

  await succeeds("audit", "extract", "--log", service.dir, "--opening", ours, "--to", "live.usher");
  const response = await download(ours);
  assert.equal(response.headers.get("content-disposition"), `attachment; filename="${ours}.usher"`);
  write("downloaded.usher", Buffer.from(await response.arrayBuffer()));
  for (const file of [EXTRACT, "live.usher", "downloaded.usher"]) {
    assert.deepEqual(found(read(file)), [], file);
    assert.ok(!read(file).includes("fan@example.com") && read(file).includes(buyer.ticket), file);
    await succeeds("audit", "receipt", "receipt.txt", "--log", file);
  }
});

test("reports, explanations and exports of an extract are those of the log, byte for byte", async () => {
  await succeeds("audit", "extract", "--log", BACKUP, "--opening", ours, "--as-of", middle, "--to", "early.usher");
  const report = async (log, ...more) => {
    const figures = await succeeds("audit", "report", "--log", log, "--opening", ours, "--html", "report.html", "--json", "-", ...more);
    return figures + read("report.html");
  };
  const [whole, early] = [await report(BACKUP), await report(BACKUP, "--as-of", middle)];
  assert.notEqual(whole, early);
  assert.equal(await report(EXTRACT), whole);
  assert.equal(await report(EXTRACT, "--as-of", middle), early);
  assert.equal(await report("early.usher"), early);

  const results = async (log) => {
    const of = ["--log", log, "--opening", ours];
    await succeeds("export", ...of, "--format", "csv", "--out", `${log}.tables`);
    return {
      check: { ...JSON.parse(await succeeds("audit", "check", ...of, "--json", "-")), log: null },
      why: await succeeds("audit", "why", ...of, "--ticket", buyer.ticket),
      whatIf: await succeeds("audit", "what-if", ...of, "--capacity", "1"),
      tables: readdirSync(join(dir, `${log}.tables`), { recursive: true }).filter((name) => name.endsWith(".csv")).sort()
        .map((name) => read(join(`${log}.tables`, name)).toString()),
    };
  };
  assert.deepEqual(await results(EXTRACT), await results(BACKUP));
  assert.match(await succeeds("audit", "keys", "--log", EXTRACT), /only the public receipt keys\n {2}`/);
});

test("a later receipt is checked if the extract has all its records, and exposes an extract that stops earlier", async () => {
  await service.operate("PUT", `${theirs}/message`, { message: "Later than the extract" });
  write("later.txt", await receiptOf(ours, buyer));
  // The opening's last record may be a timer's, so the extract's end is taken from the log.
  const last = JSON.parse(await succeeds("audit", "report", "--log", service.dir, "--opening", ours, "--json", "-")).as_of;
  for (const [end, code] of [[last, 0], [middle, 1]]) {
    await succeeds("audit", "extract", "--log", service.dir, "--opening", ours, "--as-of", end, "--to", "ended.usher");
    assert.equal((await usher("audit", "receipt", "later.txt", "--log", "ended.usher")).code, code, end);
  }
});

test("a truncated or damaged extract is an unreadable log for every command", async () => {
  const whole = read(EXTRACT);
  const of = ["--log", "bad.usher", "--opening", ours];
  for (const length of [0, 9, 16, whole.length >> 1, whole.length - 32, whole.length - 1]) {
    write("bad.usher", whole.subarray(0, length));
    await fails(3, /bad\.usher: the file is truncated/, "audit", "check", ...of);
  }
  write("bad.usher", Buffer.from(whole.toString("latin1").replace("a camera", "a friend"), "latin1"));
  for (const command of [
    ["audit", "check", ...of, "--as-of", middle], ["audit", "report", ...of, "--json", "-"], ["audit", "keys", "--log", "bad.usher"],
    ["audit", "receipt", "receipt.txt", "--log", "bad.usher"], ["audit", "extract", ...of, "--to", "never.usher"],
    ["export", ...of, "--format", "csv", "--out", "never"],
  ]) await fails(3, /bad\.usher: the extract is damaged/, ...command);
});

test("an extract says which opening it has, is no backup, and overwrites no log", async () => {
  await fails(2, new RegExp(`is an extract of opening \`${ours}\``), "audit", "check", "--log", EXTRACT, "--opening", theirs);
  await fails(2, /no records of opening `nothing`/, "audit", "extract", "--log", BACKUP, "--opening", "nothing", "--to", "never.usher");
  await fails(2, /exists and is not an extract/, "audit", "extract", "--log", BACKUP, "--opening", ours, "--to", BACKUP);
  await fails(1, /is an extract for auditors/, "log", "copy", "--from", EXTRACT, "--to", "restored", "--up-to-tear");
  await fails(1, /is an extract for auditors/, "log", "copy", "--from", BACKUP, "--to", EXTRACT);
  assert.deepEqual(["never.usher", "restored"].filter((name) => existsSync(join(dir, name))), []);
  mkdirSync(join(dir, "data"));
  write("data/log.usher", read(EXTRACT));
  write("serve.toml", '[http]\nlisten = "127.0.0.1:0"\n');
  await fails(1, /is an extract for auditors/, "serve", "--config", "serve.toml");
});

test("only an operator of the opening downloads an extract", async () => {
  const restricted = await keyOf(service, "of-theirs", "operator", [theirs]);
  const reader = await keyOf(service, "reader", "reader");
  for (const [opening, key, status] of [
    [ours, "", 401], [ours, doorKey, 403], [ours, reader, 403], [ours, MERCHANT_KEY, 403], [ours, restricted, 403],
    [theirs, restricted, 200], ["nothing", KEY, 404],
  ]) {
    const response = await download(opening, key);
    await response.arrayBuffer();
    assert.equal(response.status, status, `${opening} with ${key}`);
  }
});

test("an extract of several chunks arrives whole", async () => {
  const row = (name) => ({ row_number: name, seats: Array.from({ length: 100 }, (_, at) => ({ seat_guid: `${name}-${at}-${"x".repeat(80)}`, category: "All" })) });
  const rows = Array.from({ length: 30 }, (_, at) => row(`R${at}`));
  const opening = await service.schedule({ opensInS: 3_000, plans: { hall: { name: "Hall", categories: [{ name: "All" }], zones: [{ rows }] } } });
  write("large.usher", Buffer.from(await (await download(opening)).arrayBuffer()));
  assert.ok(read("large.usher").length > 256 * 1_024);
  await succeeds("audit", "check", "--log", "large.usher", "--opening", opening);
});

test("the beacon's round is the first one that is a minute after the opening", () => {
  const after = (time) => beaconAfter(Date.parse(time));
  assert.deepEqual(after("2027-01-15T08:00:00Z"), { source: "drand-quicknet", round: 35_732_232, round_at: "2027-01-15T08:01:00.000Z" });
  assert.equal(after("2027-01-15T08:00:00.001Z").round, 35_732_233);
});

test("the console schedules a draw with a beacon, warns of personal data, and saves an extract", async () => {
  const context = await visitor(browser, { ...DESKTOP, timezoneId: "UTC" });
  const page = await signedIn(context, service, { screen: "new-opening" });
  const [opening, year] = [`beacon-${randomUUID()}`, new Date().getFullYear() + 2];
  await page.fill("[name=en]", "With a beacon");
  await page.fill("[name=id]", opening);
  await toStep(page, "when");
  await page.fill("[name=opens]", "2020-01-15T08:00");
  await page.fill("[name=closes]", `${year}-01-15T08:01`);
  await page.check("[name=beacon]");
  await says(page, ".steps", "must open in the future");
  await page.fill("[name=opens]", `${year}-01-15T08:00`);
  await says(page, ".steps", "would end before the beacon's draw");
  await page.fill("[name=closes]", `${year}-01-15T12:00`);
  await looksWell(page, "new-opening-beacon");
  await toStep(page, "hall");
  await page.check("[name=room-only]");
  await toStep(page, "publish");
  await page.click("[name=publish]");
  const { beacon } = await known(service, opening, "/draw");
  assert.equal(Date.parse(beacon.round_at), Date.parse(`${year}-01-15T08:01:00Z`));
  await page.click("dialog[open] [value=no]");

  await page.click("#screens [data-screen=rules]");
  await says(page, "label:has(#reason)", "Enter no names");
  await page.click("#screens [data-screen=report]");
  const [saved] = await Promise.all([page.waitForEvent("download"), page.click("[name=extract]")]);
  assert.equal(saved.suggestedFilename(), `${opening}.usher`);
  assert.equal(JSON.parse(await succeeds("audit", "check", "--log", await saved.path(), "--json", "-")).openings, 1);
  await looksWell(page, "report-extract");
  await done(context);
});
