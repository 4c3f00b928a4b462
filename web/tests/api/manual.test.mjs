// Compares the requests in the manual with the OpenAPI description and with the client's types.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { copyFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import Ajv from "ajv/dist/2020.js";
import { Service, tempDir } from "../support/index.mjs";
import { bodyFragments, curlRequests, routesInText } from "./manual.mjs";

const service = await Service.start();
const api = await (await fetch(`${service.base}/openapi.json`)).json().finally(() => service.stop());
const projectDir = tempDir();

// The manual abbreviates ids, so formats are not checked.
const ajv = new Ajv({ strict: false, validateFormats: false });
const resolve = (schema) => api.components.schemas[schema.$ref?.split("/").at(-1)] ?? schema;
const bodySchema = (operation) => operation.requestBody?.content["application/json"].schema;

/** Validates `body`. usher refuses unknown fields, so they are errors here too. */
function validate(schema, body) {
  const closed = schema.properties ? { ...schema, additionalProperties: false } : schema;
  return ajv.validate({ ...closed, components: api.components }, body) ? undefined : ajv.errorsText();
}

/** Finds the operation of a request whose URL may have placeholders, and may start with `...`. */
function findRoute({ method, url }) {
  const [path, query] = url.split("?");
  const parts = path.split("/").slice(1);
  const matches = (template) => {
    const all = template.split("/").slice(1);
    const tail = path.startsWith("...") ? all.slice(-parts.length) : all;
    const fits = (part, index) => part === parts[index] || (part.startsWith("{") && index > 0);
    return tail.length === parts.length && tail.every(fits);
  };
  const verb = method.toLowerCase();
  const template = Object.keys(api.paths).find((candidate) => api.paths[candidate][verb] && matches(candidate));
  return template && { template, verb, operation: api.paths[template][verb], query: new URLSearchParams(query) };
}

/** Returns the reason why a request does not match the OpenAPI description, if it does not. */
function check(request) {
  const route = findRoute(request);
  if (!route) return "no such route";
  const parameters = route.operation.parameters ?? [];
  const unknown = [...route.query.keys()].find((name) => !parameters.some((known) => known.name === name));
  if (unknown) return `no parameter ${unknown}`;
  return request.body && validate(resolve(bodySchema(route.operation)), request.body);
}

/** Returns the name of a request schema that accepts `body` when its required fields are made optional. */
function findFragmentSchema(body) {
  const operations = Object.values(api.paths).flatMap((methods) => Object.values(methods));
  const names = operations.flatMap((operation) => bodySchema(operation)?.$ref?.split("/").at(-1) ?? []);
  return [...names, "SeatDetails"].find((name) => {
    const schema = api.components.schemas[name];
    return schema.properties && !validate({ ...schema, required: [] }, body);
  });
}

const requests = [...curlRequests(), ...routesInText()];

test("every request in the manual matches an OpenAPI route, its parameters and its body schema", () => {
  assert.ok(curlRequests().length >= 15 && routesInText().length >= 40 && bodyFragments().length >= 9);
  const faults = requests.flatMap((request) => {
    const fault = check(request);
    return fault ? `${request.page}: ${request.method} ${request.url}: ${fault}` : [];
  });
  assert.deepEqual(faults, []);
  assert.deepEqual(
    bodyFragments().filter(({ body }) => !findFragmentSchema(body)),
    [],
  );
});

/** Compiles statements with the client's types in scope. */
async function compile(statements) {
  await copyFile(new URL("../../../client/schema.d.ts", import.meta.url), join(projectDir, "schema.d.ts"));
  const head = 'import type { components, paths } from "./schema.js";\ntype Schemas = components["schemas"];';
  await writeFile(join(projectDir, "program.ts"), [head, ...statements].join("\n"));
  const tsc = new URL("../node_modules/.bin/tsc", import.meta.url).pathname;
  const options = ["--noEmit", "--strict", "--module", "nodenext", "program.ts"];
  await promisify(execFile)(tsc, options, { cwd: projectDir }).catch((error) => assert.fail(error.stdout || error));
}

test("every request body in the manual compiles with the client's types", async () => {
  const whole = requests
    .filter(({ body }) => body)
    .map((request) => {
      const { template, verb } = findRoute(request);
      return [
        request.body,
        `NonNullable<paths["${template}"]["${verb}"]["requestBody"]>["content"]["application/json"]`,
      ];
    });
  const partial = bodyFragments().map(({ body }) => [body, `Partial<Schemas["${findFragmentSchema(body)}"]>`]);
  await compile([...whole, ...partial].map(([body, type]) => `(${JSON.stringify(body)}) satisfies ${type};`));
});

test("the client's types list the current states and problem types, and accept those of later releases", async () => {
  await compile([
    "type Knows<Type, Value> = Value extends Extract<Type, Value> ? true : false;",
    'true satisfies Knows<Schemas["TicketDocument"]["state"], "admitted">;',
    'true satisfies Knows<Schemas["Problem"]["type"], "urn:usher:problem:seats-taken">;',
    '"teleported" satisfies Schemas["TicketDocument"]["state"];',
    'declare const plan: Schemas["PlanDocument"];',
    "plan.seating.zones[0].rows[0].seats[0].position.x satisfies number;",
  ]);
});
