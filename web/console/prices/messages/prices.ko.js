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
  otherOpeningsHint:
    "선택한 상영관은 남은 회차까지 새 가격으로 바꿉니다. 선택하지 않은 곳은 이전 가격으로 계속 판매합니다.",
  tickOpening: "바꿀 상영관을 선택하거나 “그대로 두기”를 누르세요.",
  leaveOtherOpenings: "그대로 두기",
  changeOtherOpenings: "선택한 상영관 변경",
  otherOpeningChanged: (opening) => `${opening}의 가격도 바꿨습니다.`,
  otherOpeningsUnread: "다른 티켓 오픈을 읽지 못해 가격을 그대로 두었습니다",

  purposeTitle: "이 가격표의 용도는 무엇인가요?",
  tableDiffers: "일반 가격이 상영관의 일반 가격과 다릅니다(상영관 → 가격표).",
  purposes: { new_standard: "새 일반 가격", one_off_prices: "이번에만 쓰는 가격", bands_only: "요금대만 사용" },
  inheritedPrices: (halls, amounts) =>
    `새 일반 가격으로 쓸 때, 가격표에 없는 가격은 ${halls}의 가격을 그대로 씁니다: ${amounts}. 바꾸려면 가격표에 추가하세요. 권종을 판매하지 않으려면 그 권종의 칸에 “-”를 쓰세요.`,

  unusedRowsTitle: "상영관 이름에 오타가 없나요?",
  unusedRows: (named, halls) =>
    `가격표에 ${named}의 줄이 있지만 그 이름의 상영관이 없습니다. 다음 상영관에는 공통 줄이나 극장의 줄을 적용합니다: ${halls}.`,
  correctTable: "취소하고 가격표 고치기",
  useOtherRows: "그대로 적용",

  fromFirstDay: "적용 시작일부터 이 상영관의 일반 가격으로 정하기",
  firstDay: "적용 시작일",
  firstDayInvalid: "적용 시작일을 오늘이나 그 이후로 고르세요",
  standardEffect: (day) => `${day}부터 이 상영관의 일반 가격 회차에 적용합니다:`,
  beforeFirstDay: "이 회차는 적용 시작일 전이므로 가격이 그대로입니다.",
  notAtStandard: "이 회차에는 요금대나 별도 가격이 있어 새 일반 가격을 적용하지 않습니다.",
  standardChanges: "나중에 추가하는 회차와 다음 티켓 오픈에도 이 가격을 적용합니다.",
  standardLastsUntil: (day) => `${day}부터는 그날로 이미 정해 둔 일반 가격을 적용합니다.`,
  standardTitle: (day) => `${day}부터 일반 가격을 바꿀까요?`,
  standardReprices: (showings) => `${showings}의 가격이 바뀝니다.`,
  bandsQuestion: (bands) => `요금대가 있는 회차 (${bands})`,
  chooseBandChange: "선택하세요",
  bandChoices: { keep: "가격 그대로 두기", shift: "같은 금액만큼 변경", typed: "새 가격 직접 입력" },
  bandChangeMissing: "요금대가 있는 회차를 어떻게 할지 고르세요",
  bandNeedsTyping: (band) =>
    `${band} 요금대의 회차끼리 가격이 다르거나 0보다 작아지는 가격이 있습니다. 새 가격을 직접 입력하세요.`,
  bandChange: (band, amounts) => `${band} 요금대: ${amounts}`,
};
