// @ts-check
// Language selection. Each language's messages are in `languages/`, and a visitor loads only one language.

/** The languages of the visitors' pages: each tag with the language's native name. @type {Record<string, string>} */
const LANGUAGES = { ko: "한국어", en: "English", ja: "日本語", zh: "中文", de: "Deutsch", es: "Español" };
/** @type {Record<string, () => Promise<{default: object}>>} */
const MESSAGE_LOADERS = {
  ko: () => import("../languages/ko.js"),
  en: () => import("../languages/en.js"),
  ja: () => import("../languages/ja.js"),
  zh: () => import("../languages/zh.js"),
  de: () => import("../languages/de.js"),
  es: () => import("../languages/es.js"),
};
const STORAGE_KEY = "usher:language";

/** The first supported language among `?lang=`, the saved choice and the browser's languages; else English.
 * @param {string[]} supported */
function preferredLanguage(supported) {
  let saved = null;
  try {
    saved = localStorage.getItem(STORAGE_KEY);
  } catch {
    // Storage is blocked, so there is no saved choice.
  }
  const fromQuery = new URLSearchParams(location.search).get("lang");
  const candidates = [fromQuery, saved, ...navigator.languages.map((tag) => tag.slice(0, 2))];
  return candidates.find((tag) => tag !== null && supported.includes(tag)) ?? "en";
}

/** @param {string} tag */
function saveLanguage(tag) {
  try {
    localStorage.setItem(STORAGE_KEY, tag);
  } catch {
    // Storage is blocked, so the choice lasts only until the next page load.
  }
}

/**
 * Fills the page's language menu. Calls `onChange` with the language tag and its messages, initially and after each
 * selection.
 * @param {(tag: string, messages: any) => void} onChange
 */
export async function languageMenu(onChange) {
  const menu = /** @type {HTMLSelectElement} */ (document.getElementById("language"));
  const applyLanguage = async () => {
    const tag = menu.value;
    const { default: messages } = await MESSAGE_LOADERS[tag]();
    if (tag !== menu.value) return;
    document.documentElement.lang = tag;
    onChange(tag, messages);
  };
  menu.replaceChildren(
    ...Object.entries(LANGUAGES).map(([tag, name]) => {
      const option = new Option(name, tag);
      option.lang = tag;
      return option;
    }),
  );
  menu.value = preferredLanguage(Object.keys(LANGUAGES));
  menu.addEventListener("change", () => {
    saveLanguage(menu.value);
    applyLanguage();
  });
  await applyLanguage();
}

/**
 * Sets up the language buttons of a page with few languages. Calls `onChange` with the language tag, initially and
 * after each click.
 * @param {(tag: string) => void} onChange
 */
export function languageButtons(onChange) {
  const buttons = /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-language]"));
  const applyLanguage = (/** @type {string} */ tag) => {
    document.documentElement.lang = tag;
    buttons.forEach((button) => button.setAttribute("aria-pressed", String(button.dataset.language === tag)));
    onChange(tag);
  };
  buttons.forEach((button) =>
    button.addEventListener("click", () => {
      saveLanguage(button.dataset.language ?? "en");
      applyLanguage(button.dataset.language ?? "en");
    }),
  );
  applyLanguage(preferredLanguage([...buttons].map((button) => button.dataset.language ?? "")));
}
