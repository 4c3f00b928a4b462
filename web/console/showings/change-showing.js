// @ts-check
// The screen that changes a showing. It previews the consequences and the affected bookings first.

import { changeKinds } from "./change-kinds.js";
import { filmDetails } from "./film-change.js";
import { dayOf } from "../programme/day-layout.js";
import { ignoreApiError } from "../shell/api-client.js";
import { hallFinder, statedHalls } from "../schedule/stated-halls.js";
import { syncForm, titleValues } from "../widgets/edits.js";
import { unsentInput } from "../widgets/unsent-input.js";
import { withOverrides } from "../prices/fares.js";
import { editableTypes } from "../prices/ticket-types.js";
import { form, html, redraw } from "../widgets/markup.js";
import { reasonField } from "../widgets/dialogs.js";
import { formatTotals } from "../localization/localization.js";
import { locatingOverlaps } from "../localization/overlap-text.js";
import { shownNames } from "./rename-place.js";
import { showingLabel } from "./showing-label.js";
import { messages } from "./messages/showings.messages.js";

/** Another film can have other translations. @param {import("../shell/shell.js").Showing} showing */
const titleFieldNames = (showing) => Object.keys(titleValues(showing)).join();

/** @type {import("../screens.js").Mount} */
export async function mount(section, shell) {
  const unsent = unsentInput(section);
  const initial = shell.showings.find(({ showing }) => showing === shell.asked.get("showing"));
  if (!initial) return section.append(html("h2", {}, messages.unknownShowing));
  const { showing: id, plan, cancelled, sale_ended: hasSaleEnded, prices: initialPrices } = initial;
  const initialTitleFields = titleFieldNames(initial);
  const readSales = () => shell.fresh("/sales", { only: id });
  // The monitor's figures can still be those of the previous screen, which lack this showing.
  const [{ prices }, initialSales] = await Promise.all([shell.plan(plan), readSales()]);
  const latestSales = () =>
    shell.watch.sales?.showings.some(({ showing }) => showing === id) ? shell.watch.sales : initialSales;
  const types = unsent.state ?? editableTypes(withOverrides(prices, initialPrices).ticket_types);
  // Only a price change needs the halls, and it reads them again. Their failure must not prevent a cancellation.
  const halls = (await statedHalls(shell.selected).catch(ignoreApiError)) ?? [];
  const kinds = changeKinds(shell, initial, prices, types, hallFinder(halls)(initial));
  let kind = new Map(Object.entries(kinds)).get(shell.asked.get("kind") ?? "") ?? kinds.correct;
  let hasSent = false;
  const [title, fields, consequenceList, reason] = [
    html("h2"),
    html("div", { class: "fields" }, kind.fields),
    html("ul", { class: "follows" }),
    reasonField(),
  ];
  const remedy = html("p", { class: "acts remedy" });
  const submitButton = html("button", { class: "main", form: "changed", name: "change" });
  const programmeLink = html("a", { class: "button" }, messages.toProgramme);
  const choices = Object.entries(kinds).map(([value, option]) => {
    const oninput = () => fields.replaceChildren(...(kind = option).fields);
    return html(
      "label",
      {},
      html("input", { type: "radio", name: "kind", value, checked: option === kind, oninput }),
      html("b", {}, option.name[0]),
      html("small", {}, option.name[1]),
    );
  });
  const changeForm = form(
    { id: "changed", oninput: refresh },
    send,
    title,
    html("fieldset", { class: "kinds" }, html("legend", { class: "unseen" }, messages.changeKind), choices),
    fields,
    reason.label,
  );

  /** @param {typeof shell.watch.sales} sales @returns {import("./change-kinds.js").ChangeImpact} */
  const impactFrom = (sales) => {
    const figures = sales?.showings.find(({ showing }) => showing === id);
    const { bookings = 0, guests_in: guestsIn = 0, held = 0, takings } = figures ?? {};

    return {
      showing: shell.showings.find(({ showing }) => showing === id) ?? initial,
      form: changeForm,
      bookings,
      guestsIn,
      held,
      paid: formatTotals(takings ? [...takings.paid_online.amount, ...takings.collected.amount] : []),
    };
  };

  function refresh() {
    const stake = impactFrom(latestSales());
    const { showing } = stake;
    // Prices are saved as a whole, so a stale form would overwrite a colleague's change.
    const isRepriced = JSON.stringify(showing.prices) !== JSON.stringify(initialPrices);
    const hasOtherState = showing.cancelled !== cancelled || showing.sale_ended !== hasSaleEnded;
    const hasOtherTitleFields = titleFieldNames(showing) !== initialTitleFields;
    if (hasOtherState || showing.plan !== plan || isRepriced || hasOtherTitleFields) {
      if (!hasSent) shell.tell(messages.reloaded, true);
      return void shell.mount();
    }
    syncForm(fields, {
      ends_at: null,
      shares_hall: false,
      region: null,
      external_id: null,
      ...filmDetails(showing),
      ...showing,
      ...titleValues(showing),
      ...shownNames(showing),
      venue: shownNames(showing).venue_name,
    });
    redraw(
      title,
      showingLabel(showing),
      cancelled ? messages.cancelledSuffix : hasSaleEnded && messages.saleEndedSuffix,
    );
    redraw(
      consequenceList,
      kind.follows(stake).map((line) => line && html("li", {}, line)),
    );
    redraw(remedy, kind.remedy?.(stake));
    redraw(submitButton, kind.deed);
    programmeLink.href = shell.link("programme", { at: showing.venue, day: dayOf(showing) });
  }

  async function send() {
    if (kind.save) {
      hasSent = true;
      return kind.save(reason.input.value, impactFrom(latestSales()));
    }

    const impact = impactFrom(await readSales());
    const patch = await kind.patch?.(impact);
    if (!patch) return;
    if (Object.keys(patch).length === 0) return shell.tell(messages.nothingChanged, true);

    hasSent = true;
    await shell.command("PATCH", `/showings/${id}`, patch, reason.input.value).catch(locatingOverlaps(shell.showings));
    reason.input.value = "";
    shell.tell(messages.showingUpdated);
    void shell.refresh();
  }

  section.append(
    changeForm,
    html(
      "div",
      {},
      html("h2", {}, messages.effectsTitle),
      consequenceList,
      remedy,
      html(
        "p",
        { class: "acts" },
        submitButton,
        html("a", { class: "button", href: shell.link("hall", { showing: id }) }, messages.backToHall),
        programmeLink,
        cancelled &&
          html(
            "a",
            { class: "button", href: shell.link("lists", { list: "refunds", showing: id, state: "due" }) },
            messages.recordRefunds,
          ),
      ),
    ),
  );
  refresh();
  unsent.restore();
  return { refresh, leave: () => unsent.keep(types) };
}
