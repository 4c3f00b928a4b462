//! In-memory views that resume from a snapshot return the same results as after replaying the whole log.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use proptest::prelude::*;
use usher_events::event::{CallOutcome, OpeningClosed};
use usher_log::Log;
use usher_log::record::{Offset, StoredRecord};
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::memory_store::VERSION;
use usher_projector::queue::memory::MemoryQueues;
use usher_projector::store::Store;
use usher_projector::validation::validate_records;
use usher_testing::seed_count;

use crate::contents::every_event::every_event;
use crate::contents::store_equivalence::{choices, deterministic_runner, runtime};
use crate::contents::venue_waits::{ann_waits_and, call_ended, called};
use crate::storage::eviction::close_openings_at;
use crate::support::fixtures::*;
use crate::support::harness::{RecordedDeadLetters, TempLog, WAIT, start_projections};
use crate::support::history::{LogEntry, PARTITION, records};
use crate::support::queries::{QuerySet, assert_same_results};
use crate::support::random_history::{Choice, generate_history, visitor};

/// In-memory views of a log, with their snapshots in a directory.
struct SnapshotFixture {
    log: Arc<TempLog>,
    directory: PathBuf,
    views: MemoryViews,
}

impl SnapshotFixture {
    /// Starts the views, and returns the positions at which the queue and booking views resumed.
    async fn start(log: &Arc<TempLog>, directory: &Path) -> (Self, [Offset; 2]) {
        let queues = MemoryQueues::in_directory(1, directory.to_owned(), log.clone());
        let bookings = MemoryBookings::in_directory(1, directory.to_owned(), log.clone());
        let start_positions = [
            queues.recover(PARTITION).await.unwrap().position,
            bookings.recover(PARTITION).await.unwrap().position,
        ];
        let views = MemoryViews { queues, bookings };
        (Self { log: Arc::clone(log), directory: directory.to_owned(), views }, start_positions)
    }

    /// Applies the records that the views have not applied yet.
    async fn apply_new_records(&self, records: &[StoredRecord]) {
        for store in [&self.views.queues as &dyn Store, &self.views.bookings] {
            let checkpoint = store.checkpoint(PARTITION).await.unwrap();
            store.apply(&validate_records(PARTITION, checkpoint, records).batch).await.unwrap();
        }
    }

    async fn stop(self) -> (Arc<TempLog>, PathBuf) {
        self.views.queues.take_final_snapshots().await.unwrap();
        self.views.bookings.take_final_snapshots().await.unwrap();
        (self.log, self.directory)
    }

    async fn assert_matches_full_replay(&self, facts: &[LogEntry]) {
        let (expected, questions) = (views_after_history(facts).await, QuerySet::for_history(facts));
        let found = questions.query_queue_view(&self.views.queues).await;
        assert_same_results(
            "the resumed queue view",
            &found,
            &questions.query_queue_view(&expected.queues).await,
        );
        let found = questions.query_booking_view(&self.views.bookings).await;
        assert_same_results(
            "the resumed booking view",
            &found,
            &questions.query_booking_view(&expected.bookings).await,
        );
    }
}

pub(crate) async fn log_with_records(records: &[StoredRecord]) -> Arc<TempLog> {
    let log = Arc::new(TempLog::new());
    log.append(records).await;
    log
}

/// Writes shutdown snapshots of a closed opening in which Ann holds seats.
async fn snapshots_of_closed_opening() -> (Vec<LogEntry>, Arc<TempLog>, tempfile::TempDir) {
    let facts =
        to_history(events_until_ann_holds().into_iter().chain([OpeningClosed { at: at(200) }.into()]));
    let (records, directory) = (records(&facts), tempfile::tempdir().unwrap());
    let (fixture, start_positions) =
        SnapshotFixture::start(&log_with_records(&records).await, directory.path()).await;
    assert_eq!(start_positions, [0, 0]);
    fixture.apply_new_records(&records).await;
    let (log, _) = fixture.stop().await;
    (facts, log, directory)
}

