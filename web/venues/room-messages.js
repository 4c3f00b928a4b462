// @ts-check
// The waiting room's messages about cinemas. They are not in `languages/`, so that a sale at one venue does not download
// them.

const en = {
  /** @param {string} venue */
  leftAt: (venue) => `Seats left at ${venue}`,
  /** @param {string} venue */
  soldOut: (venue) => `${venue} is sold out`,
  /** @param {string} venue */
  onlySpaces: (venue) => `${venue} is sold out, except for wheelchair spaces`,
  placeCounts: "Your place in line counts at every cinema.",
  /** @param {string} count @param {string} region */
  othersIn: (count, region) =>
    `${count} other ${count === "1" ? `cinema in ${region} has` : `cinemas in ${region} have`} seats.`,
  /** @param {string} count */
  others: (count) => `${count} ${count === "1" ? "cinema elsewhere has" : "cinemas elsewhere have"} seats.`,
  pickAnother: "Pick another",
  /** @param {string} venue */
  waitFor: (venue) => `Wait for ${venue}`,
  keepTurn: "Keep my turn",
  /** @param {string} venue */
  cancelled: (venue) => `All showings at ${venue} are cancelled`,
  /** @param {string} venue */
  unlisted: (venue) => `${venue} is no longer listed under this name`,
  /** @param {string} venue */
  waitingTitle: (venue) => `Waiting for ${venue}`,
  /** @param {string} venue */
  notWaitingTitle: (venue) => `You are not waiting for ${venue}`,
  /** @param {number} seats @param {string} venue */
  setAside: (seats, venue) =>
    `${seats === 1 ? "A seat" : `${seats} seats`} at ${venue} ${seats === 1 ? "is" : "are"} set aside for you`,
  mayWait: "On your turn, you can choose to wait for it.",
  waitText:
    "You keep your number. Seats that become free there are set aside for those who wait, in the order of their numbers.",
  passedUp: "You are not called for showings that have enough seats for you now.",
  allPassedUp:
    "Every showing there has enough free seats for you now, though perhaps not side by side. You are not called for these showings, only if another is added.",
  noneCanCall:
    "You would be called only if a showing is added. The present ones have enough seats for you now, start too soon, or are in a hall that does not suit your party.",
  notNow: "Not now",
  aheadThere: "waiting ahead of you for this cinema",
  wanted: "Seats you want",
  wantedWithSpace: "Seats you want, with a wheelchair space",
  mayClose: "You can close this page: your place is kept.",
  toldByOrganiser:
    "If you have left your contact details, the organiser tells you when seats are set aside for you. You then have at least five minutes to open this page in this browser.",
  toldByPage:
    "You learn of your call only while this page is open and the screen is on. You then have at least five minutes to go in.",
  missEndsWait: "If you do not enter in time, the seats go to others and your wait ends.",
  stop: "Stop waiting",
  stopText: "To choose among the seats that are free now, stop waiting. You keep your number.",
  /** @param {string} venue */
  stopSure: (venue) => `Stop waiting for ${venue}?`,
  stopWarning:
    "While you are not waiting, seats there go first to those who are. You keep your number: if you wait again on your turn, you have your rank back.",
  keepWaiting: "Go on waiting",
  pausedText: "Calls go on after the pause. Seats that come back until then are kept for those who wait.",
  /** @param {string} venue */
  endedText: (venue) => `Your wait for ${venue} has ended without seats.`,
  giveUpSeats: "Give up these seats",
  declineCall: "Keep waiting",
  declineSure: "Give up these seats?",
  declineText:
    "They go to others. You go on waiting with your number, and are called for seats that become free later.",
  withdrawnTitle: "Your call was withdrawn",
  withdrawnText: "The seats that were set aside for you are no longer on sale. You go on waiting with your number.",
  missedTitle: "You missed your call",
  missedText: "The seats are no longer set aside for you, and your wait for that cinema has ended.",
  waitAgain: "On your turn, you can wait again.",
  notWaitingText: "That is not possible right now. You keep your number. Keep this page open, and try again later.",
};

