//! Tests of the writer threads with a real clock, on real and simulated logs.

use std::fs;
use std::sync::Arc;
use std::time::Duration;

use tempfile::TempDir;
use usher_command::writer::{
    Overloaded, Owner, PartitionState, Reply, Snapshots, StartError, WriterConfig, WriterThreads, Writers,
    check_partition_count,
};
use usher_events::event::{Event, TicketState};
use usher_events::time::Timestamp;
use usher_log::Log;
use usher_log::embedded::EmbeddedLog;
use usher_log::partition::partition_of;
use usher_log::simulated::SimulatedLog;
use usher_opening::{Command, Refusal};
use usher_testing::Wait;

use crate::writer::commands::{
    draw_keys, enter, join, opening, request, schedule_at, set_message_command, ticket,
};

const PARTITION_COUNT: u32 = 4;

fn config(address: &str) -> WriterConfig {
    let defaults = WriterConfig::new(PARTITION_COUNT, address.to_owned(), draw_keys("k"));
    WriterConfig { patience: Duration::from_secs(60), ..defaults }
}

fn start_writers(config: WriterConfig, log: &Arc<dyn Log>) -> WriterThreads {
    WriterThreads::start(config, Arc::clone(log)).unwrap()
}

fn all_partitions() -> Vec<u32> {
    (0..PARTITION_COUNT).collect()
}

/// Starts the writers for all partitions and waits until they own the test opening's partition.
async fn start_as_owner(config: WriterConfig, log: &Arc<dyn Log>) -> WriterThreads {
    let threads = start_writers(config, log);
    threads.set_wanted_partitions(&all_partitions());
    wait_until_owner(&threads.writers()).await;
    threads
}

async fn wait_until_owner(writers: &Writers) {
    while writers.owner(&opening()) != Owner::Me {
        writers.owner_changed(&opening(), &writers.owner(&opening())).await;
    }
}

/// Closes a log once the stopped followers have dropped their references to it.
async fn close_log_once_unused(log: Arc<dyn Log>) {
    while Arc::strong_count(&log) > 1 {
        tokio::task::yield_now().await;
    }
}

fn embedded_log(directory: &TempDir) -> Arc<dyn Log> {
    Arc::new(EmbeddedLog::open(&directory.path().join("log.usher"), PARTITION_COUNT).unwrap())
}

async fn send(writers: &Writers, command: Command, key: u128) -> Reply {
    writers.decide(opening(), request(command, key)).await.unwrap()
}

/// Builds the command that schedules an opening whose lobby stays open for hours.
fn schedule_with_open_lobby() -> Command {
    schedule_at(&draw_keys("k"), Timestamp::now().plus_s(36_000))
}

/// Opens the opening and brings one visitor into the seat window.
async fn open_with_visitor_inside(writers: &Writers) {
    let opens_at = Timestamp(Timestamp::now().0 - 1_000);
    send_ok(writers, schedule_at(&draw_keys("k"), opens_at)).await;
    send_ok(writers, join(1)).await;
    // Retry until the admission timer has admitted the visitor.
    while !matches!(send(writers, enter(1), 1).await, Reply::Done { .. }) {}
}

async fn send_ok(writers: &Writers, command: Command) {
    let reply = send(writers, command, 99).await;
    assert!(matches!(reply, Reply::Done { .. }), "{reply:?}");
}

/// Folds the opening's partition from the log.
async fn fold_log(log: &Arc<dyn Log>) -> PartitionState {
    let partition = partition_of(&opening(), PARTITION_COUNT);
    let mut state = PartitionState::default();
    let end = log.end(partition).await.unwrap();
    let mut reader = log.read(partition, 0);
    while state.position < end {
        for stored in reader.next().await.unwrap() {
            state.fold(stored).unwrap();
        }
    }
    state
}

