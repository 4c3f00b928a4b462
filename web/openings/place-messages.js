// @ts-check
// The messages about a visitor's own place. They are not in start-messages.js, which every visitor downloads.

const en = {
  unknown: "Your place in line",
  unknownNote: "Go back to see where you stand, and to stay in line.",
  lobbyNote: "Go back before tickets open, or you may miss your turn.",
  waiting: "You are in line",
  waitingNote: "Go back to stay in line. This page does not keep you there, so you may miss your turn.",
  away: "Your number is kept for now",
  awayNote: "Go back to stay in line. You are not called until you do.",
  /** @param {string} venue */
  venueWait: (venue) => `Waiting for ${venue}`,
  venueWaitNote: "Your place is kept. When seats are set aside for you, your turn shows here too.",
  /** @param {string} venue */
  setAside: (venue) => `Seats at ${venue} are set aside for you. The counts below do not include them.`,
  missedCall: "You missed your call",
  /** @param {string} venue */
  waitEnded: (venue) => `Your wait for ${venue} has ended without seats.`,
  turnNote: "Go back and enter before the time is up.",
  insideNote: "Go back and choose your seats before the time is up.",
  heldNote: "Go back and book before the time is up.",
  left: "You are no longer in line",
  toTurn: "Back to your turn",
  toSeats: "Back to your seats",
  toTicket: "See your ticket",
};

/** @type {typeof en} */
const ko = {
  unknown: "내 대기 순서",
  unknownNote: "대기 화면으로 돌아가야 순서를 확인하고 대기를 이어갈 수 있습니다.",
  lobbyNote: "티켓 오픈 전에 대기 화면으로 돌아가세요. 차례를 놓칠 수 있습니다.",
  waiting: "대기 중입니다",
  waitingNote: "대기를 이어가려면 대기 화면으로 돌아가세요. 이 페이지에 있으면 차례를 놓칠 수 있습니다.",
  away: "대기 번호는 아직 유지되고 있습니다",
  awayNote: "대기를 이어가려면 대기 화면으로 돌아가세요. 돌아가기 전에는 호출되지 않습니다.",
  venueWait: (venue) => `${venue} 좌석을 기다리는 중`,
  venueWaitNote: "대기 번호는 유지됩니다. 좌석이 배정되면 이 페이지에도 차례가 표시됩니다.",
  setAside: (venue) => `${venue} 좌석이 배정되었습니다. 아래 남은 좌석 수에는 포함되지 않습니다.`,
  missedCall: "호출을 놓쳤습니다",
  waitEnded: (venue) => `${venue} 대기가 좌석 없이 끝났습니다.`,
  turnNote: "시간이 끝나기 전에 돌아가서 입장하세요.",
  insideNote: "시간이 끝나기 전에 돌아가서 좌석을 선택하세요.",
  heldNote: "시간이 끝나기 전에 돌아가서 예매를 마치세요.",
  left: "대기가 종료되었습니다",
  toTurn: "내 차례로 돌아가기",
  toSeats: "내 좌석으로 돌아가기",
  toTicket: "티켓 보기",
};

/** @type {typeof en} */
const ja = {
  unknown: "あなたの順番",
  unknownNote: "順番を確認して並び続けるには、待機ページに戻ってください。",
  lobbyNote: "販売開始前に待機ページに戻ってください。順番を逃すことがあります。",
  waiting: "列に並んでいます",
  waitingNote: "並び続けるには待機ページに戻ってください。このページにいると順番を逃すことがあります。",
  away: "番号はまだ有効です",
  awayNote: "並び続けるには待機ページに戻ってください。戻るまでは呼び出されません。",
  venueWait: (venue) => `${venue}の空席待ち`,
  venueWaitNote: "順番は保持されます。席が確保されると、このページにも表示されます。",
  setAside: (venue) => `${venue}の席を確保しています。下の残席数には含まれません。`,
  missedCall: "呼び出しの時間が過ぎました",
  waitEnded: (venue) => `${venue}の空席待ちは、お席のないまま終了しました。`,
  turnNote: "時間内に戻って入場してください。",
  insideNote: "時間内に戻って座席を選んでください。",
  heldNote: "時間内に戻って予約を完了してください。",
  left: "現在は列に並んでいません",
  toTurn: "自分の順番に戻る",
  toSeats: "確保中の座席に戻る",
  toTicket: "チケットを見る",
};

