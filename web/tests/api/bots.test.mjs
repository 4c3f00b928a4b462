// @ts-check
// The rules against scripts over the API, and the script that `usher rehearse` simulates. No browser.

import assert from "node:assert/strict";
import { generateKeyPairSync, randomUUID, sign } from "node:crypto";
import { once } from "node:events";
import { readFileSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { describe, test } from "node:test";
import {
  KEY, PATIENCE_MS, Service, enterAndHold, forward, inSeconds, joinFrom, known, listen, runUsher, serviceAt, startUsher,
  tempDir, waitForState, waitUntil,
} from "../support/index.mjs";

/** @typedef {import("node:test").TestContext} Context */

const LONG = { timeout: 5 * PATIENCE_MS };
const SHOP = generateKeyPairSync("ed25519");
const [HOUSEHOLD, NEIGHBOUR, SCHOOL, SCRIPT] = ["2001:db8:aaaa:1:", "2001:db8:aaaa:2:", "198.51.100.", "203.0.113.77"];
/** More than the 4,096 that one event can list. */
const SCRIPT_TICKETS = 4_100;

/** Starts `usher serve` and waits until it is ready. @param {Context} t @param {Record<string, string>} env */
async function startReady(t, env) {
  const usher = await startUsher(env);
  t.after(() => usher.stop());
  await usher.waitUntil("it is ready", async () => (await fetch(`${usher.base}/health/ready`)).ok);
  return usher;
}

/** @param {string} sub @param {string[]} groups */
function claim(sub, groups = []) {
  const part = (/** @type {object} */ value) => Buffer.from(JSON.stringify(value)).toString("base64url");
  const exp = Math.floor(Date.now() / 1_000) + 3_600;
  const signed = `${part({ alg: "EdDSA", kid: "a" })}.${part({ iss: "shop", aud: "usher", sub, exp, groups })}`;
  return `${signed}.${sign(null, Buffer.from(signed), SHOP.privateKey).toString("base64url")}`;
}

/** Fills a lobby from a household, a school and a script, and returns the script's source and first ticket.
 * @param {Service} service @param {string} opening */
async function fillLobby(service, opening) {
  const outcomes = [];
  for (const from of [`${HOUSEHOLD}:1`, `${HOUSEHOLD}ffff::2`, `${NEIGHBOUR}:1`, `${SCHOOL}9`, `${SCHOOL}9`, `${SCHOOL}9`]) {
    outcomes.push((await joinFrom(service, opening, from)).outcome);
  }
  assert.deepEqual(outcomes, Array(6).fill("joined"));
  const { outcome, body } = await joinFrom(service, opening, `${HOUSEHOLD}:3`);
  assert.deepEqual([outcome, body.max_tickets, body.retry_at], ["source-limit", 2, (await known(service, opening)).opens_at]);
  assert.equal((await joinFrom(service, opening, `${HOUSEHOLD}:3`, claim("sister"))).outcome, "joined");

  const first = await joinFrom(service, opening, SCRIPT);
  await joinFrom(service, opening, `::ffff:${SCRIPT}`);
  assert.equal((await joinFrom(service, opening, SCRIPT)).outcome, "source-limit");
  const { tickets, sources } = await service.operate("POST", `${opening}/source-reports`);
  assert.equal(tickets, 9);
  assert.deepEqual(sources.map((/** @type {any} */ one) => [one.tickets, one.signed_in]), [[2, 1], [2, 0], [1, 0]]);

  const { source } = sources[1];
  await service.operate("PUT", `${opening}/sources/${source}`, { rule: "exempt" });
  let left = SCRIPT_TICKETS - 2;
  await Promise.all(Array.from({ length: 64 }, async () => {
    while (left-- > 0) assert.equal((await joinFrom(service, opening, SCRIPT)).outcome, "joined");
  }));
  return { source, first };
}

/** Sells a presale out, starts the general sale, and returns the booking and a fan on the waitlist.
 * @param {Service} service @param {string} opening */
async function sellOut(service, opening) {
  assert.equal((await joinFrom(service, opening, `${NEIGHBOUR}:1`)).outcome, "claim-needed");
  const { outcome, body } = await joinFrom(service, opening, `${NEIGHBOUR}:1`, claim("guest", ["other"]));
  assert.equal(outcome, "not-in-group");
  assert.ok(Date.parse(body.retry_at) > Date.now(), "it names the next phase");
  await service.openNow(opening);
  const member = await joinFrom(service, opening, `${HOUSEHOLD}:1`, claim("member", ["other", "club"]));
  const hold = await enterAndHold(service, opening, member, { showing: "evening", seats: ["G6", "G7", "G8"] });
  const booking = randomUUID();
  await member.asks("PUT", `bookings/${booking}`, { hold, payment_reference: "none" });

  // A phase must start in the future, and how far that is depends on the machine.
  const tooLate = (/** @type {Error} */ error) => assert.match(error.message, /must be in the future/);
  for (let lead = 0.25; ; lead *= 2) {
    const phases = [{ starts_at: inSeconds(lead), join: "anyone" }];
    if (await service.operate("PATCH", `${opening}/policy`, { phases }).catch(tooLate)) break;
  }
  await known(service, opening, "", ({ rules }) => !rules.next_phase_at);
  const fan = await joinFrom(service, opening, `${NEIGHBOUR}:1`);
  // On a slow machine the fan may be away by now. The request counts as a heartbeat, which brings them back.
  const isAway = (/** @type {Error} */ error) => assert.match(error.message, /not-waiting/);
  await waitUntil("the fan is on the waitlist", () => fan.asks("PUT", `tickets/${fan.ticket}/waitlist`).catch(isAway));
  return { booking, fan };
}

test("limits, removals, phases and the waitlist hold across a restart, and no address is stored", LONG, async (t) => {
  const dir = tempDir();
  const [data, jwks, shop] = [join(dir, "data"), join(dir, "shop.json"), new EventTarget()];
  writeFileSync(jwks, JSON.stringify({ keys: [{ ...SHOP.publicKey.export({ format: "jwk" }), alg: "EdDSA", kid: "a" }] }));
  const receiver = await listen(async (asked, answer) => {
    shop.dispatchEvent(new CustomEvent("webhook", { detail: await json(asked) }));
    answer.end();
  });
  t.after(receiver.close);
  const secret = `whsec_${btoa("a secret of the shop, long enough")}`;
  const env = {
    USHER_DATA__DIR: data,
    USHER_CLAIMS__ISSUERS: `[{issuer = "shop", audience = "usher", jwks = "${jwks}"}]`,
    USHER_LIMITS__EXEMPT_NETWORKS: `["${SCHOOL}0/24"]`,
    USHER_WEBHOOKS__RECEIVERS: `[{name = "shop", url = "${receiver.base}", secrets = ["${secret}"], types = ["visitor.admitted"]}]`,
  };
  const webhook = once(shop, "webhook");
  const firstRun = await startReady(t, env);
  const service = serviceAt(firstRun.base);
  const lobby = await service.schedule({ opensInS: 1_800, policy: { max_per_source: 2, max_per_source_after_draw: 3 } });
  const sale = await service.schedule({ opensInS: 1_800, policy: {
    join: "claim", groups: ["club"], phases: [{ starts_at: inSeconds(3_000), join: "anyone" }], max_per_source: 2,
    only_while_seats_last: true, return_within_s: 1, waitlist_enter_within_s: 7_200, enter_within_s: 3_600,
  } });
  const { booking, fan } = await sellOut(service, sale);
  const { source, first } = await fillLobby(service, lobby);

  await firstRun.stop();
  const secondRun = await startReady(t, env);
  service.base = secondRun.base;

  assert.equal((await joinFrom(service, lobby, `${HOUSEHOLD}:4`)).outcome, "source-limit");
  const removal = `${lobby}/sources/${source}/tickets?block=true`;
  await assert.rejects(service.operate("DELETE", removal), /422.*reason/);
  const reason = "4,100 joins in a minute & 매크로";
  const removed = await service.operate("DELETE", `${removal}&${new URLSearchParams({ reason })}`);
  assert.deepEqual([removed.tickets, removed.removed, removed.rule], [0, SCRIPT_TICKETS, "blocked"]);
  assert.equal((await joinFrom(service, lobby, SCRIPT)).outcome, "source-blocked");
  assert.equal((await service.operate("POST", `${lobby}/source-reports`)).tickets, 7);
  await waitForState(service, lobby, `/tickets/${first.ticket}`, "spent");
  const { events } = await known(service, lobby, `/tickets/${first.ticket}/history`, (history) => history.events.at(-1).reason);
  assert.deepEqual([events.at(-1).event, events.at(-1).reason], ["TicketsRemoved", reason]);
  await service.openNow(lobby);
  assert.equal((await joinFrom(service, lobby, `${HOUSEHOLD}:4`)).body.number, 8, "behind a draw without the script");
  assert.equal((await joinFrom(service, lobby, `${HOUSEHOLD}:5`)).outcome, "source-limit");

  await service.operate("DELETE", `${sale}/bookings/${booking}`);
  const [{ detail: message }] = await webhook;
  assert.deepEqual([message.type, message.data.ticket], ["visitor.admitted", fan.ticket]);
  assert.equal(Date.parse(message.data.enter_by) - Date.parse(message.time), 7_200_000);
  await fan.asks("PUT", `tickets/${fan.ticket}/entry`);
  await fan.asks("PUT", `holds/${randomUUID()}`, { showing: "evening", seats: ["G7"] });

  await secondRun.stop();
  const log = firstRun.stderr + secondRun.stderr;
  const files = readdirSync(data, { recursive: true, encoding: "utf8" }).map((name) => join(data, name));
  const stored = Buffer.concat(files.filter((file) => statSync(file).isFile()).map((file) => readFileSync(file)));
  for (const text of [source, "on sale again after a random delay"]) assert.ok(stored.includes(text), `${text} is not stored`);
  for (const address of ["2001:db8", SCHOOL, SCRIPT]) assert.ok(!stored.includes(address) && !log.includes(address), address);
  assert.ok(!stored.includes(Buffer.from("20010db8aaaa0001", "hex")));
  const { code, stdout, stderr } = await runUsher(["audit", "check", "--log", data]);
  assert.equal(code, 0, stdout + stderr);
  assert.match(stdout, /Every rule held/);
});

/** Visitors who never make a rehearsal wait for a deadline. */
const PROMPT = ["--over=4", "--visit=1", "--no-show=0", "--no-pay=0", "--pay-late=0", "--away=0", "--leave=0", "--cut=0"];

/** Rehearses, and returns the exit code and the report.
 * @param {Context} t @param {string[]} flags */
async function rehearse(t, flags) {
  const env = { USHER_AUTH__OPERATOR_KEY: KEY, USHER_LOG__PARTITIONS: "1" };
  const args = ["rehearse", "--json=-", ...PROMPT, ...flags];
  const { code, stdout, stderr } = await runUsher(args, { env, signal: t.signal });
  assert.ok(stdout, stderr);
  return { code, ...JSON.parse(stdout) };
}

describe("usher rehearse", { concurrency: true }, () => {
  test("holds a script to the limit, and fans lose nothing, in a draft with a presale and delayed returns", LONG, async (t) => {
    const seats = Array.from({ length: 8 }, (_, at) => ({ seat_guid: `A${at}`, category: "All" }));
    const draft = join(tempDir(), "draft.json");
    writeFileSync(draft, JSON.stringify({
      title: "Presale",
      policy: {
        max_seats: 1, max_per_source: 2, max_per_source_after_draw: 3, only_while_seats_last: true, return_within_s: 600,
        waitlist_enter_within_s: 1_800, rejoin: true,
        join: "claim", groups: ["club"], phases: [{ starts_at: "2020-01-01T00:00:00Z", join: "anyone", max_seats: 4 }],
      },
      plans: { hall: { name: "Hall", categories: [{ name: "All" }], zones: [{ rows: [{ seats }] }] } },
      showings: [{ showing: "evening", title: "Evening", starts_at: inSeconds(86_400), plan: "hall" }],
    }));
    // On one connection, all of the script's joins are decided before any of its tickets can end.
    const report = await rehearse(t, [`--draft=${draft}`, "--visitors=20", "--signed-in=8", "--script=30", "--connections=1"]);
    const { fans, script, "signed-in-fans": signedIn } = report.shares.groups;
    assert.deepEqual([report.code, report.unfinished, report.rehearsed.notes.length], [0, 0, 2], JSON.stringify(report.verdict));
    assert.deepEqual([fans.tickets, signedIn.tickets, script.tried], [12, 8, 30]);
    assert.ok(script.in_draw <= 2 && script.tickets >= 2, JSON.stringify(script));
    assert.ok(report.requests.refusals.find((/** @type {any} */ { reason }) => reason === "source-limit").count >= 27);
    assert.equal(fans.seats_booked + signedIn.seats_booked + script.seats_booked, report.verdict.totals.booked);
  });

  test("keeps the limit where a deployment takes its addresses, and otherwise says that it is off", LONG, async (t) => {
    const service = await Service.start();
    t.after(() => service.stop());
    const proxy = await listen(({ url, headers }, response) => {
      forward(response, service.base + url, { headers: { ...headers, "x-forwarded-for": SCRIPT } });
    });
    t.after(proxy.close);
    const [direct, proxied] = await Promise.all([service.base, proxy.base].map((url, at) =>
      rehearse(t, [`--url=${url}`, `--opening=rehearsal-${at}`, "--visitors=5", "--listen=0", "--max-per-source=1"])));
    assert.deepEqual([direct.rehearsed.max_per_source, direct.rehearsed.notes], [1, []]);
    assert.equal(proxied.rehearsed.max_per_source, null);
    assert.match(proxied.rehearsed.notes[0], /`max_per_source` was turned off/);
    for (const { ends } of [direct, proxied]) assert.equal(ends["turned-away"], undefined);
  });
});
