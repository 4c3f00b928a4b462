// @ts-check
// The chooser's messages. They are not in `languages/`, so that a sale at one venue does not download them.

const en = {
  choose: "Choose a cinema",
  /** @param {string} count */
  search: (count) => `Search all ${count} cinemas`,
  noMatch: "No cinema matches your search.",
  region: "Region",
  otherRegion: "Other",
  /** @param {string} count */
  count: (count) => `${count}`,
  /** @param {string} count */
  withSeats: (count) => `${count} with seats`,
  /** @param {string} count */
  seatsLeft: (count) => `${count} left`,
  soldOut: "Sold out",
  yours: "Yours",
};

/** @type {typeof en} */
const ko = {
  choose: "극장 선택",
  search: (count) => `전체 ${count}개 극장 검색`,
  noMatch: "검색된 극장이 없습니다.",
  region: "지역",
  otherRegion: "기타",
  count: (count) => `${count}곳`,
  withSeats: (count) => `${count}곳 예매 가능`,
  seatsLeft: (count) => `${count}석 남음`,
  soldOut: "매진",
  yours: "내 극장",
};

/** @type {typeof en} */
const ja = {
  choose: "劇場を選択",
  search: (count) => `全${count}劇場から検索`,
  noMatch: "該当する劇場はありません。",
  region: "地域",
  otherRegion: "その他",
  count: (count) => `${count}館`,
  withSeats: (count) => `${count}館に空席`,
  seatsLeft: (count) => `残り${count}席`,
  soldOut: "完売",
  yours: "選択中",
};

/** @type {typeof en} */
const zh = {
  choose: "选择影院",
  search: (count) => `搜索全部${count}家影院`,
  noMatch: "没有找到符合条件的影院。",
  region: "地区",
  otherRegion: "其他",
  count: (count) => `${count}家`,
  withSeats: (count) => `${count}家有余票`,
  seatsLeft: (count) => `剩余${count}座`,
  soldOut: "已售罄",
  yours: "已选",
};

/** @type {typeof en} */
const de = {
  choose: "Kino wählen",
  search: (count) => `Alle ${count} Kinos durchsuchen`,
  noMatch: "Kein Kino passt zu Ihrer Suche.",
  region: "Region",
  otherRegion: "Andere",
  count: (count) => `${count}`,
  withSeats: (count) => `${count} mit Plätzen`,
  seatsLeft: (count) => `${count} frei`,
  soldOut: "Ausverkauft",
  yours: "Ihr Kino",
};

/** @type {typeof en} */
const es = {
  choose: "Elige un cine",
  search: (count) => `Buscar entre ${count} cines`,
  noMatch: "Ningún cine coincide con tu búsqueda.",
  region: "Región",
  otherRegion: "Otros",
  count: (count) => `${count}`,
  withSeats: (count) => `${count} con asientos`,
  seatsLeft: (count) => `Quedan: ${count}`,
  soldOut: "Agotado",
  yours: "Tu cine",
};

/** @type {Record<string, typeof en>} */
export const chooserMessages = { en, ko, ja, zh, de, es };
