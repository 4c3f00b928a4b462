// @ts-check
// The Korean messages about openings in which the signed-in key cannot change a seat.

/** @type {typeof import("./uncovered-openings.en.js").en} */
export const ko = {
  staysOnSale: (openings) => `지금 접속한 키로는 바꿀 수 없어 다음 오픈에서는 판매가 중지되지 않습니다: ${openings}.`,
  staysBlocked: (openings) => `지금 접속한 키로는 바꿀 수 없어 다음 오픈의 판매 중지는 그대로 남습니다: ${openings}.`,
  whoCan: (ids) =>
    `${ids} 오픈에 권한이 있는 매표소 키나 운영자 키로는 바꿀 수 있습니다. 매표소나 본사에 같은 작업을 요청하세요.`,
  unchecked:
    "지금 접속한 키는 일부 오픈에만 권한이 있고, 나머지 오픈은 지금 확인할 수 없습니다. 이 상영관을 쓰는 오픈이 더 있다면 매표소나 본사에 같은 작업을 요청하세요.",
};
