//! Tests of seats returned during a sale, and of the waitlist.

use serde_json::json;
use usher_events::event::*;
use usher_events::policy::Policy;

use super::fixtures::*;
use super::{Refusal, Scenario, at, at_ms, given};
use crate::{Command, Schedule};

const ALL_SEATS: [&str; 7] = ["A1", "A2", "A3", "A4", "B1", "B2", "B3"];

/// A sale in one hall: Ann holds the given seats, Ben is inside until second 601, and Cat and Dan wait.
fn scenario_where_ann_holds(names: &[&str]) -> Scenario {
    let policy = Policy {
        max_seats: 7,
        only_while_seats_last: true,
        return_within_s: Some(100),
        waitlist_enter_within_s: Some(1_800),
        ..policy()
    };
    let mut events = open_events_with_schedule(Schedule {
        policy,
        showings: vec![showing(EVENING_SHOWING)],
        ..schedule()
    });
    events.extend([joined_event(ANN, 1), joined_event(BEN, 2), joined_event(CAT, 3), joined_event(DAN, 4)]);
    events.extend([
        admitted_event(at(1), &[(ANN, 1), (BEN, 2)]),
        entered_event(ANN, at(1)),
        entered_event(BEN, at(1)),
    ]);
    given(events).and(held_event(at(2), 1, ANN, names))
}

fn sold_out_scenario() -> Scenario {
    scenario_where_ann_holds(&ALL_SEATS).and(booked_event(at(3), 1, ANN, &ALL_SEATS).into())
}

/// Runs the due timers. Returns how many seats they withheld, and until when in milliseconds.
fn run_withholding_timers(given: &mut Scenario) -> Option<(usize, i64)> {
    given.run_due_timers().into_iter().find_map(|event| match event {
        Event::SeatsBlocked(event) => Some((event.seats.len(), event.until?.ms_since(at(0)))),
        _ => None,
    })
}

#[test]
fn a_cancelled_seat_is_withheld_until_current_visits_end_and_then_offered_in_queue_order() {
    let mut sale = sold_out_scenario();
    sale.execute(cancel_seat(1, "A1"));
    let [soonest, latest] =
        [0, u32::MAX].map(|random| match sale.when(Command::WithholdSeats { random }).then_accepted() {
            Event::SeatsBlocked(event) => event.until.unwrap(),
            other => panic!("{other:?}"),
        });
    assert_eq!(
        (soonest, latest),
        (at_ms(601_001), at(701)),
        "the seat must be withheld until Ben's visit ends"
    );
    assert_eq!(run_withholding_timers(&mut sale), Some((1, 651_000)));
    assert!(matches!(sale.when(hold(2, BEN, &["A1"])).decision, Err(Refusal::SeatsTaken { .. })));
    let mut sale = sale.at(at(650));
    assert!(matches!(sale.run_due_timers()[..], [Event::VisitorsRequeued(_)]));
    let back = sale.at(at(651)).run_due_timers();
    assert!(matches!(back[0], Event::SeatsUnblocked(_)));
    assert_eq!(back[1..], [admitted_event(at(651), &[(BEN, 2)])]);
}

#[test]
fn the_seats_of_a_hold_are_withheld_only_in_a_sold_out_showing() {
    for (given_up, count) in
        [(release(1, ANN), 7), (swap(1, ANN, &ALL_SEATS[..5]), 2), (Command::Leave { ticket: ANN }, 7)]
    {
        let mut sale = scenario_where_ann_holds(&ALL_SEATS);
        sale.execute(given_up);
        assert_eq!(run_withholding_timers(&mut sale), Some((count, 651_000)));
    }
    assert_eq!(
        run_withholding_timers(&mut scenario_where_ann_holds(&ALL_SEATS).at(at(302))),
        Some((7, 651_000)),
        "an expired hold's seats must be withheld"
    );
    let mut one_left = scenario_where_ann_holds(&ALL_SEATS[..6]);
    one_left.execute(release(1, ANN));
    assert_eq!(run_withholding_timers(&mut one_left), None);
}

