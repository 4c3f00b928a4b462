//! Tests of seat rules and of suggested alternative seats.

use usher_events::plan::SeatKind;
use usher_events::policy::Policy;

use super::best::{cinema_plan, cinema_scenario, cinema_with_policy_and_free_seats, scenario_with_plan};
use super::fixtures::*;
use super::{Refusal, at, just_before};
use crate::choosing::SEATS_SCANNED;
use crate::{Command, RestrictedSeat, SeatConflict, SeatProblem, SeatRule};

fn no_single_seat_policy() -> Policy {
    Policy { no_single_seat: true, ..policy() }
}

/// Reserves wheelchair spaces until 100 seconds after the opening opens. The showing is a day later.
pub(super) fn wheelchair_reserved_policy() -> Policy {
    Policy { wheelchair_until_s: Some(86_300), ..policy() }
}

fn companion_rule_policy() -> Policy {
    Policy { companion_with_wheelchair: true, ..policy() }
}

fn wheelchair_hold_command(names: &[&str]) -> Command {
    let (hold, showing) = (hold_id(1), showing_id(EVENING_SHOWING));
    Command::Hold {
        hold,
        ticket: ANN,
        showing,
        seats: seats(names),
        wheelchair: true,
        ticket_types: Default::default(),
    }
}

fn rule_violation(rule: SeatRule, names: &[&str], alternative: Option<&[&str]>) -> Refusal {
    let rules: Vec<_> = names.iter().map(|name| (*name, rule)).collect();
    rule_violations(&rules, alternative)
}

/// The refusal for the given seats, each with the rule that it violates.
pub(super) fn rule_violations(rules: &[(&str, SeatRule)], alternative: Option<&[&str]>) -> Refusal {
    let reserved =
        |(name, rule): &(&str, SeatRule)| RestrictedSeat { seat: seats(&[name]).remove(0), rule: *rule };
    Refusal::PlaceRule {
        showing: showing_id(EVENING_SHOWING),
        rule: rules[0].1,
        seats: rules.iter().map(reserved).collect(),
        alternative: alternative.map(seats).into(),
    }
}

// --- the rule against isolated free seats ---

#[test]
fn a_hold_that_isolates_a_seat_is_refused_with_an_alternative() {
    let refusal = rule_violation(SeatRule::NoSingleSeat, &["D1"], Some(&["D1", "D2"]));
    cinema_scenario(no_single_seat_policy(), &[]).when(hold(1, ANN, &["D2", "D3"])).then_refused(refusal);
}

#[test]
fn an_already_isolated_seat_does_not_block_a_hold() {
    cinema_scenario(no_single_seat_policy(), &["D2"]).when(hold(1, ANN, &["D3", "D4", "D5"])).then_accepted();
}

#[test]
fn a_hold_may_isolate_a_seat_if_every_comparable_selection_would() {
    cinema_with_policy_and_free_seats(no_single_seat_policy(), &["D1", "D2", "D3"])
        .when(hold(1, ANN, &["D1", "D2"]))
        .then_accepted();
    let in_front_too =
        cinema_with_policy_and_free_seats(no_single_seat_policy(), &["D1", "D2", "D3", "A1", "A2"]);
    in_front_too.when(hold(1, ANN, &["D1", "D2"])).then_accepted();
    let behind_too =
        cinema_with_policy_and_free_seats(no_single_seat_policy(), &["D1", "D2", "D3", "E1", "E2"]);
    let refusal = rule_violation(SeatRule::NoSingleSeat, &["D3"], Some(&["E1", "E2"]));
    behind_too.when(hold(1, ANN, &["D1", "D2"])).then_refused(refusal);
}

#[test]
fn without_seat_rules_every_free_seat_may_be_held() {
    cinema_scenario(policy(), &[]).when(hold(1, ANN, &["D2", "D3"])).then_accepted();
    cinema_scenario(policy(), &[]).when(hold(1, ANN, &["E9"])).then_accepted();
    cinema_scenario(policy(), &[]).when(hold(1, ANN, &["E10"])).then_accepted();
}

// --- wheelchair and companion places ----------------------------------------

#[test]
fn wheelchair_spaces_are_reserved_for_wheelchair_users() {
    let refusal = rule_violation(SeatRule::WheelchairKept, &["E10"], Some(&["D10"]));
    let reserved = cinema_scenario(wheelchair_reserved_policy(), &[]);
    reserved.when(hold(1, ANN, &["E10"])).then_refused(refusal);
    reserved.when(wheelchair_hold_command(&["E10"])).then_accepted();
}

#[test]
fn wheelchair_spaces_go_on_general_sale_at_the_policys_time() {
    let reserved = || cinema_scenario(wheelchair_reserved_policy(), &[]);
    let refusal = rule_violation(SeatRule::WheelchairKept, &["E10"], Some(&["D10"]));
    reserved().at(just_before(at(100))).when(hold(1, ANN, &["E10"])).then_refused(refusal);
    reserved().at(at(100)).when(hold(1, ANN, &["E10"])).then_accepted();
}

