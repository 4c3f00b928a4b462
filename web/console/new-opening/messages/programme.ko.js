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
  venueOpenings: "각 극장의 티켓 오픈에서 가져오기 (짧은 이름)",
  sharedHallsCopied: (halls) =>
    `공유하던 상영관에서 가져왔습니다: ${halls}. 다른 회차에 넘겼던 좌석은 여기에서도 판매하지 않습니다. 좌석을 확인하거나 평소 주간의 상영관을 가져오세요.`,
  takeVenueHalls: "극장의 상영관 가져오기",
  venueHallsHint:
    "전국 동시 오픈에 쓰세요. *는 아무 글자나 뜻하고, 여러 이름은 쉼표로 구분합니다. 좌석 배치, 지역, 시간대, 고장 난 좌석을 가져오고 가격은 가져오지 않습니다.",
  readingVenues: "극장의 상영관을 읽는 중입니다. 페이지를 닫지 마세요.",
  noMatchingOpening: (patterns) => `이 키로 볼 수 있는 현재 티켓 오픈 중에 “${patterns}”에 맞는 것이 없습니다.`,
  venueHallsTaken: (halls) => `극장에서 가져왔습니다: ${halls}.`,
  venueHallsMissing: (halls) => `해당 티켓 오픈에 없는 상영관: ${halls}. 극장과 상영관 이름을 확인하세요.`,
  venueHallsAmbiguous: (halls) => `여러 티켓 오픈에 있는 상영관: ${halls}. 하나에만 맞는 이름을 쓰세요.`,
  oneLayoutForTicked: "또는 선택한 상영관에 같은 배치를 적용하세요.",
  tickAllOrNone: "전체 선택 또는 해제",
  tickHalls: "상영관을 하나 이상 선택하세요.",
  layoutFile: "좌석 배치 파일",
  sameLayoutAs: "좌석 배치와 가격이 같은 상영관",
  drawLayout: "첫 상영관의 배치 직접 만들기",

  priceTableTitle: "가격표",
  newStandardHint: "가격을 올리거나 내릴 때 고르세요. 요금대가 없는 회차와 다음 티켓 오픈에 적용합니다.",
  oneOffHint: (showings, band) =>
    `특별 상영일 때 고르세요. 지금 요금대가 없는 ${showings}에 “${band}” 요금대로 적용하고, 가격표의 권종만 판매합니다. 상영관의 일반 가격은 그대로 둡니다.`,
  bandsOnlyHint:
    "요금대가 없는 회차는 상영관의 일반 가격을 유지합니다. 요금대는 일반 가격이 가격표와 같은 상영관에만 적용합니다.",
  cancel: "취소",
  usePriceTable: "가격표 적용",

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
  bandsNotUsedTitle: "일부 상영관에는 가격표의 요금대를 적용하지 않았습니다",
  bandsNotUsed: (halls) =>
    `다음 상영관은 상영일의 일반 가격이 가격표와 다릅니다: ${halls}. 가격표의 상영관 칸에 따로 줄을 쓰거나 요금대를 직접 입력하세요.`,
};
