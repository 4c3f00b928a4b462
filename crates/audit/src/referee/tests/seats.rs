//! Who had which seat, who paid, and whose time was over.

use usher_events::ids::{BookingId, HoldId, PaymentReference, SeatId, ShowingId};
use usher_events::states::HoldState;
use uuid::Uuid;

use super::*;
use crate::referee::Time;

// --- seats ----------------------------------------------------------------------

fn hold_id(id: u128) -> HoldId {
    HoldId(Uuid::from_u128(id))
}

fn evening() -> ShowingId {
    ShowingId::new("evening").unwrap()
}

fn seats(names: &[&str]) -> Vec<SeatId> {
    names.iter().map(|name| SeatId::new(name).unwrap()).collect()
}

/// Ann and Ben are inside: four events.
fn inside() -> Vec<Event> {
    vec![joined(ANN, 1), joined(BEN, 2), admitted(&[(ANN, 1), (BEN, 2)]), entered(ANN), entered(BEN)]
}

/// What breaks when they do this: `offset` counts from there.
fn broken_inside(events: impl IntoIterator<Item = Event>) -> Vec<(u64, Broken)> {
    let first = inside().len() as u64;
    broken(after(inside(), events)).into_iter().map(|(offset, broken)| (offset - first, broken)).collect()
}

pub(super) fn held_by(ticket: Ticket, id: u128, names: &[&str]) -> Event {
    let (showing, seats) = (evening(), seats(names));
    SeatsHeld {
        at: AT,
        hold: hold_id(id),
        ticket,
        showing,
        seats,
        expires_at: AT,
        leave_by: AT,
        fares: Default::default(),
    }
    .into()
}

fn held(id: u128, names: &[&str]) -> Event {
    held_by(ANN, id, names)
}

fn gives_back(id: u128, names: &[&str]) -> ReleasedHold {
    ReleasedHold { hold: hold_id(id), showing: evening(), seats: seats(names) }
}

fn released(id: u128, names: &[&str]) -> Event {
    HoldReleased { at: AT, ticket: ANN, released: gives_back(id, names) }.into()
}

fn expired(id: u128, names: &[&str]) -> Event {
    HoldsExpired { at: AT, holds: vec![ExpiredHold { ticket: ANN, released: gives_back(id, names) }] }.into()
}

fn payment(name: &str) -> PaymentReference {
    PaymentReference::new(name).unwrap()
}

fn booked_by(ticket: Ticket, id: u128, names: &[&str]) -> BookingConfirmed {
    BookingConfirmed {
        at: AT,
        booking: BookingId(Uuid::from_u128(id)),
        hold: hold_id(id),
        ticket,
        showing: evening(),
        seats: seats(names),
        payment_reference: payment("p"),
        late: false,
        visit_ended: false,
        reference: None,
        fares: Default::default(),
    }
}

fn booked(id: u128, names: &[&str]) -> Event {
    booked_by(ANN, id, names).into()
}

fn cancelled(id: u128, names: &[&str]) -> Event {
    BookingCancelled {
        at: AT,
        booking: BookingId(Uuid::from_u128(id)),
        ticket: ANN,
        payment_reference: payment("p"),
        showing: evening(),
        freed: seats(names),
        remaining: vec![],
        fares: Default::default(),
        unpaid: false,
        blocked: None,
    }
    .into()
}

fn seat_twice(hold: u128, other: u128) -> Broken {
    let seat = seats(&["G7"]).remove(0);
    Broken::SeatTwice { showing: evening(), seat, hold: hold_id(hold), other: hold_id(other) }
}

#[test]
fn a_seat_in_two_live_holds_is_a_violation() {
    assert_eq!(broken_inside([held(1, &["G7"]), held(2, &["G7", "G8"])]), [(2, seat_twice(2, 1))]);
    assert_eq!(broken_inside([held(1, &["G7"]), released(1, &["G7"]), held(2, &["G7"])]), []);
}

#[test]
fn a_booked_seat_is_nobody_elses_until_the_booking_is_cancelled() {
    let bought = [held(1, &["G7"]), booked(1, &["G7"])];
    assert_eq!(broken_inside(after(bought.to_vec(), [held(2, &["G7"])])), [(3, seat_twice(2, 1))]);
    let cancelled = after(bought.to_vec(), [cancelled(1, &["G7"]), held(2, &["G7"])]);
    assert_eq!(broken_inside(cancelled), []);
}

#[test]
fn a_hold_gives_back_only_what_it_has() {
    let seat = seats(&["G8"]).remove(0);
    let not_theirs = Broken::NotTheirs { showing: evening(), seat, hold: hold_id(1) };
    assert_eq!(broken_inside([held(1, &["G7"]), released(1, &["G8"])]), [(2, not_theirs)]);
}

#[test]
fn a_seat_that_is_not_for_sale_is_given_to_nobody() {
    let seat = seats(&["G9"]).remove(0);
    let not_for_sale = Broken::NotForSale { showing: evening(), seat, hold: hold_id(1) };
    assert_eq!(broken_inside([held(1, &["G9"])]), [(1, not_for_sale)]);
}

#[test]
fn seats_are_chosen_inside_and_by_the_house() {
    let outside = Broken::HeldOutside { ticket: CAT, state: None };
    assert_eq!(broken([held_by(CAT, 1, &["G7"])]), [(1, outside)]);
    assert_eq!(broken([held_by(Ticket::HOUSE, 1, &["G7"])]), []);
}

// --- payments -------------------------------------------------------------------

