//! What each event changes in a booking view.

use usher_events::event::*;
use usher_events::ids::{PlanName, ShowingId, Ticket};
use usher_events::plan::OpensAt;
use usher_events::states::{BookingState, HoldState, SeatState};
use usher_projector::booking::BookingReader;
use usher_projector::queue::QueueReader;

use crate::support::fixtures::*;
use crate::support::history::PARTITION;
use crate::support::random_history::{hall, showing};

#[tokio::test]
async fn new_showing_has_all_seats_free_except_those_blocked_in_the_plan() {
    let views = views_after_events([opening_scheduled()]).await;
    assert_eq!(
        (views.seat_state("A1").await, views.seat_state("B4").await),
        (SeatState::Free, SeatState::Blocked)
    );
    let plan = PlanAdded { at: at(1), name: PlanName::new("annex").unwrap(), plan: hall() };
    let added = ShowingAdded { at: at(2), showing: showing("extra", "annex") };
    let views = views_after_events([opening_scheduled(), plan.into(), added.into()]).await;
    let showings = views.bookings.showings(&opening(), PARTITION).await.unwrap().value;
    let names: Vec<&str> = showings.iter().map(|showing| showing.showing.as_str()).collect();
    assert_eq!(names, ["evening", "matinee", "extra"]);
}

#[tokio::test]
async fn seat_with_a_later_release_time_starts_blocked() {
    let mut later = hall();
    later.details.opens_at = [(seats(&["A1"]).remove(0), OpensAt(at(100)))].into();
    let plan = PlanAdded { at: at(1), name: PlanName::new("annex").unwrap(), plan: later };
    let added = ShowingAdded { at: at(2), showing: showing("extra", "annex") };
    let views = views_after_events([opening_scheduled(), plan.into(), added.into()]).await;
    let extra = ShowingId::new("extra").unwrap();
    let map = views.bookings.seats(&opening(), PARTITION, &extra).await.unwrap().value.unwrap();
    let blocked: Vec<&str> = map
        .seats
        .iter()
        .filter(|seat| seat.state == SeatState::Blocked)
        .map(|seat| seat.seat.as_str())
        .collect();
    assert_eq!(blocked, ["A1", "B4"]);
}

#[tokio::test]
async fn house_hold_creates_no_queue_ticket() {
    let views = views_after_events([opening_scheduled(), held(Ticket::HOUSE, hold_id(1), &["A1"])]).await;
    assert_eq!(views.seat_state("A1").await, SeatState::Held);
    let ticket = views.queues.ticket(&opening(), PARTITION, &Ticket::HOUSE).await.unwrap();
    assert_eq!(ticket.value, None);
}

#[tokio::test]
async fn blocked_seats_become_free_when_unblocked() {
    let block = SeatsBlocked {
        at: at(1),
        showing: evening(),
        seats: seats(&["C1"]),
        reason: "camera".to_owned(),
        until: None,
        kept: Vec::new(),
    };
    let unblock = SeatsUnblocked { at: at(2), showing: evening(), seats: seats(&["C1"]), by_hand: true };
    assert_eq!(
        views_after_events([opening_scheduled(), block.clone().into()]).await.seat_state("C1").await,
        SeatState::Blocked
    );
    let views = views_after_events([opening_scheduled(), block.into(), unblock.into()]).await;
    assert_eq!(views.seat_state("C1").await, SeatState::Free);
}

#[tokio::test]
async fn hold_marks_its_seats_held_and_extends_the_visit() {
    let views = views_after_events(events_until_ann_holds()).await;
    assert_eq!(
        (views.seat_state("A1").await, views.seat_state("A3").await),
        (SeatState::Held, SeatState::Free)
    );
    assert_eq!(views.hold_state_and_seats(hold_id(1)).await, (HoldState::Live, seats(&["A1", "A2"])));
    assert_eq!(views.ticket(ANN).await.deadline.unwrap().at, at(140));
}

#[tokio::test]
async fn a_swap_frees_the_old_seats_and_holds_the_new_ones() {
    let swapped = hold_swapped(&["A2", "A3"]);
    let views = views_after_events(events_until_ann_holds().into_iter().chain([swapped])).await;
    let states = (views.seat_state("A1").await, views.seat_state("A2").await, views.seat_state("A3").await);
    assert_eq!(states, (SeatState::Free, SeatState::Held, SeatState::Held));
    assert_eq!(views.hold_state_and_seats(hold_id(1)).await.1, seats(&["A2", "A3"]));
}

#[tokio::test]
async fn extension_moves_the_hold_and_visit_deadlines() {
    let extended = hold_extended(at(145));
    let views = views_after_events(events_until_ann_holds().into_iter().chain([extended])).await;
    let hold = views.bookings.hold(&opening(), PARTITION, hold_id(1)).await.unwrap().value.unwrap();
    assert_eq!(hold.expires_at.at, at(145));
    assert_eq!(views.ticket(ANN).await.deadline.unwrap().at, at(145));
}

