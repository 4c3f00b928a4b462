//! Seats that the house keeps for its guests, and seats that are sold later.

use std::collections::BTreeMap;

use serde_json::json;
use usher_events::event::*;
use usher_events::ids::{Actor, Ticket};
use usher_events::plan::{OpensAt, SeatKind};

use super::fixtures::*;
use super::seat_rules::rule_violations;
use super::{CommandResult, Refusal, Scenario, at, given, just_before};
use crate::{Command, Schedule, SeatConflict, SeatProblem, SeatRule};

const HOUSE: Ticket = Ticket::HOUSE;

fn operator() -> Actor {
    Actor::Operator("desk".into())
}

/// Ann is inside, A1 is the house's, and A4 and B1 are sold from some seconds
/// after the opening on.
fn hall_with_sale_times(a4: i64, b1: i64) -> Scenario {
    let mut plan = hall();
    plan.details.kinds = BTreeMap::from([(seats(&["A1"]).remove(0), SeatKind::House)]);
    let [first, second] =
        [("A4", a4), ("B1", b1)].map(|(seat, s)| (seats(&[seat]).remove(0), OpensAt(at(s))));
    plan.details.opens_at = BTreeMap::from([first, second]);
    let plans = [(plan_name("hall"), plan)].into();
    let events = open_as(Schedule { plans, showings: vec![showing(EVENING)], ..schedule() });
    let inside = [joined(ANN, 1), admitted(at(1), &[(ANN, 1)]), entered(ANN, at(1))];
    given(events.into_iter().chain(inside))
}

fn hall_with_house_seat() -> Scenario {
    hall_with_sale_times(1_000, 2_000)
}

fn conflict(name: &str, why: SeatProblem) -> SeatConflict {
    SeatConflict { seat: seats(&[name]).remove(0), why }
}

// --- the house -----------------------------------------------------------------

#[test]
fn a_seat_of_the_house_is_not_for_visitors_and_they_are_told_of_others() {
    let refusal = rule_violations(&[("A1", SeatRule::HouseKept)], Some(&["A2"]));
    hall_with_house_seat().when(hold(1, ANN, &["A1"])).then_refused(refusal);
    hall_with_house_seat().when(hold(1, ANN, &["A2"])).event();
}

#[test]
fn the_house_holds_its_seats_and_others_without_a_visit_and_without_a_limit() {
    let held =
        hall_with_house_seat().when_by(operator(), hold(1, HOUSE, &["A1", "A2", "A3", "B2", "B3"])).event();
    let Event::SeatsHeld(held) = held else { panic!("{held:?}") };
    assert_eq!((held.ticket, held.leave_by), (HOUSE, held.expires_at));
    // Before the opening opens, too.
    given([scheduled()]).when_by(operator(), hold(1, HOUSE, &["A2"])).event();
}

#[test]
fn the_box_office_sells_after_the_online_sale_has_closed() {
    let mut over = given(open()).and(closed(at(9)));
    over.execute_as(operator(), hold(1, HOUSE, &["A2"]));
    assert!(matches!(over.execute_as(operator(), confirm(1, 1, "cash")), Event::BookingConfirmed(_)));
    over.execute_as(operator(), hold(2, HOUSE, &["A3"]));
    assert!(matches!(over.at(at(309)).run_due_timers()[..], [Event::HoldsExpired(_)]));
}

#[test]
fn the_house_does_not_take_what_somebody_has() {
    let taken = hall_with_house_seat().and(held(at(2), 9, ANN, &["A2"]));
    let refusal = Refusal::SeatsTaken {
        showing: showing_id(EVENING),
        conflicts: vec![conflict("A2", SeatProblem::Held), conflict("B1", SeatProblem::Blocked)],
        alternative: Some(seats(&["A3", "B2", "B3"])).into(),
    };
    taken.when_by(operator(), hold(1, HOUSE, &["A1", "A2", "B1"])).then_refused(refusal);
}

#[test]
fn an_operator_books_extends_swaps_and_releases_what_the_house_holds_and_nothing_else() {
    let both = hall_with_house_seat().and(held(at(2), 1, HOUSE, &["A1"])).and(held(at(2), 2, ANN, &["A2"]));
    let booked = both.when_by(operator(), confirm(1, 1, "guest")).event();
    assert!(matches!(booked, Event::BookingConfirmed(BookingConfirmed { visit_ended: false, .. })));
    both.when_by(operator(), extend(1, HOUSE, 1)).event();
    both.when_by(operator(), swap(1, HOUSE, &["A3"])).event();
    both.when_by(operator(), release(1, HOUSE)).event();
    both.when_by(operator(), confirm(1, 2, "guest")).then_refused(Refusal::MerchantConfirms);
    both.when_by(operator(), release(2, HOUSE)).then_refused(Refusal::UnknownHold);
}

#[test]
fn the_house_makes_its_holds_last_longer_as_often_as_it_likes() {
    let mut held = hall_with_house_seat().and(held(at(2), 1, HOUSE, &["A1"]));
    for extension in 1..=3 {
        let event = held.when_by(operator(), extend(1, HOUSE, extension)).event();
        held.apply_event(event);
    }
    let CommandResult::Hold { expires_at, extensions_left, .. } = held.resource(&release(1, HOUSE)) else {
        panic!("it is held");
    };
    assert_eq!((expires_at, extensions_left), (at(1_202), None));
}

