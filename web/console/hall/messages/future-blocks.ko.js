// @ts-check
// The Korean messages about a change to all future showings that is under way, or was interrupted.

/** @type {typeof import("./future-blocks.en.js").en} */
export const ko = {
  keepOpen: "끝날 때까지 이 페이지를 닫지 마세요.",
  unfinished: (seats, reason, showing) =>
    `${seats}: 남은 회차 중 일부는 판매 중지(“${reason}”)인데, 다른 회차에서는 판매 중입니다. 가장 가까운 회차: ${showing}.`,
  unfinishedAdvice: "남은 모든 회차를 바꾸던 작업이 중단되었다면 여기에서 마무리하세요.",
  finishBlocking: "나머지 회차도 판매 중지…",
  finishFreeing: "나머지 회차도 판매 재개…",
  dismiss: "의도한 상태입니다",
};
