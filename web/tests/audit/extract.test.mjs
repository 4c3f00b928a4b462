// Tests extracts, which are copies of one opening's log records for auditors. An extract must contain no secrets, and
// must give the same audit results as the full log.

import assert from "node:assert/strict";
import { createHash, randomUUID } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { before, test } from "node:test";
import {
  DESKTOP,
  MERCHANT_KEY,
  OPERATOR_KEY,
  assertAccessible,
  closeContexts,
  createApiKey,
  goToStep,
  joinAndBook,
  joinQueue,
  newContext,
  openConsole,
  pollOpening,
  runUsher,
  startBrowserAndService,
  tempDir,
  waitForText,
} from "../support/index.mjs";
import { beaconAfter } from "../../console/rules/beacon.js";

const workDir = tempDir();
const [BACKUP_FILE, EXTRACT_FILE] = ["backup.usher", "extract.usher"];
const WITH_REFERENCES = "?include_valid_references=true";
const readFile = (file) => readFileSync(join(workDir, file));
const writeFile = (file, content) => writeFileSync(join(workDir, file), content);

/** Runs an usher command as an external auditor would: without settings, in a directory without keys. */
const runCli = (...args) => runUsher(args, { cwd: workDir });

async function assertSucceeds(...args) {
  const { code, stdout, stderr } = await runCli(...args);
  assert.equal(code, 0, stdout + stderr);
  return stdout;
}

async function assertFails(expectedCode, message, ...args) {
  const { code, stdout, stderr } = await runCli(...args);
  assert.deepEqual([code, stdout], [expectedCode, ""], stderr);
  assert.match(stderr, message);
}

/** Writes an extract of the audited opening, whose showing is still ahead. */
const writeExtract = (...args) =>
  assertSucceeds("audit", "extract", "--opening", auditedOpening, "--include-valid-references", ...args);

const downloadExtract = (opening, { key = OPERATOR_KEY, query = "" } = {}) =>
  fetch(`${service.base}/v1/openings/${opening}/extracts${query}`, {
    method: "POST",
    headers: key ? { authorization: `Bearer ${key}` } : {},
  });

async function fetchReceipt(opening, { ticket, send }) {
  await pollOpening(service, opening, `/tickets/${ticket}`);
  return (await send("POST", `tickets/${ticket}/receipt`)).receipt;
}

// A single partition makes the two openings' records interleave. No beacon relay is configured, so usher never contacts
// the drand randomness service.
const { service, browser } = await startBrowserAndService({ USHER_LOG__PARTITIONS: "1" });
let [auditedOpening, otherOpening, buyer, otherBuyer, doorKey, bookingAsOf] = [];
before(async () => {
  const policy = { enter_within_s: 3_000, stay_for_s: 3_000, hold_for_s: 1_800, max_per_source: 10 };
  [auditedOpening, otherOpening] = [
    await service.schedule({ opensInS: 0, policy }),
    await service.schedule({ opensInS: 0, policy, title: "A private party" }),
  ];
  buyer = await joinAndBook(service, auditedOpening, ["G6"]);
  bookingAsOf = buyer.as_of;
  doorKey = await createApiKey(service, "north-door", "door");
  await joinQueue(service, auditedOpening, { claim: service.frontend.claim("fan@example.com") });
  await service.operate("PATCH", `${auditedOpening}/showings/evening/seats`, { block: ["G8"], reason: "a camera" });
  await service.operate("POST", `${auditedOpening}/close`);
  otherBuyer = await joinAndBook(service, otherOpening, ["G7"]);
  writeFile("receipt.txt", await fetchReceipt(auditedOpening, buyer));
  // The tests compare against a backup, because the live log keeps changing.
  await assertSucceeds("log", "copy", "--from", service.dir, "--to", BACKUP_FILE);
  await writeExtract("--log", BACKUP_FILE, "--to", EXTRACT_FILE);
});

/**
 * Returns the forms in which a secret could leak: raw bytes, hex, a JSON byte array, and both base64 alphabets at each
 * alignment.
 */
function secretEncodings(bytes) {
  const shifted = [0, 1, 2].map((offset) => bytes.subarray(offset, offset + 24));
  const texts = [bytes.toString("hex"), bytes.toString("hex").toUpperCase(), [...bytes].join(",")];
  return [
    bytes,
    ...[...texts, ...shifted.flatMap((part) => [part.toString("base64"), part.toString("base64url")])].map((text) =>
      Buffer.from(text),
    ),
  ];
}

