//! Tests of seat rules and of suggested alternative seats.

use usher_events::plan::SeatKind;
use usher_events::policy::Policy;

use super::best::{cinema, cinema_with, inside_with, only_free_with};
use super::fixtures::*;
use super::{Refusal, at, just_before};
use crate::choosing::SEATS_SCANNED;
use crate::{Command, RestrictedSeat, SeatConflict, SeatProblem, SeatRule};

fn no_single_seat() -> Policy {
    Policy { no_single_seat: true, ..policy() }
}

/// Reserves wheelchair spaces until 100 seconds after the opening opens. The showing is a day later.
pub(super) fn wheelchair_reserved_policy() -> Policy {
    Policy { wheelchair_until_s: Some(86_300), ..policy() }
}

fn companions_with_wheelchairs() -> Policy {
    Policy { companion_with_wheelchair: true, ..policy() }
}

fn with_a_wheelchair(names: &[&str]) -> Command {
    let (hold, showing) = (hold_id(1), showing_id(EVENING));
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
        showing: showing_id(EVENING),
        rule: rules[0].1,
        seats: rules.iter().map(reserved).collect(),
        alternative: alternative.map(seats).into(),
    }
}

// --- no single seat ---------------------------------------------------------

#[test]
fn a_hold_that_isolates_a_seat_is_refused_with_an_alternative() {
    let refusal = rule_violation(SeatRule::NoSingleSeat, &["D1"], Some(&["D1", "D2"]));
    cinema_with(no_single_seat(), &[]).when(hold(1, ANN, &["D2", "D3"])).then_refused(refusal);
}

#[test]
fn an_already_isolated_seat_does_not_block_a_hold() {
    cinema_with(no_single_seat(), &["D2"]).when(hold(1, ANN, &["D3", "D4", "D5"])).event();
}

#[test]
fn a_hold_may_isolate_a_seat_if_every_comparable_selection_would() {
    only_free_with(no_single_seat(), &["D1", "D2", "D3"]).when(hold(1, ANN, &["D1", "D2"])).event();
    let in_front_too = only_free_with(no_single_seat(), &["D1", "D2", "D3", "A1", "A2"]);
    in_front_too.when(hold(1, ANN, &["D1", "D2"])).event();
    let behind_too = only_free_with(no_single_seat(), &["D1", "D2", "D3", "E1", "E2"]);
    let refusal = rule_violation(SeatRule::NoSingleSeat, &["D3"], Some(&["E1", "E2"]));
    behind_too.when(hold(1, ANN, &["D1", "D2"])).then_refused(refusal);
}

#[test]
fn without_the_rules_every_free_seat_may_be_held() {
    cinema_with(policy(), &[]).when(hold(1, ANN, &["D2", "D3"])).event();
    cinema_with(policy(), &[]).when(hold(1, ANN, &["E9"])).event();
    cinema_with(policy(), &[]).when(hold(1, ANN, &["E10"])).event();
}

// --- wheelchair and companion places ----------------------------------------

#[test]
fn wheelchair_spaces_are_reserved_for_wheelchair_users() {
    let refusal = rule_violation(SeatRule::WheelchairKept, &["E10"], Some(&["D10"]));
    let reserved = cinema_with(wheelchair_reserved_policy(), &[]);
    reserved.when(hold(1, ANN, &["E10"])).then_refused(refusal);
    reserved.when(with_a_wheelchair(&["E10"])).event();
}

#[test]
fn wheelchair_spaces_go_on_general_sale_at_the_policys_time() {
    let reserved = || cinema_with(wheelchair_reserved_policy(), &[]);
    let refusal = rule_violation(SeatRule::WheelchairKept, &["E10"], Some(&["D10"]));
    reserved().at(just_before(at(100))).when(hold(1, ANN, &["E10"])).then_refused(refusal);
    reserved().at(at(100)).when(hold(1, ANN, &["E10"])).event();
}

