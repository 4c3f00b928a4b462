// @ts-check
// The form that renames a showing's venue or hall, in every current opening that has it.

import { inHallOf, openingLabel, openingsAtVenue, stateInOthersFirst } from "../hall/hall-facts.js";
import { confirmDialog } from "../widgets/dialogs.js";
import { editedValues } from "../widgets/edits.js";
import { field, html } from "../widgets/markup.js";
import { messages } from "./messages/showings.messages.js";

/** @import { Shell, Showing } from "../shell/shell.js" */

/** The values of the form's inputs. @param {Showing} showing */
export const shownNames = ({ venue, venue_name, hall, hall_name, plan }) => ({
  venue_name: venue_name ?? venue ?? null,
  hall_name: hall_name ?? hall ?? plan,
});

/** @param {Shell} shell @param {Showing} showing @param {Record<string, string | undefined>} names @param {string} reason */
async function rename(shell, showing, { venue_name: venueName, hall_name: hallName }, reason) {
  const atVenue = await openingsAtVenue(shell, showing);
  const withHall = inHallOf(atVenue, showing);
  const affected = venueName ? atVenue : withHall;
  const openings = affected.filter(({ client }) => shell.may("manage", client.opening));

  const old = shownNames(showing);
  const isConfirmed = await confirmDialog({
    title: messages.renameTitle,
    subject: [venueName && `${old.venue_name} → ${venueName}`, hallName && `${old.hall_name} → ${hallName}`]
      .filter(Boolean)
      .join(", "),
    lines: [
      ...openings.map(({ client }) => openingLabel(client)),
      shell.me.prefixes.length > 0 && messages.renameOnlyCovered,
    ],
    no: messages.goBack,
    yes: messages.rename,
  });
  if (!isConfirmed) return;

  const venue = showing.venue ?? undefined;
  const isComplete = await stateInOthersFirst(shell, openings, ({ client }) => {
    const hall = withHall.find((it) => it.client === client)?.halls[0].name;
    const names = [venueName && { venue, name: venueName }, hallName && hall && { venue, hall, name: hallName }];
    return client.command("PATCH", "/halls", { names: names.filter(Boolean) }, reason);
  });
  if (isComplete) shell.tell(messages.renamed);
  void shell.refresh();
}

/** @param {Shell} shell @param {Showing} showing @returns {import("./change-kinds.js").ChangeKind} */
export function placeRenaming(shell, showing) {
  const input = (/** @type {string} */ name) => html("input", { name, required: true, maxlength: 200 });

  return {
    name: [messages.renameKind, messages.renameKindHint],
    fields: [
      ...(showing.venue ? [field(messages.venueName, input("venue_name"), "wide")] : []),
      field(messages.hallName, input("hall_name"), "wide"),
    ],
    deed: messages.renameButton,
    follows: () => [messages.renameEffect, messages.renameKeeps],
    async save(reason, impact) {
      const names = editedValues(impact.form);
      if (!names.venue_name && !names.hall_name) return shell.tell(messages.nothingChanged, true);
      await rename(shell, impact.showing, names, reason);
    },
  };
}
