// @ts-check
// The fields that a draft is typed into, and files are dropped on.

import { field, html } from "./markup.js";
import { say } from "../localization/localization.js";
import { ahead, instant, instants } from "../localization/venue-time.js";

/** @typedef {import("../new-opening/draft.js").Work} Work */
/** @typedef {Pick<Work, "shell" | "changed" | "live"> & {draft: {zone: string}}} Editing What plain fields need of it */

/** In base64 it still fits into a request. */
const LARGEST_MB = 11;

/** A field for `owner[key]`.
 * @param {Editing} work @param {Record<string, any>} owner @param {string} key
 * @param {import("./markup.js").Attributes} [attributes]
 */
export const input = (work, owner, key, attributes) => html("input", {
  name: key, value: owner[key], autocomplete: "off", ...attributes,
  oninput: ({ target }) => { owner[key] = target.value; work.changed(); },
});

/** @param {string} name @param {string[][]} choices Values and their texts @param {string} chosen @param {(value: string) => unknown} [choose] */
export const choice = (name, choices, chosen, choose) => html("select", { name, onchange: ({ target }) => choose?.(target.value) },
  choices.map(([value, text = value]) => html("option", { value, selected: value === chosen }, text)));

/** The choices of a currency field. @param {string} current */
export const currencies = (current) => [...new Set(["", current, ...Intl.supportedValuesOf("currency")])].sort().map((code) => [code]);

/** @param {Work} work @param {import("../new-opening/draft.js").Titles} titles @param {string} [placeholder] */
export const titleFields = (work, titles, placeholder) => [
  field(say("Title in English", "제목, 영어"), input(work, titles, "en", { placeholder }), "wide"),
  field(say("Title in Korean", "제목, 한국어"), input(work, titles, "ko", { placeholder }), "wide"),
];

/** What has to be said of a time because the clock changes. @param {Editing} work @param {import("../new-opening/draft.js").Time} time */
function clockChange({ draft: { zone }, shell, changed }, time) {
  if (!time.local) return null;
  const [{ length }, shown] = [instants(time.local, zone), time.local.slice(-5)];
  if (length === 0) return html("p", { class: "fault" }, say(`There is no ${shown} that night: the clock is put forward.`, `그날은 시계를 앞당겨서 ${shown} 시각이 없습니다.`));
  if (length === 2) {
    const which = [["", "?"], ["false", say("the first", "첫 번째")], ["true", say("the second", "두 번째")]];
    return field(say(`It is ${shown} twice that night: the clock is put back. Which one?`, `그날은 시계를 되돌려서 ${shown} 시각이 두 번 있습니다. 어느 쪽인가요?`),
      choice("later", which, String(time.later ?? ""), (value) => { time.later = value ? value === "true" : undefined; changed(); }));
  }
  return ahead(instant(time, zone), zone) !== ahead(shell.now(), zone)
    && html("small", {}, say(`The clock changes before then. This is ${shown} as it will show then.`, `그 전에 시계가 바뀝니다. 바뀐 시계로 ${shown}입니다.`));
}

/** @param {Editing} work @param {string} label @param {string} name @param {import("../new-opening/draft.js").Time} time */
export const timeField = (work, label, name, time) => html("div", { class: "time" },
  field(label, input(work, time, "local", { name, type: "datetime-local", max: "9999-01-01T00:00" })),
  html("div", { role: "status" }, work.live(() => clockChange(work, time))));

/** A file's bytes as they are: usher finds out their encoding. @param {Blob} file @returns {Promise<string>} */
export const base64 = (file) => new Promise((done, failed) => {
  const reader = new FileReader();
  reader.onload = () => done(String(reader.result).split("base64,")[1] ?? "");
  reader.onerror = () => failed(reader.error);
  reader.readAsDataURL(file);
});

/** A field for files, and the attributes of what they may be dropped on.
 * @param {Work} work @param {string} name @param {(file: File) => Promise<void>} take
 */
export function files({ shell }, name, take) {
  const takeAll = async (/** @type {File[]} */ given) => {
    for (const file of given) {
      if (file.size <= LARGEST_MB * 2 ** 20) await take(file);
      else shell.tell(say(`${file.name} is larger than ${LARGEST_MB} MB.`, `${file.name} 파일이 ${LARGEST_MB} MB보다 큽니다.`), true);
    }
  };
  // Emptied, so that the same file can be chosen again when it is mended.
  const picker = html("input", { type: "file", name, multiple: true, onchange: ({ target }) => takeAll([...target.files]).finally(() => { target.value = ""; }) });
  return { picker, dropping: { ondrop: (/** @type {DragEvent} */ { dataTransfer }) => takeAll([...dataTransfer?.files ?? []]) } };
}
