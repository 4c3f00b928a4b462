//! Tests of seats reserved for the venue, and of seats that go on sale later.

use std::collections::BTreeMap;

use serde_json::json;
use usher_events::event::*;
use usher_events::ids::{Actor, Ticket};
use usher_events::plan::{OpensAt, SeatKind};
use usher_testing::halls;

use super::fixtures::*;
use super::seat_rules::rule_violations;
use super::{CommandResult, Refusal, Scenario, at, given, just_before};
use crate::{Command, Schedule, SeatConflict, SeatProblem, SeatRule};

const HOUSE_TICKET: Ticket = Ticket::HOUSE;

fn operator_actor() -> Actor {
    Actor::Operator("desk".into())
}

/// Ann is inside, A1 is a house seat, and A4 and B1 go on sale the given seconds after the opening opens.
fn hall_with_sale_times(a4: i64, b1: i64) -> Scenario {
    let mut plan = hall_plan();
    plan.details.kinds = BTreeMap::from([(seats(&["A1"]).remove(0), SeatKind::House)]);
    let [first, second] =
        [("A4", a4), ("B1", b1)].map(|(seat, s)| (seats(&[seat]).remove(0), OpensAt(at(s))));
    plan.details.opens_at = BTreeMap::from([first, second]);
    let plans = [(plan_name("hall"), plan)].into();
    let events =
        open_events_with_schedule(Schedule { plans, showings: vec![showing(EVENING_SHOWING)], ..schedule() });
    let inside = [joined_event(ANN, 1), admitted_event(at(1), &[(ANN, 1)]), entered_event(ANN, at(1))];
    given(events.into_iter().chain(inside))
}

fn hall_with_house_seat() -> Scenario {
    hall_with_sale_times(1_000, 2_000)
}

fn seat_conflict(name: &str, why: SeatProblem) -> SeatConflict {
    SeatConflict { seat: seats(&[name]).remove(0), why }
}

// --- house seats and box office holds ---

#[test]
fn a_visitor_is_refused_a_house_seat_and_offered_an_alternative() {
    let refusal = rule_violations(&[("A1", SeatRule::HouseKept)], Some(&["A2"]));
    hall_with_house_seat().when(hold(1, ANN, &["A1"])).then_refused(refusal);
    hall_with_house_seat().when(hold(1, ANN, &["A2"])).then_accepted();
}

#[test]
fn the_box_office_holds_any_free_seat_without_a_visit_or_limit() {
    let held = hall_with_house_seat()
        .when_by(operator_actor(), hold(1, HOUSE_TICKET, &["A1", "A2", "A3", "B2", "B3"]))
        .then_accepted();
    let Event::SeatsHeld(held) = held else { panic!("{held:?}") };
    assert_eq!((held.ticket, held.leave_by), (HOUSE_TICKET, held.expires_at));
    // The box office can also hold seats before the opening opens.
    given([scheduled_event()]).when_by(operator_actor(), hold(1, HOUSE_TICKET, &["A2"])).then_accepted();
}

#[test]
fn the_box_office_sells_after_the_online_sale_has_closed() {
    let mut over = given(open_events()).and(closed_event(at(9)));
    over.execute_as(operator_actor(), hold(1, HOUSE_TICKET, &["A2"]));
    assert!(matches!(over.execute_as(operator_actor(), confirm(1, 1, "cash")), Event::BookingConfirmed(_)));
    over.execute_as(operator_actor(), hold(2, HOUSE_TICKET, &["A3"]));
    assert!(matches!(over.at(at(309)).run_due_timers()[..], [Event::HoldsExpired(_)]));
}

#[test]
fn the_box_office_cannot_hold_held_or_blocked_seats() {
    let taken = hall_with_house_seat().and(held_event(at(2), 9, ANN, &["A2"]));
    let refusal = Refusal::SeatsTaken {
        showing: showing_id(EVENING_SHOWING),
        conflicts: vec![seat_conflict("A2", SeatProblem::Held), seat_conflict("B1", SeatProblem::Blocked)],
        alternative: Some(seats(&["A3", "B2", "B3"])).into(),
    };
    taken.when_by(operator_actor(), hold(1, HOUSE_TICKET, &["A1", "A2", "B1"])).then_refused(refusal);
}

#[test]
fn an_operator_manages_box_office_holds_but_not_visitors_holds() {
    let both = hall_with_house_seat().and(held_event(at(2), 1, HOUSE_TICKET, &["A1"])).and(held_event(
        at(2),
        2,
        ANN,
        &["A2"],
    ));
    let booked = both.when_by(operator_actor(), confirm(1, 1, "guest")).then_accepted();
    assert!(matches!(booked, Event::BookingConfirmed(BookingConfirmed { visit_ended: false, .. })));
    both.when_by(operator_actor(), extend(1, HOUSE_TICKET, 1)).then_accepted();
    both.when_by(operator_actor(), swap(1, HOUSE_TICKET, &["A3"])).then_accepted();
    both.when_by(operator_actor(), release(1, HOUSE_TICKET)).then_accepted();
    both.when_by(operator_actor(), confirm(1, 2, "guest")).then_refused(Refusal::MerchantConfirms);
    both.when_by(operator_actor(), release(2, HOUSE_TICKET)).then_refused(Refusal::UnknownHold);
}

#[test]
fn box_office_holds_have_unlimited_extensions() {
    let mut held = hall_with_house_seat().and(held_event(at(2), 1, HOUSE_TICKET, &["A1"]));
    for extension in 1..=3 {
        let event = held.when_by(operator_actor(), extend(1, HOUSE_TICKET, extension)).then_accepted();
        held.apply_event(event);
    }
    let CommandResult::Hold { expires_at, extensions_left, .. } =
        held.command_result(&release(1, HOUSE_TICKET))
    else {
        panic!("expected `CommandResult::Hold`");
    };
    assert_eq!((expires_at, extensions_left), (at(1_202), None));
}