test("extracts from the CLI and the API contain no secret, staff key or record of another opening", async () => {
  const keys = [
    "draw.key",
    "pass.key",
    "receipt.key",
    `subjects/${auditedOpening}.key`,
    `subjects/${otherOpening}.key`,
  ].map((name) => [name, Buffer.from(readFileSync(join(service.dir, name), "utf8").trim(), "base64url")]);
  const forbidden = [
    ...[...keys, ["the door's key hash", createHash("sha256").update(doorKey).digest()]].map(([name, bytes]) => [
      name,
      secretEncodings(bytes),
    ]),
    ...[otherOpening, "A private party", otherBuyer.ticket, "north-door", "KeysChanged", service.base].map((text) => [
      text,
      [Buffer.from(text)],
    ]),
  ];
  const findForbidden = (file) =>
    forbidden.filter(([, variants]) => variants.some((variant) => file.includes(variant))).map(([name]) => name);
  assert.deepEqual(
    findForbidden(readFile(BACKUP_FILE)),
    forbidden.map(([name]) => name),
    "the search must find every forbidden value in a full backup",
  );

  await writeExtract("--log", service.dir, "--to", "live.usher");
  const response = await downloadExtract(auditedOpening, { query: WITH_REFERENCES });
  assert.equal(response.headers.get("content-disposition"), `attachment; filename="${auditedOpening}.usher"`);
  writeFile("downloaded.usher", Buffer.from(await response.arrayBuffer()));
  for (const file of [EXTRACT_FILE, "live.usher", "downloaded.usher"]) {
    assert.deepEqual(findForbidden(readFile(file)), [], file);
    assert.ok(!readFile(file).includes("fan@example.com") && readFile(file).includes(buyer.ticket), file);
    await assertSucceeds("audit", "receipt", "receipt.txt", "--log", file);
  }
});

