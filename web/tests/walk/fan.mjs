// @ts-check
// What the fan can do next: use any control that her page shows, or her browser's own.

/**
 * @import { Phone } from "./phone.mjs"
 * @import { Control, View } from "./reading.mjs"
 * @import { Action } from "./walk.mjs"
 */

const SEARCHES = ["", "jeju", "yong", "lights", "nowhere"];

/** The first pattern that matches gives a control's weight. A purchase takes many taps, so those that lead to one weigh
 * most. @type {[RegExp, number][]} */
const WEIGHTS = [
  [/^(Leave|Cancel the booking|Release|Stay|Keep|Not now|Go on waiting|Stop waiting)/, 2],
  [/^Book now/, 10],
  [/^(Wait for |Keep waiting|Give up these seats)/, 20],
  [/\d:\d\d [AP]M/, 8],
  [/Yongsan|Gangnam|Jeju|^(Choose|My seats|Get in line|Go in|Go to)/, 6],
  [/^(Zoom|Whole hall|History|Play a sound|Sound|Notify|Save|Send|Add to|Put the|Language)/, 0.3],
];

const WAITS = /^Wait for /;

/** @param {Control} control @param {boolean} isPicky */
function weightOf({ text, isMain, kind }, isPicky) {
  if (isPicky && WAITS.test(text)) return 200;

  const [, weight] = WEIGHTS.find(([pattern]) => pattern.test(text)) ?? [];
  if (isMain && /^(Leave|Stay|Keep|Book now)/.test(text)) return weight ?? 0;
  return isMain ? 24 : (weight ?? (kind === "seat" ? 2 : 1.5));
}

/** The rules read English, so she changes a menu back at once. @param {Phone} phone @param {Control} menu
 * @param {string} value */
async function tryOption(phone, menu, value) {
  const element = await phone.element(menu);
  const before = await element.inputValue();

  for (const option of [value, before]) {
    await element.selectOption(option);
    await phone.idle();
  }
}

/** @param {Phone} phone @param {Control} control @param {number} weight @returns {Action[]} */
function usesOf(phone, control, weight) {
  const { kind, text, options } = control;

  if (kind === "menu") {
    return options.map((value) => ({
      name: `she tries "${value}" in "${text}"`,
      weight: weight / options.length,
      run: () => tryOption(phone, control, value),
    }));
  }
  if (kind === "field") {
    return SEARCHES.map((query) => ({
      name: `she types "${query}" in "${text}"`,
      weight: weight / SEARCHES.length,
      run: async () => (await phone.element(control)).fill(query),
    }));
  }
  return [{ name: `she taps "${text}"`, weight, control, run: () => phone.tap(control) }];
}

/** @param {Phone} phone @param {View} view @param {boolean} isPicky */
export const controlActions = (phone, view, isPicky) =>
  view.controls
    .filter((it) => it.isEnabled && !it.isBehindDialog)
    .flatMap((control) => usesOf(phone, control, weightOf(control, isPicky)));

/** @param {Phone} phone @param {string} startPage @returns {Promise<Action[]>} */
export async function browserActions(phone, startPage) {
  const { page, tabs } = phone;
  const { hasBack, hasForward } = await phone.history();
  const isAlone = tabs.length === 1;

  return [
    hasBack && { name: "she goes back", weight: 8, run: () => page.goBack() },
    hasForward && { name: "she goes forward", weight: 2, run: () => page.goForward() },
    { name: "she waits a minute", weight: 2, run: () => phone.letPollsRun() },
    { name: "she reloads", weight: 3, run: () => page.reload() },
    isAlone && { name: "she opens this page in a second tab", weight: 1, run: () => phone.openTab(page.url()) },
    isAlone && { name: "she opens the start page in a second tab", weight: 1, run: () => phone.openTab(startPage) },
    !isAlone && { name: "she switches tabs", weight: 5, run: () => phone.switchTab() },
    !isAlone && { name: "she closes this tab", weight: 3, run: () => phone.closeTab() },
  ].filter((action) => action !== false);
}
