// @ts-check
// The door screen's texts for each check-in result, and the dialogs with which staff correct a scan.

import { seatsIn as checkedInSeats } from "./arrivals.js";
import { seatsOf } from "./check-ins.js";
import { typeCounts } from "../prices/fares.js";
import { html } from "../widgets/markup.js";
import { ask as confirmDialog } from "../widgets/dialogs.js";
import {
  clock as formatTime,
  moment as formatDateTime,
  placeNames,
  say as localize,
  showingName,
} from "../localization/localization.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("./check-ins.js").Verdict} Verdict
 * @typedef {import("./check-ins.js").DoorBooking} DoorBooking
 * @typedef {import("../prices/fares.js").TicketType} TicketType
 */

/** The most seats named in a check-in result. More would push the rest of the result off a phone's screen. */
const MAX_NAMED_SEATS = 8;

/** A showing's label. The time comes first, because phones truncate the end.
 * @param {Shell["showings"][number]} showing */
export const showingLabel = (showing) =>
  `${formatDateTime(showing.starts_at, showing.time_zone)}, ${showingName(showing)}`;

/** The seats that one check-in covers. @param {Pick<Verdict, "guest" | "entry">} verdict */
export const checkInPlaces = ({ guest, entry }) =>
  guest?.places.filter(({ seat }) => !entry || checkedInSeats([entry], [seat]).length > 0) ?? [];

/** @param {DoorBooking["places"]} places */
export const shortPlaceNames = (places) =>
  placeNames(places.slice(0, MAX_NAMED_SEATS)) + (places.length > MAX_NAMED_SEATS ? " …" : "");

/** The text "1 of 4 in", for a group whose members arrive separately. @param {DoorBooking} guest */
function partyArrivalText(guest) {
  const [arrived, total] = [checkedInSeats(guest.entries, seatsOf(guest)).length, guest.places.length];
  return arrived < total || guest.entries.length > 1
    ? localize(`, ${arrived} of ${total} in`, `, ${total}명 중 ${arrived}명 입장`)
    : "";
}

/** The texts for a check-in result: `[headline, large text, explanation]`.
 * @param {Shell} shell @param {Verdict} verdict */
export function verdictTexts(shell, verdict) {
  const { outcome, guest, entry, showing } = verdict;
  const [otherShowing, places] = [
    shell.showings.find((candidate) => candidate.showing === showing),
    checkInPlaces(verdict),
  ];
  const [count, names] = [guest?.count ?? places.length, shortPlaceNames(places)];
  const toBoxOffice = localize("Send them to the box office.", "매표소로 안내하세요.");
  switch (outcome) {
    case "admitted":
      return [
        localize(`Let ${count} in`, `${count}명 입장`),
        names,
        guest && guest.reference + partyArrivalText(guest),
      ];
    case "undone":
      return [
        localize("Check-in undone", "입장 취소됨"),
        "",
        localize(`${names} can be scanned again.`, `${names} 좌석은 다시 입장할 수 있습니다.`),
      ];
    case "already":
      return [
        localize("Already in", "이미 입장함"),
        entry && formatTime(entry.at, shell.zone),
        localize(
          `${names || "They"} came in at “${entry?.door}”. Were they only outside for a moment?`,
          `${names} 입장한 곳: ${entry?.door}. 잠시 나갔던 분인가요?`,
        ),
      ];
    case "elsewhere":
      return [localize("Another showing", "다른 회차"), "", otherShowing ? showingLabel(otherShowing) : showing];
    case "cancelled":
      return [localize("Cancelled", "취소된 예매"), "", toBoxOffice];
    case "replaced":
      return [
        localize("Code replaced", "재발급 전 코드"),
        "",
        `${localize("Ask for the new ticket.", "새 티켓을 확인하세요.")} ${toBoxOffice}`,
      ];
    case "unknown":
      return [
        localize("No such booking", "없는 예매"),
        "",
        localize("Is it a ticket for something else?", "다른 공연의 티켓인지 확인하세요."),
      ];
    case "unlisted":
      return [
        localize("Not on this list", "명단에 없음"),
        "",
        localize(
          "Mistyped, for another showing, or booked just now. Ask for the ticket’s code.",
          "잘못 입력했거나, 다른 회차이거나, 방금 한 예매입니다. QR 코드를 확인하세요.",
        ),
      ];
    default:
      return [
        localize("Not valid", "유효하지 않음"),
        "",
        localize(
          "A letter is wrong, or the code is no ticket for this.",
          "예매 번호가 틀렸거나 이 공연의 티켓이 아닙니다.",
        ),
      ];
  }
}

/** Asks which members of a party have arrived. Returns their seats, or an empty list to leave the check-in as it is.
 * @param {DoorBooking["places"]} places @param {TicketType[]} types */
export async function askWhoIsHere(places, types) {
  const boxes = places.map(({ seat }) => html("input", { type: "checkbox", name: "here", value: seat }));
  const validate = () =>
    boxes[0].setCustomValidity(
      boxes.some(({ checked }) => checked) ? "" : localize("Choose at least one seat.", "좌석을 하나 이상 고르세요."),
    );
  validate();
  const isConfirmed = await confirmDialog({
    title: localize("Who is here?", "누가 입장하나요?"),
    lines: [
      localize(
        "The others can come later with the same ticket.",
        "나머지 일행은 같은 티켓으로 나중에 입장할 수 있습니다.",
      ),
    ],
    fields: [
      html(
        "div",
        { class: "party", oninput: validate },
        places.map((place, index) =>
          html("label", {}, boxes[index], html("b", {}, placeNames([place])), typeCounts(types, [place])),
        ),
      ),
    ],
    no: localize("Everybody", "모두 입장"),
    yes: localize("Only these", "선택한 좌석만"),
  });
  const seats = boxes.filter(({ checked }) => checked).map(({ value }) => value);
  return isConfirmed && seats.length < places.length ? seats : [];
}

/** @param {Shell} shell @param {DoorBooking} guest @param {import("./arrivals.js").CheckIn} entry */
export const askToUndo = (shell, guest, entry) =>
  confirmDialog({
    title: localize(
      `Undo the check-in of ${shortPlaceNames(checkInPlaces({ guest, entry }))}?`,
      `${shortPlaceNames(checkInPlaces({ guest, entry }))} 입장을 취소할까요?`,
    ),
    lines: [
      `${formatTime(entry.at, shell.zone)}, ${entry.door}`,
      localize("The ticket then admits these seats again.", "이 티켓으로 다시 입장할 수 있게 됩니다."),
    ],
    danger: true,
    no: localize("Leave it", "그대로 두기"),
    yes: localize("Undo it", "입장 취소"),
  });

/** @deprecated Use `showingLabel`. */
export const nameOf = showingLabel;
/** @deprecated Use `checkInPlaces`. */
export const placesOf = checkInPlaces;
/** @deprecated Use `shortPlaceNames`. */
export const namesOf = shortPlaceNames;
/** @deprecated Use `verdictTexts`. */
export const wordsOf = verdictTexts;
