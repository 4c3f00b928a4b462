//! Tests of swapping a hold's seats for other seats.

use usher_events::event::*;
use usher_events::policy::Policy;
use usher_events::states::OpeningState;

use super::best::cinema_scenario;
use super::fixtures::*;
use super::seat_rules::rule_violations;
use super::{Refusal, Scenario, at, given};
use crate::{SeatConflict, SeatProblem, SeatRule};

/// Ann and Ben are in the seat window, and Ann holds A1 and A2 until second 302.
fn ann_holding_two_seats() -> Scenario {
    given(ann_and_ben_inside()).and(held_event(at(2), 1, ANN, &["A1", "A2"]))
}

fn anns_swap_event(freed: &[&str], now: &[&str]) -> Event {
    swapped_event(at(2), 1, ANN, freed, now)
}

#[test]
fn a_swap_replaces_seats_and_keeps_the_deadline() {
    ann_holding_two_seats()
        .when(swap(1, ANN, &["B1", "B2"]))
        .then(anns_swap_event(&["A1", "A2"], &["B1", "B2"]));
    ann_holding_two_seats().when(swap(1, ANN, &["A2", "A3"])).then(anns_swap_event(&["A1"], &["A2", "A3"]));
    ann_holding_two_seats().when(swap(1, ANN, &["A2"])).then(anns_swap_event(&["A1"], &["A2"]));
    ann_holding_two_seats()
        .when(swap(1, ANN, &["A1", "A2", "A3"]))
        .then(anns_swap_event(&[], &["A1", "A2", "A3"]));
}

#[test]
fn a_refused_swap_keeps_the_old_seats() {
    let both_hold = ann_holding_two_seats().and(held_event(at(2), 2, BEN, &["A3"]));
    let taken = SeatConflict { seat: seats(&["A3"]).remove(0), why: SeatProblem::Held };
    let alternative = Some(seats(&["A1", "A2"])).into();
    let refusal =
        Refusal::SeatsTaken { showing: showing_id(EVENING_SHOWING), conflicts: vec![taken], alternative };
    both_hold.when(swap(1, ANN, &["A2", "A3"])).then_refused(refusal);
    assert!(both_hold.when(hold(3, BEN, &["A1"])).decision.is_err(), "Ann must still hold A1");
}

#[test]
fn a_swap_to_the_same_seats_is_a_no_op() {
    ann_holding_two_seats().when(swap(1, ANN, &["A2", "A1"])).then_already_applied();
}

#[test]
fn retrying_a_swap_has_no_second_effect() {
    let mut holds = ann_holding_two_seats();
    holds.execute(swap(1, ANN, &["B1", "B2"]));
    holds.when(swap(1, ANN, &["B1", "B2"])).then_repeated();
    holds.when(swap(1, ANN, &["A1"])).then_refused(Refusal::IdReused);
}

#[test]
fn only_the_seats_after_a_swap_count_towards_the_seat_limit() {
    let holds = ann_holding_two_seats().and(held_event(at(2), 2, ANN, &["A4"]));
    holds.when(swap(1, ANN, &["B1", "B2", "B3"])).then_accepted();
    let refusal = Refusal::TooManySeats { max_seats: 4, held: 1, booked: 0 };
    holds.when(swap(1, ANN, &["A1", "B1", "B2", "B3"])).then_refused(refusal);
}

#[test]
fn seat_rules_apply_to_swaps_and_treat_the_old_seats_as_free() {
    let policy = Policy { no_single_seat: true, ..policy() };
    let holds = cinema_scenario(policy, &[]).and(held_event(at(2), 1, ANN, &["D1", "D2"]));
    holds.when(swap(1, ANN, &["D4", "D5"])).then_accepted();
    let refusal = rule_violations(&[("D1", SeatRule::NoSingleSeat)], Some(&["D1", "D2"]));
    holds.when(swap(1, ANN, &["D2", "D3"])).then_refused(refusal);
}

#[test]
fn visitors_can_swap_only_their_own_live_holds_before_the_close() {
    ann_holding_two_seats().when(swap(1, BEN, &["B1"])).then_refused(Refusal::UnknownHold);
    ann_holding_two_seats().when(swap(1, ANN, &[])).then_invalid("seats");
    let over = ann_holding_two_seats().and(released_event(at(3), 1, ANN, &["A1", "A2"]));
    let refusal = Refusal::HoldOver { hold: hold_id(1), expired_at: Some(at(302)) };
    over.when(swap(1, ANN, &["B1"])).then_refused(refusal);
    let refusal = Refusal::WrongState { state: OpeningState::Closed };
    ann_holding_two_seats().and(closed_event(at(3))).when(swap(1, ANN, &["B1"])).then_refused(refusal);
}
