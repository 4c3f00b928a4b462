//! Tests of slow payments, such as bank transfers, whose deadline is after the end of the visit.

use serde_json::json;
use usher_events::event::{Event, RefundReason, TicketState};
use usher_events::ids::{Actor, PaymentId};
use usher_events::states::HoldState;
use uuid::Uuid;

use super::fixtures::*;
use super::{Command, CommandResult, Refusal, Scenario, at, given};
use crate::ShowingPatch;

const DAY_S: i64 = 86_400;

fn shop_actor() -> Actor {
    Actor::Merchant("shop".into())
}

fn slow_payment_id(payment: u128) -> PaymentId {
    PaymentId(Uuid::from_u128(0x6000 + payment))
}

fn start_slow_payment_command(payment: u128, seconds: i64) -> Command {
    Command::StartPayment { hold: hold_id(1), payment: slow_payment_id(payment), pay_by: Some(at(seconds)) }
}

fn fail_payment(payment: u128) -> Command {
    Command::EndPayment { hold: hold_id(1), payment: slow_payment_id(payment) }
}

/// Ann and Ben fill the seat window, and Ann holds A1 until second 302.
fn ann_holding_one_seat() -> Scenario {
    let mut sale = given(ann_and_ben_inside()).and(held_event(at(2), 1, ANN, &["A1"]));
    sale.execute_with_fresh_id(change_policy(json!({"max_payment_s": DAY_S})));
    sale
}

/// Ann has a day to complete her bank transfer.
fn awaiting_bank_transfer() -> Scenario {
    let mut sale = ann_holding_one_seat();
    sale.execute_as(shop_actor(), start_slow_payment_command(1, DAY_S));
    sale
}

impl Scenario {
    fn hold_state_at(&mut self, seconds: i64) -> HoldState {
        self.now = at(seconds);
        self.run_due_timers();
        let CommandResult::Hold { state, .. } = self.command_result(&fail_payment(1)) else { panic!() };
        state
    }
}

#[test]
fn a_slow_payment_keeps_its_seats_but_frees_capacity_when_the_visitor_leaves() {
    let mut sale = awaiting_bank_transfer();
    sale.execute(Command::LeaveWindow { ticket: ANN });
    assert_eq!(
        (sale.hold_state_at(3), sale.state_and_number(CAT).0),
        (HoldState::Live, TicketState::Admitted)
    );
    assert_eq!(sale.hold_state_at(DAY_S - 1), HoldState::Live);
    assert!(
        matches!(sale.execute(confirm(1, 1, "transfer")), Event::BookingConfirmed(booked) if !booked.late)
    );
}

#[test]
fn a_slow_payment_outlasts_the_visit_and_cannot_be_extended() {
    let mut sale = awaiting_bank_transfer();
    sale.when(extend(1, ANN, 1)).then_refused(Refusal::PaymentUnderWay { hold: hold_id(1) });
    assert_eq!(
        (sale.hold_state_at(601), sale.state_and_number(ANN).0),
        (HoldState::Live, TicketState::Spent)
    );
    assert_eq!(sale.hold_state_at(DAY_S), HoldState::Expired);
}

#[test]
fn only_the_shop_sets_a_payment_deadline_and_only_within_the_policys_limit() {
    let off = given(ann_inside()).and(held_event(at(2), 1, ANN, &["A1"]));
    off.when_by(shop_actor(), start_slow_payment_command(1, 900)).then_invalid("pay_by");
    ann_holding_one_seat()
        .when_by(Actor::Visitor(ANN), start_slow_payment_command(1, 900))
        .then_invalid("pay_by");
    for seconds in [1, DAY_S + 3] {
        ann_holding_one_seat()
            .when_by(shop_actor(), start_slow_payment_command(1, seconds))
            .then_invalid("pay_by");
    }
    awaiting_bank_transfer()
        .at(at(500))
        .when_by(shop_actor(), start_slow_payment_command(2, DAY_S + 3))
        .then_invalid("pay_by");
}