/** @type {typeof en} */
const ko = {
  leftAt: (venue) => `${venue} 남은 좌석`,
  soldOut: (venue) => `${venue} 매진`,
  onlySpaces: (venue) => `${venue} 매진 (휠체어석만 남음)`,
  placeCounts: "대기 순서는 모든 극장에서 그대로입니다.",
  othersIn: (count, region) => `${region}의 다른 극장 ${count}곳에 좌석이 있습니다.`,
  others: (count) => `다른 극장 ${count}곳에 좌석이 있습니다.`,
  pickAnother: "다른 극장 선택",
  waitFor: (venue) => `${venue} 기다리기`,
  keepTurn: "차례 유지하기",
  cancelled: (venue) => `${venue} 상영이 모두 취소되었습니다`,
  unlisted: (venue) => `${venue} 이름의 극장은 더 이상 목록에 없습니다`,
  waitingTitle: (venue) => `${venue} 좌석을 기다리는 중`,
  notWaitingTitle: (venue) => `${venue} 대기가 신청되지 않았습니다`,
  setAside: (seats, venue) => `${venue} ${seats}석이 배정되었습니다`,
  mayWait: "차례가 되면 이 극장의 좌석을 기다릴 수 있습니다.",
  waitText: "대기 번호는 유지됩니다. 이 극장에 나오는 좌석은 기다리는 분께 번호 순서대로 배정됩니다.",
  passedUp: "지금 인원만큼 좌석이 남아 있는 회차로는 호출되지 않습니다.",
  allPassedUp:
    "이 극장의 모든 회차에 지금 인원만큼 좌석이 남아 있습니다(떨어진 좌석일 수 있음). 이 회차들로는 호출되지 않으며, 회차가 추가될 때만 호출됩니다.",
  noneCanCall:
    "회차가 추가될 때만 호출됩니다. 현재 회차는 이미 좌석이 충분하거나, 곧 시작하거나, 상영관이 일행에 맞지 않습니다.",
  notNow: "나중에",
  aheadThere: "내 앞에서 이 극장을 기다리는 사람",
  wanted: "원하는 좌석 수",
  wantedWithSpace: "원하는 좌석 수 (휠체어석 포함)",
  mayClose: "이 페이지를 닫아도 순서는 유지됩니다.",
  toldByOrganiser:
    "연락처를 남겼다면 좌석이 배정될 때 주최 측이 알려 드립니다. 그때부터 최소 5분이 주어지니 이 브라우저에서 다시 열어 주세요.",
  toldByPage: "호출은 이 페이지가 열려 있고 화면이 켜져 있을 때만 알 수 있습니다. 입장 시간은 최소 5분입니다.",
  missEndsWait: "시간 안에 입장하지 않으면 좌석은 다른 분께 넘어가고 이 극장 대기는 끝납니다.",
  stop: "그만 기다리기",
  stopText: "지금 남은 좌석에서 고르려면 그만 기다리기를 누르세요. 번호는 그대로입니다.",
  stopSure: (venue) => `${venue} 대기를 그만할까요?`,
  stopWarning:
    "기다리지 않는 동안에는 이 극장의 좌석이 기다리는 분께 먼저 배정됩니다. 번호는 유지되므로, 차례가 되어 다시 기다리면 원래 순서로 돌아갑니다.",
  keepWaiting: "대기 유지하기",
  pausedText: "일시 중지가 끝나면 호출이 이어집니다. 그동안 나오는 좌석은 기다리는 분들을 위해 남겨 둡니다.",
  endedText: (venue) => `${venue} 대기가 좌석 배정 없이 끝났습니다.`,
  giveUpSeats: "이 좌석 포기하기",
  declineCall: "계속 기다리기",
  declineSure: "이 좌석을 넘길까요?",
  declineText: "좌석은 다른 분께 넘어갑니다. 같은 번호로 계속 기다리며, 이후에 나오는 좌석으로 호출됩니다.",
  withdrawnTitle: "호출이 취소되었습니다",
  withdrawnText: "배정되었던 좌석을 더 이상 판매하지 않습니다. 같은 번호로 계속 기다립니다.",
  missedTitle: "호출을 놓쳤습니다",
  missedText: "좌석 배정이 풀렸고 그 극장 대기는 끝났습니다.",
  waitAgain: "차례가 되면 다시 기다릴 수 있습니다.",
  notWaitingText: "지금은 신청할 수 없습니다. 번호는 유지됩니다. 이 페이지를 열어 두고 잠시 후 다시 시도하세요.",
};

