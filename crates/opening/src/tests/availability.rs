//! Admissions when few seats are left.

use usher_events::event::*;
use usher_events::plan::{SeatKind, Showing};
use usher_events::policy::Policy;

use super::fixtures::*;
use super::{Refusal, Scenario, at, given};
use crate::{Command, Schedule};

/// One hall of seven seats, with a seat window capacity of ten.
fn seven_seat_schedule() -> Schedule {
    let policy = Policy { capacity: 10, max_seats: 7, only_while_seats_last: true, ..policy() };
    Schedule { policy, showings: vec![showing(EVENING_SHOWING)], ..schedule() }
}

/// Four visitors have joined. Ann is inside and holds the given seats.
fn scenario_where_ann_holds(schedule: Schedule, names: &[&str]) -> Scenario {
    let mut events = open_events_with_schedule(schedule);
    events.extend([joined_event(ANN, 1), joined_event(BEN, 2), joined_event(CAT, 3), joined_event(DAN, 4)]);
    events.extend([
        admitted_event(at(1), &[(ANN, 1)]),
        entered_event(ANN, at(1)),
        held_event(at(2), 1, ANN, names),
    ]);
    given(events)
}

const ALL_SEATS: [&str; 7] = ["A1", "A2", "A3", "A4", "B1", "B2", "B3"];

#[test]
fn nobody_is_admitted_automatically_when_sold_out() {
    let sold_out = scenario_where_ann_holds(seven_seat_schedule(), &ALL_SEATS).at(at(3));
    sold_out.when(Command::AdmitNext).then_refused(Refusal::NotDue);
    assert_eq!(sold_out.opening.next_due(at(3)), Some(at(302)), "the next timer must be the hold's expiry");
    let booked = BookingConfirmed { visit_ended: false, ..booked_event(at(4), 1, ANN, &ALL_SEATS) };
    let gone = sold_out.and(booked.into()).at(at(5));
    gone.when(Command::AdmitNext).then_refused(Refusal::NotDue);
    gone.when(admit_manually_command(1, 1)).then_accepted();
}

#[test]
fn one_visitor_is_admitted_per_freed_seat() {
    let swap = swapped_event(at(3), 1, ANN, &ALL_SEATS[..2], &ALL_SEATS[2..]);
    let two_free = scenario_where_ann_holds(seven_seat_schedule(), &ALL_SEATS).and(swap);
    two_free.when(Command::AdmitNext).then(admitted_event(at(3), &[(BEN, 2), (CAT, 3)]));
    let both_admitted = two_free.and(admitted_event(at(3), &[(BEN, 2), (CAT, 3)])).at(at(4));
    both_admitted.when(Command::AdmitNext).then_refused(Refusal::NotDue);
    let ben_left = both_admitted.and(left_event(at(5), BEN));
    ben_left.when(Command::AdmitNext).then(admitted_event(at(5), &[(DAN, 4)]));
}

#[test]
fn nobody_is_admitted_after_the_showings_sale_ends() {
    let mut schedule = seven_seat_schedule();
    schedule.policy.sold_until_s = -86_300;
    let queue = scenario_where_ann_holds(schedule, &ALL_SEATS[..1]);
    queue.when(Command::AdmitNext).then_accepted();
    queue.at(at(100)).when(Command::AdmitNext).then_refused(Refusal::NotDue);
}

#[test]
fn a_reserved_wheelchair_space_triggers_an_admission_but_a_house_seat_does_not() {
    let mut schedule = seven_seat_schedule();
    schedule.policy.wheelchair_until_s = Some(86_300);
    let kinds = [("B2", SeatKind::House), ("B3", SeatKind::Wheelchair)];
    let hall = schedule.plans.get_mut(&plan_name("hall")).unwrap();
    hall.details.kinds = kinds.map(|(name, kind)| (seats(&[name]).remove(0), kind)).into();
    let queue = scenario_where_ann_holds(schedule, &ALL_SEATS[..5]);
    queue.when(Command::AdmitNext).then(admitted_event(at(2), &[(BEN, 2)]));
}

#[test]
fn an_opening_without_showings_admits_up_to_its_capacity() {
    let requested = Schedule { showings: vec![], plans: [].into(), ..seven_seat_schedule() };
    let queue =
        given(open_events_with_schedule(requested)).and(joined_event(ANN, 1)).and(joined_event(BEN, 2));
    queue.when(Command::AdmitNext).then(admitted_event(at(0), &[(ANN, 1), (BEN, 2)]));
}

#[test]
fn admissions_stop_and_resume_as_showings_and_seats_go_off_and_on_sale() {
    let mut queue = scenario_where_ann_holds(
        Schedule {
            policy: Policy { sold_until_s: 600, ..seven_seat_schedule().policy },
            ..seven_seat_schedule()
        },
        &ALL_SEATS,
    )
    .at(at(3));
    let matinee = showing("matinee");
    let changed = |showing| Event::from(ShowingChanged { at: at(3), showing });
    let (id, all) = (matinee.showing.clone(), seats(&ALL_SEATS));
    let (reason, kept) = ("stage".to_owned(), vec![]);
    let blocked =
        SeatsBlocked { at: at(3), showing: id.clone(), seats: all.clone(), reason, until: None, kept };
    assert!(queue.opening.due(at(3)).is_none());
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
                policy: Policy { sold_until_s: 3, ..seven_seat_schedule().policy },
                changed: vec![],
            }
            .into(),
            false,
        ),
    ] {
        queue.apply_event(event.clone());
        assert_eq!(queue.opening.due(at(3)).is_some(), admits, "after {event:?}");
    }
}
