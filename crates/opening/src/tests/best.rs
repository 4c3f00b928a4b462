//! Tests of automatic best-seat selection.

use serde_json::json;
use usher_events::event::*;
use usher_events::ids::Ticket;
use usher_events::plan::{Front, Plan, Point};
use usher_events::policy::Policy;

use super::fixtures::*;
use super::seat_rules::wheelchair_reserved_policy;
use super::{Refusal, Scenario, at, given};
use crate::choosing::SEATS_SCANNED;
use crate::{BestSeatsRequest, Command, Relaxation, Schedule};

/// Five rows of ten seats with row A in front, an aisle after seat 5, and a wheelchair space at the end of
/// row E. The focal point is between D5 and D6.
pub(super) fn cinema_plan() -> Plan {
    let seat = |row: &str, number: i32| {
        let x = number * 20 + if number > 5 { 20 } else { 0 };
        let category = if row == "A" { "Front" } else { "Prime" };
        json!({"seat_guid": format!("{row}{number}"), "position": {"x": x, "y": 0}, "category": category})
    };
    let row = |(row, y): (&str, i32)| {
        let seats: Vec<_> = (1..=10).map(|number| seat(row, number)).collect();
        json!({"row_number": row, "position": {"x": 0, "y": y}, "seats": seats})
    };
    let rows: Vec<_> = [("A", 0), ("B", 30), ("C", 60), ("D", 90), ("E", 120)].map(row).into();
    serde_json::from_value(json!({
        "seating": {
            "name": "Cinema", "zones": [{"rows": rows}],
            "categories": [{"name": "Prime"}, {"name": "Front"}]
        },
        "details": {"kinds": {"E9": "companion", "E10": "wheelchair"}}
    }))
    .unwrap()
}

fn cinema_where_ben_holds(names: &[&str]) -> Scenario {
    cinema_scenario(policy(), names)
}

/// Ann and Ben are inside the seat window, and Ben holds the given cinema seats.
pub(super) fn cinema_scenario(policy: Policy, names: &[&str]) -> Scenario {
    scenario_with_plan(policy, cinema_plan(), names)
}

/// Ann and Ben are inside the seat window, and Ben holds the given seats of `plan`.
pub(super) fn scenario_with_plan(policy: Policy, plan: Plan, names: &[&str]) -> Scenario {
    let plans = [(plan_name("hall"), plan)].into();
    let mut events = open_events_with_schedule(Schedule { plans, policy, ..schedule() });
    events.extend([joined_event(ANN, 1), joined_event(BEN, 2), admitted_event(at(1), &[(ANN, 1), (BEN, 2)])]);
    events.extend([entered_event(ANN, at(1)), entered_event(BEN, at(1))]);
    if !names.is_empty() {
        events.push(held_event(at(1), 9, BEN, names));
    }
    given(events)
}

#[test]
fn best_seats_depend_on_which_side_the_stage_is() {
    // Row A is at the top of the drawing, so with the stage at the bottom, row B has the best seats.
    for (front, middle) in [
        (Front::Top, ["D5", "D6"]),
        (Front::Bottom, ["B5", "B6"]),
        (Front::Left, ["C6", "C7"]),
        (Front::Middle, ["C5", "C6"]),
    ] {
        let mut plan = cinema_plan();
        plan.details.front = Some(front);
        let hall = scenario_with_plan(policy(), plan, &[]);
        let Event::SeatsHeld(held) = hall.when(hold_best(1)).then_accepted() else {
            panic!("expected `SeatsHeld`")
        };
        assert!(middle.contains(&held.seats[0].as_str()), "{front:?}: {}", held.seats[0]);
    }
}

fn hold_best_with(count: u32, category: Option<&str>, relax: Relaxation) -> Command {
    let best = BestSeatsRequest { count, category: category.map(str::to_owned), relax, wheelchair: false };
    Command::HoldBest {
        hold: hold_id(1),
        ticket: ANN,
        showing: showing_id(EVENING_SHOWING),
        best,
        ticket_types: Default::default(),
    }
}

fn hold_best(count: u32) -> Command {
    hold_best_with(count, None, Relaxation::Nothing)
}

