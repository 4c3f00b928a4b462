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
};
