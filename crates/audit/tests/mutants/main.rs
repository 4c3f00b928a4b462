//! Mutation tests of the rule checker against the real aggregate. Valid histories must pass, and a falsified
//! one must be rejected at the first event that the aggregate could not have produced.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::print_stdout)]

mod exchanges;
mod history;
mod honest;
mod mutate;
mod oracle;
mod venue;
mod venue_waits;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use rand::SeedableRng;
use rand::rngs::StdRng;
use rand::seq::IndexedRandom;
use usher_audit::rule_checker::{Violation, ViolationKind};
use usher_audit::validation::LogValidator;
use usher_events::event::{CallOutcome, Event, MessageChanged, RefundReason, TicketState};
use usher_events::venues::showings_in;

use crate::history::{HistoryStep, to_log_records};
use crate::mutate::Mutator;
use crate::oracle::Oracle;

#[derive(Debug, Default)]
struct MutantCounts {
    rejected: usize,
    producible: usize,
    /// Mutants that are impossible only because of `no_single_seat`, which the rule checker does not check.
    only_breaking_single_seat_rule: usize,
    undetected: usize,
    false_alarms: usize,
}

fn first_violation(steps: &[HistoryStep]) -> Option<Violation> {
    let mut validator = LogValidator::default();
    to_log_records(steps).find_map(|stored| {
        validator.validate(0, &stored).unwrap();
        validator.referee.violations().first().cloned()
    })
}

fn assert_no_violation(seed: u64, steps: &[HistoryStep]) {
    if let Some(violation) = first_violation(steps) {
        panic!("seed {seed}: {violation}\n{}", steps[violation.offset as usize]);
    }
}

/// Returns the oracle's state before each step, and after the last.
fn oracle_states(seed: u64, steps: &[HistoryStep]) -> Vec<Oracle> {
    let mut states = vec![Oracle::default()];
    for step in steps {
        let mut oracle = states.last().unwrap().clone();
        assert!(oracle.try_reproduce_step(step), "seed {seed}: the oracle cannot reproduce {step}");
        states.push(oracle);
    }
    states
}

/// Whether a violation is about a missing timer event, and the aggregate agrees that one was due.
fn is_skipped_timer_violation(
    found: &Violation,
    mutant: &[HistoryStep],
    from: usize,
    states: &[Oracle],
) -> bool {
    let (mut oracle, at) = (states[from].clone(), usize::try_from(found.offset).unwrap());
    matches!(
        found.broken,
        ViolationKind::PhaseLate { .. }
            | ViolationKind::NotWithheld { .. }
            | ViolationKind::OutOfService { .. }
            | ViolationKind::TimerSkipped { .. }
    ) && mutant[from..at].iter().all(|step| oracle.try_reproduce_step(step))
        && oracle.opening.due(mutant[at].event.at()).is_some()
}

/// Classifies a mutant, which differs from the valid history from index `from` on. The mutant is cut after
/// its first impossible event, so that later events cannot reveal the mutation.
fn classify_mutant(
    row: &mut MutantCounts,
    mutant: &[HistoryStep],
    from: usize,
    states: &[Oracle],
) -> Result<(), String> {
    let mut oracle = states[from].clone();
    let impossible = (from..mutant.len()).find(|at| !oracle.try_reproduce_step(&mutant[*at]));
    match (impossible, first_violation(&mutant[..impossible.map_or(mutant.len(), |at| at + 1)])) {
        (None, None) if oracle.single_seat_exceptions > states.last().unwrap().single_seat_exceptions => {
            row.only_breaking_single_seat_rule += 1
        }
        (None, None) => row.producible += 1,
        (Some(at), None) => {
            row.undetected += 1;
            return Err(format!("survived: {}", mutant[at]));
        }
        (Some(at), Some(found)) if found.offset == at as u64 => row.rejected += 1,
        // The oracle accepts a skipped timer, because running due timers before a command is the writer's job
        // and not the aggregate's.
        (_, Some(found)) if is_skipped_timer_violation(&found, mutant, from, states) => row.rejected += 1,
        (_, Some(found)) => {
            row.false_alarms += 1;
            return Err(format!("false alarm: {found}: {}", mutant[found.offset as usize]));
        }
    }
    Ok(())
}

