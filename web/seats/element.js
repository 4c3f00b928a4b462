// Elements of a page, made in one line each.

/** An element with properties (`on…` and `data…` too) and children; what is
 * null is left out. */
export function element(name, properties = {}, ...children) {
  const made = document.createElement(name);
  for (const [key, value] of Object.entries(properties)) {
    if (key === "class") made.className = value;
    else if (key in made) made[key] = value;
    else made.setAttribute(key, value);
  }
  made.append(...children.filter((child) => child !== null));
  return made;
}

export const button = (name, text, onclick, properties = {}) => element("button", { type: "button", name, textContent: text, onclick, ...properties });

/** An element of a drawing.
 * @param {string} name
 * @param {Record<string, string | number>} attributes
 * @param {(Node | string)[]} children
 */
export function draw(name, attributes, ...children) {
  const made = document.createElementNS("http://www.w3.org/2000/svg", name);
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, String(value));
  made.append(...children);
  return made;
}

/** Text, where it is another than before: screen readers and selections stay
 * calm. Nothing to say hides the element. */
export function say(target, text) {
  target.hidden = text === null || text === undefined || text === "";
  if (!target.hidden && target.textContent !== text) target.textContent = text;
}

/** Fills `target` anew where what it shows has changed. What is there again, by
 * its name or id, keeps the focus. */
export function fill(target, shown, make) {
  const key = JSON.stringify(shown);
  if (target.shownKey === key) return false;
  target.shownKey = key;
  const { name, id, value } = target.contains(document.activeElement) ? document.activeElement : {};
  target.replaceChildren(...make());
  const again = name ? [...target.querySelectorAll(`[name="${CSS.escape(name)}"]`)] : [];
  if (again.length > 0) (again.find((other) => other.value === value) ?? again[0]).focus();
  else if (id) document.getElementById(id)?.focus();
  return true;
}