#[test]
fn a_companion_place_is_held_only_with_its_wheelchair_place() {
    let inside = cinema_with(companions_with_wheelchairs(), &[]);
    let refusal = rule_violation(SeatRule::CompanionWithWheelchair, &["E9"], Some(&["E8"]));
    inside.when(hold(1, ANN, &["E9"])).then_refused(refusal);
    inside.when(hold(1, ANN, &["E9", "E10"])).event();
}

#[test]
fn a_companion_seat_goes_on_general_sale_with_its_wheelchair_space() {
    let policy = Policy { companion_with_wheelchair: true, ..wheelchair_reserved_policy() };
    let inside = cinema_with(policy, &[]).at(at(100));
    inside.when(hold(1, ANN, &["E9"])).event();
}

#[test]
fn a_refusal_lists_every_restricted_seat_with_its_rule() {
    let policy = Policy { companion_with_wheelchair: true, ..wheelchair_reserved_policy() };
    let mut hall = cinema();
    hall.details.kinds.insert(seats(&["D10"]).remove(0), SeatKind::Wheelchair);
    let rules = [("E9", SeatRule::CompanionWithWheelchair), ("D10", SeatRule::WheelchairKept)];
    let refusal = rule_violations(&rules, Some(&["D8", "D9"]));
    inside_with(policy, hall, &[]).when(hold(1, ANN, &["E9", "D10"])).then_refused(refusal);
}

// --- alternative seats ---

#[test]
fn a_conflict_lists_taken_and_reserved_seats_and_the_nearest_alternative() {
    let conflict = |name, why| SeatConflict { seat: seats(&[name]).remove(0), why };
    let refusal = Refusal::SeatsTaken {
        showing: showing_id(EVENING),
        conflicts: vec![conflict("E8", SeatProblem::Held), conflict("E10", SeatProblem::NotForYou)],
        alternative: Some(seats(&["D9", "D10"])).into(),
    };
    let inside = cinema_with(wheelchair_reserved_policy(), &["E8"]);
    inside.when(hold(1, ANN, &["E8", "E10"])).then_refused(refusal);
}

#[test]
fn an_alternative_for_a_wheelchair_user_always_has_a_wheelchair_space() {
    let offered = |other: &str, taken: &[&str], requested: &[&str]| {
        let mut hall = cinema();
        hall.details.kinds.insert(seats(&[other]).remove(0), SeatKind::Wheelchair);
        let inside = inside_with(wheelchair_reserved_policy(), hall, taken);
        match inside.when(with_a_wheelchair(requested)).decided {
            Err(Refusal::SeatsTaken { alternative, .. }) => alternative.seek(),
            other => panic!("a seat is Ben's: {other:?}"),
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
    let one_place = cinema_with(policy, &["E6"]);
    one_place.when(with_a_wheelchair(&["E8", "E9", "E10"])).event();
}

#[test]
fn the_search_for_alternative_seats_is_lazy() {
    let inside = cinema_with(no_single_seat(), &["D5"]);
    let looked = SEATS_SCANNED.get();
    let refused = inside.when(hold(1, ANN, &["D5"])).decided;
    assert_eq!(SEATS_SCANNED.get(), looked);
    let Err(Refusal::SeatsTaken { alternative, .. }) = refused else { panic!("{refused:?}") };
    assert_eq!(alternative.seek(), Some(seats(&["D4"])));
    assert!(SEATS_SCANNED.get() > looked);
}

#[test]
fn alternative_seats_reflect_the_state_at_the_time_of_refusal() {
    let mut inside = cinema_with(policy(), &["D5"]);
    let refused = inside.when(hold(1, ANN, &["D5"])).decided;
    inside.execute(hold(2, ANN, &["D4"]));
    inside.apply_event(released(at(1), 9, BEN, &["D5"]));
    let Err(Refusal::SeatsTaken { alternative, .. }) = refused else { panic!("{refused:?}") };
    assert_eq!(alternative.seek(), Some(seats(&["D4"])));
}
