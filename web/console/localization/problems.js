// @ts-check
// Korean translations of the API's error responses, whose titles and details are in English.

/** Messages by problem type, for the errors that staff can cause. @type {Record<string, string | undefined>} */
const KOREAN_BY_KIND = {
  "already-in": "이미 입장한 예매입니다.",
  archived: "보관된 티켓 오픈은 변경할 수 없습니다.",
  "booking-cancelled": "취소된 예매입니다.",
  "code-replaced": "재발급되어 더 이상 쓸 수 없는 코드입니다.",
  "extract-running": "다른 발췌본을 내려받는 중입니다. 끝난 뒤에 다시 시도하세요.",
  "hall-in-use": "이미 판매 중인 좌석과 맞지 않는 배치도입니다.",
  "hold-booked": "이미 예매된 선점입니다.",
  "hold-over": "선점 시간이 끝났습니다.",
  "id-in-use": "이미 쓰인 이름입니다.",
  "id-reused": "이미 다른 내용으로 쓰인 이름입니다.",
  "lobby-closed": "대기실이 이미 마감되었습니다.",
  "no-beacon": "난수 비콘을 쓰지 않는 추첨입니다.",
  "no-more-extensions": "더 이상 연장할 수 없습니다.",
  "nothing-to-admit": "지금은 입장시킬 수 있는 사람이 없습니다.",
  "other-showing": "다른 회차의 예매입니다.",
  "payment-under-way": "결제가 진행 중입니다.",
  "place-rule": "좌석 규칙에 어긋납니다.",
  "refund-due": "예매되지 않았습니다. 받은 금액은 환불 대상입니다.",
  "sale-over": "판매가 끝난 회차입니다.",
  "seats-taken": "선택할 수 없는 좌석이 있습니다.",
  "too-large": "요청이 너무 큽니다.",
  "unknown-booking": "없는 예매입니다.",
  "unknown-check-in": "없는 입장 기록입니다.",
  "unknown-hold": "없는 선점입니다.",
  "unknown-opening": "없는 티켓 오픈입니다.",
  "unknown-plan": "없는 좌석 배치도입니다.",
  "unknown-refund": "없는 환불 건입니다.",
  "unknown-seats": "없는 좌석입니다.",
  "unknown-showing": "없는 회차입니다.",
  "unknown-source": "없는 접속지입니다.",
  "unknown-ticket": "없는 대기표입니다.",
  "wrong-state": "지금 판매 상태에서는 할 수 없습니다.",
};

/** Messages for `invalid` problems, by the name of the rejected field. @type {Record<string, string | undefined>} */
const KOREAN_BY_INVALID_FIELD = {
  closes_at: "판매 종료 시각이 올바르지 않습니다.",
  drains_at: "대기열 마감 시각이 올바르지 않습니다.",
  ends_at: "종료 시각은 시작 시각보다 늦어야 합니다.",
  format: "이 목록은 엑셀 파일로 저장할 수 없습니다. CSV로 저장하세요.",
  opens_at: "오픈 시각이 올바르지 않습니다.",
  "policy.join": "회원만 참여하게 하려면 서버에 claims.issuers 설정이 필요합니다.",
  "policy.phases": "회원 전용 단계를 쓰려면 서버에 claims.issuers 설정이 필요합니다.",
  poster: "포스터는 https://로 시작하는 이미지 주소여야 합니다.",
};

/** @param {Record<string, any>} problem @returns {string} */
export const problemKind = ({ type }) => type?.split(":").pop() ?? "";

/** The Korean message for a problem document. Appends the English detail only if there is no specific translation.
 * @param {Record<string, any>} problem */
export function koreanMessage(problem) {
  const { field, detail, title, seat, seats = seat ? [seat] : [] } = problem;
  const translation =
    problemKind(problem) === "invalid" ? KOREAN_BY_INVALID_FIELD[field] : KOREAN_BY_KIND[problemKind(problem)];
  const seatNames = seats
    .map((/** @type {string | {seat: string}} */ entry) => (typeof entry === "string" ? entry : entry.seat))
    .join(", ");
  if (translation) return seatNames ? `${translation} (${seatNames})` : translation;
  const cause = detail ?? title;
  return (
    (problemKind(problem) === "invalid" ? "입력한 값이 올바르지 않습니다." : "처리되지 않았습니다.") +
    (cause ? ` (${cause})` : "")
  );
}

/** @deprecated Use `problemKind`. */
export const kindOf = problemKind;
/** @deprecated Use `koreanMessage`. */
export const inKorean = koreanMessage;
