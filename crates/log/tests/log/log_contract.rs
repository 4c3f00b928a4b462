//! Runs the log contract suite on the adapters that need no server.

use std::sync::Arc;

use futures::FutureExt;
use rand::SeedableRng;
use rand::rngs::StdRng;
use usher_log::embedded::{EmbeddedLog, OpenError};
use usher_log::simulated::{FaultRates, SimulatedLog};
use usher_log::{AppendError, Log};

use crate::contract::{self, ReportCollector, record_batch, takeover_record};
use crate::disk::FaultyDisk;

#[tokio::test]
async fn the_simulated_log_passes_the_contract_suite() {
    contract::run_suite(&|| {
        let log = SimulatedLog::new(2);
        Box::new(move || Arc::new(log.node(0)) as Arc<dyn Log>)
    })
    .await;
}

#[tokio::test]
async fn the_embedded_log_passes_the_contract_suite() {
    contract::run_suite(&|| {
        let dir = tempfile::tempdir().unwrap();
        Box::new(move || {
            Arc::new(EmbeddedLog::open(&dir.path().join("log.usher"), 2).unwrap()) as Arc<dyn Log>
        })
    })
    .await;
}

#[tokio::test]
async fn opening_an_embedded_log_twice_fails_as_locked() {
    let dir = tempfile::tempdir().unwrap();
    let file = dir.path().join("log.usher");
    let _open = EmbeddedLog::open(&file, 1).unwrap();
    assert!(matches!(EmbeddedLog::open(&file, 1), Err(OpenError::Locked(_))));
}

/// Injects a failure into each of the log's disk operations in turn.
#[tokio::test]
async fn a_disk_failure_reports_an_unknown_outcome_and_refuses_later_appends() {
    const APPEND_COUNT: u64 = 4;
    const RECORDS_PER_APPEND: u64 = 3;
    for succeeding in 0.. {
        let (disk, mut sink) = (FaultyDisk::default(), ReportCollector::new());
        let log = EmbeddedLog::open_on(disk.clone(), 1).unwrap();
        log.append(0, vec![takeover_record(1)], &sink.sink);
        sink.wait_for_reports(1).await;
        disk.fail_after(succeeding);
        let mut outcomes = Vec::new();
        for append in 0..APPEND_COUNT {
            let first = 1 + append * RECORDS_PER_APPEND;
            log.append(0, record_batch(1, first..first + RECORDS_PER_APPEND), &sink.sink);
            outcomes.extend(
                sink.wait_for_reports(RECORDS_PER_APPEND as usize)
                    .await
                    .into_iter()
                    .map(|report| report.outcome),
            );
        }
        let acknowledged = outcomes.iter().take_while(|outcome| outcome.is_ok()).count();
        let Some((unknown, behind)) = outcomes[acknowledged..].split_at_checked(RECORDS_PER_APPEND as usize)
        else {
            assert!(succeeding > APPEND_COUNT as usize, "the injected disk failure must fail an append");
            return;
        };
        assert!(unknown.iter().all(|outcome| matches!(outcome, Err(AppendError::Unknown(_)))));
        assert!(behind.iter().all(|outcome| matches!(outcome, Err(AppendError::Terminal(_)))));
        assert!(log.failed().now_or_never().is_some(), "the log must signal its failure");
        let acknowledged = acknowledged as u64 + 1;
        assert_eq!(
            log.end(0).await.unwrap(),
            acknowledged,
            "the end offset must exclude unacknowledged records"
        );
        for left in disk.crash_states() {
            let log = EmbeddedLog::open_on(left, 1).unwrap();
            let end = log.end(0).await.unwrap();
            let whole = [acknowledged, acknowledged + RECORDS_PER_APPEND];
            assert!(
                whole.contains(&end),
                "failure after {succeeding} operations: {end} records stored, {acknowledged} acknowledged"
            );
            let records = contract::read_at_least(&mut *log.read(0, 0), end as usize).await;
            assert!(records.iter().map(|stored| stored.record.stamp().n).eq(0..end));
            log.append(0, vec![takeover_record(2)], &sink.sink);
            assert_eq!(
                sink.wait_for_reports(1).await[0].outcome,
                Ok(end),
                "the reopened log must accept appends"
            );
        }
    }
}

/// The bytes of a log with three appends of two records each, and its length without the last append.
async fn log_bytes_with_three_appends() -> (Vec<u8>, usize) {
    let (disk, mut sink) = (FaultyDisk::default(), ReportCollector::new());
    let log = EmbeddedLog::open_on(disk.clone(), 1).unwrap();
    let mut sizes = Vec::new();
    for append in 0..3 {
        let written = disk.bytes().iter().rposition(|byte| *byte != 0).unwrap();
        sizes.push(written + 1);
        log.append(0, record_batch(1, append * 2..append * 2 + 2), &sink.sink);
        sink.wait_for_reports(2).await;
    }
    let mut bytes = disk.bytes();
    bytes.truncate(bytes.iter().rposition(|byte| *byte != 0).unwrap() + 1);
    (bytes, sizes[2])
}

/// Any damaged byte may mean a lost booking, so the operator must be alerted.
#[tokio::test]
async fn a_log_that_is_damaged_is_not_opened_and_not_changed() {
    let (whole, last) = log_bytes_with_three_appends().await;
    for position in 0..last {
        let mut damaged = whole.clone();
        damaged[position] ^= 0x20;
        let disk = FaultyDisk::from_bytes(damaged.clone());
        let opened = EmbeddedLog::open_on(disk.clone(), 1);
        assert!(
            matches!(opened, Err(OpenError::Storage { .. })),
            "damage at byte {position} must be detected"
        );
        assert_eq!(disk.bytes(), damaged);
    }
}

#[tokio::test]
async fn a_truncated_last_append_is_discarded() {
    let (whole, last) = log_bytes_with_three_appends().await;
    for size in last..whole.len() {
        let log = EmbeddedLog::open_on(FaultyDisk::from_bytes(whole[..size].to_vec()), 1).unwrap();
        assert_eq!(log.end(0).await.unwrap(), 4, "cut to {size} bytes of {}", whole.len());
    }
}

#[test]
fn an_append_with_an_unknown_outcome_may_still_be_stored() {
    let mut landed_anyway = 0;
    for seed in 0..100 {
        let (log, mut random) = (SimulatedLog::new(1), StdRng::seed_from_u64(seed));
        let lossy = FaultRates { lost_acknowledgement: 0.5, late: 0.5, ..FaultRates::NONE };
        log.submit(0, 0, vec![contract::any_record()]);
        let (_, report) = log.step(&lossy, &mut random).unwrap();
        for _ in 0..50 {
            log.step(&lossy, &mut random);
        }
        assert_eq!(log.end_of(0), 1, "seed {seed}: the record must be stored eventually");
        landed_anyway += u32::from(report.outcome.is_err());
    }
    assert!(landed_anyway > 10, "too few stored records were reported with an unknown outcome");
}