#[test]
fn a_hold_is_never_larger_than_what_an_event_lists_and_the_largest_runs_out_on_time() {
    let mut arena = arena(json!({}));
    let seats = |from: usize, count: usize| -> Vec<String> {
        (from..from + count).map(|i| format!("S{i}")).collect()
    };
    let named = [seats(0, 2_048), seats(2_048, 2_048), seats(0, 2_049)];
    let [all, others, more] =
        [0, 1, 2].map(|i: usize| named[i].iter().map(String::as_str).collect::<Vec<_>>());
    arena.when_by(operator(), hold(1, HOUSE, &more)).then_invalid("seats");
    arena.apply_event(arena.when_by(operator(), hold(1, HOUSE, &all)).event());
    arena.when_by(operator(), swap(1, HOUSE, &more)).then_invalid("seats");
    arena.apply_event(arena.when_by(operator(), swap(1, HOUSE, &others)).event());
    arena.now = at(10_000);
    let timers = arena.run_due_timers();
    assert!(matches!(&timers[..], [Event::HoldsExpired(_)]), "{} timers", timers.len());
}

#[test]
fn a_hold_of_the_house_runs_out_and_its_seats_are_the_houses_again() {
    let mut held = hall_with_house_seat().and(held(at(2), 1, HOUSE, &["A1"])).at(at(350));
    let happened = held.run_due_timers();
    assert!(matches!(&happened[0], Event::HoldsExpired(event) if event.holds[0].ticket == HOUSE));
    let refusal = rule_violations(&[("A1", SeatRule::HouseKept)], Some(&["A2"]));
    held.when(hold(2, ANN, &["A1"])).then_refused(refusal);
}

#[test]
fn nobody_joins_as_the_house() {
    given(open()).when(Command::Join { ticket: HOUSE }).then_invalid("ticket");
}

// --- seats that are sold later ---------------------------------------------------

fn unblocked_at(seconds: i64, names: &[&str]) -> Event {
    SeatsUnblocked { by_hand: false, at: at(seconds), showing: showing_id(EVENING), seats: seats(names) }
        .into()
}

#[test]
fn a_seat_is_blocked_until_it_is_sold_and_then_it_opens_by_itself() {
    let mut hall = hall_with_sale_times(100, 200).at(just_before(at(100)));
    let refusal = Refusal::SeatsTaken {
        showing: showing_id(EVENING),
        conflicts: vec![conflict("A4", SeatProblem::Blocked)],
        alternative: Some(seats(&["A3"])).into(),
    };
    hall.when(hold(1, ANN, &["A4"])).then_refused(refusal);
    hall.when(Command::OpenSeats).then_refused(Refusal::NotDue);
    hall.now = at(100);
    assert_eq!(hall.run_due_timers(), [unblocked_at(100, &["A4"])]);
    hall.when(hold(1, ANN, &["A4"])).event();
    hall.now = at(200);
    assert_eq!(hall.run_due_timers(), [unblocked_at(200, &["B1"])]);
}

#[test]
fn a_snapshot_knows_what_is_sold_later() {
    let hall = hall_with_sale_times(100, 200);
    let snapshot = serde_json::to_string(&hall.opening).unwrap();
    let mut again = Scenario { opening: serde_json::from_str(&snapshot).unwrap(), ..hall }.at(at(100));
    assert_eq!(again.run_due_timers(), [unblocked_at(100, &["A4"])]);
}

#[test]
fn seats_whose_time_passed_while_nobody_was_there_open_at_once() {
    let mut hall = hall_with_sale_times(50, 50).at(at(60));
    assert_eq!(hall.run_due_timers(), [unblocked_at(60, &["A4", "B1"])]);
    assert_eq!(hall.run_due_timers(), []);
}

/// A hall of 10,000 seats, S0 to S9999.
fn arena(opens_at: serde_json::Value) -> Scenario {
    let row: Vec<_> = (0..10_000).map(|i| json!({"seat_guid": format!("S{i}")})).collect();
    let arena = json!({
        "seating": {"name": "Arena", "zones": [{"rows": [{"seats": row}]}]}, "details": {"opens_at": opens_at}
    });
    let plans = [(plan_name("hall"), serde_json::from_value(arena).unwrap())].into();
    given(open_as(Schedule { plans, showings: vec![showing(EVENING)], ..schedule() }))
}

#[test]
fn seats_that_open_together_are_listed_4096_in_an_event() {
    let when = at(100).to_rfc3339();
    let opens_at: serde_json::Map<_, _> = (0..9_000).map(|i| (format!("S{i}"), json!(when))).collect();
    let mut arena = arena(opens_at.into()).at(at(100));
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
fn nothing_is_sold_later_in_an_opening_that_is_closed() {
    let mut over = hall_with_sale_times(100, 200).and(closed(at(10))).at(at(300));
    assert_eq!(over.run_due_timers(), []);
}
