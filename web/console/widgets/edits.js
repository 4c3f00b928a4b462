// @ts-check
// Form fields that track the server's current values until the user edits them. Only edited fields are sent, so that a
// colleague's concurrent change is not overwritten.

import { externalIdLabel } from "../showings/external-ids.js";
import { field, html } from "./markup.js";
import { messages } from "./messages/widgets.messages.js";
import { possibleTimestamps, wallClock } from "../localization/venue-time.js";

/** Each input's latest server value, as JSON. An input with a different value counts as edited.
 * @type {WeakMap<HTMLInputElement, string>} */
const serverValueByInput = new WeakMap();

/**
 * Converts an input's value to the API's format; an empty input gives null. `data-unit` is the seconds per unit of a
 * number, `data-values` the values for unchecked and checked, and `data-zone` the time zone. `data-list` marks a
 * comma-separated list.
 * @param {HTMLInputElement} input @returns {any}
 */
export function readInput({ type, checked, value, dataset: { unit = "1", values, zone = "UTC", list } }) {
  if (list !== undefined)
    return [
      ...new Set(
        value
          .split(",")
          .map((name) => name.trim())
          .filter(Boolean),
      ),
    ];
  if (type === "checkbox") return values?.split(" ")[Number(checked)] ?? checked;
  if (value.trim() === "") return null;
  if (type === "number") return Math.round(Number(value) * Number(unit));
  if (type === "datetime-local")
    return possibleTimestamps(value, zone).map((ms) => new Date(ms).toISOString())[0] ?? null;
  return value.trim();
}

/** @param {HTMLInputElement} input @param {any} value */
function writeInput(input, value) {
  const {
    type,
    dataset: { unit = "1", values, zone = "UTC" },
  } = input;
  if (type === "checkbox") input.checked = value === (values?.split(" ")[1] ?? true);
  else if (value === null || value === undefined) input.value = "";
  else if (type === "number") input.value = String(Number((value / Number(unit)).toFixed(4)));
  else if (type === "datetime-local")
    input.value = wallClock(Date.parse(value), zone) + new Date(value).toISOString().slice(16, 19);
  else input.value = Array.isArray(value) ? value.join(", ") : value;
}

const isEdited = (/** @type {HTMLInputElement} */ input) =>
  serverValueByInput.has(input) && JSON.stringify(readInput(input)) !== serverValueByInput.get(input);

/** Writes the server's latest `values` to the inputs with matching names, except those that the user has edited.
 * @param {Element} form @param {Record<string, unknown>} values */
export function syncForm(form, values) {
  for (const input of form.querySelectorAll("input")) {
    if (!(input.name in values) || input.type === "file") continue;
    const [touched, scratchInput] = [isEdited(input), /** @type {HTMLInputElement} */ (input.cloneNode())];
    writeInput(scratchInput, values[input.name]);
    serverValueByInput.set(input, JSON.stringify(readInput(scratchInput)));
    if (!touched && isEdited(input)) writeInput(input, values[input.name]);
  }
}

/** The values of the edited inputs, by input name. @param {Element} form @returns {Record<string, any>} */
export const editedValues = (form) =>
  Object.fromEntries(
    [...form.querySelectorAll("input")].filter(isEdited).map((input) => [input.name, readInput(input)]),
  );

/** A date and time input in the venue's time zone, or in the device's if no showing has one.
 * @param {string} label @param {string} name @param {string | null | undefined} venueZone */
export function timeField(label, name, venueZone, required = true) {
  const zone = venueZone ?? new Intl.DateTimeFormat().resolvedOptions().timeZone;
  const note = html("small");
  const input = html("input", { name, type: "datetime-local", step: 1, required, "data-zone": zone });
  input.addEventListener("input", () => {
    const count = input.value ? possibleTimestamps(input.value, zone).length : 1;
    input.setCustomValidity(count === 0 ? messages.timeSkipped : "");
    note.textContent = count > 1 ? messages.timeRepeated : input.validationMessage;
  });
  const wrapper = field(`${label} (${zone})`, input);
  wrapper.append(note);
  return wrapper;
}

/** Inputs for a showing's venue, region and external id. */
export const venueFields = () => [
  field(messages.venue, html("input", { name: "venue", maxlength: 200 })),
  field(messages.region, html("input", { name: "region", maxlength: 200 })),
  field(
    externalIdLabel(),
    html("input", { name: "external_id", maxlength: 200, autocapitalize: "none", spellcheck: "false" }),
  ),
];

/** Inputs for the default title and for each existing translation.
 * @param {{title: string, titles?: Record<string, string>}} item */
export const titleFields = (item) =>
  Object.keys(titleValues(item)).map((name) =>
    field(
      messages.title + name.replace(/^titles?\.?/, "").replace(/.+/, " ($&)"),
      html("input", { name, required: true, maxlength: 200 }),
      "wide",
    ),
  );

/** The values for the inputs of `titleFields`, by input name.
 * @param {{title: string, titles?: Record<string, string>}} item */
export const titleValues = ({ title, titles = {} }) => ({
  title,
  ...Object.fromEntries(Object.entries(titles).map(([tag, text]) => [`titles.${tag}`, text])),
});

/** Builds a PATCH body from the edited inputs. The API replaces `titles` as a whole, so unedited translations are
 * included.
 * @param {Element} form @param {{titles?: Record<string, string>}} item */
export function patchOf(form, { titles }) {
  /** @type {Record<string, any>} */
  const patch = {};
  for (const [name, value] of Object.entries(editedValues(form))) {
    const [property, tag] = name.split(".");
    patch[property] = tag ? { ...titles, ...patch.titles, [tag]: value } : value;
  }
  return patch;
}
