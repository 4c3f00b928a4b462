//! Who is called in when little is left.

use usher_events::event::*;
use usher_events::plan::{SeatKind, Showing};
use usher_events::policy::Policy;

use super::facts::*;
use super::{Given, Refusal, at, given};
use crate::{Command, Schedule};

/// One hall of seven seats, and room for ten.
fn small() -> Schedule {
    let policy = Policy { capacity: 10, max_seats: 7, only_while_seats_last: true, ..policy() };
    Schedule { policy, showings: vec![showing(EVENING)], ..schedule() }
}

/// Four in line, of whom Ann is inside and holds these seats.
fn ann_holds(schedule: Schedule, names: &[&str]) -> Given {
    let mut events = open_as(schedule);
    events.extend([joined(ANN, 1), joined(BEN, 2), joined(CAT, 3), joined(DAN, 4)]);
    events.extend([admitted(at(1), &[(ANN, 1)]), entered(ANN, at(1)), held(at(2), 1, ANN, names)]);
    given(events)
}

const ALL: [&str; 7] = ["A1", "A2", "A3", "A4", "B1", "B2", "B3"];

#[test]
fn nobody_is_called_into_a_hall_that_is_sold_out() {
    let sold_out = ann_holds(small(), &ALL).at(at(3));
    sold_out.when(Command::AdmitNext).then_refused(Refusal::NotDue);
    assert_eq!(sold_out.opening.next_due(at(3)), Some(at(302)), "what is held may come back");
    let booked = BookingConfirmed { visit_ended: false, ..booked(at(4), 1, ANN, &ALL) };
    let gone = sold_out.and(booked.into()).at(at(5));
    gone.when(Command::AdmitNext).then_refused(Refusal::NotDue);
    gone.when(admit(1, 1)).event();
}

#[test]
fn when_seats_come_back_as_many_are_called_as_there_are_seats() {
    let swap = swapped(at(3), 1, ANN, &ALL[..2], &ALL[2..]);
    let two_free = ann_holds(small(), &ALL).and(swap);
    two_free.when(Command::AdmitNext).then(admitted(at(3), &[(BEN, 2), (CAT, 3)]));
    let both_called = two_free.and(admitted(at(3), &[(BEN, 2), (CAT, 3)])).at(at(4));
    both_called.when(Command::AdmitNext).then_refused(Refusal::NotDue);
    let ben_left = both_called.and(left(at(5), BEN));
    ben_left.when(Command::AdmitNext).then(admitted(at(5), &[(DAN, 4)]));
}

#[test]
fn when_the_sale_is_over_nobody_is_called_any_more() {
    let mut schedule = small();
    schedule.policy.sold_until_s = -86_300;
    let line = ann_holds(schedule, &ALL[..1]);
    line.when(Command::AdmitNext).event();
    line.at(at(100)).when(Command::AdmitNext).then_refused(Refusal::NotDue);
}

#[test]
fn places_for_wheelchairs_call_nobody_before_they_are_for_everybody_and_the_houses_never() {
    let mut schedule = small();
    schedule.policy.wheelchair_until_s = Some(86_300);
    let kinds = [("B2", SeatKind::House), ("B3", SeatKind::Wheelchair)];
    let hall = schedule.plans.get_mut(&plan_name("hall")).unwrap();
    hall.details.kinds = kinds.map(|(name, kind)| (seats(&[name]).remove(0), kind)).into();
    let line = ann_holds(schedule, &ALL[..5]);
    line.when(Command::AdmitNext).then_refused(Refusal::NotDue);
    assert_eq!(line.opening.next_due(line.now), Some(at(100)));
    line.at(at(100)).when(Command::AdmitNext).then(admitted(at(100), &[(BEN, 2)]));
}

#[test]
fn an_opening_that_sells_no_seats_itself_calls_whoever_has_room() {
    let asked = Schedule { showings: vec![], plans: [].into(), ..small() };
    let line = given(open_as(asked)).and(joined(ANN, 1)).and(joined(BEN, 2));
    line.when(Command::AdmitNext).then(admitted(at(0), &[(ANN, 1), (BEN, 2)]));
}

#[test]
fn admissions_follow_the_showings_and_seats_that_change_during_the_sale() {
    let mut line =
        ann_holds(Schedule { policy: Policy { sold_until_s: 600, ..small().policy }, ..small() }, &ALL)
            .at(at(3));
    let matinee = showing("matinee");
    let changed = |showing| Event::from(ShowingChanged { at: at(3), showing });
    let (id, all) = (matinee.showing.clone(), seats(&ALL));
    let (reason, kept) = ("stage".to_owned(), vec![]);
    let blocked =
        SeatsBlocked { at: at(3), showing: id.clone(), seats: all.clone(), reason, until: None, kept };
    assert!(line.opening.due(at(3)).is_none());
    for (event, admits) in [
        (ShowingAdded { at: at(3), showing: matinee.clone() }.into(), true),
        (blocked.into(), false),
        (SeatsUnblocked { at: at(3), showing: id, seats: all, by_hand: true }.into(), true),
        (changed(Showing { cancelled: true, ..matinee.clone() }), false),
        (changed(matinee.clone()), true),
        (changed(Showing { starts_at: at(0), ..matinee }), true),
        (
            PolicyChanged {
                at: at(3),
                policy: Policy { sold_until_s: 3, ..small().policy },
                changed: vec![],
            }
            .into(),
            false,
        ),
    ] {
        line.happened(event.clone());
        assert_eq!(line.opening.due(at(3)).is_some(), admits, "after {event:?}");
    }
}
