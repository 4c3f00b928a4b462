//! Classifies each event type by how staff or a shop could influence a sale with it.

use usher_events::event::{
    BookingMoved, Event, GateChanged, OpeningRescheduled, SourceRule, TicketState, TicketsRemoved,
    VisitorsAdmitted, VisitsEnded,
};
use usher_events::ids::Source;

/// How an event affects a sale if staff or a shop caused it. Seats that an event frees are tracked separately, in
/// `releases.rs`.
#[derive(Debug, Clone, Copy)]
pub(crate) enum StaffAction<'a> {
    /// An ordinary step of a purchase, or an event that staff cannot cause. The report does not list it.
    Routine,
    /// An action that the report lists. It favours somebody only together with other events, as when it frees seats or
    /// is reverted.
    Listed,
    ChangesSchedule(&'a OpeningRescheduled),
    ChangesGate(&'a GateChanged),
    Moves(&'a BookingMoved),
    Removes(&'a TicketsRemoved),
    Admits(&'a VisitorsAdmitted),
    Exempts(Source),
    EndsVisits(&'a VisitsEnded),
}

impl<'a> StaffAction<'a> {
    /// Classifies `event`. The match lists every event type, so that a new one does not compile until it is classified.
    pub(crate) fn of(event: &'a Event) -> Self {
        match event {
            Event::OpeningRescheduled(event) => Self::ChangesSchedule(event),
            Event::GateChanged(event) => Self::ChangesGate(event),
            Event::BookingMoved(event) => Self::Moves(event),
            Event::TicketsRemoved(event) => Self::Removes(event),
            Event::VisitorsAdmitted(event) => Self::Admits(event),
            Event::SourceRuled(event) => match event.rule {
                SourceRule::Exempt => Self::Exempts(event.source),
                SourceRule::Blocked | SourceRule::Limited => Self::Listed,
            },
            // Ending the visit of somebody who has booked and has no hold left takes nothing from them.
            Event::VisitsEnded(event)
                if event
                    .visits
                    .iter()
                    .all(|visit| visit.state == TicketState::Done && visit.released.is_empty()) =>
            {
                Self::Routine
            }
            Event::VisitsEnded(event) => Self::EndsVisits(event),
            // The end of a slow payment moves the hold's deadline.
            Event::PaymentEnded(event) if event.expires_at.is_some() => Self::Listed,
            Event::OpeningScheduled(_)
            | Event::PolicyChanged(_)
            | Event::OpeningDrained(_)
            | Event::OpeningClosed(_)
            | Event::OpeningPaused(_)
            | Event::OpeningResumed(_)
            | Event::ShowingAdded(_)
            | Event::ShowingChanged(_)
            | Event::HallChanged(_)
            | Event::SeatsBlocked(_)
            | Event::PlanAdded(_)
            | Event::MessageChanged(_)
            | Event::DrawHeld(_)
            | Event::HouseSeatsReleased(_)
            | Event::SeatsUnblocked(_)
            | Event::SeatsHeld(_)
            | Event::HoldReleased(_)
            | Event::BookingCancelled(_) => Self::Listed,
            Event::HoldSwapped(_)
            | Event::HoldExtended(_)
            | Event::PaymentStarted(_)
            | Event::PaymentEnded(_)
            | Event::BookingConfirmed(_)
            | Event::BookingPaid(_)
            | Event::CheckedIn(_)
            | Event::CheckInUndone(_)
            | Event::CodeReplaced(_)
            | Event::RefundDue(_)
            | Event::RefundPaid(_)
            | Event::VisitorEntered(_) => Self::Routine,
            // Only visitors, timers and the writer cause these.
            Event::OpeningOpened(_)
            | Event::VisitorJoined(_)
            | Event::TicketMoved(_)
            | Event::VisitorLeft(_)
            | Event::LobbyClosed(_)
            | Event::AdmissionsExpired(_)
            | Event::VisitorsWentAway(_)
            | Event::VisitorsReturned(_)
            | Event::VisitorWaitlisted(_)
            | Event::VisitorsRequeued(_)
            | Event::TicketsAbandoned(_)
            | Event::HoldsExpired(_)
            | Event::RefusalsCounted(_)
            | Event::WriterClaimed(_)
            | Event::WriterAlive(_)
            | Event::KeysChanged(_) => Self::Routine,
        }
    }
}
