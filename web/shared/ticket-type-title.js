// @ts-check
// A ticket type's name in the reader's language. A price table cannot carry translations, so common types have built-in
// ones.

import { called as titleInLanguage } from "./words.js";

/** @typedef {{name: string, titles?: Record<string, string>}} TicketType */

/** @type {Record<string, string>[]} */
const COMMON_TYPES = [
  { en: "Adult", ko: "성인", ja: "大人", zh: "成人", de: "Erwachsene", es: "Adulto" },
  { en: "Youth", ko: "청소년", ja: "ユース", zh: "青少年", de: "Jugendliche", es: "Joven" },
  { en: "Child", ko: "어린이", ja: "子ども", zh: "儿童", de: "Kind", es: "Infantil" },
  { en: "Student", ko: "학생", ja: "学生", zh: "学生", de: "Studierende", es: "Estudiante" },
  { en: "Senior", ko: "경로", ja: "シニア", zh: "长者", de: "Senioren", es: "Sénior" },
];

/** @param {string} name */
const commonTitles = (name) =>
  COMMON_TYPES.find((titles) => Object.values(titles).some((title) => title.toLowerCase() === name.toLowerCase()));

/**
 * The organiser's own translation comes first. A booking's type may no longer be among `types`.
 * @param {string} tag @param {TicketType[]} types @param {string} name
 * @returns {string}
 */
export function ticketTypeTitle(tag, types, name) {
  const common = commonTitles(name);
  // Two types must not get the same title.
  const isAmbiguous = types.some((other) => other.name !== name && commonTitles(other.name) === common);
  const title = (!isAmbiguous && common?.[tag]) || name;

  return titleInLanguage(tag, { title, titles: types.find((type) => type.name === name)?.titles });
}
