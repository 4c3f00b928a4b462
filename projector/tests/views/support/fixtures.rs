//! Helpers that build test events and read them back from in-memory views.

use usher_events::draw::commitment;
use usher_events::event::*;
use usher_events::ids::{ExtensionId, HoldId, OpeningId, PaymentReference, SeatId, Ticket};
use usher_events::states::{BookingState, HoldState, SeatState};
use usher_events::time::Timestamp;
use usher_projector::booking::BookingReader;
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::queue::memory::MemoryQueues;
use usher_projector::queue::{OpeningStatus, QueueReader, TicketView};
use usher_projector::store::Store;
use usher_projector::validation::validate_records;
pub(crate) use usher_testing::events::*;
use uuid::Uuid;

use crate::support::history::{LogEntry, PARTITION, records, split_into_batches};
use crate::support::random_history::schedule;

pub(crate) fn opening() -> OpeningId {
    OpeningId::new("premiere").unwrap()
}

pub(crate) fn parse_payment_reference(reference: &str) -> PaymentReference {
    PaymentReference::new(reference).unwrap()
}

pub(crate) fn opening_scheduled() -> Event {
    let request = schedule();
    OpeningScheduled {
        titles: Default::default(),
        at: at(0),
        title: request.title,
        opens_at: request.opens_at,
        drains_at: None,
        closes_at: request.closes_at,
        policy: request.policy,
        seed_commitment: commitment(&SEED),
        draw_key_id: "key-1".to_owned(),
        beacon: None,
        plans: request.plans,
        showings: request.showings,
        poster: None,
        halls: Default::default(),
        rehearsal: None,
    }
    .into()
}

/// Prepends the events that open an opening with an empty lobby, so that joins in `events` get numbers.
pub(crate) fn open_queue_with(events: impl IntoIterator<Item = Event>) -> Vec<Event> {
    let prefix = [opening_scheduled(), lobby_closed(&[]), drawn(&[]).1, OpeningOpened { at: at(62) }.into()];
    prefix.into_iter().chain(events).collect()
}

pub(crate) fn visitor_admitted(ticket: Ticket, number: u32, seconds: u32) -> Event {
    VisitorsAdmitted {
        at: at(seconds),
        admission: None,
        admitted: vec![Admitted { ticket, number }],
        enter_by: at(seconds + 20),
        serving_number: number,
        next_admission_at: at(seconds + 1),
        waitlist: false,
    }
    .into()
}

pub(crate) fn booking_confirmed(ticket: Ticket, hold: HoldId, names: &[&str], visit_ended: bool) -> Event {
    BookingConfirmed {
        at: at(100),
        booking: booking_id(1),
        hold,
        ticket,
        showing: evening(),
        seats: seats(names),
        payment_reference: parse_payment_reference("pay-1"),
        late: false,
        visit_ended,
        reference: None,
        fares: Default::default(),
        exchanged_from: None,
    }
    .into()
}

/// Swaps Ann's first hold to the seats `names`, giving up A1.
pub(crate) fn hold_swapped(names: &[&str]) -> Event {
    HoldSwapped {
        at: at(91),
        hold: hold_id(1),
        ticket: ANN,
        showing: evening(),
        freed: seats(&["A1"]),
        seats: seats(names),
        expires_at: at(105),
        fares: Default::default(),
    }
    .into()
}

/// Extends Ann's first hold and her visit to `until`.
pub(crate) fn hold_extended(until: Timestamp) -> Event {
    HoldExtended {
        at: at(92),
        hold: hold_id(1),
        ticket: ANN,
        extension: ExtensionId(Uuid::from_u128(5)),
        expires_at: until,
        leave_by: until,
    }
    .into()
}

/// Returns the events after which Ann is inside and holds A1 and A2.
pub(crate) fn events_until_ann_holds() -> Vec<Event> {
    open_queue_with([
        joined(ANN, Some(1)),
        visitor_admitted(ANN, 1, 70),
        entered(ANN),
        held(ANN, hold_id(1), &["A1", "A2"]),
    ])
}

pub(crate) fn to_history(events: impl IntoIterator<Item = Event>) -> Vec<LogEntry> {
    events.into_iter().map(|event| LogEntry::Event(opening(), event)).collect()
}

pub(crate) async fn apply_history(store: &dyn Store, facts: &[LogEntry], size: usize) {
    for batch in split_into_batches(&records(facts), &[size]) {
        store.apply(&batch).await.unwrap();
    }
}

/// Applies the part of the history that the store does not have yet.
pub(crate) async fn apply_remaining(store: &dyn Store, facts: &[LogEntry]) {
    let checkpoint = store.checkpoint(PARTITION).await.unwrap();
    store.apply(&validate_records(PARTITION, checkpoint, &records(facts)).batch).await.unwrap();
}

pub(crate) struct MemoryViews {
    pub(crate) queues: MemoryQueues,
    pub(crate) bookings: MemoryBookings,
}

/// Returns in-memory views that have applied the given history.
pub(crate) async fn views_after_history(facts: &[LogEntry]) -> MemoryViews {
    let views = MemoryViews { queues: MemoryQueues::new(1), bookings: MemoryBookings::new(1) };
    apply_history(&views.queues, facts, 100).await;
    apply_history(&views.bookings, facts, 100).await;
    views
}

pub(crate) async fn views_after_events(events: impl IntoIterator<Item = Event>) -> MemoryViews {
    views_after_history(&to_history(events)).await
}

impl MemoryViews {
    pub(crate) async fn ticket(&self, ticket: Ticket) -> TicketView {
        self.queues.ticket(&opening(), PARTITION, &ticket).await.unwrap().value.unwrap()
    }

    pub(crate) async fn status(&self) -> OpeningStatus {
        self.queues.status(&opening(), PARTITION).await.unwrap().value.unwrap()
    }

    pub(crate) async fn seat_state(&self, name: &str) -> SeatState {
        let map = self.bookings.seats(&opening(), PARTITION, &evening()).await.unwrap().value.unwrap();
        map.seats.into_iter().find(|seat| seat.seat.as_str() == name).unwrap().state
    }

    pub(crate) async fn hold_state_and_seats(&self, hold: HoldId) -> (HoldState, Vec<SeatId>) {
        let hold = self.bookings.hold(&opening(), PARTITION, hold).await.unwrap().value.unwrap();
        (hold.state, hold.seats)
    }

    pub(crate) async fn booking_state_and_seats(&self, id: u128) -> (BookingState, Vec<SeatId>) {
        let found = self.bookings.booking(&opening(), PARTITION, booking_id(id)).await.unwrap();
        found.value.map(|booking| (booking.state, booking.seats)).unwrap()
    }

    pub(crate) async fn refund_reason(&self, payment_reference: &str) -> Option<RefundReason> {
        let payment = parse_payment_reference(payment_reference);
        let found = self.bookings.settlement(&opening(), PARTITION, hold_id(1), &payment).await.unwrap();
        found.value.unwrap().refund
    }
}
