// @ts-check
// Builds an admission ticket as a standalone HTML file, which a visitor can save and open offline.

import { element } from "./element.js";
import { beginning as formatStart } from "./showings.js";

const TICKET_CSS = `:root { color-scheme: only light } body { margin: 1rem auto; max-width: 24rem; padding: 0 1rem; font: 1rem/1.5 system-ui, sans-serif; text-align: center; color: #000; background: #fff }
h1 { font-size: 1.25rem } .payment { font-weight: 700 } svg { width: 16rem; forced-color-adjust: none } .reference { font-size: 2rem; font-weight: 700 } dl { text-align: left } dt { color: #444 } dd { margin: 0 0 0.5rem; font-weight: 700 }`;

/**
 * @param {{words: any, tag: string}} language
 * @param {import("./ticket-panel.js").Ticket} ticket
 * @param {Element} picture
 * @returns {string}
 */
export function ticketFile({ words, tag }, { film, showing, reference, payment, used, facts }, picture) {
  const page = document.implementation.createHTMLDocument(film);
  page.documentElement.lang = tag;
  page.head.append(
    element("meta", { charset: "utf-8" }),
    element("meta", { name: "viewport", content: "width=device-width, initial-scale=1" }),
  );
  page.body.append(
    element("h1", { textContent: film }),
    ...[showing && formatStart(tag, showing), used, payment?.text]
      .filter(Boolean)
      .map((text) => element("p", { class: "payment", textContent: text })),
    picture,
    element("p", { class: "reference", textContent: reference }),
    element("p", { textContent: words.door }),
    element(
      "dl",
      {},
      ...facts.flatMap(([term, value]) => [
        element("dt", { textContent: term }),
        element("dd", { textContent: value }),
      ]),
    ),
  );
  // This page's Content Security Policy forbids inline styles, so the style is added to the serialised text.
  return `<!doctype html>${page.documentElement.outerHTML.replace("</head>", `<style>${TICKET_CSS}</style></head>`)}`;
}
