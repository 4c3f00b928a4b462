// What stands beside the hall: the choice, conflicts, and what the seats look like. Each
// is made of what it shows, and only when that changes.

import { button, element, fill, say } from "./element.js";
import { cost, typeMenu } from "./purchase.js";
import { purchaseMessages } from "./purchase-messages.js";
import { sample } from "./seat-figure.js";
import { categoryName, seatList } from "./seat-names.js";

const $ = (id) => document.getElementById(id);

export function legend({ words, tag, hall }) {
  const line = (picture, text) => element("li", {}, picture, element("span", { textContent: text }));
  say($("legend-title"), words.legend);
  fill($("legend-list"), [tag, hall.name, hall.categories], () => [
    ...(hall.used.length > 1 ? hall.used : []).map((at) => {
      const { price, tone } = hall.categories[at];
      return line(sample("free", { tone }), [categoryName(words, hall, at), cost(tag, [{ price }])].filter(Boolean).join(", "));
    }),
    ...["free", "chosen", "held", "booked"].map((state) => line(sample(state), words.states[state])),
    ...hall.kinds.map((kind) => line(sample("free", { kind }), words.kinds[kind])),
  ]);
}

/** What is chosen and not yet held; else how the best seats are had. */
export function choice({ words, tag, hall, chosen, fareOf, orphans, instead, most, busy, asksWheelchair, remove, setType, take, hold }) {
  $("choice").hidden = chosen.length === 0;
  $("best").hidden = chosen.length > 0 || most === 0;
  say($("choice-title"), words.choice);
  const menu = (seat) => {
    const offers = hall.offers(seat);
    return offers.length < 2 ? null : typeMenu({ words, tag }, { seat, fares: hall.fares, offers, type: fareOf(seat).type }, (type) => setType(seat, type));
  };
  fill($("chosen"), [tag, hall.fares.types, chosen.map((seat) => [seat.id, hall.offers(seat)])], () => chosen.map((seat) => element("li", {}, button(
    `remove-${seat.id}`, seat.label, () => remove(seat), { class: "chip", "aria-label": words.remove(seat.label) },
  ), menu(seat))));
  say($("choice-total"), cost(tag, chosen.map(fareOf)));
  $("wheelchair").parentElement.hidden = !asksWheelchair;
  say($("wheelchair-label"), words.wheelchair);
  const warned = orphans.length > 0;
  $("orphan").hidden = !warned;
  fill($("orphan"), [tag, orphans.map(({ id }) => id), instead?.map(({ id }) => id)], () => (warned ? [
    element("p", { textContent: purchaseMessages[tag].orphan(seatList(tag, orphans)) }),
    instead && button("instead", words.instead(seatList(tag, instead)), () => take(instead)),
  ].filter(Boolean) : []));
  const send = $("hold");
  send.setAttribute("aria-disabled", String(busy));
  say(send, chosen.length === 0 ? null : busy ? words.holding : words.hold(chosen.length));
  send.onclick = hold;
}

/** Says why no further seat can be chosen. */
export function limit(text) {
  say($("seat-limit") ?? $("choosing").appendChild(element("p", { id: "seat-limit", class: "warning" })), text);
}

/** Without a hall, only the best seats can be had. */
export function bestOnly(most) {
  for (const id of ["choice", "conflict", "prices"]) $(id).hidden = true;
  $("best").hidden = most === 0;
}

/** Why seats could not be had: taken by others, or kept by a rule. And what
 * could be had instead. */
export function clash({ words, tag, clash: { rule = null, seats = [], instead = null, isAsking = false }, lacksSpace, take }) {
  const shown = seats.length > 0;
  const { rules, taken, noAlternative } = purchaseMessages[tag];
  const why = rules[rule] ?? taken;
  $("conflict").hidden = !shown;
  fill($("conflict"), [tag, rule, isAsking, lacksSpace, seats.map(({ id }) => id), instead?.map(({ id }) => id)], () => (shown ? [
    element("p", { textContent: why(seatList(tag, seats)) }),
    instead
      ? button("alternative", words.instead(seatList(tag, instead)), () => take(instead), { class: "main" })
      : element("p", { textContent: isAsking ? "" : (lacksSpace && words.noSpace) || noAlternative }),
  ] : []));
}