test("audit reports, explanations and exports are byte-identical for an extract and the full log", async () => {
  await writeExtract("--log", BACKUP_FILE, "--as-of", bookingAsOf, "--to", "early.usher");
  const report = async (log, ...extraArgs) => {
    const json = await assertSucceeds(
      "audit",
      "report",
      "--log",
      log,
      "--opening",
      auditedOpening,
      "--html",
      "report.html",
      "--json",
      "-",
      ...extraArgs,
    );
    return json + readFile("report.html");
  };
  const [fullReport, earlyReport] = [await report(BACKUP_FILE), await report(BACKUP_FILE, "--as-of", bookingAsOf)];
  assert.notEqual(fullReport, earlyReport);
  assert.equal(await report(EXTRACT_FILE), fullReport);
  assert.equal(await report(EXTRACT_FILE, "--as-of", bookingAsOf), earlyReport);
  assert.equal(await report("early.usher"), earlyReport);

  const auditResults = async (log) => {
    const logArgs = ["--log", log, "--opening", auditedOpening];
    await assertSucceeds("export", ...logArgs, "--format", "csv", "--out", `${log}.tables`);
    return {
      check: { ...JSON.parse(await assertSucceeds("audit", "check", ...logArgs, "--json", "-")), log: null },
      why: await assertSucceeds("audit", "why", ...logArgs, "--ticket", buyer.ticket),
      whatIf: await assertSucceeds("audit", "what-if", ...logArgs, "--capacity", "1"),
      tables: readdirSync(join(workDir, `${log}.tables`), { recursive: true })
        .filter((name) => name.endsWith(".csv"))
        .sort()
        .map((name) => readFile(join(`${log}.tables`, name)).toString()),
    };
  };
  assert.deepEqual(await auditResults(EXTRACT_FILE), await auditResults(BACKUP_FILE));
  assert.match(await assertSucceeds("audit", "keys", "--log", EXTRACT_FILE), /only the public receipt keys\n {2}`/);
});

test("a receipt issued later verifies against a complete extract and fails against a shortened one", async () => {
  await service.operate("PUT", `${otherOpening}/message`, { message: "Later than the extract" });
  writeFile("later.txt", await fetchReceipt(auditedOpening, buyer));
  // A timer may have appended the opening's last record, so the end position is read from the log.
  const lastAsOf = JSON.parse(
    await assertSucceeds("audit", "report", "--log", service.dir, "--opening", auditedOpening, "--json", "-"),
  ).as_of;
  for (const [endAsOf, code] of [
    [lastAsOf, 0],
    [bookingAsOf, 1],
  ]) {
    await writeExtract("--log", service.dir, "--as-of", endAsOf, "--to", "ended.usher");
    assert.equal((await runCli("audit", "receipt", "later.txt", "--log", "ended.usher")).code, code, endAsOf);
  }
});

test("every command exits with 3 when the extract is truncated or corrupted", async () => {
  const intactExtract = readFile(EXTRACT_FILE);
  const logArgs = ["--log", "bad.usher", "--opening", auditedOpening];
  for (const length of [0, 9, 16, intactExtract.length >> 1, intactExtract.length - 32, intactExtract.length - 1]) {
    writeFile("bad.usher", intactExtract.subarray(0, length));
    await assertFails(3, /bad\.usher: the file is truncated/, "audit", "check", ...logArgs);
  }
  writeFile("bad.usher", Buffer.from(intactExtract.toString("latin1").replace("a camera", "a friend"), "latin1"));
  for (const command of [
    ["audit", "check", ...logArgs, "--as-of", bookingAsOf],
    ["audit", "report", ...logArgs, "--json", "-"],
    ["audit", "keys", "--log", "bad.usher"],
    ["audit", "receipt", "receipt.txt", "--log", "bad.usher"],
    ["audit", "extract", ...logArgs, "--to", "never.usher"],
    ["export", ...logArgs, "--format", "csv", "--out", "never"],
  ])
    await assertFails(3, /bad\.usher: the extract is damaged/, ...command);
});

test("an extract cannot be used for another opening, be restored as a backup, or overwrite a log", async () => {
  await assertFails(
    2,
    new RegExp(`is an extract of opening \`${auditedOpening}\``),
    "audit",
    "check",
    "--log",
    EXTRACT_FILE,
    "--opening",
    otherOpening,
  );
  await assertFails(
    2,
    /no records of opening `nothing`/,
    "audit",
    "extract",
    "--log",
    BACKUP_FILE,
    "--opening",
    "nothing",
    "--to",
    "never.usher",
  );
  await assertFails(
    2,
    /exists and is not an extract/,
    "audit",
    "extract",
    "--log",
    BACKUP_FILE,
    "--opening",
    auditedOpening,
    "--to",
    BACKUP_FILE,
  );
  await assertFails(
    1,
    /is an extract for auditors/,
    "log",
    "copy",
    "--from",
    EXTRACT_FILE,
    "--to",
    "restored",
    "--up-to-tear",
  );
  await assertFails(1, /is an extract for auditors/, "log", "copy", "--from", BACKUP_FILE, "--to", EXTRACT_FILE);
  assert.deepEqual(
    ["never.usher", "restored"].filter((name) => existsSync(join(workDir, name))),
    [],
  );
  mkdirSync(join(workDir, "data"));
  writeFile("data/log.usher", readFile(EXTRACT_FILE));
  writeFile("serve.toml", '[http]\nlisten = "127.0.0.1:0"\n');
  await assertFails(1, /is an extract for auditors/, "serve", "--config", "serve.toml");
});

test("downloading an extract requires an operator key that covers the opening", async () => {
  const restrictedKey = await createApiKey(service, "of-theirs", "operator", [otherOpening]);
  const readerKey = await createApiKey(service, "reader", "reader");
  for (const [opening, key, status] of [
    [auditedOpening, "", 401],
    [auditedOpening, doorKey, 403],
    [auditedOpening, readerKey, 403],
    [auditedOpening, MERCHANT_KEY, 403],
    [auditedOpening, restrictedKey, 403],
    [otherOpening, restrictedKey, 200],
    ["nothing", OPERATOR_KEY, 404],
  ]) {
    const response = await downloadExtract(opening, { key, query: WITH_REFERENCES });
    await response.arrayBuffer();
    assert.equal(response.status, status, `wrong status for ${opening} with key ${key}`);
  }
});