/** @type {typeof en} */
const ja = {
  leftAt: (venue) => `${venue}の残席`,
  soldOut: (venue) => `${venue}は完売です`,
  onlySpaces: (venue) => `${venue}は車いす席を除き完売です`,
  placeCounts: "順番はどの劇場でも有効です。",
  othersIn: (count, region) => `${region}のほかの${count}館に空席があります。`,
  others: (count) => `ほかの${count}館に空席があります。`,
  pickAnother: "ほかの劇場を選ぶ",
  waitFor: (venue) => `${venue}を待つ`,
  keepTurn: "このまま続ける",
  cancelled: (venue) => `${venue}の上映はすべて中止になりました`,
  unlisted: (venue) => `${venue}という名前の劇場は一覧にありません`,
  waitingTitle: (venue) => `${venue}の空席を待っています`,
  notWaitingTitle: (venue) => `${venue}の空席待ちにはなっていません`,
  setAside: (seats, venue) => `${venue}の${seats}席を確保しています`,
  mayWait: "順番が来たら、この劇場の空席待ちができます。",
  waitText: "番号は保持されます。この劇場に出た空席は、お待ちの方に番号順で確保されます。",
  passedUp: "現在すでに人数分の空席がある回ではお呼びしません。",
  allPassedUp:
    "この劇場のすべての回に、現在人数分の空席があります（並びとは限りません）。これらの回ではお呼びせず、回が追加された場合のみお呼びします。",
  noneCanCall:
    "回が追加された場合のみお呼びします。現在の回は、すでに人数分の空席があるか、開始が近いか、ご希望に合う席のないスクリーンです。",
  notNow: "今はしない",
  aheadThere: "あなたより前にこの劇場を待っている人数",
  wanted: "希望の席数",
  wantedWithSpace: "希望の席数（車いす席を含む）",
  mayClose: "このページを閉じても順番は保持されます。",
  toldByOrganiser:
    "連絡先を登録済みなら、席が確保されたときに主催者からお知らせします。5分以上の猶予がありますので、このブラウザで開き直してください。",
  toldByPage: "呼び出しがわかるのは、このページを開いて画面をつけている間だけです。入場までの猶予は5分以上です。",
  missEndsWait: "時間内に入場しないと席はほかの方に回り、空席待ちは終了します。",
  stop: "空席待ちをやめる",
  stopText: "今ある空席から選ぶには、空席待ちをやめてください。番号はそのままです。",
  stopSure: (venue) => `${venue}の空席待ちをやめますか？`,
  stopWarning:
    "待っていない間、この劇場の空席はお待ちの方に先に回ります。番号は保持され、順番が来たときにもう一度待てば元の順位に戻ります。",
  keepWaiting: "このまま待つ",
  pausedText: "再開後に呼び出しを続けます。それまでに出た空席は、お待ちの方のために取り置かれます。",
  endedText: (venue) => `${venue}の空席待ちは、お席をご用意できないまま終了しました。`,
  giveUpSeats: "この席を見送る",
  declineCall: "待ち続ける",
  declineSure: "この席を見送りますか？",
  declineText: "席はほかの方に回ります。同じ番号で待ち続け、この後に出る空席でお呼びします。",
  withdrawnTitle: "呼び出しは取り消されました",
  withdrawnText: "確保していた席は販売できなくなりました。同じ番号で引き続きお待ちいただきます。",
  missedTitle: "呼び出しの時間が過ぎました",
  missedText: "席の確保は解除され、その劇場の空席待ちは終了しました。",
  waitAgain: "順番が来たら、もう一度待つことができます。",
  notWaitingText: "現在は受け付けられません。番号は保持されます。このページを開いたまま、後でもう一度お試しください。",
};

