//! Redis views that lose data are repaired from the log.

use std::sync::Arc;

use usher_events::event::Event;
use usher_events::ids::OpeningId;
use usher_log::Log;
use usher_log::record::StoredRecord;
use usher_projector::queue::memory::MemoryQueues;
use usher_projector::queue::redis;
use usher_projector::store::Store;

use crate::support::harness::{RecordedDeadLetters, TempLog, start_projections, wait_until_caught_up};
use crate::support::history::{LogEntry, records, split_into_batches};
use crate::support::queries::{QuerySet, assert_same_results};
use crate::support::random_history::generate_history;
use crate::support::servers::RedisFixture;

/// A dump of a test's Redis keys and their values.
struct RedisDump(Vec<(Vec<u8>, Vec<u8>)>);

impl RedisDump {
    fn capture(fixture: &RedisFixture) -> Self {
        let mut connection = fixture.client().get_connection().unwrap();
        let keys = fixture.keys(&mut connection).into_iter();
        Self(
            keys.map(|key| (key.clone(), ::redis::cmd("DUMP").arg(key).query(&mut connection).unwrap()))
                .collect(),
        )
    }

    /// Atomically restores the keys that `is_affected` selects.
    fn restore(&self, fixture: &RedisFixture, is_affected: impl Fn(&str) -> bool) {
        let mut connection = fixture.client().get_connection().unwrap();
        let affects = |key: &[u8]| is_affected(std::str::from_utf8(key).unwrap());
        let mut pipeline = ::redis::pipe();
        pipeline.atomic();
        for key in fixture.keys(&mut connection).into_iter().filter(|key| affects(key)) {
            pipeline.cmd("DEL").arg(key).ignore();
        }
        for (key, value) in self.0.iter().filter(|(key, _)| affects(key)) {
            pipeline.cmd("RESTORE").arg(key).arg(0).arg(value).ignore();
        }
        pipeline.query::<()>(&mut connection).unwrap();
    }
}

/// A history of several openings, long enough for part of it to be lost.
fn multi_opening_history() -> Vec<LogEntry> {
    let choices: Vec<_> = (0..400u32)
        .map(|i| {
            let mixed = i.wrapping_mul(0x9e37_79b9);
            let [a, b, c, d] = mixed.to_be_bytes();
            (a, b ^ d, if i == 3 { 250 } else { c }, d)
        })
        .collect();
    let mut facts = generate_history(&choices);
    // Add a third opening, so that several are active until the end.
    let other = OpeningId::new("encore").unwrap();
    let more = generate_history(&choices[..200]);
    facts.extend(more.into_iter().filter_map(|fact| match fact {
        LogEntry::Event(opening, event) if opening.as_str() == "premiere" => {
            Some(LogEntry::Event(OpeningId::new("third").unwrap(), event))
        }
        _ => None,
    }));
    assert!(facts.iter().any(|fact| matches!(fact, LogEntry::Event(opening, _) if *opening == other)));
    facts
}

async fn expected_results(facts: &[LogEntry]) -> Vec<String> {
    let memory = MemoryQueues::new(1);
    for batch in split_into_batches(&records(facts), &[100]) {
        memory.apply(&batch).await.unwrap();
    }
    QuerySet::for_history(facts).query_queue_view(&memory).await
}

