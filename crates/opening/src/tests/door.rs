//! Tests of check-ins and of replacing a booking's door code.

use usher_events::event::Event;
use usher_events::ids::{Actor, CheckInId};
use uuid::Uuid;

use super::fixtures::*;
use super::showings::change_showing_command;
use super::staff::{move_booking_command, with_booking_and_hold};
use super::{Command, CommandResult, Refusal, Request, Scenario, at};
use crate::{Arrival, ShowingPatch};

fn check_in_id(id: u128) -> CheckInId {
    CheckInId(Uuid::from_u128(0x5000 + id))
}

/// A check-in for the given seats of Ann's booking, or for all of them if none are given.
fn check_in_command(scan: u128, names: &[&str], offline_s: Option<i64>) -> Command {
    let (showing, door) = (Some(showing_id(EVENING_SHOWING)), format!("Door {scan}"));
    let arrival = Arrival {
        reference: nth_reference(0),
        showing,
        door,
        seats: seats(names),
        entered_at: offline_s.map(at),
        refuses_unpaid: false,
    };
    Command::CheckIn { check_in: check_in_id(scan), arrival }
}

impl Scenario {
    /// Asserts that `command` is refused as already checked in, and returns the door of the first check-in.
    #[track_caller]
    fn door_of_earlier_check_in(&self, actor: Actor, command: Command) -> String {
        match self.when_by(actor, command).decision {
            Err(Refusal::AlreadyIn { first, .. }) => first.door,
            other => panic!("{other:?}"),
        }
    }
}

fn staff_actor() -> Actor {
    Actor::Operator("desk".into())
}

#[test]
fn a_second_check_in_is_refused_online_but_recorded_if_offline() {
    let mut doors = with_booking_and_hold().and(closed_event(at(100)));
    doors.execute(check_in_command(1, &[], None));
    // The response was lost, so the scanner admitted the guests offline and resends the same id.
    doors.when(check_in_command(1, &[], Some(100))).then_repeated();
    assert_eq!(doors.door_of_earlier_check_in(staff_actor(), check_in_command(2, &[], None)), "Door 1");
    doors.execute(check_in_command(3, &[], Some(90)));
    let CommandResult::Guests { check_ins, .. } = doors.command_result(&check_in_command(3, &[], None))
    else {
        panic!()
    };
    assert_eq!(
        check_ins.iter().map(|it| (it.check_in, it.at)).collect::<Vec<_>>(),
        [(check_in_id(1), at(100)), (check_in_id(3), at(90))]
    );
    (4..18).for_each(|scan| drop(doors.execute(check_in_command(scan, &[], Some(90)))));
    assert_eq!(doors.door_of_earlier_check_in(staff_actor(), check_in_command(18, &[], Some(90))), "Door 3");
}

#[test]
fn seats_check_in_separately_and_stay_checked_in_after_a_move() {
    let mut doors = with_booking_and_hold();
    assert!(matches!(
        doors.when(check_in_command(1, &["A3"], None)).decision,
        Err(Refusal::UnknownSeats { .. })
    ));
    doors.execute(check_in_command(1, &["A1"], None));
    doors.execute_with_fresh_id(move_booking_command(&["B1", "A2"], None));
    assert_eq!(doors.door_of_earlier_check_in(staff_actor(), check_in_command(2, &["B1"], None)), "Door 1");
    assert!(
        matches!(doors.execute(check_in_command(3, &[], None)), Event::CheckedIn(rest) if rest.seats == seats(&["A2"]))
    );
    assert_eq!(doors.door_of_earlier_check_in(staff_actor(), check_in_command(4, &[], None)), "Door 1");
}

#[test]
fn guests_can_check_in_again_after_an_undo() {
    let mut doors = with_booking_and_hold();
    let undo = || Command::UndoCheckIn { check_in: check_in_id(1) };
    doors.when(undo()).then_refused(Refusal::UnknownCheckIn);
    doors.execute(check_in_command(1, &[], None));
    doors.execute(undo());
    doors.execute(check_in_command(2, &[], None));
    doors.when(undo()).then_repeated();
    assert_eq!(doors.door_of_earlier_check_in(staff_actor(), check_in_command(3, &[], None)), "Door 2");
}

#[test]
fn a_visitor_cancels_only_seats_that_are_not_checked_in_and_staff_cancel_any() {
    let mut doors = with_booking_and_hold();
    doors.execute_with_fresh_id(change_policy(serde_json::json!({"cancel_until_s": 0})));
    doors.execute(check_in_command(1, &["A1"], None));
    for command in [cancel(1), cancel_seat(1, "A1")] {
        assert_eq!(doors.door_of_earlier_check_in(Actor::Visitor(ANN), command), "Door 1");
    }
    doors.execute_as(Actor::Visitor(ANN), cancel_seat(1, "A2"));
    doors.execute_as(staff_actor(), cancel(1));
}

