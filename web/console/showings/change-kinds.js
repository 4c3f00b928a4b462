// @ts-check
// The kinds of change to a showing, each with its form fields, its consequences and its PATCH body.

import { reprice as priceChange } from "./change-prices.js";
import { changes as editedValues, patchOf, timeField, titleFields, venueFields } from "../widgets/edits.js";
import { acceptsDuplicates } from "./external-ids.js";
import { hallOf, small as drawOverview } from "../hall/hall-drawing.js";
import { field, html } from "../widgets/markup.js";
import { planFiles as planFileFields } from "../plans/plan-files.js";
import { ask as confirmDialog } from "../widgets/dialogs.js";
import {
  counted as formatCount,
  moment as formatDateTime,
  say as localize,
  titled as localizedTitle,
} from "../localization/localization.js";
import { uuid } from "../../shared/digest.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {{showing: import("../shell/shell.js").Showing, form: HTMLFormElement, bookings: number, held: number, paid: string}} ChangeImpact
 *
 * @typedef {object} ChangeKind
 * @property {string[]} name The title and a short explanation
 * @property {Node[]} fields
 * @property {string} deed The submit button's label
 * @property {(impact: ChangeImpact) => (string | false)[]} follows Lists the consequences
 * @property {(impact: ChangeImpact) => Promise<object | null>} patch Builds the PATCH body; null if the user cancels
 * @property {() => [showing: string, patch: object][]} [others] Patches for other showings that the change also affects
 */

/** Uploads a plan under a new, generated name, since plans are immutable. Returns the name.
 * @param {Shell} shell @param {ChangeImpact} impact @param {import("../plans/plan-files.js").Plan} plan */
async function addPlan(shell, { showing }, { seating, details }) {
  const name = `${showing.showing.slice(0, 50)}-${uuid().slice(0, 8)}`;
  await shell.command("PUT", `/plans/${name}`, { seating, details });
  return name;
}

/** @param {Shell} shell @param {string} text */
const shopNotificationText = (shell, text) =>
  shell.watch.receivers?.length === 0
    ? localize(
        "No shop is told: the settings name no receiver of webhooks.",
        "웹훅 받는 곳이 없어 예매 사이트에는 알리지 않습니다.",
      )
    : text;

/** @param {ChangeImpact} impact */
const bookingsKeptText = ({ bookings }) =>
  bookings > 0 &&
  localize(
    `${formatCount(bookings, "booking", "")} will stay, with the same seats.`,
    `예매 ${bookings}건은 같은 좌석으로 유지됩니다.`,
  );

/** @param {ChangeKind} kind @param {ChangeImpact} impact @param {string} yes */
const confirmChange = (kind, impact, yes) =>
  confirmDialog({
    title: `${localizedTitle(impact.showing)}: ${yes}?`,
    lines: kind.follows(impact),
    danger: true,
    no: localize("Leave it", "그대로 두기"),
    yes,
    type: {
      count: impact.bookings,
      label: localize(
        `Type ${impact.bookings}, the bookings concerned`,
        `해당하는 예매 수(${impact.bookings})를 입력하세요`,
      ),
    },
  });

/** @param {Shell} shell @param {ChangeImpact["showing"]} showing @returns {ChangeKind} */
const correctionChange = (shell, showing) => ({
  name: localize(
    ["Correct it", "the title, hall name, venue or id; bookings stay"],
    ["정정", "제목, 상영관 이름, 장소, ID, 예매는 그대로"],
  ),
  fields: [
    ...titleFields(showing),
    field(localize("The hall's name", "상영관 이름"), html("input", { name: "hall", maxlength: 200 }), "wide"),
    ...venueFields(),
  ],
  deed: localize("Correct it", "정정하기"),
  follows: (impact) => [
    localize("Tickets and pages say the new name.", "티켓과 예매 페이지에 새 이름이 표시됩니다."),
    bookingsKeptText(impact),
  ],
  async patch(impact) {
    const { hall: name, ...patch } = patchOf(impact.form, impact.showing);
    if (patch.external_id && !(await acceptsDuplicates(shell.desk, shell.opening, [{ ...impact.showing, ...patch }])))
      return null;
    if (!name) return patch;
    const { seating, details } = await shell.read(`/plans/${impact.showing.plan}`);
    return { ...patch, plan: await addPlan(shell, impact, { seating: { ...seating, name }, details }) };
  },
});

/** @param {Shell} shell @param {ChangeImpact["showing"]} showing @returns {ChangeKind} */
const postponementChange = (shell, { time_zone: zone }) => ({
  name: localize(["Postpone it", "or correct its time; bookings stay"], ["연기", "또는 시각 정정, 예매는 그대로"]),
  fields: [
    timeField(localize("New time", "새 시각"), "starts_at", zone),
    timeField(localize("Ends, if known", "종료, 선택"), "ends_at", zone, false),
  ],
  deed: localize("Postpone it…", "연기하기…"),
  follows(impact) {
    const { starts_at: at } = editedValues(impact.form);
    const newTime = at ? formatDateTime(at, zone) : localize("the new time", "새 시각");
    return [
      localize(
        `Tickets and pages say ${newTime}, and the seats that are left go on selling.`,
        `티켓과 예매 페이지에 표시됩니다: ${newTime}. 잔여석은 계속 판매됩니다.`,
      ),
      Date.parse(at) < shell.now() && localize("That time is in the past.", "이미 지난 시각입니다."),
      Boolean(impact.showing.ends_at) &&
        localize(
          "Unless you change it, the end moves with the start.",
          "종료 시각은 따로 고치지 않으면 시작 시각과 함께 옮겨집니다.",
        ),
      bookingsKeptText(impact),
      shopNotificationText(
        shell,
        localize(
          "The shop is told. It writes to the buyers; we have no addresses.",
          "예매 사이트에 알립니다. 예매한 분에게는 예매 사이트가 연락합니다.",
        ),
      ),
      localize(
        "Nothing is refunded automatically. Cancel the booking of who can't come.",
        "자동 환불은 없습니다. 못 오는 분의 예매는 따로 취소하세요.",
      ),
    ];
  },
  async patch(impact) {
    const patch = editedValues(impact.form);
    return !patch.starts_at || (await confirmChange(this, impact, localize("Postpone it", "연기하기"))) ? patch : null;
  },
});

