//! Visitors who find no seats, or decline them, keep their place.

use usher_events::event::*;
use usher_events::ids::Ticket;
use usher_events::plan::SeatKind;
use usher_events::policy::Policy;
use usher_events::time::Timestamp;

use super::fixtures::*;
use super::{Refusal, Scenario, at, given};
use crate::{Command, Schedule};

const FIRST_FIVE_SEATS: [&str; 5] = ["A1", "A2", "A3", "A4", "B1"];

fn seven_seat_schedule() -> Schedule {
    let policy = Policy {
        capacity: 10,
        max_seats: 7,
        misses: 0,
        only_while_seats_last: true,
        waitlist_enter_within_s: Some(1_800),
        ..policy()
    };
    Schedule { policy, showings: vec![showing(EVENING_SHOWING)], ..schedule() }
}

/// Ann has booked five seats. Ben and Cat are admitted for B2 and B3, and Dan waits.
fn two_seats_left(schedule: Schedule) -> Scenario {
    let mut events = open_events_with_schedule(schedule);
    events.extend([joined_event(ANN, 1), joined_event(BEN, 2), joined_event(CAT, 3), joined_event(DAN, 4)]);
    events.extend([
        admitted_event(at(1), &[(ANN, 1)]),
        entered_event(ANN, at(1)),
        held_event(at(1), 1, ANN, &FIRST_FIVE_SEATS),
        booked_event(at(1), 1, ANN, &FIRST_FIVE_SEATS).into(),
        admitted_event(at(2), &[(BEN, 2), (CAT, 3)]),
    ]);
    given(events).at(at(3))
}

fn ben_took_both() -> Scenario {
    let mut sale = two_seats_left(seven_seat_schedule());
    sale.execute(Command::Enter { ticket: BEN });
    sale.execute(hold(2, BEN, &["B2", "B3"]));
    sale.execute(confirm(2, 2, "ben"));
    sale
}

fn requeued(at: Timestamp, ticket: Ticket, skipped: bool) -> VisitorsRequeued {
    VisitorsRequeued { at, waiting: vec![ticket], waitlisted: Vec::new(), skipped }
}

/// Runs the timers at second `seconds`, and returns whom they admit.
fn admitted_at(sale: &mut Scenario, seconds: i64) -> Vec<Ticket> {
    sale.now = at(seconds);
    let mut admitted = Vec::new();
    for event in sale.run_due_timers() {
        if let Event::VisitorsAdmitted(event) = event {
            admitted.extend(event.admitted.iter().map(|one| one.ticket));
        }
    }
    admitted
}

#[test]
fn an_admission_that_expires_without_seats_requeues_the_visitor_instead_of_counting_a_miss() {
    let mut sale = ben_took_both().at(at(122));
    assert_eq!(sale.run_due_timers(), [requeued(at(122), CAT, true).into()]);
    sale.execute(cancel_seat(1, "A1"));
    assert_eq!(admitted_at(&mut sale, 123), [CAT]);
}

#[test]
fn a_visit_that_ends_without_seats_requeues_the_visitor() {
    let inside = ben_took_both().and(entered_event(CAT, at(3)));
    inside.when(Command::LeaveWindow { ticket: CAT }).then(requeued(at(3), CAT, true));
    assert_eq!(inside.at(at(603)).run_due_timers(), [requeued(at(603), CAT, true).into()]);
}

#[test]
fn a_visitor_is_admitted_again_if_a_seat_is_freed_just_before_their_turn_expires() {
    let mut sale = ben_took_both().at(at(121));
    sale.execute(cancel_seat(1, "A1"));
    let mut sale = sale.at(at(122));
    assert_eq!(
        sale.run_due_timers(),
        [requeued(at(122), CAT, false).into(), admitted_event(at(122), &[(CAT, 3)])]
    );
    let missed = AdmissionsExpired { at: at(242), away: vec![], spent: vec![CAT] };
    assert_eq!(
        sale.at(at(242)).run_due_timers()[0],
        missed.into(),
        "a turn missed while a seat was free must spend the ticket"
    );
}

