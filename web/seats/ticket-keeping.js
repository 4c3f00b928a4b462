// @ts-check
// The ways to keep a ticket outside the browser's storage, which Safari clears after as little as a week without a
// visit: a file, a link and a calendar entry.

import { calendar } from "./calendar.js";
import { button, element } from "./element.js";
import { purchaseMessages } from "./purchase-messages.js";
import { ticketFile } from "./ticket-file.js";
import { showingPlace } from "../shared/showing-name.js";

/**
 * @typedef {import("./ticket-panel.js").Ticket} Ticket
 * @typedef {{words: any, tag: string, now: number}} Context `now` is the server's time at which the ticket was up to date.
 */

/** The links that the visitor has asked to see. A ticket can be rendered again at any time. @type {Set<string>} */
const shownLinks = new Set();
/** The links that the visitor wants in the calendar entry. @type {Set<string>} */
const calendarLinks = new Set();

/** @param {string} type @param {string} content */
const dataUrl = (type, content) => `data:${type};charset=utf-8,${encodeURIComponent(content)}`;

/**
 * The button that sends the link, and the field that shows it. In-app browsers may neither share nor copy, and some
 * fail silently, so the field always appears.
 * @param {any} words @param {string} id @param {string} url
 */
function sendControls(words, id, url) {
  const note = element("p", { role: "status", textContent: words.copyLink });
  const select = () => field.setSelectionRange(0, url.length);
  const field = element("input", {
    class: "type",
    name: `link-${id}`,
    readOnly: true,
    value: url,
    "aria-label": words.send,
    onclick: select,
  });
  const box = element("div", { class: "warning", hidden: !shownLinks.has(url) }, note, field);
  const send = async () => {
    shownLinks.add(url);
    box.hidden = false;
    field.focus();
    select();
    box.scrollIntoView({ block: "center" });
    try {
      if (navigator.share && matchMedia("(pointer: coarse)").matches) return await navigator.share({ url });
      await navigator.clipboard.writeText(url);
      note.textContent = words.sent;
    } catch {
      // The note already asks the visitor to copy the link.
    }
  };
  return [button(`send-${id}`, words.send, send), box];
}

/**
 * The calendar entry. Calendars are often shared, so it has the link only if the visitor asks for that.
 * @param {Context} context @param {Ticket} ticket @param {string} [url]
 */
function calendarControls({ words, tag, now }, { id, film, reference, showing, facts, payment, isCancelled }, url) {
  if (!showing) return [];
  const messages = purchaseMessages[tag];
  const entry = () => {
    const link = url && calendarLinks.has(url) ? url : undefined;
    const lines = [[words.reference, reference], ...facts].map((fact) => fact.join(": "));
    return dataUrl(
      "text/calendar",
      calendar({
        id,
        // Some calendars ignore an imported entry's status.
        title: isCancelled ? messages.calendarCancelled(film) : film,
        where: [showingPlace(showing), showing.region].filter(Boolean).join(", "),
        note: [...lines, payment?.text, link].filter(Boolean).join("\n"),
        url: link,
        startsAt: Date.parse(showing.starts_at),
        endsAt: showing.ends_at ? Date.parse(showing.ends_at) : null,
        isCancelled,
        now,
      }),
    );
  };
  const download = element("a", {
    class: "calendar",
    download: "booking.ics",
    href: entry(),
    textContent: isCancelled ? messages.calendarCancel : words.calendar,
  });
  if (!url) return [download];
  const onchange = () => {
    if (!calendarLinks.delete(url)) calendarLinks.add(url);
    download.href = entry();
  };
  const choice = element("input", {
    type: "checkbox",
    name: `calendar-${id}`,
    checked: calendarLinks.has(url),
    onchange,
  });
  return [element("label", {}, choice, messages.calendarLink), download];
}

/** @param {Context} context @param {Ticket} ticket @param {Element | null} picture Its QR code. */
export function keepingControls(context, ticket, picture) {
  if (ticket.isCancelled) return element("p", { class: "links" }, ...calendarControls(context, ticket));

  const { words, tag } = context;
  const url = ticket.code?.code && `${location.origin}${location.pathname}#ticket=${ticket.code.code}`;
  const file = picture && dataUrl("text/html", ticketFile({ words, tag }, ticket, picture));
  return element(
    "div",
    { class: "keep" },
    file ? element("a", { download: "ticket.html", href: file, textContent: words.save }) : null,
    ...(url ? sendControls(purchaseMessages[tag], ticket.id, url) : []),
    element("p", { class: "soft", textContent: purchaseMessages[tag].keep }),
    ...calendarControls(context, ticket, url),
  );
}