/** @type {typeof en} */
const zh = {
  leftAt: (venue) => `${venue}剩余座位`,
  soldOut: (venue) => `${venue}已售罄`,
  onlySpaces: (venue) => `${venue}已售罄，仅剩轮椅位`,
  placeCounts: "您的排队位置在所有影院均有效。",
  othersIn: (count, region) => `${region}另有${count}家影院有余票。`,
  others: (count) => `另有${count}家影院有余票。`,
  pickAnother: "选择其他影院",
  waitFor: (venue) => `等待${venue}`,
  keepTurn: "保留本次机会",
  cancelled: (venue) => `${venue}的所有场次已取消`,
  unlisted: (venue) => `列表中已没有名为${venue}的影院`,
  waitingTitle: (venue) => `正在等待${venue}的座位`,
  notWaitingTitle: (venue) => `您并未在等待${venue}`,
  setAside: (seats, venue) => `已为您在${venue}预留${seats}个座位`,
  mayWait: "轮到您时，可以选择等待这家影院。",
  waitText: "您的号码保留。这家影院空出的座位会按号码顺序预留给等待的人。",
  passedUp: "目前座位已足够的场次不会再叫您。",
  allPassedUp: "这家影院的所有场次目前都有足够的座位（不一定相邻）。这些场次不会叫您，只有加场时才会叫您。",
  noneCanCall: "只有加场时才会叫您。现有场次或已有足够座位，或即将开场，或影厅不符合您的需要。",
  notNow: "暂不",
  aheadThere: "排在您前面等待这家影院的人数",
  wanted: "需要的座位数",
  wantedWithSpace: "需要的座位数（含轮椅位）",
  mayClose: "您可以关闭本页，位置会保留。",
  toldByOrganiser: "如已留下联系方式，为您预留座位时主办方会通知您。届时您至少有5分钟用此浏览器打开本页。",
  toldByPage: "只有本页打开且屏幕亮着时，您才能得知叫号。届时您至少有5分钟进入。",
  missEndsWait: "若未按时进入，座位将让给他人，您的等待也随之结束。",
  stop: "停止等待",
  stopText: "要选择现有的余票，请停止等待。您的号码不变。",
  stopSure: (venue) => `停止等待${venue}？`,
  stopWarning: "不等待期间，这家影院的座位会先给正在等待的人。您的号码保留：轮到您时再次等待，即可恢复原来的顺位。",
  keepWaiting: "保持等待",
  pausedText: "暂停结束后将继续叫号。其间空出的座位会留给等待的人。",
  endedText: (venue) => `您对${venue}的等待已结束，未能获得座位。`,
  giveUpSeats: "放弃这些座位",
  declineCall: "继续等待",
  declineSure: "放弃这些座位？",
  declineText: "座位将让给他人。您以原号码继续等待，之后有座位空出时再叫您。",
  withdrawnTitle: "您的叫号已撤回",
  withdrawnText: "为您预留的座位已不再出售。您以原号码继续等待。",
  missedTitle: "您错过了叫号",
  missedText: "座位已不再为您预留，您对该影院的等待已结束。",
  waitAgain: "轮到您时，可以再次等待。",
  notWaitingText: "目前无法等待。您的号码保留。请保持本页打开，稍后再试。",
};

