// @ts-check
// @served-as seat-deeds.js
// What the box office does to seats.

import { faresOf } from "../prices/fares.js";
import { loggedField } from "../widgets/logged-field.js";
import { html } from "../widgets/markup.js";
import { ask } from "../widgets/dialogs.js";
import { counted, say, sums } from "../localization/localization.js";
import { uuid } from "../../shared/digest.js";

/**
 * @typedef {import("./hall-drawing.js").Seat} Seat
 * @typedef {{shell: import("../shell/shell.js").Shell, showing: string, seats: Seat[], prices: import("../prices/fares.js").PriceList}} Chosen
 */

const NAMED = 8;

/** @param {Seat[]} seats */
export const namesOf = (seats) => (seats.length > NAMED ? counted(seats.length, "seat", "석") : seats.map(({ label }) => label).join(", "));
/** At today's standard prices. @param {Chosen["prices"]} prices @param {Seat[]} seats */
export const totalOf = (prices, seats) => sums(seats.map(({ id }) => faresOf(prices, id)[0].price));
/** @param {Seat[]} seats */
export const idsOf = (seats) => seats.map(({ id }) => id);

/** @param {Chosen} chosen */
export const hold = ({ shell, showing, seats }) =>
  shell.send(`${say("Held:", "잡아 두었습니다:")} ${namesOf(seats)}`, "PUT", `/holds/${uuid()}`, { showing, seats: idsOf(seats) });

/** @param {Chosen} chosen @param {string} held */
export const extend = ({ shell }, held) => shell.send(say("Held for longer.", "시간을 늘렸습니다."),
  "PUT", `/holds/${held}/extensions/${uuid()}`);

/** @param {Chosen} chosen @param {string} held */
export const release = ({ shell }, held) => shell.send(say("Seats released.", "선점을 해제했습니다."), "DELETE", `/holds/${held}`);

/** @param {Chosen} chosen */
export async function block({ shell, showing, seats }) {
  const reason = html("input", { name: "reason", required: true, maxlength: 200, autocomplete: "off" });
  const isSure = await ask({
    title: say(`Take ${namesOf(seats)} off sale?`, `${namesOf(seats)} 판매를 중지할까요?`),
    fields: [loggedField(say("Reason", "사유"), reason, "wide")],
    no: say("Don't", "그만두기"), yes: say("Block", "판매 중지"),
  });
  const done = `${say("Blocked:", "판매를 중지했습니다:")} ${namesOf(seats)}`;
  if (isSure) await shell.send(done, "PATCH", `/showings/${showing}/seats`, { block: idsOf(seats), reason: reason.value });
}

/** @param {Chosen} chosen */
export const free = ({ shell, showing, seats }) =>
  shell.send(`${say("On sale:", "판매를 시작했습니다:")} ${namesOf(seats)}`, "PATCH", `/showings/${showing}/seats`, { free: idsOf(seats) });
