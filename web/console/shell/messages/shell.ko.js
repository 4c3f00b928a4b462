// @ts-check
// The Korean messages of the sign-in page and the header.

/** @type {typeof import("./shell.en.js").en} */
export const ko = {
  lightTheme: "밝게",
  darkTheme: "어둡게",
  signInTitle: "운영 콘솔",
  accessKey: "접속 키",
  signIn: "로그인",
  signInNote: "키는 페이지를 닫거나 새로고침하면 사라집니다. 입장 확인용 키는 새로고침해도 유지됩니다.",

  dashboardScreen: "현황",
  hallScreen: "상영관",
  findScreen: "찾기",
  listsScreen: "목록",
  doorScreen: "입장 확인",
  webhooksScreen: "웹훅",
  reportScreen: "보고서",
  programmeScreen: "시간표",
  rulesScreen: "규칙",
  keysScreen: "접속 키",
  sourcesScreen: "접속지",
  editShowingScreen: "회차 변경",
  newOpeningScreen: "새 티켓 오픈",

  opensAt: (time) => `${time} 오픈`,
  drawing: "추첨 중",
  onSaleUntil: (time) => `판매 중, ${time}까지`,
  paused: "입장 일시 중지",
  queueClosed: "대기열 마감",
  closed: "종료",
  loadTestNote: "부하 테스트, 비공개",
  showClosed: "종료된 오픈 보기",
  shareLink: "예매 링크 공유…",
  newOpening: "새 티켓 오픈",
  signOut: (name) => `로그아웃: ${name}`,
  loadTest: "부하 테스트",
  screens: "화면",
  wallDisplay: "전광판",

  copied: "복사했습니다.",
  copyManually: "선택된 링크를 직접 복사하세요.",
  copyLink: "링크 복사",
  linkTitle: "예매 링크",
  linkLabel: "이 주소에서 대기하고 예매합니다",
  close: "닫기",

  nextShowingIn: (title) => `다음 회차는 다른 티켓 오픈에 있습니다: ${title}`,
  noOpenings: "표시할 티켓 오픈이 없습니다.",
};
