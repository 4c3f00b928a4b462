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
  mayWait: "On your turn, you can wait for it.",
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
  mayWait: "차례가 되면 이 극장의 좌석을 기다릴 수 있습니다.",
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

/** @typedef {typeof en} StartMessages */

/** Has the other languages after `loadStartMessages`. @type {Record<string, StartMessages>} */
export const startMessages = { en, ko };

/** @param {string} tag */
export async function loadStartMessages(tag) {
  if (!startMessages[tag]) Object.assign(startMessages, (await import("./start-translations.js")).translations);
}

/** @typedef {{tag: string, messages: typeof import("../languages/en.js").default}} Language */
