//! Tests that nobody exceeds the per-person seat limit, or gets seats that they did not pay for.

use usher_events::event::*;
use usher_events::ids::{Actor, Hash, PaymentId};
use usher_events::policy::{Join, Policy};
use uuid::Uuid;

use super::fixtures::*;
use super::{Command, CommandResult, Refusal, Scenario, at, given};
use crate::Joiner;

const KIM_SUBJECT: Hash = Hash([0x6b; 32]);
const ROW_A_SEATS: [&str; 4] = ["A1", "A2", "A3", "A4"];

fn payment_id(id: u8) -> PaymentId {
    PaymentId(Uuid::from_u128(0x5000 + u128::from(id)))
}

fn start_payment(hold: u8, payment: u8) -> Command {
    Command::StartPayment { hold: hold_id(hold), payment: payment_id(payment), pay_by: None }
}

fn end_payment(hold: u8, payment: u8) -> Command {
    Command::EndPayment { hold: hold_id(hold), payment: payment_id(payment) }
}

/// Ann's hold of four seats expired at second 302, and she holds two other seats until second 603.
fn ann_with_expired_and_live_hold() -> Scenario {
    let events = [
        held_event(at(2), 1, ANN, &ROW_A_SEATS),
        hold_expired_event(at(302), 1, ANN, &ROW_A_SEATS),
        held_event(at(303), 2, ANN, &["B1", "B2"]),
    ];
    events.into_iter().fold(given(ann_inside()), Scenario::and)
}

fn late_booking(hold: u8, names: &[&str]) -> BookingConfirmed {
    BookingConfirmed { late: true, visit_ended: false, ..booked_event(at(303), hold, ANN, names) }
}

#[test]
fn a_payment_is_refunded_if_a_late_booking_used_up_the_seat_limit() {
    let mut ann = ann_with_expired_and_live_hold();
    ann.when(confirm(1, 1, "p-1")).then(late_booking(1, &ROW_A_SEATS));
    ann.apply_event(late_booking(1, &ROW_A_SEATS).into());
    ann.when(confirm(2, 2, "p-1")).then(refund_due_for_seats(
        at(303),
        2,
        ANN,
        RefundReason::TooManySeats,
        &["B1", "B2"],
    ));
    // Starting the payment is refused, which avoids a refund.
    let refusal = Refusal::TooManySeats { max_seats: 4, held: 0, booked: 4 };
    ann.when_by(Actor::Visitor(ANN), start_payment(2, 1)).then_refused(refusal);
}

#[test]
fn other_holds_do_not_count_towards_the_seat_limit_at_payment() {
    let mut ann = ann_with_expired_and_live_hold();
    ann.execute(confirm(2, 2, "p-1"));
    ann.when(confirm(1, 1, "p-1")).then(refund_due_event(at(303), 1, ANN, RefundReason::TooManySeats));
}

#[test]
fn cancelling_a_booking_restores_the_seat_allowance() {
    let mut ann = ann_with_expired_and_live_hold();
    ann.execute(confirm(1, 1, "p-1"));
    ann.execute(cancel(1));
    let reference = Some(nth_reference(1));
    ann.when(confirm(2, 2, "p-1"))
        .then(BookingConfirmed { reference, ..booked_event(at(303), 2, ANN, &["B1", "B2"]) });
}

#[test]
fn lowering_the_seat_limit_does_not_affect_an_existing_hold() {
    let mut ann = given(ann_inside()).and(held_event(at(2), 1, ANN, &["A1", "A2"]));
    ann.execute(change_policy(serde_json::json!({"max_seats": 1})));
    ann.when(start_payment(1, 1)).then_accepted();
    ann.when(confirm(1, 1, "p-1")).then(booked_event(at(2), 1, ANN, &["A1", "A2"]));
}

#[test]
fn the_box_office_has_no_seat_limit() {
    let house =
        given(open_events()).and(held_event(at(2), 1, usher_events::ids::Ticket::HOUSE, &ROW_A_SEATS));
    let mut house = house.and(held_event(at(2), 2, usher_events::ids::Ticket::HOUSE, &["B1"]));
    house.execute(confirm(1, 1, "p-1"));
    assert!(matches!(house.when(confirm(2, 2, "p-1")).then_accepted(), Event::BookingConfirmed(_)));
}

