//! What happened to each visitor, by the log: why they are where they are.

mod funnel;
pub mod memory;
#[cfg(feature = "servers")]
pub mod postgres;

use async_trait::async_trait;
use serde::{Deserialize, Serialize};
use usher_events::event::{Event, RefundReason, ReleasedHold, TicketState};
use usher_events::ids::{OpeningId, SeatId, ShowingId, Ticket};
use usher_events::time::Timestamp;
use usher_log::Partition;
use usher_log::record::Offset;

use crate::page::{Page, Paging};
use crate::store::{AsOf, ViewError};

#[allow(deprecated)]
pub use crate::deprecated::Course;
pub(crate) use funnel::Tally;
pub use funnel::{OpeningFunnel, Stage};

/// So much is told of a visitor: the newest.
pub const TOLD: usize = 200;

/// Something that happened to a ticket, or to all who wait.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Happened {
    /// Where the event stands.
    pub offset: Offset,
    /// When.
    pub at: Timestamp,
    /// The event's type.
    pub what: String,
    /// What the event says of this ticket.
    pub details: Details,
}

/// Some seats of a showing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Seats {
    /// Which showing.
    pub showing: ShowingId,
    /// Which seats.
    pub seats: Vec<SeatId>,
}

/// What an event says of one ticket.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Details {
    /// What the ticket is then, where the event's type leaves it open.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub state: Option<TicketState>,
    /// The number that it has.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub number: Option<u32>,
    /// Until when to come in, to leave, or to pay.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub until: Option<Timestamp>,
    /// The seats that it is about.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub seats: Vec<Seats>,
    /// What people read out of the booking.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// Why money must go back.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub refund: Option<RefundReason>,
    /// Where the guests came in.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub door: Option<String>,
}

impl Details {
    fn becomes(state: TicketState) -> Self {
        Self { state: Some(state), ..Self::default() }
    }

    fn until(until: Timestamp) -> Self {
        Self { until: Some(until), ..Self::default() }
    }

    fn seats(showing: &ShowingId, seats: &[SeatId]) -> Self {
        Self { seats: vec![Seats { showing: showing.clone(), seats: seats.to_vec() }], ..Self::default() }
    }

    fn released<'a>(holds: impl IntoIterator<Item = &'a ReleasedHold>) -> Vec<Seats> {
        let seats = |hold: &ReleasedHold| Seats { showing: hold.showing.clone(), seats: hold.seats.clone() };
        holds.into_iter().map(seats).collect()
    }
}

/// Calls `each` with what an event says of each ticket that it is about; each once.
pub(crate) fn details(event: &Event, mut each: impl FnMut(&Ticket, Details)) {
    match event {
        Event::VisitorJoined(event) => {
            let state = if event.number.is_some() { TicketState::Waiting } else { TicketState::Lobby };
            each(&event.ticket, Details { number: event.number, ..Details::becomes(state) });
        }
        Event::TicketMoved(event) => {
            each(&event.from, Details::becomes(TicketState::Left));
            each(&event.to, Details { number: event.number, ..Details::becomes(event.state) });
        }
        Event::VisitorLeft(event) => {
            let seats = Details::released(&event.released);
            each(&event.ticket, Details { seats, ..Details::becomes(event.state) });
        }
        Event::VisitorsAdmitted(event) => {
            for admitted in &event.admitted {
                let number = Some(admitted.number);
                each(&admitted.ticket, Details { number, ..Details::until(event.enter_by) });
            }
        }
        Event::AdmissionsExpired(event) => {
            event.away.iter().for_each(|ticket| each(ticket, Details::becomes(TicketState::Away)));
            event.spent.iter().for_each(|ticket| each(ticket, Details::becomes(TicketState::Spent)));
        }
        Event::VisitorEntered(event) => each(&event.ticket, Details::until(event.leave_by)),
        Event::VisitsEnded(event) => {
            for visit in &event.visits {
                let seats = Details::released(&visit.released);
                each(&visit.ticket, Details { seats, ..Details::becomes(visit.state) });
            }
        }
        Event::SeatsHeld(event) => {
            let until = Some(event.expires_at);
            each(&event.ticket, Details { until, ..Details::seats(&event.showing, &event.seats) });
        }
        Event::HoldSwapped(event) => {
            let until = Some(event.expires_at);
            each(&event.ticket, Details { until, ..Details::seats(&event.showing, &event.seats) });
        }
        Event::HoldExtended(event) => each(&event.ticket, Details::until(event.expires_at)),
        Event::HoldReleased(event) => {
            let seats = Details::released([&event.released]);
            each(&event.ticket, Details { seats, ..Details::default() });
        }
        Event::HoldsExpired(event) => {
            for (at, hold) in event.holds.iter().enumerate() {
                // One visitor's holds may end together.
                if event.holds[..at].iter().all(|before| before.ticket != hold.ticket) {
                    let own = event.holds[at..].iter().filter(|other| other.ticket == hold.ticket);
                    let seats = Details::released(own.map(|hold| &hold.released));
                    each(&hold.ticket, Details { seats, ..Details::default() });
                }
            }
        }
        Event::BookingConfirmed(event) => {
            let reference = event.reference.clone();
            each(&event.ticket, Details { reference, ..Details::seats(&event.showing, &event.seats) });
        }
        Event::BookingCancelled(event) => each(&event.ticket, Details::seats(&event.showing, &event.freed)),
        Event::RefundDue(event) => {
            each(&event.ticket, Details { refund: Some(event.reason), ..Details::default() });
        }
        Event::BookingMoved(event) => each(&event.ticket, Details::seats(&event.showing, &event.seats)),
        Event::CheckedIn(event) => {
            each(&event.ticket, Details { door: Some(event.door.clone()), ..Details::default() });
        }
        other => other.tickets(|ticket| each(ticket, Details::default())),
    }
}

/// Who tells what happened to visitors.
#[async_trait]
pub trait HistoryReader: Send + Sync + 'static {
    /// What happened to a ticket and, since it came, to all who wait, in order: the
    /// newest [`TOLD`]. Nothing when there is no such ticket.
    async fn of(
        &self,
        opening: &OpeningId,
        partition: Partition,
        ticket: &Ticket,
    ) -> Result<AsOf<Vec<Happened>>, ViewError>;

    /// The places in an opening's line, each under its last ticket and with how far it got.
    async fn visitors(
        &self,
        opening: &OpeningId,
        partition: Partition,
        reached: Option<Stage>,
        paging: Paging<Ticket>,
    ) -> Result<AsOf<Page<(Ticket, Stage)>>, ViewError>;

    /// How an opening went so far.
    async fn course(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<OpeningFunnel>, ViewError>;
}
