// @ts-check
// Refuses JavaScript and CSS that the manual's oldest browser lacks. oxlint, which checks everything else, has no
// browser data.

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import css from "@eslint/css";

/** @import { CompatData, Identifier } from "@mdn/browser-compat-data" */

/** @type {CompatData} */
const { api, javascript } = createRequire(import.meta.url)("@mdn/browser-compat-data");
const manual = readFileSync(new URL("../../../docs/run/branding.md", import.meta.url), "utf8");
const OLDEST_SAFARI = Number(/\(Safari ([\d.]+)\)/.exec(manual)?.[1]);
if (!OLDEST_SAFARI) throw new Error("docs/run/branding.md must name the oldest browser, as in `(Safari 15.4)`");
const message = `Safari ${OLDEST_SAFARI} lacks it.`;

/** @param {Identifier} feature */
function isSupported(feature) {
  return [feature["__compat"]?.support.safari_ios ?? []].flat().some((support) => {
    const since = Number.parseFloat(String(support.version_added).replace("≤", ""));
    return since <= OLDEST_SAFARI && !support.prefix && !support.alternative_name && !support.flags;
  });
}

/** @param {Identifier} parent */
const childrenOf = (parent) =>
  /** @type {[string, Identifier][]} */ (Object.entries(parent).filter(([name]) => name !== "__compat"));

const globals = [...childrenOf(api), ...childrenOf(javascript.builtins)];
const members = globals
  .filter(([, feature]) => isSupported(feature))
  .flatMap(([owner, parent]) =>
    childrenOf(parent).map(([name, feature]) => ({ owner, name: name.replace(/_static$/, ""), feature })),
  );
const newMembers = members.filter(({ feature }) => !isSupported(feature));
const oldNames = new Set(members.filter(({ feature }) => isSupported(feature)).map(({ name }) => name));

/** ESLint does not know a value's type, so the new members of these types are refused on every object. */
const COMMON_TYPES =
  /^(Array|TypedArray|Uint8Array|String|Set|Map|Node|Element|HTML(|Form|Input|Select|Dialog|Canvas)Element|CanvasRenderingContext2D)$/;
const SINGLETONS = new Set(["Crypto", "Document", "History", "Navigator", "Performance", "Screen", "Window"]);
/** An exchange has a field of this name, so `Set`'s method is refused only where it is called. */
const API_FIELD = "difference";

const restrictedProperties = [
  ...newMembers.map(({ owner, name }) => ({
    object: SINGLETONS.has(owner) ? owner.toLowerCase() : owner,
    property: name,
  })),
  ...newMembers
    .filter(({ owner, name }) => COMMON_TYPES.test(owner) && !oldNames.has(name) && name !== API_FIELD)
    .map(({ name }) => ({ property: name })),
];
const restrictedGlobals = [...globals, ...childrenOf(api.Window)]
  .filter(([, feature]) => !isSupported(feature))
  .map(([name]) => name);
const restrictedSyntax = [
  "StaticBlock",
  `CallExpression[callee.property.name=${API_FIELD}]`,
  // Lookbehind in a regular expression stops the whole script from loading.
  String.raw`Literal[regex.pattern=/\(\?<[=!]/]`,
  String.raw`[callee.name=RegExp] :matches(Literal[value=/\(\?<[=!]/], TemplateElement[value.raw=/\(\?<[=!]/])`,
  // Iterator helpers, such as `map.values().filter(...)`.
  "MemberExpression[property.name=/^(map|filter|find|some|every|reduce|flatMap|forEach|take|drop|toArray)$/] > CallExpression.object:matches([callee.property.name=/^(keys|values|entries)$/][arguments.length=0], [callee.property.name=matchAll])",
];

/** ESLint refuses duplicate options. @param {object[]} options */
const refuse = (options) => [
  "error",
  ...new Map(options.map((option) => [JSON.stringify(option), { ...option, message }])).values(),
];

/** @param {string} [detected] A newer feature that the file uses only after checking for it. */
const scriptRules = (detected) => ({
  "no-restricted-globals": refuse(restrictedGlobals.filter((name) => name !== detected).map((name) => ({ name }))),
  "no-restricted-properties": refuse(restrictedProperties.filter(({ property }) => property !== detected)),
  "no-restricted-syntax": refuse(restrictedSyntax.map((selector) => ({ selector }))),
});

/** A page only looks plainer without these, or also has their `-webkit-` form. */
const OPTIONAL_PROPERTIES = [
  "forced-color-adjust",
  "overscroll-behavior",
  "text-size-adjust",
  "text-wrap",
  "user-select",
];
/** The CSS rule counts in years, so it allows what every browser had by 2021, and these features of Safari 15.4. */
const baseline = {
  available: 2021,
  allowProperties: [
    "accent-color",
    "appearance",
    "color-scheme",
    "contain",
    "mask-image",
    "outline",
    ...OPTIONAL_PROPERTIES,
  ],
  allowPropertyValues: {
    "align-content": ["start", "end"],
    "align-self": ["start", "end"],
    "overflow-wrap": ["anywhere"],
  },
  allowSelectors: ["backdrop", "focus-visible", "has"],
  allowUnits: ["dvh"],
  // Safari never matches it, which is right: it has no such mode.
  allowMediaConditions: ["forced-colors"],
};

export default [
  // The server SDK runs in Node.
  { ignores: ["web/tests/", "client/{merchant,retries,server,verify}.js"] },
  { files: ["**/*.js"], languageOptions: { ecmaVersion: 2022 }, rules: scriptRules() },
  { files: ["web/console/door/*.js"], rules: scriptRules("vibrate") },
  { files: ["web/waiting-room/attention.js"], rules: scriptRules("Notification") },
  { files: ["web/waiting-room/wake-lock.js"], rules: scriptRules("wakeLock") },
  {
    files: ["**/*.css"],
    plugins: { css },
    language: "css/css",
    rules: {
      "css/use-baseline": ["error", baseline],
      // Nesting, and media queries such as `(width > 40rem)`.
      "no-restricted-syntax": refuse([{ selector: "Rule :matches(Rule, Atrule), FeatureRange" }]),
    },
  },
];
