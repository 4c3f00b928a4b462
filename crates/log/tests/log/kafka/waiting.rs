//! Tests of the producer while a broker sends no acknowledgements.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::Duration;

use usher_log::Log;
use usher_log::kafka::{KafkaConfig, KafkaLog, ensure_topics};

use super::cluster::Cluster;
use super::test_topics::{ReportCollector, TIMEOUT, record};

/// librdkafka sends nothing while this many records of a partition are unacknowledged.
const MAX_UNACKNOWLEDGED_RECORDS: u64 = 5;
const OBSERVATION_PERIOD: Duration = Duration::from_secs(1);

/// How long each of librdkafka's broker threads has been running or runnable. Unlike CPU time, that does not shrink
/// on a loaded machine.
fn broker_thread_busy_times() -> BTreeMap<PathBuf, Duration> {
    let busy = |task: PathBuf| {
        let read = |file| std::fs::read_to_string(task.join(file)).ok();
        read("comm").filter(|name| name.starts_with("rdk:broker"))?;
        let nanos = read("schedstat")?.split(' ').take(2).map(|field| field.parse::<u64>().unwrap()).sum();
        Some((task, Duration::from_nanos(nanos)))
    };
    std::fs::read_dir("/proc/self/task").unwrap().filter_map(|task| busy(task.ok()?.path())).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn the_producer_sleeps_while_the_broker_is_paused_and_then_writes_everything_in_order() {
    let cluster = Cluster::with_single_broker().await;
    let config = KafkaConfig { message_timeout: TIMEOUT, ..cluster.config(1) };
    ensure_topics(&config).await.unwrap();
    let of_other_tests = broker_thread_busy_times();
    let (log, mut reports) = (KafkaLog::new(config).unwrap(), ReportCollector::new());
    log.append(0, vec![record(1, 0)], &reports.sink);
    reports.wait_for_offsets(1).await;
    let mut before = broker_thread_busy_times();
    before.retain(|thread, _| !of_other_tests.contains_key(thread));

    cluster.signal_broker(1, "STOP");
    let bursts = 20;
    for burst in 0..bursts {
        log.append(
            0,
            (1..=MAX_UNACKNOWLEDGED_RECORDS)
                .map(|n| record(1, burst * MAX_UNACKNOWLEDGED_RECORDS + n))
                .collect(),
            &reports.sink,
        );
        tokio::time::sleep(OBSERVATION_PERIOD / bursts as u32).await;
    }
    let after = broker_thread_busy_times();
    cluster.signal_broker(1, "CONT");

    let busiest = before.iter().filter_map(|(thread, busy)| after.get(thread)?.checked_sub(*busy)).max();
    assert!(busiest.unwrap() < OBSERVATION_PERIOD / 2, "a thread was busy for {busiest:?}");
    let written = bursts * MAX_UNACKNOWLEDGED_RECORDS;
    assert_eq!(reports.wait_for_offsets(written as usize).await, (1..=written).collect::<Vec<_>>());
}
