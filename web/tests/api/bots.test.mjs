// @ts-check
// Tests the anti-bot rules through the API, and the bot that `usher rehearse` simulates. No browser is used.

import assert from "node:assert/strict";
import { generateKeyPairSync, randomUUID, sign } from "node:crypto";
import { once } from "node:events";
import { readFileSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { describe, test } from "node:test";
import {
  OPERATOR_KEY,
  Service,
  TIMEOUT_MS,
  enterAndHold,
  forward,
  inSeconds,
  joinFrom,
  listen,
  pollOpening,
  runUsher,
  serviceAt,
  startUsher,
  tempDir,
  waitForState,
  waitUntil,
} from "../support/index.mjs";

/** @typedef {import("node:test").TestContext} Context */

const LONG_TIMEOUT = { timeout: 5 * TIMEOUT_MS };
const SHOP_KEYS = generateKeyPairSync("ed25519");
const [HOUSEHOLD_PREFIX, NEIGHBOUR_PREFIX, SCHOOL_PREFIX, BOT_ADDRESS] = [
  "2001:db8:aaaa:1:",
  "2001:db8:aaaa:2:",
  "198.51.100.",
  "203.0.113.77",
];
/** Exceeds the limit of 4,096 queue tickets that one removal event can list. */
const BOT_TICKETS = 4_100;

/** Starts `usher serve` and waits until it is ready. @param {Context} t @param {Record<string, string>} env */
async function startReadyUsher(t, env) {
  const usher = await startUsher(env);
  t.after(() => usher.stop());
  await usher.waitUntil("usher is ready", async () => (await fetch(`${usher.base}/health/ready`)).ok);
  return usher;
}

/** @param {string} sub @param {string[]} groups */
function signClaim(sub, groups = []) {
  const encodeSegment = (/** @type {object} */ value) => Buffer.from(JSON.stringify(value)).toString("base64url");
  const exp = Math.floor(Date.now() / 1_000) + 3_600;
  const signingInput = `${encodeSegment({ alg: "EdDSA", kid: "a" })}.${encodeSegment({ iss: "shop", aud: "usher", sub, exp, groups })}`;
  return `${signingInput}.${sign(null, Buffer.from(signingInput), SHOP_KEYS.privateKey).toString("base64url")}`;
}

/** Joins the lobby from a household, a school and a bot. Returns the bot's source and its first visitor.
 * @param {Service} service @param {string} opening */
async function fillLobby(service, opening) {
  const outcomes = [];
  for (const address of [
    `${HOUSEHOLD_PREFIX}:1`,
    `${HOUSEHOLD_PREFIX}ffff::2`,
    `${NEIGHBOUR_PREFIX}:1`,
    `${SCHOOL_PREFIX}9`,
    `${SCHOOL_PREFIX}9`,
    `${SCHOOL_PREFIX}9`,
  ]) {
    outcomes.push((await joinFrom(service, opening, address)).outcome);
  }
  assert.deepEqual(outcomes, Array(6).fill("joined"));
  const { outcome, body } = await joinFrom(service, opening, `${HOUSEHOLD_PREFIX}:3`);
  assert.deepEqual(
    [outcome, body.max_tickets, body.retry_at],
    ["source-limit", 2, (await pollOpening(service, opening)).opens_at],
  );
  assert.equal((await joinFrom(service, opening, `${HOUSEHOLD_PREFIX}:3`, signClaim("sister"))).outcome, "joined");

  const firstBot = await joinFrom(service, opening, BOT_ADDRESS);
  await joinFrom(service, opening, `::ffff:${BOT_ADDRESS}`);
  assert.equal((await joinFrom(service, opening, BOT_ADDRESS)).outcome, "source-limit");
  const { tickets, sources } = await service.operate("POST", `${opening}/source-reports`);
  assert.equal(tickets, 9);
  assert.deepEqual(
    sources.map((/** @type {any} */ entry) => [entry.tickets, entry.signed_in]),
    [
      [2, 1],
      [2, 0],
      [1, 0],
    ],
  );

  const { source } = sources[1];
  await service.operate("PUT", `${opening}/sources/${source}`, { rule: "exempt" });
  let remaining = BOT_TICKETS - 2;
  await Promise.all(
    Array.from({ length: 64 }, async () => {
      while (remaining-- > 0) assert.equal((await joinFrom(service, opening, BOT_ADDRESS)).outcome, "joined");
    }),
  );
  return { source, firstBot };
}

/** Sells all seats in a presale, starts the general sale, and returns the booking and a fan on the waitlist.
 * @param {Service} service @param {string} opening */
async function sellOut(service, opening) {
  assert.equal((await joinFrom(service, opening, `${NEIGHBOUR_PREFIX}:1`)).outcome, "claim-needed");
  const { outcome, body } = await joinFrom(service, opening, `${NEIGHBOUR_PREFIX}:1`, signClaim("guest", ["other"]));
  assert.equal(outcome, "not-in-group");
  assert.ok(Date.parse(body.retry_at) > Date.now(), "retry_at must be the start of the next phase");
  await service.openNow(opening);
  const member = await joinFrom(service, opening, `${HOUSEHOLD_PREFIX}:1`, signClaim("member", ["other", "club"]));
  const hold = await enterAndHold(service, opening, member, { showing: "evening", seats: ["G6", "G7", "G8"] });
  const booking = randomUUID();
  await member.send("PUT", `bookings/${booking}`, { hold, payment_reference: "none" });

  // The server rejects a phase whose start has already passed, so on a slow machine retry with a later start.
  const assertStartHasPassed = (/** @type {Error} */ error) => assert.match(error.message, /must be in the future/);
  for (let leadS = 0.25; ; leadS *= 2) {
    const phases = [{ starts_at: inSeconds(leadS), join: "anyone" }];
    if (await service.operate("PATCH", `${opening}/policy`, { phases }).catch(assertStartHasPassed)) break;
  }
  await pollOpening(service, opening, "", ({ rules }) => !rules.next_phase_at);
  const fan = await joinFrom(service, opening, `${NEIGHBOUR_PREFIX}:1`);
  // On a slow machine the fan may be marked away. The refused request counts as a heartbeat, so a retry succeeds.
  const assertNotWaiting = (/** @type {Error} */ error) => assert.match(error.message, /not-waiting/);
  await waitUntil("the fan is on the waitlist", () =>
    fan.send("PUT", `tickets/${fan.ticket}/waitlist`).catch(assertNotWaiting),
  );
  return { booking, fan };
}

test("source limits, phases and the waitlist survive a restart, and no IP is stored", LONG_TIMEOUT, async (t) => {
  const dir = tempDir();
  const [dataDir, jwks, shopEvents] = [join(dir, "data"), join(dir, "shop.json"), new EventTarget()];
  writeFileSync(
    jwks,
    JSON.stringify({ keys: [{ ...SHOP_KEYS.publicKey.export({ format: "jwk" }), alg: "EdDSA", kid: "a" }] }),
  );
  const receiver = await listen(async (request, response) => {
    shopEvents.dispatchEvent(new CustomEvent("webhook", { detail: await json(request) }));
    response.end();
  });
  t.after(receiver.close);
  const secret = `whsec_${btoa("a secret of the shop, long enough")}`;
  const env = {
    USHER_DATA__DIR: dataDir,
    USHER_CLAIMS__ISSUERS: `[{issuer = "shop", audience = "usher", jwks = "${jwks}"}]`,
    USHER_LIMITS__EXEMPT_NETWORKS: `["${SCHOOL_PREFIX}0/24"]`,
    USHER_WEBHOOKS__RECEIVERS: `[{name = "shop", url = "${receiver.base}", secrets = ["${secret}"], types = ["visitor.admitted"]}]`,
  };
  const webhook = once(shopEvents, "webhook");
  const firstRun = await startReadyUsher(t, env);
  const service = serviceAt(firstRun.base);
  const lobbyOpening = await service.schedule({
    opensInS: 1_800,
    policy: { max_per_source: 2, max_per_source_after_draw: 3 },
  });
  const saleOpening = await service.schedule({
    opensInS: 1_800,
    policy: {
      join: "claim",
      groups: ["club"],
      phases: [{ starts_at: inSeconds(3_000), join: "anyone" }],
      max_per_source: 2,
      only_while_seats_last: true,
      return_within_s: 1,
      waitlist_enter_within_s: 7_200,
      enter_within_s: 3_600,
    },
  });
  const { booking, fan } = await sellOut(service, saleOpening);
  const { source, firstBot } = await fillLobby(service, lobbyOpening);

  await firstRun.stop();
  const secondRun = await startReadyUsher(t, env);
  service.base = secondRun.base;

  assert.equal((await joinFrom(service, lobbyOpening, `${HOUSEHOLD_PREFIX}:4`)).outcome, "source-limit");
  const removalPath = `${lobbyOpening}/sources/${source}/tickets?block=true`;
  await assert.rejects(service.operate("DELETE", removalPath), /422.*reason/);
  const reason = "4,100 joins in a minute & 매크로";
  const removed = await service.operate("DELETE", `${removalPath}&${new URLSearchParams({ reason })}`);
  assert.deepEqual([removed.tickets, removed.removed, removed.rule], [0, BOT_TICKETS, "blocked"]);
  assert.equal((await joinFrom(service, lobbyOpening, BOT_ADDRESS)).outcome, "source-blocked");
  assert.equal((await service.operate("POST", `${lobbyOpening}/source-reports`)).tickets, 7);
  await waitForState(service, lobbyOpening, `/tickets/${firstBot.ticket}`, "spent");
  const { events } = await pollOpening(
    service,
    lobbyOpening,
    `/tickets/${firstBot.ticket}/history`,
    (history) => history.events.at(-1).reason,
  );
  assert.deepEqual([events.at(-1).event, events.at(-1).reason], ["TicketsRemoved", reason]);
  await service.openNow(lobbyOpening);
  assert.equal(
    (await joinFrom(service, lobbyOpening, `${HOUSEHOLD_PREFIX}:4`)).body.number,
    8,
    "removed tickets must not take a number in the draw",
  );
  assert.equal((await joinFrom(service, lobbyOpening, `${HOUSEHOLD_PREFIX}:5`)).outcome, "source-limit");

  await service.operate("DELETE", `${saleOpening}/bookings/${booking}`);
  const [{ detail: message }] = await webhook;
  assert.deepEqual([message.type, message.data.ticket], ["visitor.admitted", fan.ticket]);
  assert.equal(Date.parse(message.data.enter_by) - Date.parse(message.time), 7_200_000);
  await fan.send("PUT", `tickets/${fan.ticket}/entry`);
  await fan.send("PUT", `holds/${randomUUID()}`, { showing: "evening", seats: ["G7"] });

  await secondRun.stop();
  const log = firstRun.stderr + secondRun.stderr;
  const files = readdirSync(dataDir, { recursive: true, encoding: "utf8" }).map((name) => join(dataDir, name));
  const stored = Buffer.concat(files.filter((file) => statSync(file).isFile()).map((file) => readFileSync(file)));
  for (const text of [source, "on sale again after a random delay"])
    assert.ok(stored.includes(text), `${text} is not stored`);
  for (const address of ["2001:db8", SCHOOL_PREFIX, BOT_ADDRESS])
    assert.ok(!stored.includes(address) && !log.includes(address), address);
  assert.ok(!stored.includes(Buffer.from("20010db8aaaa0001", "hex")));
  const { code, stdout, stderr } = await runUsher(["audit", "check", "--log", dataDir]);
  assert.equal(code, 0, stdout + stderr);
  assert.match(stdout, /Every rule held/);
});

/** Flags for simulated visitors who act promptly, so that the rehearsal never waits for a deadline. */
const FAST_VISITOR_FLAGS = [
  "--over=4",
  "--visit=1",
  "--no-show=0",
  "--no-pay=0",
  "--pay-late=0",
  "--away=0",
  "--leave=0",
  "--cut=0",
];

/** Runs `usher rehearse`, and returns its exit code and JSON report.
 * @param {Context} t @param {string[]} flags */
async function rehearse(t, flags) {
  const env = { USHER_AUTH__OPERATOR_KEY: OPERATOR_KEY, USHER_LOG__PARTITIONS: "1" };
  const args = ["rehearse", "--json=-", ...FAST_VISITOR_FLAGS, ...flags];
  const { code, stdout, stderr } = await runUsher(args, { env, signal: t.signal });
  assert.ok(stdout, stderr);
  return { code, ...JSON.parse(stdout) };
}

describe("usher rehearse", { concurrency: true }, () => {
  test("rehearsing a presale caps a bot at the source limit and lets all fans join", LONG_TIMEOUT, async (t) => {
    const seats = Array.from({ length: 8 }, (_, index) => ({ seat_guid: `A${index}`, category: "All" }));
    const draftFile = join(tempDir(), "draft.json");
    writeFileSync(
      draftFile,
      JSON.stringify({
        title: "Presale",
        policy: {
          max_seats: 1,
          max_per_source: 2,
          max_per_source_after_draw: 3,
          only_while_seats_last: true,
          return_within_s: 600,
          waitlist_enter_within_s: 1_800,
          rejoin: true,
          join: "claim",
          groups: ["club"],
          phases: [{ starts_at: "2020-01-01T00:00:00Z", join: "anyone", max_seats: 4 }],
        },
        plans: { hall: { name: "Hall", categories: [{ name: "All" }], zones: [{ rows: [{ seats }] }] } },
        showings: [{ showing: "evening", title: "Evening", starts_at: inSeconds(86_400), plan: "hall" }],
      }),
    );
    // With one connection, all of the bot's joins are processed before any of its queue tickets can expire.
    const report = await rehearse(t, [
      `--draft=${draftFile}`,
      "--visitors=20",
      "--signed-in=8",
      "--script=30",
      "--connections=1",
    ]);
    const { fans, script, "signed-in-fans": signedIn } = report.shares.groups;
    assert.deepEqual(
      [report.code, report.unfinished, report.rehearsed.notes.length],
      [0, 0, 2],
      JSON.stringify(report.verdict),
    );
    assert.deepEqual([fans.tickets, signedIn.tickets, script.tried], [12, 8, 30]);
    assert.ok(script.in_draw <= 2 && script.tickets >= 2, JSON.stringify(script));
    assert.ok(report.requests.refusals.find((/** @type {any} */ { reason }) => reason === "source-limit").count >= 27);
    assert.equal(fans.seats_booked + signedIn.seats_booked + script.seats_booked, report.verdict.totals.booked);
  });

  test(
    "a rehearsal disables the source limit, and says so, only if a proxy hides client addresses",
    LONG_TIMEOUT,
    async (t) => {
      const service = await Service.start();
      t.after(() => service.stop());
      const proxy = await listen(({ url, headers }, response) => {
        forward(response, service.base + url, { headers: { ...headers, "x-forwarded-for": BOT_ADDRESS } });
      });
      t.after(proxy.close);
      const [direct, proxied] = await Promise.all(
        [service.base, proxy.base].map((url, index) =>
          rehearse(t, [
            `--url=${url}`,
            `--opening=rehearsal-${index}`,
            "--visitors=5",
            "--listen=0",
            "--max-per-source=1",
          ]),
        ),
      );
      assert.deepEqual([direct.rehearsed.max_per_source, direct.rehearsed.notes], [1, []]);
      assert.equal(proxied.rehearsed.max_per_source, null);
      assert.match(proxied.rehearsed.notes[0], /`max_per_source` was turned off/);
      for (const { ends } of [direct, proxied]) assert.equal(ends["turned-away"], undefined);
    },
  );
});
