//! Tests of the rules for seats, payments, deadlines and the seat limit per person.

use usher_events::ids::{BookingId, HoldId, PaymentReference, SeatId, ShowingId};
use usher_events::states::HoldState;
use uuid::Uuid;

use super::*;
use crate::rule_checker::DeadlineKind;

// Tests of seat ownership.

fn hold_id(id: u128) -> HoldId {
    HoldId(Uuid::from_u128(id))
}

fn evening_showing() -> ShowingId {
    ShowingId::new("evening").unwrap()
}

fn seats(names: &[&str]) -> Vec<SeatId> {
    names.iter().map(|name| SeatId::new(name).unwrap()).collect()
}

/// The events that bring Ann and Ben into the seat window.
fn two_visitors_inside() -> Vec<Event> {
    vec![
        joined_event(ANN, 1),
        joined_event(BEN, 2),
        admitted_event(&[(ANN, 1), (BEN, 2)]),
        entered_event(ANN),
        entered_event(BEN),
    ]
}

/// Checks `events` after the visitors Ann and Ben have entered, and returns the violations, with offsets
/// counted from there.
fn violations_after_entry(events: impl IntoIterator<Item = Event>) -> Vec<(u64, ViolationKind)> {
    let first = two_visitors_inside().len() as u64;
    violations_in(followed_by(two_visitors_inside(), events))
        .into_iter()
        .map(|(offset, broken)| (offset - first, broken))
        .collect()
}

pub(super) fn held_by(ticket: Ticket, id: u128, names: &[&str]) -> Event {
    let (showing, seats) = (evening_showing(), seats(names));
    SeatsHeld {
        at: NOW,
        hold: hold_id(id),
        ticket,
        showing,
        seats,
        expires_at: NOW,
        leave_by: NOW,
        fares: Default::default(),
    }
    .into()
}

fn held_event(id: u128, names: &[&str]) -> Event {
    held_by(ANN, id, names)
}

fn released_hold(id: u128, names: &[&str]) -> ReleasedHold {
    ReleasedHold { hold: hold_id(id), showing: evening_showing(), seats: seats(names) }
}

fn released_event(id: u128, names: &[&str]) -> Event {
    HoldReleased { at: NOW, ticket: ANN, released: released_hold(id, names) }.into()
}

fn expired_event(id: u128, names: &[&str]) -> Event {
    HoldsExpired { at: NOW, holds: vec![ExpiredHold { ticket: ANN, released: released_hold(id, names) }] }
        .into()
}

fn payment_reference_named(name: &str) -> PaymentReference {
    PaymentReference::new(name).unwrap()
}

fn booked_by(ticket: Ticket, id: u128, names: &[&str]) -> BookingConfirmed {
    BookingConfirmed {
        at: NOW,
        booking: BookingId(Uuid::from_u128(id)),
        hold: hold_id(id),
        ticket,
        showing: evening_showing(),
        seats: seats(names),
        payment_reference: payment_reference_named("p"),
        late: false,
        visit_ended: false,
        reference: None,
        fares: Default::default(),
        exchanged_from: None,
    }
}

fn booked_event(id: u128, names: &[&str]) -> Event {
    booked_by(ANN, id, names).into()
}

fn cancelled_event(id: u128, names: &[&str]) -> Event {
    BookingCancelled {
        at: NOW,
        booking: BookingId(Uuid::from_u128(id)),
        ticket: ANN,
        payment_reference: payment_reference_named("p"),
        showing: evening_showing(),
        freed: seats(names),
        remaining: vec![],
        fares: Default::default(),
        unpaid: false,
        blocked: None,
        exchanged_for: None,
    }
    .into()
}

fn seat_held_twice_violation(hold: u128, other: u128) -> ViolationKind {
    let seat = seats(&["G7"]).remove(0);
    ViolationKind::SeatTwice { showing: evening_showing(), seat, hold: hold_id(hold), other: hold_id(other) }
}

#[test]
fn a_seat_in_two_live_holds_is_a_violation() {
    assert_eq!(
        violations_after_entry([held_event(1, &["G7"]), held_event(2, &["G7", "G8"])]),
        [(2, seat_held_twice_violation(2, 1))]
    );
    assert_eq!(
        violations_after_entry([held_event(1, &["G7"]), released_event(1, &["G7"]), held_event(2, &["G7"])]),
        []
    );
}