/// Whether an event is of a variant, given the state before it.
type IsVariant = fn(&Event, &Oracle) -> bool;

/// Variants of events that have rules of their own. Each gets its own mutants, because it may be rare among its type.
const VARIANTS: [(&str, IsVariant); 28] = [
    ("Seats serviced", |event, before| {
        matches!(event, Event::SeatsBlocked(_)) && before.opening.seat_service_command().is_some()
    }),
    ("Seats repaired", |event, before| {
        matches!(event, Event::SeatsUnblocked(_)) && before.opening.seat_service_command().is_some()
    }),
    ("Blocked, some kept", |event, _| matches!(event, Event::SeatsBlocked(it) if !it.kept.is_empty())),
    ("Names stated", |event, _| matches!(event, Event::HallFactsStated(it) if !it.facts.names.is_empty())),
    ("Hall shared", |event, _| matches!(event, Event::ShowingChanged(it) if it.showing.shares_hall)),
    ("Price basis", |event, _| showings_in(event).iter().any(|it| it.price_basis.is_some())),
    ("Import mark", |event, _| showings_in(event).iter().any(|it| it.import_mark.is_some())),
    ("Sale ended", |event, _| showings_in(event).iter().any(|it| it.sale_ended)),
    (
        "Booked by exchange",
        |event, _| matches!(event, Event::BookingConfirmed(it) if it.exchanged_from.is_some()),
    ),
    (
        "Exchange finished",
        |event, _| matches!(event, Event::BookingCancelled(it) if it.exchanged_for.is_some()),
    ),
    ("Exchanged, all kept", |event, _| matches!(event, Event::BookingExchanged(it) if it.creates_hold())),
    (
        "Exchanged, some kept",
        |event, _| matches!(event, Event::BookingExchanged(it) if !it.kept.is_empty() && !it.creates_hold()),
    ),
    (
        "Moved, some blocked",
        |event, _| matches!(event, Event::BookingMoved(it) if !it.blocked_seats.is_empty()),
    ),
    ("Refund taken over", |event, _| matches!(event, Event::RefundPaid(it) if it.taken_over)),
    ("Refund, price rose", |event, before| {
        matches!(event, Event::RefundDue(it)
            if it.reason == RefundReason::OtherSeats && it.seats.as_ref() == before.seats_by_hold.get(&it.hold))
    }),
    (
        "Wait changed",
        |event, before| matches!(event, Event::VenueWaitStarted(it) if before.opening.waits_for(&it.ticket).is_some()),
    ),
    (
        "Moved while waiting",
        |event, _| matches!(event, Event::TicketMoved(it) if it.state == TicketState::Away),
    ),
    (
        "Moved while called",
        |event, before| matches!(event, Event::TicketMoved(it) if before.opening.open_call(&it.from).is_some()),
    ),
    ("Called, several", |event, _| matches!(event, Event::VisitorsCalled(it) if it.called.len() > 1)),
    (
        "Called, wheelchair",
        |event, _| matches!(event, Event::VisitorsCalled(it) if it.called.iter().any(|called| called.party.wheelchair)),
    ),
    (
        "Held when called",
        |event, before| matches!(event, Event::SeatsHeld(it) if before.opening.open_call(&it.ticket).is_some()),
    ),
    ("Held beside a call", |event, before| {
        let tickets = before.opening.queue().all_statuses();
        let mut calls = tickets.filter_map(|it| before.opening.open_call(&it.ticket));
        matches!(event, Event::SeatsHeld(it) if calls.any(|call| call.showing == it.showing))
    }),
    ("Call held elsewhere", |event, _| has_outcome(event, CallOutcome::HeldOther)),
    ("Call missed", |event, _| has_outcome(event, CallOutcome::Missed)),
    ("Call left", |event, _| has_outcome(event, CallOutcome::Left)),
    ("Call changed", |event, _| has_outcome(event, CallOutcome::Changed)),
    ("Call declined", |event, _| has_outcome(event, CallOutcome::Declined)),
    ("Call withdrawn", |event, _| has_outcome(event, CallOutcome::Withdrawn)),
];

