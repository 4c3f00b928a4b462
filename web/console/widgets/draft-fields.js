// @ts-check
// Form controls for editing a draft opening, including file inputs with drag and drop.

import { field, html } from "./markup.js";
import { say as localize } from "../localization/localization.js";
import {
  ahead as utcOffsetMs,
  instant as toTimestamp,
  instants as possibleTimestamps,
} from "../localization/venue-time.js";

/** @typedef {import("../new-opening/draft.js").StepContext} StepContext */
/** @typedef {Pick<StepContext, "shell" | "changed" | "live"> & {draft: {zone: string}}} FieldContext
 *   The part of `StepContext` that simple fields need */

/** The largest file that still fits into a request after base64 encoding. */
const MAX_FILE_MB = 11;

/** An input that is bound to `owner[key]`.
 * @param {FieldContext} context @param {Record<string, any>} owner @param {string} key
 * @param {import("./markup.js").Attributes} [attributes] */
export const boundInput = (context, owner, key, attributes) =>
  html("input", {
    name: key,
    value: owner[key],
    autocomplete: "off",
    ...attributes,
    oninput: ({ target }) => {
      owner[key] = target.value;
      context.changed();
    },
  });

/** @param {string} name @param {string[][]} choices `[value, label]` pairs @param {string} selected
 * @param {(value: string) => unknown} [onChange] */
export const selectInput = (name, choices, selected, onChange) =>
  html(
    "select",
    { name, onchange: ({ target }) => onChange?.(target.value) },
    choices.map(([value, text = value]) => html("option", { value, selected: value === selected }, text)),
  );

/** The options of a currency menu. @param {string} current */
export const currencies = (current) =>
  [...new Set(["", current, ...Intl.supportedValuesOf("currency")])].sort().map((code) => [code]);

/** @param {StepContext} context @param {import("../new-opening/draft.js").Titles} titles @param {string} [placeholder] */
export const titleFields = (context, titles, placeholder) => [
  field(localize("Title in English", "제목, 영어"), boundInput(context, titles, "en", { placeholder }), "wide"),
  field(localize("Title in Korean", "제목, 한국어"), boundInput(context, titles, "ko", { placeholder }), "wide"),
];

/** A warning or a question if a daylight saving change affects the entered time.
 * @param {FieldContext} context @param {import("../new-opening/draft.js").LocalTime} time */
function daylightSavingNotice({ draft: { zone }, shell, changed }, time) {
  if (!time.local) return null;
  const [{ length }, timeOfDay] = [possibleTimestamps(time.local, zone), time.local.slice(-5)];
  if (length === 0)
    return html(
      "p",
      { class: "fault" },
      localize(
        `There is no ${timeOfDay} that night: the clock is put forward.`,
        `그날은 시계를 앞당겨서 ${timeOfDay} 시각이 없습니다.`,
      ),
    );
  if (length === 2) {
    const occurrences = [
      ["", "?"],
      ["false", localize("the first", "첫 번째")],
      ["true", localize("the second", "두 번째")],
    ];
    return field(
      localize(
        `It is ${timeOfDay} twice that night: the clock is put back. Which one?`,
        `그날은 시계를 되돌려서 ${timeOfDay} 시각이 두 번 있습니다. 어느 쪽인가요?`,
      ),
      selectInput("later", occurrences, String(time.later ?? ""), (value) => {
        time.later = value ? value === "true" : undefined;
        changed();
      }),
    );
  }
  return (
    utcOffsetMs(toTimestamp(time, zone), zone) !== utcOffsetMs(shell.now(), zone) &&
    html(
      "small",
      {},
      localize(
        `The clock changes before then. This is ${timeOfDay} as it will show then.`,
        `그 전에 시계가 바뀝니다. 바뀐 시계로 ${timeOfDay}입니다.`,
      ),
    )
  );
}

/** @param {FieldContext} context @param {string} label @param {string} name @param {import("../new-opening/draft.js").LocalTime} time */
export const timeField = (context, label, name, time) =>
  html(
    "div",
    { class: "time" },
    field(label, boundInput(context, time, "local", { name, type: "datetime-local", max: "9999-01-01T00:00" })),
    html(
      "div",
      { role: "status" },
      context.live(() => daylightSavingNotice(context, time)),
    ),
  );

/** Encodes a file's raw bytes as base64. The server detects the text encoding.
 * @param {Blob} file @returns {Promise<string>} */
export const base64 = (file) =>
  new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result).split("base64,")[1] ?? "");
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(file);
  });

/** Returns a file input (`picker`), and the attributes that make another element its drop target (`dropping`).
 * @param {StepContext} context @param {string} name @param {(file: File) => Promise<void>} onFile */
export function fileInput({ shell }, name, onFile) {
  const handleFiles = async (/** @type {File[]} */ selectedFiles) => {
    for (const file of selectedFiles) {
      if (file.size <= MAX_FILE_MB * 2 ** 20) await onFile(file);
      else
        shell.tell(
          localize(
            `${file.name} is larger than ${MAX_FILE_MB} MB.`,
            `${file.name} 파일이 ${MAX_FILE_MB} MB보다 큽니다.`,
          ),
          true,
        );
    }
  };
  // Reset the input, so that the user can select the same file again after correcting it.
  const picker = html("input", {
    type: "file",
    name,
    multiple: true,
    onchange: ({ target }) =>
      handleFiles([...target.files]).finally(() => {
        target.value = "";
      }),
  });
  return {
    picker,
    dropping: { ondrop: (/** @type {DragEvent} */ { dataTransfer }) => handleFiles([...(dataTransfer?.files ?? [])]) },
  };
}

/** @deprecated Use `boundInput`. */
export const input = boundInput;
/** @deprecated Use `selectInput`. */
export const choice = selectInput;
/** @deprecated Use `fileInput`. */
export const files = fileInput;
