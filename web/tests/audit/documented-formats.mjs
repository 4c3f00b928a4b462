// @ts-check
// Verifies receipts and checkpoints as docs/reference/log.md describes them, without any code of usher.

import assert from "node:assert/strict";
import { createHash, createPublicKey, verify } from "node:crypto";

/** @typedef {{opening: string, partition: number, position: number, seq: number, chain: string}} Head */

/** @param {...(string | Buffer)} parts */
const sha256 = (...parts) => parts.reduce((hash, part) => hash.update(part), createHash("sha256")).digest();

/** @param {string} text @param {Buffer} signature @param {string} x The public key, in base64url. */
function isSigned(text, signature, x) {
  const key = createPublicKey({ format: "jwk", key: { kty: "OKP", crv: "Ed25519", x } });
  return verify(null, Buffer.from(text), key, signature);
}

/** @param {string} receipt @param {{keys: {kid: string, x: string}[]}} keySet */
export function verifyReceipt(receipt, keySet) {
  const [header, payload, signature] = receipt.split(".").map((part) => Buffer.from(part, "base64url"));
  const { typ, alg, kid } = JSON.parse(header.toString());
  assert.deepEqual([typ, alg], ["usher-receipt+jwt", "EdDSA"]);
  const signed = receipt.slice(0, receipt.lastIndexOf("."));
  assert.ok(keySet.keys.some((key) => key.kid === kid && isSigned(signed, signature, key.x)));

  const claims = JSON.parse(payload.toString());
  const [partition, position] = claims.as_of.split(".").map(Number);
  return { claims, head: { opening: claims.opening, partition, position, seq: claims.seq, chain: claims.chain } };
}

/** @param {string[]} leaves @returns {Buffer} */
function treeHash(leaves) {
  if (leaves.length === 1) return sha256("\x00", leaves[0]);
  const split = 2 ** Math.floor(Math.log2(leaves.length - 1));
  return sha256("\x01", treeHash(leaves.slice(0, split)), treeHash(leaves.slice(split)));
}

/** Returns the heads that a checkpoint with one signer covers.
 * @param {string} checkpoint @param {string} verifierKey @param {string} heads @returns {Head[]} */
export function verifyCheckpoint(checkpoint, verifierKey, heads) {
  const [name, id, ...encoded] = verifierKey.trim().split("+");
  const key = Buffer.from(encoded.join("+"), "base64");
  assert.deepEqual([key[0], sha256(`${name}\n`, key).toString("hex", 0, 4)], [1, id]);

  const [body, encodedSignature] = checkpoint.split(`\n— ${name} `);
  const signature = Buffer.from(encodedSignature, "base64");
  assert.equal(signature.toString("hex", 0, 4), id);
  assert.ok(isSigned(body, signature.subarray(4), key.toString("base64url", 1)));

  const [, count, root] = body.split("\n");
  const leaves = heads.split("\n").slice(0, Number(count));
  assert.equal(treeHash(leaves).toString("base64"), root, "the tree hash must be the signed one");
  return leaves.map((line) => JSON.parse(line));
}

/** Reads the records of a log file. It has had only one writer, so none is void. @param {Buffer} log */
function* readRecords(log) {
  let at = 16;
  while (log.toString("latin1", at, at + 4) === "ushr") {
    const partition = log.readUInt32BE(at + 16);
    const end = at + 40 + log.readUInt32BE(at + 4);
    let offset = Number(log.readBigUInt64BE(at + 24));
    const isBackupTrailer = partition === 2 ** 32 - 1;

    for (at = isBackupTrailer ? end : at + 40; at < end; at += 4 + log.readUInt32BE(at)) {
      const record = log.subarray(at + 4);
      const key = record.subarray(107 + record.readUInt16BE(105));
      yield {
        partition,
        offset: offset++,
        opening: key.toString("utf8", 2, 2 + key.readUInt16BE()),
        seq: Number(record.readBigUInt64BE(17)),
        chain: record.toString("hex", 73, 105),
      };
    }
  }
}

/** @param {Buffer} log @param {Head} head */
export function matchesLog(log, { opening, partition, position, seq, chain }) {
  const records = [...readRecords(log)].filter(
    (record) => record.partition === partition && record.opening === opening,
  );
  const last = records.findLast((record) => record.offset < position);
  return last?.seq === seq && last.chain === chain;
}
