// @ts-check
// Runs the table of cases that Rust and SQL also run, and tests the till's sums.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { STAFF_TICKET, takingsPart } from "../../console/bookings/takings.js";
import { wallClock } from "../../console/localization/venue-time.js";
import { bandKey, looseBandKey } from "../../console/prices/band-names.js";
import { tillDays } from "../../console/report/till-days.js";
import { namesFilms } from "../../shared/film-title.js";
import { businessDay, showingEnd } from "../../shared/venue-calendar.js";

const cases = JSON.parse(readFileSync(new URL("../../../tests/rules/cases.json", import.meta.url), "utf8"));
const euros = (/** @type {number} */ amount) => ({ amount, currency: "EUR" });

test("a business day starts at 05:00 on the venue's clock", () => {
  for (const row of cases.business_day) {
    assert.equal(businessDay(wallClock(Date.parse(row.at), row.zone ?? "UTC")), row.day, row.case);
  }
});

test("a showing without an end time ends with its sale, but not before it starts", () => {
  for (const row of cases.showing_end) assert.equal(showingEnd(row, row.rules), Date.parse(row.end), row.case);
});

test("a booking's price is in one part of the takings", () => {
  for (const row of cases.takings) {
    const booking = {
      ticket: row.confirmed_by === "staff" ? STAFF_TICKET : "1".repeat(64),
      due: row.confirmed_by === "visitor" && !row.payment_recorded ? euros(900) : null,
      paid_at: row.payment_recorded ? "2030-07-06T19:00:00Z" : null,
    };
    assert.equal(takingsPart(booking, row.ended), row.part, JSON.stringify(row));
  }
});

test("a title names either its hall or a film", () => {
  for (const row of cases.hall_titles) assert.equal(!namesFilms([row]), row.names_hall, JSON.stringify(row));
});

test("price bands differ by their words, symbols and open ends", () => {
  for (const row of cases.band_names) {
    assert.equal(bandKey(row.one) === bandKey(row.other), row.same, JSON.stringify(row));
    assert.equal(looseBandKey(row.one) === looseBandKey(row.other), row.loosely_same ?? row.same, JSON.stringify(row));
  }
});

test("a drawer has only its own venue's cash, and a day of refunds has a negative balance", () => {
  const friday = { day: "2030-07-05", venue: "North", payment_place: "venue", taken: euros(900), paid_out: euros(0) };
  const lines = [
    friday,
    { ...friday, payment_place: "online" },
    { ...friday, venue: "South", taken: euros(500) },
    { ...friday, day: "2030-07-07", taken: euros(100), paid_out: euros(900) },
  ];
  const balances = (/** @type {string} */ venue) => tillDays(lines, "venue", venue).map(({ balance }) => balance);
  assert.deepEqual(balances("North"), [[euros(-800)], [euros(900)]]);
  assert.deepEqual(balances(""), [[euros(-800)], [euros(900), euros(500)]]);
});

test("a day's balance of a payment method has an amount for each venue", () => {
  const none = { taken: euros(0), paid_out: euros(0) };
  const movement = { taken: euros(900), paid_out: euros(200) };
  const methods = { cash: movement, card: none, other: none, not_stated: none };
  const north = { ...movement, day: "2030-07-05", venue: "North", payment_place: "venue", by_method: methods };

  const [day] = tillDays([north, { ...north, venue: "South" }], "venue", "");

  assert.deepEqual(day.balanceOf("cash"), [euros(700), euros(700)]);
  assert.deepEqual(day.balanceOf("card"), [euros(0), euros(0)]);
});