fn refund(id: u128, name: &str, reason: RefundReason) -> Event {
    let (booking, hold, payment_reference) = (BookingId(Uuid::from_u128(9)), hold_id(id), payment(name));
    RefundDue {
        at: AT,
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
    let history = [held(1, &["G7"]), expired(1, &["G7"]), held(2, &["G7"]), booked(1, &["G7"])];
    let state = Some(HoldState::Expired);
    let not_bookable = Broken::NotBookable { hold: hold_id(1), payment: payment("p"), state };
    assert_eq!(broken_inside(history), [(4, not_bookable), (4, seat_twice(1, 2))]);
}

#[test]
fn a_late_payment_books_if_the_seats_are_still_free() {
    let late = BookingConfirmed { late: true, ..booked_by(ANN, 1, &["G7"]) };
    assert_eq!(broken_inside([held(1, &["G7"]), expired(1, &["G7"]), late.into()]), []);
}

#[test]
fn a_payment_is_settled_once_and_goes_back_only_for_a_true_reason() {
    let bought = [held(1, &["G7"]), booked(1, &["G7"])];
    let again = after(bought.to_vec(), [refund(1, "q", RefundReason::AlreadyBooked)]);
    assert_eq!(broken_inside(again), []);
    let twice = after(bought.to_vec(), [refund(1, "p", RefundReason::AlreadyBooked)]);
    assert_eq!(broken_inside(twice), [(3, Broken::SettledTwice { hold: hold_id(1), payment: payment("p") })]);
    let reason = RefundReason::SeatsTaken;
    let untrue = [held(1, &["G7"]), expired(1, &["G7"]), refund(1, "p", reason)];
    let refused = Broken::RefusedPayment { hold: hold_id(1), payment: payment("p"), reason };
    assert_eq!(broken_inside(untrue), [(3, refused)]);
}

// --- time -----------------------------------------------------------------------

fn later(mut event: Event, seconds: u32) -> Event {
    let at = AT.plus_s(seconds);
    match &mut event {
        Event::HoldsExpired(event) => event.at = at,
        Event::AdmissionsExpired(event) => event.at = at,
        Event::VisitsEnded(event) => event.at = at,
        _ => unreachable!("these end somebody's time"),
    }
    event
}

#[test]
fn nobodys_time_ends_before_they_were_told() {
    let hold = |seconds| {
        let until = AT.plus_s(60);
        let showing = evening();
        let seats = seats(&["G7"]);
        let held = SeatsHeld {
            at: AT,
            hold: hold_id(1),
            ticket: ANN,
            showing,
            seats,
            expires_at: until,
            leave_by: until,
            fares: Default::default(),
        };
        broken_inside([held.into(), later(expired(1, &["G7"]), seconds)])
    };
    assert_eq!(hold(60), []);
    assert_eq!(hold(59), [(2, Broken::TooEarly { ticket: ANN, time: Time::Hold, until: AT.plus_s(60) })]);
}

#[test]
fn a_takeover_gives_everybody_half_a_minute() {
    let ended = |ticket| EndedVisit { ticket, state: TicketState::Spent, released: vec![] };
    let ended: Event = VisitsEnded { at: AT, visits: vec![ended(ANN)] }.into();
    for (seconds, early) in [(29, 1), (30, 0)] {
        let mut referee = seen(inside());
        referee.taken_over(0, AT);
        referee.taken_over(1, AT.plus_s(60));
        see(&mut referee, 9, "concert", &later(ended.clone(), seconds));
        assert_eq!(
            referee.broken_of(Rule::Deadlines),
            early,
            "after {seconds} s: {:?}",
            referee.violations()
        );
    }
}

// --- shares ---------------------------------------------------------------------

fn at_most(max_seats: u32) -> Event {
    let policy = Policy { max_seats, ..Policy::default() };
    PolicyChanged { at: AT, policy, changed: vec![] }.into()
}

#[test]
fn all_that_a_person_booked_counts_together_whatever_the_ticket() {
    let more = |ticket, booked| Broken::MoreThanTheirShare { ticket, booked, max_seats: 2 };
    let two_each = |subjects: [u8; 2]| {
        let join = |(ticket, number, subject)| {
            VisitorJoined {
                at: AT,
                ticket,
                number: Some(number),
                subject: Some(Hash([subject; 32])),
                source: None,
            }
            .into()
        };
        let joined = [(ANN, 1, subjects[0]), (BEN, 2, subjects[1])].map(join);
        let history = inside().into_iter().skip(2).chain([
            held_by(ANN, 1, &["G1", "G2"]),
            held_by(BEN, 2, &["G3"]),
            booked_by(ANN, 1, &["G1", "G2"]).into(),
            booked_by(BEN, 2, &["G3"]).into(),
        ]);
        broken([at_most(2)].into_iter().chain(joined).chain(history))
    };
    let again = Broken::JoinedAgain { ticket: BEN, earlier: ANN, state: Some(TicketState::Waiting) };
    assert_eq!(two_each([1, 1]), [(3, again), (10, more(BEN, 3))]);
    assert_eq!(two_each([1, 2]), []);
}

#[test]
fn a_stricter_limit_is_not_for_seats_that_were_held_before_it() {
    let seats = ["G1", "G2"];
    assert_eq!(broken_inside([at_most(2), held(1, &seats), at_most(1), booked(1, &seats)]), []);
    let more = Broken::MoreThanTheirShare { ticket: ANN, booked: 2, max_seats: 1 };
    assert_eq!(broken_inside([at_most(1), held(1, &seats), booked(1, &seats)]), [(3, more)]);
}
