//! Tests of recording API key changes in the log.

use usher_command::writer::LoggedKeys;
use usher_events::event::{KeyAction, KeyChange};
use usher_events::ids::Hash;
use usher_events::time::Timestamp;

use crate::writer::cluster::TestCluster;

fn revocations(count: usize) -> Vec<KeyChange> {
    let action = |n| KeyAction::Revoked { name: format!("door-{n}"), sha256: Hash::default() };
    (0..count).map(|n| KeyChange { at: Timestamp(1), by: "chief".to_owned(), action: action(n) }).collect()
}

fn record_key_changes(cluster: &mut TestCluster, changes: &[KeyChange]) -> LoggedKeys {
    let now = cluster.now;
    cluster.partition(0).record_keys(changes.to_vec(), now);
    cluster.tick(0);
    cluster.append_and_report(0);
    cluster.partition(0).state().keys.clone()
}

#[test]
fn importing_api_key_changes_logs_each_once_and_completes_after_the_last_one() {
    let (mut cluster, changes) = (TestCluster::new(2), revocations(401));
    cluster.make_owner(0);
    assert!(!record_key_changes(&mut cluster, &changes).is_complete);
    let (logged, end) = (record_key_changes(&mut cluster, &changes), cluster.end_offset());
    assert_eq!(logged, LoggedKeys { changes: changes.clone(), is_complete: true });
    record_key_changes(&mut cluster, &changes);
    assert_eq!(cluster.end_offset(), end);
    cluster.read_log(1);
    assert_eq!(cluster.partition(1).state().keys, logged);
}

#[test]
fn a_deployment_without_key_changes_stays_readable_for_earlier_releases() {
    let mut cluster = TestCluster::new(1);
    cluster.make_owner(0);
    let end = cluster.end_offset();
    assert!(record_key_changes(&mut cluster, &[]).is_complete);
    assert_eq!((cluster.heartbeat_count(), cluster.end_offset()), (1, end + 1));
}
