// @ts-check
// What the page says about a hold's time, a cancelled booking's money, a late payment and ticket types.

import assert from "node:assert/strict";
import { test } from "node:test";
import messages from "../../languages/en.js";
import { holdScreen } from "../../seats/hold-screen.js";
import { cancellationMoney, lateRefundIn } from "../../seats/refunds.js";
import { ticketTypeTitle } from "../../shared/ticket-type-title.js";

const ENGLISH = { words: messages.seats, tag: "en" };
const at = (/** @type {number} */ seconds) => new Date(seconds * 1_000).toISOString();
const won = (/** @type {number} */ amount) => ({ amount, currency: "KRW" });

test("seats are said to be held until their deadline, and not after it", () => {
  for (const hold of [{ expiresAt: at(60) }, { expiresAt: at(60), payBy: at(60) }]) {
    assert.equal(holdScreen(ENGLISH, hold, { now: 59_999 }).headline, "These seats are held for you");
    assert.equal(holdScreen(ENGLISH, hold, { now: 60_000 }).headline, "The time for these seats is up");
  }
});

test("after the deadline, a visitor who may have paid is told of the refund instead of being asked to pay", () => {
  const { label } = holdScreen(ENGLISH, { expiresAt: at(60) }, { now: 60_000, isBeingPaid: true, mayBePaid: true });
  assert.match(label, /you get your money back/);
});

test("a cancellation says what becomes of the money, unless the booking was free or this device cannot know", () => {
  const places = [{ price: won(14_000) }, { price: won(11_000) }];
  const money = (/** @type {object} */ record, sale = {}) =>
    cancellationMoney("en", { booking: {}, ...record }, { places, paysInShop: false, ...sale });

  assert.equal(money({ booking: { due: won(25_000) } }, { paysInShop: true }), "There is nothing to pay.");
  assert.equal(money({}), "There is nothing to pay.");
  assert.equal(money({ paidAt: at(0) }), "You paid at the venue, so its box office refunds ₩25,000.");
  assert.equal(money({ paidAt: at(0) }, { places: [] }), "You paid at the venue, so its box office refunds you.");
  assert.match(String(money({}, { paysInShop: true })), /pays back by their terms/);
  assert.match(String(money({}, { paysInShop: true, isShowingCancelled: true })), /refunds what you paid/);
  assert.equal(money({}, { places: [{ price: won(0) }] }), undefined);
  assert.equal(money({ isFound: true }), undefined);
});

test("an expired hold has no refund from before its deadline, or for a hold that was released or booked", () => {
  const hold = { expiresAt: at(60) };
  const others = [{ at: at(59), refund: "too-late" }, { at: at(61) }, { at: at(61), refund: "already-booked" }];

  assert.equal(lateRefundIn(others, hold), undefined);
  assert.equal(lateRefundIn([{ at: at(61), refund: "seats-taken" }, ...others], hold), "seats-taken");
});

test("common ticket types are translated, unless the organiser has, or two would get one title", () => {
  const titles = (/** @type {string} */ tag, /** @type {{name: string, titles?: Record<string, string>}[]} */ types) =>
    types.map(({ name }) => ticketTypeTitle(tag, types, name));

  assert.deepEqual(titles("ko", [{ name: "Adult" }, { name: "youth" }, { name: "Club" }]), ["성인", "청소년", "Club"]);
  assert.deepEqual(titles("en", [{ name: "성인" }, { name: "청소년" }]), ["Adult", "Youth"]);
  assert.deepEqual(titles("ko", [{ name: "Adult", titles: { ko: "일반" } }]), ["일반"]);
  assert.deepEqual(titles("ko", [{ name: "Adult" }, { name: "성인" }]), ["Adult", "성인"]);
});
