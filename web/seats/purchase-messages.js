// @ts-check
// The messages about cancellations, refunds and the end of a hold. They are not in `languages/`, so that a first visit
// does not download them.

const en = {
  cancelSure: "Cancel this booking?",
  cancelText: "Your seats become free for others. This cannot be taken back.",
  cancelStay: "Keep it",
  cancelGo: "Cancel it",
  cancelMoney: "The organiser is told, and pays back by their terms.",
  refundDue: "The organiser refunds what you paid.",
  refund: "The booking did not come about. What was paid must be paid back.",
  leaveSure: "Leave without booking?",
  leaveText: "Your seats become free for others, and your place is used up.",
  leaveBookedSure: "Leave and release the held seats?",
  /** @param {string} seats */
  leaveBooked: (seats) => `Your booking stays valid. The seats that are only held become free for others: ${seats}.`,
  nothingToPay: "There is nothing to pay.",
  /** @param {string} amount */
  refundAtVenue: (amount) => `You paid at the venue, so its box office refunds ${amount}.`,
  refundAtVenueUnknown: "You paid at the venue, so its box office refunds you.",
  seatsTaken: "Your payment arrived after the deadline, and the seats had gone to somebody else.",
  notBooked: "Your payment arrived after the deadline, so the seats could not be booked.",
  overdue: "The time for these seats is up",
  overdueNote: "They may no longer be yours. This page is checking.",
  calendarCancel: "Mark as cancelled in your calendar",
  /** @param {string} title */
  calendarCancelled: (title) => `Cancelled: ${title}`,
};

/** @type {typeof en} */
const ko = {
  cancelSure: "예매를 취소할까요?",
  cancelText: "좌석은 다른 분에게 넘어가며 되돌릴 수 없습니다.",
  cancelStay: "예매 유지",
  cancelGo: "예매 취소",
  cancelMoney: "결제 금액은 주최 측의 환불 규정에 따라 돌려드립니다.",
  refundDue: "결제하신 금액은 주최 측에서 환불해 드립니다.",
  refund: "예매되지 않았습니다. 결제한 금액은 환불되어야 합니다.",
  leaveSure: "예매하지 않고 나갈까요?",
  leaveText: "선점한 좌석은 다른 분에게 넘어가고, 입장 순서도 사라집니다.",
  leaveBookedSure: "선점한 좌석을 해제하고 나갈까요?",
  leaveBooked: (seats) => `완료한 예매는 유지됩니다. 선점만 한 ${seats} 좌석은 다른 분에게 넘어갑니다.`,
  nothingToPay: "결제하실 금액은 없습니다.",
  refundAtVenue: (amount) => `현장에서 결제하신 금액(${amount})은 현장 매표소에서 환불해 드립니다.`,
  refundAtVenueUnknown: "현장에서 결제하신 금액은 현장 매표소에서 환불해 드립니다.",
  seatsTaken: "결제가 기한 후에 확인되어 좌석은 이미 다른 분에게 넘어갔습니다.",
  notBooked: "결제가 기한 후에 확인되어 좌석을 예매하지 못했습니다.",
  overdue: "좌석 선점 시간이 끝났습니다",
  overdueNote: "선점이 풀렸을 수 있습니다. 확인하고 있습니다.",
  calendarCancel: "캘린더에 취소로 표시",
  calendarCancelled: (title) => `취소됨: ${title}`,
};

/** @type {typeof en} */
const ja = {
  cancelSure: "この予約をキャンセルしますか？",
  cancelText: "座席はほかの方に回り、元に戻せません。",
  cancelStay: "予約を残す",
  cancelGo: "キャンセルする",
  cancelMoney: "主催者に伝わり、その規定に従って返金されます。",
  refundDue: "お支払い済みの代金は主催者が返金します。",
  refund: "予約は成立しませんでした。お支払いいただいた金額は返金されます。",
  leaveSure: "予約せずに退出しますか？",
  leaveText: "確保した座席はほかの方に回り、順番もなくなります。",
  leaveBookedSure: "確保中の座席を手放して退出しますか？",
  leaveBooked: (seats) => `完了した予約は残ります。確保しただけの${seats}はほかの方に回ります。`,
  nothingToPay: "お支払いは不要です。",
  refundAtVenue: (amount) => `会場でお支払いの${amount}は、会場の窓口で返金します。`,
  refundAtVenueUnknown: "会場でお支払いの代金は、会場の窓口で返金します。",
  seatsTaken: "お支払いが期限後に届き、座席はすでにほかの方に渡っていました。",
  notBooked: "お支払いが期限後に届いたため、座席は予約できませんでした。",
  overdue: "座席の確保時間が終わりました",
  overdueNote: "確保が解除された可能性があります。確認しています。",
  calendarCancel: "カレンダーにキャンセルを反映",
  calendarCancelled: (title) => `キャンセル済み：${title}`,
};