#[test]
fn a_visitor_who_declines_is_skipped_only_while_no_other_seat_is_free() {
    let mut sale = two_seats_left(seven_seat_schedule());
    sale.execute(Command::Decline { ticket: BEN });
    sale.when(Command::Decline { ticket: BEN }).then_repeated();
    assert_eq!(admitted_at(&mut sale, 4), [DAN]);
    sale.execute(Command::Decline { ticket: DAN });
    sale.execute(Command::GoAway { indexes: vec![1] });
    sale.execute(Command::Return { indexes: vec![1] });
    assert_eq!(admitted_at(&mut sale, 5), [], "going away and returning must not earn another turn");
    sale.execute(cancel_seat(1, "A1"));
    assert_eq!(admitted_at(&mut sale.clone(), 6), [BEN, DAN]);
    sale.execute(Command::Enter { ticket: CAT });
    sale.execute(hold(3, CAT, &["A1"]));
    assert_eq!(admitted_at(&mut sale, 6), [], "nobody may be admitted once the freed seat is held");
}

#[test]
fn a_channel_may_take_seats_that_every_waiting_visitor_has_declined_until_another_seat_is_freed() {
    let take = || hold(9, Ticket::for_channel("kiosk-1").unwrap(), &["B2"]);
    let waiting = Refusal::VisitorsFirst { reason: "visitors-waiting" };
    let mut sale = two_seats_left(seven_seat_schedule());
    sale.execute(Command::Decline { ticket: BEN });
    sale.execute(Command::Decline { ticket: CAT });
    sale.when(take()).then_refused(waiting.clone());
    assert_eq!(admitted_at(&mut sale, 4), [DAN]);
    sale.execute(Command::Decline { ticket: DAN });
    sale.when(take()).then_accepted();
    sale.execute(cancel_seat(1, "A1"));
    sale.when(take()).then_refused(waiting);
}

#[test]
fn a_requeued_visitor_who_was_waitlisted_returns_to_the_waitlist() {
    let mut sale = ben_took_both();
    let listed = |at| VisitorsRequeued { at, waiting: Vec::new(), waitlisted: vec![CAT], skipped: true };
    sale.when(Command::JoinWaitlist { ticket: CAT }).then(listed(at(3)));
    sale.execute(Command::JoinWaitlist { ticket: CAT });
    sale.execute(cancel_seat(1, "A1"));
    assert_eq!(admitted_at(&mut sale, 4), [CAT]);
    sale.execute(Command::Enter { ticket: CAT });
    sale.when(Command::Decline { ticket: CAT }).then(listed(at(4)));
}

#[test]
fn a_declined_wheelchair_space_is_offered_again_when_it_goes_on_general_sale() {
    let mut schedule = seven_seat_schedule();
    schedule.policy.wheelchair_until_s = Some(86_300);
    let hall = schedule.plans.get_mut(&plan_name("hall")).unwrap();
    hall.details.kinds = seats(&["B2", "B3"]).into_iter().map(|seat| (seat, SeatKind::Wheelchair)).collect();
    let mut sale = two_seats_left(schedule);
    sale.execute(Command::Leave { ticket: DAN });
    sale.execute(Command::Decline { ticket: BEN });
    sale.execute(Command::Decline { ticket: CAT });
    assert_eq!(sale.opening.next_due(sale.now), Some(at(100)));
    assert_eq!(admitted_at(&mut sale, 100), [BEN, CAT]);
}

#[test]
fn declining_is_refused_before_admission_after_a_hold_or_if_admissions_ignore_seats() {
    let refused = |sale: &Scenario, ticket, reason| {
        sale.when(Command::Decline { ticket }).then_refused(Refusal::CannotDecline { reason });
    };
    let mut sale = two_seats_left(seven_seat_schedule());
    refused(&sale, DAN, "not-admitted");
    sale.execute(Command::Enter { ticket: BEN });
    sale.execute(hold(2, BEN, &["B2"]));
    sale.execute(release(2, BEN));
    refused(&sale, BEN, "held-seats");
    refused(&given(ann_inside()), ANN, "off");
}
