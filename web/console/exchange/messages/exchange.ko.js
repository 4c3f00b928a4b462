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
  cannotKeepSeat: "기존 예매의 좌석은 유지할 수 없습니다. 같은 가격의 좌석으로 일부만 바꾸려면 좌석 이동을 이용하세요.",
  otherShowing: "다른 회차 선택",

  collect: (amount) => `받을 금액 ${amount}`,
  giveBack: (amount) => `돌려줄 금액 ${amount}`,
  even: "차액 없음",
  newSeats: "새 좌석(선점 중)",
  methodQuestion: "결제 수단을 누르면 교환됩니다",
  exchangeEven: "교환",
  wasUnpaid: "기존 예매가 미결제 상태이므로 새 티켓 금액을 지금 전액 받습니다.",
  wasFree:
    "기존 티켓이 무료였으므로 새 티켓 금액에서 뺄 금액이 없습니다. 새 티켓도 무료로 하려면 상영관 화면에서 금액을 0으로 판매한 뒤 기존 예매를 취소하세요.",
  typesDiffer: "이 좌석은 판매하는 권종이 달라, 기존 예매와 권종이 다릅니다.",
  leavesMemberTickets: "새 예매는 매표소 예매이므로 회원의 티켓 목록에 나오지 않습니다. 새 티켓을 전달하세요.",
  listedInAudit: "대기 중인 방문자가 있으면 감사 보고서에 직원 예매로 표시됩니다.",
  otherSeats: "다른 좌석 선택",
  saleReason: (reference, opening) => `교환: 기존 예매 ${reference} (${opening})`,
  cancellationReason: (reference, opening) => `교환: 새 예매 ${reference} (${opening})`,
  withdrawalReason: (reference, opening) => `교환: 중복 교환 철회, 기존 예매 ${reference} (${opening})`,

  failures: {
    "exchanged-elsewhere": "다른 창구에서 같은 예매를 교환해 이 교환은 무효입니다.",
    "other-cancelled": "유효한 다른 새 예매를 찾지 못해 아무것도 취소하지 않았습니다.",
    "old-changed": "그사이 기존 예매가 바뀌어 교환하지 않았습니다. 이미 주고받은 금액이 있으면 되돌리세요.",
    "seats-lost":
      "새 좌석의 선점이 풀려 교환하지 않았습니다. 이미 주고받은 금액이 있으면 되돌리세요. 기존 티켓은 그대로 유효합니다.",
    "new-cancelled": "그사이 새 예매가 취소되어 기존 예매는 그대로 두었습니다. 새 예매의 환불은 목록에서 확인하세요.",
  },
  reminder: (reference) => `${reference} 예매의 교환이 끝나지 않았습니다. 유효한 티켓이 두 장일 수 있습니다.`,
  finishFromReminder: "마저 처리…",
  interrupted: (reference) => `${reference} 예매의 교환이 끝나지 않았습니다`,
  interruptedNote: "유효한 티켓이 두 장일 수 있습니다. 남은 단계만 처리하며, 중복으로 처리하지 않습니다.",
  begunElsewhere:
    "새 좌석은 이미 판매되었습니다. 금액은 판매한 창구에서 정산하므로 다시 주고받지 마세요. 교환을 마치면 기록만 완료됩니다.",
  begunWithOtherKey: (key) => `“${key}” 키로 시작한 교환입니다. 다른 키로 마치면 금액이 두 시재로 나뉩니다.`,
  agreed: "금액:",
  finish: "교환 마치기",
  dismissButton: "그대로 두기…",
  dismissTitle: "교환을 마치지 않고 그대로 둘까요?",
  dismissNote: "알림만 사라집니다. 두 예매와 환불 내역을 조회해 확인하세요.",
  keepReminder: "알림 유지",
  dismiss: "그대로 두기",
  usedMeanwhile: (reference) => `교환을 마치기 전에 ${reference} 예매로 입장했습니다`,
  usedMeanwhileNote: "기존 예매를 취소하지 않아 예매가 두 건입니다. 새 예매를 취소하세요.",
  onlyReverse: "그런 다음 실제로 주고받은 금액만 되돌리세요:",
  onlyDifference: (reversal) =>
    `끝나지 않은 교환의 새 예매이므로 전액을 환불하지 않습니다. 차액만 되돌립니다: ${reversal}.`,
  finishFirst: "끝나지 않은 교환의 새 예매입니다. 좌석을 환불하기 전에 교환을 먼저 마치세요.",
  reversalNote: (reference, old) =>
    `새 예매(${reference})가 기존 예매(${old})를 대체하기 전에 취소되었습니다. 차액만 정산했으므로 같은 결제 수단으로 차액만 되돌리세요.`,
  recordReversal: "차액 되돌림 기록",

  finishButton: "교환 마치기…",
  partOfExchange: "교환 중: 지급 금지",
  refundWasCredited: "이 환불은 끝나지 않은 교환에 포함되어 있어 따로 지급하지 않습니다.",
  refundOfExchangeTitle: "교환에 포함된 환불입니다",
  refundOfExchange: "지급하지 마세요. 교환이 끝나지 않았으며, 주고받을 금액은 교환 화면에 나옵니다.",
  exchangeUnchecked: "지금은 다른 오픈을 조회할 수 없습니다. 교환 중이던 예매라면 환불금을 지급하지 마세요.",

  undone: (reference) => `다른 창구에서 ${reference} 예매를 교환했습니다`,
  undoneNote: "그 교환만 유효합니다. 이 교환으로 남는 예매나 금액 기록은 없습니다.",
  toReverse: "중복 교환으로 주고받은 금액이 있으면 한 번만 되돌리세요:",
  showOther: "유효한 교환 보기",
  exchangedTwice: (reference) => `두 창구에서 ${reference} 예매의 새 예매를 판매했습니다`,
  keepOnly: (kept, surplus) => `${kept} 예매를 유지합니다. ${surplus} 예매를 철회하지 않으면 시재가 맞지 않습니다.`,
  surplusSoldHere: "중복 예매는 이 창구에서 판매했습니다. 철회하면 예매가 취소되고 환불이 기록됩니다.",
  surplusSoldElsewhere: "가능하면 판매한 창구에서 철회하세요. 철회하면 예매가 취소되고 환불이 기록됩니다.",
  secondBooking: (reference) => `중복 예매 ${reference}`,
  undoSurplus: (reference) => `${reference} 철회`,

  newCancelled: (reference) => `새 예매(${reference})는 그 뒤에 취소되었습니다.`,
  done: (old, reference) => `${old} 예매를 ${reference} 예매로 교환했습니다`,
  newBooking: (reference) => `새 예매 ${reference}`,
  correction: (balance) =>
    `그사이 기존 예매의 결제 내역이 바뀌었습니다. 같은 결제 수단으로 추가 정산하세요: ${balance}.`,
  refundedElsewhere: (amount) =>
    `다른 창구에서 기존 예매의 환불을 이미 기록했습니다. 이 교환을 마저 처리한 것이라면 더 할 일이 없습니다. 실제로 지급했다면 다시 받으세요: ${amount}.`,
  recorded: "기록한 내용:",
  printTicket: "새 티켓 인쇄·전송…",
  showNewBooking: "새 예매 보기",
};