fn has_outcome(event: &Event, outcome: CallOutcome) -> bool {
    matches!(event, Event::CallsEnded(it) if it.calls.iter().any(|call| call.outcome == outcome))
}

/// Returns the name of an event's variant, or else of its type.
fn row_name(event: &Event, before: &Oracle) -> &'static str {
    VARIANTS.iter().find(|(_, is_variant)| is_variant(event, before)).map_or(event.kind(), |(name, _)| name)
}

/// Returns the histories of `seeds`, followed by those of `seeds_with_waits`, each with its seed.
fn histories(
    seeds: Range<u64>,
    seeds_with_waits: Range<u64>,
) -> impl Iterator<Item = (u64, Vec<HistoryStep>)> {
    let with_waits = seeds_with_waits.map(|seed| (seed, honest::generate_history_with_waits(seed)));
    seeds.map(|seed| (seed, honest::generate_history(seed))).chain(with_waits)
}

/// Tests `per_type` mutants of every event type and variant in every history, prints a table of results, and returns the
/// number of mutants.
fn run_mutants(histories: impl Iterator<Item = (u64, Vec<HistoryStep>)>, per_type: usize) -> usize {
    let of_openings =
        Event::TYPES.iter().filter(|(kind, _)| !kind.starts_with("Writer") && *kind != "KeysChanged");
    let names = of_openings.map(|(kind, _)| *kind).chain(VARIANTS.map(|(name, _)| name));
    let mut table: BTreeMap<&str, MutantCounts> = names.map(|name| (name, MutantCounts::default())).collect();
    let (mut mutator, mut failures) = (Mutator::default(), Vec::new());
    for (seed, steps) in histories {
        let mut rng = StdRng::seed_from_u64(seed);
        assert_no_violation(seed, &steps);
        let states = oracle_states(seed, &steps);
        let rows =
            Vec::from_iter(steps.iter().zip(&states).map(|(step, before)| row_name(&step.event, before)));
        mutator.learn_from_history(&steps);
        for (kind, row) in &mut table {
            let indexes: Vec<usize> = (0..steps.len()).filter(|at| rows[*at] == *kind).collect();
            for _ in 0..per_type {
                let Some(at) = indexes.choose(&mut rng) else { break };
                let (mutant, from, mutation) = mutator.create_mutant(&mut rng, &steps, *at);
                if let Err(failure) = classify_mutant(row, &mutant, from, &states) {
                    failures.push(format!("seed {seed}, {kind} at {at}, {mutation}: {failure}"));
                }
            }
        }
    }
    let cells = |row: &MutantCounts| {
        let cells = [
            row.rejected,
            row.producible,
            row.only_breaking_single_seat_rule,
            row.undetected,
            row.false_alarms,
        ];
        [cells.iter().sum()].into_iter().chain(cells).collect::<Vec<usize>>()
    };
    let print = |name: &str, cells: &[usize]| {
        println!("{name:<20}{}", cells.iter().map(|cell| format!("{cell:>13}")).collect::<String>());
    };
    let headings = ["mutants", "rejected", "producible", "single seat", "unexplained", "false alarms"];
    println!("{:<20}{}", "event type", headings.map(|head| format!("{head:>13}")).concat());
    table.iter().for_each(|(kind, row)| print(kind, &cells(row)));
    let totals: Vec<usize> =
        (0..headings.len()).map(|at| table.values().map(|row| cells(row)[at]).sum()).collect();
    print("all", &totals);
    assert!(failures.is_empty(), "{}", failures[..failures.len().min(30)].join("\n"));
    let unproven: Vec<_> = table.iter().filter(|(_, row)| row.rejected == 0).map(|(kind, _)| kind).collect();
    assert!(unproven.is_empty(), "no mutant of {unproven:?} was rejected; do the histories contain them?");
    totals[0]
}