#[tokio::test]
async fn released_or_expired_hold_frees_its_seats() {
    let released = ReleasedHold { hold: hold_id(1), showing: evening(), seats: seats(&["A1", "A2"]) };
    let expired = ExpiredHold { ticket: ANN, released: released.clone() };
    let visit = EndedVisit { ticket: ANN, state: TicketState::Left, released: vec![released.clone()] };
    let ends: [(Event, HoldState); 4] = [
        (HoldReleased { at: at(92), ticket: ANN, released: released.clone() }.into(), HoldState::Released),
        (HoldsExpired { at: at(105), holds: vec![expired] }.into(), HoldState::Expired),
        (VisitsEnded { at: at(92), visits: vec![visit] }.into(), HoldState::Released),
        (
            VisitorLeft { at: at(92), ticket: ANN, state: TicketState::Left, released: vec![released] }
                .into(),
            HoldState::Released,
        ),
    ];
    for (end, state) in ends {
        let views = views_after_events(events_until_ann_holds().into_iter().chain([end])).await;
        assert_eq!(views.hold_state_and_seats(hold_id(1)).await.0, state);
        assert_eq!(
            (views.seat_state("A1").await, views.seat_state("A2").await),
            (SeatState::Free, SeatState::Free)
        );
    }
}

#[tokio::test]
async fn a_booking_sells_the_seats_settles_the_payment_and_may_end_the_visit() {
    for (visit_ended, state) in [(true, TicketState::Done), (false, TicketState::Inside)] {
        let booked = booking_confirmed(ANN, hold_id(1), &["A1", "A2"], visit_ended);
        let views = views_after_events(events_until_ann_holds().into_iter().chain([booked])).await;
        assert_eq!(views.seat_state("A1").await, SeatState::Booked);
        assert_eq!(views.hold_state_and_seats(hold_id(1)).await.0, HoldState::Booked);
        assert_eq!(views.booking_state_and_seats(1).await, (BookingState::Booked, seats(&["A1", "A2"])));
        assert_eq!(views.refund_reason("pay-1").await, None);
        assert_eq!(views.ticket(ANN).await.state, state);
    }
}

#[tokio::test]
async fn cancelled_seats_are_freed_and_a_booking_with_no_seats_left_is_cancelled() {
    let cancelled = |freed: &[&str], remaining: &[&str]| -> Event {
        BookingCancelled {
            at: at(110),
            booking: booking_id(1),
            ticket: ANN,
            payment_reference: parse_payment_reference("pay-1"),
            showing: evening(),
            freed: seats(freed),
            remaining: seats(remaining),
            fares: Default::default(),
            unpaid: false,
            blocked: None,
            exchanged_for: None,
        }
        .into()
    };
    let mut events = events_until_ann_holds();
    events.push(booking_confirmed(ANN, hold_id(1), &["A1", "A2"], true));
    events.push(cancelled(&["A1"], &["A2"]));
    let views = views_after_events(events.clone()).await;
    assert_eq!(views.booking_state_and_seats(1).await, (BookingState::Booked, seats(&["A2"])));
    assert_eq!(
        (views.seat_state("A1").await, views.seat_state("A2").await),
        (SeatState::Free, SeatState::Booked)
    );
    events.push(cancelled(&["A2"], &[]));
    assert_eq!(
        views_after_events(events).await.booking_state_and_seats(1).await,
        (BookingState::Cancelled, Vec::new())
    );
}

#[tokio::test]
async fn a_refund_that_is_due_is_shown_with_its_reason() {
    let due = RefundDue {
        at: at(120),
        booking: booking_id(2),
        hold: hold_id(1),
        ticket: ANN,
        payment_reference: parse_payment_reference("pay-2"),
        reason: RefundReason::TooLate,
        fares: Default::default(),
        seats: None,
    };
    let views = views_after_events(events_until_ann_holds().into_iter().chain([due.into()])).await;
    assert_eq!(views.refund_reason("pay-2").await, Some(RefundReason::TooLate));
    let none = views.bookings.booking(&opening(), PARTITION, booking_id(2)).await.unwrap().value;
    assert_eq!(none, None);
}

#[tokio::test]
async fn each_seat_event_increments_the_version_once_and_deltas_are_complete() {
    let mut events = events_until_ann_holds();
    events.push(held(ANN, hold_id(2), &["C1", "C2", "C3"]));
    let views = views_after_events(events).await;
    let since = async |version| {
        let found = views.bookings.changes(&opening(), PARTITION, &evening(), version).await.unwrap();
        found.value.map(|changes| {
            (changes.version, changes.seats.into_iter().map(|seat| seat.seat.to_string()).collect::<Vec<_>>())
        })
    };
    assert_eq!(since(1).await, Some((2, vec!["C1".to_owned(), "C2".to_owned(), "C3".to_owned()])));
    assert_eq!(since(2).await, Some((2, Vec::new())));
    assert_eq!(since(3).await, None, "a future version must have no changes");
    assert_eq!(since(0).await.unwrap().1.len(), 5, "only changed seats must be listed");
}
