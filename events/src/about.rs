//! Whom and what an event is about. A new event does not compile before it says
//! so here; whoever follows tickets or seats then knows of it.

use crate::booking::ReleasedHold;
use crate::event::Event;
use crate::ids::{RefundId, SeatId, ShowingId, Ticket};
use crate::states::SeatState;

/// Seats of one showing, and what they become.
pub type SeatsBecome<'a> = (&'a ShowingId, &'a [SeatId], SeatState);

fn freed(released: &ReleasedHold) -> SeatsBecome<'_> {
    (&released.showing, &released.seats, SeatState::Free)
}

impl Event {
    /// Calls `each` with the tickets that it is about. The writer asks this of every
    /// event, and a list for each would be an allocation.
    pub fn tickets(&self, mut each: impl FnMut(&Ticket)) {
        match self {
            Self::VisitorJoined(event) => each(&event.ticket),
            Self::TicketMoved(event) => [&event.from, &event.to].into_iter().for_each(each),
            Self::VisitorLeft(event) => each(&event.ticket),
            Self::VisitorsAdmitted(event) => event.admitted.iter().for_each(|admitted| each(&admitted.ticket)),
            Self::AdmissionsExpired(event) => event.away.iter().chain(&event.spent).for_each(each),
            Self::VisitorsWentAway(event) => event.tickets.iter().for_each(each),
            Self::VisitorsReturned(event) => event.tickets.iter().for_each(each),
            Self::VisitorEntered(event) => each(&event.ticket),
            Self::VisitsEnded(event) => event.visits.iter().for_each(|visit| each(&visit.ticket)),
            Self::SeatsHeld(event) => each(&event.ticket),
            Self::HoldSwapped(event) => each(&event.ticket),
            Self::HoldExtended(event) => each(&event.ticket),
            Self::PaymentStarted(event) => each(&event.ticket),
            Self::PaymentEnded(event) => each(&event.ticket),
            Self::HoldReleased(event) => each(&event.ticket),
            Self::HoldsExpired(event) => event.holds.iter().for_each(|hold| each(&hold.ticket)),
            Self::BookingConfirmed(event) => each(&event.ticket),
            Self::BookingCancelled(event) => each(&event.ticket),
            Self::RefundDue(event) => each(&event.ticket),
            Self::RefundPaid(event) => each(&event.ticket),
            Self::BookingMoved(event) => each(&event.ticket),
            Self::CheckedIn(event) => each(&event.ticket),
            Self::OpeningScheduled(_)
            | Self::OpeningRescheduled(_)
            | Self::PlanAdded(_)
            | Self::ShowingAdded(_)
            | Self::ShowingChanged(_)
            | Self::HallChanged(_)
            | Self::HouseSeatsReleased(_)
            | Self::SeatsBlocked(_)
            | Self::SeatsUnblocked(_)
            | Self::PolicyChanged(_)
            | Self::MessageChanged(_)
            | Self::OpeningOpened(_)
            | Self::OpeningPaused(_)
            | Self::OpeningResumed(_)
            | Self::OpeningDrained(_)
            | Self::OpeningClosed(_)
            | Self::RefusalsCounted(_)
            // The whole lobby.
            | Self::LobbyClosed(_)
            | Self::DrawHeld(_)
            | Self::WriterClaimed(_)
            | Self::KeysChanged(_) | Self::WriterAlive(_) => {}
        }
    }

    /// The refund that is due because of it.
    pub fn refund(&self) -> Option<RefundId> {
        let (booking, left) = match self {
            Self::RefundDue(event) => (event.booking, 0),
            Self::BookingCancelled(event) => (event.booking, event.remaining.len()),
            _ => return None,
        };
        Some(RefundId { booking, seats_left: u32::try_from(left).unwrap_or(u32::MAX) })
    }

    /// Whether it changes something for everybody who waits.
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

    /// The seats that it frees or takes, in order. Those of a new showing, or hall, are as
    /// its plan says.
    pub fn seats(&self) -> Vec<SeatsBecome<'_>> {
        match self {
            Self::SeatsBlocked(event) => vec![(&event.showing, &event.seats, SeatState::Blocked)],
            Self::SeatsUnblocked(event) => vec![(&event.showing, &event.seats, SeatState::Free)],
            Self::HouseSeatsReleased(event) if event.unblocked.is_empty() => Vec::new(),
            Self::HouseSeatsReleased(event) => {
                vec![(&event.showing.showing, &event.unblocked, SeatState::Free)]
            }
            Self::SeatsHeld(event) => vec![(&event.showing, &event.seats, SeatState::Held)],
            Self::HoldSwapped(event) => vec![
                (&event.showing, &event.freed, SeatState::Free),
                (&event.showing, &event.seats, SeatState::Held),
            ],
            Self::HoldReleased(event) => vec![freed(&event.released)],
            Self::HoldsExpired(event) => event.holds.iter().map(|hold| freed(&hold.released)).collect(),
            Self::VisitorLeft(event) => event.released.iter().map(freed).collect(),
            Self::VisitsEnded(event) => {
                event.visits.iter().flat_map(|visit| &visit.released).map(freed).collect()
            }
            Self::BookingConfirmed(event) => vec![(&event.showing, &event.seats, SeatState::Booked)],
            Self::BookingMoved(event) => {
                let left = if event.blocked.is_some() { SeatState::Blocked } else { SeatState::Free };
                vec![(&event.showing, &event.left, left), (&event.showing, &event.taken, SeatState::Booked)]
            }
            Self::BookingCancelled(event) => vec![(&event.showing, &event.freed, SeatState::Free)],
            Self::OpeningScheduled(_)
            | Self::OpeningRescheduled(_)
            | Self::PlanAdded(_)
            | Self::ShowingAdded(_)
            | Self::ShowingChanged(_)
            | Self::HallChanged(_)
            | Self::PolicyChanged(_)
            | Self::MessageChanged(_)
            | Self::OpeningOpened(_)
            | Self::OpeningPaused(_)
            | Self::OpeningResumed(_)
            | Self::OpeningDrained(_)
            | Self::OpeningClosed(_)
            | Self::RefusalsCounted(_)
            | Self::VisitorJoined(_)
            | Self::TicketMoved(_)
            | Self::LobbyClosed(_)
            | Self::DrawHeld(_)
            | Self::VisitorsAdmitted(_)
            | Self::AdmissionsExpired(_)
            | Self::VisitorsWentAway(_)
            | Self::VisitorsReturned(_)
            | Self::VisitorEntered(_)
            | Self::HoldExtended(_)
            | Self::PaymentStarted(_)
            | Self::PaymentEnded(_)
            | Self::RefundDue(_)
            | Self::RefundPaid(_)
            | Self::CheckedIn(_)
            | Self::WriterClaimed(_)
            | Self::KeysChanged(_)
            | Self::WriterAlive(_) => Vec::new(),
        }
    }
}
