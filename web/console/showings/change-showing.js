// @ts-check
// @served-as change.js
// What will happen to a showing, and to whom, before it does?

import { kindsOf } from "./change-kinds.js";
import { Refused, explained } from "../shell/api-client.js";
import { show, titlesOf } from "../widgets/edits.js";
import { form, html, redraw } from "../widgets/markup.js";
import { reasonField } from "../widgets/dialogs.js";
import { moment, say, showingName, sums } from "../localization/localization.js";
import { onlyListed } from "./showing-search.js";

/** @type {import("../screens.js").Mount} */
export async function mount(section, shell) {
  const first = shell.showings.find(({ showing }) => showing === shell.asked.get("showing"));
  if (!first) return section.append(html("h2", {}, say("There is no such showing.", "없는 회차입니다.")));
  const { showing: id, plan, cancelled, prices: own } = first;
  const { hall, prices } = await shell.plan(plan);
  const kinds = kindsOf(shell, first, prices);
  let [kind, hasSent] = [kinds.correct, false];
  const [title, fields, follows, reason] = [html("h2"), html("div", { class: "fields" }, kind.fields),
    html("ul", { class: "follows" }), reasonField()];
  const deed = html("button", { class: "main", form: "changed", name: "change" });
  const choices = Object.entries(kinds).map(([value, one]) => {
    const oninput = () => fields.replaceChildren(...(kind = one).fields);
    return html("label", {}, html("input", { type: "radio", name: "kind", value, checked: one === kind, oninput }),
      html("b", {}, one.name[0]), html("small", {}, one.name[1]));
  });
  const changed = form({ id: "changed", oninput: refresh }, send, title,
    html("fieldset", { class: "kinds" }, html("legend", { class: "unseen" }, say("What changes?", "무엇을 바꾸나요?")), choices),
    fields, reason.label);

  /** @param {typeof shell.watch.sales} sales @returns {import("./change-kinds.js").Stake} */
  const stakeBy = (sales) => {
    const { bookings = 0, held = 0, revenue = [], house_value: byStaff = [] } = sales?.showings.find(({ showing }) => showing === id) ?? {};
    return { showing: shell.showings.find(({ showing }) => showing === id) ?? first, form: changed, bookings, held, paid: sums([...revenue, ...byStaff]) };
  };

  function refresh() {
    const stake = stakeBy(shell.watch.sales);
    const { showing } = stake;
    // Prices are sent whole, so a form with old ones would undo a colleague's change.
    const isRepriced = JSON.stringify(showing.prices) !== JSON.stringify(own);
    if (showing.cancelled !== cancelled || showing.plan !== plan || isRepriced) {
      if (!hasSent) shell.tell(say("Someone else changed this showing, so the form was reloaded.", "다른 사람이 이 회차를 변경하여 양식을 다시 불러왔습니다."), true);
      return void shell.mount();
    }
    show(fields, { ends_at: null, venue: null, region: null, external_id: null, ...showing, ...titlesOf(showing), hall: hall.name });
    redraw(title, `${showingName(showing)}, ${moment(showing.starts_at, showing.time_zone)}`, cancelled && say(": cancelled", ": 취소됨"));
    redraw(follows, kind.follows(stake).map((line) => line && html("li", {}, line)));
    redraw(deed, kind.deed);
  }

  async function send() {
    const patch = await kind.patch(stakeBy(await shell.fresh("/sales", onlyListed(shell))));
    if (!patch) return;
    if (Object.keys(patch).length === 0) return shell.tell(say("Nothing was changed.", "변경된 내용이 없습니다."), true);
    const patches = [...kind.others?.() ?? [], /** @type {const} */ ([id, patch])];
    let count = 0;
    hasSent = true;
    try {
      for (const [showing, body] of patches) {
        await shell.command("PATCH", `/showings/${showing}`, body, reason.input.value);
        count += 1;
      }
      reason.input.value = "";
      shell.tell(count > 1 ? say(`${count} showings are changed.`, `${count}개 회차를 변경했습니다.`) : say("The showing is changed.", "회차를 변경했습니다."));
    } catch (fault) {
      if (count === 0 || !(fault instanceof Refused)) throw fault;
      const part = say(`Only ${count} of ${patches.length} showings were changed.`, `${patches.length}개 회차 중 ${count}개만 변경되었습니다.`);
      shell.tell(`${part} ${explained(fault)}`, true);
    }
    void shell.refresh();
  }

  section.append(changed, html("div", {}, html("h2", {}, say("When you press, this happens", "누르면 이렇게 됩니다")), follows,
    html("p", { class: "acts" }, deed,
      html("a", { class: "button", href: shell.link("hall", { showing: id }) }, say("Back to the hall", "상영관으로")))));
  return { refresh };
}