/** @type {typeof en} */
const de = {
  leftAt: (venue) => `Freie Plätze: ${venue}`,
  soldOut: (venue) => `${venue} ist ausverkauft`,
  onlySpaces: (venue) => `${venue} ist bis auf Rollstuhlplätze ausverkauft`,
  placeCounts: "Ihr Platz in der Schlange gilt für jedes Kino.",
  othersIn: (count, region) => `Andere Kinos mit Plätzen in ${region}: ${count}.`,
  others: (count) => `Andere Kinos mit Plätzen: ${count}.`,
  pickAnother: "Anderes Kino wählen",
  waitFor: (venue) => `Auf ${venue} warten`,
  keepTurn: "Weiter wählen",
  cancelled: (venue) => `Alle Vorstellungen im ${venue} sind abgesagt`,
  unlisted: (venue) => `${venue} wird unter diesem Namen nicht mehr geführt`,
  waitingTitle: (venue) => `Sie warten auf ${venue}`,
  notWaitingTitle: (venue) => `Sie warten nicht auf ${venue}`,
  setAside: (seats, venue) =>
    `${venue}: ${seats === 1 ? "Ein Platz ist" : `${seats} Plätze sind`} für Sie zurückgelegt`,
  mayWait: "Wenn Sie dran sind, können Sie auf dieses Kino warten.",
  waitText:
    "Sie behalten Ihre Nummer. Plätze, die dort frei werden, legen wir den Wartenden in der Reihenfolge ihrer Nummern zurück.",
  passedUp: "Für Vorstellungen, die jetzt genug Plätze für Sie haben, werden Sie nicht aufgerufen.",
  allPassedUp:
    "Jede Vorstellung dort hat jetzt genug freie Plätze für Sie, wenn auch vielleicht nicht nebeneinander. Für diese werden Sie nicht aufgerufen, nur für eine zusätzliche.",
  noneCanCall:
    "Sie würden nur für eine zusätzliche Vorstellung aufgerufen. Die jetzigen haben schon genug Plätze für Sie, beginnen zu bald oder laufen in einem Saal, der für Ihre Gruppe nicht passt.",
  notNow: "Jetzt nicht",
  aheadThere: "vor Ihnen in der Schlange für dieses Kino",
  wanted: "Gewünschte Plätze",
  wantedWithSpace: "Gewünschte Plätze, mit Rollstuhlplatz",
  mayClose: "Sie können diese Seite schließen: Ihr Platz bleibt erhalten.",
  toldByOrganiser:
    "Wenn Sie Ihre Kontaktdaten hinterlassen haben, meldet sich der Veranstalter, sobald Plätze für Sie zurückgelegt sind. Sie haben dann mindestens fünf Minuten, um diese Seite in diesem Browser zu öffnen.",
  toldByPage:
    "Von Ihrem Aufruf erfahren Sie nur, solange diese Seite offen und der Bildschirm an ist. Sie haben dann mindestens fünf Minuten, um einzutreten.",
  missEndsWait: "Treten Sie nicht rechtzeitig ein, gehen die Plätze an andere, und Ihr Warten endet.",
  stop: "Nicht mehr warten",
  stopText: "Um unter den jetzt freien Plätzen zu wählen, beenden Sie das Warten. Ihre Nummer bleibt.",
  stopSure: (venue) => `Nicht mehr auf ${venue} warten?`,
  stopWarning:
    "Solange Sie nicht warten, gehen Plätze dort zuerst an die Wartenden. Ihre Nummer bleibt: Warten Sie wieder, wenn Sie dran sind, haben Sie Ihren Rang zurück.",
  keepWaiting: "Warten fortsetzen",
  pausedText:
    "Nach der Pause geht es mit den Aufrufen weiter. Plätze, die bis dahin frei werden, bleiben den Wartenden vorbehalten.",
  endedText: (venue) => `Ihr Warten auf ${venue} ist ohne Plätze zu Ende gegangen.`,
  giveUpSeats: "Auf die Plätze verzichten",
  declineCall: "Weiter warten",
  declineSure: "Auf diese Plätze verzichten?",
  declineText:
    "Sie gehen an andere. Sie warten mit Ihrer Nummer weiter und werden für Plätze aufgerufen, die später frei werden.",
  withdrawnTitle: "Ihr Aufruf wurde zurückgenommen",
  withdrawnText: "Die für Sie zurückgelegten Plätze sind nicht mehr im Verkauf. Sie warten mit Ihrer Nummer weiter.",
  missedTitle: "Sie haben Ihren Aufruf verpasst",
  missedText: "Die Plätze sind nicht mehr für Sie zurückgelegt, und Ihr Warten auf dieses Kino ist beendet.",
  waitAgain: "Wenn Sie dran sind, können Sie wieder warten.",
  notWaitingText:
    "Das geht gerade nicht. Sie behalten Ihre Nummer. Lassen Sie diese Seite offen und versuchen Sie es später noch einmal.",
};

