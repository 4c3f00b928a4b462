// @ts-check
// The Korean messages of the price and ticket type editors.

/** @type {typeof import("./prices.en.js").en} */
export const ko = {
  invalidAmount: "22000, 19.50처럼 숫자만 쓰세요",

  typeNameMissing: "권종 이름이 필요합니다",
  duplicateType: (name) => `같은 이름의 권종이 있습니다: ${name}`,
  typePriceMissing: (name) => `${name}: 빠졌거나 불분명한 가격이 있습니다`,
  defaultType: "기본 권종, 기본 가격 적용",
  numberedType: (position) => `권종 ${position}`,
  name: "이름",
  koreanName: "한국어 이름 (선택)",
  notSold: "미판매",
  remove: "삭제",
  addType: "권종 추가",
  typesHint: "청소년, 경로 등. 좌석마다 권종을 고릅니다.",
  typesNeedCategories: "권종을 쓰려면 좌석 등급이 필요합니다.",
  price: "가격",
  bandPriceMissing: (band) => `${band} 요금대에 빠졌거나 불분명한 가격이 있습니다`,
  adult: "성인",

  otherOpeningsTitle: "다른 티켓 오픈도 바꿀까요?",
  otherOpeningsHint: "선택한 상영관의 일반 가격을 바꾸고, 별도 가격이 없는 남은 회차에도 적용합니다.",
  leaveOtherOpenings: "그대로 두기",
  changeOtherOpenings: "선택한 상영관 변경",
  otherOpeningChanged: (opening) => `${opening}의 가격도 바꿨습니다.`,
  otherOpeningsUnread: "다른 티켓 오픈을 읽지 못해 가격을 그대로 두었습니다",

  purposeTitle: "이 가격표의 용도는 무엇인가요?",
  tableDiffers: "일반 가격이 상영관의 일반 가격과 다릅니다(상영관 → 가격표).",
  purposes: { new_standard: "새 일반 가격", one_off_prices: "이번에만 쓰는 가격", bands_only: "요금대만 사용" },
  inheritedPrices: (halls, amounts) =>
    `가격표에 없는 가격은 ${halls}의 가격을 그대로 씁니다: ${amounts}. 바꾸려면 가격표에 추가하세요. 권종을 판매하지 않으려면 그 권종의 칸에 “-”를 쓰세요.`,
};
