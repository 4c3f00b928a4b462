//! Tests of joining, admitting, holding and confirming through the `cqrs-es` test framework.

use cqrs_es::test::{AggregateResultValidator, TestFramework};
use usher_events::event::Event;
use usher_events::ids::{CommandId, Hash};
use usher_events::time::Timestamp;
use uuid::Uuid;

use super::fixtures::*;
use super::{at, default_actor};
use crate::{Command, EventEnvelope, Opening, Refusal, Request};

fn envelope(id: u128, event: Event) -> EventEnvelope {
    EventEnvelope {
        command_id: CommandId(Uuid::from_u128(id)),
        digest: Hash::default(),
        event: event.into(),
        numbering: None,
        by_visitor: false,
        by_channel: false,
        staff_key: None,
    }
}

fn when(history: Vec<Event>, now: Timestamp, command: Command) -> AggregateResultValidator<Opening> {
    let request =
        Request::new(CommandId(Uuid::nil()), Hash::default(), default_actor(&command), now, command);
    TestFramework::with(())
        .given((1..).zip(history).map(|(id, event)| envelope(id, event)).collect())
        .when(request)
}

fn single_event(event: impl Into<Event>) -> Vec<EventEnvelope> {
    vec![envelope(0, event.into())]
}

#[test]
fn a_join_gets_the_next_number_and_a_repeated_join_changes_nothing() {
    let fifth = joined_event(visitor_ticket(5), 5);
    when(four_queued(), fifth.at(), Command::join(visitor_ticket(5))).then_expect_events(single_event(fifth));
    when(four_queued(), at(1), Command::join(ANN)).then_expect_events(vec![]);
}

#[test]
fn admission_takes_the_lowest_numbers_and_stops_at_capacity() {
    when(four_queued(), at(1), Command::AdmitNext)
        .then_expect_events(single_event(admitted_event(at(1), &[(ANN, 1), (BEN, 2)])));
    when(ann_and_ben_inside(), at(2), Command::AdmitNext).then_expect_error(Refusal::NotDue);
}

#[test]
fn a_seat_held_by_one_visitor_is_refused_to_another() {
    let anns = held_event(at(2), 1, ANN, &["A1"]);
    when(ann_and_ben_inside(), at(2), hold(1, ANN, &["A1"])).then_expect_events(single_event(anns.clone()));
    let bens = when([ann_and_ben_inside(), vec![anns]].concat(), at(3), hold(2, BEN, &["A1"]));
    assert!(matches!(bens.inspect_result(), Err(Refusal::SeatsTaken { .. })));
}

#[test]
fn a_confirmed_hold_becomes_a_booking() {
    let history = [ann_inside(), vec![held_event(at(2), 1, ANN, &["A1"])]].concat();
    when(history, at(9), confirm(1, 1, "p-1")).then_expect_events(single_event(booked_event(
        at(9),
        1,
        ANN,
        &["A1"],
    )));
}

#[test]
#[should_panic(expected = "cannot apply SeatsHeld: the showing `evening` has no seat `Z9`")]
fn the_aggregate_panics_on_an_event_that_cannot_be_applied() {
    when([ann_inside(), vec![held_event(at(2), 1, ANN, &["Z9"])]].concat(), at(3), Command::AdmitNext);
}
