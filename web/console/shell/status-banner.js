// @ts-check
// @served-as line.js
// The status banner at the top of the console. It shows either that all is well, or the most urgent alarm with a button
// to act on it.

import { alarmOf as activeAlarm, pauseOf as currentPause } from "../monitoring/alarms.js";
import { hasShop } from "./links.js";
import { button, byId, html, redraw } from "../widgets/markup.js";
import { explain as infoDialog } from "../widgets/dialogs.js";
import { admit, message, resume } from "./sale-actions.js";
import {
  clock as formatTime,
  counted as formatCount,
  people as formatPeople,
  say as localize,
  when as formatShortTime,
} from "../localization/localization.js";

/** @typedef {import("./shell.js").Shell} Shell */

const MANUAL_ADMISSION_COUNT = 10;

/** A sentence that summarises the sale's progress. @param {Shell} shell */
function progressText({ status, watch: monitor, zone, showings }) {
  const hasSeats = showings.length > 0;
  const { free, booked } = monitor.sales?.total ?? status.seats;
  const [opensAt, freeSeats, sold] = [
    formatShortTime(status.opens_at, zone),
    formatCount(free, "seat", "석"),
    formatCount(booked, "seat", "석"),
  ];
  const [lobby, waiting] = [formatPeople(status.lobby), formatPeople(status.waiting)];
  const soldOutTime = monitor.pace.goneAt && formatShortTime(monitor.pace.goneAt, zone);
  switch (status.state) {
    case "scheduled":
      return localize(
        `Tickets open ${opensAt}; ${lobby} in the lobby.`,
        `${opensAt}에 오픈합니다. 대기실에 ${lobby}이 있습니다.`,
      );
    case "drawing":
      return localize("The order is being drawn.", "순서를 추첨하고 있습니다.");
    case "draining":
      return localize(`The line is closed, with ${waiting} in it.`, `대기열을 마감했습니다. ${waiting}이 남았습니다.`);
    case "closed":
      if (!hasSeats) return localize("The waiting room is closed.", "대기실이 종료되었습니다.");
      return localize(`The sale is over, with ${sold} sold.`, `판매가 끝났습니다. ${sold}이 팔렸습니다.`);
    default:
      if (!hasSeats) return localize(`${waiting} in line.`, `${waiting}이 기다립니다.`);
      if (status.sold_out) return localize("Sold out.", "매진되었습니다.");
      if (!soldOutTime) return localize(`${freeSeats} left.`, `${freeSeats} 남았습니다.`);
      return localize(
        `${freeSeats} left; at this pace gone at about ${soldOutTime}.`,
        `${freeSeats} 남았고, 이 속도면 ${soldOutTime}쯤 매진됩니다.`,
      );
  }
}

/** The banner's content when no alarm is active.
 * @param {Shell} shell @returns {import("../monitoring/alarms.js").Banner} */
function normalBanner(shell) {
  const { status, watch: monitor } = shell;
  if (monitor.unheardSince !== null || !monitor.sales)
    return { name: "asking", says: localize("Asking how it is…", "현황을 확인하고 있습니다…"), more: "" };
  if (status.state === "paused") {
    const pause = currentPause(shell);
    const since = pause && formatShortTime(pause.at, shell.zone);
    return {
      name: "paused",
      says: pause
        ? localize(`Paused by ${pause.who} since ${since}.`, `${since}부터 입장 일시 중지 (${pause.who}).`)
        : localize("Paused.", "입장 일시 중지 상태입니다."),
      more: localize("Who is inside can go on booking.", "안에 있는 분은 계속 예매할 수 있습니다."),
    };
  }
  const isDegraded =
    !monitor.receivers ||
    monitor.instances.length === 0 ||
    monitor.instances.some(({ unwell: failingParts }) => failingParts.some((part) => part !== "sources"));
  if (isDegraded)
    return {
      name: "unwell",
      says: localize("A part of the service does not answer.", "서비스 일부가 응답하지 않습니다."),
      more: progressText(shell),
    };
  // A shop with its own frontend needs no payment URL. Its first booking proves that visitors can pay.
  if (
    shell.showings.length > 0 &&
    status.rules.payment === "merchant" &&
    !hasShop() &&
    monitor.sales?.total.sold === 0
  ) {
    return {
      name: "unpayable",
      says: localize("Fans cannot pay on usher's pages.", "usher 페이지에서는 관객이 결제할 수 없습니다."),
      more: localize(
        "Set pages.payment_url, or turn the shop off in Rules.",
        "pages.payment_url을 설정하거나 규칙에서 예매 사이트 결제를 끄세요.",
      ),
    };
  }
  return { name: "calm", says: localize("All is well.", "이상 없습니다."), more: progressText(shell) };
}

