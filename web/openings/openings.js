// The list of openings.

import { current } from "../shared/listing.js";
import { languageMenu } from "../shared/language.js";
import { dress, organiser } from "../shared/organiser.js";
import { called, localMoment } from "../shared/words.js";

const $ = (id) => document.getElementById(id);

let tag = "en";
let words = null;
let openings = null;
let failed = false;

function row(opening) {
  const [item, link, when] = ["li", "a", "span"].map((name) => document.createElement(name));
  link.href = `/openings/${encodeURIComponent(opening.opening)}`;
  link.textContent = called(tag, opening);
  when.textContent = localMoment(tag, Date.parse(opening.opens_at));
  link.append(when);
  item.append(link);
  return item;
}

function render() {
  document.title = [words.title, organiser].filter(Boolean).join(" · ");
  $("title").textContent = words.title;
  $("none").hidden = !failed && (openings === null || openings.length > 0);
  $("none").textContent = failed ? words.failed : words.none;
  $("list").replaceChildren(...(openings ?? []).map(row));
}

dress();
await languageMenu((chosen, { list }) => {
  [tag, words] = [chosen, list];
  render();
});
try {
  openings = await current(async (url) => {
    const answer = await fetch(url, { credentials: "omit" });
    if (!answer.ok) throw new Error(`${url}: ${answer.status}`);
    return answer.json();
  });
  openings.sort((a, b) => Date.parse(a.opens_at) - Date.parse(b.opens_at));
} catch {
  failed = true;
}
render();
