// @ts-check
// The Korean messages of the exchange screen.

/** @type {typeof import("./exchange.en.js").en} */
export const ko = {
  exchangeButton: "교환…",
  noBooking: "먼저 예매를 조회한 뒤 “교환”을 선택하세요.",
  isCancelled: (reference) => `${reference} 예매는 취소되어 교환할 수 없습니다.`,
  isCheckedIn: (reference) => `${reference} 예매는 이미 입장해 교환할 수 없습니다.`,
  checkedInNote: (checkIns) => `입장 기록: ${checkIns}. 잘못된 기록이라면 입장 확인 화면에서 먼저 입장을 취소하세요.`,
  showBooking: "예매 보기",

  chooseShowing: "어느 회차로 교환할까요?",
  oldBooking: (reference) => `기존 예매 ${reference}`,
  shopRefunds: (amount) =>
    `기존 티켓은 온라인 또는 키오스크 결제이므로 판매처에서 환불합니다${amount && `(${amount})`}. 새 티켓 금액은 여기서 전액 받습니다. 기존 티켓의 환불금은 현장에서 지급하지 마세요.`,
  venue: "극장",
  bookedShowing: "현재 예매",
  noShowings: "이 극장에는 이 영화의 남은 회차가 없습니다.",
  keepBooking: "예매 유지",

  chooseSeats: (seats) => `${seats} 선택`,
  chosenSeats: (chosen, count) => `${count}석 중 ${chosen}석 선택`,
  takeSeats: (seats) => `${seats} 선택`,
  canKeepSeats: "테두리로 표시한 기존 좌석은 유지할 수 있습니다. 권종만 바꾸려면 같은 좌석을 다시 선택하세요.",
  otherShowing: "다른 회차 선택",

  collect: (amount) => `받을 금액 ${amount}`,
  giveBack: (amount) => `돌려줄 금액 ${amount}`,
  even: "차액 없음",
  newSeats: "새 좌석",
  newPrice: (currency) => `금액 (${currency})`,
  methodQuestion: "결제 수단을 누르면 교환됩니다",
  exchangeEven: "교환",
  wasUnpaid: "기존 예매가 미결제 상태이므로 새 티켓 금액을 지금 전액 받습니다.",
  wasFree:
    "기존 티켓이 무료였으므로 새 티켓 금액에서 뺄 금액이 없습니다. 새 티켓도 무료로 하려면 “무료 초대” 버튼을 선택하세요.",
  typesDiffer: "이 좌석은 판매하는 권종이 달라, 기존 예매와 권종이 다릅니다.",
  leavesMemberTickets: "새 예매는 매표소 예매이므로 회원의 티켓 목록에 나오지 않습니다. 새 티켓을 전달하세요.",
  listedInAudit: "대기 중인 방문자가 있으면 감사 보고서에 직원 예매로 표시됩니다.",
  otherSeats: "다른 좌석 선택",
  otherCurrency: "그 회차에는 기존 예매와 같은 통화의 가격이 없습니다. 예매를 취소한 뒤 새 좌석을 판매하세요.",
  unconfirmed: (settlement) =>
    `선택한 내용(${settlement})의 교환이 아직 확인되지 않았습니다. 금액을 다시 주고받지 말고 결제 수단만 한 번 더 누르세요. 교환은 한 번만 기록됩니다.`,

  notExchanged: "교환하지 않았습니다.",
  toReverse: (reversal) => `이미 주고받았다면 한 번만 되돌리세요: ${reversal}.`,
  reverseAnyMoney: "이 창구에서 이미 주고받은 금액이 있으면 되돌리세요.",
  otherTillWon: (reference) => `다른 창구에서 ${reference} 예매를 먼저 교환했습니다`,
  otherTillNote: "그 교환만 유효합니다. 이 교환으로 남는 예매나 금액 기록은 없습니다.",
  showOther: "유효한 교환 보기",

  interrupted: (reference) => `${reference} 예매의 교환이 끝나지 않았습니다`,
  unfinished: "끝나지 않은 교환",
  unfinishedMoney: (settlement, key) =>
    `“${key}” 키로 확인한 내용: ${settlement}. 다시 주고받지 마세요. 교환을 마치면 그 키의 시재에 집계됩니다.`,
  needsOtherKey: "두 예매에 모두 권한이 있는 매표소 키로 교환을 마치거나 철회할 수 있습니다.",
  finish: "교환 마치기",
  undoButton: "교환 철회…",
  undoTitle: (reference) => `${reference} 예매의 교환을 철회할까요?`,
  undoNote: "기존 티켓은 그대로 유효하고 새 좌석의 선점은 풀립니다. 새 좌석이 이미 예매되었다면 교환을 마칩니다.",
  undoBeforeMoney: "화면에 안내가 나올 때까지 금액을 되돌리지 마세요.",
  notNow: "나중에",
  undo: "교환 철회",
  wasUndone: "교환을 철회했으며 어느 시재에도 집계되지 않습니다. 기존 티켓은 유효합니다.",
  undoneElsewhere: "그사이 교환이 철회되었습니다.",
  finishedInstead: "새 좌석이 이미 예매되어 있어 교환을 마쳤습니다. 금액을 되돌리지 마세요.",

  done: (old, name) => `${old} 예매를 ${name} 예매로 교환했습니다`,
  recorded: "기록한 내용:",
  newBooking: (reference) => `새 예매 ${reference}`,
  newEnded: (reference) => `새 예매(${reference})는 그 뒤에 취소되거나 교환되었습니다.`,
  printTicket: "새 티켓 인쇄·전송…",
  showNewBooking: "새 예매 보기",
  bookingIn: (opening) => `${opening} 오픈의`,
  exchangedFor: (name) => `${name} 예매로 교환됨`,
  exchangedFrom: (name) => `${name} 예매에서 교환됨`,
};
