// @ts-check
// The download of an opening's extract, which auditors check with `usher audit`.

import { button, html, saveFile } from "../widgets/markup.js";
import { say as localize } from "../localization/localization.js";

/** @param {import("../shell/shell.js").Shell} shell */
export function extractPanel({ desk: api, opening }) {
  const [file, outcome] = [`${opening}.usher`, html("span", { role: "status" })];
  async function download() {
    outcome.textContent = localize(
      "Reading the log. A large one takes a few minutes.",
      "기록을 읽는 중입니다. 기록이 크면 몇 분 걸립니다.",
    );
    try {
      saveFile(await api.largeFile(`/v1/openings/${encodeURIComponent(opening)}/extracts`), file);
      outcome.textContent = localize(`Saved as ${file}.`, `${file} 파일로 저장했습니다.`);
    } catch (error) {
      outcome.textContent = "";
      throw error;
    }
  }
  return html(
    "div",
    { class: "extract" },
    html("h3", {}, localize("Extract for auditors", "감사용 발췌본")),
    html(
      "p",
      {},
      localize(
        "This opening's log, without private keys or other openings. Anyone can check it with usher audit. It includes payment references and the reasons that staff typed, so give it only to people who may see those.",
        "비밀 키와 다른 오픈을 뺀 이 오픈의 기록입니다. 누구나 usher audit으로 검증할 수 있습니다. 결제 번호와 직원이 쓴 사유가 들어 있으니 봐도 되는 사람에게만 전달하세요.",
      ),
    ),
    html(
      "p",
      { class: "acts" },
      button(localize("Download the extract", "발췌본 내려받기"), download, { name: "extract" }),
      outcome,
    ),
  );
}
