// @ts-check
// The start page's messages. They are not in `languages/`, whose files every waiting room downloads.

/** @typedef {(text: string) => string} Template */

const en = {
  showtimes: "Showtimes",
  hint: "Pick a time to get in line. You choose seats on your turn.",
  byCinema: "By cinema",
  byFilm: "By film",
  film: "Film",
  day: "Day",
  today: "Today",
  yourCinema: "Your cinema",
  nothing: "Nothing is on sale now.",
  noTimes: "No showing is on sale here now.",
  /** @type {Template} */
  cinemas: (count) => `${count} cinemas`,
  /** @type {Template} */
  films: (count) => `${count} films`,
  /** @type {Template} */
  inLine: (count) => `${count} in line`,
  /** @type {Template} */
  soldOutAt: (venue) => `${venue} is sold out.`,
  /** @type {Template} */
  withSeats: (count) => (count === "1" ? "1 cinema has seats." : `${count} cinemas have seats.`),
  lightsNote: "Each light is a cinema with seats. One line serves them all.",
  lobbyNote: "Coming early gains nothing.",
  seatsLeft: "Seats left",
  perPerson: "Seats per person",
  /** @type {Template} */
  upTo: (count) => `up to ${count}`,
  details: "See details",
  everything: "Everything on sale",
  toPlace: "Back to your place",
  chooseFilm: "Choose a film",
  missing: {
    film: "That film has no showing on sale.",
    venue: "That cinema has no showing on sale.",
    region: "That region has no showing of this film on sale.",
    day: "That day has no showing on sale here.",
  },
};

/** @type {typeof en} */
const ko = {
  showtimes: "상영 시간표",
  hint: "시간을 고르면 대기열에 들어갑니다. 좌석은 차례가 되면 고릅니다.",
  byCinema: "극장별",
  byFilm: "영화별",
  film: "영화",
  day: "날짜",
  today: "오늘",
  yourCinema: "내 극장",
  nothing: "지금은 예매할 수 있는 상영이 없습니다.",
  noTimes: "이 조건으로 예매할 수 있는 상영이 없습니다.",
  cinemas: (count) => `${count}개 극장`,
  films: (count) => `영화 ${count}편`,
  inLine: (count) => `${count}명 대기 중`,
  soldOutAt: (venue) => `${venue} 매진.`,
  withSeats: (count) => `${count}개 극장에 좌석이 있습니다.`,
  lightsNote: "불빛 하나가 좌석이 남은 극장 한 곳입니다. 대기열은 하나입니다.",
  lobbyNote: "일찍 와도 순서는 같습니다.",
  seatsLeft: "남은 좌석",
  perPerson: "1인당 좌석",
  upTo: (count) => `최대 ${count}석`,
  details: "자세히 보기",
  everything: "전체 예매 목록",
  toPlace: "대기 화면으로",
  chooseFilm: "영화 선택",
  missing: {
    film: "해당 영화는 예매할 수 있는 상영이 없습니다.",
    venue: "해당 극장은 예매할 수 있는 상영이 없습니다.",
    region: "해당 지역에는 이 영화의 상영이 없습니다.",
    day: "해당 날짜에는 예매할 수 있는 상영이 없습니다.",
  },
};

/** @type {typeof en} */
const ja = {
  showtimes: "上映スケジュール",
  hint: "時間を選ぶと列に並びます。座席は順番が来たら選べます。",
  byCinema: "劇場から",
  byFilm: "作品から",
  film: "作品",
  day: "日付",
  today: "今日",
  yourCinema: "選択中の劇場",
  nothing: "現在、販売中の上映はありません。",
  noTimes: "この条件で販売中の上映はありません。",
  cinemas: (count) => `${count}劇場`,
  films: (count) => `${count}作品`,
  inLine: (count) => `${count}人待ち`,
  soldOutAt: (venue) => `${venue}は完売です。`,
  withSeats: (count) => `${count}劇場に空席があります。`,
  lightsNote: "光ひとつが空席のある劇場です。列は全劇場で共通です。",
  lobbyNote: "早く並んでも有利にはなりません。",
  seatsLeft: "残席",
  perPerson: "お一人あたりの座席",
  upTo: (count) => `${count}席まで`,
  details: "詳細を見る",
  everything: "販売中の一覧",
  toPlace: "待機ページに戻る",
  chooseFilm: "作品を選ぶ",
  missing: {
    film: "その作品に販売中の上映はありません。",
    venue: "その劇場に販売中の上映はありません。",
    region: "その地域にこの作品の上映はありません。",
    day: "その日付に販売中の上映はありません。",
  },
};

