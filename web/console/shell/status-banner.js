// @ts-check
// The status banner at the top of the console. It shows either that all is well, or the most urgent alarm with a button
// to act on it.

import { activeAlarm, currentPause, heldUpBanner } from "../monitoring/alarms.js";
import { seatsLeft } from "../hall/seats-left.js";
import { hasShop } from "./links.js";
import { button, byId, html, redraw } from "../widgets/markup.js";
import { infoDialog } from "../widgets/dialogs.js";
import { admit, message, protect, resume, resumeSales } from "./sale-actions.js";
import { formatTime, formatPeople, formatShortTime } from "../localization/localization.js";
import { messages } from "./messages/sale-status.messages.js";
import { units } from "../localization/messages/units.messages.js";

/** @typedef {import("./shell.js").Shell} Shell */

const MANUAL_ADMISSION_COUNT = 10;

/** A sentence that summarises the sale's progress. @param {Shell} shell */
function progressText(shell) {
  const { status, watch: monitor, zone, showings } = shell;
  const hasSeats = showings.length > 0;
  const free = Math.max(seatsLeft(shell) - monitor.setAside, 0);
  const { booked } = monitor.sales?.total ?? status.seats;
  const [opensAt, freeSeats, sold] = [formatShortTime(status.opens_at, zone), units.seats(free), units.seats(booked)];
  const [lobby, waiting] = [formatPeople(status.lobby), formatPeople(status.waiting)];
  const soldOutTime = monitor.pace.goneAt && formatShortTime(monitor.pace.goneAt, zone);
  switch (status.state) {
    case "scheduled":
      return messages.scheduled(opensAt, lobby);
    case "drawing":
      return messages.drawing;
    case "draining":
      // Those who are away keep their places, and a fan who waits for a venue counts as away.
      return status.away > 0
        ? messages.drainingWithAway(waiting, formatPeople(status.away))
        : messages.draining(waiting);
    case "closed":
      if (!hasSeats) return messages.waitingRoomClosed;
      return messages.saleOver(sold);
    default: {
      if (!hasSeats) return messages.inQueue(waiting);
      if (status.ended) return messages.saleOver(sold);
      if (status.sold_out) return messages.soldOut;
      const left = soldOutTime ? messages.sellOutForecast(freeSeats, soldOutTime) : messages.seatsLeft(freeSeats);
      return monitor.setAside > 0 ? `${left} ${messages.setAside(units.seats(monitor.setAside))}` : left;
    }
  }
}

/** The banner's content when no alarm is active.
 * @param {Shell} shell @returns {import("../monitoring/alarms.js").Banner} */
function normalBanner(shell) {
  const { status, watch: monitor } = shell;
  if (monitor.unheardSince !== null || !monitor.sales) return { name: "asking", says: messages.loading, more: "" };
  if (status.state === "paused") {
    const pause = currentPause(shell);
    return {
      name: "paused",
      says: pause ? messages.pausedBy(pause.who, formatShortTime(pause.at, shell.zone)) : messages.paused,
      more: messages.pausedDetail,
    };
  }
  const heldUp = heldUpBanner(shell);
  if (heldUp) return heldUp;

  const isDegraded =
    !monitor.receivers ||
    monitor.instances.length === 0 ||
    monitor.instances.some(({ unwell: failingParts }) => failingParts.some((part) => part !== "sources"));
  if (isDegraded) return { name: "unwell", says: messages.degraded, more: progressText(shell) };
  // A shop with its own frontend needs no payment URL. Its first booking proves that visitors can pay.
  if (
    shell.showings.length > 0 &&
    status.rules.payment === "merchant" &&
    !hasShop() &&
    monitor.sales?.total.sold === 0
  ) {
    return { name: "unpayable", says: messages.unpayable, more: messages.unpayableDetail };
  }
  return { name: "calm", says: messages.healthy, more: progressText(shell) };
}

/** The cause of an alarm that has no button to resolve it, and what staff or their administrator should do.
 * @param {string} name @param {Shell} shell */
function troubleshootingLines(name, { watch: { instances } }) {
  if (name === "proxy") {
    const address = instances.find(({ proxy }) => proxy)?.proxy?.address ?? "";
    return [messages.proxyCause(address), messages.proxyRemedy];
  }
  if (name === "no-addresses") {
    return [messages.noAddressesCause, messages.noAddressesRemedy];
  }
  if (name === "held-up") {
    return [messages.heldUpCause, messages.heldUpRemedy];
  }
  if (name === "clock") {
    return [messages.clockRemedy];
  }
  return [
    name === "unheard" && messages.networkRemedy,
    name === "lagging" && messages.laggingCause,
    messages.healthRemedy,
  ];
}

/** @param {string} name @param {Shell} shell */
function bannerAction(name, shell) {
  const helpButton = (/** @type {string} */ text) =>
    button(text, () => infoDialog(text, troubleshootingLines(name, shell)), { name });
  const manageButton = (/** @type {string} */ text, /** @type {() => unknown} */ action) =>
    shell.may("manage") && button(text, action);
  const { rate, admitted, inside } = shell.status;
  const count = Math.min(MANUAL_ADMISSION_COUNT, rate.capacity - admitted - inside);
  switch (name) {
    case "proxy":
    case "no-addresses":
    case "clock":
    case "held-up":
    case "unheard":
    case "unwell":
    case "lagging":
      return helpButton(messages.howToFix);
    case "restored":
      return shell.may("keys") && button(messages.resumeSalesButton, () => resumeSales(shell));
    case "bypass":
      return manageButton(messages.endBypass, () => protect(shell));
    case "stuck":
      return manageButton(messages.admitNow(count), () => admit(shell, count));
    case "sold-out":
      return manageButton(messages.announceSoldOut, () => message(shell));
    case "paused":
      return manageButton(messages.resumeAdmissions, () => resume(shell));
    case "concentrated":
    case "one-source":
      return (
        shell.screen !== "sources" && html("a", { class: "button", href: shell.link("sources") }, messages.viewSources)
      );
    case "silent":
    case "refused":
      return (
        shell.screen !== "webhooks" &&
        html("a", { class: "button", href: shell.link("webhooks") }, messages.viewWebhooks)
      );
    default:
      return null;
  }
}

/** @param {Shell} shell */
export function renderBanner(shell) {
  const alarm = activeAlarm(shell);
  const { name, says: headline, more: detail } = alarm ?? normalBanner(shell);
  const severity = alarm ? "act" : ["calm", "asking"].includes(name) ? "calm" : "note";
  const banner = byId("call");
  // Update the live region only when the banner's kind or the sale's state changes, so that screen readers do not
  // announce every new number. Clear it once its numbers are outdated, because it can still be read by browsing.
  const [state, text, liveRegion] = [shell.status?.state ?? "", `${headline} ${detail}`, byId("called")];
  if (banner.dataset.call !== name || banner.dataset.mood !== severity || banner.dataset.sale !== state)
    liveRegion.textContent = text;
  else if (liveRegion.textContent !== text) liveRegion.textContent = "";
  Object.assign(banner.dataset, { call: name, mood: severity, sale: state });
  banner.setAttribute("aria-label", messages.bannerLabel);
  redraw(
    banner,
    html("time", {}, formatTime(shell.now(), shell.zone)),
    html("p", {}, html("b", {}, headline), " ", html("span", {}, detail)),
    html("span", { class: "deed" }, bannerAction(name, shell)),
  );
}
