//! Accessors for the tickets, seats and refunds that an event affects.

use crate::event::{Event, TicketsRemoved, VisitsEnded};
use crate::ids::{RefundId, SeatId, ShowingId, Ticket};
use crate::ledger;
use crate::states::SeatState;

/// A showing, some of its seats, and their new state.
pub(crate) type SeatStateChange<'a> = (&'a ShowingId, &'a [SeatId], SeatState);

impl Event {
    /// Calls `each` for every ticket that the event affects. It takes a callback to avoid an allocation,
    /// because the writer calls it for every event.
    pub fn tickets(&self, mut each: impl FnMut(&Ticket)) {
        match self {
            Self::VisitorJoined(event) => each(&event.ticket),
            Self::TicketMoved(event) => [&event.from, &event.to].into_iter().for_each(each),
            Self::VisitorLeft(event) => each(&event.ticket),
            Self::VisitorsAdmitted(event) => {
                event.admitted.iter().for_each(|admitted| each(&admitted.ticket))
            }
            Self::AdmissionsExpired(event) => event.away.iter().chain(&event.spent).for_each(each),
            Self::VisitorsWentAway(event) => event.tickets.iter().for_each(each),
            Self::VisitorsReturned(event) => event.tickets.iter().for_each(each),
            Self::VisitorEntered(event) => each(&event.ticket),
            Self::VisitorWaitlisted(event) => each(&event.ticket),
            Self::VisitorsRequeued(event) => event.tickets().for_each(each),
            Self::TicketsAbandoned(event) => event.tickets.iter().for_each(each),
            Self::VenueWaitStarted(event) => each(&event.ticket),
            Self::VenueWaitStopped(event) => each(&event.ticket),
            Self::VisitorsCalled(event) => event.called.iter().for_each(|called| each(&called.ticket)),
            Self::CallsEnded(event) => event.calls.iter().for_each(|call| each(&call.ticket)),
            Self::VisitsEnded(VisitsEnded { visits, .. })
            | Self::TicketsRemoved(TicketsRemoved { visits, .. }) => {
                visits.iter().for_each(|visit| each(&visit.ticket));
            }
            sale_events!() => ledger::for_each_entry(self, |entry| {
                entry.ticket.iter().filter(|_| !entry.is_first_half()).for_each(&mut each);
            }),
            // The draw affects the whole lobby, so it lists no individual tickets.
            Self::LobbyClosed(_)
            | Self::DrawHeld(_)
            | Self::SourceRuled(_)
            | setup_events!()
            | writer_events!() => {}
        }
    }

    /// The refund that this event makes due, if any.
    pub fn refund(&self) -> Option<RefundId> {
        ledger::entries(self, None).iter().find_map(ledger::Entry::refund_due)
    }

    /// Whether the event affects every waiting visitor, as the draw or a pause does.
    pub fn concerns_all(&self) -> bool {
        matches!(
            self,
            Self::DrawHeld(_)
                | Self::OpeningOpened(_)
                | Self::OpeningPaused(_)
                | Self::OpeningResumed(_)
                | Self::OpeningDrained(_)
                | Self::OpeningClosed(_)
        )
    }

    /// The seat state changes of this event, in order. Seats of a new showing or hall are not listed: they
    /// start in the state that the plan gives them.
    pub fn seats(&self) -> Vec<SeatStateChange<'_>> {
        let entries = ledger::entries(self, None).into_iter();
        entries.filter_map(|entry| Some((entry.showing?, entry.seats, entry.state()?))).collect()
    }
}
