//! Runs the real writer on the simulated log, with many seeds and injected faults. After each run, every
//! invariant is checked from the log.
//!
//! A failing seed is printed; `USHER_STACK_SEED=n cargo test -p usher-command --test command simulation::`
//! replays it exactly.
//!
//! To show that the simulation finds bugs, some tests disable one of the writer's safeguards.
//! `cargo test -p usher-command --test command simulation_detects -- --nocapture` prints the seed and the
//! violation for each.

#![allow(clippy::print_stdout)]

mod crowd;
mod halls;
mod lasting_faults;
mod outages;
mod rule_checker;
mod summary;
mod world;

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Mutex;

use usher_command::writer::WriterRules;
use usher_testing::seed_count;

use crate::simulation::summary::CoverageCounts;
use crate::simulation::world::World;

/// The number of seeds within which a disabled safeguard must be detected.
const MAX_SEEDS_TO_DETECT: u64 = 1_500;

/// Runs one seed, and returns its summary or the violated invariant.
fn run_seed(seed: u64, rules: WriterRules) -> Result<CoverageCounts, String> {
    let result = catch_unwind(AssertUnwindSafe(|| {
        let mut world = World::new(seed, rules);
        world.run();
        world.settle()?;
        rule_checker::check_invariants(&world)
    }));
    result.unwrap_or_else(|panic| {
        let message = panic.downcast_ref::<String>().cloned();
        Err(message
            .or_else(|| panic.downcast_ref::<&str>().map(|message| (*message).to_owned()))
            .unwrap_or_default())
    })
}

#[test]
fn invariants_hold_under_all_injected_faults() {
    let one = std::env::var("USHER_STACK_SEED")
        .ok()
        .map(|seed| seed.parse::<u64>().expect("USHER_STACK_SEED must be a number"));
    let runs = seed_count(200, 1_500);
    let seeds = one.map_or(0..runs, |seed| seed..seed + 1);
    let all = Mutex::new(CoverageCounts::default());
    let cores = std::thread::available_parallelism().unwrap().get();
    std::thread::scope(|scope| {
        for first in 0..cores {
            let (seeds, all) = (seeds.clone().skip(first).step_by(cores), &all);
            scope.spawn(move || {
                for seed in seeds {
                    let result = run_seed(seed, WriterRules::default());
                    let summary = result.unwrap_or_else(|violation| panic!("seed {seed}: {violation}"));
                    all.lock().unwrap().add(&summary);
                }
            });
        }
    });
    let all = all.into_inner().unwrap();
    println!("{all:?}");
    if one.is_none() {
        // Check that the runs covered each kind of event often enough, because an uneventful simulation would
        // find no bugs.
        assert!(
            all.bookings > runs
                && all.takeovers > 2 * runs
                && all.void_records > runs
                && all.refunds > runs / 2,
            "{all:?}"
        );
        assert!(
            all.late_bookings > runs / 10
                && all.cancelled_bookings > runs / 2
                && all.expired_holds > runs
                && all.owner_changes > runs,
            "{all:?}"
        );
        assert!(
            all.missed_admissions > runs && all.closed_openings > runs / 10 && all.archived_refusals > runs,
            "{all:?}"
        );
        assert!(all.batched_replies > runs && all.commands_during_handover > runs / 2, "{all:?}");
        assert!(all.follower_receipts > runs / 20 && all.outages > runs, "{all:?}");
        assert!(
            [all.other_venues, all.late_cancellations, all.calls].iter().all(|n| *n > runs / 20),
            "{all:?}"
        );
    }
}

#[test]
fn the_same_seed_produces_the_same_log() {
    for seed in [3, 14, 159] {
        let run = || {
            let mut world = World::new(seed, WriterRules::default());
            world.run();
            world.settle().unwrap();
            world.log.records(0, 0, usize::MAX)
        };
        assert_eq!(run(), run(), "seed {seed}");
    }
}

/// Returns the first seed that violates an invariant under `rules`, with the violation.
fn first_failing_seed(rules: WriterRules) -> Option<(u64, String)> {
    (0..MAX_SEEDS_TO_DETECT).find_map(|seed| run_seed(seed, rules).err().map(|violation| (seed, violation)))
}

#[test]
fn simulation_detects_replies_sent_before_they_are_durable() {
    let (seed, violation) =
        first_failing_seed(WriterRules { reply_when_durable: false, ..WriterRules::default() })
            .expect("some seed must detect the early replies");
    println!("replies before durability: seed {seed}: {violation}");
}

#[test]
fn simulation_detects_a_failed_append_that_does_not_end_the_tenure() {
    let (seed, violation) = first_failing_seed(WriterRules { latch: false, ..WriterRules::default() })
        .expect("some seed must detect that the tenure continues");
    println!("tenure continues after a failed append: seed {seed}: {violation}");
}

#[test]
fn simulation_detects_fenced_records_being_folded() {
    let (seed, violation) = first_failing_seed(WriterRules { void: false, ..WriterRules::default() })
        .expect("some seed must detect the folded fenced records");
    println!("fenced records are folded: seed {seed}: {violation}");
}
