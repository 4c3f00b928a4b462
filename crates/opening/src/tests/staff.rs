//! Tests of staff actions during a sale: moving bookings, changing halls and recording refunds.

use usher_events::event::{Event, RefundReason};
use usher_events::ids::RefundId;
use usher_events::plan::{Money, OpensAt, Plan, SeatKind, Showing};

use super::fixtures::*;
use super::{Command, Refusal, Scenario, at, given};
use crate::ShowingPatch;

impl Scenario {
    /// Executes `command` without using up the default idempotency key.
    #[track_caller]
    pub(super) fn execute_with_fresh_id(&mut self, command: Command) -> Event {
        let event = self.when(command).then_accepted();
        self.apply_event(event.clone());
        event
    }

    /// Adds a modified plan, and returns the command that switches the evening showing to it.
    pub(super) fn prepare_hall_change(&mut self, name: &str, change: impl FnOnce(&mut Plan)) -> Command {
        let mut plan = hall_plan();
        change(&mut plan);
        self.execute_with_fresh_id(Command::AddPlan { name: plan_name(name), plan: plan.into() });
        let patch = ShowingPatch { plan: Some(plan_name(name)), ..ShowingPatch::default() };
        Command::ChangeShowing { showing: showing_id(EVENING_SHOWING), patch, only_if_unsold: false }
    }

    /// Filters a space-separated list of seats to those that Ben may hold.
    fn holdable_by_ben(&self, names: &str) -> String {
        names
            .split(' ')
            .filter(|name| self.when(hold(9, BEN, &[name])).decision.is_ok())
            .collect::<Vec<_>>()
            .join(" ")
    }
}

/// Ann has booked A1 and A2, and Ben holds A3.
pub(super) fn with_booking_and_hold() -> Scenario {
    let ann = given(ann_and_ben_inside()).and(held_event(at(2), 1, ANN, &["A1", "A2"]));
    ann.and(booked_event(at(3), 1, ANN, &["A1", "A2"]).into()).and(held_event(at(4), 2, BEN, &["A3"]))
}

pub(super) fn move_booking_command(names: &[&str], block: Option<&str>) -> Command {
    Command::Move {
        booking: booking_id(1),
        seats: seats(names),
        block: block.map(str::to_owned),
        block_seats: Vec::new(),
    }
}

/// Inserts row Z before the others, which shifts every seat's index.
fn insert_row_z(plan: &mut Plan) {
    let row = serde_json::json!({"row_number": "Z", "seats": [{"seat_guid": "Z1"}, {"seat_guid": "Z2"}]});
    plan.seating.zones[0].rows.insert(0, serde_json::from_value(row).unwrap());
}

/// Prices every seat, and `name` higher than the others.
fn set_premium_price(plan: &mut Plan, name: &str) {
    for seat in plan.seating.seats() {
        let amount = if seat.seat_guid.as_str() == name { 900 } else { 500 };
        plan.details.seat_prices.insert(seat.seat_guid.clone(), Money { amount, currency: "EUR".to_owned() });
    }
}

#[test]
fn a_booking_moves_to_equally_many_free_seats_and_can_block_the_old_ones() {
    let mut sold = with_booking_and_hold();
    for taken in ["A3", "B4"] {
        assert!(matches!(
            sold.when(move_booking_command(&["A1", taken], None)).decision,
            Err(Refusal::SeatsTaken { .. })
        ));
    }
    sold.when(move_booking_command(&["B1"], None)).then_invalid("seats");
    sold.when(move_booking_command(&["A2", "A1"], None)).then_already_applied();
    sold.execute_with_fresh_id(move_booking_command(&["A2", "B1"], Some("broken")));
    sold.execute_with_fresh_id(move_booking_command(&["B1", "B2"], None));
    assert_eq!(sold.holdable_by_ben("A1 A2 B1 B2"), "A2");
    sold.execute(cancel(1));
    assert_eq!(sold.holdable_by_ben("A1 A2 B1 B2"), "A2 B1 B2");
    sold.when(move_booking_command(&["B1", "B2"], None)).then_refused(Refusal::BookingCancelled);
}

#[test]
fn moving_a_booking_to_a_seat_with_another_price_is_refused() {
    let mut sale = given(ann_inside());
    let priced = sale.prepare_hall_change("priced", |plan| {
        insert_row_z(plan);
        set_premium_price(plan, "Z1");
    });
    sale.execute_with_fresh_id(priced);
    let mut sold = sale
        .and(held_event(at(2), 1, ANN, &["A1", "A2"]))
        .and(booked_event(at(3), 1, ANN, &["A1", "A2"]).into());
    sold.when(move_booking_command(&["A1", "Z1"], None)).then_invalid("seats");
    sold.execute_with_fresh_id(move_booking_command(&["A1", "Z2"], None));
}

#[test]
fn retrying_a_cancellation_after_a_move_cancels_nothing_more() {
    let mut sold = with_booking_and_hold();
    sold.execute(cancel_seat(1, "A1"));
    sold.when(move_booking_command(&["A1"], None)).then_invalid("seats");
    sold.execute_with_fresh_id(move_booking_command(&["B1"], None));
    sold.when(cancel_seat(1, "A1")).then_repeated();
    assert!(matches!(sold.when(cancel_seat(1, "A2")).decision, Err(Refusal::UnknownSeats { .. })));
}

