//! What an event changes in what presence knows.

use std::sync::Arc;

use usher_events::event::Event;
use usher_events::ids::{OpeningId, Ticket};
use usher_events::time::Timestamp;
use usher_opening::presence::{PresenceRules, TicketSnapshot};
use usher_opening::{EventEnvelope, Opening};

use super::load::{self, OpeningLoad};

/// Something of one opening is so from now on.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PresenceChange {
    /// Which opening.
    pub opening: OpeningId,
    /// What of it, in the order in which it became so.
    pub what: Vec<PresenceChangeKind>,
}

impl PresenceChange {
    /// What there is to add to of `opening`: the last change, if it is that
    /// opening's.
    pub(crate) fn list_for(opening: OpeningId, changes: &mut Vec<Self>) -> &mut Vec<PresenceChangeKind> {
        if changes.last().is_none_or(|last| last.opening != opening) {
            changes.push(Self { opening, what: Vec::new() });
        }
        let last = changes.len() - 1;
        &mut changes[last].what
    }
}

/// What is so from now on.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(deprecated)]
pub enum PresenceChangeKind {
    /// A ticket.
    Ticket(TicketSnapshot),
    /// The drawn numbers, by index; 0: none.
    Numbers(Arc<[u32]>),
    /// The opening.
    Rules(PresenceRules),
    /// The opening's counts.
    Load(OpeningLoad),
    /// Never emitted.
    #[deprecated(note = "quiet intervals were removed")]
    News(Timestamp),
    /// Never emitted.
    #[deprecated(note = "quiet intervals were removed")]
    Drawn(Box<usher_opening::presence::Outlook>, Timestamp),
    /// The opening sells seats.
    HasSeats,
    /// The opening is closed and at rest: who asks for a ticket is sent to the
    /// writer.
    Rests,
    /// The opening is over for so long that nobody asks for it any more.
    Archived,
}

/// Adds what `fact` changed to `changes`; `after` is the opening after it.
pub(crate) fn push_changes(envelope: &EventEnvelope, after: &Opening, changes: &mut Vec<PresenceChangeKind>) {
    // Only the last load of a batch matters.
    changes.pop_if(|last| matches!(last, PresenceChangeKind::Load(_)));
    // The crowd's numbers are only pointed at: the writer waits.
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
    // All that a room follows of its opening; a join is not to pay for it.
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
    changes.push(PresenceChangeKind::Load(OpeningLoad::from_opening(after)));
}
