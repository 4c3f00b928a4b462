// @ts-check
// Why a hall's or a price table's file was rejected, in the console's language. The causes are defined in
// tools/import/src/cause.rs.

import { say as localize } from "../localization/localization.js";

/** @typedef {import("../../../client/schema.js").components["schemas"]["FileFault"]} FileError */

/** Korean message templates. `{0}` is replaced by the error's first value. The type makes a missing cause a type error.
 * @type {Record<FileError["cause"], string>} */
const KOREAN_MESSAGES = {
  unsupported: "{0} 형식은 지원하지 않습니다. 표(CSV, xlsx)를 쓰세요. 좌석 배치도는 pretix JSON도 됩니다.",
  "old-workbook": "xls 파일이거나 암호가 걸린 파일입니다. 암호 없는 xlsx나 CSV로 저장하세요.",
  "reduced-build": "이 서버는 엑셀 파일을 읽지 못합니다. CSV로 저장하거나 전체 빌드를 사용하세요.",
  "broken-workbook": "읽을 수 없는 엑셀 파일입니다. xlsx나 CSV로 다시 저장하세요.",
  "unknown-encoding": "지원하지 않는 문자 인코딩입니다. UTF-8로 저장하세요.",
  "tried-encodings": "UTF-8이 아닙니다. 이름이 깨져 보이면 “CSV UTF-8”로 저장하세요.",
  "file-too-large": "파일이 {0} MB보다 큽니다.",
  "workbook-too-large": "엑셀 파일의 내용이 너무 큽니다. 표만 새 파일에 복사하거나 CSV로 저장하세요.",
  "table-too-large": "표가 너무 큽니다. {0}행, {1}열까지 읽을 수 있고 셀 수에도 한도가 있습니다.",
  "cell-error": "{0} 셀에 오류가 있습니다: {1}",
  uncalculated: "{0} 셀의 수식에 계산 결과가 없습니다. 엑셀에서 열어 다시 저장하세요.",
  "no-prices": "가격이 없습니다. 줄마다 등급 또는 좌석과 금액을 쓰세요. 예: R석,15000",
  transposed: "등급이 가로로 나열되어 있습니다. 등급마다 한 줄이 되도록 행과 열을 바꾸세요.",
  "second-table": "여기서 다른 표가 시작됩니다. 표를 하나만 남기세요.",
  "no-name": "등급이나 좌석이 없습니다: {0}",
  "no-type": "{0} 등급에 권종이 없습니다.",
  "too-many-types": "권종이 {0}개를 넘습니다.",
  "seat-with-types": "{0} 좌석의 가격은 모든 권종에 같습니다. 한 번만 쓰세요.",
  "unnamed-type": "{0}번째 칸의 제목에 겹치지 않는 권종 이름을 쓰세요.",
  "other-default": "표의 첫 권종({0})이 기본 권종({1})과 다릅니다. 기본 권종부터 모든 권종을 쓰세요.",
  "mixed-units": "칸마다 단위가 다릅니다({0}, {1}). 하나로 통일하세요.",
  "unquoted-comma": "“{0},{1}”: 금액 하나인지 두 칸인지 알 수 없습니다. 따옴표로 묶거나 세미콜론으로 칸을 나누세요.",
  "not-a-hall":
    "좌석을 찾지 못했습니다. “열”, “좌석번호” 제목 아래에 한 줄에 한 좌석씩 쓰거나, 칸마다 A1처럼 좌석을 쓰세요.",
  "seat-counts": "좌석 수나 범위로 보입니다. 좌석을 하나씩 쓰거나 “상영관 직접 만들기”를 이용하세요.",
  "empty-cell": "“{0}” 칸이 비어 있습니다. 셀 병합을 풀고 모든 줄에 채우세요.",
  "stray-cell": "제목이 없는 칸에 값이 있습니다: {0}",
  "bad-row": "열 이름이 아닙니다: {0}",
  "bad-seat": "좌석이 아닙니다: {0}. A7처럼 쓰거나 열 이름 옆에 번호를 쓰세요.",
  "bad-kind":
    "알 수 없는 좌석 종류입니다: {0}. 휠체어석, 동반석, 시야제한석, 보유석, 판매불가 중에서 쓰거나 비워 두세요.",
  "bad-flag": "“{1}” 칸에는 O나 X를 쓰세요: {0}",
  "unclear-flag": "“{1}” 칸의 “{0}” 표시가 예인지 아니요인지 알 수 없습니다. “예”와 “아니요”로 쓰세요.",
  "bad-coordinate": "좌표가 아닙니다: {0}. 120, 12.5처럼 숫자를 쓰세요.",
  "same-position": "{0}번째 줄의 좌석과 위치가 같습니다.",
  "unclear-mark": "“{0}”: 좌석인지 빈자리인지 알 수 없습니다. 좌석에는 등급을 쓰고 빈자리는 비워 두세요.",
  "total-or-seat":
    "“{0}, {1}”: 합계로 보입니다. 이 줄을 지우세요. 좌석이라면 열 이름을 다른 열처럼 쓰거나 번호를 1로 쓰세요.",
  "count-or-seat": "“{0}”: {1}열의 좌석 수로 보입니다. 이 칸을 지우세요. 좌석이라면 한 줄에 한 좌석씩 목록으로 쓰세요.",
  "obstacle-or-seat":
    "“{0}”: 등급인지 기둥 같은 시설인지 알 수 없습니다. 시설이면 칸을 비우고, 등급이면 한 칸을 “{1}”처럼 쓰세요.",
  "unclear-order":
    "{0}, {1} 좌석이 서로 옆자리인지 알 수 없습니다. 1 2 3 4나 3 1 2 4처럼 왼쪽부터 차례로 쓰거나 X, Y 좌표 칸을 추가하세요.",
  "unsupported-unit": "지원하지 않는 단위입니다: {0}. 단위를 지우고 27000처럼 전체 금액을 쓰세요.",
  "unknown-name": "배치도에 없는 등급 또는 좌석입니다: {0}",
  "ambiguous-name": "“{0}”에 해당하는 등급이나 좌석이 여럿입니다. “등급” 또는 “좌석” 제목 아래에 정확한 이름을 쓰세요.",
  "priced-twice": "{2}번째 줄과 중복됩니다: {1}",
  "seat-twice": "{0} 좌석이 {1}번째 줄에도 있습니다. 구역이 다르다면 “구역” 칸이 있는 좌석 목록으로 쓰세요.",
  "not-an-amount": "금액이 아닙니다: “{0}”. 15000처럼 쓰고, 무료는 0으로 쓰세요.",
  "wrong-decimals": "{1} 금액으로 읽을 수 없습니다: {0}. 소수점 아래는 {2}자리까지입니다.",
  "no-default-price": "{1}에 {2} 가격이 필요합니다. 첫 권종은 모든 등급에서 판매합니다.",
  "not-a-currency": "통화가 아닙니다: {0}. KRW처럼 쓰세요.",
  "different-currencies": "통화가 서로 다릅니다: {0}, {1}",
  "no-currency": "통화를 지정하세요.",
  "two-currencies": "한 상영관에 두 통화가 섞입니다: {0}, {1}",
  "ambiguous-amount": "“{0}”의 금액이 분명하지 않습니다. 맞는 것을 고르세요.",
  "unknown-column": "없거나 이미 고른 칸입니다: {0}",
  "same-heading": "제목이 “{0}”인 칸이 여럿입니다.",
  "which-names": "등급이나 좌석이 적힌 칸을 고르세요.",
  "no-name-column": "등급이나 좌석이 적힌 칸을 찾지 못했습니다.",
  "which-prices": "금액이 적힌 칸이 여럿입니다. 하나를 고르거나, 권종마다 하나씩 고르세요.",
  "no-price-column": "가격이 적힌 칸을 찾지 못했습니다.",
  "unknown-price-heading": "“{0}” 칸이 가격인지 알 수 없습니다. 가격이 맞을 때만 고르세요.",
  "one-price-column": "권종 칸이 있는 표에서는 가격 칸을 하나만 고르세요.",
  "unheaded-amounts": "금액은 하나여야 합니다: {0}. 쉼표가 있는 금액은 따옴표로 묶고, 다른 칸에는 제목을 붙이세요.",
  "which-hall-column": "어느 칸에 {0} 정보가 있나요?",
  "unknown-role": "칸 지정이 올바르지 않습니다: {0}",
  "which-sheet": "읽을 시트를 고르세요.",
  "which-unit": "표에 단위(“{0}”)가 적혀 있습니다. 금액의 단위를 고르세요.",
  misplaced: "이 위치에서는 무시되는 항목입니다. seating 옆의 details 안으로 옮기세요.",
  "not-json": "올바른 JSON이 아닙니다. ({0})",
  "missing-field": "필수 항목이 없습니다: {0}",
  "unknown-field": "알 수 없는 항목입니다: {0}",
  "no-seats": "배치도에 좌석이 없습니다.",
  "too-many-seats": "좌석이 {0}석입니다. {1}석까지 가능합니다.",
  "duplicate-seat": "중복된 좌석입니다: {0}",
  "duplicate-category": "중복된 등급입니다: {0}",
  "unknown-category": "등급 목록에 없는 등급입니다: {0}",
  "stray-seat": "배치도에 없는 좌석입니다: {0}",
  "stray-category": "배치도에 없는 등급입니다: {0}",
  "control-character": "제어 문자가 들어 있습니다: {0}",
  "bad-id": "seat_guid는 제어 문자 없이 1~{0}자여야 합니다.",
  "invalid-value": "값이 올바르지 않습니다. ({0})",
};