fn held_by_ann(names: &[&str]) -> Event {
    held_event(at(1), 1, ANN, names)
}

fn cinema_with_free_seats(names: &[&str]) -> Scenario {
    cinema_with_policy_and_free_seats(policy(), names)
}

/// The cinema with only the given seats free.
pub(super) fn cinema_with_policy_and_free_seats(policy: Policy, names: &[&str]) -> Scenario {
    let taken: Vec<String> = "ABCDE"
        .chars()
        .flat_map(|row| (1..=10).map(move |number| format!("{row}{number}")))
        .filter(|seat| !names.contains(&seat.as_str()))
        .collect();
    cinema_scenario(policy, &taken.iter().map(String::as_str).collect::<Vec<_>>())
}

fn no_such_choice_refusal(count: u32, free: u32, would_do: Option<Relaxation>) -> Refusal {
    Refusal::NoSuchChoice { showing: showing_id(EVENING_SHOWING), count, free, would_do }
}

#[test]
fn best_seats_are_adjacent_central_and_two_thirds_back() {
    cinema_where_ben_holds(&[]).when(hold_best(2)).then(held_by_ann(&["D4", "D5"]));
    cinema_where_ben_holds(&["D4", "D5"]).when(hold_best(2)).then(held_by_ann(&["D6", "D7"]));
}

#[test]
fn seats_across_an_aisle_are_not_adjacent() {
    cinema_with_free_seats(&["D5", "D6"]).when(hold_best(2)).then_refused(no_such_choice_refusal(2, 2, None));
}

#[test]
fn best_seats_leave_no_isolated_seat_unless_the_request_allows_it() {
    cinema_with_free_seats(&["D1", "D2", "D3", "A1", "A2"])
        .when(hold_best(2))
        .then(held_by_ann(&["A1", "A2"]));
    let three_left = cinema_with_free_seats(&["D1", "D2", "D3"]);
    three_left.when(hold_best(2)).then_refused(no_such_choice_refusal(2, 3, Some(Relaxation::Single)));
    three_left.when(hold_best_with(2, None, Relaxation::Single)).then(held_by_ann(&["D2", "D3"]));
    three_left.when(hold_best(3)).then(held_by_ann(&["D1", "D2", "D3"]));
}

#[test]
fn best_seats_are_split_across_adjacent_rows_only_if_allowed() {
    let in_pairs = cinema_with_free_seats(&["B1", "B2", "C2", "C3", "D9", "D10", "A9", "A10"]);
    in_pairs.when(hold_best_with(4, None, Relaxation::Single)).then_refused(no_such_choice_refusal(
        4,
        8,
        Some(Relaxation::Split),
    ));
    in_pairs.when(hold_best_with(4, None, Relaxation::Split)).then(held_by_ann(&["B1", "B2", "C2", "C3"]));
    cinema_with_free_seats(&["B1", "B2", "D1", "D2"])
        .when(hold_best_with(4, None, Relaxation::Split))
        .then_refused(no_such_choice_refusal(4, 4, None));
}

#[test]
fn best_seats_stay_adjacent_if_possible_even_when_a_split_is_allowed() {
    let some = cinema_with_free_seats(&["D1", "D2", "D3", "A1", "A2"]);
    some.when(hold_best_with(2, None, Relaxation::Split)).then(held_by_ann(&["A1", "A2"]));
}

#[test]
fn best_seats_are_in_the_requested_category() {
    let front = || hold_best_with(2, Some("Front"), Relaxation::Nothing);
    cinema_where_ben_holds(&[]).when(front()).then(held_by_ann(&["A4", "A5"]));
    cinema_with_free_seats(&["D1", "D2", "A1"])
        .when(front())
        .then_refused(no_such_choice_refusal(2, 1, None));
    cinema_where_ben_holds(&[])
        .when(hold_best_with(2, Some("Gold"), Relaxation::Nothing))
        .then_invalid("best.category");
}