/** @type {typeof en} */
const zh = {
  unknown: "您的排队位置",
  unknownNote: "请返回排队页面查看进度并继续排队。",
  lobbyNote: "请在开售前返回排队页面，否则可能过号。",
  waiting: "您正在排队",
  waitingNote: "请返回排队页面以继续排队。停留在本页可能过号。",
  away: "您的号码暂时保留",
  awayNote: "请返回排队页面以继续排队。返回之前不会叫到您。",
  venueWait: (venue) => `正在等待${venue}的座位`,
  venueWaitNote: "您的位置会保留。为您预留座位后，本页也会显示轮到您。",
  setAside: (venue) => `已为您在${venue}预留座位，下方余票数不含这些座位。`,
  missedCall: "您错过了叫号",
  waitEnded: (venue) => `您对${venue}的等待已结束，未能获得座位。`,
  turnNote: "请在时间结束前返回并进入。",
  insideNote: "请在时间结束前返回选座。",
  heldNote: "请在时间结束前返回并完成预订。",
  left: "您已不在队列中",
  toTurn: "返回并继续购票",
  toSeats: "返回我的座位",
  toTicket: "查看电子票",
};

/** @type {typeof en} */
const de = {
  unknown: "Ihr Platz in der Schlange",
  unknownNote: "Gehen Sie zurück, um Ihren Stand zu sehen und in der Schlange zu bleiben.",
  lobbyNote: "Gehen Sie vor dem Verkaufsstart zurück, sonst können Sie Ihren Aufruf verpassen.",
  waiting: "Sie stehen in der Schlange",
  waitingNote: "Gehen Sie zurück, um in der Schlange zu bleiben. Auf dieser Seite können Sie Ihren Aufruf verpassen.",
  away: "Ihre Nummer bleibt vorerst erhalten",
  awayNote: "Gehen Sie zurück, um in der Schlange zu bleiben. Vorher werden Sie nicht aufgerufen.",
  venueWait: (venue) => `Sie warten auf ${venue}`,
  venueWaitNote: "Ihr Platz bleibt erhalten. Sind Plätze für Sie zurückgelegt, sehen Sie Ihren Aufruf auch hier.",
  setAside: (venue) => `${venue}: Plätze sind für Sie zurückgelegt. Die Zahlen unten enthalten sie nicht.`,
  missedCall: "Sie haben Ihren Aufruf verpasst",
  waitEnded: (venue) => `Ihr Warten auf ${venue} ist ohne Plätze zu Ende gegangen.`,
  turnNote: "Gehen Sie zurück und treten Sie ein, bevor die Zeit abläuft.",
  insideNote: "Gehen Sie zurück und wählen Sie Plätze, bevor die Zeit abläuft.",
  heldNote: "Gehen Sie zurück und buchen Sie, bevor die Zeit abläuft.",
  left: "Sie stehen nicht mehr in der Schlange",
  toTurn: "Zurück zu Ihrem Aufruf",
  toSeats: "Zurück zu Ihren Plätzen",
  toTicket: "Ticket ansehen",
};

/** @type {typeof en} */
const es = {
  unknown: "Tu lugar en la cola",
  unknownNote: "Vuelve para ver cómo vas y seguir en la cola.",
  lobbyNote: "Vuelve antes de que empiece la venta, o puedes perder tu turno.",
  waiting: "Estás en la cola",
  waitingNote: "Vuelve para seguir en la cola. En esta página puedes perder tu turno.",
  away: "Por ahora conservas tu número",
  awayNote: "Vuelve para seguir en la cola. Hasta entonces no te llamaremos.",
  venueWait: (venue) => `Esperando asientos en ${venue}`,
  venueWaitNote: "Conservas tu puesto. Cuando te apartemos asientos, tu turno aparecerá también aquí.",
  setAside: (venue) => `Te hemos apartado asientos en ${venue}. Las cifras de abajo no los incluyen.`,
  missedCall: "Se te ha pasado la llamada",
  waitEnded: (venue) => `Tu espera de ${venue} ha terminado sin asientos.`,
  turnNote: "Vuelve y entra antes de que se acabe el tiempo.",
  insideNote: "Vuelve y elige tus asientos antes de que se acabe el tiempo.",
  heldNote: "Vuelve y reserva antes de que se acabe el tiempo.",
  left: "Ya no estás en la cola",
  toTurn: "Volver a tu turno",
  toSeats: "Volver a tus asientos",
  toTicket: "Ver tu entrada",
};

/** @type {Record<string, typeof en>} */
export const placeMessages = { en, ko, ja, zh, de, es };
