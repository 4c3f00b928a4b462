// Each language says all that the others say.

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { test } from "node:test";

const folder = new URL("../../languages/", import.meta.url);
const said = Object.fromEntries(await Promise.all(readdirSync(folder).map(async (file) => [file.replace(".js", ""), (await import(new URL(file, folder))).default])));

/** Everything that is said, by its place, and how many facts it takes. */
const places = (words, at = "") => Object.entries(words).flatMap(([key, value]) => (typeof value === "object" ? places(value, `${at}${key}.`) : [[`${at}${key}`, value]]));

for (const tag of Object.keys(said)) {
  test(`${tag} says everything that English says, of the same facts`, () => {
    const english = new Map(places(said.en));
    const own = new Map(places(said[tag]));
    assert.deepEqual([...own.keys()].sort(), [...english.keys()].sort());
    for (const [place, value] of own) {
      assert.equal(typeof value === "function", typeof english.get(place) === "function", place);
      if (typeof value === "function") assert.equal(value.length, english.get(place).length, place);
      else assert.ok(value.trim(), place);
    }
  });
}
