//! Random histories of one opening, hostile ones too, straight through the
//! aggregate; every event is judged by the rules that know nothing of it.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod faults;
mod greedy;
mod policies;
mod simulation;
mod steps;
mod stored;

use std::collections::BTreeMap;

use cqrs_es::Aggregate;
use cqrs_es::event_sink::EventSink;
use proptest::prelude::*;
use usher_events::event::{Event, TicketState};
use usher_events::ids::Ticket;
use usher_opening::{Command, Decision, EventEnvelope, Opening, Refusal};
use usher_shelf::SpillFile;

use crate::greedy::Sale;
use crate::simulation::{HistoryEntry, Simulation, opening_id};
use crate::steps::Step;

/// Evenings in which one person got 16 seats where 4 are the most, as long as
/// late payments were not counted: with claims and several tickets; 17 and 12
/// where anyone may join.
const REGRESSION_SEEDS: [u64; 3] = [876, 12_466, 6_679];

thread_local! {
    static SPILL_FILE: SpillFile = SpillFile::temporary(&std::env::temp_dir()).unwrap();
}

fn config() -> ProptestConfig {
    ProptestConfig { cases: 256, failure_persistence: None, ..ProptestConfig::default() }
}

fn run_history(steps: Vec<Step>) -> Result<Simulation, TestCaseError> {
    let mut simulation = Simulation::new();
    for step in steps {
        simulation.step(&step).map_err(|broken| TestCaseError::fail(format!("{step:?}: {broken}")))?;
    }
    Ok(simulation)
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn no_command_at_no_time_breaks_a_rule(steps in steps::history(150)) {
        run_history(steps)?;
    }

    #[test]
    fn a_history_folded_from_scratch_is_the_state_that_lived_it(steps in steps::history(80)) {
        let life = run_history(steps)?;
        let mut again = Opening::default();
        for happened in &life.history {
            match happened {
                // As it comes from the log, without the numbers that were hashed.
                HistoryEntry::Fact(fact) => again.fold(&EventEnvelope { numbering: None, ..fact.clone() }).unwrap(),
                HistoryEntry::Takeover(at) => again.apply_takeover(*at),
            }
        }
        prop_assert_eq!(serde_json::to_value(&again).unwrap(), serde_json::to_value(&life.opening).unwrap());
    }

    #[test]
    fn one_that_was_on_a_shelf_goes_on_exactly_as_what_it_was_taken_of(
        before in steps::history(60),
        after in steps::history(60),
    ) {
        let mut life = run_history(before.clone())?;
        let mut restored = run_history(before)?;
        restored.opening = SPILL_FILE.with(|file| file.put(&life.opening)?.get()).unwrap();
        for step in after {
            let told = life.step(&step).map_err(TestCaseError::fail)?;
            let again = restored.step(&step).map_err(TestCaseError::fail)?;
            prop_assert_eq!(told, again, "{:?}", step);
        }
        prop_assert_eq!(&life.history, &restored.history);
    }

    #[test]
    fn the_frameworks_handle_is_decide_and_what_is_refused_changes_nothing(steps in steps::history(60)) {
        let mut life = Simulation::new();
        for step in steps {
            if let Some(request) = life.request(&step) {
                let mut handled = life.opening.clone();
                let before = serde_json::to_value(&handled).unwrap();
                let decided = handled.decide(&request);
                let (outcome, facts) = handle(&mut handled, request.clone());
                let after = serde_json::to_value(&handled).unwrap();
                match decided {
                    Ok(Decision::Accepted(event)) => {
                        let fact = EventEnvelope { command_id: request.id, digest: request.digest, event: event.into(), numbering: None, by_visitor: matches!(request.actor, usher_events::ids::Actor::Visitor(_)) };
                        let mut folded = life.opening.clone();
                        folded.fold(&fact).unwrap();
                        prop_assert_eq!((outcome, facts), (Ok(()), vec![fact]));
                        prop_assert_eq!(after, serde_json::to_value(&folded).unwrap());
                    }
                    Ok(Decision::Repeated | Decision::Already) => {
                        prop_assert_eq!((outcome, facts), (Ok(()), vec![]));
                        prop_assert_eq!(after, before);
                    }
                    Err(refusal) => {
                        prop_assert_eq!((outcome, facts), (Err(refusal), vec![]));
                        prop_assert_eq!(after, before);
                    }
                }
            }
            life.step(&step).map_err(TestCaseError::fail)?;
        }
    }
}

fn handle(
    opening: &mut Opening,
    request: usher_opening::Request,
) -> (Result<(), Refusal>, Vec<EventEnvelope>) {
    tokio::runtime::Builder::new_current_thread().build().unwrap().block_on(async {
        let sink = EventSink::default();
        let outcome = opening.handle(request, &(), &sink).await;
        (outcome, sink.collect().await)
    })
}