#[test]
fn holding_a_booked_seat_is_a_violation_until_the_booking_is_cancelled() {
    let bought = [held_event(1, &["G7"]), booked_event(1, &["G7"])];
    assert_eq!(
        violations_after_entry(followed_by(bought.to_vec(), [held_event(2, &["G7"])])),
        [(3, seat_held_twice_violation(2, 1))]
    );
    let cancelled = followed_by(bought.to_vec(), [cancelled_event(1, &["G7"]), held_event(2, &["G7"])]);
    assert_eq!(violations_after_entry(cancelled), []);
}

#[test]
fn releasing_a_seat_that_the_hold_lacks_is_a_violation() {
    let seat = seats(&["G8"]).remove(0);
    let not_theirs = ViolationKind::NotTheirs { showing: evening_showing(), seat, hold: hold_id(1) };
    assert_eq!(
        violations_after_entry([held_event(1, &["G7"]), released_event(1, &["G8"])]),
        [(2, not_theirs)]
    );
}

#[test]
fn holding_a_blocked_seat_is_a_violation() {
    let seat = seats(&["G9"]).remove(0);
    let not_for_sale = ViolationKind::NotForSale { showing: evening_showing(), seat, hold: hold_id(1) };
    assert_eq!(violations_after_entry([held_event(1, &["G9"])]), [(1, not_for_sale)]);
}

#[test]
fn only_visitors_inside_and_the_box_office_may_hold_seats() {
    let outside = ViolationKind::HeldOutside { ticket: CAT, state: None };
    assert_eq!(violations_in([held_by(CAT, 1, &["G7"])]), [(1, outside)]);
    assert_eq!(violations_in([held_by(Ticket::HOUSE, 1, &["G7"])]), []);
}

// Tests of payments and refunds.

fn refund_due_event(id: u128, name: &str, reason: RefundReason) -> Event {
    let (booking, hold, payment_reference) =
        (BookingId(Uuid::from_u128(9)), hold_id(id), payment_reference_named(name));
    RefundDue {
        at: NOW,
        booking,
        hold,
        ticket: ANN,
        payment_reference,
        reason,
        fares: Default::default(),
        seats: None,
    }
    .into()
}

#[test]
fn a_payment_must_not_book_a_seat_that_another_hold_has() {
    let history =
        [held_event(1, &["G7"]), expired_event(1, &["G7"]), held_event(2, &["G7"]), booked_event(1, &["G7"])];
    let state = Some(HoldState::Expired);
    let not_bookable =
        ViolationKind::NotBookable { hold: hold_id(1), payment: payment_reference_named("p"), state };
    assert_eq!(violations_after_entry(history), [(4, not_bookable), (4, seat_held_twice_violation(1, 2))]);
}

#[test]
fn a_late_payment_books_if_the_seats_are_still_free() {
    let late = BookingConfirmed { late: true, ..booked_by(ANN, 1, &["G7"]) };
    assert_eq!(violations_after_entry([held_event(1, &["G7"]), expired_event(1, &["G7"]), late.into()]), []);
}

#[test]
fn settling_a_payment_twice_or_refunding_for_a_false_reason_is_a_violation() {
    let bought = [held_event(1, &["G7"]), booked_event(1, &["G7"])];
    let again = followed_by(bought.to_vec(), [refund_due_event(1, "q", RefundReason::AlreadyBooked)]);
    assert_eq!(violations_after_entry(again), []);
    let twice = followed_by(bought.to_vec(), [refund_due_event(1, "p", RefundReason::AlreadyBooked)]);
    assert_eq!(
        violations_after_entry(twice),
        [(3, ViolationKind::SettledTwice { hold: hold_id(1), payment: payment_reference_named("p") })]
    );
    let reason = RefundReason::SeatsTaken;
    let untrue = [held_event(1, &["G7"]), expired_event(1, &["G7"]), refund_due_event(1, "p", reason)];
    let refused =
        ViolationKind::RefusedPayment { hold: hold_id(1), payment: payment_reference_named("p"), reason };
    assert_eq!(violations_after_entry(untrue), [(3, refused)]);
}

