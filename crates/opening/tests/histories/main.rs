//! Property tests that run random, partly hostile command sequences through the aggregate. An independent
//! rule checker validates every event.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod command_ids;
mod faults;
mod greedy;
mod hall_steps;
mod members;
mod mixed_sales;
mod national;
mod plans;
mod policies;
mod simulation;
mod steps;
mod stored;
mod turns;

use std::collections::BTreeMap;

use cqrs_es::Aggregate;
use cqrs_es::event_sink::EventSink;
use proptest::prelude::*;
use usher_events::event::{Event, TicketState};
use usher_events::ids::Ticket;
use usher_opening::{Command, Decision, EventEnvelope, Opening, Refusal};
use usher_spill::SpillFile;
use usher_testing::seed_count;

use crate::greedy::SaleKind;
use crate::simulation::{HistoryEntry, Simulation, opening_id};
use crate::steps::Step;

/// Random seeds that reproduce a fixed bug: late payments did not count against the limit of 4 seats, so one
/// person got 16 seats (with claims and several tickets), or 17 and 12 (without claims).
const REGRESSION_SEEDS: [u64; 3] = [876, 12_466, 6_679];

thread_local! {
    static SPILL_FILE: SpillFile = SpillFile::temporary(&std::env::temp_dir()).unwrap();
}

fn proptest_config_for_histories() -> ProptestConfig {
    ProptestConfig { cases: seed_count(48, 256), failure_persistence: None, ..ProptestConfig::default() }
}

fn run_history(steps: Vec<Step>) -> Result<Simulation, TestCaseError> {
    let mut simulation = Simulation::new();
    for step in steps {
        simulation.step(&step).map_err(|broken| TestCaseError::fail(format!("{step:?}: {broken}")))?;
    }
    Ok(simulation)
}

proptest! {
    #![proptest_config(proptest_config_for_histories())]

    #[test]
    fn random_command_sequences_violate_no_invariant(steps in steps::any_history(150)) {
        run_history(steps)?;
    }

    #[test]
    fn replaying_a_history_reproduces_the_live_state(steps in steps::any_history(80)) {
        let life = run_history(steps)?;
        let mut again = Opening::default();
        for happened in &life.history {
            match happened {
                // Drop the draw's precomputed numbers, because events read from the log do not have them.
                HistoryEntry::Event(fact) => again.fold(&EventEnvelope { numbering: None, ..fact.clone() }).unwrap(),
                HistoryEntry::Takeover(at) => again.apply_takeover(*at),
            }
        }
        prop_assert_eq!(serde_json::to_value(&again).unwrap(), serde_json::to_value(&life.opening).unwrap());
    }

    #[test]
    fn an_opening_restored_from_a_spill_file_behaves_like_the_original(
        before in steps::any_history(60),
        after in steps::any_history(60),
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
    fn cqrs_handle_matches_decide_and_refusals_change_nothing(steps in steps::any_history(60)) {
        let mut life = Simulation::new();
        for step in steps {
            if let Some(request) = life.request(&step) {
                let mut handled = life.opening.clone();
                let before = serde_json::to_value(&handled).unwrap();
                let decided = handled.decide(&request);
                let (outcome, facts) = handle_through_cqrs(&mut handled, request.clone());
                let after = serde_json::to_value(&handled).unwrap();
                match decided {
                    Ok(Decision::Accepted(event)) => {
                        let fact = EventEnvelope::new(request.id, request.digest, event.into(), &request.actor.header());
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

fn handle_through_cqrs(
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
fn greedy_visitors_never_exceed_the_seat_limit() {
    for seed in REGRESSION_SEEDS.into_iter().chain(0..seed_count(60, 600)) {
        if let Err(broken) = greedy::simulate_sale(SaleKind::Plain, seed) {
            panic!("seed {seed}: {broken}");
        }
    }
}

#[test]
fn greedy_visitors_cannot_bypass_the_anti_abuse_rules() {
    let mut counts = BTreeMap::new();
    for seed in 0..seed_count(100, 300) {
        let simulation = greedy::simulate_sale(SaleKind::WithAntiAbuseRules, seed)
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
        assert!(counts.get(kind).is_some_and(|count| *count >= 3), "too few `{kind}` in {counts:?}");
    }
}

#[test]
fn nobody_loses_a_turn_and_no_free_seat_goes_unoffered() {
    let mut counts = BTreeMap::new();
    let seeds = seed_count(200, 2_000);
    for seed in 0..seeds {
        let simulation = turns::simulate_sale(seed).unwrap_or_else(|broken| panic!("seed {seed}: {broken}"));
        count_event_kinds(&simulation, &mut counts);
    }
    for kind in [
        "VenueWaitStarted",
        "VenueWaitStopped",
        "VisitorsCalled",
        "CallsEnded",
        "VisitorsRequeued by the visitor",
        "VisitorsRequeued to the waitlist",
        "VisitorsRequeued without a skip",
        "VisitorsAdmitted from the waitlist",
        "SeatsBlocked for a while",
        "TicketsRemoved",
        "TicketsAbandoned",
        "PolicyChanged by a phase",
    ] {
        assert!(
            counts.get(kind).is_some_and(|count| *count as u64 >= seeds / 20),
            "too few `{kind}` in {counts:?}"
        );
    }
}

/// Counts a simulation's events by type, and separately by special case.
fn count_event_kinds(simulation: &Simulation, counts: &mut BTreeMap<String, usize>) {
    let (mut newest, mut is_closed) = (BTreeMap::new(), false);
    for happened in &simulation.history {
        let HistoryEntry::Event(fact) = happened else { continue };
        let case = match &*fact.event {
            Event::VisitorJoined(event) => {
                let earlier = event.subject.and_then(|subject| newest.insert(subject, event.ticket));
                let state = earlier.and_then(|ticket| simulation.opening.queue().ticket(&ticket));
                let had_turn = matches!(state, Some((TicketState::Done | TicketState::Spent, _)));
                had_turn.then_some("again after a turn")
            }
            Event::VisitorsAdmitted(event) if event.waitlist => Some("from the waitlist"),
            Event::VisitorsRequeued(event) if !event.skipped => Some("without a skip"),
            Event::VisitorsRequeued(event) if !event.waitlisted.is_empty() => Some("to the waitlist"),
            Event::VisitorsRequeued(_) if fact.by_visitor => Some("by the visitor"),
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

/// Ensures that the other property tests do not pass on trivial histories.
#[test]
fn random_histories_cover_the_main_event_types() {
    use proptest::strategy::ValueTree;
    use proptest::test_runner::TestRunner;
    let mut runner = TestRunner::deterministic();
    let mut counts = BTreeMap::new();
    for _ in 0..600 {
        let steps = steps::any_history(150).new_tree(&mut runner).unwrap().current();
        count_event_kinds(&run_history(steps).unwrap(), &mut counts);
    }
    for kind in [
        "OpeningRescheduled",
        "PlanAdded",
        "ShowingAdded",
        "ShowingChanged",
        "HallChanged",
        "ShowingsChanged",
        "HallFactsStated",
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
        assert!(counts.get(kind).is_some_and(|count| *count >= 8), "too few `{kind}` in {counts:?}");
    }
}