#[test]
fn seats_awaiting_a_bank_transfer_count_towards_the_seat_limit() {
    let refused = awaiting_bank_transfer().when(hold(2, ANN, &["A2", "A3", "A4", "B1"]));
    refused.then_refused(Refusal::TooManySeats { max_seats: 4, held: 1, booked: 0 });
}

#[test]
fn a_failed_slow_payment_restores_the_deadline_or_expires_the_hold() {
    let (mut inside, mut gone) = (awaiting_bank_transfer(), awaiting_bank_transfer());
    inside.execute_as(shop_actor(), start_slow_payment_command(2, 900));
    inside.execute(fail_payment(1));
    inside.execute(fail_payment(2));
    assert_eq!(
        [301, 302].map(|seconds| inside.hold_state_at(seconds)),
        [HoldState::Live, HoldState::Expired]
    );
    gone.execute(Command::Leave { ticket: ANN });
    gone.execute(fail_payment(1));
    assert_eq!(gone.hold_state_at(2), HoldState::Expired);
}

#[test]
fn the_shop_releases_a_hold_only_while_it_waits_for_a_slow_payment() {
    let release = || release(1, usher_events::ids::Ticket::HOUSE);
    ann_holding_one_seat()
        .when_by(shop_actor(), release())
        .then_refused(Refusal::VisitorReleases { hold: hold_id(1) });
    awaiting_bank_transfer().when_by(shop_actor(), release()).then(released_event(at(2), 1, ANN, &["A1"]));
}

/// Moves the evening showing so that it ends at second `ends_at`.
fn end_showing_at(ends_at: i64) -> Command {
    let (starts_at, ends_at) = (Some(at(ends_at - 100)), Some(Some(at(ends_at))));
    let patch = ShowingPatch { starts_at, ends_at, ..ShowingPatch::default() };
    Command::ChangeShowing { showing: showing_id(EVENING_SHOWING), patch, only_if_unsold: false }
}

#[test]
fn pay_by_is_shortened_to_the_end_of_the_showing() {
    // With `end` at 200, the showing ends even before the hold's ordinary deadline.
    for end in [200, 1_000] {
        let mut sale = ann_holding_one_seat();
        sale.execute_with_fresh_id(end_showing_at(end));
        let started = sale.execute_as(shop_actor(), start_slow_payment_command(1, DAY_S));
        assert!(matches!(started, Event::PaymentStarted(started) if started.pay_by == Some(at(end))));
        assert_eq!([end - 1, end].map(|now| sale.hold_state_at(now)), [HoldState::Live, HoldState::Expired]);
    }
}

#[test]
fn a_slow_payment_after_the_end_of_the_showing_is_refunded() {
    let mut within_grace = ann_holding_one_seat();
    within_grace.execute_with_fresh_id(end_showing_at(1_000));
    within_grace.execute_as(shop_actor(), start_slow_payment_command(1, DAY_S));
    let mut brought_forward = awaiting_bank_transfer();
    brought_forward.execute_with_fresh_id(end_showing_at(1_000));
    for (mut sale, state) in [(within_grace, HoldState::Expired), (brought_forward, HoldState::Live)] {
        assert_eq!(sale.hold_state_at(1_000), state);
        let settled = sale.execute(confirm(1, 1, "transfer"));
        assert!(matches!(settled, Event::RefundDue(due) if due.reason == RefundReason::TooLate));
    }
}

#[test]
fn the_box_office_can_confirm_a_visitors_hold_only_with_a_slow_payment() {
    let staff = || Actor::Operator("till".into());
    ann_holding_one_seat().when_by(staff(), confirm(1, 1, "cash")).then_refused(Refusal::MerchantConfirms);
    let booked = awaiting_bank_transfer().execute_as(staff(), confirm(1, 1, "cash"));
    assert!(matches!(booked, Event::BookingConfirmed(booked) if booked.ticket == ANN));
}
