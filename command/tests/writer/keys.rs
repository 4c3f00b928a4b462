//! Key changes in the log.

use std::sync::Arc;

use usher_command::writer::{LoggedKeys, WriterConfig};
use usher_events::event::{KeyAction, KeyChange};
use usher_events::ids::Hash;
use usher_events::time::Timestamp;

use crate::writer::bench::{Bench, config};

fn revocations(count: usize) -> Vec<KeyChange> {
    let action = |n| KeyAction::Revoked { name: format!("door-{n}"), sha256: Hash::default() };
    (0..count).map(|n| KeyChange { at: Timestamp(1), by: "chief".to_owned(), action: action(n) }).collect()
}

fn record(bench: &mut Bench, changes: &[KeyChange]) -> LoggedKeys {
    let now = bench.now;
    bench.partition(0).record_keys(changes.to_vec(), now);
    bench.tick(0);
    bench.land(0);
    bench.partition(0).state().keys.clone()
}

#[test]
fn each_change_is_logged_once_and_the_log_is_complete_only_after_the_last() {
    let (mut bench, changes) = (Bench::new(2), revocations(401));
    bench.serve(0);
    assert!(!record(&mut bench, &changes).is_complete);
    let (logged, end) = (record(&mut bench, &changes), bench.end());
    assert_eq!(logged, LoggedKeys { changes: changes.clone(), is_complete: true });
    record(&mut bench, &changes);
    assert_eq!(bench.end(), end);
    bench.read(1);
    assert_eq!(bench.partition(1).state().keys, logged);
}

#[test]
fn a_deployment_without_key_changes_stays_readable_for_earlier_releases() {
    let mut bench = Bench::new(1);
    bench.serve(0);
    let end = bench.end();
    assert!(record(&mut bench, &[]).is_complete);
    assert_eq!((bench.alive(), bench.end()), (1, end + 1));
}

#[test]
fn nothing_is_logged_beside_an_older_instance() {
    let mut bench = Bench::with(1, WriterConfig { format: Arc::new(2.into()), ..config() });
    bench.serve(0);
    for count in [0, 1] {
        assert_eq!(record(&mut bench, &revocations(count)), LoggedKeys::default());
    }
}
