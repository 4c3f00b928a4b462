// @ts-check
// Fails if the AsyncAPI parser finds an error or a warning in the document, or in the schemas that it refers to.
import assert from "node:assert/strict";
import { fileURLToPath } from "node:url";
import { fromFile, Parser } from "@asyncapi/parser";

const WARNING = 1;

const path = fileURLToPath(new URL("../../docs/events/asyncapi.json", import.meta.url));
const { document, diagnostics } = await fromFile(new Parser(), path).parse();
assert.deepEqual(
  diagnostics.filter(({ severity }) => severity <= WARNING),
  [],
);
const messages = document?.allMessages().all() ?? [];
assert.ok(messages.length > 0);
for (const message of messages) {
  assert.equal(message.payload()?.properties()?.type?.const(), message.name());
}
