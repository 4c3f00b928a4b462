//! What deduplication should do with each command's id, stated independently of the aggregate.

use usher_events::event::Event;
use usher_events::ids::Ticket;
use usher_opening::Command;

/// Whether `command` sets a state, so that a retry takes effect again if that state has since changed.
pub(crate) fn is_state_setting(command: &Command) -> bool {
    matches!(
        command,
        Command::JoinWaitlist { .. }
            | Command::Decline { .. }
            | Command::WaitForVenue { .. }
            | Command::StopWaiting { .. }
            | Command::RemoveSource { .. }
            | Command::RuleSource { .. }
    )
}

/// Whether the sender chooses the command's id.
pub(crate) fn has_client_chosen_id(command: &Command) -> bool {
    use Command::*;
    matches!(command, Hold { .. } | HoldBest { .. } | Extend { .. } | Confirm { .. } | AdmitByHand { .. })
}

/// Whether the command behind `event` permanently reserves its id, as client-chosen ids and idempotency keys
/// do.
pub(crate) fn reserves_its_id(event: &Event) -> bool {
    use Event::*;
    !matches!(
        event,
        VisitorJoined(_)
            | TicketMoved(_)
            | VisitorLeft(_)
            | VisitorsReturned(_)
            | VisitorEntered(_)
            | VisitsEnded(_)
            | VisitorWaitlisted(_)
            | VisitorsRequeued(_)
            | VenueWaitStarted(_)
            | VenueWaitStopped(_)
            | VisitorsCalled(_)
            | CallsEnded(_)
            | TicketsRemoved(_)
            | SourceRuled(_)
            | HoldReleased(_)
            | OpeningOpened(_)
            | HoldsExpired(_)
            | AdmissionsExpired(_)
            | LobbyClosed(_)
            | DrawHeld(_)
    )
}

/// The visitor who owns the command id behind `event`.
pub(crate) fn id_owner(event: &Event) -> Option<Ticket> {
    match event {
        Event::SeatsHeld(event) => Some(event.ticket),
        Event::HoldSwapped(event) => Some(event.ticket),
        Event::HoldExtended(event) => Some(event.ticket),
        Event::BookingConfirmed(event) => Some(event.ticket),
        Event::RefundDue(event) => Some(event.ticket),
        _ => None,
    }
}