#[test]
fn replaced_codes_and_cancelled_bookings_allow_only_offline_check_ins() {
    let (mut replaced, mut cancelled) = (with_booking_and_hold(), with_booking_and_hold());
    let event = replaced.execute_with_fresh_id(Command::ReplaceCode { booking: booking_id(1) });
    assert!(matches!(event, Event::CodeReplaced(new) if new.reference == nth_reference(1)));
    let next = replaced.execute(confirm(2, 2, "ben"));
    assert!(matches!(next, Event::BookingConfirmed(next) if next.reference == Some(nth_reference(2))));
    cancelled.execute(cancel(1));
    for (doors, refusal) in
        [(&mut replaced, Refusal::CodeReplaced), (&mut cancelled, Refusal::BookingCancelled)]
    {
        doors.when(check_in_command(1, &[], None)).then_refused(refusal);
        doors.execute(check_in_command(1, &[], Some(3)));
    }
}

#[test]
fn an_offline_check_in_counts_for_the_seat_that_its_guest_was_moved_to() {
    let mut doors = with_booking_and_hold();
    doors.execute_with_fresh_id(move_booking_command(&["B1", "A2"], None));
    doors.execute_with_fresh_id(move_booking_command(&["B2", "A2"], None));
    doors.execute(check_in_command(1, &["A1"], Some(4)));
    assert_eq!(doors.door_of_earlier_check_in(staff_actor(), check_in_command(2, &["B2"], None)), "Door 1");
}

fn at_any_door(mut command: Command) -> Command {
    if let Command::CheckIn { arrival, .. } = &mut command {
        arrival.showing = None;
    }
    command
}

#[test]
fn a_door_without_a_showing_admits_from_an_hour_before_the_start_until_the_end() {
    const START_S: i64 = 86_400;
    let admits = |doors: &Scenario, offset_s| {
        let outcome =
            doors.clone().at(at(START_S + offset_s)).when(at_any_door(check_in_command(1, &[], None)));
        outcome.decision.inspect_err(|refusal| assert_eq!(refusal.kind(), "wrong-time")).is_ok()
    };
    let mut doors = with_booking_and_hold();
    assert_eq!(
        [-3_601, -3_600, 3_600, 3_601].map(|offset_s| admits(&doors, offset_s)),
        [false, true, true, false]
    );

    let ends_at = Some(Some(at(START_S + 9_000)));
    doors.execute_with_fresh_id(change_showing_command(ShowingPatch { ends_at, ..ShowingPatch::default() }));
    assert_eq!([9_000, 9_001].map(|offset_s| admits(&doors, offset_s)), [true, false]);
}

#[test]
fn a_ticket_for_tomorrow_is_checked_in_if_the_door_names_its_showing_or_was_offline() {
    with_booking_and_hold().when(check_in_command(1, &[], None)).then_accepted();
    with_booking_and_hold().when(at_any_door(check_in_command(1, &[], Some(3)))).then_accepted();
}

#[test]
fn a_reference_follows_from_the_requests_random_number_and_is_never_issued_twice() {
    let sale = with_booking_and_hold();
    let reference = |random| {
        let request = sale.request(Actor::Merchant("shop".into()), confirm(2, 2, "card"));
        let Event::BookingConfirmed(booked) = sale.decide(Request { random, ..request }).then_accepted()
        else {
            panic!()
        };
        booked.reference.unwrap()
    };

    assert_eq!(reference(4_711), nth_reference(4_711));
    assert_eq!(reference(0), nth_reference(1), "Ann's booking has the reference 0");
}

#[test]
fn a_lost_bookings_code_does_not_stand_for_a_later_booking_with_the_same_reference() {
    let mut restored = with_booking_and_hold();
    let with_code = |sale: &Scenario, booking| {
        sale.opening.booking_with_code(&nth_reference(0), Some(booking_id(booking)))
    };
    assert_eq!(with_code(&restored, 1), Ok(booking_id(1)));
    assert_eq!(with_code(&restored, 7), Err(Refusal::UnknownBooking));

    restored.execute(Command::ReplaceCode { booking: booking_id(1) });
    assert_eq!(with_code(&restored, 1), Err(Refusal::CodeReplaced));
    assert_eq!(with_code(&restored, 7), Err(Refusal::UnknownBooking));
}