/** Technical instructions for the alarms that only an engineer can resolve.
 * @param {string} name @param {Shell} shell */
function troubleshootingLines(name, { watch: { instances } }) {
  if (name === "proxy") {
    const address = instances.find(({ proxy }) => proxy)?.proxy?.address;
    return [
      localize(
        `All visitors seem to come from ${address}, and share its limit.`,
        `모든 방문자가 ${address}에서 오는 것으로 보여 한도를 함께 씁니다.`,
      ),
      localize(
        "If that is your proxy, let it send X-Forwarded-For, and start usher with:",
        "운영 중인 프록시라면 X-Forwarded-For를 보내게 하고, 다음 설정으로 다시 시작하세요.",
      ),
      `limits.trusted_proxies = ["${address}"]`,
    ];
  }
  if (name === "no-addresses") {
    return [
      localize(
        "Visitors can still join, but one address can take any number of queue tickets.",
        "방문자는 참여할 수 있지만, 한 주소에서 대기표를 제한 없이 받을 수 있습니다.",
      ),
      localize(
        "Let the proxy send X-Forwarded-For. For nginx:",
        "프록시가 X-Forwarded-For를 보내게 하세요. nginx에서는:",
      ),
      "proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;",
    ];
  }
  if (name === "clock") {
    return [
      localize(
        "Let the servers and this device set their time by the network (NTP). On Linux:",
        "서버와 이 기기의 시간 동기화(NTP)를 켜세요. Linux에서는:",
      ),
      "timedatectl set-ntp true",
    ];
  }
  return [
    name === "unheard" &&
      localize("See first whether this device has a network.", "먼저 이 기기의 네트워크를 확인하세요."),
    name === "lagging" &&
      localize(
        "The views are behind the log: a projector is gone, or slow.",
        "뷰가 로그보다 늦습니다. projector가 멈췄거나 느립니다.",
      ),
    localize(
      "/health/ready of each instance names the part with the fault.",
      "각 인스턴스의 /health/ready에 문제가 있는 부분이 나옵니다.",
    ),
    ...new Set(instances.flatMap(({ unwell: failingParts }) => failingParts)),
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
      return helpButton(localize("Show the setting", "고칠 설정 보기"));
    case "clock":
      return helpButton(localize("How to set it", "맞추는 방법 보기"));
    case "unheard":
    case "unwell":
    case "lagging":
      return helpButton(localize("What to tell the engineer", "기술 담당자에게 전할 내용"));
    case "stuck":
      return manageButton(localize(`Let ${count} in now`, `${count}명 입장시키기`), () => admit(shell, count));
    case "sold-out":
      return manageButton(localize("Tell them…", "안내 보내기…"), () => message(shell));
    case "paused":
      return manageButton(localize("Let people in again", "다시 입장시키기"), () => resume(shell));
    case "concentrated":
    case "one-source":
      return (
        shell.screen !== "sources" &&
        html("a", { class: "button", href: shell.link("sources") }, localize("See the sources", "접속지 보기"))
      );
    case "silent":
    case "refused":
      return (
        shell.screen !== "webhooks" &&
        html("a", { class: "button", href: shell.link("webhooks") }, localize("See why", "이유 보기"))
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
  // Update the live region only when the banner's kind changes, so that screen readers do not announce every new
  // number.
  if (banner.dataset.call !== name || banner.dataset.mood !== severity)
    byId("called").textContent = `${headline} ${detail}`;
  Object.assign(banner.dataset, { call: name, mood: severity });
  banner.setAttribute("aria-label", localize("Now", "지금"));
  redraw(
    banner,
    html("time", {}, formatTime(shell.now(), shell.zone)),
    html("p", {}, html("b", {}, headline), " ", html("span", {}, detail)),
    html("span", { class: "deed" }, bannerAction(name, shell)),
  );
}

/** @deprecated Use `renderBanner`. */
export const showLine = renderBanner;
