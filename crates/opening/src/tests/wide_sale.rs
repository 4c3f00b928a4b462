//! The waitlist of a sale at several venues is limited.

use usher_events::plan::Showing;
use usher_events::policy::Policy;

use super::fixtures::*;
use super::{Refusal, Scenario, at, given};
use crate::{Command, Decision, Schedule};

const SEAT_COUNT: u32 = 14;

fn showing_at(name: &str, venue: &str) -> Showing {
    Showing { venue: Some(venue.to_owned()), ..showing(name) }
}

/// A sale of two showings, in which Ann, Ben and Cat are admitted.
fn sale(showings: [Showing; 2], capacity: u32) -> Scenario {
    let policy =
        Policy { capacity, only_while_seats_last: true, waitlist_enter_within_s: Some(1_800), ..policy() };
    let mut events = open_events_with_schedule(Schedule { policy, showings: showings.into(), ..schedule() });

    events.extend([joined_event(ANN, 1), joined_event(BEN, 2), joined_event(CAT, 3)]);
    events.push(admitted_event(at(1), &[(ANN, 1), (BEN, 2), (CAT, 3)]));
    given(events).at(at(2))
}

fn national_sale(capacity: u32) -> Scenario {
    sale([showing_at(EVENING_SHOWING, "Jeju"), showing_at("matinee", "Seoul")], capacity)
}

/// Lets Ann, Ben and Cat decline and ask for the waitlist. Returns how many got on it.
fn fill_waitlist(mut sale: Scenario) -> u32 {
    let mut listed = 0;
    for ticket in [ANN, BEN, CAT] {
        sale.execute(Command::Decline { ticket });
        match sale.when(Command::JoinWaitlist { ticket }).decision {
            Ok(Decision::Accepted(event)) => {
                sale.apply_event(event);
                listed += 1;
            }
            refused => assert_eq!(refused, Err(Refusal::NoWaitlist { reason: "seats-left" })),
        }
    }

    sale.when(Command::JoinWaitlist { ticket: ANN }).then_repeated();
    listed
}

#[test]
fn the_waitlist_of_a_wide_sale_takes_a_tenth_of_the_capacity_rounded_up() {
    assert_eq!(fill_waitlist(national_sale(10)), 1);
    assert_eq!(fill_waitlist(national_sale(11)), 2);
}

#[test]
fn a_sale_is_wide_only_with_several_venues_on_sale_and_more_seats_than_its_capacity() {
    let jeju = || showing_at(EVENING_SHOWING, "Jeju");
    let past = Showing { starts_at: at(-90_000), ..showing_at("matinee", "Seoul") };

    for (sale, is_wide, case) in [
        (national_sale(SEAT_COUNT - 1), true, "one seat more than the capacity"),
        (national_sale(SEAT_COUNT), false, "as many seats as the capacity"),
        (sale([jeju(), showing_at("matinee", "JE-JU")], 3), false, "two spellings"),
        (sale([jeju(), showing("matinee")], 3), false, "a showing without a venue"),
        (sale([jeju(), past], 3), false, "the other venue's showing is no longer sold"),
    ] {
        assert_eq!(fill_waitlist(sale) < 3, is_wide, "{case}");
    }
}

#[test]
fn the_last_moment_to_hold_is_postponed_by_a_takeover_but_not_by_a_hold() {
    let mut sale = given(ann_inside()).at(at(600));
    sale.execute(hold(1, ANN, &["A1"]));
    assert_eq!(sale.opening.hold_by(&ANN), Some(at(601)));
    assert_eq!(sale.opening.hold_by(&BEN), None);

    assert_eq!(sale.after_takeover().opening.hold_by(&ANN), Some(at(630)));
}
