//! In a sale at several venues, visitors who wait for their own venue hold up nobody.

use usher_events::event::TicketState;
use usher_events::ids::{Actor, Ticket};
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

impl Scenario {
    /// Does what the writer does for `DELETE .../admission?away=true`, and returns the ticket's state.
    fn decline_and_go_away(&mut self, ticket: Ticket) -> Result<TicketState, Refusal> {
        let request = self.request(Actor::Visitor(ticket), Command::Decline { ticket, go_away: true });
        if let Decision::Accepted(event) = self.opening.decide(&request)? {
            self.apply_event(event);
        }

        let follow_up = self.opening.follow_up(&request);
        if let Some(Ok(Decision::Accepted(event))) = follow_up.map(|command| self.when(command).decision) {
            self.apply_event(event);
        }
        Ok(self.state_and_number(ticket).0)
    }

    fn free_a_seat(&mut self) {
        self.execute(Command::Enter { ticket: CAT });
        self.execute(hold(1, CAT, &["A1"]));
        self.execute(release(1, CAT));
        self.run_due_timers();
    }
}

#[test]
fn a_visitor_who_goes_away_keeps_their_number_and_is_admitted_only_after_returning() {
    let mut sale = national_sale(3);
    assert_eq!(sale.decline_and_go_away(ANN), Ok(TicketState::Away));

    sale.free_a_seat();
    assert_eq!(sale.state_and_number(ANN), (TicketState::Away, Some(1)));

    sale.execute(Command::Return { indexes: vec![0] });
    sale.run_due_timers();
    assert_eq!(sale.state_and_number(ANN), (TicketState::Admitted, Some(1)));
    assert_eq!(sale.opening.missed_turns(&ANN), Ok(0));
}

#[test]
fn a_retry_leaves_the_visitor_away_even_after_all_skips_have_ended() {
    let mut sale = national_sale(3);
    sale.decline_and_go_away(ANN).unwrap();
    assert_eq!(sale.decline_and_go_away(ANN), Ok(TicketState::Away));

    sale.execute(Command::AddShowing { showing: showing_at("late", "Jeju"), start_offset_s: 0 });
    assert_eq!(sale.decline_and_go_away(ANN), Ok(TicketState::Away));
}

#[test]
fn a_retry_marks_the_visitor_away_if_only_the_decline_was_recorded() {
    let mut sale = national_sale(3);
    sale.execute(Command::Decline { ticket: ANN });
    assert_eq!(sale.decline_and_go_away(ANN), Ok(TicketState::Away));
}

#[test]
fn a_visitor_who_may_not_decline_cannot_go_away() {
    let mut sale = national_sale(3).and(joined_event(DAN, 4));
    assert_eq!(sale.decline_and_go_away(DAN), Err(Refusal::CannotDecline { reason: "not-admitted" }));

    sale.free_a_seat();
    assert_eq!(sale.decline_and_go_away(CAT), Err(Refusal::CannotDecline { reason: "held-seats" }));
}

#[test]
fn a_sale_is_wide_only_with_several_venues_on_sale_and_more_seats_than_its_capacity() {
    let jeju = || showing_at(EVENING_SHOWING, "Jeju");
    let past = Showing { starts_at: at(-90_000), ..showing_at("matinee", "Seoul") };

    for (mut sale, expected, case) in [
        (national_sale(SEAT_COUNT - 1), TicketState::Away, "one seat more than the capacity"),
        (national_sale(SEAT_COUNT), TicketState::Waiting, "as many seats as the capacity"),
        (sale([jeju(), showing_at("matinee", "JE-JU")], 3), TicketState::Waiting, "two spellings"),
        (sale([jeju(), showing("matinee")], 3), TicketState::Waiting, "a showing without a venue"),
        (sale([jeju(), past], 3), TicketState::Waiting, "the other venue's showing is no longer sold"),
    ] {
        assert_eq!(sale.decline_and_go_away(ANN), Ok(expected), "{case}");
    }
}

#[test]
fn the_waitlist_of_a_wide_sale_takes_a_tenth_of_the_capacity_rounded_up() {
    let one_venue = sale([showing(EVENING_SHOWING), showing("matinee")], 10);

    for (mut sale, expected) in [(national_sale(10), 1), (national_sale(11), 2), (one_venue, 3)] {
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

        assert_eq!(listed, expected);
        sale.when(Command::JoinWaitlist { ticket: ANN }).then_repeated();
    }
}

#[test]
fn a_visitor_on_the_waitlist_stays_on_it_instead_of_going_away() {
    let mut sale = national_sale(3);
    sale.execute(Command::Decline { ticket: ANN });
    sale.execute(Command::JoinWaitlist { ticket: ANN });
    sale.free_a_seat();

    assert_eq!(sale.decline_and_go_away(ANN), Ok(TicketState::Waiting));
}

#[test]
fn the_last_moment_to_hold_is_postponed_by_a_takeover_but_not_by_a_hold() {
    let mut sale = given(ann_inside()).at(at(600));
    sale.execute(hold(1, ANN, &["A1"]));
    assert_eq!(sale.opening.hold_by(&ANN), Some(at(601)));
    assert_eq!(sale.opening.hold_by(&BEN), None);

    assert_eq!(sale.after_takeover().opening.hold_by(&ANN), Some(at(630)));
}
