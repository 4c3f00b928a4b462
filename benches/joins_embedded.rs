//! Joins decided and durable on the embedded log, against raw appends.
//!
//! `benches/run joins_embedded`. The raw side appends the very records
//! that the other side's log holds, to the same log and in the same batches,
//! with nothing else to do. Sizes: `USHER_BENCH_JOINS`, `USHER_BENCH_AT_ONCE`.

use std::path::Path;
use std::sync::{Arc, mpsc};
use std::time::{Duration, Instant};

use crate::shared::stage::{Stage, opening};
use crate::shared::{Limit, Pairs, ROUNDS, from_environment};
use usher_log::embedded::EmbeddedLog;
use usher_log::partition::partition_of;
use usher_log::record::Record;
use usher_log::{Log, ReportSink};

/// As `usher.default.toml` has them.
const PARTITIONS: u32 = 16;
const MAX_IN_FLIGHT: usize = 8_192;

fn usher(file: &Path, joins: u64, at_once: usize) -> Duration {
    let runtime = tokio::runtime::Runtime::new().unwrap();
    runtime.block_on(async {
        let log = Arc::new(EmbeddedLog::open(file, PARTITIONS).unwrap());
        let stage = Stage::new(log, PARTITIONS, MAX_IN_FLIGHT).await;
        let took = stage.joins(joins, at_once).await;
        tokio::task::spawn_blocking(|| stage.stop()).await.unwrap();
        took
    })
}

/// The records of the opening's partition in the batches that wrote them: a
/// batch has one time.
fn batches(file: &Path) -> Vec<Vec<Record>> {
    let log = EmbeddedLog::open(file, PARTITIONS).unwrap();
    let partition = partition_of(&opening(), PARTITIONS);
    let runtime = tokio::runtime::Builder::new_current_thread().build().unwrap();
    let end = runtime.block_on(log.end(partition)).unwrap() as usize;
    let (mut reader, mut records) = (log.read(partition, 0), Vec::new());
    while records.len() < end {
        records.extend(runtime.block_on(reader.next()).unwrap());
    }
    let batches = records.chunk_by(|a, b| a.appended_at == b.appended_at);
    batches.map(|batch| batch.iter().map(|stored| stored.record.clone()).collect()).collect()
}

/// Appends each batch when the one before is durable.
fn raw(file: &Path, batches: Vec<Vec<Record>>) -> Duration {
    let log = EmbeddedLog::open(file, PARTITIONS).unwrap();
    let (sender, durable) = mpsc::channel();
    let reports: ReportSink = Arc::new(move |reports| sender.send(reports).unwrap());
    let begun = Instant::now();
    for batch in batches {
        log.append(0, batch, &reports);
        assert!(durable.recv().unwrap().iter().all(|report| report.outcome.is_ok()));
    }
    begun.elapsed()
}

pub(crate) fn run() {
    let joins = from_environment("USHER_BENCH_JOINS", 500_000);
    let at_once = from_environment("USHER_BENCH_AT_ONCE", 16_000) as usize;
    let mut pairs = Pairs::new("Joins on the embedded log, without HTTP / raw appends", "/s");
    for _ in 0..ROUNDS {
        let directory = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap();
        let file = directory.path().join("log.usher");
        let took = usher(&file, joins, at_once);
        let batches = batches(&file);
        println!("  {} batches of {:.0} records", batches.len(), joins as f64 / batches.len() as f64);
        let raw = raw(&directory.path().join("raw.usher"), batches);
        pairs.add(joins as f64 / took.as_secs_f64(), joins as f64 / raw.as_secs_f64());
    }
    pairs.tell(Limit::AtLeast(0.6));
}
