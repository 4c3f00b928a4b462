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
  watchingText: "Your place is kept. Keep this page open: it watches for seats there, and then puts you back in line.",
  resume: "Choose seats now",
  resumeText: "You can get back in line for any cinema. You are then called once a seat has come back somewhere.",
  /** @param {string} venue */
  cancelled: (venue) => `All showings at ${venue} are cancelled`,
  /** @param {string} venue */
  seatsBack: (venue) => `${venue} has seats again`,
  backInLine: "You are back in line",
  returningText:
    "You have your old number, and are called once a seat has come back at any cinema. Keep the screen on.",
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
  watchingText: "대기 번호는 유지됩니다. 이 페이지를 열어 두세요. 좌석이 나오면 자동으로 대기열에 복귀합니다.",
  resume: "지금 좌석 고르기",
  resumeText: "다른 극장을 고르려면 대기열에 복귀하세요. 어느 극장에서든 새 좌석이 나오면 호출됩니다.",
  cancelled: (venue) => `${venue} 상영이 모두 취소되었습니다`,
  seatsBack: (venue) => `${venue}에 좌석이 나왔습니다`,
  backInLine: "대기열에 복귀했습니다",
  returningText: "기존 번호 그대로입니다. 어느 극장에서든 새 좌석이 나오면 호출됩니다. 화면을 켜 두세요.",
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
  watchingText: "順番は保持されます。このページを開いたままにしてください。空席が出ると自動で列に戻ります。",
  resume: "今すぐ座席を選ぶ",
  resumeText: "ほかの劇場を選ぶ場合は列に戻れます。いずれかの劇場で席が戻りしだい呼ばれます。",
  cancelled: (venue) => `${venue}の上映はすべて中止になりました`,
  seatsBack: (venue) => `${venue}に空席が出ました`,
  backInLine: "列に戻りました",
  returningText: "元の番号のままです。いずれかの劇場で座席が戻るとお呼びします。画面をつけたままにしてください。",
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
  watchingText: "您的排队位置会保留。请保持本页面打开：一有座位，就会自动让您回到队列。",
  resume: "现在选座",
  resumeText: "您可以回到队列改选其他影院。任一影院有座位退回时就会轮到您。",
  cancelled: (venue) => `${venue}的所有场次已取消`,
  seatsBack: (venue) => `${venue}又有座位了`,
  backInLine: "您已回到队列",
  returningText: "您的号码不变。任一影院有座位退回时就会叫到您。请保持屏幕常亮。",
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
    "Ihr Platz bleibt erhalten. Lassen Sie diese Seite offen: Sie achtet dort auf freie Plätze und stellt Sie dann wieder an.",
  resume: "Jetzt Plätze wählen",
  resumeText:
    "Sie können sich wieder für jedes Kino anstellen. Sie werden aufgerufen, sobald irgendwo ein Platz frei wird.",
  cancelled: (venue) => `Alle Vorstellungen im ${venue} sind abgesagt`,
  seatsBack: (venue) => `${venue} hat wieder Plätze`,
  backInLine: "Sie stehen wieder an",
  returningText:
    "Sie haben Ihre alte Nummer und sind dran, sobald in irgendeinem Kino ein Platz frei geworden ist. Lassen Sie den Bildschirm an.",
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
    "Conservas tu puesto. Mantén esta página abierta: vigila los asientos de ese cine y te devuelve a la cola.",
  resume: "Elegir asientos ahora",
  resumeText: "Puedes volver a la cola para cualquier cine. Te llamaremos en cuanto se libere un asiento en alguno.",
  cancelled: (venue) => `Se han cancelado todas las sesiones de ${venue}`,
  seatsBack: (venue) => `Vuelve a haber asientos en ${venue}`,
  backInLine: "Vuelves a estar en la cola",
  returningText:
    "Conservas tu número y te llamaremos cuando se libere un asiento en cualquier cine. Mantén la pantalla encendida.",
};

/** @type {Record<string, typeof en>} */
export const roomMessages = { en, ko, ja, zh, de, es };