/** Replacements for the API's English messages that mention a request field, for which the console has a control.
 * @type {Partial<typeof KOREAN_MESSAGES>} */
const ENGLISH_MESSAGES = {
  "no-currency": "choose the currency",
  "ambiguous-amount": "which amount is {0}?",
  "which-hall-column": "which column has each seat’s {0}?",
};

/** @type {Record<string, string[] | undefined>} */
const COLUMN_ROLES = {
  floor: ["floor", "층"],
  section: ["section", "구역"],
  row: ["row", "열"],
  seat: ["number", "좌석 번호"],
  id: ["id", "좌석 ID"],
  category: ["price category", "등급"],
  kind: ["kind", "좌석 종류"],
  wheelchair: ["wheelchair mark", "휠체어석"],
  blocked: ["blocked mark", "판매 불가"],
  x: ["x coordinate", "x 좌표"],
  y: ["y coordinate", "y 좌표"],
};

/** The message for a file error, without its list of candidates, which the console shows as buttons.
 * @param {FileError} fileError */
export function causeText({ cause, problem, values = [] }) {
  const template = localize(ENGLISH_MESSAGES[cause], KOREAN_MESSAGES[cause]);
  if (!template) return problem.replace(/\.? Candidates: .*$/s, "");
  const role = cause === "which-hall-column" && COLUMN_ROLES[values[0]];
  return template.replace(/\{(\d)\}/g, (_, position) => (role ? localize(role[0], role[1]) : (values[position] ?? "")));
}

/** @deprecated Use `causeText`. */
export const causeOf = causeText;
