//! Whose queue ticket is whose, according to the history alone.

use usher_events::event::{Event, TicketMoved, VisitorJoined};
use usher_events::ids::{Hash, Ticket};
use usher_opening::Command;

use crate::simulation::HistoryEntry;

/// Whether `command` repeats a join with the claim of somebody other than the queue ticket's recorded owner.
pub(crate) fn joins_with_anothers_ticket(history: &[HistoryEntry], command: &Command) -> bool {
    let is_anothers = |ticket, subject| recorded_owner(history, ticket).is_some_and(|owner| owner != subject);
    match command {
        Command::Join { ticket, joiner } => {
            let subject = joiner.pseudonyms.and_then(|pseudonyms| pseudonyms.subject);
            subject.is_some_and(|subject| is_anothers(*ticket, subject))
        }
        _ => false,
    }
}

fn recorded_owner(history: &[HistoryEntry], wanted: Ticket) -> Option<Hash> {
    history.iter().find_map(|entry| {
        let HistoryEntry::Event(envelope) = entry else { return None };
        let (Event::VisitorJoined(VisitorJoined { ticket, subject: Some(subject), .. })
        | Event::TicketMoved(TicketMoved { to: ticket, subject, .. })) = &*envelope.event
        else {
            return None;
        };
        (*ticket == wanted).then_some(*subject)
    })
}
