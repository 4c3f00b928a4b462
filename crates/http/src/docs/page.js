// @ts-check
// Shows the OpenAPI description in Swagger UI, with operations grouped by who calls them, and lists problem types and
// schemas below it.

/** @typedef {{name: string, description: string}} Reader */
/** @typedef {{name: string, status: number, cause: string, remedy: string}} ProblemType */
/** @typedef {{getIn(path: string[]): string}} SwaggerOperation */
/** @typedef {{bearer?: string[]}} Requirement */
/** @typedef {{operationId: string, summary: string, tags: string[], description?: string, security?: Requirement[], "x-readers": string[]}} Operation */
/**
 * @typedef {{$ref?: string, type?: string | string[], format?: string, description?: string, enum?: string[],
 *   properties?: Record<string, Schema>, required?: string[], items?: Schema, additionalProperties?: Schema,
 *   oneOf?: Schema[], allOf?: Schema[]}} Schema
 */
/**
 * @typedef {{paths: Record<string, Record<string, Operation>>, components: {schemas: Record<string, Schema>},
 *   "x-readers": Reader[], "x-problem-types": ProblemType[]}} Description
 */
/**
 * @typedef {object} Globals
 * @property {(options: object) => unknown} SwaggerUIBundle
 * @property {{createPolicy(name: string, rules: {createHTML(html: string): string}): unknown}} [trustedTypes]
 */

const { SwaggerUIBundle, trustedTypes } = /** @type {Globals} */ (/** @type {unknown} */ (globalThis));

/** The operations of a purchase, in the order in which a frontend calls them. They come first in their group. */
const PURCHASE = [
  "status",
  "join",
  "ticket",
  "presence",
  "enter",
  "showings",
  "plan",
  "seats",
  "hold",
  "start",
  "confirm",
  "code",
];

/** Names an operation's credentials, which Swagger UI shows only as a padlock. @param {Operation} operation */
function describeCredentials({ security = [{}] }) {
  const roles = security.map(({ bearer }) => (bearer ? `\`${bearer.join("`, `")}\`` : "none"));
  return `**Credentials:** ${roles.join(", ")}`;
}

/** Creates an element from text in which backticks mark code. @param {string} tag @param {string} text */
function element(tag, text) {
  const parent = document.createElement(tag);
  parent.append(...text.split("`").map((part, index) => (index % 2 ? element("code", part) : part)));
  return parent;
}

/** @param {ProblemType} problem */
function problemRow({ name, status, cause, remedy }) {
  const row = Object.assign(document.createElement("tr"), { id: `problem-${name}` });
  row.append(element("th", `\`${name}\``), ...[String(status), cause, remedy].map((text) => element("td", text)));
  return row;
}

/**
 * Creates a link within the page. Its class turns off Swagger UI's animated scrolling, which is slow on a long page.
 * @param {string} id @param {string} text
 */
const link = (id, text) =>
  Object.assign(document.createElement("a"), { href: `#${id}`, textContent: text, className: "noZensmooth" });

/** Describes a field's type, with links to named schemas. @param {Schema} schema @returns {(string | Node)[]} */
function describeType({ $ref, type = "any", format, items, additionalProperties, oneOf }) {
  const name = $ref?.split("/").at(-1);
  if (name) return [link(`schema-${name}`, name)];
  if (oneOf) return oneOf.flatMap((choice) => [" or ", ...describeType(choice)]).slice(1);
  const [first, ...others] = [type].flat();
  const orNull = others.map((other) => ` or ${other}`);
  const content = items ?? additionalProperties;
  if (content) return [items ? "array of " : "map of ", ...describeType(content), ...orNull];
  return [format ? `${first} (${format})` : first, ...orNull];
}

/** Lists a schema's fields, including its subschemas' fields. @param {Schema} schema @returns {HTMLElement[]} */
function fieldRows(schema) {
  const {
    properties = {},
    required = [],
    allOf,
    oneOf,
  } = api.components.schemas[schema.$ref?.split("/").at(-1) ?? ""] ?? schema;
  const own = Object.entries(properties).map(([name, field]) => {
    const [row, type] = [document.createElement("tr"), document.createElement("td")];
    type.append(...describeType(field), required.includes(name) ? "" : ", optional");
    const description = [field, ...(field.oneOf ?? [])].find((part) => part.description)?.description;
    row.append(element("th", `\`${name}\``), type, element("td", description ?? ""));
    return row;
  });
  return [...own, ...(allOf ?? oneOf ?? []).flatMap(fieldRows)];
}

