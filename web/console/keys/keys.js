// @ts-check
// The keys screen: lists, creates and withdraws staff keys, and shows the actions taken with them.

import { actionLabel, actionLog } from "./action-log.js";
import { confirmVenues, scopeFields, scopeText } from "./key-scope.js";
import { button, field, form, html, redraw, table } from "../widgets/markup.js";
import { confirmDialog, showDialog } from "../widgets/dialogs.js";
import { queryString } from "../shell/opening-client.js";
import { formatShortTime, number } from "../localization/localization.js";
import { polled } from "../shell/polling.js";
import { messages } from "./messages/keys.messages.js";
import { units } from "../localization/messages/units.messages.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {Shell["me"] & {withdrawn?: {at: string, by: string} | null}} Key
 */

const MAX_LISTED_KEYS = 50;
/** With more keys than this, the screen has a search field. */
const MAX_KEYS_WITHOUT_SEARCH = 10;

/** @returns {Record<string, string>} */
const roleLabels = () => ({
  "box-office": messages.boxOfficeRole,
  door: messages.doorRole,
  reader: messages.readerRole,
  operator: messages.operatorRole,
  merchant: messages.shopRole,
  channel: messages.channelRole,
});

const permissionLabels = () => ({
  see: messages.viewPermission,
  guests: messages.guestListPermission,
  sell: messages.sellPermission,
  "check-in": messages.checkInPermission,
  manage: messages.managePermission,
  keys: messages.keysPermission,
});

/** @param {Shell} shell @param {Key} key */
async function withdrawKey(shell, { name, role }) {
  const isConfirmed = await confirmDialog({
    title: messages.revokeTitle(name),
    lines: [messages.revokeEffect, role === "merchant" && messages.revokeShopEffect],
    danger: true,
    no: messages.keepKey,
    yes: messages.revokeKey,
  });
  if (!isConfirmed) return;
  await shell.desk.command("DELETE", `/v1/keys/${encodeURIComponent(name)}`);
  shell.tell(messages.keyRevoked(name));
  await shell.refresh();
}

/** @param {Shell} shell @param {Key} key */
function keyStatusCell(shell, key) {
  const { name, withdrawn } = key;
  if (withdrawn) return `${messages.revoked}: ${formatShortTime(withdrawn.at, shell.zone)}, ${withdrawn.by}`;
  return name === shell.me.name ? messages.ownKey : button(messages.revoke, () => withdrawKey(shell, key), { name });
}

/** @param {Shell} shell @param {Key[]} keys */
function keysTable(shell, keys) {
  const headers = [
    messages.key,
    messages.role,
    messages.scope,
    ...Object.values(permissionLabels()).map((name) => html("th", { scope: "col", class: "may" }, name)),
    messages.lastAction,
    messages.status,
  ];
  const permissionCell = (/** @type {boolean} */ isAllowed) =>
    html(
      "td",
      { class: "may" },
      isAllowed && html("i", { "aria-hidden": true }, "●"),
      html("span", { class: "unseen" }, isAllowed ? messages.allowed : messages.notAllowed),
    );
  return table(
    messages.keys,
    headers,
    keys.map((key) => {
      const lastAction = shell.watch.acts.find(({ who }) => who === key.name);
      return [
        html("th", { scope: "row" }, key.name),
        roleLabels()[key.role],
        scopeText(shell, key.prefixes),
        ...Object.keys(permissionLabels()).map((permission) =>
          permissionCell(!key.withdrawn && key.may.includes(permission)),
        ),
        lastAction && `${formatShortTime(lastAction.at, shell.zone)} ${actionLabel(lastAction.what)}`,
        keyStatusCell(shell, key),
      ];
    }),
    "rows who",
  );
}

/** @param {Shell} shell */
function createKeyForm(shell) {
  const name = html("input", {
    name: "name",
    required: true,
    pattern: "[a-z0-9\\-]{1,40}",
    placeholder: "box-office-1",
    autocapitalize: "none",
  });
  const role = html(
    "select",
    { name: "role" },
    Object.entries(roleLabels()).map(([value, text]) => new Option(text, value)),
  );
  const scope = scopeFields(shell);

  async function createKey() {
    shell.tell("");
    const prefixes = scope.entries(role.value);
    if (!prefixes || !(await confirmVenues(shell, prefixes))) return;

    // No retries: the key is returned only once, and a second request would find the name taken.
    const created = await shell.desk.request("POST", "/v1/keys", { name: name.value, role: role.value, prefixes });
    name.value = "";
    const key = html("input", {
      id: "made-key",
      readonly: true,
      value: created.key,
      onfocus: ({ target }) => target.select(),
    });
    shell.refresh();
    await showDialog({
      title: messages.newKeyTitle(created.name),
      lines: [`${messages.scope}: ${scopeText(shell, prefixes)}`],
      fields: [field(messages.copyKeyNow, key, "wide")],
      no: messages.done,
    });
  }
  return form(
    { class: "make" },
    createKey,
    html("h3", {}, messages.createTitle),
    html(
      "div",
      { class: "fields" },
      field(messages.keyName, name),
      field(messages.role, role),
      scope.fields,
      html("button", { class: "main" }, messages.createKey),
    ),
    html("p", { class: "soft" }, messages.createNote),
  );
}

/** @param {Shell} shell @param {string} search @returns {Promise<{keys: Key[], total: number}>} */
async function readKeys(shell, search) {
  if (!shell.may("keys")) return { keys: [shell.me], total: 1 };

  return shell.desk.read(`/v1/keys${queryString({ q: search, limit: MAX_LISTED_KEYS })}`);
}

/** @param {Shell} shell @param {Key[]} keys */
function summaryOf(shell, keys) {
  const valid = keys.filter(({ withdrawn }) => !withdrawn);
  const managers = valid.filter(({ may }) => may.includes("manage"));
  return shell.may("keys") ? messages.keySummary(units.keys(valid.length), managers.length) : messages.ownPermissions;
}

/** @type {import("../screens.js").Mount} */
export function mount(section, shell) {
  const title = html("h2");
  const searchInput = html("input", { type: "search", name: "key-search", autocomplete: "off", oninput: refresh });
  const searchField = html("p", { class: "fields", hidden: true }, field(messages.searchKeys, searchInput));
  const list = html("div");
  const actionLogArea = html("div", { id: "acts" });
  section.append(
    html("div", { class: "listed" }, title, searchField, list),
    shell.may("keys") ? createKeyForm(shell) : "",
    actionLogArea,
  );

  /** @returns {Promise<void>} */
  async function refresh() {
    const search = searchInput.value;
    const { keys, total } = await readKeys(shell, search);
    if (search !== searchInput.value) return;

    if (total > MAX_KEYS_WITHOUT_SEARCH) searchField.hidden = false;
    const isPart = search !== "" || total > keys.length;
    redraw(title, isPart ? messages.keysShown(number(keys.length), number(total)) : summaryOf(shell, keys));
    redraw(list, keysTable(shell, keys));
    if (shell.isLoaded && !shell.isVenueOnly()) redraw(actionLogArea, actionLog(shell));
  }
  return { refresh: polled(shell, refresh) };
}
