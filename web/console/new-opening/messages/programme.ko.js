// @ts-check
// The Korean messages of a draft's layouts, showings and price bands.

/** @type {typeof import("./programme.en.js").en} */
export const ko = {
  numberedHall: (hallNumber) => `${hallNumber}관`,
  reuseHall: "또는 지난 예매의 상영관",
  starts: "시작",
  ends: "종료 (선택)",
  showings: "회차",
  remove: "삭제",
  day: "날짜",
  band: "요금대",
  standardPrices: "기본 가격",

  allHalls: (halls) => `${halls} 모두`,
  hallsWithoutLayout: (halls) => `좌석 배치가 없는 ${halls}`,
  namedLayoutFiles: (hall) => `${hall}.csv처럼 상영관 이름으로 된 파일을 한꺼번에 넣으세요`,
  fileNamesNoHall: (file) =>
    `${file} 파일이 어느 상영관의 것인지 알 수 없습니다. 파일 이름을 바꾸거나 “좌석 배치 파일”에 넣으세요.`,
  oneLayoutForTicked: "또는 선택한 상영관에 같은 배치를 적용하세요.",
  tickAllOrNone: "전체 선택 또는 해제",
  tickHalls: "상영관을 하나 이상 선택하세요.",
  layoutFile: "좌석 배치 파일",
  sameLayoutAs: "좌석 배치와 가격이 같은 상영관",
  drawLayout: "첫 상영관의 배치 직접 만들기",

  bandName: "요금대 (예: 조조, 주말)",
  addBand: "요금대 추가",
  removeBand: "이 요금대 삭제",
  bandUsage: (showings) => `${showings}에 적용됩니다.`,
  chooseShowings: "요일과 시각으로 회차 추가",
  weekdays: "요일",
  startingFrom: "이 시각부터 시작",
  startingBefore: "이 시각 전에 시작",
  assignBand: "이 요금대 적용",
  assignBandHint: "요일을 고르지 않으면 매일입니다. 05:00 이전 회차는 전날의 회차로 봅니다.",
};
