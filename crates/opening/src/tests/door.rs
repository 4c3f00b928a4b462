//! Check-ins, and replaced codes.

use usher_events::event::Event;
use usher_events::ids::{Actor, CheckInId};
use uuid::Uuid;

use super::facts::*;
use super::staff::{move_to, sold};
use super::{Command, Given, Refusal, Resource, at};
use crate::Arrival;

fn id(id: u128) -> CheckInId {
    CheckInId(Uuid::from_u128(0x5000 + id))
}

/// The guests of these seats of Ann's booking, or all of them.
fn arrive(scan: u128, names: &[&str], offline_s: Option<i64>) -> Command {
    let (showing, door) = (Some(showing_id(EVENING)), format!("Door {scan}"));
    let arrival = Arrival {
        reference: nth_reference(0),
        showing,
        door,
        seats: seats(names),
        entered_at: offline_s.map(at),
    };
    Command::CheckIn { check_in: id(scan), arrival }
}

impl Given {
    /// The door by which guests came in whom `command` is refused for.
    #[track_caller]
    fn came_by(&self, actor: Actor, command: Command) -> String {
        match self.when_by(actor, command).decided {
            Err(Refusal::AlreadyIn { first, .. }) => first.door,
            other => panic!("{other:?}"),
        }
    }
}

fn staff() -> Actor {
    Actor::Operator("desk".into())
}

#[test]
fn a_booking_comes_in_once_and_a_door_without_a_network_shows_who_came_twice() {
    let mut doors = sold().and(closed(at(100)));
    doors.done(arrive(1, &[], None));
    // Its answer was lost, so the door let them in by itself.
    doors.when(arrive(1, &[], Some(100))).then_repeated();
    assert_eq!(doors.came_by(staff(), arrive(2, &[], None)), "Door 1");
    doors.done(arrive(3, &[], Some(90)));
    let Resource::Guests { check_ins, .. } = doors.resource(&arrive(3, &[], None)) else { panic!() };
    assert_eq!(
        check_ins.iter().map(|it| (it.check_in, it.at)).collect::<Vec<_>>(),
        [(id(1), at(100)), (id(3), at(90))]
    );
    (4..18).for_each(|scan| drop(doors.done(arrive(scan, &[], Some(90)))));
    assert_eq!(doors.came_by(staff(), arrive(18, &[], Some(90))), "Door 3");
}

#[test]
fn a_party_arrives_seat_by_seat_also_after_a_move() {
    let mut doors = sold();
    assert!(matches!(doors.when(arrive(1, &["A3"], None)).decided, Err(Refusal::UnknownSeats { .. })));
    doors.done(arrive(1, &["A1"], None));
    doors.staff(move_to(&["B1", "A2"], None));
    assert_eq!(doors.came_by(staff(), arrive(2, &["B1"], None)), "Door 1");
    assert!(
        matches!(doors.done(arrive(3, &[], None)), Event::CheckedIn(rest) if rest.seats == seats(&["A2"]))
    );
    assert_eq!(doors.came_by(staff(), arrive(4, &[], None)), "Door 1");
}

#[test]
fn guests_come_in_again_after_their_check_in_was_undone() {
    let mut doors = sold();
    let undo = || Command::UndoCheckIn { check_in: id(1) };
    doors.when(undo()).then_refused(Refusal::UnknownCheckIn);
    doors.done(arrive(1, &[], None));
    doors.done(undo());
    doors.done(arrive(2, &[], None));
    doors.when(undo()).then_repeated();
    assert_eq!(doors.came_by(staff(), arrive(3, &[], None)), "Door 2");
}

#[test]
fn a_visitor_cancels_only_seats_that_are_not_checked_in_and_staff_cancel_any() {
    let mut doors = sold();
    doors.staff(change_policy(serde_json::json!({"cancel_until_s": 0})));
    doors.done(arrive(1, &["A1"], None));
    for command in [cancel(1), cancel_seat(1, "A1")] {
        assert_eq!(doors.came_by(Actor::Visitor(ANN), command), "Door 1");
    }
    doors.done_by(Actor::Visitor(ANN), cancel_seat(1, "A2"));
    doors.done_by(staff(), cancel(1));
}

#[test]
fn a_replaced_code_or_a_cancelled_booking_admits_nobody_but_offline_entries_are_recorded() {
    let (mut replaced, mut cancelled) = (sold(), sold());
    let event = replaced.staff(Command::ReplaceCode { booking: booking_id(1) });
    assert!(matches!(event, Event::CodeReplaced(new) if new.reference == nth_reference(1)));
    let next = replaced.done(confirm(2, 2, "ben"));
    assert!(matches!(next, Event::BookingConfirmed(next) if next.reference == Some(nth_reference(2))));
    cancelled.done(cancel(1));
    for (doors, refusal) in
        [(&mut replaced, Refusal::CodeReplaced), (&mut cancelled, Refusal::BookingCancelled)]
    {
        doors.when(arrive(1, &[], None)).then_refused(refusal);
        doors.done(arrive(1, &[], Some(3)));
    }
}

#[test]
fn an_offline_check_in_counts_for_the_seat_that_its_guest_was_moved_to() {
    let mut doors = sold();
    doors.staff(move_to(&["B1", "A2"], None));
    doors.staff(move_to(&["B2", "A2"], None));
    doors.done(arrive(1, &["A1"], Some(4)));
    assert_eq!(doors.came_by(staff(), arrive(2, &["B2"], None)), "Door 1");
}