/** @param {[string, Schema]} entry */
function schemaSection([name, schema]) {
  const table = document.createElement("table");
  table.append(...fieldRows(schema));
  const values = schema.enum ? ` One of \`${schema.enum.join("`, `")}\`.` : "";
  const heading = Object.assign(element("h3", name), { id: `schema-${name}` });
  return [heading, element("p", (schema.description ?? "") + values), table];
}

/** Adds links to the operations that a group may call, but that are listed in another. @param {Reader} reader */
function withSharedOperations({ name, description }) {
  const links = operations
    .filter((operation) => operation["x-readers"].indexOf(name) > 0)
    .map(({ summary, tags, operationId }) => {
      const id = `operations-${tags[0].replaceAll(" ", "_")}-${operationId}`;
      return `[${summary.replace(/\.$/, "")}](#${id})`;
    });
  return { name, description: links.length > 0 ? `${description}\n\nListed above: ${links.join(" · ")}` : description };
}

/** Sorts a purchase's steps first, and signing keys last. @param {SwaggerOperation} operation */
function rank(operation) {
  const step = PURCHASE.indexOf(operation.getIn(["operation", "operationId"]));
  return step >= 0 ? step : PURCHASE.length + Number(operation.getIn(["path"]).startsWith("/.well-known/"));
}

/** @type {Description} */
const api = await (await fetch("openapi.json")).json();
const readers = api["x-readers"];
const operations = Object.values(api.paths).flatMap((methods) => Object.values(methods));
// Each operation appears once, in its first group. Its other groups link to it.
for (const operation of operations) {
  operation.tags = operation["x-readers"].slice(0, 1);
  operation.description = `${operation.description ?? ""}\n\n${describeCredentials(operation)}`;
}

// Swagger UI inserts HTML as plain strings, which Trusted Types would block. Allow them, because it has already
// sanitised them with DOMPurify.
trustedTypes?.createPolicy("default", { createHTML: (html) => html });
SwaggerUIBundle({
  dom_id: "#viewer",
  spec: { ...api, tags: readers.map(withSharedOperations) },
  operationsSorter: (/** @type {SwaggerOperation} */ a, /** @type {SwaggerOperation} */ b) => rank(a) - rank(b),
  // Scroll to the URL's fragment now, because its element did not exist yet when the browser looked for it.
  onComplete: () => requestAnimationFrame(() => document.getElementById(location.hash.slice(1))?.scrollIntoView()),
  defaultModelExpandDepth: 2,
  // Swagger UI freezes the page when it expands all schemas, so they are listed as plain tables instead.
  defaultModelsExpandDepth: -1,
  // Turn off Swagger UI's validator, which would send the description's URL to swagger.io.
  validatorUrl: null,
});

// Swagger UI would open such a link in a new tab, and collapse the group whose description contains it.
addEventListener(
  "click",
  (event) => {
    const anchor = event.target instanceof Element ? event.target.closest(".opblock-tag small a") : null;
    if (!anchor) return;
    event.preventDefault();
    event.stopPropagation();
    location.hash = anchor.getAttribute("href") ?? "";
  },
  { capture: true },
);

const readerLinks = readers.map(({ name }) => link(`operations-tag-${name.replaceAll(" ", "_")}`, name));
document
  .querySelector("nav")
  ?.prepend(...readerLinks, link("problem-types", "Problem types"), link("schemas", "Schemas"));
document.querySelector("#problem-types tbody")?.append(...api["x-problem-types"].map(problemRow));
// Extensible enumerations get no section, because each field that uses one lists its values.
const schemas = Object.entries(api.components.schemas).filter(([, schema]) => !("x-extensible-enum" in schema));
document.querySelector("#schemas")?.append(...schemas.flatMap(schemaSection));
