//! Rules about seats, and what is offered instead.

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

/// Until 100 seconds after the opening opens, a day before the showing.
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

/// Refused by these rules, each about its seat.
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
fn a_hold_that_leaves_a_single_seat_is_refused_with_the_nearest_that_leaves_none() {
    let refusal = rule_violation(SeatRule::NoSingleSeat, &["D1"], Some(&["D1", "D2"]));
    cinema_with(no_single_seat(), &[]).when(hold(1, ANN, &["D2", "D3"])).then_refused(refusal);
}

#[test]
fn a_single_seat_that_was_there_before_is_nobodys_fault() {
    cinema_with(no_single_seat(), &["D2"]).when(hold(1, ANN, &["D3", "D4", "D5"])).event();
}

#[test]
fn a_single_seat_may_be_left_when_no_choice_of_that_size_and_category_leaves_none() {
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
fn wheelchair_places_are_kept_for_who_needs_them() {
    let refusal = rule_violation(SeatRule::WheelchairKept, &["E10"], Some(&["D10"]));
    let reserved = cinema_with(wheelchair_reserved_policy(), &[]);
    reserved.when(hold(1, ANN, &["E10"])).then_refused(refusal);
    reserved.when(with_a_wheelchair(&["E10"])).event();
}

#[test]
fn wheelchair_places_are_for_everybody_from_the_policys_time_on() {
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
fn a_companion_place_is_for_everybody_when_its_wheelchair_place_is() {
    let policy = Policy { companion_with_wheelchair: true, ..wheelchair_reserved_policy() };
    let inside = cinema_with(policy, &[]).at(at(100));
    inside.when(hold(1, ANN, &["E9"])).event();
}

#[test]
fn a_refusal_names_every_seat_that_a_rule_keeps_with_its_rule() {
    let policy = Policy { companion_with_wheelchair: true, ..wheelchair_reserved_policy() };
    let mut hall = cinema();
    hall.details.kinds.insert(seats(&["D10"]).remove(0), SeatKind::Wheelchair);
    let rules = [("E9", SeatRule::CompanionWithWheelchair), ("D10", SeatRule::WheelchairKept)];
    let refusal = rule_violations(&rules, Some(&["D8", "D9"]));
    inside_with(policy, hall, &[]).when(hold(1, ANN, &["E9", "D10"])).then_refused(refusal);
}

// --- what is offered instead ------------------------------------------------

#[test]
fn a_conflict_names_what_is_taken_and_what_is_for_others_and_the_nearest_seats_that_are_not() {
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
fn who_comes_in_a_wheelchair_is_offered_another_place_for_it_with_seats_beside_or_nothing() {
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
    // The same place with somebody beside it, where a seat beside it is gone.
    assert_eq!(offered("A1", &["E8"], &["E8", "E9", "E10"]), Some(seats(&["D10", "E9", "E10"])));
    // None is left, or not two.
    assert_eq!(offered("E10", &["E10"], &["E10"]), None);
    assert_eq!(offered("A1", &["E10"], &["A1", "E10"]), None);
}

#[test]
fn a_party_with_a_wheelchair_leaves_a_single_seat_when_no_other_place_leaves_none() {
    let policy = Policy { no_single_seat: true, ..wheelchair_reserved_policy() };
    let one_place = cinema_with(policy, &["E6"]);
    one_place.when(with_a_wheelchair(&["E8", "E9", "E10"])).event();
}

#[test]
fn a_refusal_looks_for_no_other_seats_until_it_is_asked_for_them() {
    let inside = cinema_with(no_single_seat(), &["D5"]);
    let looked = SEATS_SCANNED.get();
    let refused = inside.when(hold(1, ANN, &["D5"])).decided;
    assert_eq!(SEATS_SCANNED.get(), looked);
    let Err(Refusal::SeatsTaken { alternative, .. }) = refused else { panic!("{refused:?}") };
    assert_eq!(alternative.seek(), Some(seats(&["D4"])));
    assert!(SEATS_SCANNED.get() > looked);
}

#[test]
fn what_is_offered_was_free_when_the_seats_were_refused_whatever_happened_since() {
    let mut inside = cinema_with(policy(), &["D5"]);
    let refused = inside.when(hold(1, ANN, &["D5"])).decided;
    inside.execute(hold(2, ANN, &["D4"]));
    inside.apply_event(released(at(1), 9, BEN, &["D5"]));
    let Err(Refusal::SeatsTaken { alternative, .. }) = refused else { panic!("{refused:?}") };
    assert_eq!(alternative.seek(), Some(seats(&["D4"])));
}