#[test]
fn best_seats_exclude_reserved_wheelchair_and_companion_seats() {
    let reserved = Policy { companion_with_wheelchair: true, ..wheelchair_reserved_policy() };
    cinema_with_policy_and_free_seats(reserved.clone(), &["E9", "E10"])
        .when(hold_best(2))
        .then_refused(no_such_choice_refusal(2, 0, None));
    let later = cinema_with_policy_and_free_seats(reserved, &["E9", "E10"]).at(at(100));
    later.when(hold_best(2)).then(held_event(at(100), 1, ANN, &["E9", "E10"]));
}

#[test]
fn unreserved_wheelchair_and_companion_seats_are_chosen_last() {
    cinema_with_free_seats(&["E7", "E8", "E9", "E10"]).when(hold_best(2)).then(held_by_ann(&["E7", "E8"]));
    cinema_with_free_seats(&["E9", "E10", "A1", "B1"])
        .when(hold_best_with(2, None, Relaxation::Split))
        .then(held_by_ann(&["A1", "B1"]));
    cinema_with_free_seats(&["E9", "E10", "A1"]).when(hold_best(2)).then(held_by_ann(&["E9", "E10"]));
}

#[test]
fn a_party_that_fits_elsewhere_with_a_compromise_gets_no_wheelchair_space() {
    cinema_with_free_seats(&["E10", "A1", "A2"]).when(hold_best(1)).then_refused(no_such_choice_refusal(
        1,
        3,
        Some(Relaxation::Single),
    ));
    cinema_with_free_seats(&["E9", "E10", "A1", "B1"])
        .when(hold_best(2))
        .then_refused(no_such_choice_refusal(2, 4, Some(Relaxation::Split)));
}

#[test]
fn an_alternative_is_in_another_category_before_it_is_a_wheelchair_space() {
    let alternative_to_d5 = |free: &[&str]| {
        let cinema = cinema_with_free_seats(free);
        let (at, taken) =
            cinema.opening.inventory.require_seats(&showing_id(EVENING_SHOWING), &seats(&["D5"])).unwrap();
        match cinema.opening.inventory.check_seats(at, Default::default(), &[], &taken, false) {
            Err(Refusal::SeatsTaken { alternative, .. }) => alternative.seek(),
            other => panic!("D5 must be taken: {other:?}"),
        }
    };

    assert_eq!(alternative_to_d5(&["E10", "A1"]), Some(seats(&["A1"])));
    assert_eq!(alternative_to_d5(&["E10"]), Some(seats(&["E10"])));
}

#[test]
fn a_plan_without_seat_positions_is_treated_as_a_grid() {
    let mut undrawn = cinema_plan();
    for row in &mut undrawn.seating.zones[0].rows {
        row.position = Point::default();
        row.seats.iter_mut().for_each(|seat| seat.position = Point::default());
    }
    scenario_with_plan(policy(), undrawn, &[]).when(hold_best(2)).then(held_by_ann(&["D5", "D6"]));
}

#[test]
fn the_first_row_is_the_front_even_if_drawn_at_the_bottom() {
    let mut upside_down = cinema_plan();
    for row in &mut upside_down.seating.zones[0].rows {
        row.position.y = 120.0 - row.position.y;
    }
    let inside = scenario_with_plan(policy(), upside_down, &[]);
    inside.when(hold_best(2)).then(held_by_ann(&["D4", "D5"]));
}

#[test]
fn a_wheelchair_request_gets_one_wheelchair_space_and_adjacent_seats() {
    let with = |count, relax| {
        let best = BestSeatsRequest { count, category: None, relax, wheelchair: true };
        Command::HoldBest {
            hold: hold_id(1),
            ticket: ANN,
            showing: showing_id(EVENING_SHOWING),
            best,
            ticket_types: Default::default(),
        }
    };
    let nothing = Relaxation::Nothing;
    cinema_where_ben_holds(&[]).when(with(1, Relaxation::Single)).then(held_by_ann(&["E10"]));
    cinema_where_ben_holds(&[]).when(with(2, nothing)).then(held_by_ann(&["E9", "E10"]));
    cinema_where_ben_holds(&[]).when(with(3, nothing)).then(held_by_ann(&["E8", "E9", "E10"]));
    cinema_with_free_seats(&["E10", "E9", "D9", "D10"])
        .when(with(3, nothing))
        .then_refused(no_such_choice_refusal(3, 4, Some(Relaxation::Split)));
    cinema_with_free_seats(&["E10", "E9", "D9", "D10"])
        .when(with(3, Relaxation::Split))
        .then(held_by_ann(&["D9", "E9", "E10"]));
    cinema_where_ben_holds(&["E10"])
        .when(with(2, Relaxation::Split))
        .then_refused(no_such_choice_refusal(2, 0, None));
}