/** @type {typeof en} */
const zh = {
  showtimes: "场次",
  hint: "选择场次即可排队，轮到您时再选座。",
  byCinema: "按影院",
  byFilm: "按影片",
  film: "影片",
  day: "日期",
  today: "今天",
  yourCinema: "我的影院",
  nothing: "目前没有在售的场次。",
  noTimes: "没有符合条件的在售场次。",
  cinemas: (count) => `${count}家影院`,
  films: (count) => `${count}部影片`,
  inLine: (count) => `${count}人排队`,
  soldOutAt: (venue) => `${venue}已售罄。`,
  withSeats: (count) => `${count}家影院有余票。`,
  lightsNote: "每盏灯代表一家有余票的影院。所有影院共用一个队列。",
  lobbyNote: "早到不会更靠前。",
  seatsLeft: "剩余座位",
  perPerson: "每人座位数",
  upTo: (count) => `最多${count}座`,
  details: "查看详情",
  everything: "全部在售",
  toPlace: "返回排队页面",
  chooseFilm: "选择影片",
  missing: {
    film: "该影片没有在售的场次。",
    venue: "该影院没有在售的场次。",
    region: "该地区没有本片的在售场次。",
    day: "该日期没有在售的场次。",
  },
};

/** @type {typeof en} */
const de = {
  showtimes: "Spielzeiten",
  hint: "Wählen Sie eine Zeit, um sich anzustellen. Plätze wählen Sie, wenn Sie dran sind.",
  byCinema: "Nach Kino",
  byFilm: "Nach Film",
  film: "Film",
  day: "Tag",
  today: "Heute",
  yourCinema: "Ihr Kino",
  nothing: "Zurzeit ist nichts im Verkauf.",
  noTimes: "Hier ist zurzeit keine Vorstellung im Verkauf.",
  cinemas: (count) => `${count} Kinos`,
  films: (count) => `${count} Filme`,
  inLine: (count) => `${count} in der Schlange`,
  soldOutAt: (venue) => `${venue} ist ausverkauft.`,
  withSeats: (count) => (count === "1" ? "1 Kino hat Plätze." : `${count} Kinos haben Plätze.`),
  lightsNote: "Jedes Licht ist ein Kino mit freien Plätzen. Eine Schlange gilt für alle.",
  lobbyNote: "Früh zu kommen bringt keinen Vorteil.",
  seatsLeft: "Freie Plätze",
  perPerson: "Plätze pro Person",
  upTo: (count) => `bis zu ${count}`,
  details: "Details ansehen",
  everything: "Alles im Verkauf",
  toPlace: "Zurück zur Schlange",
  chooseFilm: "Film wählen",
  missing: {
    film: "Für den Film ist keine Vorstellung im Verkauf.",
    venue: "Für das Kino ist keine Vorstellung im Verkauf.",
    region: "Für die Region ist keine Vorstellung des Films im Verkauf.",
    day: "Für den Tag ist hier keine Vorstellung im Verkauf.",
  },
};

/** @type {typeof en} */
const es = {
  showtimes: "Horarios",
  hint: "Elige una hora para entrar en la cola. Eliges los asientos en tu turno.",
  byCinema: "Por cine",
  byFilm: "Por película",
  film: "Película",
  day: "Día",
  today: "Hoy",
  yourCinema: "Tu cine",
  nothing: "Ahora no hay nada a la venta.",
  noTimes: "Ahora no hay ninguna sesión a la venta aquí.",
  cinemas: (count) => `${count} cines`,
  films: (count) => `${count} películas`,
  inLine: (count) => `${count} en la cola`,
  soldOutAt: (venue) => `No quedan entradas en ${venue}.`,
  withSeats: (count) => (count === "1" ? "1 cine tiene asientos." : `${count} cines tienen asientos.`),
  lightsNote: "Cada luz es un cine con asientos. Hay una sola cola para todos.",
  lobbyNote: "Llegar antes no da ventaja.",
  seatsLeft: "Asientos libres",
  perPerson: "Asientos por persona",
  upTo: (count) => `hasta ${count}`,
  details: "Ver detalles",
  everything: "Todo lo que está a la venta",
  toPlace: "Volver a la cola",
  chooseFilm: "Elige una película",
  missing: {
    film: "Esa película no tiene ninguna sesión a la venta.",
    venue: "Ese cine no tiene ninguna sesión a la venta.",
    region: "Esa región no tiene ninguna sesión de esta película a la venta.",
    day: "Ese día no hay ninguna sesión a la venta aquí.",
  },
};

/** @type {Record<string, typeof en>} */
export const startMessages = { en, ko, ja, zh, de, es };

/** @typedef {{tag: string, messages: typeof import("../languages/en.js").default}} Language */
