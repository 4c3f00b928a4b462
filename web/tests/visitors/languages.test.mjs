// Checks that every language file has the same messages as the English one.

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { test } from "node:test";

const languagesFolder = new URL("../../languages/", import.meta.url);
const languageFiles = readdirSync(languagesFolder).filter((name) => name.endsWith(".js"));
const translations = Object.fromEntries(
  await Promise.all(
    languageFiles.map(async (file) => [
      file.replace(".js", ""),
      (await import(new URL(file, languagesFolder))).default,
    ]),
  ),
);

/** Flattens nested messages into [dotted key, message] pairs. */
const flattenMessages = (messages, prefix = "") =>
  Object.entries(messages).flatMap(([key, value]) =>
    typeof value === "object" ? flattenMessages(value, `${prefix}${key}.`) : [[`${prefix}${key}`, value]],
  );

for (const tag of Object.keys(translations)) {
  test(`${tag} has the same message keys and parameter counts as English`, () => {
    const english = new Map(flattenMessages(translations.en));
    const translated = new Map(flattenMessages(translations[tag]));
    assert.deepEqual([...translated.keys()].sort(), [...english.keys()].sort());
    for (const [path, value] of translated) {
      assert.equal(typeof value === "function", typeof english.get(path) === "function", path);
      if (typeof value === "function") assert.equal(value.length, english.get(path).length, path);
      else assert.ok(value.trim(), path);
    }
  });
}
