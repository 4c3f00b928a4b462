// Tests the typed API client against a real usher, after installing it in a separate npm project.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { promisify } from "node:util";
import { Validator } from "@seriousme/openapi-schema-validator";
import { Service, tempDir } from "../support/index.mjs";

const execFileAsync = promisify(execFile);
const ROOT = new URL("../../..", import.meta.url).pathname;

const projectDir = tempDir();
let service;
before(async () => {
  service = await Service.start();
});
after(() => service?.stop());

test("the OpenAPI document is valid, has unique operation ids, and matches the generated client types", async () => {
  const document = await (await fetch(`${service.base}/openapi.json`)).json();
  const { valid, errors } = await new Validator().validate(document);
  assert.ok(valid, JSON.stringify(errors));
  const operationIds = Object.values(document.paths)
    .flatMap((path) => Object.values(path).map(({ operationId }) => operationId))
    .filter(Boolean);
  assert.deepEqual(
    operationIds.filter((name, index) => operationIds.indexOf(name) !== index),
    [],
  );
  assert.equal(document.info.license.identifier, "Apache-2.0");
  await execFileAsync(join(ROOT, "client/generate"), [service.base, "--check"]);
});

test("a program that uses the client holds a seat, and a wrong argument type fails type checking", async () => {
  const opening = await service.schedule({ opensInS: 1 });
  const writeProjectFile = (name, text) => writeFile(join(projectDir, name), text);
  await writeProjectFile("package.json", JSON.stringify({ type: "module" }));
  await execFileAsync("npm", ["install", "--silent", "--no-audit", "--no-fund", ROOT], { cwd: projectDir });
  const programSource = (seats) => `
    import { createClient, newSecret, ticketOf } from "usher-client";
    const opening = ${JSON.stringify(opening)};
    const credential = newSecret();
    const usher = createClient({ baseUrl: ${JSON.stringify(service.base)}, credential });
    const ticket = await ticketOf(credential);
    const visitor = { params: { path: { opening, ticket } }, body: {} };
    await usher.PUT("/v1/openings/{opening}/tickets/{ticket}", visitor);
    for (;;) {
      const entered = await usher.PUT("/v1/openings/{opening}/tickets/{ticket}/entry", visitor);
      if (entered.data) break;
      await new Promise((done) => setTimeout(done, 50));
    }
    const held = await usher.PUT("/v1/openings/{opening}/holds/{hold}", {
      params: { path: { opening, hold: crypto.randomUUID() } },
      body: { showing: "evening", seats: ${seats} },
    });
    console.log(held.data?.seats.join());`;
  await writeProjectFile("good.ts", programSource('["G7"]'));
  await writeProjectFile("wrong.ts", programSource('"G7"'));
  const typeCheck = (name) =>
    execFileAsync(
      join(ROOT, "node_modules/.bin/tsc"),
      ["--noEmit", "--strict", "--skipLibCheck", "--target", "es2022", "--module", "nodenext", name],
      { cwd: projectDir },
    );
  await typeCheck("good.ts");
  await assert.rejects(typeCheck("wrong.ts"), ({ stdout }) => /'string' is not assignable/.test(stdout));
  await writeProjectFile("good.js", programSource('["G7"]'));
  const { stdout } = await execFileAsync(process.execPath, ["good.js"], { cwd: projectDir });
  assert.equal(stdout.trim(), "G7");
});
