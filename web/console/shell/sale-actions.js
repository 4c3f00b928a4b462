// @ts-check
// Operator actions that affect the whole sale. Pausing needs no confirmation, because it can be undone.

import { seatsLeft } from "../hall/seats-left.js";
import { siteNames } from "../monitoring/alarms.js";
import { loggedField } from "../widgets/logged-field.js";
import { button, html } from "../widgets/markup.js";
import { confirmDialog, showDialog, reasonField } from "../widgets/dialogs.js";
import { formatPeople, localizedTitle } from "../localization/localization.js";
import { uuid } from "../../shared/digest.js";
import { en } from "./messages/sale-status.en.js";
import { ko } from "./messages/sale-status.ko.js";
import { messages } from "./messages/sale-status.messages.js";
import { units } from "../localization/messages/units.messages.js";

/** @typedef {import("./shell.js").Shell} Shell */

/** A preset announcement. All visitors see the same text, so it has both languages.
 * @param {"soldOutAnnouncement" | "pauseAnnouncement"} key */
const presetText = (key) => `${ko[key]}\n${en[key]}`;

/** States whether the opening is a rehearsal, so that an operator cannot mistake the real sale for one.
 * @param {Shell} shell */
const rehearsalOrRealNotice = ({ status }) =>
  status.rehearsal ? messages.loadTestNotice : messages.liveSaleNotice(localizedTitle(status));

/** @param {Shell} shell @param {string} [reason] */
export const pause = (shell, reason) => shell.send(messages.admissionsPaused, "POST", "/pause", undefined, reason);

/** @param {Shell} shell */
export const resume = (shell) => shell.send(messages.admissionsResumed, "POST", "/resume");

/** Ends the pause after a restore in all openings, after a confirmation. @param {Shell} shell */
export async function resumeSales(shell) {
  const isConfirmed = await confirmDialog({
    title: messages.resumeSalesTitle,
    lines: [messages.resumeSalesBookings, messages.resumeSalesKeys],
    danger: true,
    no: messages.stayPaused,
    yes: messages.resumeSales,
  });
  if (!isConfirmed) return;

  await shell.desk.command("DELETE", "/v1/sales-pause");
  shell.tell(messages.salesResumed);
  await shell.refresh();
}

/** @param {Shell} shell @param {number} count */
export async function admit(shell, count) {
  const response = await shell.send("", "PUT", `/admissions/${uuid()}`, { count });
  if (response) shell.tell(messages.admitted(formatPeople(response.count)));
}

/** Lets everybody through to the sites of the selected opening, after a confirmation. @param {Shell} shell */
export async function bypass(shell) {
  const [sites, reason] = [shell.watch.gateSites, reasonField()];
  const isConfirmed = await confirmDialog({
    title: messages.bypassTitle(siteNames(sites)),
    lines: [messages.bypassEffect],
    fields: [reason.label],
    danger: true,
    no: messages.keepQueue,
    yes: messages.startBypass,
  });
  if (isConfirmed) await shell.send("", "PUT", "/gate/bypass", {}, reason.input.value, sites[0].opening);
}

/** Ends the bypass. @param {Shell} shell */
export const protect = (shell) =>
  shell.send(messages.bypassEnded, "DELETE", "/gate/bypass", undefined, undefined, shell.watch.gateSites[0].opening);

/** Opens the dialog that sets or removes the message to all waiting visitors. @param {Shell} shell */
export async function message(shell) {
  const { message: currentMessage, sold_out: isSoldOut, lobby, waiting } = shell.status;
  const textarea = html(
    "textarea",
    { name: "message", rows: 4, maxlength: 2_000, required: true, autofocus: true },
    currentMessage ?? (isSoldOut && presetText("soldOutAnnouncement")),
  );
  const presetButton = (/** @type {string} */ name, /** @type {string} */ preset) =>
    button(name, () => {
      textarea.value = preset;
    });
  const decision = await showDialog({
    title: messages.announceTitle(formatPeople(lobby + waiting)),
    lines: [rehearsalOrRealNotice(shell), messages.announceNote],
    fields: [
      html(
        "p",
        { class: "acts" },
        presetButton(messages.soldOutPreset, presetText("soldOutAnnouncement")),
        presetButton(messages.pausePreset, presetText("pauseAnnouncement")),
      ),
      loggedField(messages.announcementLabel, textarea),
    ],
    no: messages.cancel,
    instead: { remove: currentMessage !== null && messages.removeAnnouncement },
    yes: messages.postAnnouncement,
  });
  if (decision === "yes") await shell.send(messages.announcementPosted, "PUT", "/message", { message: textarea.value });
  if (decision === "remove") await shell.send(messages.announcementRemoved, "PUT", "/message", { message: null });
}

/** @param {Shell} shell @param {ReturnType<typeof reasonField>} reason */
async function confirmAndDrainQueue(shell, reason) {
  const isConfirmed = await confirmDialog({
    title: messages.closeQueueTitle,
    lines: [rehearsalOrRealNotice(shell), messages.closeQueueEffect, messages.irreversible],
    fields: [reason.label],
    danger: true,
    no: messages.keepQueueOpen,
    yes: messages.closeQueue,
  });
  if (isConfirmed) await shell.send(messages.queueClosed, "POST", "/drain", undefined, reason.input.value);
}

/** @param {Shell} shell */
export async function close(shell) {
  const { state, lobby, waiting, away, admitted, seats } = shell.status;
  const free = seatsLeft(shell);
  const { held } = shell.watch.sales?.total ?? seats;
  const [count, reason] = [lobby + waiting + away + admitted, reasonField()];
  const [unsoldSeats, heldSeats] = [units.seats(free), units.seats(held)];
  const decision = await showDialog({
    title: count > 0 ? messages.endSaleWithQueueTitle(formatPeople(count)) : messages.endSaleTitle,
    lines: [
      rehearsalOrRealNotice(shell),
      free > 0 && messages.endSaleUnsold(unsoldSeats),
      held > 0 && messages.endSaleHeld(heldSeats),
      messages.endSaleIrreversible,
    ],
    fields: [reason.label],
    no: messages.keepSelling,
    instead: {
      pause: state === "open" && messages.pauseInstead,
      drain: ["open", "paused"].includes(state) && messages.closeQueueInstead,
    },
    type: { count, label: messages.confirmTurnedAway(count) },
    danger: true,
    yes: messages.endSale,
  });
  if (decision === "pause") await pause(shell, reason.input.value);
  if (decision === "drain") await confirmAndDrainQueue(shell, reason);
  if (decision === "yes") await shell.send(messages.saleEnded, "POST", "/close", undefined, reason.input.value);
}