/** @type {typeof en} */
const zh = {
  cancelSure: "确定取消此预订？",
  cancelText: "座位将开放给其他人，无法恢复。",
  cancelStay: "保留预订",
  cancelGo: "取消预订",
  cancelMoney: "主办方会收到通知，并按其规定退款。",
  refundDue: "已支付的款项将由主办方退还。",
  refund: "预订未成功，已付款项须退还。",
  leaveSure: "不预订就离开？",
  leaveText: "座位将开放给其他人，您的位置也会用掉。",
  leaveBookedSure: "放弃已锁定的座位并离开？",
  leaveBooked: (seats) => `已完成的预订仍然有效。仅锁定的${seats}将开放给其他人。`,
  nothingToPay: "您无需付款。",
  refundAtVenue: (amount) => `您在现场支付的${amount}由现场售票处退还。`,
  refundAtVenueUnknown: "您在现场支付的款项由现场售票处退还。",
  seatsTaken: "您的付款超过时限才到账，座位已归他人。",
  notBooked: "您的付款超过时限才到账，座位未能预订。",
  overdue: "座位的锁定时间已到",
  overdueNote: "座位可能已不再为您保留，正在确认。",
  calendarCancel: "在日历中标记为已取消",
  calendarCancelled: (title) => `已取消：${title}`,
};

/** @type {typeof en} */
const de = {
  cancelSure: "Diese Buchung stornieren?",
  cancelText: "Ihre Plätze werden frei für andere. Das lässt sich nicht zurücknehmen.",
  cancelStay: "Behalten",
  cancelGo: "Stornieren",
  cancelMoney: "Der Veranstalter erfährt davon und zahlt nach seinen Bedingungen zurück.",
  refundDue: "Der Veranstalter erstattet, was Sie bezahlt haben.",
  refund: "Die Buchung kam nicht zustande. Was bezahlt ist, muss zurückgezahlt werden.",
  leaveSure: "Ohne Buchung gehen?",
  leaveText: "Ihre Plätze werden frei für andere, und Ihre Reihe ist vorbei.",
  leaveBookedSure: "Gehen und die gesicherten Plätze freigeben?",
  leaveBooked: (seats) => `Ihre Buchung bleibt gültig. Die nur gesicherten Plätze werden frei für andere: ${seats}.`,
  nothingToPay: "Sie müssen nichts bezahlen.",
  refundAtVenue: (amount) => `Sie haben vor Ort bezahlt; die Kasse dort erstattet ${amount}.`,
  refundAtVenueUnknown: "Sie haben vor Ort bezahlt; die Kasse dort erstattet den Betrag.",
  seatsTaken: "Ihre Zahlung kam nach Ablauf der Frist, und jemand anderes hatte die Plätze schon genommen.",
  notBooked: "Ihre Zahlung kam nach Ablauf der Frist, daher konnten wir die Plätze nicht buchen.",
  overdue: "Die Zeit für diese Plätze ist um",
  overdueNote: "Sie sind vielleicht nicht mehr gesichert. Wir prüfen das.",
  calendarCancel: "Im Kalender als storniert markieren",
  calendarCancelled: (title) => `Storniert: ${title}`,
};

/** @type {typeof en} */
const es = {
  cancelSure: "¿Cancelar esta reserva?",
  cancelText: "Tus asientos quedan libres para otros. No se puede deshacer.",
  cancelStay: "Conservarla",
  cancelGo: "Cancelarla",
  cancelMoney: "El organizador lo sabrá y devolverá el dinero según sus condiciones.",
  refundDue: "El organizador te reembolsa lo que hayas pagado.",
  refund: "La reserva no llegó a hacerse. Lo pagado se tiene que devolver.",
  leaveSure: "¿Salir sin reservar?",
  leaveText: "Tus asientos quedan libres para otros, y gastas tu turno.",
  leaveBookedSure: "¿Salir y liberar los asientos retenidos?",
  leaveBooked: (seats) =>
    `Tu reserva sigue siendo válida. Los asientos solo retenidos quedan libres para otros: ${seats}.`,
  nothingToPay: "No tienes que pagar nada.",
  refundAtVenue: (amount) => `Pagaste en el recinto, así que su taquilla te devuelve ${amount}.`,
  refundAtVenueUnknown: "Pagaste en el recinto, así que su taquilla te devuelve el importe.",
  seatsTaken: "Tu pago llegó fuera de plazo y otra persona ya tenía los asientos.",
  notBooked: "Tu pago llegó fuera de plazo y no pudimos reservar los asientos.",
  overdue: "Se acabó el tiempo para estos asientos",
  overdueNote: "Puede que ya no sean tuyos. Lo estamos comprobando.",
  calendarCancel: "Marcar como cancelada en el calendario",
  calendarCancelled: (title) => `Cancelada: ${title}`,
};

/** @type {Record<string, typeof en>} */
export const purchaseMessages = { en, ko, ja, zh, de, es };
