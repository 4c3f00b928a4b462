//! Tests of marking visitors as away or returned.

use usher_events::event::*;

use super::fixtures::*;
use super::{Refusal, at, given};
use crate::{Command, MAX_MEMBERS};

fn mark_away_command(indexes: &[u32]) -> Command {
    Command::GoAway { indexes: indexes.to_vec() }
}

fn mark_returned_command(indexes: &[u32]) -> Command {
    Command::Return { indexes: indexes.to_vec() }
}

#[test]
fn a_visitor_without_heartbeats_is_marked_away_and_keeps_their_number() {
    let mut queue = given(four_queued()).at(at(1));
    queue.when(mark_away_command(&[0, 2])).then(went_away_event(at(1), &[ANN, CAT]));
    queue.execute(mark_away_command(&[0, 2]));
    assert_eq!(queue.state_and_number(ANN), (TicketState::Away, Some(1)));
    assert_eq!(queue.opening.queue().present(), 2);
}

#[test]
fn only_waiting_visitors_can_be_marked_away() {
    let queue = given(four_queued()).and(admitted_event(at(1), &[(ANN, 1)])).and(left_event(at(1), BEN));
    queue.when(mark_away_command(&[0, 1, 2])).then(went_away_event(at(1), &[CAT]));
    queue.when(mark_away_command(&[0, 1])).then_refused(Refusal::NotDue);
    queue.when(mark_away_command(&[99])).then_refused(Refusal::NotDue);
    let away = queue.and(went_away_event(at(2), &[CAT]));
    away.when(mark_away_command(&[2])).then_refused(Refusal::NotDue);
}

#[test]
fn an_away_visitor_returns_with_the_same_number() {
    let mut away = given(four_queued()).and(went_away_event(at(5), &[ANN]));
    away.when(mark_returned_command(&[0, 1])).then(returned_event(at(5), &[ANN]));
    away.execute(mark_returned_command(&[0]));
    assert_eq!(away.state_and_number(ANN), (TicketState::Waiting, Some(1)));
    assert_eq!(away.opening.queue().present(), 4);
}

#[test]
fn only_away_visitors_can_be_marked_as_returned() {
    let queue = given(four_queued()).and(admitted_event(at(1), &[(ANN, 1)])).and(left_event(at(1), BEN));
    queue.when(mark_returned_command(&[0, 1, 2, 3, 99])).then_refused(Refusal::NotDue);
}

#[test]
fn a_returning_visitor_is_admitted_before_higher_numbers() {
    let mut queue = given(four_queued()).and(admitted_event(at(1), &[(ANN, 1), (BEN, 2)]));
    let missed = AdmissionsExpired { at: at(121), away: vec![ANN, BEN], spent: vec![] };
    queue = queue.and(missed.into()).at(at(121));
    queue.execute(mark_returned_command(&[0]));
    assert_eq!(queue.run_due_timers().len(), 1);
    assert_eq!(queue.state_and_number(ANN).0, TicketState::Admitted);
    assert_eq!(queue.state_and_number(BEN).0, TicketState::Away);
    assert_eq!(queue.state_and_number(CAT).0, TicketState::Admitted);
    assert_eq!(queue.state_and_number(DAN).0, TicketState::Waiting);
}

#[test]
fn lobby_visitors_can_be_away_and_still_take_part_in_the_draw() {
    let lobby = [scheduled_event(), joined_lobby_event(ANN), joined_lobby_event(BEN)];
    let mut lobby = given(lobby).at(at(-50));
    lobby.execute(mark_away_command(&[0]));
    assert_eq!(lobby.state_and_number(ANN), (TicketState::Away, None));
    lobby.execute(mark_returned_command(&[0]));
    assert_eq!(lobby.state_and_number(ANN), (TicketState::Lobby, None));
    lobby.execute(mark_away_command(&[0]));
    let mut opened = lobby.at(at(0));
    opened.run_due_timers();
    let (state, number) = opened.state_and_number(ANN);
    assert_eq!(state, TicketState::Away);
    assert!(number.is_some());
    assert_eq!(
        opened.state_and_number(BEN).0,
        TicketState::Admitted,
        "the present visitor must be admitted, whatever the drawn order"
    );
}

#[test]
fn a_presence_event_lists_at_most_4096_tickets() {
    let mut crowd = given(open_events()).and(paused_event(at(0)));
    for number in 1..=5_000 {
        crowd.apply_event(joined_event(visitor_ticket(number), number));
    }
    let all: Vec<u32> = (0..5_000).collect();
    let Event::VisitorsWentAway(event) = crowd.execute(mark_away_command(&all)) else {
        panic!("expected `VisitorsWentAway`")
    };
    assert_eq!(event.tickets.len(), MAX_MEMBERS);
    let Event::VisitorsWentAway(event) = crowd.execute(mark_away_command(&all)) else {
        panic!("expected `VisitorsWentAway`")
    };
    assert_eq!(event.tickets.len(), 5_000 - MAX_MEMBERS);
    let Event::VisitorsReturned(event) = crowd.execute(mark_returned_command(&all)) else {
        panic!("expected `VisitorsReturned`")
    };
    assert_eq!(event.tickets.len(), MAX_MEMBERS);
}

#[test]
fn presence_changes_are_refused_after_the_close() {
    let over = given(four_queued()).and(went_away_event(at(1), &[ANN])).and(closed_event(at(2)));
    over.when(mark_returned_command(&[0])).then_refused(Refusal::NotDue);
    over.when(mark_away_command(&[1])).then_refused(Refusal::NotDue);
}