#[test]
fn greedy_visitors_end_with_no_more_than_their_share() {
    for seed in REGRESSION_SEEDS.into_iter().chain(0..600) {
        if let Err(broken) = greedy::simulate_sale(Sale::Plain, seed) {
            panic!("seed {seed}: {broken}");
        }
    }
}

#[test]
fn greedy_visitors_get_around_no_rule_of_a_protected_sale() {
    let mut counts = BTreeMap::new();
    for seed in 0..300 {
        let simulation = greedy::simulate_sale(Sale::Protected, seed)
            .unwrap_or_else(|broken| panic!("seed {seed}: {broken}"));
        count_event_kinds(&simulation, &mut counts);
    }
    for kind in [
        "VisitorJoined again after a turn",
        "VisitorWaitlisted",
        "VisitorsAdmitted from the waitlist",
        "TicketsRemoved with holds",
        "TicketsRemoved by source",
        "SourceRuled",
        "SeatsBlocked for a while",
        "SeatsBlocked for good",
        "BookingCancelled and blocked",
        "SeatsHeld after the close",
        "PolicyChanged by a phase",
    ] {
        assert!(counts.get(kind).is_some_and(|count| *count >= 3), "{kind} in {counts:?}");
    }
}

/// Counts the events of a life by their kind, and again by special cases.
fn count_event_kinds(simulation: &Simulation, counts: &mut BTreeMap<String, usize>) {
    let (mut newest, mut is_closed) = (BTreeMap::new(), false);
    for happened in &simulation.history {
        let HistoryEntry::Fact(fact) = happened else { continue };
        let case = match &*fact.event {
            Event::VisitorJoined(event) => {
                let earlier = event.subject.and_then(|subject| newest.insert(subject, event.ticket));
                let state = earlier.and_then(|ticket| simulation.opening.queue().ticket(&ticket));
                let had_turn = matches!(state, Some((TicketState::Done | TicketState::Spent, _)));
                had_turn.then_some("again after a turn")
            }
            Event::VisitorsAdmitted(event) if event.waitlist => Some("from the waitlist"),
            Event::TicketsRemoved(event) if event.visits.iter().any(|it| !it.released.is_empty()) => {
                Some("with holds")
            }
            Event::TicketsRemoved(event) if event.source.is_some() => Some("by source"),
            Event::SeatsBlocked(event) if event.until.is_some() => Some("for a while"),
            Event::SeatsBlocked(event) if !event.kept.is_empty() => Some("for good"),
            Event::BookingCancelled(event) if event.blocked.is_some() => Some("and blocked"),
            Event::PolicyChanged(_) if fact.digest == Command::StartPhase.digest(&opening_id()) => {
                Some("by a phase")
            }
            Event::SeatsHeld(_) if is_closed => Some("after the close"),
            Event::SeatsHeld(event) if event.ticket == Ticket::HOUSE => Some("for the house"),
            _ => None,
        };
        is_closed |= matches!(*fact.event, Event::OpeningClosed(_));
        let kind = fact.event.kind();
        for kind in case.map(|case| format!("{kind} {case}")).into_iter().chain([kind.to_owned()]) {
            *counts.entry(kind).or_default() += 1;
        }
    }
}

/// Without this, the others could pass on histories in which nothing happens.
#[test]
fn random_histories_reach_everything_that_an_opening_can_come_to() {
    use proptest::strategy::ValueTree;
    use proptest::test_runner::TestRunner;
    let mut runner = TestRunner::deterministic();
    let mut counts = BTreeMap::new();
    for _ in 0..400 {
        let steps = steps::history(150).new_tree(&mut runner).unwrap().current();
        count_event_kinds(&run_history(steps).unwrap(), &mut counts);
    }
    for kind in [
        "OpeningRescheduled",
        "PlanAdded",
        "ShowingAdded",
        "ShowingChanged",
        "HallChanged",
        "BookingMoved",
        "SeatsBlocked",
        "PolicyChanged",
        "MessageChanged",
        "OpeningPaused",
        "OpeningResumed",
        "OpeningDrained",
        "OpeningClosed",
        "VisitorJoined",
        "VisitorLeft",
        "LobbyClosed",
        "DrawHeld",
        "VisitorsAdmitted",
        "AdmissionsExpired",
        "VisitorsWentAway",
        "VisitorsReturned",
        "VisitorEntered",
        "VisitsEnded",
        "SeatsUnblocked",
        "SeatsHeld",
        "SeatsHeld for the house",
        "HoldSwapped",
        "HoldExtended",
        "HoldReleased",
        "HoldsExpired",
        "BookingConfirmed",
        "BookingCancelled",
        "RefundDue",
        "TicketMoved",
        "TicketsRemoved",
        "SourceRuled",
        "PolicyChanged by a phase",
    ] {
        assert!(counts.get(kind).is_some_and(|count| *count >= 8), "{kind} in {counts:?}");
    }
}
