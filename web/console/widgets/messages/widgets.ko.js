// @ts-check
// The Korean messages of the shared form fields and dialogs.

/** @type {typeof import("./widgets.en.js").en} */
export const ko = {
  optionalReason: "사유 (선택)",
  close: "닫기",

  englishTitle: "영어 제목",
  koreanTitle: "한국어 제목",
  skippedTime: (time) => `그날은 시계를 앞당겨서 ${time} 시각이 없습니다.`,
  firstOccurrence: "첫 번째",
  secondOccurrence: "두 번째",
  repeatedTime: (time) => `그날은 시계를 되돌려서 ${time} 시각이 두 번 있습니다. 어느 쪽인가요?`,
  clockChangeNote: (time) => `그 전에 시계가 바뀝니다. 바뀐 시계로 ${time}입니다.`,
  fileTooLarge: (file, megabytes) => `${file} 파일이 ${megabytes} MB보다 큽니다.`,

  timeSkipped: "시계가 바뀌어 없는 시각입니다.",
  timeRepeated: "두 번 있는 시각입니다. 앞의 것으로 정합니다.",
  venue: "장소 (선택)",
  region: "지역 (선택)",
  title: "제목",

  loggedNote: "기록에 영구히 남고 감사자도 볼 수 있습니다. 이름이나 연락처는 쓰지 마세요.",
};
