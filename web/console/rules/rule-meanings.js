// @ts-check
// Describes each policy rule for the console's forms: its label, explanation, default and valid range.

import { say as localize } from "../localization/localization.js";

/**
 * @typedef {object} Rule
 * @property {string} name The field's name in the policy
 * @property {number | string | boolean | string[] | null} usual
 *   The default. If it is null, a number input may be left empty.
 * @property {string} says The label, which continues the sentence that the input starts
 * @property {string} means The explanation below the input
 * @property {number[]} [range] For a number: the minimum and maximum, in the input's unit
 * @property {number} [unit] Seconds per unit of the input
 * @property {string[]} [values] For a checkbox that maps to strings: the values for off and on
 * @property {boolean} [isList] Whether the value is a list of names, typed with commas
 * @property {(policy: Record<string, any>) => boolean} [needs] Whether the rule that this one depends on is on
 * @property {boolean} [ofQueue] Whether the rule also applies to an opening without seats
 */

const [MINUTE_S, HOUR_S] = [60, 3_600];
const admitsOnlyWhileSeatsLast = (/** @type {Record<string, any>} */ policy) => policy.only_while_seats_last;

/** The basic rules, which every venue needs to consider. @returns {Rule[]} */
export const mainRules = () => [
  {
    name: "capacity",
    usual: 200,
    range: [1, 1_000_000],
    ofQueue: true,
    says: localize("people are inside at the same time.", "명이 동시에 입장합니다."),
    means: localize(
      "More sell faster, but more often want the same seat.",
      "많을수록 빨리 팔리지만, 원하는 좌석이 자주 겹칩니다.",
    ),
  },
  {
    name: "max_seats",
    usual: 4,
    range: [1, 100],
    says: localize("seats at most for one person.", "석까지 한 사람이 살 수 있습니다."),
    means: localize("Counted over all their bookings.", "여러 번 나누어 사도 합쳐서 셉니다."),
  },
  {
    name: "hold_for_s",
    usual: 300,
    range: [1, 1_440],
    unit: MINUTE_S,
    says: localize("minutes we keep seats while they pay.", "분 동안 결제를 기다리며 좌석을 잡아 둡니다."),
    means: localize("Then the seats are free for others.", "그 뒤에는 다른 사람이 고를 수 있습니다."),
  },
  {
    name: "enter_within_s",
    usual: 120,
    range: [1, 60],
    unit: MINUTE_S,
    ofQueue: true,
    says: localize("minutes to come in when it is their turn.", "분 안에 입장해야 합니다."),
    means: localize("Then the next one is called.", "놓치면 다음 사람 차례가 됩니다."),
  },
  {
    name: "payment",
    usual: "merchant",
    values: ["none", "merchant"],
    says: localize("A shop takes the money.", "예매 사이트에서 결제합니다."),
    means: localize(
      "Without one, people book by themselves and pay nothing here.",
      "끄면 결제 없이 방문자가 직접 확정합니다.",
    ),
  },
  {
    name: "join",
    usual: "anyone",
    values: ["anyone", "claim"],
    ofQueue: true,
    says: localize("Only members may join.", "회원만 참여할 수 있습니다."),
    means: localize(
      "The shop vouches for them, and each has one place in line.",
      "예매 사이트가 회원임을 확인하고, 한 사람이 한 번만 줄을 섭니다.",
    ),
  },
  {
    name: "groups",
    usual: [],
    isList: true,
    needs: ({ join }) => join === "claim",
    ofQueue: true,
    says: localize("are the member groups that may join.", "그룹의 회원만 참여할 수 있습니다."),
    means: localize(
      "Needs “Only members”. Separate the shop's group names with commas. Empty: all members.",
      "“회원만 참여”를 켜야 합니다. 예매 사이트의 그룹 이름을 쉼표로 구분하세요. 비우면 모든 회원입니다.",
    ),
  },
  {
    name: "no_single_seat",
    usual: false,
    says: localize("Nobody may leave a single seat between others.", "한 자리만 남기지 않게 합니다."),
    means: localize("Fewer seats are left over at the end.", "마지막에 팔리지 않는 좌석이 줄어듭니다."),
  },
  {
    name: "wheelchair_until_s",
    usual: null,
    range: [0, 8_760],
    unit: HOUR_S,
    says: localize("hours before the showing, wheelchair places go to anyone.", "시간 전까지 휠체어석을 남겨 둡니다."),
    means: localize(
      "Until then they are kept for who needs them. Empty: never kept.",
      "그 뒤에는 누구나 살 수 있습니다. 비우면 남겨 두지 않습니다.",
    ),
  },
];

