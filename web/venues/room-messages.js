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
  waitSure: "Give up this turn?",
  /** @param {string} venue */
  waitFor: (venue) => `Wait for ${venue}`,
  keepTurn: "Keep my turn",
  /** @param {string} place */
  watchingTitle: (place) => `Waiting for ${place}`,
  watchingText:
    "Your place is kept. Keep this page open and the screen on: it watches for seats there, and then puts you back in line. A locked phone misses the seats.",
  resume: "Get back in line",
  resumeText:
    "You can get back in line for any cinema. With your number, you are then called only once a seat has come back somewhere.",
  /** @param {string} venue */
  cancelled: (venue) => `All showings at ${venue} are cancelled`,
  /** @param {string} venue */
  unlisted: (venue) => `${venue} is no longer listed under this name`,
  /** @param {string} venue */
  seatsBack: (venue) => `${venue} has seats again`,
  backInLine: "You are back in line",
  returningText:
    "You have your old number, and are called once a seat has come back at any cinema. Keep the screen on.",
  missedText: "For the seats that are free now, get back in line. You keep your number.",
  inOrderText: "You have your old number, and are called in its order. Keep the screen on.",
  /** @param {string} venue */
  seatsGone: (venue) => `The new seats at ${venue} are gone`,
  seatsGoneText:
    "You are still in line with your old number. On your turn, you can choose another cinema or wait again. Keep the screen on.",
  newPlace: "Take a new place",
  newPlaceText:
    "Newcomers get in before you, until a seat comes back. A new place is faster, but you give up your number.",
  noNewPlace: "A new place is not available right now. You keep your number.",
  memberText:
    "Newcomers get in before you, until a seat comes back. You are signed in, so you could take a new place only after leaving the line and giving up your number.",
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
  waitSure: "이번 차례를 넘길까요?",
  waitFor: (venue) => `${venue} 기다리기`,
  keepTurn: "차례 유지하기",
  watchingTitle: (place) => `${place} 좌석을 기다리는 중`,
  watchingText:
    "대기 번호는 유지됩니다. 이 페이지를 열고 화면을 켜 두세요. 좌석이 나오면 자동으로 대기열에 복귀합니다. 화면이 잠기면 좌석을 놓칩니다.",
  resume: "대기열로 돌아가기",
  resumeText: "다른 극장을 고르려면 대기열에 복귀하세요. 기존 번호로는 어느 극장에서든 새 좌석이 나와야 호출됩니다.",
  cancelled: (venue) => `${venue} 상영이 모두 취소되었습니다`,
  unlisted: (venue) => `${venue} 이름의 극장은 더 이상 목록에 없습니다`,
  seatsBack: (venue) => `${venue}에 좌석이 나왔습니다`,
  backInLine: "대기열에 복귀했습니다",
  returningText: "기존 번호 그대로입니다. 어느 극장에서든 새 좌석이 나오면 호출됩니다. 화면을 켜 두세요.",
  missedText: "지금 남은 좌석을 고르려면 대기열에 복귀하세요. 번호는 그대로입니다.",
  inOrderText: "기존 번호 그대로 순서에 따라 호출됩니다. 화면을 켜 두세요.",
  seatsGone: (venue) => `${venue}에 나온 좌석이 모두 나갔습니다`,
  seatsGoneText:
    "기존 번호로 계속 대기 중입니다. 차례가 되면 다른 극장을 고르거나 다시 기다릴 수 있습니다. 화면을 켜 두세요.",
  newPlace: "새 번호 받기",
  newPlaceText:
    "새 좌석이 나올 때까지는 새로 온 사람이 먼저 입장합니다. 새 번호를 받으면 더 빠르지만 기존 번호는 사라집니다.",
  noNewPlace: "지금은 새 번호를 받을 수 없습니다. 기존 번호는 유지됩니다.",
  memberText:
    "새 좌석이 나올 때까지는 새로 온 사람이 먼저 입장합니다. 로그인한 상태에서는 대기열에서 나가 기존 번호를 포기해야 새 번호를 받을 수 있습니다.",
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
  waitSure: "今回の順番を見送りますか？",
  waitFor: (venue) => `${venue}を待つ`,
  keepTurn: "このまま続ける",
  watchingTitle: (place) => `${place}の空席を待っています`,
  watchingText:
    "順番は保持されます。このページを開き、画面をつけたままにしてください。空席が出ると自動で列に戻ります。画面がロックされると空席を逃します。",
  resume: "列に戻る",
  resumeText: "ほかの劇場を選ぶ場合は列に戻れます。今の番号では、いずれかの劇場で席が戻るまで呼ばれません。",
  cancelled: (venue) => `${venue}の上映はすべて中止になりました`,
  unlisted: (venue) => `${venue}という名前の劇場は一覧にありません`,
  seatsBack: (venue) => `${venue}に空席が出ました`,
  backInLine: "列に戻りました",
  returningText: "元の番号のままです。いずれかの劇場で座席が戻るとお呼びします。画面をつけたままにしてください。",
  missedText: "今ある空席を選ぶには、列に戻ってください。番号はそのままです。",
  inOrderText: "元の番号のまま、順番にお呼びします。画面をつけたままにしてください。",
  seatsGone: (venue) => `${venue}に出た空席はなくなりました`,
  seatsGoneText:
    "元の番号のまま列に並んでいます。順番が来たら、ほかの劇場を選ぶか、もう一度待つことができます。画面をつけたままにしてください。",
  newPlace: "新しく並び直す",
  newPlaceText: "席が戻るまでは、新しく並んだ人が先に入場します。並び直すと早く入れますが、今の番号は失われます。",
  noNewPlace: "今は並び直せません。番号はそのままです。",
  memberText:
    "席が戻るまでは、新しく並んだ人が先に入場します。ログイン中は、列を離れて今の番号を手放さないと並び直せません。",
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
  waitSure: "放弃本次机会？",
  waitFor: (venue) => `等待${venue}`,
  keepTurn: "保留本次机会",
  watchingTitle: (place) => `正在等待${place}的座位`,
  watchingText: "您的排队位置会保留。请保持本页面打开、屏幕常亮：一有座位，就会自动让您回到队列。锁屏会错过座位。",
  resume: "回到队列",
  resumeText: "您可以回到队列改选其他影院。使用现有号码，要等任一影院有座位退回才会轮到您。",
  cancelled: (venue) => `${venue}的所有场次已取消`,
  unlisted: (venue) => `列表中已没有名为${venue}的影院`,
  seatsBack: (venue) => `${venue}又有座位了`,
  backInLine: "您已回到队列",
  returningText: "您的号码不变。任一影院有座位退回时就会叫到您。请保持屏幕常亮。",
  missedText: "要选择现有的余票，请回到队列。您的号码不变。",
  inOrderText: "您的号码不变，将按顺序叫号。请保持屏幕常亮。",
  seatsGone: (venue) => `${venue}新出的座位已被订走`,
  seatsGoneText: "您仍以原号码排队。轮到您时，可以改选其他影院或继续等待。请保持屏幕常亮。",
  newPlace: "重新取号",
  newPlaceText: "在有座位退回之前，新来的人会先于您进入。重新取号更快，但会放弃现有号码。",
  noNewPlace: "目前无法重新取号。您的号码仍然保留。",
  memberText: "在有座位退回之前，新来的人会先于您进入。您已登录，须先退出队列并放弃现有号码，才能重新取号。",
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
  waitSure: "Diese Runde auslassen?",
  waitFor: (venue) => `Auf ${venue} warten`,
  keepTurn: "Weiter wählen",
  watchingTitle: (place) => `Sie warten auf ${place}`,
  watchingText:
    "Ihr Platz bleibt erhalten. Lassen Sie diese Seite offen und den Bildschirm an: Sie achtet dort auf freie Plätze und stellt Sie dann wieder an. Ein gesperrtes Telefon verpasst die Plätze.",
  resume: "Wieder anstellen",
  resumeText:
    "Sie können sich wieder für jedes Kino anstellen. Mit Ihrer Nummer werden Sie erst aufgerufen, wenn irgendwo ein Platz frei wird.",
  cancelled: (venue) => `Alle Vorstellungen im ${venue} sind abgesagt`,
  unlisted: (venue) => `${venue} wird unter diesem Namen nicht mehr geführt`,
  seatsBack: (venue) => `${venue} hat wieder Plätze`,
  backInLine: "Sie stehen wieder an",
  returningText:
    "Sie haben Ihre alte Nummer und sind dran, sobald in irgendeinem Kino ein Platz frei geworden ist. Lassen Sie den Bildschirm an.",
  missedText: "Für die Plätze, die jetzt frei sind, stellen Sie sich wieder an. Ihre Nummer bleibt.",
  inOrderText: "Sie haben Ihre alte Nummer und werden der Reihe nach aufgerufen. Lassen Sie den Bildschirm an.",
  seatsGone: (venue) => `Die neuen Plätze im ${venue} sind weg`,
  seatsGoneText:
    "Sie stehen weiter mit Ihrer alten Nummer an. Wenn Sie dran sind, können Sie ein anderes Kino wählen oder wieder warten. Lassen Sie den Bildschirm an.",
  newPlace: "Neue Nummer ziehen",
  newPlaceText:
    "Wer neu kommt, ist vor Ihnen dran, bis ein Platz frei wird. Mit einer neuen Nummer geht es schneller, aber Sie geben Ihre alte auf.",
  noNewPlace: "Eine neue Nummer gibt es gerade nicht. Sie behalten Ihre alte.",
  memberText:
    "Wer neu kommt, ist vor Ihnen dran, bis ein Platz frei wird. Da Sie angemeldet sind, müssten Sie für eine neue Nummer erst die Schlange verlassen und Ihre alte aufgeben.",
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
  waitSure: "¿Dejar pasar este turno?",
  waitFor: (venue) => `Esperar a ${venue}`,
  keepTurn: "Mantener mi turno",
  watchingTitle: (place) => `Esperando a ${place}`,
  watchingText:
    "Conservas tu puesto. Mantén esta página abierta y la pantalla encendida: vigila los asientos de ese cine y te devuelve a la cola. Con el móvil bloqueado te los pierdes.",
  resume: "Volver a la cola",
  resumeText:
    "Puedes volver a la cola para cualquier cine. Con tu número, solo te llamaremos cuando se libere un asiento en alguno.",
  cancelled: (venue) => `Se han cancelado todas las sesiones de ${venue}`,
  unlisted: (venue) => `${venue} ya no figura con este nombre`,
  seatsBack: (venue) => `Vuelve a haber asientos en ${venue}`,
  backInLine: "Vuelves a estar en la cola",
  returningText:
    "Conservas tu número y te llamaremos cuando se libere un asiento en cualquier cine. Mantén la pantalla encendida.",
  missedText: "Para los asientos que están libres ahora, vuelve a la cola. Conservas tu número.",
  inOrderText: "Conservas tu número y te llamaremos por orden. Mantén la pantalla encendida.",
  seatsGone: (venue) => `Los nuevos asientos de ${venue} ya no están`,
  seatsGoneText:
    "Sigues en la cola con tu número. En tu turno podrás elegir otro cine o volver a esperar. Mantén la pantalla encendida.",
  newPlace: "Pedir un número nuevo",
  newPlaceText:
    "Quienes llegan ahora entran antes que tú, hasta que se libere un asiento. Un número nuevo es más rápido, pero renuncias al tuyo.",
  noNewPlace: "Ahora no es posible pedir un número nuevo. Conservas el tuyo.",
  memberText:
    "Quienes llegan ahora entran antes que tú, hasta que se libere un asiento. Como has iniciado sesión, para tener un número nuevo tendrías que salir de la cola y renunciar al tuyo.",
};

/** @type {Record<string, typeof en>} */
export const roomMessages = { en, ko, ja, zh, de, es };
