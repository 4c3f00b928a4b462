// @ts-check
// Which language a page speaks. What it says in each is a file in `languages/`, of
// which a visitor loads one.

/** The languages of the visitors' pages, by their own names.
 * @type {Record<string, string>} */
export const LANGUAGES = { ko: "한국어", en: "English", ja: "日本語", zh: "中文", de: "Deutsch", es: "Español" };
const STORED = "usher:language";

/** The language that was chosen, or the browser's, of those that there are.
 * @param {string[]} known */
function wanted(known) {
  let chosen = null;
  try {
    chosen = localStorage.getItem(STORED);
  } catch {
    // Not kept, then.
  }
  const asked = new URLSearchParams(location.search).get("lang");
  const candidates = [asked, chosen, ...navigator.languages.map((tag) => tag.slice(0, 2))];
  return candidates.find((tag) => tag !== null && known.includes(tag)) ?? "en";
}

/** @param {string} tag */
function choose(tag) {
  try {
    localStorage.setItem(STORED, tag);
  } catch {
    // Asked again next time.
  }
}

/**
 * Fills a page's menu of languages; `changed` gets the tag and all that is said in it,
 * at once and when another one is chosen.
 * @param {(tag: string, said: any) => void} changed
 */
export async function languageMenu(changed) {
  const menu = /** @type {HTMLSelectElement} */ (document.getElementById("language"));
  const show = async () => {
    const tag = menu.value;
    const { default: said } = await import(`../languages/${tag}.js`);
    if (tag !== menu.value) return;
    document.documentElement.lang = tag;
    changed(tag, said);
  };
  menu.replaceChildren(...Object.entries(LANGUAGES).map(([tag, name]) => {
    const option = new Option(name, tag);
    option.lang = tag;
    return option;
  }));
  menu.value = wanted(Object.keys(LANGUAGES));
  menu.addEventListener("change", () => {
    choose(menu.value);
    show();
  });
  await show();
}

/**
 * Wires the language buttons of a page that has few; `changed` gets the tag.
 * @param {(tag: string) => void} changed
 */
export function languageButtons(changed) {
  const buttons = /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-language]"));
  const show = (/** @type {string} */ tag) => {
    document.documentElement.lang = tag;
    buttons.forEach((button) => button.setAttribute("aria-pressed", String(button.dataset.language === tag)));
    changed(tag);
  };
  buttons.forEach((button) => button.addEventListener("click", () => {
    choose(button.dataset.language ?? "en");
    show(button.dataset.language ?? "en");
  }));
  show(wanted([...buttons].map((button) => button.dataset.language ?? "")));
}