#[test]
fn view_resumes_from_a_snapshot_at_any_position_with_the_same_results() {
    let runtime = runtime();
    let case = |(choices, closes, stops): (Vec<Choice>, usize, Vec<prop::sample::Index>)| {
        let mut facts = generate_history(&choices);
        close_openings_at(&mut facts, closes);
        let records = records(&facts);
        runtime.block_on(async {
            let directory = tempfile::tempdir().unwrap();
            let log = log_with_records(&records).await;
            let mut stops: Vec<usize> = stops.iter().map(|stop| stop.index(records.len() + 1)).collect();
            stops.sort_unstable();
            let mut last_position = 0;
            for stop in stops.into_iter().chain([records.len()]) {
                let (fixture, start_positions) = SnapshotFixture::start(&log, directory.path()).await;
                assert_eq!(start_positions, [last_position as Offset; 2]);
                fixture.apply_new_records(&records[..stop]).await;
                if stop == records.len() {
                    fixture.assert_matches_full_replay(&facts).await;
                }
                fixture.stop().await;
                last_position = stop;
            }
        });
        Ok(())
    };
    let stops = prop::collection::vec(any::<prop::sample::Index>(), 1..4);
    deterministic_runner(seed_count(8, 24)).run(&(choices(200), 0usize..100, stops), case).unwrap();
}

#[tokio::test]
async fn a_wait_for_a_venue_and_a_call_survive_snapshots() {
    let facts = ann_waits_and([called(ANN, 1), call_ended(ANN, 1, CallOutcome::Declined)]);
    let records = records(&facts);
    let log = log_with_records(&records).await;
    let directory = tempfile::tempdir().unwrap();

    for applied in records.len() - 2..=records.len() {
        let (fixture, _) = SnapshotFixture::start(&log, directory.path()).await;
        fixture.apply_new_records(&records[..applied]).await;
        fixture.stop().await;

        let (fixture, start_positions) = SnapshotFixture::start(&log, directory.path()).await;
        assert_eq!(start_positions, [applied as Offset; 2]);
        // The log's first record is a takeover.
        fixture.assert_matches_full_replay(&facts[..applied - 1]).await;
    }
}

#[tokio::test]
async fn closed_opening_is_loaded_from_the_snapshot_only_on_demand() {
    let (facts, log, directory) = snapshots_of_closed_opening().await;
    let (fixture, start_positions) = SnapshotFixture::start(&log, directory.path()).await;
    assert_eq!(start_positions, [records(&facts).len() as Offset; 2]);
    fixture.views.status().await;
    assert_eq!((fixture.views.queues.resident_count(), fixture.views.bookings.resident_count()), (0, 0));
    fixture.assert_matches_full_replay(&facts).await;
    assert_eq!((fixture.views.queues.resident_count(), fixture.views.bookings.resident_count()), (1, 1));
}