#[test]
fn every_mutated_log_is_rejected_unless_the_aggregate_could_produce_it() {
    run_mutants(histories(0..30, 30..42), 1);
}

#[test]
fn an_omitted_timer_event_is_reported_as_a_violation_at_the_next_event() {
    let kinds = [
        "AdmissionsExpired",
        "BookingCancelled",
        "CallsEnded",
        "HoldsExpired",
        "LobbyClosed",
        "OpeningClosed",
        "OpeningDrained",
        "OpeningOpened",
        "SeatsBlocked",
        "SeatsUnblocked",
        "VisitorsCalled",
        "VisitsEnded",
    ];
    let mut found = BTreeSet::new();
    // Few histories last until their opening closes by itself.
    for (_, steps) in histories(0..0, 0..4).chain(histories(0..200, 0..0)) {
        if found.len() == kinds.len() {
            break;
        }

        let is_timer = |step: &HistoryStep| step.actor.starts_with("timer:");
        for (at, step) in steps.iter().enumerate().filter(|(_, step)| is_timer(step)) {
            if found.contains(step.event.kind()) || !kinds.contains(&step.event.kind()) {
                continue;
            }
            // A message change is always valid, so only the omitted timer event can cause a violation.
            let message = MessageChanged { at: step.event.at(), message: Some("A new message".to_owned()) };
            let mutant = [&steps[..at], &[HistoryStep::new("operator:kim", message.into())]].concat();
            if let Some(Violation { broken: ViolationKind::TimerSkipped { missing, .. }, .. }) =
                first_violation(&mutant)
            {
                found.insert(missing);
            }
        }
    }
    assert_eq!(Vec::from_iter(found), kinds);
}

#[test]
#[ignore = "takes minutes"]
fn ten_thousand_mutated_logs_are_rejected_unless_the_aggregate_could_produce_them() {
    assert!(run_mutants(histories(100..175, 175..250), 4) >= 10_000);
}

#[test]
#[ignore = "takes minutes"]
fn thousands_of_valid_histories_report_no_violation() {
    histories(1_000..3_000, 3_000..5_000).for_each(|(seed, steps)| assert_no_violation(seed, &steps));
}

#[test]
fn threaded_validation_gives_the_same_results_as_sequential() {
    let mut steps = honest::generate_history(0);
    // Repeating the same events violates many rules, and fills several chunks of records.
    steps = steps.iter().cycle().take(1_500).cloned().collect();
    let mut log: Vec<_> = to_log_records(&steps).collect();
    for at in [3, 255, 256, 700, 1_499] {
        log[at].record.headers.actor = "operator:changed".into();
    }
    let (mut sequential, mut threaded) = (LogValidator::default(), LogValidator::default());
    let expected: Vec<_> =
        log.iter().map(|stored| format!("{:?}", sequential.validate(0, stored).unwrap())).collect();
    let mut seen = Vec::new();
    threaded.validate_batch(0, &log, |one| seen.push(format!("{one:?}"))).unwrap();
    assert!(seen == expected);
    assert_eq!(threaded.referee.violations(), sequential.referee.violations());
    let unchanged = usher_audit::rule_checker::Rule::Unchanged;
    assert_eq!(
        threaded.referee.violations_of_rule(unchanged),
        sequential.referee.violations_of_rule(unchanged)
    );

    log[600].record.value = "{".into();
    let error = LogValidator::default().validate_batch(0, &log, |_| {}).unwrap_err().to_string();
    assert!(error.starts_with("record 600 of partition 0"), "{error}");
}
