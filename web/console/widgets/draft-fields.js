// @ts-check
// Form controls for editing a draft opening, including file inputs with drag and drop.

import { field, html } from "./markup.js";
import { utcOffsetMs, toTimestamp, possibleTimestamps } from "../localization/venue-time.js";
import { messages } from "./messages/widgets.messages.js";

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

/** A menu that is bound to `owner.zone`. @param {{zone?: string}} owner @param {() => unknown} onChange */
export function zoneSelect(owner, onChange) {
  const { zone: current = "UTC" } = owner;
  const zones = [...new Set([current, "UTC", ...Intl.supportedValuesOf("timeZone")])].sort().map((zone) => [zone]);
  return selectInput("zone", zones, current, (zone) => {
    owner.zone = zone;
    onChange();
  });
}

/** The options of a currency menu. @param {string} current */
export const currencies = (current) =>
  [...new Set(["", current, ...Intl.supportedValuesOf("currency")])].sort().map((code) => [code]);

/** @param {StepContext} context @param {import("../new-opening/draft.js").Titles} titles @param {string} [placeholder] */
export const titleFields = (context, titles, placeholder) => [
  field(messages.englishTitle, boundInput(context, titles, "en", { placeholder }), "wide"),
  field(messages.koreanTitle, boundInput(context, titles, "ko", { placeholder }), "wide"),
];

/** A warning or a question if a daylight saving change affects the entered time.
 * @param {FieldContext} context @param {import("../new-opening/draft.js").LocalTime} time */
function daylightSavingNotice({ draft: { zone }, shell, changed }, time) {
  if (!time.local) return null;
  const [{ length }, timeOfDay] = [possibleTimestamps(time.local, zone), time.local.slice(-5)];
  if (length === 0) return html("p", { class: "fault" }, messages.skippedTime(timeOfDay));
  if (length === 2) {
    const occurrences = [
      ["", "?"],
      ["false", messages.firstOccurrence],
      ["true", messages.secondOccurrence],
    ];
    return field(
      messages.repeatedTime(timeOfDay),
      selectInput("later", occurrences, String(time.later ?? ""), (value) => {
        time.later = value ? value === "true" : undefined;
        changed();
      }),
    );
  }
  return (
    utcOffsetMs(toTimestamp(time, zone), zone) !== utcOffsetMs(shell.now(), zone) &&
    html("small", {}, messages.clockChangeNote(timeOfDay))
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

/** Encodes a file's raw bytes as base64. The server decodes the text.
 * @param {Blob} file @returns {Promise<string>} */
export const base64 = (file) =>
  new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result).split("base64,")[1] ?? "");
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(file);
  });

/** Returns a file input (`picker`), and the attributes that make another element its drop target (`dropping`).
 * @param {Pick<StepContext, "shell">} context @param {string} name @param {(file: File) => Promise<void>} onFile */
export function fileInput({ shell }, name, onFile) {
  const handleFiles = async (/** @type {File[]} */ selectedFiles) => {
    for (const file of selectedFiles) {
      if (file.size <= MAX_FILE_MB * 2 ** 20) await onFile(file);
      else shell.tell(messages.fileTooLarge(file.name, MAX_FILE_MB), true);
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