#[tokio::test]
async fn snapshot_is_ignored_if_truncated_or_from_another_version_or_log() {
    let (facts, log, directory) = snapshots_of_closed_opening().await;
    let files = ["queue-0.snapshot", "booking-0.snapshot"].map(|name| directory.path().join(name));
    let whole = files.each_ref().map(|file| fs::read(file).unwrap());
    let assert_snapshot_ignored = async |log: &Arc<TempLog>, case: &str| {
        let (fixture, start_positions) = SnapshotFixture::start(log, directory.path()).await;
        assert_eq!(start_positions, [0, 0], "the snapshot must be ignored: {case}");
        fixture.apply_new_records(&records(&facts)).await;
        fixture.assert_matches_full_replay(&facts).await;
    };
    let write = |change: &dyn Fn(&mut Vec<u8>)| {
        for (file, whole) in files.iter().zip(&whole) {
            let mut bytes = whole.clone();
            change(&mut bytes);
            fs::write(file, bytes).unwrap();
        }
    };
    write(&|bytes| bytes.truncate(bytes.len() - 9));
    assert_snapshot_ignored(&log, "torn").await;
    write(&|bytes| {
        let end = bytes.iter().position(|byte| *byte == b'\n').unwrap();
        bytes[end - 1] += 1;
    });
    assert_snapshot_ignored(&log, "another version").await;
    write(&|_| {});
    let all = records(&facts);
    assert_snapshot_ignored(&log_with_records(&all[..all.len() - 1]).await, "ahead of the log").await;
    let mut others = all.clone();
    others.last_mut().unwrap().record.headers.tenure += 1;
    assert_snapshot_ignored(&log_with_records(&others).await, "another log").await;
    let (_, start_positions) = SnapshotFixture::start(&log, directory.path()).await;
    assert_eq!(start_positions, [all.len() as Offset; 2], "a valid snapshot must be used");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn snapshot_taken_during_concurrent_joins_is_consistent() {
    let crowd = (0..20_000).map(|number| joined(visitor(number), None));
    let facts = to_history([opening_scheduled()].into_iter().chain(crowd));
    let (records, directory) = (records(&facts), tempfile::tempdir().unwrap());
    let log = log_with_records(&records).await;
    let (fixture, _) = SnapshotFixture::start(&log, directory.path()).await;
    fixture.apply_new_records(&records[..5_000]).await;
    let joining = async {
        for end in (5_000..=records.len()).step_by(250) {
            fixture.apply_new_records(&records[end - 250..end]).await;
            tokio::task::yield_now().await;
        }
    };
    let (queues, bookings) = (fixture.views.queues.clone(), fixture.views.bookings.clone());
    let snapshotting =
        tokio::spawn(
            async move { tokio::join!(queues.take_final_snapshots(), bookings.take_final_snapshots()) },
        );
    joining.await;
    let (of_queues, of_bookings) = snapshotting.await.unwrap();
    of_queues.and(of_bookings).unwrap();
    let (fixture, start_positions) = SnapshotFixture::start(&log, directory.path()).await;
    assert!(start_positions.iter().all(|start_positions| *start_positions >= 5_000), "{start_positions:?}");
    fixture.apply_new_records(&records).await;
    fixture.assert_matches_full_replay(&facts).await;
}

#[tokio::test]
async fn unfinished_snapshot_file_is_deleted_at_startup() {
    let (_, log, directory) = snapshots_of_closed_opening().await;
    fs::write(directory.path().join("queue-0.4711"), "half a snapshot").unwrap();
    SnapshotFixture::start(&log, directory.path()).await;
    assert_eq!(fs::read_dir(directory.path()).unwrap().count(), 2);
}

/// Corruption of a closed opening may only be discovered months later, when it is first read.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn opening_that_is_corrupt_in_its_snapshot_is_rebuilt_from_the_log() {
    let (facts, log, directory) = snapshots_of_closed_opening().await;
    for name in ["queue-0.snapshot", "booking-0.snapshot"] {
        let file = directory.path().join(name);
        let mut bytes = fs::read(&file).unwrap();
        let first = bytes.iter().position(|byte| *byte == b'\n').unwrap() + 20;
        bytes[first] ^= 1;
        fs::write(file, bytes).unwrap();
    }
    let (fixture, _) = SnapshotFixture::start(&log, directory.path()).await;
    let MemoryViews { queues, bookings } = &fixture.views;
    let stores: Vec<Arc<dyn Store>> = vec![Arc::new(queues.clone()), Arc::new(bookings.clone())];
    let read: Arc<dyn Log> = log.clone();
    let projections = start_projections(&read, stores, &Arc::new(RecordedDeadLetters::default()));
    let query = async || {
        use usher_projector::{booking::BookingReader, queue::QueueReader};
        let ann = queues.ticket(&opening(), PARTITION, &ANN).await;
        let hold = bookings.hold(&opening(), PARTITION, hold_id(1)).await;
        // A read may fail, but must never report that the ticket or hold does not exist.
        assert!(ann.as_ref().is_ok_and(|ann| ann.value.is_some()) || ann.is_err());
        assert!(hold.as_ref().is_ok_and(|hold| hold.value.is_some()) || hold.is_err());
        ann.is_ok() && hold.is_ok()
    };
    assert!(!query().await);
    WAIT.until("both views to become readable", query).await;
    projections.stop().await;
    fixture.assert_matches_full_replay(&facts).await;
}

/// `kept/` contains this version's snapshots of a fixed log. If the views' logic or layout changes, `VERSION`
/// must be incremented, or an upgraded usher would resume from the previous release's state.
#[tokio::test]
async fn committed_snapshot_of_the_current_version_matches_a_full_replay() {
    let (facts, _) = every_event();
    let records = records(&facts);
    let log = log_with_records(&records).await;
    let golden_dir = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/views/kept").join(VERSION.to_string());
    if !golden_dir.exists() {
        let (fixture, _) = SnapshotFixture::start(&log, &golden_dir).await;
        fixture.apply_new_records(&records).await;
        fixture.stop().await;
        panic!(
            "created the golden snapshots in {}: commit them and remove the previous version",
            golden_dir.display()
        );
    }
    let (fixture, start_positions) = SnapshotFixture::start(&log, &golden_dir).await;
    assert_eq!(
        start_positions,
        [records.len() as Offset; 2],
        "raise `VERSION` in projector/src/memory_store/snapshot.rs"
    );
    fixture.assert_matches_full_replay(&facts).await;
}