#[test]
fn a_hold_is_limited_to_2048_seats_and_expires_in_one_event() {
    let mut arena = arena_scenario(json!({}));
    let seats = |from: usize, count: usize| -> Vec<String> {
        (from..from + count).map(|i| format!("S{i}")).collect()
    };
    let named = [seats(0, 2_048), seats(2_048, 2_048), seats(0, 2_049)];
    let [all, others, more] =
        [0, 1, 2].map(|i: usize| named[i].iter().map(String::as_str).collect::<Vec<_>>());
    arena.when_by(operator_actor(), hold(1, HOUSE_TICKET, &more)).then_invalid("seats");
    arena.apply_event(arena.when_by(operator_actor(), hold(1, HOUSE_TICKET, &all)).then_accepted());
    arena.when_by(operator_actor(), swap(1, HOUSE_TICKET, &more)).then_invalid("seats");
    arena.apply_event(arena.when_by(operator_actor(), swap(1, HOUSE_TICKET, &others)).then_accepted());
    arena.now = at(10_000);
    let timers = arena.run_due_timers();
    assert!(
        matches!(&timers[..], [Event::HoldsExpired(_)]),
        "expected one `HoldsExpired`, got {} events",
        timers.len()
    );
}

#[test]
fn house_seats_stay_reserved_after_a_box_office_hold_expires() {
    let mut held = hall_with_house_seat().and(held_event(at(2), 1, HOUSE_TICKET, &["A1"])).at(at(350));
    let happened = held.run_due_timers();
    assert!(matches!(&happened[0], Event::HoldsExpired(event) if event.holds[0].ticket == HOUSE_TICKET));
    let refusal = rule_violations(&[("A1", SeatRule::HouseKept)], Some(&["A2"]));
    held.when(hold(2, ANN, &["A1"])).then_refused(refusal);
}

#[test]
fn joining_with_the_reserved_house_ticket_is_refused() {
    given(open_events()).when(Command::join(HOUSE_TICKET)).then_invalid("ticket");
}

// --- seats that are sold later ---------------------------------------------------

fn unblocked_event(seconds: i64, names: &[&str]) -> Event {
    SeatsUnblocked {
        by_hand: false,
        at: at(seconds),
        showing: showing_id(EVENING_SHOWING),
        seats: seats(names),
    }
    .into()
}

#[test]
fn a_seat_with_a_sale_time_is_blocked_until_then() {
    let mut hall = hall_with_sale_times(100, 200).at(just_before(at(100)));
    let refusal = Refusal::SeatsTaken {
        showing: showing_id(EVENING_SHOWING),
        conflicts: vec![seat_conflict("A4", SeatProblem::Blocked)],
        alternative: Some(seats(&["A3"])).into(),
    };
    hall.when(hold(1, ANN, &["A4"])).then_refused(refusal);
    hall.when(Command::OpenSeats).then_refused(Refusal::NotDue);
    hall.now = at(100);
    assert_eq!(hall.run_due_timers(), [unblocked_event(100, &["A4"])]);
    hall.when(hold(1, ANN, &["A4"])).then_accepted();
    hall.now = at(200);
    assert_eq!(hall.run_due_timers(), [unblocked_event(200, &["B1"])]);
}

#[test]
fn seats_go_on_sale_at_their_set_time_after_a_snapshot_is_restored() {
    let hall = hall_with_sale_times(100, 200);
    let snapshot = serde_json::to_string(&hall.opening).unwrap();
    let mut again = Scenario { opening: serde_json::from_str(&snapshot).unwrap(), ..hall }.at(at(100));
    assert_eq!(again.run_due_timers(), [unblocked_event(100, &["A4"])]);
}

#[test]
fn seats_whose_sale_time_has_passed_are_unblocked_immediately() {
    let mut hall = hall_with_sale_times(50, 50).at(at(60));
    assert_eq!(hall.run_due_timers(), [unblocked_event(60, &["A4", "B1"])]);
    assert_eq!(hall.run_due_timers(), []);
}

/// A hall of 10,000 seats, S0 to S9999.
fn arena_scenario(opens_at: serde_json::Value) -> Scenario {
    let seating = halls::one_row(&halls::numbered("S", 0..10_000));
    let arena = json!({"seating": seating, "details": {"opens_at": opens_at}});
    let plans = [(plan_name("hall"), serde_json::from_value(arena).unwrap())].into();
    given(open_events_with_schedule(Schedule {
        plans,
        showings: vec![showing(EVENING_SHOWING)],
        ..schedule()
    }))
}

#[test]
fn at_most_4096_seats_go_on_sale_per_event() {
    let when = at(100).to_rfc3339();
    let opens_at: serde_json::Map<_, _> = (0..9_000).map(|i| (format!("S{i}"), json!(when))).collect();
    let mut arena = arena_scenario(opens_at.into()).at(at(100));
    let counts: Vec<usize> = arena
        .run_due_timers()
        .into_iter()
        .map(|event| match event {
            Event::SeatsUnblocked(event) => event.seats.len(),
            other => panic!("{other:?}"),
        })
        .collect();
    assert_eq!(counts, [4_096, 4_096, 808]);
}

#[test]
fn seats_with_a_later_sale_time_stay_blocked_once_the_opening_is_closed() {
    let mut over = hall_with_sale_times(100, 200).and(closed_event(at(10))).at(at(300));
    assert_eq!(over.run_due_timers(), []);
}
