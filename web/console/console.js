// @ts-check
// The console's start: language, theme and signing in. Everything that it does afterwards
// is a call of the public API.

import { Desk, Refused, explained } from "./shell/api-client.js";
import { byId, field, form, html } from "./widgets/markup.js";
import { notice } from "./shell/notices.js";
import { doorShift, theme } from "./shell/saved-settings.js";
import { say } from "./localization/localization.js";
import { Shell } from "./shell/shell.js";
import { languageButtons } from "../shared/language.js";

const root = document.documentElement;
/** @type {Shell | null} */
let shell = null;

const isDark = () => (root.dataset.theme ? root.dataset.theme === "dark" : matchMedia("(prefers-color-scheme: dark)").matches);

/** @param {string | null | undefined} name */
function showTheme(name) {
  if (name) root.dataset.theme = name;
  byId("theme").textContent = isDark() ? say("Light", "밝게") : say("Dark", "어둡게");
}

/** @param {HTMLInputElement} input */
async function signIn(input) {
  const key = input.value;
  input.value = "";
  const desk = new Desk(key);
  try {
    const me = await desk.read("/v1/console");
    if (me.role === "door") doorShift.keep({ key, me });
    shell = new Shell(desk, me);
  } catch (refused) {
    if (!(refused instanceof Refused)) throw refused;
    return notice("trouble", explained(refused));
  }
  notice("trouble", "");
  shell.start();
}

function askForKey() {
  const key = html("input", { id: "key", type: "password", autocomplete: "current-password", required: true, spellcheck: "false" });
  byId("main").replaceChildren(form({ id: "sign-in" }, () => signIn(key),
    html("h2", {}, say("The console, for staff", "운영 콘솔")),
    field(say("Your key", "키"), key, "wide"),
    html("p", {}, html("button", { class: "main" }, say("Sign in", "로그인"))),
    html("p", { class: "soft" }, say(
      "The key is gone when you close or reload this page. A door's key outlasts a reload.",
      "키는 페이지를 닫거나 새로고침하면 사라집니다. 입장 확인용 키는 새로고침해도 유지됩니다."))));
  key.focus();
}

addEventListener("unhandledrejection", (event) => {
  if (!(event.reason instanceof Refused)) return;
  event.preventDefault();
  notice("answer", explained(event.reason), true);
});
byId("theme").addEventListener("click", () => {
  showTheme(isDark() ? "light" : "dark");
  theme.keep(root.dataset.theme);
});
languageButtons(() => {
  showTheme(root.dataset.theme ?? new URLSearchParams(location.search).get("theme") ?? theme.read());
  if (shell) shell.mount();
  else askForKey();
});
const shift = doorShift.read();
if (shift) {
  shell = new Shell(new Desk(shift.key), shift.me);
  shell.start();
}
