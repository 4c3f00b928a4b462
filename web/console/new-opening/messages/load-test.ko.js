// @ts-check
// The Korean messages of the load test.

/** @type {typeof import("./load-test.en.js").en} */
export const ko = {
  checkOrder: "대기 순서대로 입장",
  checkCapacity: "정원을 넘지 않음",
  checkEntry: "차례가 된 사람만 입장",
  checkSeats: "두 번 팔린 좌석 없음",
  checkSeatLimit: "1인당 좌석 수를 넘지 않음",
  checkDurable: "확정된 내용은 모두 기록됨",
  checkOnce: "두 번 보낸 요청은 한 번만 처리",
  checkKept: "순서나 좌석을 잃은 사람 없음",
  notRun: "부하 테스트 전",
  inconclusive: "판정하지 못함",
  allPassed: "모든 점검 통과",
  someFailed: "실패한 점검이 있음",
  starting: "시작합니다. 이 단계를 떠나면 중단됩니다.",
  couldNotRun: () => "부하 테스트를 실행하지 못했습니다. 다시 시도하고, 계속되면 관리자에게 알리세요.",
  progressLabel: "부하 테스트",
  progress: (waiting, inside, finished) => ` 대기 ${waiting}명, 입장 중 ${inside}명, 완료 ${finished}명`,
  failed: () => "실패 (상세 내역은 영어 화면에서 볼 수 있습니다)",
  passed: "통과",
  noVerdict: () => "결과를 점검하지 못했습니다. 테스트를 다시 실행하세요.",
  summary: (joined, entered, booked) =>
    `${joined}명이 대기열에 들어오고 ${entered}명이 입장해 ${booked}석을 예매했습니다.`,
  result: "결과",
  check: "점검 항목",
  needsSeats: "좌석이 있는 오픈만 부하 테스트를 할 수 있습니다",
  resultPrefix: "부하 테스트 결과: ",
  title: "부하 테스트",
  explanation: "가상 방문자가 이 상영관의 비공개 사본에서 좌석을 빠르게 예매합니다. 예매 사이트에는 알리지 않습니다.",
  visitors: "가상 방문자 수",
  timeLimit: "최대 시간(초)",
  runAgain: "다시 실행",
  run: "부하 테스트 시작",
};