/** The rules that protect against bots and resellers. @returns {Rule[]} */
export const protectiveRules = () => [
  {
    name: "max_per_source",
    usual: null,
    range: [1, 2_000_000],
    ofQueue: true,
    says: localize("queue tickets at most from one address.", "장까지 한 주소에서 대기표를 받습니다."),
    means: localize(
      "Signed-in members do not count. Empty: no limit, and Sources shows nothing.",
      "로그인한 회원은 세지 않습니다. 비우면 제한하지 않고 접속지도 기록하지 않습니다.",
    ),
  },
  {
    name: "max_per_source_after_draw",
    usual: null,
    range: [1, 2_000_000],
    needs: ({ max_per_source: limit }) => limit !== null,
    ofQueue: true,
    says: localize("from one address once the draw is over.", "장까지 추첨 후에는 한 주소에서 받습니다."),
    means: localize(
      "So a school can still join behind the draw. Needs the limit above. Empty: that limit stays.",
      "학교처럼 주소를 함께 쓰는 사람들이 추첨 뒤에 줄을 설 수 있습니다. 위 한도가 필요하며, 비우면 위 한도를 따릅니다.",
    ),
  },
  {
    name: "only_while_seats_last",
    usual: false,
    says: localize("People are called only while seats last.", "좌석이 남아 있을 때만 입장시킵니다."),
    means: localize("Nobody comes into a hall that is sold out.", "매진된 상영관에 들어오는 사람이 없습니다."),
  },
  {
    name: "return_within_s",
    usual: null,
    range: [1, 1_440],
    unit: MINUTE_S,
    needs: admitsOnlyWhileSeatsLast,
    says: localize(
      "minutes at most of random delay before cancelled seats return.",
      "분 이내의 무작위 시간 뒤에 취소표가 풀립니다.",
    ),
    means: localize(
      "So a reseller cannot hand them to a partner. Needs “only while seats last”. Empty: at once.",
      "암표상이 좌석을 넘겨주지 못합니다. “좌석이 남아 있을 때만 입장”을 켜야 합니다. 비우면 바로 풀립니다.",
    ),
  },
  {
    name: "waitlist_enter_within_s",
    usual: null,
    range: [1, 1_440],
    unit: MINUTE_S,
    needs: admitsOnlyWhileSeatsLast,
    says: localize("minutes to come in for somebody on the waitlist.", "분 안에 취소표 대기자가 입장해야 합니다."),
    means: localize(
      "They may close the page, and the shop notifies them. Needs “only while seats last”. Empty: no waitlist.",
      "페이지를 닫아도 예매 사이트가 알려 줍니다. “좌석이 남아 있을 때만 입장”을 켜야 합니다. 비우면 취소표 대기가 없습니다.",
    ),
  },
  {
    name: "rejoin",
    usual: false,
    ofQueue: true,
    says: localize("Members may join again after their turn.", "회원은 차례가 끝난 뒤 다시 줄을 설 수 있습니다."),
    means: localize(
      "At the back, while they are under their seat limit.",
      "1인 최대 좌석 수를 채우기 전까지, 맨 뒤에 섭니다.",
    ),
  },
];