/** @type {typeof en} */
const es = {
  leftAt: (venue) => `Asientos libres en ${venue}`,
  soldOut: (venue) => `Entradas agotadas en ${venue}`,
  onlySpaces: (venue) => `En ${venue} solo quedan plazas para sillas de ruedas`,
  placeCounts: "Tu puesto en la cola vale para todos los cines.",
  othersIn: (count, region) => `Otros cines con asientos en ${region}: ${count}.`,
  others: (count) => `Otros cines con asientos: ${count}.`,
  pickAnother: "Elige otro cine",
  waitFor: (venue) => `Esperar a ${venue}`,
  keepTurn: "Mantener mi turno",
  cancelled: (venue) => `Se han cancelado todas las sesiones de ${venue}`,
  unlisted: (venue) => `${venue} ya no figura con este nombre`,
  waitingTitle: (venue) => `Esperando a ${venue}`,
  notWaitingTitle: (venue) => `No estás esperando a ${venue}`,
  setAside: (seats, venue) => `Te hemos apartado ${seats === 1 ? "un asiento" : `${seats} asientos`} en ${venue}`,
  mayWait: "En tu turno, puedes esperar a este cine.",
  waitText:
    "Conservas tu número. Los asientos que se liberen allí se apartan para quienes esperan, por orden de número.",
  passedUp: "No te llamaremos para las sesiones que ya tienen asientos suficientes para ti.",
  allPassedUp:
    "Todas las sesiones de ese cine tienen ahora asientos suficientes para ti, aunque quizá no juntos. No te llamaremos para ellas, solo si se añade otra.",
  noneCanCall:
    "Solo te llamaríamos si se añade una sesión. Las actuales ya tienen asientos suficientes para ti, empiezan demasiado pronto o son en una sala que no sirve para tu grupo.",
  notNow: "Ahora no",
  aheadThere: "por delante de ti en la espera de este cine",
  wanted: "Asientos que quieres",
  wantedWithSpace: "Asientos que quieres, con plaza para silla de ruedas",
  mayClose: "Puedes cerrar esta página: conservas tu puesto.",
  toldByOrganiser:
    "Si has dejado tus datos de contacto, el organizador te avisará cuando te apartemos asientos. Tendrás al menos cinco minutos para abrir esta página en este navegador.",
  toldByPage:
    "Solo sabrás que te llamamos si esta página está abierta y la pantalla encendida. Tendrás al menos cinco minutos para entrar.",
  missEndsWait: "Si no entras a tiempo, los asientos pasan a otros y tu espera termina.",
  stop: "Dejar de esperar",
  stopText: "Para elegir entre los asientos libres ahora, deja de esperar. Conservas tu número.",
  stopSure: (venue) => `¿Dejar de esperar a ${venue}?`,
  stopWarning:
    "Mientras no esperes, los asientos de ese cine van primero a quienes esperan. Conservas tu número: si vuelves a esperar en tu turno, recuperas tu posición.",
  keepWaiting: "Continuar la espera",
  pausedText:
    "Las llamadas siguen tras la pausa. Los asientos que se liberen hasta entonces se guardan para quienes esperan.",
  endedText: (venue) => `Tu espera de ${venue} ha terminado sin asientos.`,
  giveUpSeats: "Renunciar a los asientos",
  declineCall: "Seguir esperando",
  declineSure: "¿Renunciar a estos asientos?",
  declineText:
    "Pasan a otros. Sigues esperando con tu número y te llamaremos para los asientos que se liberen después.",
  withdrawnTitle: "Se ha retirado tu llamada",
  withdrawnText: "Los asientos que te habíamos apartado ya no están a la venta. Sigues esperando con tu número.",
  missedTitle: "Se te ha pasado la llamada",
  missedText: "Los asientos ya no están apartados para ti y tu espera de ese cine ha terminado.",
  waitAgain: "En tu turno, puedes volver a esperar.",
  notWaitingText:
    "Ahora no es posible. Conservas tu número. Mantén esta página abierta y vuelve a intentarlo más tarde.",
};

/** @type {Record<string, typeof en>} */
export const roomMessages = { en, ko, ja, zh, de, es };