test("an extract is refused from the first booking until the last showing has ended", async () => {
  const opening = await service.schedule({ opensInS: 0 });
  const command = ["audit", "extract", "--log", service.dir, "--opening", opening, "--to"];
  async function assertMade(file) {
    await assertSucceeds(...command, file);
    const response = await downloadExtract(opening);
    assert.equal(response.status, 200, await response.text());
  }
  await assertMade("unsold.usher");

  const { asOf: beforeBooking } = await joinQueue(service, opening);
  await joinAndBook(service, opening, ["G6"]);
  await assertFails(2, /admit guests until .*--include-valid-references/, ...command, "refused.usher");
  assert.ok(!existsSync(join(workDir, "refused.usher")));
  const refused = await downloadExtract(opening);
  assert.deepEqual([refused.status, (await refused.json()).field], [422, "include_valid_references"]);
  await assertSucceeds(...command, "draw.usher", "--as-of", beforeBooking);

  const hoursAgo = (hours) => new Date(Date.now() - hours * 3_600_000).toISOString();
  await service.operate("PATCH", `${opening}/showings/evening`, { starts_at: hoursAgo(3), ends_at: hoursAgo(1) });
  await assertMade("over.usher");
});

test("the console asks before it saves an extract whose references admit guests", async () => {
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { opening: auditedOpening, screen: "report" });
  await page.click("[name=extract]");
  await waitForText(page, "dialog[open]", "can get in instead of a guest");
  await assertAccessible(page, "report-extract-question");

  const [download] = await Promise.all([page.waitForEvent("download"), page.click("dialog[open] [value=yes]")]);
  await assertSucceeds("audit", "check", "--log", await download.path());
  await closeContexts(context);
});

test("an extract larger than one response chunk downloads completely", async () => {
  const row = (name) => ({
    row_number: name,
    seats: Array.from({ length: 100 }, (_, index) => ({
      seat_guid: `${name}-${index}-${"x".repeat(80)}`,
      category: "All",
    })),
  });
  const rows = Array.from({ length: 30 }, (_, index) => row(`R${index}`));
  const opening = await service.schedule({
    opensInS: 3_000,
    plans: { hall: { name: "Hall", categories: [{ name: "All" }], zones: [{ rows }] } },
  });
  writeFile("large.usher", Buffer.from(await (await downloadExtract(opening)).arrayBuffer()));
  assert.ok(readFile("large.usher").length > 256 * 1_024);
  await assertSucceeds("audit", "check", "--log", "large.usher", "--opening", opening);
});

test("the draw uses the first beacon round that is at least a minute after the opening time", () => {
  const roundAfter = (time) => beaconAfter(Date.parse(time));
  assert.deepEqual(roundAfter("2027-01-15T08:00:00Z"), {
    source: "drand-quicknet",
    round: 35_732_232,
    round_at: "2027-01-15T08:01:00.000Z",
  });
  assert.equal(roundAfter("2027-01-15T08:00:00.001Z").round, 35_732_233);
});

test("the console schedules a draw with a beacon, warns of personal data, and saves an extract", async () => {
  const context = await newContext(browser, { ...DESKTOP, timezoneId: "UTC" });
  const page = await openConsole(context, service, { screen: "new-opening" });
  const [opening, year] = [`beacon-${randomUUID()}`, new Date().getFullYear() + 2];
  await page.fill("[name=en]", "With a beacon");
  await page.fill("[name=id]", opening);
  await goToStep(page, "when");
  await page.fill("[name=opens]", "2020-01-15T08:00");
  await page.fill("[name=closes]", `${year}-01-15T08:01`);
  await page.check("[name=beacon]");
  await waitForText(page, ".steps", "must open in the future");
  await page.fill("[name=opens]", `${year}-01-15T08:00`);
  await waitForText(page, ".steps", "would end before the beacon's draw");
  await page.fill("[name=closes]", `${year}-01-15T12:00`);
  await assertAccessible(page, "new-opening-beacon");
  await goToStep(page, "hall");
  await page.check("[name=room-only]");
  await goToStep(page, "publish");
  await page.click("[name=publish]");
  const { beacon } = await pollOpening(service, opening, "/draw");
  assert.equal(Date.parse(beacon.round_at), Date.parse(`${year}-01-15T08:01:00Z`));
  await page.click("dialog[open] [value=no]");

  await page.click("#screens [data-screen=rules]");
  await waitForText(page, "label:has(#reason)", "Do not enter names");
  await page.click("#screens [data-screen=report]");
  const [download] = await Promise.all([page.waitForEvent("download"), page.click("[name=extract]")]);
  assert.equal(download.suggestedFilename(), `${opening}.usher`);
  assert.equal(
    JSON.parse(await assertSucceeds("audit", "check", "--log", await download.path(), "--json", "-")).openings,
    1,
  );
  await assertAccessible(page, "report-extract");
  await closeContexts(context);
});