/** @returns {Rule[]} */
export const furtherRules = () => [
  {
    name: "admissions_per_minute",
    usual: null,
    range: [1, 1_000_000],
    ofQueue: true,
    says: localize("people a minute are let in at most.", "명까지 1분에 입장합니다."),
    means: localize(
      "It spares a slow shop. Empty: no limit.",
      "느린 예매 사이트를 보호합니다. 비우면 제한이 없습니다.",
    ),
  },
  {
    name: "stay_for_s",
    usual: 600,
    range: [1, 1_440],
    unit: MINUTE_S,
    ofQueue: true,
    says: localize("minutes a visit lasts.", "분 동안 머무를 수 있습니다."),
    means: localize("Who holds seats by then may still pay.", "그때까지 잡은 좌석은 결제할 수 있습니다."),
  },
  {
    name: "max_extensions",
    usual: 1,
    range: [0, 10],
    says: localize("times they can ask for more time to pay.", "번 결제 시간을 연장할 수 있습니다."),
    means: localize("Each time as long again.", "한 번에 처음과 같은 시간만큼 늘어납니다."),
  },
  {
    name: "late_payment_grace_s",
    usual: 600,
    range: [0, 10_080],
    unit: MINUTE_S,
    says: localize("minutes a payment may be late.", "분까지 늦은 결제를 받습니다."),
    means: localize(
      "It books if the seats are still free; otherwise a refund is due.",
      "좌석이 남아 있으면 예매되고, 아니면 환불됩니다.",
    ),
  },
  {
    name: "max_payment_s",
    usual: null,
    range: [1, 336],
    unit: HOUR_S,
    says: localize(
      "hours at most for a slow payment, such as a bank transfer.",
      "시간까지 무통장 입금 등 느린 결제를 기다립니다.",
    ),
    means: localize(
      "The shop sets the deadline, and the seats stay held after the visit. Empty: off.",
      "기한은 예매 사이트가 정하고, 방문자가 나가도 선점이 유지됩니다. 비우면 쓰지 않습니다.",
    ),
  },
  {
    name: "away_after_s",
    usual: 600,
    range: [1, 1_440],
    unit: MINUTE_S,
    ofQueue: true,
    says: localize("minutes of silence at most, and somebody is away.", "분 동안 응답이 없으면 자리 비움입니다."),
    means: localize("They are passed over, and keep their place.", "건너뛰지만 순서는 유지됩니다."),
  },
  {
    name: "misses",
    usual: 1,
    range: [0, 100],
    ofQueue: true,
    says: localize("missed turns are forgiven.", "번까지 차례를 놓쳐도 됩니다."),
    means: localize("One more, and the place is gone.", "한 번 더 놓치면 순서가 사라집니다."),
  },
  {
    name: "max_tickets",
    usual: 2_000_000,
    range: [1, 2_000_000],
    ofQueue: true,
    says: localize("people in line at most.", "명까지 줄을 설 수 있습니다."),
    means: localize("Whoever comes then is turned away.", "그 뒤에 오는 사람은 받지 않습니다."),
  },
  {
    name: "sold_until_s",
    usual: 86_400,
    range: [-43_200, 525_600],
    unit: MINUTE_S,
    says: localize("minutes after it begins, a showing is still sold.", "분까지 상영 시작 후에도 판매합니다."),
    means: localize(
      "0: until it begins. -30: until half an hour before.",
      "0이면 시작 시각까지, -30이면 30분 전까지입니다.",
    ),
  },
  {
    name: "cancel_until_s",
    usual: null,
    range: [0, 8_760],
    unit: HOUR_S,
    says: localize("hours before the showing, people can still cancel.", "시간 전까지 직접 취소할 수 있습니다."),
    means: localize("Empty: only staff and the shop cancel.", "비우면 직원과 예매 사이트만 취소할 수 있습니다."),
  },
  {
    name: "companion_with_wheelchair",
    usual: false,
    says: localize("A companion’s place goes only with its wheelchair place.", "동반석은 휠체어석과 함께만 팝니다."),
    means: localize("So the two stay side by side.", "두 자리가 나란히 남습니다."),
  },
  {
    name: "books_again",
    usual: false,
    says: localize("A visit goes on after a booking.", "예매 후에도 계속 고를 수 있습니다."),
    means: localize("Who may have four can book two, and then two.", "4석까지라면 2석씩 두 번 살 수 있습니다."),
  },
  {
    name: "booking_names_seats",
    usual: false,
    says: localize("A payment must name its seats.", "결제에 좌석이 명시되어야 합니다."),
    means: localize(
      "Nobody pays for cheap seats and gets dear ones.",
      "싼 좌석을 결제하고 비싼 좌석을 받는 일이 없습니다.",
    ),
  },
];

export const allRules = () => [...mainRules(), ...protectiveRules(), ...furtherRules()];