#[test]
fn a_companion_place_is_held_only_with_its_wheelchair_place() {
    let inside = cinema_scenario(companion_rule_policy(), &[]);
    let refusal = rule_violation(SeatRule::CompanionWithWheelchair, &["E9"], Some(&["E8"]));
    inside.when(hold(1, ANN, &["E9"])).then_refused(refusal);
    inside.when(hold(1, ANN, &["E9", "E10"])).then_accepted();
}

#[test]
fn a_companion_seat_goes_on_general_sale_with_its_wheelchair_space() {
    let policy = Policy { companion_with_wheelchair: true, ..wheelchair_reserved_policy() };
    let inside = cinema_scenario(policy, &[]).at(at(100));
    inside.when(hold(1, ANN, &["E9"])).then_accepted();
}

#[test]
fn a_refusal_lists_every_restricted_seat_with_its_rule() {
    let policy = Policy { companion_with_wheelchair: true, ..wheelchair_reserved_policy() };
    let mut hall = cinema_plan();
    hall.details.kinds.insert(seats(&["D10"]).remove(0), SeatKind::Wheelchair);
    let rules = [("E9", SeatRule::CompanionWithWheelchair), ("D10", SeatRule::WheelchairKept)];
    let refusal = rule_violations(&rules, Some(&["D8", "D9"]));
    scenario_with_plan(policy, hall, &[]).when(hold(1, ANN, &["E9", "D10"])).then_refused(refusal);
}

// --- alternative seats ---

#[test]
fn a_conflict_lists_taken_and_reserved_seats_and_the_nearest_alternative() {
    let conflict = |name, why| SeatConflict { seat: seats(&[name]).remove(0), why };
    let refusal = Refusal::SeatsTaken {
        showing: showing_id(EVENING_SHOWING),
        conflicts: vec![conflict("E8", SeatProblem::Held), conflict("E10", SeatProblem::NotForYou)],
        alternative: Some(seats(&["D9", "D10"])).into(),
    };
    let inside = cinema_scenario(wheelchair_reserved_policy(), &["E8"]);
    inside.when(hold(1, ANN, &["E8", "E10"])).then_refused(refusal);
}

#[test]
fn an_alternative_for_a_wheelchair_user_always_has_a_wheelchair_space() {
    let offered = |other: &str, taken: &[&str], requested: &[&str]| {
        let mut hall = cinema_plan();
        hall.details.kinds.insert(seats(&[other]).remove(0), SeatKind::Wheelchair);
        let inside = scenario_with_plan(wheelchair_reserved_policy(), hall, taken);
        match inside.when(wheelchair_hold_command(requested)).decision {
            Err(Refusal::SeatsTaken { alternative, .. }) => alternative.seek(),
            other => panic!("expected `Refusal::SeatsTaken`, got {other:?}"),
        }
    };
    assert_eq!(offered("A1", &["E10"], &["E10"]), Some(seats(&["A1"])));
    assert_eq!(offered("A1", &["E10"], &["E8", "E9", "E10"]), Some(seats(&["A1", "A2", "A3"])));
    // If an adjacent seat is taken, the same wheelchair space is offered with other neighbours.
    assert_eq!(offered("A1", &["E8"], &["E8", "E9", "E10"]), Some(seats(&["D10", "E9", "E10"])));
    // No alternative if too few wheelchair spaces are left.
    assert_eq!(offered("E10", &["E10"], &["E10"]), None);
    assert_eq!(offered("A1", &["E10"], &["A1", "E10"]), None);
}

#[test]
fn a_wheelchair_party_may_isolate_a_seat_if_it_has_no_other_option() {
    let policy = Policy { no_single_seat: true, ..wheelchair_reserved_policy() };
    let one_place = cinema_scenario(policy, &["E6"]);
    one_place.when(wheelchair_hold_command(&["E8", "E9", "E10"])).then_accepted();
}

#[test]
fn the_search_for_alternative_seats_is_lazy() {
    let inside = cinema_scenario(no_single_seat_policy(), &["D5"]);
    let looked = SEATS_SCANNED.get();
    let refused = inside.when(hold(1, ANN, &["D5"])).decision;
    assert_eq!(SEATS_SCANNED.get(), looked);
    let Err(Refusal::SeatsTaken { alternative, .. }) = refused else { panic!("{refused:?}") };
    assert_eq!(alternative.seek(), Some(seats(&["D4"])));
    assert!(SEATS_SCANNED.get() > looked);
}

#[test]
fn alternative_seats_reflect_the_state_at_the_time_of_refusal() {
    let mut inside = cinema_scenario(policy(), &["D5"]);
    let refused = inside.when(hold(1, ANN, &["D5"])).decision;
    inside.execute(hold(2, ANN, &["D4"]));
    inside.apply_event(released_event(at(1), 9, BEN, &["D5"]));
    let Err(Refusal::SeatsTaken { alternative, .. }) = refused else { panic!("{refused:?}") };
    assert_eq!(alternative.seek(), Some(seats(&["D4"])));
}