/// Kim joined with a claim and Ann's ticket, let a hold of four seats expire and left. Kim is inside again
/// with Ben's ticket.
fn scenario_where_kim_rejoined() -> Scenario {
    let joined = |ticket, number| {
        VisitorJoined { at: at(0), ticket, number: Some(number), subject: Some(KIM_SUBJECT), source: None }
            .into()
    };
    let mut events = open_events_with_policy(Policy { join: Join::Claim, ..policy() });
    events.extend([joined(ANN, 1), admitted_event(at(1), &[(ANN, 1)]), entered_event(ANN, at(1))]);
    events
        .extend([held_event(at(2), 1, ANN, &ROW_A_SEATS), hold_expired_event(at(302), 1, ANN, &ROW_A_SEATS)]);
    events.extend([visit_ended_event(at(303), ANN, TicketState::Left), joined(BEN, 2)]);
    events.extend([admitted_event(at(303), &[(BEN, 2)]), entered_event(BEN, at(303))]);
    given(events)
}

#[test]
fn all_tickets_of_one_person_share_one_seat_limit() {
    let mut kim = scenario_where_kim_rejoined();
    kim.execute(confirm(1, 1, "p-1"));
    let refusal = Refusal::TooManySeats { max_seats: 4, held: 0, booked: 4 };
    kim.when(hold(2, BEN, &["B1"])).then_refused(refusal);

    let mut kim = scenario_where_kim_rejoined().and(held_event(at(303), 2, BEN, &["B1"]));
    kim.execute(confirm(1, 1, "p-1"));
    kim.when(confirm(2, 2, "p-1")).then(refund_due_for_seats(
        at(303),
        2,
        BEN,
        RefundReason::TooManySeats,
        &["B1"],
    ));
}

#[test]
fn a_person_who_left_and_then_booked_late_cannot_rejoin() {
    let mut kim = scenario_where_kim_rejoined().and(visit_ended_event(at(303), BEN, TicketState::Left));
    kim.when(Command::Join { ticket: CAT, joiner: Joiner::person(KIM_SUBJECT) }).then_accepted();
    kim.execute(confirm(1, 1, "p-1"));
    let refusal = Refusal::AlreadyServed { state: TicketState::Done };
    kim.when(Command::Join { ticket: CAT, joiner: Joiner::person(KIM_SUBJECT) }).then_refused(refusal);
}

#[test]
fn a_hold_cannot_be_swapped_during_a_payment() {
    let mut ann = given(ann_inside()).and(held_event(at(2), 1, ANN, &["A1", "A2"]));
    let started =
        PaymentStarted { at: at(2), hold: hold_id(1), ticket: ANN, payment: payment_id(1), pay_by: None };
    ann.when_by(Actor::Visitor(ANN), start_payment(1, 1)).then(started.clone());
    ann.when_by(Actor::Visitor(BEN), start_payment(1, 1)).then_refused(Refusal::UnknownHold);
    ann.execute(start_payment(1, 1));
    ann.execute(start_payment(1, 2));
    assert!(matches!(ann.command_result(&start_payment(1, 1)), CommandResult::Hold { paying: true, .. }));
    let refusal = Refusal::PaymentUnderWay { hold: hold_id(1) };
    ann.when(swap(1, ANN, &["B1"])).then_refused(refusal.clone());
    // One of the two payments failed, but the other may still succeed.
    ann.execute(end_payment(1, 1));
    ann.when(end_payment(1, 1)).then_repeated();
    ann.when(start_payment(1, 1)).then_repeated();
    ann.when(swap(1, ANN, &["B1"])).then_refused(refusal);
    ann.execute(end_payment(1, 2));
    ann.when(swap(1, ANN, &["B1"])).then(swapped_event(at(2), 1, ANN, &["A1", "A2"], &["B1"]));
}

#[test]
fn a_payment_in_progress_ends_when_its_hold_expires() {
    let mut ann = given(ann_inside()).and(held_event(at(2), 1, ANN, &["A1"]));
    ann.execute(start_payment(1, 1));
    let over = ann.and(hold_expired_event(at(302), 1, ANN, &["A1"]));
    assert!(matches!(over.command_result(&start_payment(1, 1)), CommandResult::Hold { paying: false, .. }));
    over.when(end_payment(1, 1)).then_repeated();
    let expired_at = Some(at(302));
    over.when(start_payment(1, 2)).then_refused(Refusal::HoldOver { hold: hold_id(1), expired_at });
}

#[test]
fn a_payment_must_list_its_seats_if_the_policy_requires_it() {
    let strict = Policy { booking_names_seats: true, ..policy() };
    let ann = given(ann_inside_with(strict)).and(held_event(at(2), 1, ANN, &["A1"]));
    ann.when(confirm(1, 1, "p-1")).then_invalid("seats");
    ann.when(confirm_with_seats(1, 1, "p-1", &["A1"])).then(booked_event(at(2), 1, ANN, &["A1"]));
}
