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
  typesDiffer: "이 좌석은 판매하는 권종이 달라, 기존 예매와 권종이 다릅니다.",
  leavesMemberTickets: "새 예매는 매표소 예매이므로 회원의 티켓 목록에 나오지 않습니다. 새 티켓을 전달하세요.",
  listedInAudit: "대기 중인 방문자가 있으면 감사 보고서에 직원 예매로 표시됩니다.",
  otherSeats: "다른 좌석 선택",
  saleReason: (reference, opening) => `교환: 기존 예매 ${reference} (${opening})`,
  cancellationReason: (reference, opening) => `교환: 새 예매 ${reference} (${opening})`,

  failures: {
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
    "새 좌석은 이미 판매되었습니다. 금액을 다시 주고받지 말고 당시의 결제 수단을 선택하세요. 가능하면 판매한 키로 처리하세요.",
  begunWithOtherKey: (key) => `“${key}” 키로 시작한 교환입니다. 다른 키로 마치면 금액이 두 시재로 나뉩니다.`,
  agreed: "금액:",
  finish: "교환 마치기",
  dismissButton: "그대로 두기…",
  dismissTitle: "교환을 마치지 않고 그대로 둘까요?",
  dismissNote: "알림만 사라집니다. 두 예매와 환불 내역을 조회해 확인하세요.",
  keepReminder: "알림 유지",
  dismiss: "그대로 두기",
  usedMeanwhile: (reference) => `교환을 마치기 전에 ${reference} 예매로 입장했습니다`,
  usedMeanwhileNote: "기존 예매를 취소하지 않아 예매가 두 건입니다. 새 예매를 취소하고 환불을 정산하세요.",

  done: (old, reference) => `${old} 예매를 ${reference} 예매로 교환했습니다`,
  newBooking: (reference) => `새 예매 ${reference}`,
  correction: (balance) =>
    `그사이 기존 예매의 결제 내역이 바뀌었습니다. 같은 결제 수단으로 추가 정산하세요: ${balance}.`,
  refundedElsewhere: (amount) =>
    `다른 창구에서 기존 예매의 환불을 이미 기록했습니다. 그 창구에서 실제로 지급했다면 다시 받으세요: ${amount}.`,
  recorded: "기록한 내용:",
  printTicket: "새 티켓 인쇄·전송…",
  showNewBooking: "새 예매 보기",
};
