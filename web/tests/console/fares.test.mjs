// Unit tests of the console's logic for prices, ticket types, check-ins and seat ordering.

import assert from "node:assert/strict";
import { test } from "node:test";
import { parsePrice } from "../../console/prices/amounts.js";
import { hasDuplicateCheckIn, checkedInSeats } from "../../console/door/arrivals.js";
import { blankDraft, withDefaults, warnings } from "../../console/new-opening/draft.js";
import { faresOf, withOverrides, priceListOf } from "../../console/prices/fares.js";
import { byPosition } from "../../console/door/seat-order.js";
import { ticketTypesError, editableTypes } from "../../console/prices/ticket-types.js";
import { groupByVenue } from "../../console/report/venue-groups.js";
import { krw } from "../support/fixtures.mjs";

test("an entered price is parsed in major units, and ambiguous input is rejected", () => {
  const parseAmounts = (currency, ...texts) => texts.map((text) => parsePrice(text, currency)?.amount ?? null);
  assert.deepEqual(parseAmounts("EUR", "50", "19,9", " 19.99 ", "0", "1,000.00"), [5_000, 1_990, 1_999, 0, 100_000]);
  assert.deepEqual(parseAmounts("EUR", "1.000", "1,000", "-5", "1e3"), [null, null, null, null]);
  assert.deepEqual(parseAmounts("KRW", "27000", "27,000", "27.000", "27,00"), [27_000, 27_000, null, null]);
});

test("a seat offers the ticket types priced for its category, and showing prices override the plan's", () => {
  const seats = [
    { seat_guid: "A1", category: "Front" },
    { seat_guid: "A2", category: "Front" },
    { seat_guid: "B1", category: "Box" },
    { seat_guid: "C1" },
  ];
  const plan = priceListOf({
    seating: { zones: [{ rows: [{ seats }] }] },
    details: {
      category_prices: { Front: krw(10), Box: krw(30) },
      seat_prices: { A2: krw(5) },
      ticket_types: [{ name: "Adult" }, { name: "Youth", category_prices: { Front: krw(8) } }],
    },
  });
  const faresWith = (overrides) =>
    seats.map(({ seat_guid: id }) =>
      faresOf(withOverrides(plan, overrides), id)
        .map(({ type, price }) => `${type} ${price?.amount}`)
        .join(),
    );
  assert.deepEqual(faresWith({}), ["Adult 10,Youth 8", "Adult 5,Youth 5", "Adult 30", "Adult undefined"]);
  const overrides = {
    category_prices: { Front: krw(12) },
    ticket_types: [{ name: "Full" }, { name: "Senior", category_prices: { Box: krw(20) } }],
  };
  assert.deepEqual(faresWith(overrides), ["Full 12", "Full 5", "Full 30,Senior 20", "Full undefined"]);
});

test("a ticket type needs a unique name and, unless it is the default, a price", () => {
  const validate = (name, prices) =>
    ticketTypesError(editableTypes([{ name: "Adult" }, { name, category_prices: prices }]), "KRW");
  assert.deepEqual(
    [validate("Youth", { Front: krw(0) }), validate(" ", {}), validate("Adult ", {}), validate("Youth", {})],
    [
      false,
      "A ticket type needs a name",
      "Two ticket types are called Adult",
      "A price for Youth is missing or unclear",
    ],
  );
});

test("separate check-ins for different seats of one booking are not reported as duplicates", () => {
  const checkIns = (...lists) => lists.map((seats) => ({ seats }));
  assert.deepEqual(checkedInSeats(checkIns(["A2"]), ["A1", "A2"]), ["A2"]);
  assert.deepEqual(
    [
      [["A1"], ["A2"]],
      [["A1"], ["A1"]],
      [["A1"], []],
    ].map((lists) => hasDuplicateCheckIn(checkIns(...lists), ["A1", "A2"])),
    [false, true, true],
  );
});

test("rows sort as A, B, Z, AA, and seats sort numerically", () => {
  const names = ["2 1", "10 1", "A 2", "A 10", "B 1", "Z 1", "AA 1", "AB 1"];
  const places = names
    .toReversed()
    .map((seat) => ({ zone: "", row: seat.split(" ")[0], number: seat.split(" ")[1], seat }));
  assert.deepEqual(
    places.sort(byPosition).map(({ seat }) => seat),
    names,
  );
});

test("the report groups showings by region and venue, then by time", () => {
  const showings = [
    ["tent", 1],
    ["late", 3, "Gangnam", "Seoul"],
    ["beach", 4, "Haeundae", "Busan"],
    ["early", 2, "Gangnam", "Seoul"],
  ].map(([showing, day, venue, region]) => ({ showing, starts_at: `2035-01-0${day}T10:00:00Z`, venue, region }));
  const groups = groupByVenue(showings, showings, "en").map(
    ({ venue, rows }) => `${venue}: ${rows.map(({ showing }) => showing)}`,
  );
  assert.deepEqual(groups, ["Busan · Haeundae: beach", "Seoul · Gangnam: early,late", ": tent"]);
});

test("a draft from an earlier release keeps its rules, and gets the fields that it lacks", () => {
  const stored = {
    halls: [],
    showings: [{ hall: "hall", titles: { en: "", ko: "" } }],
    policy: { payment: "merchant", only_while_seats_last: false, sold_until_s: 86_400 },
  };
  const migrated = withDefaults(stored, blankDraft("key", "UTC", { max_per_source: 10, sold_until_s: 0 }));
  assert.deepEqual(
    [migrated.poster, migrated.policy.max_payment_s, migrated.policy.sold_until_s, migrated.showings[0].ends],
    ["", null, 86_400, { local: "" }],
  );
  assert.match(warnings(migrated, false).join("\n"), /^Fans cannot pay.*$/);
});
