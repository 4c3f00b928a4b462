//! Tests of starting an instance from a snapshot.

use serde_json::Value;
use usher_command::writer::{PartitionState, Snapshots};

use crate::writer::cluster::{TestCluster, config};
use crate::writer::commands::{draw_keys, join, schedule, set_message_command};

/// Writes a node's state to a snapshot file and reads it back.
fn snapshot_round_trip(cluster: &mut TestCluster, node: usize) -> PartitionState {
    let directory = tempfile::tempdir().unwrap();
    let snapshots = Snapshots::in_directory(directory.path().to_owned());
    snapshots.save(0, cluster.partition(node).state().clone()).unwrap();
    snapshots.load(0).unwrap()
}

fn state_json(cluster: &mut TestCluster, node: usize) -> Value {
    serde_json::to_value(cluster.partition(node).state()).unwrap()
}

/// Returns a snapshot of five records from an unrelated log.
fn snapshot_of_another_log() -> PartitionState {
    let mut other = TestCluster::new(2);
    other.make_owner(1);
    other.send_ok(1, schedule(&draw_keys("k")));
    for visitor in 1..=3 {
        other.send_ok(1, join(visitor));
    }
    snapshot_round_trip(&mut other, 1)
}

#[test]
fn resuming_from_a_snapshot_gives_the_same_state_as_a_full_replay() {
    let mut cluster = TestCluster::with_open_opening();
    let snapshot = snapshot_round_trip(&mut cluster, 0);
    cluster.send_ok(0, set_message_command("Back soon"));
    let late = cluster.add_node(config());
    cluster.partition(late).resume(snapshot);
    let before = cluster.partition(late).next_read_offset();
    cluster.read_log(late);
    assert!(before > 0 && before < cluster.end_offset());
    assert_eq!(state_json(&mut cluster, late), state_json(&mut cluster, 0));
    cluster.make_owner(late);
    cluster.send_ok(late, join(9));
}

#[test]
fn a_snapshot_of_another_log_is_not_used() {
    let mut cluster = TestCluster::with_open_opening();
    let late = cluster.add_node(config());
    cluster.partition(late).resume(snapshot_of_another_log());
    cluster.read_log(late);
    assert_eq!(cluster.partition(late).next_read_offset(), 0);
    cluster.read_log(late);
    assert_eq!(state_json(&mut cluster, late), state_json(&mut cluster, 0));
}

#[test]
fn a_snapshot_whose_last_offset_has_no_record_is_not_used() {
    let mut cluster = TestCluster::with_open_opening();
    let late = cluster.add_node(config());
    let snapshot = snapshot_of_another_log();
    let after_the_gap = cluster.log.records(0, snapshot.position, usize::MAX);
    cluster.partition(late).resume(snapshot);

    let now = cluster.now;
    cluster.partition(late).on_records_read(after_the_gap, now, 7);
    assert_eq!(cluster.partition(late).next_read_offset(), 0);
}

#[test]
fn a_snapshot_beyond_the_end_of_the_log_is_not_used() {
    let mut cluster = TestCluster::new(1);
    cluster.partition(0).resume(snapshot_of_another_log());
    cluster.set_wanted(0, true);
    assert_eq!(cluster.in_flight_count(0), 0, "a snapshot must be verified before it is used");
    cluster.partition(0).catch_up_to(0);
    assert!(cluster.partition(0).state().openings.is_empty());
    cluster.tick(0);
    cluster.complete_takeover(0);
    cluster.send_ok(0, schedule(&draw_keys("k")));
}
