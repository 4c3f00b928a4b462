// @ts-check
// The counter and the door after staff have renamed a venue or a hall, or ended a showing's sale.

import assert from "node:assert/strict";
import { test } from "node:test";
import { closeContexts, openConsole, pollOpening, scanAtDoor, submitField, waitForText } from "../support/index.mjs";
import { find, openCounter, sell, service, waitForStep } from "./exchange-fixtures.mjs";

/** @param {string} opening @param {string} path @param {object} body */
async function change(opening, path, body) {
  const { as_of: asOf } = await service.operate("PATCH", `${opening}/${path}`, body);
  await pollOpening(service, opening, `/showings?after=${asOf}`);
  await fetch(`${service.base}/v1/venues?after=${asOf}`);
}

test("Find, an exchange, the till and the door have the new names, with the venue's old key", async () => {
  const { week, next, key, context } = await openCounter("Jeju");
  const sold = await sell(week, ["C5"]);
  const venue = { venue: "Jeju", name: "Seogwipo" };
  const hall = { venue: "Jeju", hall: "Lumen Gangnam, hall 1", name: "Ocean Screen" };
  await change(week, "halls", { names: [venue, hall] });
  await change(next, "halls", { names: [venue] });

  const page = await openConsole(context, service, { screen: "find", opening: week }, key);
  await submitField(page, "#wanted", "Ocean Screen C5");
  await waitForText(page, ".results", new RegExp(`${sold.reference}.*Seogwipo · Ocean Screen`));
  await page.click("[data-action=exchange]");
  await waitForText(page, "#exchange [data-showing=tuesday]", "Seogwipo");

  const office = await openConsole(context, service, { screen: "report", opening: week });
  await waitForText(office, "#report", "Seogwipo · Ocean Screen");
  await office.selectOption("[name=till-venue]", { label: "Seogwipo" });
  await waitForText(office, "#till h3", "Till, only for Seogwipo");
  await waitForText(office, "#till [data-day]", "₩27,000");

  const door = await openConsole(context, service, { screen: "door", opening: week, entrance: 1, venue: "Jeju" });
  await waitForText(door, "#door option[value=Jeju]", "Seogwipo");
  await scanAtDoor(door, sold.reference);
  await waitForText(door, ".result", /Ocean Screen, .*Seogwipo/);
  await closeContexts(context);
});

test("a showing whose sale has ended takes no exchanges, and its door admits its tickets", async () => {
  const { week, context, page } = await openCounter("Busan");
  const sold = await sell(week, ["C5"]);
  await change(week, "showings/evening", { sale_ended: true });

  await find(page, sold);
  await page.click("[data-action=exchange]");
  await waitForStep(page, "showing");
  await page.waitForSelector("#exchange [data-showing=tuesday]");
  await page.waitForSelector("#exchange [data-showing=evening]", { state: "detached" });

  const door = await openConsole(context, service, { screen: "door", opening: week });
  await door.selectOption("#door select", "evening");
  await waitForText(door, ".in", "0 of 1");
  assert.equal(await scanAtDoor(door, sold.reference), "admitted");
  await closeContexts(context);
});
