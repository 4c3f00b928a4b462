// @ts-check
// Which language a page speaks. What it says in each is a file in `languages/`, of
// which a visitor loads one.

/** The languages of the visitors' pages, by their own names.
 * @type {Record<string, string>} */
export const LANGUAGES = { ko: "한국어", en: "English", ja: "日本語", zh: "中文", de: "Deutsch", es: "Español" };
const STORAGE_KEY = "usher:language";

/** The language that was chosen, or the browser's, of those that there are.
 * @param {string[]} supported */
function preferredLanguage(supported) {
  let saved = null;
  try {
    saved = localStorage.getItem(STORAGE_KEY);
  } catch {
    // Not kept, then.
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
    // Asked again next time.
  }
}

/**
 * Fills a page's menu of languages; `changed` gets the tag and all that is said in it,
 * at once and when another one is chosen.
 * @param {(tag: string, messages: any) => void} onChange
 */
export async function languageMenu(onChange) {
  const menu = /** @type {HTMLSelectElement} */ (document.getElementById("language"));
  const applyLanguage = async () => {
    const tag = menu.value;
    const { default: messages } = await import(`../languages/${tag}.js`);
    if (tag !== menu.value) return;
    document.documentElement.lang = tag;
    onChange(tag, messages);
  };
  menu.replaceChildren(...Object.entries(LANGUAGES).map(([tag, name]) => {
    const option = new Option(name, tag);
    option.lang = tag;
    return option;
  }));
  menu.value = preferredLanguage(Object.keys(LANGUAGES));
  menu.addEventListener("change", () => {
    saveLanguage(menu.value);
    applyLanguage();
  });
  await applyLanguage();
}

/**
 * Wires the language buttons of a page that has few; `changed` gets the tag.
 * @param {(tag: string) => void} onChange
 */
export function languageButtons(onChange) {
  const buttons = /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-language]"));
  const applyLanguage = (/** @type {string} */ tag) => {
    document.documentElement.lang = tag;
    buttons.forEach((button) => button.setAttribute("aria-pressed", String(button.dataset.language === tag)));
    onChange(tag);
  };
  buttons.forEach((button) => button.addEventListener("click", () => {
    saveLanguage(button.dataset.language ?? "en");
    applyLanguage(button.dataset.language ?? "en");
  }));
  applyLanguage(preferredLanguage([...buttons].map((button) => button.dataset.language ?? "")));
}