#[test]
fn a_best_seats_request_has_the_same_limits_as_a_normal_hold() {
    cinema_where_ben_holds(&[]).when(hold_best(0)).then_invalid("best.count");
    let refusal = Refusal::TooManySeats { max_seats: 4, held: 0, booked: 0 };
    cinema_where_ben_holds(&[]).when(hold_best(5)).then_refused(refusal.clone());
    cinema_where_ben_holds(&[]).when(hold_best(100)).then_refused(refusal);
    for more in [101, u32::MAX] {
        cinema_where_ben_holds(&[]).when(hold_best(more)).then_invalid("best.count");
    }
    let showing = showing_id("never");
    let request =
        BestSeatsRequest { count: 1, category: None, relax: Relaxation::Nothing, wheelchair: false };
    let command = |ticket: Ticket, showing| Command::HoldBest {
        hold: hold_id(1),
        ticket,
        showing,
        best: request.clone(),
        ticket_types: Default::default(),
    };
    let inside = cinema_where_ben_holds(&[]);
    inside.when(command(ANN, showing.clone())).then_refused(Refusal::UnknownShowing { showing });
    inside.when(command(CAT, showing_id(EVENING_SHOWING))).then_refused(Refusal::UnknownTicket);
}

#[test]
fn retrying_a_best_seats_request_holds_no_more_seats() {
    let mut inside = cinema_where_ben_holds(&[]);
    inside.execute(hold_best(2));
    inside.when(hold_best(2)).then_repeated();
    inside.when(hold_best(1)).then_refused(Refusal::IdReused);
}

/// A hall of 100 rows of 40 seats, in which only the middle pair of every second row is free.
fn nearly_full_arena() -> Scenario {
    let name = |row: usize, number: usize| format!("{row}-{number}");
    let seat =
        |row, number| json!({"seat_guid": name(row, number), "position": {"x": number * 20, "y": row * 30}});
    let row = |row| json!({"seats": (0..40).map(|number| seat(row, number)).collect::<Vec<_>>()});
    let rows: Vec<_> = (0..100).map(row).collect();
    let plan = json!({"seating": {"name": "Arena", "zones": [{"rows": rows}]}});
    let all = (0..100).flat_map(|row| (0..40).map(move |number| (row, number)));
    let taken = all.filter(|(row, number)| row % 2 == 1 || !(19..21).contains(number));
    let taken: Vec<String> = taken.map(|(row, number)| name(row, number)).collect();
    let taken: Vec<&str> = taken.iter().map(String::as_str).collect();
    scenario_with_plan(policy(), serde_json::from_value(plan).unwrap(), &taken)
}

/// Decides `command`, and also returns the number of seats that the search scanned.
fn decide_counting_scans(given: &Scenario, command: Command) -> (super::Outcome, usize) {
    let before = SEATS_SCANNED.get();
    let outcome = given.when(command);
    (outcome, SEATS_SCANNED.get() - before)
}

#[test]
fn an_impossible_best_seats_request_is_refused_without_scanning_seats() {
    let arena = nearly_full_arena();
    for relax in [Relaxation::Nothing, Relaxation::Split] {
        let (refused, seats) = decide_counting_scans(&arena, hold_best_with(3, None, relax));
        refused.then_refused(no_such_choice_refusal(3, 100, None));
        assert_eq!(seats, 0, "{relax:?}");
    }
}

#[test]
fn best_seats_search_skips_rows_that_cannot_be_better() {
    let (found, seats) = decide_counting_scans(&nearly_full_arena(), hold_best(2));
    found.then(held_by_ann(&["66-19", "66-20"]));
    assert_eq!(seats, 40, "the search must scan only one row");
}
