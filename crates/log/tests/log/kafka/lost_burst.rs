//! Reproduces, on three real brokers, the failure that tenures protect against. When a leader dies,
//! librdkafka times out old records but still delivers newer ones, at consecutive offsets. Run it with
//! `compose/stack run -- cargo test`.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::{Duration, Instant};

use usher_log::kafka::{KafkaConfig, KafkaLog, ensure_topics};
use usher_log::record::{Offset, StoredRecord};
use usher_log::tenure::{Cursor, Verdict, tenure_id};
use usher_log::tenure::{Progress, TenureState};
use usher_log::{AppendReport, Log};

use super::cluster::Cluster;
use super::test_topics::{ReportCollector, TIMEOUT, read_at_least, record};

/// The number of records sent every [`BURST_INTERVAL`].
const RECORDS_PER_BURST: usize = 10;
const BURST_INTERVAL: Duration = Duration::from_millis(2);

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs three brokers"]
async fn records_stored_after_lost_ones_are_void_and_the_tenure_ends() {
    let cluster = Cluster::with_three_brokers().await;
    // The message timeout must exceed the leader election time, so that records sent just before the first
    // one times out are still stored.
    let config = KafkaConfig { message_timeout: Duration::from_secs(12), ..cluster.config(1) };
    ensure_topics(&config).await.unwrap();
    let mut writer = Writer::new(&config, 71);
    writer.take_over_and_serve().await;
    writer.send_until(|writer| writer.tenure_state.confirmed() > 1_000).await;

    let leader = cluster.leader_id(&config.topic);
    let followers: Vec<_> = (1..=3).filter(|broker| *broker != leader).collect();
    followers.iter().for_each(|follower| cluster.signal_broker(*follower, "STOP"));
    cluster.kill_broker(leader);
    writer.send_until(|writer| !writer.tenure_state.is_serving()).await;
    let confirmed = writer.tenure_state.confirmed();
    followers.iter().for_each(|follower| cluster.signal_broker(*follower, "CONT"));
    writer.await_all_reports().await;

    let lost = writer.first_lost_sequence.expect("a record must time out while there is no leader");
    let behind: Vec<_> = writer.acknowledged_records.iter().filter(|(n, _)| *n > lost).collect();
    assert!(!behind.is_empty(), "not reproduced: no record was stored after the lost record {lost}");
    assert_eq!(
        writer.tenure_state.confirmed(),
        confirmed,
        "no record may be confirmed after the tenure ends"
    );

    let stored = writer.read_all().await;
    assert_eq!(
        offsets(&stored),
        (0..stored.len() as Offset).collect::<Vec<_>>(),
        "offsets must be contiguous"
    );
    let torn = stored.windows(2).find(|pair| pair[1].record.headers.n != pair[0].record.headers.n + 1);
    let torn = torn.expect("the sequence numbers must have a gap");
    assert!(torn[1].record.headers.n > lost, "{:?}", torn[1].record.headers);

    let valid = writer.last_valid_sequence(&stored);
    assert!(valid >= confirmed, "records are confirmed up to {confirmed}, but valid only up to {valid}");
    assert_eq!(torn[0].record.headers.n, valid, "no record after the gap may be valid");

    writer.nonce = 72;
    writer.take_over_and_serve().await;
    writer.send_until(|writer| writer.tenure_state.confirmed() > 100).await;
    writer.await_all_reports().await;
    assert_eq!(
        writer.last_valid_sequence(&writer.read_all().await),
        writer.tenure_state.confirmed(),
        "the new tenure's confirmed records must be valid"
    );
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs three brokers"]
async fn a_tenure_survives_leader_failover_within_the_message_timeout() {
    let cluster = Cluster::with_three_brokers().await;
    let config = KafkaConfig { message_timeout: TIMEOUT, ..cluster.config(1) };
    ensure_topics(&config).await.unwrap();
    let mut writer = Writer::new(&config, 73);
    writer.take_over_and_serve().await;
    writer.send_until(|writer| writer.tenure_state.confirmed() > 1_000).await;
    let mut follower = writer.log.read(0, 0);
    read_at_least(&mut *follower, 1_000).await;

    let before = writer.tenure_state.confirmed();
    cluster.kill_broker(cluster.leader_id(&config.topic));
    writer
        .send_until(|writer| {
            writer.tenure_state.confirmed() > before + 5_000 || !writer.tenure_state.is_serving()
        })
        .await;
    writer.await_all_reports().await;
    assert!(writer.tenure_state.is_serving(), "the tenure must survive the failover");
    let stored = writer.read_all().await;
    assert_eq!(writer.last_valid_sequence(&stored), writer.tenure_state.confirmed());
    assert_eq!(writer.tenure_state.confirmed(), writer.tenure_state.sent());
    read_at_least(&mut *follower, 5_000).await;
}

fn offsets(stored: &[StoredRecord]) -> Vec<Offset> {
    stored.iter().map(|stored| stored.offset).collect()
}

/// A minimal writer that follows the fencing protocol.
struct Writer {
    log: Arc<dyn Log>,
    reports: ReportCollector,
    tenure_state: TenureState,
    /// The nonce of this writer's takeover record.
    nonce: u64,
    takeover_offset: Offset,
    reported_count: u64,
    /// The sequence number and offset of each record acknowledged in this tenure.
    acknowledged_records: BTreeSet<(u64, Offset)>,
    first_lost_sequence: Option<u64>,
}

impl Writer {
    fn new(config: &KafkaConfig, nonce: u64) -> Self {
        Self {
            log: Arc::new(KafkaLog::new(config.clone()).unwrap()),
            reports: ReportCollector::new(),
            tenure_state: TenureState::new(),
            nonce,
            takeover_offset: 0,
            reported_count: 0,
            acknowledged_records: BTreeSet::new(),
            first_lost_sequence: None,
        }
    }

    /// Takes the partition over, replays up to the takeover, and starts serving.
    async fn take_over_and_serve(&mut self) {
        let stamp = self.tenure_state.take_over(self.nonce);
        (self.reported_count, self.first_lost_sequence) = (0, None);
        self.acknowledged_records.clear();
        self.log.append(0, vec![record(stamp.tenure, stamp.n)], &self.reports.sink);
        let offset = self.reports.wait_for_offsets(1).await[0];
        assert_eq!(self.tenure_state.on_report(self.nonce, 0, Ok(offset)), Progress::TakenOver { offset });
        self.takeover_offset = offset;
        let mut cursor = Cursor::default();
        for stored in read_at_least(&mut *self.log.read(0, 0), usize::try_from(offset).unwrap() + 1).await {
            cursor.advance(stored.offset, stored.record.stamp());
        }
        assert!(self.tenure_state.on_folded(offset + 1, &cursor));
    }

    /// Sends bursts at a steady rate until `done` returns true.
    async fn send_until(&mut self, done: impl Fn(&Self) -> bool) {
        let start = Instant::now();
        while !done(self) {
            assert!(start.elapsed() < 2 * TIMEOUT, "timed out sending records");
            let stamps: Vec<_> =
                (0..RECORDS_PER_BURST).map_while(|_| self.tenure_state.next_token()).collect();
            let burst = stamps.into_iter().map(|stamp| record(stamp.tenure, stamp.n)).collect();
            self.log.append(0, burst, &self.reports.sink);
            tokio::time::sleep(BURST_INTERVAL).await;
            let reports = self.reports.drain_received();
            self.handle_reports(reports);
        }
    }

    /// Waits until every record that was sent is reported.
    async fn await_all_reports(&mut self) {
        let left = usize::try_from(self.tenure_state.sent() - self.reported_count).unwrap();
        let reports = self.reports.wait_for_reports(left).await;
        self.handle_reports(reports);
        assert_eq!(
            self.reported_count,
            self.tenure_state.sent(),
            "each record must be reported exactly once"
        );
    }

    fn handle_reports(&mut self, reports: Vec<AppendReport>) {
        for report in reports {
            self.reported_count += 1;
            match &report.outcome {
                Ok(offset) => drop(self.acknowledged_records.insert((report.n, *offset))),
                Err(_) if self.first_lost_sequence.is_none() => self.first_lost_sequence = Some(report.n),
                Err(_) => {}
            }
            let over = !self.tenure_state.is_serving();
            let progress = self.tenure_state.on_report(report.tenure, report.n, report.outcome.map_err(drop));
            assert!(!over || progress == Progress::Ignored, "{progress:?}");
        }
    }

    async fn read_all(&self) -> Vec<StoredRecord> {
        let end = self.log.end(0).await.unwrap();
        read_at_least(&mut *self.log.read(0, 0), usize::try_from(end).unwrap()).await
    }

    /// The highest valid sequence number of this tenure.
    fn last_valid_sequence(&self, stored: &[StoredRecord]) -> u64 {
        let mut cursor = Cursor::default();
        let (tenure, mut last) = (tenure_id(self.nonce, self.takeover_offset), 0);
        for stored in stored {
            let stamp = stored.record.stamp();
            if cursor.advance(stored.offset, stamp) == Verdict::Valid && stamp.tenure == tenure {
                last = stamp.n;
            }
        }
        last
    }
}