#[test]
fn no_seats_are_withheld_if_the_policy_is_off_or_the_showing_is_cancelled() {
    let cancelled = crate::ShowingPatch { cancelled: Some(true), ..Default::default() };
    let mut called_off = sold_out_scenario();
    called_off.execute(Command::ChangeShowing {
        showing: showing_id(EVENING_SHOWING),
        patch: cancelled,
        only_if_unsold: false,
    });
    assert_eq!(run_withholding_timers(&mut called_off), None);
    let mut plain = sold_out_scenario();
    plain.execute(change_policy(json!({"return_within_s": null})));
    plain.execute(cancel(1));
    assert_eq!(run_withholding_timers(&mut plain), None);
}

#[test]
fn withheld_seats_come_back_for_the_box_office_after_the_close() {
    let mut sale = sold_out_scenario();
    sale.execute(cancel(1));
    sale.run_due_timers();
    let over = sale.and(closed_event(at(10))).at(at(651)).run_due_timers();
    assert!(matches!(over[..], [Event::SeatsUnblocked(_), Event::VisitsEnded(_)]), "{over:?}");
}

#[test]
fn returned_seats_that_staff_block_stay_blocked() {
    let (mut sale, reason) = (sold_out_scenario(), "broken".to_owned());
    let seat = seats(&["A1"]).pop();
    sale.execute(Command::CancelAndBlock { booking: booking_id(1), seat, reason: reason.clone() });
    assert_eq!(run_withholding_timers(&mut sale), None);
    sale.execute(cancel_seat(1, "A2"));
    sale.run_due_timers();
    sale.execute(Command::BlockSeats { showing: showing_id(EVENING_SHOWING), seats: seats(&["A2"]), reason });
    assert!(matches!(sale.at(at(900)).run_due_timers()[..], [Event::VisitorsRequeued(_)]));
}

#[test]
fn a_visitor_on_the_waitlist_never_goes_away_and_has_longer_to_enter() {
    let mut sale = sold_out_scenario();
    sale.execute(Command::JoinWaitlist { ticket: CAT });
    sale.when(Command::JoinWaitlist { ticket: CAT }).then_repeated();
    sale.when(Command::GoAway { indexes: vec![2, 3] }).then(went_away_event(at(3), &[DAN]));
    sale.execute(Command::Leave { ticket: BEN });
    sale.execute(cancel(1));
    sale.run_due_timers();
    let mut sale = sale.at(at(100));
    let Some(Event::VisitorsAdmitted(first)) = sale.run_due_timers().pop() else {
        panic!("expected `VisitorsAdmitted`")
    };
    assert_eq!((first.admitted.len(), first.waitlist, first.enter_by), (1, true, at(1_900)));
    assert_eq!(sale.at(at(101)).run_due_timers(), [admitted_event(at(101), &[(DAN, 4)])]);
}

#[test]
fn only_waiting_visitors_can_join_the_waitlist_and_only_when_sold_out() {
    let refused = |given: Scenario, ticket, reason| {
        given.when(Command::JoinWaitlist { ticket }).then_refused(Refusal::NoWaitlist { reason });
    };
    refused(scenario_where_ann_holds(&ALL_SEATS[..2]), CAT, "seats-left");
    refused(scenario_where_ann_holds(&ALL_SEATS[..2]), BEN, "not-waiting");
    refused(given(four_queued()), CAT, "off");
    given(open_events())
        .when(change_policy(json!({"return_within_s": 60})))
        .then_invalid("policy.return_within_s");
}

#[test]
fn an_extended_hold_cannot_swap_to_a_returned_seat_after_the_visit_deadline() {
    let mut sale = scenario_where_ann_holds(&ALL_SEATS[..6])
        .and(booked_event(at(3), 1, ANN, &ALL_SEATS[..6]).into())
        .at(at(300));
    sale.execute(hold(2, BEN, &["B3"]));
    sale.execute(cancel_seat(1, "A1"));
    assert_eq!(run_withholding_timers(&mut sale), Some((1, 651_000)));
    sale.execute(extend(2, BEN, 1));
    let mut back = sale.at(at(651));
    back.run_due_timers();
    back.when(swap(2, BEN, &["A1", "B3"])).then_refused(Refusal::TooLateToHold { until: at(601) });
}
