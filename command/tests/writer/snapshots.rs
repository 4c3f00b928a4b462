//! An instance may start from what the log came to before.

use serde_json::Value;
use usher_command::writer::{PartitionState, Snapshots};

use crate::writer::asks::{join, keys, message, schedule};
use crate::writer::bench::{Bench, config};

/// What a file gives back of a node's state.
fn snapshot(bench: &mut Bench, node: usize) -> PartitionState {
    let directory = tempfile::tempdir().unwrap();
    let snapshots = Snapshots::in_directory(directory.path().to_owned());
    snapshots.keep(0, bench.partition(node).state().clone()).unwrap();
    snapshots.find(0).unwrap()
}

fn told(bench: &mut Bench, node: usize) -> Value {
    serde_json::to_value(bench.partition(node).state()).unwrap()
}

/// Five records that are in no other log.
fn of_another_log() -> PartitionState {
    let mut other = Bench::new(2);
    other.serve(1);
    other.done(1, schedule(&keys("k")));
    for visitor in 1..=3 {
        other.done(1, join(visitor));
    }
    snapshot(&mut other, 1)
}

#[test]
fn who_starts_from_a_snapshot_knows_what_who_read_all_knows() {
    let mut bench = Bench::opened();
    let snapshot = snapshot(&mut bench, 0);
    bench.done(0, message("Back soon"));
    let late = bench.add(config());
    bench.partition(late).resume(snapshot);
    let before = bench.partition(late).next_read();
    bench.read(late);
    assert!(before > 0 && before < bench.end());
    assert_eq!(told(&mut bench, late), told(&mut bench, 0));
    bench.serve(late);
    bench.done(late, join(9));
}

#[test]
fn a_snapshot_of_another_log_is_not_used() {
    let mut bench = Bench::opened();
    let late = bench.add(config());
    bench.partition(late).resume(of_another_log());
    bench.read(late);
    assert_eq!(bench.partition(late).next_read(), 0);
    bench.read(late);
    assert_eq!(told(&mut bench, late), told(&mut bench, 0));
}

#[test]
fn a_snapshot_of_more_than_the_log_holds_is_not_used() {
    let mut bench = Bench::new(1);
    bench.partition(0).resume(of_another_log());
    bench.want(0, true);
    assert_eq!(bench.in_flight(0), 0, "it may be of another log");
    bench.partition(0).catch_up_to(0);
    assert!(bench.partition(0).state().openings.is_empty());
    bench.tick(0);
    bench.take_over(0);
    bench.done(0, schedule(&keys("k")));
}
