// @ts-check
// The console's entry point: sets up the language, the theme and sign-in. The console uses only the public API.

import { ApiClient, ApiError, errorMessage } from "./shell/api-client.js";
import { byId, field, form, html } from "./widgets/markup.js";
import { showNotice } from "./shell/notices.js";
import { doorSession, theme } from "./shell/saved-settings.js";
import { Shell } from "./shell/shell.js";
import { addVenueSlots } from "./shell/venue-chooser.js";
import { languageButtons } from "../shared/language.js";
import { messages } from "./shell/messages/shell.messages.js";

const rootElement = document.documentElement;
/** @type {Shell | null} */
let shell = null;

const isDarkTheme = () =>
  rootElement.dataset.theme ? rootElement.dataset.theme === "dark" : matchMedia("(prefers-color-scheme: dark)").matches;

/** @param {string | null | undefined} name */
function showTheme(name) {
  if (name) rootElement.dataset.theme = name;
  byId("theme").textContent = isDarkTheme() ? messages.lightTheme : messages.darkTheme;
}

/** @param {HTMLInputElement} input */
async function signIn(input) {
  const key = input.value;
  input.value = "";
  const api = new ApiClient(key);
  try {
    const me = await api.read("/v1/console");
    if (me.role === "door") doorSession.keep({ key, me });
    shell = new Shell(api, me);
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    return showNotice("trouble", errorMessage(error));
  }
  showNotice("trouble", "");
  shell.start();
}

function askForKey() {
  const key = html("input", {
    id: "key",
    type: "password",
    autocomplete: "current-password",
    required: true,
    spellcheck: "false",
  });
  byId("main").replaceChildren(
    form(
      { id: "sign-in" },
      () => signIn(key),
      html("h2", {}, messages.signInTitle),
      field(messages.accessKey, key, "wide"),
      html("p", {}, html("button", { class: "main" }, messages.signIn)),
      html("p", { class: "soft" }, messages.signInNote),
    ),
  );
  key.focus();
}

addVenueSlots();
addEventListener("unhandledrejection", (event) => {
  if (!(event.reason instanceof ApiError)) return;
  event.preventDefault();
  showNotice("answer", errorMessage(event.reason), true);
});
byId("theme").addEventListener("click", () => {
  showTheme(isDarkTheme() ? "light" : "dark");
  theme.keep(rootElement.dataset.theme);
});
languageButtons(() => {
  showTheme(rootElement.dataset.theme ?? new URLSearchParams(location.search).get("theme") ?? theme.read());
  if (shell) shell.mount();
  else askForKey();
});
const savedSession = doorSession.read();
if (savedSession) {
  shell = new Shell(new ApiClient(savedSession.key), savedSession.me);
  shell.start();
}
