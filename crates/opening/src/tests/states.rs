//! Tests of manually pausing, resuming, draining and closing.

use usher_events::event::*;
use usher_events::states::OpeningState;

use super::fixtures::*;
use super::{Refusal, Scenario, at, given};
use crate::Command;

fn opening_in_state(state: OpeningState) -> Scenario {
    let over = |event| given(open_events()).and(event);
    match state {
        OpeningState::Scheduled => given([scheduled_event()]),
        OpeningState::Drawing => given([scheduled_event(), lobby_closed_event(&[])]),
        OpeningState::Open => given(open_events()),
        OpeningState::Paused => over(paused_event(at(1))),
        OpeningState::Draining => over(drained_event(at(1))),
        OpeningState::Closed => over(closed_event(at(1))),
    }
}

const ALL_STATES: [OpeningState; 6] = [
    OpeningState::Scheduled,
    OpeningState::Drawing,
    OpeningState::Open,
    OpeningState::Paused,
    OpeningState::Draining,
    OpeningState::Closed,
];

/// Asserts that `command` yields an event of `kind` in the `from` states, is a no-op in the `already` state,
/// and is refused in all others.
fn assert_transitions(command: &Command, kind: &str, from: &[OpeningState], already: OpeningState) {
    for state in ALL_STATES {
        let outcome = opening_in_state(state).when(command.clone());
        if from.contains(&state) {
            assert_eq!(outcome.then_accepted().kind(), kind, "{state:?}");
        } else if state == already {
            outcome.then_already_applied();
        } else {
            outcome.then_refused(Refusal::WrongState { state });
        }
    }
}

#[test]
fn only_an_open_opening_can_be_paused_and_only_a_paused_one_resumed() {
    assert_transitions(&Command::Pause, "OpeningPaused", &[OpeningState::Open], OpeningState::Paused);
    assert_transitions(&Command::Resume, "OpeningResumed", &[OpeningState::Paused], OpeningState::Open);
}

#[test]
fn only_an_open_or_paused_opening_can_be_drained() {
    let from = [OpeningState::Open, OpeningState::Paused];
    assert_transitions(&Command::Drain, "OpeningDrained", &from, OpeningState::Draining);
}

#[test]
fn an_opening_can_be_closed_from_every_state() {
    assert_transitions(&Command::Close, "OpeningClosed", &ALL_STATES[..5], OpeningState::Closed);
}

#[test]
fn each_lifecycle_event_puts_the_opening_into_the_matching_state() {
    for state in ALL_STATES {
        assert_eq!(opening_in_state(state).opening.state(), state);
    }
    assert_eq!(
        opening_in_state(OpeningState::Paused).and(resumed_event(at(2))).opening.state(),
        OpeningState::Open
    );
}

#[test]
fn an_opening_that_was_closed_in_its_lobby_never_draws() {
    let mut over = given([scheduled_event(), joined_lobby_event(ANN), closed_event(at(-5))]).at(at(100_000));
    assert_eq!(over.run_due_timers(), []);
    assert_eq!(over.opening.next_due(over.now), None);
    assert_eq!(over.state_and_number(ANN).0, TicketState::Lobby);
}
