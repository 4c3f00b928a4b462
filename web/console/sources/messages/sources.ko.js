// @ts-check
// The Korean messages of the sources screen.

/** @type {typeof import("./sources.en.js").en} */
export const ko = {
  removalEffect: "순서가 사라지고 선점한 좌석이 풀립니다. 되돌릴 수 없습니다.",
  removalKeeps: "예매는 유지되고, 다른 사람의 번호는 바뀌지 않습니다.",
  removalReasonNote: "사유는 해당 방문자와 감사자에게 보이고 기록에 계속 남습니다. 이름이나 주소는 쓰지 마세요.",
  requiredReason: "사유 (필수)",
  cancel: "취소",
  remove: "대기열에서 제외",
  removeVisitorTitle: "이 방문자를 대기열에서 제외할까요?",
  ticketRemoved: "대기열에서 제외했습니다.",
  removeSourceTitle: (tickets, source) => `접속지 ${source}의 대기표 ${tickets}을 제외할까요?`,
  removeSignedInTitle: (source) => `접속지 ${source}의 로그인한 방문자를 제외할까요?`,
  alsoBlock: "이 접속지의 비로그인 참여도 차단",
  includeSignedIn: (count) => `로그인한 방문자 ${count}명도 포함`,
  ticketsRemoved: "대기열에서 제외했습니다.",

  exemptEffect: "이 접속지에서는 한도 없이 줄을 설 수 있습니다. 학교나 이동통신사에 쓰세요.",
  blockEffect: "이 접속지에서는 로그인한 방문자만 줄을 설 수 있습니다. 기존 대기표는 유지됩니다.",
  limitEffect: "주소당 한도를 다시 적용합니다.",
  saved: "변경했습니다.",
  exempt: "한도 면제",
  block: "차단",
  endExemption: "면제 해제",
  unblock: "차단 해제",
  removeTickets: "대기표 제외",
  isExempt: "한도 면제",
  isBlocked: "차단됨",
  largestSources: "대기표가 많은 접속지",
  actions: "조치",
  proxyWarning:
    "대기표가 거의 모두 한 접속지에서 왔습니다. 운영 중인 프록시나 CDN이라면 방문자의 주소를 전달하게 하고 신뢰하는 프록시로 등록하도록 관리자에게 요청하세요. 그때까지는 한도를 면제해야 방문자가 거절되지 않습니다.",
  saleOver: "판매가 끝나 대기 중인 사람이 없습니다.",
  notRecorded: "이 오픈은 접속지를 기록하지 않습니다.",
  howToRecord:
    "운영자가 규칙 화면의 “모든 규칙”에서 주소당 대기표 한도를 설정하면 그 뒤의 대기표부터 기록하고 제한합니다.",
  openRules: "규칙 열기",
  loadFailed: "접속지를 불러오지 못했습니다.",
  loading: "불러오는 중…",
  title: (tickets) => `대기표 ${tickets}의 주요 접속지`,
  noSources: "접속지가 기록된 대기표가 없습니다.",
  explanation:
    "접속지는 인터넷 주소 하나(IPv6는 네트워크 하나)이며 익명으로 표시됩니다. 한도는 비로그인 방문자에게만 적용됩니다. 네트워크 전체의 면제는 관리자에게 요청하세요. 10초마다 갱신됩니다.",
  source: "접속지",
  anonymous: "비로그인",
  signedIn: "로그인",
  share: "비율",
  heldSeats: "선점 좌석",
  removed: "제외됨",
};
