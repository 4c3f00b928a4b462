//! The changes that events make to the presence tables.

use std::sync::Arc;

use usher_events::event::Event;
use usher_events::ids::{OpeningId, Ticket};
use usher_opening::presence::{PresenceRules, TicketSnapshot};
use usher_opening::{EventEnvelope, GateFlags, Opening};

use super::load::{self, OpeningLoad};

/// The presence changes of one opening.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PresenceChange {
    /// The opening that changed.
    pub opening: OpeningId,
    /// The changes, in the order in which they happened.
    pub what: Vec<PresenceChangeKind>,
}

impl PresenceChange {
    /// Returns the list to which changes of `opening` are appended. It reuses the last entry of `changes` if
    /// that belongs to the same opening.
    pub(crate) fn list_for(opening: OpeningId, changes: &mut Vec<Self>) -> &mut Vec<PresenceChangeKind> {
        if changes.last().is_none_or(|last| last.opening != opening) {
            changes.push(Self { opening, what: Vec::new() });
        }
        let last = changes.len() - 1;
        &mut changes[last].what
    }
}

/// One change to an opening's presence table.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PresenceChangeKind {
    /// A ticket's new state and number.
    Ticket(TicketSnapshot),
    /// The numbers assigned by the draw, by ticket index; 0 means no number.
    Numbers(Arc<[u32]>),
    /// The opening's new presence rules.
    Rules(PresenceRules),
    /// The opening's new state and visitor counts.
    Load(OpeningLoad),
    /// The opening sells seats.
    HasSeats,
    /// The opening's new gate flags.
    Gate(GateFlags),
    /// The closed opening was evicted from memory, so ticket lookups must go to the writer.
    Rests,
    /// The opening was archived, so its presence data is dropped.
    Archived,
}

/// Appends the presence changes made by an event to `changes`. `after` is the opening with the event applied.
pub(crate) fn push_changes(envelope: &EventEnvelope, after: &Opening, changes: &mut Vec<PresenceChangeKind>) {
    // Drop the previous update of the opening's visitor counts, because only the latest one matters.
    changes.pop_if(|last| matches!(last, PresenceChangeKind::Load(_)));

    // Share the drawn numbers instead of copying them, because this runs on the writer's thread.
    if let Some(numbering) = &envelope.numbering {
        changes.push(PresenceChangeKind::Numbers(numbering.numbers()));
    }

    let queue = after.queue();
    let mut ticket =
        |ticket: &Ticket| changes.extend(queue.ticket_status(ticket).map(PresenceChangeKind::Ticket));
    envelope.event.tickets(&mut ticket);
    if matches!(&*envelope.event, Event::DrawHeld(_)) {
        queue.transferred_before_draw().for_each(|owner| ticket(&owner));
    }

    // Only these events change the presence rules, so joins skip this work.
    if matches!(
        &*envelope.event,
        Event::OpeningScheduled(_)
            | Event::PolicyChanged(_)
            | Event::VisitorsAdmitted(_)
            | Event::OpeningClosed(_)
    ) {
        changes.push(PresenceChangeKind::Rules(after.presence_rules()));
    }
    if matches!(&*envelope.event, Event::OpeningScheduled(_) | Event::ShowingAdded(_))
        && load::has_seats(after)
    {
        changes.push(PresenceChangeKind::HasSeats);
    }
    if matches!(&*envelope.event, Event::GateChanged(_)) {
        changes.push(PresenceChangeKind::Gate(after.gate()));
    }

    changes.push(PresenceChangeKind::Load(OpeningLoad::from_opening(after)));
}
