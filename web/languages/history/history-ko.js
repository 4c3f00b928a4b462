// The Korean messages of a queue ticket's history.

export const historyMessages = {
  why: "내 기록",
  title: "내 순서 기록",
  close: "닫기",
  loading: "잠시만 기다려 주세요…",
  unavailable: "지금은 기록을 불러올 수 없습니다. 순서는 그대로 유지되니 잠시 후 다시 시도해 주세요.",
  notYet: (serving, own) =>
    `아직 호출되지 않았습니다. 마지막으로 호출된 번호는 ${serving}번이고, 내 번호는 ${own}번입니다. 앞 번호에서 기다리는 분보다 먼저 입장하는 사람은 없습니다.`,
  receipt: {
    checked:
      "서명된 순서 확인증이 이 기기에 보관되어 있으며 서명이 올바릅니다. 나중에 기록이 바뀌면 이 확인증으로 누구나 밝힐 수 있습니다.",
    unchecked: "서명된 순서 확인증이 이 기기에 보관되어 있습니다. 이 브라우저에서는 서명을 확인할 수 없습니다.",
    broken: "순서 확인증의 서명이 올바르지 않습니다. 저장한 뒤 주최 측에 알려 주세요.",
  },
  noReceipt: "번호를 받으면 잠시 후 서명된 순서 확인증이 여기에 보관됩니다.",
  save: "확인증 저장",
  events: {
    VisitorJoined: ({ number }) =>
      number ? `${number}번으로 대기열에 들어왔습니다.` : "대기실에 들어왔습니다. 먼저 와도 유리하지 않습니다.",
    TicketMoved: ({ state }) => (state === "left" ? null : "다른 기기에서 같은 순서로 이어 갔습니다."),
    DrawHeld: ({ number, of }) => number && `추첨 결과 ${of}명 중 ${number}번이 되었습니다.`,
    OpeningOpened: () => "예매가 시작되었습니다.",
    OpeningPaused: () => "주최 측이 입장을 잠시 중단했습니다. 그동안 아무도 호출되지 않았습니다.",
    OpeningResumed: () => "입장이 재개되었습니다.",
    OpeningDrained: () => "대기열이 마감되었습니다.",
    OpeningClosed: () => "예매가 종료되었습니다.",
    VisitorsWentAway: () =>
      "극장 좌석을 기다리는 중이었거나 이 페이지에서 오랫동안 응답이 없어 순서를 건너뛰었습니다. 순서는 유지되었습니다.",
    VisitorsReturned: () => "원래 순서로 돌아왔습니다.",
    VisitorsAdmitted: ({ until }) =>
      `차례가 되어 ${until}까지 입장할 수 있었습니다. 앞 번호에서 기다리던 분들은 모두 먼저 호출되었습니다.`,
    AdmissionsExpired: ({ state }) =>
      state === "spent"
        ? "이번에도 시간 안에 입장하지 않아 입장 기회가 끝났습니다."
        : "시간 안에 입장하지 않았습니다. 다시 오실 때까지 순서를 유지했습니다.",
    VisitorEntered: ({ until }) => `좌석 선택을 위해 입장했습니다. ${until}까지 선택할 수 있었습니다.`,
    VisitsEnded: ({ state }) => (state === "done" ? "좌석 선택을 마쳤습니다." : "좌석 선택 시간이 끝났습니다."),
    VisitorsRequeued: () => "다른 좌석을 기다리려고 원래 순서로 돌아갔습니다.",
    TicketsAbandoned: () => "오래 자리를 비워, 같은 네트워크의 다른 분이 참여할 수 있도록 대기가 종료되었습니다.",
    VenueWaitStarted: ({ venue, count }) => `${venue} ${count}석을 기다리기 시작했습니다.`,
    VenueWaitStopped: () => "극장 대기를 그만두었습니다.",
    VisitorsCalled: ({ until, count }) => `${count}석이 배정되어 호출되었습니다. 입장 기한은 ${until}입니다.`,
    CallsEnded: ({ outcome }) =>
      ({
        declined: "좌석을 넘기고 계속 기다렸습니다.",
        withdrawn: "좌석 판매가 중단되어 계속 기다렸습니다.",
        missed: "좌석 배정이 풀리고 극장 대기가 끝났습니다.",
      })[outcome],
    VisitorWaitlisted: () => "취소표 대기를 신청했습니다.",
    TicketsRemoved: ({ reason }) => `주최 측이 대기를 취소했습니다. 사유: ${reason}`,
    VisitorLeft: () => "대기열에서 나갔습니다.",
    SeatsHeld: ({ seats, until }) => `${seats} 좌석을 ${until}까지 선점했습니다.`,
    HoldSwapped: ({ seats }) => `좌석 또는 권종을 변경했습니다: ${seats}`,
    HoldExtended: ({ until }) => `결제 시간이 ${until}까지 늘어났습니다.`,
    PaymentStarted: () => "결제를 시작했습니다.",
    PaymentEnded: () => "결제가 이루어지지 않았습니다.",
    HoldReleased: ({ seats }) => `${seats} 좌석 선택을 취소했습니다.`,
    HoldsExpired: ({ seats }) => `결제 시간이 지나 ${seats} 좌석이 다시 풀렸습니다.`,
    BookingConfirmed: ({ seats, reference }) =>
      `${seats} 좌석이 예매되었습니다.${reference && ` 예매번호는 ${reference}입니다.`}`,
    BookingMoved: ({ seats }) => `좌석이 변경되었습니다: ${seats}.`,
    CheckedIn: () => "입장이 확인되었습니다.",
    CheckInUndone: () => "직원이 입장 처리를 취소했습니다.",
    CodeReplaced: () => "입장 코드와 예매 번호가 재발급되었습니다. 이전 것은 사용할 수 없습니다.",
    BookingPaid: () => "현장 결제가 완료되었습니다.",
    RefundPaid: () => "환불이 완료되었습니다.",
    RefundFailed: () => "환불에 실패했습니다. 매표소에서 환불해 드립니다.",
    BookingCancelled: ({ seats }) => `${seats} 좌석 예매가 취소되었습니다.`,
    BookingExchanged: () => "매표소에서 예매를 교환했습니다.",
    RefundDue: () => "결제가 예매로 이어지지 못해 금액을 돌려드립니다.",
  },
};
