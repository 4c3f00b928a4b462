//! Tests of paying at the venue.

use serde_json::json;
use usher_events::event::Event;
use usher_events::ids::{Actor, CheckInId};
use usher_events::plan::Money;
use usher_events::policy::{Payment, Policy};
use uuid::Uuid;

use super::fixtures::*;
use super::staff::move_booking_command;
use super::{Command, CommandResult, Refusal, Scenario, at, given};
use crate::{Arrival, ShowingPatch};

fn won(amount: u64) -> Money {
    Money { amount, currency: "KRW".to_owned() }
}

/// A sale in which every seat costs `price`, and Ann holds A1 and A2.
fn held_at(price: u64) -> Scenario {
    let mut sale = given(ann_inside_with(Policy { payment: Payment::None, ..policy() }));
    let change = sale.prepare_hall_change("priced", |plan| {
        plan.details.seat_prices =
            plan.seating.seats().map(|seat| (seat.seat_guid.clone(), won(price))).collect();
    });
    sale.execute_with_fresh_id(change);
    sale.execute(hold(1, ANN, &["A1", "A2"]));
    sale
}

fn booked_by_ann_at(price: u64) -> Scenario {
    let mut sale = held_at(price);
    sale.execute_as(Actor::Visitor(ANN), confirm(1, 1, "none"));
    sale
}

fn pay(amount: u64) -> Command {
    Command::RecordPayment { booking: booking_id(1), amount: won(amount) }
}

fn check_in(refuses_unpaid: bool, offline_s: Option<i64>) -> Command {
    let (reference, door, entered_at) = (nth_reference(0), "North".to_owned(), offline_s.map(at));
    let arrival = Arrival {
        reference,
        showing: Some(showing_id(EVENING_SHOWING)),
        door,
        seats: Vec::new(),
        entered_at,
        refuses_unpaid,
    };
    Command::CheckIn { check_in: CheckInId(Uuid::from_u128(0x5000)), arrival }
}

fn amount_due(sale: &Scenario) -> Option<Money> {
    match sale.command_result(&cancel(1)) {
        CommandResult::Booking { due, .. } => due,
        other => panic!("{other:?}"),
    }
}

#[track_caller]
fn assert_payment_due(sale: &Scenario, command: Command, amount: u64) {
    match sale.when_with_id(77, command).decision {
        Err(Refusal::PaymentDue { due, .. }) => assert_eq!(due, won(amount)),
        other => panic!("{other:?}"),
    }
}

fn is_refunded(cancellation: &Event) -> bool {
    cancellation.refund().is_some()
}

#[test]
fn payment_is_due_for_a_visitor_confirmed_booking_until_staff_record_it() {
    let mut sale = booked_by_ann_at(9_000);
    assert_eq!(amount_due(&sale), Some(won(18_000)));
    assert!(matches!(sale.execute(pay(18_000)), Event::BookingPaid(paid) if paid.amount == won(18_000)));
    assert_eq!(amount_due(&sale), None);
}

#[test]
fn a_retry_of_a_payment_changes_nothing_and_a_second_payment_is_refused() {
    let mut sale = booked_by_ann_at(9_000);
    sale.execute(pay(18_000));
    sale.when(pay(18_000)).then_repeated();
    sale.when_with_id(2, pay(18_000)).then_refused(Refusal::NothingDue);
}

#[test]
fn nothing_is_due_for_free_seats_or_a_booking_that_the_shop_confirmed() {
    let mut from_shop = held_at(9_000);
    from_shop.execute(confirm(1, 1, "p-1"));
    for (sale, amount) in [(booked_by_ann_at(0), 0), (from_shop, 18_000)] {
        assert_eq!(amount_due(&sale), None);
        sale.when(pay(amount)).then_refused(Refusal::NothingDue);
        sale.when(check_in(true, None)).then_accepted();
    }
}

#[test]
fn a_payment_of_another_amount_or_currency_is_refused_with_the_amount_due() {
    let sale = booked_by_ann_at(9_000);
    let euros = Money { amount: 18_000, currency: "EUR".to_owned() };
    for command in [pay(9_000), pay(20_000), Command::RecordPayment { booking: booking_id(1), amount: euros }]
    {
        assert_payment_due(&sale, command, 18_000);
    }
}

#[test]
fn a_move_or_a_new_price_keeps_the_amount_due_and_a_cancelled_seat_lowers_it() {
    let mut sale = booked_by_ann_at(9_000);
    sale.execute_with_fresh_id(move_booking_command(&["A3", "A2"], None));
    let prices = serde_json::from_value(json!({"seat_prices": {"A3": won(50_000)}})).unwrap();
    let patch = ShowingPatch { prices: Some(prices), ..ShowingPatch::default() };
    sale.execute_with_fresh_id(Command::ChangeShowing {
        showing: showing_id(EVENING_SHOWING),
        patch,
        only_if_unsold: false,
    });
    assert_eq!(amount_due(&sale), Some(won(18_000)));
    sale.execute(cancel_seat(1, "A2"));
    assert_payment_due(&sale, pay(18_000), 9_000);
}

#[test]
fn a_cancellation_refunds_only_a_payment_that_was_recorded() {
    let mut sale = booked_by_ann_at(9_000);
    assert!(!is_refunded(&sale.execute(cancel_seat(1, "A1"))));
    sale.execute(pay(9_000));
    assert!(is_refunded(&sale.execute(cancel(1))));
}

#[test]
fn a_cancelled_booking_cannot_be_paid_for() {
    let mut sale = booked_by_ann_at(9_000);
    sale.execute(cancel(1));
    assert_eq!(amount_due(&sale), None);
    sale.when(pay(18_000)).then_refused(Refusal::BookingCancelled);
}

#[test]
fn a_check_in_with_refuses_unpaid_is_refused_until_the_booking_is_paid() {
    let mut sale = booked_by_ann_at(9_000);
    assert_payment_due(&sale, check_in(true, None), 18_000);
    sale.execute(pay(18_000));
    sale.when(check_in(true, None)).then_accepted();
}

#[test]
fn a_booking_that_was_checked_in_unpaid_can_still_be_paid() {
    for admission in [check_in(false, None), check_in(true, Some(1))] {
        let mut sale = booked_by_ann_at(9_000);
        sale.execute(admission.clone());
        let CommandResult::Guests { due, .. } = sale.command_result(&admission) else { panic!() };
        assert_eq!(due, Some(won(18_000)));
        sale.when(pay(18_000)).then_accepted();
    }
}
