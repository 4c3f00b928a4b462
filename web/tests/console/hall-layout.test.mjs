// Unit tests of the console's hall builder, which generates a seating plan from row and seat counts.

import assert from "node:assert/strict";
import { test } from "node:test";
import { rebuildPlan } from "../../console/new-opening/draft-layout.js";
import { blankLayout, buildPlan } from "../../console/plans/hall-layout.js";

const buildLayout = ({ kinds, ...input }) => {
  const blank = blankLayout("Hall");
  return { ...blank, rows: "3", seats: "4", ...input, kinds: { ...blank.kinds, ...kinds } };
};
const generatedRows = (input) => buildPlan(buildLayout(input)).plan.seating.zones[0].rows;
const seatIds = (input) =>
  generatedRows(input)
    .map(({ seats }) => seats.map((seat) => seat.seat_guid).join(" "))
    .join(" / ");

test("a generated plan names its rows, omits gaps, and has aisles one seat wide", () => {
  assert.equal(seatIds({ gaps: "a1, B2-3; c4" }), "A2 A3 A4 / B1 B4 / C1 C2 C3");
  assert.equal(seatIds({ gaps: "A1 ~ B2, C열 4번" }), "A3 A4 / B3 B4 / C1 C2 C3");
  assert.equal(seatIds({ gaps: "A1 B", skipsGaps: true }), "A1 A2 A3 / C1 C2 C3 C4");
  assert.equal(seatIds({ naming: "numbers", gaps: "1-2, 3:2-3" }), "3-1 3-4");
  assert.deepEqual(
    [8, 12, 24].map((index) => generatedRows({ rows: "25", naming: "without-i-o" })[index].row_number),
    ["J", "N", "AA"],
  );
  const rows = generatedRows({ aisles: "1, 3", crossAisles: "b" });
  assert.deepEqual(
    [rows[0].seats.map(({ position }) => position.x), rows.map(({ position }) => position.y)],
    [
      [30, 90, 120, 180],
      [0, 30, 90],
    ],
  );
});

test("an invalid layout returns a message that names the problem", () => {
  for (const [input, problem] of [
    [{ rows: "101" }, "A hall has 1 to 100 rows"],
    [{ seats: "2.5" }, "A row has 1 to 100 seats"],
    [{ name: " " }, "The hall needs a name"],
    [{ aisles: "4" }, "There can be no aisle after seat 4"],
    [{ crossAisles: "D" }, "This hall has no row D"],
    [{ gaps: "A-C" }, "The hall has no seats left"],
    [{ gaps: "A3-5" }, "This hall has no row or seat A3-5"],
    [{ gaps: "A-C2" }, "This hall has no row or seat A-C2"],
    [{ gaps: "A1", kinds: { wheelchair: "A1" } }, "This hall has no row or seat A1"],
    [{ kinds: { wheelchair: "A1", house: "A" } }, "A1 has two seat types"],
    [
      {
        categories: [
          { name: "R", seats: "" },
          { name: "R ", seats: "A" },
        ],
      },
      "Each category needs its own name",
    ],
    [
      {
        categories: [
          { name: "R", seats: "" },
          { name: "S", seats: "" },
        ],
      },
      "The category S has no seats",
    ],
  ])
    assert.equal(buildPlan(buildLayout(input)).problem, problem);
});

test("prices survive a category rename, and are deleted with their category or seat", () => {
  const input = buildLayout({
    categories: [
      { name: "Rest", seats: "" },
      { name: "Front", seats: "A" },
      { name: "Back", seats: "C" },
    ],
  });
  const hall = { plan: null, amounts: new Map(), seatAmounts: new Map(), types: [] };
  rebuildPlan(hall, input);
  const amounts = new Map([
    ["Rest", "1"],
    ["Front", "2"],
    ["Back", "3"],
  ]);
  Object.assign(hall, {
    amounts,
    types: [{ amounts }],
    seatAmounts: new Map([
      ["A1", "4"],
      ["A2", "5"],
    ]),
  });
  for (const change of [
    () => {
      input.categories[1].name = "";
    },
    () => {
      input.categories[1].name = "Prime";
    },
    () => input.categories.pop(),
    () => {
      input.gaps = "A1";
    },
  ]) {
    change();
    rebuildPlan(hall, input);
  }
  assert.deepEqual(
    [hall.amounts, hall.types[0].amounts, hall.seatAmounts].map((prices) => Object.fromEntries(prices)),
    [{ Rest: "1", Prime: "2" }, { Rest: "1", Prime: "2" }, { A2: "5" }],
  );
});