#[tokio::test(flavor = "multi_thread")]
async fn acknowledged_commands_are_in_the_log_after_it_is_reopened() {
    let directory = TempDir::new().unwrap();
    let log = embedded_log(&directory);
    let threads = start_as_owner(config("http://one"), &log).await;
    let writers = threads.writers();
    send_ok(&writers, schedule_with_open_lobby()).await;
    let joins = (1..=50).map(|visitor| send(&writers, join(visitor), 1));
    let replies = futures::future::join_all(joins).await;
    assert!(replies.iter().all(|reply| matches!(reply, Reply::Done { created: true, .. })), "{replies:?}");
    tokio::task::spawn_blocking(move || threads.stop()).await.unwrap();
    close_log_once_unused(log).await;
    let state = fold_log(&embedded_log(&directory)).await;
    let queue = state.openings[&opening()].opening.queue();
    assert_eq!(queue.count(TicketState::Lobby), 50);
    let position = replies.iter().filter_map(|reply| match reply {
        Reply::Done { position, .. } => Some(*position),
        _ => None,
    });
    assert_eq!(position.max(), Some(state.position));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_command_is_refused_at_once_if_the_writers_mailbox_is_full() {
    let log: Arc<dyn Log> = Arc::new(SimulatedLog::new(PARTITION_COUNT).node(0));
    // No partition has an owner, so commands wait.
    let threads = start_writers(WriterConfig { mailbox: 2, ..config("http://one") }, &log);
    let writers = threads.writers();
    let mut waiting = Vec::new();
    for visitor in 1..=2 {
        let mut decided = Box::pin(writers.decide(opening(), request(join(visitor), 1)));
        assert!(futures::poll!(&mut decided).is_pending());
        waiting.push(decided);
    }
    assert!(matches!(writers.decide(opening(), request(join(3), 1)).await, Err(Overloaded)));
    // Once the partition has an owner, both commands get replies and the mailbox has space again.
    threads.set_wanted_partitions(&all_partitions());
    for decided in waiting {
        let reply = decided.await.unwrap();
        let Reply::Refused { refusal, .. } = reply else { panic!("{reply:?}") };
        assert_eq!(*refusal, Refusal::UnknownOpening);
    }
    send_ok(&writers, schedule_with_open_lobby()).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_command_times_out_as_unknown_while_the_partition_has_no_owner() {
    let log: Arc<dyn Log> = Arc::new(SimulatedLog::new(PARTITION_COUNT).node(0));
    let threads =
        start_writers(WriterConfig { patience: Duration::from_millis(20), ..config("http://one") }, &log);
    let reply = send(&threads.writers(), join(1), 1).await;
    assert!(matches!(reply, Reply::Unknown), "{reply:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn the_next_owner_continues_from_the_previous_owners_state() {
    let log = SimulatedLog::new(PARTITION_COUNT);
    let nodes: [Arc<dyn Log>; 2] = [Arc::new(log.node(0)), Arc::new(log.node(1))];
    let one = start_as_owner(config("http://one"), &nodes[0]).await;
    let two = start_writers(config("http://two"), &nodes[1]);
    send_ok(&one.writers(), schedule_with_open_lobby()).await;
    send_ok(&one.writers(), join(1)).await;
    one.set_wanted_partitions(&[]);
    two.set_wanted_partitions(&all_partitions());
    wait_until_owner(&two.writers()).await;
    let again = send(&two.writers(), join(1), 1).await;
    assert!(matches!(again, Reply::Done { created: false, .. }), "{again:?}");
    send_ok(&two.writers(), join(2)).await;
    // The first instance redirects commands to the second.
    while one.writers().owner(&opening()) != Owner::Other("http://two".into()) {
        one.writers().owner_changed(&opening(), &one.writers().owner(&opening())).await;
    }
    let reply = send(&one.writers(), join(3), 1).await;
    assert!(matches!(reply, Reply::Elsewhere(Owner::Other(to)) if &*to == "http://two"));
}

#[tokio::test(flavor = "multi_thread")]
async fn an_owner_detects_its_replacement_without_being_notified() {
    let log = SimulatedLog::new(PARTITION_COUNT);
    let nodes: [Arc<dyn Log>; 2] = [Arc::new(log.node(0)), Arc::new(log.node(1))];
    let one = start_as_owner(config("http://one"), &nodes[0]).await;
    // The first owner is not notified of this takeover.
    let two = start_as_owner(config("http://two"), &nodes[1]).await;
    one.writers().owner_changed(&opening(), &Owner::Me).await;
    one.set_wanted_partitions(&[]);
    wait_until_owner(&two.writers()).await;
    send_ok(&two.writers(), schedule_with_open_lobby()).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_no_op_command_gets_its_reply_after_a_writer_heartbeat() {
    let directory = TempDir::new().unwrap();
    let log = embedded_log(&directory);
    let threads = start_as_owner(config("http://one"), &log).await;
    let writers = threads.writers();
    open_with_visitor_inside(&writers).await;
    let before = fold_log(&log).await.position;
    let reply = send(&writers, enter(1), 1).await;
    assert!(matches!(reply, Reply::Done { created: false, .. }), "{reply:?}");
    let state = fold_log(&log).await;
    assert_eq!(state.position, before + 1);
    let partition = partition_of(&opening(), PARTITION_COUNT);
    let last = log.read(partition, before).next().await.unwrap().remove(0);
    assert!(matches!(*last.record.event().unwrap(), Event::WriterAlive(_)));
    assert!(matches!(
        state.openings[&opening()].opening.queue().ticket(&ticket(1)),
        Some((TicketState::Inside, _))
    ));
}

#[tokio::test(flavor = "multi_thread")]
async fn stopping_the_writers_replies_to_every_accepted_command() {
    let directory = TempDir::new().unwrap();
    let log = embedded_log(&directory);
    let threads = start_as_owner(config("http://one"), &log).await;
    let writers = threads.writers();
    send_ok(&writers, schedule_with_open_lobby()).await;
    let joins: Vec<_> = (1..=20)
        .map(|visitor| {
            let writers = writers.clone();
            tokio::spawn(async move { send(&writers, join(visitor), 1).await })
        })
        .collect();
    tokio::task::spawn_blocking(move || threads.stop()).await.unwrap();
    let state = fold_log(&log).await;
    let queue = state.openings[&opening()].opening.queue();
    for (visitor, reply) in (1..).zip(futures::future::join_all(joins).await) {
        let joined = queue.ticket(&ticket(visitor)).is_some();
        match reply.unwrap() {
            Reply::Done { .. } => assert!(joined),
            Reply::Unknown | Reply::Elsewhere(_) => {}
            other => panic!("{other:?}"),
        }
    }
}

#[tokio::test]
async fn a_log_with_a_different_partition_count_is_refused() {
    let log = SimulatedLog::new(PARTITION_COUNT);
    let node: Arc<dyn Log> = Arc::new(log.node(0));
    check_partition_count(&*node, PARTITION_COUNT).await.unwrap();
    let threads = start_as_owner(config("http://one"), &node).await;
    check_partition_count(&*node, PARTITION_COUNT).await.unwrap();
    let refused = check_partition_count(&*node, PARTITION_COUNT - 1).await;
    assert!(matches!(refused, Err(StartError::PartitionCount { configured: 3, actual: 4 })), "{refused:?}");
    send_ok(&threads.writers(), schedule_with_open_lobby()).await;
    send_ok(&threads.writers(), set_message_command("Welcome")).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn an_instance_starts_with_a_missing_intact_or_truncated_snapshot() {
    let directory = TempDir::new().unwrap();
    let log = embedded_log(&directory);
    let snapshot_dir = directory.path().join("snapshots");
    let file = snapshot_dir.join(format!("{}.snapshot", partition_of(&opening(), PARTITION_COUNT)));
    let snapshots = Some(Snapshots::in_directory(snapshot_dir).min_new_records(1));
    let threads = start_as_owner(config("http://one"), &log).await;
    send_ok(&threads.writers(), schedule_with_open_lobby()).await;
    send_ok(&threads.writers(), join(1)).await;
    tokio::task::spawn_blocking(move || threads.stop()).await.unwrap();
    for remaining in ["nothing", "all", "a part"] {
        if remaining == "a part" {
            fs::write(&file, &fs::read(&file).unwrap()[..100]).unwrap();
        }
        let config = WriterConfig { snapshots: snapshots.clone(), ..config("http://one") };
        let threads = start_as_owner(config, &log).await;
        let again = send(&threads.writers(), join(1), 1).await;
        assert!(
            matches!(again, Reply::Done { created: false, .. }),
            "with {remaining} of the snapshot left: {again:?}"
        );
        Wait::DEFAULT.every_ms(5).until("the snapshot file to be written", async || file.exists()).await;
        tokio::task::spawn_blocking(move || threads.stop()).await.unwrap();
    }
}