// Tests of deadlines.

fn delayed_by(mut event: Event, seconds: u32) -> Event {
    let at = NOW.plus_s(seconds);
    match &mut event {
        Event::HoldsExpired(event) => event.at = at,
        Event::AdmissionsExpired(event) => event.at = at,
        Event::VisitsEnded(event) => event.at = at,
        _ => unreachable!("only expiry events can be delayed"),
    }
    event
}

#[test]
fn expiring_a_hold_before_its_deadline_is_a_violation() {
    let hold = |seconds| {
        let until = NOW.plus_s(60);
        let showing = evening_showing();
        let seats = seats(&["G7"]);
        let held = SeatsHeld {
            at: NOW,
            hold: hold_id(1),
            ticket: ANN,
            showing,
            seats,
            expires_at: until,
            leave_by: until,
            fares: Default::default(),
        };
        violations_after_entry([held.into(), delayed_by(expired_event(1, &["G7"]), seconds)])
    };
    assert_eq!(hold(60), []);
    assert_eq!(
        hold(59),
        [(2, ViolationKind::TooEarly { ticket: ANN, time: DeadlineKind::Hold, until: NOW.plus_s(60) })]
    );
}

#[test]
fn a_writer_takeover_extends_deadlines_by_thirty_seconds() {
    let ended = |ticket| EndedVisit { ticket, state: TicketState::Spent, released: vec![] };
    let ended: Event = VisitsEnded { at: NOW, visits: vec![ended(ANN)] }.into();
    for (seconds, early) in [(29, 1), (30, 0)] {
        let mut checker = checker_after(two_visitors_inside());
        checker.record_takeover(0, NOW);
        checker.record_takeover(1, NOW.plus_s(60));
        check_event(&mut checker, 9, "concert", &delayed_by(ended.clone(), seconds));
        assert_eq!(
            checker.violations_of_rule(Rule::Deadlines),
            early,
            "after {seconds} s: {:?}",
            checker.violations()
        );
    }
}

// Tests of the seat limit per person.

fn max_seats_changed_event(max_seats: u32) -> Event {
    let policy = Policy { max_seats, ..Policy::default() };
    PolicyChanged { at: NOW, policy, changed: vec![] }.into()
}

#[test]
fn max_seats_counts_bookings_across_all_tickets_of_a_person() {
    let more = |ticket, booked| ViolationKind::MoreThanTheirShare { ticket, booked, max_seats: 2 };
    let two_each = |subjects: [u8; 2]| {
        let join = |(ticket, number, subject)| {
            VisitorJoined {
                at: NOW,
                ticket,
                number: Some(number),
                subject: Some(Hash([subject; 32])),
                source: None,
            }
            .into()
        };
        let joined = [(ANN, 1, subjects[0]), (BEN, 2, subjects[1])].map(join);
        let history = two_visitors_inside().into_iter().skip(2).chain([
            held_by(ANN, 1, &["G1", "G2"]),
            held_by(BEN, 2, &["G3"]),
            booked_by(ANN, 1, &["G1", "G2"]).into(),
            booked_by(BEN, 2, &["G3"]).into(),
        ]);
        violations_in([max_seats_changed_event(2)].into_iter().chain(joined).chain(history))
    };
    let again = ViolationKind::JoinedAgain { ticket: BEN, earlier: ANN, state: Some(TicketState::Waiting) };
    assert_eq!(two_each([1, 1]), [(3, again), (10, more(BEN, 3))]);
    assert_eq!(two_each([1, 2]), []);
}

#[test]
fn a_lowered_max_seats_does_not_apply_to_seats_already_held() {
    let seats = ["G1", "G2"];
    assert_eq!(
        violations_after_entry([
            max_seats_changed_event(2),
            held_event(1, &seats),
            max_seats_changed_event(1),
            booked_event(1, &seats)
        ]),
        []
    );
    let more = ViolationKind::MoreThanTheirShare { ticket: ANN, booked: 2, max_seats: 1 };
    assert_eq!(
        violations_after_entry([max_seats_changed_event(1), held_event(1, &seats), booked_event(1, &seats)]),
        [(3, more)]
    );
}