#[test]
fn enlarging_a_hall_during_the_sale_preserves_holds_and_bookings() {
    let mut sold = with_booking_and_hold();
    let more = sold.prepare_hall_change("more", |plan| {
        insert_row_z(plan);
        plan.details.opens_at =
            seats(&["Z2", "A1"]).into_iter().map(|seat| (seat, OpensAt(at(60)))).collect();
    });
    sold.execute_with_fresh_id(more);
    assert_eq!(sold.holdable_by_ben("Z1 Z2 A1 A2 A3 A4 B4"), "Z1 A4");
    let mut sold = sold.at(at(60));
    sold.run_due_timers();
    assert_eq!(sold.holdable_by_ben("Z2 A1"), "Z2", "a booked seat must not go on sale");
    sold.execute(cancel(1));
    sold.execute(release(2, BEN));
    assert_eq!(sold.holdable_by_ben("A1 A2 A3 B4"), "A1 A2 A3");
}

#[test]
fn a_hall_change_cannot_remove_or_reprice_seats_once_any_is_held_or_sold() {
    for mut busy in [with_booking_and_hold(), given(ann_inside()).and(held_event(at(2), 1, ANN, &["A1"]))] {
        let fewer = busy.prepare_hall_change("fewer", |plan| drop(plan.seating.zones[0].rows.remove(0)));
        let dearer = busy.prepare_hall_change("dearer", |plan| set_premium_price(plan, "A1"));
        for change in [fewer, dearer] {
            busy.when(change).then_refused(Refusal::HallInUse {
                showing: showing_id(EVENING_SHOWING),
                seat: seats(&["A1"]).remove(0),
            });
        }
    }
}

#[test]
fn an_unsold_showing_can_change_hall_and_late_payments_are_then_refunded() {
    let tried = given(ann_and_ben_inside()).and(held_event(at(2), 1, ANN, &["B1"]));
    let mut tried = tried.and(hold_expired_event(at(302), 1, ANN, &["B1"]));
    let other = tried.prepare_hall_change("other", |plan| {
        plan.seating.zones[0].rows.remove(0);
        plan.details.blocked.clear();
    });
    tried.execute_with_fresh_id(other);
    assert_eq!(tried.holdable_by_ben("A1 B1 B4"), "B1 B4");
    assert!(
        matches!(tried.execute(confirm(1, 1, "late")), Event::RefundDue(due) if due.reason == RefundReason::TooLate)
    );
}

#[test]
fn a_showing_id_is_reusable_only_if_it_was_cancelled_unsold() {
    let again = || Command::AddShowing {
        showing: Showing { title: "Another".to_owned(), ..showing(EVENING_SHOWING) },
        start_offset_s: 0,
    };
    let (mut unsold, mut sold) = (given(ann_and_ben_inside()), with_booking_and_hold());
    unsold.when(again()).then_refused(Refusal::IdReused);
    for opening in [&mut unsold, &mut sold] {
        let patch = ShowingPatch { cancelled: Some(true), ..ShowingPatch::default() };
        opening.execute_with_fresh_id(Command::ChangeShowing {
            showing: showing_id(EVENING_SHOWING),
            patch,
            only_if_unsold: false,
        });
        opening.run_due_timers();
    }
    sold.when(again()).then_refused(Refusal::IdReused);
    unsold.execute(again());
    assert_eq!(unsold.holdable_by_ben("A1 B4"), "A1");
}

#[test]
fn released_house_seats_stay_on_sale_after_a_hall_change() {
    let keep = |plan: &mut Plan| {
        plan.details.kinds.extend(seats(&["B1", "B2"]).into_iter().map(|seat| (seat, SeatKind::House)))
    };
    let free = || Command::UnblockSeats { showing: showing_id(EVENING_SHOWING), seats: seats(&["B1", "B4"]) };
    let mut sold = with_booking_and_hold();
    let kept = sold.prepare_hall_change("kept", keep);
    sold.execute_with_fresh_id(kept);
    assert_eq!(sold.holdable_by_ben("B1 B2 B4"), "");
    sold.execute_with_fresh_id(free());
    sold.when(free()).then_already_applied();
    assert_eq!(sold.holdable_by_ben("B1 B2 B4"), "B1 B4");
    let more = sold.prepare_hall_change("more", |plan| {
        keep(plan);
        insert_row_z(plan);
    });
    sold.execute_with_fresh_id(more);
    assert_eq!(sold.holdable_by_ben("B1 B2 B4"), "B1 B4");
}

#[test]
fn a_move_can_block_only_the_broken_seat() {
    let blocking = |names: &[&str]| Command::Move {
        booking: booking_id(1),
        seats: seats(&["B1", "B2"]),
        block: Some("broken".to_owned()),
        block_seats: seats(names),
    };
    let mut sold = with_booking_and_hold();
    sold.when(blocking(&["B3"])).then_invalid("block_seats");
    assert_eq!(
        sold.when(blocking(&["A2", "A1"])).then_accepted().format(),
        2,
        "blocking all needs no new format"
    );

    sold.execute_with_fresh_id(blocking(&["A2"]));
    assert_eq!(sold.holdable_by_ben("A1 A2"), "A1");
}

#[test]
fn each_refund_is_recorded_as_paid_only_once() {
    let mut sold = with_booking_and_hold();
    let unknown = RefundId { booking: booking_id(1), seats_left: 0 };
    sold.when(Command::PayBack { refund: unknown, take_over: false }).then_refused(Refusal::UnknownRefund);
    for cause in [cancel_seat(1, "A1"), cancel(1), confirm(7, 1, "twice")] {
        let refund = sold.execute(cause).refund().unwrap();
        sold.execute(Command::PayBack { refund, take_over: true });
        sold.when(Command::PayBack { refund, take_over: true }).then_repeated();
    }
}