/** @param {Shell} shell @returns {ChangeKind} */
const cancellationChange = (shell) => ({
  name: localize(["Cancel it", "with all its bookings"], ["취소", "모든 예매도 취소"]),
  fields: [],
  deed: localize("Cancel the showing…", "회차 취소…"),
  follows: ({ bookings, held, paid }) => [
    localize("It is not sold any more.", "판매가 끝납니다."),
    held > 0 && localize(`Who is choosing loses ${formatCount(held, "seat", "")}.`, `선택 중인 ${held}석이 풀립니다.`),
    localize(
      `${formatCount(bookings, "booking", "")} will be cancelled. This can't be undone.`,
      `예매 ${bookings}건이 취소됩니다. 되돌릴 수 없습니다.`,
    ),
    paid &&
      shell.status.rules.payment === "none" &&
      localize(
        "Bookings that fans confirmed without paying get no refund.",
        "결제 없이 확정된 예매는 환불 대상이 아닙니다.",
      ),
    paid && localize(`Refunds of up to ${paid} become due.`, `결제된 금액은 환불 대상이 됩니다: 최대 ${paid}.`),
    shopNotificationText(
      shell,
      localize("The shop is told once for each booking.", "예매마다 한 번씩 예매 사이트에 알립니다."),
    ),
  ],
  async patch(impact) {
    return (await confirmChange(this, impact, localize("Cancel the showing", "회차 취소")))
      ? { cancelled: true }
      : null;
  },
});

/** @param {Shell} shell @returns {ChangeKind} */
const reopeningChange = (shell) => ({
  name: localize(["Sell it again", "without the old bookings"], ["다시 판매", "취소된 예매는 돌아오지 않음"]),
  fields: [],
  deed: localize("Put it on sale again", "다시 판매하기"),
  follows: () => [
    localize("It is sold again. What was cancelled stays cancelled.", "다시 판매합니다. 취소된 예매는 그대로입니다."),
  ],
  patch: async ({ showing }) =>
    (await acceptsDuplicates(shell.desk, shell.opening, [showing])) ? { cancelled: false } : null,
});

/** @param {Shell} shell @returns {ChangeKind} */
function planReplacement(shell) {
  const files = planFileFields(shell);
  return {
    name: localize(
      ["Another plan", "once something was sold, only more seats"],
      ["좌석 배치도 교체", "판매 후에는 좌석 추가만 가능"],
    ),
    fields: files.fields,
    deed: localize("Use this plan…", "이 배치도 쓰기…"),
    follows: (impact) => [
      localize("Visitors see the new hall.", "방문자에게 새 배치도가 보입니다."),
      localize(
        "Once a seat was sold or is held, every old seat must be there, with its name and price.",
        "팔렸거나 선택 중인 좌석이 있으면, 기존 좌석이 같은 이름과 가격으로 모두 있어야 합니다.",
      ),
      localize(
        "Prices and kinds of seats that the files don't name stay as they are.",
        "파일에 없는 가격과 좌석 종류는 그대로 유지됩니다.",
      ),
      bookingsKeptText(impact),
    ],
    async patch(impact) {
      const old = await shell.read(`/plans/${impact.showing.plan}`);
      const plan = await files.read(old);
      const [before, after] = [await shell.hall(impact.showing.plan), hallOf(plan)];
      const [oldCount, newCount] = [before, after].map(({ seats }) => formatCount(seats.length, "seat", "석"));
      const unpriced = after.seats.filter(({ price }) => !price).length;
      const isConfirmed = await confirmDialog({
        title: localize(`${newCount} instead of ${oldCount}?`, `${oldCount}에서 ${newCount}으로 바꿀까요?`),
        lines: [
          localize("Strong seats are new.", "진한 좌석이 새 좌석입니다."),
          unpriced > 0 && `${localize("Without a price:", "가격 없음:")} ${formatCount(unpriced, "seat", "석")}`,
        ],
        fields: [drawOverview(after, ({ id }) => (before.byId.has(id) ? "booked" : "free")).svg],
        no: localize("Leave it", "그대로 두기"),
        yes: localize("Use this plan", "이 배치도 쓰기"),
      });
      return isConfirmed ? { plan: await addPlan(shell, impact, plan) } : null;
    },
  };
}

/** @param {Shell} shell @param {ChangeImpact["showing"]} showing
 * @param {import("../prices/fares.js").PriceList} prices The prices of the showing's plan
 * @returns {Record<string, ChangeKind>} */
export const changeKinds = (shell, showing, prices) => ({
  correct: correctionChange(shell, showing),
  prices: priceChange(shell, showing, prices),
  postpone: postponementChange(shell, showing),
  ...(showing.cancelled ? { reopen: reopeningChange(shell) } : { cancel: cancellationChange(shell) }),
  plan: planReplacement(shell),
});

/** @deprecated Use `changeKinds`. */
export const kindsOf = changeKinds;
