// @ts-check
// The encodings and sizes in which usher sends its static files.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";
import { Service } from "../support/index.mjs";

const QR_READER = fileURLToPath(new URL("../node_modules/qr", import.meta.url));
const PAGE = "/openings/concert";

/** @type {Service} */
let service;
before(async () => {
  service = await Service.start({ USHER_PAGES__QR_READER: QR_READER });
});
after(() => service?.stop());

/** @param {string} path @param {string} encodings @param {Record<string, string>} conditions */
async function download(path, encodings, conditions = {}) {
  const response = await fetch(service.base + path, { headers: { "accept-encoding": encodings, ...conditions } });
  return { status: response.status, headers: Object.fromEntries(response.headers), text: await response.text() };
}

for (const path of [PAGE, "/web/shared/fans.css", "/web/console/console.css", "/docs/swagger-ui.css"]) {
  test(`${path} has the same text in every encoding, and sets Vary on 200 and 304`, async () => {
    const plain = await download(path, "identity");
    for (const encoding of ["br", "gzip", "identity"]) {
      const { headers, text } = await download(path, `*;q=0.5, ${encoding}`);
      assert.equal(headers["content-encoding"] ?? "identity", encoding);
      assert.match(headers.vary, /accept-encoding/);
      assert.equal(text, plain.text);

      const revalidated = await download(path, encoding, { "if-none-match": headers.etag });
      assert.equal(revalidated.status, 304);
      for (const name of ["vary", "etag", "cache-control"]) assert.equal(revalidated.headers[name], headers[name]);
    }
  });
}

test("the configured QR reader is compressed, and keeps its licence and all other text", async () => {
  for (const name of ["decode.js", "index.js"]) {
    const { headers, text } = await download(`/web/qr/${name}`, "br");
    assert.equal(headers["content-encoding"], "br");
    assert.equal(text, readFileSync(`${QR_READER}/${name}`, "utf8"));
  }
});