async fn assert_recovers(is_affected: impl Fn(&str) -> bool, while_running: bool) {
    let (fixture, facts) = (RedisFixture::new(), multi_opening_history());
    let records = records(&facts);
    let (early, rest) = records.split_at(records.len() / 3);
    let (more, last) = rest.split_at(rest.len() / 2);
    let disk = Arc::new(TempLog::new());
    let log: Arc<dyn Log> = disk.clone();
    let stores: Vec<Arc<dyn Store>> = vec![Arc::new(fixture.queues())];
    let dead_letters = Arc::new(RecordedDeadLetters::default());
    let mut projections = Some(start_projections(&log, stores.clone(), &dead_letters));
    let append = async |part: &[StoredRecord]| {
        disk.append(part).await;
        wait_until_caught_up(&log, &stores).await;
    };
    append(early).await;
    let snapshot = RedisDump::capture(&fixture);
    append(more).await;
    if let Some(running) = projections.take_if(|_| !while_running) {
        running.stop().await;
    }
    snapshot.restore(&fixture, &is_affected);
    let projections = projections.unwrap_or_else(|| start_projections(&log, stores.clone(), &dead_letters));
    disk.append(last).await;
    let expected = expected_results(&facts).await;
    let questions = QuerySet::for_history(&facts);
    wait_until_caught_up(&log, &stores).await;
    assert_same_results("Redis", &questions.query_queue_view(&fixture.queues()).await, &expected);
    projections.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn redis_recovers_writes_lost_while_the_projector_runs() {
    assert_recovers(|_| true, true).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn redis_recovers_writes_lost_while_the_projector_is_stopped() {
    assert_recovers(|_| true, false).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn opening_that_is_behind_its_partition_checkpoint_is_replayed() {
    assert_recovers(|key| key.contains("{premiere}"), false).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn events_are_not_applied_twice_when_the_partition_checkpoint_is_lost() {
    assert_recovers(|key| !key.contains("{premiere}") && !key.contains("{third}"), true).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn emptied_redis_is_rebuilt_from_the_log() {
    let (fixture, facts) = (RedisFixture::new(), multi_opening_history());
    let disk = Arc::new(TempLog::new());
    disk.append(&records(&facts)).await;
    let log: Arc<dyn Log> = disk.clone();
    let stores: Vec<Arc<dyn Store>> = vec![Arc::new(fixture.queues())];
    let projections = start_projections(&log, stores.clone(), &Arc::default());
    wait_until_caught_up(&log, &stores).await;
    RedisDump(Vec::new()).restore(&fixture, |_| true);
    // The idle projector notices that Redis is empty, and reads the log again.
    wait_until_caught_up(&log, &stores).await;
    let questions = QuerySet::for_history(&facts);
    assert_same_results(
        "Redis",
        &questions.query_queue_view(&fixture.queues()).await,
        &expected_results(&facts).await,
    );
    projections.stop().await;
}

/// The draw cannot be applied once Redis has lost the lobby.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn redis_emptied_before_a_draw_is_rebuilt_without_dead_letters() {
    let (fixture, facts) = (RedisFixture::new(), multi_opening_history());
    let closing = |fact: &LogEntry| matches!(fact, LogEntry::Event(_, Event::LobbyClosed { .. }));
    let before = records(&facts[..facts.iter().position(closing).unwrap()]).len();
    let records = records(&facts);
    let (disk, dead_letters) = (Arc::new(TempLog::new()), Arc::new(RecordedDeadLetters::default()));
    let (log, stores): (Arc<dyn Log>, Vec<Arc<dyn Store>>) = (disk.clone(), vec![Arc::new(fixture.queues())]);
    let projections = start_projections(&log, stores.clone(), &dead_letters);
    disk.append(&records[..before]).await;
    wait_until_caught_up(&log, &stores).await;
    RedisDump(Vec::new()).restore(&fixture, |_| true);
    disk.append(&records[before..]).await;
    wait_until_caught_up(&log, &stores).await;
    let questions = QuerySet::for_history(&facts);
    assert_same_results(
        "Redis",
        &questions.query_queue_view(&fixture.queues()).await,
        &expected_results(&facts).await,
    );
    assert!(dead_letters.0.lock().unwrap().is_empty());
    projections.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn change_notifications_reach_other_processes() {
    let fixture = RedisFixture::new();
    let (local, remote) = (
        usher_projector::projection::Announcer::default(),
        usher_projector::projection::Announcer::default(),
    );
    let mut received = remote.listen();
    let publishing = tokio::spawn(redis::publish(fixture.queues(), local.clone()));
    let listening = tokio::spawn(redis::listen(fixture.client(), fixture.prefix().to_owned(), remote));
    let changed = usher_projector::store::ViewChange { partition: 3, position: 7, openings: Vec::new() };
    // A notification sent before the subscription starts is lost, so repeat it until it arrives.
    let notice = loop {
        local.announce(changed.clone());
        let timeout = std::time::Duration::from_millis(50);
        if let Ok(notice) = tokio::time::timeout(timeout, received.recv()).await {
            break notice.unwrap();
        }
    };
    assert_eq!(*notice, changed);
    publishing.abort();
    listening.abort();
}
