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

/** The names that each opening needs. A name that staff have not edited goes to the openings that lack it, such as those
 * that an earlier rename's key did not cover.
 * @param {Shell} shell @param {Showing} showing @param {Record<string, string | undefined>} edited */
async function neededNames(shell, showing, edited) {
  const atVenue = await openingsAtVenue(shell, showing);
  const withHall = inHallOf(atVenue, showing);
  const venue = showing.venue ?? undefined;

  /** @param {"venue_name" | "hall_name"} key @param {string | undefined} old @param {string} [hall] */
  function change(key, old, hall) {
    const name = edited[key] ?? showing[key];
    return name && old && (edited[key] || name !== old) ? [{ old, fact: { venue, hall, name } }] : [];
  }

  return atVenue
    .filter(({ client }) => shell.may("manage", client.opening))
    .map(({ client, halls }) => {
      const hall = withHall.find((it) => it.client === client)?.halls[0];
      const changes = [
        ...change("venue_name", halls[0].venue_name ?? halls[0].venue),
        ...change("hall_name", hall?.hall_name ?? hall?.name, hall?.name),
      ];
      return { client, halls, changes };
    })
    .filter(({ changes }) => changes.length > 0);
}

/** @param {Shell} shell @param {Showing} showing @param {Record<string, string | undefined>} edited @param {string} reason */
async function rename(shell, showing, edited, reason) {
  const openings = await neededNames(shell, showing, edited);
  if (openings.length === 0) return shell.tell(messages.nothingChanged, true);

  const renames = openings.flatMap(({ changes }) => changes).filter(({ old, fact }) => old !== fact.name);
  const isConfirmed = await confirmDialog({
    title: messages.renameTitle,
    subject: [...new Set(renames.map(({ old, fact }) => `${old} → ${fact.name}`))].join(", "),
    lines: [
      ...openings.map(({ client }) => openingLabel(client)),
      shell.me.prefixes.length > 0 && messages.renameOnlyCovered,
    ],
    no: messages.goBack,
    yes: messages.rename,
  });
  if (!isConfirmed) return;

  const isComplete = await stateInOthersFirst(shell, openings, ({ client, changes }) =>
    client.command("PATCH", "/halls", { names: changes.map(({ fact }) => fact) }, reason),
  );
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
    save: (reason, impact) => rename(shell, impact.showing, editedValues(impact.form), reason),
  };
}
