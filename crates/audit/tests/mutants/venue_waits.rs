//! Mutation tests of each field of the events about waits and calls.

use std::collections::BTreeSet;

use rand::SeedableRng;
use rand::rngs::StdRng;
use rand::seq::IndexedRandom;

use crate::honest::generate_history_with_waits;
use crate::mutate::Mutator;
use crate::{MutantCounts, classify_mutant, oracle_states};

const FIELDS: [(&str, &[&str]); 4] = [
    ("VenueWaitStarted", &["at", "ticket", "number", "venue", "party seats", "party wheelchair"]),
    ("VenueWaitStopped", &["at", "ticket", "number", "venue"]),
    (
        "VisitorsCalled",
        &[
            "at",
            "venue",
            "showing",
            "enter_by",
            "called",
            "called ticket",
            "called number",
            "called party seats",
            "called party wheelchair",
        ],
    ),
    (
        "CallsEnded",
        &[
            "at",
            "calls",
            "calls ticket",
            "calls number",
            "calls showing",
            "calls outcome",
            "calls party seats",
            "calls party wheelchair",
        ],
    ),
];

#[test]
fn a_falsified_value_is_rejected_in_every_field_of_a_wait_or_a_call() {
    let all = FIELDS
        .iter()
        .flat_map(|(kind, fields)| fields.iter().map(move |it| (*kind, format!("changed {it}"))));
    let mut unproven = BTreeSet::from_iter(all);
    let mut mutator = Mutator::default();

    for seed in 0..20 {
        let steps = generate_history_with_waits(seed);
        let states = oracle_states(seed, &steps);
        let mut rng = StdRng::seed_from_u64(seed);
        mutator.learn_from_history(&steps);

        let has_fields = |at: &usize| FIELDS.iter().any(|(kind, _)| *kind == steps[*at].event.kind());
        let indexes = Vec::from_iter((0..steps.len()).filter(has_fields));
        for _ in 0..2_000 {
            let Some(&at) = indexes.choose(&mut rng) else { break };
            let mut step = steps[at].clone();
            let field = (step.event.kind(), mutator.mutate_field(&mut rng, &mut step));
            if !unproven.contains(&field) {
                continue;
            }

            let mutant = [&steps[..at], &[step], &steps[at + 1..]].concat();
            let mut counts = MutantCounts::default();
            assert_eq!(
                classify_mutant(&mut counts, &mutant, at, &states),
                Ok(()),
                "seed {seed}, {field:?} at {at}"
            );
            if counts.rejected > 0 {
                unproven.remove(&field);
            }
        }
        if unproven.is_empty() {
            return;
        }
    }
    panic!("no mutant of {unproven:?} was rejected");
}
