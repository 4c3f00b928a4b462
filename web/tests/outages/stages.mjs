// @ts-check
// The five stages that a visitor can be in when an outage begins, and how each of them ends with a booking.

import { inSeconds, joinQueue, pollOpening, waitForScene, waitForState } from "../support/index.mjs";

/**
 * @typedef {import("./outage.mjs").Cell} Cell
 *
 * @typedef {object} Stage
 * @property {object} [schedule] Options for the stage's own opening.
 * @property {(cell: Cell) => Promise<unknown>} prepare Runs before any short deadline has started.
 * @property {(cell: Cell) => Promise<unknown>} [startVisit] Enters the seat window, before any stage is armed.
 * @property {(cell: Cell) => Promise<unknown>} [arm] Starts the shortest deadlines, just before the outage.
 * @property {(cell: Cell) => Promise<unknown>} observe Checks what the page says during the outage.
 * @property {(cell: Cell) => Promise<unknown>} finish Books: during the outage if commands work, otherwise after it.
 */

/** Joins behind another visitor, who occupies the seat window so that the page has to wait. @param {Cell} cell */
async function waitBehindAnother(cell) {
  const { service, opening, page } = cell;
  cell.ahead = await joinQueue(service, opening);
  await waitForState(service, opening, `/tickets/${cell.ahead.ticket}`, "admitted");
  await cell.ahead.send("PUT", `tickets/${cell.ahead.ticket}/entry`);
  await page.click("#main-action");
  await waitForScene(page, "waiting");
  await cell.shortenDeadlines();
}

/** @param {Cell} cell */
async function admit({ ahead, page }) {
  await ahead.send("DELETE", `tickets/${ahead.ticket}/entry`);
  await waitForScene(page, "turn");
}

/** @param {Cell} cell */
async function enter({ page }) {
  await waitForScene(page, "turn");
  await page.click("#main-action");
  await waitForScene(page, "inside");
}

/** @param {Cell} cell */
async function book({ page }) {
  await page.click("#held [name^=confirm]");
  await waitForScene(page, "done");
  await page.waitForSelector("[id^=booking-]");
}

/** @param {Cell} cell */
async function enterAndBookBestSeats(cell) {
  await enter(cell);
  if (cell.outage.takesCommands) await cell.expectNotice("inside", /You can still hold seats and book/);
  await cell.page.click("#best-take");
  await book(cell);
}

/** @type {Record<string, Stage>} */
export const STAGES = {
  lobby: {
    schedule: { opensInS: 1_800 },
    async prepare({ page, shortenDeadlines }) {
      await page.click("#main-action");
      await waitForScene(page, "lobby");
      await shortenDeadlines();
    },
    async arm({ service, opening, page }) {
      await service.operate("PATCH", opening, { opens_at: inSeconds(20) });
      // The page must know the new time before the outage, or it cannot tell that the draw is overdue.
      await page.waitForFunction(
        () =>
          document.body.dataset.scene !== "lobby" || document.getElementById("figure")?.textContent?.startsWith("0:"),
      );
    },
    async observe(cell) {
      // The page cannot detect a stopped projector until the draw is overdue, so expect no notice yet.
      if (!cell.outage.isSilent) await cell.expectNotice("lobby");
      await cell.reload();
    },
    finish: enterAndBookBestSeats,
  },

  waiting: {
    prepare: waitBehindAnother,
    async observe(cell) {
      // The page detects a stopped projector only once the log is ahead of the views, so append another join.
      if (cell.outage.isSilent) await joinQueue(cell.service, cell.opening);
      await cell.expectNotice("waiting");
      await cell.reload();
      await cell.expectNotice("reloaded");
    },
    async finish(cell) {
      await cell.outageHasLasted();
      await admit(cell);
      await enterAndBookBestSeats(cell);
    },
  },

  admitted: {
    prepare: waitBehindAnother,
    arm: admit,
    async observe(cell) {
      if (!cell.outage.isSilent) await cell.expectNotice("turn");
      await cell.reload();
      await waitForScene(cell.page, "turn");
    },
    finish: enterAndBookBestSeats,
  },

  choosing: {
    prepare: waitBehindAnother,
    async startVisit(cell) {
      await admit(cell);
      await enter(cell);
      await cell.page.click('[data-seat="G7"][data-state="free"]');
    },
    async observe(cell) {
      if (!cell.outage.isSilent) await cell.expectNotice("map");
    },
    async finish(cell) {
      await cell.page.click("#hold");
      await cell.page.waitForSelector("#held :text('G7')");
      await cell.reload();
      if (cell.outage.takesCommands) await cell.expectNotice("held");
      await book(cell);
    },
  },

  paying: {
    schedule: { policy: { payment: "merchant" } },
    prepare: waitBehindAnother,
    async startVisit(cell) {
      const { page, service, opening } = cell;
      await admit(cell);
      await enter(cell);
      await page.click("#best-take");
      await page.click("#held [id^=pay-]");
      await page.waitForURL(/\/pay\?/);
      cell.hold = new URL(page.url()).searchParams.get("hold") ?? "";
      await pollOpening(service, opening, `/holds/${cell.hold}`);
      await page.goto(cell.url);
      await page.waitForSelector("#headline:has-text('We are checking your payment')");
    },
    async observe(cell) {
      await cell.reload();
      await cell.page.waitForSelector("#headline:has-text('We are checking your payment')");
      if (!cell.outage.isSilent) await cell.expectNotice("checking");
    },
    async finish(cell) {
      await cell.service.settle(cell.opening, cell.hold);
      await waitForScene(cell.page, "done");
      if (!cell.outage.servesBookings) await cell.expectNotice("paid", /Your booking is confirmed/);
    },
  },
};
