// @ts-check
// The table of sign-in transitions in docs/integrate/members.md as a model, against which the page and the SDK are run.

import assert from "node:assert/strict";
import { generateKeyPairSync, sign } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { eventually, seededRandom, tempDir, twoHalls, waitForState } from "../support/index.mjs";

/**
 * @typedef {["signIn" | "refused" | "signOut" | "book" | "reload", number, string?]} Step An action, the index of its
 *   opening, and an identity such as `cinema/ann`.
 *
 * @typedef {object} Device
 * @property {(opening: string, claim: string, isValid: boolean) => Promise<unknown>} signIn
 * @property {(opening: string) => unknown} signOut
 * @property {(opening: string) => unknown} reload
 * @property {(opening: string, identity: string | null) => Promise<string>} book Resolves to the booking's id.
 * @property {(opening: string, identity: string | null) => Promise<string[]>} bookings Checks who is signed in, and
 *   resolves to the ids of the bookings that they see.
 */

const keys = generateKeyPairSync("ed25519");
const jwks = join(tempDir(), "issuers.json");
writeFileSync(jwks, JSON.stringify({ keys: [keys.publicKey.export({ format: "jwk" })] }));

export const TWO_ISSUERS = {
  USHER_CLAIMS__ISSUERS: `[${["cinema", "club"].map((name) => `{issuer = "${name}", audience = "usher", jwks = "${jwks}"}`)}]`,
  USHER_CLAIMS__MEMBER_TICKETS: "true",
};

/** @param {string} identity */
export function claimOf(identity, expiresInS = 600) {
  const [iss, sub] = identity.split("/");
  const payload = { iss, sub, aud: "usher", exp: Math.floor(Date.now() / 1_000) + expiresInS };
  const signed = [{ alg: "EdDSA" }, payload]
    .map((part) => Buffer.from(JSON.stringify(part)).toString("base64url"))
    .join(".");
  return `${signed}.${sign(null, Buffer.from(signed), keys.privateKey).toString("base64url")}`;
}

/** An opening in which members and guests can book again and again. @param {any} service @returns {Promise<string>} */
export async function openWeek(service) {
  const halls = twoHalls();
  const policy = { rejoin: true, max_seats: 24, cancel_until_s: 0 };
  const opening = await service.schedule({
    opensInS: 0,
    policy,
    halls: { ...halls, showings: halls.showings.slice(0, 1) },
  });
  await waitForState(service, opening, "", "open");
  return opening;
}

/** @param {number} seed @param {number} length @returns {Step[]} */
export function randomSteps(seed, length) {
  const { pick, below } = seededRandom(seed);
  /** @type {Step[0][]} */
  const actions = ["signIn", "signIn", "signIn", "book", "book", "book", "refused", "signOut", "reload"];
  return Array.from({ length }, () => [
    pick(actions),
    below(2),
    pick(["cinema/ann", "cinema/ben", "club/ann", "club/cy"]),
  ]);
}

const issuerOf = (/** @type {string} */ identity) => identity.split("/")[0];

class SignIns {
  /** @type {string | null} */
  #browser = null;
  /** @type {Map<string, string>} */
  #exceptions = new Map();
  /** The member of the issuer that does not cover the browser. @type {string | null} */
  #second = null;

  /** @param {string} opening */
  in(opening) {
    return this.#exceptions.get(opening) ?? this.#browser;
  }

  /** @param {string} opening @param {string} identity */
  accept(opening, identity) {
    const replacesSecond = this.#second && this.#second !== identity;
    if (identity === this.#browser) {
      this.#exceptions.delete(opening);
    } else if (!this.#browser || issuerOf(identity) === issuerOf(this.#browser) || replacesSecond) {
      this.#browser = identity;
      this.#second = null;
      this.#exceptions.clear();
    } else {
      this.#second = identity;
      this.#exceptions.set(opening, identity);
    }
  }
}

/**
 * Takes the steps, and checks after each that every opening shows exactly its member's bookings and the guests'.
 * @param {Device} device @param {string[]} openings @param {Step[]} steps
 */
export async function checkAgainstModel(device, openings, steps) {
  let signIns = new SignIns();
  /** @type {{opening: string, owner: string | null, id: string}[]} */
  const bookings = [];

  for (const [index, [action, at, identity = ""]] of steps.entries()) {
    const opening = openings[at];
    const owner = signIns.in(opening);
    if (action === "book") bookings.push({ opening, owner, id: await device.book(opening, owner) });
    else if (action === "refused") await device.signIn(opening, claimOf(identity, -300), false);
    else if (action === "signIn") await device.signIn(opening, claimOf(identity), true);
    else await device[action](opening);

    if (action === "signIn") signIns.accept(opening, identity);
    if (action === "signOut") signIns = new SignIns();

    for (const each of openings) {
      const member = signIns.in(each);
      const expected = bookings.filter((booking) => booking.opening === each && [null, member].includes(booking.owner));
      const history = `after ${steps.slice(0, index + 1).join("; ")}`;
      await eventually(async () =>
        assert.deepEqual((await device.bookings(each, member)).sort(), expected.map(({ id }) => id).sort(), history),
      );
    }
  }
  return bookings;
}
