// @ts-check
// What the door says of a ticket, and the questions with which staff correct a scan.

import { seatsIn } from "./arrivals.js";
import { seatsOf } from "./check-ins.js";
import { typeCounts } from "../prices/fares.js";
import { html } from "../widgets/markup.js";
import { ask } from "../widgets/dialogs.js";
import { clock, moment, placeNames, say, showingName } from "../localization/localization.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("./check-ins.js").Verdict} Verdict
 * @typedef {import("./check-ins.js").Guest} Guest
 * @typedef {import("../prices/fares.js").TicketType} TicketType
 */

/** More seats than these would push the rest off a phone's screen. */
const NAMED = 8;

/** The time first: a phone cuts off the rest. @param {Shell["showings"][number]} showing */
export const nameOf = (showing) => `${moment(showing.starts_at, showing.time_zone)}, ${showingName(showing)}`;

/** The seats of one check-in. @param {Pick<Verdict, "guest" | "entry">} verdict */
export const placesOf = ({ guest, entry }) => guest?.places.filter(({ seat }) => !entry || seatsIn([entry], [seat]).length > 0) ?? [];

/** @param {Guest["places"]} places */
export const namesOf = (places) => placeNames(places.slice(0, NAMED)) + (places.length > NAMED ? " …" : "");

/** "1 of 4 are in", for a party that arrives separately. @param {Guest} guest */
function progress(guest) {
  const [here, all] = [seatsIn(guest.entries, seatsOf(guest)).length, guest.places.length];
  return here < all || guest.entries.length > 1 ? say(`, ${here} of ${all} in`, `, ${all}명 중 ${here}명 입장`) : "";
}

/** What to do, what is read from afar, and why. @param {Shell} shell @param {Verdict} verdict */
export function wordsOf(shell, verdict) {
  const { outcome, guest, entry, showing } = verdict;
  const [other, places] = [shell.showings.find((one) => one.showing === showing), placesOf(verdict)];
  const [count, names] = [guest?.count ?? places.length, namesOf(places)];
  const toBoxOffice = say("Send them to the box office.", "매표소로 안내하세요.");
  switch (outcome) {
    case "admitted": return [say(`Let ${count} in`, `${count}명 입장`), names, guest && guest.reference + progress(guest)];
    case "undone": return [say("Check-in undone", "입장 취소됨"), "", say(`${names} can be scanned again.`, `${names} 좌석은 다시 입장할 수 있습니다.`)];
    case "already": return [say("Already in", "이미 입장함"), entry && clock(entry.at, shell.zone),
      say(`${names || "They"} came in at “${entry?.door}”. Were they only outside for a moment?`, `${names} 입장한 곳: ${entry?.door}. 잠시 나갔던 분인가요?`)];
    case "elsewhere": return [say("Another showing", "다른 회차"), "", other ? nameOf(other) : showing];
    case "cancelled": return [say("Cancelled", "취소된 예매"), "", toBoxOffice];
    case "replaced": return [say("Code replaced", "재발급 전 코드"), "", `${say("Ask for the new ticket.", "새 티켓을 확인하세요.")} ${toBoxOffice}`];
    case "unknown": return [say("No such booking", "없는 예매"), "", say("Is it a ticket for something else?", "다른 공연의 티켓인지 확인하세요.")];
    case "unlisted": return [say("Not on this list", "명단에 없음"), "",
      say("Mistyped, for another showing, or booked just now. Ask for the ticket’s code.", "잘못 입력했거나, 다른 회차이거나, 방금 한 예매입니다. QR 코드를 확인하세요.")];
    default: return [say("Not valid", "유효하지 않음"), "", say("A letter is wrong, or the code is no ticket for this.", "예매 번호가 틀렸거나 이 공연의 티켓이 아닙니다.")];
  }
}

/** The seats whose guests are at the door; none if nothing is to change. @param {Guest["places"]} places @param {TicketType[]} types */
export async function askWhoIsHere(places, types) {
  const boxes = places.map(({ seat }) => html("input", { type: "checkbox", name: "here", value: seat }));
  const check = () => boxes[0].setCustomValidity(boxes.some(({ checked }) => checked) ? "" : say("Choose at least one seat.", "좌석을 하나 이상 고르세요."));
  check();
  const isSure = await ask({
    title: say("Who is here?", "누가 입장하나요?"),
    lines: [say("The others can come later with the same ticket.", "나머지 일행은 같은 티켓으로 나중에 입장할 수 있습니다.")],
    fields: [html("div", { class: "party", oninput: check }, places.map((place, at) =>
      html("label", {}, boxes[at], html("b", {}, placeNames([place])), typeCounts(types, [place]))))],
    no: say("Everybody", "모두 입장"), yes: say("Only these", "선택한 좌석만"),
  });
  const seats = boxes.filter(({ checked }) => checked).map(({ value }) => value);
  return isSure && seats.length < places.length ? seats : [];
}

/** @param {Shell} shell @param {Guest} guest @param {import("./arrivals.js").Entry} entry */
export const askToUndo = (shell, guest, entry) => ask({
  title: say(`Undo the check-in of ${namesOf(placesOf({ guest, entry }))}?`, `${namesOf(placesOf({ guest, entry }))} 입장을 취소할까요?`),
  lines: [`${clock(entry.at, shell.zone)}, ${entry.door}`, say("The ticket then admits these seats again.", "이 티켓으로 다시 입장할 수 있게 됩니다.")],
  danger: true, no: say("Leave it", "그대로 두기"), yes: say("Undo it", "입장 취소"),
});
